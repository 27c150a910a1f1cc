"""An amount that the rows determine is proposed. One that they refute, or cannot support, is asked for."""

import pytest

from pbj_rules import InputError, with_values
from tests.app.workflow.events.cases import AWARD, MONTH, monthly, tender, two_deliveries
from tests.app.workflow.events.routes import StoredPackage, plain_in_trials
from tests.app.workflow.money import CLERICAL, contract, purchase, read_amounts
from tests.documents.reading_word import whole_text
from tests.journeys.awaited_answers.routes import Page
from tests.support.office_fixtures import example_as_office  # noqa: F401

UNEVEN, UNKNOWN_PPN, SHORT = "nilai-bulanan-belum-pasti", "ppn-adendum-belum-pasti", "pesanan-kurang-sebesar-ppn"
OVERHAUL = [(12, "bulan", MONTH), (1, "kali", 26_640_000)]
HALF = [(9.5, "bulan", MONTH)]
MID_MARCH = {"isian.kontrak.mulai": "2026-03-16", "isian.kontrak.masa_hari": 291}
TANK = {"uraian": "Bak penampung", "satuan": "unit", "harga_satuan": 7_500_000}
CONCRETE = {"uraian": "Beton", "satuan": "m3", "harga_satuan": 760_000, "semula": 500, "menjadi": 650}


def list_checks(office, case):
    return [finding.id for finding in office.check(case)]


def read_draft(office, case, paper):
    return whole_text(office.render(case, only=[paper])[-1].content)


def list_gross(office, case):
    return [read_amounts(paper.content).gross for paper in office.render(case, only=["ba-pembayaran"])]


def billed(rows, months, changes=None):
    """Return a monthly contract that is billed on the 2nd of these months. ``rows``: quantity, unit and price."""
    items = []
    for number, (count, unit, price) in enumerate(rows):
        item = {"kuantitas": count, "satuan": unit, "harga_satuan": price}
        items.append(item | {"uraian": f"Jasa {number}", "spesifikasi": "KAK"})
    values = {
        "paket.pagu": 150_000_000,
        "paket.hps": 150_000_000,
        "penyedia[1].penawaran.harga": int(sum(count * price for count, _, price in rows)),
        "isian.kontrak.barang": items,
        "isian.ba-pembayaran": [{"tanggal": f"2026-{month:02}-02", "tagihan": f"{month}/T"} for month in months],
    }
    return with_values(monthly(0, values), changes or {})


@pytest.mark.parametrize(
    ("rows", "months", "changes", "amounts"),
    [
        (OVERHAUL, [2, 3], {}, [MONTH, MONTH]),
        (OVERHAUL, [4], {"isian.ba-pembayaran[1].bulan_ke": 3}, [3 * MONTH]),
        (OVERHAUL, [2, 3], {"isian.ba-pembayaran[1].bruto": 34_965_000}, [34_965_000, MONTH]),
        (
            [(12, "bulan", 7_500_000), (1, "kali", 24_000_000)],
            [2],
            {"penyedia[1].penawaran.harga": 126_540_000},
            [MONTH],
        ),
        (HALF, [4, 5], MID_MARCH, [4_162_500, MONTH]),
        ([(2.5, "bulan", MONTH)], [2, 3, 4], {"isian.kontrak.masa_hari": 75}, [MONTH, MONTH, 4_162_500]),
        ([(10, "bulan", MONTH)], [4], MID_MARCH, [MONTH]),
        ([(4, "kali", 3 * MONTH)], [2], {}, [MONTH]),
    ],
    ids=["overhaul", "quarter", "overhaul paid", "before PPN", "half first", "half last", "short period", "no months"],
)
def test_uneven_months_warn_until_the_amount_is_typed(office, rows, months, changes, amounts):
    case = billed(rows, months, changes)
    assert list_gross(office, case) == amounts
    assert UNEVEN in list_checks(office, case)
    assert {finding.tingkat for finding in office.check(case)} == {"periksa"}
    typed = {f"isian.ba-pembayaran[{number}].bruto": amount for number, amount in enumerate(amounts, 1)}
    assert {UNEVEN, "pembayaran-bulanan-tidak-cocok"}.isdisjoint(list_checks(office, with_values(case, typed)))


def test_the_month_of_the_overhaul_may_be_named(office):
    typed = {"isian.ba-pembayaran[1].bulan_ke": 1, "isian.ba-pembayaran[1].bruto": 34_965_000}
    assert list_checks(office, billed(OVERHAUL, [2], typed)) == []


@pytest.mark.parametrize(
    "rows", [[(12, "bulan", MONTH)], [(1, "paket", 12 * MONTH)], [(24, "OB", 4_000_000), (12, "bulan", 325_000)]]
)
def test_equal_months_draw_no_warning(office, rows):
    case = billed(rows, [2])
    assert (list_gross(office, case), list_checks(office, case)) == ([MONTH], [])


@plain_in_trials
def test_a_program_must_type_an_uneven_month(begin):
    package = begin(billed(OVERHAUL, [2]))
    with pytest.raises(InputError, match="hanya usulan"):
        package.issue("spk", "ba-pembayaran")
    package.fill({"isian.ba-pembayaran[1].bruto": MONTH})
    package.issue("spk", "ba-pembayaran")
    package.pay("2026-03-03", bruto=MONTH)
    assert (package.list_gross(), package.pending) == ([MONTH, MONTH], [])


def test_the_page_asks_for_an_uneven_month(desk):
    package, page = StoredPackage.begin(desk, billed(OVERHAUL, [2])), Page(desk)
    package.issue("spk")
    assert not page.issue("ba-pembayaran")
    assert "Ketik nilai prestasi" in page.read("/naskah/ba-pembayaran")
    assert page.issue("ba-pembayaran", **{"isian.ba-pembayaran[1].bruto": "8.325.000"})
    assert UNEVEN not in package.findings


def amended(items, row):
    """Return works of Rp832.500.000, PPN included, with an addendum to one row."""
    addendum = CLERICAL["adendum-kontrak"] | {"tanggal": "2026-10-26", "sebab": "kondisi lapangan", "volume": [row]}
    values = {
        "paket.jenis": "konstruksi",
        "isian.keputusan-reviu-hasil.butir_reviu[4]": None,
        "isian.kontrak.jenis": "harga satuan",
        "isian.kontrak.pemeliharaan_hari": 180,
        "isian.kontrak.barang": items,
        "isian.adendum-kontrak": addendum,
    }
    return tender(values)


@pytest.mark.parametrize(
    ("items", "price", "found"),
    [
        ([TANK | {"kuantitas": 100}], 7_500_000, []),
        (None, 7_500_000, []),
        ([{"harga_satuan": 7_500_000}], 7_500_000, ["jumlah-uang-tidak-wajar"]),  # the HPS has Rp400 juta in that row
        (None, 8_325_000, []),
    ],
)
def test_an_addendum_to_the_whole_contract_shows_whether_prices_include_ppn(office, items, price, found):
    case = amended(items, TANK | {"harga_satuan": price, "semula": 100, "menjadi": 105})
    assert "menjadi Rp874.125.000,00" in read_draft(office, case, "adendum-kontrak")
    assert list_checks(office, case) == found


@pytest.mark.parametrize("items", [None, [{"harga_satuan": 760_000}]], ids=["no list", "only prices"])
def test_an_addendum_without_a_price_list_warns_until_its_value_is_typed(office, items):
    case = amended(items, CONCRETE)
    (finding,) = (finding for finding in office.check(case) if finding.id == UNKNOWN_PPN)
    assert "Rp946.500.000" in finding.pesan
    assert "Rp959.040.000" in finding.pesan
    for value, adds_ppn in ((946_500_000, False), (959_040_000, True)):
        typed = with_values(case, {"isian.adendum-kontrak.nilai_baru": value})
        assert {UNKNOWN_PPN, "adendum-belum-selaras"}.isdisjoint(list_checks(office, typed))
        assert ("Rp126.540.000" in read_draft(office, typed, "adendum-kontrak")) == adds_ppn
    assert UNKNOWN_PPN not in list_checks(office, with_values(case, {"isian.kontrak.ppn": 0}))


@pytest.mark.parametrize("is_person", [True, False], ids=["page", "program"])
def test_every_caller_must_settle_the_ppn_of_an_addendum(desk, is_person):
    package, page = StoredPackage.begin(desk, amended(None, CONCRETE | {"menjadi": 510})), Page(desk)
    package.issue(*AWARD, "sppbj", "kontrak", "spmk")
    if is_person:
        assert "Ketik nilai kontrak" in page.read_doubts("adendum-kontrak")
        assert not page.issue("adendum-kontrak")
        assert page.issue("adendum-kontrak", **{"isian.adendum-kontrak.nilai_baru": "840.100.000"})
    else:
        with pytest.raises(InputError, match=r"Rp840\.936\.000"):
            package.issue("adendum-kontrak")
        package.fill({"isian.adendum-kontrak.nilai_baru": 840_100_000})
        assert "Rp840.100.000" in package.issue_text("adendum-kontrak")


@plain_in_trials
def test_a_first_receipt_pays_what_was_delivered(begin):
    first_only = {"isian.bast-pembelian[2]": None, "isian.kuitansi": [{"tanggal": "2026-11-10"}]}
    package = begin(with_values(two_deliveries(), first_only))
    package.issue("nota-pesanan", "bast-pembelian", "kuitansi")
    package.issue(package.add("bast-pembelian", "2026-11-17"), package.add("kuitansi", "2026-11-20"))
    assert "Rp2.220.000,00" in package.read("kuitansi")
    assert "Rp4.440.000,00" in package.read("kuitansi.2")
    assert (package.findings, package.pending) == ({}, [])


def test_a_delivered_item_of_another_name_is_not_silently_left_unpaid(office):
    delivered = [{"uraian": "Toner", "volume": "2 unit"}, {"uraian": "HVS", "volume": "5 unit"}]
    case = purchase(
        "ATK", [("Toner", 2, 1_110_000), ("Kertas", 5, 55_500)], {"isian.bast-pembelian.rincian": delivered}
    )
    assert "Rp2.497.500,00" in read_draft(office, case, "kuitansi")


@pytest.mark.parametrize(("price", "warns"), [(10_200_000, True), (11_322_000, False), (10_900_000, False)])
def test_an_order_at_the_estimates_prices_lacks_ppn(desk, price, warns):
    case = {
        "kasus": "Laptop",
        "sop": "proses-utama",
        "regulasi": "berlaku",
        "tanggal": "2026-11-02",
        "paket": {"nama": "Laptop", "jenis": "barang", "pagu": 180_000_000, "metode": "e-purchasing"},
        "fakta": {"anggaran_tersedia": True, "katalog_disepakati": True, "katalog_elektronik": "tersedia"},
        "isian": {"jadwal": {}},
    }
    package = StoredPackage.begin(desk, case)
    typed = {
        "penyedia[1].nama": "PT Uji",
        "isian.hps.rincian": [{"uraian": "Laptop", "volume": "15 unit", "harga_satuan": 10_200_000}],
        "isian.kontrak.barang": [{"uraian": "Laptop", "kuantitas": 15, "satuan": "unit", "harga_satuan": price}],
    }
    package.fill(typed)
    assert ("Rp16.830.000" in package.findings.get(SHORT, "")) == warns


@pytest.mark.parametrize("is_taxable", [True, False])
def test_a_purchase_at_the_estimates_prices_lacks_ppn(office, is_taxable):
    estimate = [{"uraian": "Laptop", "volume": "2 unit", "harga_satuan": 10_200_000}]
    values = {"paket.pagu": 25_000_000, "isian.hps.rincian": estimate, "penyedia[1].pkp": is_taxable}
    assert (SHORT in list_checks(office, purchase("Laptop", [("Laptop", 2, 10_200_000)], values))) == is_taxable


def unpriced(changes=None):
    values = {f"penyedia[{number}].penawaran.harga": None for number in (1, 2, 3)}
    return tender(values | {"penyedia[1].penawaran.peringkat": 1} | (changes or {}))


def appointed(changes):
    return contract("Meja", 300_000_000, {"paket.metode": "penunjukan-langsung"} | changes)


@pytest.mark.parametrize(
    ("build", "changes", "is_required"),
    [
        (unpriced, {}, True),
        (unpriced, {"isian.kontrak.nilai": 832_500_000}, True),
        (unpriced, {"isian.kontrak.nilai": 200_000_000}, False),
        (appointed, {"paket.hps": None}, True),
        (appointed, {"penyedia[1].penawaran.harga": None, "isian.kontrak.nilai": 300_000_000}, True),
    ],
)
def test_a_bond_without_an_amount_keeps_its_clause(office, build, changes, is_required):
    letter, agreement = office.render(build(changes), only=["sppbj", "kontrak"])
    for paper in (letter, agreement):
        assert ("sebesar 5% dari nilai kontrak (atau 5% dari nilai HPS" in whole_text(paper.content)) == is_required
        assert not [place for place in paper.kosong if "jaminan" in place]


def test_the_bonds_percentage_adds_no_blank(office):
    (letter,) = office.render(appointed({"paket.hps": None, "isian.kontrak.masa_hari": None}), only=["sppbj"])
    assert "masa berlaku sampai dengan serah terima" in whole_text(letter.content)
    assert not [place for place in letter.kosong if place.endswith("_hari")]
