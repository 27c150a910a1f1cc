"""A clerk who starts with empty forms and follows the page reaches every outcome of the rules."""

import os
from functools import partial

import pytest

from tests.app.web.clock import fix_clock
from tests.app.web.outcomes.conditions import check_end, check_papers, read_papers
from tests.app.web.outcomes.offices import copy_and_customise, open_shared_office
from tests.app.web.outcomes.plans import choose_plans, drop_cause, find_plan, list_declared, list_plans
from tests.app.web.outcomes.reports import describe_failure, write_walk
from tests.app.web.outcomes.stories import NOW, PROCEDURES
from tests.support import trials

# One walk of each procedure, mostly adverse and short. The direct procurement goes on to payment.
IN_CI = (
    "perbup-analisa-pelaku-usaha-usual.",
    "national-tender-barang-2000jt-sebab_gagal:tidak-ada-yang-lulus.",
    "national-pengadaan-langsung-barang-150jt-hasil_penawaran:tidak-sepakat.",
    "national-e-purchasing-barang-150jt-anggaran_tersedia:tidak.",
    "national-penunjukan-langsung-barang-2000jt-kriteria_penunjukan:tidak-ada.",
    "national-tender-cepat-barang-2000jt-sebab_gagal_tender_cepat:tidak-ada-yang-lulus.",
    "national-swakelola-konstruksi-150jt-usual.",
)
PAST_FAULTS = ("national-tender-barang-2000jt-pemilik_manfaat_sama:ya.",)
# The walks that are repeated in an office with every customisation. CI takes the first.
CUSTOMISED = (
    "national-penunjukan-langsung-barang-2000jt-kriteria_penunjukan:tidak-ada.",
    "perbup-tender-barang-2000jt-usual.",
    "perbup-registrasi-penyedia-usual.",
    "national-tender-barang-2000jt-sebab_gagal:tidak-ada-yang-lulus.",
    "national-pengadaan-langsung-barang-150jt-hasil_penawaran:tidak-sepakat.",
    "national-e-purchasing-barang-150jt-anggaran_tersedia:tidak.",
    "national-tender-cepat-barang-2000jt-sebab_gagal_tender_cepat:tidak-ada-yang-lulus.",
    "national-swakelola-konstruksi-150jt-usual.",
)
UNREACHABLE = {
    "pemilik-manfaat=belum-dievaluasi",  # only in tenders that were announced in 2026
    "swakelola-bahan=menurut-kesiapan",  # only until April 2026
}


def list_walks():
    """Return the names of the walks. Finding all takes seconds, so only the trials do it while collecting."""
    if not os.environ.get(trials.RUNNING):
        return IN_CI
    return trials.subset([plan.name for plan in list_plans()], IN_CI, PAST_FAULTS)


@pytest.fixture
def open_office(tmp_path_factory):
    """A function that returns the office under a law."""
    with fix_clock(NOW):
        yield partial(open_shared_office, tmp_path_factory)


def check_walk(plan, office):
    notebook = office.take_walk(plan)
    papers = read_papers(office.desk)
    faults = notebook.faults or check_end(plan, office.desk)
    faults += check_papers(plan, papers)
    write_walk(plan, notebook, faults, papers)
    if faults:
        pytest.fail(describe_failure(plan, notebook, faults), pytrace=False)


@pytest.mark.parametrize("name", list_walks())
def test_the_walk_finishes_as_offered(open_office, name):
    plan = find_plan(name)
    check_walk(plan, open_office(plan.procedure.law))


@pytest.mark.parametrize("name", trials.subset(CUSTOMISED, slice(1)))
@pytest.mark.sample(1)
def test_the_walk_finishes_in_a_customised_office(open_office, same_path, name):
    plan = find_plan(name)
    office = copy_and_customise(open_office(plan.procedure.law), same_path / "kantor")
    check_walk(plan, office)


@pytest.mark.parametrize("law", sorted({procedure.law for procedure in PROCEDURES}))
def test_every_outcome_has_a_walk(law):
    declared = set()
    reached = set()
    for procedure in PROCEDURES:
        if procedure.law != law:
            continue
        declared |= list_declared(procedure)
        for plan in choose_plans(procedure):
            reached.update(map(drop_cause, plan.outcomes))
    assert declared - reached - UNREACHABLE == set(), "add a package or an answer to stories.py"
