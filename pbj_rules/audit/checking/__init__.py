"""Checks an office's rules, templates and profile, as `pbj check` does. `offices` lists the steps."""
