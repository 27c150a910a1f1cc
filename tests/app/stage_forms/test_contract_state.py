"""All papers of a contract agree on its bonds, retention and progress. Where they cannot know, a person checks."""

from itertools import product

import pytest

from pbj_rules import Desk, InputError
from tests.app.journeys import shared_journey
from tests.app.offices import borrow_office
from tests.app.stage_forms.contract_stories import (
    ADVANCE,
    ADVANCE_BOND,
    BOND_DOUBT,
    CERTIFIED,
    HANDOVER,
    MAINTENANCE_BOND,
    PAYMENT_DOUBT,
    PERFORMANCE_BOND,
    RETENTION,
    UNCHOSEN,
    VALUE,
    Contract,
    begin_advanced,
    begin_bonded,
    begin_claimed,
    begin_extended,
    begin_handed_over,
    begin_instalments,
    begin_maintenance,
    begin_works,
    bond,
    retain_last,
)
from tests.app.workflow.money import NOW, WHO
from tests.support.covering_samples import SAMPLES
from tests.support.trials import subset
from tests.support.yaml_files import load_yaml

REPLACEMENT = bond("pelaksanaan", "JP-2", 50_000_000, "2024-04-01", "2024-12-31", sifat="pengganti")
CASHING_TASK = "Pencairan jaminan pelaksanaan"


@pytest.fixture
def desk(tmp_path_factory):
    with borrow_office(tmp_path_factory) as office:
        yield Desk(lambda: office, lambda: NOW)


# ======== ordinary contracts


def test_goods_are_paid_at_once(desk):
    goods = Contract(desk, 88_800_000, "barang", masa_hari=30)
    goods.hand_over("2024-04-01")
    payment = goods.pay("2024-04-03")
    assert (payment.ppn, payment.pph, payment.net, goods.marks) == (8_800_000, 1_200_000, 78_800_000, set())


def test_late_goods_are_fined(desk):
    goods = Contract(desk, 88_800_000, "barang", masa_hari=43)
    goods.hand_over("2024-04-25")
    goods.add("perhitungan-denda", "2024-04-25")
    payment = goods.pay("2024-04-29")
    assert (payment.fine, payment.net, goods.marks) == (720_000, 78_080_000, set())


def test_small_works_retain_five_percent(desk):
    works = Contract(desk, 177_600_000, masa_hari=60)
    works.hand_over("2024-04-30")
    payment = works.pay("2024-05-03")
    assert (payment.retention, payment.net, works.marks) == (8_880_000, 149_340_000, set())


@pytest.mark.lama
def test_twelve_months_are_paid_alike(desk):
    item = {"uraian": "Pekerjaan uji", "kuantitas": 12, "satuan": "bulan", "harga_satuan": 11_100_000}
    terms = {"tanggal": "2023-12-29", "mulai": "2024-01-01", "masa_hari": 366, "cara_bayar": "bulanan"}
    service = Contract(desk, 133_200_000, "jasa-lainnya", "2023-12-27", barang=[item], **terms)
    for month in range(2, 13):
        assert service.pay(f"2024-{month:02}-05").net == 9_800_000
    service.hand_over("2024-12-31", volume="12 bulan")
    assert service.pay("2024-12-31").net == 9_800_000


@pytest.mark.lama
def test_work_that_passes_the_year_is_paid_in_both(desk):
    cover = bond("pelaksanaan", "JP-1", RETENTION, "2024-07-30", "2025-01-10")
    terms = {"tanggal": "2024-07-30", "mulai": "2024-07-31", "cara_bayar": "bulanan", "jaminan": [cover]}
    works = Contract(desk, VALUE, day="2024-07-25", **terms)
    works.inspect("2024-12-18", 85)
    assert works.pay("2024-12-20").gross == 754_800_000
    works.add("adendum-kontrak", "2024-12-27", sebab="pemberian kesempatan", selesai_baru="2025-02-14")
    works.hand_over("2025-01-16")
    works.add("perhitungan-denda", "2025-01-17")
    payment = works.pay("2025-03-10", tahun_beban=2025)
    assert (payment.gross, payment.fine) == (133_200_000, 16_000_000)


def test_instalments_and_their_retention_are_paid_once(desk):
    works, first = begin_instalments(desk)
    assert first.total == 337_440_000
    works.inspect("2024-06-24", 77)
    assert works.pay("2024-06-26").total == 295_260_000
    works.hand_over()
    assert works.pay("2024-08-02").total == 210_900_000
    assert (works.hand_over_finally(), works.marks) == (RETENTION, set())
    assert (works.pay("2025-02-05").total, works.marks) == (RETENTION, set())
    assert "Pembayaran retensi" not in works.list_tasks()


@pytest.mark.parametrize("start", subset(["2024-03-04", "2024-03-13"], ["2024-03-04"]))
def test_one_bond_of_each_kind_draws_no_question(desk, start):
    works = begin_works(desk, uang_muka_persen=30)
    works.add_bond(ADVANCE_BOND | {"mulai": start})
    works.pay_advance()
    assert not works.marks
    assert (works.pay_first_instalment().total, works.marks) == (230_880_000, set())
    works.inspect("2024-06-24", 75)
    assert (works.pay("2024-06-26").total, works.marks) == (202_020_000, set())
    works.hand_over()
    assert (works.pay("2024-08-02").total, works.marks) == (144_300_000, set())
    works.add_bond(MAINTENANCE_BOND)
    assert (works.pay("2024-12-10").total, works.marks) == (RETENTION, set())
    assert (works.hand_over_finally(), works.marks) == (RETENTION, set())
    assert (works.list_pending(), works.list_findings()) == ([], set())


# ======== a bond that is added later


@pytest.mark.parametrize(("received", "retained"), subset([("2024-12-09", RETENTION), (None, 0)], slice(1)))
def test_a_corrected_payment_goes_by_the_day_that_a_bond_was_received(desk, received, retained):
    works = begin_maintenance(desk)
    works.add_bond(MAINTENANCE_BOND | {"tanggal_diterima": received})
    assert not works.list_pending()
    desk.corrections.begin(works.id, WHO, "ba-pembayaran", "Salah ketik")
    works.fill({"isian.ba-pembayaran[1].tagihan": "T-9"})
    with works.refused_for([] if received else ["nilai-berubah"]):
        works.issue("ba-pembayaran")
    assert works.read("Retensi yang ditahan") == retained
    assert ("nilai-berubah" in works.marks) is (received is None)


@pytest.mark.parametrize("start", subset(["2024-06-03", "2024-06-05"], ["2024-06-03"]))
def test_a_top_up_does_not_reopen_the_addendum_that_demanded_it(desk, start):
    works = begin_advanced(desk)
    works.raise_value(selesai_baru="2024-08-10")
    assert works.read("sekurang-kurangnya") == 47_730_000
    works.add_bond(bond("pelaksanaan", "JP-2", 3_330_000, start, "2024-09-13"))
    works.hand_over(volume="43 unit")
    assert (works.pay("2024-08-02").total, works.marks) == (409_590_000, set())
    assert (works.hand_over_finally(), works.marks) == (47_730_000, set())  # states no performance bond
    assert not works.list_pending()


@pytest.mark.parametrize(("is_renewed", "marks"), subset([(True, set()), (False, {"adendum-belum-selaras"})], slice(1)))
def test_an_advance_bond_is_renewed_for_what_is_still_open(desk, is_renewed, marks):
    works = begin_advanced(desk)
    with works.refused_for(["adendum-belum-selaras"]):
        works.extend()
    if is_renewed:
        works.add_bond(bond("uang muka", "JU-2", 159_840_000, "2024-08-16", "2024-11-13"))
    works.inspect("2024-09-23", 75)
    assert (works.pay("2024-09-25").total, works.marks) == (202_020_000, marks)
    assert (works.list_pending(), works.list_findings()) == ([], marks)


def test_an_edited_bond_reopens_the_papers_that_print_it(desk):
    works = begin_advanced(desk)
    works.fill({"isian.kontrak.jaminan[2].selesai": "2024-11-13"})
    assert works.list_pending() == ["kontrak", "ba-uang-muka"]


@pytest.mark.parametrize(
    ("relation", "returned", "marks"), [("pengganti", RETENTION, set()), (None, 2 * RETENTION, {UNCHOSEN})]
)
def test_a_renewed_bond_is_returned_once_or_asked_about(desk, relation, returned, marks):
    works = begin_bonded(desk)
    works.pay("2024-08-02")
    works.add_bond(bond("pemeliharaan", "JM-2", RETENTION, "2025-02-11", "2025-03-31", sifat=relation))
    with works.refused_for(marks):
        assert (works.hand_over_finally("2025-03-03"), works.marks) == (returned, marks)


@pytest.mark.parametrize("relation", ["pengganti", None])
def test_the_whole_of_a_replacement_certifies_the_maintenance(desk, relation):
    works = begin_bonded(desk)
    works.add_bond(bond("pemeliharaan", "JM-2", RETENTION, HANDOVER, "2025-03-10", sifat=relation))
    with works.refused_for([] if relation else [UNCHOSEN]):
        works.pay("2024-08-02")
    works.hand_over_finally(nilai_dikembalikan=RETENTION)
    assert (CERTIFIED in works.text, works.marks) == ((True, set()) if relation else (False, {UNCHOSEN}))


def test_an_addendum_knows_that_a_replacement_suffices(desk):
    works = begin_works(desk)
    works.add_bond(REPLACEMENT)
    works.raise_value()
    assert (works.read("jaminan pelaksanaan tetap"), works.marks) == (50_000_000, set())


def test_the_termination_and_its_letter_cash_the_replacement(desk):
    works = begin_works(desk)
    works.add_bond(REPLACEMENT)
    assert (works.terminate(prestasi=10), works.marks) == (50_000_000, set())
    assert works.list_tasks()[CASHING_TASK] == 50_000_000
    works.cash("2024-07-11", "pelaksanaan")
    assert ("JP-2" in works.text, works.marks) == (True, set())
    assert CASHING_TASK not in works.list_tasks()
    assert not works.list_findings() & {BOND_DOUBT}


@pytest.mark.parametrize(("relation", "marks"), [("tambahan", set()), (None, {UNCHOSEN})])
def test_a_top_up_adds_to_the_replacement(desk, relation, marks):
    works = begin_works(desk)
    works.add_bond(REPLACEMENT)
    works.add_bond(bond("pelaksanaan", "JP-3", 2_000_000, "2024-05-06", "2024-12-31", sifat=relation))
    with works.refused_for(marks):
        assert (works.terminate(prestasi=10), works.marks) == (52_000_000, marks)


# ======== a bond that was disowned, was cashed or has ended


def test_an_advance_cites_only_the_replacement_of_a_disowned_bond(desk):
    works = begin_works(desk, uang_muka_persen=30, jaminan=[PERFORMANCE_BOND, ADVANCE_BOND])
    works.confirm("2024-03-06", "JU-1", "tidak benar")
    works.add_bond(bond("uang muka", "JU-2", ADVANCE, "2024-03-13", "2024-08-15"))
    works.pay_advance()
    assert ("JU-1" in works.text, "JU-2" in works.text, works.marks) == (False, True, set())


def test_work_goes_on_once_a_disowned_bond_is_replaced(desk):
    works = begin_works(desk)
    works.confirm("2024-03-06", "JP-1", "tidak benar")
    assert works.list_findings() == {"jaminan-tidak-benar"}
    works.add_bond(bond("pelaksanaan", "JP-2", RETENTION, "2024-03-13", "2024-08-15"))
    works.pay_first_instalment()
    assert (works.marks, works.list_findings()) == (set(), set())


@pytest.mark.parametrize(("typed", "marks"), [({}, {BOND_DOUBT}), ({"retensi": 0}, set())])
def test_retention_is_not_silently_released_before_the_issuer_answers(desk, typed, marks):
    works = begin_bonded(desk)
    works.confirm("2024-07-31", "JM-1", "belum dijawab")
    with works.refused_for(marks):
        assert (works.pay("2024-08-02", **typed).total, works.marks) == (VALUE, marks)


@pytest.mark.parametrize(
    ("typed", "cashed", "marks"), [(None, RETENTION, {BOND_DOUBT}), (34_400_000, 34_400_000, set())]
)
def test_a_termination_after_a_partial_claim_is_checked(desk, typed, cashed, marks):
    works = begin_claimed(desk)
    with works.refused_for(marks):
        assert (works.terminate(prestasi=10, pencairan=typed), works.marks) == (cashed, marks)


@pytest.mark.parametrize(("typed", "held", "marks"), [(None, RETENTION, {BOND_DOUBT}), (34_400_000, 34_400_000, set())])
def test_an_addendum_after_a_partial_claim_is_checked(desk, typed, held, marks):
    works = begin_claimed(desk)
    with works.refused_for(marks):
        works.raise_value(jaminan_tersisa=typed)
    assert (works.read("nilai jaminan pelaksanaan dari"), works.marks) == (held, marks)


@pytest.mark.parametrize("is_confirmed", [False, True])
def test_a_claim_does_not_silently_rest_on_an_extension_that_was_only_demanded(desk, is_confirmed):
    works = begin_extended(desk)
    marks = set() if is_confirmed else {BOND_DOUBT}
    with works.refused_for(marks):
        works.terminate("2024-10-01", "2024-10-16", prestasi=30, pencairan=RETENTION if is_confirmed else None)
    assert works.marks == marks
    with works.refused_for(marks):
        works.cash("2024-10-17", "pelaksanaan", selesai="2024-11-13" if is_confirmed else None)
    assert works.marks == marks


# ======== retention


@shared_journey
def forfeit_part(desk, **terms):
    """Return works whose final handover gives back Rp30,000,000 of the retention."""
    works = begin_maintenance(desk, **terms)
    works.hand_over_finally(nilai_dikembalikan=30_000_000)
    return works


@pytest.mark.parametrize(
    ("typed", "paid", "marks"), [(None, 30_000_000, set()), (RETENTION, RETENTION, {PAYMENT_DOUBT})]
)
def test_forfeited_retention_is_not_paid(desk, typed, paid, marks):
    works = forfeit_part(desk)
    with works.refused_for(marks):
        assert (works.pay("2025-02-05", retensi_dibayarkan=typed).total, works.marks) == (paid, marks)


@pytest.mark.parametrize(
    ("terms", "task"), subset([({}, "Pembayaran retensi"), (retain_last(95), "Pembayaran termin retensi")], slice(1))
)
@pytest.mark.parametrize("returned", [0, 30_000_000])
def test_only_the_retention_that_is_returned_is_left_to_pay(desk, terms, task, returned):
    works = begin_maintenance(desk, **terms)
    assert works.list_tasks()[task] == RETENTION
    works.hand_over_finally(nilai_dikembalikan=returned)
    assert works.list_tasks().get(task, 0) == returned
    if returned:
        works.pay("2025-02-05", bruto=returned if terms else None, tahun_beban=2025)
    assert task not in works.list_tasks()


def test_both_handovers_name_a_retention_instalment(desk):
    works = begin_handed_over(desk, **retain_last(95))
    assert works.read("ditahan retensi sebesar") == RETENTION
    works.pay("2024-08-02")
    assert (works.hand_over_finally(), works.marks) == (RETENTION, set())
    assert (works.pay("2025-02-05").total, works.marks) == (RETENTION, set())


def test_a_retention_instalment_that_was_paid_is_not_promised_again(desk):
    works = begin_maintenance(desk, **retain_last(95))
    works.pay("2025-01-30")
    assert works.hand_over_finally() == 0


@pytest.mark.parametrize(("typed", "paid", "is_doubted"), [(None, RETENTION, True), (30_000_000, 30_000_000, False)])
def test_a_retention_instalment_that_is_partly_forfeited_is_checked(desk, typed, paid, is_doubted):
    works = forfeit_part(desk, **retain_last(95))
    with works.refused_for([PAYMENT_DOUBT] if is_doubted else []):
        payment = works.pay("2025-02-05", bruto=typed, tahun_beban=2025)
    assert (payment.total, PAYMENT_DOUBT in works.marks) == (paid, is_doubted)


# ======== termination


@pytest.mark.parametrize(
    ("typed", "paid", "marks"),
    subset([(None, 17_760_000, {PAYMENT_DOUBT}), (17_760_000, 17_760_000, set()), (0, 0, set())], slice(1)),
)
def test_a_final_account_that_pays_and_claims_is_checked(desk, typed, paid, marks):
    works, _ = begin_instalments(desk)
    works.terminate(prestasi=35)
    with works.refused_for(marks):
        payment = works.pay("2024-07-15", retensi_dibayarkan=typed)
    assert (payment.total, payment.owed, works.marks) == (paid, RETENTION, marks)


def test_a_termination_claims_what_is_left_of_the_advance(desk):
    works = begin_advanced(desk)
    works.inspect("2024-06-24", 55)
    assert (works.terminate(), works.marks) == (RETENTION, set())
    works.cash("2024-07-11", "pelaksanaan")
    assert (works.pay("2024-07-15").owed, works.marks) == (8_880_000, set())
    with works.refused_for([UNCHOSEN]):
        works.cash("2024-07-22", "uang muka")
    assert (works.read("Dari nilainya, sebesar"), works.marks) == (8_880_000, {UNCHOSEN})


def test_the_final_account_names_what_the_advance_bond_paid(desk):
    works = begin_advanced(desk)
    works.terminate(prestasi=55)
    works.cash("2024-07-11", "uang muka", nilai_pencairan=8_880_000)
    assert works.pay("2024-07-29", uang_muka_dilunasi=8_880_000).owed == 0
    assert works.read("Uang muka sebesar") == 8_880_000


def test_a_late_termination_pays_the_work_less_the_fine(desk):
    works = begin_works(desk, jaminan=[PERFORMANCE_BOND | {"selesai": "2024-12-31"}])
    works.pay_first_instalment()
    works.terminate("2024-08-06", "2024-08-21", prestasi=80)
    works.add("perhitungan-denda", "2024-08-22")
    payment = works.pay("2024-08-26")
    assert (payment.total, payment.fine, works.marks) == (372_960_000, 16_000_000, set())


def test_a_copy_of_an_order_leaves_the_draft_of_its_advance_behind(desk):
    order = desk.begin(load_yaml(SAMPLES["katalog-lengkap-berjaminan"].read_text("utf-8")), WHO)
    advance = {"permohonan": "2/UK", "rencana": [{"uraian": "Bahan", "jumlah": 1_000_000}]}
    desk.fill(order.id, WHO, {"isian.kontrak.uang_muka_persen": 30, "isian.ba-uang-muka": advance})
    assert "ba-uang-muka" not in desk.copy(order.id, WHO, "salinan").stored.file["isian"]


# ======== dates that are missing or wrong


def test_an_undated_final_handover_is_named_by_the_payment_that_it_holds_back(desk):
    works = begin_handed_over(desk)
    works.draft("bast-akhir", None)
    assert "isian.bast-akhir[1].tanggal" in works.read_refusal(works.draft("ba-pembayaran", "2024-08-02"))


def test_a_handover_before_its_order_is_refused_for_its_date(desk):
    case = load_yaml(SAMPLES["pembelian-lengkap-kuitansi"].read_text("utf-8"))
    case["isian"]["bast-pembelian"]["tanggal"] = "2026-10-05"
    package = desk.begin(case, WHO)
    desk.issue(package.id, WHO, "nota-pesanan")
    with pytest.raises(InputError, match=r"isian\.bast-pembelian\.tanggal"):
        desk.issue(package.id, WHO, "bast-pembelian")


# ======== every way of retention, history of the maintenance bond, and ending

WAYS = {"withheld": {}, "instalment": retain_last(40, 55)}
END = MAINTENANCE_BOND["selesai"]
HISTORIES = {  # value, end, whether the issuer disowns it, and its relation to the bond before
    "none": [],
    "single": [(RETENTION, END, False, None)],
    "late": [(RETENTION, END, False, None)],
    "topped up": [(40_000_000, END, False, None), (4_400_000, END, False, "tambahan")],
    "replaced": [(RETENTION, "2024-12-31", False, None), (RETENTION, END, False, "pengganti")],
    "disowned": [(RETENTION, END, True, None)],
    "disowned, replaced": [(RETENTION, END, True, None), (RETENTION, END, False, "pengganti")],
}
IN_CI = [
    ("withheld", "none", "terminated"),
    ("withheld", "replaced", "whole"),
    ("instalment", "topped up", "part"),
    ("instalment", "disowned, replaced", "whole"),
]


@shared_journey
def hand_over_partly_paid(desk, way):
    """Return works that are handed over after their first instalment, and the total of that."""
    works, first = begin_instalments(desk, **WAYS[way])
    works.hand_over()
    return works, first.total


def record_history(works, history):
    """Add the bonds of a history, and return the value of those that are held."""
    cover = 0
    for position, (value, end, is_disowned, relation) in enumerate(HISTORIES[history], 1):
        works.add_bond(bond("pemeliharaan", f"JM-{position}", value, HANDOVER, end, sifat=relation))
        if relation == "pengganti":
            cover = 0
        if is_disowned:
            works.confirm("2024-07-31", f"JM-{position}", "tidak benar")
        else:
            cover += value
    return cover


@pytest.mark.parametrize(
    ("way", "history", "ending"), subset(product(WAYS, HISTORIES, ["whole", "part", "terminated"]), IN_CI)
)
def test_every_history_and_ending_is_right_or_checked(desk, way, history, ending):
    works, paid = hand_over_partly_paid(desk, way)
    if history == "late":
        paid += works.pay("2024-08-02").total
    cover = record_history(works, history)
    paid += works.pay("2024-08-12").total
    if cover and way == "instalment" and history != "late":
        paid += works.pay("2024-08-14").total
    assert paid == (VALUE if cover else VALUE - RETENTION)
    if ending == "terminated":
        assert works.terminate("2024-10-01", "2024-10-16") == 0
        assert ("100% dari" in works.text, "Kelebihan" in works.text, works.marks) == (True, False, set())
        return
    typed = None if ending == "whole" else 30_000_000
    returned = typed or RETENTION
    marks = {BOND_DOUBT} if "disowned" in history and not typed else set()
    with works.refused_for(marks):
        assert works.hand_over_finally(nilai_dikembalikan=typed) == returned
    assert (CERTIFIED in works.text) is (ending == "whole")
    assert works.marks == marks
    if not cover:
        is_doubted = way == "instalment" and ending == "part"
        with works.refused_for([PAYMENT_DOUBT] if is_doubted else []):
            assert works.pay("2025-02-05").total == returned or is_doubted
