"""With its start fixed, a deadline stays put however late the act is, and is a finding just when it is missed."""

from datetime import date, timedelta
from random import Random

import pytest

from pbj_rules import Office
from pbj_rules.office.model import get_parts
from tests.documents.schedule.deadlines.scenes import (
    EXAMPLE,
    LAWS,
    MISSED,
    REQUEST,
    SCENES,
    count_deadline,
    date_case,
    draw_acts,
    write_own_office,
)
from tests.support.trials import sizes, subset

LATENESS = {scene.finding for scene in SCENES.values()}
# A waiting period for the qualification's objections is tried through the answer's deadline, which runs from it.
UNTRIED = {"masa-sanggah-kualifikasi"}


def get_regulation(law):
    case = SCENES["perintah-mulai-kerja"].build_case(law, LAWS[law])
    return EXAMPLE.engine.ruling(EXAMPLE.engine.read(case)).regulation


def list_deadlines(law):
    limits = get_regulation(law).tenggat.values()
    return {limit.id for limit in limits if limit.batas in ("paling-lambat", "menunggu")} - UNTRIED


def read_printed(prepared, name):
    paper, _, entry = name.partition(".")
    return prepared.context(paper)[entry]


def select_lateness(findings, scene):
    """Return the ids of the findings about a scene's act. What follows a late act may be late too."""
    return [finding.id for finding in findings if finding.id in (scene.finding, MISSED)]


def list_lateness(prepared, paper):
    """Return the ids of the findings of lateness that the named paper's signer is told."""
    (draft,) = prepared.render([paper])
    return [warning.pemeriksaan for warning in draft.peringatan if warning.pemeriksaan in LATENESS]


@pytest.mark.parametrize("law", LAWS)
def test_every_deadline_of_a_law_has_a_scene(law):
    assert get_regulation(law).id == law
    assert list_deadlines(law) <= SCENES.keys()


@sizes("starts", 1, 8)
@pytest.mark.parametrize("law", LAWS)
def test_a_laws_deadline_stays_put_and_is_found_missed_just_when_it_is(law, starts):
    regulation, calendar = get_regulation(law), get_parts(EXAMPLE).calendar
    for name, scene in SCENES.items():
        deadline_id = name.partition(",")[0]
        if deadline_id not in list_deadlines(law):
            continue
        random = Random(f"{law} {name}")
        case = scene.build_case(law, LAWS[law])
        for _ in range(starts):
            start = calendar.open_from(LAWS[law] + timedelta(random.randint(40, 100)))
            period_end = count_deadline(calendar, regulation.tenggat[scene.through], start) if scene.through else start
            deadline = count_deadline(calendar, regulation.tenggat[deadline_id], period_end)
            printed = period_end if scene.through else deadline
            for act in draw_acts(random, period_end, deadline):
                days = {scene.start: start, scene.act: act}
                prepared = EXAMPLE.prepare(date_case(case, days), issued=())
                found = select_lateness(prepared.findings, scene)
                expected = [scene.finding] if act > deadline else []
                assert found == expected, (name, days)
                assert EXAMPLE.schedule(prepared.typed).limit(deadline_id).selesai == deadline, (name, days)
                if scene.printed:
                    assert read_printed(prepared, scene.printed) == printed, (name, days)
            assert list_lateness(prepared, scene.paper).count(scene.finding) == 1, name

            if scene.printed.endswith("sanggah_akhir"):  # without a schedule, somebody types it
                days[scene.printed] = printed
            for act in (deadline, deadline + timedelta(1)):
                unscheduled = date_case(case, days | {scene.act: act}, is_scheduled=False)
                found = select_lateness(EXAMPLE.check(unscheduled), scene)
                assert found == ([scene.finding] if act > deadline else []), (name, days, act)


@pytest.mark.parametrize("name", [name for name in SCENES if name != "masa-sanggah"])
def test_nothing_is_late_while_its_start_is_only_planned(name):
    law, scene = "peraturan-lkpp-3-2026", SCENES[name]
    first_papers = {"prakualifikasi": "pengumuman-prakualifikasi", "tender-seleksi": "pengumuman-tender"}
    days = {scene.act: date(2027, 3, 1)}
    if scene.sop in first_papers:  # so the plan cannot simply start later
        days[f"{first_papers[scene.sop]}.tanggal"] = LAWS[law]
    else:
        days["tembusan-hasil.tanggal"] = LAWS[law]
    for is_scheduled in (True, False):
        case = date_case(scene.build_case(law, LAWS[law]), days, is_scheduled=is_scheduled)
        assert [finding.pesan for finding in EXAMPLE.check(case) if finding.id in LATENESS] == []


@pytest.fixture(scope="module")
def own_office(tmp_path_factory):
    folder = write_own_office(tmp_path_factory.mktemp("tenggat") / "kantor")
    with (folder / "profil.yaml").open("a", encoding="utf-8") as profile:
        profile.write("\nkalender: {libur: {2026-12-29: Hari jadi kabupaten}}\n")
    return Office.open(folder)


@sizes("starts", 2, 30)
@pytest.mark.parametrize("is_scheduled", subset([True, False], [False]))
@pytest.mark.parametrize(
    ("sop", "name", "typed_start"),
    [
        ("informasi", "batas-jawab", False),
        ("telaah", "batas-telaah", True),
        ("teliti", "batas-teliti", False),
        ("teliti", "batas-teliti", True),
    ],
)
def test_an_own_deadline_stays_put_and_is_found_missed_just_when_it_is(
    own_office, sop, name, typed_start, is_scheduled, starts
):
    random, calendar = Random(name), get_parts(own_office).calendar
    for _ in range(starts):
        first_day = calendar.open_from(date(2026, 12, 10) + timedelta(random.randint(0, 20)))
        start = calendar.after(first_day, random.randint(0, 9), working=True) if typed_start else first_day
        case = REQUEST | {"sop": sop, "tanggal": first_day}
        limit = own_office.engine.ruling(own_office.engine.read(case)).regulation.tenggat[name]
        deadline = count_deadline(calendar, limit, start)
        for act in (start, *draw_acts(random, start, deadline)):
            days = {"surat.tanggal": act} | ({"catatan.tanggal": start} if typed_start else {})
            prepared = own_office.prepare(date_case(case, days, is_scheduled=is_scheduled), issued=())
            assert read_printed(prepared, "surat.batas") == deadline, days
            assert own_office.schedule(prepared.typed).limit(name).selesai == deadline, days
            assert list_lateness(prepared, "surat") == ([MISSED] if act > deadline else []), days
            assert [finding.id for finding in prepared.findings].count(MISSED) == (act > deadline)
