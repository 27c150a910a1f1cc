"""Files that change under an open office never leave a wrong entry in the disk cache."""

import shutil
from datetime import date

import pytest

from pbj_rules import Office
from pbj_rules.documents.fields import loading
from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.documents.finals import preflight
from pbj_rules.documents.lint import block_reading
from pbj_rules.documents.lint.linting import check_templates
from pbj_rules.documents.templates import compiled, composing
from pbj_rules.engine.regulation import layers
from pbj_rules.office.model import get_parts
from pbj_rules.runtime import cache
from pbj_rules.runtime.resources import default_profile, samples_directory
from tests.documents.writing_word import line, word_file

CASE = samples_directory() / "proses-utama" / "pengadaan-lengkap-barang.yaml"
DOUBLED = (
    "besaran:\n  hps_sebelum_ppn:\n    nilai:\n      - nilai: 2 kali jumlah b.jumlah untuk setiap b dalam hps.rincian\n"
)


@pytest.fixture
def home(tmp_path):
    shutil.copytree(default_profile().parent, tmp_path, dirs_exist_ok=True)
    shutil.copy(default_profile(), tmp_path / "profil.yaml")
    return tmp_path


def reopen(home):
    """Open the office as a new process would: with nothing in memory that was made from its files."""
    memos = (loading._kept, layers._shaped, block_reading._build_shelf, preflight._lint, composing._opened)
    for memo in (*memos, compiled._in_look, compiled._compiled, compiled._content):
        memo.cache_clear()
    return Office.open(home)


def test_edited_definition_reaches_the_checks_of_later_readers(home):
    # The comment gives this test entries of its own in the shared cache.
    (home / "isian.yaml").write_text(f"peran: {{}}  # {home}\n")
    office = Office.open(home)
    assert office.templates.definitions
    (home / "definisi.yaml").write_text(DOUBLED)
    assert office.check(CASE) == ()
    assert ("hps-jumlah-seluruhnya", "salah") in [(one.id, one.tingkat) for one in reopen(home).check(CASE)]


def test_added_holiday_reaches_later_readers(home):
    office, day = Office.open(home), date(2026, 4, 20)
    assert office.profile
    with (home / "profil.yaml").open("a") as file:
        file.write("\nkalender:\n  libur:\n    2026-04-20: Hari Jadi Kabupaten\n")
    assert get_parts(office).calendar.closed(day) == ""
    assert get_parts(reopen(home)).calendar.closed(day) == "Hari Jadi Kabupaten"


def write_rule(home, word):
    (home / "aturan").mkdir(exist_ok=True)
    (home / "aturan" / "peran.yaml").write_text(f"peran:\n  - id: ppk\n    nama: {word}\n")


def write_field(home, word):
    (home / "isian.yaml").write_text(f"peran:\n  ppk: {word}\n")


def write_template(home, word):
    word_file(home / "naskah" / "bapp.docx", line("{{p judul_uji }}") + line("{{ " + word + " }}"))
    word_file(home / "blok" / "judul_uji.docx", line(str(home)))


def write_block(home, word):
    word_file(home / "naskah" / "bapp.docx", line("{{p judul_uji }}"))
    word_file(home / "blok" / "judul_uji.docx", line(str(home)) + line("{{ " + word + " }}"))


def compile_own(office):
    return compiled.compile_template(office.templates.files["bapp"])


def run_preflight(office):
    return [one.message for one in preflight.check_template("bapp", compile_own(office), office.templates)]


def lint_own(office):
    return [one.message for one in check_templates(TemplateFolder(get_parts(office).folder / "naskah" / "bapp.docx"))]


@pytest.mark.parametrize(
    ("write", "read"),
    [
        (write_rule, lambda office: office.engine.regulation.peran["ppk"].nama),
        (write_field, lambda office: office.templates.fields.roles["ppk"]),
        (write_template, lambda office: compile_own(office).variables),
        (write_block, lambda office: compile_own(office).variables),
        (write_block, run_preflight),
        (write_block, lint_own),
    ],
    ids=["rules", "fields", "template", "block", "preflight", "lint"],
)
def test_edit_that_is_reverted_during_a_build_leaves_no_trace(home, monkeypatch, write, read):
    """After each miss the file is swapped, and it is restored before the entry is stored."""
    get, put, misses = cache.get, cache.put, []

    def get_then_edit(key):
        if (entry := get(key)) is None:
            misses.append(key)
            write(home, "nama_paket")
        return entry

    def revert_then_put(key, entry):
        write(home, "nama_pakit")
        put(key, entry)

    write(home, "nama_pakit")
    with monkeypatch.context() as patch:
        patch.setattr(cache, "get", get_then_edit)
        patch.setattr(cache, "put", revert_then_put)
        read(reopen(home))
    write(home, "nama_pakit")
    cached = read(reopen(home))
    monkeypatch.setenv("PBJ_CACHE", "")
    assert misses
    assert cached == read(reopen(home))
    assert "nama_pakit" in str(cached)


def test_a_reworded_template_shares_the_shipped_fields_and_a_new_paper_does_not(home):
    key = reopen(home).templates.key
    write_template(home, "nama_paket")
    assert reopen(home).templates.key == key
    (home / "naskah/bapp.docx").rename(home / "naskah/surat-baru.docx")
    assert reopen(home).templates.key != key
    assert "surat-baru" in reopen(home).templates.fields.papers
