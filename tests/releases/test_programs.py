"""Whole programs, written from the manuals of earlier releases, run unchanged."""

import shutil

import pytest

from pbj_rules.documents import read_sheet
from pbj_rules.runtime.resources import default_profile, samples_directory
from tests.releases.fixtures import HERE

pytestmark = pytest.mark.filterwarnings("ignore:.* is deprecated; use :DeprecationWarning")


@pytest.mark.parametrize(("release", "steps"), [("ca2de4e", 7), ("0be4d61", 11)])
def test_program(release, steps, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    for folder in (".", "kantor"):
        shutil.copytree(default_profile().parent, folder, dirs_exist_ok=True)
        shutil.copy(default_profile(), f"{folder}/profil.yaml")
    shutil.copy(samples_directory() / "proses-utama/pengadaan-lengkap-barang.yaml", "kasus.yaml")
    exec((HERE / release / "program.txt").read_text("utf-8"), {"__name__": "program"})
    lines = capsys.readouterr().out.splitlines()
    assert (len(lines), [line for line in lines if "FAILS" in line]) == (steps, [])
    sheet = tmp_path / "lembar.docx"
    assert read_sheet(sheet) == read_sheet(str(sheet)) == read_sheet(sheet.read_bytes())
