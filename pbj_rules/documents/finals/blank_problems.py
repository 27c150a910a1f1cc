"""Describes the blanks of a final paper so that one round of filling them is enough."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from html import unescape
from zlib import crc32

from pbj_rules.documents.fields.blanks import Undecided
from pbj_rules.documents.fields.declared import MAX_ROWS, Entry
from pbj_rules.documents.fields.places import find_entry, list_entries
from pbj_rules.documents.ooxml.text import strip_tags
from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.papers.parties import FIRST_RANK, NO_WINNER
from pbj_rules.documents.papers.rendering import BoundTemplate
from pbj_rules.documents.templates.case_pictures import ATTACHMENTS
from pbj_rules.engine.case.parts import PACKAGE_CHOICES
from pbj_rules.engine.case.terms import TEAM
from pbj_rules.engine.regulation.library import shipped_regulations
from pbj_rules.errors import Problem
from pbj_rules.inputs.paper_keys import find_paper
from pbj_rules.inputs.places import value_at
from pbj_rules.values.parse import SIGNED

_TAG = "\ufdef"  # a noncharacter, which no text of a case may hold
_AROUND = 40  # characters quoted of a paragraph's start, and on each side of a blank
_RECORD_FAILURE = (
    "catat tender gagal dalam `isian.ba-tender-gagal` beserta `sebab`-nya, dan terbitkan hanya naskah yang tidak "
    "menyebut pemenang (`--only`); bila semua gugur dan `sebab_gagal` ditanyakan, jawab `tidak-ada-yang-lulus`"
)
_ATTACH = "unggah di halaman Lampiran paket, sebagai “Foto atau berkas lain” yang tidak rahasia"
_EXAMPLES = {
    "rupiah": "850000000",
    "jumlah": "3",
    "bilangan": "2,5",
    SIGNED: "2,5",
    "ukuran": "3 unit",
    "ya-tidak": "ya",
}
_SMALLEST_TEAM = 3
_COUNTS = ("jumlah_penawaran_perpanjangan", "jumlah_penawaran", "jumlah_peserta")


def list_blank_problems(bound: BoundTemplate) -> Iterator[Problem]:
    """Yield a problem for each value, with the words around the first blank that prints it."""
    first, paper = {one.path: one for one in reversed(bound.blanks.met)}, bound.production
    quotes = _quote_blanks(bound) if first else {}
    told: set[str] = set()
    for path in bound.blanks.paths():
        blank, cited = first[path], find_paper(path, "nomor")
        remedy = _ATTACH if path == ATTACHMENTS else ""
        if cited and blank.reason and cited != paper.key:  # the register lacks it
            name = cited.id if cited.number == 1 else cited.name
            remedy = f"terbitkan `{name}` dahulu; naskah itu mendapat nomornya ketika terbit"
            remedy += f". Bila sudah terbit di tempat lain, isi `{path}`"
        if path == NO_WINNER and blank.reason:
            remedy = _RECORD_FAILURE
        if isinstance(blank, Undecided):
            remedy = (
                "kasus belum sampai pada langkah itu, atau keputusannya tidak menghasilkan nilai ini; "
                "lanjutkan kasusnya, atau beri `| default(…)` dalam templat"
            )
        where = f" pada “{quotes[path]}”" if path in quotes else ""
        source = _whereabouts(path) + (_describe_unknown_names(bound.values) if path.startswith("pejabat.") else "")
        cells = {path: blank.title}
        if not blank.reason:
            cells = _repeat_rows(bound, _list_cells(bound, path) or cells)
        for place, title in cells.items():
            if place in told:
                continue
            told.add(place)
            asked, alternatives = _prefer_first_appointer(bound, place)
            yield Problem(
                f"naskah `{paper.id}` belum lengkap: {blank.reason or title}{where}",
                path=asked,
                expected=_describe_type(bound, place),
                remedy=remedy or f"isi `{asked}`{source}{alternatives}",
                kode="naskah-belum-lengkap",
            )


def _prefer_first_appointer(bound: BoundTemplate, place: str) -> tuple[str, str]:
    """Return the place to ask for, and its alternatives. While nobody is named, the first role serves every law."""
    profile = bound.values.profile
    roles = profile.templates.definitions.roles
    first, *others = roles.appointers
    name = place.removeprefix(f"pejabat.{roles.default_appointer}.")
    if name == place or not others:
        return place, ""
    if any(profile.defaults.resolve_official(bound.values.case, role) for role in roles.appointers):
        return place, ""
    alternatives = " atau ".join(f"`pejabat.{role}`" for role in others)
    return f"pejabat.{first}.{name}", f"; bila ia bukan {roles.appointers[first]}, pakai {alternatives}"


def _repeat_rows(bound: BoundTemplate, cells: dict[str, str]) -> dict[str, str]:
    """Return the cells of a first row for every member or firm that the checks will count."""
    case, paths = bound.values.case, bound.blanks.paths()
    table, count = next(iter(cells)).partition("[1].")[0], 1
    if table == f"pejabat.{TEAM}" and table in paths:
        count = _SMALLEST_TEAM
    elif table == "penyedia" and not case.penyedia:
        count = next((case.fakta[name][-1] for name in _COUNTS if case.fakta.get(name)), 1)
        if any(path.startswith("penyedia[1].penawaran") for path in paths):  # it prints the winner
            cells = cells | {FIRST_RANK: "peringkat; tulis 1 pada pemenangnya"}
    elif FIRST_RANK in cells:
        bids = (
            row
            for row, one in enumerate(case.penyedia, 1)
            if one.get("penawaran") and not one["penawaran"].get("gugur")
        )
        cells = {place.replace("[1]", f"[{row}]", 1): title for row in bids for place, title in cells.items()} or cells
        return {at: title for at, title in cells.items() if value_at({"penyedia": case.penyedia}, at) is None}
    rows = range(1, min(max(count, 1), MAX_ROWS) + 1)
    return {place.replace("[1]", f"[{row}]", 1): title for row in rows for place, title in cells.items()}


def _list_cells(bound: BoundTemplate, path: str) -> dict[str, str]:
    """Return the titles, by place, of what the first row of a missing list needs; nothing for a single value."""
    table = "penyedia" if path == NO_WINNER else path
    fields, case = bound.values.fields, bound.values.case
    met = {one.title for one in bound.blanks.met if one.path == path}
    if (
        path == "paket.perangkat_daerah"
        and "alamat perangkat daerah" in met
        and not bound.values.profile.perangkat_daerah
    ):
        return {path: "perangkat daerah", "paket.alamat_perangkat_daerah": "alamat perangkat daerah"}
    entry = find_entry(fields, table)
    if table not in ("penyedia", f"pejabat.{TEAM}") and (entry is None or entry.kind != "daftar"):
        return {}
    cells = dict(_walk_columns(list_entries(fields, table), f"{table}[1]"))
    team = fields.roles.get(TEAM, "")
    printed = {at: title for at, title in cells.items() if title in met or f"{title} {team}" in met}
    if table != "penyedia":
        return printed or cells
    if path == NO_WINNER:
        printed[FIRST_RANK] = "peringkat; tulis 1 pada pemenangnya"
    printed.setdefault("penyedia[1].nama", cells["penyedia[1].nama"])
    return {at: title for at, title in printed.items() if value_at({"penyedia": case.penyedia}, at) is None}


def _walk_columns(columns: Iterable[Entry], row: str) -> Iterator[tuple[str, str]]:
    for column in columns:
        if column.kind == "kelompok":
            yield from _walk_columns(column.columns, f"{row}.{column.name}")
        elif column.required:
            yield f"{row}.{column.name}", column.title


def _describe_type(bound: BoundTemplate, place: str) -> str:
    entry = find_entry(bound.values.fields, place)
    if entry is None or entry.columns:
        return "terisi"
    if choices := entry.choices or _list_ruled_choices(place):
        return f"pilihan ({', '.join(choices)}), mis. `{choices[0]}`"
    day, row = bound.values.case.tanggal, "".join(re.findall(r"\[(\d+)\]", place)[:1]) or "1"
    serial = crc32(place.encode()) % 900_000 + 100_000  # the checks refuse a number that is used twice
    examples = _EXAMPLES | {"tanggal": day.isoformat(), "nip": f"198001{serial % 19 + 10}2005011{serial // 1000}"}
    examples["npwp"] = f"01{serial}8901000"
    by_name = {"peringkat": row, "tahun_anggaran": str(day.year), "nomor": f"{serial}/CONTOH/{day.year}"}
    example = (by_name | {"nama": f"Nama Contoh {serial}"}).get(entry.name)
    return f"{entry.kind}, mis. `{example or examples.get(entry.kind) or f'Contoh {entry.title}'}`"


def _quote_blanks(bound: BoundTemplate) -> dict[str, str]:
    """Return the passages by path. Blanks of different paths read alike, so it prints again with each one tagged."""
    paths = bound.blanks.paths()
    reasons = {id(one): (one, one.reason) for one in bound.blanks.met}.values()
    try:
        for one, _ in reasons:
            one.reason = f"{_TAG}{paths.index(one.path)}{_TAG}{one.text[1:-1]}"
        parts = bound.trace().value
    finally:
        for one, reason in reasons:
            one.reason = reason
    quotes: dict[str, str] = {}
    for markup in (one for part in bound.compiled.parts for one in parts[part.name].decode().split("</w:p>")):
        pieces = unescape(strip_tags(markup)).split(_TAG)  # text, tag, text and so on
        for at in range(1, len(pieces), 2):
            before, after = "".join(pieces[:at:2]), "".join(pieces[at + 1 :: 2])
            end = after.find("]") + _AROUND
            before = before if len(before) <= 2 * _AROUND else f"{before[:_AROUND]}…{before[-_AROUND:]}"
            quotes.setdefault(paths[int(pieces[at])], before + after[:end] + "…" * (len(after) > end))
    return quotes


def _describe_unknown_names(values: ValueGraph) -> str:
    """Officials are often missing only because the package spells its unit or team otherwise than the profile."""
    package, profile = values.case.paket, values.profile
    unknown = []
    if package.get("perangkat_daerah") and profile.defaults.find_unit(package) not in profile.perangkat_daerah:
        unknown.append(f"perangkat daerah “{package['perangkat_daerah']}”")
    if package.get("kelompok_kerja") and package["kelompok_kerja"] not in profile.kelompok_kerja:
        unknown.append(f"kelompok kerja “{package['kelompok_kerja']}”")
    return f"; profil tidak mengenal {' dan '.join(unknown)}" if unknown else ""


def _whereabouts(path: str) -> str:
    """In which file a path is filled in."""
    if path.startswith("profil."):
        return " pada profil kantor"
    if path.startswith("pejabat."):
        return " pada berkas kasus atau profil kantor"
    return " pada berkas kasus"


def _list_ruled_choices(place: str) -> tuple[str, ...]:
    """The rules, not the field files, list a package's kinds and methods."""
    if place.removeprefix("paket.") not in PACKAGE_CHOICES:
        return ()
    return next((one.fakta[place].nilai for one in shipped_regulations().values() if place in one.fakta), ())
