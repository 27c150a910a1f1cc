"""Runs the code blocks of a page in this process. CONTRIBUTING.md describes the conventions."""

import glob
import io
import json
import re
import runpy
import shlex
import shutil
from contextlib import redirect_stderr, redirect_stdout
from functools import cache, cached_property
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

import yaml

from pbj_rules import Office
from pbj_rules.cli.commands import parse
from pbj_rules.cli.main import main
from pbj_rules.importing.tables.vocabulary import read_alias_file
from pbj_rules.office.model import get_parts
from pbj_rules.version import VERSION
from tests.support.internals import get_view

ROOT = Path(__file__).parents[2]
PAGES = {
    file.relative_to(ROOT).as_posix(): file.read_text(encoding="utf-8")
    for file in sorted(
        [*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md"), *ROOT.glob("samples/**/*.md"), ROOT / "tests/README.md"]
    )
}
FENCE = re.compile(r"^(?:<!-- tested by (\S+) -->\n)?```(\w*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
SAMPLES = ROOT / "samples" / "proses-utama"
GUIDE = "docs/integration/guide.md"
FIRST_PAGES = ("README.md", "docs/concepts.md", GUIDE)
CASES = {
    "scheduled": ("tender-yang-diketik.yaml", {}),
    "typed-dates": ("pengadaan-lengkap-barang.yaml", {}),
    "failing-check": ("tender-yang-diketik.yaml", {"paket": {"pagu": 2_000_000_000}}),
}


class Block(NamedTuple):
    tested_by: str
    language: str
    code: str


def find_blocks(page):
    return [Block(*found) for found in FENCE.findall(PAGES[page])]


def find_runnable(page):
    return [block for block in find_blocks(page) if not block.tested_by and block.language != "text"]


def merge(base, override):
    if not (isinstance(base, dict) and isinstance(override, dict)):
        return override
    return base | {key: merge(base.get(key), value) for key, value in override.items()}


def merge_into(file, values):
    merged = merge(yaml.safe_load(file.read_bytes()), values)
    file.write_text(yaml.safe_dump(merged, sort_keys=False), encoding="utf-8")


def validate_setup(words):
    """Check a setup command against the project; running it would reinstall the project or start this suite."""
    dev = runpy.run_path(str(ROOT / "dev.py"))
    match words:
        case ["python3", "dev.py", job]:
            assert job in dev["JOBS"]
        case ["source", script]:
            assert Path(script).parts == (dev["DEFAULT_FOLDER"].name, "bin", "activate")
        case ["pip", "install", target]:
            extra = re.search(r"\[(\w+)\]", target)[1]
            assert extra in dev["read_setup"]()["options.extras_require"]
            wheel = f"dist/pbj_rules-{VERSION}-py3-none-any.whl[{extra}]"
            assert target in (wheel, f"pbj-rules[{extra}] @ git+$REPO@$COMMIT")
        case ["git", "checkout", commit]:
            assert commit == "$COMMIT"
        case _:
            assert words[:2] in (["git", "clone"], ["cd", "pbj-rules"], ["pip", "wheel"]), f"cannot run {words}"


def validate_output(shown, output):
    """Check that a command printed what the page shows. `…` stands for any text, and spacing does not matter."""
    parts = ["".join(part.split()) for part in shown.split("…")]
    assert re.search(".*".join(map(re.escape, parts)), "".join(output.split())), f"{shown}\nis not in\n{output}"


@cache
def read_new_office():
    """Return the files that `pbj init` writes, by their paths in the office. Writing its profile is slow."""
    with TemporaryDirectory() as home:
        folder = Path(home, "kantor")
        assert main(["init", str(folder)]) == 0
        return {file.relative_to(folder): file.read_bytes() for file in folder.rglob("*") if file.is_file()}


def copy_new_office(folder):
    for name, content in read_new_office().items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content)


class PageRunner:
    """Follows one page in the current folder, which it first fills with the files that pages assume."""

    def __init__(self, page, case="scheduled"):
        self.page, self.blocks = page, find_runnable(page)
        self.variables, self.written = {}, []
        sample, changes = CASES[case]
        shutil.copy(SAMPLES / sample, "kasus.yaml")
        if changes:
            merge_into(Path("kasus.yaml"), changes)
        shutil.copy(SAMPLES / "ekspor" / "inaproc-daftar-hitam.xlsx", "daftar-hitam.xlsx")
        if not any(re.search(r"^pbj init kantor\s", block.code, re.MULTILINE) for block in self.blocks):
            copy_new_office(Path("kantor"))

    def run(self):
        for block in self.blocks:
            {"python": self.run_python, "sh": self.run_shell, "yaml": self.write_yaml}[block.language](block.code)
        if self.written:
            self.load_written()

    def run_python(self, code):
        with redirect_stdout(io.StringIO()) as printed:
            exec(compile(code, self.page, "exec"), self.variables)
        assert printed.getvalue().splitlines() == re.findall(r"^# -> (.*)", code, re.MULTILINE), printed.getvalue()

    def run_shell(self, code):
        output = ""
        for line in code.replace("\\\n", " ").splitlines():
            if line.startswith("# -> "):
                validate_output(line.removeprefix("# -> "), output)
            elif "# -> " in code:
                with redirect_stdout(io.StringIO()) as printed, redirect_stderr(printed):
                    self.run_command(line)
                output = printed.getvalue()
            else:
                self.run_command(line)

    def check_status(self, line, status):
        """A command succeeds, unless its comment ends in the status 2."""
        assert status == (2 if re.search(r"# .*status (keluar )?2$", line) else 0), line

    def run_command(self, line):
        match words := shlex.split(line, comments=True):
            case []:  # a comment
                pass
            case ["pbj", "serve", *_]:
                parse(words[1:])  # it would open a port and never return
            case ["pbj", *arguments]:
                arguments = [str(ROOT / word) if word.startswith("samples/") else word for word in arguments]
                try:
                    status = main([one for word in arguments for one in sorted(glob.glob(word)) or [word]])
                except SystemExit as stop:  # --help
                    status = stop.code
                self.check_status(line, status)
            case ["cp", "-r", source, target]:
                shutil.copytree(ROOT / source, target)
            case ["curl", "-H", header, url, *rest]:
                options = dict(zip(rest[::2], rest[1::2], strict=True))
                body, headers = json.loads(options["--json"]), dict([header.split(": ")])
                response = self.client.request(options.get("-X", "POST"), url, json=body, headers=headers)
                print(json.dumps(response.raise_for_status().json(), ensure_ascii=False))
            case _:
                validate_setup(words)

    def write_yaml(self, code):
        named = re.match(r"# ([\w/-]+\.yaml)", code)
        assert named, f"the first line must name the file:\n{code}"
        file, values = Path(named[1]), yaml.safe_load(code)
        if file.exists() and "kasus" not in values:
            merge_into(file, values)
        else:
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(code, encoding="utf-8")
        self.written.append(file)

    def load_written(self):
        """Load at the end of the page, because its files may refer to each other."""
        office = Office.open("kantor")
        parts = get_parts(office)
        parts.checks(office.engine.regulation).prepare()
        read_alias_file(Path("kantor/impor.yaml"))
        if not parts.stands_alone:
            get_view(office.prepare("kasus.yaml")).validate()

    @cached_property
    def client(self):
        from starlette.testclient import TestClient

        from pbj_rules.app.desk import Desk
        from pbj_rules.app.web.app import application
        from tests.app.web.answers import validate_answers
        from tests.app.web.application import NOW

        office = Office.open("kantor")
        return TestClient(validate_answers(application(Desk(lambda: office, lambda: NOW), "$KUNCI", "Staf Contoh")))
