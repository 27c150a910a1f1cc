"""Routes of the paper editor."""
