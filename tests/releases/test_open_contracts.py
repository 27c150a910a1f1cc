"""Packages that 0.3.0 to 0.5.0 left unfinished are paid and corrected rightly under their older rules."""

import pytest

from pbj_rules import InputError, Office, with_values
from pbj_rules.engine.result import FALSE_PREMISE
from pbj_rules.inputs.places import value_at
from pbj_rules.runtime.resources import samples_directory
from tests.app.questions import issue_asked, issue_confirming
from tests.app.workflow.events.cases import NEW_ACCOUNT, NEW_BANK
from tests.app.workflow.events.routes import StoredPackage
from tests.app.workflow.money import CLERICAL, WHO
from tests.documents.reading_word import whole_text
from tests.journeys.awaited_answers.routes import list_levels, list_tasks
from tests.office.old_folders import load
from tests.releases.fixtures import unpack
from tests.releases.open_contracts import AMENDED, AWARD, GOODS, LATE, NET_PRICES, PAID, WORKS
from tests.releases.restoring import resume_desk
from tests.support.answering import plan_answers, refuse

GUESSES = ("belum-dipilih", "hasil-peserta")
ORDINARY_GOODS = {"isian.belanja.jenis": "barang biasa"}  # which those releases guessed
UNISSUED = "adendum-belum-terbit"  # the late contract's addendum was only recorded


@pytest.fixture(scope="module")
def older(tmp_path_factory):
    return resume_desk("stores/open-0.3.0.tar.xz", tmp_path_factory.mktemp("kantor"))


@pytest.fixture(scope="module")
def desk(tmp_path_factory):
    return resume_desk("stores/open-0.4.0.tar.xz", tmp_path_factory.mktemp("kantor"))


def test_a_second_fine_is_not_taken_for_a_double_one(older):
    older.fill(LATE, WHO, {"isian.perhitungan-denda[2]": {"tanggal": "2027-01-13"}})
    (fine,) = issue_asked(older, LATE, ["perhitungan-denda.2"], UNISSUED, who=WHO)
    assert "Rp2.200.000" in whole_text(fine.content)
    older.fill(LATE, WHO, {"isian.ba-pembayaran[2]": {"tanggal": "2027-01-14", "tagihan": "2"}} | ORDINARY_GOODS)
    issue_confirming(older, LATE, ["ba-pembayaran.2"], UNISSUED, "pembayaran-sesudah-tahun-anggaran", who=WHO)
    assert [one.denda for one in older.recap.read(2027).pembayaran] == [2_200_000]


def test_an_addendum_that_includes_ppn_is_not_said_to_lack_it(older):
    row = {"uraian": "Meja", "satuan": "unit", "semula": 50, "menjadi": 54, "harga_satuan": 2_000_000}
    addendum = CLERICAL["adendum-kontrak"] | {"tanggal": "2026-08-03", "sebab": "kondisi lapangan", "volume": [row]}
    package = older.fill(NET_PRICES, WHO, {"isian.adendum-kontrak": addendum} | ORDINARY_GOODS)
    assert not [(one.id, one.pesan) for one in package.result.pemeriksaan if "PPN" in one.pesan]
    assert "Rp119.880.000" in whole_text(older.issue(NET_PRICES, WHO, "adendum-kontrak").content)


def test_correcting_an_invoice_number_keeps_what_an_older_formula_paid(older):
    older.corrections.begin(PAID, WHO, "ba-pembayaran", "Nomor tagihan salah")
    older.fill(PAID, WHO, ORDINARY_GOODS | {"isian.kontrak.termin_terakhir": "prestasi pekerjaan"})
    older.fill(PAID, WHO, {"isian.ba-pembayaran[1].tagihan": "21/RJ"})
    assert "21/RJ" in whole_text(older.issue(PAID, WHO, "ba-pembayaran").content)
    assert [one.bruto for one in older.recap.read(2026, 9).pembayaran] == [26_640_000]


def test_a_refusal_overrules_an_award_that_did_not_record_what_it_awaited(desk):
    paper = "ba-penetapan-pemenang"
    assert not desk.package(AWARD).binding.in_force[paper, 1].values.undecided
    refused = desk.answer(AWARD, WHO, "jawaban_pa", "menolak")
    levels = list_levels(refused.result, FALSE_PREMISE)
    assert [one.naskah for one in refused.pending] == [paper]
    assert "koreksi" in list_tasks(desk, AWARD)
    assert "menolak" in whole_text(desk.issue(AWARD, WHO, paper).content).lower()
    assert "koreksi" not in list_tasks(desk, AWARD)
    assert (levels, list_levels(desk.package(AWARD).result, FALSE_PREMISE)) == (["salah"], [])


@pytest.mark.parametrize(("number", "asked"), [(WORKS, ["syarat-kontrak"]), (GOODS, [])])
def test_correcting_a_contract_asks_once_about_new_construction_terms(desk, number, asked):
    for expected in (asked, []):
        desk.corrections.begin(number, WHO, "spk", "Salah ketik", others=[])
        questions = desk.paper_sets.preview(number, ["spk"]).questions
        assert [doubt.kind for doubt in questions] == expected
        if questions:
            desk.fill(number, WHO, plan_answers(refuse(lambda: desk.issue(number, WHO, "spk"))))
        assert ("mengganti syarat umum" in desk.issue(number, WHO, "spk").catatan) == bool(expected)


def issue_with_guesses_stated(office, file):
    """Issue an old sample. It gains only answers, and what today's sample states in place of a guess."""
    case = load(file)
    (current,) = map(load, samples_directory().glob(f"*/{file.name}"))
    while True:
        try:
            return office.render(case, final=True)
        except InputError as error:
            guessed = [problem.path for problem in error.problems if problem.kode in GUESSES]
            values = {place: value_at(current, place) for place in guessed} or plan_answers(error.problems)
        assert [place for place, value in values.items() if value in (None, value_at(case, place))] == [], file.name
        case = with_values(case, values)


@pytest.mark.lama
def test_the_filled_samples_of_the_release_issue_once_their_guesses_are_stated(tmp_path):
    office = Office.open()
    files = sorted(unpack("stores/open-0.4.0.tar.xz", tmp_path).glob("samples/*.yaml"))
    assert len(files) == 39
    for file in files:
        assert issue_with_guesses_stated(office, file), file.name


def test_an_account_typed_into_an_older_addendum_waits_for_its_correction(tmp_path):
    package = StoredPackage(resume_desk("stores/open-0.5.0.tar.xz", tmp_path), AMENDED)
    payment = package.add("ba-pembayaran", "2026-09-04")
    assert package.pending == []
    package.fill({"isian.adendum-kontrak[1].rekening_baru": NEW_BANK})
    assert package.pending == ["adendum-kontrak"]
    assert NEW_ACCOUNT not in package.read(payment)
    package.fill(ORDINARY_GOODS | {"isian.adendum-kontrak[1].perubahan[1].mengubah": "rekening penyedia"})
    package.correct("adendum-kontrak")
    assert NEW_BANK["bank"] in package.read("adendum-kontrak")
    assert NEW_ACCOUNT in package.issue_text(payment)
    assert package.pending == []
