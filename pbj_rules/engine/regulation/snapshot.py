"""A content-addressed copy of all rule files, shipped and an office's own, and the regulations loaded from one."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager
from functools import cache
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from attrs import field, frozen

from pbj_rules.engine.regulation.library import Library, shipped_regulations
from pbj_rules.errors import RuleError, reason_of
from pbj_rules.inputs.formats import current_tag, parse_version
from pbj_rules.runtime.cache import Key, make_key
from pbj_rules.runtime.open_files import read_whole
from pbj_rules.runtime.records import cached_property
from pbj_rules.runtime.resources import (
    DEFAULT_REGULATION,
    HEAD_NAME,
    declares_roles,
    is_whole_regulation,
    list_files,
    regulation_directories,
)

__all__ = ["SHIPPED_FOLDER", "RuleSnapshot", "SnapshotLibrary", "read_rule_files", "read_shipped_rules"]

SHIPPED_FOLDER: Final = "bawaan"
_OWN: Final = "aturan"


@frozen(eq=False)
class RuleSnapshot:
    """Rule files by name, ``bawaan/<regulation>/<file>`` or ``aturan/<file>``, and the version of their format."""

    files: Mapping[str, bytes] = field(repr=False)
    skema: str = current_tag("aturan")

    @classmethod
    def of(
        cls, shipped: Mapping[str, bytes], own: Mapping[str, bytes], skema: str = current_tag("aturan")
    ) -> RuleSnapshot:
        """Combine the shipped files, named ``<regulation>/<file>``, with an office's own."""
        parts = {SHIPPED_FOLDER: shipped, _OWN: own}
        return cls({f"{part}/{name}": data for part, files in parts.items() for name, data in files.items()}, skema)

    @cached_property
    def manifest(self) -> dict[str, str]:
        """The SHA-256 of each file."""
        return {name: sha256(content).hexdigest() for name, content in sorted(self.files.items())}

    @cached_property
    def digest(self) -> str:
        """The identity of the snapshot, equal on every machine."""
        return sha256(json.dumps([self.skema, self.manifest]).encode()).hexdigest()

    @property
    def has_own(self) -> bool:
        """Whether it holds any file of the office."""
        return any(name.startswith(f"{_OWN}/") for name in self.files)

    @contextmanager
    def unpack(self) -> Iterator[Path]:
        """Write the files to a temporary folder. Raises InputError for a newer format."""
        parse_version(self.skema, "aturan")  # once there is a third version, migrate the unpacked folder here
        with TemporaryDirectory(prefix="pbj-aturan-", ignore_cleanup_errors=True) as folder:
            home = Path(folder).resolve()
            for name, content in self.files.items():
                file = (home / name).resolve()
                if not file.is_relative_to(home):  # the names may come from a restored backup
                    raise RuleError.of("nama berkas dalam salinan aturan tidak sah", name, kode="salinan-aturan-rusak")
                file.parent.mkdir(parents=True, exist_ok=True)
                file.write_bytes(content)
            yield home


def read_rule_files(folder: Path) -> dict[str, bytes]:
    """Return the rule files and the law's text in a folder, with Unix line ends. Raises RuleError."""
    try:
        files = (
            one
            for one in list_files(folder, "*")
            if one.suffix.lower() in (".yaml", ".yml") or one.name == "naskah.txt"
        )
        return {file.name: read_whole(file).replace(b"\r\n", b"\n") for file in files if file.is_file()}
    except OSError as error:
        message = f"berkas aturan tidak dapat dibaca: {reason_of(error)}"
        raise RuleError.of(message, str(error.filename), kode="berkas-tidak-terbaca") from error


@cache
def read_shipped_rules() -> Mapping[str, bytes]:
    """Return the files of the shipped regulations."""
    homes = regulation_directories()
    return {f"{home.name}/{name}": content for home in homes for name, content in read_rule_files(home).items()}


class SnapshotLibrary(Library):
    """The regulations of a snapshot. Its files are unpacked only when the disk cache misses."""

    def __init__(self, snapshot: RuleSnapshot) -> None:
        self._snapshot = snapshot
        folders, own = {Path(name).parent for name in snapshot.files}, Path(_OWN)
        shipped = sorted(folders - {own}, key=lambda folder: (folder.name != DEFAULT_REGULATION, folder))
        head = snapshot.files.get(f"{_OWN}/{HEAD_NAME}")
        own_files = {Path(name).name: content for name, content in snapshot.files.items() if Path(name).parent == own}
        if head is not None and is_whole_regulation(head, has_roles=declares_roles(own_files)):
            super().__init__([own, *shipped])
        else:
            super().__init__(shipped, folders & {own})

    def _strip_overlay(self) -> Library:
        files = {name: data for name, data in self._snapshot.files.items() if name.startswith(f"{SHIPPED_FOLDER}/")}
        if files == RuleSnapshot.of(read_shipped_rules(), {}).files:
            return shipped_regulations()
        return SnapshotLibrary(RuleSnapshot(files, self._snapshot.skema))

    def _digest(self) -> Key:
        return make_key([self._snapshot.digest.encode()])

    def _open(self) -> AbstractContextManager[Path]:
        return self._snapshot.unpack()
