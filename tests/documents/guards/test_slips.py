"""No slip in the first samples reaches a final paper in silence."""

from functools import cache
from random import Random

import pytest

from pbj_rules import InputError
from tests.documents.guards.slips import SAMPLES, list_slips
from tests.office.hosting.cases import EXAMPLE, prepare_hosted, read_text
from tests.support.trials import subset

UNKNOWABLE = {
    # A sanction may begin and end on any day, and nothing else in the case tells which.
    "daftar-hitam-ditolak daftar_hitam[1].mulai swapped",
    "daftar-hitam-ditolak daftar_hitam[1].mulai year-early",
    "daftar-hitam-ditolak daftar_hitam[1].mulai year-late",
    "daftar-hitam-ditolak daftar_hitam[1].selesai year-early",
    "daftar-hitam-ditolak daftar_hitam[1].selesai year-late",
    # The last report is then dated 38 days after the paper before it, which is late but no slip.
    "pemenang-oleh-pa isian.laporan-hasil-pemilihan.tanggal swapped",
}
# The match with the blacklist is then doubtful, so the case waits and has no paper to warn on.
WAITING = {
    "daftar-hitam-bersih penyedia[1].npwp short-id",
    "daftar-hitam-ditolak penyedia[1].npwp short-id",
    "daftar-hitam-ditolak daftar_hitam[1].npwp short-id",
}
SLIPS = {slip.name: slip for slip in list_slips()}
KNOWABLE = sorted(SLIPS.keys() - UNKNOWABLE - WAITING)
DRAWN = Random(142).sample(KNOWABLE, 40)


def issue_all(case):
    return prepare_hosted(case).render(final=True)


@cache
def issue_sample(sample):
    return issue_all(SAMPLES[sample])


def collect_warnings(papers):
    warnings = set()
    for paper in papers:
        for warning in paper.peringatan:
            if warning.tingkat != "info":
                warnings.add((warning.kode, warning.pemeriksaan, warning.tempat))
    return warnings


def judge(slip):
    clean_papers = issue_sample(slip.sample)
    try:
        papers = issue_all(slip.make_case())
    except InputError:
        return "refused"
    if collect_warnings(papers) - collect_warnings(clean_papers):
        return "warned"
    if list(map(read_text, papers)) == list(map(read_text, clean_papers)):
        return "not printed"
    return "silent"


@pytest.mark.parametrize("name", subset(KNOWABLE, DRAWN))
def test_a_slip_that_changes_a_paper_is_refused_or_warned_of(name):
    assert judge(SLIPS[name]) != "silent"


@pytest.mark.parametrize("name", sorted(WAITING))
def test_a_short_npwp_makes_the_check_of_the_blacklist_wait(name):
    slip = SLIPS[name]
    result = EXAMPLE.evaluate(slip.make_case())
    assert [question.fakta for question in result.menunggu] == ["masuk_daftar_hitam"]
    assert [finding.tempat[0] for finding in result.pemeriksaan] == [slip.place]


def test_the_slips_that_are_left_out_exist_and_are_few():
    assert SLIPS.keys() >= UNKNOWABLE
    assert len(KNOWABLE) >= 0.93 * len(SLIPS)


def test_ci_draws_every_kind_of_slip():
    assert {SLIPS[name].kind for name in DRAWN} == {slip.kind for slip in SLIPS.values()}
