"""With `regulasi_untuk_program` an office has one law on every route. Where nobody chose a law, it says so."""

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
    facts,
    goods,
)
from tests.journeys.agreeing_routes.older_records import list_records
from tests.journeys.agreeing_routes.routes import Routes, find_decision, rename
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

KEY = "regulasi_untuk_program"
UNCHOSEN = "hukum-tak-dipilih"
AS_PACKAGES = {"Desk", "HTTP", "HTTP decide", "HTTP package"}


@pytest.fixture(scope="module")
def one_law(tmp_path_factory):
    return Routes(create_office(tmp_path_factory.mktemp("satu") / "kantor", ONE_LAW))


@pytest.fixture(scope="module")
def two_laws(tmp_path_factory):
    return Routes(create_office(tmp_path_factory.mktemp("dua") / "kantor", "regulasi: berlaku\n"))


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


def test_without_the_key_programs_keep_the_default_and_are_told_of_it(two_laws):
    outcomes = ask_every_route(two_laws, SHORT_TENDER)
    assert outcomes == {route: "terpenuhi" if route in AS_PACKAGES else "kurang" for route in outcomes}
    office = two_laws.office
    for warnings in (
        office.decide(QUORUM, SHORT_TENDER).peringatan,
        office.engine.decide(QUORUM, SHORT_TENDER).peringatan,
        office.evaluate(SHORT_TENDER).peringatan,
        two_laws.run_json(SHORT_TENDER)["peringatan"],
    ):
        assert len([text for text in warnings if f"`{KEY}: ya`" in text]) == 1


@pytest.mark.parametrize("settings", [f"regulasi: berlaku\n{KEY}: tidak\n", f"{KEY}: ya\n"])
def test_the_key_switched_off_or_without_a_law_changes_nothing(tmp_path, settings):
    decision = create_office(tmp_path, settings).decide(QUORUM, DAY | facts(jumlah_penawaran=2))
    assert (decision.nilai, len(decision.peringatan)) == ("kurang", 1)


def test_setting_up_writes_the_key(tmp_path):
    create_blank_office(tmp_path)
    Desk.open(tmp_path).settings.set_up("Admin", ANSWERS | {"regulasi": "berlaku"})
    assert Office.open(tmp_path).decide(QUORUM, SHORT_TENDER).nilai == "terpenuhi"


@pytest.mark.parametrize(("settings", "outcome"), [("", "terpenuhi"), (f"regulasi: {PERBUP}\n", "kurang")])
def test_only_the_first_choice_of_a_law_on_the_page_writes_the_key(tmp_path, settings, outcome):
    create_office(tmp_path, settings)
    response = connect(Desk.open(tmp_path)).post("/kantor/hukum", data={"regulasi": "berlaku"}, follow_redirects=False)
    assert response.status_code == 303
    office = Office.open(tmp_path)
    assert (office.profile.regulasi, office.decide(QUORUM, SHORT_TENDER).nilai) == ("berlaku", outcome)


def test_a_case_with_papers_in_the_store_keeps_its_law_when_the_key_is_added(tmp_path):
    folder = tmp_path / "kantor"
    (issued,) = create_office(folder, "regulasi: berlaku\n").render(SHORT_TENDER, only=[FAILURE], final=True)
    routes = Routes(create_office(folder, ONE_LAW))
    office = routes.office
    (again,) = office.render(SHORT_TENDER, only=[FAILURE], final=True)
    assert again.content == issued.content
    assert "kasus-berubah" not in list_codes(again)
    assert office.evaluate(rename(SHORT_TENDER)).get_decision(QUORUM).nilai == "terpenuhi"
    outcomes = {
        "prepare": office.prepare(SHORT_TENDER).result.get_decision(QUORUM).nilai,
        "evaluate": office.evaluate(SHORT_TENDER).get_decision(QUORUM).nilai,
        "decide": office.decide(QUORUM, SHORT_TENDER).nilai,
        "pbj run": find_decision(routes.run_json(SHORT_TENDER), QUORUM)["nilai"],
        "pbj batch": find_decision(routes.run_batch(SHORT_TENDER), QUORUM)["nilai"],
        "pbj explain": "kurang" if EXTENDED in routes.run("explain", routes.write(SHORT_TENDER))[1] else "terpenuhi",
        "Desk with a file": routes.desk.begin(routes.write(SHORT_TENDER), WHO).result.get_decision(QUORUM).nilai,
    }
    assert outcomes == dict.fromkeys(outcomes, "kurang")
    assert find_decision(routes.run_batch(rename(SHORT_TENDER)), QUORUM)["nilai"] == "terpenuhi"


def test_arrow_rows_keep_the_law_of_their_issued_papers(tmp_path):
    pyarrow = pytest.importorskip("pyarrow")
    from pbj_rules.bulk import evaluate_batches

    create_office(tmp_path, "regulasi: berlaku\n").render(SHORT_TENDER, only=[FAILURE], final=True)
    rows = [{"isi": json.dumps(case, default=str)} for case in (SHORT_TENDER, rename(SHORT_TENDER))]
    (batch,) = evaluate_batches([pyarrow.RecordBatch.from_pylist(rows)], create_office(tmp_path, ONE_LAW))
    assert [dict(row["keputusan"])[QUORUM] for row in batch.to_pylist()] == ["kurang", "terpenuhi"]


@pytest.mark.parametrize("release", ["today", "0.9.0", "0.8.0"])
def test_a_case_with_a_hosts_records_keeps_its_law_when_the_key_is_added(one_law, two_laws, release):
    numbers = Numbers()
    papers = two_laws.office.prepare(SHORT_TENDER, issued=(), numbers=numbers).render([FAILURE], final=True)
    records = list_records(papers, release)
    prepared = one_law.office.prepare(SHORT_TENDER, issued=iter(records), numbers=numbers)
    (again,) = prepared.render([FAILURE], final=True)
    assert (prepared.result.status, again.content) == ("gagal", papers[0].content)
    assert "kasus-berubah" not in list_codes(again)
    assert not [text for text in prepared.result.peringatan if KEY in text]
    assert one_law.office.evaluate(SHORT_TENDER, issued=iter(records)).status == "gagal"


@pytest.mark.parametrize("later", [f"regulasi: {PERBUP}\n{KEY}: ya\n", "regulasi: berlaku\n"], ids=["law", "no key"])
def test_a_case_with_issued_papers_keeps_its_law_when_the_profile_changes(tmp_path, later):
    case = with_values(SHORT, {"regulasi": None})
    create_office(tmp_path, ONE_LAW).render(case, only=["pengumuman-tender"], final=True)
    office = create_office(tmp_path, later)
    assert office.evaluate(rename(case)).get_decision(QUORUM).nilai == "kurang"
    assert office.evaluate(case).get_decision(QUORUM).nilai == "terpenuhi"
    assert office.decide(QUORUM, case).nilai == "terpenuhi"


def test_stored_packages_keep_their_law_when_the_key_is_added(tmp_path):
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


def test_a_comment_in_a_broken_profile_chooses_no_law(tmp_path):
    folder = tmp_path / "kantor"
    create_office(folder)
    with (folder / "profil.yaml").open("a", encoding="utf-8") as profile:
        profile.write(f"\n# {KEY}: ya\nkalender: {{libur: [rusak\n")
    decision = Office.open(folder).decide(QUORUM, {"tanggal": "2027-03-01", "fakta": {"jumlah_penawaran": 2}})
    assert decision.nilai == "kurang"


@pytest.mark.parametrize("address", ["Jalan Contoh 5", "Jalan Contoh #5"])
def test_a_value_in_a_broken_profile_hides_no_key_on_its_line(tmp_path, address):
    folder = tmp_path / "kantor"
    create_office(folder)
    profile = json.dumps({"alamat": address, "regulasi": "perpres-12-2021", KEY: True})
    (folder / "profil.yaml").write_text(profile.removesuffix("}"), "utf-8")
    with pytest.raises(OfficeError, match=r"profil\.yaml"):
        Office.open(folder).decide(QUORUM, {"tanggal": "2027-03-01", "fakta": {"jumlah_penawaran": 2}})
