"""Scans, bids and photographs of a package. Each is as confidential as the document that it belongs to."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from hashlib import sha256
from typing import Any, Final

from attrs import frozen

from pbj_rules.app.packages.refusals import NotAllowedError
from pbj_rules.app.permissions.access import require_reason
from pbj_rules.app.permissions.redaction import PUBLIC_SUMMARY
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.records.archive import stream_archive
from pbj_rules.app.records.file_types import clean_name, validate_file
from pbj_rules.app.records.package_files import Slot, load_files
from pbj_rules.errors import InputError
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.store.attachments import Attachment, find_named

MAX_PACKAGE_MB: Final = 2000


@frozen
class Attachments:
    """`Desk.attachments`. What is secret for the caller is neither listed nor found."""

    session: Session

    def list(self, number: int | str) -> tuple[Attachment, ...]:
        """Return the attachments of all rounds, the oldest first."""
        return load_files(self.session, number).attachments

    def list_slots(self, number: int | str) -> tuple[Slot, ...]:
        """Return the documents and issued papers that take files."""
        return load_files(self.session, number).slots

    def list_missing(self, number: int | str) -> dict[Slot, str]:
        """Return the expected slots without a file, each with a remark if only an earlier round has one."""
        return load_files(self.session, number).missing

    def find(self, number: int | str, name: str) -> Attachment | None:
        """Return the newest attachment of a name, whatever its capitals. The suffix may be left out."""
        return find_named(self.list(number), clean_name(name))

    def read(self, number: int | str, attachment: int) -> tuple[Attachment, bytes]:
        """Return an attachment and its content. Raises InputError."""
        found, content = self.load(number, attachment)
        return found, bytes(content)

    def load(self, number: int | str, attachment: int) -> tuple[Attachment, memoryview]:
        """Return `read` without a copy, for a server."""
        found = self._get(number, attachment)
        with self.session.open_access() as access:
            content = access.kept.attachments.load(int(number), found)
        if content is None:
            raise _describe_unknown()
        return found, content

    def add(
        self,
        number: int | str,
        who: str,
        name: str,
        content: bytes,
        *,
        to: str = "",
        secret: bool = False,
        seen: int | None = None,
    ) -> Attachment:
        """Attach a file; sending the same one again changes nothing. Raises InputError.

        ``to`` is a document's id, an issued paper's name or verification code, or empty for a free file.
        ``secret`` hides it from everyone who may not read both the bids and the HPS.
        """
        name, media_type = validate_file(name, content)
        slot, digest = self._find_slot(number, to), sha256(content).hexdigest()
        with self.session.edit(number, who, seen) as (access, package):
            access.require("mengisi", package.stored.file)
            if secret and access.find_redaction(package.stored).secrets:
                raise NotAllowedError.of("lampiran rahasia hanya diunggah oleh yang boleh membacanya")
            records, now = access.kept.attachments, self.session.now()
            stored, current = records.all(int(number)), records.count_rounds(int(number))
            for one in stored:
                if slot.holds(one) and (one.nama, one.sha256, one.rahasia, one.putaran) == (
                    name,
                    digest,
                    secret,
                    current,
                ):
                    return one
            _check_room(stored, len(content))
            added = Attachment(
                id=package.revision + 1,
                putaran=current,
                nama=name,
                judul=slot.judul,
                dokumen=slot.dokumen,
                kode=slot.kode,
                rahasia=secret,
                jenis=media_type,
                ukuran=len(content),
                sha256=digest,
                oleh=access.who,
                kapan=now.isoformat(),
            )
            records.add(int(number), added, content)
            self.session.record_act(access, package, "lampiran-diunggah", _describe_act(added, "diunggah"))
            return added

    def remove(self, number: int | str, who: str, attachment: int, reason: str, seen: int | None = None) -> None:
        """Delete a file. The history keeps its name, its checksum and the reason. Raises InputError."""
        found = self._get(number, attachment)
        with self.session.edit(number, who, seen) as (access, package):
            access.require("mengisi", package.stored.file)
            access.kept.attachments.remove(int(number), attachment)
            details, duty = (
                _describe_act(found, "dihapus"),
                "" if found.oleh == access.who else "menghapus lampiran orang lain",
            )
            self.session.record_act(
                access, package, "lampiran-dihapus", details, duty=duty, reason=require_reason(reason)
            )

    def export(self, number: int | str) -> bytes:
        """Return the auditor's ZIP, with all that the caller may read of every round."""
        return b"".join(self.stream(number))

    def stream(self, number: int | str) -> Iterator[bytes]:
        """Return `export` in chunks, for a package too large for memory."""
        return stream_archive(load_files(self.session, number))

    def _get(self, number: int | str, attachment: int) -> Attachment:
        found = next((one for one in self.list(number) if one.id == attachment), None)
        if found is None:
            raise _describe_unknown()
        return found

    def _find_slot(self, number: int | str, to: str) -> Slot:
        if not to:
            return Slot("", "Foto atau berkas lain")
        files = load_files(self.session, number)
        package, slots = files.package, files.slots
        package.require_paper(to)
        wanted = {one.letter.key: one.code for one in package.left}.get(PaperKey.from_name(to), to)
        found = next((slot for slot in slots if wanted == (slot.kode or slot.dokumen)), None)
        if found is None:
            message = f"`{to:.80}` bukan dokumen atau naskah terbit paket ini"
            expected = ", ".join(slot.kode or slot.dokumen for slot in slots if slot.wajib)
            raise InputError.of(message, path="untuk", expected=expected, kode="pilihan-tidak-dikenal")
        return found


def _check_room(stored: Sequence[Attachment], size: int) -> None:
    if sum(one.ukuran for one in stored) + size > MAX_PACKAGE_MB * 2**20:
        message, remedy = f"lampiran paket ini akan melebihi {MAX_PACKAGE_MB} MB", "hapus atau perkecil lampiran lain"
        raise InputError.of(message, remedy=remedy, kode="berkas-terlalu-besar")


def _describe_act(attachment: Attachment, verb: str) -> dict[str, Any]:
    summary = f"Lampiran “{attachment.nama}” {verb}: {attachment.judul}"
    return {"ringkasan": summary, PUBLIC_SUMMARY: f"Lampiran {verb}", "lampiran": attachment.to_dict()}


def _describe_unknown() -> InputError:
    return InputError.of("lampiran itu tidak ada dalam paket ini", remedy="lihat daftar lampirannya", kode="tidak-ada")
