"""A `#` and a digit after a text without quotes never cut the text short unreported."""

import pytest

from pbj_rules import InputError
from pbj_rules.inputs.files import read_text
from pbj_rules.inputs.formats import read_versioned

CUT = "kasus: pipa\nnama: Pipa “Paket” #2 Hulu\n"


def test_a_text_that_is_cut_at_its_number_is_refused_with_its_spelling():
    with pytest.raises(InputError) as refusal:
        read_text(CUT, "kasus.yaml")
    (problem,) = refusal.value.problems
    assert problem.line == 2
    assert '"Pipa “Paket” #2 Hulu"' in problem.remedy


@pytest.mark.parametrize(
    ("written", "value"),
    [('"Paket #2"', "Paket #2"), ("Paket#2", "Paket#2"), ("Paket # 2 kali", "Paket"), ("3 #2020", 3), ("#2020", None)],
)
def test_other_number_signs_read_as_yaml_says(written, value):
    assert read_text(f"nama: {written}\n #1 catatan\n", None).plain() == {"nama": value}


def test_rules_that_a_package_may_have_pinned_still_open(tmp_path):
    (tmp_path / "a.yaml").write_text(CUT, "utf-8")
    assert read_versioned(tmp_path / "a.yaml", "aturan").plain()["nama"] == "Pipa “Paket”"
