"""The condition language: one parser, one typed tree, many readers."""
