"""A signed sheet lapses for a change in its decisions or words, which is named, and for nothing else."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import pytest
from attrs import evolve

from pbj_rules import Engine
from pbj_rules.documents.fields.template_folder import SHIPPED, TemplateFolder
from pbj_rules.documents.ooxml.packing import pack, unpack
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.review.approval.basis import Change
from pbj_rules.review.approval.cover_sheet import ReviewSheet
from pbj_rules.runtime.resources import rules_directory, templates_directory
from tests.documents.cases import full_case
from tests.documents.reading_review import make_reference, shared_reference
from tests.support.trials import subset

CASE = full_case("tender")
_SHEETS: dict[tuple[int, int], ReviewSheet] = {}


def signed(engine: Engine, office: Profile) -> ReviewSheet:
    key = id(engine), id(office)  # `shared_reference` keeps both alive, so their ids are not reused
    if key not in _SHEETS:
        _SHEETS[key] = shared_reference(engine, office, CASE).sheet()
    return _SHEETS[key]


def found(sheet: ReviewSheet, engine: Engine, office: Profile, case: Mapping[str, Any] = CASE) -> list[Change]:
    return make_reference(engine, office, case).changes_since(sheet.data)


def beneath(changes: list[Change]) -> dict[tuple[str, str], tuple[str | None, str | None]]:
    """What changed, but for the papers that read otherwise because of it."""
    return {(one.jenis, one.nama): (one.dahulu, one.kini) for one in changes if one.jenis != "naskah"}


def papers(changes: list[Change]) -> set[str]:
    return {one.nama for one in changes if one.jenis == "naskah"}


def test_nothing_has_changed_beneath_a_sheet_of_today(engine: Engine, office: Profile) -> None:
    assert found(signed(engine, office), engine, office) == []


# Facts.


def test_a_changed_fact_is_named_with_the_papers_that_print_it(engine: Engine, office: Profile) -> None:
    case = full_case("tender")
    case["isian"]["bapp"]["tempat"] = "Ruang Lain"
    changes = found(signed(engine, office), engine, office, case)
    before = '"Ruang Rapat Bagian Pengadaan Barang dan Jasa dan melalui SPSE"'
    assert beneath(changes) == {("fakta", "isian.bapp.tempat"): (before, '"Ruang Lain"')}
    assert papers(changes) == {"02-bapp.docx"}


def test_an_added_and_a_removed_fact_are_named(engine: Engine, office: Profile) -> None:
    case = full_case("tender")
    del case["isian"]["bapp"]["waktu"]
    sheet = signed(engine, office)
    (change,) = beneath(found(sheet, engine, office, case)).items()
    assert change == (("fakta", "isian.bapp.waktu"), ('"09.00 sampai dengan 11.00 WITA"', None))
    fewer = shared_reference(engine, office, case).sheet()
    (change,) = beneath(found(fewer, engine, office)).items()
    assert change == (("fakta", "isian.bapp.waktu"), (None, '"09.00 sampai dengan 11.00 WITA"'))


def test_an_answer_that_leads_elsewhere_is_named_with_the_rows_that_came_and_went(
    engine: Engine, office: Profile
) -> None:
    case = full_case("tender")
    case["fakta"]["perubahan_dokumen"] = ["lainnya"]
    changed = beneath(found(signed(engine, office), engine, office, case))
    assert changed.pop(("fakta", "fakta.perubahan_dokumen[1][1]")) == ('"kak-spesifikasi"', '"lainnya"')
    assert changed.pop(("fakta", "fakta.perubahan_dokumen[1][2]")) == ('"rancangan-kontrak"', None)
    assert changed == {
        ("keputusan", "adendum[1]"): ('"persetujuan-ppk"', '"adendum"'),
        ("keputusan", "persetujuan-adendum[1]"): ('"disetujui"', None),
        ("aturan", "baris tender-seleksi/5"): ("dipakai", None),
    }


def test_an_empty_answer_differs_from_none(engine: Engine, office: Profile) -> None:
    case = {"kasus": "x", "sop": "tender-seleksi", "tanggal": "2020-04-01", "fakta": {}}
    answered = {**case, "fakta": {"perubahan_dokumen": []}}
    sheet = shared_reference(engine, office, case).sheet()
    assert ("fakta", "fakta.perubahan_dokumen[1]") in beneath(found(sheet, engine, office, answered))


# Rules.

RULES: dict[str, tuple[str, str, str, dict[tuple[str, str], tuple[str | None, str | None]]]] = {
    "a quotation": (
        "06-tender-seleksi.yaml",
        "kutipan: Jika PPK menyetujui perubahan tersebut maka dilakukan adendum",
        "kutipan: Jika PPK menyetujui perubahan tersebut",
        {
            ("aturan", "aturan persetujuan-adendum-disetujui: kutipan"): (
                '"Jika PPK menyetujui perubahan tersebut maka dilakukan adendum"',
                '"Jika PPK menyetujui perubahan tersebut"',
            )
        },
    ),
    "a condition with the same outcome": (
        "06-tender-seleksi.yaml",
        "jika: perubahan_dokumen memuat salah satu dari [hps, kak-spesifikasi, rancangan-kontrak]",
        "jika: perubahan_dokumen memuat salah satu dari [rancangan-kontrak, kak-spesifikasi, hps]",
        {},
    ),
    "a threshold": (
        "parameter.yaml",
        "nilai: 100000000000",
        "dasar: tafsir\n    anomali: [AN-35]\n    nilai: 100000000001",
        {
            ("aturan", "parameter ambang_pa_umum: nilai"): ("100000000000", "100000000001"),
            ("aturan", "parameter ambang_pa_umum: dasar"): ('"tersurat"', '"tafsir"'),
        },
    ),
    "a reading": (
        "anomali.yaml",
        "Menurut Pasal 51 ayat (2) huruf b",
        "Menurut Pasal 51 ayat (2)",
        {
            ("aturan", "anomali AN-34: alternatif"): (
                '"Menurut Pasal 51 ayat (2) huruf b Perpres 16/2018 dan kelengkapan baris 9, satu penawaran sudah '
                'cukup; parameter dapat disetel menjadi 1."',
                '"Menurut Pasal 51 ayat (2) Perpres 16/2018 dan kelengkapan baris 9, satu penawaran sudah cukup; '
                'parameter dapat disetel menjadi 1."',
            )
        },
    ),
}


def with_rules(folder: Path, file: str, old: str, new: str) -> Engine:
    """The engine of the shipped rules with one piece of one file replaced."""
    made = folder / "aturan"
    shutil.copytree(rules_directory() / "perbup-balangan-21-2020", made)
    text = (made / file).read_text(encoding="utf-8")
    assert old in text
    (made / file).write_text(text.replace(old, new, 1), encoding="utf-8")
    return evolve(Engine.from_directory(made), isian=SHIPPED.fields.isian_shape())


@pytest.mark.parametrize(("file", "old", "new", "expected"), subset(RULES.values(), slice(1)), ids=RULES)
def test_a_changed_part_of_a_rule_is_named_before_and_after(
    file: str,
    old: str,
    new: str,
    expected: dict[tuple[str, str], tuple[str | None, str | None]],
    engine: Engine,
    office: Profile,
    tmp_path: Path,
) -> None:
    changes = found(signed(engine, office), with_rules(tmp_path, file, old, new), office)
    assert beneath(changes) == expected


def test_a_changed_basis_is_named(engine: Engine, office: Profile, tmp_path: Path) -> None:
    old = "            kutipan: Jika PPK menyetujui"
    read = ("dasar: tafsir", "anomali: [AN-23]", "penjelasan: Dibaca begitu.")
    new = "".join(f"            {line}\n" for line in read) + old
    changed = beneath(found(signed(engine, office), with_rules(tmp_path, "06-tender-seleksi.yaml", old, new), office))
    rule = "aturan persetujuan-adendum-disetujui"
    assert changed == {
        ("aturan", f"{rule}: dasar"): ('"tersurat"', '"tafsir"'),
    }


def test_a_rule_that_the_case_never_met_does_not_matter(engine: Engine, office: Profile, tmp_path: Path) -> None:
    old = "kutipan: Jika peserta kurang dari 3 maka dilakukan perpanjangan waktu"
    other = with_rules(tmp_path, "05-prakualifikasi.yaml", old, "kutipan: Jika peserta kurang dari 3")
    assert found(signed(engine, office), other, office) == []


def test_another_first_day_of_the_regulation_does_not_matter(engine: Engine, office: Profile, tmp_path: Path) -> None:
    later = with_rules(tmp_path, "regulasi.yaml", 'berlaku_sejak: "2020-03-18"', 'berlaku_sejak: "2020-03-25"')
    assert found(signed(engine, office), later, office) == []


def test_where_a_rule_stands_in_its_file_does_not_matter(engine: Engine, office: Profile, tmp_path: Path) -> None:
    moved = with_rules(tmp_path, "06-tender-seleksi.yaml", "pasal:", "# catatan penyunting\n\npasal:")
    assert found(signed(engine, office), moved, office) == []


# Templates.


def templates(folder: Path, *without: str) -> Path:
    """A copy of the shipped templates. Without its own declarations it uses the shipped ones, which are cached."""
    shutil.copytree(templates_directory(), folder / "templat", ignore=shutil.ignore_patterns(*without))
    return folder / "templat"


def touched(file: Path, old: bytes, new: bytes) -> None:
    """A Word file with something else in it."""
    parts = unpack(file)
    assert old in parts["word/document.xml"]
    parts["word/document.xml"] = parts["word/document.xml"].replace(old, new, 1)
    file.write_bytes(pack(parts))


@pytest.mark.lama
def test_a_changed_template_is_named_with_its_paper(engine: Engine, office: Profile, tmp_path: Path) -> None:
    folder = templates(tmp_path)
    own = evolve(office, templates=TemplateFolder(folder))
    sheet = signed(engine, own)
    assert found(sheet, engine, office) == [], "the same templates elsewhere are the same"
    touched(folder / "bapp.docx", b"bertempat di", b"bertempat pada")
    changes = found(sheet, engine, own)
    assert set(beneath(changes)) == {("templat", "bapp.docx")}
    assert papers(changes) == {"02-bapp.docx"}


def test_a_changed_block_is_named_with_the_papers_that_use_it(engine: Engine, office: Profile, tmp_path: Path) -> None:
    folder = templates(tmp_path, "*.yaml")
    own = evolve(office, templates=TemplateFolder(folder))
    sheet = signed(engine, own)
    touched(folder / "blok" / "ketua_pokja.docx", b"{{ kelompok_kerja }}", b"Pokja {{ kelompok_kerja }}")
    changes = found(sheet, engine, own)
    assert set(beneath(changes)) == {("templat", "blok/ketua_pokja.docx")}
    assert papers(changes) == {"01-pengumuman-tender.docx", "09-pengumuman-pemenang.docx"}


def test_a_block_and_a_template_that_no_paper_uses_do_not_matter(
    engine: Engine, office: Profile, tmp_path: Path
) -> None:
    folder = templates(tmp_path, "*.yaml")
    own = evolve(office, templates=TemplateFolder(folder))
    sheet = signed(engine, own)
    (folder / "blok" / "para_pihak(penyedia, pejabat).docx").unlink()
    (folder / "bast.docx").unlink()
    assert found(sheet, engine, own) == []


def test_template_edits_that_change_no_word_do_not_matter(engine: Engine, office: Profile, tmp_path: Path) -> None:
    folder = templates(tmp_path)
    with (folder / "isian" / "bapp.yaml").open("a", encoding="utf-8") as declared:
        declared.write("# diubah kantor\n")
    touched(folder / "bapp.docx", b"<w:body>", b"<w:body><w:p/>")
    assert found(signed(engine, office), engine, evolve(office, templates=TemplateFolder(folder))) == []


# The office.

OFFICES: dict[str, tuple[Callable[[Profile], Profile], dict[tuple[str, str], tuple[str | None, str | None]]]] = {
    "an official": (
        lambda office: evolve(
            office,
            pejabat={
                **office.pejabat,
                "kepala_ukpbj": {**office.pejabat["kepala_ukpbj"], "jabatan": "Plt. Kepala Bagian"},
            },
        ),
        {
            ("profil", "pejabat.kepala_ukpbj.jabatan"): (
                '"Kepala Bagian Pengadaan Barang dan Jasa"',
                '"Plt. Kepala Bagian"',
            )
        },
    ),
    "the letterhead": (
        lambda office: evolve(office, kop=evolve(office.kop, nama="BAGIAN LAIN")),
        {("profil", "kop.nama"): ('"BAGIAN PENGADAAN BARANG DAN JASA"', '"BAGIAN LAIN"')},
    ),
    "a margin and the emblem": (
        lambda office: evolve(
            office, logo=None, halaman=evolve(office.halaman, tepi_mm=evolve(office.halaman.tepi_mm, kiri=30))
        ),
        {},
    ),
}


@pytest.mark.parametrize(("change", "expected"), OFFICES.values(), ids=OFFICES)
def test_a_changed_part_of_the_profile_is_named_as_its_file_has_it(
    change: Callable[[Profile], Profile],
    expected: dict[tuple[str, str], tuple[str | None, str | None]],
    engine: Engine,
    office: Profile,
) -> None:
    changes = found(signed(engine, office), engine, change(office))
    assert (beneath(changes), bool(changes)) == (expected, bool(expected))
