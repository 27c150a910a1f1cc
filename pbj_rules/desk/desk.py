"""The packages of an office: begun, answered, filled in, issued; every change is written down with who made it."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from datetime import date, datetime
from os import PathLike
from os.path import abspath
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from attrs import evolve, field, frozen

from pbj_rules.case.model import Case
from pbj_rules.desk.copies import copy_of, draft_of, paper_named
from pbj_rules.desk.decided import Consequences, consequences
from pbj_rules.desk.impact import Impact, preview_impact
from pbj_rules.desk.issued import IssuedCopy, load_copies
from pbj_rules.desk.listing import PAGE_SIZE, PackageList, list_packages, list_unit_names
from pbj_rules.desk.officials import plan_handover
from pbj_rules.desk.package import Package
from pbj_rules.desk.questioning import asked_again
from pbj_rules.desk.summaries import save_summary
from pbj_rules.documents.issuing import describe_missing_original
from pbj_rules.documents.pdf import to_pdf
from pbj_rules.documents.rendering import Paper
from pbj_rules.documents.verification.verifying import Verification
from pbj_rules.errors import InputError, PbjError, Problem
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.places import values_at_places, with_values
from pbj_rules.inputs.shapes import Text, parse_shape
from pbj_rules.office.backup import Inventory, back_up
from pbj_rules.office.model import Office, Offices
from pbj_rules.office.series import SeriesReport, add_unit_name, continue_series, report_series, waive_originals
from pbj_rules.office.verification import Verifier
from pbj_rules.schedule import Schedule
from pbj_rules.schedule.calendar_file import Revision
from pbj_rules.schedule.export import export_schedule
from pbj_rules.store import Change, Kept, StoredCase
from pbj_rules.store.listing import Filter
from pbj_rules.store.register_json import format_register
from pbj_rules.store.summaries import format_method

if TYPE_CHECKING:
    from pbj_rules.desk.legal import LegalReview

__all__ = ["Desk", "StaleError", "UnknownPackageError"]

_PDF_SECONDS: Final = 60

_MOVED = "pindah-aturan"


class UnknownPackageError(PbjError, LookupError):
    """There is no package with this id."""


class StaleError(PbjError):
    """The package has changed since the caller read it. ``changes`` lists the known changes, the latest first."""

    def __init__(self, changes: Iterable[Change] = ()) -> None:
        super().__init__("paket sudah diubah sejak dibaca; baca lagi, lalu ulangi")
        self.changes = tuple(changes)


@frozen
class _OfficeSource:
    """Gives the office after pinning the packages that a release left in its store."""

    get: Callable[[], Office]

    def __call__(self) -> Office:
        office = self.get()
        with suppress(InputError):  # tried again next time; whatever needs the store or the rules reports it
            office.pins.pin_release_packages()
        return office


def _wrap_source(get: Callable[[], Office]) -> Callable[[], Office]:
    return get if isinstance(get, _OfficeSource) else _OfficeSource(get)


@frozen
class Desk:
    """An office's stored packages: the service behind the web page and the HTTP API. Create one with `open`.

    In every method, ``number`` is a package's id (else UnknownPackageError) and ``who`` is the name for the history.
    ``seen`` is the revision that the caller read; if the package has changed since, StaleError is raised.
    """

    office: Callable[[], Office] = field(converter=_wrap_source)
    now: Callable[[], datetime]

    @classmethod
    def open(cls, folder: str | PathLike[str], *, database: str | None = None) -> Desk:
        """Open an office made by ``pbj init``. Edited files are reloaded. Raises InputError.

        Args:
            folder: The office's folder.
            database: The path or URL of a store to use in place of the office's own.
        """
        Office.open(folder, register=database)  # explains a wrong folder, for which Offices only has a KeyError
        home = Path(abspath(folder))
        offices = Offices(home.parent, register=database, recover=True)
        return cls(lambda: offices[home.name], lambda: datetime.now().astimezone())

    def search(
        self,
        text: str = "",
        *,
        limit: int = PAGE_SIZE,
        after: str | None = None,
        perihal: str = "",
        tahun: int | None = None,
        perangkat_daerah: str = "",
        metode: str = "",
        status: str = "",
        peran: str = "",
        tenggat: date | None = None,
    ) -> PackageList:
        """Return a page of packages, the newest first. Raises InputError.

        Each word of ``text`` must begin a word of the name, code or unit. ``after`` is the ``berikut`` of the
        previous page. The other arguments filter on the fields of `Summary`; ``tenggat`` means on or before.
        """
        wanted = Filter(
            text=text,
            perihal=perihal or None,
            tahun=tahun,
            units=list_unit_names(self.office(), [perangkat_daerah]) if perangkat_daerah else None,
            metode=format_method(metode),
            status=status or None,
            roles=[peran] if peran else None,
            due_by=tenggat,
        )
        return list_packages(self.office(), wanted, limit, after)

    def packages(self) -> tuple[Package, ...]:
        """Load every package, the newest first. Prefer `search`, whose cost does not grow with the store."""
        office = self.office()
        with office.store.reading() as kept:
            return tuple(Package(stored, office) for stored in kept.cases.all())

    def package(self, number: int) -> Package:
        """Load a package by id."""
        office = self.office()
        with office.store.reading() as kept:
            return Package(_found(kept, number), office)

    def history(self, number: int) -> tuple[Change, ...]:
        """Return a package's changes, the latest first."""
        with self.office().store.reading() as kept:
            return kept.cases.history(_found(kept, number).id)

    def back_up(self, file: str | PathLike[str]) -> Inventory:
        """Write a verified backup of the whole office to a new file; see `pbj_rules.back_up`."""
        return back_up(self.office(), file)

    def begin(self, file: Case | Mapping[str, Any] | str | PathLike[str], who: str) -> Package:
        """Store a case, mapping or case file. Raises InputError; DuplicatePackageError if its name is taken."""
        office = self.office()
        rules, case = office.pins.validate_current(), office.engine.read(file)
        with office.store.writing() as kept:
            package = Package(kept.cases.begin(case, who, self.now(), kept.snapshots.save(rules)), office)
            package.prepared.validate()
            return save_summary(kept, package)

    def fill(self, number: int, who: str, values: Mapping[str, Any], seen: int | None = None) -> Package:
        """Set values by their path in the case file; None removes one. Raises InputError."""
        return self.fill_by(number, who, lambda _: values, seen)

    def fill_by(
        self, number: int, who: str, values: Callable[[Package], Mapping[str, Any]], seen: int | None = None
    ) -> Package:
        """The same with values that follow from the package, which nobody else changes meanwhile."""

        def filled(package: Package) -> Case:
            return package.office.engine.read(with_values(package.file, values(package)))

        return self._change(number, who, seen, filled)

    def answer(self, number: int, who: str, fact: str, value: Any, seen: int | None = None) -> Package:
        """Answer a question that the package waits for. Raises InputError."""
        return self._change(number, who, seen, lambda now: now.office.engine.answer(now.file, fact, value))

    def reconsider(self, number: int, who: str, fact: str, visit: int, value: Any, seen: int | None = None) -> Package:
        """Change the answer of a visit, counted from 1, and drop those of later visits. Raises InputError."""

        def changed(package: Package) -> Case:
            return package.office.engine.answer(asked_again(package, fact, visit).before, fact, value)

        return self._change(number, who, seen, changed)

    def undo(self, number: int, who: str, seen: int | None = None) -> Package:
        """Undo the latest change by ``who`` that still stands. The undo is recorded as a new change.

        Raises InputError where there is none, or where it was changed again since.
        """
        office = self.office()
        with office.store.writing() as kept:
            stored, history = _found(kept, number, seen), kept.cases.history(number)
            change = _to_undo(history, who)
            places = dict(values_at_places(stored.file))
            _refuse_changed_again(change, places, history)
            places |= {place: old for place, (old, _) in change.values.items()}
            before = with_values({}, {place: value for place, value in places.items() if value is not None})
            case = Package(evolve(stored, file=before), office).typed
            undone = kept.cases.change(stored, case, who, self.now(), undoes=change.revision)
            return save_summary(kept, Package(undone, office))

    def issue(self, number: int, who: str, paper: str, seen: int | None = None) -> Paper:
        """Number and store a final paper. One issued before is returned unchanged. Raises InputError."""
        office = self.office()
        with office.store.writing() as kept:
            stored = _found(kept, number, seen)
            package, left = Package(stored, office), kept.numbers.issued_in(number)
            (made,) = package.prepared.issue(["{}.{}".format(*paper_named(paper))], kept.numbers)
            if made.dibuat_ulang:
                raise InputError([describe_missing_original(made.id)])
            if kept.numbers.issued_in(number) != left:
                kept.cases.change(stored, package.typed, who, self.now(), issued=paper)
            return made

    def preview_rules(self, number: int) -> Impact:
        """Return what the office's current rules would change in a package. Raises RuleError if they are invalid."""
        package = self.package(number)
        package.home.pins.validate_current()
        return preview_impact(package, package.home)

    def move_rules(
        self, number: int, who: str, reason: str, seen: int | None = None, *, to: str | None = None
    ) -> Package:
        """Move a package to the office's current rules and record it. Values that they do not know are removed.

        Raises:
            InputError: The reason is empty, or the rules cannot take the package.
            StaleError: The rules are no longer ``to``, the digest of the preview.
        """
        reason = parse_shape(Text(longest=1_000), node_from_python(reason.strip()), None, path="alasan")
        office = self.office()
        rules = office.pins.validate_current()
        with office.store.writing() as kept:
            stored = _found(kept, number, seen)
            if to not in (None, rules.digest):
                raise StaleError
            if stored.rules != rules.digest:
                impact = preview_impact(Package(stored, office), office)
                if impact.obstacles:
                    raise InputError(impact.obstacles)
                kept.snapshots.pin(number, rules)
                moved, case, details = evolve(stored, rules=rules.digest), impact.after.typed, impact.summarize()
                stored = kept.cases.change(moved, case, who, self.now(), act=_MOVED, reason=reason, details=details)
            return save_summary(kept, Package(stored, office))

    def copy(self, number: int, who: str, name: str) -> Package:
        """Create a package today with the officials and preparation papers of another. Raises InputError."""
        from pbj_rules.desk.beginning import new_package

        return new_package(self, who, nama=name, seperti=str(number))

    def preview_answer(self, number: int, fact: str, visit: int, value: Any) -> Consequences:
        """Return what `reconsider` would change, and store nothing. Raises InputError."""
        package = self.package(number)
        before = asked_again(package, fact, visit).before
        return consequences(package, package.office.engine.answer(before, fact, value))

    def download(self, number: int, paper: str, *, draft: bool = False, pdf: bool = False) -> bytes:
        """Return the Word file as issued, else its draft. Raises InputError.

        ``draft`` gives the draft even of an issued paper, to preview a correction. ``pdf`` needs LibreOffice.
        """
        content = (draft_of if draft else copy_of)(self.package(number), paper)
        if not pdf:
            return content
        return to_pdf([Paper(None, paper, f"{paper}.docx", content, ())], limit=_PDF_SECONDS)[0].content

    def register(self, year: int | None = None) -> dict[str, Any]:
        """Return the office's numbers and issued papers as JSON values (``pbj-register/1``), of one year or all."""
        with self.office().store.reading() as kept:
            numbers = (one for one in kept.numbers.given() if year in (None, one.year))
            issued = (one for one in kept.numbers.issued() if year in (None, one.letter.day.year))
            return format_register(numbers, issued)

    def schedule(self, number: int) -> Schedule:
        """Return the dates of a package's rows and its legal deadlines."""
        package = self.package(number)
        return package.office.schedule(package.case)

    def export_schedule(self, number: int, suffix: str) -> bytes:
        """Return the schedule as an ``ics``, ``xlsx`` or ``svg`` file. Calendar events carry the revision."""
        package, history = self.package(number), self.history(number)
        _, first_name = history[-1].values["kasus"]  # so that events keep their ids when the case is renamed
        revision = Revision(first_name, package.revision, history[0].when)
        return export_schedule(package.office.schedule(package.case), suffix, package.office.calendar, revision)

    def review(self, number: int) -> LegalReview:
        """Return a package's legal review."""
        from pbj_rules.desk.legal import review_of

        return review_of(self, number)

    def sign(self, number: int, who: str, seal: str, *, agreed: bool, note: str = "") -> LegalReview:
        """Approve a package, or return it with a note. Raises StaleError unless ``seal`` is the review's own."""
        from pbj_rules.desk.legal import sign

        sign(self, number, who, agreed=agreed, note=note.strip(), seen=seal)
        return self.review(number)

    def list_issued(self, number: int) -> tuple[IssuedCopy, ...]:
        """Return every issued paper with its file, superseded ones too, even if the package is broken."""
        package = self.package(number)
        return load_copies(self.office().store, package.left, package.left)

    def verify(self, file: str | PathLike[str] | bytes, name: str = "naskah") -> Verification:
        """Compare a Word file, called ``name`` if it is bytes, with what was issued. Raises InputError."""
        return self._create_verifier().verify_file(file, name=name)

    def verify_code(self, code: str) -> tuple[Verification, ...]:
        """Return each paper issued with a verification code, or one verdict that there is none. Raises InputError."""
        return self._create_verifier().verify_code(code)

    def _create_verifier(self) -> Verifier:
        return Verifier(self.office().store)

    def replace_official(
        self, number: int, who: str, role: str, person: Mapping[str, Any], since: date, member: int | None = None
    ) -> Package:
        """Hand a post to ``person`` from a date on; earlier papers keep the predecessor. Raises InputError.

        ``member`` is the position, from 1, of the Pokja member who leaves.
        """
        return self.fill_by(number, who, lambda now: plan_handover(now, role, person, since, member))

    def series(self) -> SeriesReport:
        """Return the units, their number series, duplicate numbers, and old numbers without a stored paper."""
        return report_series(self.office())

    def continue_series(
        self, next_number: int, who: str, *, year: int | None = None, unit: str | None = None, paper: str | None = None
    ) -> None:
        """Set the next running number: by default for this year, every unit and every paper. No series goes back."""
        continue_series(self.office(), next_number, who, self.now(), year, unit, paper)

    def rename_unit(self, name: str, new_name: str) -> None:
        """Rename a unit or the office, also in the profile. Its series continue and the old name stays an alias."""
        add_unit_name(self.office(), name, new_name, rename=True)

    def alias_unit(self, name: str, alias: str) -> None:
        """Give a unit another name, and merge the series of that name into its own."""
        add_unit_name(self.office(), name, alias, rename=False)

    def waive_originals(self, case_name: str, who: str) -> None:
        """Declare a case's papers from an old register lost, so that new text may be issued under their numbers."""
        waive_originals(self.office(), case_name, who, self.now())

    def _change(self, number: int, who: str, seen: int | None, change: Callable[[Package], Case]) -> Package:
        """Changes the package as it stands when this writer has the turn."""
        office = self.office()
        with office.store.writing() as kept:
            stored = _found(kept, number, seen)
            before = Package(stored, office)
            case = change(before)
            after = Package(kept.cases.change(stored, case, who, self.now()), office, case)
            try:
                after.prepared.validate()
            except Exception:
                if not before.faults:  # which rolls the change back; a broken package is repaired step by step
                    raise
            # Typing in a paper must stay fast and cannot move the turn; the next list updates the due date.
            is_typing = {**stored.file, "isian": None} == {**after.stored.file, "isian": None}
            return after if is_typing else save_summary(kept, after)


def _found(kept: Kept, number: int, seen: int | None = None) -> StoredCase:
    stored = kept.cases.case(number)
    if stored is None:
        raise UnknownPackageError(f"tidak ada paket dengan id {number}")
    if seen is not None and seen != stored.revision:
        raise StaleError(change for change in kept.cases.history(number) if change.revision > seen)
    return stored


def _to_undo(history: Sequence[Change], who: str) -> Change:
    """How a package began, a paper that left, and all before a move to other rules are not taken back."""
    undone = {change.undoes for change in history}
    for change in history[:-1]:
        if change.act == _MOVED:
            break
        if change.who == who and change.values and change.undoes is None and change.revision not in undone:
            return change
    raise InputError.of("belum ada yang dapat diurungkan", kode="tidak-ada-yang-diurungkan")


def _refuse_changed_again(change: Change, now: Mapping[str, Any], history: Sequence[Change]) -> None:
    """Raises InputError for the places of a change that say something else by now, with who changed them."""
    again = [place for place, (_, new) in change.values.items() if new != {} and now.get(place) != new]
    if again:
        by = {place: next(one.who for one in history if place in one.values) for place in again}
        raise InputError(
            Problem(f"{by[place]} sudah mengubahnya lagi, jadi tidak diurungkan", path=place, kode="sudah-berubah")
            for place in again
        )
