"""Payments follow what happened to a stored package. The expected amounts are model-labelled."""

import random
from datetime import UTC, date, datetime, timedelta

import pytest

from pbj_rules import Desk, InputError
from pbj_rules.app.packages.awaiting import list_due_findings
from tests.app.offices import borrow_office
from tests.app.workflow.money import (
    CLERICAL,
    THIRDS,
    WHO,
    Story,
    bond,
    contract,
    half_in_advance,
    purchase,
    read_amounts,
    read_rows,
)
from tests.documents.reading_word import whole_text
from tests.support.trials import draw, sizes

SHORT = {"alasan.volume-kurang-tetapi-sesuai": "Sisanya tidak dikirim dan tidak dibayar"}
BACKDATED = "mendahului naskah terbit yang nilainya ikut berubah"
PARTIAL = "pembayaran-sebagian-pada-kontrak-sekaligus"
NEXT_YEAR = "pembayaran-sesudah-tahun-anggaran"
CORRECTED = "Nilai yang baru sudah dicocokkan"
REASON = "Disepakati pada tanggal itu, tetapi terlambat diketik"


@pytest.fixture(scope="module")
def desk(tmp_path_factory):
    """A desk on a day after the last of these papers."""
    with borrow_office(tmp_path_factory) as office:
        yield Desk(lambda: office, lambda: datetime(2028, 3, 6, 9, tzinfo=UTC))


def hand_over_short(story, day, *volumes, **values):
    """Record a handover of less than was ordered, with the reason for accepting it. Return its name."""
    handover = story.hand_over(day, *volumes, **values)
    story.save()
    story.fill(SHORT)
    return handover


def find_row(content, description):
    return next(row for row in read_rows(content) if any(cell.startswith(description) for cell in row))


# ======== what was received


def test_a_shop_that_delivers_six_of_ten_is_paid_for_six(desk):
    story = Story(desk, purchase("Belanja Kursi Rapat", [("Kursi rapat", 10, 1_110_000)]))
    story.issue("nota-pesanan")
    story.fill({"isian.bast-pembelian.rincian[1].volume": "6 unit"})
    story.issue("bast-pembelian")  # it is true; the error is the receipt's
    story.fill({"isian.kuitansi.jumlah_pembayaran": 11_100_000})
    with pytest.raises(InputError, match=r"tercatat diterima, Rp6\.660\.000"):
        story.issue("kuitansi")
    story.fill({"isian.kuitansi.jumlah_pembayaran": None})
    receipt = story.issue_purchase()
    assert (receipt.ppn, receipt.pph) == (660_000, 90_000)


def test_one_bill_after_the_handover_pays_every_instalment(desk):
    story = Story(desk, contract("Pengadaan Lemari Arsip", [("Lemari", 40, 2_220_000)], termin=THIRDS))
    story.issue(story.hand_over("2026-09-01", 40))
    assert story.pay("2026-09-04").gross == 88_800_000
    assert "Pembayaran sisa kontrak" not in story.list_tasks()


def test_a_short_delivery_is_certified_and_paid_as_received(desk):
    story = Story(desk, contract("Pengadaan Meja Periksa", [("Meja", 40, 2_220_000)], **half_in_advance(88_800_000)))
    story.pay_advance("2026-07-09", 44_400_000)
    handover = story.hand_over("2026-09-02", 35)
    with pytest.raises(InputError, match="volume-kurang-tetapi-sesuai"):
        story.issue("ba-pemeriksaan-hasil")
    story.fill(SHORT)
    for paper in (handover, story.add("penyerahan-ke-pa", "2026-09-03")):
        content = story.issue(paper)
        assert "35 unit" in find_row(content, "Meja")
        assert "Rp77.700.000,00" in whole_text(content)
    payment = story.pay("2026-09-04")
    assert (payment.gross, payment.advance, payment.total) == (77_700_000, 44_400_000, 33_300_000)
    assert "Pembayaran sisa kontrak" not in story.list_tasks()


def test_a_shortage_is_said_once(desk):
    story = Story(desk, contract("Pengadaan Meja Pustaka", [("Meja", 40, 2_220_000)]))
    story.issue(hand_over_short(story, "2026-09-02", 35))
    story.add("ba-pembayaran", "2026-09-04")
    package = desk.package(story.id)
    both = {"volume-kurang-tetapi-sesuai", "pembayaran-melebihi-yang-diterima"}
    assert both <= {finding.id for finding in package.findings}
    assert [finding.id for finding in package.result.pemeriksaan if finding.id in both] == [
        "volume-kurang-tetapi-sesuai"
    ]
    (shown,) = [finding for finding in list_due_findings(package) if finding.id in both]
    assert "adendum kontrak" in shown.pesan


def test_goods_paid_for_that_never_came_are_settled_and_claimed_back(desk):
    story = Story(desk, contract("Pengadaan Meja Bundar", [("Meja", 50, 2_220_000)], cara_bayar="bulanan"))
    story.progress("2026-08-03", 90)
    story.pay("2026-08-04")
    story.issue(hand_over_short(story, "2026-09-02", 40))
    tasks = story.list_tasks()
    assert "Pembayaran sisa kontrak" not in tasks
    assert tasks["Perhitungan akhir atas kelebihan pembayaran"] == 11_100_000
    assert story.pay("2026-09-04").owed == 11_100_000
    tasks = story.list_tasks()
    assert "Perhitungan akhir atas kelebihan pembayaran" not in tasks
    assert tasks["Menagih setoran penyedia"] == 11_100_000


def test_a_shortfall_that_an_addendum_took_off_the_value_is_not_deducted_again(desk):
    story = Story(desk, contract("Pengadaan Meja Susun", [("Meja", 40, 2_220_000)]))
    story.record("adendum-kontrak", "2026-08-20", sebab="kondisi lapangan", nilai_baru=77_700_000)
    hand_over_short(story, "2026-09-02", 35)
    assert story.pay("2026-09-04").gross == 77_700_000


def test_a_short_delivery_at_prices_before_ppn_is_paid_with_ppn(desk):
    with_ppn = dict.fromkeys(("penyedia[1].penawaran.harga", "paket.pagu", "paket.hps"), 88_800_000)
    story = Story(desk, contract("Pengadaan Meja Tulis", [("Meja", 40, 2_000_000)], with_ppn))
    hand_over_short(story, "2026-09-02", 35)
    payment = story.pay("2026-09-04")
    assert (payment.gross, payment.ppn) == (77_700_000, 7_700_000)


@pytest.mark.parametrize(("volumes", "value"), [((15, 10), 77_700_000), ((20, 5), 66_600_000)])
def test_a_short_row_is_told_from_its_namesake(desk, volumes, value):
    rows = [("Meja", 20, 2_220_000), ("Meja", 10, 4_440_000)]
    story = Story(desk, contract(f"Pengadaan Dua Macam Meja {volumes[0]}", rows))
    hand_over_short(story, "2026-09-02", *volumes)
    assert story.pay("2026-09-04").gross == value


def test_a_short_row_that_the_contract_lacks_asks_for_its_value(desk):
    story = Story(desk, contract("Pengadaan Meja Lipat", [("Meja", 40, 2_220_000)], **half_in_advance(88_800_000)))
    story.pay_advance("2026-07-09", 44_400_000)
    row = {
        "uraian": "Perabot",
        "volume_kontrak": "40 unit",
        "volume_diterima": "35 unit",
        "mutu": "Baik",
        "sesuai": "ya",
    }
    hand_over_short(story, "2026-09-02", hasil_periksa=[row])
    with pytest.raises(InputError, match="harganya tidak ada dalam kontrak"):
        story.issue(story.add("penyerahan-ke-pa", "2026-09-03"))
    with pytest.raises(InputError, match="ketik nilai prestasi yang diterima"):
        story.pay("2026-09-04")
    story.fill({"isian.ba-pembayaran[1].bruto": 77_700_000})
    payment = story.issue_payment("ba-pembayaran")
    assert (payment.advance, payment.total) == (44_400_000, 33_300_000)


def test_short_works_retain_five_percent_of_what_was_built(desk):
    story = Story(desk, contract("Pembangunan Pagar Gudang", [("Pagar", 100, 1_776_000)], kind="konstruksi"))
    assert "Rp142.080.000,00" in whole_text(story.issue(hand_over_short(story, "2026-09-02", 80)))
    payment = story.pay("2026-09-04")
    assert (payment.gross, payment.retention) == (142_080_000, 7_104_000)
    assert story.list_tasks()["Pembayaran retensi"] == 7_104_000


def order_from_catalogue(desk, name, changes):
    rows = [("Laptop", 3, 11_100_000), ("Printer", 2, 2_220_000)]
    catalogue = {"paket.metode": "e-purchasing", "paket.pagu": 60_000_000, "paket.hps": None}
    order = {"produk": [{"asal": "dalam negeri"}] * 2, "nomor_katalog": "K-1", "cara_pembelian": "negosiasi"}
    catalogue |= {"fakta.hasil_disetujui": None, "isian.surat-pesanan": order}
    return Story(desk, contract(name, rows, catalogue | changes))


def test_a_catalogue_order_without_an_agreed_total_adds_up_its_rows(desk):
    story = order_from_catalogue(desk, "Pengadaan Laptop", {"penyedia[1].penawaran": None})
    story.fill({"isian.kontrak.barang[1].kuantitas": 4})
    story.issue("surat-pesanan")
    story.hand_over("2026-07-30", 4, 2)
    assert story.pay("2026-08-03", cara_pembayaran="LS").gross == 48_840_000


def test_a_catalogue_order_that_differs_from_its_agreed_total_is_refused(desk):
    story = order_from_catalogue(desk, "Pengadaan Laptop dan Printer", {})
    story.fill({"isian.kontrak.barang[1].kuantitas": 2})
    with pytest.raises(InputError, match=r"Rp26\.640\.000"):
        story.issue("surat-pesanan")
    story.fill({"penyedia[1].penawaran.harga": 26_640_000})
    story.hand_over("2026-07-30", 2, 2)
    assert story.pay("2026-08-03", cara_pembayaran="LS").gross == 26_640_000


# ======== lateness


def test_a_contract_terminated_while_late_is_fined_to_that_day(desk):
    bonds = [bond("uang muka", 99_900_000), bond("pelaksanaan", 16_650_000)]
    terms = {"uang_muka_persen": 30, "termin": THIRDS, "jaminan": bonds}
    story = Story(desk, contract("Pembangunan Gudang Obat", 333_000_000, kind="konstruksi", **terms))
    story.pay_advance("2026-07-09", 99_900_000)
    story.progress("2026-08-03", 31)
    story.pay("2026-08-04")
    story.issue(story.give_chance("2026-09-03", "2026-10-23"))
    story.progress("2026-10-05", 55)
    story.terminate("2026-10-08", "2026-10-26")
    with pytest.raises(InputError, match="terlambat 53 hari yang belum didenda"):
        story.pay("2026-10-28")
    letter = story.fine("2026-10-27")
    assert "Rp15.900.000,00" in letter
    assert "diputus" in letter
    settlement = story.issue_payment("ba-pembayaran.2")
    assert (settlement.fine, settlement.net) == (15_900_000, 16_211_250 - 15_900_000)


def test_works_that_run_into_january_are_fined_until_they_are_offered(desk):
    days = {"start": "2026-10-05", "end": "2026-12-18"}
    story = Story(desk, contract("Rehabilitasi Ruang Rawat", 177_600_000, kind="konstruksi", **days))
    story.issue(story.give_chance("2026-12-18", "2027-02-05"))
    story.progress("2026-12-21", 80)
    assert story.pay("2026-12-22", PARTIAL).gross == 142_080_000
    assert "Rp142.080.000" in story.list_findings()[PARTIAL]
    story.hand_over("2027-01-20", 1, permohonan_tanggal="2027-01-18")
    story.fine("2027-01-21")
    last = story.pay("2027-01-25", NEXT_YEAR)
    assert (last.gross, last.fine) == (35_520_000, 31 * 160_000)
    assert "Beban Tahun Anggaran\n:\n2027" in last.text


def test_days_after_an_interim_fine_are_fined_once(desk):
    story = Story(desk, contract("Pengadaan Rak Obat", [("Rak", 50, 2_220_000)], start="2026-10-05", end="2026-12-03"))
    story.issue(story.give_chance("2026-12-03", "2027-01-22"))
    story.progress("2026-12-21", 60)
    story.fine("2026-12-21", diserahkan="2026-12-21")
    assert story.pay("2026-12-22", PARTIAL).fine == 1_800_000
    story.hand_over("2027-01-12", 50)
    with pytest.raises(InputError, match="terlambat 22 hari yang belum didenda"):
        story.pay("2027-01-14")
    assert "Rp2.200.000,00" in story.fine("2027-01-13")
    assert story.issue_payment("ba-pembayaran.2", NEXT_YEAR).fine == 2_200_000
    assert PARTIAL in story.list_findings()
    counted, _ = story.read_recap(2027)
    assert [one.denda for one in counted] == [2_200_000]


def test_rejected_goods_are_late_until_they_are_replaced(desk):
    story = Story(desk, contract("Pengadaan Kursi Roda", [("Kursi roda", 30, 3_330_000)]))
    rejected = {"volume_diterima": "0 unit", "mutu": "Tidak sesuai", "sesuai": "tidak", "cacat": "Salah tipe"}
    story.inspect("2026-09-03", hasil_periksa=[rejected], batas_perbaikan="2026-09-25")
    story.hand_over("2026-09-24", 30)
    story.fill({"fakta.hasil_sesuai": ["tidak", "ya"]})
    with pytest.raises(InputError, match="terlambat 21 hari"):
        story.pay("2026-09-28")
    story.fine("2026-09-25")
    payment = story.issue_payment("ba-pembayaran")
    assert (payment.gross, payment.fine) == (99_900_000, 21 * 90_000)


def test_a_late_handover_without_the_day_of_its_request_is_not_on_time(desk):
    story = Story(desk, contract("Pengadaan Tandu", [("Tandu", 20, 5_550_000)]))
    story.hand_over("2026-09-24", 20, permohonan_tanggal=None)
    assert "21 hari sesudah batasnya" in story.list_findings()["pembayaran-tanpa-denda"]
    story.add("ba-pembayaran", "2026-09-28")
    assert "tanggal pengajuannya kosong" in story.list_findings()["pembayaran-tanpa-denda"]
    story.fill({"isian.ba-pemeriksaan-hasil[1].permohonan_tanggal": "2026-09-23"})
    story.fine("2026-09-25")
    assert story.issue_payment("ba-pembayaran").fine == 2_000_000
    assert story.list_findings() == {}


# ======== the order of dates


def test_a_reduction_dated_before_two_payments_needs_a_reason(desk):
    case = contract("Rehabilitasi Pagar Puskesmas", [("Pagar", 100, 1_776_000)], kind="konstruksi", termin=THIRDS)
    story = Story(desk, case)
    story.progress("2026-07-27", 35)
    first = story.pay("2026-07-28")
    story.progress("2026-08-18", 72)
    second = story.pay("2026-08-19")
    addendum = story.change_volume("2026-07-20", "Pagar", 100, 80, 1_776_000)
    with pytest.raises(InputError, match=BACKDATED):
        story.issue(addendum)
    story.issue(addendum, REASON)
    story.hand_over("2026-09-02", 80)
    last = story.pay("2026-09-04")
    assert first.gross + second.gross + last.gross == 142_080_000


def test_an_extension_dated_before_an_issued_fine_needs_a_reason(desk):
    story = Story(desk, contract("Pengadaan Brankar", [("Brankar", 20, 5_550_000)]))
    story.hand_over("2026-09-23", 20)
    story.fine("2026-09-24")
    story.pay("2026-09-25")
    addendum = story.add("adendum-kontrak", "2026-09-01", sebab="perubahan jadwal", selesai_baru="2026-09-30")
    with pytest.raises(InputError, match=f"{BACKDATED}: .*perhitungan-denda"):
        story.issue(addendum)
    assert "30 September 2026" in whole_text(story.issue(addendum, REASON))
    counted, _ = story.read_recap()
    assert [one.denda for one in counted] == [2_000_000]


def pay_for_forty_cupboards(desk, name):
    story = Story(desk, contract(name, [("Lemari", 40, 2_220_000)], {"paket.pagu": 100_000_000}))
    story.issue(story.hand_over("2026-09-01", 40))
    story.pay("2026-09-04")
    return story


def test_a_backdated_increase_pays_for_nothing_that_never_came(desk):
    story = pay_for_forty_cupboards(desk, "Pengadaan Lemari Besi")
    addendum = story.change_volume("2026-07-20", "Lemari", 40, 44, 2_220_000)
    with pytest.raises(InputError, match=BACKDATED):
        story.issue(addendum)
    assert "Rp97.680.000,00" in whole_text(story.issue(addendum, REASON))
    assert "Pembayaran sisa kontrak" not in story.list_tasks()
    assert read_amounts(story.issue(story.add("ba-pembayaran", "2026-09-10"), "Untuk menutup kontrak")).gross == 0


def test_a_backdated_reduction_names_what_was_overpaid(desk):
    story = pay_for_forty_cupboards(desk, "Pengadaan Lemari Kaca")
    addendum = story.change_volume("2026-07-20", "Lemari", 40, 30, 2_220_000)
    with pytest.raises(InputError, match=BACKDATED):
        story.issue(addendum)
    story.issue(addendum, REASON)
    assert "Tagih kelebihannya" in story.list_findings()["pembayaran-sudah-ditutup"]
    assert story.pay("2026-09-10").owed == 22_200_000


def test_a_payment_cannot_precede_the_one_that_it_cites(desk):
    story = Story(desk, contract("Rehabilitasi Lantai Puskesmas", 177_600_000, kind="konstruksi", termin=THIRDS))
    story.progress("2026-07-27", 35)
    story.pay("2026-08-10")
    story.progress("2026-08-04", 72)
    with pytest.raises(InputError, match="sebelum pembayaran yang dirujuknya"):
        story.pay("2026-08-05")
    story.fill({"isian.ba-pembayaran[2].tanggal": "2026-08-11"})
    assert story.issue_payment("ba-pembayaran.2").gross == 71_040_000


def test_a_payment_cannot_cite_a_later_invoice(desk):
    story = Story(desk, contract("Pengadaan Lemari Buku", [("Lemari", 40, 2_220_000)]))
    story.hand_over("2026-09-01", 40)
    payment = story.add("ba-pembayaran", "2026-10-06", tagihan="22/AN/X/2026 tanggal 7 Oktober 2026")
    assert "tampaknya lebih baru" in story.list_findings()["surat-dirujuk-lebih-baru"]
    story.fill(
        {"isian.ba-pembayaran[1].tagihan": "22/AN/X/2026", "isian.ba-pembayaran[1].tagihan_tanggal": "2026-10-07"}
    )
    with pytest.raises(InputError, match="surat yang lebih baru, 7 Oktober 2026"):
        story.issue(payment)
    story.fill({"isian.ba-pembayaran[1].tanggal": "2026-10-08"})
    assert "22/AN/X/2026 tanggal 7 Oktober 2026" in story.issue_payment(payment).text
    assert story.list_findings() == {}


def test_next_years_budget_pays_no_receipt_in_december(desk):
    case = purchase("Belanja Alat Tulis Tahun Depan", 5_550_000, {"paket.tahun_anggaran": 2027}, day="2026-12-22")
    story = Story(desk, case)
    with pytest.raises(InputError, match="sebelum Tahun Anggaran 2027") as refusal:
        story.issue("nota-pesanan")
    assert len(refusal.value.problems) == 1
    for paper in ("nota-pesanan", "bast-pembelian"):
        story.issue(paper, "Dipesan lebih dahulu")
    with pytest.raises(InputError, match="tahun anggaran yang belum dimulai"):
        story.issue("kuitansi")
    assert story.read_recap() == ([], [])


def test_next_years_budget_pays_no_advance_in_december(desk):
    terms = {"uang_muka_persen": 50, "jaminan": [bond("uang muka", 55_500_000, "2026-12-21", "2027-03-31")]}
    terms |= {"start": "2026-12-21", "end": "2027-02-18"}
    story = Story(desk, contract("Pengadaan Seragam", 111_000_000, {"paket.tahun_anggaran": 2027}, **terms))
    with pytest.raises(InputError, match="tahun anggaran yang belum dimulai"):
        story.pay_advance("2026-12-23", 55_500_000)
    story.fill({"isian.ba-uang-muka[1].tanggal": "2027-01-04"})
    assert story.issue_payment("ba-uang-muka", "pekerjaan-sebelum-tahun-anggaran").ppn == 5_500_000


def test_a_receipt_after_the_last_review_of_the_tax_tables_says_so(desk):
    story = Story(desk, purchase("Belanja Kertas", 5_550_000, day="2027-01-05"))
    receipt = story.issue_purchase()
    assert (receipt.ppn, receipt.pph) == (550_000, 75_000)
    assert "5 Januari 2027" in story.list_findings()["tabel-pajak-belum-ditinjau"]


def test_retention_of_next_years_works_is_charged_to_the_year_after(desk):
    days = {"start": "2027-07-05", "end": "2027-09-02"}
    story = Story(desk, contract("Rehabilitasi Selasar", 177_600_000, kind="konstruksi", **days))
    story.hand_over("2027-09-01", 1)
    assert story.pay("2027-09-03").retention == 8_880_000
    story.record("bast-akhir", "2028-02-29")
    last = story.pay("2028-03-01")
    assert last.released == 8_880_000
    assert "Beban Tahun Anggaran\n:\n2028" in last.text
    assert "1 Maret 2028" in story.list_findings()["tabel-pajak-belum-ditinjau"]


# ======== the contract's terms


def test_a_suppliers_new_status_holds_for_later_payments(desk):
    status = {"penyedia[1].pkp": "tidak", "penyedia[1].status_pph": "surat keterangan UMKM"}
    terms = {"kind": "jasa-lainnya", "end": "2026-10-05", "cara_bayar": "bulanan"}
    story = Story(desk, contract("Jasa Pemeliharaan Lift", [("Pemeliharaan bulanan", 3, 20_000_000)], status, **terms))
    story.progress("2026-08-05", "33,33")
    first = story.pay("2026-08-06", "tarif-umkm-tidak-berlaku")
    story.progress("2026-09-07", "66,67")
    second = story.pay("2026-09-08", "pembayaran-salah-hitung", perlakuan_ppn="tarif umum", perlakuan_pph="tarif umum")
    story.hand_over("2026-10-05", 3)
    third = story.pay("2026-10-06")
    assert (first.ppn, first.pph) == (0, 99_990)
    assert (third.ppn, third.pph) == (1_981_784, 360_324)
    assert "Pengusaha Kena Pajak: tidak" not in second.text + third.text


def test_an_addendum_adds_ppn_to_prices_that_exclude_it(desk):
    with_ppn = {"penyedia[1].penawaran.harga": 166_500_000, "paket.pagu": 190_000_000, "paket.hps": 170_000_000}
    story = Story(desk, contract("Pembangunan Drainase", [("Saluran", 100, 1_500_000)], with_ppn, kind="konstruksi"))
    addendum = story.change_volume("2026-07-27", "Saluran", 100, 80, 1_500_000)
    assert "Rp133.200.000,00" in whole_text(story.issue(addendum))
    story.hand_over("2026-09-02", 80)
    assert "Rp133.200.000,00" in whole_text(story.issue(story.add("penyerahan-ke-pa", "2026-09-03")))
    assert story.pay("2026-09-04").gross == 133_200_000
    assert story.list_findings() == {}


def test_an_empty_or_self_contradictory_addendum_is_refused(desk):
    story = Story(desk, contract("Pengadaan Lemari Kayu", [("Lemari", 40, 2_220_000)]))
    addendum = story.add("adendum-kontrak", "2026-07-20", sebab="kondisi lapangan")
    with pytest.raises(InputError, match="tidak mengubah apa pun"):
        story.issue(addendum)
    value = {"hal": "Nilai kontrak", "semula": "Rp88.800.000", "menjadi": "Rp80.000.000"}
    story.fill({"isian.adendum-kontrak[1].perubahan": [value]})
    with pytest.raises(InputError, match="menyebut nilai kontrak tetap"):
        story.issue(addendum)
    deadline = {"hal": "Jangka waktu", "semula": "60 hari", "menjadi": "75 hari"}
    story.fill({"isian.adendum-kontrak[1].perubahan": [deadline]})
    with pytest.raises(InputError, match="menyebut tanggal selesai tetap"):
        story.issue(addendum)
    story.fill({"isian.adendum-kontrak[1].perubahan": None, "isian.adendum-kontrak[1].selesai_baru": "2026-09-18"})
    assert "18 September 2026" in whole_text(story.issue(addendum))


def test_a_last_instalment_after_maintenance_is_the_only_retention(desk):
    stages = [{"tahapan": "Serah terima pertama", "persen": 95}, {"tahapan": "Masa pemeliharaan selesai", "persen": 5}]
    terms = {"termin": stages, "termin_terakhir": "retensi sesudah masa pemeliharaan"}
    story = Story(desk, contract("Rehabilitasi Toilet Puskesmas", 111_000_000, kind="konstruksi", **terms))
    story.issue(story.hand_over("2026-09-02", 1))
    payment = story.pay("2026-09-04")
    assert (payment.retention, payment.total) == (0, 105_450_000)
    assert story.list_tasks()["Pembayaran termin retensi"] == 5_550_000


# ======== corrections


def test_a_corrected_price_reaches_the_receipt_and_the_recap(desk):
    story = Story(desk, purchase("Belanja Printer", [("Printer", 3, 3_330_000)]))
    story.issue_purchase()
    desk.fill(story.id, WHO, {"isian.nota-pesanan.rincian[1].harga_satuan": 2_220_000})
    desk.corrections.begin(story.id, WHO, "nota-pesanan", "Salah ketik harga")
    story.issue("nota-pesanan", CORRECTED)
    story.issue("bast-pembelian")
    assert read_amounts(story.issue("kuitansi", CORRECTED)).ppn == 660_000
    counted, _ = story.read_recap()
    assert [one.bruto for one in counted] == [6_660_000]


def test_a_program_may_still_correct_the_later_payment_too(desk):
    story = Story(desk, contract("Rehabilitasi Atap Puskesmas", 177_600_000, kind="konstruksi", termin=THIRDS))
    story.progress("2026-07-27", 35)
    story.pay("2026-07-28", bruto=35_280_000)
    story.progress("2026-08-18", 72)
    second = story.pay("2026-08-19")
    assert second.gross == 89_040_000
    desk.fill(story.id, WHO, {"isian.ba-pembayaran[1].bruto": 53_280_000})
    affected = [one.id for one in desk.corrections.list_affected(story.id, "ba-pembayaran")]
    assert "ba-pembayaran.2" not in affected
    desk.corrections.begin(story.id, WHO, "ba-pembayaran", "Salah ketik nilai", others=[])
    first = read_amounts(story.issue("ba-pembayaran", CORRECTED))
    story.hand_over("2026-09-02", 1)
    desk.corrections.begin(story.id, WHO, "ba-pembayaran.2", "Mengikuti pembayaran pertama")
    second = story.issue_payment("ba-pembayaran.2")
    last = story.pay("2026-09-04")
    assert [first.gross, second.gross, last.gross] == [53_280_000, 89_040_000, 35_280_000]


# ======== money that is still open


def test_a_paid_advance_stays_in_the_recap_of_a_cancelled_package(desk):
    story = Story(desk, contract("Pengadaan Tempat Tidur Pasien", 111_000_000, **half_in_advance(111_000_000)))
    story.pay_advance("2026-07-09", 55_500_000)
    desk.closing.cancel(story.id, WHO, "Anggaran dialihkan", paid=True)
    counted, left_out = story.read_recap()
    assert [(one.bruto, one.ppn + one.pph) for one in counted] == [(55_500_000, 6_250_000)]
    assert left_out == []


def test_a_debt_after_termination_is_a_task_until_it_is_paid_in(desk):
    case = contract("Rehabilitasi Dapur Gizi", 177_600_000, kind="konstruksi", **half_in_advance(177_600_000))
    story = Story(desk, case)
    story.pay_advance("2026-07-09", 88_800_000)
    story.progress("2026-08-03", 10)
    story.terminate("2026-08-05", "2026-08-20")
    assert story.list_tasks()["Perhitungan akhir dan penagihan utang penyedia"] == 71_040_000
    archived = desk.closing.archive(story.id, WHO, "Selesai")
    assert "utang penyedia" in " ".join(archived.warnings)
    desk.closing.reopen(story.id, WHO, "Utangnya belum ditagih")
    assert story.pay("2026-08-24").owed == 71_040_000
    assert story.list_tasks()["Menagih setoran penyedia"] == 71_040_000
    story.fill({"isian.kontrak.disetor": 70_000_000})
    assert story.list_tasks()["Menagih setoran penyedia"] == 1_040_000
    story.fill({"isian.kontrak.disetor": 71_040_000})
    assert not any(story.list_tasks().values())


def test_a_promised_advance_is_a_task_and_the_last_payment_asks_about_it(desk):
    story = Story(desk, contract("Pengadaan Meja Rapat", [("Meja", 40, 2_220_000)], **half_in_advance(88_800_000)))
    story.fill({"isian.spk": CLERICAL["spk"]})
    story.issue("spk")
    assert story.list_tasks()["Pembayaran uang muka"] == 44_400_000
    story.hand_over("2026-09-02", 40)
    payment = story.add("ba-pembayaran", "2026-09-04")
    assert "Rp44.400.000" in story.list_findings()["uang-muka-tanpa-naskah"]
    story.record("ba-uang-muka", "2026-07-09", rencana=[{"uraian": "Bahan", "jumlah": 44_400_000}])
    assert story.issue_payment(payment).advance == 44_400_000
    assert story.list_findings() == {}


# ======== lawful packages raise no alarm


def test_stationery_from_a_pkp_firm_has_no_finding(desk):
    story = Story(desk, purchase("Belanja Alat Tulis Kantor", 5_550_000))
    receipt = story.issue_purchase()
    assert (receipt.ppn, receipt.pph) == (550_000, 75_000)
    assert story.list_findings() == {}


def test_stationery_from_a_shop_that_is_not_pkp_has_only_the_tax_assumption(desk):
    shop = {"penyedia[1].nama": "Toko Rekaan", "penyedia[1].pkp": "tidak", "penyedia[1].npwp": "00.555.666.8-735.000"}
    story = Story(desk, purchase("Belanja Alat Tulis Bidang", 3_500_000, shop))
    receipt = story.issue_purchase()
    assert (receipt.ppn, receipt.pph) == (0, 52_500)
    assert list(story.list_findings()) == ["pajak-berdasarkan-asumsi"]


def test_meals_from_a_home_caterer_have_no_finding_once_answered(desk):
    cook = {"penyedia[1].nama": "Dapur Rekaan", "penyedia[1].pkp": "tidak", "penyedia[1].npwp": "00.555.666.9-735.000"}
    story = Story(desk, purchase("Belanja Makanan dan Minuman Rapat", 1_500_000, cook, account="5.1.02.01.01.0052"))
    with pytest.raises(InputError, match="apa yang dibeli"):
        story.issue_purchase()
    story.fill({"isian.belanja.jenis": "jasa boga", "penyedia[1].perorangan": "ya"})
    story.fill({"isian.kuitansi.pph_persen": "2,5", "isian.kuitansi.pajak_daerah": 0})
    receipt = story.issue_payment("kuitansi")
    assert (receipt.ppn, receipt.pph) == (0, 37_500)
    assert story.list_findings() == {}


def test_a_goods_contract_has_no_finding(desk):
    story = Story(desk, contract("Pengadaan Lemari Obat", [("Lemari", 40, 2_220_000)], {"isian.spk": CLERICAL["spk"]}))
    story.issue("spk")
    handover = story.hand_over("2026-09-01", 40)
    story.issue("ba-pemeriksaan-hasil")
    story.issue(handover)
    assert story.pay("2026-09-04").net == 78_800_000
    assert story.list_findings() == {}


def test_works_from_advance_to_retention_add_up_without_a_finding(desk):
    terms = {"termin": THIRDS, **half_in_advance(177_600_000)}
    story = Story(desk, contract("Rehabilitasi Ruang Bersalin", 177_600_000, kind="konstruksi", **terms))
    story.pay_advance("2026-07-09", 88_800_000)
    story.issue(story.progress("2026-07-27", 35))
    totals = [story.pay("2026-07-28").total]
    story.progress("2026-08-18", 72)
    totals.append(story.pay("2026-08-19").total)
    story.issue(story.hand_over("2026-09-02", 1))
    totals.append(story.pay("2026-09-04").total)
    story.issue(story.add("bast-akhir", "2027-03-02"))
    totals.append(story.pay("2027-03-03").total)
    assert totals == [23_976_000, 31_968_000, 23_976_000, 8_880_000]
    assert story.list_findings() == {}


# ======== random packages

PRICE = 2_220_000
DEADLINE = date(2026, 9, 3)


def live_randomly(desk, seed):
    """Return a package with a backdated addendum, its payments by name, what it earned, and its fine."""
    rng = random.Random(seed)
    terms = half_in_advance(88_800_000) if rng.random() < 0.5 else {}
    changes = {"paket.pagu": 100_000_000}
    story = Story(desk, contract(f"Pengadaan Lemari Acak {seed}", [("Lemari", 40, PRICE)], changes, **terms))
    payments = {}
    if terms:
        payments["ba-uang-muka.1"] = story.pay_advance("2026-07-09", 44_400_000)
    story.progress("2026-08-03", rng.randrange(10, 90))
    payments["ba-pembayaran.1"] = story.pay("2026-08-04", PARTIAL)
    ordered = rng.choice([30, 36, 44])
    before = story.read_recap()
    addendum = story.change_volume("2026-07-20", "Lemari", 40, ordered, PRICE)
    with pytest.raises(InputError, match=BACKDATED):
        story.issue(addendum)
    story.issue(addendum, REASON)
    assert story.read_recap() == before, seed
    late_days = rng.choice([0, 12, 40])
    if late_days and rng.random() < 0.5:
        interim = DEADLINE + timedelta(rng.randrange(1, late_days))
        story.fine(interim, diserahkan=interim)
    day = DEADLINE + timedelta(late_days)
    received = rng.choice([ordered, rng.randrange(20, ordered)])
    handover = story.issue(hand_over_short(story, day, received))
    assert f"{received} unit" in find_row(handover, "Lemari"), seed
    if late_days:
        story.fine(day)
    payments["ba-pembayaran.2"] = story.pay(day + timedelta(1))
    return story, payments, received * PRICE, late_days * ordered * 2_000


@sizes("seeds", range(4), draw(range(4, 80), 4))
def test_random_packages_add_up_and_the_recap_holds_what_was_paid(desk, seeds):
    for seed in seeds:
        story, payments, earned, fine = live_randomly(desk, seed)
        papers = payments.values()
        assert sum(one.net - one.owed + one.ppn + one.pph + one.fine + one.fine_paid_in for one in papers) == earned, (
            seed
        )
        assert sum(one.fine + one.fine_paid_in for one in papers) == fine, seed
        rng = random.Random(seed)
        answers = {name: rng.random() < 0.6 for name in payments}
        desk.closing.cancel(story.id, WHO, "Anggaran dialihkan", paid=answers)
        counted, left_out = story.read_recap()
        for is_counted, entries in ((True, counted), (False, left_out)):
            printed = []
            for name, one in payments.items():
                pays = answers[name] and one.total > 0  # a settlement of nothing never counts
                if pays is is_counted:
                    printed.append((one.total, one.ppn, one.pph, one.fine, one.net))
            assert [(one.bruto, one.ppn, one.pph, one.denda or 0, one.bersih) for one in entries] == printed, seed
