"""Cases as Arrow record batches: what any engine that maps batches can run, on as many machines as it has."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Any, Final

import pyarrow as pa
from attrs import evolve

from pbj_rules.bulk.columns import LIMITS, WHOLE_CASE, CaseColumns, build_case
from pbj_rules.bulk.evaluating import evaluate_case
from pbj_rules.bulk.refusing import refused
from pbj_rules.documents.tables.cells import Row
from pbj_rules.documents.tables.conversion import Converter
from pbj_rules.documents.tables.headings import Header
from pbj_rules.documents.tables.parquet import read_batch
from pbj_rules.errors import reraise_outage
from pbj_rules.office.model import Office

__all__ = ["evaluate_batches"]

_ANSWERS: Final = pa.schema(
    {
        "kasus": pa.string(),
        "status": pa.string(),
        "keputusan": pa.map_(pa.string(), pa.string()),
        "hasil": pa.string(),
    }
)
_MAX_CHARACTERS: Final = 2**28  # a column holds 2 GiB, and a character takes up to four bytes


def evaluate_batches(
    batches: Iterable[pa.RecordBatch],
    office: Office | None = None,
    *,
    perbedaan: bool = False,
    pemeriksaan: bool = False,
) -> Iterator[pa.RecordBatch]:
    """Evaluate Arrow record batches lazily, one case per row. An invalid case gets no status and stops no other.

    Args:
        batches: Columns are case keys (``fakta``), paths (``paket.pagu``) or the whole case; nulls are ignored.
            An unrelated column, such as a partition column, is ignored with a warning.
        office: Whose rules apply; by default the shipped ones.
        perbedaan: Compare with the national law in force.
        pemeriksaan: Run the checks.

    Yields:
        The rows in order, as ``kasus``, ``status``, ``keputusan`` (latest values by id) and ``hasil`` (the JSON).
        One batch for each that came in, or several where its results exceed about 270 million characters.

    Raises:
        OfficeError: The office cannot be read on this worker.
    """
    office = office or Office.open()
    columns = CaseColumns.of(office)
    for batch in batches:
        rows = list(read_batch(batch, LIMITS))
        header, notes = _make_header(batch.schema.names, columns)
        converter = Converter.from_rows(header, rows)
        yield from _pack_answers(_answer(office, converter, row, notes, perbedaan, pemeriksaan) for row in rows)


def _pack_answers(answers: Iterable[dict[str, Any]]) -> Iterator[pa.RecordBatch]:
    """Yield the answers as one batch, or as several if their text is too long for one."""
    held: list[dict[str, Any]] = []
    size = 0
    for answer in answers:
        if size >= _MAX_CHARACTERS:
            yield pa.RecordBatch.from_pylist(held, _ANSWERS)
            held, size = [], 0
        held.append(answer)
        size += len(answer["hasil"]) + len(answer["kasus"] or "")
    yield pa.RecordBatch.from_pylist(held, _ANSWERS)


def _make_header(names: Sequence[str], columns: CaseColumns) -> tuple[Header, list[str]]:
    """Return the header, and a warning for each unused column. A value under a misspelt key refuses its row."""
    named = [name for name in names if name and not name.startswith("__")]  # pandas adds `__index_level_0__`
    used = [name for name in named if not columns.is_foreign(name)] or named[:1]  # partition columns come last
    fields = {name: WHOLE_CASE if len(used) == 1 else columns.make_field(name) for name in used}
    notes = [f"kolom `{name:.80}` bukan bagian kasus, jadi tidak dibaca" for name in named if name not in used]
    return Header((), tuple(names), tuple(map(fields.get, names))), notes


def _answer(
    office: Office, converter: Converter, row: Row, notes: Sequence[str], perbedaan: bool, pemeriksaan: bool
) -> dict[str, Any]:
    name = None
    try:
        record = converter.convert(row)
        name = record.values.get("kasus")
        case = build_case(record)
        name = case.get("kasus")
        result = evaluate_case(office, case, perbedaan, pemeriksaan)
        result = evolve(result, peringatan=(*result.peringatan, *notes))
        decided = {decision.id: decision.nilai for decision in result.keputusan}
        return {
            "kasus": result.kasus,
            "status": result.status,
            "keputusan": decided,
            "hasil": _escape(result.to_json()),
        }
    except (OSError, MemoryError):
        raise
    except Exception as error:  # a defect that one case reveals stops no other
        reraise_outage(error)
        return {"kasus": _escape(str(name)) if isinstance(name, str | int) else None, "hasil": _escape(refused(error))}


def _escape(text: str) -> str:
    """Write half an emoji as JSON does, because Arrow holds only valid UTF-8."""
    return text.encode(errors="backslashreplace").decode()
