"""How a matched value is printed: the formats on offer, and the tag for one place in a letter."""

from __future__ import annotations

import re
from typing import Final

from pbj_rules.documents.conversion.marks import Occurrence

__all__ = ["FORMATS", "NEW_KINDS", "build_tag", "list_formats", "split_words"]

NEW_KINDS: Final = {
    "teks": "teks satu baris",
    "paragraf": "teks panjang",
    "tanggal": "tanggal",
    "rupiah": "nilai rupiah",
    "bilangan": "bilangan",
}
# Filters with an example each; the first of a group is its default.
FORMATS: Final = {
    "rupiah": {
        "rupiah": "Rp2.000,00",
        "rupiah_huruf": "dua ribu rupiah",
        "rupiah_terbilang": "Rp2.000,00 (dua ribu rupiah)",
    },
    "bilangan": {"angka": "2.000", "terbilang": "dua ribu", "jumlah_terbilang": "2.000 (dua ribu)"},
    "tanggal": {
        "tanggal_panjang": "18 Maret 2020",
        "tanggal_angka": "18/03/2020",
        "hari_tanggal": "Rabu, 18 Maret 2020",
        "hari_tanggal_terbilang": "Rabu tanggal delapan belas bulan Maret tahun …",
        "hari": "Rabu",
        "tanggal_saja": "18",
        "tanggal_terbilang": "delapan belas",
        "bulan": "Maret",
        "bulan_romawi": "III",
        "tahun": "2020",
        "tahun_terbilang": "dua ribu dua puluh",
    },
    "teks": {"upper": "HURUF BESAR", "title": "Huruf Awal Besar", "lower": "huruf kecil"},
}
_CASES: Final = {"upper": "upper", "lower": "lower", "caps": "title", "firstcap": "capitalize"}
_PICTURES: Final = {
    "dddd?": "hari",
    "dd?": "tanggal_saja",
    "mmmm?": "bulan",
    "y+": "tahun",
    "ddd.*": "hari_tanggal",
    ".*mmm.*": "tanggal_panjang",
    ".*": "tanggal_angka",
}
_AFTER_RP: Final = re.compile(r"\bRp\.?\s*$", re.IGNORECASE)


def split_words(name: str) -> list[str]:
    """Split ``Nama_PPK``, ``namaPPK`` or ``PPKNama`` into lower-case words."""
    return re.findall(r"[^\W\d_]+|\d+", re.sub(r"(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})", " ", name).lower())


def list_formats(kind: str) -> list[str]:
    """Return the formats that a kind of value can take."""
    groups = {"rupiah": ("rupiah", "bilangan"), "jumlah": ("bilangan",)}.get(kind, (kind,))
    return [name for group in (*groups, "teks") for name in FORMATS.get(group, ())]


def build_tag(place: Occurrence, variable: str, kind: str, chosen: str, *, required: bool) -> str:
    """Return the tag for a place. Without a chosen format, its switches, its name and the words around it decide."""
    case = next((_CASES[word.lower()] for sign, word in place.switches if sign == "*" and word.lower() in _CASES), "")
    if chosen in FORMATS["teks"]:
        case, chosen = chosen, ""
    elif not case and place.mark.startswith("[") and _is_heading(place):
        case = "upper" if kind in ("teks", "paragraf") else ""
    # Braces in a switch must not become a tag.
    prefix, suffix = (re.sub("[{}]", "", dict(place.switches).get(sign, "")) for sign in "bf")
    filters = [chosen or _infer_format(place, kind)]
    if _AFTER_RP.search(place.before + prefix):
        filters = {"rupiah": ["angka"], "rupiah_terbilang": ["angka", "rupiah_huruf"]}.get(filters[0], filters)
    if filters == ["rupiah_huruf"] and (suffix + place.after).lstrip().lower().startswith("rupiah"):
        filters = ["terbilang"]
    first, *rest = ("{{ " + " | ".join(filter(None, (variable, name, case))) + " }}" for name in filters)
    tag = prefix + first + "".join(f" ({one})" for one in rest) + suffix
    return tag if required else f"{{% if {variable} is not none %}}{tag}{{% endif %}}"


def _is_heading(place: Occurrence) -> bool:
    """A number keeps its own letters, even among capitals."""
    is_code = {"nomor", "no", "kode"} & set(split_words(place.name))
    return place.name.isupper() and (place.before + place.after).isupper() and not is_code


def _infer_format(place: Occurrence, kind: str) -> str:
    words = split_words(place.name)
    switches = {word.lower() for sign, word in place.switches if sign == "*"}
    in_words = bool({"terbilang", "huruf", "cardtext", "dollartext"} & {*words, *switches})
    if kind == "tanggal":
        return _infer_date_format(place, words, in_words=in_words)
    if kind == "rupiah":
        picture = dict(place.switches).get("#", "rp")
        return "rupiah_huruf" if in_words else "rupiah" if "rp" in picture.lower() else "angka"
    if kind in ("jumlah", "bilangan"):
        return "terbilang" if in_words else "angka" if kind == "bilangan" else ""  # a year has no separator
    return {"nip": "nip", "npwp": "npwp", "ya-tidak": "ya_tidak"}.get(kind, "")


def _infer_date_format(place: Occurrence, words: list[str], *, in_words: bool) -> str:
    if picture := dict(place.switches).get("@", "").strip().lower():
        name = next(name for pattern, name in _PICTURES.items() if re.fullmatch(pattern, picture, re.DOTALL))
    elif {"tanggal", "tgl"} & set(words):
        is_part = re.match(r"\W*bulan", place.after, re.IGNORECASE)
        name = "hari_tanggal" if words[0] == "hari" else "tanggal_saja" if is_part else "tanggal_panjang"
    elif "romawi" in words:
        name = "bulan_romawi"
    else:
        name = next((one for one in words if one in ("hari", "bulan", "tahun")), "tanggal_panjang")
    spelled = {"tanggal_saja": "tanggal", "tanggal_panjang": "hari_tanggal"}.get(name, name) + "_terbilang"
    return spelled if in_words and spelled in FORMATS["tanggal"] else name
