"""A decimal arrives unchanged by every route, also 1,125, which could be read as a thousand."""

import json
from datetime import date
from decimal import Decimal

import jsonschema
import pytest
from lxml.html import fromstring

from pbj_rules import InputError, Office, Result
from pbj_rules.office.model import get_parts
from pbj_rules.office.schemas import schemas
from tests.app.admin.proposals import TERMS, approve
from tests.app.web.pages import words
from tests.journeys.calculating.offices import (
    WHO,
    build_claim,
    connect_owner,
    open_desk,
    read_paper,
    write_files,
    write_fuel_office,
)

NUMBERS = {"12,5": Decimal("12.5"), "-3": -3, "1,125": Decimal("1.125")}
IN_JSON = {"12,5": "12.5", "-3": -3, "1,125": "1.1250"}
HEAD = "kasus: klaim\nsop: bbm\ntanggal: 2026-12-18\n"


@pytest.fixture
def desk(same_path):
    return open_desk(write_fuel_office(same_path / "kantor"))


def get_approved(result):
    return result.keputusan[0].hasil["disetujui"]


@pytest.mark.parametrize(("typed", "number"), NUMBERS.items())
def test_a_mapping_and_a_file_take_it(typed, number, fuel, tmp_path):
    for given in (typed, number, IN_JSON[typed]):
        assert repr(get_approved(fuel.evaluate(build_claim(liter=given)))) == repr(number)
    for written in (typed, f'"{typed}"'):
        write_files(tmp_path, {"klaim.yaml": f"{HEAD}fakta:\n  liter: {written}\n"})
        result = fuel.evaluate(tmp_path / "klaim.yaml")
        assert get_approved(result) == number
    assert json.loads(result.to_json())["keputusan"][0]["hasil"] == {"disetujui": IN_JSON[typed]}


@pytest.mark.parametrize("typed", ["banyak", "0,12345678901", "1,2,3", "NaN", True])
def test_what_is_no_decimal_is_refused_at_its_place(typed, fuel):
    with pytest.raises(InputError, match=r"fakta\.liter"):
        fuel.evaluate(build_claim(liter=typed))


def test_a_table_takes_it(pbj, fuel, tmp_path):
    for separator in ",;":
        lines = [separator.join(["kasus", "sop", "tanggal", "fakta.liter"])]
        for typed in NUMBERS:
            lines.append(separator.join(["klaim", "bbm", "2026-12-18", f'"{typed}"']))
        write_files(tmp_path, {"klaim.csv": "\n".join(lines) + "\n"})
        out = tmp_path / f"hasil-{ord(separator)}.jsonl"
        pbj("batch", tmp_path / "klaim.csv", "--out", out, "--proses", 1, "--kantor", get_parts(fuel).folder)
        results = [Result.from_dict(json.loads(line)) for line in out.read_text("utf-8").splitlines()]
        assert [get_approved(result) for result in results] == list(NUMBERS.values())


def test_the_api_decides_on_it_and_on_its_own_spelling(desk):
    client = connect_owner(desk)
    for typed, written in IN_JSON.items():
        for given in (typed, written):
            lone = {"tanggal": "2026-12-18", "fakta": {"liter": given}}
            decision = client.post("/api/evaluasi/keputusan/penyetuju", json=lone).json()
            assert decision["hasil"] == {"disetujui": written}
            assert decision["parameter"]["batas_kecil"] == "1.1250"


def test_the_api_stores_it(desk):
    client = connect_owner(desk)
    schema = schemas(desk.office().engine)["kasus.schema.json"]
    for number, (typed, written) in enumerate(IN_JSON.items(), 1):
        for given in (typed, written):
            jsonschema.validate(build_claim(liter=given), schema)
        assert client.post("/api/kasus", json=build_claim(liter=typed) | {"kasus": f"klaim-{number}"}).is_success
        stored = client.get(f"/api/kasus/{number}").json()
        assert stored["hasil"]["keputusan"][0]["hasil"] == {"disetujui": written}


def test_the_pages_question_takes_it(desk):
    client = connect_owner(desk)
    for package, (typed, number) in enumerate(NUMBERS.items(), 1):
        desk.begin(build_claim() | {"kasus": f"klaim-{package}"}, WHO)
        page = fromstring(client.get(f"/paket/{package}").text)
        (form,) = page.xpath("//form[.//input[@name='nilai']]")
        assert form.inputs["nilai"].get("inputmode") != "numeric"  # that keyboard has no comma and no minus
        answered = client.post(form.action, data=dict(form.form_values()) | {"nilai": typed})
        assert get_approved(desk.package(package).result) == number
        assert typed in words(answered.text)


def test_the_list_editor_takes_it_and_keeps_it_when_saved_again(desk):
    desk.begin(build_claim("rekap"), WHO)
    client = connect_owner(desk)

    def send(typed):
        form = fromstring(client.get("/paket/1/daftar").text).get_element_by_id("isian-lain")
        sent = client.post("/paket/1/daftar", data=dict(form.form_values()) | typed)
        assert sent.is_success, words(sent.text)

    for row, typed in enumerate(NUMBERS, 1):
        send({"tambah": f"klaim.nota[{row}]"})
        send({f"klaim.nota[{row}].volume": typed})
    send({})
    assert desk.package(1).result.keputusan[0].hasil == {"semua": Decimal("10.625")}
    page = fromstring(client.get("/paket/1/daftar").text)
    assert [page.get_element_by_id(f"klaim.nota[{row}].volume").value for row in (1, 2, 3)] == list(NUMBERS)


@pytest.mark.parametrize("typed", NUMBERS)
def test_a_paper_prints_it_with_a_comma(typed, fuel):
    assert f". {typed} liter, pajak 2,5%." in read_paper(fuel, build_claim(liter=typed), "kupon")


def test_a_case_can_expect_it(pbj, fuel, tmp_path):
    for typed in NUMBERS:
        write_files(tmp_path, {"klaim.yaml": f'{HEAD}fakta: {{liter: "{typed}"}}'})
        for expected, status in ((typed, 0), (IN_JSON[typed], 0), ("1125", 1), ("3", 1)):
            write_files(tmp_path, {"harapan.yaml": f'klaim: {{hasil: {{disetujui: "{expected}"}}}}'})
            assert "klaim.yaml" in pbj("test", tmp_path, "--kantor", get_parts(fuel).folder, status=status)


@pytest.mark.parametrize(
    ("name", "typed", "number"),
    [("batas_sedang", "20,125", Decimal("20.125")), ("batas_kecil", "-3", -3), ("pajak", "1,125", Decimal("1.125"))],
)
def test_the_rule_editor_sets_a_parameter_to_it(name, typed, number, tmp_path):
    desk = open_desk(write_fuel_office(tmp_path / "kantor"))
    client = connect_owner(desk)
    page = fromstring(client.get(f"/usulan/baru?jenis=parameter&aturan={name}").text)
    (form,) = page.xpath("//form[@action='/usulan/baru']")
    sent = client.post(form.action, data=dict(form.form_values()) | TERMS | {"nilai": typed})
    assert sent.is_success, words(sent.text)
    assert typed in words(sent.text)
    assert fromstring(client.get("/usulan/baru?usulan=1").text).xpath("//input[@name='nilai']/@value") == [typed]
    approve(desk, desk.rule_changes.read(1))
    parameter = Office.open(tmp_path / "kantor").engine.on(date(2027, 1, 1)).regulation.parameter[name]
    assert (parameter.nilai, parameter.judul) == (number, name.replace("_", " ").capitalize())
