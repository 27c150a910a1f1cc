"""A series belongs to a unit under any of its names, and never repeats a number."""

import json
from datetime import UTC, datetime

import pytest
from attrs import evolve
from sqlalchemy import insert, select

from pbj_rules import InputError, Office
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.office.model import get_parts
from pbj_rules.office.series import add_unit_name, continue_series, report_series
from pbj_rules.store.tables import NUMBERS
from pbj_rules.values.names import fold_name, fold_number
from tests.office.series import HEALTH, LETTERHEAD, NAME, REQUEST, edit_profile, issue, print_units, take_next
from tests.store.letters import letter, take

NOW = datetime(2020, 4, 1, tzinfo=UTC)


@pytest.fixture
def folder(tmp_path):
    write_office(tmp_path / "kantor")
    print_units(tmp_path / "kantor")
    return tmp_path / "kantor"


def test_keys_ignore_spelling_but_not_meaning():
    same = ("Dinas PU dan Tata Ruang Kab. A", " DINAS P.U. & TATARUANG, KABUPATEN A", "dinas\xa0pu/tata–ruang kab a")
    assert len({fold_name(name) for name in same}) == 1
    assert len({fold_name(name) for name in ("SDN 1", "SDN 11", "SDN 1-1", "SDN Danau", "SDN au")}) == 5
    assert fold_number("027 / 001 / hps") == fold_number("27/1/HPS")
    assert fold_number("1/12") != fold_number("11/2")


@pytest.mark.parametrize(("prints_units", "third"), [(True, "1"), (False, "3")])
def test_spellings_share_a_series_and_so_do_units_that_print_alike(folder, address, prints_units, third):
    office = Office.open(folder if prints_units else None, register=address)
    papers = [issue(office, *case) for case in (("a", HEALTH), ("b", "DINAS  KESEHATAN."), ("c", "Dinas Sosial"))]
    assert [paper.number.split("/")[1] for paper in office.store.issued()] == ["1", "2", third]
    assert [paper.catatan for paper in papers] == ["", "", ""]
    assert report_series(get_parts(office)).ganda == ()


def test_typed_number_outside_the_pattern_cannot_repeat(address):
    office = Office.open(register=address)
    issue(office, "a", HEALTH, "600/7/Dinkes/2020")
    with pytest.raises(InputError) as refused:
        issue(office, "b", HEALTH.upper(), "600 / 07 / DINKES / 2020")
    assert [(one.kode, one.path) for one in refused.value.problems] == [
        ("nomor-sudah-dipakai", f"isian.{REQUEST}.nomor")
    ]
    (first,) = office.store.issued()
    with pytest.raises(InputError), office.store.numbering() as numbers:
        numbers.keep_paper(evolve(first, letter=evolve(first.letter, case="b")), b"")
    assert office.store.issued() == (first,)


def test_database_refuses_a_repeated_running_number(store):
    take(store, letter())
    with store.reading() as kept:
        row = dict(kept.connection.execute(select(NUMBERS)).mappings().one())
    with pytest.raises(InputError), store.writing() as kept:
        kept.connection.execute(insert(NUMBERS), row | {"kantor": "KANTOR", "pembuatan": 2})


INSERTED = ("  - nama: Dinas Baru", "  - {nama: Dinas Lain, kop: {nama: LAIN}}\n  - nama: Dinas Baru")


@pytest.mark.parametrize(
    "edits", [(NAME, INSERTED), (NAME, LETTERHEAD, INSERTED), (NAME, LETTERHEAD, ("Contoh Nomor 2", "Baru"))]
)
def test_series_follow_names_edited_in_the_profile(edits, folder):
    office = Office.open(folder)
    assert take_next(office, HEALTH, office.profile.kantor.nama) == [1, 1]
    edit_profile(folder, *edits, (office.profile.kantor.nama, "UKPBJ"))
    assert take_next(Office.open(folder), "Dinas Baru", HEALTH, "UKPBJ", "Dinas Lain") == [2, 3, 2, 1]
    assert (
        "“Dinas Kesehatan” dianggap nama lama Dinas Baru"
        in report_series(get_parts(Office.open(folder))).list_warnings()[0]
    )


def test_profile_separates_what_was_taken_for_a_rename(folder):
    office = Office.open(folder)
    take_next(office, HEALTH, office.profile.kantor.nama)
    edit_profile(folder, NAME, (office.profile.kantor.nama, "UKPBJ"))
    assert take_next(Office.open(folder), "Dinas Baru") == [2]
    edit_profile(folder, INSERTED, ("Dinas Lain", HEALTH), ("  pola: ", "  deret_sendiri: ya\n  pola: "))
    assert take_next(Office.open(folder), HEALTH, "Dinas Baru", "UKPBJ") == [2, 3, 1]


def test_alias_merges_series_and_rename_keeps_them(folder, address):
    office = Office.open(folder, register=address)
    take_next(office, HEALTH, "Dinkes", "Dinkes")
    add_unit_name(get_parts(office), HEALTH, "Dinkes", rename=False)
    add_unit_name(get_parts(office), "DINKES", "Dinas Sehat: #1", rename=True)
    with pytest.raises(InputError, match="sudah menjadi nama Dinas Pendidikan"):
        add_unit_name(get_parts(office), HEALTH, "dinas pendidikan", rename=True)
    office = Office.open(folder, register=address)
    assert [(one.unit, one.kasus) for one in report_series(get_parts(office)).ganda] == [
        ("Dinas Sehat: #1", ("k0", "k1"))
    ]
    assert take_next(office, "Dinas Sehat: #1", HEALTH, "dinkes") == [3, 4, 5]
    assert office.profile.official("ppk", {"perangkat_daerah": HEALTH})[1]["nama"] == "Nama PPK Contoh"
    assert office.profile.perangkat_daerah["Dinas Sehat: #1"].kop.nama == "DINAS SEHAT: #1"
    assert "# F4 (folio)" in (folder / "profil.yaml").read_text(encoding="utf-8")


def test_alias_of_two_units_is_refused(folder):
    edit_profile(folder, ("nama: Dinas Pendidikan", "nama: Dinas Pendidikan\n    alias: [DINAS KESEHATAN]"))
    with pytest.raises(InputError, match=r"perangkat_daerah\[2\].alias.*sudah menjadi nama Dinas Kesehatan"):
        _ = Office.open(folder).profile


def test_series_continue_where_they_are_told(folder, address):
    office = Office.open(folder, register=address)
    take_next(office, HEALTH)
    continue_series(get_parts(office), 20, "Ani", NOW, None, "dinas kesehatan", "hps")
    for number in (1470, 147):  # a typing error can be corrected
        continue_series(get_parts(office), number, "Ani", NOW, None, None, None)
    assert take_next(office, HEALTH, HEALTH, "Dinas Baru") == [147, 148, 147]
    assert take_next(office, HEALTH, paper="hps") == [20]
    assert take(office.store, letter(year=2021)) == ["1"]
    for number, unit, paper, told in (
        (20, HEALTH, "hps", "sudah sampai nomor 20"),
        (0, None, None, "1 sampai"),
        (5, "Dinas Kesehatn", None, "maksudnya `Dinas Kesehatan`"),
        (5, None, "hsp", "tidak dikenal"),
    ):
        with pytest.raises(InputError, match=told):
            continue_series(get_parts(office), number, "Ani", NOW, None, unit, paper)


def test_series_returns_from_a_corrected_number_and_later_skips_it(store):
    def keep(case, number=None, corrects=""):
        paper = evolve(letter(case), corrects=corrects)
        with store.numbering() as numbers:
            number = numbers.write(paper, 2020, number)
            numbers.keep_paper(IssuedPaper(paper, f"{number}/X", f"kode{number}", {}), b"")
        return number

    assert [keep("a", 3), keep("b"), keep("a", 1, "3/X"), keep("c"), keep("d")] == [3, 4, 1, 2, 5]
    assert [keep("e", 2026), keep("e", corrects="2026/X"), keep("f")] == [2026, 6, 7]
    assert [keep("g", 2025), keep("h")] == [2025, 2027]  # a later jump beside the mistyped number counts


def test_register_fits_its_columns_and_sets_series(folder, capsys):
    papers = ("laporan-pelaksanaan-pemilihan", "hps", "bapp")
    take(Office.open(folder).store, *(letter("[/b]" + "panjang-" * 11, paper=one, office=HEALTH) for one in papers))
    assert main(["register", "--kantor", str(folder)]) == 0
    assert len(capsys.readouterr().out.splitlines()) == len(papers) + 4
    assert main(["register", "--kantor", str(folder), "--lanjut", "147", "--tahun", "2020", "--json"]) == 0
    assert {one["berikut"] for one in json.loads(capsys.readouterr().out)["deret"]} == {147}
    assert main(["register", "--kantor", str(folder), "--unit", HEALTH, "--ganti-nama", "Dinkes"]) == 0
    assert "Dinkes (nama lain: Dinas Kesehatan)" in capsys.readouterr().out
    edit_profile(folder, ("tempat: Paringin", "tmpat: Paringin"))
    assert main(["register", "--kantor", str(folder)]) == 0
    assert "tidak dicocokkan dengan profil" in capsys.readouterr().err
