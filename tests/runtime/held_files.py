"""What must hold while Word has a file open. A test module supplies `hold`: Windows' own, or an imitation."""

from __future__ import annotations

import json
import os
import shutil
from pathlib import Path

import pytest

from pbj_rules import InputError, Office
from pbj_rules.cli.main import main
from pbj_rules.office.model import get_parts
from pbj_rules.runtime import open_files
from pbj_rules.runtime.files import write_files
from pbj_rules.runtime.resources import samples_directory

CASE = samples_directory() / "prakualifikasi" / "gagal-hanya-dua-yang-lulus.yaml"


def read_tree(folder: Path) -> dict[str, bytes | None]:
    paths = sorted(folder.rglob("*"))
    return {path.relative_to(folder).as_posix(): path.read_bytes() if path.is_file() else None for path in paths}


def make_files(folder: Path, *names: str) -> list[Path]:
    write_files([(folder / name, b"lama") for name in names])
    return [folder / name for name in names]


class HeldFileTests:
    """``hold(file, readable=True)`` opens a file as Word does, and returns the function that closes it."""

    @pytest.fixture(autouse=True)
    def impatient(self, monkeypatch, tmp_path):
        monkeypatch.setattr(open_files, "PATIENCE", 0)
        monkeypatch.chdir(tmp_path)

    def test_every_open_file_is_named_and_nothing_happens(self, hold, tmp_path):
        files = make_files(tmp_path, "a.docx", "b.docx", "c.xlsx", "d.pdf")
        before, staged = read_tree(tmp_path), []
        for file in files[1:]:
            hold(file)
        with pytest.raises(InputError) as refused:
            write_files([(one, b"baru") for one in files[:3]], stale=files[3:], when_staged=lambda: staged.append(1))
        problems = refused.value.problems
        assert [(one.file, one.kode) for one in problems] == [(str(one), "berkas-sedang-dibuka") for one in files[1:]]
        assert "di Word" in problems[0].remedy
        assert "di Excel" in problems[1].remedy
        assert (read_tree(tmp_path), staged) == (before, [])

    def test_a_file_opened_after_the_check_undoes_the_others(self, hold, tmp_path):
        first, second = make_files(tmp_path, "a.docx", "b.docx")
        before = read_tree(tmp_path)
        with pytest.raises(InputError, match=r"b\.docx: berkas sedang dibuka"):
            write_files([(one, b"baru") for one in (first, tmp_path / "c", second)], when_staged=lambda: hold(second))
        assert read_tree(tmp_path) == before

    def test_a_failing_undo_keeps_the_old_file_and_undoes_the_rest(self, hold, tmp_path, monkeypatch):
        files, replace = make_files(tmp_path, "a.docx", "b.docx", "c.docx"), os.replace

        def open_once_placed(source, target):
            replace(source, target)
            if Path(source).name == "baru-1":
                hold(files[1])
                hold(files[2])

        monkeypatch.setattr(os, "replace", open_once_placed)
        with pytest.raises(InputError, match=r"isinya yang lama ada di .*b\.docx\.lama-1") as refused:
            write_files([(one, b"baru") for one in files])
        assert [one.kode for one in refused.value.problems] == ["berkas-sedang-dibuka", "penulisan-tidak-terbatalkan"]
        assert read_tree(tmp_path) == {
            "a.docx": b"lama",
            "b.docx": b"baru",
            "b.docx.lama-1": b"lama",
            "c.docx": b"lama",
        }

    def test_a_brief_holder_is_waited_for(self, hold, tmp_path, monkeypatch):
        (file,) = make_files(tmp_path, "profil.yaml")
        holders = []
        monkeypatch.setattr(open_files, "PATIENCE", 60)
        monkeypatch.setattr(open_files.time, "sleep", lambda _: holders.pop()())
        holders.append(hold(file))
        write_files([(file, b"baru")], when_staged=lambda: holders.append(hold(file)))
        holders.append(hold(file, readable=False))
        assert open_files.read_whole(file) == b"baru"
        assert (holders, os.listdir(tmp_path)) == ([], ["profil.yaml"])

    def test_numbers_kept_before_a_file_was_opened_are_said_to_stay(self, hold, tmp_path):
        (file,) = make_files(tmp_path, "a.docx")
        store = Office.open(register="nomor.sqlite").store
        with pytest.raises(InputError, match=r"di Word.*dengan nomor yang sama"), store.numbering() as numbers:
            write_files([(file, b"baru")], when_staged=lambda: (numbers.keep(), hold(file)))

    @pytest.mark.parametrize("readable", [True, False])
    def test_final_papers_get_no_number_while_a_draft_is_open(self, hold, readable, capsys):
        from pbj_rules.engine.case.writer import case_text
        from tests.documents.cases import COVERING, full_case

        Path("kasus.yaml").write_text(case_text(full_case(COVERING[0])), encoding="utf-8")
        command = ["run", "kasus.yaml", "--out", "naskah"]
        assert main(command) == 0
        before, papers = read_tree(Path("naskah")), sorted(Path("naskah").iterdir())[-2:]
        closers = [hold(paper, readable=readable) for paper in papers]
        capsys.readouterr()
        assert main([*command, "--final", "--register", "nomor.sqlite"]) == 2
        said = capsys.readouterr().err
        assert all(
            f"{paper}: berkas sedang dibuka di program lain. Tutup berkas ini di Word" in said for paper in papers
        )
        store = Office.open(register="nomor.sqlite").store
        assert (store.numbers(), store.issued()) == ((), ())
        for close in closers:
            close()
        assert read_tree(Path("naskah")) == before
        assert main([*command, "--final", "--register", "nomor.sqlite"]) == 0
        assert store.issued()

    def test_batch_leaves_an_open_result_alone(self, hold, tmp_path, capsys):
        Path("kasus").mkdir()
        shutil.copyfile(CASE, "kasus/a.yaml")
        assert main(["batch", "kasus", "--out", "hasil.jsonl", "--proses", "1"]) == 0
        before, close = read_tree(tmp_path), hold(tmp_path / "hasil.jsonl")
        assert main(["batch", "kasus", "--out", "hasil.jsonl", "--proses", "1"]) == 2
        assert "hasil.jsonl: berkas sedang dibuka" in capsys.readouterr().err
        assert read_tree(tmp_path) == before
        close()
        assert main(["batch", "kasus", "--out", "hasil.jsonl", "--proses", "1"]) == 0
        assert sorted(os.listdir()) == ["hasil.jsonl", "hasil.svg", "kasus"]

    @pytest.mark.parametrize(
        "command", [["run", "a.yaml"], ["verify", "a.docx"], ["blacklist", "a.xlsx"], ["restore", "a.sqlite"]]
    )
    def test_an_input_that_is_kept_from_readers_is_named(self, hold, command, tmp_path, capsys):
        assert main(["init", "kantor"]) == 0
        hold(*make_files(tmp_path, command[1]), readable=False)
        assert main([*command, "--kantor", "kantor"]) == 2
        assert f"{command[1]}: berkas sedang dibuka" in capsys.readouterr().err

    def test_an_open_template_is_not_replaced(self, hold):
        from pbj_rules.app.admin.templates import take_in, templates_of

        assert main(["init", "kantor"]) == main(["template", "bapp", "--kantor", "kantor"]) == 0
        office, own = Office.open("kantor"), Path("kantor/naskah/bapp.docx")
        content = own.read_bytes()
        hold(own)
        with pytest.raises(InputError, match=r"bapp\.docx: berkas sedang dibuka.*di Word"):
            take_in(get_parts(office), templates_of(get_parts(office))["bapp"], content)
        assert sorted(os.listdir(own.parent)) == ["BACA-SAYA.txt", "bapp.docx"]

    def test_backups_rotate_past_an_open_one_and_restore(self, hold, capsys):
        assert main(["init", "kantor"]) == main(["template", "bapp", "--kantor", "kantor"]) == 0
        make_files(Path("kantor"), "desktop.ini", "naskah/Thumbs.db", "naskah/~$bapp.docx")
        hold(Path("kantor/naskah/~$bapp.docx"), readable=False)
        command = ["backup", "cadangan #1 100%25", "--simpan", "1", "--kantor", "kantor"]
        assert main(command) == 0
        (first,) = Path(command[1]).iterdir()
        close = hold(first)
        assert main(command) == 0
        said = capsys.readouterr().out
        assert f"{first.name} tidak dapat dihapus: sedang dibuka" in said
        assert "Tidak ikut" not in said
        close()
        assert main(command) == 0
        (last,) = Path(command[1]).iterdir()
        assert main(["restore", str(last), "--kantor", "baru"]) == 0
        assert Path("baru/naskah/bapp.docx").read_bytes() == Path("kantor/naskah/bapp.docx").read_bytes()
        assert not [*Path().rglob(".pbj-*")]
        Path("baru").rename("pindah")  # Windows refuses while a handle is left open

    def test_a_case_with_a_reserved_or_long_name_gets_its_folder(self, capsys):
        text = CASE.read_text(encoding="utf-8")
        for number, name in enumerate(("aux", "biasa", "x" * 150 + "a", "x" * 150 + "b")):
            Path(f"{number}.yaml").write_text(text.replace(f"kasus: {CASE.stem}", f"kasus: {name}"), encoding="utf-8")
        assert main(["run", "*.yaml", "--out", "naskah", "--json"]) == 0
        assert [json.loads(line)["kasus"][:3] for line in capsys.readouterr().out.splitlines()][:2] == ["aux", "bia"]
        folders = sorted(os.listdir("naskah"))
        assert folders[:2] == ["aux-321f6814", "biasa"]
        assert [len(name) for name in folders[2:]] == [100, 100]
