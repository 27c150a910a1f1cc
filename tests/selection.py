"""Select the trials that a change touches: `python3 dev.py trials --since REV`.

A changed file and a trial each get a set of topics, such as ``("paper", "hps")``. One in common selects the trial.
"""

import re
import shutil
import subprocess
from functools import cache
from pathlib import Path, PurePosixPath
from zipfile import ZipFile

import pytest

from pbj_rules import Office
from pbj_rules.runtime.resources import cases_in
from tests.documents.cases import CASES, full_case, minimal_case
from tests.yaml_files import load_yaml

ROOT = Path(__file__).parents[1]
TEMPLATES = ROOT / "doc_templates"
SAMPLES = {file.stem: file for file in cases_in(ROOT / "samples")}
LAWS = {file.parent.name for file in ROOT.glob("rules/*/naskah.txt")}
PERBUP = "perbup-balangan-21-2020"
# These trials use the product whole.
USERS_OF_PACKAGES = {("tests", f"tests/{folder}") for folder in ("cli", "docs", "releases", "together")}


def list_changed_files(revision, root=ROOT):
    """Return the files that differ from a revision: committed, uncommitted and untracked. Raises UsageError."""
    changed = run_git(root, "diff", "-z", "--name-only", "--no-renames", revision, "--")
    untracked = run_git(root, "ls-files", "-z", "--others", "--exclude-standard")
    return sorted({*changed, *untracked})


def run_git(root, *arguments):
    if not shutil.which("git"):
        raise pytest.UsageError("--since: Git is not installed (Debian, Ubuntu: apt install git)")
    done = subprocess.run(["git", *arguments], cwd=root, capture_output=True, encoding="utf-8", check=False)
    if done.returncode:
        raise pytest.UsageError(f"--since: {done.stderr.strip()}")
    return done.stdout.split("\0")[:-1]


def find_file_topics(file):
    """Return the topics of a changed file. Without any, it may touch every trial."""
    path = PurePosixPath(file)
    match path.parts:
        case ["rules" | "doc_templates" | "samples" | "tests", "README.md"]:
            return {("tests", "tests/docs")}
        case ["doc_templates", name] if name.endswith(".docx"):
            return {("paper", path.stem)}
        case ["doc_templates", "isian", _]:
            return {("paper", path.stem)}
        case ["doc_templates", "blok", _] | ["doc_templates", "isian", "bagian", _]:
            return find_including_papers(path)
        case ["samples", sop, "harapan.yaml"]:
            return {("sop", sop)}
        case ["samples", _, _]:
            return {("case", path.stem)}
        case ["rules", law, _] if law in LAWS:
            return find_rule_topics(law, ROOT / path)
        case ["tests", *_, name] if name.startswith("test_"):
            return {("tests", file)}
        case ["pbj_rules", "app" | "cli" | "bulk" | "audit" | "compat" as package, *_]:  # the library lies below all
            return {("tests", f"tests/{package}"), *USERS_OF_PACKAGES}
        case ["windows" | "docs" as folder, *_]:
            return {("tests", f"tests/{folder}")}
        case [name] if name.endswith(".md"):
            return {("tests", "tests/docs")}
    return set()


def find_including_papers(path):
    """Return the papers that include a block or a shared field file, directly or through another."""
    reached = [path]
    for part in reached:  # grows while it is read
        name = part.stem.partition("(")[0]  # a block's parameters are part of its file name
        for file, included in read_inclusions(path.suffix).items():
            if name in included and file not in reached:
                reached.append(file)
    if all(file.parent == path.parent for file in reached):  # no paper names it, so the program itself reads it
        return set()
    return {("paper", file.stem) for file in reached}


@cache
def read_inclusions(suffix):
    """Return the names that each template and block, or each field file, includes."""
    inclusions = {}
    for file in TEMPLATES.rglob(f"*{suffix}"):
        if file.name.startswith("~$"):  # Word's lock on an open file
            continue
        if suffix == ".docx":
            names = re.findall(r"\{\{p\s+(\w+)", read_words(file))
        else:
            names = re.findall(r"^[^#\n]*sertakan: ([\w-]+)", file.read_text("utf-8"), re.MULTILINE)
        inclusions[PurePosixPath(file.relative_to(ROOT).as_posix())] = names
    return inclusions


def read_words(file):
    with ZipFile(file) as archive:
        parts = [archive.read(name).decode() for name in archive.namelist() if name.endswith(".xml")]
    return re.sub("<[^>]*>", "", "".join(parts))


def find_rule_topics(law, file):
    """A table of the Perbup is one SOP under every law. Any other rule file may change its whole law."""
    if law == PERBUP and file.suffix == ".yaml" and file.is_file():
        table = re.search(r"^sop: (\S+)", file.read_text("utf-8"), re.MULTILINE)
        if table:
            return {("sop", table[1])}
    return {("law", law)}


def find_trial_topics(file, parameters):
    """Return the topics of a trial: its file and folders, and the case, paper, SOP or law that its parameters name."""
    path = PurePosixPath(file)
    topics = {("tests", str(place)) for place in (path, *path.parents)}
    names = {PurePosixPath(Path(value).as_posix()).stem for value in parameters if isinstance(value, str | Path)}
    for name in names:
        topics |= find_name_topics(name)
    kinds = {kind for kind, _ in topics}
    if "law" in kinds and "sop" not in kinds:  # such as the proof of a whole law
        topics |= {("sop", sop) for sop in list_sops()}
    if "sop" in kinds and "law" not in kinds:
        topics |= {("law", law) for law in LAWS}
    return topics


@cache
def find_name_topics(name):
    topics = {("paper", name), ("case", name)}
    if name in SAMPLES:
        topics |= find_case_topics(SAMPLES[name])
    if name in CASES:
        topics |= find_case_topics(full_case(name)) | find_case_topics(minimal_case(name))
    if name in list_sops():
        topics.add(("sop", name))
    if name in LAWS:
        topics |= find_law_topics(name)
    return topics


def find_case_topics(case):
    prepared = open_office().prepare(case)
    papers = {("paper", production.id) for production in prepared.productions}
    sops = {("sop", row.partition("/")[0]) for row in prepared.result.jalur}
    return papers | sops | find_law_topics(prepared.result.regulasi)


@cache
def find_law_topics(law):
    """Return a law with those that it lies on."""
    layer = ROOT / "rules" / law / "lapisan.yaml"
    if not layer.is_file():
        return {("law", law)}
    return {("law", law)} | find_law_topics(load_yaml(layer.read_bytes())["dasar"])


@cache
def open_office():
    return Office.open()


@cache
def list_sops():
    """Every SOP has a folder of samples."""
    return {file.parent.name for file in SAMPLES.values()}


class Selection:
    """The pytest plugin behind `--since`."""

    def __init__(self, config, files):
        self.config = config
        self.topics, self.unattributed = set(), []
        self.is_reported = False
        for file in files:
            topics = find_file_topics(file)
            self.topics |= topics
            if not topics:
                self.unattributed.append(file)

    def selects(self, file, parameters):
        return bool(self.unattributed or self.topics & find_trial_topics(file, parameters))

    @pytest.hookimpl(trylast=True)  # after `-m` has selected
    def pytest_collection_modifyitems(self, items):
        selected, left_out = [], []
        for item in items:
            parameters = item.callspec.params.values() if hasattr(item, "callspec") else ()
            is_selected = self.selects(item.nodeid.partition("::")[0], parameters)
            (selected if is_selected else left_out).append(item)
        self.config.hook.pytest_deselected(items=left_out)
        items[:] = selected

    def pytest_collection_finish(self, session):
        self.report(len(session.items))

    def pytest_xdist_node_collection_finished(self, ids):
        self.report(len(ids))

    def report(self, count):
        """Print the count once, although every worker collects."""
        if self.is_reported or hasattr(self.config, "workerinput"):
            return
        self.is_reported = True
        terminal = self.config.pluginmanager.get_plugin("terminalreporter")
        for file in self.unattributed:
            terminal.write_line(f"{file} may touch any trial, so all are selected")
        terminal.write_line(f"Trials selected by the changes since {self.config.option.since}: {count}")

    def pytest_sessionfinish(self, session, exitstatus):
        if exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:  # a change may well touch no trial
            session.exitstatus = pytest.ExitCode.OK
