"""The loop of an office's author: edit a file, check it, test the cases and write a paper."""

from __future__ import annotations

import shutil
import sys
from collections.abc import Iterator
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from docx import Document

from benchmarks.measuring import PBJ, ROOT, Measurement, Turn, time_process

EXAMPLES: Final = ROOT / "docs" / "contoh"
PAPER: Final = "surat-harga-rendah"
SOUND: Final = "Tidak ada kesalahan."


def authoring() -> Iterator[Measurement]:
    with TemporaryDirectory() as home:
        author = Author(Path(home))
        turns: dict[str, Turn] = {
            "check after a rule edit": author.time_rule_edit,
            "check after a template edit": author.time_template_edit,
            "check of an own regulation": author.time_regulation_edit,
            "test": author.time_test,
            "run": author.time_run,
        }
        for turn in turns.values():
            turn()  # writes the bytecode and fills the cache
        yield Measurement(
            "An author's loop",
            turns,
            unit="ms",
            note="Each command is a new process, with the cache that earlier commands left. The office is "
            "`docs/contoh/kota-umpama`, with one rule file, one paper of its own and no stored packages. A rule edit "
            "gives its parameter a new value, and a template edit adds a paragraph. The own regulation is "
            "`docs/contoh/kecamatan-misal`, where a row gets a new duration. `pbj test` takes the office's three "
            "cases, and `pbj run` writes the own paper of one; no edit precedes these two.",
        )


class Author:
    """Copies of the manual's example offices in ``home``, with one cache."""

    def __init__(self, home: Path) -> None:
        self.home = home
        self.numbers = count(1)
        self.edited = shutil.copytree(EXAMPLES / "kota-umpama", home / "edited")
        # An edit would change what the cases expect, so those run in a copy of their own.
        self.unedited = shutil.copytree(EXAMPLES / "kota-umpama", home / "unedited")
        self.standalone = shutil.copytree(EXAMPLES / "kecamatan-misal", home / "standalone")

    def time_rule_edit(self) -> float:
        file = Path("aturan", "harga-rendah.yaml")
        percent = 20 + next(self.numbers)
        write_edited(EXAMPLES / "kota-umpama" / file, self.edited / file, "nilai: 80", f"nilai: {percent}")
        return self._time_command(SOUND, "check", "--kantor", self.edited)

    def time_template_edit(self) -> float:
        file = str(self.edited / "naskah" / f"{PAPER}.docx")
        template = Document(file)
        template.add_paragraph(f"Suntingan {next(self.numbers)}.")
        template.save(file)
        return self._time_command(SOUND, "check", "--kantor", self.edited)

    def time_regulation_edit(self) -> float:
        file = Path("aturan", "cuti.yaml")
        minutes = 5 + next(self.numbers)
        write_edited(EXAMPLES / "kecamatan-misal" / file, self.standalone / file, "5 menit", f"{minutes} menit")
        return self._time_command(SOUND, "check", "--kantor", self.standalone)

    def time_test(self) -> float:
        expected = "3 kasus, semuanya memberi hasil yang diharapkan."
        return self._time_command(expected, "test", self.unedited / "kasus", "--kantor", self.unedited)

    def time_run(self) -> float:
        case = self.unedited / "kasus" / "dua-rendah.yaml"
        out = self.home / f"out-{next(self.numbers)}"
        options = ("--kantor", self.unedited, "--only", PAPER, "--out", out)
        took = self._time_command("diklarifikasi", "run", case, *options)
        assert list(out.rglob(f"*{PAPER}*.docx")), "`pbj run` writes no letter"
        return took

    def _time_command(self, expected: str, *arguments: str | Path) -> float:
        """Time a `pbj` command. It must print ``expected``, or a refusal would count as a fast answer."""
        command = [sys.executable, "-P", "-c", PBJ, *arguments]
        variables = {"PYTHONPATH": str(ROOT), "PBJ_CACHE": str(self.home / "cache"), "COLUMNS": "120"}
        took, printed = time_process(command, variables, self.home)
        assert expected in printed, f"`pbj {arguments[0]}` prints {printed!r}"
        return took


def write_edited(original: Path, copy: Path, old: str, new: str) -> None:
    text = original.read_text(encoding="utf-8")
    assert old in text, f"the benchmark needs `{old}` in {original}"
    copy.write_text(text.replace(old, new), encoding="utf-8")
