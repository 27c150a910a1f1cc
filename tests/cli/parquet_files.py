"""Cases in a Parquet file, for `pbj batch`."""

from __future__ import annotations

from pathlib import Path

COLUMNS = {
    "kasus": "contoh",
    "sop": "prakualifikasi",
    "tanggal": "2020-04-01",
    "paket.nama": "2020",
    "paket.pagu": 12_000_000_000,
    "fakta.jumlah_peserta": 2,
    "fakta.jumlah_peserta_perpanjangan": 5,
    "fakta.jumlah_lulus": 3,
    "penyedia[1].nama": None,
}


def write_parquet(file: Path) -> None:
    import pyarrow
    from pyarrow import parquet

    parquet.write_table(pyarrow.Table.from_pylist([COLUMNS, COLUMNS]), file)
