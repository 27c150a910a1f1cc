"""An office is a folder that holds only what differs; everything else is the shipped example's."""

from __future__ import annotations

import json
import re
import shutil
import sqlite3
import struct
from contextlib import closing
from datetime import date
from pathlib import Path
from typing import Any

import pytest

from pbj_rules import InputError, Office, Paper
from pbj_rules.cli.main import main
from pbj_rules.documents import Letter
from pbj_rules.documents.lint import linting
from pbj_rules.documents.lint.template_reading import ReadTemplate
from pbj_rules.runtime.resources import samples_directory, templates_directory
from pbj_rules.store import Store
from tests.documents.conftest import text_of_paper
from tests.documents.reading_word import every_text, parts_of, whole_text
from tests.documents.writing_word import line, word_file
from tests.store.letters import unnumbered
from tests.support.office_fixtures import folder_from_command  # noqa: F401

FOOTER = line("{{p kaki }}")


@pytest.fixture
def case_file(tmp_path: Path) -> Path:
    """A case with three papers, of which the last has no number yet."""
    sample = samples_directory() / "registrasi-auditor" / "akun-auditor-dengan-surat-lengkap.yaml"
    text = sample.read_text(encoding="utf-8").replace("    nomor: 027/110/LPSE/PBJ/IX/2020\n", "")
    file = tmp_path / "kasus.yaml"
    file.write_text(text, encoding="utf-8")
    return file


@pytest.fixture
def narrow_check(monkeypatch: pytest.MonkeyPatch) -> None:
    """`pbj check` skips what a test's attendance list cannot affect: shipped rules, and papers that never cite it."""
    read = linting._read

    def read_affected(path: Path, *rest: Any) -> ReadTemplate:
        is_affected = not path.is_relative_to(templates_directory()) or "daftar_hadir" in every_text(path.read_bytes())
        return read(path, *rest) if is_affected else ReadTemplate([])

    monkeypatch.setattr(linting, "_read", read_affected)
    monkeypatch.setattr("pbj_rules.audit.checking.rules._find_rule_problems", lambda *_: [])


def write(file: Path, text: str) -> None:
    file.write_text(text, encoding="utf-8")


def papers_of(office: Office, case: Any, **how: Any) -> tuple[Paper, ...]:
    return office.render(case, **how)


def asking_for(paper: str, **entries: Any) -> dict[str, Any]:
    """A case that waits at its first question, and asks for a paper that no row makes."""
    return {"kasus": "baru", "sop": "prakualifikasi", "tanggal": date(2020, 4, 1), "isian": {paper: entries}}


def test_a_new_office_prints_what_the_shipped_example_prints(folder: Path, case_file: Path) -> None:
    assert papers_of(Office.open(folder), case_file) == papers_of(Office.open(), case_file)


def test_its_final_papers_take_the_next_number_and_keep_it(folder: Path, case_file: Path) -> None:
    first = papers_of(Office.open(folder), case_file, final=True)
    assert "027/1/LPSE/" in text_of_paper(first, "surat-info-akun")
    assert papers_of(Office.open(folder), case_file, final=True) == first
    other = case_file.read_text(encoding="utf-8").replace("kasus: ", "kasus: lain-", 1)
    write(case_file, re.sub(r"(tanda-terima-surat|checklist-berkas-auditor):\n    nomor: .*", r"\1:", other))
    second = papers_of(Office.open(folder), case_file, only=["surat-info-akun"], final=True)
    assert "027/2/LPSE/" in text_of_paper(second, "surat-info-akun")


def test_without_an_office_numbers_start_at_one_and_nothing_is_kept(
    case_file: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    for name in ("kasus: ", "kasus: lain-"):
        write(case_file, case_file.read_text(encoding="utf-8").replace("kasus: ", name, 1))
        papers = papers_of(Office.open(), case_file, final=True)
        assert "027/1/LPSE/" in text_of_paper(papers, "surat-info-akun")
    assert list(tmp_path.iterdir()) == [case_file]


def test_a_register_that_is_a_function_gives_no_new_number_to_a_paper_that_is_only_cited() -> None:
    given: dict[str, str] = {}

    def number(letter: Letter, new: bool) -> str | None:
        return given.setdefault(letter.paper, str(71 + len(given))) if new else given.get(letter.paper)

    reason = "Naskah ini dibuat untuk semua kemungkinan."
    case = unnumbered("tender", "paket-1") | {"alasan": {"negosiasi-tanpa-rincian": reason}}

    def made(paper: str) -> str:
        papers = Office.open().prepare(case, numbers=number).render([paper], final=True)
        return text_of_paper(papers, paper)

    with pytest.raises(InputError, match=r"ba-evaluasi\.nomor"):
        made("ba-penetapan-pemenang")
    given.clear()  # as a transaction would that ends with an exception
    assert "027/71/BA-EVALUASI/" in made("ba-evaluasi")
    assert "027/71/BA-EVALUASI/" in made("ba-penetapan-pemenang")


def test_a_draft_shows_a_blank_for_its_number(folder: Path, case_file: Path) -> None:
    assert "isian.surat-info-akun.nomor" in papers_of(Office.open(folder), case_file)[-1].kosong
    assert not (folder / "berkas.sqlite").exists()


def test_every_command_finds_the_office_by_option_or_variable(
    folder: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    write(folder / "aturan" / "parameter.yaml", "parameter:\n  - {id: kuorum_penawaran, nilai: 2}\n")

    def quorum(*command: str) -> int:
        assert main(["facts", "--json", *command]) == 0
        listed = json.loads(capsys.readouterr().out)["parameter"]
        return next(one["nilai"] for one in listed if one["parameter"] == "kuorum_penawaran")

    assert (quorum("--kantor", str(folder)), quorum()) == (2, 3)
    monkeypatch.setenv("PBJ_KANTOR", str(folder))
    assert quorum() == 2


def test_an_old_register_is_brought_over_and_stays_as_it_was(folder: Path, case_file: Path, tmp_path: Path) -> None:
    papers_of(Office.open(folder), case_file, final=True)
    old = folder / "berkas.sqlite"
    before = old.read_bytes()
    assert main(["init", str(tmp_path / "baru"), "--register", str(old)]) == 0
    assert Store(tmp_path / "baru" / "berkas.sqlite").numbers() == Store(old).numbers() != ()
    assert old.read_bytes() == before


def test_a_register_in_use_is_brought_over_with_its_wal(tmp_path: Path) -> None:
    old = tmp_path / "lama.sqlite"
    Store(old).create()
    with closing(sqlite3.connect(old)) as writer:
        writer.executescript("PRAGMA journal_mode = WAL; CREATE TABLE terbaru AS SELECT 7")
        assert main(["init", str(tmp_path / "baru"), "--register", str(old)]) == 0
    with closing(sqlite3.connect(tmp_path / "baru" / "berkas.sqlite")) as copy:
        assert copy.execute("SELECT * FROM terbaru").fetchall() == [(7,)]


def test_a_folder_that_holds_something_is_never_written_over(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    write(folder / "profil.yaml", "milik kami")
    assert main(["init", str(folder)]) == 2
    assert "folder ini sudah berisi" in capsys.readouterr().err
    assert (folder / "profil.yaml").read_text(encoding="utf-8") == "milik kami"


def test_a_folder_that_is_no_office_is_refused(tmp_path: Path) -> None:
    for name in (tmp_path, tmp_path / "tiada", templates_directory(), ""):
        with pytest.raises(InputError, match="kantor"):
            Office.open(name)


@pytest.mark.usefixtures("narrow_check")
@pytest.mark.lama
def test_its_own_template_and_field_take_the_place_of_the_shipped_ones(folder: Path) -> None:
    word_file(folder / "naskah" / "daftar-hadir.docx", line("Ruang {{ ruang }}, acara {{ acara }}") + FOOTER)
    gone = "[waktu, tempat, sebut_paket, hadirin]"
    profile = folder / "profil.yaml"  # whose usual wording for a field goes with it
    write(profile, re.sub(r" *daftar-hadir: \{tempat: .*\n", "", profile.read_text(encoding="utf-8")))
    write(folder / "isian" / "daftar-hadir.yaml", f"isian:\n  ruang: {{judul: ruang, tipe: teks}}\n  hapus: {gone}\n")
    assert main(["check", str(folder)]) == 0
    papers = papers_of(Office.open(folder), asking_for("daftar-hadir", ruang="Melati", acara="Rapat"))
    assert "Ruang Melati, acara Rapat" in whole_text(papers[-1].content)
    with pytest.raises(InputError, match="tempat"):
        Office.open(folder).engine.read(asking_for("daftar-hadir", tempat="Melati"))


def test_a_new_field_reaches_cases_as_soon_as_the_office_is_opened_again(folder: Path) -> None:
    case = asking_for("daftar-hadir", ruang="Melati")
    with pytest.raises(InputError, match="ruang"):
        Office.open(folder).engine.read(case)
    write(folder / "isian" / "daftar-hadir.yaml", "isian:\n  ruang: {judul: ruang, tipe: teks}\n")
    assert Office.open(folder).engine.read(case).isian["daftar-hadir"]["ruang"] == "Melati"


def test_its_own_block_stands_in_shipped_papers(folder: Path, case_file: Path) -> None:
    word_file(folder / "blok" / "kop.docx", line("KOP SENDIRI {{ kop.nama }}"))
    assert "KOP SENDIRI" in whole_text(papers_of(Office.open(folder), case_file)[-1].content)
    assert "KOP SENDIRI" not in whole_text(papers_of(Office.open(), case_file)[-1].content)


def test_a_template_needs_no_fields_of_its_own_where_the_rules_make_its_paper(folder: Path, case_file: Path) -> None:
    word_file(folder / "naskah" / "arsip-auditor.docx", line("Arsip {{ kantor.nama }} {{ nomor }}") + FOOTER)
    write(folder / "aturan" / "dokumen.yaml", "dokumen:\n  - {id: arsip-auditor, judul: Arsip, jenis: surat}\n")
    output = "    output:\n      - {teks: Arsip, dokumen: arsip-auditor}\n"
    write(folder / "aturan" / "auditor.yaml", f"sop: registrasi-auditor\nbaris:\n  - label: '9'\n{output}")
    dated = "isian:\n  arsip-auditor: {tanggal: 2020-09-15}\n"
    write(case_file, case_file.read_text(encoding="utf-8").replace("isian:\n", dated, 1))
    profile = folder / "profil.yaml"
    own_code = "\nnomor:\n  kode: {arsip-auditor: ARSIP}"
    write(profile, profile.read_text(encoding="utf-8").replace("\nnomor:", own_code, 1))
    papers = papers_of(Office.open(folder), case_file, only=["arsip-auditor"], final=True)
    assert "027/1/ARSIP/PBJ/IX/2020" in whole_text(papers[0].content)


@pytest.mark.usefixtures("narrow_check")
@pytest.mark.lama
def test_a_template_that_nothing_asks_for_is_told_with_its_remedy(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    word_file(folder / "naskah" / "daftar-hadirr.docx", line("{{ nomor }}") + FOOTER)
    assert main(["check", "--kantor", str(folder)]) == 2
    said = capsys.readouterr().err
    assert "tidak ada aturan yang menghasilkan naskah `daftar-hadirr`" in said
    assert "Mungkin maksudnya `daftar-hadir`" in said


def test_every_part_is_checked_at_once_with_file_and_line(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    write(folder / "isian" / "bapp.yaml", "isian:\n  hapus: [tempatt]\n")
    write(folder / "aturan" / "parameter.yaml", "parameter:\n  - {id: kuorum_penawaran, nilai: dua}\n")
    assert main(["check", "--kantor", str(folder)]) == 2
    said = capsys.readouterr().err
    assert f"{folder / 'isian' / 'bapp.yaml'}:2" in said
    assert f"{folder / 'aturan' / 'parameter.yaml'}:2" in said


def test_a_profile_may_leave_how_papers_look_to_the_example_but_never_who_the_office_is(folder: Path) -> None:
    identity = "kantor: {nama: Bagian Andai, tempat: Andai, laman_spse: spse}\n"
    write(folder / "profil.yaml", identity + "kop: {nama: BAGIAN ANDAI}\n")
    assert Office.open(folder).profile.halaman == Office.open().profile.halaman
    assert Office.open(folder).profile.pejabat == {}
    write(folder / "profil.yaml", identity)
    with pytest.raises(InputError, match="kop"):
        _ = Office.open(folder).profile


def test_an_upgrade_says_once_what_it_changed_beneath_the_offices_own(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    shutil.copy(templates_directory() / "bapp.docx", folder / "naskah")
    command = ["version", "--kantor", str(folder)]
    assert main(command) == 0
    assert capsys.readouterr().err == ""
    write(folder / "dasar.json", json.dumps({"naskah/bapp.docx": "seperti sebelum pemutakhiran"}))
    assert main(command) == 0
    assert str(folder / "naskah" / "bapp.docx") in capsys.readouterr().err
    assert main(command) == 0
    assert capsys.readouterr().err == ""


def test_offices_without_rules_of_their_own_share_the_shipped_ones_and_not_the_emblem(
    folder: Path, case_file: Path, tmp_path: Path
) -> None:
    other = Path(shutil.copytree(folder, tmp_path / "tetangga"))
    emblem = (other / "logo.png").read_bytes()
    own = emblem[:-12] + struct.pack(">I", 0) + b"teXt" + b"\0\0\0\0" + emblem[-12:]
    (other / "logo.png").write_bytes(own)
    first, second = Office.open(folder), Office.open(other)
    assert first.engine.regulation is second.engine.regulation
    assert emblem in parts_of(papers_of(first, case_file)[-1].content).values()
    assert own in parts_of(papers_of(second, case_file)[-1].content).values()
