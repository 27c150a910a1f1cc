"""What the legal team does with papers: review drafts, remarks, redlines, verification and filing."""
