"""The edges of the owner's rules that no sample's expectation pins: who names the winner, and what is triggered."""

import pytest

from pbj_rules import Office
from pbj_rules.runtime.resources import samples_directory
from tests.support.internals import get_view

PERBUP = "perbup-balangan-21-2020"
# A day on which each law was in force, and what it calls the budget holder who names a winner.
LAWS = {
    PERBUP: ("2020-04-01", "pa-kpa"),
    "perpres-16-2018": ("2020-04-01", "pa"),
    "perpres-12-2021": ("2022-04-01", "pa"),
    "perpres-46-2025": ("2025-07-01", "pa"),
    "peraturan-lkpp-3-2026": ("2026-10-01", "pa"),
}


def prepare_sample(name):
    return Office.open().prepare(samples_directory() / f"{name}.yaml")


def list_papers(prepared):
    return [production.id for production in get_view(prepared).productions]


@pytest.mark.parametrize(("kind", "threshold"), [("barang", 10**11), ("konsultansi", 10**10)])
@pytest.mark.parametrize("law", LAWS)
def test_only_above_the_threshold_does_the_pa_name_the_winner(engine, law, kind, threshold):
    day, budget_holder = LAWS[law]
    for budget, who in ((threshold, "pokja"), (threshold + 1, budget_holder)):
        values = {"tanggal": day, "regulasi": law, "paket": {"jenis": kind, "pagu": budget}}
        decision = engine.decide("penetap-pemenang", values)
        assert decision.nilai == who
        if law != PERBUP:  # the Perbup is silent on a budget that equals the threshold
            assert decision.dasar == "tersurat"


def test_every_shipped_law_has_its_threshold_tested(engine):
    assert LAWS.keys() == set(engine.regulations)


@pytest.mark.parametrize(
    ("sample", "status", "is_triggered"),
    [("swakelola-belum-disepakati", "kembali", True), ("swakelola-hasil-diperbaiki", "selesai", False)],
)
def test_the_note_of_a_return_is_triggered_only_if_the_case_returns(sample, status, is_triggered):
    prepared = prepare_sample(f"swakelola/{sample}")
    decision = prepared.result.get_decision("swakelola-kesepakatan")
    assert (decision.nilai, prepared.result.status) == ("tanpa-kesepakatan", status)
    assert ("catatan-metode" in decision.naskah) == is_triggered
    assert ("catatan-metode" in list_papers(prepared)) == is_triggered


def test_adjacent_rows_that_trigger_the_same_paper_make_it_once():
    prepared = prepare_sample("tender-seleksi/sanggah-ditolak-laporan-diteruskan")
    assert list_papers(prepared).count("jawaban-sanggah") == 1
    assert "jawaban-sanggah" in prepared.result.get_decision("hasil-sanggah").naskah
