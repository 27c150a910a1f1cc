"""What lifts a doubt, for each level and each caller."""

import pytest

from pbj_rules import InputError
from pbj_rules.errors import Problem
from pbj_rules.office.issuing.consent import Caller, Consent, Demand, list_unconfirmed
from pbj_rules.office.issuing.doubts import DATE, NUMBER, OVERDRAFT, SUPPLIER, UNSTATED, Doubt, Level

MONDAY = Doubt(DATE, Level.CONFIRM, "bertanggal Senin", ("spk", "spmk"), "2026-10-05")
TUESDAY = Doubt(DATE, Level.CONFIRM, "bertanggal Selasa", ("bast",), "2026-10-06")
JUMP = Doubt(NUMBER, Level.CONFIRM, "Nomor melompat", ("spk",))
RENAMED = Doubt(SUPPLIER, Level.EXPLAIN, "Nama diganti. Bila keliru, perbaiki")
OVERDRAWN = Doubt(OVERDRAFT, Level.JUSTIFY, "Melebihi sisa")
UNJUDGED = Doubt(UNSTATED, Level.FIX, "Belum dinilai")


def refuse(consent, *doubts):
    with pytest.raises(InputError) as refusal:
        consent.require(doubts)
    return refusal.value.problems


@pytest.mark.parametrize(
    ("level", "demands", "field"),
    [
        (Level.NOTE, [Demand.NOTHING, Demand.NOTHING, Demand.NOTHING], ""),
        (Level.CONFIRM, [Demand.TICK, Demand.NOTHING, Demand.NOTHING], "pasti.uji"),
        (Level.EXPLAIN, [Demand.REASON, Demand.NOTHING, Demand.NOTHING], "uji"),
        (Level.JUSTIFY, [Demand.REASON, Demand.REASON, Demand.NOTHING], "uji"),
        (Level.FIX, [Demand.CHANGE, Demand.NOTHING, Demand.NOTHING], ""),
        (Level.CHOOSE, [Demand.CHANGE, Demand.NOTHING, Demand.NOTHING], ""),
    ],
)
def test_what_a_level_asks_of_a_person_a_program_and_the_library(level, demands, field):
    doubt = Doubt("uji", level, "Ragu")
    assert [Consent(one).get_demand(doubt) for one in (Caller.PERSON, Caller.PROGRAM, Caller.LIBRARY)] == demands
    assert doubt.field == field


def test_a_tick_confirms_only_its_own_date():
    problems = refuse(Consent(Caller.PERSON, confirmed=["2026-10-06", DATE]), MONDAY, TUESDAY, JUMP)
    assert [(one.kode, one.message) for one in problems] == [
        ("tanggal-belum-dipastikan", "`spk`, `spmk` bertanggal Senin; pastikan tanggal itu, atau ubah"),
        ("belum-dipastikan", "Nomor melompat. Pastikan dahulu, atau ubah"),
    ]
    assert list_unconfirmed([*problems, Problem("lain"), Problem("lain", path="paket")]) == ["2026-10-05", NUMBER]


@pytest.mark.parametrize("spare", [[], ["2026-10-06"]])
def test_ticks_lift_their_doubts_and_leave_no_reason(spare):
    assert Consent(Caller.PERSON, ["2026-10-05", NUMBER, *spare], reason="Perlu").require([MONDAY, JUMP]) == ""


@pytest.mark.parametrize(
    ("doubt", "given", "code"),
    [
        (JUMP, {"reason": "Perlu"}, "belum-dipastikan"),
        (RENAMED, {"confirmed": [SUPPLIER]}, "perlu-alasan-terbit"),
        (RENAMED, {"reasons": {OVERDRAFT: "Perlu", SUPPLIER: ""}}, "perlu-alasan-terbit"),
        (UNJUDGED, {"confirmed": [UNSTATED], "reason": "Perlu"}, "naskah-belum-lengkap"),
    ],
)
def test_another_kind_of_consent_does_not_help(doubt, given, code):
    assert [one.kode for one in refuse(Consent(Caller.PERSON, **given), doubt)] == [code]


def test_the_history_gets_each_doubt_with_its_own_reason_and_no_advice():
    consent = Consent(Caller.PERSON, reasons={SUPPLIER: "Akta baru"}, reason="Pagu direvisi")
    history = consent.require([RENAMED, OVERDRAWN])
    assert history == "Nama diganti. Alasan: Akta baru · Melebihi sisa. Alasan: Pagu direvisi"


def test_a_change_is_asked_first_and_a_reason_last():
    person = Consent(Caller.PERSON)
    assert [one.kode for one in refuse(person, RENAMED, JUMP, UNJUDGED)] == ["naskah-belum-lengkap"]
    assert [one.kode for one in refuse(person, RENAMED, JUMP)] == ["belum-dipastikan"]


def test_a_program_must_only_justify_and_the_library_nothing():
    doubts = (MONDAY, RENAMED, OVERDRAWN, UNJUDGED)
    assert [one.message for one in refuse(Consent(Caller.PROGRAM), *doubts)] == ["Melebihi sisa"]
    assert Consent(Caller.LIBRARY).require(doubts) == ""


def test_a_program_is_asked_like_a_person_only_about_the_kinds_that_it_names():
    assert list_unconfirmed(refuse(Consent(Caller.PROGRAM, as_person=[DATE]), MONDAY, JUMP)) == ["2026-10-05"]


def test_a_doubt_that_spares_programs_stops_only_a_person():
    doubt = Doubt(SUPPLIER, Level.CONFIRM, "Nama diganti", spares_programs=True)
    assert Consent(Caller.PROGRAM, as_person=[SUPPLIER]).get_demand(doubt) is Demand.NOTHING
    assert Consent(Caller.PERSON).get_demand(doubt) is Demand.TICK
