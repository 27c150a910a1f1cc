"""An office's template is issued only for the outcomes and stages that it serves."""

import pytest

from pbj_rules import Desk, InputError, Office, OfficeError, with_values
from pbj_rules.cli.main import main
from tests.documents.reading_word import whole_text
from tests.journeys.own_material.offices import (
    ACCOUNT,
    AUDIT,
    CHECK,
    CLEAN,
    CLEARANCE,
    EXTRA,
    FAILED,
    LISTED,
    TENDER,
    describe_paper,
    issue,
    write_folder,
)
from tests.support.answering import plan_answers, refuse
from tests.support.trials import subset

SERVES = "melayani: {daftar-hitam: [tidak-masuk]}\n"
FIELDS = {
    "none": "",
    "trimmed": "isian: {hapus: [sifat, sanksi]}\nturunan: {hapus: [sanksi]}\n",
    "partial": "sebagian: ya\n",
    "supplementary": EXTRA,
    "stage": "tahap: bebas\n",
}


def open_office(home, *paper):
    return Office.open(write_folder(home, describe_paper(*paper)))


def read_questions(office, case, paper):
    """Return the words of the questions that a paper is refused with. Their answers must let it through."""
    questions = refuse(lambda: issue(office, case, paper))
    assert issue(office, with_values(case, plan_answers(questions)), paper).nomor
    return " ".join(question.message for question in questions)


@pytest.mark.parametrize("fields", subset(FIELDS, ["trimmed"]))
def test_an_undeclared_clearance_asks_and_never_reaches_a_listed_firm(tmp_path, fields):
    office = open_office(tmp_path, CHECK, CLEARANCE, FIELDS[fields])
    excused = LISTED | {"alasan": {"naskah-bertentangan-dengan-keputusan": "sudah biasa"}}
    for case in (LISTED, LISTED | {"isian": {}}, LISTED | {"regulasi": "berlaku"}):
        with pytest.raises(InputError, match="melayani"):
            issue(office, case, CHECK)
    with pytest.raises(InputError):
        issue(office, excused, CHECK)
    desk = Desk.open(tmp_path)
    package = desk.begin(LISTED, "Sari")
    with pytest.raises(InputError, match="semua hasil"):
        desk.issue(package.id, "Sari", CHECK)
    assert office.numbers() == ()
    assert "semua hasil" in read_questions(office, CLEAN, CHECK)


@pytest.mark.parametrize("fields", subset(["none", "trimmed"], ["none"]))
def test_another_outcome_gets_the_shipped_wording(tmp_path, fields):
    office = open_office(tmp_path, CHECK, CLEARANCE, SERVES + FIELDS[fields])
    own = issue(office, CLEAN, CHECK)
    assert "Surat kami" in whole_text(own.content)
    assert "templat" not in own.catatan
    if fields == "trimmed":
        with pytest.raises(InputError, match="Templat bawaan dapat dipakai"):
            issue(office, LISTED, CHECK)
        return
    shipped, prepared = issue(office, LISTED, CHECK), office.prepare(LISTED)
    for text in (
        whole_text(shipped.content),
        prepared.form(CHECK).html,
        whole_text(prepared.review()[-1].paper.content),
    ):
        assert "Surat kami" not in text
        assert "1/2020" in text
    assert "templat bawaan" in shipped.catatan
    assert office.verify(shipped.content).terbukti


def test_a_template_that_reads_the_decision_serves_both(tmp_path):
    text = "{% if keputusan.daftar_hitam == 'masuk' %}Ditolak{% else %}Diterima{% endif %}"
    office = open_office(tmp_path, CHECK, text)
    for case, word in ((LISTED, "Ditolak"), (CLEAN, "Diterima")):
        paper = issue(office, case, CHECK)
        assert word in whole_text(paper.content)
        assert "templat" not in paper.catatan


@pytest.mark.lama
@pytest.mark.parametrize("tag", ["{# keputusan.daftar_hitam #}", "{{ sanksi|length }}", "{{ jam }} {{ sumber }}"])
def test_other_tags_do_not_count_as_reading_the_decision(tmp_path, tag):
    with pytest.raises(InputError, match="melayani"):
        issue(open_office(tmp_path, CHECK, CLEARANCE + tag), LISTED, CHECK)


def test_other_decisions_only_ask(tmp_path):
    office = open_office(tmp_path, ACCOUNT, "Akun {{ user_id }} berlaku 30 hari.")
    case = with_values(AUDIT, {"fakta.masa_audit_selesai": "2020-12-01"})
    (question,) = refuse(lambda: issue(office, case, ACCOUNT))
    assert "`masa-audit`" in question.message
    assert "`aktivasi-akun`" in question.message
    assert "semua hasil" in read_questions(office, case, ACCOUNT)


@pytest.mark.parametrize("declared", subset(["", "tahap: bebas", "tahap: pemenang", "tahap: kontrak"], [""]))
def test_an_award_letter_in_a_failed_tender(tmp_path, declared):
    office = open_office(tmp_path, "selamat", "Saudara pemenang {{ nama_paket }}.", EXTRA + declared)
    case = FAILED | {"isian": {"selamat": {"tanggal": "2020-10-05"}}}
    if not declared:
        assert "tahapnya" in read_questions(office, case, "selamat")
    elif declared == "tahap: bebas":
        assert "tahapnya" not in issue(office, case, "selamat").catatan
    else:
        with pytest.raises(InputError, match="gagal"):
            issue(office, case, "selamat")


def test_a_retitled_paper_keeps_its_premise(tmp_path):
    retitled = "pelengkap: {judul: BA gagal lelang, kapan: bila lelang gagal}"
    office = open_office(tmp_path, "ba-tender-gagal", "Tender {{ nama_paket }} gagal.", retitled)
    with pytest.raises(InputError):
        issue(office, TENDER | {"isian": {"ba-tender-gagal": {"tanggal": "2020-10-05"}}}, "ba-tender-gagal")
    assert "ba-tender-gagal" in [one.id for one in office.render(FAILED)]


@pytest.mark.lama
def test_a_new_paper_may_name_its_outcomes(tmp_path):
    office = open_office(tmp_path, "bersih", "Saudara bersih.", EXTRA + SERVES)
    asked = {"isian.bersih.tanggal": "2020-09-14"}
    assert issue(office, with_values(CLEAN, asked), "bersih").nomor
    with pytest.raises(InputError, match="bukan untuk hasil itu"):
        issue(office, with_values(LISTED, asked), "bersih")


@pytest.mark.lama
def test_check_warns_until_the_templates_are_declared(tmp_path, capsys):
    def check(serves, stage):
        files = describe_paper(CHECK, CLEARANCE, serves) | describe_paper("memo", "Memo", EXTRA + stage)
        status = main(["check", "--kantor", str(write_folder(tmp_path, files))])
        return status, " ".join("".join(capsys.readouterr()).split())

    status, said = check("", "")
    assert status == 0
    for words in ("tidak membaca keputusan", "tahap mana pun", "tidak mencetak isian"):
        assert words in said
    status, said = check(SERVES, "tahap: bebas")
    assert (status, "Sebut kapan" in said) == (0, False)
    assert "tidak-masuk" in check(SERVES.replace("masuk", "masuq"), "")[1]


BROKEN = [
    "{{ paket.namanya }}",
    "{% if user_id %}",
    "{{ user_id|tiada }}",
    "{{ 1 // 0 }}",
    "{{ user_id",
    "{{p tiada() }}",
    "",
]


@pytest.mark.parametrize("text", subset(BROKEN, slice(1)))
def test_a_broken_template_is_the_offices_fault_and_shows_no_path(tmp_path, text):
    office = open_office(tmp_path, ACCOUNT, text)
    if not text:
        (tmp_path / f"naskah/{ACCOUNT}.docx").write_bytes(b"not a Word file")
    for final in (False, True):
        with pytest.raises(OfficeError) as caught:
            office.render(AUDIT, only=[ACCOUNT], final=final)
        assert isinstance(caught.value, InputError)
        assert tmp_path.name not in repr(caught.value.problems)
    assert office.render(LISTED)


@pytest.mark.parametrize("stage", ["", "tahap: pemenang\n"])
def test_a_new_clearance_never_reaches_a_listed_firm(tmp_path, stage):
    office = open_office(tmp_path, "surat-bersih", CLEARANCE, EXTRA + stage)
    with pytest.raises(InputError, match="melayani"):
        issue(office, LISTED | {"isian": {"surat-bersih": {}}}, "surat-bersih")


def test_a_premise_that_the_case_never_decides_is_not_taken_as_met(tmp_path):
    office = open_office(tmp_path, "surat-bersih", "Bersih.", EXTRA + "premis: {daftar-hitam: [tidak-masuk]}\n")
    findings = office.prepare(TENDER | {"isian": {"surat-bersih": {}}}).findings
    assert any("`daftar-hitam`, yang tidak diambil" in one.pesan for one in findings)
