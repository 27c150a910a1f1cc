"""Names, paths and patterns that work on every system."""

from __future__ import annotations

import os
import shlex
import sqlite3
import subprocess
from contextlib import closing
from pathlib import Path, PureWindowsPath
from types import SimpleNamespace

import pytest

from pbj_rules import InputError, Office
from pbj_rules.cli.commands import parse
from pbj_rules.cli.main import _office, main
from pbj_rules.runtime import file_names, sqlite_files
from pbj_rules.runtime.file_names import is_safe_name, make_safe_name, quote_path
from pbj_rules.runtime.files import write_files
from tests.runtime.held_files import make_files

HOME = Path(__file__).parents[2]


@pytest.fixture(autouse=True)
def in_own_folder(monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)


def test_ordinary_names_stay():
    names = ["auxilia", "12-con.pdf", "com10", "HPS – asli 文.pdf", "tanda_tangan(pejabat).docx", "x" * 100]
    assert [make_safe_name(name) for name in names] == names


def test_other_names_become_safe_and_stay_distinct():
    names = ["aux", "AUX", "aux.", "aux ", "con.x", "nul.tar.gz", "COM1 .pdf", "a:b", "a?b", "", "..", "文" * 90]
    names += ["x" * 300 + ending for ending in ("a.docx", "b.docx")]
    made = [make_safe_name(name) for name in names]
    assert not any(map(is_safe_name, names))
    assert all(map(is_safe_name, made))
    assert len({name.casefold() for name in made}) == len(names)
    assert made[-1].endswith(".docx")


def test_a_path_too_long_for_windows_is_refused_before_anything_is_made(monkeypatch):
    monkeypatch.setattr(file_names, "sys", SimpleNamespace(platform="win32"))
    with pytest.raises(InputError, match=r"terlalu panjang bagi Windows.*folder yang lebih pendek"):
        write_files([(Path("a" * 130, "b" * 130), b"")])
    assert os.listdir() == []


def test_the_repository_can_be_cloned_into_a_long_folder():
    files = [file for part in ("tests", "samples", "docs", "rules") for file in (HOME / part).rglob("*")]
    names = [file.relative_to(HOME).as_posix() for file in files if "__pycache__" not in file.parts]
    assert [name for name in names if len(name) > 150 or not is_safe_name(Path(name).name)] == []


def test_a_network_path_is_no_host_in_a_uri(monkeypatch):
    monkeypatch.setattr(sqlite_files, "Path", lambda file: SimpleNamespace(absolute=lambda: PureWindowsPath(file)))
    assert sqlite_files.build_uri(r"\\server\a b\c#.db", immutable=False) == "file:////server/a%20b/c%23.db?mode=rw"
    assert sqlite_files.build_uri(r"C:\c.db", immutable=False) == "file:///C:/c.db?mode=rw"


def test_a_store_may_have_the_signs_of_a_uri_in_its_name():
    name = "a?mode=ro #%41é.sqlite"
    Office.open(register=name).store.create()
    with closing(sqlite3.connect(sqlite_files.build_uri(name, immutable=True), uri=True)) as database:
        assert database.execute("SELECT count(*) FROM sqlite_master").fetchone()[0]
    assert os.listdir() == [name]


@pytest.mark.parametrize("command", ["run", "check", "compare", "verify", "review", "test", "review --catatan"])
def test_wildcards_are_expanded(command):
    make_files(Path("a [1]"), "b.docx", "a.docx", "~$a.docx", "c.txt")
    options = vars(parse([*command.split(), "a [1]/*.docx", "lain"])[1])
    given = options.get("catatan") or options.get("folders") or options["files"]
    assert given == ["a [1]/a.docx", "a [1]/b.docx", "lain"]


def test_a_file_named_like_a_pattern_wins_and_no_match_is_an_error(capsys):
    make_files(Path(), "a?.yaml", "ab.yaml")
    assert parse(["run", "a?.yaml"])[1].files == ["a?.yaml"]
    assert main(["run", "ab.yaml", "*.json"]) == 2
    assert "*.json: tidak ada berkas yang cocok" in capsys.readouterr().err


def test_a_folder_with_only_litter_is_empty_and_the_next_command_can_be_pasted(capsys):
    make_files(Path("kantor web"), "desktop.ini", "Thumbs.db", ".DS_Store")
    assert _office(parse(["serve", "--kantor", "kantor web"])[1]).folder == Path("kantor web")
    assert main(["init", "kantor web"]) == 0
    assert capsys.readouterr().out.endswith('pbj check --kantor "kantor web"\n')


@pytest.mark.parametrize("name", ["kantor", "a b", "a&b (1)", "Jum'at", "$HOME `x`", "a\"b'c", "a\\b", "~a", "a*"])
def test_a_quoted_path_survives_sh(name):
    assert subprocess.check_output(f"printf %s {quote_path(name)}", shell=True, text=True) == name
    assert shlex.split(quote_path(name)) == [name]


def test_a_template_cannot_be_named_as_a_device(capsys):
    assert main(["init", "kantor"]) == 0
    assert main(["template", "bapp", "--sebagai", "aux", "--kantor", "kantor"]) == 2
    assert "`aux` tidak dapat menjadi nama berkas" in capsys.readouterr().err


def test_a_pattern_for_one_file_must_match_one(capsys):
    make_files(Path(), "a.sqlite", "b.sqlite")
    assert parse(["restore", "a*.sqlite"])[1].file == "a.sqlite"
    assert main(["restore", "*.sqlite", "--kantor", "kantor"]) == 2
    assert "cocok dengan 2 berkas" in capsys.readouterr().err
