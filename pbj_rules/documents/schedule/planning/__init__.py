"""Lays the rows of a case on a calendar by the times that the law gives. These are the preferred days of its papers.

`planner` lists the steps of a plan, and `walk` those of one row: `statements` reads what the case says of it,
`periods` counts its legal periods, and `placing` chooses its days. `settling` finishes the stages.
"""

from pbj_rules.documents.schedule.planning.known_days import find_dating_row, papers_of, select_moments
from pbj_rules.documents.schedule.planning.model import Givens, PeriodStart, Planned, Span, Visit
from pbj_rules.documents.schedule.planning.periods import count_last_day, get_length
from pbj_rules.documents.schedule.planning.planner import plan_rows
from pbj_rules.documents.schedule.planning.timing import Time, Timing, lasts_a_contract, read_timing

__all__ = [
    "Givens",
    "PeriodStart",
    "Planned",
    "Span",
    "Time",
    "Timing",
    "Visit",
    "count_last_day",
    "find_dating_row",
    "get_length",
    "lasts_a_contract",
    "papers_of",
    "plan_rows",
    "read_timing",
    "select_moments",
]
