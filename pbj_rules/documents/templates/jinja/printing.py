"""How values become text of a Word run: checked, escaped, with Word's own line breaks and tabs, blanks in yellow."""

from __future__ import annotations

import re
from datetime import date
from decimal import Decimal
from typing import Any, Final

from markupsafe import Markup, escape

from pbj_rules.documents.fields.blanks import ABSENT, CLOSE, OPEN
from pbj_rules.values.formatting import angka

__all__ = [
    "RESTART",
    "TemplateFaultError",
    "find_special",
    "flatten",
    "printable",
    "properties_at",
    "told",
    "with_runs",
    "without_empty_runs",
]

# What XML 1.0 cannot hold, and control signs that no text needs. Written as what is refused: a class of all that is
# allowed takes ten times as long to compile.
_REFUSED: Final = "\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x84\x86-\x9f\ud800-\udfff\ufffe\uffff"
_UNPRINTABLE: Final = re.compile(f"[{_REFUSED}]")
# What must not stand in a run as it is: besides those markup, line ends, tabs and the marks of blanks.
find_special: Final = re.compile(f"[{_REFUSED}&<>\"'\n\t\r\ufdd0-\ufdef]").search
# Stands for a tab until its run is known: a noncharacter, as the marks of blanks.
_TAB: Final = "\ufdd7"
# Marks the lists that restart in each round of a loop.
RESTART: Final = "pbj-ulang-"
_BREAK: Final = '</w:t><w:br/><w:t xml:space="preserve">'
_TEXT: Final = '<w:t xml:space="preserve">'
# What the runs of tabs and blanks may add to a page, in characters.
_MOST_ADDED: Final = 20_000_000
_YELLOW: Final = '<w:highlight w:val="yellow"/>'
_BLANK: Final = re.compile(f"{OPEN}([^{OPEN}{CLOSE}]*){CLOSE}")
_TAB_OR_BLANK: Final = re.compile(f"{_TAB}|{_BLANK.pattern}")
# Run properties that must stand after the highlight.
_AFTER_HIGHLIGHT: Final = re.compile(
    r"<w:(?:u|effect|bdr|shd|fitText|vertAlign|rtl|cs|em|lang|eastAsianLayout|specVanish|oMath|rPrChange)\b"
)
_PROPERTIES: Final = re.compile(r"<w:rPr>(?:(?!</w:rPr>).)*</w:rPr>", re.DOTALL)
_OLD_HIGHLIGHT: Final = re.compile(r"<w:highlight\b[^>]*/>")
_EMPTY_END: Final = f"{_TEXT}</w:t></w:r>"


class TemplateFaultError(Exception):
    """A template that cannot be compiled or rendered: what, and at which paragraph."""

    def __init__(self, message: str, place: str) -> None:
        super().__init__(message)
        self.message = message
        self.place = place


def checked(value: Any) -> Any:
    """The value itself. Raises TypeError or ValueError for what no template may print, or no Word file can hold."""
    if value is None or value is ABSENT:
        raise TypeError("nilai kosong (None) dicetak; beri syarat `{% if … %}`")
    if isinstance(value, bool):
        raise TypeError("nilai ya/tidak dicetak tanpa `| ya_tidak` atau `| pilih(…)`")
    if isinstance(value, date):
        raise TypeError("tanggal dicetak tanpa bentuk, mis. `| tanggal_panjang`")
    if isinstance(value, float | list | tuple | dict | set):
        raise TypeError(f"{type(value).__name__} tidak dapat dicetak langsung")
    if not isinstance(value, str | int) and not hasattr(value, "__html__"):
        raise TypeError("yang dicetak bukan nilai")
    if isinstance(value, str) and (found := _UNPRINTABLE.search(value)):
        raise ValueError(f"teks memuat karakter yang tidak dapat dicetak (U+{ord(found[0]):04X})")
    return value


def printable(text: str) -> str:
    """The text with a sign in place of each character that no Word file can hold."""
    return _UNPRINTABLE.sub("\ufffd", text)


def told(value: Any) -> tuple[str, str]:
    """What a value says, and the same as it stands in a page until `with_runs`."""
    if type(value) is int:
        return (text := str(value)), text
    if isinstance(value, Decimal):
        value = angka(value)
    checked(value)
    text = value.unescape() if isinstance(value, Markup) else checked(str(value))
    xml = value if isinstance(value, Markup) else escape(text)
    return text, Markup(str(xml).replace("\n", _BREAK).replace("\t", _TAB))


def flatten(xml: str) -> str:
    """Return what `told` gave for a page as one line without the marks of blanks, as an attribute can hold it."""
    return xml.replace(_BREAK, " ").replace(_TAB, " ").replace(OPEN, "").replace(CLOSE, "")


def with_runs(xml: str) -> str:
    """The page with its tabs and blanks in runs of their own, which look like the run that they stood in."""
    properties, seen, added = "", 0, 0

    def run(found: re.Match[str]) -> str:
        nonlocal properties, seen, added
        between, seen = xml[seen : found.start()], found.start()  # searching from the start would be quadratic
        if "<w:r>" in between or "<w:r " in between:
            properties = properties_at(between, len(between))
        added += 2 * (len(properties) + len(_TEXT)) * (1 + found[0].count(_TAB))
        if added > _MOST_ADDED:
            raise TemplateFaultError("naskah memuat terlalu banyak tab atau isian kosong", "")
        again = f"</w:t></w:r><w:r>{properties}{_TEXT}"
        tab = f"</w:t></w:r><w:r>{properties}<w:tab/></w:r><w:r>{properties}{_TEXT}"
        if found[0] == _TAB:
            return tab
        return f"</w:t></w:r><w:r>{_highlighted(properties)}{_TEXT}{found[1].replace(_TAB, tab)}{again}"

    if OPEN not in xml and _TAB not in xml:
        return xml
    end = max(xml.rfind(_TAB), xml.rfind(CLOSE)) + 1  # spares the pattern a long table after the last mark
    pattern = _TAB_OR_BLANK if _TAB in xml else _BLANK  # one first character is found several times faster
    return pattern.sub(run, xml[:end]) + xml[end:]


def properties_at(xml: str, at: int) -> str:
    """The properties of the run that is open at a place of a page; empty where it has none."""
    start = max(xml.rfind("<w:r>", 0, at), xml.rfind("<w:r ", 0, at))
    found = _PROPERTIES.search(xml, max(start, 0), at)
    return found[0] if found else ""


def _highlighted(properties: str) -> str:
    """Run properties with the yellow of blanks, where the schema wants it."""
    inner = _OLD_HIGHLIGHT.sub("", properties.removeprefix("<w:rPr>").removesuffix("</w:rPr>"))
    after = _AFTER_HIGHLIGHT.search(inner)
    at = after.start() if after else len(inner)
    return f"<w:rPr>{inner[:at]}{_YELLOW}{inner[at:]}</w:rPr>"


def without_empty_runs(xml: str) -> str:
    """The part without the runs that stood before or after a blank and hold nothing."""
    *pieces, rest = xml.split(_EMPTY_END)  # a pattern would try every run of the paper
    kept = []
    for piece in pieces:
        before, opening, properties = piece.rpartition("<w:r>")
        is_empty = opening and (not properties or _PROPERTIES.fullmatch(properties))
        kept.append(before if is_empty else piece + _EMPTY_END)
    return "".join([*kept, rest])
