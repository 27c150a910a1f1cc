"""Who may see and do what, and the transaction in which a package is changed."""
