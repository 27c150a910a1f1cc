"""Each job of `dev.py` installs what it imports. A developer's environment has more, so no other test would notice."""

import ast
import re
import runpy
import sys
from functools import cache
from importlib.metadata import PackageNotFoundError, packages_distributions, requires
from pathlib import Path

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

ROOT = Path(__file__).parents[2]
DEV = runpy.run_path(str(ROOT / "dev.py"))
OWN_FOLDERS = ("pbj_rules", "benchmarks", "docs", "tests", "windows")
# Parsing whole files would take several times as long.
FIRST_DEFINITION = re.compile(r"^(?:def |class |@|\w+(?:: .+)? = )", re.MULTILINE)
IMPORT = re.compile(r"^(?:import [\w.]+|from [\w.]+ import (?:\([^)]*\)|.+))", re.MULTILINE)
PROGRAMS = {"pytest": "pytest", "mkdocs": "mkdocs", "ruff": "ruff", "mypy": "mypy", "lint-imports": "import-linter"}


def list_installed(extras):
    """Return the libraries that these extras bring, with those that they need in turn."""
    setup = DEV["read_setup"]()
    text = setup["options"]["install_requires"]
    for extra in extras:
        text += "\n" + setup["options.extras_require"][extra]
    pending = [Requirement(line) for line in text.splitlines() if line]
    seen = set()
    while pending:
        requirement = pending.pop()
        name = canonicalize_name(requirement.name)
        for extra in ("", *requirement.extras):
            if (name, extra) not in seen:
                seen.add((name, extra))
                pending += list_needs(name, extra)
    return {name for name, _ in seen}


@cache
def list_needs(library, extra):
    try:
        needs = [Requirement(line) for line in requires(library) or ()]
    except PackageNotFoundError:
        return []
    return [need for need in needs if need.marker is None or need.marker.evaluate({"extra": extra})]


@cache
def find_own_files(module):
    """Return the files of this project that importing a module runs."""
    names = module.split(".")
    files = []
    for length in range(1, len(names) + 1):
        path = ROOT.joinpath(*names[:length])
        files += [path / "__init__.py", path.with_suffix(".py")]
    return [file for file in files if file.is_file()]


def list_first_files(command):
    """Return the files of this project with which a command begins."""
    match command:
        case ["python", "-m", module, *_]:
            return find_own_files(f"{module}.__main__")
        case ["python", script, *_]:
            return [ROOT / script]
        case ["pbj", *_]:
            return find_own_files("pbj_rules.cli.main")
        case ["mkdocs", *_]:
            return find_own_files("docs.hooks")
        case ["pytest", *_]:
            paths = DEV["QUICK_TESTS"] if command == DEV["QUICK"] else ["tests"]
            return [file for path in paths for file in list_collected(ROOT / path)]
    return []


def list_collected(path):
    files = [path] if path.is_file() else list(path.rglob("test_*.py"))
    folders = {folder for file in files for folder in file.parents if folder.is_relative_to(ROOT)}
    return files + [file for folder in folders for file in folder.glob("conftest.py")]


@cache
def list_imports(file):
    """Return what a file imports at its top. An import under a condition or in a function may be optional."""
    head = FIRST_DEFINITION.split(file.read_text(encoding="utf-8"), maxsplit=1)[0]
    modules = []
    for statement in ast.parse("\n".join(IMPORT.findall(head))).body:
        if isinstance(statement, ast.Import):
            modules += [alias.name for alias in statement.names]
        else:
            modules += [f"{statement.module}.{alias.name}" for alias in statement.names]
    return modules


def list_foreign_modules(files):
    """Return the libraries' modules that these files import, directly or through other files of this project."""
    pending, seen, foreign = list(files), set(), set()
    while pending:
        file = pending.pop()
        if file in seen:
            continue
        seen.add(file)
        for module in list_imports(file):
            top = module.partition(".")[0]
            if top in OWN_FOLDERS:
                pending += find_own_files(module)
            elif top not in sys.stdlib_module_names:
                foreign.add(top)
    return foreign


@pytest.fixture(scope="module")
def providers():
    return packages_distributions()


def list_lacking(extras, commands, providers):
    installed = list_installed(extras)
    lacking = set()
    for command in commands:
        if command[0] not in ("python", "pbj") and PROGRAMS[command[0]] not in installed:
            lacking.add(command[0])
        for module in list_foreign_modules(list_first_files(command)):
            if installed.isdisjoint(map(canonicalize_name, providers.get(module, [module]))):
                lacking.add(module)
    return lacking


@pytest.mark.parametrize("job", DEV["JOBS"])
def test_a_job_installs_what_it_imports(job, providers):
    extras, commands = DEV["JOBS"][job]
    assert list_lacking(extras.split(","), commands, providers) == set()


def test_a_missing_library_is_noticed(providers):
    _, commands = DEV["JOBS"]["benchmark"]
    assert "pyarrow" in list_lacking(["web"], commands, providers)
