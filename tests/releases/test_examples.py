"""The Python examples in each release's README and docs run unchanged."""

import logging
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from pbj_rules import Engine, Office, documents
from pbj_rules.runtime.resources import default_profile
from tests.compat.cases import remove_numbers
from tests.support.office_fixtures import in_empty_folder  # noqa: F401

pytestmark = pytest.mark.filterwarnings("ignore:.* is deprecated; use :DeprecationWarning")
HERE = Path(__file__).parent
EXAMPLES = {
    (file.parent.name, name): code
    for file in sorted(HERE.glob("*/examples.md"))
    for name, code in re.findall(r"## (\S+)\n\n```python\n(.*?)```", file.read_text("utf-8"), re.DOTALL)
}
COMPLETE = "pendaftaran-dengan-naskah-lengkap.yaml"  # each release's own sample
# These need clusters. Later releases have the very same code, and test_pages.py runs it.
APPLICATIONS = [f"data-engineers-{n}" for n in range(2, 6)]


@pytest.fixture(params=["ca2de4e", "0be4d61"])
def release(request):
    return request.param


@pytest.fixture
def given(release):
    """The variables that a release's pages take for granted."""
    if release == "ca2de4e":
        office = profile = documents.Office.from_file(default_profile())
        engine = Engine.default()
    else:
        office = Office.open(register="register.sqlite")
        engine, profile = office.engine, office.profile
    case = engine.read(HERE / release / COMPLETE)
    return {"engine": engine, "office": office, "profile": profile, "case": case, "result": engine.evaluate(case)}


def run_example(release, name, **scope):
    exec(EXAMPLES[release, name], scope)
    return scope


def evaluate_last_line(release, name, **scope):
    return eval(EXAMPLES[release, name].splitlines()[-1], run_example(release, name, **scope))


def render(given):
    return documents.render_papers(given["case"], given["result"], given["profile"])


@pytest.mark.parametrize(
    "key", [key for key in EXAMPLES if key[1] in ("README-1", "integrator-1", "integrator-2")], ids="/".join
)
def test_prints_what_its_comments_say(key, capsys):
    run_example(*key)
    assert capsys.readouterr().out.splitlines() == re.findall(r"^# (.*)$", EXAMPLES[key], re.MULTILINE)


def test_questions(release):
    Path("kasus.yaml").write_text("{kasus: a, sop: prakualifikasi, tanggal: 2020-04-01, fakta: {jumlah_peserta: 2}}")
    (change,) = evaluate_last_line(release, "questions-1")[0].perubahan
    assert (change.fakta, change.menjadi) == ("jumlah_peserta", 3)


@pytest.mark.parametrize("release", ["ca2de4e"])
def test_redline(release, given, capsys):
    assert EXAMPLES[release, "redline-1"] == EXAMPLES["0be4d61", "redline-1"]
    first, second, *_ = render(given)
    sides = {"old": first.content, "new": second.content, "papers_a": [first], "papers_b": [first]}
    assert run_example(release, "redline-1", **given, **sides)["word"].startswith(b"PK")
    assert capsys.readouterr().out == f"{first.title} sama None\n"


def test_review(release, given):
    Path("lembar.docx").write_bytes(Office.open().prepare(HERE / release / COMPLETE).reference.sheet().content)
    after = run_example(release, "review-1", **given, path=Path("lembar.docx"))
    assert after["changes"] == []
    assert after["sheet"].content == Path("lembar.docx").read_bytes()


def test_numbering(release, given):
    given["case"] = given["engine"].read(remove_numbers(given["case"]))
    imported = {name: getattr(documents, name) for name in ("SqliteRegister", "render_papers", "write_papers")}
    for folder in ("first", "again"):
        run_example(release, "templates-1", **given, **imported, folder=folder)
        assert {documents.verify_paper(file).putusan for file in Path(folder).iterdir()} == {"asli"}
    assert {line.number for line in documents.SqliteRegister("register.sqlite").lines()} == {1}


def test_verification(release, given):
    Path("06-bapp.docx").write_bytes(render(given)[0].content)
    assert evaluate_last_line(release, "verification-1", **given) is True


def test_schedule():
    shutil.copy(HERE / "0be4d61" / "pengadaan-lengkap-jalan.yaml", "kasus.yaml")
    assert evaluate_last_line("0be4d61", "jadwal-1") > Engine.default().read("kasus.yaml").tanggal


def test_logging(monkeypatch, caplog, capsys):
    with caplog.at_level(logging.WARNING), monkeypatch.context() as patch:
        patch.setattr(logging.root, "handlers", [])
        run_example("0be4d61", "api-1")
        Office.open()
    assert "INFO:pbj_rules:office opened" in capsys.readouterr().err


def test_own_register():
    application, office = run_example("0be4d61", "integrator-3"), Office.open()
    case = office.engine.read(remove_numbers(office.engine.read(HERE / "0be4d61" / COMPLETE)))
    with application["transaction"]() as database:
        numbers = application["register"](database, "kantor")
        first, again = (office.render(case, final=True, numbers=numbers) for _ in range(2))
        assert database.execute("SELECT nomor FROM surat").fetchall() == [(1,)] * len(first)
    assert [one.content for one in first] == [one.content for one in again] != []


def test_bulk_import():
    assert list(run_example("0be4d61", "data-engineers-1")["evaluate_batches"]([])) == []


@pytest.mark.parametrize("name", APPLICATIONS)
def test_application_is_run_as_that_of_a_later_release(name):
    code = re.sub(r"\A# \S+\.py\n", "", EXAMPLES["0be4d61", name])
    assert any(code in page.read_text("utf-8") for page in HERE.glob("*/pages.md"))


SERVE_BOTH = """
import django_proyek, fastapi_app
from django.test import Client
from fastapi.testclient import TestClient
from tests.docs.example_clients import answered, send

for client in (TestClient(fastapi_app.app), Client(headers={"host": "localhost"})):
    answered(client, "lama")
    print(send(client, "put", "/kecamatan-misal/salah", {"sop": "cuty"}).status_code)
"""


def test_web_applications_answer_and_refuse(tmp_path):
    folder = shutil.copytree(HERE.parents[1] / "docs" / "contoh", tmp_path / "contoh")
    for number, file in enumerate(("basis_data.py", "fastapi_app.py", "django_app.py", "django_proyek.py"), 3):
        (folder / file).write_text(EXAMPLES["0be4d61", f"integrator-{number}"], encoding="utf-8")
    environment = os.environ | {"DATA": str(tmp_path), "PYTHONPATH": str(HERE.parents[1])}
    command = [sys.executable, "-c", SERVE_BOTH]
    done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False)
    assert done.stdout.split() == ["422", "422"], done.stderr
