"""What staff may fill in: misspelt or misplaced entries are refused, with the nearest valid name."""

from __future__ import annotations

import json
from typing import Any

import pytest

from pbj_rules import Engine, Office
from pbj_rules.documents.fields.blanks import Blanks
from pbj_rules.documents.fields.embedding import name_variables
from pbj_rules.documents.fields.filling import Filler
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.papers.production import productions
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.errors import InputError
from pbj_rules.inputs import node_from_python, read_text
from pbj_rules.inputs.shapes import read_shape
from pbj_rules.runtime.resources import default_profile
from tests.documents.cases import CASES, FULL, full_case
from tests.support.internals import give_no_number


def refused(isian: Any) -> list[str]:
    return [str(problem) for problem in read_shape(SHIPPED.fields.isian_shape(), node_from_python(isian), None)[1]]


def test_the_full_sample_fits_what_is_declared() -> None:
    assert refused(FULL["isian"]) == []


@pytest.mark.parametrize(
    ("isian", "words"),
    [
        ({"bap": {}}, "Mungkin maksudnya `bapp`"),
        ({"bapp": {"tempatt": "x"}}, "Mungkin maksudnya `tempat`"),
        ({"bapp": {"tempat": "a\nb"}}, "teks satu baris"),
        ({"bapp": {"tanggal": "08/03/2020"}}, "tanggal TTTT-BB-HH"),
        ({"bapp": {"tanya_jawab": [{"pertanyaan": True}]}}, "bapp.tanya_jawab[1].pertanyaan"),
        ({"kontrak": {"nilai": 1.505}}, "lebih kecil dari satu sen"),
        ({"kontrak": {"nilai": -1}}, "di luar batas"),
        ({"bapp": [{"tempat": "x"}, {"tempat": True}]}, "bapp[2].tempat"),
        ({"adendum": {"perubahan": [{}] * 1001}}, "daftar terlalu panjang"),
    ],
)
def test_a_wrong_entry_is_refused_where_it_stands(isian: Any, words: str) -> None:
    assert any(words in problem for problem in refused(isian))


def test_an_error_names_file_and_line() -> None:
    node = read_text("bapp:\n  tempat: Ruang\n  nomer: 3\n", "kasus.yaml")
    problem = read_shape(SHIPPED.fields.isian_shape(), node, "kasus.yaml")[1][0]
    assert (problem.file, problem.line) == ("kasus.yaml", 3)


def test_the_vocabulary_for_linting_is_what_papers_are_given(engine: Engine) -> None:
    """Linting must neither know a variable that rendering lacks nor miss one that it has."""
    office, fields = Profile.from_file(default_profile(), SHIPPED), SHIPPED.fields
    for name in CASES:
        case = engine.read(full_case(name))
        values = ValueGraph(case, office)
        for made in productions(engine.evaluate(case), fields, frozenset(fields.papers), case.isian):
            vocabulary = name_variables(fields, made.id)
            variables = values.build_context(made, vocabulary)
            context, problems = variables.value, variables.problems
            assert problems == []
            assert set(context) == set(vocabulary)


def test_a_filler_checks_text_before_it_is_printed() -> None:
    filler = Filler(Blanks())
    assert filler.printable("a\r\nb\rc\n", "x") == "a\nb\nc"
    assert filler.problems == []
    filler.printable("a\x07b", "isian.bapp.tempat")
    assert [problem.path for problem in filler.problems] == ["isian.bapp.tempat"]


def test_a_case_that_was_read_by_the_rules_alone_is_read_for_its_papers() -> None:
    office, rules = Office.open(), Engine.default()
    given = json.loads(json.dumps(full_case("tender"), default=str))  # days as text
    case = rules.read(given)
    assert office.prepare(case, numbers=give_no_number).render(final=True)
    given["isian"]["bapp"]["tanggl"] = "2020-04-13"
    case = rules.read(given)
    with pytest.raises(InputError, match=r"isian\.bapp\.tanggl: .*`tanggal`"):
        office.render(case)
