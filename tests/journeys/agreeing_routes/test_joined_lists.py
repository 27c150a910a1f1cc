"""A case's or a host's blacklist adds to the office's, and only a revocation lifts a sanction."""

import json
import pickle
from datetime import date

import pytest

from pbj_rules import InputError, Office, OfficeError, with_values
from pbj_rules.cli.main import main
from pbj_rules.office.layout import BLACKLIST
from pbj_rules.office.model import get_parts
from tests.journeys.agreeing_routes.cases import SCREENING, UNANSWERED, ask
from tests.journeys.agreeing_routes.routes import ISSUING, Routes, find_decision
from tests.journeys.case_views.hosts import EARLIER
from tests.office.hosting.cases import APPLICANT, AWARD, SANCTION, TENDER, create_office, get_warning, prepare_hosted

CASE = with_values(APPLICANT, {"daftar_hitam": None})
OTHER = SANCTION | {"nama": "CV Lain", "npwp": "007654321735000", "nomor_sk": "8/SK/2026"}
WINNER = SANCTION | {"nama": "CV Uji Dua", "npwp": "012345628735000"}
ENDED = SANCTION | {"mulai": "2012-01-01", "selesai": "2013-12-31", "nomor_sk": "1/SK/2012"}
MASKED = {"npwp": "01.2**.***.*-735.000"}
REVOKED = {"status": "dibatalkan"}
LISTED, CLEAR = "masuk", "tidak-masuk"
LISTED_WINNER = "pemenang-dalam-daftar-hitam"


def import_list(folder, entry, *options):
    """Return the exit status of importing a list with one entry."""
    table = folder.parent / "daftar.csv"
    table.write_text(f"{','.join(entry)}\n{','.join(entry.values())}\n", encoding="utf-8")
    return main(["blacklist", str(table), "--kantor", str(folder), *options])


@pytest.fixture
def folder(tmp_path):
    return get_parts(create_office(tmp_path / "kantor")).folder


@pytest.fixture(scope="module")
def listed_winner(tmp_path_factory):
    """The routes of an office whose imported list has the winner of `TENDER`."""
    folder = get_parts(create_office(tmp_path_factory.mktemp("pemenang") / "kantor")).folder
    assert import_list(folder, WINNER) == 0
    return Routes(Office.open(folder))


def screen(office, case=CASE):
    return office.decide(SCREENING, case).nilai


def run_batch(folder, entries):
    cases, listed, out = (folder.parent / name for name in ("kasus.jsonl", "daftar.json", "hasil.jsonl"))
    cases.write_text(json.dumps(CASE), encoding="utf-8")
    listed.write_text(json.dumps(entries), encoding="utf-8")
    options = ["--daftar-hitam", str(listed), "--kantor", str(folder), "--out", str(out), "--proses", "1"]
    assert main(["batch", str(cases), *options]) == 0
    return json.loads(out.read_text(encoding="utf-8"))


@pytest.mark.parametrize(
    ("offices", "own", "expected"),
    [
        (SANCTION, [], LISTED),
        (SANCTION, [OTHER], LISTED),
        (SANCTION, [OTHER, SANCTION], LISTED),
        (SANCTION, [ENDED], LISTED),
        (SANCTION, [SANCTION | {"mulai": "2026-04-01"}], LISTED),
        (SANCTION, [SANCTION | {"selesai": "2026-02-04"}], LISTED),
        (SANCTION, [SANCTION | {"nama": "UJI SATU, CV"}], LISTED),
        (SANCTION, [SANCTION | MASKED], LISTED),
        (SANCTION | MASKED, [SANCTION], LISTED),
        (SANCTION, [SANCTION | REVOKED], CLEAR),
        (SANCTION | MASKED, [SANCTION | REVOKED], CLEAR),
        (SANCTION, [ENDED | REVOKED], LISTED),
        (SANCTION, [OTHER | REVOKED], LISTED),
        (OTHER, [], CLEAR),
        (OTHER, [SANCTION], LISTED),
        (ENDED, [OTHER], CLEAR),
        (SANCTION | REVOKED, [OTHER], CLEAR),
    ],
)
def test_every_route_joins_the_lists_alike(folder, offices, own, expected):
    assert import_list(folder, offices) == 0
    with_own_list = CASE | {"daftar_hitam": own}
    routes = {
        "the case's list and the imported one": (Office.open(folder), with_own_list),
        "the case's list and the host's": (Office.open(blacklist=[offices]), with_own_list),
        "the case's list and both": (Office.open(folder, blacklist=[offices]), with_own_list),
        "the case's list and a host's that lacks it too": (Office.open(folder, blacklist=[OTHER]), with_own_list),
        "the host's list and the imported one": (Office.open(folder, blacklist=own), CASE),
    }
    for route, (office, case) in routes.items():
        assert screen(office, case) == expected, route
        assert office.evaluate(case).get_decision(SCREENING).nilai == expected, route
    if own:
        assert find_decision(run_batch(folder, own), SCREENING)["nilai"] == expected


def test_a_revocation_that_may_be_another_firms_clears_nobody():
    case = CASE | {"daftar_hitam": [SANCTION | MASKED | REVOKED]}
    assert ask(Office.open(blacklist=[SANCTION]), SCREENING, case) == UNANSWERED


def test_an_open_office_with_a_hosts_list_heeds_a_later_import(folder):
    office = Office.open(folder, blacklist=[OTHER])
    assert screen(office) == CLEAR
    assert import_list(folder, SANCTION) == 0
    assert screen(office) == screen(pickle.loads(pickle.dumps(office))) == LISTED


def test_a_damaged_import_stops_a_host_with_its_own_list(folder):
    (folder / BLACKLIST).write_text("{", encoding="utf-8")
    with pytest.raises(OfficeError, match=BLACKLIST):
        screen(Office.open(folder, blacklist=[OTHER]))


def test_an_empty_list_clears_no_applicant_on_any_route(folder):
    assert import_list(folder, SANCTION) == 0
    routes, case = Routes(Office.open(folder)), CASE | {"daftar_hitam": []}
    results = routes.evaluate(case) | {"pbj batch": routes.run_batch(case), "evaluate_batches": routes.run_arrow(case)}
    assert {route: result["status"] for route, result in results.items()} == dict.fromkeys(results, "ditolak")


def test_an_officer_cannot_clear_a_firm_that_only_the_offices_list_has():
    case = CASE | {"daftar_hitam": [], "fakta": {"masuk_daftar_hitam": False}}
    assert ask(Office.open(blacklist=[SANCTION]), SCREENING, case) == "jawaban-bertentangan"


@pytest.mark.parametrize("route", ISSUING)
def test_an_empty_list_lets_no_listed_firm_win(listed_winner, route):
    case = TENDER | {"kasus": route.replace(" ", "-").replace(".", "-").lower(), "daftar_hitam": []}
    assert "pemeriksaan-salah" in listed_winner.issue(route, case, AWARD)


def test_a_reason_that_cites_no_decree_lets_no_listed_firm_win(listed_winner):
    reasons = {LISTED_WINNER: "x", "peserta-dalam-daftar-hitam-tidak-gugur": "x"}
    with pytest.raises(InputError) as refusal:
        prepare_hosted(TENDER | {"alasan": reasons}, listed_winner.office).render([*EARLIER, AWARD], final=True)
    assert {problem.kode for problem in refusal.value.problems} == {"sanksi"}


def test_without_any_list_the_award_says_that_its_winner_was_not_screened():
    *_, award = prepare_hosted(with_values(TENDER, {"daftar_hitam": None})).render([*EARLIER, AWARD], final=True)
    assert get_warning(award, "tak-terperiksa").pemeriksaan == LISTED_WINNER


@pytest.mark.parametrize(("own", "is_found"), [(None, True), ([], True), ([WINNER | REVOKED], False)])
def test_a_batch_screens_its_bidders_unasked(listed_winner, own, is_found):
    case = with_values(TENDER, {"daftar_hitam": own})
    for result in listed_winner.run_batch(case), listed_winner.run_arrow(case):
        findings = [finding["id"] for finding in result.get("pemeriksaan") or ()]
        assert (LISTED_WINNER in findings) is is_found


def test_an_import_keeps_a_running_sanction_unless_it_is_told_to_drop_it(folder, capsys):
    assert import_list(folder, SANCTION | {"selesai": f"{date.today().year + 1}-01-04"}) == 0
    stored = (folder / BLACKLIST).read_bytes()
    assert import_list(folder, OTHER) == 2
    refusal = " ".join(capsys.readouterr().err.split())
    assert SANCTION["nama"] in refusal
    assert "--hapus-sanksi 1" in refusal
    assert (folder / BLACKLIST).read_bytes() == stored
    assert import_list(folder, OTHER, "--hapus-sanksi", "1") == 0
    assert screen(Office.open(folder)) == CLEAR
