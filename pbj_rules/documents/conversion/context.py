"""What the text around a mark says about it. Each test asks for a fixed wording; anything else is left to the user."""

from __future__ import annotations

import re
from typing import Final

from pbj_rules.documents.conversion.marks import CONTEXT, MASK, Occurrence
from pbj_rules.documents.conversion.vocabulary import DATE_PARTS, fold, list_words, load_vocabulary, split_words
from pbj_rules.values.formatting import DAYS, MONTHS

__all__ = [
    "continues_date",
    "dates_number",
    "find_date_part",
    "find_label",
    "find_scale",
    "follows_figure",
    "follows_rp",
    "has_fixed_month",
    "is_cited",
    "is_count",
    "is_countersigned",
    "is_dateline",
    "is_fragment",
    "is_heading_number",
    "is_signing_line",
    "is_words",
    "precedes_figure",
    "read_sentence",
]  # fmt: skip

_PICTURE_PARTS: Final = {"ddd": "hari", "d": "tanggal", "m": "bulan", "y": "tahun"}
_BRACKETS: Final = r"\s*(?:\([^()]*\)\s*)?"


def _split_gap(place: Occurrence) -> tuple[str, int]:
    """Return the text since the previous mark, and its line breaks; a full stop if that mark is out of sight."""
    _, found, gap = place.lead.rpartition(MASK)
    return (gap, gap.count("\n")) if found else ("tanpa tanda.", 0)


def _split_lines(place: Occurrence) -> tuple[str, str]:
    """Return the last line of text above the mark, and the mark's line up to it."""
    above, _, line = place.lead.rpartition("\n")
    return above.rstrip().rpartition("\n")[2], line


def find_label(place: Occurrence) -> list[str]:
    """Return the words that lead up to a mark, back to a punctuation mark or a conjunction."""
    line = re.sub(r"\b(no|tgl)\.", r"\1 ", _split_lines(place)[1], flags=re.IGNORECASE)
    line = re.sub(r"\bRp\.?\s*$", "", line).rstrip(" \t:")
    context = load_vocabulary()["konteks"]
    stops = "|".join((*context["rujukan"], *context["sambung"]))
    return list_words(re.split(rf"[,.;:{MASK}]|\b(?:{stops})\b", line, flags=re.IGNORECASE)[-1])


def read_sentence(place: Occurrence) -> str:
    """Return the sentence or table row around a mark, as far as it is in sight, without its marks."""
    stop = r"(?<=[a-z\0)]{4})\.\s|(?<=[\0)])\.\s|\n"
    after = re.sub(r"\w+$", "", place.after) if len(place.after) >= CONTEXT else place.after  # a word cut in two
    after = re.sub(r"\[[^\]]*\]*|\$?\{[^}]*\}*|«[^»]*»?|<<[^>]*>*", MASK, after)
    return f"{re.split(stop, place.lead)[-1]} {re.split(stop, MASK + after)[0]}".replace(MASK, " ")


def find_scale(place: Occurrence) -> str:
    """Return the multiple that the text gives a figure, as in "[HPS] juta" or "(dalam juta rupiah): [HPS]"."""
    scales = "|".join(load_vocabulary()["konteks"]["kelipatan"])
    found = re.match(rf"{_BRACKETS}\(?(?:dalam )?({scales})\b", place.after, re.IGNORECASE) or re.search(
        rf"(?:\bdalam |\((?:Rp\.? ?)?)({scales})\b[^.\0]*$", _split_lines(place)[1], re.IGNORECASE
    )
    return found[1] if found else ""


def is_cited(place: Occurrence) -> bool:
    """Whether the mark stands in a reference to another paper."""
    above, line = _split_lines(place)
    if fold(line) <= {"nomor", "tanggal", "surat"} and above.endswith(":"):
        return True
    is_labelled = fold(line) and fold(line) <= {"nomor", "tanggal"}
    sentence = re.split(r"(?<=[a-z]{4})\. ", f"{above} {line}" if is_labelled else line)[-1]
    return not set(split_words(sentence)).isdisjoint(load_vocabulary()["konteks"]["rujukan"])


def is_heading_number(place: Occurrence) -> bool:
    """Whether this is the first line that says just "Nomor:", and it stands under a heading or a letterhead."""
    above, line = _split_lines(place)
    is_first = not re.search(r"^\s*(nomor|no\b\.?)\s*:?\s*\S*[\d\0].*\n", place.lead, re.IGNORECASE | re.MULTILINE)
    is_sentence = len(re.findall(r"\b[a-z]{3,}\b(?![.@:])", above)) > 2
    is_annex = "lampiran" in split_words(above)
    return fold(line) - {"surat"} == {"nomor"} and is_first and not (is_sentence or is_annex or is_cited(place))


def is_dateline(place: Occurrence) -> bool:
    """Whether the wording is one that only a letter's own date has."""
    is_today = re.search(r"\bhari ini\W*((hari|tanggal)\W*)?$", _split_lines(place)[1], re.IGNORECASE)
    return bool(is_today) or is_signing_line(place)


def is_countersigned(place: Occurrence) -> bool:
    """Whether the mark's line, or a caption just above it, says that someone receives or approves the letter."""
    lines = [line for line in map(str.strip, place.lead.split("\n")) if line][-3:]
    captions = " ".join(line for line in lines if not (line.endswith(".") and len(line.split()) > 6))
    return not set(split_words(captions)).isdisjoint(load_vocabulary()["konteks"]["pihak_lain"])


def is_signing_line(place: Occurrence) -> bool:
    """Whether the mark is the date after a town, as above a signature."""
    above, line = _split_lines(place)
    signed = r"\b(ditetapkan|dikeluarkan|dibuat|ditandatangani) di\b[^.\n]{0,40}\s+(pada )?tanggal\W*$"
    if re.search(signed, f"{above}\n{line}", re.IGNORECASE) and not is_cited(place):
        return True
    town = re.fullmatch(rf"\s*({MASK}|[A-Z][A-Za-z]+( [A-Z][A-Za-z]+){{0,2}}) ?,\s*", line.rpartition("\t")[2])
    is_other = fold(line) & {*DATE_PARTS, "nomor", *map(str.lower, DAYS)} or ":" in line
    if town and town[1] == MASK and fold(place.previous).isdisjoint({"tempat", "kota"}):
        return False
    goes_on = fold(re.split(r"[\[{$<«\n]", place.after)[0]).difference(DATE_PARTS)
    return bool(town) and not goes_on and not is_other and not above.endswith(":")


def dates_number(place: Occurrence) -> bool:
    """Whether only "tanggal" stands between the previous mark and this one."""
    gap, breaks = _split_gap(place)
    return breaks <= 1 and [word for word in list_words(gap) if word != "pada"] == ["tanggal"]


def find_date_part(place: Occurrence) -> str:
    """Return the first part of a date that the mark prints, if it prints one."""
    if found := re.search("ddd|[dmy]", re.sub("'[^']*'", "", dict(place.switches).get("@", "").lower())):
        return _PICTURE_PARTS[found[0]]
    return "" if is_count(place) else next((word for word in list_words(place.name) if word in DATE_PARTS), "")


def continues_date(previous: str, place: Occurrence) -> bool:
    """Whether a mark goes on with the date whose part ``previous`` stands before it, or repeats it in brackets."""
    (gap, breaks), part = _split_gap(place), find_date_part(place)
    if not part or not fold(gap) <= {part} or breaks > (previous == "hari"):
        return False
    return gap.strip() == "(" or DATE_PARTS.index(previous) < DATE_PARTS.index(part)


def has_fixed_month(place: Occurrence) -> bool:
    return bool(re.match(rf"{_BRACKETS}(bulan\s+)?({'|'.join(MONTHS)})\b", place.after, re.IGNORECASE))


def is_count(place: Occurrence) -> bool:
    """Whether the mark's own unit follows it, as in "[bulan] bulan"."""
    unit = re.match(rf"{_BRACKETS}(hari|bulan|tahun)\b(?! anggaran)", place.after, re.IGNORECASE)
    return unit is not None and unit[1].lower() in fold(place.name) - {"tanggal"} and "tanggal" not in fold(place.name)


def is_fragment(place: Occurrence) -> bool:
    """Whether the mark is only a piece of a longer number."""
    return bool(re.search(r"(/ ?|\w-|\d\.)$", place.before) or re.match(r" ?/|[.-]\w", place.after))


def is_words(place: Occurrence) -> bool:
    """Whether the mark spells out a number."""
    said = {*split_words(place.name), *(word.lower() for sign, word in place.switches if sign == "*")}
    return any(word.startswith("terbil") for word in said) or not said.isdisjoint({"huruf", "cardtext", "dollartext"})


def follows_figure(place: Occurrence, *, across_lines: bool) -> bool:
    """Whether nothing but brackets, a unit or "terbilang" stands between the previous mark and this one."""
    gap, breaks = _split_gap(place)
    words = fold(re.sub("^,00?", "", gap))
    return words.issubset(load_vocabulary()["konteks"]["satuan"]) and breaks <= across_lines


def precedes_figure(figure: Occurrence) -> bool:
    """Whether ``figure`` stands in brackets right after the previous mark."""
    return bool(re.fullmatch(r" *(rupiah *)?\( *(Rp\.? *)?", _split_gap(figure)[0], re.IGNORECASE))


def follows_rp(text: str) -> bool:
    return bool(re.search(r"\bRp\.?[^\S\n]*$", text, re.IGNORECASE))
