"""`pbj run --only` makes a paper on request."""

import json

import pytest

from pbj_rules.cli.main import main
from tests.app.workflow.on_request.cases import ASSIGNMENT, DECREE, DECREE_NUMBER, DECREE_TITLE, load_planning, read


@pytest.fixture
def run(desk, tmp_path):
    """Run the planning case, and return the exit code and the Word files by name."""
    file, out = tmp_path / "kasus.json", tmp_path / "keluaran"
    file.write_text(json.dumps(load_planning(), default=str), "utf-8")

    def run_case(*options):
        code = main(["run", str(file), "--kantor", str(desk.office().folder), "--out", str(out), *options])
        return code, {path.name: path.read_bytes() for path in out.rglob("*.docx")}

    return run_case


def test_without_its_name_it_is_not_written(run):
    code, files = run()
    assert (code, list(files)) == (0, [f"01-{ASSIGNMENT}.docx"])


def test_its_name_writes_the_draft(run):
    code, files = run("--only", DECREE)
    assert (code, list(files)) == (0, ["00-sk-ppk.docx"])
    assert DECREE_TITLE in read(files["00-sk-ppk.docx"])


def test_the_final_paper_is_numbered_and_reported(run, capsys):
    code, files = run("--only", DECREE, "--final", "--json")
    printed = json.loads(capsys.readouterr().out)
    assert code == 0
    assert DECREE_NUMBER in read(files["00-sk-ppk.docx"])
    assert "00-sk-ppk.docx" in str(printed)


def test_a_stored_package_issues_it(desk, planning, run):
    code, files = run("--only", DECREE, "--final")
    assert code == 0
    assert desk.download(planning.id, DECREE) == files["00-sk-ppk.docx"]


@pytest.mark.usefixtures("planning")
def test_the_same_file_still_issues_from_its_package_afterwards(run):
    run("--only", DECREE, "--final")
    code, files = run("--final")
    assert code == 0
    assert f"01-{ASSIGNMENT}.docx" in files


def test_a_document_without_a_template_says_where_it_comes_from(run, capsys):
    code, files = run("--only", "rup")
    assert (code, files) == (2, {})
    assert "SiRUP" in capsys.readouterr().err
