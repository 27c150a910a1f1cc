"""A program gets a paper on request by naming it, and otherwise never meets it."""

from io import BytesIO

import pytest

from pbj_rules import InputError, Office, with_values
from pbj_rules.cli.main import main
from pbj_rules.documents.fields.template_folder import SHIPPED
from tests.app.workflow.on_request.cases import (
    APPROVAL,
    ASSIGNMENT,
    DECREE,
    DECREE_NUMBER,
    DECREE_TITLE,
    DRAFT,
    list_names,
    load_planning,
    load_preparation,
    load_tender,
    read,
)
from tests.journeys.case_views.hosts import Host


@pytest.fixture
def office(desk):
    return Office(desk.office())


@pytest.fixture
def prepared(office):
    return office.prepare(load_planning())


def test_its_name_gives_the_draft(prepared):
    (draft,) = prepared.render([DECREE])
    assert DECREE_TITLE in read(draft.content)
    assert draft.kosong == ("isian.sk-ppk.nomor",)


def test_it_is_issued_once(prepared):
    (paper,) = prepared.render([DECREE], final=True)
    (again,) = prepared.render([DECREE], final=True)
    assert paper.nomor == DECREE_NUMBER
    assert again.content == paper.content


def test_its_template_can_be_saved(prepared):
    template = prepared.template(DECREE)
    template.render({})
    file = BytesIO()
    template.save(file)
    assert DECREE_TITLE in read(file.getvalue())


def test_it_has_a_context_and_a_form(prepared):
    assert prepared.context(DECREE)["ppk"]["nama"] == "Nama PPK Contoh"
    assert "isian.sk-ppk.sertifikat" in str(prepared.form(DECREE).optional)


def test_its_draft_verifies_like_any_other(prepared):
    (draft,) = prepared.render([DECREE])
    (usual,) = prepared.render([ASSIGNMENT])
    assert prepared.verify(draft.content).putusan == prepared.verify(usual.content).putusan


def test_the_issued_paper_verifies(office, prepared):
    (paper,) = prepared.render([DECREE], final=True)
    later = office.prepare(load_planning())
    assert later.verify(paper.content).putusan == "asli"


def test_it_is_reviewed_only_by_name(prepared):
    (review,) = prepared.reference.select([DECREE]).reviews
    assert review.paper.id == DECREE
    assert [review.paper.id for review in prepared.review()] == [ASSIGNMENT]


def test_a_hosts_record_keeps_it():
    host = Host()
    (paper,) = host.issue(load_planning(), [DECREE])
    (again,) = host.issue(load_planning(), [DECREE])
    prepared = host.prepare(load_planning())
    assert (again.nomor, len(host.records)) == (paper.nomor, 1)
    assert prepared.verify(paper.content).putusan == "asli"
    assert [draft.id for draft in prepared.render()] == [ASSIGNMENT]


def test_an_issued_one_joins_no_default_set_and_moves_no_file(office):
    before = office.prepare(load_preparation())
    files = list_names(before.render())
    linked = [decision.naskah for decision in before.result.keputusan]
    before.render([DRAFT, APPROVAL], final=True)
    after = office.prepare(load_preparation())
    assert list_names(after.render()) == files
    assert list_names(after.render(final=True)) == files
    assert [decision.naskah for decision in after.result.keputusan] == linked


def test_a_request_in_the_case_moves_no_file(office):
    asking = load_tender({"isian.sk-ppk.diminta": True, "isian.rancangan-kontrak.diminta": True})
    assert list_names(office.render(asking)) == list_names(office.render(load_tender()))


def test_it_takes_no_number_from_another_paper(prepared):
    prepared.render([DECREE], final=True)
    (assignment,) = prepared.render(final=True)
    assert assignment.nomor.startswith("027/1/")


def test_a_typed_number_and_date_are_a_paper_from_outside(prepared):
    (assignment,) = prepared.render(final=True)
    assert "Nomor 600/61/LUAR/2020 tanggal 3 April 2020" in read(assignment.content)


def test_each_visit_has_its_own_paper_and_file(office):
    case = with_values(load_preparation(), {f"isian.{APPROVAL}[1].nomor": None, f"isian.{APPROVAL}[2].nomor": None})
    refusal, approval = office.prepare(case).render([APPROVAL], final=True)
    assert "kami tidak menyetujui" in read(refusal.content)
    assert "kami menyetujui" in read(approval.content)
    assert refusal.name != approval.name
    assert (refusal.nomor[:6], approval.nomor[:6]) == ("027/1/", "027/2/")


def test_one_whose_row_is_not_on_the_way_is_refused(prepared):
    with pytest.raises(InputError, match="tidak menghasilkan naskah `cek-anggaran`"):
        prepared.render(["cek-anggaran"])


def test_each_document_without_a_template_says_where_it_comes_from():
    prepared = Office.open().prepare(load_planning())
    for name, origin in SHIPPED.fields.origins.items():
        with pytest.raises(InputError) as raised:
            prepared.render([name])
        assert origin.describe("`{}`".format) in str(raised.value)


@pytest.mark.parametrize("call", ["template", "context", "form"])
def test_every_call_says_where_a_document_comes_from(prepared, call):
    with pytest.raises(InputError, match=r"berasal dari sistem lain \(SiRUP\)"):
        getattr(prepared, call)("rup")


def test_a_template_that_the_command_copies_stays_the_paper_on_request(tmp_path):
    folder = tmp_path / "kantor"
    assert main(["init", str(folder)]) == 0
    assert main(["template", "sk-ppk", "--kantor", str(folder)]) == 0

    office = Office.open(folder)

    assert office.templates.files["sk-ppk"] == folder / "naskah" / "sk-ppk.docx"
    assert "sk-ppk" in office.templates.fields.on_request
    assert office.templates.names("sk-ppk").keys() == SHIPPED.names("sk-ppk").keys()
