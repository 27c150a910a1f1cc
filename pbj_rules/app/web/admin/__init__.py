"""Routes for accounts, settings, templates, imports and rule changes."""
