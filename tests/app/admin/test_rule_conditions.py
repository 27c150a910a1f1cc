"""Conditions chosen as rows, or typed with ordinary amounts."""

from datetime import date
from itertools import product

import pytest
from lxml.html import fromstring
from starlette.testclient import TestClient

from pbj_rules import InputError, Office
from pbj_rules.app.admin.rule_preview import load_proposed
from pbj_rules.app.admin.rule_targets import list_targets, parse_change
from pbj_rules.app.web.admin.condition_form import ConditionForm
from pbj_rules.app.web.app import application
from pbj_rules.cli.init import write_office
from pbj_rules.engine.language.normal import alternatives
from pbj_rules.engine.language.parser import Vocabulary, parse_condition
from pbj_rules.office.model import get_parts
from pbj_rules.office.rule_edits import add_change
from tests.app.admin.proposals import TERMS, approve, build_tender
from tests.app.rule_edits import open_desk

TODAY = date(2026, 12, 1)
PA, POKJA = "penetap-pemenang-pa-kpa", "penetap-pemenang-pokja"
CHANGE = {"jenis": "keputusan", "id": "penetap-pemenang", **TERMS}


@pytest.fixture(scope="module")
def decisions():
    return {one.id: one for one in list_targets(get_parts(Office.open()), TODAY) if one.jenis == "keputusan"}


def parse_text(text):
    return parse_change(get_parts(Office.open()), CHANGE | {"nilai": {PA: text, POKJA: "Selain itu"}}, TODAY).nilai


def choose(target, **changes):
    rows = ConditionForm(target, target.nilai, {}).list_rows()[PA]
    fields = {f"{key}{at}": value for at, row in enumerate(rows, 1) for key, value in row._asdict().items()} | changes
    sent = {f"syarat.{PA}.{key[-1]}.{key[:-1]}": value for key, value in fields.items()}
    return ConditionForm(target, target.nilai, sent)


@pytest.mark.parametrize(
    "amount",
    ["Rp200.000.000", "200.000.000", "200 juta", "0,2 miliar", "Rp 200.000.000,- (dua ratus juta rupiah)", "200000000"],
)
def test_text_takes_money_and_keeps_otherwise(amount):
    assert parse_text(f"paket.pagu lebih dari {amount} dan tanggal >= 2027-01-01")[PA].startswith(
        "paket.pagu > 200000000 dan tanggal >= 2027-01-01"
    )
    assert parse_text(f"(paket.pagu > {amount})")[POKJA] == "selain itu"


@pytest.mark.parametrize(("text", "cause"), [("paket.pagu > Rp1.000,50", "sen"), ("selain itu", "satu cabang")])
def test_bad_text_names_its_cause(text, cause):
    with pytest.raises(InputError, match=cause):
        parse_text(text)


def test_shipped_conditions_survive_the_rows(decisions):
    for target in decisions.values():
        conditions, rows = target.conditions, ConditionForm(target, target.nilai, {}).list_rows()
        assert rows or len(target.cabang) == 1, target.id
        for branch, clauses in rows.items():
            texts = (conditions.write_clauses(clauses, ""), target.nilai[branch])
            written, shipped = (parse_condition(text, Vocabulary(conditions.symbols, {})) for text in texts)
            assert alternatives(written) == alternatives(shipped), branch


@pytest.mark.parametrize(
    ("changes", "cause"),
    [
        ({"nilai2": "banyak"}, "baris 2: “banyak”"),
        ({"banding1": "lebih dari"}, "baris 1: pilih pembanding"),
        ({"nilai3": "barang, mobil"}, "baris 3: “mobil”"),
        ({"nilai4": ""}, "baris 4: nilainya belum diisi"),
        ({"nilai5": "5 miliar"}, "baris 5: faktanya belum dipilih"),
        ({f"fakta{at}": "" for at in range(1, 5)}, "belum ada fakta"),
    ],
)
def test_bad_row_is_named(decisions, changes, cause):
    with pytest.raises(InputError, match=cause):
        choose(decisions["penetap-pemenang"], **changes).read_conditions()


def test_last_of_many_branches_takes_what_is_left(decisions):
    target = decisions["keputusan-pa"]
    first, *_, last = target.nilai
    typed = {first: "keputusan_pa = tender-ulang", last: "Selain itu"}
    office = Office.open()
    change = parse_change(get_parts(office), CHANGE | {"id": target.id, "nilai": typed}, TODAY)
    assert change.nilai == typed | {last: "selain itu"}
    engine = load_proposed(get_parts(office), add_change({}, change), change).engine
    for choice, branch in (("tender-ulang", first), ("menerima", last)):
        assert engine.decide(target.id, {"tanggal": "2027-01-04", "fakta": {"keputusan_pa": choice}}).aturan == branch


def test_removing_a_row_keeps_its_atau(decisions):
    text = choose(decisions["penetap-pemenang"], fakta3="").read_conditions()[PA]
    assert text.endswith(") atau paket.pagu > ambang_pa_umum")


@pytest.mark.lama
def test_threshold_is_changed_by_choosing(tmp_path):
    def send(address, changes):
        form = fromstring(client.get(address).text).xpath("//form[@action='/usulan/baru']")[0]
        return client.post("/usulan/baru", data=dict(form.form_values()) | TERMS | changes)

    write_office(tmp_path / "kantor")
    desk = open_desk(tmp_path / "kantor")
    client = TestClient(application(desk, "k", "Staf"), "http://127.0.0.1:8731", headers={"Authorization": "Bearer k"})
    address, chosen = "/usulan/baru?jenis=keputusan&aturan=penetap-pemenang", {f"syarat.{PA}.4.nilai": "50 miliar"}
    many = {"syarat.keputusan-pa-menerima.1.nilai": "menerima, tender ulang", "sisa": "keputusan-pa-menerima"}
    assert "ikut diubah" in send("/usulan/baru?jenis=keputusan&aturan=keputusan-pa", many).text
    assert "sama-sama diubah" in send(address, chosen | {f"nilai.{PA}": "paket.pagu > 1"}).text
    assert "Terbukti tanpa celah" in send(address, chosen).text
    assert 'value="Rp50.000.000.000"' in client.get("/usulan/baru?usulan=1").text
    approve(desk, desk.rule_changes.read(1))
    engine = Office.open(tmp_path / "kantor").engine
    for (kind, limit), more in product((("barang", 50 * 10**9), ("konsultansi", 10**10)), (0, 1)):
        result = engine.evaluate(build_tender("a", 3, jenis=kind, pagu=limit + more))
        assert result.keputusan[-1].nilai == ("pa-kpa" if more else "pokja")
