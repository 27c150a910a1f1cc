"""The Jinja that templates may use: sandboxes, filters, and the record of what a page printed."""
