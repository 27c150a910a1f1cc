"""The parts of `CaseVariables`: what every paper has, conclusions, firms, letterheads, and their sources."""
