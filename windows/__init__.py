"""Builds the installer and the portable ZIP for Windows, on Linux: `python3 dev.py windows`."""
