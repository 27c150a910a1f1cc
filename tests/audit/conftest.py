"""What the tests of the auditing tools share."""

from __future__ import annotations

import pytest

from pbj_rules import Engine
from pbj_rules.audit.mutation.mutants import Mutant, mutants
from pbj_rules.audit.mutation.scenarios import Scenarios
from tests.support.perbup_samples import PERBUP_SAMPLES


@pytest.fixture(scope="session")
def scenarios(engine: Engine) -> Scenarios:
    cases = {f"{path.parent.name}/{path.stem}": engine.read(path) for path in PERBUP_SAMPLES}
    return Scenarios.from_cases(cases, engine.regulation)


@pytest.fixture(scope="session")
def altered(engine: Engine) -> tuple[Mutant, ...]:
    return tuple(mutants(engine.regulation))
