"""Tables from elsewhere, read as they are written and brought to their places in a case file."""
