"""Runs a regulation's production rules on a case, with durable-rules or plain Python."""
