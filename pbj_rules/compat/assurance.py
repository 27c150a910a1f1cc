"""What `pbj_rules.assurance` exported."""

from pbj_rules.engine.analysis.nearest import WhyNot, why_not
from pbj_rules.engine.analysis.needs import Missing, missing

__all__ = ["Missing", "WhyNot", "missing", "why_not"]
