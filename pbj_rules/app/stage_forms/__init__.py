"""The forms of a stage: they preview a package's papers, and submit them to the gate."""
