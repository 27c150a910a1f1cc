"""What people install: a source distribution and a wheel that work outside the source tree."""

from __future__ import annotations

import json
import re
import shlex
import shutil
import subprocess
import sys
import sysconfig
import tarfile
import venv
import zipfile
from pathlib import Path

import httpx2
import pytest

from pbj_rules.runtime.resources import cases_in
from tests.app.web.admin.import_guide import COMMANDS, follow_guide
from tests.docs.harness import PAGES, find_runnable
from tests.documents.reading_word import every_text
from tests.samples.first.outcomes import OUTCOMES, assert_outcome
from tests.support.distributions import HOME, SERVE, SOURCES
from tests.support.distributions import run_command as _run
from tests.support.programs import require
from tests.support.trials import draw, sizes, subset


def _commit_sources(source: Path) -> str:
    git = (require("Git"), "-c", "user.name=Contoh", "-c", "user.email=contoh@example.org")
    for command in (["init"], ["add", *SOURCES], ["commit", "--no-gpg-sign", "-m", "Add sources"]):
        _run(*git, *command, at=source)
    commit = _run(*git, "rev-parse", "HEAD", at=source).strip()
    url = source.as_uri().replace("file://", "file://localhost")  # older pips demand a host after `name @`
    return f"git+{url}@{commit}"


@pytest.fixture(scope="module", params=subset(["wheel-alone", *draw(["wheel", "git"], 1)], ["wheel-alone"]))
def pbj(request, source: Path, distributions: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The command, installed into an empty environment. `wheel-alone` borrows the libraries of this one."""
    environment = tmp_path_factory.mktemp("lingkungan")
    venv.create(environment)
    folder = environment / ("Scripts" if sys.platform == "win32" else "bin")
    # By the pip that is here, and without compiling what is never imported.
    install = (sys.executable, "-m", "pip", "--python", folder / "python", "install", "--quiet", "--no-compile")
    target = _commit_sources(source) if request.param == "git" else next(distributions.glob("*.whl"))
    if request.param == "wheel-alone":
        _run(*install, "--no-deps", target, at=environment)
        site = Path(sysconfig.get_path("purelib", "venv", {"base": str(environment)}))
        (site / "libraries.pth").write_text(str(Path(pytest.__file__).parents[1]), encoding="utf-8")
    else:
        require("durable-rules")
        target = f"pbj-rules[web] @ {target}" if request.param == "git" else f"{target}[web]"
        _run(*install, "--constraint", HOME / "constraints.txt", target, at=environment)
    return folder / "pbj"


def test_the_source_distribution_carries_rules_templates_and_samples(distributions: Path) -> None:
    (archive,) = distributions.glob("*.tar.gz")
    with tarfile.open(archive) as opened:
        names = {name.partition("/")[2] for name in opened.getnames()}
    for folder, pattern in (
        ("rules", "*.yaml"),
        ("rules", "*.txt"),
        ("doc_templates", "*.docx"),
        ("doc_templates", "*.html"),
        ("samples", "*.yaml"),
    ):
        expected = {str(path.relative_to(HOME)) for path in (HOME / folder).rglob(pattern)}
        assert expected <= names


def test_the_wheel_carries_every_file_of_the_package(source: Path, distributions: Path) -> None:
    with zipfile.ZipFile(next(distributions.glob("*.whl"))) as wheel:
        names = set(wheel.namelist())
    files = (file for file in (source / "pbj_rules").rglob("*") if file.is_file() and file.suffix != ".pyc")
    assert {file.relative_to(source).as_posix() for file in files} - names == set()


@pytest.mark.lama
@pytest.mark.sample(1)
def test_the_installed_command_checks_what_it_carries(pbj: Path, tmp_path: Path) -> None:
    assert "Tidak ada kesalahan." in _run(pbj, "check", at=tmp_path)


@sizes("name", "akun-auditor-dengan-surat-lengkap", "pengadaan-lengkap-konsultansi")
def test_the_installed_command_runs_a_sample_of_its_own_and_writes_its_papers(name, pbj: Path, tmp_path: Path) -> None:
    samples = _run(pbj, "samples", at=tmp_path).split()
    assert len(samples) == len(cases_in(HOME / "samples"))
    sample = next(path for path in samples if path.endswith(f"{name}.yaml"))
    result = json.loads(_run(pbj, "run", sample, "--json", "--final", "--out", "keluaran", at=tmp_path))
    assert result["status"] == "selesai"
    papers = result["dokumen"] + result.get("naskah_tambahan", [])
    assert ("naskah_tambahan" in result) is name.startswith("pengadaan-lengkap")
    named = {paper["berkas"] for paper in papers if paper["berkas"]}
    assert named == {path.name for path in (tmp_path / "keluaran").iterdir()}


def test_the_installed_command_takes_the_first_samples_to_final_papers(pbj: Path, tmp_path: Path) -> None:
    _run(pbj, "samples", "--out", "contoh", at=tmp_path)
    files = [f"contoh/mulai/{name}.yaml" for name in OUTCOMES]
    printed = _run(pbj, "run", *files, "--json", "--final", "--out", "keluaran", at=tmp_path)
    for (name, outcome), line in zip(OUTCOMES.items(), printed.splitlines(), strict=True):
        assert_outcome(outcome, json.loads(line), tmp_path / "keluaran" / name)


def test_the_readme_and_the_low_bid_example_run_where_it_is_installed(pbj: Path, tmp_path: Path) -> None:
    blocks = find_runnable("README.md")
    program = "\n".join(block.code for block in blocks if block.language == "python")
    printed = _run(pbj.with_name("python"), "-c", program, at=tmp_path)
    assert printed.splitlines() == re.findall(r"^# -> (.*)", program, re.MULTILINE)
    shutil.copytree(HOME / "docs/contoh/kota-umpama", tmp_path / "umpama")
    commands = ["samples --out samples"]  # as a clone has them
    commands += re.findall(r"^pbj (.+)", "\n".join(block.code for block in blocks), re.MULTILINE)
    commands += re.findall(r"^pbj (run umpama/.+)", PAGES["docs/integration/own-rules.md"], re.MULTILINE)
    for command in commands:
        _run(pbj, *shlex.split(command), at=tmp_path)
    (minutes,), (letter,) = (tmp_path.glob(f"{folder}/*.docx") for folder in (".", "surat"))
    assert list(tmp_path.glob("tinjauan/*.docx"))
    assert "gagal" in every_text(minutes.read_bytes())
    assert "Rp704.000.000,00" in every_text(letter.read_bytes())


def test_the_installed_page_takes_the_sample_exports_to_final_papers(pbj: Path, tmp_path: Path) -> None:
    for command in COMMANDS.splitlines():
        _run(pbj, *shlex.split(command)[1:], at=tmp_path)
    serve = [pbj.with_name("python"), "-c", SERVE]
    with subprocess.Popen(serve, cwd=tmp_path, stdout=subprocess.PIPE, text=True) as server:
        try:
            options = {"headers": {"Authorization": "Bearer kunci"}, "follow_redirects": True, "trust_env": False}
            with httpx2.Client(base_url=f"http://127.0.0.1:{int(server.stdout.readline())}", **options) as client:
                client.timeout = 120
                follow_guide(client, tmp_path)
        finally:
            server.terminate()
