"""What may be asked of a case: what it lacks, what would change an answer, what another regulation would say."""
