"""Which numbers share a counter, and which of them a paper gets."""
