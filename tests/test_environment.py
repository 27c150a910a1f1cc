"""The evaluator and the cache adapt to the machine."""

import multiprocessing
import sys
from types import SimpleNamespace

import pytest

from pbj_rules.engine import model
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from pbj_rules.engine.model import _announce_fallback, evaluator_named
from pbj_rules.runtime import cache

posix = pytest.mark.skipif(sys.platform == "win32", reason="needs POSIX file modes")


@pytest.mark.skipif(sys.version_info >= (3, 13), reason="durable-rules is not tried from Python 3.13")
@pytest.mark.parametrize(
    ("platform", "process", "warnings"),
    [("linux", "MainProcess", 1), ("linux", "SpawnProcess-1", 0), ("win32", "MainProcess", 0)],
)
def test_fallback_is_announced_once_by_the_main_process(platform, process, warnings, monkeypatch, caplog):
    monkeypatch.setattr(model, "sys", SimpleNamespace(platform=platform, version_info=sys.version_info))
    monkeypatch.delenv("PBJ_EVALUATOR", raising=False)
    monkeypatch.setitem(sys.modules, "pbj_rules.engine.evaluation.durable", None)
    monkeypatch.setattr(multiprocessing.current_process(), "name", process)
    _announce_fallback.cache_clear()
    assert [type(evaluator_named()) for _ in range(2)] == [PlainEvaluator] * 2
    assert caplog.text.count("mesin Python murni dipakai") == warnings
    _announce_fallback.cache_clear()


@posix
@pytest.mark.parametrize(("platform", "base"), [("win32", "Local"), ("darwin", "Library/Caches"), ("linux", ".cache")])
def test_cache_is_in_the_usual_folder_of_the_platform(platform, base, monkeypatch, tmp_path):
    monkeypatch.delenv("PBJ_CACHE")
    monkeypatch.delenv("XDG_CACHE_HOME")
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("LOCALAPPDATA", str(tmp_path / "Local"))
    monkeypatch.setattr(cache, "sys", SimpleNamespace(platform=platform))
    cache.put("a", 1)
    assert cache.get("a") == 1
    assert (tmp_path / base / "pbj-rules").is_dir()


@posix
def test_cache_that_others_can_write_is_not_used(monkeypatch, tmp_path):
    monkeypatch.setenv("PBJ_CACHE", str(tmp_path))
    cache.put("a", 1)
    for path in tmp_path.rglob("*"):
        path.chmod(0o770)
    cache.put("b", 2)
    assert (cache.get("a"), cache.get("b")) == (None, None)
