"""The text of a Word file, character by character, with its revisions and comment ranges. Runs do not matter."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from typing import Final, NamedTuple

from attrs import define, field, frozen

from pbj_rules.documents.ooxml.list_numbers import number_paragraphs
from pbj_rules.documents.ooxml.markup import Element, parse, w
from pbj_rules.documents.ooxml.package import Package
from pbj_rules.documents.ooxml.page_text import COUNTED
from pbj_rules.documents.ooxml.styles import StyleSheet
from pbj_rules.documents.ooxml.watermarks import read_watermark
from pbj_rules.documents.templates.looks import name_look
from pbj_rules.errors import InputError
from pbj_rules.review.redlines.versions import CHANGED, DELETED, INSERTED

__all__ = [
    "Char",
    "Place",
    "Revision",
    "Story",
    "find_added_words",
    "join_new",
    "join_old",
    "list_parts",
    "read_comment",
    "read_stories",
]

MAX_CHARS: Final = 1_000_000
BREAK: Final = "\v"  # within a paragraph, which ends with "\n"
_NAMES: Final = {
    "header": "kepala halaman",
    "footer": "kaki halaman",
    "footnotes": "catatan kaki",
    "endnotes": "catatan akhir",
}
_SIGNS: Final = {"br": BREAK, "cr": BREAK, "tab": " ", "ptab": " ", "noBreakHyphen": "\u2011", "sym": "□"}
_PLAIN: Final = str.maketrans({"\xad": None, "\u200b": None, "\n": " "} | dict.fromkeys(map(chr, range(127, 160)), " "))
_SKIPPED: Final = frozenset({"pPr", "rPr", "trPr", "tcPr", "tblPr", "tblGrid", "sdtPr", "Fallback"})
_PROPERTIES: Final = {name: f"{{*}}{name}Pr/*" for name in ("p", "r", "tr", "tc", "tbl")}


class Revision(NamedTuple):
    author: str
    date: str = ""
    is_move: bool = False
    is_tracked: bool = True
    is_numbering: bool = False


@define(eq=False)
class Place:
    """A paragraph: where a reader finds it, its row and column in a table, and its words before any revision.

    ``look``: its style and level of numbering. ``list_id``: the list that gives it its ``number``.
    """

    label: str = ""
    row: int = 0
    column: int = 0
    text: str = ""
    look: str = ""
    list_id: str = ""
    number: str = ""

    @property
    def cell(self) -> str:
        """The label of its cell; empty outside tables."""
        return self.label if self.row else ""

    @property
    def table_row(self) -> str:
        """The label of its row; empty outside tables."""
        return self.cell.rpartition(", kolom")[0]

    @property
    def table(self) -> str:
        """The label of its table; empty outside tables."""
        return self.cell.rpartition(", baris")[0]


class Char(NamedTuple):
    """``value`` and ``rules`` say what printed it; they are known only from the draft's original."""

    text: str
    place: Place
    inserted: Revision | None = None
    deleted: Revision | None = None
    formatted: Revision | None = None
    comments: frozenset[str] = frozenset()
    value: int | None = None
    rules: frozenset[str] | None = None
    is_struck: bool = False


@frozen
class Story:
    """The body, a header, a footer or the notes. ``references``: the paragraph of each comment's mark."""

    kind: str
    chars: list[Char]
    references: dict[str, Place] = field(factory=dict)


def join_old(chars: Iterable[Char]) -> str:
    """Return the text with every revision rejected."""
    return "".join(one.text for one in chars if not one.inserted)


def join_new(chars: Iterable[Char]) -> str:
    """Return the text with every revision accepted."""
    return "".join(one.text for one in chars if not one.deleted)


def list_parts(parts: dict[str, bytes], body: str) -> dict[str, str]:
    """Return the kind of each part that holds text, by name; the body's is empty."""
    related = Package(parts).related(body).values()
    return {body: "", **{name: kind for kind, name in related if kind in _NAMES and name in parts}}


def read_stories(parts: dict[str, bytes], body: str, file: str = "") -> list[Story]:
    """Return the body, then each distinct header, footer and set of notes. Raises InputError for a huge text."""
    stories: dict[object, Story] = {}
    main, room = parse(parts[body]), MAX_CHARS
    styles = StyleSheet(parse(parts.get(Package(parts).find(body, "styles") or "", b"<none/>")))
    for name, kind in list_parts(parts, body).items():
        reader = _Reader(Story(kind, []), file, room, styles, {} if kind else _number_lists(main, parts))
        for root in _list_roots(main, parse(parts[name]), kind) if kind else [main]:
            reader.read(root, Char("", Place(_NAMES.get(kind, ""))))
        chars = reader.story.chars
        room -= len(chars)
        # Saving repeats a header for first and even pages.
        key = (kind, join_old(chars).strip(), join_new(chars).strip(), *reader.story.references)
        if not kind or any(key[1:]):
            stories.setdefault(key, reader.story)
    return list(stories.values())


def _number_lists(body: Element, parts: dict[str, bytes]) -> Mapping[Element, tuple[str, ...]]:
    try:
        return number_paragraphs(body, parts)
    except KeyError:  # a list without its definition, which Word does not number either
        return {}


def read_comment(comment: Element) -> str:
    """Return a comment's text, a paragraph a line."""
    pieces = comment.iter(w("p"), w("t"), w("br"), w("tab"))
    return "".join((one.text or "") if one.tag == w("t") else "\n" for one in pieces).strip()


def _list_roots(main: Element, root: Element, kind: str) -> Iterator[Element]:
    if not kind.endswith("notes"):
        yield root
        return
    notes = {one.get(w("id")): one for one in root}
    cited = dict.fromkeys(one.get(w("id")) for one in main.iter(w(f"{kind[:-1]}Reference")))
    yield from (notes[key] for key in cited if key in notes)


def _revise(style: Char, marks: Iterable[Element]) -> Char:
    for mark in marks:
        if mark.tag in INSERTED:
            style = style._replace(inserted=_read_revision(mark))
        elif mark.tag in DELETED:
            style = style._replace(deleted=_read_revision(mark))
        elif mark.tag in CHANGED:
            style = style._replace(formatted=_read_revision(mark))
    return style


def _read_revision(mark: Element) -> Revision:
    return Revision(" ".join(mark.get(w("author"), "").split()), mark.get(w("date"), ""), "}move" in mark.tag)


def _is_counter(instruction: str) -> bool:
    return instruction.upper().strip().partition(" ")[0] in COUNTED


def _read_format(name: str, *holders: Element) -> bool | None:
    """Return what the last of these runs or styles says of a format; None if none mentions it."""
    found = [one for holder in holders for one in holder.iterfind(f"{{*}}rPr/{{*}}{name}")]
    return found[-1].get(w("val")) not in ("0", "false", "off") if found else None


def _is_struck(run: Element, styles: StyleSheet) -> bool:
    paragraph = next(run.iterancestors(w("p")), run)
    outer, inner = styles.list_styles(paragraph, "p", "paragraph"), styles.list_styles(run, "r", "character")
    single = _read_format("strike", run)
    if single is None:  # a toggle in Word: the strikes of a paragraph style and a character style cancel out
        single = bool(_read_format("strike", *outer)) != bool(_read_format("strike", *inner))
    return single or bool(_read_format("dstrike", *outer, *inner, run))


def _find_numbering(paragraph: Element) -> Revision | None:
    """Word tracks a paragraph's number inside the number's own properties."""
    marks = (one for one in paragraph.iterfind("{*}pPr/{*}numPr/*") if one.tag in (w("ins"), w("numberingChange")))
    return next((_read_revision(one)._replace(is_numbering=True) for one in marks), None)


def _read_setting(paragraph: Element, path: str) -> str:
    setting = paragraph.find(f"{{*}}pPr/{{*}}{path}")
    return "" if setting is None else str(setting.get(w("val"), ""))


@define
class _Reader:
    story: Story
    file: str
    room: int
    styles: StyleSheet
    numbers: Mapping[Element, tuple[str, ...]]
    comments: frozenset[str] = frozenset()
    fields: list[str] = field(factory=list)  # the instructions of the open ones
    counts: Counter[object] = field(factory=Counter)

    def read(self, element: Element, style: Char) -> None:
        name = str(element.tag).rpartition("}")[2]
        if name in _SKIPPED or (name == "fldSimple" and _is_counter(element.get(w("instr"), ""))):
            return
        style = _revise(style, element.iterfind(_PROPERTIES[name]) if name in _PROPERTIES else [element])
        if name == "p":
            self._read_paragraph(element, style)
            return
        if name == "r":
            style = style._replace(is_struck=_is_struck(element, self.styles))
        if name in ("drawing", "pict") and read_watermark(element):
            return
        if name in ("tbl", "tr", "tc"):
            style = style._replace(place=self._enter_table(name, style.place))
        self._read_mark(element, name)
        self._add(self._get_text(element, name, style), style)
        for child in element:
            self.read(child, style)

    def _get_text(self, element: Element, name: str, style: Char) -> str:
        if name in ("t", "delText"):
            is_unseen = any(map(_is_counter, self.fields)) or _read_format("vanish", element.getparent())
            return "" if is_unseen else (element.text or "").translate(_PLAIN)
        if name in ("drawing", "pict") and (style.inserted or style.deleted):
            return "[gambar]"
        return "\n" if name == "sectPrChange" else _SIGNS.get(name, "")

    def _read_mark(self, element: Element, name: str) -> None:
        if name == "commentRangeStart":
            self.comments |= {element.get(w("id"))}
        elif name in ("commentRangeEnd", "commentReference"):
            self.comments -= {element.get(w("id"))}
        elif name == "fldChar" and element.get(w("fldCharType")) == "begin":
            self.fields.append("")
        elif name == "fldChar" and element.get(w("fldCharType")) == "end":
            del self.fields[-1:]
        elif name in ("instrText", "delInstrText") and self.fields:
            self.fields[-1] += element.text or ""

    def _enter_table(self, name: str, outer: Place) -> Place:
        self.counts[name, outer] += 1
        number = self.counts[name, outer]
        word = {"tbl": "tabel", "tr": "baris", "tc": "kolom"}[name]
        label = f"{outer.label}, {word} {number}".removeprefix(", ")
        return Place(label, number if name == "tr" else outer.row, number if name == "tc" else 0)

    def _read_paragraph(self, element: Element, style: Char) -> None:
        outer, start = style.place, len(self.story.chars)
        place = Place(outer.label or f"alinea {self.counts['p'] + 1}", outer.row, outer.column)
        place.list_id = _read_setting(element, "numPr/{*}numId")
        place.number = self.numbers.get(element, ("",))[-1]
        level = _read_setting(element, "numPr/{*}ilvl")
        place.look = name_look(_read_setting(element, "pStyle"), place.list_id, level)
        style = style._replace(place=place, formatted=_find_numbering(element) or style.formatted)
        for child in element:
            self.read(child, style)
        self._add("\n", _revise(style, element.iterfind("{*}pPr/{*}rPr/*")))
        own = self.story.chars[start:]
        place.text = " ".join(join_old(own).split())
        self.counts["p"] += bool(not outer.label and (place.text or join_new(own).strip()))
        for mark in element.iter(w("commentReference")):
            self.story.references.setdefault(mark.get(w("id")), place)

    def _add(self, text: str, style: Char) -> None:
        if len(self.story.chars) + len(text) > self.room:
            raise InputError.of(f"memuat lebih dari {MAX_CHARS} huruf", self.file, kode="berkas-terlalu-besar")
        if text:
            _, *rest = style._replace(comments=self.comments)
            self.story.chars.extend(Char._make((one, *rest)) for one in text)


def find_added_words(old: str, new: str) -> str:
    """Return what an edit adds before or after its old words; an empty text if it changes those."""
    if new.startswith(old):
        return new.removeprefix(old)
    return new.removesuffix(old) if new.endswith(old) else ""
