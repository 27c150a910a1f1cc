"""Deprecated: import `missing` and `why_not` from `pbj_rules`."""

# Not in `compat.modules`: an updated clone keeps `assurance/__pycache__`, and only a real file outranks that folder.
from pbj_rules.analysis.nearest import WhyNot, why_not
from pbj_rules.analysis.needs import Missing, missing
from pbj_rules.support.deprecation import warn_deprecated

__all__ = ["Missing", "WhyNot", "missing", "why_not"]

warn_deprecated(__name__, "pbj_rules.missing and pbj_rules.why_not")
