"""What a newcomer sees first: the help and the demo."""

import runpy
from pathlib import Path

import pytest

from pbj_rules import Office
from pbj_rules.cli.main import main

HOME = Path(__file__).parents[2]


def test_help_groups_commands_by_reader(capsys):
    with pytest.raises(SystemExit):
        main(["--help"])
    sections = dict(part.split(":\n", 1) for part in capsys.readouterr().out.split("\n\n") if part.startswith("Untuk"))
    assert "  serve " in sections["Untuk staf pengadaan"]
    assert "  review " in sections["Untuk tim hukum dan auditor"]


def test_demo_fits_a_screen_and_raises_no_finding(capsys):
    sample = HOME / runpy.run_path(str(HOME / "dev.py"))["SAMPLE"]
    result = Office.open().evaluate(sample)
    assert (result.status, result.pemeriksaan, result.peringatan) == ("selesai", (), ())
    assert main(["run", str(sample), "--ringkas"]) == 0
    assert len(result.keputusan) < len(capsys.readouterr().out.splitlines()) <= 25


def test_brief_output_keeps_findings_and_differences(capsys):
    main(["run", str(HOME / "samples/proses-utama/pengadaan-lengkap-konsultansi.yaml"), "--ringkas"])
    shown = capsys.readouterr().out
    assert "negosiasi-konsultansi-sebelum-sanggah-selesai" in shown
    assert "diputus pa-kpa, tetapi pa" in shown
