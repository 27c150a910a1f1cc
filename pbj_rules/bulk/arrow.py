"""Cases as Arrow record batches: what any engine that maps batches can run, on as many machines as it has."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any, Final

import pyarrow as pa

from pbj_rules.bulk.arrow_rows import BatchRows
from pbj_rules.bulk.case_headings import CaseHeadings
from pbj_rules.bulk.case_rows import parse_convention
from pbj_rules.bulk.evaluating import evaluate_case
from pbj_rules.bulk.refusing import escape_surrogates, refused
from pbj_rules.errors import reraise_outage
from pbj_rules.importing.tables.cells import Row
from pbj_rules.office.model import Office, get_parts
from pbj_rules.office.parts import OfficeParts

__all__ = ["evaluate_batches", "read_cases"]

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
    urutan_tanggal: str | None = None,
    desimal: str | None = None,
    int96: bool | None = None,
) -> Iterator[pa.RecordBatch]:
    """Evaluate Arrow record batches lazily, one case per row. An invalid case gets no status and stops no other.

    Args:
        batches: Columns are case keys (``fakta``), paths (``paket.pagu``), headings of ``impor.yaml``, or the whole
            case; nulls are ignored. An unrelated column, such as a partition column, is ignored with a warning.
        office: Whose rules and headings apply; by default the shipped ones.
        perbedaan: Compare with the national law in force.
        pemeriksaan: Run the checks.
        urutan_tanggal: ``"hari/bulan"`` or ``"bulan/hari"``. Without it, a row with ``6/1/2026`` gets a warning.
        desimal: The decimal sign, ``","`` or ``"."``. Without it, a row with ``1.250`` gets a warning.
        int96: Whether timestamps in nanoseconds without a zone were Parquet's INT96, which is in UTC. By default they
            are so if the batch bears Spark's metadata. Otherwise they are local, with a warning where that matters.

    Yields:
        The rows in order, as ``kasus``, ``status``, ``keputusan`` (latest values by id) and ``hasil`` (the JSON).
        One batch for each that came in, or several where its results exceed about 270 million characters.

    Raises:
        InputError: ``urutan_tanggal`` or ``desimal`` has another value.
        OfficeError: The office cannot be read on this worker.
    """
    parts = get_parts(office or Office.open())
    stated = parse_convention(urutan_tanggal, desimal)
    headings = CaseHeadings(parts)
    for batch in batches:
        table = BatchRows.from_batch(batch, headings, stated, int96)
        answers = (_answer(parts, table, row, perbedaan, pemeriksaan) for row in table.rows)
        yield from _pack_answers(answers)


def read_cases(
    batches: Iterable[pa.RecordBatch],
    office: Office | None = None,
    *,
    urutan_tanggal: str | None = None,
    desimal: str | None = None,
    int96: bool | None = None,
) -> Iterator[tuple[dict[str, Any], list[str]]]:
    """Read rows as `evaluate_batches` does, with the same arguments, but leave them unevaluated.

    Yields:
        Each row's case file, which `Office.prepare` takes, and the warnings about how the row was read.

    Raises:
        InputError: A row cannot be read.
    """
    stated = parse_convention(urutan_tanggal, desimal)
    headings = CaseHeadings(get_parts(office or Office.open()))
    for batch in batches:
        table = BatchRows.from_batch(batch, headings, stated, int96)
        yield from map(table.read_case, table.rows)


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


def _answer(office: OfficeParts, table: BatchRows, row: Row, perbedaan: bool, pemeriksaan: bool) -> dict[str, Any]:
    try:
        file, notes = table.read_case(row)
        case = office.engine.read(file)
        result = evaluate_case(office, case, perbedaan, pemeriksaan, notes)
        decided = {decision.id: decision.nilai for decision in result.keputusan}
        return {
            "kasus": result.kasus,
            "status": result.status,
            "keputusan": decided,
            "hasil": escape_surrogates(result.to_json()),
        }
    except (OSError, MemoryError):
        raise
    except Exception as error:  # a defect that one case reveals stops no other
        reraise_outage(error)
        name = table.find_name(row)
        return {
            "kasus": escape_surrogates(str(name)) if isinstance(name, str | int) else None,
            "hasil": escape_surrogates(refused(error, name=name)),
        }
