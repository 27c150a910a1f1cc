"""The evaluator and the cache adapt to the machine."""

import multiprocessing
import sys
from types import SimpleNamespace

import pytest

from pbj_rules import InputError
from pbj_rules.engine.evaluation import choice
from pbj_rules.engine.evaluation.choice import _announce_fallback, evaluator_named
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from pbj_rules.runtime import cache

posix = pytest.mark.skipif(sys.platform == "win32", reason="needs POSIX file modes")


@pytest.mark.parametrize(
    ("platform", "version", "process", "warnings"),
    [
        ("linux", (3, 12), "MainProcess", 1),
        ("linux", (3, 12), "SpawnProcess-1", 0),
        ("win32", (3, 12), "MainProcess", 0),
        ("linux", (3, 13), "MainProcess", 0),  # pip does not install it there
    ],
)
def test_fallback_is_announced_once_by_the_main_process(platform, version, process, warnings, monkeypatch, caplog):
    monkeypatch.setattr(choice, "sys", SimpleNamespace(platform=platform, version_info=version))
    monkeypatch.delenv("PBJ_EVALUATOR", raising=False)
    monkeypatch.setitem(sys.modules, "pbj_rules.engine.evaluation.durable", None)
    monkeypatch.setattr(multiprocessing.current_process(), "name", process)
    _announce_fallback.cache_clear()
    assert [type(evaluator_named()) for _ in range(2)] == [PlainEvaluator] * 2
    assert caplog.text.count("mesin Python murni dipakai") == warnings
    _announce_fallback.cache_clear()


@pytest.mark.needs("durable-rules")
def test_durable_rules_is_the_default_wherever_it_imports(monkeypatch):
    monkeypatch.delenv("PBJ_EVALUATOR", raising=False)
    assert type(evaluator_named()).__name__ == "DurableEvaluator"


def test_a_python_without_the_gil_keeps_the_plain_evaluator(monkeypatch, caplog):
    monkeypatch.setattr(choice, "sys", SimpleNamespace(platform="linux", version_info=(3, 15), abiflags="t"))
    monkeypatch.delenv("PBJ_EVALUATOR", raising=False)
    assert type(evaluator_named()) is PlainEvaluator
    assert not caplog.text
    with pytest.raises(InputError, match="tanpa GIL"):
        evaluator_named("durable")


@posix
def test_cache_is_in_the_usual_folder_of_the_platform(monkeypatch, tmp_path):
    base = "Library/Caches" if sys.platform == "darwin" else ".cache"
    monkeypatch.delenv("PBJ_CACHE")
    monkeypatch.delenv("XDG_CACHE_HOME")
    monkeypatch.setenv("HOME", str(tmp_path))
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
