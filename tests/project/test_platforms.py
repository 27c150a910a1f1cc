"""Machines without durable-rules, and the Windows branches against a mock of the C runtime."""

import errno
import os
import subprocess
import sys
from types import SimpleNamespace

import pytest

from pbj_rules import Engine, InputError, Office
from pbj_rules.bulk.unfinished import Unfinished
from pbj_rules.runtime import files
from pbj_rules.runtime.resources import samples_directory

CASE = samples_directory() / "analisa-pelaku-usaha" / "dua-pelaku-usaha-memenuhi.yaml"


@pytest.mark.posix
def test_plain_evaluator_takes_over_and_says_so_once(tmp_path):
    (tmp_path / "durable_rules_engine.py").write_text("raise ImportError('DLL load failed')")
    program = "from pbj_rules import Engine; from pbj_rules.cli.main import main; Engine.default(); main()"
    ran = subprocess.run(
        [sys.executable, "-c", program, "run", CASE, "--json"],
        env={**os.environ, "PYTHONPATH": str(tmp_path), "PBJ_EVALUATOR": ""},
        capture_output=True,
        encoding="utf-8",
        check=True,
    )
    assert ran.stdout.strip() == Office.open().evaluate(CASE).to_json().strip()
    assert ran.stderr.count("durable-rules") == 1


def test_asking_for_a_missing_evaluator_is_refused(monkeypatch):
    monkeypatch.setitem(sys.modules, "pbj_rules.engine.evaluation.durable", None)
    with pytest.raises(InputError, match="pilih evaluator plain"):
        Engine.default(evaluator="durable")


def test_second_batch_is_refused_on_windows(tmp_path, monkeypatch):
    locked = set()

    def locking(handle, _mode, _size):
        region = os.fstat(handle).st_ino, os.lseek(handle, 0, os.SEEK_CUR)
        if region in locked:
            raise PermissionError(errno.EACCES, "Permission denied")
        locked.add(region)

    monkeypatch.setitem(sys.modules, "msvcrt", SimpleNamespace(locking=locking, LK_NBLCK=2))
    monkeypatch.setattr(files, "sys", SimpleNamespace(platform="win32"))
    with Unfinished.opened(tmp_path / "hasil.jsonl", "kunci") as first:
        first.add([b"{}\n"])
        with pytest.raises(InputError, match="sedang menulis"), Unfinished.opened(tmp_path / "hasil.jsonl", "kunci"):
            pass
        assert first.path.read_bytes() == b"{}\n"
