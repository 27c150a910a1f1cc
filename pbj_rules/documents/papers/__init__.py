"""From an evaluated case to numbered Word papers: variables, profile, rendering and issuing."""
