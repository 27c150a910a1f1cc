"""Migration of a regulation's folder. Its format changes; what it decides does not."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import zip_longest
from pathlib import Path
from typing import Any, Final

from pbj_rules.inputs.formats import KEY, current_tag
from pbj_rules.inputs.migrations.baseline import SECOND, Baseline
from pbj_rules.inputs.migrations.plan import Plan, drop_keys, stamp_version
from pbj_rules.runtime.file_names import quote_path
from pbj_rules.runtime.resources import DEFAULT_REGULATION, HEAD_NAME, rules_directory
from pbj_rules.values.number_words import find_numbers

__all__ = ["mark_local_setting", "migrate_checks", "migrate_regulation"]

_KIND: Final = "aturan"
_CHECKS: Final = "pemeriksaan.yaml"
# By file and list: keys that today follow from the tables, or that no rule reads.
_OBSOLETE: Final[dict[str, dict[str, tuple[str, ...]]]] = {
    "anomali": {"anomali": ("tambahan_baris",)},
    "dokumen": {"dokumen": ("dibuat_oleh", "penanda_tangan", "isi", "urutan_templat", "nama_dalam_teks")},
    "fakta": {"fakta": ("baris", "batas"), "koleksi": ("unsur",)},
    "parameter": {"parameter": ("baris",)},
}
_DEFAULT_BOUNDS: Final = ({"minimum": 0, "maksimum": 10**6}, {"minimum": 0, "maksimum": 10**15})


def migrate_regulation(plan: Plan, folder: Path) -> None:
    """Convert a whole regulation, or update the shipped checks in one whose format is already today's."""
    head = plan.load(folder / HEAD_NAME, _KIND)
    if "sop" in head:
        _convert(plan, folder, head)
    elif head.get(KEY) != current_tag(_KIND):
        migrate_checks(plan, folder, overlay=head.get("id") != DEFAULT_REGULATION)
    if any(file.parent == folder for file in plan.files):
        stamp_version(head, _KIND)
        plan.save(folder / HEAD_NAME, head)


def migrate_checks(plan: Plan, folder: Path, *, overlay: bool) -> None:
    """Correct the checks that were copied from the shipped ones. ``overlay``: add no new ones."""
    if (folder / _CHECKS).is_file():
        baseline = Baseline.load(SECOND, _KIND, rules_directory() / DEFAULT_REGULATION)
        baseline.update(plan, _CHECKS, folder / _CHECKS, overlay=overlay)


def mark_local_setting(parameter: Any, basis: str, *texts: str) -> Iterator[str]:
    """Mark a number that its quotation does not name, which today may not pass as the law's own; yield a note."""
    if basis == "tersurat" and parameter["nilai"] not in next(filter(None, map(find_numbers, texts)), frozenset()):
        parameter["dasar"] = "setelan-lokal"
        yield f"`{parameter['id']}` tetap {parameter['nilai']}, sebagai setelan-lokal: kutipannya tidak menyebutnya"


def _convert(plan: Plan, folder: Path, head: Any) -> None:
    for file in (folder / Path(name).name for name in head["sop"]):
        table = plan.load(file, _KIND)
        rows = table["baris"]
        for row, following in zip_longest(rows, (one["label"] for one in rows[1:])):
            _convert_row(row, following)
        plan.save(file, table)
    for name in _OBSOLETE:
        file = folder / f"{name}.yaml"
        document = plan.load(file, _KIND)
        for message in _convert_vocabulary(name, document):
            plan.note(file, message)
        plan.save(file, document)
    plan.write(folder / "naskah.txt", plan.read(folder / head.get("naskah", "naskah.txt")))
    if head["sop"] != sorted(head["sop"]):
        plan.note(folder, "SOP kini diurutkan menurut nama berkasnya; beri nomor di depannya untuk urutan lain")
    drop_keys(head, "nomor", "tahun", "ditetapkan", "diundangkan", "naskah", "sop", "bawaan")
    if head["id"] == DEFAULT_REGULATION:
        plan.note(
            folder,
            "keputusannya tetap seperti dahulu, tanpa pemeriksaan, tenggat dan perbaikan aturan bawaan yang baru; "
            f"lihat bedanya dengan `pbj diff {quote_path(folder)} "
            f"{quote_path(rules_directory() / DEFAULT_REGULATION)}`",
        )


def _convert_row(row: Any, following: str | None) -> None:
    if row.get("jenis") in ("kegiatan", "keputusan"):
        drop_keys(row, "jenis")
    if isinstance(row.get("waktu"), dict):
        row["waktu"] = row["waktu"]["tertulis"]
    if not row.get("waktu"):
        drop_keys(row, "waktu")
    # Without the key, a row now produces whatever its output column names.
    if "dokumen" not in row and any(item.get("dokumen") for item in row.get("output", ())):
        row.insert(list(row).index("output"), "dokumen", [])
    if (onward := row.get("lanjut")) and onward.get("dasar") == "urutan":
        if str(onward["baris"]) == str(following):
            drop_keys(row, "lanjut")
        else:
            onward["dasar"] = "setelan-lokal"
    for decision in row.get("keputusan", ()):
        drop_keys(decision, "fakta")
        for branch in decision["cabang"]:
            drop_keys(branch, "penanda")
    drop_keys(row, "anomali", "baris_naskah")


def _convert_vocabulary(name: str, document: Any) -> Iterator[str]:
    """Convert one file in place; yield notes on what changes meaning."""
    drop_keys(document, "bukan_dokumen")
    for part, obsolete in _OBSOLETE[name].items():
        for entry in document.get(part, ()):
            if entry.get("urutan_templat") is not None:
                entry.insert(1, "templat", True)
            if part == "parameter":
                yield from mark_local_setting(entry, entry["dasar"], entry["kutipan"])
            if entry.get("turunan"):
                drop_keys(entry["turunan"], "baris")
            if entry.get("batas") and entry["batas"] not in _DEFAULT_BOUNDS:
                yield f"`batas` fakta `{entry['id']}` tidak diperiksa lagi; tulis sebagai pemeriksaan bila perlu"
            drop_keys(entry, *obsolete)
