"""A folder of Parquet files, as Spark, pyarrow and Polars write one: its files, and their partitions as columns."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from itertools import takewhile
from pathlib import Path
from typing import Final
from urllib.parse import unquote

from pbj_rules.bulk.columns import LIMITS
from pbj_rules.errors import InputError
from pbj_rules.importing.tables.cells import Doubt, Row, Sheet
from pbj_rules.importing.tables.sources import open_parquet
from pbj_rules.importing.tables.vocabulary import is_blank
from pbj_rules.runtime.open_files import open_to_read
from pbj_rules.runtime.resources import sort_paths

__all__ = ["is_parquet", "list_data_files", "open_part", "refuse_logged_table"]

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
        repeated = {at: partitions[str(key)] for at, key in enumerate(top.cells) if key in partitions}
        yield Row(0, (*top.cells, *added))
        for row in rows:
            gap = (None,) * (len(top.cells) - len(row.cells))
            yield Row(row.line, (*row.cells, *gap, *added.values()), doubt=_compare(row, repeated))

    return Sheet(name, add_partitions if partitions else stored.rows)


def _compare(row: Row, repeated: Mapping[int, str]) -> Doubt | None:
    """Return a doubt if a row contradicts a partition that its file also has as a column."""
    for at, partition in repeated.items():
        cell = row.cells[at] if at < len(row.cells) else None
        written = "" if cell is None else str(cell).lower()
        is_alike = partition.lower().startswith(written) if written else is_blank(partition)  # a time may be longer
        if not is_alike:
            return Doubt(
                f"isinya berbeda dari nama foldernya, “{partition:.40}”, dan isinya yang dipakai", is_taken=True
            )
    return None


def _read_partitions(file: Path) -> dict[str, str]:
    """Return the values that the folders around a file give, such as `regulasi=berlaku`, outermost first."""
    names = takewhile(lambda name: "=" in name, (folder.name for folder in file.absolute().parents))
    pairs = [name.split("=", 1) for name in reversed(list(names))]
    return {unquote(key): unquote(value).strip() for key, value in pairs}
