"""The indexed package list. All of it is derived from the stored cases."""
