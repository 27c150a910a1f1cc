"""Running an office: accounts, settings, templates, imports and rule changes."""
