"""The days on which a sanction counts, and the list that each check reads."""

from datetime import date

import pytest
from attrs import evolve

from pbj_rules import with_values
from pbj_rules.engine.sanctions.blacklist import Blacklist
from pbj_rules.engine.sanctions.screening import can_be_contested
from tests.engine.sanctions.firms import ENTRY, FIRM, OFFICE, OTHER, registration, verdict

REMARKED = {**ENTRY, "keterangan": "sedang digugat"}


def screen(entry, *days):
    return [verdict(OFFICE.evaluate(registration(tanggal=day, daftar_hitam=[entry])).to_dict()) for day in days]


def test_a_sanction_may_last_one_day():
    entry = {**FIRM, "mulai": "2026-06-15", "selesai": "2026-06-15"}
    assert screen(entry, "2026-06-14", "2026-06-15", "2026-06-16") == ["tidak-masuk", "masuk", "tidak-masuk"]


def test_a_sanction_with_a_remark_is_asked_about_from_the_day_after_its_end():
    assert screen(REMARKED, "2027-02-09", "2027-02-10", "2027-02-11") == ["masuk", "tanya", "tanya"]


@pytest.mark.parametrize(("entries", "expected"), [([], False), ([REMARKED], True), ([REMARKED, ENTRY], True)])
def test_any_certain_listing_can_be_contested(entries, expected):
    assert can_be_contested(OFFICE.engine.read(registration(daftar_hitam=entries))) is expected


def build_engine(listed, day):
    entry = {**listed, "mulai": date(2026, 2, 10), "selesai": date(2027, 2, 9)}
    return evolve(OFFICE.engine, blacklist=Blacklist.of([entry], day))


@pytest.mark.parametrize(
    ("changes", "verdicts"),
    [
        ({"isian.hasil-daftar-hitam.tanggal": "2026-06-15"}, ["tidak-masuk"]),
        ({"isian.hasil-daftar-hitam.tanggal": "2026-06-16"}, ["masuk"]),
        ({"fakta.berkas_sesuai": False}, ["tidak-masuk", "masuk"]),
    ],
    ids=["same day", "another day", "second visit"],
)
def test_a_newer_list_serves_only_a_new_check(changes, verdicts):
    cleared = build_engine(OTHER, date(2026, 6, 10)).read(registration()).to_dict()
    result = build_engine(FIRM, date(2026, 6, 15)).evaluate(with_values(cleared, changes))
    assert [one.nilai for one in result.keputusan if one.id == "daftar-hitam"] == verdicts
