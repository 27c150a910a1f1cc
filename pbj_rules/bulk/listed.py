"""Reads a blacklist from a table, a JSON or YAML file, or a folder of these.

A row that is only partly readable is kept without those values: dropping it would clear its firm.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from datetime import date
from pathlib import Path
from typing import Any, Final

from attrs import evolve

from pbj_rules.bulk.columns import case_of_json
from pbj_rules.bulk.listed_marks import MARKS, REVOKED_ON, STATUS_DAYS, RowMarks
from pbj_rules.bulk.listed_periods import PERIOD, Periods
from pbj_rules.bulk.sources import Lines
from pbj_rules.engine.case.blacklist_entries import ENTRY, Entry
from pbj_rules.engine.sanctions.blacklist import Blacklist
from pbj_rules.engine.sanctions.identity import split_npwps
from pbj_rules.engine.sanctions.names import has_legal_form
from pbj_rules.engine.sanctions.vocabulary import parse_status
from pbj_rules.errors import InputError
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.cells import Row, Sheet, cell_text
from pbj_rules.importing.tables.dittos import fill_dittos
from pbj_rules.importing.tables.layout import RAW, Field, Layout
from pbj_rules.importing.tables.reader import Record, find_tables
from pbj_rules.importing.tables.sources import SUFFIXES, Source, open_source
from pbj_rules.importing.tables.vocabulary import load_aliases
from pbj_rules.inputs import Node, node_from_python, read_file
from pbj_rules.inputs.shapes import Day, TupleOf, parse_shape, read_shape
from pbj_rules.runtime.file_names import is_litter
from pbj_rules.runtime.resources import sort_paths
from pbj_rules.values.npwp import parse_mask, parse_npwp

__all__ = ["PLACES", "read_blacklist"]

_LINES: Final = (".jsonl", ".ndjson")
_DOCUMENTS: Final = (".json", ".yaml", ".yml")
_DATE: Final = re.compile(r"\b(?:[0-9]{4}-[0-9]{2}-[0-9]{2}|[0-9]{1,2}[ ./-]\w{1,9}[ ./-][0-9]{4})\b")
_EXAMPLES: Final = 5
_KINDS: Final = {"npwp": RAW, "nama": "paragraf"}  # a name keeps its lines
_FIELDS: Final = (
    *(
        Field(key, "tanggal" if isinstance(field.shape, Day) else _KINDS.get(key, "teks"))
        for key, field in ENTRY.fields.items()
        if key not in MARKS
    ),
    Field(PERIOD),
    Field(REVOKED_ON, "tanggal"),
)
PLACES: Final = tuple(field.place for field in _FIELDS)


def read_blacklist(
    source: Path | Source, day: date | None = None, office_folder: Path | None = None
) -> tuple[Blacklist, Account]:
    """The list, dated ``day``, and the account of reading it. ``office_folder``: for the office's own headings.

    Raises InputError for a file that cannot be read or has no entries.
    """
    layout = Layout.from_fields(_FIELDS, load_aliases("daftar_hitam", office_folder), required=("nama",))
    account = Account(str(source) if isinstance(source, Path) else source.name)
    found = _read_path(source, layout, account) if isinstance(source, Path) else _read_table(source, layout, account)
    entries = list(found)
    if not entries:
        message, remedy = "daftar hitam ini kosong: tidak ada entri yang terbaca", "unduh lagi daftarnya"
        raise InputError.of(message, account.file, remedy=remedy, kode="daftar-hitam-kosong")
    return Blacklist.of(entries, day, account.refused), account


def _read_path(path: Path, layout: Layout, account: Account) -> Iterator[Entry]:
    if path.is_dir():
        for file in sort_paths(one for one in path.glob("[!.~]*") if not is_litter(one.name)):
            if file.is_dir() or file.suffix.lower() in (*SUFFIXES, *_LINES, *_DOCUMENTS):
                yield from _read_path(file, layout, account)
            else:
                account.note(f"Berkas {file.name} tidak dibaca: jenisnya tidak dikenal.")
    elif path.suffix.lower() in _DOCUMENTS:
        yield from _read_node(read_file(path), path, account)
    elif path.suffix.lower() in _LINES and path.is_file():
        for line, content in Lines(path).pieces():
            try:
                yield from _read_node(node_from_python(case_of_json(content)), path, account)
            except InputError as error:
                raise InputError(evolve(problem, file=str(path), line=line) for problem in error.problems) from None
    else:
        yield from _read_table(open_source(path), layout, account)


def _read_node(node: Node, path: Path, account: Account) -> Iterator[Entry]:
    """One entry, or a list of them, as a case file has it."""
    entries = parse_shape(TupleOf(ENTRY), node if isinstance(node.value, list) else Node([node]), str(path))
    account.take(count=len(entries))
    if unknown := sorted({entry["status"] for entry in entries if parse_status(entry.get("status")) is None}):
        account.note(f"Status yang tidak dikenal, dan akan ditanyakan: {', '.join(unknown[:_EXAMPLES])}; periksa.")
    yield from entries


def _read_table(source: Source, layout: Layout, account: Account) -> Iterator[Entry]:
    tables = find_tables(source, layout, account)
    if not any(place in table.header.places for table in tables for place in ("mulai", "selesai", PERIOD)):
        # Any table of firms has names and NPWPs; taking the wrong file would replace the real list.
        message, remedy = "tabel ini tidak menyebut masa sanksi", "beri judul `mulai` dan `selesai` pada kolomnya"
        raise InputError.of(message, source.name, remedy=remedy, kode="kunci-wajib-tidak-ada")
    read = {table.sheet.name: {row.line for row in table.header.rows} for table in tables}
    for table in tables:
        periods = Periods.of(table)
        for note in (*table.converter.notes, *(f"Kolom masa sanksi: {note}." for note in periods.convention.notes)):
            account.note(note)
        columns = {field.place: at for at, field in enumerate(table.fields) if field}
        marks = RowMarks.of(table, account, layout.aliases)
        for row, skipped in fill_dittos(table.classify(account), columns.values(), columns["nama"], account):
            if skipped:
                account.skip(row.line, skipped, table.sheet.name)
                continue
            read[table.sheet.name].add(row.line)
            record = table.converter.convert(row)
            entry = _salvage_row(row) if row.problem else periods.apply(_convert_record(record))
            if not any(map(str.isalnum, entry.get("nama", "") + entry.get("npwp", ""))):
                over = parse_status(entry.get("status")) in ("berakhir", "dibatalkan")  # then nothing is missed
                (account.skip if over else account.refuse)(row.line, "tanpa nama dan tanpa NPWP", record.sheet)
                continue
            entry = dict(_complete_entry(entry | marks.read(row, entry)))
            if "\ufffd" in entry["nama"] and not parse_npwp(entry.get("npwp", "")):  # nothing may match it
                account.refuse(row.line, "namanya rusak (\ufffd), dan NPWP-nya tidak utuh", record.sheet)
            else:
                account.take(record.sheet)
                if reason := _describe_damage(record, entry):
                    account.doubt(row.line, f"{reason}, jadi akan ditanyakan", record.sheet)
            yield entry
    for sheet in source.sheets:
        yield from _salvage_sheet(sheet, read.get(sheet.name), account)


def _describe_damage(record: Record, entry: Entry) -> str:
    """Return why a row that is taken is doubtful; empty if it is whole."""
    if record.problems:
        return record.problems[0].message
    if entry.get("selesai", date.max) < entry.get("mulai", date.min):
        return "sanksinya selesai sebelum mulai"
    return f"status “{entry['status']:.40}” tidak dikenal" if parse_status(entry.get("status")) is None else ""


def _salvage_sheet(sheet: Sheet, read: Collection[int] | None, account: Account) -> Iterator[Entry]:
    """Doubtful entries for rows outside the table that may name a firm. ``read``: its lines, if the sheet has one."""
    for row in sheet.rows():
        if read is not None and row.line in read:
            continue
        texts = [cell_text(cell) for cell in row.cells if cell is not None]
        has_period = read is None and len(texts) > 1 and len(_DATE.findall(" | ".join(texts))) > 1
        if has_period or any(has_legal_form(text) or split_npwps(text)[1] for text in texts):
            account.refuse(row.line, "di luar tabel; penyedia yang mungkin tersebut di sini ditanyakan", sheet.name)
            yield _complete_entry(_salvage_row(row))
        elif read is None:
            account.refuse(row.line, "lembarnya tidak dibaca", sheet.name)


def _convert_record(record: Record) -> dict[str, Any]:
    entry = dict(record.values)
    if "nama" in entry:  # a second line may be an address or a director
        entry["nama"] = re.sub(r"\s*\n\s*", "; ", entry["nama"])
    if "npwp" in entry:
        entry["npwp"] = str(entry["npwp"])
    if REVOKED_ON in entry:
        entry["tanggal_status"] = entry.pop(REVOKED_ON)
    if "status" in record.cells and "status" not in entry:
        entry["status"] = "tidak terbaca"
    unread = [record.cells[place] for place in STATUS_DAYS if place in record.cells and place not in record.values]
    if unread and parse_status(entry.get("status")) == "dibatalkan":  # without its day, it would never have counted
        entry["status"] += f" {cell_text(unread[0])}"
        entry.pop("tanggal_status", None)
    return entry


def _salvage_row(row: Row) -> dict[str, Any]:
    """An entry for a row whose cells are out of place: any of them may be the name."""
    texts = [cell_text(cell).strip('" ').replace("\n", "; ") for cell in row.cells if cell is not None]
    npwp, *others = [*filter(parse_mask, texts)] or [""]
    names = "; ".join(text for text in texts if text in others or any(map(str.isalpha, text)))
    entry = {"nama": names, "npwp": npwp, "status": "tidak terbaca"}
    return {key: value for key, value in entry.items() if value}


def _complete_entry(entry: dict[str, Any]) -> Entry:
    """The entry exactly as a case that quotes it reads it back."""
    values = {"nama": "?", "mulai": None, "selesai": None, **entry}
    nodes = {
        key: Node(_clean_text(value)[: 64 if key == "npwp" else 1000] if isinstance(value, str) else value)
        for key, value in values.items()
    }
    checked, problems = read_shape(ENTRY, Node(nodes), None)
    if problems:  # such as 31 December 9999 for "no end"
        refused = {problem.path for problem in problems}
        if "tanggal_status" in refused and parse_status(entry.get("status")) == "dibatalkan":
            entry = entry | {"status": f"{entry['status']} {entry['tanggal_status']}"}
        return _complete_entry({key: value for key, value in entry.items() if key not in refused})
    return dict(checked)


def _clean_text(text: str) -> str:
    return text if text.isprintable() else "".join(filter(str.isprintable, " ".join(text.split())))
