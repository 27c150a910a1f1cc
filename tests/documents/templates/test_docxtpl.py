"""Our use of docxtpl against plain docxtpl, the oracle: the same parts for every template and case."""

from __future__ import annotations

import io
from datetime import date
from pathlib import Path
from typing import Any

import pytest
from docxtpl import DocxTemplate  # type: ignore[import-untyped]  # it ships no types
from hypothesis import given
from hypothesis import strategies as st
from lxml import etree

from pbj_rules import Engine, Office
from pbj_rules.documents.fields.template_folder import SHIPPED, TemplateFolder
from pbj_rules.documents.ooxml.packing import pack, unpack
from pbj_rules.documents.ooxml.pictures import with_emblem
from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.papers.production import productions
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.templates.compiled import CompiledTemplate, compile_template
from pbj_rules.documents.templates.composing import dressed_template
from pbj_rules.documents.templates.jinja.letters import build_letter_environment
from pbj_rules.documents.templates.look import Look
from tests.documents.cases import CASES, TYPICAL, full_case, minimal_case
from tests.documents.reading_word import W, highlighted, parts_of
from tests.documents.templates.markup import BOLD, ROW, TABLE, line, template_of
from tests.support.trials import examples, subset

# Parts that every paper gets anew, from the case.
OWN = {"docProps/core.xml", "docProps/app.xml", "docProps/custom.xml"}


def canonical(data: bytes) -> bytes:
    """The XML without the white space between its elements; lists of relations and types in one order."""
    root = etree.fromstring(data, etree.XMLParser(remove_blank_text=True))
    etree.strip_elements(root, f"{W}keepNext")  # what goes along with a signature depends on the lines that a paper has
    if root.tag.endswith(("}Relationships", "}Types")):
        root[:] = sorted(root, key=lambda item: sorted(map(str, item.attrib.values())))
        for item in root:
            if item.get("Target"):
                item.set("Target", item.get("Target").lstrip("/").removeprefix("word/"))
    made: bytes = etree.tostring(root, method="c14n")
    return made


def comparable(parts: dict[str, bytes]) -> dict[str, bytes]:
    return {
        name: canonical(data) if name.endswith((".xml", ".rels")) else data
        for name, data in parts.items()
        if name not in OWN
    }


def by_docxtpl(path: Path, look: Look, context: dict[str, Any]) -> dict[str, bytes]:
    blocks = tuple(TemplateFolder(path).blocks_of(path).values())
    parts, emblems = dressed_template(path, look, blocks)
    if look.logo is not None:
        parts |= {
            name: with_emblem(parts[name].decode(), look.logo).encode() for name in parts if name.endswith(".xml")
        }
        parts |= dict.fromkeys(emblems, look.logo)
    template = DocxTemplate(io.BytesIO(pack(parts)))
    template.render(dict(context), jinja_env=build_letter_environment(None))
    made = io.BytesIO()
    template.save(made)
    return unpack(io.BytesIO(made.getvalue()))


def by_code(template: CompiledTemplate, context: dict[str, Any]) -> dict[str, bytes]:
    return parts_of(template.pack(template.render(context)))


@pytest.mark.parametrize("name", subset(CASES, TYPICAL))
def test_every_paper_of_every_case_is_what_docxtpl_makes(name: str, engine: Engine, office: Profile) -> None:
    case = Office.open().prepare(full_case(name)).case  # with the dates that it leaves to its schedule
    fields, files = SHIPPED.fields, SHIPPED.files
    produced = productions(engine.evaluate(case), fields, frozenset(files), case.isian)
    look, values = office.look, ValueGraph(case, office, None, produced)
    for made in produced:
        template = compile_template(files[made.id], look)
        context = values.build_context(made, template.variables).value
        context["kode_verifikasi"] = "0000-0000-0000-0000"
        ours, theirs = by_code(template, context), by_docxtpl(files[made.id], look, context)
        if made.is_unasked:  # it has blanks, and only compiled templates make those yellow
            assert words(ours["word/document.xml"]) == words(theirs["word/document.xml"])
        else:
            assert comparable(ours) == comparable(theirs)


@pytest.mark.parametrize("name", subset(CASES, TYPICAL))
def test_drafts_hold_the_same_words_and_blanks(name: str, engine: Engine, office: Profile) -> None:
    """docxtpl prints the marks of blanks, which compiled templates have made yellow."""
    case = engine.read(minimal_case(name))
    fields, files = SHIPPED.fields, SHIPPED.files
    produced = productions(engine.evaluate(case), fields, frozenset(files), case.isian)
    values = ValueGraph(case, office, None, produced)
    for made in produced:
        template = compile_template(files[made.id])
        ours = template.render(values.build_context(made, template.variables).value | {"kode_verifikasi": "x"})
        blanks = set(values.blanks.paths())
        theirs = by_docxtpl(
            files[made.id], Look(), values.build_context(made, template.variables).value | {"kode_verifikasi": "x"}
        )
        assert words(ours["word/document.xml"]) == words(theirs["word/document.xml"])
        assert blanks == set(values.blanks.paths())
        assert highlighted(pack(ours)) != []


def words(data: bytes) -> list[str]:
    from pbj_rules.documents.fields.blanks import MARKED

    return [
        MARKED.sub(r"\1", "".join(node.text or "" for node in paragraph.iter(f"{W}t")))
        for paragraph in etree.fromstring(data).iter(f"{W}p")
    ]


LOOPED = "".join(map(ROW.format, ("{%tr for satu in daftar %}", "{{ satu.nama }}", "{%tr endfor %}")))
CONTEXT: dict[str, Any] = {
    "nama": "A & <B>",
    "kosong": None,
    "baris": "satu\ndua\ttiga",
    "daftar": [{"nama": "x", "isi": [1, 2]}, {"nama": "y", "isi": []}],
    "hampa": [],
    "hari": date(2020, 4, 1),
    "uang": 1_250_000,
    "benar": True,
}
BODIES = {
    "values": line("{{ nama }} dan {{ uang | rupiah }}", BOLD),
    "breaks and tabs": line("[{{ baris }}]", BOLD),
    "a day": line("{{ hari | tanggal_panjang }}"),
    "words about nothing": line("{{ kosong or '-' }} {{ 'ya' if kosong is none else 'tidak' }}"),
    "a choice in a line": line("a{% if benar %}b{% else %}c{% endif %}d"),
    "a choice over runs": "<w:p><w:r><w:t>{% if benar %}satu</w:t></w:r>"
    + f"<w:r>{BOLD}<w:t>dua{{% endif %}}</w:t></w:r></w:p>",
    "a choice of paragraphs": line("{%p if not benar %}") + line("ya") + line("{%p elif uang > 3 %}") + line("atau")
    + line("{%p else %}") + line("tidak") + line("{%p endif %}"),
    "a loop in a loop": line("{%p for satu in daftar %}") + line("{{ loop.index }} {{ satu.nama }}")
    + line("{%p for n in satu.isi %}") + line("{{ n }}{{ ';' if not loop.last else '.' }}") + line("{%p endfor %}")
    + line("{%p endfor %}"),
    "a loop over nothing": line("{%p for satu in hampa %}") + line("x") + line("{%p else %}")
    + line("tidak ada") + line("{%p endfor %}"),
    "rows": TABLE.format(ROW.format("kepala") + LOOPED),
    "a table without a row that stays": TABLE.format(LOOPED),
    "sums and joins": line("{{ uang + 1 }} {{ uang - 1 }} {{ nama ~ '/' ~ uang }}"),
    "memberships": line("{{ 'ya' if nama in ['a', 'b'] else 'tidak' }} {{ uang if uang not in (1, 2) else '-' }}"),
    "a name of docxtpl's own": line("{% set lain = nama %}{{ lain }}"),
    "its filters": line("{{ nama | upper }} {{ nama | lower }} {{ daftar | length }} {{ ['b', 'a'] | sort | join }}"),
    "a first one": line("{{ daftar[0].nama }}"),
    "escaped braces": line("{_{ bukan tanda }_}"),
    "a comment": line("a{# catatan #}b"),
    "split tags": "<w:p><w:r><w:t>{{ na</w:t></w:r><w:r><w:t>ma }}</w:t></w:r></w:p>",
}  # fmt: skip


@pytest.mark.parametrize("body", BODIES.values(), ids=BODIES)
def test_what_a_template_may_say_means_what_it_means_to_docxtpl(body: str, tmp_path: Path) -> None:
    path = template_of(tmp_path, body)
    ours = canonical(by_code(compile_template(path), CONTEXT)["word/document.xml"])
    assert ours == canonical(by_docxtpl(path, Look(), CONTEXT)["word/document.xml"])


@examples(20, 100)
@given(
    value=st.text(
        st.characters(codec="utf-8", exclude_categories=["Cs", "Cc", "Cn"], include_characters="\n\t"), max_size=40
    ).filter(lambda text: "{_" not in text and "_}" not in text)
)
def test_any_value_is_printed_as_docxtpl_prints_it(value: str, tmp_path_factory: pytest.TempPathFactory) -> None:
    path = template_of(tmp_path_factory.mktemp("nilai"), line("awal {{ nama }} akhir", BOLD))
    context = {"nama": value}
    ours = canonical(by_code(compile_template(path), context)["word/document.xml"])
    assert ours == canonical(by_docxtpl(path, Look(), context)["word/document.xml"])
