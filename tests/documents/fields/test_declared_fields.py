"""What files of fields declare is checked once, and again as soon as any of its files says something else."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from pbj_rules.documents.fields.checks import unknown_names
from pbj_rules.documents.fields.loading import read_fields
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.engine.regulation.library import shipped_regulations
from pbj_rules.errors import InputError


@pytest.fixture
def common(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The common file of a copy of the shipped fields, with a cache of its own."""
    # The entries of the shipped fields and rules do not belong in this cache.
    read_fields(SHIPPED.place)
    list(shipped_regulations().values())
    unknown_names(SHIPPED.fields)
    monkeypatch.setenv("PBJ_CACHE", str(tmp_path / "tembolok"))
    shutil.copytree(SHIPPED.place, tmp_path / "kantor")
    return tmp_path / "kantor" / "isian.yaml"


def kept(common: Path) -> list[Path]:
    return [*(common.parents[1] / "tembolok").glob("*/*")]


def change(file: Path, old: str, new: str) -> None:
    text = file.read_text(encoding="utf-8")
    assert text.count(old) == 1
    file.write_text(text.replace(old, new), encoding="utf-8")


def test_fields_from_the_cache_are_those_that_were_checked(common: Path) -> None:
    checked = read_fields(common.parent)
    (entry,) = kept(common)
    before = entry.stat().st_mtime_ns
    assert read_fields(common.parent) == checked
    assert [file.stat().st_mtime_ns for file in kept(common)] == [before]
    assert checked.papers.keys() == SHIPPED.fields.papers.keys()
    assert checked.papers["hps"].file == str(common.parent / "isian" / "hps.yaml")


def test_the_fields_of_an_office_with_its_own_formula_are_kept(common: Path, tmp_path: Path) -> None:
    (tmp_path / "sendiri" / "isian").mkdir(parents=True)
    (tmp_path / "sendiri" / "isian" / "hps.yaml").write_text("turunan: {lipat: {nilai: ppn kali 2}}", encoding="utf-8")
    read_fields(SHIPPED.place, tmp_path / "sendiri")
    assert len(kept(common)) == 1


def test_another_folder_that_says_the_same_has_its_own_file_names(common: Path, tmp_path: Path) -> None:
    read_fields(common.parent)
    other = Path(shutil.copytree(common.parent, tmp_path / "lain"))
    assert read_fields(other).papers["hps"].file == str(tmp_path / "lain" / "isian" / "hps.yaml")


def test_a_changed_common_file_is_read_again(common: Path) -> None:
    read_fields(common.parent)
    change(common, "  ppk: PPK\n", "  ppk: Pejabat itu\n")
    assert read_fields(common.parent).roles["ppk"] == "Pejabat itu"


def test_a_changed_a_new_and_a_removed_paper_are_seen(common: Path) -> None:
    papers = common.parent / "isian"
    read_fields(common.parent)
    change(papers / "hps.yaml", "judul: rincian HPS", "judul: rincian perkiraan")
    shutil.copy(papers / "daftar-hadir.yaml", papers / "daftar-hadir-lain.yaml")
    (papers / "pakta-integritas.yaml").unlink()
    fields = read_fields(common.parent)
    assert "rincian perkiraan" in [entry.title for entry in fields.papers["hps"].entries]
    assert "daftar-hadir-lain" in fields.papers
    assert "pakta-integritas" not in fields.papers


def test_a_renamed_paper_is_another_paper(common: Path) -> None:
    papers = common.parent / "isian"
    read_fields(common.parent)
    (papers / "laporan-sosialisasi.yaml").rename(papers / "laporan-sosialisasi-lain.yaml")
    declared = read_fields(common.parent).papers
    assert "laporan-sosialisasi-lain" in declared
    assert "laporan-sosialisasi" not in declared


def test_faulty_declarations_are_never_kept(common: Path) -> None:
    change(common.parent / "isian" / "hps.yaml", "{dari: rincian, kolom: jumlah}", "{dari: rincan, kolom: jumlah}")
    for _ in range(2):
        with pytest.raises(InputError, match="`rincan` tidak dikenal"):
            read_fields(common.parent)
    assert kept(common) == []


def test_a_file_that_becomes_faulty_is_refused_although_it_was_right_before(common: Path) -> None:
    read_fields(common.parent)
    change(common.parent / "isian" / "hps.yaml", "tipe: ukuran", "tipe: text")
    with pytest.raises(InputError, match="`text` tidak dikenal"):
        read_fields(common.parent)


def test_a_missing_common_file_is_said_to_be_missing(common: Path) -> None:
    common.unlink()
    with pytest.raises(InputError, match="berkas tidak ditemukan"):
        read_fields(common.parent)


def test_a_damaged_entry_is_made_anew(common: Path) -> None:
    checked = read_fields(common.parent)
    (entry,) = kept(common)
    entry.write_bytes(entry.read_bytes()[:-1])
    assert read_fields(common.parent) == checked


def test_without_a_cache_the_fields_are_the_same(common: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    checked = read_fields(common.parent)
    monkeypatch.setenv("PBJ_CACHE", "")
    assert read_fields(common.parent) == checked
