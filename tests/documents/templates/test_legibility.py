"""A lawyer can read the shipped templates: their tags are plain, and their control lines are grey."""

import re
from collections.abc import Iterable, Iterator
from pathlib import Path
from zipfile import ZipFile

import pytest
from docx import Document
from docx.oxml import parse_xml
from docx.oxml.ns import qn
from docx.shared import Pt, RGBColor

FOLDER = Path(__file__).parents[3] / "doc_templates"

# How many obstacles each of these still has.
NOT_PLAIN = {
    "ba-pembuktian": 1,  # the rows of a derived list could not be edited on the page
    "laporan-konsolidasi-risiko": 6,  # nor could a choice that only a condition reads
    "blok/koreksi_aritmatik": 1,  # selects bidders, and a block has no derived values
    "blok/tanda_tangan_peserta": 1,  # selects bidders
}
CONTRACT_TO_PAYMENT = [
    "sppbj",
    "kontrak",
    "spk",
    "surat-pesanan",
    "adendum-kontrak",
    "bast",
    "ba-pembayaran",
    "kuitansi",
    "blok/daftar_kuantitas",
    "blok/keterangan_pajak",
    "blok/kuitansi(penyedia, pejabat)",
    "blok/lampiran_pembayaran",
    "blok/syarat_pembayaran(naskah)",
]
LONGEST_TAG = 80
DEEPEST_NESTING = 3

TEXT_PART = re.compile(r"word/(document|header\d*|footer\d*|footnotes|endnotes)\.xml")
TYPOGRAPHY = str.maketrans("\u2018\u2019\u201c\u201d\xa0", "''\"\" ")
TAG = re.compile(r"\{(?P<kind>[{%])(?:(?:p|tr|tc|r)(?=\s))?-?\s*(?P<code>.*?)\s*-?[}%]\}", re.DOTALL)
CONTROL = re.compile(r"\s*\{%(?:p|tr|tc)\s+(\w+)")
STRING = r"""(?:'[^']*'|"[^"]*")"""
NAME = r"[A-Za-z_]\w*(?:\.\w+|\[-?\d+\])*"
ARGUMENT = rf"\s*(?:\w+\s*=\s*)?(?:{STRING}|-?[\d.]+|{NAME})\s*"
CALL = rf"\w+(?:\((?:{ARGUMENT}(?:,{ARGUMENT})*)?\))?"
NAME_WITH_FILTERS = re.compile(rf"(?:{NAME}|{CALL})(?:\s*\|\s*{CALL})*")


def list_templates(subfolder: str) -> list[str]:
    files = sorted(FOLDER.glob(f"{subfolder}[!~]*.docx"))
    return [subfolder + file.stem for file in files]


TEMPLATES = list_templates("") + list_templates("blok/")


def read_paragraphs(name: str) -> Iterator[tuple[str, str | None]]:
    """Yield the text and the style id of each paragraph."""
    with ZipFile(FOLDER / f"{name}.docx") as archive:
        for part in filter(TEXT_PART.fullmatch, archive.namelist()):
            for paragraph in parse_xml(archive.read(part)).iter(qn("w:p")):
                yield paragraph.text.translate(TYPOGRAPHY), paragraph.style


def find_in_paragraph(text: str) -> Iterator[str]:
    """Yield the kind of each obstacle within a paragraph."""
    conditions = 0
    for tag in TAG.finditer(text):
        code = tag["code"]
        keyword = code.partition(" ")[0]
        if len(tag[0]) > LONGEST_TAG:
            yield "long tag"
        if tag["kind"] == "{":
            unquoted = re.sub(STRING, "''", code)
            conditions += len(re.findall(r"\bif\b", unquoted))
            if not NAME_WITH_FILTERS.fullmatch(code):
                yield "logic in a value"
        elif keyword in ("set", "with"):
            yield "assignment"
        elif keyword in ("if", "elif", "for") and not CONTROL.match(tag[0]):
            conditions += 1
    if conditions > 1:
        yield "several conditions"


def find_obstacles(texts: Iterable[str]) -> Iterator[tuple[str, str]]:
    """Yield the kind of each obstacle, with its paragraph."""
    depth = 0
    for text in texts:
        for kind in find_in_paragraph(text):
            yield kind, text
        for keyword in CONTROL.findall(text):
            if keyword in ("endif", "endfor", "endmacro"):
                depth -= 1
            elif keyword in ("if", "for", "macro"):
                depth += 1
                if depth > DEEPEST_NESTING:
                    yield "deep nesting", text


@pytest.mark.parametrize("name", sorted({*TEMPLATES, *NOT_PLAIN}))
def test_a_template_is_plain_unless_listed(name: str) -> None:
    texts = [text for text, _ in read_paragraphs(name)]
    obstacles = list(find_obstacles(texts))
    assert len(obstacles) == NOT_PLAIN.get(name, 0), obstacles


@pytest.mark.parametrize(
    "name", ["ba-evaluasi", "ba-tender-gagal", "bahp", "ba-penetapan-pemenang", "hasil-daftar-hitam", "surat-info-akun"]
)
def test_the_papers_of_the_four_decisions_have_no_condition_within_a_sentence(name: str) -> None:
    texts = [text for text, _ in read_paragraphs(name)]
    assert [text for text in texts if "{%" in text and not CONTROL.match(text)] == []


@pytest.mark.parametrize("name", CONTRACT_TO_PAYMENT)
def test_the_commonest_contract_papers_have_no_condition_within_a_sentence(name: str) -> None:
    texts = [text for text, _ in read_paragraphs(name)]
    assert texts
    assert [text for text in texts if "{%" in text and not CONTROL.match(text)] == []


@pytest.mark.parametrize("name", TEMPLATES + list_templates("lembar/"))
def test_control_lines_are_small_and_grey(name: str) -> None:
    styles = {style for text, style in read_paragraphs(name) if CONTROL.match(text)}
    assert styles <= {"Kendali"}
    if styles:
        font = Document(str(FOLDER / f"{name}.docx")).styles["Kendali"].font
        assert font.size == Pt(7)
        assert font.color.rgb == RGBColor(128, 128, 128)


@pytest.mark.parametrize(
    ("texts", "kinds"),
    [
        (["{{ pagu | rupiah | atau('-') }}{% if a %}b{% else %}c{% endif %}", "{{p tanda_tangan(ppk) }}"], []),
        (["{{ sifat or '-' }}"], ["logic in a value"]),
        (["{% if a %}b{% elif c %}d{% endif %}"], ["several conditions"]),
        (["{% for a in b %}{{ a if c }}{% endfor %}"], ["logic in a value", "several conditions"]),
        (["{%p set a = b %}"], ["assignment"]),
        (["{{ " + "a" * 74 + " }}"], []),
        (["{{ " + "a" * 75 + " }}"], ["long tag"]),
        (["{%p if a %}", "{%p endif %}"] * 4, []),
        (["{%p if a %}"] * 3 + ["{%tr for b in c %}"], ["deep nesting"]),
    ],
)
def test_each_kind_of_obstacle_is_found(texts: list[str], kinds: list[str]) -> None:
    assert [kind for kind, _ in find_obstacles(texts)] == kinds
