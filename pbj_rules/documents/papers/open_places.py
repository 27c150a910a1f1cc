"""The places of a paper that a person must look at before it is issued: unchosen ones, and those of another package."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

from pbj_rules.documents.fields.blanks import PartlyBlank
from pbj_rules.documents.papers.printed_values import index_place, read_place
from pbj_rules.documents.papers.sources import OFFICE, Guess, ValueSource, is_listed
from pbj_rules.engine.case.model import Case, PlannedHour
from pbj_rules.engine.case.parts import COPIED, PROPOSED
from pbj_rules.inputs.paper_keys import PaperKey, find_paper
from pbj_rules.inputs.places import list_enclosing, strip_indexes, value_at


def list_copied(case: Case) -> Sequence[str]:
    """Return the places whose values came from another package, and that nobody has saved since."""
    places: Sequence[str] = (case.paket.get(PROPOSED) or {}).get(COPIED, ())
    return places


def select_copied(case: Case, places: Iterable[str]) -> list[str]:
    """Return those of some places that are copied."""
    copied = set(map(index_place, list_copied(case)))
    return [place for place in places if index_place(place) in copied] if copied else []


def find_copied(case: Case, sources: Iterable[ValueSource]) -> dict[str, Any]:
    """Return the copied values that a computation read, by place. Reading a table reads all its cells."""
    copied = list_copied(case)
    if not copied:
        return {}
    read = {index_place(source.place): source.place for source in sources}
    found = {}
    for place in map(index_place, copied):
        owner = next((owner for owner in list_enclosing(place) if owner in read), None)
        if owner is not None and (value := read_place(case, place)) is not None:
            found[read[owner] + place.removeprefix(owner)] = value
    return found


def find_untypable(sources: Iterable[ValueSource], case: Case) -> set[str]:
    """Return the places of the proposals whose typing would change a paper."""
    places: set[str] = set()
    typed, planned = case.as_typed(), {"isian": case.isian}
    for source in sources:
        is_table = source.entry is not None and source.entry.kind == "daftar"
        is_filled_in = is_table and source.stated is not None and read_place(typed, source.place) is None
        if not source.can_be_stated or is_filled_in or _lacks_cells(source.value) or _rests_on_question(source):
            places.update(source.proposals)
        # Other papers say an hour only once it is typed.
        places.update(place for place in source.proposals if isinstance(value_at(planned, place), PlannedHour))
    return places


def _rests_on_question(source: ValueSource) -> bool:
    """Typing an amount that follows from a guess would silence the question for the guessed value."""
    is_amount = source.entry is not None and source.entry.kind == "rupiah"
    guesses = (origin for origin in source.inputs if isinstance(origin, Guess))
    return is_amount and any(not is_listed(guess.place, "ditawarkan") for guess in guesses)


def _lacks_cells(table: Any) -> bool:
    """Return whether a table has a cell that fills itself later, such as a number that the register will give."""
    rows = table if isinstance(table, list | tuple) else ()
    return any(isinstance(cell, PartlyBlank) for row in rows if isinstance(row, Mapping) for cell in row.values())


def list_unchosen(
    paper: PaperKey, sources: Iterable[ValueSource], proposals: Collection[str], chosen: Collection[str]
) -> list[str]:
    """Return the places among a paper's ``proposals`` that a person must answer. ``chosen``: `dipilih_petugas`."""
    places: dict[str, None] = {}
    for source in sources:
        if isinstance(source, Guess):
            is_asked = not is_listed(source.place, "ditawarkan")
        else:
            is_asked = strip_indexes(source.place) in chosen and source.usual != OFFICE and bool(source.proposals)
        # Only a handover asks for its own date: an instalment looks at it too, long before anybody knows it.
        if is_asked and source.place in proposals and find_paper(source.place, "tanggal") in (None, paper):
            places[source.place] = None
    return list(places)
