"""Another district names its own regulation, and states only what differs."""

import shutil

import pytest

from pbj_rules import Desk, Engine, RuleError
from pbj_rules.runtime.resources import rules_directory
from tests.engine.regulation.amendments.authoring import (
    AUDIT,
    PERBUP,
    create_office,
    load_rules,
    load_sample,
    read_text,
    write_rules,
)

ID, TITLE = "perbup-andai-7-2020", "Peraturan Bupati Andai Nomor 7 Tahun 2020"
HEAD = f"id: {ID}\njudul: {TITLE}\n"
DAYS = "parameter: [{id: masa_audit_hari, nilai: 14}]"
ROLE = "peran: [{id: camat-andai, nama: Camat}]"


@pytest.fixture(scope="module")
def office(tmp_path_factory):
    return create_office(tmp_path_factory.mktemp("district") / "kantor", regulasi=HEAD, parameter=DAYS)


@pytest.mark.parametrize("law", [None, ID, "berlaku"])
def test_its_number_holds_and_is_cited_as_its_own(office, law):
    result = office.engine.evaluate(load_sample(AUDIT) | {"regulasi": law})
    decision = result.get_decision("masa-audit")
    assert result.regulasi == ("perpres-16-2018" if law == "berlaku" else ID)
    assert decision.parameter["masa_audit_hari"] == 14
    assert TITLE in decision.sumber.pasal


def test_its_decision_does_not_quote_the_number_that_it_replaced(office):
    assert "30 hari" not in office.engine.evaluate(load_sample(AUDIT)).get_decision("masa-audit").kutipan


def test_the_review_sheet_says_whose_words_it_quotes(office):
    prepared = office.prepare(load_sample(AUDIT))
    sheet = read_text(prepared.reference.sheet().content)
    assert f"{TITLE} (yang tidak diubahnya dikutip dari Peraturan Bupati Balangan" in sheet
    letter = read_text(prepared.render()[-1].content)
    assert TITLE in letter
    assert "setelan kantor" not in letter


def test_with_a_base_it_may_add_roles(tmp_path):
    regulation = Engine.default(write_rules(tmp_path, regulasi=f"{HEAD}dasar: {PERBUP}", peran=ROLE)).regulation
    assert (regulation.nama, len(regulation.sop)) == (ID, 13)
    assert "camat-andai" in regulation.peran


def test_adding_a_role_without_a_base_says_what_to_write(tmp_path):
    with pytest.raises(RuleError, match=f"dasar: {PERBUP}"):
        Engine.default(write_rules(tmp_path, regulasi=HEAD, parameter=DAYS, peran=ROLE))


def test_an_unknown_base_is_refused(tmp_path):
    with pytest.raises(RuleError, match="`perbup-lain` tidak dapat menjadi dasar"):
        load_rules(tmp_path, regulasi=f"{HEAD}dasar: perbup-lain")


def test_a_stored_package_keeps_the_districts_rules(tmp_path):
    folder = tmp_path / "kantor"
    create_office(folder, regulasi=HEAD, parameter=DAYS)
    package = Desk.open(folder).begin(load_sample(AUDIT) | {"regulasi": ID}, "Staf")
    shutil.rmtree(folder / "aturan")
    result = Desk.open(folder).package(package.id).result
    assert result.regulasi == ID
    assert result.get_decision("masa-audit").parameter["masa_audit_hari"] == 14


def test_a_whole_copy_is_not_discarded_in_silence(tmp_path):
    folder = shutil.copytree(rules_directory() / PERBUP, tmp_path / "aturan")
    engine = Engine.default(write_rules(folder, regulasi=HEAD))
    assert engine.evaluate(load_sample(AUDIT) | {"regulasi": None}).regulasi == ID
    result = engine.evaluate(load_sample(AUDIT) | {"regulasi": "berlaku"})
    assert f"aturan kantor `{ID}` tidak dipakai" in " ".join(result.peringatan)
