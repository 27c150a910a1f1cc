"""How time grows with what there is more of."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Mapping
from functools import partial
from itertools import islice
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final, TypeVar

import yaml

from benchmarks.cases import cases
from benchmarks.measuring import ROOT, Measurement, grows, here
from pbj_rules import Engine, Office

BOUGHT: Final = ROOT / "samples" / "proses-utama" / "tender-yang-diketik.yaml"
DECIDED: Final = {"kasus": "contoh", "sop": "panjang", "tanggal": "2020-04-01", "fakta": {"jumlah": 3}}

Given = TypeVar("Given")


def growth() -> Iterator[Measurement]:
    engine, office = Engine.default(), Office.open()
    different = list(islice(cases(), 1600))
    yield growing(
        "cases", 1600, lambda size: different[:size], lambda some: [engine.evaluate(case).to_json() for case in some]
    )
    yield growing("bidders in a case", 4800, bidding, lambda case: engine.evaluate(case).to_json())
    yield growing("rows in the table of a paper", 480, estimate, lambda case: office.render(case, only=["hps"]))
    with TemporaryDirectory() as folder:
        ruled = partial(long_sop, Path(folder))
        yield growing("decisions of an SOP", 800, ruled, lambda engine: engine.evaluate(DECIDED).to_json())


def growing(of: str, most: int, given: Callable[[int], Given], work: Callable[[Given], object]) -> Measurement:
    """``given``: what there is to work on, of a size; making it is not measured."""
    turns = {f"{size}": here(partial(work, given(size))) for size in (most // 16, most // 4, most)}
    return Measurement(f"Growth with the number of {of}", turns, [grows(1.05)], unit="ms")


def bidding(size: int) -> dict[str, Any]:
    """Many who register."""
    bidders = [{"nama": f"PT Contoh {number}", "npwp": f"{number:015}"} for number in range(size)]
    return {**DECIDED, "sop": "registrasi-penyedia", "fakta": {}, "penyedia": bidders, "daftar_hitam": []}


def estimate(size: int) -> Mapping[str, Any]:
    """A package of many goods."""
    case: dict[str, Any] = yaml.safe_load(BOUGHT.read_text())
    case["isian"]["hps"]["rincian"] = [
        {"uraian": f"Barang contoh {number}", "volume": "3 unit", "harga_satuan": 512000 + number}
        for number in range(size)
    ]
    return case


def long_sop(home: Path, size: int) -> Engine:
    """Rules whose every row decides something."""
    rows = [
        {
            "label": f"{number}",
            "kegiatan": "Memeriksa jumlah: jika cukup diteruskan; jika kurang dihentikan",
            "pelaksana": {"peran": "petugas"},
            "keputusan": [
                {
                    "id": f"keputusan-{number}",
                    "judul": f"Keputusan {number}",
                    "cabang": [
                        branch(number, "cukup", "jumlah >= 3", f"{number + 1}" if number < size else "selesai"),
                        branch(number, "kurang", "jumlah < 3", "selesai"),
                    ],
                }
            ],
        }
        for number in range(1, size + 1)
    ]
    files = {
        "regulasi": {"id": "contoh-panjang", "judul": "Peraturan contoh"},
        "peran": {"peran": [{"id": "petugas", "nama": "Petugas"}]},
        "fakta": {"fakta": [{"id": "jumlah", "judul": "Jumlah", "tipe": "jumlah", "pertanyaan": "Berapa?"}]},
        "panjang": {
            "sop": "panjang",
            "judul": "SOP contoh",
            "kolom": [{"judul": "Petugas", "peran": "petugas"}],
            "baris": rows,
        },
    }
    folder = home / f"{size}"
    folder.mkdir()
    for name, content in files.items():
        (folder / f"{name}.yaml").write_text(json.dumps(content))  # which is YAML, too
    return Engine.with_regulations(folder, evaluator="plain")


def branch(number: int, value: str, condition: str, following: str) -> dict[str, str]:
    return {
        "aturan": f"{value}-{number}",
        "nilai": value,
        "jika": condition,
        "lanjut": following,
        "kutipan": f"jika {value}",
    }
