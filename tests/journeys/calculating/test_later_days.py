"""A rule counts a deadline from its own letter, which is reviewed, issued days later, and then overtaken by events."""

from datetime import date

import docx
import pytest

from pbj_rules import Desk, InputError, Office
from pbj_rules.app.packages.work import find_work
from pbj_rules.app.stage_forms.form_day import FormDay
from pbj_rules.app.stage_forms.preview import SetPreview
from pbj_rules.app.stage_forms.submitting import submit_preview
from pbj_rules.audit.proofs.author_warnings import list_author_warnings
from pbj_rules.cli.main import main
from pbj_rules.inputs.paper_keys import PaperKey
from tests.app.questions import CHANGED, issue_asked
from tests.app.records.paper_review.steps import sign
from tests.app.web.days.diary import Diary
from tests.documents.reading_word import whole_text
from tests.journeys.calculating.offices import (
    LETTER,
    LOW_BID_RULES,
    WHO,
    load_case,
    replace_text,
    write_files,
    write_low_bid_office,
)
from tests.journeys.case_views.hosts import list_codes
from tests.journeys.customised_office.office import read_profile, write_profile

NOTE = "nota-jawaban"
MOVED = "batas dari 20 November 2026 menjadi 23 November 2026"
DATE = f"isian.{LETTER}.tanggal"
DAY = f"            hari: {{naskah: {LETTER}}}\n"
FILES = {
    f"naskah/{LETTER}.docx": (
        "Nomor {{ nomor }}, {{ tanggal | tanggal }}. Di bawah {{ hasil.ambang | rupiah }}. "
        "Jawab paling lambat {{ hasil.batas | tanggal }}."
    ),
    f"naskah/{NOTE}.docx": "Nomor {{ nomor }}. {{ keputusan.jawaban }}, batas {{ fakta.batas_jawab | tanggal }}.",
}
ANSWER_ROW = f"""      - label: "10m"
        sebelum: "11"
        kegiatan: Menerima jawaban
        pelaksana: {{peran: pokja}}
        keputusan:
          - id: jawaban
            judul: Ketepatan jawaban
{DAY}            cabang:
              - {{aturan: jawaban-tepat, nilai: tepat, jika: dijawab <= batas_jawab}}
              - {{aturan: jawaban-telat, nilai: telat, jika: dijawab > batas_jawab}}
        dokumen: [{{id: {NOTE}}}]
"""
CHECK = """
dasar_pemeriksaan: [{id: sop-jawab, isi: Jawaban diterima dalam tiga hari kerja.}]
pemeriksaan:
  - {id: jawaban-telat, tingkat: periksa, bila: dijawab > batas_jawab, pesan: Terlambat., dasar: [sop-jawab]}
"""


@pytest.fixture
def folder(same_path):
    folder = write_files(write_low_bid_office(same_path / "kantor"), FILES)
    rules = folder / LOW_BID_RULES
    period = "  - {id: masa_jawab, judul: Masa menjawab, tipe: hari, satuan: hari kerja, nilai: 3}\n"
    deadline = (
        "  - {id: batas_jawab, judul: Batas jawaban, tipe: tanggal, turunan: {nilai: tanggal + masa_jawab hari}}\n"
    )
    answered = "  - {id: dijawab, judul: Tanggal jawaban, tipe: tanggal}\n"
    replace_text(rules, "\nfakta:\n", f"\n{period}fakta:\n{deadline}{answered}")
    replace_text(rules, "\ndokumen:\n", f"\ndokumen:\n  - {{id: {NOTE}, judul: Nota jawaban, jenis: surat}}\n")
    replace_text(rules, "            cabang:\n", f"{DAY}            cabang:\n")
    replace_text(rules, "{ambang: harga_wajar}", "{ambang: harga_wajar, batas: batas_jawab}")
    rules.write_text(rules.read_text("utf-8") + ANSWER_ROW, "utf-8")
    return folder


@pytest.fixture(autouse=True)
def diary():
    diary = Diary(date(2026, 11, 17))
    with diary.run_clock():
        yield diary


def begin(folder, values=None):
    desk = Desk.open(folder)
    desk.begin(load_case("low-bid", {"fakta.dijawab": "2026-11-19", **(values or {})}), WHO)
    return desk


def issue_from_form(desk, name):
    """Return the kinds of doubt that the form had."""
    preview = SetPreview.on_day(desk, FormDay.open(desk, desk.package(1), [PaperKey(name)]), (name,))
    submit_preview(preview, WHO, None)
    return {doubt.kind for doubt in preview.doubts}


def amend(folder, parameter, value):
    change = f"sejak: 2026-01-01\ndasar_hukum: Perwali 9/2026\nparameter: [{{id: {parameter}, nilai: {value}}}]"
    return Desk.open(write_files(folder, {"aturan/perwali.yaml": change}))


@pytest.mark.parametrize("removed", [DATE, f"isian.{LETTER}"])
def test_an_undated_letter_is_not_backdated_in_silence_and_moves_no_earlier_paper(folder, removed):
    desk = begin(folder, {removed: None, "isian.jadwal": {}})
    planned = {task.naskah: task.tenggat for task in find_work(desk.package(1)).tasks}
    assert planned["pengumuman-tender"] == date(2026, 11, 2) < planned["bapp"] < planned["ba-evaluasi"]
    case = load_case("low-bid", {removed: None, "isian.jadwal": {}, "kasus": "berkas"})
    for letter in (desk.issue(1, WHO, LETTER), *Office.open(folder).render(case, only=[LETTER], final=True)):
        assert "2 November 2026. Di bawah Rp704.000.000,00. Jawab paling lambat 5 Nov" in whole_text(letter.content)
        (warning,) = [warning for warning in letter.peringatan if warning.kode == "tanggal"]
        assert "tidak diketik" in warning.pesan


@pytest.mark.parametrize("schedule", [{"isian.jadwal": {}}, {}], ids=["scheduled", "unscheduled"])
def test_an_approval_holds_when_the_deadline_moves_with_the_letter(folder, diary, schedule):
    desk = begin(folder, {DATE: None, "fakta.dijawab": None, **schedule})
    desk.sign(1, "Sari", desk.review(1).seal, agreed=True)
    sign(desk, LETTER)
    (sheet := folder.with_name("lembar.docx")).write_bytes(desk.review(1, [LETTER]).sheet().content)
    diary.day = date(2026, 12, 3)
    assert "tinjauan" not in issue_from_form(desk, LETTER)
    assert "3 Desember 2026. Di bawah Rp704.000.000,00. Jawab paling lambat 8 Des" in whole_text(
        desk.download(1, LETTER)
    )
    assert not desk.review(1, [LETTER]).has_changed
    assert not desk.review(1).has_changed
    assert main(["review", "--verify", str(sheet), "--kantor", str(folder)]) == 0


@pytest.mark.parametrize("change", ["setting", "expression", "typed date"])
def test_an_approval_lapses_when_the_deadline_moves_otherwise(folder, change):
    desk = begin(folder, {} if change == "typed date" else {DATE: None})
    sign(desk, LETTER)
    if change == "expression":
        replace_text(folder / LOW_BID_RULES, "tanggal + masa_jawab hari", "tanggal + 9 hari")
        desk = Desk.open(folder)
        desk.move_rules(1, WHO, "Perwali baru")
    desk.fill(1, WHO, {DATE: "2026-11-18", **({"parameter.masa_jawab": 5} if change == "setting" else {})})
    assert desk.review(1, [LETTER]).has_changed


def test_the_approved_letter_to_an_auditor_holds_on_another_day(folder):
    desk = Desk.open(folder)
    answers = {"berkas_lengkap": True, "sudah_pelatihan": True}
    desk.begin({"kasus": "audit", "sop": "registrasi-auditor", "tanggal": "2026-11-17", "fakta": answers}, WHO)
    sign(desk, "surat-info-akun")
    desk.fill(1, WHO, {"isian.surat-info-akun.tanggal": "2026-11-20"})
    assert "20 Desember 2026" in whole_text(desk.download(1, "surat-info-akun"))
    assert not desk.review(1, ["surat-info-akun"]).has_changed


def test_a_counted_fact_has_one_value_in_every_decision_and_check(folder):
    rules = folder / LOW_BID_RULES
    rules.write_text(rules.read_text("utf-8") + CHECK, "utf-8")
    for answered, outcome in (("2026-11-20", "tepat"), ("2026-11-23", "telat")):
        result = Office.open(folder).evaluate(load_case("low-bid", {"fakta.dijawab": answered}))
        assert result.get_decision("jawaban").nilai == outcome
        assert ("jawaban-telat" in [finding.id for finding in result.pemeriksaan]) == (outcome == "telat")
    replace_text(rules, f"jawaban\n{DAY}", "jawaban\n")
    with pytest.raises(InputError, match=r"`batas_jawab` dihitung dari `tanggal`.*`hari` yang sama"):
        Office.open(folder).evaluate(load_case("low-bid"))


def test_a_letter_that_is_no_longer_made_holds_nothing_up(folder):
    desk = begin(folder)
    desk.issue(1, WHO, LETTER)
    assert desk.fill(1, WHO, {"paket.hps": None}).pending  # the case only waits
    package = desk.fill(1, WHO, {"paket.hps": 880_000_000, "penyedia[1].penawaran.harga": 705_000_000})
    assert not package.pending
    assert any("sudah terbit, tetapi" in finding.pesan for finding in package.result.pemeriksaan)
    assert "Rp705.000.000,00" in whole_text(desk.download(1, "ba-evaluasi"))
    desk.fill(1, WHO, {f"isian.{NOTE}.tanggal": "2026-11-17"})
    assert issue_asked(desk, 1, [NOTE], "keputusan-berbalik")[0].nomor
    assert desk.closing.archive(1, WHO, "Selesai").stored.closed


def test_a_holiday_that_moves_an_issued_deadline_is_told(folder):
    desk = begin(folder, {f"isian.{NOTE}.tanggal": "2026-11-17"})
    assert "20 November 2026" in whole_text(desk.issue(1, WHO, LETTER).content)
    assert not [finding for finding in desk.package(1).result.pemeriksaan if "hitungannya lain" in finding.pesan]
    write_profile(folder, read_profile(folder) | {"kalender": {"libur": {"2026-11-20": "Hari jadi"}}})
    desk = Desk.open(folder)
    assert any(MOVED in finding.pesan for finding in desk.package(1).result.pemeriksaan)
    (note,) = issue_asked(desk, 1, [NOTE], "keputusan-berbalik")
    assert "keputusan-berbalik" in list_codes(note)
    desk.corrections.begin(1, WHO, LETTER, "Hari libur baru")
    corrected = desk.issue(1, WHO, LETTER)
    assert any(MOVED in told.pesan for told in corrected.peringatan)
    assert not [finding for finding in desk.package(1).result.pemeriksaan if "hitungannya lain" in finding.pesan]


def test_a_correction_for_a_holiday_takes_along_each_paper_with_that_deadline(folder):
    begin(folder, {f"isian.{NOTE}.tanggal": "2026-11-17"}).paper_sets.issue(1, WHO, [LETTER, NOTE])
    write_profile(folder, read_profile(folder) | {"kalender": {"libur": {"2026-11-20": "Hari jadi"}}})
    desk = Desk.open(folder)
    pending = desk.corrections.begin(1, WHO, LETTER, "Hari libur baru").pending
    assert [paper.naskah for paper in pending] == [LETTER, NOTE]
    assert not any("()" in paper.pesan for paper in pending)
    for paper in desk.paper_sets.issue(1, WHO, [LETTER, NOTE]):
        assert "23 November 2026" in whole_text(paper.content)


def test_an_author_is_warned_of_a_letter_whose_own_date_decides_whether_it_is_made(folder):
    def list_warnings():
        office = Office.open(folder)
        found = list_author_warnings(office.engine.regulation, folder / "aturan")
        return [problem for problem in found if "tidak selalu dibuat" in problem.message]

    assert not list_warnings()
    replace_text(folder / LOW_BID_RULES, "jika: perlu_klarifikasi = ya,", "jika: dijawab > batas_jawab,")
    replace_text(folder / LOW_BID_RULES, "jika: perlu_klarifikasi = tidak", "jika: dijawab <= batas_jawab")
    assert list_warnings()


def test_other_rules_begin_the_correction_of_the_papers_that_print_what_they_change(folder):
    desk = begin(folder, {f"isian.{NOTE}.tanggal": "2026-11-17"})
    desk.paper_sets.issue(1, WHO, [LETTER, NOTE])
    desk = amend(folder, "persen_wajar", 81)
    assert [paper.naskah for paper in desk.move_rules(1, WHO, "Perwali baru").pending] == [LETTER]
    (corrected,) = issue_asked(desk, 1, [LETTER], CHANGED)
    assert any("ambang dari Rp704.000.000 menjadi Rp712.800.000" in told.pesan for told in corrected.peringatan)


def test_a_hosts_letter_reads_a_parameter_that_no_decision_has_read(folder):
    letter = docx.Document()
    letter.add_paragraph("{{ parameter.persen_wajar }}")
    letter.save(folder.with_name("surat.docx"))
    case = {"kasus": "awal", "sop": "tender-seleksi", "tanggal": "2026-11-02"}
    template = Office.open(folder).prepare(case).template(folder.with_name("surat.docx"))
    template.render({})
    assert template.docx.paragraphs[0].text == "80"
