"""Where name, number, status and dates disagree, the blacklist asks or warns."""

import random
import shutil
from datetime import date

import pytest

from pbj_rules import Engine, InputError
from pbj_rules.engine.sanctions.blacklist import Blacklist
from pbj_rules.engine.sanctions.identity import compare_identities, identify
from pbj_rules.engine.sanctions.index import Index
from pbj_rules.runtime.resources import rules_directory, samples_directory
from tests.engine.sanctions.firms import OFFICE, open_with_list, registration, tender, verdict
from tests.engine.sanctions.made_up import hide, make_firm, slip_name, slip_number

NAME = "CV Meranti Jaya Lestari"
NPWP = "03.456.789.1-735.000"
MASK = "**.***.789.*-*35.***"
SWAPPED = "03.456.798.1-735.000"
FIRM = {"nama": NAME, "npwp": NPWP}
DAYS = {"mulai": "2026-03-14", "selesai": "2027-03-14"}
ENTRY = {**FIRM, **DAYS}
DECREE = "Dicabut dengan SK 12/2026 tanggal 20 April 2026"


def screen(firm, *entries, **parts):
    return OFFICE.evaluate(registration(firm, daftar_hitam=list(entries), **parts))


def list_codes(case, paper):
    (draft,) = OFFICE.prepare(case).render([paper])
    return {warning.kode: warning.pesan for warning in draft.peringatan}


@pytest.mark.parametrize(
    ("listed", "listed_npwp", "name", "npwp"),
    [
        (NAME, NPWP, NAME, SWAPPED),
        (NAME, MASK, NAME, SWAPPED),
        (NAME, NPWP, NAME, NPWP + "0"),
        (NAME, NPWP, NAME, "00.345.678.9-173.500"),
        (NAME, NPWP, NAME, "03.856.749.1-735.000"),
        ("CV Anugerah Putera", MASK, "CV Anugrah Putra", NPWP),
        ("CV Anugerah Putera", "N/A", "CV Anugrah Putra", NPWP),
        ("CV Meranti Consultant", MASK, "CV Meranti Konsultan", NPWP),
        ("CV Tiga Putra Meranti", MASK, "CV 3 Putra Meranti", NPWP),
        (NAME, MASK, "CV Meranti Lestari Jaya", NPWP),
        (NAME, "N/A", "CV Meranti Lestari Jaya", NPWP),
        ("CV Abadi", MASK, "CV Abdi", NPWP),
    ],
)
def test_a_conflict_about_the_firm_is_asked(listed, listed_npwp, name, npwp):
    result = screen({"nama": name, "npwp": npwp}, {"nama": listed, "npwp": listed_npwp, **DAYS})
    assert verdict(result.to_dict()) == "tanya"
    assert listed in result.peringatan[0]


def test_a_legal_form_is_no_shared_word():
    result = screen({"nama": "CV Ulin Andai", "npwp": NPWP}, {"nama": NAME, "npwp": MASK, **DAYS})
    assert (verdict(result.to_dict()), result.peringatan) == ("tidak-masuk", ())


@pytest.mark.parametrize(
    ("firm", "outcome"),
    [
        ({"nama": NAME, "npwp": "71.234.561.8-735.000"}, "tidak-masuk"),
        ({"nama": "PT Lain Sama Sekali", "npwp": NPWP}, "masuk"),
    ],
    ids=["namesake", "another name"],
)
@pytest.mark.parametrize("is_imported", [False, True], ids=["own list", "the office's list"])
def test_the_number_decides_against_the_name_and_the_paper_names_the_entry(firm, outcome, is_imported):
    entry = OFFICE.engine.read(registration(daftar_hitam=[ENTRY])).daftar_hitam
    office = open_with_list(Blacklist.of(entry, date(2026, 6, 1))) if is_imported else OFFICE
    prepared = office.prepare(registration(firm) if is_imported else registration(firm, daftar_hitam=[ENTRY]))
    (draft,) = prepared.render(["hasil-daftar-hitam"])
    (warning,) = [warning.pesan for warning in draft.peringatan if warning.kode == "daftar-hitam-berbeda"]
    assert verdict(prepared.result.to_dict()) == outcome
    assert f"{NAME}, NPWP {NPWP}" in warning
    assert warning in prepared.result.peringatan


def test_a_namesake_whose_sanction_has_ended_draws_no_warning():
    ended = {**FIRM, "mulai": "2020-03-14", "selesai": "2021-03-14"}
    assert screen({"nama": NAME, "npwp": "71.234.561.8-735.000"}, ended).peringatan == ()


def test_a_winner_with_swapped_digits_is_asked_about_and_a_namesake_is_warned_of():
    case = OFFICE.engine.read(samples_directory() / "mulai/pemenang-oleh-pokja.yaml").to_dict()
    case["daftar_hitam"] = [{**FIRM, "mulai": "2020-03-14", "selesai": "2021-03-14"}]
    case["penyedia"][0] |= {"nama": NAME, "npwp": SWAPPED}
    with pytest.raises(InputError, match="mungkin dalam daftar hitam"):
        OFFICE.prepare(case).render(final=True)
    case["penyedia"][0]["npwp"] = "71.234.561.8-735.000"
    assert NPWP in list_codes(case, "ba-penetapan-pemenang")["daftar-hitam-berbeda"]


@pytest.mark.parametrize("form", ["whole", "masked", "missing"])
@pytest.mark.parametrize("slip", [slip_name, slip_number])
def test_one_slip_never_clears_a_listed_firm(form, slip):
    generator = random.Random(f"{form} {slip.__name__}")
    for round_ in range(400):
        listed = make_firm(generator)
        npwp = {"whole": listed["npwp"], "masked": hide(listed["npwp"]), "missing": "N/A"}[form]
        entry, firm = {**listed, "npwp": npwp, **DAYS}, slip(listed, generator)
        entries = OFFICE.engine.read(registration(daftar_hitam=[entry])).daftar_hitam
        assert Index(entries).find(firm), (entry, firm)
        if round_ % 40 == 0:
            office = open_with_list(Blacklist.of(entries, date(2026, 6, 1)))
            assert verdict(office.engine.evaluate(registration(firm)).to_dict()) != "tidak-masuk", (entry, firm)
            if len(firm["npwp"]) == len(listed["npwp"]):  # a bidder's number of another length is refused
                findings = OFFICE.check(tender(firm, daftar_hitam=[entry]))
                assert any("daftar-hitam" in finding.id for finding in findings), (entry, firm)


def test_the_index_finds_what_the_comparison_finds():
    generator = random.Random(7)
    firms = [make_firm(generator) for _ in range(60)]
    entries = [{**firm, "npwp": generator.choice([firm["npwp"], hide(firm["npwp"]), ""])} for firm in firms]
    index = Index(entries)
    for listed in firms:
        slipped = slip_name(listed, generator)
        for firm in (slipped, slip_number(listed, generator), {**slipped, "npwp": hide(listed["npwp"])}):
            doubts = {at: compare_identities(identify(firm), identify(entry)) for at, entry in enumerate(entries)}
            assert index.find(firm) == {at: doubt for at, doubt in doubts.items() if doubt is not None}, firm


@pytest.mark.parametrize(
    "entries",
    [
        [{**ENTRY, "keterangan": "Dicabut 20/4/2026"}],
        [{**ENTRY, "nomor_sk": "7/2026 (dibatalkan)"}],
        [{**ENTRY, "nomor_sk": "7/2026", "status": "Tayang"}, {**FIRM, "nomor_sk": "7/2026", "status": "Dicabut"}],
        [{**ENTRY, "nomor_sk": "7/2026"}, {**ENTRY, "nomor_sk": "12/2026", "keterangan": "pencabutan"}],
        [{**ENTRY, "selesai": "2026-03-14", "status": "Tayang"}],
    ],
    ids=["remark", "decree", "later row", "later decree", "running status"],
)
def test_a_conflict_about_the_sanction_is_asked(entries):
    assert verdict(screen(FIRM, *entries).to_dict()) == "tanya"
    findings = OFFICE.check(tender(FIRM, daftar_hitam=entries))
    assert any("mungkin dalam daftar hitam" in finding.pesan for finding in findings)


def test_the_revocation_of_another_sanction_lifts_nothing():
    other = {**FIRM, "mulai": "2024-01-05", "selesai": "2025-01-05", "nomor_sk": "1/2024", "status": "Dicabut"}
    assert verdict(screen(FIRM, {**ENTRY, "nomor_sk": "7/2026"}, other).to_dict()) == "masuk"


def test_a_sanction_that_ended_after_its_list_was_taken_has_simply_ended():
    entry = {**ENTRY, "selesai": "2026-06-10", "status": "Tayang"}
    assert verdict(screen(FIRM, entry, sumber_daftar_hitam={"tanggal": "2026-06-01"}).to_dict()) == "tidak-masuk"


def test_a_cited_decree_contests_any_sanction():
    denial = {"masuk_daftar_hitam": "tidak"}
    result = screen(FIRM, ENTRY, fakta=denial, alasan={"daftar-hitam-dibantah": DECREE})
    assert verdict(result.to_dict()) == "tidak-masuk"
    assert [finding.alasan for finding in result.pemeriksaan if finding.id == "daftar-hitam-dibantah"] == [DECREE]
    with pytest.raises(InputError, match="keputusan yang mencabutnya"):
        screen(FIRM, ENTRY, fakta=denial, alasan={"daftar-hitam-dibantah": "Mendesak"})


@pytest.mark.parametrize(
    ("firm", "entry", "outcome"),
    [
        ({**FIRM, "npwp": SWAPPED}, ENTRY, "tidak-masuk"),
        (FIRM, {**ENTRY, "keterangan": "Dicabut"}, "masuk"),
        (FIRM, {**ENTRY, "selesai": "2026-03-14", "status": "Tayang"}, "tidak-masuk"),
    ],
)
def test_earlier_rules_keep_their_decision_and_warn(firm, entry, outcome, earlier_engine):
    result = earlier_engine.evaluate(registration(firm, daftar_hitam=[entry]))
    assert verdict(result.to_dict()) == outcome
    assert result.peringatan[0].endswith("Keputusan tidak diubah: periksa ulang")


@pytest.fixture(scope="module")
def earlier_engine(tmp_path_factory):
    """The rules as stored packages of 0.7.0 have them."""
    home = shutil.copytree(rules_directory(), tmp_path_factory.mktemp("aturan") / "rules")
    facts = home / "perbup-balangan-21-2020/fakta.yaml"
    facts.write_text(facts.read_text("utf-8").replace("    tanya_bila_bertentangan: ya\n", ""), "utf-8")
    return Engine.from_directory(facts.parent)


@pytest.mark.parametrize(("listed_on", "expected"), [("2026-12-01", "tanya"), ("2026-03-20", "tidak-masuk")])
def test_a_revocation_without_a_day_clears_a_firm_only_from_the_day_of_its_list(listed_on, expected):
    source = {"jumlah": 1, "tanggal": listed_on}
    result = screen(FIRM, {**ENTRY, "status": "Dicabut"}, sumber_daftar_hitam=source)
    assert verdict(result.to_dict()) == expected
    assert ("tidak menyebut sejak kapan" in " ".join(result.peringatan)) is (expected == "tanya")
