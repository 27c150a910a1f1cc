"""How a matched value is printed: the formats on offer, and the tag for one place in a letter."""

from __future__ import annotations

import re
from typing import Final

from pbj_rules.documents.conversion.context import follows_rp, has_fixed_month, is_words
from pbj_rules.documents.conversion.marks import Occurrence, Replacement
from pbj_rules.documents.conversion.vocabulary import list_words, split_words

__all__ = ["FORMATS", "NEW_KINDS", "build_tag", "list_formats", "read_picture", "split_words"]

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
_CASES: Final = {"upper": "upper", "lower": "lower", "caps": "title", "firstcap": "kapital_awal"}
_PICTURE: Final = re.compile(r"(?:[dDmMyY ,./()-]|'[\w ,.:-]*')+")
_TYPED_SEN: Final = re.compile(r",(00(?!\d)|-+|–)")
_TYPED_RUPIAH: Final = re.compile(r"\s*(rupiah)\b", re.IGNORECASE)
_BEFORE_MONTH: Final = re.compile(r"\s*(\([^()]*\))?\W*(nama.?)?(bulan|bln)", re.IGNORECASE)


def read_picture(place: Occurrence) -> str:
    """Return the date picture of a Word field, if a date can fill it."""
    picture = dict(place.switches).get("@", "").strip()
    return picture if _PICTURE.fullmatch(picture) else ""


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
    name, absorbed = chosen or _infer_format(place, kind), 0

    def show(name: str) -> str:
        return "{{ " + " | ".join(filter(None, (variable, name, case))) + " }}"

    has_rp = follows_rp((place.lead or place.before) + prefix)
    sen, unit = _TYPED_SEN.match(suffix + place.after), _TYPED_RUPIAH.match(suffix + place.after)
    # A typed ",00" or "rupiah" is only right for a whole amount, so the filter takes it over.
    if kind in ("rupiah", "bilangan") and name in ("rupiah", "rupiah_terbilang", "angka") and (sen or kind == "rupiah"):
        whole = sen[0] if sen else ",00" if re.search(r"[.,]00$", dict(place.switches).get("#", "")) else ""
        tag = show(f'angka_sen("{whole}")' if has_rp or name == "angka" else "rupiah")
        tag += f" ({show('rupiah_huruf')})" if name == "rupiah_terbilang" else ""
        absorbed = sen.end() if sen else 0
    elif kind in ("rupiah", "bilangan") and name in ("rupiah_huruf", "terbilang") and unit:
        tag, absorbed = show(f'rupiah_huruf("{unit[1]}")'), unit.end()
    elif name == "hari_tanggal_terbilang" and not chosen and "tanggal" in list_words(place.before)[-1:]:
        tag = f"{show('tanggal_terbilang')} bulan {show('bulan')} tahun {show('tahun_terbilang')}"
    else:
        tag = show(name)
    tag = prefix + tag + suffix[absorbed:]
    # Not `is not none`: that form marks the letters of earlier releases, whose authors were never asked.
    tag = tag if required else f"{{% if not {variable} is none %}}{tag}{{% endif %}}"
    return Replacement(tag, max(0, absorbed - len(suffix)))


def _is_heading(place: Occurrence) -> bool:
    """A number keeps its own letters, even among capitals."""
    is_code = {"nomor", "no", "kode"} & set(split_words(place.name))
    return place.name.isupper() and (place.before + place.after).isupper() and not is_code


def _infer_format(place: Occurrence, kind: str) -> str:
    in_words = is_words(place)
    if kind == "tanggal":
        return _infer_date_format(place, in_words=in_words)
    if kind == "rupiah":
        picture = dict(place.switches).get("#", "rp")
        return "rupiah_huruf" if in_words else "rupiah" if "rp" in picture.lower() else "angka"
    if kind in ("jumlah", "bilangan"):
        return "terbilang" if in_words else "angka" if kind == "bilangan" else ""  # a year has no separator
    return {"nip": "nip", "npwp": "npwp", "ya-tidak": "ya_tidak"}.get(kind, "")


def _infer_date_format(place: Occurrence, *, in_words: bool) -> str:
    words = list_words(place.name)
    if in_words and not words:  # the words of the day or year before it
        words = [word for word in list_words(place.before) if word in ("tanggal", "tahun")][-1:]
    if picture := read_picture(place):
        name = {"d": "tanggal_saja", "dd": "tanggal_saja", "yyyy": "tahun"}.get(picture.lower(), "")
        if not (name and in_words):
            return f'tanggal_pola("{picture}")'
    elif "tanggal" in words:
        is_part = _BEFORE_MONTH.match(place.after) or has_fixed_month(place)
        name = "hari_tanggal" if words[0] == "hari" else "tanggal_saja" if is_part else "tanggal_panjang"
    elif "romawi" in split_words(place.name):
        name = "bulan_romawi"
    elif "bulan" in words and "tahun" in words:
        return 'tanggal_pola("MMMM yyyy")'
    elif "bulan" in words and "angka" in split_words(place.name):
        return 'tanggal_pola("MM")'
    else:
        name = next((one for one in words if one in ("hari", "bulan", "tahun")), "tanggal_panjang")
    spelled = {"tanggal_saja": "tanggal", "tanggal_panjang": "hari_tanggal"}.get(name, name) + "_terbilang"
    return spelled if in_words and spelled in FORMATS["tanggal"] else name
