"""What only Windows can show: its C library, its registry, its way to start processes."""

import io
import json
import os
import subprocess
import sys
import zipfile
from datetime import date
from pathlib import Path

import pytest

from pbj_rules import InputError
from pbj_rules.documents.ooxml.packing import BODY, unpack
from pbj_rules.documents.papers.pdf import find_soffice, has_soffice
from pbj_rules.documents.templates.compiled import compile_template
from pbj_rules.importing.tables.sources import open_source
from pbj_rules.runtime.processes import NO_WINDOW
from pbj_rules.runtime.resources import cases_in, list_files
from tests.documents.writing_word import line, word_file

pytestmark = pytest.mark.skipif(sys.platform != "win32", reason="needs Windows")

OLD_WORKBOOK = Path(__file__).parents[1] / "support/imported_tables/rencana-lama.xls"
ODS = (
    '<office:document-content xmlns:office="urn:oasis:names:tc:opendocument:xmlns:office:1.0"><office:body>'
    '<office:spreadsheet><table:table table:name="Désa"><table:table-row>'
    '<table:table-cell office:value-type="float" office:value="100000000000"/>'
    "</table:table-row></table:table></office:spreadsheet></office:body></office:document-content>"
)


def run_pbj(*arguments):
    command = [sys.executable, "-m", "pbj_rules.cli.main", *arguments]
    environment = os.environ | {"PBJ_EVALUATOR": ""}
    return subprocess.run(
        command, env=environment, stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8", check=True
    )


def pack(parts):
    made = io.BytesIO()
    with zipfile.ZipFile(made, "w") as archive:
        for name, text in parts.items():
            archive.writestr(name, text)
    return made.getvalue()


def test_the_plain_evaluator_runs_without_a_warning():
    told = run_pbj("version")
    assert "mesin Python murni" in told.stdout
    assert told.stderr == ""


def test_a_docxtpl_template_prints_the_dates_of_linux(tmp_path):
    tags = "{{ hari.strftime('%-d/%-m/%Y %#d') }} {{ '{:%-d %B}'.format(hari) }}"
    template = compile_template(word_file(tmp_path / "uji.docx", line(tags)))
    assert b"2/4/2020 02 2 April" in template.render({"hari": date(2020, 4, 2)})[BODY]


def test_a_backslash_in_a_word_file_is_refused():
    with pytest.raises(ValueError, match="nama yang tidak wajar"):
        unpack(pack({BODY: "<a/>", "word~x.xml": "<a/>"}).replace(b"word~x", b"word\\x"))


def test_files_are_listed_in_the_order_of_linux(tmp_path):
    files = [tmp_path / name for name in ("B.yaml", "a.yaml")]
    for file in files:
        file.touch()
    assert list(cases_in(tmp_path)) == list_files(tmp_path, "*") == list_files(tmp_path, "**/*.yaml") == files


def test_xls_and_ods_are_read_by_a_child_without_a_window():
    assert NO_WINDOW == subprocess.CREATE_NO_WINDOW
    assert any(row.cells for row in open_source(OLD_WORKBOOK).sheets[0].rows())
    parts = {"mimetype": "application/vnd.oasis.opendocument.spreadsheet", "META-INF/manifest.xml": "<manifest/>"}
    (sheet,) = open_source(pack(parts | {"content.xml": ODS}), name="tabel.ods").sheets
    assert (sheet.name, [list(row.cells) for row in sheet.rows()]) == ("Désa", [[100_000_000_000]])


def test_a_batch_of_two_processes_gives_the_bytes_of_one(tmp_path):
    case = {"sop": "analisa-pelaku-usaha", "tanggal": "2020-04-01", "fakta": {"jumlah_pelaku_usaha_memenuhi": 2}}
    lines = (json.dumps({"kasus": f"kasus-{number}"} | case) for number in range(1_200))
    (tmp_path / "kasus.jsonl").write_text("\n".join(lines), encoding="utf-8")
    for number in "12":
        run_pbj("batch", tmp_path / "kasus.jsonl", "--out", tmp_path / f"{number}.jsonl", "--proses", number)
    one, two = ((tmp_path / f"{number}.jsonl").read_bytes() for number in "12")
    assert one == two
    assert (one.count(b"\n"), one.count(b"\r")) == (1_200, 0)


def test_libreoffice_is_found_as_soon_as_it_is_installed(tmp_path, monkeypatch):
    if has_soffice():
        pytest.skip("LibreOffice is installed")
    monkeypatch.setenv("LOCALAPPDATA", str(tmp_path))
    with pytest.raises(InputError, match=r"libreoffice\.org, atau"):
        find_soffice()
    program = tmp_path / "Programs/LibreOffice/program/soffice.com"
    program.parent.mkdir(parents=True)
    program.touch()
    assert find_soffice() == program
