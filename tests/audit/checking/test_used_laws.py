"""An office's `pbj check` goes through the laws and templates that the office uses, and names the laws left out."""

import json
import shutil

import pytest

from pbj_rules import Office
from pbj_rules.audit.checking.used_laws import find_used_laws
from pbj_rules.cli.main import main
from pbj_rules.documents.lint.touched import list_touched_papers
from pbj_rules.office.model import get_parts
from tests.journeys.calculating.offices import (
    BILL,
    INPUTS,
    LETTER,
    LOW_BID_RULES,
    RECEIPT,
    WHO,
    open_desk,
    replace_text,
    write_fee_office,
    write_files,
    write_low_bid_office,
)

PERBUP, NEWEST = "perbup-balangan-21-2020", "peraturan-lkpp-3-2026"
OF_2018, OF_2021, OF_2025 = "perpres-16-2018", "perpres-12-2021", "perpres-46-2025"
LEFT_OUT = "Tidak diperiksa, karena tidak tersentuh kantor ini: "
TENDER = {"kasus": "lama", "sop": "tender-seleksi", "tanggal": "2022-03-01"}
OWN_ROLES = {"aturan/peran.yaml": "peran: [{id: atasan, nama: Atasan PPID}]"}  # with them its rules stand alone


@pytest.fixture
def folder(same_path):
    return write_low_bid_office(same_path / "kantor")


def read_left_out(printed):
    lines = [line for line in printed.splitlines() if line.startswith(LEFT_OUT)]
    if not lines:
        return set()
    (line,) = lines
    assert "--semua" in line
    parts = line.removeprefix(LEFT_OUT).partition(".")[0].split(", ")
    return {part for part in parts if not part.endswith("templat bawaan")}


def test_an_office_is_checked_under_the_regulation_and_the_newest_law(folder, capsys):
    assert main(["check", "--kantor", str(folder)]) == 0
    printed = capsys.readouterr().out
    assert read_left_out(printed) == {OF_2018, OF_2021, OF_2025}
    assert f"{len(Office.open().templates.files)} templat bawaan" in printed
    assert f"{PERBUP}: 13 SOP" in printed
    assert f"{NEWEST}: 23 SOP" in printed
    assert f"{OF_2018}: 23 SOP" not in printed


def test_an_own_regulation_is_checked_under_no_procurement_law(tmp_path, capsys):
    assert main(["check", str(write_fee_office(tmp_path / "kantor", OWN_ROLES))]) == 0
    assert read_left_out(capsys.readouterr().out) == {PERBUP, NEWEST, OF_2018, OF_2021, OF_2025}


def test_without_an_office_no_law_is_left_out():
    assert find_used_laws(get_parts(Office.open())) is None


def test_a_given_case_adds_its_law(folder, capsys):
    file = folder.parent / "lama.json"
    file.write_text(json.dumps(TENDER | {"regulasi": "berlaku"}), "utf-8")
    assert main(["check", str(folder), str(file)]) == 0
    assert read_left_out(capsys.readouterr().out) == {OF_2018, OF_2025}


def test_a_case_beside_an_office_is_read_under_its_rules(tmp_path, capsys):
    folder = write_fee_office(tmp_path / "kantor")
    assert main(["check", str(folder), str(INPUTS / "fee.yaml")]) == 0
    assert "dapat dievaluasi" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("values", "added"),
    [
        ({"regulasi": PERBUP}, set()),
        ({"regulasi": OF_2018}, {OF_2018}),
        ({"regulasi": "berlaku"}, {OF_2021}),
        ({"regulasi": PERBUP, "sop": "proses-utama", "paket": {"metode": "pengadaan-langsung"}}, {OF_2021}),
        (
            {
                "regulasi": "berlaku",
                "sop": "pelaksanaan-kontrak",
                "tanggal": "2026-12-01",
                "fakta": {"tanggal_pengumuman": "2026-01-05"},
            },
            {OF_2025},
        ),
    ],
)
def test_a_stored_package_adds_its_law(folder, values, added):
    desk = open_desk(folder)
    desk.begin(TENDER | {"kasus": "baru", "regulasi": "berlaku", "tanggal": "2026-12-01"}, WHO)
    desk.begin(TENDER | values, WHO)
    assert find_used_laws(desk.office()) == {PERBUP, NEWEST, *added}


def test_the_law_of_the_profile_is_added(folder):
    with (folder / "profil.yaml").open("a", encoding="utf-8") as profile:
        profile.write(f"\nregulasi: {OF_2025}\n")
    assert find_used_laws(get_parts(Office.open(folder))) == {PERBUP, NEWEST, OF_2025}


def test_no_law_is_left_out_while_the_store_cannot_be_read(folder):
    (folder / "berkas.sqlite").write_bytes(b"bukan basis data" * 100)
    assert find_used_laws(get_parts(Office.open(folder))) is None


def test_broken_rules_are_checked_under_no_more_laws(folder):
    write_files(folder, {LOW_BID_RULES: "fakta: ["})
    assert find_used_laws(get_parts(Office.open(folder))) == {PERBUP, NEWEST}


def test_checking_makes_no_store(folder):
    find_used_laws(get_parts(Office.open(folder)))
    assert not (folder / "berkas.sqlite").exists()


def test_a_fault_under_a_law_that_was_left_out_is_found_on_request(folder, capsys):
    name = "kebutuhan_strategis"  # a fact that the law of 2018 has, and the newest has not
    replace_text(folder / LOW_BID_RULES, "persen_wajar", name)

    assert main(["check", "--kantor", str(folder)]) == 0
    assert OF_2018 in read_left_out(capsys.readouterr().out)

    assert main(["check", "--kantor", str(folder), "--semua"]) == 2
    printed = capsys.readouterr()
    assert name in printed.err
    assert read_left_out(printed.out) == set()


def list_touched(folder):
    return set(list_touched_papers(Office.open(folder).templates))


def test_own_papers_touch_no_shipped_template(folder, tmp_path):
    assert list_touched(folder) == {LETTER}
    assert list_touched(write_fee_office(tmp_path / "kantor", OWN_ROLES)) == {BILL, RECEIPT}


def test_an_own_block_touches_the_templates_that_use_it(folder):
    shipped = Office.open().templates
    shutil.copy(shipped.blocks_of(shipped.place)["kaki"], folder / "blok")
    assert {LETTER, "bapp", "bahp"} <= list_touched(folder)


def test_an_own_copy_touches_the_templates_that_embed_it(folder):
    shipped = Office.open().templates
    host, embedding = next(iter(shipped.fields.embeddings.items()))
    embedded = next(iter(embedding.papers.values()))
    shutil.copy(shipped.files[embedded], folder / "naskah")
    touched = list_touched(folder)
    assert {LETTER, embedded, host} <= touched
    assert "bapp" not in touched


@pytest.mark.parametrize(
    "files",
    [
        {"isian/bapp.yaml": "isian: {ruang: {judul: ruang rapat, tipe: teks, wajib: tidak}}"},
        {"isian.yaml": "peran: {}"},
        {"aturan/peran.yaml": "peran: [{id: kantor, nama: Kantor}]"},
    ],
)
def test_a_file_that_may_change_a_shipped_name_touches_every_template(folder, files):
    assert list_touched(write_files(folder, files)) == {LETTER, *Office.open().templates.files}
