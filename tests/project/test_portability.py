"""What would go wrong only on Windows, as far as Linux can tell."""

import ast
import io
import os
import re
import zipfile
from pathlib import Path, PureWindowsPath
from types import SimpleNamespace

import pytest

from pbj_rules import InputError
from pbj_rules.app.records.file_types import validate_file
from pbj_rules.documents.ooxml.packing import BODY, unpack
from pbj_rules.documents.papers import pdf
from pbj_rules.runtime import resources

HOME = Path(__file__).parents[2]
POSIX_MODULES = "fcntl|grp|pty|pwd|resource|termios|tty"
POSIX_NAMES = (
    r"os\.(?:chown|fork|get[a-z]*[gu]id|killpg|mkfifo|mknod|register_at_fork|sched_\w+|setsid|sysconf|uname)"
    r"|signal\.SIG(?:ALRM|CHLD|CONT|HUP|KILL|PIPE|QUIT|STOP|USR\d)|socket\.AF_UNIX"
)
POSIX = re.compile(rf"(?:import|from) (?:{POSIX_MODULES})\b|(?:{POSIX_NAMES})\b")


def read_sources(*folders):
    for folder in folders:
        for file in (HOME / folder).rglob("*.py"):
            yield file.relative_to(HOME).as_posix(), file.read_text(encoding="utf-8")


def find_posix_uses(node):
    """Yield what an import of the module would run without asking for the platform."""
    if isinstance(node, ast.Import | ast.ImportFrom | ast.Attribute) and POSIX.match(ast.unparse(node)):
        yield ast.unparse(node)
    parts = ast.iter_child_nodes(node)
    if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.Lambda):
        parts = [*getattr(node, "decorator_list", ()), node.args]
    elif isinstance(node, ast.If | ast.IfExp | ast.BoolOp):
        condition = node.values[0] if isinstance(node, ast.BoolOp) else node.test
        if re.search(r"sys\.platform|os\.name|hasattr|__name__", ast.unparse(condition)):
            return
    for part in parts:
        yield from find_posix_uses(part)


def test_posix_uses_are_found_where_an_import_runs_them():
    source = "import pwd\n@mark([os.mkfifo])\ndef test():\n    os.fork()\nROOT = os.name == 'posix' and os.getuid()"
    assert list(find_posix_uses(ast.parse(source))) == ["import pwd", "os.mkfifo"]


def test_every_module_can_be_imported_on_windows():
    suspects = (one for one in read_sources("pbj_rules", "tests", "benchmarks") if POSIX.search(one[1]))
    assert [(name, use) for name, text in suspects for use in find_posix_uses(ast.parse(text))] == []


def test_no_child_opens_a_console():
    calls = [
        (name, ast.unparse(node))
        for name, text in read_sources("pbj_rules")
        if "subprocess" in text
        for node in ast.walk(ast.parse(text))
        if isinstance(node, ast.Call)
        and re.fullmatch(r"subprocess\.(run|Popen|\w*call|check_\w+)", ast.unparse(node.func))
    ]
    assert calls
    assert [name for name, call in calls if not re.search("creationflags=.*NO_WINDOW", call)] == []


def test_paths_are_sorted_as_on_linux(monkeypatch):
    monkeypatch.setattr(resources, "os", SimpleNamespace(sep="\\"))
    paths = [PureWindowsPath(name) for name in ("B.yaml", "a/z.yaml", "a-b.yaml")]
    assert resources.sort_paths(reversed(paths)) == paths


@pytest.mark.parametrize("separator", ["/", "\\"])
def test_a_backslash_in_a_word_file_is_refused(separator, monkeypatch):
    def pack(*names):
        made = io.BytesIO()
        with zipfile.ZipFile(made, "w") as archive:
            for name in names:
                archive.writestr(name, "<a/>")
        return made.getvalue().replace(b"word~x", b"word\\x")

    word, plain = pack("[Content_Types].xml", BODY, "word~x.xml"), pack("word~x.pdf")
    # On Windows `zipfile` turns the backslash into a slash.
    monkeypatch.setattr(zipfile, "os", SimpleNamespace(**vars(os) | {"sep": separator}))
    with pytest.raises(ValueError, match="nama yang tidak wajar"):
        unpack(word)
    with pytest.raises(InputError, match="bukan jenis yang diterima"):
        validate_file("surat.docx", word)
    assert validate_file("pindaian.zip", plain) == ("pindaian.zip", "application/zip")


@pytest.mark.posix
@pytest.mark.parametrize(
    ("variable", "inner"), [("PROGRAMFILES", ""), ("PROGRAMFILES(X86)", ""), ("LOCALAPPDATA", "Programs")]
)
def test_libreoffice_is_found_on_windows_as_soon_as_it_is_installed(variable, inner, tmp_path, monkeypatch):
    registry = SimpleNamespace(HKEY_CURRENT_USER=1, HKEY_LOCAL_MACHINE=2, QueryValue=lambda *_: "")
    monkeypatch.setitem(pdf.sys.modules, "winreg", registry)
    monkeypatch.setattr(pdf, "sys", SimpleNamespace(platform="win32"))
    monkeypatch.setenv(variable, str(tmp_path))
    with pytest.raises(InputError, match=r"libreoffice\.org, atau .* PDF di Word"):
        pdf.find_soffice()
    program = tmp_path / inner / "LibreOffice" / "program" / "soffice.com"
    program.parent.mkdir(parents=True)
    program.touch(0o755)
    assert pdf.find_soffice() == program


@pytest.mark.posix
def test_libreoffice_is_found_in_the_folder_that_the_registry_names(tmp_path, monkeypatch):
    registry = SimpleNamespace(HKEY_CURRENT_USER=1, HKEY_LOCAL_MACHINE=2, QueryValue=lambda *_: str(tmp_path))
    monkeypatch.setitem(pdf.sys.modules, "winreg", registry)
    monkeypatch.setattr(pdf, "sys", SimpleNamespace(platform="win32"))
    (tmp_path / "soffice.exe").touch(0o755)
    assert pdf.find_soffice() == tmp_path / "soffice.exe"
