"""The one way to a final paper: `gate.issue`, with the doubts that it raises and the consent that lifts them."""
