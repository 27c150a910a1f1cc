"""The case model: its parts, and how it is written to a file."""
