"""An NPWP that is read with leading zeros added may lack another digit instead, so every route says so."""

import json

import pytest

from pbj_rules.cli.main import main
from tests.app.web.admin.imports import begun
from tests.app.web.admin.previews import Preview
from tests.office.hosting.cases import EXAMPLE

SHORT, WHOLE = "3456789141300", "034567891413000"
ADDED = "diberi nol di depannya"
READ_AS = "dibaca 00.345.678.9-141.300"
CASES = [(SHORT, True), (WHOLE, False)]


@pytest.mark.parametrize(("npwp", "is_doubted"), CASES)
def test_a_lone_decision_warns(npwp, is_doubted):
    values = {"tanggal": "2026-03-09", "penyedia": [{"nama": "CV Aruna", "npwp": npwp}], "daftar_hitam": []}
    warnings = EXAMPLE.decide("daftar-hitam", values).peringatan
    assert any(READ_AS in warning for warning in warnings) == is_doubted


@pytest.mark.parametrize(("npwp", "is_doubted"), CASES)
def test_an_import_of_bidders_says_what_it_added(program, npwp, is_doubted):
    begun(program)
    preview = Preview(program, f"Nama;NPWP\nCV Aruna;{npwp}\n", "/paket/1/impor?ke=penyedia")
    assert (ADDED in preview.text) == is_doubted


def test_a_batch_warns_in_that_row_alone(tmp_path):
    table, results = tmp_path / "pemohon.csv", tmp_path / "hasil.jsonl"
    table.write_text(f"penyedia[1].nama;penyedia[1].npwp\nCV Aruna;{SHORT}\nCV Bayu;{WHOLE}\n", "utf-8")
    options = ["--sop", "registrasi-penyedia", "--tanggal", "2026-03-09", "--proses", "1", "--out", str(results)]

    assert main(["batch", str(table), "--pemeriksaan", *options]) == 0

    rows = [json.loads(line) for line in results.read_text("utf-8").splitlines()]
    assert [READ_AS in str(row["pemeriksaan"]) for row in rows] == [True, False]
