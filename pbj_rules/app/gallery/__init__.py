"""Sample scenarios that staff try on the page."""
