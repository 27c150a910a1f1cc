"""A winner leaves on a date. The papers before it stand, and those after it name the reserve."""

from functools import partial

import pytest

from pbj_rules import InputError, Office, ReasonRequiredError
from pbj_rules.app.packages.winners import find_package_ending
from tests.app.questions import NEW_WINNER
from tests.app.workflow.events.cases import (
    AGENDA,
    AWARD,
    MEETING,
    OLD_ACCOUNT,
    PRICE,
    RESERVE,
    THIRD,
    UNIT_PRICES,
    WINNER,
    appoint,
    leave,
    load_sample,
    sanction,
    sign,
    tender,
)
from tests.app.workflow.events.routes import PlainCase, StoredPackage, begin_issued, plain_in_trials
from tests.app.workflow.money import WHO, bond
from tests.documents.reading_word import whole_text
from tests.support.staff import staff_office
from tests.support.trials import subset


def award(begin, *later, changes=None):
    return begin_issued(begin, tender(changes), *AWARD, *later)


def appoint_winner(desk, route=StoredPackage):
    return award(partial(route.begin, desk), "sppbj")


def test_the_award_stands_and_the_reserve_is_appointed_at_its_own_price(begin):
    package = award(begin)
    package.fill(leave(1, "2026-09-30"))
    assert package.pending == []
    assert [bidder.hasil for bidder in package.result.peserta] == ["keluar", "pemenang", "lulus"]
    text = appoint(package, 1, "2026-10-01", RESERVE)
    assert "Rp854.700.000,00" in text
    assert "30 September 2026 tidak lagi menjadi calon Penyedia karena mengundurkan diri" in text
    assert "Rp42.735.000,00" in text  # the bond is 5% of its own price
    assert "dicabut" not in text
    sign(package, RESERVE)


@pytest.mark.parametrize("day", subset(["2026-10-01", "2026-10-05"], slice(1)), ids=["same day", "later"])
def test_a_second_appointment_revokes_the_first(begin, day):
    package = award(begin)
    first = package.issue("sppbj")
    package.fill(leave(1, day))
    assert f"Nomor {first.nomor} tanggal 1 Oktober 2026 dicabut" in appoint(package, 2, day, RESERVE)
    assert first.nomor not in sign(package, RESERVE)
    assert package.download("sppbj") == first.content


@pytest.mark.parametrize("day", ["2026-10-01", "2026-10-05"], ids=["same day", "later"])
def test_no_contract_before_the_reserve_is_appointed(begin, day):
    package = award(begin, "sppbj")
    package.fill(leave(1, day) | {PRICE: UNIT_PRICES[RESERVE]})
    with pytest.raises(InputError, match=r"(?i)sppbj"):
        package.issue("kontrak")


def test_a_case_file_does_not_contract_the_firm_that_left_on_the_day_of_its_appointment(desk):
    package = appoint_winner(desk, PlainCase)
    package.fill(leave(1, "2026-10-01"))
    with pytest.raises(InputError, match=r"(?i)sppbj"):
        package.issue("kontrak")


@plain_in_trials
@pytest.mark.parametrize("day", subset(["2026-10-02", "2026-10-05"], ["2026-10-02"]))
def test_two_appointed_firms_leave_in_turn(begin, day):
    package = award(begin, "sppbj")
    package.fill(leave(1, "2026-10-02"))
    appoint(package, 2, "2026-10-02", RESERVE)
    package.fill(leave(2, day, "tidak menyerahkan jaminan"))
    text = appoint(package, 3, "2026-10-06", THIRD)
    assert "karena tidak menyerahkan jaminan" in text
    assert "tanggal 2 Oktober 2026 dicabut" in text
    sign(package, THIRD)


@plain_in_trials
@pytest.mark.parametrize("day", ["2026-10-01", "2026-10-02"], ids=["same day", "later"])
def test_a_reserve_that_left_before_its_turn_is_skipped(begin, day):
    package = award(begin, "sppbj")
    package.fill(leave(2, "2026-09-30") | leave(1, day))
    appoint(package, 2, "2026-10-05", THIRD)
    sign(package, THIRD)
    assert f"Yth. Direktur {WINNER}" in whole_text(package.correct("sppbj").content)


@plain_in_trials
@pytest.mark.parametrize(
    ("left", "appointed"), [("2026-10-02", "2026-10-02"), ("2026-10-02", "2026-10-05"), ("2026-10-05", "2026-10-05")]
)
def test_the_meeting_with_the_first_firm_stays_true(begin, left, appointed):
    package = award(begin, "sppbj")
    package.issue(package.add(MEETING, "2026-10-02", **AGENDA, rencana_tanda_tangan="2026-10-08"))
    package.fill(leave(1, left))
    appoint(package, 2, appointed, RESERVE)
    text = package.issue_text(package.add(MEETING, "2026-10-06", **AGENDA, rencana_tanda_tangan="2026-10-08"))
    assert RESERVE in text
    assert WINNER not in text
    sign(package, RESERVE)
    corrected = whole_text(package.correct(MEETING).content)
    assert RESERVE not in corrected
    assert package.binding.in_force["sppbj", 2].number not in corrected
    assert "854.700.000" not in corrected


@plain_in_trials
def test_correcting_the_award_after_an_exit_keeps_both_firms_in_place(begin):
    package = award(begin, "sppbj")
    package.fill(leave(1, "2026-10-02"))
    appoint(package, 2, "2026-10-05", RESERVE)
    assert f"{WINNER} ditetapkan sebagai pemenang" in whole_text(package.correct("ba-penetapan-pemenang").content)
    first = whole_text(package.correct("sppbj").content)
    assert RESERVE not in first
    assert "Rp41.625.000,00" in first
    sign(package, RESERVE)


@plain_in_trials
def test_nobody_leaves_after_the_contract(begin):
    package = award(begin, "sppbj", "kontrak")
    package.fill(leave(1, "2026-10-20"))
    assert "pemutusan kontrak" in package.findings["pemenang-keluar"]
    assert package.result.pemenang.nama == WINNER
    assert package.count("sppbj") == 1
    assert package.pending == []
    assert RESERVE not in package.read("spp")


@plain_in_trials
def test_an_exit_dated_before_the_issued_contract_does_not_move_the_order(begin):
    package = award(begin, "sppbj", "kontrak", changes={"isian.kontrak.tanggal": "2026-10-08"})
    package.fill(leave(1, "2026-10-05"))
    assert "kontrak" in package.pending
    assert RESERVE not in package.read("spp")


@plain_in_trials
def test_taking_an_exit_back_restores_the_winner(begin):
    package = award(begin, "sppbj")
    package.fill(leave(1, "2026-10-02"))
    package.fill({"penyedia[1].keluar": None})
    assert package.count("sppbj") == 1
    sign(package, WINNER)


@plain_in_trials
def test_an_exit_that_was_printed_is_not_taken_back_silently(begin):
    package = award(begin, "sppbj")
    package.fill(leave(1, "2026-10-02"))
    appoint(package, 2, "2026-10-05", RESERVE)
    package.fill({"penyedia[1].keluar": None})
    assert "sppbj.2" in package.pending
    assert WINNER not in package.read("kontrak")


@plain_in_trials
def test_an_exit_dated_before_the_issued_appointment_asks_for_its_correction(begin):
    package = award(begin, "sppbj")
    package.fill(leave(1, "2026-09-30") | {PRICE: UNIT_PRICES[RESERVE]})
    assert package.pending == ["sppbj"]
    assert "tanpa tanggal" not in package.findings.get("pemenang-keluar", "")
    assert "Rp42.735.000,00" in whole_text(package.correct("sppbj").content)
    sign(package, RESERVE)


@plain_in_trials
def test_no_paper_goes_silently_to_a_firm_that_has_left(begin):
    package = award(begin, "sppbj")
    package.fill(leave(1, "2026-09-30"))
    with pytest.raises(InputError, match=r"(?i)sppbj"):
        package.issue("kontrak")


def test_a_later_sanction_leads_to_the_reserve(begin):
    package = award(begin)
    package.fill(sanction(1, "2026-09-28"))
    with pytest.raises(InputError, match="keluar"):
        package.issue("sppbj")
    package.fill(leave(1, "2026-09-28", "dikenai sanksi daftar hitam"))
    assert "karena dikenai sanksi daftar hitam" in appoint(package, 1, "2026-10-01", RESERVE)
    sign(package, RESERVE)


def test_the_reserve_is_screened_on_its_own_day(begin):
    package = award(begin, "sppbj")
    package.fill(leave(1, "2026-10-02") | sanction(2, "2026-10-05"))
    with pytest.raises(InputError, match=f"{RESERVE} dalam daftar hitam"):
        appoint(package, 2, "2026-10-05", RESERVE)
    package.fill(leave(2, "2026-10-05", "dikenai sanksi daftar hitam"))
    appoint(package, 2, "2026-10-05", THIRD)
    sign(package, THIRD)


@plain_in_trials
def test_the_reserve_is_not_screened_on_the_day_of_the_first_appointment(begin):
    package = award(begin, "sppbj")
    package.fill(leave(1, "2026-10-02") | sanction(2, "2026-09-28", "2026-10-02"))
    appoint(package, 2, "2026-10-05", RESERVE)
    sign(package, RESERVE)


@plain_in_trials
def test_a_later_exit_does_not_let_a_sanctioned_firm_be_appointed(begin):
    package = award(begin)
    package.fill(sanction(1, "2026-09-28") | leave(1, "2026-10-02") | {"isian.sppbj[2]": {"tanggal": "2026-10-05"}})
    package.fill({PRICE: UNIT_PRICES[RESERVE]})
    with pytest.raises(InputError, match="daftar hitam"):
        package.issue("sppbj")


@plain_in_trials
def test_the_prices_of_the_firm_that_left_do_not_reach_the_contract(begin):
    package = award(begin)
    package.fill(leave(1, "2026-09-30"))
    with pytest.raises(InputError, match=r"832\.500\.000"):
        package.issue("sppbj", "kontrak")


@plain_in_trials
def test_the_account_of_the_firm_that_left_is_questioned(begin):
    package = award(begin, changes={"isian.kontrak.rekening": {"bank": "Bank Meranti", "nomor": OLD_ACCOUNT}})
    package.fill(leave(1, "2026-09-30") | {PRICE: UNIT_PRICES[RESERVE], "isian.belanja.jenis": "barang biasa"})
    package.issue("sppbj")
    contract = package.issue_asked("kontrak", NEW_WINNER)
    assert OLD_ACCOUNT in whole_text(contract.content)
    assert "rekening" in contract.catatan.lower()


@plain_in_trials
def test_the_bond_of_the_firm_that_left_is_questioned(begin):
    bonds = [bond("pelaksanaan", 45_000_000, "2026-10-01", "2027-01-30")]
    package = award(begin, "sppbj", changes={"isian.kontrak.jaminan": bonds})
    package.fill(leave(1, "2026-10-02"))
    appoint(package, 2, "2026-10-05", RESERVE)
    assert "jaminan" in package.issue_asked("kontrak", NEW_WINNER).catatan.lower()


@plain_in_trials
def test_without_a_reserve_the_pa_declares_the_failure(begin):
    package = award(begin)
    package.fill(leave(1, "2026-10-01") | leave(2, "2026-10-01") | leave(3, "2026-10-01"))
    package.add("ba-tender-gagal", "2026-10-07")
    assert list(package.findings) == ["pemenang-keluar-tanpa-cadangan"]
    assert "Pengguna Anggaran" in package.read("ba-tender-gagal")


def test_without_a_reserve_the_case_says_what_follows(begin):
    package = award(begin)
    package.fill(leave(1, "2026-09-30") | leave(2, "2026-09-30") | leave(3, "2026-09-30"))
    assert "PA/KPA" in package.findings["pemenang-keluar-tanpa-cadangan"]
    assert package.result.pemenang is None
    assert package.pending == []
    with pytest.raises(InputError, match="tidak ada cadangannya"):
        package.issue("sppbj")


def test_without_a_reserve_the_tender_is_repeated(desk):
    package = appoint_winner(desk)
    number = package.binding.in_force["ba-penetapan-pemenang", 1].number
    package.fill(leave(1, "2026-10-02") | leave(2, "2026-10-02") | leave(3, "2026-10-02"))
    assert list(find_package_ending(package.now).steps) == ["tender-ulang", "batalkan"]
    desk.rounds.start(package.id, WHO, "tender-ulang")
    text = package.read("pengumuman-tender")
    assert "tidak ada pemenang cadangan" in text
    assert number in text


@pytest.mark.parametrize(
    ("sample", "winner"), [("tender-cepat/tender-cepat-lengkap", 2), ("pengadaan-langsung/spk-lengkap-barang", 1)]
)
def test_other_methods_are_repeated_too(desk, sample, winner):
    case = load_sample(sample)
    day = Office(desk.office()).prepare(case).context("sppbj")["tanggal"]
    package = StoredPackage.begin(desk, case)
    package.fill(leave(winner, day))
    assert list(find_package_ending(package.now).steps) == ["pemilihan-ulang", "batalkan"]


def test_with_separate_duties_the_ppk_records_the_exit(desk, monkeypatch):
    staffed = staff_office(Office(desk.office()), monkeypatch)
    package = StoredPackage.begin(desk, tender())
    package.issue(*AWARD, "sppbj")
    staffed.accounts.separate_duties("administrator")
    with pytest.raises(ReasonRequiredError):
        desk.fill(package.id, "pokja", leave(1, "2026-10-02"))
    desk.fill(package.id, "ppk", leave(1, "2026-10-02") | {PRICE: UNIT_PRICES[RESERVE]})
    assert f"Yth. Direktur {RESERVE}" in whole_text(desk.issue(package.id, "ppk", "sppbj.2").content)


def test_the_reserves_appointment_is_not_proposed_before_the_exit(desk):
    package = appoint_winner(desk)
    package.issue(package.add(MEETING, "2026-10-02", **AGENDA, rencana_tanda_tangan="2026-10-08"))
    package.fill(leave(1, "2026-10-06") | {PRICE: UNIT_PRICES[RESERVE], "isian.kontrak.akta": "Akta Nomor 1"})
    assert str(package.issue("sppbj.2").tanggal) >= "2026-10-06"
    assert "akta" in package.issue_asked("kontrak", NEW_WINNER).catatan


def test_a_review_after_the_exit_does_not_promise_the_appointment(desk):
    package = PlainCase.begin(desk, tender(leave(1, "2026-09-24")))
    assert "SPPBJ itu beralih kepada pemenang cadangan" in package.read("keputusan-reviu-hasil")
