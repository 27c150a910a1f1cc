"""An office has one law on every route. Where nobody chose a law, it says so."""

import json

import pytest
from starlette.testclient import TestClient

from pbj_rules import Desk, Office, OfficeError, with_values
from pbj_rules.cli.main import main
from pbj_rules.office.setup import create_blank_office
from tests.app.web.admin.settings_forms import ANSWERS, connect
from tests.app.web.application import ADDRESS, create_app
from tests.app.web.application import KEY as SERVER_KEY
from tests.journeys.agreeing_routes.cases import (
    DAY,
    EXTENDED,
    LARGE_TENDER,
    ONE_LAW,
    QUORUM,
    SHORT_TENDER,
    SIGNER,
    WHO,
    catch_problem,
    facts,
    goods,
)
from tests.journeys.agreeing_routes.older_records import list_records
from tests.journeys.agreeing_routes.routes import ISSUING, Routes, find_decision, rename
from tests.office.hosting.cases import (
    AWARD,
    FAILURE,
    PERBUP,
    SHORT,
    Numbers,
    build_official,
    create_office,
    list_codes,
)

UNCHOSEN = "hukum-tak-dipilih"
NOTICE = "pengumuman-tender"
LEGAL_BASIS = "dasar_hukum: [{teks: Peraturan Presiden Nomor 16 Tahun 2018, berlaku_sejak: 2018-03-22}]\n"
PERBUP_LAW = f"regulasi: {PERBUP}\n"


@pytest.fixture(scope="module")
def one_law(tmp_path_factory):
    return Routes(create_office(tmp_path_factory.mktemp("satu") / "kantor", ONE_LAW))


@pytest.fixture(scope="module")
def no_law(tmp_path_factory):
    return create_office(tmp_path_factory.mktemp("tanpa"))


def ask_every_route(routes, case):
    """Return the outcome of the quorum by route."""
    office = routes.office
    results = routes.evaluate(case) | {
        "Engine.evaluate": office.engine.evaluate(case).to_dict(),
        "evaluate": office.evaluate(case).to_dict(),
        "evaluate a file": office.evaluate(routes.write(case)).to_dict(),
        "evaluate a saved case": office.evaluate(office.engine.read(case).to_dict()).to_dict(),
        "Desk with a file": routes.desk.begin(routes.write(rename(case)), WHO).result.to_dict(),
        "Desk with a Case": routes.desk.begin(office.engine.read(rename(case)), WHO).result.to_dict(),
        "HTTP package": routes.post("/kasus", rename(case), "hasil"),
        "pbj batch": routes.run_batch(case),
        "evaluate_batches": routes.run_arrow(case),
    }
    decisions = {route: find_decision(result, QUORUM) for route, result in results.items()}
    return {route: one["nilai"] for route, one in (decisions | routes.decide(QUORUM, case)).items()}


@pytest.mark.parametrize(
    ("law", "outcome"),
    [
        ({}, "terpenuhi"),
        ({"regulasi": None}, "terpenuhi"),
        ({"regulasi": ""}, "terpenuhi"),
        ({"regulasi": PERBUP}, "kurang"),
    ],
)
def test_every_route_follows_the_profile_unless_the_case_names_a_law(one_law, law, outcome):
    outcomes = ask_every_route(one_law, SHORT_TENDER | law)
    assert outcomes == dict.fromkeys(outcomes, outcome)
    status, story = one_law.run("explain", one_law.write(SHORT_TENDER | law))
    assert (status, f"kuorum-penawaran-{outcome}" in story) == (0, True), story


def test_the_profiles_law_draws_no_warning_and_issues_no_minutes_of_failure(one_law):
    office = one_law.office
    assert office.decide(QUORUM, DAY | facts(jumlah_penawaran=1)).peringatan == ()
    prepared = office.prepare(SHORT_TENDER)
    assert not [text for text in prepared.result.peringatan if "tidak memilih peraturan" in text]
    assert FAILURE not in prepared.result.get_decision(QUORUM).naskah


def test_a_decision_that_only_the_profiles_law_has_is_known(one_law):
    values = DAY | goods(900_000_000) | facts(sebab_gagal="tidak-ada")
    decisions = one_law.decide("pernyataan-gagal", values)
    stated = one_law.office.decide("pernyataan-gagal", values | {"regulasi": "berlaku"})
    assert {decision["nilai"] for decision in decisions.values()} == {stated.nilai}


@pytest.mark.parametrize(("law", "outcome", "warnings"), [(ONE_LAW, "terpenuhi", 0), ("", "kurang", 1)])
@pytest.mark.parametrize("switch", ["ya", "tidak"])
def test_the_switch_of_an_earlier_profile_changes_nothing(tmp_path, switch, law, outcome, warnings):
    office = create_office(tmp_path, f"{law}regulasi_untuk_program: {switch}\n")
    decision = office.decide(QUORUM, DAY | facts(jumlah_penawaran=2))
    assert (decision.nilai, len(decision.peringatan)) == (outcome, warnings)


def test_the_law_that_is_set_up_reaches_programs(tmp_path):
    create_blank_office(tmp_path)
    Desk.open(tmp_path).settings.set_up("Admin", ANSWERS | {"regulasi": "berlaku"})
    assert Office.open(tmp_path).decide(QUORUM, SHORT_TENDER).nilai == "terpenuhi"


@pytest.mark.parametrize("settings", ["", PERBUP_LAW])
def test_a_law_that_is_chosen_on_the_page_reaches_programs(tmp_path, settings):
    create_office(tmp_path, settings)
    response = connect(Desk.open(tmp_path)).post("/kantor/hukum", data={"regulasi": "berlaku"}, follow_redirects=False)
    assert response.status_code == 303
    office = Office.open(tmp_path)
    assert (office.profile.regulasi, office.decide(QUORUM, SHORT_TENDER).nilai) == ("berlaku", "terpenuhi")


def test_only_the_routes_that_read_issued_papers_keep_their_law(tmp_path):
    folder = tmp_path / "kantor"
    (issued,) = create_office(folder, PERBUP_LAW).render(SHORT_TENDER, only=[FAILURE], final=True)
    routes = Routes(create_office(folder, ONE_LAW))
    office = routes.office
    (again,) = office.render(SHORT_TENDER, only=[FAILURE], final=True)
    assert again.content == issued.content
    assert "kasus-berubah" not in list_codes(again)
    assert office.prepare(rename(SHORT_TENDER)).result.get_decision(QUORUM).nilai == "terpenuhi"
    joined = {
        "prepare": office.prepare(SHORT_TENDER).result.get_decision(QUORUM).nilai,
        "pbj run": find_decision(routes.run_json(SHORT_TENDER), QUORUM)["nilai"],
        "pbj explain": "kurang" if EXTENDED in routes.run("explain", routes.write(SHORT_TENDER))[1] else "terpenuhi",
        "Desk with a file": routes.desk.begin(routes.write(SHORT_TENDER), WHO).result.get_decision(QUORUM).nilai,
    }
    assert joined == dict.fromkeys(joined, "kurang")
    alone = {
        "evaluate": office.evaluate(SHORT_TENDER).get_decision(QUORUM).nilai,
        "decide": office.decide(QUORUM, SHORT_TENDER).nilai,
        "pbj batch": find_decision(routes.run_batch(SHORT_TENDER), QUORUM)["nilai"],
        "evaluate_batches": find_decision(routes.run_arrow(SHORT_TENDER), QUORUM)["nilai"],
    }
    assert alone == dict.fromkeys(alone, "terpenuhi")


@pytest.mark.parametrize("release", ["today", "0.9.0", "0.8.0"])
def test_a_case_with_a_hosts_records_keeps_its_law_when_the_profile_changes(one_law, tmp_path, release):
    numbers, earlier = Numbers(), create_office(tmp_path, PERBUP_LAW)
    papers = earlier.prepare(SHORT_TENDER, issued=(), numbers=numbers).render([FAILURE], final=True)
    records = list_records(papers, release)
    prepared = one_law.office.prepare(SHORT_TENDER, issued=iter(records), numbers=numbers)
    (again,) = prepared.render([FAILURE], final=True)
    assert (prepared.result.status, again.content) == ("gagal", papers[0].content)
    assert "kasus-berubah" not in list_codes(again)
    assert one_law.office.evaluate(SHORT_TENDER, issued=iter(records)).status == "gagal"


@pytest.mark.parametrize("later", [PERBUP_LAW, ""], ids=["another law", "no law"])
def test_a_case_with_issued_papers_keeps_its_law_when_the_profile_changes(tmp_path, later):
    case = with_values(SHORT, {"regulasi": None})
    create_office(tmp_path, ONE_LAW).render(case, only=["pengumuman-tender"], final=True)
    office = create_office(tmp_path, later)
    assert office.prepare(rename(case)).result.get_decision(QUORUM).nilai == "kurang"
    assert office.prepare(case).result.get_decision(QUORUM).nilai == "terpenuhi"


def test_stored_packages_keep_their_law_when_the_profile_chooses_one(tmp_path):
    folder = tmp_path / "kantor"
    before = Routes(create_office(folder))
    numbers = [before.desk.begin(given, WHO).id for given in (rename(SHORT_TENDER), before.write(SHORT_TENDER))]
    desk = Routes(create_office(folder, ONE_LAW)).desk
    for number in numbers:
        assert desk.package(number).result.status == "gagal"
        assert desk.fill(number, WHO, {"paket.lokasi": "Paringin"}).result.status == "gagal"


def test_the_shipped_samples_pass_in_an_office_with_its_own_law(one_law):
    status, printed = one_law.run("test")
    assert status == 0, printed[-2000:]


def test_an_office_says_where_national_law_would_reverse_an_unchosen_default(no_law):
    for case in (DAY | facts(jumlah_penawaran=2), SHORT_TENDER):
        (warning,) = no_law.decide(QUORUM, case).peringatan
        assert "diputus `kurang`" in warning
        assert "memutus `terpenuhi`" in warning
        assert no_law.decide(QUORUM, case | {"regulasi": PERBUP}).peringatan == ()
    for case in (DAY | facts(jumlah_penawaran_perpanjangan=2), SHORT_TENDER):
        assert [text for text in no_law.decide(EXTENDED, case).peringatan if "tidak memilih peraturan" in text]
    for count in (0, 3):
        assert no_law.decide(QUORUM, DAY | facts(jumlah_penawaran=count)).peringatan == ()


@pytest.mark.parametrize(
    ("roles", "is_warned"),
    [((), False), (("pa",), False), (("pa", "kpa"), False), (("kpa",), True), (("pa_kpa",), True)],
)
def test_pa_for_pa_kpa_matters_only_where_a_kpa_signs(no_law, roles, is_warned):
    officials = {role: build_official(number, "Kepala") for number, role in enumerate(roles, 1)}
    decision = no_law.decide(SIGNER, DAY | goods(120_000_000_000) | {"pejabat": officials})
    assert (decision.nilai, bool(decision.peringatan)) == ("pa-kpa", is_warned)
    case = with_values(LARGE_TENDER, {"pejabat.pa": None} | {f"pejabat.{role}": officials[role] for role in roles})
    for paper in no_law.render(case, only=["bahp", AWARD]):
        assert (UNCHOSEN in list_codes(paper)) is is_warned, paper.id


def test_a_broken_profile_never_leaves_its_cases_to_the_default_law(tmp_path, capsys):
    folder, cases = tmp_path / "kantor", tmp_path / "kasus.jsonl"
    create_office(folder, ONE_LAW)
    Desk.open(folder).begin(SHORT_TENDER, WHO)
    client = TestClient(create_app(Desk.open(folder)), ADDRESS, headers={"Authorization": f"Bearer {SERVER_KEY}"})
    with (folder / "profil.yaml").open("a", encoding="utf-8") as profile:
        profile.write("\nkalender: {libur: [rusak\n")
    values = {"tanggal": "2027-03-01", "fakta": {"jumlah_penawaran": 2}}
    with pytest.raises(OfficeError, match=r"profil\.yaml"):
        Office.open(folder).decide(QUORUM, values)
    cases.write_text(json.dumps({"kasus": "a", "sop": "tender-seleksi", **values}), "utf-8")
    assert main(["batch", str(cases), "--kantor", str(folder), "--out", str(tmp_path / "hasil.jsonl")]) != 0
    assert "profil.yaml" in capsys.readouterr().err
    assert {client.get(path).status_code for path in ("/", "/paket/1", "/api/sehat")} == {503}
    assert main(["backup", str(tmp_path / "cadangan.sqlite"), "--kantor", str(folder)]) == 0


@pytest.mark.parametrize("settings", ["kalender: {libur: [rusak\n", "regulsi: berlaku\n", "regulasi: berlku\n"])
def test_a_broken_profile_is_refused_at_once(tmp_path, settings):
    with pytest.raises(OfficeError, match=r"profil\.yaml"):
        create_office(tmp_path, settings)


def test_the_routes_give_one_number_and_one_refusal_under_a_short_profile(tmp_path):
    case = with_values(SHORT, {"regulasi": None})
    numbers, refusals = {}, {}
    for route in ISSUING:
        routes = Routes(create_office(tmp_path / route, ONE_LAW + LEGAL_BASIS))
        assert len((routes.folder / "profil.yaml").read_text("utf-8").splitlines()) == 6
        refusals[route] = routes.issue(route, rename(with_values(case, {"paket.nama": "None"})), NOTICE)
        numbers[route] = routes.issue(route, case, NOTICE)
    assert refusals == dict.fromkeys(ISSUING, refusals["Office.render"])
    assert refusals["Office.render"] == {"pemeriksaan-salah"}
    assert numbers == dict.fromkeys(ISSUING, "000.3/1/PENGUMUMAN-TENDER/2026")


def test_the_routes_give_one_refusal_of_a_case_in_bulk_too(one_law):
    case = with_values(SHORT_TENDER, {"fakta.jumlah_penawaran": "dua puluh x"})
    codes = one_law.evaluate(case) | one_law.decide(QUORUM, case)
    codes["pbj batch"] = one_law.run_batch(case)["kesalahan"][0]["kode"]
    codes["evaluate_batches"] = one_law.run_arrow(case)["kesalahan"][0]["kode"]
    assert codes == dict.fromkeys(codes, catch_problem(one_law.office.evaluate, case).kode)


@pytest.mark.parametrize("route", ISSUING)
def test_a_paper_that_national_law_would_reverse_waits_until_a_law_is_named(tmp_path, route):
    routes = Routes(create_office(tmp_path / "kantor"))
    assert routes.issue(route, rename(SHORT_TENDER), FAILURE) == {UNCHOSEN}
    assert routes.issue(route, SHORT_TENDER | {"regulasi": PERBUP}, FAILURE).startswith("000.3/1/")


def test_a_paper_that_both_laws_call_for_needs_no_choice(tmp_path):
    case = with_values(SHORT_TENDER, {"fakta.jumlah_penawaran": 0, "fakta.jumlah_penawaran_perpanjangan": 0})
    (paper,) = create_office(tmp_path).render(case, only=[FAILURE], final=True)
    assert UNCHOSEN not in list_codes(paper)


@pytest.mark.parametrize(("day", "notes"), [("2027-09-22", 0), ("2027-09-23", 1), ("2028-02-29", 1), ("2035-03-05", 1)])
def test_a_case_more_than_a_year_after_the_newest_law_has_a_note(one_law, day, notes):
    case = {"kasus": "kelak", "sop": "tender-seleksi", "tanggal": day} | facts(perubahan_dokumen=[], jumlah_penawaran=3)
    warnings = {
        "evaluate": one_law.office.evaluate(case).peringatan,
        "under the Perbup": one_law.office.evaluate(case | {"regulasi": PERBUP}).peringatan,
        "decide": one_law.office.decide(QUORUM, case).peringatan,
        "pbj batch": one_law.run_batch(case)["peringatan"],
    }
    counts = {route: sum("lebih dari setahun" in text for text in texts) for route, texts in warnings.items()}
    assert counts == dict.fromkeys(warnings, notes)
