"""A folder of Parquet files, as Spark, pyarrow and Polars write one: its files, and their partitions as columns."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import takewhile
from pathlib import Path
from typing import Final
from urllib.parse import unquote

from pbj_rules.bulk.columns import LIMITS
from pbj_rules.documents.tables.cells import Row, Sheet, trim_cells
from pbj_rules.documents.tables.sources import open_parquet
from pbj_rules.errors import InputError
from pbj_rules.runtime.open_files import open_to_read
from pbj_rules.runtime.resources import sort_paths

__all__ = ["is_parquet", "list_data_files", "open_part", "refuse_logged_table"]

_NULL_PARTITION: Final = "__HIVE_DEFAULT_PARTITION__"
_LOGS: Final = ("_delta_log", ".hoodie", "metadata/*.metadata.json")  # of Delta Lake, Hudi and Iceberg


def list_data_files(folder: Path) -> list[Path]:
    """Return the files of a folder and its subfolders in order, without markers such as `_SUCCESS` and checksums."""
    files = (path for path in sort_paths(folder.rglob("*")) if path.is_file())
    return [path for path in files if not any(map(_is_marker, path.relative_to(folder).parts))]


def _is_marker(name: str) -> bool:
    return name.startswith(".") or (name.startswith("_") and "=" not in name)


def is_parquet(file: Path) -> bool:
    """Return whether a file is Parquet by its name, though it may be damaged, or by its content."""
    if file.suffix.lower() == ".parquet":
        return True
    with open_to_read(file) as stream:
        return stream.read(4) == b"PAR1"


def refuse_logged_table(folder: Path) -> None:
    """Raise InputError for a table whose log says which files count, since its other files hold former rows."""
    if any(next(folder.glob(pattern), None) for pattern in _LOGS):
        message = "folder ini tabel Delta, Hudi, atau Iceberg, yang juga menyimpan baris yang sudah dihapus"
        raise InputError.of(message, str(folder), remedy="ekspor isinya sebagai Parquet biasa", kode="bukan-tabel")


def open_part(file: Path, name: str, on_blank: Callable[[int], None] | None = None) -> Sheet:
    """Return a file as a sheet of that name, with a column for each partition that the file itself lacks."""
    stored = open_parquet(file, LIMITS, on_blank)
    partitions = _read_partitions(file)

    def add_partitions() -> Iterator[Row]:
        rows = stored.rows()
        top = next(rows, Row(0, ()))
        added = {key: value for key, value in partitions.items() if key not in top.cells}
        yield Row(0, (*top.cells, *added))
        for row in rows:
            gap = (None,) * (len(top.cells) - len(row.cells))
            yield Row(row.line, trim_cells([*row.cells, *gap, *added.values()])) if added else row

    return Sheet(name, add_partitions)


def _read_partitions(file: Path) -> dict[str, str | None]:
    """Return the values that the folders around a file give, such as `regulasi=berlaku`, outermost first."""
    names = takewhile(lambda name: "=" in name, (folder.name for folder in file.absolute().parents))
    pairs = [name.split("=", 1) for name in reversed(list(names))]
    return {unquote(key): None if value == _NULL_PARTITION else unquote(value).strip() for key, value in pairs}
