"""An office: its rules, templates, profile and store, and the cases prepared with them."""
