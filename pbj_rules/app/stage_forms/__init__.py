"""Several papers of a package at once: previewed, issued and downloaded together."""
