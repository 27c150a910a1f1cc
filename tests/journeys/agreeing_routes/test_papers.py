"""A decision's papers are never all papers by accident, and never none in silence."""

from io import BytesIO
from zipfile import ZipFile

import pytest

from pbj_rules import with_values
from pbj_rules.documents.fields.outcomes import has_outcome
from pbj_rules.documents.papers.called_papers import list_called_papers
from pbj_rules.runtime.resources import cases_in, samples_directory
from tests.journeys.agreeing_routes.cases import (
    AUDIT_PERIOD,
    AUDITOR,
    DAY,
    EXTENDED,
    LARGE_TENDER,
    QUORUM,
    SCREENING,
    SIGNER,
    facts,
    goods,
)
from tests.journeys.agreeing_routes.routes import Routes, find_decision
from tests.office.hosting.cases import (
    ACCOUNT,
    AWARD,
    CLEARANCE,
    EXAMPLE,
    FAILURE,
    PERBUP,
    TENDER,
    create_office,
    get_warning,
    list_codes,
    prepare_hosted,
)
from tests.support.internals import get_view
from tests.support.trials import sizes

TYPED = samples_directory() / "proses-utama/tender-yang-diketik.yaml"
UNTRAINED = with_values(AUDITOR, {"fakta.sudah_pelatihan": None})
DECISIONS = {
    QUORUM, EXTENDED, SIGNER, SCREENING, AUDIT_PERIOD, "kuorum-peserta", "kuorum-peserta-perpanjangan", "kuorum-lulus",
}  # fmt: skip
FOLDERS = ["mulai", "prakualifikasi", "registrasi-auditor", "registrasi-penyedia", "tender-seleksi"]


@pytest.fixture(scope="module")
def routes(tmp_path_factory):
    return Routes(create_office(tmp_path_factory.mktemp("naskah") / "kantor"))


def test_the_papers_of_decide_issue_two_and_not_all():
    decision = EXAMPLE.decide(SIGNER, TYPED)
    assert [paper.id for paper in EXAMPLE.prepare(TYPED).render(decision.naskah)] == ["bahp", AWARD]
    decision = EXAMPLE.decide(SIGNER, LARGE_TENDER)
    issued = prepare_hosted(LARGE_TENDER).render(decision.naskah, final=True)
    assert {paper.id for paper in issued} == {"bahp", AWARD}


def test_the_needed_values_alone_give_the_papers(routes):
    for name, values, papers in [
        (SIGNER, goods(900_000_000), {"bahp", AWARD}),
        (EXTENDED, facts(jumlah_penawaran_perpanjangan=2), {FAILURE}),
        (AUDIT_PERIOD, {}, {ACCOUNT}),
        (SCREENING, facts(masuk_daftar_hitam=False), {CLEARANCE}),
    ]:
        decisions = routes.decide(name, DAY | {"regulasi": PERBUP} | values)
        assert set(decisions["Office.decide"]["naskah"]) == papers
        assert decisions["HTTP decide"] == decisions["Office.decide"]
        assert "naskah" not in decisions["Engine.decide"]


def test_a_decision_without_papers_renders_none():
    case = with_values(TENDER, {"fakta.jumlah_penawaran": 2, "penyedia": None, "isian": None})
    decision = EXAMPLE.decide(QUORUM, case)
    assert decision.naskah == ()
    assert prepare_hosted(case).render(decision.naskah) == prepare_hosted(case).render(decision) == ()


@sizes("step", 3, 1)
def test_the_called_papers_are_those_that_finished_samples_link(step):
    """A later decision may add papers that state an outcome. What is called for must be made, and triggers called."""
    files = [file for folder in FOLDERS for file in cases_in(samples_directory() / folder)]
    wrong, seen = [], set()
    for file in files[::step]:
        prepared = EXAMPLE.prepare(file)
        result = get_view(prepared).link_papers(get_view(prepared).evaluated)
        for name in () if result.menunggu else DECISIONS & {decision.id for decision in result.keputusan}:
            decision = result.get_decision(name)
            fields, templates = EXAMPLE.templates.fields, EXAMPLE.engine.templates
            called = set(list_called_papers(decision, get_view(prepared).regulation, fields, templates))
            linked = {paper.partition(".")[0] for paper in decision.naskah}
            triggered = {paper.id for paper in get_view(prepared).productions if name in paper.causes} & linked
            later = {taken.id: taken.nilai for taken in result.keputusan if taken.id != name}
            skipped = {paper for paper in called if has_outcome(later, fields.papers[paper].skipped_after)}
            if not triggered <= called <= linked | skipped:
                wrong.append((file.stem, name, decision.nilai, sorted(called), sorted(linked)))
            seen.add(name)
    assert wrong == []
    assert seen == DECISIONS


def test_a_held_paper_names_its_question_on_every_route(routes):
    for route, result in routes.evaluate(UNTRAINED).items():
        decision = find_decision(result, AUDIT_PERIOD)
        assert decision["naskah"] == [], route
        (warning,) = decision.get("peringatan", [""])
        assert "`sudah_pelatihan`" in warning, route
        assert f"`{ACCOUNT}`" in warning, route
    assert not routes.office.evaluate(AUDITOR).get_decision(AUDIT_PERIOD).peringatan


@pytest.mark.parametrize("final", [False, True])
def test_rendering_a_decision_logs_the_question_that_holds_its_paper(final, caplog):
    prepared = prepare_hosted(UNTRAINED)
    for decision in (prepared.result.get_decision(AUDIT_PERIOD), EXAMPLE.decide(AUDIT_PERIOD, UNTRAINED)):
        caplog.clear()
        assert prepared.render(decision, final=final) == ()
        assert [record.levelname for record in caplog.records if "sudah_pelatihan" in record.message] == ["WARNING"]


def test_the_papers_that_are_made_say_that_another_is_held():
    case = with_values(TENDER, {"paket.pagu": None, "isian": None})
    prepared = prepare_hosted(case)
    (paper,) = prepared.render(prepared.result.get_decision(QUORUM))
    assert "`paket.pagu`" in get_warning(paper, "naskah-tertahan").pesan
    prepared = prepare_hosted(TENDER)
    for paper in prepared.render(prepared.result.get_decision(QUORUM)):
        assert "naskah-tertahan" not in list_codes(paper)


def test_an_empty_selection_over_http_is_refused_and_none_means_all(routes):
    def list_files(query):
        response = routes.client.post(f"/api/evaluasi/naskah.zip{query}", json=AUDITOR)
        return [name for name in ZipFile(BytesIO(response.content)).namelist() if name.endswith(".docx")]

    refusal = routes.client.post("/api/evaluasi/naskah.zip?hanya=", json=AUDITOR)
    assert (refusal.status_code, "hanya" in refusal.text) == (422, True)
    assert len(list_files("")) > len(list_files(f"?hanya={ACCOUNT}")) == 1


def test_a_rejected_objection_has_the_report_among_its_papers():
    assert EXAMPLE.evaluate(TYPED).get_decision("hasil-sanggah").naskah == (
        "jawaban-sanggah",
        "laporan-hasil-pemilihan",
    )
    assert "laporan-hasil-pemilihan" in EXAMPLE.decide("hasil-sanggah", DAY | facts(sanggah_diterima=False)).naskah
