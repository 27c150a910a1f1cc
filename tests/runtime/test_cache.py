"""The disk cache evicts only its own entries, and its keys follow the package and its libraries."""

import os

import pytest

from pbj_rules.runtime import cache
from pbj_rules.runtime.file_views import read_bytes
from pbj_rules.runtime.resources import list_files


def test_eviction_spares_files_that_the_cache_did_not_write(tmp_path, monkeypatch):
    monkeypatch.setenv("PBJ_CACHE", str(tmp_path))
    monkeypatch.setattr(cache, "MAX_ENTRIES", 3)
    cache.put(cache.make_key([b"first"]), 0)
    (folder,) = tmp_path.iterdir()
    foreign = [home / name for home in (tmp_path, folder) for name in ("surat.docx", "a" * 64, "catatan.pbjcache")]
    for file in foreign:
        file.write_text("milik orang lain")
        os.utime(file, (0, 0))
    for number in range(10):
        cache.put(cache.make_key([bytes([number])]), number)
    assert [file.read_text() for file in foreign] == ["milik orang lain"] * 6
    assert len(set(folder.iterdir()) - set(foreign)) == 3


@pytest.mark.parametrize(
    ("added", "changes"),
    [
        ("package/any/depth/module.py", True),
        ("package/tables/headings.yaml", True),
        ("site/attrs-99.0.dist-info/METADATA", True),
        ("package/__pycache__/module.pyc", False),
    ],
)
def test_key_follows_the_package_and_its_libraries(tmp_path, monkeypatch, added, changes):
    (tmp_path / "package").mkdir()
    monkeypatch.setattr(cache, "PACKAGE", tmp_path / "package")
    monkeypatch.setattr(cache, "_fingerprint_program", cache._fingerprint_program.__wrapped__)
    monkeypatch.syspath_prepend(tmp_path / "site")
    before = cache.make_key([b"entry"])
    (tmp_path / added).parent.mkdir(parents=True)
    (tmp_path / added).touch()
    assert (cache.make_key([b"entry"]) != before) is changes


@pytest.fixture
def folder(tmp_path, monkeypatch):
    monkeypatch.setenv("PBJ_CACHE", str(tmp_path / "cache"))
    (tmp_path / "a.txt").write_text("old")
    return tmp_path


@pytest.mark.parametrize(
    "change",
    [lambda file: file.write_text("new"), lambda file: file.unlink(), lambda file: file.with_name("b.txt").touch()],
    ids=["edited", "removed", "added"],
)
def test_entry_is_built_from_what_its_key_read(folder, change):
    key = cache.make_key(file for home in [folder] for file in list_files(home, "*.txt"))
    change(folder / "a.txt")
    assert cache.get_or_build(key, lambda: [read_bytes(file) for file in list_files(folder, "*.txt")]) == [b"old"]
    assert cache.get_or_build(key, list) == [b"old"]


def test_entry_that_read_more_than_its_key_is_not_stored(folder):
    (folder / "b.txt").write_text("other")
    key = cache.make_key([folder / "a.txt"])
    assert cache.get_or_build(key, lambda: read_bytes(folder / "b.txt")) == b"other"
    assert cache.get(key) is None


def test_unreadable_file_empties_every_key_made_from_it(folder):
    assert cache.make_key([b"outer", cache.make_key([folder / "missing.txt"])]) == ""
