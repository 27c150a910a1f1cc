"""Turns a letter with mail-merge fields or marks into a template."""
