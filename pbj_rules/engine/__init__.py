"""The rules engine: a case and a regulation go in, cited decisions come out. It knows no Word file or store."""
