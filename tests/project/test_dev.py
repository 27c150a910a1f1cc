"""`dev.py` gives each version of Python its own environment."""

import runpy
import shutil
import sys
from pathlib import Path

import pytest

from tests.support.programs import write_program

ROOT = Path(__file__).parents[2]
RUNNING = f"{sys.version_info.major}.{sys.version_info.minor}"
# Stands in for a Python, and for the `python` and `pytest` of its environments.
STAND_IN = """
case "$*" in
    *sys.version*) echo "3.99.0 (main)" ;;
    "-m venv "*)
        [ "$4" = --clear ] && rm -r "$3"
        mkdir -p "$3/bin" && ln -s "$0" "$3/bin/python" && ln -s "$0" "$3/bin/pytest" ;;
    *durable_rules_engine*) [ -z "$BROKEN_BUILD" ] ;;
    "-m pip "*) echo "CPPFLAGS=$CPPFLAGS $*" ;;
    "-n "*) echo "$0 $*"; exit 7 ;;
esac
"""


@pytest.fixture
def dev(tmp_path, monkeypatch):
    """The names of a copy of dev.py in an empty project."""
    monkeypatch.delenv("PYTHONDONTWRITEBYTECODE", raising=False)  # `main` would drop it for good
    for name in ("dev.py", "setup.cfg", "constraints.txt"):
        shutil.copy(ROOT / name, tmp_path)
    return runpy.run_path(str(tmp_path / "dev.py"))


def test_a_fresh_clone_uses_the_default_folder(dev):
    assert dev["choose_environment"](None).folder.name == ".venv"


@pytest.mark.parametrize("key", ["version", "version_info"])
@pytest.mark.parametrize(
    ("version", "folder", "printed"),
    [
        (f"{RUNNING}.99", ".venv", ""),
        ("3.1.0", f".venv-{RUNNING}", f"Using .venv-{RUNNING}, because .venv has Python 3.1\n"),
    ],
    ids=["same", "other"],
)
def test_only_another_minor_version_gets_its_own_folder(key, version, folder, printed, dev, tmp_path, capsys):
    (tmp_path / ".venv").mkdir()
    (tmp_path / ".venv/pyvenv.cfg").write_text(f"home = bin\n{key} = {version}\n", encoding="utf-8")
    assert dev["choose_environment"](None).folder.name == folder
    assert capsys.readouterr().out == printed


def test_the_running_python_gets_its_own_folder_if_it_is_named(dev):
    environment = dev["choose_environment"](sys.executable)
    assert (environment.folder.name, environment.version) == (f".venv-{RUNNING}", sys.version)


@pytest.mark.posix
@pytest.mark.parametrize("option", [["--python", "python3.99"], ["--python=python3.99"]])
def test_a_named_python_runs_the_job_without_the_default_folder(option, dev, tmp_path, monkeypatch, capfd):
    write_program(tmp_path / "python3.99", STAND_IN)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    assert dev["main"]([*option, "test", "--lf"]) == 7
    command = capfd.readouterr().out.splitlines()[-1]
    assert command.startswith(f"{tmp_path}/.venv-3.99/bin/pytest ")
    assert command.endswith(" --lf")
    assert not (tmp_path / ".venv").exists()


@pytest.mark.posix
def test_an_environment_is_kept_until_its_python_is_removed(dev, tmp_path, capsys):
    first = write_program(tmp_path / "first", STAND_IN)
    second = write_program(tmp_path / "second", STAND_IN)
    for python in (first, second):
        assert dev["main"](["--python", python, "test"]) == 7
    assert capsys.readouterr().out.count("Installing") == 1
    Path(first).unlink()
    assert dev["main"](["--python", second, "test"]) == 7
    assert "Installing" in capsys.readouterr().out


@pytest.mark.posix
@pytest.mark.parametrize(
    ("script", "reason"),
    [
        (None, "neither a program's path nor a command"),
        ("exit 1", "does not run as a Python"),
        ("echo hello", "does not run as a Python"),
        ("echo 3.9.2", "3.11 or later is needed; this is 3.9.2"),
    ],
)
def test_an_unusable_python_is_refused(script, reason, dev, tmp_path, capsys):
    if script:
        write_program(tmp_path / "python", script)
    assert dev["main"](["--python", str(tmp_path / "python"), "test"]) == 2
    assert reason in capsys.readouterr().err
    assert list(tmp_path.glob(".venv*")) == []


@pytest.mark.parametrize("arguments", [["--python"], ["--python", "test"]])
def test_the_option_needs_a_python_and_a_job(arguments, dev, capsys):
    assert dev["main"](arguments) == 2
    assert "--python PYTHON JOB" in capsys.readouterr().out


@pytest.mark.posix
def test_a_build_of_durable_rules_that_does_not_import_is_replaced(dev, tmp_path, monkeypatch):
    monkeypatch.setenv("BROKEN_BUILD", "1")
    monkeypatch.setenv("CPPFLAGS", "-Iown")
    dev["main"](["--python", write_program(tmp_path / "python", STAND_IN), "test"])
    command = (tmp_path / ".venv-3.99/compiler.log").read_text(encoding="utf-8")
    assert command.startswith(f"CPPFLAGS=-Iown {dev['DURABLE_FLAGS']} -m pip install")
    assert command.rstrip().endswith("--no-cache-dir --force-reinstall durable-rules == 2.0.28")


@pytest.mark.posix
def test_a_working_build_is_kept(dev, tmp_path):
    dev["main"](["--python", write_program(tmp_path / "python", STAND_IN), "test"])
    assert not (tmp_path / ".venv-3.99/compiler.log").exists()


def test_the_manual_gives_users_of_pip_the_same_flags(dev):
    manual = (ROOT / "docs/installation.md").read_text(encoding="utf-8")
    command = "pip install --no-cache-dir --force-reinstall durable-rules==2.0.28"
    assert f'CPPFLAGS="{dev["DURABLE_FLAGS"]}" {command}' in manual


@pytest.mark.posix
def test_the_unpinned_job_installs_anew_without_the_pins(dev, tmp_path, capfd):
    python = write_program(tmp_path / "python", STAND_IN)
    for _ in range(2):
        assert dev["main"](["--python", python, "unpinned"]) == 7
        printed = capfd.readouterr().out
        assert "python-calamine" in printed
        assert "--constraint" not in printed
    assert [folder.name for folder in tmp_path.glob(".venv*")] == [".venv-unpinned"]
