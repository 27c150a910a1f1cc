"""What an earlier release shipped, to tell a user's edits from plain copies.

``<release>.zip`` holds its YAML files whole and the SHA-256 of the others; tests/releases/fixtures.py writes it.
Under ``peraturan/`` are all rule files of a release whose stored packages have no copy of their own.
"""

from __future__ import annotations

from collections.abc import Mapping
from hashlib import sha256
from pathlib import Path
from typing import Final
from zipfile import ZipFile

from attrs import frozen

from pbj_rules.inputs.migrations.merge import Merge
from pbj_rules.inputs.migrations.plan import Plan, drop_keys, parse_yaml
from pbj_rules.runtime.open_files import read_whole

__all__ = ["BEFORE_EXPRESSIONS", "FIRST", "SECOND", "Baseline"]

FIRST: Final = "ca2de4e"
SECOND: Final = "0be4d61"
BEFORE_EXPRESSIONS: Final = "e3936d1"  # only its field files that calculate


@frozen
class Baseline:
    """The files of one kind (``aturan`` or ``templat``) by relative name, and the folder that ships them today."""

    kind: str
    files: Mapping[str, bytes]
    shipped: Path

    @classmethod
    def load(cls, release: str, kind: str, shipped: Path) -> Baseline:
        with ZipFile(Path(__file__).with_name(f"{release}.zip")) as archive:
            names = [name for name in archive.namelist() if name.startswith(f"{kind}/")]
            return cls(kind, {name.partition("/")[2]: archive.read(name) for name in names}, shipped)

    def is_copy(self, name: str, file: Path) -> bool:
        """Return whether a file is as the release shipped it."""
        content = read_whole(file)
        if file.suffix == ".yaml":
            return self.files.get(name) == content.replace(b"\r\n", b"\n")
        return self.files.get(name) == sha256(content).hexdigest().encode()

    def update(
        self, plan: Plan, name: str, file: Path, *, overlay: bool = False, obsolete: tuple[str, ...] = ()
    ) -> None:
        """Bring the user's copy of a shipped file up to date. ``obsolete``: top-level keys to remove from it."""
        new = self.shipped / name
        is_outdated = name in self.files and new.is_file() and not self.is_copy(name, new)
        if is_outdated and self.is_copy(name, file):
            plan.write(file, new.read_bytes())
        elif new.is_file() and new.read_bytes() == read_whole(file):
            return
        elif file.suffix != ".yaml":
            if is_outdated:
                # An edited Word file does not say from which release it was copied.
                advice = f"bila disalin dari versi terdahulu, bandingkan dengan {new}"
                plan.note(file, f"suntingan Anda dipertahankan; {advice}")
        elif is_outdated or obsolete:
            own, merge = plan.load(file, self.kind), Merge(add=not overlay)
            drop_keys(own, *obsolete)
            if is_outdated:
                base = parse_yaml(self.files[name])
                own = merge.apply(base, own, parse_yaml(new.read_bytes()))
            for path in merge.conflicts:
                plan.note(file, f"`{path}` Anda dipertahankan, tetapi bawaannya berubah; bandingkan dengan {new}")
            if own != parse_yaml(plan.read(file)):
                plan.save(file, own)
