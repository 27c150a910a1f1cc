"""An office with one book of outgoing letters for each letterhead."""
