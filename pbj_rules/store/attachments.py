"""Files attached to packages. They are rows of the store, so every backup holds them."""

from __future__ import annotations

from collections.abc import Sequence
from mmap import mmap
from typing import Any, Final

from attrs import asdict, frozen
from sqlalchemy import (
    Boolean,
    Column,
    Connection,
    ForeignKey,
    Integer,
    LargeBinary,
    Table,
    Text,
    delete,
    insert,
    select,
)

from pbj_rules.store.copying import read_blob, stream_blob
from pbj_rules.store.rounds import RoundBook
from pbj_rules.store.tables import CASES, TABLES

__all__ = ["ATTACHMENTS", "Attachment", "AttachmentRecords", "find_named"]

ATTACHMENTS: Final = Table(
    "lampiran",
    TABLES,
    Column("kasus", ForeignKey(CASES.c.id), primary_key=True),
    Column("id", Integer, primary_key=True, autoincrement=False),
    Column("nama", Text, nullable=False),
    Column("judul", Text, nullable=False),
    Column("dokumen", Text, nullable=False),
    Column("kode", Text, nullable=False),
    Column("rahasia", Boolean, nullable=False),
    Column("jenis", Text, nullable=False),
    Column("ukuran", Integer, nullable=False),
    Column("sha256", Text, nullable=False),
    Column("oleh", Text, nullable=False),
    Column("kapan", Text, nullable=False),
    Column("isi", LargeBinary, nullable=False),  # last, so that SQLite lists rows without reading it
)


@frozen(kw_only=True)
class Attachment:
    """An attached file, without its content.

    Attributes:
        id: The revision of its package that added it.
        putaran: The round in which it was added.
        judul: What it belongs to, in words.
        dokumen: The id of that document; empty if it stands free.
        kode: The verification code of the issued paper that it is a scan of, or empty.
        rahasia: Whether the uploader marked it confidential.
        jenis: Its media type.
    """

    id: int
    putaran: int
    nama: str
    judul: str
    dokumen: str
    kode: str
    rahasia: bool
    jenis: str
    ukuran: int
    sha256: str
    oleh: str
    kapan: str

    def to_dict(self) -> dict[str, Any]:
        """Return it as JSON values."""
        return asdict(self)


@frozen
class AttachmentRecords:
    """The attachments within one transaction."""

    connection: Connection

    def all(self, case: int) -> tuple[Attachment, ...]:
        """Return those of a package, the oldest first."""
        query = select(*(one for one in ATTACHMENTS.c if one.name not in ("kasus", "isi"))).where(
            ATTACHMENTS.c.kasus == case
        )
        ends = [one.revisi for one in RoundBook(self.connection, case).list()]  # not stored: a round can be withdrawn
        rows = self.connection.execute(query.order_by(ATTACHMENTS.c.id)).mappings()
        return tuple(Attachment(putaran=1 + sum(end < row["id"] for end in ends), **row) for row in rows)

    def count_rounds(self, case: int) -> int:
        return len(RoundBook(self.connection, case).list()) + 1

    def read(self, case: int, attachment: int) -> bytes | None:
        """Return the content, or None if it was removed."""
        of = ATTACHMENTS.c
        return read_blob(self.connection, of.isi, of.kasus == case, of.id == attachment)

    def load(self, case: int, attachment: Attachment) -> memoryview | None:
        """Return `read` in memory that goes back to the system afterwards; the heap would keep it for each thread."""
        of, buffer = ATTACHMENTS.c, mmap(-1, attachment.ukuran + 1)
        for piece in stream_blob(self.connection, of.isi, of.kasus == case, of.id == attachment.id):
            buffer.write(piece)
        return memoryview(buffer)[: buffer.tell()] if buffer.tell() else None

    def read_picture(self, case_name: str, name: str) -> bytes | None:
        """Return a free, open attachment. Others may be secret to someone who can read the paper."""
        query = select(ATTACHMENTS.c.kasus).join(CASES).where(CASES.c.nama == case_name).limit(1)
        if (case := self.connection.scalar(query)) is None:
            return None
        found = find_named([one for one in self.all(case) if not one.rahasia and not one.dokumen], name)
        return None if found is None else self.read(case, found.id)

    def add(self, case: int, attachment: Attachment, content: bytes) -> None:
        row = {name: value for name, value in attachment.to_dict().items() if name in ATTACHMENTS.c}
        self.connection.execute(insert(ATTACHMENTS), {"kasus": case, "isi": content, **row})

    def remove(self, case: int, attachment: int) -> None:
        self.connection.execute(delete(ATTACHMENTS).where(ATTACHMENTS.c.kasus == case, ATTACHMENTS.c.id == attachment))


def find_named(files: Sequence[Attachment], name: str) -> Attachment | None:
    """Return the last file of a name, whatever its capitals. The suffix may be left out."""
    stems = {one.nama.casefold().rpartition(".")[0]: one for one in files}
    return (stems | {one.nama.casefold(): one for one in files}).get(name.casefold())
