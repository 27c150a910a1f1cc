"""The rule snapshots that packages are pinned to. Snapshots share their unchanged files and are never deleted."""

from __future__ import annotations

import zlib
from contextlib import suppress

from attrs import frozen
from sqlalchemy import Connection, delete, insert, literal, select

from pbj_rules.engine.regulation.snapshot import RuleSnapshot
from pbj_rules.errors import RuleError
from pbj_rules.inputs.characters import UNPRINTABLE
from pbj_rules.store.locks import Lock, lock
from pbj_rules.store.tables import CASES, FILES, PINS, RULE_FILES, SNAPSHOTS

__all__ = ["Snapshots"]

_UNPINNED = select(FILES.c.kasus).outerjoin(PINS, PINS.c.kasus == FILES.c.kasus).where(PINS.c.kasus.is_(None))


@frozen
class Snapshots:
    """The snapshots and pins of one transaction."""

    connection: Connection

    def save(self, snapshot: RuleSnapshot) -> str:
        """Store a snapshot unless it is there; return its digest."""
        stored = select(SNAPSHOTS.c.id).where(SNAPSHOTS.c.sidik == snapshot.digest)
        if self.connection.scalar(stored) is not None:
            return snapshot.digest
        lock(self.connection, Lock.SNAPSHOT)
        if self.connection.scalar(stored) is None:
            files = {digest: snapshot.files[name] for name, digest in snapshot.manifest.items()}
            # Rewritten, so that a new snapshot never inherits a damaged file.
            self.connection.execute(delete(RULE_FILES).where(RULE_FILES.c.sidik.in_(files)))
            rows = [{"sidik": digest, "isi": zlib.compress(content, 1)} for digest, content in files.items()]
            self.connection.execute(insert(RULE_FILES), rows)
            row = {"sidik": snapshot.digest, "skema": snapshot.skema, "berkas": snapshot.manifest}
            self.connection.execute(insert(SNAPSHOTS), row)
        return snapshot.digest

    def load(self, digest: str) -> RuleSnapshot:
        """Return a snapshot. Raises RuleError if it is missing or does not match its digest."""
        row = self.connection.execute(select(SNAPSHOTS).where(SNAPSHOTS.c.sidik == digest)).first()
        if row is not None:
            rows = self.connection.execute(select(RULE_FILES).where(RULE_FILES.c.sidik.in_(row.berkas.values()))).all()
            with suppress(KeyError, zlib.error):
                files = {one.sidik: zlib.decompress(one.isi) for one in rows}
                snapshot = RuleSnapshot({name: files[one] for name, one in row.berkas.items()}, row.skema)
                if snapshot.digest == digest:
                    return snapshot
        remedy = "pulihkan dari cadangan, atau pindahkan paket ke aturan yang sekarang"
        raise RuleError.of("salinan aturan paket ini rusak", remedy=remedy, kode="salinan-aturan-rusak")

    def list_digests(self, limit: int) -> list[str]:
        """Return the digests of the latest snapshots, the newest first."""
        return list(self.connection.scalars(select(SNAPSHOTS.c.sidik).order_by(SNAPSHOTS.c.id.desc()).limit(limit)))

    def find_pin(self, name: str) -> str | None:
        """Return the digest that the package with this case name is pinned to; None if there is no such package."""
        if UNPRINTABLE.search(name):  # never stored, and the database may not even take it
            return None
        joined = FILES.join(CASES).outerjoin(PINS, PINS.c.kasus == FILES.c.kasus)
        row = self.connection.execute(select(PINS.c.aturan).select_from(joined).where(CASES.c.nama == name)).first()
        return None if row is None else row.aturan or ""

    def pin(self, case: int, snapshot: RuleSnapshot) -> None:
        """Pin a package to other rules."""
        self.connection.execute(delete(PINS).where(PINS.c.kasus == case))
        self.connection.execute(insert(PINS), {"kasus": case, "aturan": self.save(snapshot)})

    def has_unpinned(self) -> bool:
        """Return whether any package comes from a release that kept no rules."""
        return self.connection.scalar(_UNPINNED.limit(1)) is not None

    def pin_unpinned(self, snapshot: RuleSnapshot) -> None:
        """Pin all such packages."""
        rows = _UNPINNED.add_columns(literal(self.save(snapshot)))
        self.connection.execute(insert(PINS).from_select(["kasus", "aturan"], rows))
