"""Whichever dates are typed, proposals neither block lawful ones nor hide a breach."""

from copy import deepcopy
from datetime import date, timedelta
from functools import cache
from random import Random

import pytest

from pbj_rules import with_values
from pbj_rules.inputs.places import value_at
from tests.documents.timeline.cases import OFFICE, SPSE_TENDER, load
from tests.support.internals import get_view

CASES = [SPSE_TENDER, "spse-selection", "early-delivery"]
SEEDS = range(1, 13)
TABLES = ("tahapan", "jadwal", "jadwal_lain")  # typed or left out whole
BIDS_CLOSE = "isian.jadwal-pemilihan.tahapan[4].selesai"
OBJECTIONS_END = "isian.pengumuman-pemenang.sanggah_akhir"
# A check, the date to move, and its nearest unlawful day: so many days from another date.
BREACHES = [
    ("masa-sanggah-kurang", OBJECTIONS_END, 4, "isian.pengumuman-pemenang.tanggal"),
    ("sppbj-dalam-masa-sanggah", "isian.sppbj.tanggal", -1, OBJECTIONS_END),
    ("sppbj-dalam-masa-sanggah", "isian.sppbj.tanggal", -1, "isian.jadwal-pemilihan.tahapan[10].selesai"),
    ("penawaran-setelah-batas-akhir", "penyedia[2].penawaran.tanggal", 1, BIDS_CLOSE),
    ("pembukaan-sebelum-batas-akhir", "isian.ba-evaluasi.tanggal_pembukaan", -1, BIDS_CLOSE),
    ("pengumuman-tender-kurang-lama", "isian.pengumuman-tender.tanggal", -4, BIDS_CLOSE),
    ("kontrak-lewat-batas-tanda-tangan", "isian.kontrak.tanggal", 1, "isian.sppbj.batas_tanda_tangan"),
    ("mulai-kerja-sebelum-kontrak", "isian.kontrak.mulai", -1, "isian.kontrak.tanggal"),
]


def find_blocking(case):
    return {one.id: one.pesan for one in OFFICE.check(case) if one.tingkat == "salah"}


def list_dates(value, place="isian"):
    """Yield the place of each date and of each schedule table."""
    if isinstance(value, date) or (isinstance(value, list) and place.endswith(TABLES)):
        yield place
    elif isinstance(value, dict):
        for key, one in value.items():
            yield from list_dates(one, f"{place}.{key}")
    elif isinstance(value, list):
        for number, one in enumerate(value, 1):
            yield from list_dates(one, f"{place}[{number}]")


@cache
def type_every_date(name):
    """Return a lawful case that has all its proposals typed, and their places."""
    planned = OFFICE.prepare(load(name)).case
    case = planned.to_dict()
    case["isian"]["jadwal"] = {}
    assert not find_blocking(case)
    return case, sorted(list_dates(dict(planned.isian)))


def keep_some_dates(name, random, needed=""):
    case, places = type_every_date(name)
    assert len(places) > 15
    share = random.choice((0.1, 0.3, 0.6))
    dropped = [place for place in places if random.random() > share and not needed.startswith(place)]
    return with_values(deepcopy(case), dict.fromkeys(dropped))


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("name", CASES)
def test_lawful_typed_dates_are_never_blocked(name, seed):
    assert not find_blocking(keep_some_dates(name, Random(f"{name}/{seed}")))


@pytest.mark.parametrize("seed", SEEDS[:6])
@pytest.mark.parametrize(("check", "moved", "days", "limit"), BREACHES)
def test_a_date_past_its_limit_is_always_found(check, moved, days, limit, seed):
    case = keep_some_dates(SPSE_TENDER, Random(f"{check}/{seed}"), needed=limit)
    day = date.fromisoformat(value_at(case, limit)) + timedelta(days)
    # The minimum for announcements rests on a guideline that is younger than the sample.
    level = "periksa" if check == "pengumuman-tender-kurang-lama" else "salah"
    findings = OFFICE.prepare(with_values(case, {moved: day})).result.pemeriksaan
    assert (check, level) in [(finding.id, finding.tingkat) for finding in findings]


@pytest.mark.parametrize("seed", SEEDS[:6])
@pytest.mark.parametrize("name", CASES)
def test_the_schedule_agrees_with_the_papers(name, seed):
    case = keep_some_dates(name, Random(f"{name}/{seed}"))
    prepared, schedule = OFFICE.prepare(case), OFFICE.schedule(case)
    outside, compared = [], 0
    view = get_view(prepared)
    for paper in view.evaluated.dokumen:
        moment = view.regulation.hari_naskah.get(f"{paper.id}.tanggal")  # some are dated by a later row
        rows = [name for name in moment.names if name in view.evaluated.jalur] if moment else []
        entries, row = prepared.case.isian.get(paper.id), schedule[rows[0] if rows else paper.baris]
        if paper.templat and not paper.salinan_dari and isinstance(entries, dict) and entries.get("tanggal"):
            compared += 1
            if not row.mulai <= entries["tanggal"] <= row.selesai:
                outside.append(f"{paper.id} {entries['tanggal']}: {row.baris} {row.mulai} to {row.selesai}")
    assert compared > 8
    assert not outside, "; ".join(outside)
    if announcement := prepared.case.isian.get("pengumuman-pemenang"):
        assert schedule.limit("masa-sanggah").selesai == announcement["sanggah_akhir"]
