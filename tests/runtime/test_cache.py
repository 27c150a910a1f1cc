"""The disk cache evicts only its own entries, and its keys follow the package and its libraries."""

import os
import sys

import pytest

from pbj_rules.runtime import cache
from pbj_rules.runtime.file_views import read_bytes
from pbj_rules.runtime.resources import list_files
from tests.support.users import ordinary_user, public_folder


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


@pytest.mark.skipif(sys.platform != "linux" or os.getuid(), reason="only root can build a cache for another user")
@pytest.mark.parametrize("fault", [None, "open folder", "open entry", "foreign folder", "foreign entry", "link"])
def test_service_user_reads_only_what_root_alone_can_change(monkeypatch, fault):
    with public_folder() as home:
        monkeypatch.setenv("PBJ_CACHE", str(home))
        key = cache.make_key([b"prebuilt"])
        cache.put(key, 7)
        (entry,) = home.glob("*/*")
        entry.parent.chmod(0o777 if fault == "open folder" else 0o755)
        entry.chmod(0o666 if fault == "open entry" else 0o644)
        if fault in ("foreign folder", "foreign entry"):
            os.chown(entry if fault == "foreign entry" else entry.parent, 1234, 1234)
        if fault == "link":
            entry.symlink_to(entry.rename(home / "elsewhere"))
        with ordinary_user():
            assert cache.get(key) == (None if fault else 7)


def test_key_survives_an_image_layer_that_drops_fractions_of_seconds(tmp_path):
    (file := tmp_path / "module.py").touch()
    os.utime(file, (5.5, 5.5))
    before = list(cache._stat_files(str(tmp_path)))
    os.utime(file, (5, 5))
    assert list(cache._stat_files(str(tmp_path))) == before
