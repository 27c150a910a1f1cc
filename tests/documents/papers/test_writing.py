"""Papers are written all together or not at all."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

import pytest
from attrs import evolve

from pbj_rules import Office, Paper
from pbj_rules.documents import write_papers
from pbj_rules.errors import InputError
from pbj_rules.review.filing.bundling import replace_papers
from pbj_rules.runtime.resources import samples_directory
from tests.documents.tampering import BODY, edited

PAPERS = (
    Paper(0, "bapp", "01-bapp.docx", b"satu", ()),
    Paper(1, "adendum", "02-adendum.docx", b"dua", ()),
)


def tree(folder: Path) -> dict[str, bytes]:
    return {str(path.relative_to(folder)): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def test_papers_are_written_into_a_folder_that_is_made(tmp_path: Path) -> None:
    files = write_papers(PAPERS, tmp_path / "a" / "b")
    assert [file.name for file in files] == ["01-bapp.docx", "02-adendum.docx"]
    assert tree(tmp_path) == {"a/b/01-bapp.docx": b"satu", "a/b/02-adendum.docx": b"dua"}


def test_a_name_may_begin_with_a_folder(tmp_path: Path) -> None:
    write_papers([Paper(0, "bapp", "kasus-1/01-bapp.docx", b"x", ())], tmp_path)
    assert tree(tmp_path) == {"kasus-1/01-bapp.docx": b"x"}


def test_only_a_file_that_nobody_has_changed_is_replaced(tmp_path: Path) -> None:
    sample = samples_directory() / "mulai" / "audit-30-hari.yaml"
    (draft,) = Office.open().render(sample, ["surat-info-akun"])
    (file,) = write_papers([draft], tmp_path)
    newer = evolve(draft, content=b"baru")
    assert write_papers([newer], tmp_path) == (file,)
    assert write_papers([newer], tmp_path) == (file,)  # it is that very content

    changed = edited(draft.content, BODY, "Auditor", "Pemeriksa")
    file.write_bytes(changed)
    (tmp_path / "catatan.txt").write_bytes(b"milik orang")
    (beside,) = write_papers([newer], tmp_path)
    assert beside.name == f"{file.stem}.baru.docx"
    assert tree(tmp_path) == {file.name: changed, beside.name: b"baru", "catatan.txt": b"milik orang"}


def test_no_papers_still_make_the_folder(tmp_path: Path) -> None:
    assert write_papers((), tmp_path / "kosong") == ()
    assert (tmp_path / "kosong").is_dir()


@pytest.mark.parametrize("failing", [1, 2, 3])
def test_a_failure_while_moving_leaves_the_folder_as_it_was(
    failing: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "02-adendum.docx").write_bytes(b"lama")
    calls = 0
    replace = os.replace

    def fails(source: Any, destination: Any) -> None:
        nonlocal calls
        calls += 1
        if calls == failing:
            raise OSError(28, "No space left on device", str(destination))
        replace(source, destination)

    monkeypatch.setattr(os, "replace", fails)
    with pytest.raises(InputError, match="disk penuh"):
        replace_papers(PAPERS, tmp_path)
    assert tree(tmp_path) == {"02-adendum.docx": b"lama"}


def test_a_failure_removes_the_folders_that_were_made(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def fails(_source: Any, destination: Any) -> None:
        raise OSError(13, "Permission denied", str(destination))

    monkeypatch.setattr(os, "replace", fails)
    monkeypatch.setattr("pbj_rules.runtime.open_files.PATIENCE", 0)
    with pytest.raises(InputError, match="tidak ada izin"):
        write_papers(PAPERS, tmp_path / "a" / "b")
    assert list(tmp_path.iterdir()) == []


def test_a_file_in_place_of_the_folder_is_refused(tmp_path: Path) -> None:
    (tmp_path / "berkas").write_bytes(b"")
    with pytest.raises(InputError, match="berkas tidak dapat ditulis"):
        write_papers(PAPERS, tmp_path / "berkas")


def test_a_folder_in_place_of_a_file_is_refused_and_kept(tmp_path: Path) -> None:
    (tmp_path / "02-adendum.docx").mkdir()
    (tmp_path / "02-adendum.docx" / "isi.txt").write_bytes(b"x")
    with pytest.raises(InputError, match="itu folder"):
        write_papers(PAPERS, tmp_path)
    assert tree(tmp_path) == {"02-adendum.docx/isi.txt": b"x"}
