"""The finders of doubts, by subject. `listing` asks them all."""
