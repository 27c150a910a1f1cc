"""Cases as Arrow record batches: what any engine that maps batches can run, on as many machines as it has."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Any, Final

import pyarrow as pa

from pbj_rules.bulk.columns import LIMITS, WHOLE_CASE, CaseColumns, build_case
from pbj_rules.bulk.refusing import refused
from pbj_rules.documents.tables.cells import Row
from pbj_rules.documents.tables.conversion import Converter
from pbj_rules.documents.tables.headings import Header
from pbj_rules.documents.tables.parquet import read_batch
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
        office: Whose rules apply; by default the shipped ones.
        perbedaan: Compare with the national law in force.
        pemeriksaan: Run the checks.

    Yields:
        The rows in order, as ``kasus``, ``status``, ``keputusan`` (latest values by id) and ``hasil`` (the JSON).
    """
    office = office or Office.open()
    columns = CaseColumns(office.engine.schema(), office.templates.fields.words)
    for batch in batches:
        rows = list(read_batch(batch, LIMITS))
        converter = Converter.from_rows(_make_header(batch.schema.names, columns), rows)
        answers = [_answer(office, converter, row, perbedaan, pemeriksaan) for row in rows]
        yield pa.RecordBatch.from_pylist(answers, _ANSWERS)


def _make_header(names: Sequence[str], columns: CaseColumns) -> Header:
    """There is no account to name unused columns in, so a value in an unknown column refuses its row."""
    used = [name for name in names if name and not name.startswith("__")]  # pandas adds `__index_level_0__`
    fields = {name: WHOLE_CASE if len(used) == 1 else columns.make_field(name) for name in used}
    return Header((), tuple(names), tuple(map(fields.get, names)))


def _answer(office: Office, converter: Converter, row: Row, perbedaan: bool, pemeriksaan: bool) -> dict[str, Any]:
    name = None
    try:
        record = converter.convert(row)
        name = record.values.get("kasus")
        case = build_case(record)
        name = case.get("kasus")
        result = office.evaluate(case, perbedaan=perbedaan, pemeriksaan=pemeriksaan)
        decided = {decision.id: decision.nilai for decision in result.keputusan}
        return {"kasus": name, "status": result.status, "keputusan": decided, "hasil": result.to_json()}
    except (OSError, MemoryError):
        raise
    except Exception as error:  # a defect that one case reveals stops no other
        return {"kasus": name if isinstance(name, str) else None, "hasil": refused(error)}
