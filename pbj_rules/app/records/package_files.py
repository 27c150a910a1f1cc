"""The attachments of one package, and the documents that they belong to."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cached_property

from attrs import frozen

from pbj_rules.app.packages.issued import IssuedCopy
from pbj_rules.app.packages.package import Package
from pbj_rules.app.permissions.redaction import Redaction
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.rounds import list_issued
from pbj_rules.store.attachments import Attachment


@frozen
class Slot:
    """What a file can belong to: a document, or with ``kode`` an issued paper. ``wajib``: a file is expected by now."""

    dokumen: str
    judul: str
    kode: str = ""
    wajib: bool = False

    def holds(self, attachment: Attachment) -> bool:
        return (attachment.dokumen, attachment.kode) == (self.dokumen, self.kode)


@frozen
class PackageFiles:
    """The attachments and slots of one loaded package, which is evaluated at most once."""

    session: Session
    package: Package

    @cached_property
    def attachments(self) -> tuple[Attachment, ...]:
        with self.package.home.store.reading() as kept:
            found = kept.attachments.all(self.package.id)
        if not self.package.withheld:
            return found
        unmarked = (one for one in found if not one.rahasia)
        return tuple(one for one in unmarked if not one.dokumen or any(slot.holds(one) for slot in self.slots))

    @cached_property
    def copies(self) -> tuple[IssuedCopy, ...]:
        return list_issued(self.session, self.package.id)

    @cached_property
    def rounds(self) -> int:
        with self.package.home.store.reading() as kept:
            return kept.attachments.count_rounds(self.package.id)

    @cached_property
    def slots(self) -> tuple[Slot, ...]:
        package = self.package
        with self.session.open_access() as access:
            redaction = access.find_redaction(package.stored)
        slots = [] if package.faults else [*_list_documents(package, redaction)]
        for copy in self.copies:
            paper = copy.paper
            title = paper.title if package.faults else package.names.paper(paper.id, paper.title)
            title = f"{title} bertanda tangan ({paper.nomor or paper.kode})"
            slots.append(Slot(paper.id, title, paper.kode, copy.superseded_by is None))
        return tuple(slots)

    @property
    def missing(self) -> dict[Slot, str]:
        missing = {}
        for slot in self.slots:
            latest = max((one.putaran for one in self.attachments if slot.holds(one)), default=0)
            if slot.wajib and latest < (1 if slot.kode else self.rounds):
                missing[slot] = f"hanya ada dari putaran {latest}; periksa apakah masih berlaku" if latest else ""
        return missing


def load_files(session: Session, number: int | str) -> PackageFiles:
    """Load a package as the caller sees it, with its files."""
    return PackageFiles(session, session.package(number))


def _list_documents(package: Package, redaction: Redaction) -> Sequence[Slot]:
    """A paper with a template may be written elsewhere; nobody can tell whether that text quotes a secret."""
    originals = [entry for entry in package.result.dokumen if entry.salinan_dari is None]
    due = [entry.id for entry in originals if not entry.templat or package.is_unrequested(entry.id)]
    unknowable = set(package.office.templates.files) - {*redaction.open_papers, *due} if redaction.secrets else set()
    return [
        Slot(kind, package.names.paper(kind), wajib=kind in due)
        for kind in dict.fromkeys((*due, *package.regulation.dokumen))
        if not redaction.names_paper(kind) and kind not in unknowable
    ]
