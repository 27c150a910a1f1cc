"""A package's record: attachments, numbers, remarks and legal review."""
