"""A decision names its papers, `render` takes the decision, and a final call tells what it left out."""

import logging
import pickle

import pytest

from pbj_rules import Engine, InputError, Result, with_values
from tests.office.hosting.cases import (
    ACCOUNT,
    AUDIT,
    AWARD,
    CLEARANCE,
    EXAMPLE,
    FAILED,
    FAILURE,
    REROUTED,
    SHORT,
    TENDER,
    get_warning,
    list_codes,
    prepare_hosted,
    read_text,
    render_by_id,
)
from tests.samples.first.edits import FOLDER

FAILING = "kuorum-penawaran-perpanjangan"
FIRST_SAMPLES = [
    ("kuorum-terpenuhi", "kuorum-penawaran", ("ba-evaluasi", "bahp")),
    ("kuorum-gagal", FAILING, (FAILURE,)),
    ("pemenang-oleh-pokja", "penetap-pemenang", ("bahp", AWARD)),
    ("pemenang-oleh-pa", "penetap-pemenang", ("bahp", AWARD)),
    ("daftar-hitam-bersih", "daftar-hitam", (CLEARANCE,)),
    ("daftar-hitam-ditolak", "daftar-hitam", (CLEARANCE,)),
    ("audit-30-hari", "masa-audit", (ACCOUNT,)),
    ("audit-sesuai-surat-tugas", "masa-audit", (ACCOUNT,)),
]
FAILURE_ENTRIES = {"tempat": "Ruang Pokja", "tindak_lanjut": [{"uraian": "mengumumkan tender ulang"}]}


def list_names(result):
    return [decision.naskah for decision in result.keputusan]


@pytest.mark.parametrize(("sample", "decision_id", "names"), FIRST_SAMPLES)
def test_a_first_sample_gives_the_papers_of_its_decision(sample, decision_id, names):
    prepared = prepare_hosted(FOLDER / f"{sample}.yaml")
    decision = prepared.result.get_decision(decision_id)
    assert decision.naskah == names
    drafts = render_by_id(prepared)
    assert prepared.render(decision) == tuple(drafts[name] for name in names)
    issued = render_by_id(prepared, final=True)
    records = [paper.record for paper in issued.values()]
    finals = prepare_hosted(prepared.typed, issued=records).render(decision, final=True)
    assert [paper.content for paper in finals] == [issued[name].content for name in names]


def test_every_result_of_an_office_names_the_papers():
    results = [
        EXAMPLE.prepare(FAILED).result,
        EXAMPLE.evaluate(FAILED),
        EXAMPLE.evaluate(FAILED, perbedaan=False, pemeriksaan=False),
    ]
    for result in results:
        assert result.get_decision(FAILING).naskah == (FAILURE,)
        assert result.to_dict()["keputusan"][-1]["naskah"] == [FAILURE]


def test_a_bare_engine_names_none():
    bids = {name: FAILED[name] for name in ("kasus", "sop", "tanggal", "fakta")}
    result = Engine.default().evaluate(bids)
    assert list_names(result) == [None, None, None]
    for decision in result.to_dict()["keputusan"]:
        assert "naskah" not in decision


@pytest.mark.parametrize("evaluate", [EXAMPLE.evaluate, EXAMPLE.engine.evaluate], ids=["office", "engine"])
def test_the_names_survive_json_and_pickle(evaluate):
    result = evaluate(SHORT)
    for copy in (Result.from_dict(result.to_dict()), pickle.loads(pickle.dumps(result))):
        assert copy == result
        assert list_names(copy) == list_names(result)


def test_the_decision_of_an_engine_or_a_stored_result_is_rendered_too():
    prepared = prepare_hosted(FAILED)
    for result in (EXAMPLE.engine.evaluate(FAILED), Result.from_dict(prepared.result.to_dict())):
        (minutes,) = prepared.render(result.get_decision(FAILING))
        assert minutes.id == FAILURE


def test_a_decision_without_a_paper_renders_none():
    prepared = prepare_hosted(SHORT)
    decision = prepared.result.get_decision("kuorum-penawaran")
    assert decision.naskah == ()
    assert prepared.render(decision) == ()
    assert prepared.render(decision, final=True) == ()


def test_a_decision_that_the_case_did_not_take_is_refused():
    decision = EXAMPLE.evaluate(TENDER).get_decision("penetap-pemenang")
    raised_budget = with_values(TENDER, {"paket.pagu": 120_000_000_000})
    for case in (raised_budget, FAILED):
        with pytest.raises(InputError) as raised:
            prepare_hosted(case).render(decision)
        assert raised.value.problems[0].kode == "argumen-salah"


def test_each_visit_has_its_own_paper():
    prepared = prepare_hosted(with_values(AUDIT, {"fakta.berkas_lengkap": [False, False, True]}))
    visits = [decision for decision in prepared.result.keputusan if decision.id == "kelengkapan-berkas-auditor"]
    assert [visit.nilai for visit in visits] == ["tidak-lengkap", "tidak-lengkap", "lengkap"]
    for number, visit in enumerate(visits, 1):
        name = f"checklist-berkas-auditor.{number}"
        assert visit.naskah == (name,)
        assert prepared.render(visit) == prepared.render([name])


def test_a_final_call_warns_of_the_triggered_paper_that_it_leaves_out():
    prepared = prepare_hosted(FAILED)
    papers = render_by_id(prepared, final=True)
    assert list(papers) == ["pengumuman-tender", "bapp"]
    for paper in papers.values():
        warning = get_warning(paper, "naskah-terlewat")
        assert warning.tempat == (f"isian.{FAILURE}",)
        assert prepared.unfilled_warnings == (warning.pesan,)
        assert FAILURE not in read_text(paper)


def test_a_call_that_leaves_out_nothing_unasked_does_not_warn():
    filled = with_values(FAILED, {f"isian.{FAILURE}": FAILURE_ENTRIES})
    finals = prepare_hosted(filled).render(final=True)
    assert finals[-1].id == FAILURE
    named = prepare_hosted(FAILED).render(["pengumuman-tender"], final=True)
    drafts = prepare_hosted(FAILED).render()
    for paper in (*finals, *named, *drafts):
        assert "naskah-terlewat" not in list_codes(paper)


def test_a_final_call_without_any_paper_logs_what_it_left_out(caplog):
    prepared = prepare_hosted(REROUTED)
    with caplog.at_level(logging.WARNING, "pbj_rules"):
        assert prepared.render(final=True) == ()
    (warning,) = prepared.unfilled_warnings
    assert "isian.catatan-metode" in warning
    assert warning in caplog.text
