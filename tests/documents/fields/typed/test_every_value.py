"""Every declared fact and field changes a decision, a paper or a finding, or is reported as unused.

`python -m tests.documents.fields.typed.test_every_value [GROUP_PATTERN ...]` prints the silent values.
"""

import sys
from collections import Counter
from fnmatch import fnmatchcase
from random import Random

import pytest

from pbj_rules import Office
from tests.documents.fields.typed.probing import list_groups, try_group
from tests.documents.fields.typed.samples import HERE, Samples, read_yaml
from tests.support.trials import subset

EXEMPTIONS = read_yaml(HERE / "exemptions.yaml")
GROUPS = list_groups(Office.open())
SEEDED = [*Random(74).sample(GROUPS, 2), "fakta.perbup-balangan-21-2020"]


def is_exempt(trial):
    for exemption in EXEMPTIONS:
        if trial.side == exemption["side"] and any(fnmatchcase(trial.place, place) for place in exemption["places"]):
            return True
    return False


def describe(trial):
    return f"{trial.side} {trial.place} ({trial.sample})"


@pytest.fixture(scope="module")
def samples():
    return Samples(Office.open())


@pytest.mark.parametrize("group", subset(GROUPS, SEEDED, past_faults=["isian.kontrak"]))
@pytest.mark.sample(2)
def test_a_typed_value_acts_or_is_reported(samples, group):
    trials = list(try_group(samples, group))
    assert trials
    silent = [describe(trial) for trial in trials if trial.is_silent and not is_exempt(trial)]
    assert not silent, "\n".join(silent)


def print_silent(patterns):
    pool, counts = Samples(Office.open()), Counter()
    for group in GROUPS:
        if not any(fnmatchcase(group, pattern) for pattern in patterns):
            continue
        for trial in try_group(pool, group):
            verdict = "fine"
            if trial.is_silent:
                verdict = "exempt" if is_exempt(trial) else "silent"
            counts[group.partition(".")[0], trial.side, verdict] += 1
            if verdict == "silent":
                print(describe(trial), flush=True)
    for key, count in sorted(counts.items()):
        print("#", *key, count)


if __name__ == "__main__":
    print_silent(sys.argv[1:] or ["*"])
