"""Where words cannot be turned into a field of their own, they only raise a question."""

import pytest

from pbj_rules import InputError, with_values
from pbj_rules.documents.papers.printed_values import index_place
from tests.app.questions import issue_confirming
from tests.journeys.guesses.cases import (
    KIND,
    MONTH,
    WHO,
    addendum,
    amended_goods,
    goods,
    item,
    load_sample,
    monthly,
    order,
    purchase,
)
from tests.journeys.guesses.reading import (
    UNCHOSEN,
    draft_up_to,
    issue_case,
    issue_up_to,
    list_findings,
    list_papers_up_to,
    list_stopped_places,
    list_warned_places,
    read_gross,
    read_money,
    read_taxes,
    read_words,
    refuse_up_to,
)
from tests.journeys.guesses.stage import Stage
from tests.support.answering import issue_stored, plan_answers

PAYMENT = "ba-pembayaran"
SCHOOL_FUNDS = "isian.belanja.dana_bos"
HPS_PPN = "isian.hps.ppn"
PPN_ROW = r"Pajak Pertambahan Nilai \(PPN\)"
INSPECTED = "isian.ba-pemeriksaan-hasil.hasil_periksa[1]"
SHORT = "volume-kurang-tetapi-sesuai"
RICE = {
    "paket.pagu": 25_000_000,
    "paket.hps": 23_310_000,
    KIND: "beras atau gabah",
    "isian.nota-pesanan.rincian": [{"harga_satuan": 14_000}],
    "isian.hps": {
        "tanggal": "2026-10-05",
        "sumber_data": [{"uraian": "Harga pasar"}],
        "rincian": [item("Beras", "1500 kg", 14_000)],
    },
}


@pytest.mark.parametrize("funds", ["BOSREG 2026", "BOSP"])
def test_school_funds_are_asked_about(desk, client, funds):
    package = desk.begin(purchase({"paket.sumber_dana": funds}), WHO)
    with pytest.raises(InputError, match=SCHOOL_FUNDS):
        issue_up_to(desk, package, "kuitansi")

    stage = Stage(client, package.id, package.produced)
    assert index_place(SCHOOL_FUNDS) in stage.required
    assert not stage.issue()
    assert stage.issue({SCHOOL_FUNDS: "ya"}), stage.text
    assert read_taxes(desk.download(package.id, "kuitansi")) == (660_000, 0)


@pytest.mark.parametrize("number", ["000-41 a.n. Wakil Contoh", "000-41 A/N Wakil Contoh", "000-41 atas nama Wakil"])
def test_an_account_number_with_its_holder_draws_a_finding(desk, number):
    paper = issue_case(desk, order({"isian.kontrak.rekening.nomor": number}), PAYMENT)
    (warning,) = (warning for warning in paper.peringatan if warning.pemeriksaan == "rekening-memuat-nama")
    assert "nama pemilik rekening" in warning.pesan
    assert "isian.kontrak.rekening.nomor" in warning.tempat


def test_a_holder_in_its_own_field_is_the_only_one(desk):
    paper = issue_case(desk, order({"isian.kontrak.rekening.atas_nama": "Wakil Contoh"}), PAYMENT)
    assert "Wakil Contoh" in read_words(paper.content).partition("Atas Nama")[2][:20]
    assert "rekening-memuat-nama" not in list_findings(paper)


def test_a_program_is_asked_why_the_hps_of_rice_has_ppn(desk):
    package = desk.begin(purchase(RICE), WHO)
    (question,) = refuse_up_to(desk, package, "hps")
    assert "tidak dikenai PPN" in question.message
    paper = issue_up_to(desk, desk.fill(package.id, WHO, plan_answers([question])), "hps")[-1]
    assert read_money(paper.content, PPN_ROW) == 2_310_000
    (warning,) = (warning for warning in paper.peringatan if "tidak dikenai PPN" in warning.pesan)
    assert HPS_PPN in warning.tempat


def test_the_page_adds_no_ppn_to_the_hps_of_rice(desk, client):
    package = desk.begin(purchase(RICE | {"paket.hps": None}), WHO)
    stage = Stage(client, package.id, list_papers_up_to(package, "hps"))
    assert "Rp2.310.000" not in stage.text

    assert stage.issue({"paket.hps": "21.000.000"}), stage.text
    content = desk.download(package.id, "hps")
    assert read_money(content, PPN_ROW) == 0
    assert "Rp21.000.000" in read_words(content)
    assert "Rp23.310.000" not in read_words(content)


def test_the_name_of_a_tender_does_not_waive_its_bond_unnoticed(office):
    case = with_values(load_sample("tender-yang-diketik"), {"paket.metode_pemilihan": "Tender (non-katalog)"})
    (paper,) = office.render(case, only=["sppbj"])
    states_bond = "Rp114.750.000" in read_words(paper.content)
    warned = [warning.pesan for warning in paper.peringatan if "jaminan" in warning.pesan.lower()]
    assert states_bond or warned


def test_a_payment_names_the_row_of_an_addendum_that_it_does_not_follow(desk):
    case = amended_goods("Pasal 3 Harga Kontrak", "Rp111.000.000", "Rp99.900.000")
    package = desk.begin(case, WHO)
    (place,) = list_stopped_places(refuse_up_to(desk, package, PAYMENT))
    assert place.endswith(".mengubah")
    paper = draft_up_to(desk, package, PAYMENT)[-1]
    (warning,) = (warning for warning in paper.peringatan if "Pasal 3 Harga Kontrak" in warning.pesan)
    assert any(place.endswith(".mengubah") for place in warning.tempat)


def test_a_row_that_changes_the_price_needs_the_new_price(desk):
    case = amended_goods("Pasal 3", "Rp111.000.000", "Rp99.900.000")
    stated = with_values(case, {"isian.adendum-kontrak.perubahan[1].mengubah": "nilai kontrak"})
    with pytest.raises(InputError, match="nilai_baru"):
        issue_case(desk, stated, PAYMENT)


def test_a_whole_delivery_in_a_larger_unit_is_not_short(desk):
    case = goods({f"{INSPECTED}.volume_diterima": "25 pasang", f"{INSPECTED}.setara": 50})
    assert read_gross(issue_case(desk, case, PAYMENT).content) == 111_000_000


def test_a_short_delivery_in_a_smaller_unit_is_short(office):
    case = goods({f"{INSPECTED}.volume_diterima": "80 pintu", f"{INSPECTED}.setara": 40})
    assert SHORT in [finding.id for finding in office.check(case)]


def test_a_bill_after_an_added_item_asks_for_its_amount_and_not_for_a_percentage(desk, client):
    added = {"uraian": "Gedung baru", "satuan": "bulan", "semula": 0, "menjadi": 9, "harga_satuan": 1_110_000}
    package = desk.begin(monthly([{}, {}, {}], addendum("2026-03-30", volume=[added])), WHO)
    stage = Stage(client, package.id, list_papers_up_to(package, f"{PAYMENT}.3"))
    assert stage.required == ["isian.ba-pembayaran[3].bruto"]
    assert stage.issue({"isian.ba-pembayaran[3].bruto": "11.100.000"}), stage.text
    assert read_gross(desk.download(package.id, f"{PAYMENT}.3")) == MONTH


def state_guessed_bill(desk, number, day, *asked):
    """Add a bill, which is refused until its amount is stated. State what its draft guessed, and return that.

    ``asked``: the checks that may ask about that amount.
    """
    name, entry = f"{PAYMENT}.{number}", f"isian.{PAYMENT}[{number}]"
    package = desk.fill(1, WHO, {entry: {"tanggal": day, "tagihan": f"{number}/T"}})
    assert list_stopped_places(refuse_up_to(desk, package, name)) == [f"{entry}.bruto"]
    draft = draft_up_to(desk, package, name)[-1]
    assert list_warned_places(draft, UNCHOSEN) == [f"{entry}.bruto"]
    guessed = read_gross(draft.content)
    desk.fill(1, WHO, {f"{entry}.bruto": int(guessed)})
    assert read_gross(issue_confirming(desk, 1, [name], *asked)[0].content) == guessed
    return guessed


def test_only_a_corrected_payment_is_made_up_later(desk):
    package = desk.begin(monthly([{}, {}]), WHO)
    issue_up_to(desk, package, f"{PAYMENT}.2")
    desk.corrections.begin(package.id, WHO, f"{PAYMENT}.2", "Salah ketik")
    desk.fill(package.id, WHO, {"isian.ba-pembayaran[2].bruto": 10_545_000})
    issue_stored(desk, package.id, WHO, [f"{PAYMENT}.2"])
    assert state_guessed_bill(desk, 3, "2026-04-06", "pembayaran-bulanan-tidak-cocok") == 11_655_000


def test_a_smaller_bill_that_was_issued_earlier_is_no_debt(desk):
    package = desk.begin(monthly([{}, {"bruto": 10_545_000}]), WHO)
    issue_up_to(desk, package, f"{PAYMENT}.2")
    for number, day in (3, "2026-04-06"), (4, "2026-05-06"):
        assert state_guessed_bill(desk, number, day) == MONTH
