"""A correction reaches only the papers that are wrong."""

from datetime import UTC, datetime
from functools import partial

import pytest
from attrs import evolve
from starlette.testclient import TestClient

from pbj_rules import InputError, Office
from pbj_rules.app.workflow.corrections import OF_ALL
from tests.app.journeys import shared_journey
from tests.app.packages_in_work import PURCHASE, load_unnumbered
from tests.app.questions import CHANGED, RENAMED
from tests.app.stage_forms.stages import Screen
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.workflow.events.cases import (
    AWARD,
    MONTH,
    NEW_ACCOUNT,
    NEW_BANK,
    PRICE,
    amend,
    load_sample,
    monthly,
    tender,
    two_deliveries,
)
from tests.app.workflow.events.routes import REASON, StoredPackage, begin_issued, plain_in_trials
from tests.app.workflow.money import CLERICAL, WHO, bond, contract, read_amounts
from tests.support.answering import refuse
from tests.support.internals import get_view
from tests.support.trials import subset

PAYMENTS = ["ba-pembayaran", "ba-pembayaran.2", "ba-pembayaran.3"]
UNSETTLED = "selisih-sesudah-koreksi"
TYPO = {"isian.ba-pembayaran[1].tagihan": "01/RA/2026"}
LESS = {"isian.ba-pembayaran[1].bruto": 7_770_000}


@pytest.fixture
def package(begin):
    return begin_issued(begin, monthly(3), "spk", *PAYMENTS)


def test_a_typo_in_an_invoice_number_corrects_that_payment_alone(package):
    later = package.download(PAYMENTS[1])
    package.fill(TYPO)
    assert package.pending == ["ba-pembayaran"]
    package.correct("ba-pembayaran")
    assert package.pending == []
    assert package.download(PAYMENTS[1]) == later
    assert UNSETTLED not in package.findings


def test_the_recap_keeps_the_numbers_that_were_signed(desk):
    package = StoredPackage.begin(desk, monthly(3))
    _, _, *later = package.issue_all(["spk", *PAYMENTS])
    package.fill(TYPO)
    desk.corrections.begin(package.id, WHO, "ba-pembayaran.1", REASON)
    (corrected,) = package.issue_all(package.pending)
    assert [row.nomor for row in desk.recap.read(2026).pembayaran] == [paper.nomor for paper in (corrected, *later)]


def test_corrections_are_listed_in_an_order_in_which_they_issue(desk):
    package = StoredPackage.begin(desk, monthly(2))
    package.issue("spk", *PAYMENTS[:2])
    package.fill(TYPO)
    package.correct("ba-pembayaran")
    package.fill({"paket.nama": "Jasa Pengamanan"})
    for paper in desk.corrections.begin(package.id, WHO, "spk", REASON).pending:
        package.issue(paper.naskah)
    assert package.pending == []


def test_the_next_payment_settles_a_corrected_amount(package):
    package.fill(LESS)
    assert package.pending == ["ba-pembayaran"]
    package.correct("ba-pembayaran")
    assert package.pending == []
    assert "Rp555.000" in package.findings[UNSETTLED]
    with pytest.raises(InputError, match="hanya memakai usulan"):
        package.pay("2026-05-04")
    assert package.list_gross() == [7_770_000, MONTH, MONTH, 8_880_000]
    package.fill({"isian.ba-pembayaran[4].bruto": 8_880_000})
    package.issue("ba-pembayaran.4")
    assert UNSETTLED not in package.findings


@pytest.mark.parametrize(
    ("change", "first"), subset([(TYPO, MONTH), (LESS, 7_770_000)], slice(1)), ids=["number", "amount"]
)
def test_a_program_may_still_correct_the_later_payments(package, change, first):
    package.fill(change)
    package.begin_corrections(*PAYMENTS)
    for name in PAYMENTS:
        package.issue_corrected(name)
    assert package.pending == []
    assert package.list_gross() == [first, MONTH, MONTH]


@pytest.mark.parametrize("is_issued_together", [True, pytest.param(False, marks=pytest.mark.lama)])
@pytest.mark.parametrize("is_corrected_together", [False, True])
def test_amounts_do_not_depend_on_batches(begin, is_issued_together, is_corrected_together):
    papers = ["spk", *PAYMENTS]
    if is_issued_together:
        package = begin_issued(begin, monthly(3), *papers)
    else:
        package = begin(monthly(3))
        for name in papers:
            package.issue(name)
    package.fill({"penyedia[1].penawaran.harga": 101_898_000, PRICE: 8_491_500})
    package.begin_corrections(*papers)
    for batch in [papers] if is_corrected_together else zip(papers):
        package.issue_corrected(*batch)
    assert package.list_gross() == [8_491_500] * 3
    assert package.pending == []
    assert UNSETTLED not in package.findings


@plain_in_trials
def test_a_corrected_receipt_leaves_the_last_and_names_the_difference(begin):
    package = begin(two_deliveries())
    package.issue("nota-pesanan", "bast-pembelian", "bast-pembelian.2", "kuitansi", "kuitansi.2")
    package.fill({"isian.kuitansi[1].jumlah_pembayaran": 2_000_000})
    assert package.pending == ["kuitansi"]
    package.correct("kuitansi")
    assert package.pending == []
    assert "Rp4.440.000" in package.read("kuitansi.2")
    assert "Rp220.000" in package.findings[UNSETTLED]
    assert "Rp220.000" in package.issue_text(package.add("kuitansi", "2026-11-23"))
    assert UNSETTLED not in package.findings


@plain_in_trials
def test_a_corrected_swakelola_instalment_leaves_the_final_account(begin, desk):
    case = load_sample("swakelola/swakelola-tipe-iv-lengkap")
    package = begin(case)
    productions = get_view(Office(desk.office()).prepare(case)).productions
    package.issue(*(f"{paper.id}.{paper.number}" for paper in productions))
    paid = case["isian"]["pembayaran-swakelola"][0]["jumlah"]
    package.fill({"isian.pembayaran-swakelola[1].jumlah": paid - 500_000})
    assert [name for name in package.pending if name.startswith("pembayaran")] == ["pembayaran-swakelola"]
    package.correct(*package.pending)
    assert package.pending == []
    assert "Rp500.000" in package.findings[UNSETTLED]


def build_fence(begin):
    """Return works of Rp177,600,000 whose advance and first two instalments are paid."""
    terms = {
        "uang_muka_persen": 50,
        "jaminan": [bond("uang muka", 88_800_000)],
        "lingkup": "Pagar",
        "pemeliharaan_hari": 180,
    }
    case = contract(
        "Pagar",
        [("Pagar", 100, 1_776_000)],
        {"isian.spk": CLERICAL["spk"]},
        kind="konstruksi",
        cara_bayar="bulanan",
        **terms,
    )
    package = begin(case)
    package.issue(package.add("ba-uang-muka", "2026-07-09", rencana=[{"uraian": "Bahan", "jumlah": 88_800_000}]))
    package.pay("2026-07-27", kemajuan=30)
    package.pay("2026-08-18", kemajuan=60)
    return package


@plain_in_trials
def test_advance_and_retention_add_up_after_a_correction(begin, desk, monkeypatch):
    now = datetime(2027, 3, 8, tzinfo=UTC)
    monkeypatch.setattr(type(desk.office()), "now", lambda _office: now)  # a plain case has no desk's clock
    package = build_fence(partial(begin.func, evolve(desk, now=lambda: now)))
    package.fill({"isian.ba-pembayaran[1].kemajuan": 25})
    assert package.pending == ["ba-pembayaran"]
    package.correct("ba-pembayaran")
    package.issue(amend(package, "2026-08-20", rekening_baru=NEW_BANK))
    accepted = [{"volume_diterima": "100 unit", "mutu": "Baik", "sesuai": "ya"}]
    package.fill({"fakta.hasil_sesuai": True})
    package.add(
        "ba-pemeriksaan-hasil", "2026-09-02", nomor="7/BAP", permohonan_tanggal="2026-09-02", hasil_periksa=accepted
    )
    package.add("bast-pertama", "2026-09-02", nomor="8/BAST")
    package.pay("2026-09-04")
    paid = [read_amounts(package.download(name)) for name in PAYMENTS]
    assert [payment.gross for payment in paid] == [44_400_000, 53_280_000, 79_920_000]
    assert sum(payment.advance for payment in paid) == 88_800_000
    assert sum(payment.retention for payment in paid) == 8_880_000
    package.add("bast-akhir", "2027-03-02", nomor="9/BAST")
    last = read_amounts(package.pay("2027-03-04", tahun_beban=2027).content)
    assert last.released == 8_880_000
    assert NEW_ACCOUNT in last.text
    assert package.pending == []


def test_a_blank_binds_nothing(begin):
    terms = {
        "isian.kontrak.jenis": "harga satuan",
        "isian.kontrak.barang": [{"harga_satuan": 7_500_000}],
        "isian.kontrak.pemeliharaan_hari": 180,
    }
    package = begin(tender({"paket.jenis": "konstruksi", "isian.keputusan-reviu-hasil.butir_reviu[4]": None} | terms))
    package.issue_confirming([*AWARD, "sppbj", "kontrak", "spmk"], "salah-ketik")  # the HPS prices another item
    row = {"uraian": "Bak penampung", "satuan": "unit", "harga_satuan": 7_500_000, "semula": 100, "menjadi": 105}
    package.issue(package.add("adendum-kontrak", "2026-10-26", sebab="kondisi lapangan", volume=[row]))
    package.fill(
        {
            "fakta.hasil_sesuai": True,
            "isian.kontrak.barang[1].uraian": "Bak penampung",
            "isian.kontrak.barang[1].kuantitas": 100,
            "isian.ba-pemeriksaan-hasil.hasil_periksa": [
                {"volume_diterima": "105 unit", "mutu": "Baik", "sesuai": True}
            ],
        }
    )
    assert package.pending == []
    assert "Bak penampung" in package.read("ba-pemeriksaan-hasil")


@pytest.mark.parametrize("first", ["pengumuman-pemenang", "ba-evaluasi"])
def test_a_joint_correction_includes_the_paper_that_it_began_on(desk, first):
    package = begin_issued(partial(StoredPackage.begin, desk), tender(), *AWARD[:5])
    package.fill({"penyedia[1].penawaran.harga": 832_000_000})
    client = TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})
    screen = Screen(client, client.post(f"/paket/1/naskah/{first}/koreksi", data={"sebab": REASON, "semua": "1"}))
    assert screen.page.xpath("//input[@name='naskah'][@checked]/@value") == AWARD[:5]


@pytest.mark.lama
def test_a_whole_tender_is_corrected_paper_by_paper(desk):
    package = StoredPackage.begin(desk, load_sample("proses-utama/tender-yang-diketik"))
    package.issue(*(paper.id for paper in package.now.papers))
    package.fill({"paket.nama": "Pengadaan Ambulans Keliling"})
    names = package.pending
    assert len(names) > 30
    package.begin_corrections(*names)
    for name in names:
        assert "ambulans keliling" in package.issue_text(name).lower()
    assert package.pending == []


@pytest.mark.parametrize("is_left_out", [False, True])
def test_only_a_correction_of_all_affected_papers_takes_in_a_later_one(desk, is_left_out):
    package = StoredPackage.begin(desk, two_deliveries())
    package.issue("nota-pesanan")
    handover = package.issue("bast-pembelian")
    if is_left_out:
        package.fill({"paket.nama": "Belanja Lain"})
    package.begin_corrections("nota-pesanan")
    package.fill({"paket.nama": "Belanja Lain"})
    package.issue("nota-pesanan")
    if is_left_out:
        assert [problem.kode for problem in refuse(lambda: package.issue("bast-pembelian"))] == ["kasus-berubah"]
        assert package.download("bast-pembelian") == handover.content
    else:  # those that cite only the handover must be able to join in turn
        assert package.issue("bast-pembelian").nomor != handover.nomor
        assert sum(OF_ALL in change.details for change in desk.history(package.id)) == 2


@shared_journey
def issue_purchase(desk):
    package = StoredPackage.begin(desk, load_unnumbered(PURCHASE))
    package.issue(*(paper.id for paper in package.now.papers))
    return package


@pytest.mark.parametrize("route", ["one by one", "together", "listed as others"])
@pytest.mark.parametrize(
    "edit",
    subset(
        [
            {"isian.nota-pesanan.rincian[1].harga_satuan": 2_109_000},
            {"penyedia[1].nama": "Toko Ejaan Benar"},
            {"paket.nama": "Belanja Lain"},
        ],
        slice(1),
    ),
)
def test_a_correction_that_begins_before_its_edit_leaves_no_paper_wrong(desk, edit, route):
    package = issue_purchase(desk)
    numbers = {paper.id: paper.nomor for paper in package.now.papers}
    listed = [paper.id for paper in desk.corrections.list_affected(package.id, "nota-pesanan")]
    desk.corrections.begin(package.id, WHO, "nota-pesanan", REASON, listed if route == "listed as others" else None)
    package.fill(edit)
    wrong = set(package.pending)
    assert "kuitansi" in wrong
    if route == "together":
        package.issue_confirming(["nota-pesanan", *listed], CHANGED, RENAMED)
    else:
        for name in ("nota-pesanan", *listed):
            package.issue_confirming([name], CHANGED, RENAMED)
    assert package.pending == []
    assert {paper.id for paper in package.now.papers if paper.nomor != numbers[paper.id]} == wrong


@pytest.mark.parametrize("is_together", [True, False])
def test_a_correction_cites_the_new_numbers_or_warns(desk, is_together):
    package = issue_purchase(desk)
    old_order = package.issue("nota-pesanan").nomor
    listed = [paper.id for paper in desk.corrections.list_affected(package.id, "kuitansi")]
    desk.corrections.begin(package.id, WHO, "kuitansi", REASON)
    package.fill({"penyedia[1].nama": "Toko Ejaan Benar"})
    papers = package.issue_confirming(["kuitansi", *listed] if is_together else ["kuitansi"], RENAMED)
    (receipt,) = (paper for paper in papers if paper.id == "kuitansi")
    cites_old_order = old_order in read_amounts(receipt.content).text
    warns = "rujukan-belum-dikoreksi" in [warning.kode for warning in receipt.peringatan]
    assert cites_old_order == warns == (not is_together)


def test_passing_on_the_whole_list_corrects_no_paper_that_came_before(desk):
    package = issue_purchase(desk)
    listed = [paper.id for paper in desk.corrections.list_affected(package.id, "nota-pesanan")]
    desk.corrections.begin(package.id, WHO, "nota-pesanan", REASON, listed)
    assert ("hps" in listed, package.pending) == (True, ["nota-pesanan", "bast-pembelian", "kuitansi"])


def test_a_later_edit_does_not_join_an_earlier_correction(desk):
    package = issue_purchase(desk)
    number = package.issue("hps").nomor
    desk.corrections.begin(package.id, WHO, "nota-pesanan", REASON)
    package.issue("nota-pesanan")
    package.fill({"paket.nama": "Belanja Lain"})
    assert [problem.kode for problem in refuse(lambda: package.issue("hps"))] == ["kasus-berubah"]
    assert package.binding.in_force["hps", 1].number == number
