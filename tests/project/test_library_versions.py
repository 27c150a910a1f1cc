"""A host brings its own libraries: the wheel works with the lowest versions that setup.cfg allows, and the newest.

The lowest are installed on the oldest Python, the newest on the one that runs the trial. Every warning is an error.
"""

import json
import os
import shlex
import subprocess
import sys
from configparser import ConfigParser
from contextlib import contextmanager
from pathlib import Path

import httpx2
import openpyxl
import pytest
from packaging.requirements import Requirement

from pbj_rules import Office
from pbj_rules.cli.main import main
from tests.app.web.admin.import_guide import COMMANDS, follow_guide
from tests.cli.parquet_files import write_parquet
from tests.documents.reading_word import every_text, parts_of
from tests.releases.fixtures import unpack
from tests.releases.full_office import describe_office, open_desk
from tests.review.verification.scanner import scanned
from tests.samples.first.outcomes import OUTCOMES
from tests.support import pythons
from tests.support.distributions import HOME, SERVE
from tests.support.programs import require
from tests.support.trials import scale

pytestmark = [pytest.mark.lama, pytest.mark.posix]

EXTRAS = ("web", "xlsx", "bulk", "redline", "postgresql")
FIRST_SAMPLES = [HOME / f"samples/mulai/{name}.yaml" for name in OUTCOMES]
TENDER = HOME / "samples/proses-utama/pengadaan-lengkap-barang.yaml"
CLIENT_OPTIONS = {"follow_redirects": True, "trust_env": False, "timeout": 120}
DRAW_QR = "from pbj_rules.documents.ooxml.seal import qr_picture; print(qr_picture('hps', '1234').hex())"
JOIN_PDFS = """
import io, pypdf
from pbj_rules.documents.papers.pdf import join_pdfs

writer, page = pypdf.PdfWriter(), io.BytesIO()
writer.add_blank_page(595, 842)
writer.write(page)
joined = join_pdfs([page.getvalue()] * 2)
print(len(pypdf.PdfReader(io.BytesIO(joined)).pages))
"""


class Host:
    """Runs the programs of a virtual environment, with a cache of its own."""

    def __init__(self, folder):
        self.bin = folder / "bin"
        self.variables = os.environ | {"PYTHONWARNINGS": "error", "PBJ_CACHE": str(folder / "cache")}
        self.variables.pop("PYTHONPATH", None)

    def run(self, program, *arguments):
        """Return what a program prints."""
        command = [self.bin / program, *arguments]
        done = subprocess.run(command, env=self.variables, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
        assert "Warning" not in done.stderr, done.stderr  # in a thread or a finalizer, it leaves the status at 0
        return done.stdout

    @contextmanager
    def serve(self, program, *arguments):
        """Start a server, and yield the first line that it prints."""
        command = [self.bin / program, *arguments]
        log = Path("server.log")
        with (
            log.open("wb") as errors,
            subprocess.Popen(command, env=self.variables, stdout=subprocess.PIPE, stderr=errors, text=True) as server,
        ):
            try:
                yield server.stdout.readline().strip()
            finally:
                server.terminate()
                server.wait()
                logged = log.read_text(encoding="utf-8")
                print(logged)  # pytest shows it after a failure
        assert "Warning" not in logged


def list_lowest_versions():
    """Return the requirements of the package and its users' extras, each pinned at its lower bound."""
    setup = ConfigParser()
    setup.read(HOME / "setup.cfg", encoding="utf-8")
    lines = setup["options"]["install_requires"].splitlines()
    for extra in EXTRAS:
        lines += setup["options.extras_require"][extra].splitlines()
    pins = []
    for line in filter(None, lines):
        requirement = Requirement(line)
        bounds = [bound.version for bound in requirement.specifier if bound.operator in (">=", "~=", "==")]
        assert bounds, f"{requirement.name} needs a lower bound in setup.cfg"
        pins.append(f"{requirement.name}=={bounds[0]}")
    return pins


def require_oldest_python():
    version = pythons.list_versions()[0]
    python = pythons.find_python(version)
    if python:
        return python
    require("micromamba")
    return pythons.install_python(version)


# Before a release `dev.py unpinned` tries the newest too.
@pytest.fixture(scope="module", params=scale(["lowest"], ["lowest", "newest"]))
def host(request, distributions, tmp_path_factory):
    folder = tmp_path_factory.mktemp(request.param)
    python, pins = sys.executable, []
    if request.param == "lowest":
        python, pins = require_oldest_python(), list_lowest_versions()
    subprocess.run([python, "-m", "venv", folder], check=True)
    constraints = folder / "constraints.txt"
    constraints.write_text("\n".join(pins), encoding="utf-8")
    (wheel,) = distributions.glob("*.whl")
    target = f"{wheel}[{','.join(EXTRAS)}]"
    subprocess.run([folder / "bin/pip", "install", "--constraint", constraints, target], check=True)
    return Host(folder)


@pytest.fixture(autouse=True)
def outside_the_source_tree(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def read_papers(folder):
    papers = {file.name: every_text(file.read_bytes()) for file in Path(folder).glob("*.docx")}
    assert papers
    return papers


@pytest.mark.parametrize("sample", [*FIRST_SAMPLES, TENDER], ids=lambda sample: sample.stem)
@pytest.mark.sample(3)
def test_final_papers_have_the_same_text_as_with_the_pinned_libraries(host, sample):
    host.run("pbj", "run", sample, "--final", "--out", "installed")
    assert main(["run", str(sample), "--final", "--out", "pinned"]) == 0
    assert read_papers("installed") == read_papers("pinned")


def test_the_command_serves_the_page(host):
    host.run("pbj", "init", "kantor")
    with (
        host.serve("pbj", "serve", "--kantor", "kantor", "--port", "0", "--contoh") as link,
        httpx2.Client(**CLIENT_OPTIONS) as client,
    ):
        start = client.get(link)
        assert start.status_code == 200
        for path in ("/paket/1", "/rekap", "/api/kasus", "/api/openapi.json"):
            assert client.get(start.url.join(path)).status_code == 200, path


def test_the_page_takes_uploaded_exports_to_final_papers(host, tmp_path):
    for command in COMMANDS.splitlines():
        host.run(*shlex.split(command))
    with (
        host.serve("python", "-c", SERVE) as port,
        httpx2.Client(base_url=f"http://127.0.0.1:{port}", **CLIENT_OPTIONS) as client,
    ):
        client.headers["Authorization"] = "Bearer kunci"
        follow_guide(client, tmp_path)


def test_an_office_issues_a_tender_and_is_backed_up_and_restored(host, address):
    host.run("pbj", "init", "kantor")
    host.run("pbj", "run", TENDER, "--final", "--out", "issued", "--kantor", "kantor")
    host.run("pbj", "backup", "cadangan.sqlite", "--kantor", "kantor")
    host.run("pbj", "restore", "cadangan.sqlite", "--kantor", "dipulihkan", "--database", address)
    paper = min(Path("issued").glob("*-hps.docx"))
    verdict = json.loads(host.run("pbj", "verify", paper, "--json", "--kantor", "dipulihkan"))
    assert (verdict["putusan"], verdict["catatan_kantor"]) == ("asli", "terbit")
    host.run("pbj", "run", TENDER, "--final", "--out", "again", "--kantor", "dipulihkan")
    assert read_papers("again") == read_papers("issued")


def test_an_older_office_is_upgraded(host, tmp_path):
    home = unpack("194497f/office.tar.xz", tmp_path)
    host.run("pbj", "upgrade", home / "kantor")
    assert not Office.open(home / "kantor").store.needs_migration()
    host.run("pbj", "check", "--kantor", home / "kantor")
    assert describe_office(open_desk(home / "kantor")) == json.loads((home / "expected.json").read_bytes())


def test_a_batch_reads_and_writes_excel_files(host):
    plan = HOME / "tests/support/imported_tables/rencana-lama.xls"
    host.run("pbj", "batch", plan, "--sop", "penentuan-metode", "--tanggal", "2026-02-03", "--out", "hasil.xlsx")
    assert openpyxl.load_workbook("hasil.xlsx").active.max_row > 1


def test_a_batch_reads_parquet(host):
    write_parquet(Path("kasus.parquet"))
    host.run("pbj", "batch", "kasus.parquet", "--out", "installed.jsonl")
    assert main(["batch", "kasus.parquet", "--out", "pinned.jsonl"]) == 0
    assert Path("installed.jsonl").read_bytes() == Path("pinned.jsonl").read_bytes()


def test_a_qr_code_can_be_scanned(host):
    picture = bytes.fromhex(host.run("python", "-c", DRAW_QR))
    assert scanned(picture) == ["pbj:hps:1234"]


def test_word_files_are_compared(host):
    for name in ("audit-30-hari", "audit-sesuai-surat-tugas"):
        host.run("pbj", "run", HOME / f"samples/mulai/{name}.yaml", "--only", "surat-info-akun", "--out", name)
    host.run("pbj", "diff", *sorted(Path().glob("audit-*/*.docx")), "--out", "beda")
    (redline,) = Path("beda").glob("*.docx")
    assert b"<w:ins " in parts_of(redline.read_bytes())["word/document.xml"]


def test_pdfs_are_joined(host):
    assert host.run("python", "-c", JOIN_PDFS) == "2\n"
