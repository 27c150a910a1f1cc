"""Doubts a value by its type, whichever field holds it. Begin with `guarding.py`."""
