"""What `PreparedCase` does for a host program: papers from its register, verdicts, variables and templates."""
