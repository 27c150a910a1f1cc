"""Official numbers, and the papers that left with them.

Each series runs without gaps, and nothing is given or issued twice.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import datetime
from typing import TYPE_CHECKING, Any, Final

from attrs import evolve, field, frozen
from sqlalchemy import (
    ColumnElement,
    Connection,
    Row,
    RowMapping,
    Select,
    Table,
    and_,
    bindparam,
    func,
    insert,
    select,
    update,
)

from pbj_rules.documents.papers.letters import IssuedPaper, Letter, Package
from pbj_rules.documents.papers.numbering import running_number
from pbj_rules.documents.papers.printed_values import PrintedValues
from pbj_rules.errors import InputError, Problem
from pbj_rules.store.callers import get_caller
from pbj_rules.store.counting.case_numbers import CaseNumbers
from pbj_rules.store.counting.counters import SharedCounter, find_counter
from pbj_rules.store.events import LIBRARY, Event, EventLog, commit_events
from pbj_rules.store.faults import not_a_store
from pbj_rules.store.locks import Lock, lock_briefly
from pbj_rules.store.number_doubts import describe_doubts
from pbj_rules.store.payments.table import save_invoice, save_payment
from pbj_rules.store.series import MISSING_ORIGINAL, describe_printed
from pbj_rules.store.tables import CASES, FILES, ISSUED, ISSUED_VALUES, NUMBERS, PRINTED
from pbj_rules.store.units import Roster, ensure_unit, find_unit, lock_series, sync_profile

if TYPE_CHECKING:
    from pbj_rules.documents.papers.profile import Profile
    from pbj_rules.engine.case.model import Case

__all__ = ["HIDDEN_CASE", "NAME_TAKEN", "GivenNumber", "Numbering", "parse_running"]

# Beyond this, what somebody typed where a running number stands is none, and nobody counts up to it.
LARGEST: Final = 1_000_000
# What a caller is told of a case that they may not see.
HIDDEN_CASE: Final = "(dirahasiakan)"
NAME_TAKEN: Final = Problem(
    "nama kasus ini sudah dipakai", path="kasus", remedy="beri nama lain", kode="nama-kasus-sudah-dipakai"
)
_ISSUED: Final = select(*(one for one in ISSUED.c if one is not ISSUED.c.isi), CASES).join(CASES).order_by(ISSUED.c.id)
_ISSUED_IN_CASE: Final = _ISSUED.where(CASES.c.id == bindparam("case"))
_IN_FORCE: Final = _ISSUED.add_columns(ISSUED_VALUES.c.nilai).outerjoin(ISSUED_VALUES).where(ISSUED.c.putaran == 0)
_ISSUED_IN_ROUND: Final = _IN_FORCE.where(CASES.c.id == bindparam("case"))
_ISSUED_IN_ENDED_ROUNDS: Final = _ISSUED_IN_CASE.where(ISSUED.c.putaran > 0)
_WITHOUT_VALUES: Final = _ISSUED_IN_ROUND.where(ISSUED_VALUES.c.nilai.is_(None)).with_only_columns(ISSUED.c.id).limit(1)


@frozen
class GivenNumber:
    """A number and the paper that has it; ``year`` is that of its series."""

    letter: Letter
    year: int
    number: int


@frozen
class Numbering:
    """The numbers and papers of one transaction, a `SeriesSource`; nobody else writes to its series until it is over.

    A paper is known by case name, paper id, how-manieth of its kind and what it corrects: to render it again gives
    the number it has. So a name belongs to one package or applicant: with another it is refused. Renaming a case
    makes its papers new ones.

    ``who``, ``when``: for the event of each issued paper. ``committed``: receives the events that `keep` commits.
    """

    connection: Connection
    who: str = field(default=LIBRARY, kw_only=True)
    when: datetime | None = field(default=None, kw_only=True)
    _committed: list[Event] = field(factory=list, kw_only=True, eq=False, repr=False)
    _case_numbers: CaseNumbers = field(factory=CaseNumbers, init=False, eq=False, repr=False)

    def keep(self) -> None:
        """Ends the transaction: what was given is given for good, whatever happens to the process."""
        if not self.connection.closed:
            self._committed.extend(commit_events(self.connection))
            self.connection.close()

    @contextmanager
    def issue(self) -> Iterator[Callable[[Letter], str | None]]:
        """See `NumberSource`."""
        with self.connection.begin_nested():
            yield self._number_of

    def given_before(self, letter: Letter) -> str | None:
        """See `NumberSource`."""
        of_kind = _match_kind(find_unit(self.connection, letter.office), letter.paper, letter.day.year)
        had = self.given(of_kind, CASES.c.nama == letter.case, _is_of(NUMBERS, letter))
        return str(min(had, key=lambda one: one.letter.office != letter.office).number) if had else None

    def holder(self, office: str, paper: str, year: int, number: str) -> Letter | None:
        """See `NumberSource`."""
        urut = parse_running(number)
        if not urut:
            return None
        roster = Roster.load(self.connection)
        counter = find_counter(roster, self._case_numbers.profile, office, paper, year)
        holders = self.given(counter.match_numbers(), NUMBERS.c.urut == urut)
        # Its own kind first: a paper keeps a number that an earlier release let it share.
        for given in holders:
            if (roster.add(given.letter.office), given.letter.paper, given.year) == (roster.add(office), paper, year):
                return self._redact(given.letter)
        for given in holders:
            if not self._may_be_annexed(given.letter, paper) and self._bears_running_number(given.letter):
                return self._redact(given.letter)
        return None

    def _may_be_annexed(self, holder: Letter, paper: str) -> bool:
        """Within a case, an annex may be given the number of its contract."""
        case = self._case_numbers.case
        return case is not None and holder.case == case.kasus and holder.paper != paper

    def _bears_running_number(self, holder: Letter) -> bool:
        """Return False for a paper that an earlier pattern numbered in another series."""
        profile = self._case_numbers.profile
        issued = self.issued(CASES.c.nama == holder.case, _is_of(ISSUED, holder))
        if profile is None or not issued:
            return True
        return running_number(profile, holder.paper, issued[0].number, holder.day, holder.office) is not None

    def note(self, letter: Letter, year: int, number: str) -> None:
        """See `NotingSource`. The series goes on after it; a number that is put right later is free again."""
        if urut := parse_running(number):
            self._lock_counter(letter, year)
            holder = self.holder(letter.office, letter.paper, year, number)  # the caller asked before the lock
            if holder is not None and not holder.is_of_same_paper(letter):
                message, remedy = f"nomor urut {urut} baru saja diberikan kepada naskah lain", "tulis nomor lain"
                raise InputError.of(message, path=f"{letter.entry}.nomor", remedy=remedy, kode="nomor-sudah-dipakai")
            self.write(letter, year, urut)

    def _lock_counter(self, letter: Letter, year: int) -> tuple[Roster, SharedCounter]:
        lock_series(self.connection, letter.office, letter.paper)
        roster = Roster.load(self.connection)
        return roster, self._case_numbers.lock_counter(self.connection, roster, letter, year)

    def issued_of(self, case: str, package: Package) -> tuple[IssuedPaper, ...]:
        """See `KeepingSource`."""
        self._known(case, package)
        return self._load_issued(_IN_FORCE.where(CASES.c.nama == case))

    def content_of(self, paper: IssuedPaper) -> bytes:
        """See `KeepingSource`."""
        same = (CASES.c.nama == paper.letter.case, _is_of(ISSUED, paper.letter))
        content: bytes = self.connection.scalars(select(ISSUED.c.isi).join(CASES).where(*same)).one()
        return content

    def use_profile(self, profile: Profile, case: Case | None = None) -> None:
        """See `SeriesSource`."""
        sync_profile(self.connection, profile)
        self.use_patterns(profile, case)

    def use_patterns(self, profile: Profile, case: Case | None = None) -> None:
        """Learn which papers share a series, and write nothing."""
        self._case_numbers.begin(profile, case)

    def lacks_original(self, letter: Letter, *, typed: bool) -> bool:
        """See `SeriesSource`."""
        own = select(NUMBERS.c.asal).join(CASES).where(CASES.c.nama == letter.case, _is_of(NUMBERS, letter))
        origin = self.connection.scalar(own.where(MISSING_ORIGINAL))
        return origin is not None and (origin == "register" or not typed)

    def find_repeat(self, letter: Letter, number: str, *, typed: bool = True) -> tuple[Letter, bool] | None:
        """See `SeriesSource`."""
        printed = describe_printed(letter.office, letter.paper, letter.day, number)
        roster, counter = self._lock_counter(letter, printed["tahun"])
        if printed["kunci"]:  # another series may be printing it right now
            lock_briefly(self.connection, Lock.PRINTED, printed["kunci"])
        same = select(PRINTED.c.terbit).filter_by(kunci=printed["kunci"], tahun=printed["tahun"])
        other = ~and_(CASES.c.nama == letter.case, _is_of(ISSUED, letter))
        if not (papers := self.issued(ISSUED.c.id.in_(same), other)):
            return None
        own_kind = same.filter_by(unit=find_unit(self.connection, letter.office), naskah=letter.paper)
        if of_kind := self.issued(ISSUED.c.id.in_(own_kind), other):
            return self._redact(of_kind[0].letter), True
        # Within a case, an annex may be given the number of its contract.
        holders = [paper.letter for paper in papers if paper.letter.case != letter.case or not typed]
        for holder in holders:
            # A number that was handed out repeats only by an earlier release, and its paper has left the office.
            if typed and counter.concerns(roster.add(holder.office), holder.paper):
                return self._redact(holder), True
        return (self._redact(holders[0]), False) if holders else None

    def _redact(self, letter: Letter) -> Letter:
        is_shown = get_caller(self.connection).sees(letter.case)
        return letter if is_shown else evolve(letter, case=HIDDEN_CASE, package=Package())

    def question_number(self, letter: Letter, profile: Profile, *, typed: bool) -> str:
        """See `SeriesSource`."""
        given = self.given(CASES.c.nama == letter.case, _is_of(NUMBERS, letter))
        if not given:
            return ""
        roster = Roster.load(self.connection)
        roster.apply_profile(profile)
        first = given[0]
        return describe_doubts(self.connection, profile, letter, first.year, first.number, typed=typed, roster=roster)

    def keep_paper(self, paper: IssuedPaper, content: bytes, *, may_repeat: bool = False) -> None:
        """See `SeriesSource`."""
        letter = paper.letter
        lock_series(self.connection, letter.office, letter.paper)
        case = self.row_of(letter.case, letter.package)
        values = {"kasus": case, "kantor": letter.office, "naskah": letter.paper, "isi": content}
        values |= {"pembuatan": letter.production, "koreksi": letter.corrects, "tanggal": letter.day}
        values |= {"nomor": paper.number, "kode": paper.code, "alasan": dict(paper.reasons)}
        row = self.connection.scalars(insert(ISSUED).values(values).returning(ISSUED.c.id)).one()
        if paper.values is not None:
            self.connection.execute(insert(ISSUED_VALUES), {"terbit": row, "nilai": paper.values.to_json()})
        if paper.payment is not None:
            save_payment(self.connection, row, paper.payment)
            save_invoice(self.connection, row, paper.payment, letter.day)
        printed = describe_printed(letter.office, letter.paper, letter.day, paper.number)
        if printed["kunci"]:
            printed["unit"] = ensure_unit(self.connection, letter.office)
            if may_repeat:
                same = (PRINTED.c[name] == printed[name] for name in ("kunci", "tahun", "unit", "naskah"))
                printed["ganda"] = self.connection.scalar(select(func.count()).where(*same))
            self.connection.execute(insert(PRINTED), printed | {"terbit": row})
        self._log_issue(paper, case)

    def _log_issue(self, paper: IssuedPaper, case: int) -> None:
        letter = paper.letter
        package = self.connection.scalar(select(FILES.c.kasus).where(FILES.c.kasus == case))  # None for a case file
        details = {"nama_kasus": letter.case, "naskah": f"{letter.paper}.{letter.production}", "nomor": paper.number}
        details |= {"koreksi": letter.corrects} if letter.corrects else {}
        when = self.when or datetime.now().astimezone()
        EventLog(self.connection).add("naskah-terbit", self.who, when, package, details)

    def lacks_values(self, case: int) -> bool:
        """Return whether an earlier release issued a paper of a case's current round."""
        return self.connection.scalar(_WITHOUT_VALUES, {"case": case}) is not None

    def save_values(self, paper: IssuedPaper, values: PrintedValues) -> None:
        """Store the recovered values of a paper that has none."""
        same = (CASES.c.nama == paper.letter.case, _is_of(ISSUED, paper.letter))
        row = self.connection.scalars(select(ISSUED.c.id).join(CASES).where(*same)).one()
        self.connection.execute(insert(ISSUED_VALUES), {"terbit": row, "nilai": values.to_json()})

    def issued_in(self, case: int, *, all_rounds: bool = False) -> tuple[IssuedPaper, ...]:
        """The papers that left from a stored case; by default without those of ended rounds."""
        return self._load_issued(_ISSUED_IN_CASE if all_rounds else _ISSUED_IN_ROUND, case=case)

    def issued_in_ended_rounds(self, case: int) -> tuple[IssuedPaper, ...]:
        """Return the papers that `issued_in` leaves out by default."""
        return self._load_issued(_ISSUED_IN_ENDED_ROUNDS, case=case)

    def issued(self, *conditions: ColumnElement[bool]) -> tuple[IssuedPaper, ...]:
        """The papers that left of which all this holds, in the order in which they did."""
        return self._load_issued(_ISSUED.where(*conditions))

    def _load_issued(self, query: Select[Any], **values: Any) -> tuple[IssuedPaper, ...]:
        return tuple(map(_load_paper, self._rows(query, **values)))

    def given(self, *conditions: ColumnElement[bool]) -> tuple[GivenNumber, ...]:
        """The numbers of which all this holds, by office, paper, year and number."""
        rows = self._rows(select(NUMBERS, CASES).join(CASES).where(*conditions).order_by(*NUMBERS.primary_key))
        return tuple(GivenNumber(_letter(row, NUMBERS), row[NUMBERS.c.tahun], row[NUMBERS.c.urut]) for row in rows)

    def _rows(self, statement: Select[Any], **values: Any) -> Sequence[RowMapping]:
        try:
            return self.connection.execute(statement, values).mappings().all()
        except ValueError as error:  # a day that is none
            raise not_a_store(self.connection.engine.url) from error

    def rows_of(self, cases: Mapping[str, Package]) -> dict[str, int]:
        """The rows of cases by their names; those that are new are written at once."""
        named = CASES.c.nama.in_(cases)
        known = set(self.connection.scalars(select(CASES.c.nama).where(named)))
        for name in known:
            self.row_of(name, cases[name])
        if new := [{"nama": name, **_said(about)} for name, about in cases.items() if name not in known]:
            self.connection.execute(insert(CASES), new)
        return {row.nama: row.id for row in self.connection.execute(select(CASES.c.nama, CASES.c.id).where(named))}

    def row_of(self, case: str, now: Package) -> int:
        """The row of a case, with what is now known of it."""
        known = self._known(case, now)
        about = now if known is None else _joined(known, now)
        written = insert(CASES).values(nama=case) if known is None else update(CASES).where(CASES.c.nama == case)
        row: int = self.connection.scalars(written.values(_said(about)).returning(CASES.c.id)).one()
        return row

    def write(self, letter: Letter, year: int, number: int | None = None) -> int:
        """Writes down the number of a paper: this one, else the one it has, else the next of its series."""
        lock_series(self.connection, letter.office, letter.paper)
        unit, case = ensure_unit(self.connection, letter.office), self.row_of(letter.case, letter.package)
        roster = Roster.load(self.connection)
        counter = self._case_numbers.lock_counter(self.connection, roster, letter, year)
        same = and_(_match_kind(unit, letter.paper, year), NUMBERS.c.kasus == case, _is_of(NUMBERS, letter))
        # An old register may have numbered one paper under two spellings.
        best = (NUMBERS.c.urut != (number or 0), NUMBERS.c.kantor != letter.office, NUMBERS.c.kantor)
        had = self.connection.execute(select(NUMBERS).where(same).order_by(*best)).first()
        if number is None:
            number = self._choose_number(roster, counter, letter, had)
        if had is not None:
            if number != had.urut and had.asal == "register":
                message = f"`{letter.paper}` ini sudah terbit di versi lama dengan nomor urut {had.urut}"
                remedy = "hapus nomor yang diketik, atau terbitkan sebagai koreksi"
                raise InputError.of(message, path=f"{letter.entry}.nomor", remedy=remedy, kode="nomor-sudah-dipakai")
            changed = {"urut": number, "tanggal": letter.day, "ganda": had.ganda if number == had.urut else 0}
            self.connection.execute(update(NUMBERS).where(same, NUMBERS.c.kantor == had.kantor).values(changed))
            return number
        paper = {"kantor": letter.office, "unit": unit, "naskah": letter.paper, "tahun": year, "urut": number}
        made_by = {"kasus": case, "pembuatan": letter.production, "koreksi": letter.corrects, "tanggal": letter.day}
        self.connection.execute(insert(NUMBERS).values(**paper, **made_by))
        return number

    def _choose_number(self, roster: Roster, counter: SharedCounter, letter: Letter, had: Row[Any] | None) -> int:
        """A paper keeps the number that it has, unless that was only typed once and another paper now prints it."""
        numbers = self._case_numbers
        if had is not None and (had.asal or not numbers.is_taken(self.connection, counter, letter, had.urut)):
            return int(had.urut)
        number = numbers.find_free(self.connection, roster, counter, letter)
        numbers.remember(letter, number)
        return number

    def _number_of(self, letter: Letter) -> str:
        return str(self.write(letter, letter.day.year))

    def _known(self, case: str, package: Package) -> Package | None:
        """What is known of a case by its name. Refuses a copied case that kept the name of the other."""
        row = self.connection.execute(select(CASES).where(CASES.c.nama == case)).mappings().one_or_none()
        known = None if row is None else _about(row)
        if known is None or not known.differs_from(package):
            return known
        if not get_caller(self.connection).sees(case):
            raise InputError([NAME_TAKEN])
        raise InputError.of(
            f"nama kasus `{case}` sudah dipakai {known.kind} lain: naskahnya sudah diberi nomor untuk {known.kind}"
            f" {known}, sedangkan kasus ini {package.kind} {package}",
            path="kasus",
            expected=f"satu nama kasus untuk satu {known.kind}",
            remedy=f"beri kasus ini nama lain; bila {known.kind}nya memang sama, tulis seperti yang tercatat itu",
            kode="nama-kasus-sudah-dipakai",
        )


def _match_kind(unit: int | None, paper: str, year: int) -> ColumnElement[bool]:
    """Return the condition for the rows of one unit, kind and year in `NUMBERS`; an unknown unit has none."""
    return and_(NUMBERS.c.unit == unit, NUMBERS.c.naskah == paper, NUMBERS.c.tahun == year)


def _is_of(table: Table, letter: Letter) -> ColumnElement[bool]:
    """Whether a row of a case is that of a paper, whatever its day and letterhead."""
    paper, production, corrects = letter.place
    same_round = table.c.putaran == letter.ended_round
    return and_(same_round, table.c.naskah == paper, table.c.pembuatan == production, table.c.koreksi == corrects)


def _load_paper(row: RowMapping) -> IssuedPaper:
    of, text = ISSUED.c, row.get(ISSUED_VALUES.c.nilai)
    values = PrintedValues.from_json(text) if text else None
    return IssuedPaper(_letter(row, ISSUED), row[of.nomor], row[of.kode], row[of.alasan], values=values)


def _letter(row: RowMapping, table: Table) -> Letter:
    of = table.c
    paper, day, office, case = row[of.naskah], row[of.tanggal], row[of.kantor], row[CASES.c.nama]
    return Letter(
        paper, day, office, case, row[of.pembuatan], _about(row), row[of.koreksi], ended_round=row[of.putaran]
    )


def _joined(known: Package, now: Package) -> Package:
    return Package(now.code or known.code, now.name or known.name, now.kind if str(now) else known.kind)


def _said(about: Package) -> dict[str, Any]:
    return {"perihal": about.kind, "kode": about.code, "sebutan": about.name}


def _about(row: RowMapping) -> Package:
    return Package(row[CASES.c.kode], row[CASES.c.sebutan], row[CASES.c.perihal])


def parse_running(written: str) -> int | None:
    """The running number that somebody wrote, where it is one that a series comes to."""
    digits = written.lstrip("0")
    return int(digits) if digits.isdecimal() and len(digits) < 8 and int(digits) <= LARGEST else None
