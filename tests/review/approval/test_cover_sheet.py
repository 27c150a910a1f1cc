"""The cover sheet of a review: every statement with its origin, sealed, and refused once somebody edits it."""

from __future__ import annotations

import io
import os
import subprocess
import sys
from collections.abc import Iterator, Mapping
from datetime import date
from pathlib import Path
from typing import Any

import docx
import pytest
from attrs import evolve

from pbj_rules import Engine
from pbj_rules.documents import read_sheet
from pbj_rules.documents.fields.names import PROGRAM
from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.documents.ooxml.packing import pack, unpack
from pbj_rules.documents.ooxml.seal import short_code
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.engine.explanation.short_names import ShortNames
from pbj_rules.review.approval import cover_sheet
from pbj_rules.values.formatting import rupiah, tanggal_panjang
from tests.documents.cases import CASES, TYPICAL, every_case, full_case
from tests.documents.libreoffice import convert
from tests.documents.reading_review import review_of, reviewed
from tests.documents.reading_word import whole_text
from tests.documents.validators import faults
from tests.review.approval.drafts import EVERY, LOCAL, sheet_of
from tests.review.approval.edited_templates import template_folder
from tests.support.trials import sizes

HOME = Path(__file__).resolve().parents[3]
BLOCKS = tuple((HOME / "doc_templates" / "blok").glob("*.docx"))
UNSEEN = "\u200b"


def bare(text: str) -> str:
    return "".join(text.replace(UNSEEN, "").split())


def leaves(value: Any) -> Iterator[Any]:
    """Every single value of a context."""
    if isinstance(value, Mapping):
        for item in value.values():
            yield from leaves(item)
    elif isinstance(value, list | tuple):
        for item in value:
            yield from leaves(item)
    else:
        yield value


def forms(value: Any) -> list[str]:
    """How papers write a value."""
    if isinstance(value, bool) or value is None:
        return []
    if isinstance(value, date):
        return [tanggal_panjang(value)]
    if isinstance(value, int):
        return [rupiah(value)]
    # A paper may print a deadline's day and hour as two values, with that word between them.
    return value.split(" pukul ") if isinstance(value, str) and len(value) > 3 else []


@every_case(TYPICAL)
def test_every_value_that_a_paper_prints_is_stated_with_its_origin(
    name: str, make: Any, engine: Engine, office: Profile
) -> None:
    """Independent of how drafts are made: what the paper could print is looked for in what it says."""
    blocks = "".join(whole_text(file.read_bytes()) for file in BLOCKS)
    for review in reviewed(engine, office, make(name))[2]:
        said = bare(whole_text(review.paper.content))
        # What stands side by side, such as a number and its unit, may be one value elsewhere in the case.
        stated = "".join(bare(one.isi) for one in review.statements)
        fixed = whole_text(review.rendered.template.read_bytes()) + blocks
        context = {key: value for key, value in review.rendered.context.items() if key != "kode_verifikasi"}
        for form in {form for value in leaves(context) for form in forms(value)}:
            # Words of fixed text, such as the paper's own title, may be those of a value by chance.
            if bare(form) in said and form not in fixed:
                assert bare(form) in stated, (review.paper.name, form)
        assert all(one.hal and one.isi and one.asal for one in review.statements)


@EVERY
def test_a_blank_is_stated_as_not_filled_in_and_where_to_fill_it(
    name: str, make: Any, engine: Engine, office: Profile
) -> None:
    for review in reviewed(engine, office, make(name))[2]:
        unfilled = [one for one in review.statements if one.asal == "belum diisi"]
        assert all("[" in one.isi and one.sumber for one in unfilled)
        assert bool(unfilled) == bool(review.paper.kosong)


def test_each_statement_names_the_place_where_it_is_written(engine: Engine, office: Profile) -> None:
    case = full_case("tender")
    del case["isian"]["ba-penetapan-pemenang"]["tempat"]
    review = review_of(reviewed(engine, office, case)[2], "ba-penetapan-pemenang")
    stated = {(one.kelompok, one.hal): (one.asal, one.sumber) for one in review.statements}
    assert stated["paket", "nama paket"] == ("kasus", "paket.nama")
    assert stated["paket", "jenis pengadaan"] == ("kasus", "paket.jenis")
    assert stated["isian naskah ini", "nomor"] == ("kasus", "isian.ba-penetapan-pemenang.nomor")
    usual = ("kebiasaan kantor", "lazim.semua.ba-penetapan-pemenang.tempat")
    assert stated["isian naskah ini", "tempat penetapan"] == usual
    assert stated["sk-pokja", "nomor"] == ("kasus", "isian.sk-pokja.nomor")
    assert stated["kantor", "nama"] == ("profil kantor", "kantor.nama")
    assert stated["kop surat", "nama"] == ("profil kantor", "kop")
    assert stated["Kepala UKPBJ", "jabatan"] == ("profil kantor", "pejabat.kepala_ukpbj.jabatan")
    assert stated["anggota Pokja 2", "nama"] == ("kasus", "pejabat.pokja[].nama")
    assert stated["cadangan 1", "nama penyedia"] == ("kasus", "penyedia[].nama")
    assert stated["dasar hukum", "dasar hukum"] == ("profil kantor", "dasar_hukum")
    ruled = [one for one in review.statements if one.asal == "aturan"]
    assert {one.sumber for one in ruled} == {"penetap-pemenang = pokja (tender-seleksi/11, tafsir AN-35)"}


def test_a_number_of_the_office_s_own_pattern_comes_from_the_profile(engine: Engine, office: Profile) -> None:
    case = full_case("tender")
    del case["isian"]["bapp"]["nomor"]
    review = review_of(reviewed(engine, office, case)[2], "bapp")
    (number,) = [one for one in review.statements if (one.kelompok, one.hal) == ("isian naskah ini", "nomor")]
    assert (number.asal, number.sumber) == ("belum diisi", "nomor.pola")
    assert "/BAPP/PBJ/" in number.isi


def test_what_two_bidders_have_alike_is_stated_for_each(engine: Engine, office: Profile) -> None:
    review = review_of(reviewed(engine, office, full_case("tender"))[2], "pengumuman-pemenang")
    results = [(one.kelompok, one.isi) for one in review.statements if one.hal == "hasil"]
    assert results == [("penawar 1", "Lulus"), ("penawar 2", "Lulus"), ("penawar 3", "Gugur")]


def test_what_headers_and_footers_print_is_stated_too(engine: Engine, office: Profile, tmp_path: Path) -> None:
    folder = template_folder(tmp_path, "", "")
    parts = unpack(folder / "bapp.docx")
    parts["word/footer1.xml"] = parts["word/footer1.xml"].replace(
        b"</w:ftr>",
        b"<w:p><w:r><w:t>{{ ppk.nama }} {{ keputusan.adendum }}</w:t></w:r></w:p></w:ftr>",
    )
    (folder / "bapp.docx").write_bytes(pack(parts))
    review = review_of(
        reviewed(engine, evolve(office, templates=TemplateFolder(folder)), full_case("tender"))[2], "bapp"
    )
    assert [one.asal for one in review.statements if one.sumber == "pejabat.ppk.nama"] == ["kasus"]
    assert "persetujuan-ppk" in {one.isi for one in review.statements if one.asal == "aturan"}


@every_case(TYPICAL)
def test_the_pages_hold_every_statement(name: str, make: Any, engine: Engine, office: Profile, tmp_path: Path) -> None:
    sheet = sheet_of(engine, office, make(name))
    shown = bare(whole_text(sheet.content))
    for paper in sheet.data["naskah"]:
        assert bare(paper["judul"]) in shown
        for one in paper["pernyataan"]:
            # A long sentence is shown by its beginning and its end.
            assert bare(one["isi"])[:100] in shown
            if one["asal"] == "aturan" and "tidak diputuskan" in one["sumber"]:
                # As a whole cell, since every sheet has the word somewhere.
                assert "aturan" in whole_text(sheet.content).splitlines()
            else:
                assert {"aturan": "keputusan", PROGRAM: "hitungan"}.get(one["asal"], bare(one["asal"])) in shown
    assert short_code(sheet.data["segel"]) in shown
    (tmp_path / "lembar-tinjauan.docx").write_bytes(sheet.content)
    assert faults(tmp_path / "lembar-tinjauan.docx") == []
    assert read_sheet(tmp_path / "lembar-tinjauan.docx") == sheet.data


def test_what_several_papers_say_alike_is_listed_once(engine: Engine, office: Profile) -> None:
    content = sheet_of(engine, office, full_case("tender")).content
    assert whole_text(content).count("kode tender: 9876543") == 1
    tables = docx.Document(io.BytesIO(content)).tables
    rows = {row.cells[1].text: row.cells[3].text for table in tables for row in table.rows if len(row.cells) == 5}
    assert rows["kop surat"] == "1–10"
    assert rows[ShortNames(engine.regulation, {}).paper("sk-pokja")] == "2, 4–8, 10"


def test_a_local_setting_and_a_reading_are_told_on_the_sheet(engine: Engine, office: Profile) -> None:
    shown = whole_text(sheet_of(engine, office, LOCAL).content)
    assert "Setelan Lokal Kasus Ini" in shown
    tender = whole_text(sheet_of(engine, office, full_case("tender")).content)
    assert "Setelan Lokal" not in tender
    assert engine.regulation.anomali["AN-23"].alternatif in tender


def test_a_case_without_papers_has_a_sheet_that_says_so(engine: Engine, office: Profile, tmp_path: Path) -> None:
    sheet = sheet_of(engine, office, {"kasus": "x", "sop": "analisa-pelaku-usaha", "tanggal": "2020-04-01"})
    assert "belum menghasilkan satu naskah pun" in whole_text(sheet.content)
    (tmp_path / "lembar.docx").write_bytes(sheet.content)
    assert faults(tmp_path / "lembar.docx") == []


@pytest.mark.needs("LibreOffice")
@sizes("count", 1, 3)
def test_the_sheet_takes_about_a_page_a_paper(count, engine: Engine, office: Profile, tmp_path: Path) -> None:
    sheets = {}
    for name in ("tender", "kontrak", "prakualifikasi")[:count]:
        # From the bare result: these cases contradict themselves, and their findings would fill a page of their own.
        case, result, reviews = reviewed(engine, office, full_case(name))
        sheets[name] = cover_sheet.review_sheet(case, result, office, engine.regulation, reviews, file="kasus.yaml")
    for name, sheet in sheets.items():
        (tmp_path / f"{name}.docx").write_bytes(sheet.content)
    convert([tmp_path / f"{name}.docx" for name in sheets], "pdf", tmp_path)
    for name, sheet in sheets.items():
        pages = (tmp_path / f"{name}.pdf").read_bytes().count(b"/Type/Page/")
        assert 1 < pages <= len(sheet.data["naskah"]) + 1


@pytest.mark.needs("LibreOffice")
@pytest.mark.lama
def test_libreoffice_lays_a_draft_out_like_its_paper(engine: Engine, office: Profile, tmp_path: Path) -> None:
    """It puts an empty line before a table that a commented file begins with; Word does not."""
    reviews = reviewed(engine, office, full_case("tender"))[2]
    files = [(tmp_path / paper.name, paper.content) for one in reviews for paper in (one.paper, one.draft)]
    for file, content in files:
        file.write_bytes(content)
    convert([file for file, _ in files], "pdf", tmp_path)
    pages = [file.with_suffix(".pdf").read_bytes().count(b"/Type/Page/") for file, _ in files]
    for ordinary, draft in zip(pages[::2], pages[1::2], strict=True):
        assert 0 < ordinary <= draft <= ordinary + 1


# The seal.

SEALED = """
import sys
from pathlib import Path
from pbj_rules import Office
from tests.documents.cases import full_case
prepared = Office.open().prepare(full_case("tender"))
print(prepared.reference.sheet(file=sys.argv[1]).data["segel"])
"""


@sizes("seeds", ["1"], ["0", "1", "2"])
def test_the_seal_is_the_same_in_every_process_and_place(seeds, engine: Engine, office: Profile) -> None:
    """Where the case lay and how this process orders its sets decides nothing."""
    seals = {sheet_of(engine, office, full_case("tender")).data["segel"]}
    for seed in seeds:
        command = [sys.executable, "-c", SEALED, f"lain-{seed}.yaml"]
        done = subprocess.run(
            command, cwd=HOME, env={**os.environ, "PYTHONHASHSEED": seed}, check=True, capture_output=True, text=True
        )
        seals.add(done.stdout.strip())
    assert len(seals) == 1


def test_the_order_of_a_case_s_keys_decides_nothing(engine: Engine, office: Profile) -> None:
    case = full_case("tender")
    turned = dict(reversed(case.items())) | {"paket": dict(reversed(case["paket"].items()))}
    assert sheet_of(engine, office, turned).data["segel"] == sheet_of(engine, office, case).data["segel"]


def test_every_case_is_reviewed() -> None:
    assert len(CASES) * 2 == len(EVERY.args[1])
