"""Amounts that no paper asks for: a supplier's repayment, and a pagu that was guessed from an order."""

import pytest
from lxml import html

from pbj_rules.app.packages.work import find_work
from tests.app.packages_in_work import PURCHASE, WHO, load_unnumbered
from tests.app.web.places import KIND
from tests.app.web.workflow.purchases import FIRST, PAPERS, Screen, row
from tests.documents.fields.payments import prepare
from tests.support.answering import plan_answers, refuse
from tests.support.desk_fixtures import desk_in_december  # noqa: F401

TAX = {KIND: "barang biasa", "penyedia[1].pkp": "ya"}
REPAID = "isian.kontrak.disetor"
PRICE = "isian.nota-pesanan.rincian[1].harga_satuan"
OVER_BUDGET = "pesanan-melebihi-anggaran"


def list_debts(desk):
    return [(one.jenis, one.tempat, one.jumlah) for one in find_work(desk.package(1)).tasks if one.tempat]


def test_a_debt_after_termination_is_settled_where_its_task_leads(desk, program):
    # Half of Rp199.800.000 was advanced, and 30% of the work was done.
    desk.begin(prepare("07b", {"isian.ba-pembayaran[1].kemajuan": None} | TAX).typed.to_dict(), WHO)
    for paper in ("ba-uang-muka", "pemutusan-kontrak.1", "pemutusan-kontrak.2", "ba-pembayaran"):
        desk.issue(1, WHO, paper)
    assert list_debts(desk) == [("isian", REPAID, 39_960_000)]
    (listed,) = program.get("/api/kasus").json()["kasus"]
    assert REPAID in [one.get("tempat") for one in listed["pekerjaan"]]

    (link,) = set(html.fromstring(program.get("/paket/1").text).xpath("//a[contains(@href, '/jumlah')]/@href"))
    (form,) = html.fromstring(program.get(link).text).xpath("//main//form")
    assert program.post(form.action, data={"pagu": "30 juta"}).url.path == "/paket/1"
    assert list_debts(desk) == [("isian", REPAID, 9_960_000)]
    assert "30.000.000" in html.fromstring(program.get(link).text).get_element_by_id("pagu").value
    program.post(form.action, data={"pagu": "39.960.000"})
    assert list_debts(desk) == []
    assert desk.package(1).pending == ()


@pytest.mark.parametrize("text", ["", "banyak", "-5"])
def test_a_bad_amount_is_refused_on_its_own_form(desk, program, text):
    revision = desk.begin(load_unnumbered(PURCHASE), WHO).revision
    refused = program.post("/paket/1/jumlah", params={"p": REPAID}, data={"pagu": text})
    (form,) = html.fromstring(refused.text).xpath("//main//form")
    assert (refused.status_code, desk.package(1).revision) == (422, revision)
    assert (form.action, form.fields["pagu"]) == (f"/paket/1/jumlah?p={REPAID}", text)
    assert form.xpath(".//*[@role='alert']")


@pytest.mark.parametrize("place", ["paket.nama", "isian.kontrak", "isian.kontrak.tidak_ada", "["])
def test_only_an_amount_has_the_form(desk, program, place):
    revision = desk.begin(load_unnumbered(PURCHASE), WHO).revision
    assert program.get("/paket/1/jumlah", params={"p": place}).status_code == 404
    assert program.post("/paket/1/jumlah", params={"p": place}, data={"pagu": "5 juta"}).status_code == 404
    assert desk.package(1).revision == revision


def buy(desk, client, typed=None):
    """Issue a purchase of Rp4 million, and begin to correct it."""
    Screen(client).fill(FIRST | {"tempelan": ""} | row("Kertas", "1 dus", "4 juta") | (typed or {})).issue()
    desk.corrections.begin(1, WHO, PAPERS[0], "Salah harga", PAPERS[1:])


def correct_price(desk, price):
    """Return the pagu afterwards, and whether the order is found to exceed it."""
    package = desk.fill(1, WHO, {PRICE: price})
    return package.typed.paket["pagu"], OVER_BUDGET in {one.id for one in package.result.pemeriksaan}


def test_a_guessed_pagu_grows_with_a_corrected_order(desk, program):
    buy(desk, program)
    assert correct_price(desk, 5_000_000) == (5_000_000, False)
    assert correct_price(desk, 6_000_000) == (6_000_000, False)
    (question,) = refuse(lambda: desk.paper_sets.issue(1, WHO, PAPERS))
    assert question.path.startswith("alasan.nilai-berubah-k")
    desk.fill(1, WHO, plan_answers([question]))
    assert len(desk.paper_sets.issue(1, WHO, PAPERS)) == len(PAPERS)


def test_a_pagu_typed_on_the_screen_stays(desk, program):
    buy(desk, program, {"paket.pagu": "4 juta"})
    assert correct_price(desk, 5_000_000) == (4_000_000, True)


def test_a_pagu_typed_over_the_guess_stays(desk, program):
    buy(desk, program)
    program.post("/paket/1/pagu", data={"pagu": "4,5 juta"})
    assert correct_price(desk, 5_000_000) == (4_500_000, True)


def test_a_guessed_pagu_stops_at_the_threshold_of_the_procedure(desk, program):
    buy(desk, program)
    assert correct_price(desk, 50_000_001) == (4_000_000, True)
    assert correct_price(desk, 50_000_000) == (50_000_000, False)
