"""The exit status that goes with the lines of `pbj batch`."""


def expect_status(lines):
    """Return 2 if any line is a refusal, else 0."""
    return 2 if any("kesalahan" in line for line in lines) else 0
