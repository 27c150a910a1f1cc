"""The book can fail: a template that lost a branch no longer tells two outcomes apart."""

from __future__ import annotations

from attrs import evolve

from pbj_rules import Office
from pbj_rules.cli.main import main
from tests.documents.papers.outcomes.comparing import find_alike_outcomes, find_alike_papers
from tests.documents.papers.outcomes.showing import render_case, show_decision
from tests.documents.papers.outcomes.walks import OFFICE
from tests.documents.tampering import edited

LAW = "perbup-balangan-21-2020"
BRANCH = "keputusan.aktivasi_akun == 'diaktifkan'"


def show_in(folder):
    """Return the outcomes of an account's activation, as the papers of an office say them."""
    office = Office.open(folder)
    shown = []
    for one in show_decision(LAW, "registrasi-auditor", "aktivasi-akun"):
        case = one.rendered.case
        shown.append(evolve(one, rendered=render_case(case, office.prepare(case))))
    return shown


def test_two_outcomes_read_alike_once_a_branch_is_removed(tmp_path):
    folder = tmp_path / "kantor"
    assert main(["init", str(folder)]) == 0
    assert list(find_alike_outcomes(show_in(folder))) == []

    template = OFFICE.templates.files["surat-info-akun"]
    unbranched = edited(template.read_bytes(), "word/document.xml", BRANCH, "true")
    (folder / "naskah" / template.name).write_bytes(unbranched)

    shown = show_in(folder)
    fault = f"aktivasi-akun: diaktifkan under {LAW} reads like menunggu-pelatihan"
    assert list(find_alike_outcomes(shown)) == [fault]
    assert list(find_alike_papers(shown)) == [f"surat-info-akun: {fault}"]
