"""Comments and edits in returned drafts."""
