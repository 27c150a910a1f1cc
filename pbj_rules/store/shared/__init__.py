"""What the processes that serve one store must all know. No backup holds it."""
