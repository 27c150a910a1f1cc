"""The schedule reads only the outline of a case, so other edits need no new fit."""

import pytest

from benchmarks.packages import make_tender
from pbj_rules import Desk, Office
from pbj_rules.documents.schedule import scheduling
from pbj_rules.office.model import get_parts
from tests.app.offices import borrow_office
from tests.support.covering_samples import FILLED, SAMPLES
from tests.support.trials import subset


@pytest.mark.parametrize("is_dated", subset([True, False], slice(1)))
def test_every_filled_sample_gets_the_same_dates_from_its_outline(monkeypatch, is_dated):
    office = Office.open()
    cases = [office.engine.read(SAMPLES[name]).to_dict() for name in FILLED]
    for case in cases:
        case["isian"].setdefault("jadwal", {})
        for entries in case["isian"].values():
            if isinstance(entries, dict) and not is_dated:
                entries.pop("tanggal", None)
    outlined = [repr(office.prepare(case).case) for case in cases]
    monkeypatch.setattr(scheduling, "outline_case", lambda case, *_: case)
    assert len(cases) > 30
    assert [repr(office.prepare(case).case) for case in cases] == outlined


def test_only_a_save_that_the_schedule_reads_fits_it_again(tmp_path_factory, monkeypatch):
    fits, fit = [], scheduling.Proposals
    with borrow_office(tmp_path_factory) as office:
        desk = Desk(lambda: office, get_parts(office).now)
        desk.begin(make_tender(0), "Staf")
        desk.fill(1, "Staf", {"isian.bapp.tempat": "Aula"})
        monkeypatch.setattr(scheduling, "Proposals", lambda *given: fits.append(1) or fit(*given))
        for place in ("isian.bapp.tanya_jawab[1].jawaban", "paket.lokasi", "penyedia[1].alamat"):
            desk.fill(1, "Staf", {place: "Lain"})
            assert not fits, place
        desk.fill(1, "Staf", {"isian.bapp.tanggal": "2020-07-24"})
        assert fits
