"""The capacity of one computer, from the measurements: fills in `skala.md` beside this file."""

from __future__ import annotations

from collections import defaultdict
from math import ceil
from pathlib import Path
from typing import Final

from benchmarks.results import Results
from pbj_rules.values.formatting import angka

PAGE: Final = Path(__file__).resolve().parents[1] / "docs" / "kantor/skala.md"
DAY: Final = 24 * 3600
DISTRICT: Final = 200  # clerks
MILLION: Final = 1_000_000


def write_scale(results: Results) -> None:
    """Write the page, once the parts that it needs have been measured."""
    if not {"batch", "papers"} <= results.keys():
        return
    took = {name: median for part in results.values() for one in part for name, median in one.medians.items()}
    speedup = took["1 process"] / took["2 processes"]
    figures = {
        "gb_hasil": MILLION * took["answers only"] / 1e9,
        "gb_lengkap": MILLION * took["complete package"] / 1e9,
        "mb_memori": took["large run"] / 1e6,
        "kali": speedup,
    }
    for work, name in {"kasus": "1 process", "berkas": "decisions and checks", "naskah": "all papers"}.items():
        figures |= {f"{work}_sehari": DAY / took[name], f"{work}_sehari_semua": DAY / took[name] * speedup}
    template = Path(__file__).with_name("skala.md").read_text()
    said = {name: rounded(figure) for name, figure in figures.items()}
    PAGE.write_text(template.format_map(defaultdict(lambda: "belum diukur", said | describe_load(results))))


def describe_load(results: Results) -> dict[str, str]:
    """Return the figures of part `load`, if it has been measured."""
    took = {name: median for one in results.get("load", ()) for name, median in one.medians.items()}
    if not took:
        return {}
    clerks = int(took["clerks"])
    return {
        "pegawai": angka(clerks),
        "inti": angka(ceil(2 * DISTRICT / clerks)) if clerks else "tidak dapat ditaksir",
        "kali_proses": rounded(took["1 worker"] / took["2 workers"]),
        "ms_server": rounded(2 * took["2 workers"] * 1e3),
        "ms_database": rounded(took["PostgreSQL"] * 1e3),
        "mb_proses": rounded(took["largest worker"] / 1e6),
        "simpanan_diakui": angka(int(took["acknowledged saves"])),
        "hilang": angka(int(took["lost"])),
        "nomor_ganda": angka(int(took["repeated or skipped numbers"])),
        "gagal": angka(int(took["failed requests"])),
    }


def rounded(figure: float) -> str:
    """Two digits, as Indonesians write them: nobody plans with more."""
    rough = float(f"{figure:.2g}")
    return angka(int(rough)) if rough >= 10 else f"{rough:g}".replace(".", ",")
