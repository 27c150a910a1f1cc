"""Questions a running number that moves its series far, rests on a guessed rename of its unit, or follows a restore."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import TYPE_CHECKING, Any, Final

from sqlalchemy import Column, ColumnElement, Connection, Integer, Row, Table, Text, exists, func, insert, select

from pbj_rules.documents.papers.letters import Letter
from pbj_rules.store.counting.counters import SharedCounter, find_counter, read_starts
from pbj_rules.store.positions import SAME_PAPER, find_corrected, find_position, is_far
from pbj_rules.store.tables import CASES, ISSUED, NUMBERS, STARTS, TABLES
from pbj_rules.store.units import Roster
from pbj_rules.values.formatting import tanggal_panjang
from pbj_rules.values.names import fold_name

if TYPE_CHECKING:
    from pbj_rules.documents.papers.profile import Profile

__all__ = ["describe_doubts", "find_last_restore", "record_restore"]

# `sidik`: the backup's checksum. `terbit`, `awal`: the last issued paper and the last starting point that it held.
_RESTORES: Final = Table(
    "pemulihan",
    TABLES,
    Column("id", Integer, primary_key=True),
    Column("kapan", Text, nullable=False),
    Column("sidik", Text, nullable=False),
    Column("terbit", Integer, nullable=False),
    Column("awal", Integer, nullable=False),
)
_LAST_RESTORE: Final = select(_RESTORES).order_by(_RESTORES.c.id.desc()).limit(1)


def record_restore(connection: Connection, checksum: str, when: datetime) -> None:
    """Put every series in doubt until it is continued or gives a number."""
    issued, start = (connection.scalar(select(func.max(table.c.id))) or 0 for table in (ISSUED, STARTS))
    connection.execute(insert(_RESTORES).values(kapan=when.isoformat(), sidik=checksum, terbit=issued, awal=start))


def find_last_restore(connection: Connection) -> str | None:
    """Return the checksum of the backup that a store was last restored from."""
    last = connection.execute(_LAST_RESTORE).first()
    return None if last is None else str(last.sidik)


def describe_doubts(
    connection: Connection,
    profile: Profile,
    letter: Letter,
    year: int,
    number: int,
    *,
    typed: bool,
    roster: Roster,
) -> str:
    """Return what is doubtful about the running number of a paper that is not stored yet; empty if nothing is.

    ``roster``: the units with the profile applied.
    """
    unit = roster.add(letter.office)
    own = NUMBERS.c.kasus.in_(select(CASES.c.id).where(CASES.c.nama == letter.case))
    being_issued = own & (NUMBERS.c.asal == "") & ~exists().where(SAME_PAPER).correlate(NUMBERS)
    counter = find_counter(roster, profile, letter.office, letter.paper, year)
    series = counter.match_numbers() & ~being_issued
    starts = counter.select_starts(read_starts(connection), roster)
    start = counter.find_start(starts, roster)
    guesses = roster.list_guesses(unit, profile)
    doubts = (
        *_describe_restore(connection, counter, starts, number),
        *_describe_jump(connection, series, start, letter, number, typed=typed),
        *_describe_guess(connection, series & (NUMBERS.c.unit == unit), guesses, letter, roster.list_names(unit)[0]),
    )
    return ". ".join(doubts)


def _describe_restore(
    connection: Connection, counter: SharedCounter, starts: Sequence[Row[Any]], number: int
) -> Iterator[str]:
    """Asked once in each series: a clerk knows only the archive of their own unit."""
    last = connection.execute(_LAST_RESTORE).first()
    if last is None:
        return
    when = datetime.fromisoformat(last.kapan)
    if counter.year is not None and counter.year > when.year:
        return
    issued = exists().where(counter.match_numbers(), SAME_PAPER, ISSUED.c.id > last.terbit)
    is_continued = any(start.id > last.awal for start in starts)
    if not is_continued and not connection.scalar(select(issued)):
        yield (
            f"Kantor dipulihkan dari cadangan pada {tanggal_panjang(when.date())}, sehingga nomor urut {number} dan "
            "sesudahnya mungkin sudah pernah terbit. Cocokkan dengan arsip; bila nomor itu terpakai, lanjutkan "
            "deretnya di halaman Nomor"
        )


def _describe_jump(
    connection: Connection, series: ColumnElement[bool], start: int, letter: Letter, number: int, *, typed: bool
) -> Iterator[str]:
    last, expected = find_position(connection, series, start)
    if is_far(expected, number):
        yield (
            f"Nomor urut {number} jauh melampaui nomor berikutnya, {expected}, sehingga deret berlanjut dari "
            f"{number + 1}. Bila salah ketik, ganti nomornya (sesudah terbit: dengan koreksi) supaya deret kembali"
        )
    corrected = find_corrected(connection, series, letter) if is_far(number, last) else None
    # Whoever types the very number that was due has already said that the jump was a mistake.
    if corrected and not (typed and number == find_position(connection, series, start, corrected)[1]):
        yield (
            f"Nomor urut {corrected} dianggap salah ketik, sehingga deret kembali ke {number}. Bila deret memang "
            f"sudah sampai {last}, beri koreksi ini nomor urut {expected} atau lanjutkan deretnya di halaman Nomor"
        )


def _describe_guess(
    connection: Connection, series: ColumnElement[bool], guesses: list[str], letter: Letter, current: str
) -> Iterator[str]:
    if not guesses:
        return
    names = {fold_name(name) for name in (letter.office, *connection.scalars(select(NUMBERS.c.kantor).where(series)))}
    shared = [name for name in guesses if fold_name(name) in names]
    if shared and len(names) > 1:
        yield (
            f"“{shared[0]}” diduga nama lama {current}, sehingga keduanya memakai satu deret. Bila benar, catat "
            "sebagai alias di halaman Nomor; bila unit lain, cantumkan keduanya dalam profil"
        )
