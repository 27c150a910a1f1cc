"""What the pages ask outright: the kind of spending, and what an addendum changes."""

from datetime import date

import pytest
from lxml import html

from tests.app.packages_in_work import WHO, read_words
from tests.app.records.purchases import buy
from tests.app.stage_forms.stages import open_stage
from tests.app.web.editor.forms import compute_digest, send_issue_form
from tests.app.web.places import KIND
from tests.app.web.workflow.purchases import FIRST, PAPERS, Screen
from tests.documents.fields.payments import prepare
from tests.support.answering import plan_answers, refuse
from tests.support.desk_fixtures import desk_in_december  # noqa: F401

RECEIPT = "/paket/1/naskah/kuitansi"
ADDENDUM = "/paket/1/naskah/adendum-kontrak"
NEW_VALUE, NEW_END = "isian.adendum-kontrak.nilai_baru", "isian.adendum-kontrak.selesai_baru"


@pytest.fixture
def purchase(desk):
    buy(desk, changes={KIND: None}, issue=False)


@pytest.fixture
def addendum(desk):
    unchanged = {"isian.adendum-kontrak.volume": None, KIND: "barang biasa"}
    desk.begin(prepare("09", unchanged).typed.to_dict(), WHO)


def list_asked(client, path):
    page = html.fromstring(client.get(path).raise_for_status().text)
    return page.xpath("//form[@id='utama']//input[@name='tempat']/@value")


def send_first_form(client, path, *texts):
    (form,) = html.fromstring(client.get(path).text).xpath("//form[@id='utama']")
    hidden = {name: form.xpath(".//input[@name=$name]/@value", name=name) for name in ("tempat", "dulu")}
    return client.post(form.action, data=hidden | {"nilai": list(texts)})


def list_issued(desk):
    return [one.name for one in desk.list_issued(1)]


@pytest.mark.usefixtures("purchase")
def test_the_paper_page_issues_nothing_until_the_kind_is_chosen(desk, program):
    page = html.fromstring(program.get(RECEIPT).text)
    (choice,) = page.xpath("//form[@id='utama']//select[@required]")
    assert not choice.value
    assert not page.xpath("//form[contains(@action, '/terbit')]")
    sent = {"usulan": compute_digest(desk, "kuitansi"), "alasan:belum-dipilih": "Sudah jelas"}
    refused = program.post(f"{RECEIPT}/terbit", data=sent)
    assert "berubah sejak terakhir ditampilkan" not in refused.text
    assert "Pilih dahulu apa yang dibeli" in refused.text
    assert (refused.status_code, list_issued(desk)) == (422, [])

    send_first_form(program, RECEIPT, "barang biasa")
    send_issue_form(program, RECEIPT)
    assert list_issued(desk) == ["kuitansi"]


@pytest.mark.usefixtures("purchase")
def test_the_stage_form_issues_nothing_until_the_kind_is_chosen(desk, program):
    screen = open_stage(program, "?hanya=kuitansi")
    assert screen.page.xpath("//select/@name").count(KIND) == 1
    refused = screen.send(typed={KIND: ""})
    assert "apa yang dibeli: Pilih dahulu" in refused.text
    assert list_issued(desk) == []

    refused.send(typed={KIND: "barang biasa"})
    assert list_issued(desk) == ["kuitansi"]


def test_the_purchase_screen_issues_nothing_until_the_kind_is_chosen(desk, program):
    screen = Screen(program).fill(FIRST | {KIND: ""}).send("terbit")
    assert (screen.answer.status_code, desk.packages()) == (422, ())
    assert "Apa yang dibeli" in screen.tree.get_element_by_id("ringkas").text_content()
    screen.fill({KIND: "barang biasa"}).issue()
    assert list_issued(desk) == PAPERS


def test_each_purchase_chooses_its_own_kind(program):
    Screen(program).fill(FIRST).issue()
    again = {name: text for name, text in FIRST.items() if name != KIND}
    assert Screen(program).fill(again).send("terbit").answer.status_code == 422


def test_the_kind_is_asked_once_per_package(desk, program):
    desk.begin(prepare("09", {"penyedia[1].pkp": "ya"}).typed.to_dict(), WHO)
    contract, payment = "/paket/1/naskah/spk", "/paket/1/naskah/ba-pembayaran"
    both = "?hanya=spk&hanya=ba-pembayaran"
    assert list_asked(program, contract) == list_asked(program, payment) == [KIND]
    assert open_stage(program, both).page.xpath("//select/@name").count(KIND) == 1
    send_first_form(program, contract, "barang biasa")
    assert list_asked(program, contract) == list_asked(program, payment) == []
    assert KIND not in open_stage(program, both).page.xpath("//*[@id='kosong']//@name")


@pytest.mark.usefixtures("purchase")
def test_the_chosen_kind_decides_the_tax(desk, program):
    assert "Rp2.200.000,00" in read_words(desk, 1, "kuitansi", draft=True)
    send_first_form(program, RECEIPT, "buku pelajaran atau kitab suci")
    assert "Rp2.200.000,00" not in read_words(desk, 1, "kuitansi", draft=True)


@pytest.mark.usefixtures("addendum")
def test_an_addendum_asks_first_for_its_value_and_its_end(desk, program):
    assert list_asked(program, ADDENDUM) == [NEW_VALUE, NEW_END]
    send_first_form(program, ADDENDUM, "", "10/12/2026")
    typed = desk.package(1).typed.isian["adendum-kontrak"]
    assert (typed.get("nilai_baru"), typed["selesai_baru"]) == (None, date(2026, 12, 10))

    shown = html.fromstring(program.get(ADDENDUM).text).xpath("//form[@id='utama']//input[@name='nilai']/@value")
    send_first_form(program, ADDENDUM, "115 juta", shown[1])
    (question,) = refuse(lambda: desk.issue(1, WHO, "adendum-kontrak"))
    assert "menurut volume yang berubah" in question.message
    desk.fill(1, WHO, plan_answers([question]))
    desk.issue(1, WHO, "adendum-kontrak")
    words = read_words(desk, 1, "adendum-kontrak")
    assert "Rp115.000.000,00" in words
    assert "10 Desember 2026" in words
    assert list_asked(program, ADDENDUM) == []


@pytest.mark.usefixtures("addendum")
def test_an_unreadable_value_in_the_first_form_stores_nothing(desk, program):
    revision = desk.package(1).revision
    assert send_first_form(program, ADDENDUM, "banyak", "10/12/2026").status_code == 422
    assert desk.package(1).revision == revision


@pytest.mark.usefixtures("addendum")
def test_the_stage_form_asks_for_an_addendums_value_and_end(program):
    names = open_stage(program, "?hanya=adendum-kontrak").page.xpath("//*[@id='kosong']//@name")
    assert names[:2] == [NEW_VALUE, NEW_END]
