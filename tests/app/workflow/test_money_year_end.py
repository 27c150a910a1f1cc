"""Budget years, exact amounts and deliveries in parts. The expected amounts are model-labelled."""

from datetime import UTC, date, datetime

import docx
import pytest

from pbj_rules import Desk, InputError, Office
from pbj_rules.cli.init import write_office
from tests.app.offices import borrow_office
from tests.app.questions import CHANGED
from tests.app.workflow.money import WHO, Story, contract, purchase, read_amounts
from tests.documents.checks.packages import OFFICE, changed
from tests.documents.fields.payments import list_findings, read
from tests.documents.reading_word import whole_text

NOW = datetime(2027, 7, 1, 9, tzinfo=UTC)
MONTH = 15_540_000
EARLY, OLD_SOURCE = "pekerjaan-sebelum-tahun-anggaran", "sumber-dana-tahun-lalu"
EXCESS, MONTHS = "pembayaran-melebihi-kemajuan", "pembayaran-bulanan-tidak-cocok"
UNBILLED = "nilai-bulanan-belum-pasti"
OWN_BUDGET = {"sumber_dana_beban": "DAU", "kode_rekening_beban": "5.2.04.09", "kegiatan_beban": "Pelunasan Utang"}
FORMS = {
    "spk": {},
    "kontrak": {"paket.bentuk_kontrak": "surat-perjanjian"},
    "surat-pesanan": {"paket.metode": "e-purchasing", "isian.surat-pesanan": {}},
}


@pytest.fixture(scope="module")
def desk(tmp_path_factory):
    with borrow_office(tmp_path_factory) as office:
        yield Desk(lambda: office, lambda: NOW)


def read_text(prepared, paper):
    return whole_text(prepared.render(only=[paper])[0].content)


# ======== budget years


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize(("start", "level"), [("2026-12-11", "periksa"), ("2027-01-01", None)])
def test_a_contract_may_precede_its_budget_year_but_its_work_may_not(form, start, level):
    early = {"tanggal": "2026-12-11", "isian.kontrak.tanggal": "2026-12-11", "paket.tahun_anggaran": 2027}
    prepared = OFFICE.prepare(contract("Ambulans", 111_000_000, early | FORMS[form], start=start, end="2027-03-10"))
    assert list_findings(prepared).get(EARLY) == level
    assert "berlaku efektif" in read_text(prepared, form)
    assert "berlaku sejak ditandatangani" not in read_text(prepared, form)


def test_goods_of_december_that_are_charged_to_next_year_are_questioned():
    changes = {"paket.tahun_anggaran": 2027, "isian.kuitansi.tanggal": "2027-01-05"}
    findings = OFFICE.prepare(purchase("Kertas", 3_330_000, changes, day="2026-12-14")).findings
    places = {one.tempat[0] for one in findings if one.id == EARLY}
    assert places == {"isian.nota-pesanan.tanggal", "isian.bast-pembelian.tanggal"}


def test_swakelola_waits_for_its_budget_year():
    prepared = OFFICE.prepare(changed("swakelola-tipe-iv-lengkap", {"paket.tahun_anggaran": 2027}))
    assert list_findings(prepared)[EARLY] == "periksa"


def prepare_multi_year(changes):
    terms = {"kind": "konstruksi", "start": "2026-11-05", "end": "2028-03-20", "cara_bayar": "bulanan"}
    return OFFICE.prepare(contract("Gedung", 177_600_000, {"paket.tahun_jamak": True} | changes, **terms))


@pytest.mark.parametrize("form", FORMS)
def test_a_multi_year_contract_says_so(form):
    words = "kontrak tahun jamak untuk Tahun Anggaran 2026 sampai dengan 2028"
    assert f"{words}." in read_text(prepare_multi_year(FORMS[form]), form)
    approved = prepare_multi_year(FORMS[form] | {"isian.kontrak.persetujuan_tahun_jamak": "Nota Kesepakatan 7/2026"})
    assert f"{words}, berdasarkan Nota Kesepakatan 7/2026." in read_text(approved, form)


@pytest.mark.parametrize(("source", "lasts"), [("DAU", True), ("APBD TA 2026-2028", True), ("DAU 2026", False)])
def test_later_years_of_a_multi_year_contract_keep_a_source_that_lasts(source, lasts):
    payment = {"tanggal": "2027-03-02", "kemajuan": 30}
    prepared = prepare_multi_year({"paket.sumber_dana": source, "isian.ba-pembayaran": payment})
    assert (source in read_text(prepared, "ba-pembayaran")) is lasts
    assert [one for one in list_findings(prepared) if "tahun" in one] == ([] if lasts else [OLD_SOURCE])


def test_a_payments_budget_serves_the_rest_of_its_year():
    payments = [{"tanggal": "2027-03-02", "kemajuan": 30} | OWN_BUDGET]
    payments += [{"tanggal": "2027-09-02", "kemajuan": 60}, {"tanggal": "2028-02-02", "kemajuan": 90}]
    prepared = prepare_multi_year({"isian.ba-pembayaran": payments})
    assert read(prepared, " ".join(OWN_BUDGET), 1) == tuple(OWN_BUDGET.values())
    assert read(prepared, "sumber_dana_beban", 2) == ("APBD",)


def test_next_years_retention_names_its_own_budget(desk):
    terms = {"kind": "konstruksi", "start": "2026-10-05", "end": "2026-12-20"}
    story = Story(desk, contract("Talud", 177_600_000, {"paket.sumber_dana": "DAK Fisik Tahun Anggaran 2026"}, **terms))
    story.hand_over("2026-12-18", 1)
    assert "DAK Fisik" in story.pay("2026-12-21").text
    story.record("bast-akhir", "2027-06-21")
    paper = story.add("ba-pembayaran", "2027-06-22")
    assert OLD_SOURCE in story.list_findings()
    assert "DAK Fisik" not in whole_text(desk.download(story.id, paper))
    story.fill({f"isian.ba-pembayaran[2].{name}": value for name, value in OWN_BUDGET.items()})
    assert "DAU" in story.issue_payment(paper).text
    assert OLD_SOURCE not in story.list_findings()
    assert not desk.package(story.id).pending
    assert story.read_recap(2027)[0][0].kode_rekening == "5.2.04.09"
    assert story.read_recap(2026)[0][0].kode_rekening == desk.package(story.id).case.paket["kode_rekening"]


@pytest.mark.parametrize("paper", ["kuitansi", "ba-uang-muka", "ba-pembayaran", "pembayaran-swakelola"])
def test_every_payment_can_name_its_own_budget(paper):
    own = {f"isian.{paper}": OWN_BUDGET | {"tanggal": "2027-01-06", "tahun_beban": 2027}}
    if paper == "pembayaran-swakelola":
        case = changed("swakelola-tipe-i-lengkap", own)
    else:
        case = (purchase if paper == "kuitansi" else contract)("Meja", 33_300_000, own)
    text = read_text(OFFICE.prepare(case), paper)
    for words in (*OWN_BUDGET.values(), "Tahun Anggaran\n:\n2027"):
        assert words in text


@pytest.mark.parametrize(
    ("printed", "source", "warns"),
    [
        ("sumber_dana", "DAU", True),
        ("sumber_dana", "APBD", False),
        ("sumber_dana_beban or sumber_dana", "DAU", False),
        ("nama_paket", "DAU", False),
    ],
)
def test_an_own_template_may_not_silently_print_the_replaced_source(tmp_path, printed, source, warns):
    write_office(tmp_path / "kantor")
    template = docx.Document()
    template.add_paragraph("Dibebankan pada {{ " + printed + " }}")
    template.save(tmp_path / "kantor/naskah/ba-pembayaran.docx")
    payment = {"tanggal": "2027-01-06", "tahun_beban": 2027, "sumber_dana_beban": source}
    prepared = Office.open(tmp_path / "kantor").prepare(contract("Meja", 33_300_000, {"isian.ba-pembayaran": payment}))
    assert any("mencetak data paket" in one.pesan for one in prepared.findings) is warns
    assert warns or printed == "nama_paket" or source in read_text(prepared, "ba-pembayaran")


def test_a_receipt_does_not_speak_of_the_review_of_the_tax_tables():
    prepared = OFFICE.prepare(purchase("Toner", 7_215_000, day="2027-01-04"))
    assert "sampai tahun" not in read_text(prepared, "kuitansi")


# ======== exact amounts


def cleaning(name, changes=None):
    monthly = {"isian.kontrak.barang[1].satuan": "bulan", "isian.belanja.jenis": "jasa biasa"} | (changes or {})
    terms = {"kind": "jasa-lainnya", "start": "2026-01-01", "end": "2026-12-31", "cara_bayar": "bulanan"}
    return contract(name, [("Kebersihan", 12, MONTH)], monthly, **terms)


@pytest.mark.parametrize(
    "typed",
    [
        {},
        {"bulan_ke": 1},
        {"kemajuan": "8,33"},
        {"kemajuan": "8,3333333333"},
        {"bruto": MONTH},
        {"kemajuan": "8,33", "bruto": MONTH},
    ],
    ids=str,
)
def test_a_monthly_contract_pays_one_month(desk, typed):
    story = Story(desk, cleaning(f"Kebersihan {typed}", {"isian.jadwal": {}}))
    first = story.pay("2026-02-02", **typed)
    assert "bulan ke-1 dari 12 bulan" in first.text
    assert (first.gross, story.pay("2026-03-02", kemajuan="16,67").gross) == (MONTH, MONTH)
    assert not {EXCESS, MONTHS} & story.list_findings().keys()
    assert not desk.package(story.id).pending


def test_an_early_answer_about_the_result_does_not_pay_the_whole_year():
    payments = [{"tanggal": "2026-02-02"}, {"tanggal": "2026-03-02"}]
    changes = {"isian.jadwal": {}, "fakta.hasil_sesuai": "ya", "isian.ba-pembayaran": payments}
    prepared = OFFICE.prepare(cleaning("Kebersihan", changes))
    assert [read(prepared, "bruto", number) for number in (0, 1)] == [(MONTH,), (MONTH,)]


@pytest.mark.parametrize(("invoice", "level"), [("1/T", "periksa"), ("2/T", None)])
def test_one_invoice_does_not_pay_two_months_unasked(invoice, level):
    payments = [{"tanggal": "2026-02-02", "tagihan": "1/T"}, {"tanggal": "2026-03-02", "tagihan": invoice}]
    assert list_findings(OFFICE.prepare(cleaning("Kebersihan", {"isian.ba-pembayaran": payments}))).get(MONTHS) == level


@pytest.mark.lama
def test_twelve_months_are_paid_alike(desk):
    story = Story(desk, cleaning("Kebersihan Setahun", {"isian.jadwal": {}}))
    paid = [story.pay(date(2026, month, 2)).gross for month in range(2, 13)]
    story.hand_over("2026-12-31", hasil_periksa=[{"volume_diterima": "12 bulan", "mutu": "Baik", "sesuai": "ya"}])
    assert [*paid, story.pay("2026-12-31").gross] == [MONTH] * 12
    assert not desk.package(story.id).pending


def test_correcting_the_month_corrects_the_amount(desk):
    story = Story(desk, cleaning("Kebersihan Dikoreksi"))
    story.pay("2026-03-02")
    desk.corrections.begin(story.id, WHO, "ba-pembayaran", "Tagihannya dua bulan")
    story.fill({"isian.ba-pembayaran[1].bulan_ke": 2})
    assert story.issue_payment("ba-pembayaran", CHANGED).gross == 2 * MONTH


@pytest.mark.parametrize(("count", "unit"), [(1, "paket"), (60, "OB"), (60, "bulan")])
def test_other_units_are_spread_over_the_contracts_months(count, unit):
    item = {"uraian": "Kebersihan", "kuantitas": count, "satuan": unit, "harga_satuan": 12 * MONTH // count}
    case = cleaning("Kebersihan", {"isian.ba-pembayaran": {"tanggal": "2026-02-02"}})
    case["isian"]["kontrak"]["barang"] = [item]
    prepared = OFFICE.prepare(case)
    assert read(prepared, "bruto") == (MONTH,)
    assert "isian.ba-pembayaran.kemajuan" in prepared.render(only=["ba-pembayaran"])[0].usulan


@pytest.mark.parametrize(
    ("payments", "check"),
    [
        ([{"kemajuan": "8,33", "bruto": MONTH + 20_000}], EXCESS),
        ([{"bulan_ke": 3}], MONTHS),
        ([{"bruto": 5 * MONTH}], MONTHS),
        ([{"bulan_ke": 1, "kemajuan": "16,67"}], MONTHS),
        ([{"bruto": 15_000_000}, {}], UNBILLED),
    ],
)
def test_a_payment_that_does_not_fit_its_months_is_reported(payments, check):
    dated = [{"tanggal": "2026-03-02"} | one for one in payments]
    assert check in list_findings(OFFICE.prepare(cleaning("Kebersihan", {"isian.ba-pembayaran": dated})))


@pytest.mark.parametrize("typed", [{"bruto": 65_712_000}, {"persen": 37}], ids=str)
def test_part_of_an_instalment_is_paid_at_the_end_of_the_year(desk, typed):
    halves = [{"tahapan": "Separuh", "persen": 50}, {"tahapan": "Selesai", "persen": 50}]
    terms = {"kind": "konstruksi", "start": "2026-10-05", "end": "2026-12-30", "termin": halves}
    terms["termin_terakhir"] = "prestasi pekerjaan"
    story = Story(desk, contract(f"Drainase {typed}", 177_600_000, **terms))
    assert "tahapan: Separuh" in story.pay("2026-11-17", kemajuan=52).text
    part = story.pay("2026-12-22", kemajuan=87, **typed)
    assert part.gross == 65_712_000
    assert "tahapan" not in part.text
    assert "pembayaran-terakhir-sebelum-serah-terima" not in story.list_findings()
    assert story.pay("2026-12-28", kemajuan=95).gross == 14_208_000
    story.hand_over("2026-12-30", 1)
    assert story.pay("2026-12-30").gross == 8_880_000
    assert not desk.package(story.id).pending


@pytest.mark.parametrize(("kind", "level"), [("buku pelajaran atau kitab suci", "periksa"), ("barang biasa", None)])
def test_an_exempt_kind_adds_nothing_to_its_items(kind, level):
    changes = {"isian.belanja.jenis": kind, "isian.kontrak.barang[1].harga_satuan": 100_000}
    prepared = OFFICE.prepare(contract("Buku", [("Buku", 1000, 111_000)], changes))
    assert list_findings(prepared).get("nilai-kontrak-memuat-ppn-tak-terutang") == level
    assert "Ditambah selisih" not in read_text(prepared, "spk")


# ======== deliveries in parts


@pytest.mark.parametrize(("ordered", "day"), [("2026-11-17", "2026-11-17"), ("2026-11-10", "2026-11-24")])
def test_the_rest_of_an_order_gets_its_own_handover_and_receipt(desk, ordered, day):
    part = {"isian.bast-pembelian.rincian[1].volume": "9000 unit", "isian.kuitansi.jumlah_pembayaran": 9_990_000}
    story = Story(desk, purchase(f"Belanja Map {day}", [("Map", 10_000, 1_110)], part, day=ordered))
    story.issue_purchase()
    assert {"bast-pembelian.2", "kuitansi.2"} <= {one.id for one in desk.drafts.list_addable(story.id)}
    desk.drafts.add(story.id, WHO, "kuitansi.2")
    story.fill({"isian.kuitansi[2]": {"tanggal": day, "jumlah_pembayaran": 1_110_000}})
    with pytest.raises(InputError, match="serah terima sisanya"):
        story.issue("kuitansi.2")
    desk.fill(story.id, WHO, {"isian.bast-pembelian[2]": {"tanggal": day}, "isian.kuitansi[2].jumlah_pembayaran": None})
    handover = desk.issue(story.id, WHO, "bast-pembelian.2")
    rest = story.issue_payment("kuitansi.2")
    assert handover.nomor in rest.text
    assert (rest.ppn, rest.pph) == (110_000, 15_000)  # the whole order is no small purchase
    assert [one.bruto for one in story.read_recap()[0]] == [9_990_000, 1_110_000]
    assert not story.list_findings()
    assert not desk.package(story.id).pending
    story.fill({"isian.kuitansi[3]": {"tanggal": day, "jumlah_pembayaran": 1_110_000}})
    with pytest.raises(InputError, match="melebihi nilai pesanan"):
        story.issue("kuitansi.3")


def test_an_order_is_work_until_its_rest_is_received_and_paid(desk):
    part = {"isian.bast-pembelian.rincian[1].volume": "4000 unit", "isian.kuitansi.jumlah_pembayaran": 4_440_000}
    story = Story(desk, purchase("Belanja Amplop", [("Amplop", 5_000, 1_110)], part, day="2026-11-18"))
    story.issue_purchase()
    assert story.list_tasks() == {"Serah terima sisa pesanan": 1_110_000}
    story.fill({"isian.bast-pembelian[2]": {"tanggal": "2026-11-25"}})
    story.issue("bast-pembelian.2")
    assert story.list_tasks() == {"Pembayaran sisa pesanan": 1_110_000}
    story.fill({"isian.kuitansi[2]": {"tanggal": "2026-11-25"}})
    story.issue("kuitansi.2")
    assert not story.list_tasks()


def test_a_discount_leaves_no_work(desk):
    discount = {"isian.kuitansi.jumlah_pembayaran": 5_500_000}
    story = Story(desk, purchase("Belanja Pena", [("Pena", 5_000, 1_110)], discount, day="2026-11-19"))
    story.issue("nota-pesanan")
    story.issue("bast-pembelian")
    story.issue_payment("kuitansi", "kuitansi-bukan-nilai-pesanan")
    assert not story.list_tasks()


def test_each_receipt_cites_the_handovers_that_it_pays():
    handovers = []
    for number, item in enumerate(["Meja", "Lemari", "Kursi"], 1):
        rows = [{"uraian": item, "volume": "2 unit"}]
        handovers.append({"nomor": f"ST-{number}", "tanggal": date(2026, 11, 16 + number), "rincian": rows})
    receipts = [{"tanggal": "2026-11-18", "jumlah_pembayaran": 8_880_000}, {"tanggal": "2026-11-19"}]
    items = [("Meja", 2, 1_110_000), ("Kursi", 2, 555_000), ("Lemari", 2, 3_330_000)]
    prepared = OFFICE.prepare(purchase("Mebel", items, {"isian.bast-pembelian": handovers, "isian.kuitansi": receipts}))
    first, second = (read_amounts(one.content) for one in prepared.render(only=["kuitansi"]))
    assert "Nomor ST-1\nSerah Terima\n:\nBerita Acara Nomor ST-2\n" in first.text
    assert "Terima\n:\nBerita Acara Nomor ST-3\nTahun" in second.text
    assert second.ppn == 110_000
    assert not list_findings(prepared)


def test_a_third_handover_may_wait_for_its_receipt():
    days = ["2026-11-17", "2026-11-18", "2026-11-19"]
    handovers = [{"tanggal": day, "rincian": [{"uraian": "Meja", "volume": "1 unit"}]} for day in days]
    receipts = [{"tanggal": day, "jumlah_pembayaran": 1_110_000} for day in days[:2]]
    parts = {"isian.bast-pembelian": handovers, "isian.kuitansi": receipts}
    assert "salah" not in list_findings(OFFICE.prepare(purchase("Mebel", [("Meja", 3, 1_110_000)], parts))).values()
