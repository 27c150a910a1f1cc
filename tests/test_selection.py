"""`dev.py trials --since` selects the trials that a change touches, and all of them when it cannot tell."""

import shutil
import subprocess
import sys

import pytest

from tests.selection import PERBUP, ROOT, SAMPLES, TEMPLATES, Selection, list_changed_files, run_git

PAPERS, RULES = "tests/documents/papers/test_papers.py", "tests/audit/test_proving.py"
TRIALS = {
    "purchase": (PAPERS, [SAMPLES["pembelian-lengkap-kuitansi"]]),
    "failed tender": (PAPERS, ["tender-seleksi/gagal-dengan-berita-acara-lengkap"]),
    "auditor": (PAPERS, ["auditor", 3]),
    "receipt": (PAPERS, [TEMPLATES / "kuitansi.docx"]),
    "payment": (PAPERS, [TEMPLATES / "ba-pembayaran.docx"]),
    "law of 2018": (RULES, ["perpres-16-2018"]),
    "store": ("tests/office/store/test_gigabyte.py", []),
}


@pytest.mark.parametrize(
    ("file", "expected"),
    [
        ("doc_templates/kuitansi.docx", {"purchase", "receipt"}),
        ("doc_templates/isian/ba-tender-gagal.yaml", {"failed tender"}),
        ("doc_templates/isian/surat-info-akun.yaml", {"auditor"}),
        ("doc_templates/isian/bagian/pajak.yaml", {"purchase", "receipt", "payment"}),
        ("doc_templates/blok/kuitansi(penyedia, pejabat).docx", {"payment"}),
        ("doc_templates/blok/kop.docx", {"purchase", "failed tender", "auditor", "receipt", "payment"}),
        ("samples/pembelian-langsung/pembelian-lengkap-kuitansi.yaml", {"purchase"}),
        (f"rules/{PERBUP}/06-tender-seleksi.yaml", {"failed tender", "law of 2018"}),
        (f"rules/{PERBUP}/fakta.yaml", {"purchase", "failed tender", "auditor", "law of 2018"}),
        ("rules/perpres-16-2018/lapisan.yaml", {"purchase", "law of 2018"}),
        ("rules/perpres-46-2025/lapisan.yaml", {"purchase"}),
    ],
)
def test_data_selects_the_cases_that_use_it(file, expected):
    assert select(file) == expected


@pytest.mark.parametrize(
    ("file", "is_selected"),
    [
        ("tests/office/store/test_gigabyte.py", True),
        ("tests/office/store/test_backup.py", False),
        ("pbj_rules/office/store/package_list/listing.py", True),
        ("pbj_rules/office/backup.py", True),
        ("pbj_rules/office/importing/bills.py", True),
        ("pbj_rules/documents/fields/blanks.py", True),
        ("pbj_rules/app/web/api.py", False),
        ("README.md", False),
    ],
)
def test_code_selects_its_own_tests(file, is_selected):
    assert Selection(None, [file]).selects(*TRIALS["store"]) == is_selected


def test_the_application_selects_its_own_trials_and_those_of_the_whole_product():
    selection = Selection(None, ["pbj_rules/app/editor/sheet.py"])
    assert selection.selects("tests/app/web/outcomes/test_outcomes.py", ())
    assert selection.selects("tests/together/test_sweep.py", ())


@pytest.mark.parametrize(
    "file", ["README.md", "rules/README.md", "doc_templates/README.md", "samples/README.md", "tests/README.md"]
)
def test_a_readme_selects_only_the_trials_of_the_manual(file):
    assert Selection(None, [file]).selects("tests/docs/test_examples.py", ())
    assert select(file) == set()


@pytest.mark.parametrize(
    "file", ["setup.cfg", "pbj_rules/errors.py", "tests/staff.py", "doc_templates/isian.yaml", "rules/hari-libur.yaml"]
)
def test_a_shared_file_selects_everything(file):
    assert Selection(None, ["README.md", file]).unattributed == [file]
    assert select(file) == set(TRIALS)


def test_every_block_is_traced_to_a_paper():
    for block in TEMPLATES.glob("blok/*.docx"):
        assert Selection(None, [block.relative_to(ROOT).as_posix()]).unattributed == []


def select(file):
    selection = Selection(None, [file])
    return {name for name, trial in TRIALS.items() if selection.selects(*trial)}


@pytest.mark.skipif(not shutil.which("git"), reason="needs Git")
def test_changes_are_committed_uncommitted_or_untracked(tmp_path):
    def commit(*files):
        for file in files:
            (tmp_path / file).write_text("ignored")
        run_git(tmp_path, "add", *files)
        run_git(tmp_path, "-c", "user.name=Uji", "-c", "user.email=uji@contoh.example", "commit", "-m", "Add files")

    run_git(tmp_path, "init")
    commit(".gitignore", "edited", "kept")
    commit("committed")
    for file in ("edited", "ignored", "new(a, b).docx"):
        (tmp_path / file).write_text("changed")
    assert list_changed_files("HEAD~1", tmp_path) == ["committed", "edited", "new(a, b).docx"]
    with pytest.raises(pytest.UsageError, match="no-such-revision"):
        list_changed_files("no-such-revision", tmp_path)


def test_missing_git_is_named(monkeypatch, tmp_path):
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(pytest.UsageError, match="apt install git"):
        list_changed_files("HEAD")


RUN_PYTEST = """
import sys, pytest

class Changes:
    @pytest.hookimpl(tryfirst=True)
    def pytest_configure(self):
        import tests.selection
        tests.selection.list_changed_files = lambda _: sys.argv[1:]

sys.exit(pytest.main(["--collect-only", "--trials", "--since", "HEAD", "tests/cli/test_mutate.py"], [Changes()]))
"""


@pytest.mark.parametrize(("file", "count"), [("pbj_rules/cli/main.py", 1), ("README.md", 0), ("setup.cfg", 1)])
def test_pytest_prints_how_many_it_selects(file, count):
    output = subprocess.check_output([sys.executable, "-c", RUN_PYTEST, file], cwd=ROOT, text=True)
    assert f"Trials selected by the changes since HEAD: {count}\n" in output
    assert ("so all are selected" in output) == (file == "setup.cfg")
