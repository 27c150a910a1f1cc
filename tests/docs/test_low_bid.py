"""The example office that opens own-rules.md goes from bids to a finished letter."""

import shutil

import pytest

from pbj_rules import Office, with_values
from pbj_rules.cli.main import main
from tests.docs.harness import ROOT, find_blocks
from tests.documents.reading_word import every_text, parts_of

EXAMPLE = ROOT / "docs/contoh/kota-umpama"
CASE = EXAMPLE / "kasus/dua-rendah.yaml"
LETTER = "surat-harga-rendah"


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return shutil.copytree(EXAMPLE, tmp_path_factory.mktemp("low-bid") / "umpama")


def test_the_page_shows_the_whole_rule_file():
    shown = find_blocks("docs/integration/own-rules.md")[0].code
    (file,) = (EXAMPLE / "aturan").iterdir()
    assert shown == f"# umpama/aturan/{file.name}\n" + file.read_text(encoding="utf-8")


def test_check_has_no_warning(folder, capsys):
    assert main(["check", "--kantor", str(folder)]) == 0
    assert "Peringatan" not in "".join(capsys.readouterr())


def test_the_final_letter_names_the_low_bidders(folder, tmp_path):
    assert Office.open(folder).prepare(CASE).result.pemeriksaan == ()
    assert main(["run", str(CASE), "--kantor", str(folder), "--only", LETTER, "--final", "--out", str(tmp_path)]) == 0
    (file,) = tmp_path.rglob("*.docx")
    text = every_text(file.read_bytes())
    for words in ("027/1/POKJA-I/2026", "Rp704.000.000,00 (80% dari HPS)", "2 (dua)", "Jati", "Rotan", "Nama Ketua"):
        assert words in text
    assert "Ulin" not in text


def test_the_letter_lists_the_bids_that_the_rule_counted(folder):
    office = Office.open(folder)
    changes = {
        "kasus": "dikoreksi",  # the letter of `dua-rendah` may have been issued, and then keeps its prices
        "penyedia[1].penawaran.harga_terkoreksi": 704_000_000,
        "penyedia[2].penawaran.harga_negosiasi": 600_000_000,
    }
    (letter,) = office.prepare(with_values(office.prepare(CASE).typed, changes)).render([LETTER])
    text = every_text(letter.content)
    assert "1 (satu) penawaran" in text
    assert [name for name in ("Jati", "Ulin", "Rotan") if name in text] == ["Rotan"]


def test_the_review_draft_credits_the_letter_to_the_office(folder, tmp_path):
    assert main(["review", str(CASE), "--kantor", str(folder), "--out", str(tmp_path)]) == 0
    (file,) = tmp_path.rglob(f"*{LETTER}*.docx")
    comments = parts_of(file.read_bytes())["word/comments.xml"].decode()
    assert "yang ditetapkan kantor" in comments
    assert "ditetapkan kasus ini" not in comments


def test_the_smallest_decision_with_its_letter_is_short():
    blocks = find_blocks("docs/integration/own-rules.md")
    (shown,) = [block.code for block in blocks if block.code.startswith("# kantor/aturan/loan.yaml")]
    lines = shown.splitlines()
    assert len(lines) <= 11
    assert max(map(len, lines)) <= 120


def test_check_says_once_that_a_profile_has_no_time_zone(tmp_path, capsys):
    folder = shutil.copytree(EXAMPLE, tmp_path / "umpama")
    profile = folder / "profil.yaml"
    profile.write_text(profile.read_text("utf-8").replace("zona_waktu: WITA", ""), "utf-8")
    assert main(["check", "--kantor", str(folder)]) == 0
    assert "".join(capsys.readouterr()).count("`zona_waktu` belum diisi") == 1
