"""Routes for issued papers, attachments, numbers and legal review."""
