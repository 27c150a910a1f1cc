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
from pbj_rules.importing.headings import Headings
from pbj_rules.importing.incoming import load_source, read_rows
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.targets import Target, target_named
from pbj_rules.office.parts import OfficeParts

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
    target = target_named(OfficeParts(), "isian.hps.rincian")
    yield growing("rows in an imported cost plan", 960, write_cost_plan, partial(read_cost_plan, target))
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


def write_cost_plan(size: int) -> str:
    """A summary above its sections, each with an unused row of a price list."""
    headings = "No;Uraian;Volume;Satuan;Harga Satuan;Jumlah"
    summary, details, total = [], [], 0
    for section in range(1, size // 10 + 1):
        prices = [1000 * (section + number) for number in range(7)]
        amount = 2 * sum(prices)
        details.append(f";BAGIAN {section};;;;")
        details += [f"{number};Butir {number};2;m2;{price};{2 * price}" for number, price in enumerate(prices, 1)]
        details += ["8;Tidak dipakai;;Ls;5000000;0", f";Jumlah;;;;{amount}"]
        summary.append(f"{section};Bagian {section};1;paket;{amount};{amount}")
        total += amount
    return "\n".join((headings, *summary, f";Jumlah;;;;{total}", headings, *details))


def read_cost_plan(target: Target, text: str) -> None:
    account = Account()
    tables = Headings(None, target).find_tables(load_source(text), account)
    read_rows(target, tables[:1], account)
    assert account.total is not None
    assert not account.questions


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
