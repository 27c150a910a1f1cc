"""Reads Parquet files and Arrow record batches as rows of typed cells."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from contextlib import suppress
from datetime import datetime, time
from typing import Any, BinaryIO, Final

import pyarrow as pa

from pbj_rules.importing.tables.cells import BadCell, Cell, Limits, Row, cell_name, clean_text, trim_cells

__all__ = ["has_bare_nanoseconds", "read_batch", "read_rows"]

_BATCH_ROWS: Final = 1000
_UNREADABLE: Final = (ValueError, KeyError, OverflowError, TypeError, pa.ArrowException)


def read_rows(open_file: Callable[[], BinaryIO], limits: Limits, first: int = 2) -> Iterator[Row]:
    """The column names, then the rows, numbered from ``first``."""
    from pyarrow.parquet import ParquetFile

    # In nanoseconds, the year 9999 of an INT96 would overflow.
    with open_file() as stream, ParquetFile(stream, pre_buffer=False, coerce_int96_timestamp_unit="us") as file:
        names, metadata = file.schema_arrow.names, file.metadata
        limits.check_size(metadata.num_rows, len(names))
        limits.check_unpacked(sum(metadata.row_group(at).total_byte_size for at in range(metadata.num_row_groups)))
        yield Row(first - 1, tuple(names))
        line = first
        in_utc = _find_int96(file.schema, names)
        for batch in file.iter_batches(_BATCH_ROWS, use_threads=False):
            yield from read_batch(batch, limits, line, in_utc)
            line += batch.num_rows


def _find_int96(leaves: Iterable[Any], names: Sequence[str]) -> set[int]:
    """Return the columns that hold INT96 timestamps, in which Spark stores UTC without saying so."""
    paths = [f"{leaf.path}." for leaf in leaves if leaf.physical_type == "INT96"]
    return {at for at, name in enumerate(names) if any(path.startswith(f"{name}.") for path in paths)}


def has_bare_nanoseconds(kind: pa.DataType) -> bool:
    """Return whether a type holds nanoseconds without a zone: what Arrow makes of INT96, but also of local times."""
    if pa.types.is_timestamp(kind):
        return kind.unit == "ns" and kind.tz is None
    return any(has_bare_nanoseconds(kind.field(at).type) for at in range(kind.num_fields))


def read_batch(batch: pa.RecordBatch, limits: Limits, first: int = 1, in_utc: Container[int] = ()) -> Iterator[Row]:
    """Every row of a batch, blank ones too, numbered from ``first``. ``in_utc``: columns whose bare times are UTC."""
    columns = [_read_column(array, first, at, limits, at in in_utc) for at, array in enumerate(batch.columns)]
    for at in range(batch.num_rows):
        yield Row(first + at, trim_cells([column[at] for column in columns]))


def _read_column(array: pa.Array, first: int, column: int, limits: Limits, is_utc: bool) -> list[Cell]:
    if (coarser := _drop_nanoseconds(array.type, "+00:00" if is_utc else None)) != array.type:
        with suppress(*_UNREADABLE):
            array = array.cast(coarser, safe=False)
    try:
        values = [_simplify(value) for value in array.to_pylist(maps_as_pydicts="strict")]
    except _UNREADABLE:  # Arrow holds values that Python cannot, such as the year 20000
        values = [_read_scalar(scalar, line, column) for line, scalar in enumerate(array, first)]
    return [
        clean_text(value, line, column, limits.cell) if isinstance(value, str) else value
        for line, value in enumerate(values, first)
    ]


def _drop_nanoseconds(kind: pa.DataType, zone: str | None) -> pa.DataType:
    """Return a type with microseconds in place of nanoseconds, which Python's times cannot hold.

    Timestamps without a zone get ``zone``.
    """
    if pa.types.is_timestamp(kind):
        return pa.timestamp("us" if kind.unit == "ns" else kind.unit, kind.tz or zone)
    if pa.types.is_time64(kind):
        return pa.time64("us")
    if pa.types.is_struct(kind):
        return pa.struct([field.with_type(_drop_nanoseconds(field.type, zone)) for field in kind])
    if pa.types.is_map(kind):
        items = kind.item_field.with_type(_drop_nanoseconds(kind.item_type, zone))
        return pa.map_(kind.key_field, items, kind.keys_sorted)
    if pa.types.is_dictionary(kind):
        return pa.dictionary(kind.index_type, _drop_nanoseconds(kind.value_type, zone), kind.ordered)
    if pa.types.is_list(kind) or pa.types.is_large_list(kind) or pa.types.is_fixed_size_list(kind):
        inner = _drop_nanoseconds(kind.value_type, zone)
        return kind if inner == kind.value_type else pa.large_list(inner)
    return kind


def _read_scalar(scalar: pa.Scalar, line: int, column: int) -> Any:
    try:
        return _simplify(scalar.as_py(maps_as_pydicts="strict"))
    except _UNREADABLE:
        return BadCell("?", f"isi sel {cell_name(line, column)} tidak dapat dibaca", "periksa nilai dan tipe kolomnya")


def _simplify(value: Any) -> Any:
    match value:
        case str() | int() | None:
            return value
        case bytes():
            return value.decode()
        case dict():
            return {key: simple for key, item in value.items() if (simple := _simplify(item)) is not None}
        case list():
            return [_simplify(item) for item in value]
        case datetime() if value.time() == time.min and not value.utcoffset():
            return value.date()
        case float() if value != value:  # pandas writes NaN for a missing value, and then floats for whole numbers
            return None
        case float() if value.is_integer() and abs(value) <= 2**53:
            return int(value)
    return value
