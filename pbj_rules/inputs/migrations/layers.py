"""Migration of layers that listed each sort of change under a key of its own and needed no verbatim quotation."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import zip_longest
from pathlib import Path
from typing import Any, Final

from attrs import Factory, frozen

from pbj_rules.inputs import read_text
from pbj_rules.inputs.migrations.plan import Plan, drop_keys, stamp_version
from pbj_rules.inputs.migrations.rules import mark_local_setting
from pbj_rules.runtime.resources import LAYER_NAME

__all__ = ["migrate_layer"]

_TEXT: Final = "naskah.txt"
# Today every point quotes its law. A migration cannot know the words, so it says that they are missing.
_UNQUOTED: Final = "(bunyinya belum dicatat)"
_CITATION: Final = ("dasar", "kutipan", "anomali", "penjelasan")
_CHANGES: Final = ("parameter", "cabang", "cabang_dihapus", "baris_dihapus", "pelaksana", "peran", "bacaan")


def migrate_layer(plan: Plan, folder: Path, beneath: Sequence[Path]) -> None:
    """Convert a layer. ``beneath``: the folders under it, the whole regulation first, already in the plan."""
    file = folder / LAYER_NAME
    layer = plan.load(file, "aturan")
    if "naskah" not in layer:
        return
    parts = (read_text(plan.read(one).decode("utf-8-sig"), str(one)).plain() for one in beneath[0].glob("*.yaml"))
    tables = {part["sop"]: part["baris"] for part in parts if "baris" in part}
    name = re.sub(r"-([0-9]+)-([0-9]{4})$", r" \1/\2", layer["id"]).replace("-", " ").title()
    text = _LawText(name, "".join(plan.read(one / _TEXT).decode() for one in beneath[1:]))
    start, end = layer["berlaku"]["sejak"], layer["berlaku"].get("sampai")
    layer["berlaku"] = {"sejak": start["tanggal"], "menurut": text.cite(start["menurut"], _UNQUOTED)}
    layer.insert(list(layer).index("dasar"), "sebutan", name)
    if ended := [one for one in layer.get("diteruskan", ()) if not one["berlaku"]]:
        layer["dicabut"] = [
            {"id": one["id"], "menurut": [text.cite("Pasal yang belum dicatat", _UNQUOTED)], "isi": one["sumber"]}
            for one in ended
        ]
    for point in layer["pengecualian"]:
        for parameter in point.get("parameter", ()):
            cited = {"dasar": "tersurat", "kutipan": "", "penjelasan": point["isi"], **point, **parameter}
            for message in mark_local_setting(parameter, cited["dasar"], cited["kutipan"], cited["penjelasan"]):
                plan.note(file, message)
        _convert_point(point, text, tables)
    plan.write(folder / _TEXT, plan.read(folder / layer["naskah"]) + "".join(text.sections).encode())
    drop_keys(layer, "naskah", "diteruskan")
    stamp_version(layer, "aturan")
    plan.save(file, layer)
    plan.note(file, f"ganti setiap “{_UNQUOTED}” dengan bunyi pasalnya, di sini dan dalam {_TEXT}")
    if end:
        plan.note(file, f"`sampai` ({end['tanggal']}) dihapus: lapisan kini berlaku sampai lapisan di atasnya mulai")


@frozen
class _LawText:
    """The sections that a layer's text gains, so that each quotation stands under its article."""

    name: str
    beneath: str
    sections: dict[str, None] = Factory(dict)

    def cite(self, article: str, quote: str) -> dict[str, str]:
        heading = " ".join(article.split()).removesuffix(f" {self.name}").replace(" dan ", " serta ")
        if f"### {heading}" in self.beneath:  # the same heading would amend the article of the law beneath
            heading += " dalam"
        self.sections[f"\n### {heading}\n{quote}\n"] = None
        return {"tempat": heading, "kutipan": quote}


def _convert_point(point: Any, text: _LawText, tables: Mapping[str, Any]) -> None:
    quoting = [*point.get("parameter", ()), *point.get("cabang", ()), point.get("baris_dihapus") or {}]
    quotes = dict.fromkeys(one["kutipan"] for one in (point, *quoting) if one.get("kutipan")) or [_UNQUOTED]
    point.insert(list(point).index("pasal"), "menurut", [text.cite(point["pasal"], quote) for quote in quotes])
    source = f"Sumber{'' if point['terverifikasi'] else ' (belum diverifikasi)'}: {point['sumber']}"
    point["keterangan"] = f"{point.get('keterangan', '')} {source}".strip()
    readings = [{"id" if key == "anomali" else key: one[key] for key in one} for one in point.get("bacaan", ())]
    changes = {
        "parameter": point.get("parameter"),
        "peran": point.get("peran"),
        "anomali": readings,
        "sop": list(_convert_tables(point, tables)),
    }
    drop_keys(point, "pasal", "kutipan", "terverifikasi", "sumber", *_CHANGES)
    if any(changes.values()):
        point["ubah"] = {key: change for key, change in changes.items() if change}


def _convert_tables(point: Any, tables: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the changes of a point nested by table, row and decision."""
    branches = {one["aturan"]: dict(one) for one in point.get("cabang", ())}
    branches |= {name: {"aturan": name, "hapus": "semua"} for name in point.get("cabang_dihapus", ())}
    certainty = "tinggi" if point["terverifikasi"] else "sedang"
    performers = {one["baris"]: {**one, "keyakinan": certainty} for one in point.get("pelaksana", ())}
    removal = point.get("baris_dihapus") or {"baris": ()}
    for sop, rows in sorted(tables.items()):
        gone = [name.partition("/")[2] for name in removal["baris"] if name.startswith(f"{sop}/")]
        changed = []
        for row, following in zip_longest(rows, (one["label"] for one in rows[1:])):
            change = _convert_row(row, following, branches, gone, removal)
            if performer := performers.pop(f"{sop}/{row['label']}", None):
                change["pelaksana"] = {key: value for key, value in performer.items() if key != "baris"}
            if change and row["label"] not in gone:
                changed.append({"label": row["label"], **change})
        if gone or changed:
            yield {key: value for key, value in {"sop": sop, "hapus": gone, "baris": changed}.items() if value}
    if unplaced := [*branches, *performers]:
        raise KeyError(", ".join(unplaced))


def _convert_row(
    row: Any, following: str | None, branches: dict[str, Any], gone: Sequence[str], removal: Any
) -> dict[str, Any]:
    """Return the change to one row, taking its branches out of ``branches`` and leading it past removed rows."""
    citation = {key: removal[key] for key in _CITATION if key in removal}
    if "keputusan" not in row:
        target = row["lanjut"]["baris"] if "lanjut" in row else following
        return {"lanjut": {"baris": removal["lanjut"], **citation}} if target in gone else {}
    decisions = []
    for decision in row["keputusan"]:
        changed = []
        for branch in decision["cabang"]:
            change = branches.pop(branch["aturan"], {})
            if "hapus" not in change and change.get("lanjut", branch["lanjut"]) in gone:
                change |= {"aturan": branch["aturan"], "lanjut": removal["lanjut"], **citation}
            if change:
                changed.append(change)
        if changed:
            decisions.append({"id": decision["id"], "cabang": changed})
    return {"keputusan": decisions} if decisions else {}
