"""A prepared case's decision has the warnings that `decide` gives it, in its JSON too."""

import pickle

import pytest

from pbj_rules import with_values
from tests.documents.guards.cases import AUDIT, AWARD, BLACKLIST, QUORUM
from tests.office.hosting.cases import EXAMPLE

# A case, its decision, and a word of each warning.
CASES = {
    "nothing": (AUDIT, "masa-audit", []),
    "sanction": (BLACKLIST, "daftar-hitam", ["masuk daftar hitam"]),
    "finding": (with_values(AWARD, {"paket.pagu": 0}), "penetap-pemenang", ["Rp0"]),
    "unchosen law": (with_values(QUORUM, {"regulasi": None}), "kuorum-penawaran", ["tidak memilih peraturan"]),
    "another decision's finding": (with_values(QUORUM, {"paket.hps": 0}), "adendum", []),
}


@pytest.mark.parametrize("name", CASES)
def test_it_has_the_warnings_of_decide(name):
    case, decision, words = CASES[name]

    warnings = EXAMPLE.prepare(case).result.get_decision(decision).peringatan

    assert warnings == EXAMPLE.decide(decision, case).peringatan
    assert bool(warnings) == bool(words)
    assert all(any(word in warning for warning in warnings) for word in words)


@pytest.mark.parametrize("name", CASES)
def test_its_json_has_them(name):
    case, decision, _ = CASES[name]
    result = EXAMPLE.prepare(case).result

    assert all(isinstance(taken.peringatan, tuple) for taken in result.keputusan)
    warnings = EXAMPLE.decide(decision, case).peringatan
    assert result.get_decision(decision).to_dict()["peringatan"] == list(warnings)
    assert result.to_json() == EXAMPLE.evaluate(case).to_json()
    assert pickle.loads(pickle.dumps(result)).to_json() == result.to_json()
