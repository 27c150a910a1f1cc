"""Split exhaustive tests: CI runs a subset, `dev.py trials` a sample of the rest, and `--full` all of the rest.

The rest has the mark `lama`. All sampling is done here, and is seeded by the version.
"""

import os
from hashlib import sha256

import pytest
from hypothesis import seed, settings

from pbj_rules.version import VERSION

# Set by conftest.py for the options `--trials` and `--full`.
RUNNING = "PBJ_TEST_TRIALS"
FULL = "PBJ_TEST_FULL"
# A table this short was written by hand, with a reason for each case. It is run whole.
SHORT_TABLE = 9
USUAL_SAMPLE = 5


def subset(values, quick, past_faults=()):
    """Return all values as test parameters. Those in ``quick``, a collection or a slice, run by default.

    The others are trials. Those in ``past_faults`` are in every sample.
    """
    values = list(values)
    quick = values[quick] if isinstance(quick, slice) else list(quick)
    assert quick, "nothing would run by default"
    for named in (*quick, *past_faults):
        assert named in values, f"{named} is not among the values"
    parameters = []
    for value in values:
        marks = []
        if value not in quick:
            marks.append(pytest.mark.lama)
        if value in past_faults:
            marks.append(pytest.mark.past_fault)
        arguments = value if isinstance(value, tuple) else (value,)
        parameters.append(pytest.param(*arguments, marks=marks))
    return parameters


def sizes(name, quick, full):
    """Parametrize a test with one value for the default run and one for the trials."""
    return pytest.mark.parametrize(name, [quick, pytest.param(full, marks=pytest.mark.lama)])


def scale(sampled, full):
    """Return the size of a trial that would take minutes: ``full``, unless the trials are sampled."""
    is_sampled = os.environ.get(RUNNING) and not os.environ.get(FULL)
    return sampled if is_sampled else full


def draw(values, count, name=str):
    """Return the values that a trial loops over: all, or ``count`` of them in their order if the trials are sampled."""
    values = list(values)
    ranked = sorted(range(len(values)), key=lambda position: _rank(name(values[position])))
    drawn = [values[position] for position in sorted(ranked[:count])]
    return scale(drawn, values)


def examples(quick, full, **options):
    """Set the number of Hypothesis examples: few by default, and in the trials many that change with the version."""
    if not os.environ.get(RUNNING):
        return settings(max_examples=quick, deadline=None, derandomize=True, **options)

    def make_trial(test):
        test = settings(max_examples=full, deadline=None, **options)(test)
        return pytest.mark.lama(seed(VERSION)(test))

    return make_trial


def sample_cases(items):
    """Return the trials that run without `--full`, in their order: some of each function, and every past fault."""
    functions = {}
    for item in items:
        if not item.get_closest_marker("full_only"):
            functions.setdefault((item.path, item.originalname), []).append(item)
    chosen = set()
    for cases in functions.values():
        drawn = []
        for case in cases:
            if case.get_closest_marker("past_fault"):
                chosen.add(case)
            else:
                drawn.append(case)
        drawn.sort(key=_rank_case)
        chosen.update(drawn[: _choose_sample_size(cases)])
    return [item for item in items if item in chosen]


def _choose_sample_size(cases):
    mark = cases[0].get_closest_marker("sample")
    if mark:
        return mark.args[0]
    if len(cases) <= SHORT_TABLE:
        return len(cases)
    return USUAL_SAMPLE


def _rank_case(case):
    """The functions of one file draw the same inputs, so that they share what a fixture makes of each."""
    parameters = case.name.removeprefix(case.originalname)
    return _rank(f"{case.path.name} {parameters}")


def _rank(name):
    return sha256(f"{VERSION} {name}".encode()).digest()
