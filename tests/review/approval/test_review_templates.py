"""Review drafts of templates edited by hand: where comments and watermark stand, and that they change nothing."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from attrs import evolve
from hypothesis import given
from hypothesis import strategies as st

from pbj_rules import Engine
from pbj_rules.documents.fields.blanks import Blanks
from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.documents.papers.profile import Profile
from tests.documents.cases import full_case, minimal_case
from tests.documents.reading_review import comments_of, printed, review_of, reviewed
from tests.documents.reading_word import highlighted, whole_text
from tests.documents.templates.markup import BOLD, ROW, TABLE, line, template_of
from tests.review.approval.edited_templates import CONTEXT, TITLE, ordinary_and_draft, template_folder
from tests.support.trials import examples


def commented_words(path: Path) -> list[str]:
    """The words under comments, but for the one on the title; under them the draft is the paper."""
    paper, draft = ordinary_and_draft(path)
    assert printed(draft) == printed(paper)
    assert whole_text(draft) == whole_text(paper)
    found = comments_of(draft)
    assert [one.text.replace(" ", "") for one in found] == [one.words.replace(" ", "") for one in found]
    return [one.text for one in found][1:]


IF, ELSE, END, OVER = (line(f"{{%p {tag} %}}") for tag in ("if keputusan.x == 'ya'", "else", "endif", "endfor"))
BODIES = {
    "a value": (line("Ada {{ fakta.n }} orang"), ["3"]),
    "a value in a bold run": (
        f"<w:p><w:r><w:t>Ada </w:t></w:r><w:r>{BOLD}<w:t>{{{{ fakta.n }}}}</w:t></w:r></w:p>",
        ["3"],
    ),
    "a value made of a decision": (line("{{ 'satu' if keputusan.x == 'ya' else 'dua' }}"), ["satu"]),
    "a value in a cell": (TABLE.format(ROW.format("{{ fakta.n }} orang")), ["3"]),
    "an item of a list of facts": (
        line("{%p for satu in fakta.isi %}") + line("- {{ satu }};") + OVER,
        ["satu", "dua"],
    ),
    "an inline choice": (line("Kata {% if keputusan.x == 'ya' %}iya{% else %}bukan{% endif %}."), ["iya"]),
    "its other branch": (line("Kata {% if keputusan.y == 'ya' %}iya{% else %}bukan{% endif %}."), ["bukan"]),
    "a choice over several runs": (
        f"<w:p><w:r><w:t>{{% if keputusan.x == 'ya' %}}a</w:t></w:r><w:r>{BOLD}<w:t>b</w:t></w:r>"
        "<w:r><w:t>c{% endif %}</w:t></w:r></w:p>",
        ["abc"],
    ),
    "a choice of runs": (
        "<w:p><w:r><w:t>a</w:t></w:r><w:r><w:t>{%r if keputusan.x == 'ya' %}</w:t></w:r>"
        "<w:r><w:t>b</w:t></w:r><w:r><w:t>{%r endif %}</w:t></w:r></w:p>",
        ["b"],
    ),
    "a choice of paragraphs": (
        IF + line("a") + line("b") + ELSE + line("c") + END,
        ["a b"],
    ),
    "a choice in a choice": (
        IF + line("a") + line("{%p if keputusan.y == 'ya' %}") + line("b")
        + ELSE + line("c") + END + END,
        ["a c", "c"],
    ),
    "a choice that holds nothing but another, of a plain fact": (
        IF + line("{%p if nama %}") + line("a") + END + END,
        ["a"],
    ),
    "a choice that holds nothing but a loop": (
        IF + line("{%p for satu in daftar %}") + line("{{ satu.nama }}")
        + OVER + END,
        ["P Q"],
    ),
    "a choice in a loop": (
        line("{%p for satu in daftar %}") + line("{{ satu.nama }} {% if keputusan.x == 'ya' %}iya{% endif %}")
        + OVER,
        ["iya", "iya"],
    ),
    "a choice of rows": (
        TABLE.format("".join(map(ROW.format, ("k", "{%tr if keputusan.x == 'ya' %}", "a", "b", "{%tr endif %}")))),
        ["a b"],
    ),
    "a choice of a table between paragraphs": (
        IF + line("a") + TABLE.format(ROW.format("b")) + END,
        ["a b"],
    ),
    "an empty paragraph before the words": (
        IF + "<w:p/><w:p><w:pPr/></w:p>" + line("a") + "<w:p/>" + END,
        ["a"],
    ),
    "a decision that was not taken": (
        line("{%p if keputusan.kosong %}") + line("a") + ELSE + line("b") + END,
        ["b"],
    ),
    "a paragraph with tracked properties": (
        IF
        + "<w:p><w:pPr><w:keepNext/><w:pPrChange w:id='7' w:author='x'><w:pPr><w:jc w:val='left'/></w:pPr>"
        "</w:pPrChange></w:pPr><w:r><w:t>a</w:t></w:r></w:p>" + END,
        ["a"],
    ),
    "a text box": (
        IF
        + f"<w:p><w:r><w:pict><w:txbxContent>{line('kotak')}</w:txbxContent></w:pict></w:r>"
        "<w:r><w:t>a</w:t></w:r></w:p>"
        + END,
        ["kotak a"],
    ),
    "a branch that says nothing": (line("a{% if keputusan.x == 'ya' %}{% else %}b{% endif %}c"), []),
    "an empty value": (line("a{{ fakta.hampa }}c"), []),
    "a branch whose values are empty": (
        IF + line("{{ fakta.hampa }}") + END,
        [],
    ),
    "a choice that no rule made": (line("a{% if nama %}b{% endif %} {{ nama }}"), []),
}  # fmt: skip


@pytest.mark.parametrize(("body", "words"), BODIES.values(), ids=BODIES)
def test_comments_stand_on_the_words_that_a_rule_decided(body: str, words: list[str], tmp_path: Path) -> None:
    assert commented_words(template_of(tmp_path, TITLE + body)) == words


@examples(10, 150)
@given(
    value=st.text(
        st.characters(codec="utf-8", exclude_categories=["Cs", "Cc", "Cn"], include_characters="\n\t"), max_size=30
    ),
    around=st.sampled_from(["", "{% if keputusan.x == 'ya' %}", "{% if keputusan.x == 'ya' %}kata "]),
)
def test_any_value_goes_into_a_draft_and_comes_out_of_it_as_it_was(
    value: str, around: str, tmp_path_factory: pytest.TempPathFactory
) -> None:
    """Also signs that mean something to XML, line ends and tabs, which end a run and begin it anew."""
    end = "{% endif %}" if around else ""
    body = TITLE + line(f"awal {around}{{{{ fakta.kata }}}} {{{{ nama }}}}{end} akhir", BOLD)
    path = template_of(tmp_path_factory.mktemp("nilai"), body)
    context = {**CONTEXT, "fakta": {"kata": value}, "nama": value[::-1]}
    paper, draft = ordinary_and_draft(path, context)
    assert printed(draft) == printed(paper)
    words = " ".join(value.split())
    found = [one.words for one in comments_of(draft)][1:]
    assert (words in found) if words else (words not in found)


@examples(15, 60)
@given(data=st.data())
def test_branches_however_nested_come_out_of_the_draft_again(
    data: st.DataObject, tmp_path_factory: pytest.TempPathFactory
) -> None:
    pieces = st.recursive(
        st.sampled_from([line("a"), line("{{ fakta.n }}"), line("{{ fakta.kosong }}"), "<w:p/>", line("", BOLD)]),
        lambda inner: st.builds(
            lambda test, parts, other: (
                line(f"{{%p if {test} %}}")
                + "".join(parts)
                + line("{%p else %}")
                + "".join(other)
                + line("{%p endif %}")
            ),
            st.sampled_from(["keputusan.x == 'ya'", "keputusan.y == 'ya'", "nama", "not nama"]),
            st.lists(inner, max_size=3),
            st.lists(inner, max_size=2),
        ),
        max_leaves=8,
    )
    body = "".join(data.draw(st.lists(pieces, min_size=1, max_size=3)))
    path = template_of(tmp_path_factory.mktemp("cabang"), TITLE + body)
    blank = Blanks().blank("fakta.kosong", "kosong")
    paper, draft = ordinary_and_draft(path, {**CONTEXT, "fakta": {"n": 3, "kosong": blank}})
    assert printed(draft) == printed(paper)
    assert all(one.words for one in comments_of(draft))


@pytest.mark.parametrize("make", [full_case, minimal_case])
def test_a_value_under_another_name_is_followed_to_where_it_comes_from(
    make: Any, engine: Engine, office: Profile, tmp_path: Path
) -> None:
    """docxtpl lets a template give a value a name of its own."""
    renamed = ("bertempat di {{ tempat }}", "bertempat di {% set letak = tempat %}{{ letak }}")
    own = evolve(office, templates=TemplateFolder(template_folder(tmp_path, *renamed)))
    plain, other = (review_of(reviewed(engine, each, make("tender"))[2], "bapp") for each in (office, own))
    assert other.statements == plain.statements
    assert comments_of(other.draft.content) == comments_of(plain.draft.content)
    assert highlighted(other.paper.content) == highlighted(plain.paper.content)
    assert printed(other.draft.content) == printed(other.paper.content)
