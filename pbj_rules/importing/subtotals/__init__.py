"""Finds, by arithmetic, the rows of a bill that add up others, and compares its items with its own totals."""

from pbj_rules.importing.subtotals.closing import Closing, find_closing_rows
from pbj_rules.importing.subtotals.items import find_items
from pbj_rules.importing.subtotals.lines import Line, Stated, Sums, list_taxes, number_style
from pbj_rules.importing.subtotals.rounding import is_near, is_rounded
from pbj_rules.importing.subtotals.verdicts import describe_difference

__all__ = [
    "Closing",
    "Line",
    "Stated",
    "Sums",
    "describe_difference",
    "find_closing_rows",
    "find_items",
    "is_near",
    "is_rounded",
    "list_taxes",
    "number_style",
]
