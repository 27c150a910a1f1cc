"""Checks that every row of a regulation can be reached and every path can end."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from itertools import takewhile
from typing import Any, TypeVar

from pbj_rules.engine.language.tree import Condition, Source, symbols_of
from pbj_rules.engine.regulation.decisions import Decision
from pbj_rules.engine.regulation.derivations import list_counted_from_day
from pbj_rules.engine.regulation.known import END
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Call, Row, RowDocument, Sop
from pbj_rules.errors import Problem

__all__ = ["find_reachable", "flow_problems", "in_loop", "is_always_before", "list_rows_ahead", "successors"]

_T = TypeVar("_T")


def find_reachable(starts: Iterable[_T], following: Callable[[_T], Iterable[_T]], avoid: Container[_T] = ()) -> set[_T]:
    """Return the nodes of a graph that can be reached from ``starts``, these included."""
    seen: set[_T] = set()
    waiting = list(starts)
    while waiting:
        node = waiting.pop()
        if node not in seen and node not in avoid:
            seen.add(node)
            waiting.extend(following(node))
    return seen


def successors(row: Row) -> tuple[str, ...]:
    """The ids of the rows that may follow this one within its SOP."""
    if row.keputusan:
        return tuple(dict.fromkeys(branch.lanjut for branch in row.keputusan[-1].cabang if branch.lanjut != END))
    return (row.lanjut.baris,) if row.lanjut is not None else ()


def list_rows_ahead(regulation: Regulation, path: Sequence[str]) -> set[str]:
    """Return the ids of the rows that a waiting case may still come to, with the one at which it stands."""

    def list_following(row_id: str) -> list[str]:
        row = regulation.row(row_id)
        entries = [regulation.get_entry(call).id for call in row.panggil]
        # A row's calls run in order, so none before the latest that began can still come.
        unentered = takewhile(lambda entry: entry not in path, reversed(entries))
        return [*successors(row), *unentered]

    callers = [row_id for row_id in path if regulation.row(row_id).panggil]
    return find_reachable([*path[-1:], *callers[-1:]], list_following)


def _successors_without_status(row: Row) -> tuple[str, ...]:
    """The rows that may follow while the case has no status; one that gets a status ends whatever called the SOP."""
    if row.status is not None:
        return ()
    if row.keputusan:
        onward = (branch for branch in row.keputusan[-1].cabang if branch.status is None and branch.lanjut != END)
        return tuple(branch.lanjut for branch in onward)
    return successors(row)


def flow_problems(regulation: Regulation, idle: Container[str] = ()) -> list[Problem]:
    """Every row that nothing leads to, every end that is none, every endless loop, every call that calls itself,
    every use of a decision that may not have been made. ``idle``: rows that only another law leads to."""
    problems: list[Problem] = []
    for sop in regulation.sop.values():
        problems.extend(_unreachable(sop, idle))
        problems.extend(_misplaced_ends(sop))
        problems.extend(_endless(sop))
        problems.extend(_loops_without_question(regulation, sop))
        problems.extend(_disagreeing_decisions(sop))
        problems.extend(_bad_calls(regulation, sop))
    problems.extend(_bad_references(regulation))
    if regulation.calculates:
        problems.extend(_find_facts_of_two_days(regulation))
    return problems


def _problem(row: Row, message: str, remedy: str) -> Problem:
    return Problem(message, row.file, row.line, f"baris {row.id}", "", remedy)


def _ends(sop: Sop) -> set[str]:
    """The rows after which the SOP can be over."""
    return {row.id for row in sop.baris.values() if row.ends or not successors(row)}


def _reached(
    sop: Sop, start: str, without: str = "", following: Callable[[Row], tuple[str, ...]] = successors
) -> set[str]:
    """The ids of the rows that can be reached from ``start``, itself included, on paths that avoid ``without``."""
    return find_reachable([start], lambda row_id: following(sop.baris[row_id.partition("/")[2]]), (without,))


def _unreachable(sop: Sop, idle: Container[str]) -> Iterator[Problem]:
    reached = _reached(sop, sop.first.id).union(
        *(_reached(sop, row.id) for row in sop.baris.values() if row.id in idle)
    )
    for row in sop.baris.values():
        if row.id not in reached:
            yield _problem(
                row,
                f"baris `{row.id}` tidak terjangkau dari baris pertama",
                "arahkan `lanjut` suatu baris atau cabang ke baris ini",
            )


def _misplaced_ends(sop: Sop) -> Iterator[Problem]:
    last = sop.last
    for row in sop.baris.values():
        if row.jenis == "selesai" and row is not last:
            yield _problem(row, "baris Selesai bukan baris terakhir", "letakkan di akhir tabel")
        elif row is last and row.lanjut is not None and row.jenis == "selesai":
            yield _problem(row, "baris Selesai menutup alur", "hapus `lanjut:`")


def _endless(sop: Sop) -> Iterator[Problem]:
    """A row from which no end of the SOP can be reached loops for ever."""
    ends = _ends(sop)
    if not ends:
        yield _problem(
            sop.last,
            f"SOP `{sop.id}` tidak pernah selesai: baris terakhirnya berlanjut",
            "jadikan baris terakhir penutup alur, tanpa `lanjut:`, atau beri suatu cabang `lanjut: selesai`",
        )
    for row in sop.baris.values():
        if ends.isdisjoint(_reached(sop, row.id)):
            yield _problem(
                row, f"dari baris `{row.id}` alur tidak pernah selesai", "beri cabang yang keluar dari putaran ini"
            )


def _loops_without_question(regulation: Regulation, sop: Sop) -> Iterator[Problem]:
    """Only answers change from visit to visit; a loop that asks for none would turn for ever, or never."""
    silent = {row.id: row for row in sop.baris.values() if not _asks(regulation, row)}
    for row in silent.values():
        if in_loop(regulation, row, lambda one: successors(one) if one.id in silent else ()):
            yield _problem(
                row,
                f"putaran melalui baris `{row.id}` tidak menanyakan apa pun",
                "beri putaran itu keputusan atas fakta yang dijawab setiap kunjungan",
            )


def _asks(regulation: Regulation, row: Row) -> bool:
    """Whether the branch that the row takes rests on an answer of the visit."""
    return any(
        symbol.source is Source.ANSWER and symbol.wajib and not regulation.fakta[symbol.name].is_derived
        for decision in row.keputusan
        for symbol in regulation.with_inputs(decision.fakta)
    )


def _disagreeing_decisions(sop: Sop) -> Iterator[Problem]:
    """All but the last decision of a row only decide; the row goes on by the last one alone."""
    for row in sop.baris.values():
        regular = [decision for decision in row.keputusan if not decision.is_occasional]
        targets = {branch.lanjut for decision in regular for branch in decision.cabang}
        if len(regular) > 1 and len(targets) > 1:
            yield _problem(
                row,
                "beberapa keputusan dalam satu baris harus berlanjut ke baris yang sama",
                "samakan `lanjut` semua cabangnya",
            )


def _bad_calls(regulation: Regulation, sop: Sop) -> Iterator[Problem]:
    for row in sop.baris.values():
        for call in row.panggil:
            if any(inner.panggil for inner in regulation.sop[call.sop].baris.values()):
                yield _problem(row, f"SOP `{call.sop}` sendiri memanggil SOP lain", "panggil hanya SOP rinci")


def _bad_references(regulation: Regulation) -> Iterator[Problem]:
    """`keputusan.x` means the latest value of x, so x must have been made before on every path, or just now."""
    decided_in = {f"keputusan.{decision.id}": row for row in regulation.rows() for decision in row.keputusan}
    for row in regulation.rows():
        for position, tree in (*_conditions(row), *(_list_results(row) if regulation.calculates else ())):
            for symbol in regulation.with_inputs(symbols_of(tree)):
                decided = decided_in.get(symbol.name)
                if decided is None:
                    continue
                if decided is row:
                    made = [f"keputusan.{decision.id}" for decision in row.keputusan[:position]]
                    if symbol.name in made:
                        continue
                    fault, remedy = "belum diputus ketika kondisi ini dibaca", "sebelumnya"
                elif not is_always_before(regulation, decided, row):
                    fault, remedy = "belum tentu diputus sebelum baris ini", "yang dilalui setiap jalan ke baris ini"
                else:
                    continue
                yield _problem(row, f"`{symbol.name}` {fault}", f"rujuk keputusan {remedy}")


def _find_facts_of_two_days(regulation: Regulation) -> Iterator[Problem]:
    """Each decision calculates with its own day, so such a fact would have two values in one case."""
    first_readers: dict[str, Decision] = {}
    for row in regulation.rows():
        for decision in row.keputusan:
            for fact in list_counted_from_day(decision.fakta, regulation.fakta):
                first = first_readers.setdefault(fact.id, decision)
                if first.hari != decision.hari:
                    message = (
                        f"`{fact.id}` dihitung dari `tanggal`, sedangkan keputusan `{first.id}` dan `{decision.id}` "
                        "yang membacanya diambil pada hari yang berbeda"
                    )
                    yield _problem(row, message, "beri keduanya `hari` yang sama, atau buat fakta untuk masing-masing")
                    break


def _list_results(row: Row) -> Iterator[tuple[int, Any]]:
    """Yield each tree under `hasil`, as `_conditions` does."""
    for position, decision in enumerate(row.keputusan):
        for branch in decision.cabang:
            yield from ((position, calculation.tree) for _, calculation, _ in branch.list_results())


def _conditions(row: Row) -> Iterator[tuple[int, Condition]]:
    """Every condition of a row, with the number of the row's own decisions that were made before it is read."""
    for position, decision in enumerate(row.keputusan):
        yield from ((position, branch.jika) for branch in decision.cabang)
    users: tuple[Call | RowDocument, ...] = (*row.panggil, *row.dokumen)
    yield from ((len(row.keputusan), user.jika) for user in users if user.jika is not None)


def in_loop(regulation: Regulation, row: Row, following: Callable[[Row], tuple[str, ...]] = successors) -> bool:
    sop = regulation.sop[row.sop]
    return any(row.id in _reached(sop, start, following=following) for start in following(row))


def is_always_before(regulation: Regulation, decided: Row, user: Row) -> bool:
    """Whether every walk that comes to ``user`` has passed ``decided``, in its own SOP or in one called on the way."""
    sop = regulation.sop[user.sop]
    if decided.sop == sop.id:
        entries = {
            regulation.get_entry(call).id for row in regulation.rows() for call in row.panggil if call.sop == sop.id
        }
        return all(user.id not in _reached(sop, entry, without=decided.id) for entry in {sop.first.id, *entries})
    inner = regulation.sop[decided.sop]
    unbroken = _reached(inner, inner.first.id, decided.id, _successors_without_status)
    if not _ends(inner).isdisjoint(unbroken):
        return False
    return any(
        user.id not in _reached(sop, sop.first.id, without=row.id)
        for row in sop.baris.values()
        for call in row.panggil
        if call.sop == inner.id and call.jika is None and not call.mulai and row is not user
    )
