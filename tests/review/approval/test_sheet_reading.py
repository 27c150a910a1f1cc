"""Cover sheets read again: whole however they were saved, refused where somebody edited them."""

from __future__ import annotations

import io
import json
import re
from collections.abc import Callable, Mapping
from copy import deepcopy
from pathlib import Path
from typing import Any
from xml.sax.saxutils import escape

import docx
import pytest

from pbj_rules import Engine
from pbj_rules.documents import read_sheet, verify_paper
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.ooxml.packing import pack
from pbj_rules.documents.ooxml.seal import short_code
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.errors import InputError
from pbj_rules.review.approval.cover_sheet import ReviewSheet
from tests.documents.cases import full_case, minimal_case
from tests.documents.libreoffice import convert
from tests.documents.reading_review import make_reference
from tests.documents.reading_word import parts_of
from tests.documents.tampering import edited as edited_file
from tests.review.approval.drafts import sheet_of
from tests.support.trials import sizes


def edited(data: Mapping[str, Any], change: Callable[[Any], None]) -> dict[str, Any]:
    copy = deepcopy(dict(data))
    change(copy)
    return copy


EDITS: dict[str, Callable[[Any], None]] = {
    "a fact": lambda data: data["dasar"]["fakta"].update({"paket.pagu": "1"}),
    "a rule": lambda data: data["dasar"]["aturan"].popitem(),
    "a template": lambda data: data["dasar"]["templat"].update({"bapp.docx": "0" * 64}),
    "a statement": lambda data: data["naskah"][0]["pernyataan"][0].update({"isi": "lain"}),
    "a paper left out": lambda data: data["naskah"].pop(),
    "the seal": lambda data: data.update({"segel": "0" * 64}),
    "no seal": lambda data: data.pop("segel"),
    "the case's name": lambda data: data.update({"kasus": "lain"}),
    "another schema": lambda data: data.update({"skema": "pbj-tinjauan/0"}),
    "no basis": lambda data: data.pop("dasar"),
    "a basis of another shape": lambda data: data.update({"dasar": {"fakta": ["x"]}}),
    "a place of another shape": lambda data: data.update({"berkas": 7}),
}


@pytest.fixture(scope="module")
def sheet(engine: Engine, office: Profile) -> ReviewSheet:
    return sheet_of(engine, office, full_case("tender"))


@pytest.mark.parametrize("change", EDITS.values(), ids=EDITS)
def test_a_sheet_whose_data_somebody_edited_is_refused(
    change: Callable[[Any], None], sheet: ReviewSheet, tmp_path: Path
) -> None:
    wrong = json.dumps(edited(sheet.data, change), ensure_ascii=False)
    (tmp_path / "lembar-tinjauan.json").write_text(wrong, encoding="utf-8")
    parts = parts_of(sheet.content)
    right = escape(json.dumps(sheet.data, ensure_ascii=False)).encode()
    assert right in parts["customXml/item1.xml"]
    parts["customXml/item1.xml"] = parts["customXml/item1.xml"].replace(right, escape(wrong).encode())
    (tmp_path / "lembar-tinjauan.docx").write_bytes(pack(parts))
    for name in ("lembar-tinjauan.json", "lembar-tinjauan.docx"):
        with pytest.raises(InputError) as refused:
            read_sheet(tmp_path / name)
        assert "bukan lembar tinjauan pbj-rules yang utuh" in str(refused.value)
        assert "buat tinjauan baru" in str(refused.value).lower()


# What the sheet says in one place is often said in another one too, where it stays.
PAGE_EDITS: dict[str, Callable[[str], str]] = {
    "a number": lambda page: page.replace("9876543", "9876544"),
    "words that a rule chose": lambda page: page.replace("tidak lebih dari", "lebih dari"),
    "an origin": lambda page: page.replace("profil kantor", "kasus"),
    "the package in its head": lambda page: page.replace("Pembangunan Gedung", "Pembangunan Jembatan", 1),
    "the reading of an anomaly": lambda page: page.replace("AN-23", "AN-24", 1),
    "a winner where another place still has the right one": lambda page: page.replace(
        "Contoh Satu", "Contoh Dua", page.count("Contoh Satu") - 1
    ),
    "a statement taken out": lambda page: page.replace(row_with(page, "9876543"), ""),
    "a statement put in": lambda page: page.replace(row_with(page, "9876543"), row_with(page, "9876543") * 2),
    "a statement hidden": lambda page: page.replace(
        row_with(page, "9876543"), row_with(page, "9876543").replace("<w:r>", "<w:r><w:rPr><w:vanish/></w:rPr>")
    ),
    "the seal in its head": lambda page: re.sub(
        r">([0-9a-f]{4}-){3}[0-9a-f]{4}<", ">0000-0000-0000-0000<", page, count=1
    ),
}


def row_with(page: str, words: str) -> str:
    """The table row that holds these words."""
    at = page.index(words)
    return page[page.rindex("<w:tr>" if "<w:tr>" in page else "<w:tr ", 0, at) : page.index("</w:tr>", at) + 7]


@pytest.mark.parametrize("change", PAGE_EDITS.values(), ids=PAGE_EDITS)
def test_a_sheet_whose_pages_somebody_edited_is_refused(
    change: Callable[[str], str], sheet: ReviewSheet, tmp_path: Path
) -> None:
    parts = parts_of(sheet.content)
    page = parts["word/document.xml"].decode()
    assert change(page) != page
    parts["word/document.xml"] = change(page).encode()
    (tmp_path / "lembar-tinjauan.docx").write_bytes(pack(parts))
    with pytest.raises(InputError, match="halamannya tidak lagi memuat"):
        read_sheet(tmp_path / "lembar-tinjauan.docx")
    assert verify_paper(tmp_path / "lembar-tinjauan.docx").putusan == "berubah"


def test_a_sheet_with_the_notes_of_its_signers_is_still_whole(sheet: ReviewSheet, tmp_path: Path) -> None:
    file = tmp_path / "lembar-tinjauan.docx"
    document = docx.Document(io.BytesIO(sheet.content))
    document.add_paragraph("Disetujui dengan catatan: tanggal rapat diperiksa lagi.")
    document.tables[-1].cell(1, 0).text = "Peninjau, S.H."
    document.add_comment(document.tables[3].cell(1, 1).paragraphs[0].runs, "Sudah dicocokkan.", author="Peninjau")
    document.save(str(file))
    assert read_sheet(file) == sheet.data
    assert verify_paper(file).putusan == "tulisan-sama"


def test_a_sheet_is_verified_as_papers_are(sheet: ReviewSheet, engine: Engine, office: Profile) -> None:
    case = full_case("tender")
    found = verify_paper(sheet.content, make_reference(engine, office, case))
    assert (found.putusan, found.naskah, found.terbukti) == ("asli", "lembar-tinjauan", True)
    assert found.kode == short_code(sheet.data["segel"])
    signed = edited_file(sheet.content, "word/styles.xml", '<w:sz w:val="', '<w:sz w:val="1')
    assert verify_paper(signed, make_reference(engine, office, case)).putusan == "tulisan-sama"
    case["paket"]["pagu"] += 1
    found = verify_paper(sheet.content, make_reference(engine, office, case))
    assert (found.putusan, found.terbukti) == ("berubah", False)
    assert "fakta paket.pagu: 12000000000 menjadi 12000000001" in found.alasan


@pytest.mark.needs("LibreOffice")
@sizes("make", full_case, minimal_case)
def test_a_sheet_that_libreoffice_saved_is_still_whole(
    make: Any, engine: Engine, office: Profile, tmp_path: Path
) -> None:
    sheet = sheet_of(engine, office, make("tender"))
    (tmp_path / "asal.docx").write_bytes(sheet.content)
    saved = tmp_path / "disimpan"
    saved.mkdir()
    convert([tmp_path / "asal.docx"], "docx", saved)
    assert (saved / "asal.docx").read_bytes() != sheet.content
    assert read_sheet(saved / "asal.docx") == sheet.data
    assert verify_paper(saved / "asal.docx").putusan == "tulisan-sama"


@pytest.mark.parametrize(
    ("name", "data", "said"),
    [
        ("lembar.docx", b"bukan zip", "bukan berkas Word"),
        ("lembar.docx", None, "tidak ada"),
        ("lembar.json", b"{", "susunannya salah"),
        ("lembar.json", b"[" * 100_000, "susunannya salah"),
        ("lembar.json", b"[]", "skemanya bukan"),
        ("lembar.json", b"\xff\xfe", "susunannya salah"),
    ],
)
def test_what_is_no_sheet_is_refused_with_what_was_expected(
    name: str, data: bytes | None, said: str, tmp_path: Path
) -> None:
    if data is not None:
        (tmp_path / name).write_bytes(data)
    with pytest.raises(InputError) as refused:
        read_sheet(tmp_path / name)
    assert said in str(refused.value)
    assert "lembar-tinjauan.docx" in str(refused.value)


def test_a_paper_is_no_sheet(tmp_path: Path) -> None:
    file = tmp_path / "bapp.docx"
    file.write_bytes(SHIPPED.files["bapp"].read_bytes())
    with pytest.raises(InputError, match="tidak memuat data tinjauan"):
        read_sheet(file)
