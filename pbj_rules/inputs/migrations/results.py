"""Results written before they named the program and quoted national law."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

__all__ = ["migrate_result"]


def migrate_result(plain: Mapping[str, Any]) -> dict[str, Any]:
    """Return a result without ``versi`` in today's shape. What it never recorded stays empty."""
    decisions = [_migrate_decision(decision) for decision in plain["keputusan"]]
    return {**plain, "keputusan": decisions, "versi": {"program": "0.1.0", "aturan": ""}}


def _migrate_decision(decision: Mapping[str, Any]) -> Mapping[str, Any]:
    if not decision.get("sumber"):
        return decision
    source = dict(decision["sumber"])
    # Such a decision quoted the layer itself; only verified words count as the law's own.
    quote = decision["kutipan"] if source.pop("terverifikasi", False) else ""
    return {**decision, "sumber": {"kutipan": quote, **source}}
