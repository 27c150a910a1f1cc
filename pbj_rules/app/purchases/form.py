"""The screen's form: what was typed, what stands in for an empty field, and the purchase's items."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Any, Final

from attrs import Factory, define, evolve, frozen

from pbj_rules.app.editor.inputs import Input
from pbj_rules.app.editor.pasting import Pasted, parse_clipboard
from pbj_rules.documents.fields.declared import MAX_ROWS, Entry
from pbj_rules.documents.fields.places import list_entries
from pbj_rules.engine.case.model import written_value
from pbj_rules.errors import InputError, Problem, collect_problems
from pbj_rules.importing.headings import Headings
from pbj_rules.importing.tables.questions import UNANSWERED, select_replies
from pbj_rules.importing.targets import build_target
from pbj_rules.inputs.places import with_values
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.purchase_terms import load_definition
from pbj_rules.values.parse import format_value, parse_value
from pbj_rules.values.quantities import quantity_amount

__all__ = ["PASTED", "Form", "Items", "read_items"]

PASTED: Final = "tempelan"
_CELL: Final = re.compile(r"butir\.([1-9][0-9]{0,2})\.\w+")
_EMPTY_ROWS: Final = 2


@define
class Form:
    """Collects the fields as they are asked, with the values that they give."""

    texts: Mapping[str, str]
    today: date
    fields: dict[str, Input] = Factory(dict)
    known: dict[str, tuple[Any, str]] = Factory(dict)  # by place: the value for an empty field, and its origin
    problems: list[Problem] = Factory(list)

    def get_text(self, name: str) -> str:
        """Return what was typed in a field."""
        return self.texts.get(name, "").strip()

    def ask(self, field: Input, *, required: bool = False) -> Any:
        """Add a field and return its value. What cannot be read is a problem, and has no value."""
        text, value = self.get_text(field.place), None
        known, origin = self.known.get(field.place, (None, ""))
        with collect_problems(self.problems):
            typed = parse_value(field.kind, text, tuple(field.choices), self.today, field.place)
            value = known if typed is None else written_value(typed)
        fallback = format_value(field.kind, known)
        fallback, is_missing = field.choices.get(fallback, fallback), required and value is None
        self.fields[field.place] = evolve(field, text=text, fallback=fallback, origin=origin, is_missing=is_missing)
        return value

    def update(self, name: str, **changes: Any) -> None:
        """Change a field, if it was asked."""
        if name in self.fields:
            self.fields[name] = evolve(self.fields[name], **changes)


@frozen
class Items:
    """``rows``: the pasted ones, then the typed ones. ``inputs``: the numbers of the rows to type in.

    ``used``: those of ``inputs`` in which something was typed. ``table``: what was pasted, if it can be read.
    """

    place: str
    columns: tuple[Entry, ...]
    rows: list[dict[str, Any]]
    inputs: tuple[int, ...]
    table: Pasted | None
    used: tuple[int, ...] = ()

    @property
    def pasted(self) -> list[dict[str, Any]]:
        """The rows that were pasted."""
        return self.rows[: len(self.rows) - len(self.used)]

    def find_position(self, number: int) -> int:
        """Return which of all items stands in a row to type in; 0 if that row is empty."""
        return len(self.pasted) + self.used.index(number) + 1 if number in self.used else 0

    def list_unpriced(self) -> list[Problem]:
        """Return a problem at the box of each volume that gives no sum, without which no paper can be tried."""
        places = [PASTED] * len(self.pasted) + [f"butir.{number}.volume" for number in self.used]
        problems = []
        for place, row in zip(places, self.rows, strict=False):
            number = quantity_amount(str(row.get("volume", 1)))
            if number is None or number < 0:
                cause = "bukan satu bilangan" if number is None else "kurang dari nol"
                message = f"volume “{row['volume']:.60}” {cause}; tulis banyaknya lalu satuannya, mis. 2,5 m3"
                problems.append(Problem(message, path=place, kode="di-luar-batas"))
        return problems


def read_items(form: Form, office: OfficeParts) -> Items:
    """Read the pasted table and the typed rows."""
    about, fields = load_definition()["butir"], office.templates.fields
    place = f"isian.{about['naskah']}.{about['tabel']}"
    entries = list_entries(fields, place)
    columns = tuple(entry for entry in entries if entry.name in about["kolom"])
    table, rows = None, []
    if form.get_text(PASTED):
        headings = Headings(office.folder, build_target(place, "", entries, fields.words))
        shown, replies = [entry.name for entry in entries], select_replies(form.texts)
        try:
            table = parse_clipboard(form.texts[PASTED], headings, columns[0].name, shown=shown, replies=replies)
        except InputError as error:
            form.problems += (evolve(one, path=PASTED) for one in error.problems)
        else:
            rows = [written_value(with_values({}, _drop_empty(row))) for row in table.rows]
            form.problems += _list_pasted_problems(table, columns)
    used = sorted({int(cell[1]) for name in form.texts if (cell := _CELL.fullmatch(name)) and form.get_text(name)})
    inputs = range(1, min(max(used, default=0) + _EMPTY_ROWS, MAX_ROWS) + 1)
    for at in inputs:
        cells = {
            one.name: form.ask(Input(f"butir.{at}.{one.name}", one.title, one.kind, "butir"), required=at in used)
            for one in columns
        }
        rows += [_drop_empty(cells)] if at in used else []
    return Items(place, columns, rows, tuple(inputs), table, tuple(at for at in used if at in inputs))


def _list_pasted_problems(table: Pasted, columns: Sequence[Entry]) -> Iterator[Problem]:
    """Yield one problem for the open questions, and one for each row that is not whole."""
    if table.unanswered:
        yield Problem(UNANSWERED, path=PASTED, kode="tabel-perlu-dipastikan")
    for index, row in enumerate(table.rows):
        lacking = " dan ".join(column.title for column in columns if row.get(column.name) is None)
        if index in table.faults:
            yield Problem(table.faults[index].removesuffix("."), path=PASTED, kode="sel-tidak-utuh")
        elif lacking:
            message = f"butir ke-{index + 1} dalam tempelan tidak memuat {lacking} yang terbaca"
            yield Problem(message, path=PASTED, kode="kunci-wajib-tidak-ada")


def _drop_empty(row: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in row.items() if value is not None}
