"""The tools that audit rules: proofs, matrix, rule book, BPMN. No case needs them."""
