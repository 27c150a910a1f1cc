"""Published examples and everyday package names end right, or with a finding that names the cause.

The examples come from regulations' elucidations, tax exercises, blogs and news. Prices quoted before PPN have it
added, and undated ones are entered as purchases of 2026. The expected amounts are model-labelled.
"""

from datetime import date, timedelta

import pytest

from pbj_rules import InputError, with_values
from pbj_rules.documents.papers.printed_values import index_place
from tests.app.workflow.money import BUILDING_RENT, CLERICAL, ORDINARY_KINDS, bond, contract, purchase, read_amounts
from tests.documents.checks.packages import OFFICE
from tests.documents.reading_word import whole_text
from tests.journeys.guesses.reading import UNCHOSEN, list_warned_places

KIND = "isian.belanja.jenis"
UNSURE = "jenis-belanja-belum-dipastikan"
RENT = "sewa tanah atau gedung"
SEEDS = "bibit, benih, atau pakan"
EXEMPT_SERVICE = "jasa asuransi, kesehatan, atau pendidikan"
CHARTER = "jasa carter kapal atau pesawat"
SERVICE = "5.1.02.02.01.0047"


def write(paper, day, **values):
    """Return a paper of a case file, by its place."""
    return {f"isian.{paper}": CLERICAL.get(paper, {}) | {"nomor": f"1/{paper}", "tanggal": day} | values}


def receipt(name, rows, changes=None, kind="jasa-lainnya", account=SERVICE):
    numbers = {f"isian.{paper}.nomor": f"1/{paper}" for paper in ("nota-pesanan", "bast-pembelian", "kuitansi")}
    return purchase(name, rows, numbers | (changes or {}), kind=kind, account=account)


def sign(name, value, changes, kind="konstruksi", **terms):
    """Return a contract by the method, and with the bond, that its value requires."""
    if value > 200_000_000:
        changes = {"paket.metode": "tender"} | changes
        terms["jaminan"] = [bond("pelaksanaan", value // 20 + 1, terms.get("start", "2026-07-06"), "2027-06-30")]
    return contract(name, value, changes, kind=kind, **terms)


def finish(name, value, changes=None, kind="jasa-lainnya", done="2026-09-03", **terms):
    """Return a contract that is handed over and paid on one day."""
    papers = {"fakta.hasil_sesuai": "ya"}
    papers |= write("ba-pemeriksaan-hasil", done, permohonan_tanggal=done)
    papers |= write("bast-pertama" if kind == "konstruksi" else "bast", done)
    papers |= write("ba-pembayaran", done)
    return sign(name, value, papers | (changes or {}), kind, **terms)


def rent(name, value):
    return finish(name, value, {"paket.kode_rekening": BUILDING_RENT, KIND: None})


def issue(case, paper, answers=None):
    prepared = OFFICE.prepare(with_values(case, answers or {}))
    return prepared.render(only=[paper], final=True)[0].content


def name_payment(case):
    return "kuitansi" if "kuitansi" in case["isian"] else "ba-pembayaran"


def pay(case, answers=None):
    return read_amounts(issue(case, name_payment(case), answers))


def is_kind_asked(case, answers=None):
    """Return whether the payment warns that nobody chose the kind of purchase."""
    (paper,) = OFFICE.prepare(with_values(case, answers or {})).render(only=[name_payment(case)])
    return index_place(KIND) in list_warned_places(paper, UNCHOSEN)


def read_finding(case, check, answers=None):
    """Return what a check says, or an empty text."""
    findings = OFFICE.prepare(with_values(case, answers or {})).findings
    return " ".join(one.pesan for one in findings if one.id == check)


CATERER = {"penyedia[1].nama": "PT Rekaan Boga"}
COOK = {"penyedia[1].nama": "Nama Rekaan", "penyedia[1].pkp": "tidak"}
TICKETS = [("Tiket dan hotel, diganti sebesar biayanya", 1, 48_000_000), ("Imbalan jasa agen", 1, 2_000_000)]

# The case, its kind, further answers, and then its PPN and PPh.
SPECIAL = {
    "office-rent": (rent("Sewa Ruang Kantor dan Service Charge", 238_650_000), RENT, {}, 23_650_000, 21_500_000),
    "tower": (rent("Sewa Menara Telekomunikasi", 388_500_000), RENT, {}, 38_500_000, 35_000_000),
    "rooms": (rent("Sewa Ruangan Gedung", 359_640_000), RENT, {}, 35_640_000, 32_400_000),
    "ship": (
        finish("Pengangkutan Barang dengan Kapal Laut", 444_000_000, {KIND: None}),
        CHARTER,
        {"isian.ba-pembayaran.pph_persen": "1,2"},
        44_000_000,
        4_800_000,
    ),
    "aircraft": (
        finish("Sewa Pesawat Carter", 1_110_000_000, {KIND: None}),
        CHARTER,
        {"isian.ba-pembayaran.pph_persen": "1,8"},
        110_000_000,
        18_000_000,
    ),
    "sugar": (
        receipt("Belanja Gula Pasir", 4_440_000, kind="barang", account="5.1.02.01.01.0012"),
        "gula konsumsi",
        {},
        0,
        66_600,
    ),
    "freight-forwarding": (
        finish("Jasa Pengurusan Transportasi (Freight Forwarding) termasuk Ongkos Angkut", 505_500_000, {KIND: None}),
        "jasa pengiriman",
        {"isian.kontrak.ppn": 5_500_000},
        5_500_000,
        10_000_000,
    ),
    "caterer": (receipt("Jasa Katering", 15_000_000, CATERER), "jasa boga", {}, 0, 300_000),
    "caterer-without-npwp": (
        receipt("Jasa Katering", 15_000_000, CATERER | {"penyedia[1].npwp": None, "penyedia[1].pkp": "tidak"}),
        "jasa boga",
        {"penyedia[1].status_pph": "tanpa NPWP"},
        0,
        600_000,
    ),
    "individual-caterer": (
        receipt("Jasa Katering", 5_000_000, COOK),
        "jasa boga",
        {"penyedia[1].perorangan": "ya", "isian.kuitansi.pph_persen": "2,5"},
        0,
        125_000,
    ),
    "haulage": (
        receipt("Jasa Ekspedisi", 11_100_000),
        "jasa pengiriman",
        {"isian.kuitansi.ppn_faktur": 1_100_000},
        1_100_000,
        200_000,
    ),
    "tour-package": (
        finish("Paket Perjalanan Wisata dari Biro Perjalanan", 50_550_000, {KIND: None}),
        "jasa biro perjalanan",
        {"isian.kontrak.ppn": 550_000, "isian.belanja.imbalan_jasa": 50_000_000},
        550_000,
        1_000_000,
    ),
    "reimbursed-tickets": (
        receipt("Jasa Agen Perjalanan", TICKETS, {"penyedia[1].pkp": "tidak"}),
        "jasa biro perjalanan",
        {"isian.belanja.imbalan_jasa": 2_000_000},
        0,
        40_000,
    ),
}


@pytest.mark.parametrize(("case", "kind", "answers", "ppn", "pph"), SPECIAL.values(), ids=SPECIAL)
def test_a_special_kind_is_asked_and_then_taxed_as_published(case, kind, answers, ppn, pph):
    assert f"mungkin {kind}," in read_finding(case, UNSURE) or is_kind_asked(case)
    payment = pay(case, {KIND: kind} | answers)
    assert (payment.ppn, payment.pph) == (ppn, pph)


@pytest.mark.parametrize("name", ["office-rent", "rooms", "caterer", "caterer-without-npwp", "individual-caterer"])
def test_a_kind_that_holds_back_the_payment_is_named(name):
    case, kind, *_ = SPECIAL[name]
    assert f"mungkin {kind}," in read_finding(case, UNSURE)


@pytest.mark.parametrize(
    ("name", "answers", "question"),
    [
        ("ship", {}, "PPh Pasal 15"),
        ("haulage", {}, "PPN menurut faktur"),
        ("individual-caterer", {"penyedia[1].perorangan": "ya"}, "PPh Pasal 21"),
    ],
)
def test_a_tax_that_no_table_gives_is_asked(name, answers, question):
    case, kind, *_ = SPECIAL[name]
    chosen = {KIND: kind} | answers
    assert question in read_finding(case, "pajak-belum-dapat-dihitung", chosen)
    with pytest.raises(InputError, match="belum lengkap"):
        pay(case, chosen)


def test_a_contract_for_freight_asks_for_its_ppn():
    case, kind, *_ = SPECIAL["freight-forwarding"]
    with pytest.raises(InputError, match="PPN dalam nilai kontrak"):
        pay(case, {KIND: kind})


def test_a_hotel_asks_for_the_regional_tax():
    case = receipt("Penginapan Hotel Dua Malam", 4_425_975)
    assert "mungkin hotel," in read_finding(case, UNSURE)
    assert "pajak daerah" in read_finding(case, "pajak-belum-dapat-dihitung", {KIND: "hotel"})
    payment = pay(case, {KIND: "hotel", "isian.kuitansi.pajak_daerah": 402_361})
    assert payment.ppn == 0
    assert "Rp402.361,00" in payment.text


def test_too_much_typed_ppn_needs_a_reason():
    case = receipt("Jasa Perawatan Genset", 22_200_000, {KIND: "jasa biasa"})
    with pytest.raises(InputError, match="alasan pajak berbeda dari tabel"):
        pay(case, {"isian.kuitansi.ppn": 2_500_000})
    assert pay(case).ppn == 2_200_000


def test_forwarding_without_freight_is_an_ordinary_service():
    case = finish("Jasa Penyimpanan dan Pengurusan Dokumen", 244_200_000, {KIND: None})
    assert read_finding(case, UNSURE) == ""
    assert pay(case, {KIND: "jasa biasa"}).ppn == 24_200_000


def test_a_consultancy_is_asked_whether_it_concerns_construction():
    case = finish("Jasa Konsultansi Perencanaan", 100_000_000, kind="konsultansi")
    with pytest.raises(InputError, match="jasa konsultansi konstruksi"):
        pay(case)
    payment = pay(case, {"paket.konsultansi_konstruksi": "tidak", KIND: "jasa biasa"})
    assert (payment.ppn, payment.pph) == (9_909_910, 1_801_802)


def test_the_ppn_of_an_invoice_is_compared_and_can_be_taken():
    case = receipt("Jasa Antar Dokumen", 10_110_000, {KIND: "jasa biasa", "isian.kuitansi.ppn_faktur": 110_000})
    assert "Rp110.000, sedangkan naskah menghitung Rp1.001.892" in read_finding(case, "ppn-berbeda-dari-faktur")
    by_invoice = {"isian.kuitansi.perlakuan_ppn": "menurut faktur"}
    assert read_finding(case, "ppn-berbeda-dari-faktur", by_invoice) == ""
    payment = pay(case, by_invoice)
    assert (payment.ppn, payment.pph) == (110_000, 200_000)


@pytest.mark.parametrize(("kind", "asks"), [("makanan dari restoran atau warung", False), ("barang biasa", True)])
def test_snacks_and_water_are_one_kind_if_a_restaurant_sells_them(kind, asks):
    case = receipt("Kudapan rapat", [("Kudapan", 75, 20_000), ("Air mineral", 25, 45_000)], {KIND: kind})
    assert bool(read_finding(case, "belanja-berlainan-jenis")) is asks


def test_rows_of_different_kinds_ask_for_separate_receipts():
    name = "Belanja Kegiatan Sosialisasi Stunting"
    stationery = ("Map dan alat tulis peserta", 100, 33_300)
    meals = ("Nasi kotak katering", 100, 45_000)
    hall = ("Sewa aula", 1, 2_220_000)
    assert "Pisahkan" in read_finding(
        receipt(name, [stationery, meals, hall], kind="barang"), "belanja-berlainan-jenis"
    )
    payments = [pay(receipt(name, [stationery], {KIND: "barang biasa"}, kind="barang"))]
    for row, kind in ((meals, "jasa boga"), (hall, RENT)):
        case = receipt(name, [row])
        assert is_kind_asked(case)
        payments.append(pay(case, {KIND: kind}))
    assert [one.ppn for one in payments[:2]] == [330_000, 0]
    assert sum(one.pph for one in payments) == 335_000


# ======== fines, retention and instalments


def test_a_fine_is_counted_on_the_value_before_ppn():
    days = {"start": "2020-07-06", "end": "2020-09-03", "done": "2020-09-04"}
    case = finish("Pengadaan Mebel", 132_000_000, write("perhitungan-denda", "2020-09-04"), "barang", **days)
    assert "Rp120.000.000,00" in whole_text(issue(case, "perhitungan-denda"))
    assert pay(case).fine == 120_000


def test_only_the_days_used_of_a_chance_to_finish_are_fined():
    papers = write("adendum-kontrak", "2026-09-03", sebab="pemberian kesempatan", selesai_baru="2026-10-23")
    papers |= write("perhitungan-denda", "2026-10-05") | write("ba-pembayaran", "2026-10-05")
    assert pay(finish("Pengadaan Mebel", 111_000_000, papers, "barang", "2026-10-03")).fine == 3_000_000


def test_a_contract_that_fines_the_late_part_asks_for_its_value():
    letter = write("perhitungan-denda", "2026-09-14")
    terms = {"denda": "1/1000 per hari dari nilai bagian kontrak", "denda_dari": "nilai bagian yang terlambat"}
    case = finish("Pembangunan Tiga Gudang", 166_500_000, letter, "konstruksi", "2026-09-14", **terms)
    assert "Ketik nilai bagian yang terlambat" in read_finding(case, "denda-salah-hitung")
    one_of_three = {"isian.perhitungan-denda.nilai_bagian": 50_000_000}
    assert read_finding(case, "denda-salah-hitung", one_of_three) == ""
    assert pay(case, one_of_three).fine == 550_000


def test_finished_works_retain_five_percent():
    payment = pay(finish("Renovasi Gedung", 500_000_000, kind="konstruksi"))
    assert (payment.total, payment.retention) == (475_000_000, 25_000_000)


@pytest.mark.parametrize(
    ("value", "percents", "last_stage", "gross", "retention"),
    [
        (1_000_000_000, [20, 30, 30, 20], "Selesai", 200_000_000, 10_000_000),
        (111_000_000, [25, 25, 25, 20, 5], "Masa pemeliharaan selesai", 27_750_000, 0),
    ],
)
def test_a_first_instalment_holds_retention_unless_the_last_one_does(value, percents, last_stage, gross, retention):
    stages = [{"tahapan": f"Tahap {number}", "persen": one} for number, one in enumerate(percents, 1)]
    stages[-1]["tahapan"] = last_stage
    papers = write("ba-pemeriksaan-termin", "2026-08-03", pekerjaan=[{"kini": percents[0]}])
    papers |= write("ba-pembayaran", "2026-08-04")
    last = "prestasi pekerjaan" if retention else "retensi sesudah masa pemeliharaan"
    payment = pay(sign("Pembangunan Gedung", value, papers, termin=stages, termin_terakhir=last))
    assert (payment.gross, payment.retention) == (gross, retention)


def test_a_handover_in_the_next_year_is_not_paid_without_its_fine():
    days = {"start": "2021-07-28", "end": "2021-12-21", "done": "2022-03-10"}
    case = finish("Pembangunan Laboratorium Kesehatan", 5_640_899_000, kind="konstruksi", **days)
    with pytest.raises(InputError, match="terlambat 79 hari"):
        pay(case)
    answers = write("perhitungan-denda", "2022-03-10") | {"isian.ba-pembayaran.tahun_beban": 2022}
    assert pay(case, answers).fine == 405_119_110  # 79 days of 5,128,090,000


def test_an_abandoned_road_is_fined_until_the_termination():
    papers = write("adendum-kontrak", "2024-09-03", sebab="pemberian kesempatan", selesai_baru="2024-10-23")
    papers |= write("ba-pemeriksaan-termin", "2024-10-14", pekerjaan=[{"kini": 43}])
    notice = {"nomor": "1/P", "tanggal": "2024-10-16", "sebab": "tidak mampu menyelesaikan", "uraian": "Berhenti"}
    papers["isian.pemutusan-kontrak"] = [notice, {"nomor": "2/P", "tanggal": "2024-10-31"}]
    papers |= write("ba-pembayaran", "2024-11-04")
    case = sign("Pembangunan Jalan Lingkungan", 1_344_270_529, papers, start="2024-07-08", end="2024-09-03")
    with pytest.raises(InputError, match="terlambat 58 hari"):
        pay(case)
    assert pay(case, write("perhitungan-denda", "2024-11-01")).fine == 70_241_163  # 58 days of 1,211,054,531


def test_sixty_monthly_payments_add_up_to_the_contract():
    payments = []
    for month in range(1, 61):
        day = date(2026, 1, 5) + timedelta(30 * month)
        payments.append({"nomor": f"{month}/BAP", "tanggal": day, "tagihan": "1/T", "kemajuan": round(month / 0.6)})
    changes = {"paket.tahun_jamak": "ya", "isian.ba-pembayaran": payments}
    terms = {"start": "2026-01-05", "end": "2030-12-31", "cara_bayar": "bulanan"}
    prepared = OFFICE.prepare(contract("Jasa Pemeliharaan Lift", 199_800_000, changes, kind="jasa-lainnya", **terms))
    printed = [read_amounts(one.content) for one in prepared.render(only=["ba-pembayaran"])]
    assert len(printed) == 60
    assert sum(one.gross for one in printed) == 199_800_000
    assert sum(one.ppn for one in printed) == 19_800_000


# ======== package names, on a receipt of Rp11.100.000 from a PKP firm


@pytest.mark.parametrize(
    ("name", "package_kind", "account", "kind", "ppn", "pph"),
    [
        ("Sewa Mess Pegawai", "jasa-lainnya", BUILDING_RENT, RENT, 1_100_000, 1_000_000),
        ("Sewa Asrama Mahasiswa", "jasa-lainnya", BUILDING_RENT, RENT, 1_100_000, 1_000_000),
        ("Sewa Kios Pasar", "jasa-lainnya", BUILDING_RENT, RENT, 1_100_000, 1_000_000),
        ("Sewa GOR", "jasa-lainnya", BUILDING_RENT, RENT, 1_100_000, 1_000_000),
        ("Sewa Auditorium", "jasa-lainnya", BUILDING_RENT, RENT, 1_100_000, 1_000_000),
        ("Sewa Sekretariat Panitia", "jasa-lainnya", BUILDING_RENT, RENT, 1_100_000, 1_000_000),
        ("Pengadaan Bibit Kelapa Sawit", "barang", "5.1.02.01.01.0008", SEEDS, 0, 166_500),
        ("Pengadaan Benih Padi", "barang", "5.1.02.01.01.0008", SEEDS, 0, 166_500),
        ("Pengadaan Pakan Ikan", "barang", "5.1.02.01.01.0039", SEEDS, 0, 166_500),
        ("Pengadaan Benih Ikan Nila", "barang", "5.1.02.01.01.0039", SEEDS, 0, 166_500),
        ("Pengadaan Ternak Sapi", "barang", "5.1.02.01.01.0039", "barang lain yang bebas PPN", 0, 166_500),
        ("Premi Asuransi Kendaraan Dinas", "jasa-lainnya", "5.1.02.02.02.0008", EXEMPT_SERVICE, 0, 222_000),
        ("Jasa Pemeriksaan Kesehatan Pegawai", "jasa-lainnya", "5.1.02.02.01.0076", EXEMPT_SERVICE, 0, 222_000),
    ],
)
def test_a_name_that_hides_its_kind_is_asked_and_then_taxed_by_it(name, package_kind, account, kind, ppn, pph):
    case = receipt(name, 11_100_000, kind=package_kind, account=account)
    assert is_kind_asked(case)
    assert not is_kind_asked(case, {KIND: kind})
    payment = pay(case, {KIND: kind})
    assert (payment.ppn, payment.pph) == (ppn, pph)


def test_a_courier_is_paid_the_ppn_of_its_invoice():
    case = receipt("Jasa Pengiriman Paket", 11_100_000, account="5.1.02.02.01.0064")
    assert is_kind_asked(case)
    assert pay(case, {KIND: "jasa pengiriman", "isian.kuitansi.ppn_faktur": 120_772}).ppn == 120_772


def test_repairing_a_roof_may_be_construction():
    case = receipt("Pengecatan dan Perbaikan Atap Gedung Kantor", 11_100_000, account="5.1.02.03.03.0001")
    assert is_kind_asked(case)
    builder = {"penyedia[1].skala": "kecil", "penyedia[1].sertifikat_konstruksi": "ya"}
    assert pay(case, {KIND: "pekerjaan konstruksi"} | builder).pph == 175_000


@pytest.mark.parametrize(
    ("name", "package_kind", "account", "pph"),
    [
        ("Belanja Cetak Spanduk", "barang", "5.1.02.01.01.0026", 150_000),
        ("Pengadaan Laptop", "barang", "5.2.02.10.01.0002", 150_000),
        ("Belanja Obat-obatan", "barang", "5.1.02.01.01.0037", 150_000),
        ("Pengadaan Pakaian Dinas", "barang", "5.1.02.01.01.0063", 150_000),
        ("Sewa Tenda dan Kursi", "jasa-lainnya", "5.1.02.02.04.0117", 200_000),
        ("Servis Pendingin Ruangan", "jasa-lainnya", "5.1.02.03.02.0121", 200_000),
    ],
)
def test_an_ordinary_name_raises_no_finding(name, package_kind, account, pph):
    case = receipt(name, 11_100_000, kind=package_kind, account=account)
    assert read_finding(case, UNSURE) == ""
    (draft,) = OFFICE.prepare(case).render(only=["kuitansi"])
    for payment in (read_amounts(draft.content), pay(case, {KIND: ORDINARY_KINDS[package_kind]})):
        assert (payment.ppn, payment.pph) == (1_100_000, pph)


@pytest.mark.parametrize(
    ("name", "package_kind", "account", "kind", "pph"),
    [
        ("Pengadaan Solar Cell", "barang", "5.2.02.05.02.0006", "barang biasa", 150_000),
        ("Belanja Cetak Buku Profil Kesehatan", "barang", "5.1.02.01.01.0026", "barang biasa", 150_000),
        ("Belanja Susu Formula Balita", "barang", "5.1.02.01.01.0039", "barang biasa", 150_000),
        ("Pengadaan Piring Makan", "barang", "5.1.02.01.01.0030", "barang biasa", 150_000),
        ("Sewa Sound System Ruang Rapat", "jasa-lainnya", "5.1.02.02.04.0132", "sewa kendaraan atau alat", 200_000),
    ],
)
def test_a_misleading_word_yields_to_the_chosen_kind(name, package_kind, account, kind, pph):
    case = receipt(name, 11_100_000, {KIND: kind}, package_kind, account)
    assert read_finding(case, UNSURE) == ""
    payment = pay(case)
    assert (payment.ppn, payment.pph) == (1_100_000, pph)
