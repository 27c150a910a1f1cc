"""The purchase form asks what a payment rests on: its invoice, what arrived, the tax status and the year."""

import pytest

from tests.app.packages_in_work import WHO, read_words
from tests.app.stage_forms.stages import Screen as Stage
from tests.app.web.places import KIND
from tests.app.web.workflow.purchases import FIRST, PAPERS, Screen, list_issued, row
from tests.support.desk_fixtures import desk_in_january  # noqa: F401

NPWP, PKP, STATUS = "penyedia[1].npwp", "penyedia[1].pkp", "penyedia[1].status_pph"
DATES = ("tanggal", "isian.bast-pembelian.tanggal", "isian.kuitansi.tanggal")
CHAIRS, CABINETS = "isian.bast-pembelian.rincian[1].volume", "isian.bast-pembelian.rincian[2].volume"
INVOICE = "isian.kuitansi.bukti_pembelian"
YEAR_CHARGED = "isian.kuitansi.tahun_beban"
FURNITURE = row("Kursi", "10 unit", "1.250.000") | row("Lemari", "2 unit", "3.400.000", 2)
PRICES = {"isian.hps.rincian[1].harga_satuan": "1.150.000", "isian.hps.rincian[2].harga_satuan": "3.100.000"}
ESTIMATE = PRICES | {"isian.hps.sumber_data[1].uraian": "Harga dua toko", "paket.kode_rup": "71000009"}
TAX_BOXES = (PKP, STATUS, "penyedia[1].perorangan", "isian.kuitansi.pph_persen", "isian.kuitansi.pajak_daerah")


def fill(client, day, values):
    usual = FIRST | {"tempelan": "", "paket.sumber_dana": "APBD"} | dict.fromkeys(DATES, day)
    return Screen(client).fill(usual | values)


def fill_ink(client, day, price, values=()):
    return fill(client, day, row("Tinta", "1 dus", price) | dict(values))


def fill_furniture(client, values=()):
    return fill(client, "22/12/2026", FURNITURE | dict(values)).fill(ESTIMATE)


def list_reasons(screen):
    return screen.tree.xpath("//*[@id='temuan']//input/@name")


def list_required(screen):
    return screen.tree.xpath("//main//*[@class='kurang']/@name")


def read_last_payment(desk):
    payments = desk.recap.read(2026).pembayaran + desk.recap.read(2027).pembayaran
    return payments[-1]


def test_a_second_purchase_on_one_invoice_needs_one_reason(client, desk):
    invoice = {"isian.kuitansi.bukti_pembelian": "F-19 tanggal 3 Desember 2026"}
    fill_ink(client, "3/12/2026", "4440000", invoice).issue()
    first = read_last_payment(desk)

    screen = fill_ink(client, "3/12/2026", "4440000", invoice).send("terbit")

    assert (screen.answer.status_code, len(desk.packages())) == (422, 1)
    assert screen.text.count("sudah pernah dibayar") == 1
    assert first.nomor in screen.text
    (reason,) = list_reasons(screen)
    screen.issue({reason: "Dibayar dua tahap"})
    assert desk.recap.read(2026).jumlah.bruto == 8_880_000


@pytest.mark.parametrize("year", [2025, 2027, 2016])
def test_a_mistyped_year_in_the_invoices_box_is_one_question(client, desk, year):
    fill_ink(client, "3/12/2026", "4440000", {INVOICE: "F-19 tanggal 3 Desember 2026"}).issue()

    screen = fill_ink(client, "4/12/2026", "4440000", {INVOICE: f"F-19 tanggal 3 Desember {year}"}).send("terbit")

    assert (screen.answer.status_code, len(desk.packages())) == (422, 1)
    assert ("sudah pernah dibayar" if year == 2016 else "Apakah maksudnya 3 Desember 2026?") in screen.text
    (reason,) = list_reasons(screen)
    screen.issue({reason: "Notanya memang begitu"})


@pytest.mark.parametrize("cited", ["F-19 tanggal 28 Desember 2026", "No. 01/12/2026", "INV-2026-12-03", "F-19"])
def test_decembers_invoice_is_not_doubted_in_january(client, cited):
    screen = fill_ink(client, "4/1/2027", "4440000", {INVOICE: cited})
    assert list_reasons(screen) == []


# ======== the tax status


@pytest.mark.parametrize(("answer", "pph"), [("tarif umum", 112_500), ("surat keterangan bebas", 0)])
def test_last_years_exemption_is_asked_again_once(client, desk, answer, pph):
    fill_ink(client, "9/12/2026", "5550000", {STATUS: "surat keterangan bebas"}).issue()

    screen = fill_ink(client, "4/1/2027", "8325000").send("terbit")

    assert (screen.answer.status_code, list_required(screen)) == (422, [STATUS])
    assert "Pada 2026: surat keterangan bebas" in screen.text
    screen.fill({STATUS: answer}).issue()
    assert read_last_payment(desk).pph == pph
    assert list_required(fill_ink(client, "4/1/2027", "3330000")) == []


def test_an_exemption_is_remembered_within_its_year(client, desk):
    fill_ink(client, "9/12/2026", "5550000", {STATUS: "surat keterangan bebas"}).issue()
    fill_ink(client, "15/12/2026", "8325000").issue()
    assert read_last_payment(desk).pph == 0


def test_a_shop_that_gives_its_nik_is_no_longer_without_one(client, desk):
    fill_ink(client, "8/12/2026", "3100000", {NPWP: "", PKP: "tidak", STATUS: "tanpa NPWP"}).issue()
    assert read_last_payment(desk).pph == 93_000
    fill_ink(client, "15/12/2026", "3200000", {NPWP: "0000000000000009", PKP: "tidak"}).issue()
    assert read_last_payment(desk).pph == 48_000


def test_a_status_that_contradicts_the_number_is_asked_about(client, desk):
    screen = fill_ink(client, "8/12/2026", "3100000", {PKP: "tidak", STATUS: "tanpa NPWP"}).send("terbit")
    assert (screen.answer.status_code, desk.packages()) == (422, ())
    assert "padahal NPWP atau NIK-nya tertulis" in screen.text


def test_the_contradiction_is_said_once(client):
    screen = fill_ink(client, "8/12/2026", "3100000", {PKP: "tidak", STATUS: "tanpa NPWP"})
    assert screen.text.count("padahal NPWP atau NIK-nya tertulis") == 1


def test_both_forms_of_an_npwp_are_one_shop(client, desk):
    for number in ("00.222.333.4-735.000", "0002223334735000"):
        fill_ink(client, "8/12/2026", "3100000", {NPWP: number}).send("konsep")

    screen = Screen(client).fill({"penyedia[1].nama": "Toko Contoh"})

    assert "Ada beberapa toko" not in screen.text
    assert screen.read_fallback(NPWP)[0] == "Diingat"
    for text in ("Toko Contoh", "00.222.333.4-735.000", "002223334735000", "0002223334735000"):
        assert len(desk.parties.search("penyedia", text)) == 1, text


@pytest.mark.parametrize(
    ("values", "shown"),
    [
        ({}, {PKP, STATUS}),
        ({"paket.jenis": "jasa-lainnya", KIND: "jasa biasa"}, {PKP, STATUS, "penyedia[1].perorangan"}),
        (
            {"paket.jenis": "jasa-lainnya", KIND: "jasa boga", PKP: ""},
            {STATUS, "penyedia[1].perorangan", "isian.kuitansi.pajak_daerah"},
        ),
    ],
    ids=["goods", "service", "catering"],
)
def test_tax_boxes_show_only_where_they_matter(client, values, shown):
    tree = fill_ink(client, "8/12/2026", "3000000", values).tree
    assert {place for place in TAX_BOXES if tree.get_element_by_id(f"{place}-isian").get("hidden") is None} == shown


# ======== December's bill


def test_decembers_bill_asks_one_question_and_has_the_year_charged(client):
    screen = fill_ink(client, "28/12/2026", "4200000", {"isian.kuitansi.tanggal": "4/1/2027"})
    assert len(list_reasons(screen)) == 1
    assert YEAR_CHARGED in screen.fields


def test_a_day_off_is_said_once_for_all_papers(client):
    screen = fill_ink(client, "25/12/2026", "4200000")
    assert screen.text.count("Jumat, 25 Desember 2026") == 1
    assert list_reasons(screen) == []


def test_a_drafts_day_off_is_said_once_on_every_page(client):
    fill_ink(client, "25/12/2026", "4200000").send("konsep")
    for path in ("", "/tahap", "/tahap?periksa=1", "/naskah/kuitansi"):
        assert client.get(f"/paket/1{path}").text.count("Jumat, 25 Desember 2026, hari libur") == 1, path


@pytest.mark.parametrize("day", ["22 Desember 2026", "25 Desember 2026"])
def test_an_untyped_order_is_proposed_no_later_than_the_handover(client, desk, day):
    screen = fill_ink(client, day, "4200000", {"tanggal": ""})
    assert list_reasons(screen) == []
    assert day in read_words(desk, screen.issue(), "nota-pesanan")


def test_an_untyped_order_does_not_follow_a_payment_of_the_wrong_year(client):
    screen = fill_ink(client, "21/12/2026", "4200000", {"tanggal": "", "isian.kuitansi.tanggal": "21/12/2025"})
    assert "Tanggal dibayar mendahului tanggal pesanan" in screen.text


def test_a_payment_before_the_handover_is_said_once(client, desk):
    screen = fill_ink(client, "21/12/2026", "4200000", {"isian.bast-pembelian.tanggal": "23/12/2026"})
    assert screen.text.count("mendahului") == 1
    (reason,) = list_reasons(screen)
    screen.issue({reason: "Dibayar di muka"})
    assert read_last_payment(desk).bruto == 4_200_000


@pytest.mark.parametrize(
    "dates",
    [
        {"isian.bast-pembelian.tanggal": "21/12/2027"},
        {"isian.kuitansi.tanggal": "21/12/2027"},
        {"tanggal": "21/12/2025", "isian.bast-pembelian.tanggal": "18/12/2026"},
        dict.fromkeys(("tanggal", "isian.bast-pembelian.tanggal"), "21/12/2027")
        | {"isian.kuitansi.tanggal": "22/12/2027"},
    ],
)
def test_a_wrong_year_is_one_question(client, desk, dates):
    screen = fill_ink(client, "21/12/2026", "4200000", dates)
    messages = screen.tree.xpath("//*[@id='temuan']/div[not(contains(., 'tabel pajak'))]")
    assert len(messages) == 1, [(message.get("id"), message.text_content()) for message in messages]
    (reason,) = list_reasons(screen)
    package = screen.issue({reason: "Tanggalnya memang begitu"})
    assert "Tanggalnya memang begitu" in repr(desk.history(package))


def test_a_handover_before_the_order_is_refused_and_asks_nothing_else(client, desk):
    screen = fill_ink(client, "21/12/2026", "4200000", {"isian.bast-pembelian.tanggal": "18/12/2026"})
    assert screen.tree.get_element_by_id("hasil").text_content().count("mendahului") == 1
    assert list_required(screen) == []
    assert (screen.send("terbit").answer.status_code, desk.packages()) == (422, ())


@pytest.mark.parametrize(("volume", "price"), [("-3 rim", "5.550"), ("3 rim", "-5.550")])
def test_a_negative_total_is_said_once_at_its_item(client, volume, price):
    screen = fill(client, "21/12/2026", row("Kertas", volume, price))
    assert screen.tree.get_element_by_id("hasil").text_content().count("kurang dari nol") == 1
    assert "di luar batas" not in screen.text


def test_a_negative_row_of_the_order_needs_no_reason(client):
    screen = fill(client, "21/12/2026", row("Kertas", "10 rim", "55.500") | row("Potongan", "-1 paket", "36.000", 2))
    assert list_reasons(screen) == []


def test_the_receipt_prints_the_year_charged(client, desk):
    screen = fill_ink(client, "28/12/2026", "4200000", {"isian.kuitansi.tanggal": "4/1/2027"})
    screen.fill({YEAR_CHARGED: "2027"})
    number = screen.issue()
    assert "Beban Tahun Anggaran : 2027" in " ".join(read_words(desk, number, "kuitansi").split())


# ======== what arrived


def test_only_what_arrived_is_paid(client, desk):
    screen = fill_furniture(client, {"diterima": "tidak"}).fill({CHAIRS: "7"})
    assert list_required(screen) == [CABINETS]
    screen.fill({CABINETS: "2 unit"})
    assert "datang 7" in screen.text

    number = screen.issue(dict.fromkeys(list_reasons(screen), "Sisanya menyusul"))

    assert list_issued(desk, number) == ["hps", *PAPERS]
    assert "7 unit" in read_words(desk, number, "bast-pembelian")
    assert read_last_payment(desk).bruto == 15_550_000


def test_an_item_that_did_not_arrive_is_not_paid(client, desk):
    screen = fill_furniture(client, {"diterima": "tidak"}).fill({CHAIRS: "10", CABINETS: "0"})
    screen.issue(dict.fromkeys(list_reasons(screen), "Sisanya menyusul"))
    assert read_last_payment(desk).bruto == 12_500_000


def test_quantities_are_dropped_when_all_arrived_after_all(client, desk):
    screen = fill_furniture(client, {"diterima": "tidak"}).fill({CHAIRS: "7", CABINETS: "1"})
    screen.fill({"diterima": "ya"}).issue()
    assert read_last_payment(desk).bruto == 19_300_000


@pytest.mark.parametrize("text", ["banyak", "-3"])
def test_an_impossible_quantity_is_not_paid_unasked(client, desk, text):
    screen = fill_furniture(client, {"diterima": "tidak"}).fill({CHAIRS: text, CABINETS: "2"}).send("terbit")
    assert (screen.answer.status_code, desk.packages()) == (422, ())
    assert "Belum dapat diperiksa" not in screen.text


@pytest.mark.parametrize("text", ["- 3", "\u20133"])
def test_a_dash_that_may_be_a_minus_is_asked_about(client, text):
    screen = fill_furniture(client, {"diterima": "tidak"}).fill({CHAIRS: text, CABINETS: "2"})
    assert screen.text.count("dibaca 3, tetapi mungkin maksudnya minus") == 1


def test_a_draft_with_an_open_question_keeps_what_arrived_and_the_estimate(client, desk):
    screen = fill_furniture(client, {"diterima": "tidak"}).fill({CHAIRS: "7", CABINETS: "2"})
    screen.fill({"fakta.katalog_elektronik": ""}).send("konsep")

    entries = desk.package(1).stored.file["isian"]
    assert entries["bast-pembelian"]["lengkap"] is False
    assert entries["bast-pembelian"]["rincian"] == [{"volume": "7"}, {"volume": "2"}]
    assert [item["harga_satuan"] for item in entries["hps"]["rincian"]] == [1_150_000, 3_100_000]
    assert desk.package(1).typed.paket["hps"] == desk.package(1).typed.paket["pagu"] == 19_647_000
    assert entries["hps"]["sumber_data"] == [{"uraian": "Harga dua toko"}]


def test_a_draft_keeps_what_arrived_while_the_question_is_open_again(client, desk):
    screen = fill_furniture(client, {"diterima": "tidak"}).fill({CHAIRS: "7", CABINETS: "2"})
    screen.fill({"diterima": ""}).send("konsep")
    assert desk.package(1).stored.file["isian"]["bast-pembelian"]["rincian"] == [{"volume": "7"}, {"volume": "2"}]


def test_pasted_namesakes_keep_their_own_quantities(client):
    lines = ["Kursi\t10 unit\t50.000", "Kursi\t4 unit\t300.000", "Meja\t3 unit\t90.000"]
    screen = fill(client, "22/12/2026", {"tempelan": "\n".join(lines), "diterima": "tidak"})
    screen.fill({CHAIRS: "9", CABINETS: "2", "isian.bast-pembelian.rincian[3].volume": "1"})

    fields = screen.fill({"tempelan": f"{lines[1]}\nMeja\t5 unit\t90.000"}).fields

    assert (fields[CHAIRS], fields[CABINETS]) == ("2", "1")


def test_a_stand_in_of_another_unit_does_not_cost_the_form(client):
    screen = fill_furniture(client, {"paket.perangkat_daerah": ""})
    answer = client.post("/belanja", data=screen.fields | {"pejabat.bendahara[2].nama": "Nama Pengganti"})
    assert 'value="Lemari"' in answer.text


def test_an_item_keeps_its_quantity_and_price_when_an_earlier_one_is_removed(client):
    screen = fill_furniture(client, {"diterima": "tidak"} | row("Lemari", "5 unit", "3.400.000", 2))
    screen.fill({CHAIRS: "7", CABINETS: "2"})

    fields = screen.fill(row("", "", "")).fields

    assert (fields[CHAIRS], fields["isian.hps.rincian[1].harga_satuan"]) == ("2", "3.100.000")
    assert CABINETS not in fields


def test_an_item_keeps_its_quantity_when_others_are_pasted_before_it(client):
    screen = fill_furniture(client, {"diterima": "tidak"}).fill({CHAIRS: "7", CABINETS: "2"})
    arrivals = [f"isian.bast-pembelian.rincian[{position}].volume" for position in (1, 2, 3, 4)]

    screen.fill({"tempelan": "Meja\t3 unit\t900.000"})
    assert [screen.fields[place] for place in arrivals[:3]] == ["", "7", "2"]

    screen.fill({arrivals[0]: "1"}).fill({"tempelan": "Rak\t4 unit\t500.000\nMeja\t3 unit\t900.000"})
    assert [screen.fields[place] for place in arrivals] == ["", "1", "7", "2"]


def test_more_than_was_ordered_is_asked_about_and_not_paid(client, desk):
    screen = fill_furniture(client, {"diterima": "tidak"}).fill({CHAIRS: "11", CABINETS: "2"})
    assert screen.text.count("Kursi diterima 11, lebih dari yang dipesan") == 1
    assert "potongan harga" not in screen.text
    (reason,) = list_reasons(screen)
    screen.issue({reason: "Kelebihannya hadiah dari toko"})
    assert read_last_payment(desk).bruto == 19_300_000


@pytest.mark.parametrize("typed", [{}, {CHAIRS: "0", CABINETS: "0"}], ids=["nothing typed", "nothing arrived"])
def test_the_stage_form_asks_the_quantities_that_the_purchase_left_open(client, desk, typed):
    number = fill_furniture(client, {"diterima": "tidak"}).fill(typed).issue()
    assert list_issued(desk, number) == ["hps", PAPERS[0]]
    stage = Stage(client, client.get(f"/paket/{number}/tahap"))
    asked = set(stage.page.xpath("//*[@id='tahap']//input[not(@type='hidden')]/@name"))
    assert {CHAIRS, CABINETS} <= asked, stage.text
    days = dict.fromkeys(asked.intersection(DATES), "23/12/2026")

    unanswered = stage.send(typed=days)
    assert list_issued(desk, number) == ["hps", PAPERS[0]]

    check = unanswered.check(days | {CHAIRS: "7 unit", CABINETS: "2 unit"})
    attested = check.page.get_element_by_id("diserahkan").text_content()
    assert "Kursi: 7 unit" in attested
    assert "Lemari: 2 unit" in attested
    assert "Rp15.550.000,00" in check.text


def test_the_check_page_shows_quantities_that_were_copied(client, desk):
    number = int(fill_furniture(client).send("konsep").answer.url.path.split("/")[2])
    desk.paper_sets.issue(number, WHO, ["hps", PAPERS[0]])
    check = Stage(client, client.get(f"/paket/{number}/tahap?hanya=bast-pembelian")).check()
    attested = check.page.get_element_by_id("diserahkan").text_content()
    assert "Kursi: 10 unit" in attested
    assert "Lemari: 2 unit" in attested


# ======== the estimate


def test_the_estimate_asks_only_unit_prices_in_the_table_of_items(client):
    screen = fill(client, "22/12/2026", FURNITURE)
    assert {name for name in screen.fields if name.startswith("isian.hps.")} == ESTIMATE.keys() - {"paket.kode_rup"}
    assert set(list_required(screen)) == ESTIMATE.keys()
    for position, place in enumerate(PRICES, 1):
        assert place in screen.tree.xpath(f"//*[@id='butir-{position}']//input/@name")


def test_the_estimates_total_is_shown_and_named_as_the_budgets_source(client):
    screen = fill_furniture(client)
    (total,) = screen.tree.xpath("//dt[.='HPS termasuk PPN']/following-sibling::dd/text()")
    assert total == "Rp19.647.000,00"
    assert screen.read_fallback("paket.pagu")[0] == "Sebesar HPS"
    assert list_required(screen) == []


def test_an_arrival_in_another_unit_is_converted_by_the_clerk(client, desk):
    converted = "isian.bast-pembelian.rincian[1].setara"
    screen = fill_furniture(client, {"diterima": "tidak"}).fill({CHAIRS: "2 dus", CABINETS: "2"})
    assert list_required(screen) == [converted]
    assert screen.send("terbit").answer.status_code == 422

    screen.fill({converted: "8"}).issue()

    assert read_last_payment(desk).bruto == 8 * 1_250_000 + 2 * 3_400_000


@pytest.mark.parametrize(("first", "second"), [("5", "5"), ("77 tanggal 21 Desember 2026", "77")])
def test_an_undated_invoice_of_december_is_recognised_in_january(client, first, second):
    invoice = "isian.kuitansi.bukti_pembelian"
    fill_ink(client, "21/12/2026", "3996000", {invoice: first}).issue()
    screen = fill_ink(client, "21/12/2026", "3996000", {invoice: second, "isian.kuitansi.tanggal": "4/1/2027"})
    assert "sudah pernah dibayar" in screen.text


def test_a_status_for_decembers_bill_is_asked_again_in_january(client):
    values = {STATUS: "surat keterangan bebas", "isian.kuitansi.tanggal": "4/1/2027"}
    screen = fill_ink(client, "21/12/2026", "3996000", values).fill({YEAR_CHARGED: "2027"})
    assert list_reasons(screen) == []
    screen.issue()
    assert STATUS in list_required(fill_ink(client, "4/1/2027", "5000000"))


def test_a_receipt_that_waits_for_its_goods_has_no_finding_yet(client):
    screen = fill_ink(client, "", "3996000", {"tanggal": "30/12/2026", "diterima": "tidak"})
    assert "Pembayaran tanggal" not in screen.text
