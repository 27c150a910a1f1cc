"""Commands about the same case file, spelt so that they can be pasted into the shell that ran this one."""

from __future__ import annotations

import shutil
import sys
from pathlib import Path

from attrs import frozen

from pbj_rules.inputs import printable
from pbj_rules.runtime.file_names import quote_path


@frozen
class NextCommands:
    """A run of one case ``file``, with its ``--out`` ``folder`` and its ``--kantor`` ``office`` if it had them."""

    file: str
    folder: str | None = None
    office: str | None = None

    def spell(self, command: str) -> str:
        """Return the line that runs a command of `pbj` on the file."""
        line = f"{quote_path(_name_program())} {command} {quote_path(self.file)}"
        if self.office is not None:
            line += f" --kantor {quote_path(self.office)}"
        return printable(line)


def _name_program() -> str:
    """A virtual environment that was not activated leaves `pbj` off the PATH."""
    program = Path(sys.argv[0])
    if program.stem != "pbj" or shutil.which("pbj"):
        return "pbj"
    if program.is_relative_to(Path.cwd()):
        return str(program.relative_to(Path.cwd()))
    return str(program)
