"""A stored package as it stands: its papers, issued copies and row in the list."""
