"""Where checks speak, what they keep back, and how an office changes them."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from attrs import evolve

from pbj_rules import InputError, Office, RuleError
from pbj_rules.cli.main import main
from pbj_rules.engine.language.check_parser import parse_expression, parse_statement
from pbj_rules.engine.language.lexer import ConditionError
from pbj_rules.engine.language.parser import Vocabulary, parse_condition
from pbj_rules.engine.language.statements import Subject
from pbj_rules.engine.language.tree import Kind, Type
from pbj_rules.office.model import get_parts
from pbj_rules.review.approval.cover_sheet import review_sheet
from tests.documents.checks.packages import OFFICE, changed, package
from tests.support.trials import subset

TOO_MUCH = {"paket.hps": 2_500_000_000}
WHY = "Pagu ditambah dengan DPA Perubahan"


@pytest.fixture
def too_much(tmp_path: Path) -> Path:
    file = tmp_path / "kasus.json"
    file.write_text(json.dumps(changed("barang", TOO_MUCH).to_dict()), encoding="utf-8")
    return file


def test_a_failed_check_says_both_values_both_places_and_its_ground(
    too_much: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(["run", str(too_much), "--json"]) == 0
    found = {one["id"]: one for one in json.loads(capsys.readouterr().out)["pemeriksaan"]}
    ground = found["hps-melebihi-pagu"].pop("dasar")
    assert found["hps-melebihi-pagu"] == {
        "id": "hps-melebihi-pagu",
        "tingkat": "salah",
        "pesan": "HPS Rp2.500.000.000 melebihi pagu anggaran Rp2.400.000.000 (keduanya pada data paket).",
        "tempat": ["paket.hps", "paket.pagu"],
        "alasan": None,
    }
    assert ground[1]["sumber"] == "Pasal 52 ayat (2) Perpres 16/2018"
    assert "tidak cukup tersedia anggaran belanja" in ground[1]["bunyi"]


@pytest.mark.parametrize("command", ["run", "explain", "check"])
def test_people_are_told_with_the_place_and_the_id(
    command: str, too_much: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main([command, str(too_much)]) == (2 if command == "check" else 0)
    assert "paket.hps, paket.pagu · hps-melebihi-pagu" in capsys.readouterr().out


def test_who_does_not_ask_gets_no_checks() -> None:
    assert "pemeriksaan" not in OFFICE.engine.evaluate(changed("barang", TOO_MUCH)).to_dict()


def test_a_final_paper_that_a_mistake_touches_waits_for_a_reason() -> None:
    case = changed("barang", {"isian.kontrak.denda": "1% sehari"})
    assert OFFICE.render(case, only=["hps"], final=True)
    assert OFFICE.render(case, only=["spp"])
    with pytest.raises(InputError, match="denda-bukan-satu-permil") as refused:
        OFFICE.render(case, only=["spp", "sppbj"], final=True)
    assert [(one.kode, one.path) for one in refused.value.problems] == [("pemeriksaan-salah", "isian.kontrak.denda")]
    reasoned = changed("barang", {"isian.kontrak.denda": "1% sehari"}, alasan={"denda-bukan-satu-permil": WHY})
    assert OFFICE.render(reasoned, only=["spp"], final=True)
    assert [one.alasan for one in OFFICE.check(reasoned)] == [WHY]


def test_a_reason_stands_on_the_review_sheet() -> None:
    case = changed("barang", TOO_MUCH, alasan={"hps-melebihi-pagu": WHY})
    result = evolve(OFFICE.engine.evaluate(case), pemeriksaan=OFFICE.check(case))
    sheet = review_sheet(case, result, OFFICE.profile, OFFICE.engine.regulation, ())
    assert WHY in "\n".join(sheet.data["halaman"])


def test_a_reason_for_a_check_that_does_not_exist_is_refused() -> None:
    with pytest.raises(InputError, match="Mungkin maksudnya `hps-melebihi-pagu`") as refused:
        OFFICE.engine.read(package("barang") | {"alasan": {"hps-lebih-pagu": WHY}})
    assert refused.value.problems[0].kode == "pemeriksaan-tidak-dikenal"


def test_what_rests_on_law_that_came_later_only_asks_and_says_so() -> None:
    found = OFFICE.check(changed("barang", {"isian.jawaban-sanggah.penyanggah": "CV Contoh Sembilan"}))[0]
    assert found.id == "penyanggah-bukan-penawar"
    assert found.tingkat == "periksa"
    assert found.pesan.endswith("baru berlaku 22 September 2026.)")


@pytest.mark.parametrize(("value", "level"), [(2_290_000_000, "periksa"), (2_300_000_000, "salah")])
def test_a_contract_above_the_winning_price_is_wrong_under_any_law(value: int, level: str) -> None:
    found = OFFICE.check(changed("barang", {"isian.kontrak.nilai": value}))[0]
    assert (found.id, found.tingkat) == ("nilai-kontrak-bukan-hasil-pemilihan", level)


def test_an_office_turns_a_check_off_and_changes_another(tmp_path: Path) -> None:
    rules = tmp_path / "aturan"
    rules.mkdir()
    (rules / "pemeriksaan.yaml").write_text(
        "pemeriksaan:\n"
        "  - {id: hps-melebihi-pagu, hapus: semua}\n"
        "  - id: rab-melebihi-pagu\n"
        "    tingkat: salah\n"
        "    dasar: [hitungan]\n"
        "    bila: laporan-reviu-spek-rab.nilai_rab > 50% dari paket.pagu\n",
        encoding="utf-8",
    )
    office = Office.open(tmp_path)
    found = {one.id: one.tingkat for one in office.check(office.engine.read(changed("barang", TOO_MUCH).to_dict()))}
    assert "hps-melebihi-pagu" not in found
    assert found["rab-melebihi-pagu"] == "salah"


@pytest.mark.parametrize(
    "elements", subset(["a dan b dalam penawar, c dalam penawar", "c dalam penawar, a dan b dalam penawar"], slice(1))
)
def test_a_pair_is_two_different_rows_also_beside_another_list(tmp_path: Path, elements: str) -> None:
    check = {"id": "pasangan", "tingkat": "periksa", "dasar": ["hitungan"], "setiap": elements}
    check |= {"bila": "c.nama = a.nama", "pesan": "{a.nama} | {b.nama}"}
    (tmp_path / "aturan").mkdir()
    (tmp_path / "aturan" / "pemeriksaan.yaml").write_text(json.dumps({"pemeriksaan": [check]}), encoding="utf-8")
    office = Office.open(tmp_path)
    found = office.check(office.engine.read(changed("barang", {}).to_dict()))
    pairs = [finding.pesan.split(" | ") for finding in found if finding.id == check["id"]]
    assert pairs
    assert all(first != second for first, second in pairs)


def test_an_office_is_told_where_its_check_names_nothing(tmp_path: Path) -> None:
    (tmp_path / "aturan").mkdir()
    (tmp_path / "aturan" / "pemeriksaan.yaml").write_text(
        "pemeriksaan:\n  - {id: hps-melebihi-pagu, bila: hps.tangal > sppbj.tanggal}\n", encoding="utf-8"
    )
    office = Office.open(tmp_path)
    with pytest.raises(RuleError, match=r"aturan/pemeriksaan\.yaml:2: .* Mungkin maksudnya `hps\.tanggal`"):
        get_parts(office).checks(office.engine.regulation).prepare()


NAMES = {
    "harga": Subject("harga", Type(Kind.RUPIAH)),
    "hari_ini": Subject("hari", Type(Kind.DAY)),
    "nama": Subject("nama", Type(Kind.TEXT)),
}


@pytest.mark.parametrize(
    ("words", "why"),
    [
        ("harga kali harga > 5", "rupiah tidak dikalikan dengan rupiah"),
        ("harga > hari_ini", "tidak dapat dibandingkan"),
        ("nama < nama", "tidak berurutan"),
        ("hari dari harga sampai hari_ini > 5", "bukan tanggal"),
        ("harga hari libur", "hanya tanggal"),
        ("jumlah harga > 5", "untuk setiap apa"),
        ("ada p dalam nama", "bukan daftar"),
        ("hargaa > 5", "tidak dikenal"),
    ],
)
def test_a_condition_without_meaning_is_refused(words: str, why: str) -> None:
    with pytest.raises(ConditionError, match=why):
        parse_statement(words, NAMES)


@pytest.mark.parametrize(("name", "may_be_own"), [("harga", True), ("selisih", False), ("p.harga", False)])
def test_a_taken_element_name_points_to_the_office_only_if_it_may_be_its_own(name, may_be_own):
    names = NAMES | {"daftar": Subject("daftar", parts=NAMES, many=True)}
    with pytest.raises(ConditionError, match="sudah terpakai") as refused:
        parse_statement(f"ada {name} dalam daftar dengan harga > 5", names)
    assert ("berkas kantor" in refused.value.remedy) is may_be_own


@pytest.mark.parametrize(
    "words", ['nama memuat "x"', "selisih harga dan harga > 5", "hari_ini hari libur", "harga > 5% dari harga"]
)
def test_rules_are_refused_what_only_checks_may_say(words: str) -> None:
    assert parse_expression("harga", NAMES)
    with pytest.raises(ConditionError):
        parse_condition(words, Vocabulary({}, {}))
