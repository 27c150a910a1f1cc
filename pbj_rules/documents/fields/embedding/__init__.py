"""A paper that prints another paper's template with some values left open, as the draft contract does."""
