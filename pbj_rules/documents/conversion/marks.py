"""Finds the places to fill in a letter, and replaces them with tags."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator
from copy import deepcopy
from typing import Final

from attrs import evolve, frozen
from lxml import etree

from pbj_rules.documents.conversion.vocabulary import fold, may_differ
from pbj_rules.documents.ooxml.markup import SPACE, STRAIGHT_QUOTES, Element, parse, w
from pbj_rules.documents.ooxml.package import Package, write
from pbj_rules.documents.ooxml.packing import BODY, pack, read_archive
from pbj_rules.documents.ooxml.part_names import standardise_names
from pbj_rules.documents.ooxml.word_fields import WordField, find_fields
from pbj_rules.documents.templates.code_footers import spread_code
from pbj_rules.documents.templates.jinja.printing import TemplateFaultError
from pbj_rules.documents.templates.normalising import Change, Normalised, normalise_template
from pbj_rules.documents.templates.signposts import own_nodes, part_words
from pbj_rules.documents.templates.validation import validate_xml
from pbj_rules.errors import InputError

__all__ = ["CONTEXT", "MASK", "Occurrence", "Replacement", "replace_marks"]

MASK: Final = "\0"  # stands for a mark in a text
_MAX_BYTES: Final = 10_000_000
_MAX_MARKS: Final = 200
_MAX_OCCURRENCES: Final = 2_000
CONTEXT: Final = 50  # characters on each side
_LEAD: Final = 600
_MARK: Final = re.compile(
    r"\{\{\s*(\w{1,80})\s*\}\}|\$?\{([#/%]?\w[\w .-]{0,80})\}"
    r"|\{\{[^{}]*\}\}|\{%[^{}]*%\}"  # real tags stay as they are
    r"|\[\[?([^\[\]{}\0]{2,200})\]\]?|«([^«»\0]{2,80})»|<<([^<>\0]{2,80})>>"
)
_FOREIGN_MARK: Final = re.compile(
    r"(?<![\w{])(?:#[^\W\d][\w .-]{0,60}\w#|%[^\W\d]\w{1,60}%|@[^\W\d]\w{1,60}@)(?![\w}])"
)
_MERGE_NAME: Final = re.compile(r'\s*MERGEFIELD\s+(?:"([^"]+)"|([^\s\\]+))', re.IGNORECASE)
_SWITCH: Final = re.compile(r'\\([*@#bf])\s*(?:"([^"]*)"|([^\s\\]+))')
_NUMBER: Final = re.compile(r"(?<![\w\0])(?!no(?:mor)?\.)[\w\0]+(?:(?:[.-]| ?/ ?)[\w\0]+)+", re.IGNORECASE)


@frozen
class Occurrence:
    """One place to fill. Those with the same ``mark`` get the same value.

    ``switches``: of a Word field, each with its argument. ``is_repeat``: a later use of a generic mark.
    ``lead``: the text before it, also of earlier paragraphs, with MASK for marks; ``previous``: the last of those.
    ``record``: its mail-merge record, if the field is used for several. ``is_fixed``: it cannot take a tag.
    """

    mark: str
    name: str
    switches: tuple[tuple[str, str], ...] = ()
    place: str = ""
    before: str = ""
    after: str = ""
    is_repeat: bool = False
    lead: str = ""
    previous: str = ""
    record: int = 0
    is_fixed: bool = False
    is_automatic: bool = False


_Span = tuple[int, int, Occurrence]


class Replacement(str):
    """A mark's new text, which also replaces the ``absorbed`` characters after the mark."""

    absorbed: int

    def __new__(cls, text: str, absorbed: int) -> Replacement:
        made = super().__new__(cls, text)
        made.absorbed = absorbed
        return made


def replace_marks(content: bytes, replace: Callable[[Occurrence], str | None]) -> Normalised:
    """Return the letter as a template. ``replace`` gives each mark's new text, or None. Raises InputError.

    ``join``: the pieces of a paper's number make one mark.
    """
    if len(content) > _MAX_BYTES:
        message = f"surat lebih besar dari {_MAX_BYTES // 1_000_000} MB"
        raise InputError.of(message, remedy="perkecil gambarnya di Word", kode="templat-rusak")
    try:
        package = _open_package(content)
        words, labels = part_words(package.parts), _Labels()
        changes: list[Change] = []
        notes = [part for kind, part in package.related(BODY).values() if kind in ("footnotes", "endnotes")]
        for part in filter(package.parts.__contains__, (*package.pages(), *notes)):
            root = parse(package.parts[part])
            changes += _replace_in_part(root, words.get(part, ""), labels, replace)
            package.parts[part] = write(root)
        changes += _report_graphics(package)
        normalised = normalise_template(pack(package.parts))
    except TemplateFaultError as fault:
        raise InputError.of(fault.message, path=fault.place, kode="templat-rusak") from fault
    package = Package(normalised.parts)
    list(spread_code(package, always=True))
    return Normalised(package.parts, (*dict.fromkeys(changes), *normalised.changes))


def _replace_in_part(
    root: Element, part: str, labels: _Labels, replace: Callable[[Occurrence], str | None]
) -> Iterator[Change]:
    fields = dict(_collapse_fields(root))
    if any(one.record for one in fields.values()):
        yield Change(part, "bidang `NEXT` dilepas; tiap baris data surat massal menjadi tanda tersendiri")
    stories: dict[Element | None, tuple[str, str]] = {}  # the text so far and its last mark; a text box has its own
    for paragraph in root.iter(w("p")):
        nodes = [node for node in own_nodes(paragraph) if node.tag in (w("t"), w("tab"), w("br"))]
        place, story = _describe_place(paragraph, part), next(paragraph.iterancestors(w("txbxContent")), None)
        lead, previous = stories.get(story, ("", ""))
        lead += "\t" if _continues_row(paragraph) else "\n"
        text, done, edits = "".join(map(_read_text, nodes)), 0, []
        for foreign in _FOREIGN_MARK.findall(text):
            yield Change(
                place, f"“{foreign}” tampak seperti tanda, tetapi tercetak apa adanya; tulis sebagai [{foreign[1:-1]}]"
            )
        for start, end, found in _find_marks(nodes, fields):
            lead = (lead + text[done:start])[-_LEAD:]
            labelled = labels.assign(evolve(found, place=place, lead=lead, previous=previous), paragraph)
            edits.append((start, end, replace(labelled)))
            lead, previous, done = lead + MASK, labelled.mark, end
        stories[story] = (lead + text[done:])[-_LEAD:], previous
        for start, end, new in reversed(edits):
            if new is not None:
                _splice(nodes, start, end + (new.absorbed if isinstance(new, Replacement) else 0), new)
    for shape in root.iter("{*}textpath"):
        text = shape.get("string", "")
        for start, end, found in reversed([*_match_marks(text)]):
            fixed = evolve(found, mark=f"{found.mark} dalam WordArt", place=part, is_fixed=True)
            yield Change(part, f"tanda {found.mark} dalam WordArt atau tanda air tidak dapat diisi")
            if replace(labels.assign(fixed, shape)) == "":
                text = text[:start] + text[end:]
                shape.set("string", text)


def _report_graphics(package: Package) -> Iterator[Change]:
    for name, content in package.parts.items():
        if re.fullmatch(r"word/(charts|diagrams)/\w+\.xml", name):
            for paragraph in parse(content).iter("{*}p"):
                for _, _, found in _match_marks("".join(paragraph.itertext("{*}t"))):
                    yield Change(
                        "", f"tanda {found.mark} dalam SmartArt atau grafik tidak diisi, dan tercetak apa adanya"
                    )


def _continues_row(paragraph: Element) -> bool:
    """A cell of one line is the label of the next cell."""
    cell = paragraph.getparent()
    left = next(cell.itersiblings(w("tc"), preceding=True), None)
    return left is not None and cell.find(w("p")) is paragraph and len(left.findall(w("p"))) == 1


def _open_package(content: bytes) -> Package:
    """Normalising would turn the merge fields into text, so it comes last."""
    try:
        package = Package(read_archive(content))
    except ValueError as error:
        raise TemplateFaultError(str(error), "") from error
    validate_xml(package.parts)
    if standardise_names(package):
        validate_xml(package.parts)
    return package


class _Labels:
    """Numbers generic marks, and enforces the limits."""

    def __init__(self) -> None:
        self._seen: Counter[tuple[str, Element | None]] = Counter()
        self._numbers: dict[str, dict[tuple[Element | None, int], int]] = {}
        self._marks: Counter[str] = Counter()

    def assign(self, found: Occurrence, paragraph: Element) -> Occurrence:
        name = found.mark.lower()
        if may_differ(found.name) and not found.is_automatic:
            # Word stores a text box twice, for new and old readers.
            branch = next(paragraph.iterancestors("{*}Choice", "{*}Fallback"), None)
            self._seen[name, branch] += 1
            numbers = self._numbers.setdefault(name, {})
            position = (None if branch is None else branch.getparent(), self._seen[name, branch])
            if (number := numbers.setdefault(position, len(numbers) + 1)) > 1:
                found = evolve(found, mark=f"{found.mark} ke-{number}", is_repeat=True)
        self._marks[found.mark] += 1
        if len(self._marks) > _MAX_MARKS or self._marks.total() > _MAX_OCCURRENCES:
            expected = f"paling banyak {_MAX_MARKS} tanda berbeda di {_MAX_OCCURRENCES} tempat"
            raise InputError.of("tanda dalam surat terlalu banyak", expected=expected, kode="isi-terlalu-banyak")
        return found


def _describe_place(paragraph: Element, part: str) -> str:
    inside = {w("txbxContent"): "kotak teks", w("tbl"): "tabel"}
    return part or next((inside[node.tag] for node in paragraph.iterancestors(*inside)), "")


def _collapse_fields(root: Element) -> Iterator[tuple[Element, Occurrence]]:
    """Reduce each merge field and automatic date to one text node."""
    fields = find_fields(root)
    in_code = {node for one in fields for node in one.markup if node is not one.start}
    found: list[tuple[Element, Occurrence]] = []
    record = 1
    for one in fields:
        if one.kind in ("NEXT", "NEXTIF") and one.closed:
            record += next(one.start.iterancestors("{*}Fallback"), None) is None
            one.unlink()
            continue
        code = one.code.translate(STRAIGHT_QUOTES)
        merged = _MERGE_NAME.match(code)
        if not one.closed or one.start in in_code or not (merged or one.kind in ("DATE", "TIME")):
            continue
        if one.start.getparent() is not None and not re.search("[${}]", one.text):  # else a mark was typed over it
            name = (merged[1] or merged[2])[:80] if merged else "tanggal"
            switches = tuple((sign, quoted or bare) for sign, quoted, bare in _SWITCH.findall(code))
            mark = f"«{name}»" if merged else "«tanggal otomatis»"
            found.append(
                (_join_result(one, mark), Occurrence(mark, name, switches, record=record, is_automatic=not merged))
            )
        one.unlink()
    records = Counter(name for name, _ in {(one.name.lower(), one.record) for _, one in found if not one.is_automatic})
    for node, place in found:
        if place.is_automatic or records[place.name.lower()] == 1:
            yield node, evolve(place, record=0)
        else:
            yield node, evolve(place, mark=f"{place.mark} data ke-{place.record}") if place.record > 1 else place


def _join_result(field: WordField, fallback: str) -> Element:
    text, nodes = field.text or fallback, [node for node in field.result if node.tag == w("t")]
    if not nodes:
        anchor = field.start if field.start.tag == w("fldSimple") else field.start.getparent()
        run = etree.Element(w("r"))
        run.extend(map(deepcopy, anchor.findall(w("rPr"))))
        anchor.addnext(run)
        nodes = [etree.SubElement(run, w("t"))]
    _splice(nodes, 0, len(text), "")
    nodes[0].text = text
    return nodes[0]


def _read_text(node: Element) -> str:
    return node.text or "" if node.tag == w("t") else "\n" if node.tag == w("br") else " "


def _find_marks(nodes: list[Element], fields: dict[Element, Occurrence]) -> Iterator[_Span]:
    text, masked, spans = "".join(map(_read_text, nodes)), "", []
    for node in nodes:
        piece = _read_text(node)
        if node in fields:
            spans.append((len(masked), len(masked) + len(piece), fields[node]))
        masked += "\0" * len(piece) if node in fields else piece
    spans = sorted([*spans, *_match_marks(masked)], key=lambda span: span[0])[: _MAX_OCCURRENCES + 1]
    spans = _join_numbers(text, spans)
    # A merge field is shown by its name, not by the old value that Word stored.
    pieces = [
        text[done:start]
        for done, start in zip([0, *(one[1] for one in spans)], [*(one[0] for one in spans), None], strict=True)
    ]
    shown = "".join(piece + found.mark for piece, (_, _, found) in zip(pieces, spans, strict=False)) + pieces[-1]
    at = 0
    for piece, (start, end, found) in zip(pieces, spans, strict=False):
        first, at = at + len(piece), at + len(piece) + len(found.mark)
        yield start, end, evolve(found, before=shown[max(0, first - CONTEXT) : first], after=shown[at : at + CONTEXT])


def _match_marks(text: str) -> Iterator[_Span]:
    for match in _MARK.finditer(text):
        name = match[match.lastindex] if match.lastindex else ""
        if re.search(r"[^\W\d_]{2}" if match[0].startswith("[") else r"[^\W\d_]", name):  # not [1], [ x ] or [....]
            yield (*match.span(), Occurrence(" ".join(match[0].split()), name.strip()))


def _join_numbers(text: str, spans: list[_Span]) -> list[_Span]:
    """Make one mark of ``027/[nomor]/BAST/[tahun]``: a paper's number is stored whole, with its codes and year."""
    masked = [*text]
    for start, end, _ in spans:
        masked[start:end] = MASK * (end - start)
    for number in _NUMBER.finditer("".join(masked)):
        if MASK not in number[0] or "/" not in number[0]:
            continue
        inside = [span for span in spans if number.start() <= span[0] < number.end()]
        names = [fold(found.name) for _, _, found in inside]
        heads = [found for (_, _, found), words in zip(inside, names, strict=True) if "nomor" in words]
        is_long = number[0].count("/") > 1 or re.search(r"\d", number[0]) or {"tahun"} in names
        if len(heads) == 1 and is_long and not any("tanggal" in words for words in names):
            label = number[0]
            for start, end, found in reversed(inside):
                label = label[: start - number.start()] + found.mark + label[end - number.start() :]
            joined = (*number.span(), evolve(heads[0], mark=label[:_LEAD]))
            spans = sorted([*(span for span in spans if span not in inside), joined], key=lambda span: span[0])
    return spans


def _splice(nodes: list[Element], start: int, end: int, text: str) -> None:
    """Put the whole text into the first run of the span, so that it has one format."""
    offset = 0
    for node in nodes:
        old = _read_text(node)
        if node.tag == w("t") and offset < end and offset + len(old) > start:
            node.text = old[: max(0, start - offset)] + text + old[end - offset :]
            node.set(SPACE, "preserve")
            if text and node.text.strip() == text:  # a highlight that said "fill me in" would now look like a blank
                etree.strip_elements(node.getparent(), w("highlight"))
            text = ""
        offset += len(old)
