"""Results, review sheets, final papers and stores of earlier versions open; newer formats are refused."""

import json
import shutil
import sqlite3
from contextlib import closing
from datetime import datetime
from zipfile import ZipFile

import pytest
from docx import Document

from pbj_rules import Desk, Engine, InputError, Office, Result
from pbj_rules.cli.main import main
from pbj_rules.documents import read_sheet, verify_paper, write_papers
from pbj_rules.importing.tables.vocabulary import read_alias_file
from pbj_rules.runtime.resources import default_profile
from pbj_rules.store.tables import ISSUED, VERSION
from tests.office.old_folders import CASE, edit, load, read_tree
from tests.releases.fixtures import HERE, load_results, unpack
from tests.support.answering import refuse


@pytest.fixture
def old(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    shutil.copy(CASE, tmp_path)
    return unpack("ca2de4e/files.tar.xz", tmp_path)


def issue(out, *more):
    assert main(["run", "kasus.yaml", "--final", "--register", "register.sqlite", "--out", out, "--json", *more]) == 0


def list_issued():
    with Office.open(register="register.sqlite").store.numbering() as numbers:
        return {numbers.content_of(paper) for paper in numbers.issued()}


def test_results_open():
    for _, stored in load_results():
        assert "versi" not in stored
        read = Result.from_dict(stored).to_dict()
        assert read.pop("versi") == {"program": "0.1.0", "aturan": ""}
        for source in (decision["sumber"] for decision in read["keputusan"] if "sumber" in decision):
            source["terverifikasi"] = bool(source.pop("kutipan"))
        assert read == stored


def test_review_sheet_opens_and_names_what_changed(old, capsys):
    sheet = old / "tinjauan" / "lembar-tinjauan.docx"
    assert read_sheet(sheet) == read_sheet(sheet.with_suffix(".json"))
    assert read_sheet(sheet) == read_sheet(str(sheet)) == read_sheet(sheet.read_bytes())
    assert verify_paper(sheet).putusan == "tulisan-sama"
    edit(old / "kasus.yaml", "  nama: ", "  nama: Revisi ")
    assert main(["review", "kasus.yaml", "--verify", str(sheet), "--json"]) == 1
    changed = json.loads(capsys.readouterr().out)["berubah"]
    assert [one["nama"] for one in changed if one["jenis"] == "fakta"] == ["paket.nama"]
    assert read_sheet(HERE / "0be4d61" / "lembar-tinjauan.docx")["skema"] == "pbj-tinjauan/2"


def test_edited_review_sheet_is_refused(old):
    document = Document(old / "tinjauan" / "lembar-tinjauan.docx")
    for text in document.element.xpath("//w:t"):
        text.text = (text.text or "").replace("Rp", "Rp1")
    document.save(old / "diubah.docx")
    assert verify_paper(old / "diubah.docx").putusan == "berubah"
    with pytest.raises(InputError, match="tidak lagi memuat"):
        read_sheet(old / "diubah.docx")


def test_final_papers_are_adopted(old):
    next((old / "terbit").glob("*sk-pokja.docx")).rename(old / "terbit" / "SK Pokja.docx")
    before = read_tree(old / "terbit")
    for _ in range(2):
        issue("terbit")
        assert read_tree(old / "terbit") == before
    assert list_issued() == set(before.values())


def test_a_stored_package_adopts_its_old_finals_although_it_changed(old):
    office = Office.open(register="register.sqlite")
    desk = Desk(lambda: office, lambda: datetime.now().astimezone())
    number = desk.fill(desk.begin(CASE, "Staf").id, "Staf", {"paket.lokasi": "Pindah"}).id
    issue("terbit")
    assert list_issued() == set(read_tree(old / "terbit").values())
    assert {one.act for one in desk.history(number)[:-2]} == {"naskah-lama"}


def test_an_old_final_is_not_called_unissued_before_it_is_adopted(old):
    office, files = Office.open(register="register.sqlite"), sorted((old / "terbit").glob("*.docx"))
    assert {(one.putusan, one.catatan_kantor) for one in map(office.verify, files)} == {("asli", "tidak-tersimpan")}
    issue("terbit")
    assert {office.verify(file).catatan_kantor for file in files} == {"terbit"}


def test_final_papers_in_a_zip_are_adopted(old):
    shutil.make_archive("zip/paket-lama", "zip", "terbit")
    issue("zip", "--zip")
    with ZipFile("zip/paket-lama.zip") as archive:
        assert list_issued() == {archive.read(name) for name in archive.namelist() if name.endswith(".docx")}
    assert list_issued() == set(read_tree(old / "terbit").values())


def test_drafts_do_not_replace_old_finals(old):
    before = read_tree(old / "terbit")
    assert main(["run", "kasus.yaml", "--out", "terbit", "--json"]) == 0
    write_papers(Office.open().render(CASE), "terbit")
    assert before.items() < read_tree(old / "terbit").items()


def test_old_number_gets_no_new_text_silently(old, capsys):
    command = ["run", "kasus.yaml", "--final", "--register", "register.sqlite", "--only", "sk-pokja"]
    assert main([*command, "--out", "lain"]) == 2
    assert "--out FOLDER-LAMA" in capsys.readouterr().err
    assert not list(old.glob("lain/*.docx"))
    (problem,) = refuse(lambda: Office.open(register="register.sqlite").render(CASE, only=["sk-pokja"], final=True))
    assert problem.kode == "naskah-asli-belum-tersimpan"
    assert "--out FOLDER-LAMA" in problem.remedy
    assert main(["register", "register.sqlite"]) == 0
    assert "tanpa naskahnya (kasus paket-lama)" in capsys.readouterr().out
    issue("terbit", "--only", "sk-pokja")
    assert list_issued() == {next((old / "terbit").glob("*sk-pokja.docx")).read_bytes()}


def test_drafts_are_not_adopted(old):
    assert main(["run", "kasus.yaml", "--out", "baru", "--json"]) == 0
    shutil.copy(next((old / "konsep").glob("*sk-pokja.docx")), "baru")
    drafts = set(read_tree(old / "baru").values())
    edit(old / "kasus.yaml", "  nama: ", "  nama: Revisi ")
    assert main(["register", "register.sqlite", "--tanpa-asli", "paket-lama"]) == 0
    issue("baru")
    assert len(list_issued() - drafts) == len(drafts)


@pytest.mark.parametrize("version", range(1, VERSION + 1))
def test_store_keeps_its_numbers_and_papers(version, tmp_path, monkeypatch):
    monkeypatch.chdir(unpack(f"stores/store-{version}.tar.xz", tmp_path))
    with closing(sqlite3.connect("register.sqlite")) as store:
        assert store.execute("PRAGMA user_version").fetchone() == (version,)
        given = sorted(store.execute("SELECT naskah, urut FROM nomor"))
        papers = {row[0] for row in store.execute(f"SELECT isi FROM {ISSUED.name}")} if version >= 4 else set()
    office = Office.open(register="register.sqlite")
    assert sorted((one.letter.paper, one.number) for one in office.numbers()) == given
    assert list_issued() == papers
    case = load(CASE) | {"kasus": "berikutnya"}
    office.render(case, only=["sk-pokja"], final=True)
    assert [one.number for one in office.numbers() if one.letter.paper == "sk-pokja"] == [1, 2]


@pytest.mark.parametrize(
    ("kind", "name", "text", "read"),
    [
        ("kasus", "kasus.yaml", CASE, lambda file: Office.open().engine.read(file)),
        ("profil", "profil.yaml", default_profile(), lambda file: Office.open(file.parent).profile),
        ("impor", "impor.yaml", "penyedia: {Rekanan: nama}", read_alias_file),
        ("templat", "isian/hps.yaml", "kop: kantor", lambda file: Office.open(file.parents[1]).templates.fields),
        ("aturan", "aturan/parameter.yaml", "parameter: []", lambda file: Office.open(file.parents[1]).engine),
    ],
)
def test_files_may_state_their_version(kind, name, text, read, tmp_path):
    shutil.copy(default_profile().with_name("logo.png"), tmp_path)
    file, text = tmp_path / name, text if isinstance(text, str) else text.read_text(encoding="utf-8")
    file.parent.mkdir(exist_ok=True)
    file.write_text(f"skema: pbj-{kind}/1\n{text}", encoding="utf-8")
    assert read(file)
    edit(file, f"pbj-{kind}/1", f"pbj-{kind}/99\nkunci_baru: 1")
    with pytest.raises(InputError) as refused:
        read(file)
    assert [problem.kode for problem in refused.value.problems] == ["format-lebih-baru"]


def test_newer_records_are_refused(tmp_path):
    (tmp_path / "lembar.json").write_text('{"skema": "pbj-tinjauan/3"}')
    (tmp_path / "regulasi.yaml").write_text("skema: pbj-aturan/3")
    for read in (
        lambda: Result.from_dict({"skema": "pbj-hasil/2"}),
        lambda: read_sheet(tmp_path / "lembar.json"),
        lambda: Engine.with_regulations(tmp_path),
    ):
        with pytest.raises(InputError, match="Perbarui pbj-rules"):
            read()
    assert main(["upgrade", str(tmp_path)]) == 2
