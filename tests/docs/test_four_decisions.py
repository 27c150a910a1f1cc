"""The guide's example file gives a final paper for each of the four decisions, and the guide quotes it."""

import re
import runpy
from pathlib import Path

import docx
import pytest

from pbj_rules import with_values
from tests.docs.harness import PAGES, ROOT, PageRunner, find_blocks
from tests.documents.reading_word import every_text, highlighted
from tests.support.office_fixtures import in_empty_folder  # noqa: F401

FILE = ROOT / "docs/contoh/four_decisions.py"
EXAMPLE = runpy.run_path(str(FILE))
QUORUM, AWARD, BLACKLIST, AUDIT = EXAMPLE["CASES"]
GUIDE_BLOCKS = find_blocks("docs/integration/guide.md")
PROFILE, FIRST_PAPER, REFUSAL, CORRECTION = (
    block.code for block in GUIDE_BLOCKS if block.tested_by.endswith(Path(__file__).name)
)

# The paper of each decision, and the words in which it states the typed day.
PAPERS = {
    QUORUM: ("ba-tender-gagal", "(16/03/2026)"),
    AWARD: ("ba-penetapan-pemenang", "(09/04/2026)"),
    BLACKLIST: ("hasil-daftar-hitam", "Senin, 9 Maret 2026"),
    AUDIT: ("surat-info-akun", "akun dibuat pada 9 Maret 2026"),
}

NATIONAL = {"regulasi": "berlaku"}
NO_BIDS = {"fakta.jumlah_penawaran": 0, "fakta.jumlah_penawaran_perpanjangan": 0}
NO_FAILURE = {"fakta.sebab_gagal": "tidak-ada"}
AT_THRESHOLD = {"paket.pagu": 100_000_000_000}
OTHER_FIRM = {"penyedia[1].nama": "PT Lain Sekali", "penyedia[1].npwp": "00.987.654.3-731.000"}
STATED_END = {"fakta.masa_audit_selesai": "2026-05-15"}
SLIPS = {"isian.surat-info-akun.user_id": "None", "isian.surat-tugas-audit.tanggal": "2025-02-25"}
BY_PA = "pemenang ditetapkan oleh Pengguna Anggaran"
BY_POKJA = "pemenang ditetapkan oleh Kelompok Kerja Pemilihan"
LISTED = "perusahaan Saudara masuk dalam daftar hitam"
CLEAN = "tidak masuk dalam daftar hitam"

# The cases as they stand, and with each change that the guide describes.
VARIANTS = {
    "quorum": (QUORUM, {}, "gagal", "menyatakan gagal"),
    "quorum-national": (QUORUM, NATIONAL | NO_BIDS, "gagal", "menyatakan gagal"),
    "pa": (AWARD, {}, "pa-kpa", BY_PA),
    "pa-national": (AWARD, NATIONAL | NO_FAILURE, "pa", BY_PA),
    "pokja": (AWARD, AT_THRESHOLD, "pokja", BY_POKJA),
    "pokja-national": (AWARD, NATIONAL | NO_FAILURE | AT_THRESHOLD, "pokja", BY_POKJA),
    "listed": (BLACKLIST, {}, "masuk", LISTED),
    "listed-national": (BLACKLIST, NATIONAL, "masuk", LISTED),
    "clean": (BLACKLIST, OTHER_FIRM, "tidak-masuk", CLEAN),
    "clean-national": (BLACKLIST, NATIONAL | OTHER_FIRM, "tidak-masuk", CLEAN),
    "30-days": (AUDIT, {}, "default-30-hari", "sampai dengan 8 April 2026"),
    "30-days-national": (AUDIT, NATIONAL, "default-30-hari", "sampai dengan 8 April 2026"),
    "stated-end": (AUDIT, STATED_END, "sesuai-surat-tugas", "sampai dengan 15 Mei 2026"),
    "stated-end-national": (AUDIT, NATIONAL | STATED_END, "sesuai-surat-tugas", "sampai dengan 15 Mei 2026"),
}


@pytest.mark.parametrize(("decision_id", "changes", "outcome", "words"), VARIANTS.values(), ids=VARIANTS)
def test_case_gives_a_final_paper(decision_id, changes, outcome, words):
    office = EXAMPLE["create_office"](Path("kantor"))
    case = EXAMPLE["CASES"][decision_id]
    prepared = office.prepare(with_values(case, changes))
    decision = prepared.result.get_decision(decision_id)
    papers = prepared.render(decision, final=True)

    assert "regulasi" in case
    assert decision.nilai == outcome
    for paper in papers:
        assert re.fullmatch(r"027/1/[A-Z-]+/2026", paper.nomor)
        assert paper.nomor in every_text(paper.content)
        assert [warning for warning in paper.peringatan if warning.tingkat != "info"] == []

    paper_id, day = PAPERS[decision_id]
    last_paper = papers[-1]
    assert last_paper.name.endswith(f"{paper_id}.docx")
    assert last_paper.tanggal == case["isian"][paper_id]["tanggal"]
    assert words in every_text(last_paper.content)
    assert day in every_text(last_paper.content)


def read_usual_answers():
    """Return the usual answer to each of national law's further questions, as the case file's reference lists it."""
    section = PAGES["docs/reference/case-file.md"].partition("further questions\n")[2].partition("\n## ")[0]
    return dict(re.findall(r"^\| `(\w+)`.*\| `([\w-]+)`[^|]*\|$", section, re.MULTILINE))


def test_usual_answers_finish_tenders_under_national_law():
    office = EXAMPLE["create_office"](Path("kantor"))
    answers = read_usual_answers() | {"tanggal_pengumuman": "2027-03-01"}
    today = NATIONAL | {"tanggal": "2027-03-01", "isian": None, "fakta.ada_sanggah": False}
    consulting = {"paket.jenis": "konsultansi", "paket.metode": "seleksi"}
    asked = set()
    for decision_id, changes in [(AWARD, {}), (AWARD, consulting), (QUORUM, NO_BIDS)]:
        case = with_values(EXAMPLE["CASES"][decision_id], today | changes)
        while waiting := office.prepare(case).result.menunggu:
            fact = waiting[0].fakta
            asked.add(fact)
            case = office.engine.answer(case, fact, answers[fact])
    assert asked == set(answers)


def test_minutes_of_the_opening_announce_the_extension():
    (code,) = [block.code for block in GUIDE_BLOCKS if "ba-pembukaan-penawaran" in block.code]
    names = {"office": EXAMPLE["create_office"](Path("kantor"))}
    exec(code, names)
    assert "diperpanjang sampai dengan tanggal 17 Maret 2026" in every_text(names["minutes"].content)


def test_example_writes_its_papers():
    runpy.run_path(str(FILE), run_name="__main__")
    assert len(list(Path("terbit").rglob("*.docx"))) == 5


def test_example_asks_until_the_paper_is_issued(monkeypatch):
    office = EXAMPLE["create_office"](Path("kantor"))
    case = with_values(EXAMPLE["AUDIT"], SLIPS)
    typed = iter(["AUD-0413", "", "Surat tugas berlaku dua tahun"])
    monkeypatch.setattr("builtins.input", lambda _prompt: next(typed))
    _decision, (letter,) = EXAMPLE["issue"](office, case, AUDIT)
    assert letter.nomor == "027/1/SURAT-INFO-AKUN/2026"
    assert "AUD-0413" in every_text(letter.content)
    assert list(typed) == []


def test_example_ends_when_nothing_is_answered(monkeypatch):
    office = EXAMPLE["create_office"](Path("kantor"))
    monkeypatch.setattr("builtins.input", lambda _prompt: "")
    with pytest.raises(SystemExit, match="Not issued"):
        EXAMPLE["issue"](office, with_values(EXAMPLE["AUDIT"], SLIPS), AUDIT)


def test_guide_quotes_the_example():
    _imports, official, case, _calls = FIRST_PAPER.split("\n\n")
    source = FILE.read_text(encoding="utf-8")
    assert EXAMPLE["PROFILE"] == PROFILE
    assert official in source
    assert case in source


def test_guide_issues_and_corrects_the_letter(capsys):
    Path("kantor-kecil").mkdir()
    Path("kantor-kecil/profil.yaml").write_text(PROFILE, encoding="utf-8")
    code = FIRST_PAPER + REFUSAL + CORRECTION
    exec(code, {})
    assert capsys.readouterr().out.splitlines() == re.findall(r"^# -> (.*)", code, re.MULTILINE)


def test_readme_gives_a_draft_with_blanks_and_a_review_draft_with_the_rule():
    PageRunner("README.md").run()
    (draft,) = Path().glob("*ba-tender-gagal.docx")
    (for_review,) = Path("tinjauan").glob("*ba-tender-gagal-draf.docx")
    assert highlighted(draft.read_bytes())
    comments = docx.Document(for_review).comments
    assert any("tender/seleksi dinyatakan gagal" in comment.text for comment in comments)
