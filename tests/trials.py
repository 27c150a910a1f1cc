"""Split exhaustive tests: a subset runs by default, the rest in `dev.py trials` (the mark `lama`)."""

import os

import pytest
from hypothesis import settings

# Set by conftest.py for the option `--trials`.
RUNNING = "PBJ_TEST_TRIALS"


def subset(values, quick):
    """Return all values as test parameters. Those in ``quick``, a collection or a slice, run by default."""
    values = list(values)
    quick = values[quick] if isinstance(quick, slice) else list(quick)
    assert quick, "nothing would run by default"
    assert all(one in values for one in quick), f"not all of {quick} are among the values"
    return [
        pytest.param(*(one if isinstance(one, tuple) else [one]), marks=() if one in quick else pytest.mark.lama)
        for one in values
    ]


def sizes(name, quick, full):
    """Parametrize a test with one value for the default run and one for the trials."""
    return pytest.mark.parametrize(name, [quick, pytest.param(full, marks=pytest.mark.lama)])


def examples(quick, full, **options):
    """Set the number of Hypothesis examples: few and seeded by default, many and random in the trials."""
    if os.environ.get(RUNNING):
        return lambda test: pytest.mark.lama(settings(max_examples=full, deadline=None, **options)(test))
    return settings(max_examples=quick, deadline=None, derandomize=True, **options)
