"""One dated file changes the rules of an office, or the shipped rules, and everything cites it."""

import shutil
from datetime import date

import pytest

from pbj_rules import Desk, Engine, Office
from pbj_rules.audit.rulebook import rule_book
from pbj_rules.engine.explanation.departures import Departures
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import rules_directory
from tests.engine.regulation.amendments.authoring import (
    AMENDMENT,
    AUDIT,
    BASIS,
    HEADING,
    NEWEST,
    PERBUP,
    create_office,
    load_rules,
    load_sample,
    read_text,
    write_rules,
    write_template,
)
from tests.support.answering import plan_answers, refuse

EVE, FIRST_DAY = date(2020, 3, 31), date(2020, 4, 1)
WORDS = "akun auditor berlaku 14 hari"
TENDER = "tender-seleksi/barang-tepat-100-miliar-ditetapkan-pokja"
LATER = """sejak: 2021-01-01
dasar_hukum: Perbup 1/2021
parameter: [{id: masa_audit_hari, nilai: 21}]
sop: [{sop: tender-seleksi, hapus: ["11z"]}]
"""


@pytest.fixture(scope="module")
def office(tmp_path_factory):
    folder = tmp_path_factory.mktemp("amended") / "kantor"
    create_office(folder, perubahan=AMENDMENT)
    write_rules(folder / "isian", **{"persetujuan-sekda": "isian: {}"})
    write_template(folder / "naskah/persetujuan-sekda.docx", "Kami menyetujui hasil {{ nama_paket }}.")
    return Office.open(folder)


@pytest.fixture(scope="module")
def shipped(tmp_path_factory):
    rules = shutil.copytree(rules_directory(), tmp_path_factory.mktemp("shipped") / "rules")
    write_rules(rules / PERBUP, perubahan=AMENDMENT)
    return Engine.with_regulations(rules / PERBUP, rules / NEWEST)


@pytest.fixture(params=["office", "shipped"])
def amended(request):
    found = request.getfixturevalue(request.param)
    return found.engine if request.param == "office" else found


def decide_audit(engine, day):
    case = {"kasus": "a", "sop": "registrasi-auditor", "tanggal": day, "fakta": load_sample(AUDIT)["fakta"]}
    return engine.evaluate(case).get_decision("masa-audit")


@pytest.mark.parametrize("sample", [TENDER, AUDIT, "pelaksanaan-kontrak/administrasi-diperbaiki-dua-kali"])
def test_an_earlier_case_keeps_the_earlier_law(amended, engine, sample):
    case = load_sample(sample) | {"tanggal": EVE}
    result, expected = amended.evaluate(case), engine.evaluate(case)
    assert (result.jalur, result.keputusan) == (expected.jalur, expected.keputusan)


def test_a_decision_has_the_new_number_and_its_words(amended):
    decision = decide_audit(amended, FIRST_DAY)
    assert decision.hasil["masa_audit_selesai"] == "2020-04-15"
    assert decision.kutipan == WORDS
    assert BASIS in decision.sumber.pasal


def test_a_number_without_words_is_stated_in_the_source(amended):
    decision = amended.evaluate(load_sample(TENDER)).get_decision("penetap-pemenang")
    assert decision.nilai == "pa-kpa"
    assert BASIS in decision.sumber.pasal
    assert "Rp50.000.000.000" in decision.sumber.kutipan


@pytest.mark.parametrize(("day", "days"), [(EVE, 5), (FIRST_DAY, 7)])
def test_a_deadline_changes_with_its_parameter(amended, day, days):
    regulation = amended.on(day).regulation
    assert regulation.tenggat["masa-sanggah"].lama == regulation.parameter["masa_sanggah_hari"].nilai == days


def test_a_new_row_asks_its_own_fact(amended):
    assert [question.fakta for question in amended.questions(load_sample(TENDER))] == ["sekda_setuju"]
    result = amended.evaluate(load_sample(TENDER, sekda_setuju=[False, True]))
    assert (result.status, result.jalur.count("tender-seleksi/11")) == ("selesai", 2)
    assert BASIS in result.get_decision("persetujuan-sekda").sumber.pasal


def test_a_branch_leads_elsewhere(amended):
    case = load_sample("laporan-pemilihan/laporan-dikembalikan-koreksi-ditunggu") | {"tanggal": FIRST_DAY}
    result = amended.evaluate(case)
    assert result.jalur.count("laporan-pemilihan/2") == 2
    assert result.get_decision("pengesahan-laporan").kutipan == "laporan disusun ulang"


def test_removed_rows_are_passed(amended):
    result = amended.evaluate(load_sample("pelaksanaan-kontrak/administrasi-diperbaiki-dua-kali"))
    assert result.jalur[-2:] == ("pelaksanaan-kontrak/14", "pelaksanaan-kontrak/20")


def test_a_check_starts_on_its_day(office):
    for day in (EVE, FIRST_DAY):
        findings = office.check(load_sample(TENDER) | {"tanggal": day})
        assert ("pagu-besar" in [finding.id for finding in findings]) == (day == FIRST_DAY)


def test_national_law_keeps_its_own_limit_and_takes_the_new_row(shipped):
    case = load_sample("tender-seleksi/pedoman-tanpa-sanggah") | {"paket": {"jenis": "barang", "pagu": 60_000_000_000}}
    result = shipped.evaluate(case)
    assert result.get_decision("penetap-pemenang").nilai == "pokja"
    assert result.jalur[-1] == "tender-seleksi/11z"


def test_amendments_follow_their_dates_and_not_their_file_names(tmp_path):
    engine = Engine.default(write_rules(tmp_path, a=LATER, b=AMENDMENT))
    assert decide_audit(engine, date(2020, 12, 31)).kutipan == WORDS
    decision = decide_audit(engine, date(2021, 1, 1))
    assert decision.hasil["masa_audit_selesai"] == "2021-01-22"
    assert "Perbup 1/2021" in decision.sumber.pasal
    assert "21 hari" in decision.sumber.kutipan
    result = engine.evaluate(load_sample(TENDER) | {"tanggal": "2021-01-01"})
    assert (result.status, result.get_decision("penetap-pemenang").nilai) == ("selesai", "pa-kpa")


def test_a_derived_fact_and_a_conditional_paper_rest_on_the_amendment(tmp_path):
    text = """
fakta: [{id: besar, judul: Paket besar, tipe: ya-tidak, turunan: {jika: paket.pagu > 5}}]
dokumen: [{id: nota, judul: Nota, jenis: surat}]
sop: [{sop: tender-seleksi, baris: [{label: 12z, kegiatan: Melapor, dokumen: [{id: nota, jika: besar = ya}]}]}]
"""
    result = Engine(load_rules(tmp_path, perubahan=HEADING + text)).evaluate(load_sample(TENDER))
    assert "nota" in [paper.id for paper in result.dokumen]


def test_its_paper_is_issued_from_a_stored_package(office):
    desk, case = Desk.open(get_parts(office).folder), load_sample("mulai/pemenang-oleh-pa")
    package = desk.begin(case, "Staf")
    desk.answer(package.id, "Staf", "sekda_setuju", True)
    (question,) = refuse(lambda: desk.issue(package.id, "Staf", "persetujuan-sekda"))
    assert question.path.startswith("alasan.templat-kantor-belum-tentu-benar-k")  # it reads the same after a refusal
    desk.fill(package.id, "Staf", plan_answers([question]))
    paper = desk.issue(package.id, "Staf", "persetujuan-sekda")
    assert f"Kami menyetujui hasil {case['paket']['nama']}." in read_text(paper.content)
    assert desk.verify(paper.content).catatan_kantor == "terbit"


def test_the_paper_and_the_review_sheet_cite_it(office):
    prepared = office.prepare(load_sample(AUDIT))
    letter, sheet = read_text(prepared.render()[-1].content), read_text(prepared.reference.sheet().content)
    assert "14 (empat belas) hari" in letter
    assert BASIS in letter
    assert "setelan kantor" not in letter
    assert f"sebagaimana diubah dengan {BASIS}" in sheet
    assert WORDS in sheet


def test_the_rule_book_and_the_lampiran_cite_it(office):
    regulation = office.engine.on(FIRST_DAY).regulation
    for file in rule_book(Departures(regulation), rules_directory() / PERBUP).word:
        text = read_text(file.content)
        for words in (BASIS, WORDS, "laporan disusun ulang", "Sekda memeriksa hasil", "50.000.000.000"):
            assert words in text, file.id


def test_a_single_dated_entry_is_cited_by_its_basis_alone(tmp_path):
    entry = f"parameter: [{{id: masa_audit_hari, nilai: 14, sejak: 2020-04-01, dasar_hukum: {BASIS}}}]"
    prepared = create_office(tmp_path / "kantor", parameter=entry).prepare(load_sample(AUDIT))
    letter = read_text(prepared.render()[-1].content)
    assert BASIS in letter
    assert "setelan kantor" not in letter
    assert "14 hari" in prepared.result.get_decision("masa-audit").sumber.kutipan
