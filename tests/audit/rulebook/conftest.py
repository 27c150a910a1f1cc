"""The shipped regulation's book, made once."""

from __future__ import annotations

from pathlib import Path

import pytest

from pbj_rules.audit.rulebook import RuleBook, rule_book
from pbj_rules.audit.rulebook.lampiran import Lampiran, lampiran
from pbj_rules.documents.charts.printed import naskah_lines
from pbj_rules.engine.explanation.departures import Departures
from pbj_rules.engine.regulation.loading import load_regulation
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.runtime.resources import DEFAULT_REGULATION, rules_directory


@pytest.fixture(scope="session")
def shipped() -> Path:
    return rules_directory() / DEFAULT_REGULATION


@pytest.fixture(scope="session")
def regulation(shipped: Path) -> Regulation:
    return load_regulation(shipped)


@pytest.fixture(scope="session")
def sheets(regulation: Regulation, shipped: Path) -> Lampiran:
    return lampiran(Departures(regulation), naskah_lines(shipped))


@pytest.fixture(scope="session")
def book(regulation: Regulation, shipped: Path) -> RuleBook:
    return rule_book(Departures(regulation), shipped)
