"""The acts that move a package on: beginning, answering, rounds, closing."""
