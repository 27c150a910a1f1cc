"""Staff add a paper on request with one click, and the legal team reviews it."""

import pytest
from lxml import html

from pbj_rules import InputError
from pbj_rules.app.packages.refusals import NotAllowedError
from tests.app.web.accounts import connect
from tests.app.web.forms import open_form, save
from tests.app.web.pages import words, words_of
from tests.app.workflow.on_request.cases import (
    APPROVAL,
    ASSIGNMENT,
    DECREE,
    DECREE_NUMBER,
    DRAFT,
    WHO,
    load_planning,
    load_preparation,
    load_tender,
    read,
)


def list_offers(client):
    """Return the papers that the package's page offers, each with the name of its step."""
    page = html.fromstring(client.get("/paket/1").raise_for_status().text)
    offers = {}
    for button in page.xpath("//form[@class='atas-permintaan']//button"):
        offers[button.get("value")] = button.xpath("string(ancestor::details/summary/span[1])")
    return offers


def click(client, paper):
    return client.post("/paket/1/pelengkap", data={"naskah": paper})


def approve(desk, *papers):
    seal = desk.review(1, papers).seal
    return desk.sign(1, "Sari", seal, agreed=True, only=papers)


def test_each_is_offered_at_its_step(desk, program):
    desk.begin(load_tender(), WHO)
    offers = list_offers(program)
    assert "Perencanaan" in offers[DECREE]
    assert offers[DRAFT] == "Persiapan pengadaan"
    assert offers["cek-anggaran"] == "Pelaksanaan kontrak"
    assert "perbaikan-dpp" not in offers


def test_the_planning_step_comes_first_although_it_has_no_paper_yet(desk, program):
    desk.begin(load_tender(), WHO)
    assert next(iter(list_offers(program))) == DECREE


@pytest.mark.usefixtures("planning")
def test_one_click_opens_it_and_a_form_issues_it(desk, program):
    assert click(program, DECREE).url.path.startswith(f"/paket/1/naskah/{DECREE}")
    assert DECREE not in list_offers(program)
    typed = {"tempat": "isian.sk-ppk.sertifikat", "nilai": "CONTOH-7", "dulu": ""}
    program.post(f"/paket/1/naskah/{DECREE}/isi", data=typed).raise_for_status()
    assert open_form(program, DECREE).send().status == 200
    text = read(desk.download(1, DECREE))
    assert DECREE_NUMBER in text
    assert "CONTOH-7" in text


@pytest.mark.usefixtures("planning")
def test_the_stage_form_asks_what_it_lacks(desk, program):
    desk.fill(1, WHO, {"paket.sumber_dana": None})
    click(program, DECREE)
    save(open_form(program, DECREE), {"paket.sumber_dana": "APBD"})
    assert "dibebankan pada APBD" in read(desk.download(1, DECREE))


@pytest.mark.usefixtures("planning")
def test_a_removed_draft_is_offered_again(desk, program):
    click(program, DECREE)
    revision = desk.package(1).stored.revision
    program.post(f"/paket/1/naskah/{DECREE}/hapus", data={"revisi": revision}).raise_for_status()
    assert DECREE in list_offers(program)


def test_removing_a_draft_keeps_the_number_of_the_paper_from_outside(desk):
    desk.begin(load_preparation(), WHO)
    desk.drafts.add(1, WHO, APPROVAL)
    desk.drafts.remove(1, WHO, APPROVAL)
    assert "600/76/Dinkes/IV/2020" in read(desk.download(1, "hps"))


@pytest.mark.usefixtures("planning")
def test_an_issued_one_cannot_be_removed(desk):
    desk.issue(1, WHO, DECREE)
    with pytest.raises(InputError, match="sudah terbit"):
        desk.drafts.remove(1, WHO, DECREE)


def test_with_separated_duties_only_its_signer_issues_it(staffed):
    staffed.begin(load_planning(), WHO)
    staffed.accounts.separate_duties("Admin")
    before = staffed.package(1).stored
    with pytest.raises((NotAllowedError, InputError)):
        staffed.as_account("ppk").issue(1, WHO, DECREE)
    assert staffed.package(1).stored == before
    assert staffed.as_account("pa-kpa").issue(1, WHO, DECREE).nomor == DECREE_NUMBER


def test_with_separated_duties_a_reader_is_offered_none(staffed):
    staffed.begin(load_planning(), WHO)
    staffed.accounts.separate_duties("Admin")
    auditor, signer = connect(staffed, "auditor"), connect(staffed, "pa-kpa")
    assert list_offers(auditor) == {}
    assert click(auditor, DECREE).status_code == 403
    assert DECREE in list_offers(signer)
    assert click(signer, DECREE).status_code == 200


def test_the_draft_contract_is_approved_and_then_issued(desk, program):
    desk.begin(load_preparation(), WHO)
    click(program, DRAFT)
    page = program.get(f"/paket/1/naskah/{DRAFT}/tinjau").raise_for_status()
    assert "RANCANGAN SURAT PERJANJIAN" in words(page.text)
    assert approve(desk, DRAFT).state == "disetujui"
    paper = desk.issue(1, WHO, DRAFT)
    assert "tinjauan" not in [warning.kode for warning in paper.peringatan]


@pytest.mark.usefixtures("planning")
def test_an_approval_of_another_paper_survives_it(desk):
    approve(desk, ASSIGNMENT)
    desk.drafts.add(1, WHO, DECREE)
    assert desk.review(1, [ASSIGNMENT]).state == "disetujui"
    desk.issue(1, WHO, DECREE)
    assert desk.review(1, [ASSIGNMENT]).state == "disetujui"


@pytest.mark.usefixtures("planning")
def test_an_approval_of_the_whole_package_still_covers_the_other_papers(desk):
    desk.sign(1, "Sari", desk.review(1).seal, agreed=True)
    desk.issue(1, WHO, DECREE)
    paper = desk.issue(1, WHO, ASSIGNMENT)
    assert "tinjauan" not in [warning.kode for warning in paper.peringatan]


@pytest.mark.usefixtures("planning")
@pytest.mark.parametrize("address", ["/paket/1", "/peraturan/perencanaan-pengadaan"])
def test_the_page_says_where_a_document_comes_from(program, address):
    text = words_of(program.get(address).raise_for_status().text, "main")
    assert "erasal dari sistem lain (SiRUP)" in text
    assert "kertas kerja perencanaan PPK" in text
