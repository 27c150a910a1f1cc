"""`pbj upgrade` migrates the rule, template and office folders of both releases."""

import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest
import yaml
from attrs import evolve
from docx import Document

from pbj_rules import Engine, InputError, Office
from pbj_rules.cli.main import main
from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import rules_directory, templates_directory
from tests.office.old_folders import CASE, edit, load, read_tree
from tests.releases.fixtures import HERE, PERBUP, load_results, unpack


def read_records(office):
    """Return the rows that migrating an office's store must not change."""
    with closing(sqlite3.connect(office / "berkas.sqlite")) as store:
        tables = ("kasus", "terbit", "berkas", "riwayat", "tinjauan", "orang", "kunci")
        numbers = sorted(store.execute("SELECT kantor, naskah, tahun, urut, kasus, tanggal FROM nomor"))
        store.row_factory = sqlite3.Row
        # Version 7 adds the round, which is 0 for all that a release stored.
        added = {"putaran": 0} | dict.fromkeys(("kunci", "sandi_dari", "asal", "dibuat"))  # version 9 adds these
        return numbers, [[{**added, **row} for row in store.execute(f"SELECT * FROM {one}")] for one in tables]


def upgrade(folder):
    """Upgrade a folder, and check that it is backed up and that a second run changes nothing."""
    before = read_tree(folder)
    assert main(["upgrade", str(folder)]) == 0
    (backup,) = folder.parent.glob(f"{folder.name}.sebelum-*")
    assert read_tree(backup / folder.name) == before
    after = read_tree(folder.parent)
    assert main(["upgrade", str(folder)]) == 0
    assert read_tree(folder.parent) == after


def summarize(result):
    keys = ("id", "nilai", "aturan", "dasar", "kutipan", "lanjut", "anomali", "hasil")
    decisions = [[one[key] for key in keys] for one in result["keputusan"]]
    papers = [(one["id"], one["baris"], one["kutipan"]) for one in result["dokumen"]]
    return result["status"], result["jalur"], sorted(one["fakta"] for one in result["menunggu"]), decisions, papers


@pytest.fixture
def first(tmp_path):
    return unpack("ca2de4e/files.tar.xz", tmp_path)


@pytest.fixture
def second(tmp_path):
    return unpack("0be4d61/files.tar.xz", tmp_path)


@pytest.fixture
def own(first):
    """A regulation of one's own in the first format: one table, with its own names."""
    folder = (first / "rules" / PERBUP).rename(first / "milik sendiri")
    (folder / "05-prakualifikasi.yaml").rename(folder / "pra.yaml")
    (folder / "naskah.txt").rename(folder / "teks.txt")
    for table in folder.glob("[01]*.yaml"):
        table.unlink()
    head = load(folder / "regulasi.yaml") | {"id": "perbup-contoh", "sop": ["pra.yaml"], "naskah": "teks.txt"}
    (folder / "regulasi.yaml").write_text(yaml.safe_dump(head))
    used = (folder / "pra.yaml").read_text(encoding="utf-8")
    for name in ("anomali", "dokumen", "fakta", "parameter"):
        entries = [one for one in load(folder / f"{name}.yaml")[name] if one["id"] in used]
        entries = [one | {"baris": ["prakualifikasi/6"]} if "baris" in one else one for one in entries]
        (folder / f"{name}.yaml").write_text(yaml.safe_dump({name: entries}))
    return folder


def test_rules_and_layers_decide_as_their_release_did(first):
    rules = first / "rules"
    upgrade(rules)
    engine = Engine.with_regulations(*sorted(rules.iterdir()))
    for case, result in load_results():
        assert summarize(engine.evaluate(case).to_dict()) == summarize(result), case
    assert "# Perencanaan dan persiapan" in (rules / PERBUP / "fakta.yaml").read_text(encoding="utf-8")
    assert main(["check", str(rules / "perpres-12-2021")]) == 0


def test_own_regulation_keeps_edits_and_comments(own):
    edit(own / "parameter.yaml", "nilai: 3", "nilai: 2  # rapat Mei")
    upgrade(own)
    case = {"kasus": "a", "sop": "prakualifikasi", "tanggal": "2020-04-01", "fakta": {"jumlah_peserta": 2}}
    result = Engine.with_regulations(own).evaluate(case)
    assert (result.regulasi, result.keputusan[0].lanjut) == ("perbup-contoh", "prakualifikasi/8")
    assert "# rapat Mei" in (own / "parameter.yaml").read_text()
    assert main(["check", str(own)]) == 0


@pytest.mark.parametrize(("old", "new"), [('lanjut: "8"', 'lanjut: "99"'), ("\nbaris:", "\nbariss:"), ("sop:", "[")])
def test_failure_changes_nothing(own, old, new, capsys):
    edit(own / "pra.yaml", old, new)
    before = read_tree(own.parent)
    assert main(["upgrade", str(own)]) == 2
    assert str(own) in capsys.readouterr().err
    assert read_tree(own.parent) == before


@pytest.mark.parametrize(
    "command",
    [
        "check {rules}",
        "check rules/perpres-12-2021",
        "prove --rules {rules}",
        "test --rules {rules}",
        "matrix --rules {rules}",
        "rulebook --rules {rules} --out o",
        "export --format bpmn --rules {rules} --out o",
        f"diff {{rules}} {PERBUP}",
        "run kasus.yaml --kantor kantor",
        "check kantor",
        "check doc_templates",
        "check doc_templates/hps.docx",
        "matrix --templates doc_templates",
        "diff doc_templates doc_templates --kasus kasus.yaml --out o",
    ],
)
def test_old_folder_is_one_sentence(first, command, capsys, monkeypatch):
    monkeypatch.chdir(first)
    shutil.copy(CASE, first)
    shutil.copytree(first / "rules" / PERBUP, first / "kantor" / "aturan")
    assert main(command.format(rules=f"rules/{PERBUP}").split()) == 2
    sentence, _count = capsys.readouterr().err.splitlines()
    assert "`pbj upgrade " in sentence


def test_library_names_the_command(own):
    with pytest.raises(InputError, match=r'pbj upgrade ".*milik sendiri"') as refused:
        Engine.with_regulations(own)
    assert [problem.kode for problem in refused.value.problems] == ["format-lama"]


@pytest.mark.parametrize("release", ["first", "second"])
def test_templates_keep_edits_and_get_the_rest(release, request):
    folder = request.getfixturevalue(release) / "doc_templates"
    edit(folder / "isian.yaml", "  barang: Barang", "  barang: Barang Daerah # sebutan kami")
    edit(folder / "isian" / "sk-pokja.yaml", "\nisian:\n", "\nisian:\n  ruang: {judul: ruang rapat, tipe: teks}\n")
    document = Document(folder / "sk-pokja.docx")
    document.add_paragraph("Ruang {{ ruang }}")
    document.save(folder / "sk-pokja.docx")
    upgrade(folder)
    expected = load(templates_directory() / "isian.yaml")
    expected["sebutan"]["barang"] = "Barang Daerah"
    assert load(folder / "isian.yaml") == expected
    assert "# sebutan kami" in (folder / "isian.yaml").read_text(encoding="utf-8")
    now, shipped = read_tree(folder), read_tree(templates_directory())
    del shipped[Path("README.md")]  # it describes the repository's folder
    differing = {name for name in shipped if now[name] != shipped[name]} - {Path("profil/contoh.yaml")}
    assert differing == {Path("isian.yaml"), Path("isian/sk-pokja.yaml"), Path("sk-pokja.docx")}
    office = Office.open()
    profile = evolve(office.profile, templates=TemplateFolder(folder))
    office = Office(get_parts(office).using(profile=profile))
    assert "isian.sk-pokja.ruang" in office.render(CASE, only=["sk-pokja"])[0].kosong


def test_second_release_templates_open_with_a_warning(second, caplog):
    assert "hps" in TemplateFolder(second / "doc_templates").fields.papers
    assert caplog.text.count("pbj upgrade") == 1


def test_copied_checks_are_corrected(second):
    upgrade(second / "rules" / PERBUP)
    assert load(second / "rules" / PERBUP / "pemeriksaan.yaml") == load(rules_directory() / PERBUP / "pemeriksaan.yaml")


def test_office_keeps_its_store_and_reports_conflicts(second, capsys):
    office = shutil.copytree(HERE / "0be4d61" / "kantor", second / "kantor")
    assert main(["upgrade", str(office)]) == 0
    assert "2 berkas ditulis" in capsys.readouterr().out
    unedited = "penyerahan-ke-pa.docx"
    assert (office / "naskah" / unedited).read_bytes() == (templates_directory() / unedited).read_bytes()
    shutil.rmtree(next(second.glob("kantor.sebelum-*")))
    assert main(["upgrade", str(office)]) == 0
    assert "sudah mutakhir" in capsys.readouterr().out
    shutil.copy(second / "doc_templates" / "spmk.docx", office / "naskah")
    shutil.copy(second / "doc_templates" / "isian.yaml", office)
    edit(office / "isian.yaml", "[hps.volume], desimal: 2", "[hps.volume], desimal: 3")
    upgrade(office)
    assert "Anda dipertahankan" in capsys.readouterr().out
    assert "kali hps.volume, desimal: 3" in (office / "isian.yaml").read_text(encoding="utf-8")
    assert (office / "naskah" / "spmk.docx").read_bytes() == (templates_directory() / "spmk.docx").read_bytes()
    assert read_records(office) == read_records(HERE / "0be4d61" / "kantor")
    assert Office.open(office).templates.fields.is_amending("adendum-kontrak")


def test_an_office_written_for_0_10_0_decides_and_issues(tmp_path, capsys):
    office = shutil.copytree(HERE / "7244589" / "kota-umpama", tmp_path / "umpama")
    assert main(["check", "--kantor", str(office)]) == 0
    assert main(["test", str(office / "kasus"), "--kantor", str(office)]) == 0
    assert "3 kasus, semuanya memberi hasil yang diharapkan." in capsys.readouterr().out
    prepared = Office.open(office).prepare(office / "kasus" / "dua-rendah.yaml")
    assert prepared.result.get_decision("harga-rendah").hasil["ambang"] == 704_000_000
    (letter,) = prepared.render(["surat-harga-rendah"], final=True)
    assert letter.nomor


@pytest.mark.parametrize("name", ["", "tidak-ada", "register.sqlite"])
def test_other_paths_are_refused(first, name):
    assert main(["upgrade", str(first / name)]) == 2
