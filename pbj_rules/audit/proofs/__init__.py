"""Gaps, overlaps, dead rows and endless loops of the rules: found by enumeration."""
