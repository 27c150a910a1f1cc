"""What papers read: the fields that files declare, and every name that a template may use, with its origin."""
