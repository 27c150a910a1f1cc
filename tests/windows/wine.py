"""A fresh Windows under Wine. Wine's own faults are mended here, never in the files that we ship."""

import os
import shutil
import subprocess
import time
from contextlib import contextmanager, suppress
from pathlib import Path

from tests.support.programs import require
from windows.interpreter import create_pinned_environment
from windows.release import CACHE

HERE = Path(__file__).parent
USER = "Staf Désa"  # so every path has a space and a letter outside ASCII
PATIENCE = 900  # seconds after which something hangs
# No .NET, no HTML engine, no crash dialog, no entries in Linux's menus. With WMI, `platform` crashes.
DISABLED = "mscoree,mshtml,winedbg.exe,winemenubuilder.exe,wbemprox=d"
SETTINGS = r"""REGEDIT4

[HKEY_CURRENT_USER\Software\Wine]
"Version"="win10"

[HKEY_CURRENT_USER\Software\Wine\AppDefaults\python.exe\DllOverrides]
"ucrtbase"="native"

[HKEY_CURRENT_USER\Software\Wine\AppDefaults\pythonw.exe\DllOverrides]
"ucrtbase"="native"

[-HKEY_CLASSES_ROOT\http\shell\open]

[HKEY_CLASSES_ROOT\http\shell\open\command]
@="C:\\browser.exe \"%1\""
"""
# Wine 8 lacks CopyFile2, and shows Python Linux's table of content types.
PRELUDE = "import _winapi, mimetypes, sys; del _winapi.CopyFile2; mimetypes.knownfiles.clear()"


def wait_until(condition, explain=str):
    deadline = time.monotonic() + PATIENCE
    while not (result := condition()):
        assert time.monotonic() < deadline, explain()
        time.sleep(0.1)
    return result


class Wine:
    """A prefix in `folder`, with a Linux home of its own, since Wine links Desktop and Documents to that."""

    def __init__(self, folder):
        self.drive = folder / "prefix/drive_c"
        self.profile = self.drive / "users" / USER
        self._started = []
        (folder / "home").mkdir(parents=True)
        self._environment = {
            "PATH": os.environ["PATH"],
            "TZ": "WIB-7",  # the zone that the clerk chooses; in another, set-up may offer another year
            "HOME": str(folder / "home"),
            "USER": USER,
            "LANG": "C.UTF-8",
            "WINEPREFIX": str(folder / "prefix"),
            "WINEDEBUG": "-all",
            "WINEDLLOVERRIDES": DISABLED,
            # As another program's Python leaves them.
            "PYTHONHOME": r"C:\Python27",
            "PYTHONPATH": r"C:\foreign",
        }

    def prepare(self):
        self.run("wineboot", "--init")
        system, compiler = self.drive / "windows/system32", require("MinGW")
        subprocess.run([compiler, "-shared", HERE / "prng.c", "-o", system / "bcryptprimitives.dll"], check=True)
        subprocess.run([compiler, HERE / "browser.c", "-o", self.drive / "browser.exe"], check=True)
        # Microsoft's C runtime, as Windows has it: Wine's cannot lock files.
        (system / "ucrtbase.dll").unlink()
        shutil.copy(create_pinned_environment(CACHE, HERE / "ucrt.txt") / "ucrtbase.dll", system)
        (self.drive / "settings.reg").write_text(SETTINGS)
        self.run("reg", "import", r"C:\settings.reg")
        (self.drive / "foreign").mkdir()
        (self.drive / "foreign/yaml.py").write_text("raise SystemExit('a foreign module was loaded')")

    def translate(self, path):
        """Return a Linux path as Windows sees it."""
        drive, root = ("C:", self.drive) if path.is_relative_to(self.drive) else ("Z:", "/")
        return "\\".join([drive, *path.relative_to(root).parts])

    def start(self, *command, output=subprocess.DEVNULL, at=None):
        words = [self.translate(word) if isinstance(word, Path) else word for word in command]
        streams = {"stdin": subprocess.DEVNULL, "stdout": output, "stderr": output}
        folder = at or (self.drive if self.drive.exists() else None)
        self._started.append(subprocess.Popen([require("Wine"), *words], env=self._environment, cwd=folder, **streams))
        return self._started[-1]

    def run(self, *command, status=0, at=None):
        """Run a program, check its exit status, and return what it printed."""
        # A pipe, since Python cannot write to a Linux file. Wine's services keep it open, so we await no end of it.
        reader, writer = os.pipe()
        os.set_blocking(reader, False)
        process, output = self.start(*command, output=writer, at=at), bytearray()

        def has_ended():
            ended = process.poll() is not None
            with suppress(BlockingIOError):
                while chunk := os.read(reader, 1 << 16):
                    output.extend(chunk)
            return ended

        try:
            wait_until(has_ended, lambda: output.decode(errors="replace"))
        finally:
            os.close(reader)
            os.close(writer)
        text = output.decode(errors="replace").replace("\r\n", "\n")
        assert process.returncode == status, text
        return text

    def run_python(self, program, code, *arguments, at=None):
        """Run code with the Python in the folder `program`."""
        return self.run(program / "python.exe", "-B", "-c", f"{PRELUDE}; {code}", *arguments, at=at)

    def click(self, file):
        """Open a file as a double click does, and return the address that the browser gets."""
        noted, log = self.drive / "addresses.txt", self.profile / "PBJ/pbj.log"
        noted.write_text("")
        process = self.start("start", "/wait", file)

        def read_log():
            return log.read_text("utf-8") if log.exists() else "there is no log"

        def read_address():
            assert not process.poll(), read_log()
            return noted.read_text().endswith("\n") and noted.read_text().strip()

        return wait_until(read_address, read_log)

    def _tell_server(self, option):
        server = require("Wine").with_name("wineserver")
        subprocess.run([server, option], env=self._environment, check=False, timeout=PATIENCE)

    def await_programs(self):
        """Wait until no program of this prefix runs."""
        self._tell_server("--wait")

    def stop(self):
        """End all programs of this prefix."""
        self._tell_server("--kill")
        self.await_programs()
        for process in self._started:
            process.wait(PATIENCE)


@contextmanager
def open_wine(folder):
    wine = Wine(folder)
    try:
        wine.prepare()
        yield wine
    finally:
        wine.stop()
