"""Finds the places to fill in a letter, and replaces them with tags."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator
from copy import deepcopy
from typing import Final

from attrs import evolve, frozen
from lxml import etree

from pbj_rules.documents.ooxml.markup import SPACE, STRAIGHT_QUOTES, Element, parse, w
from pbj_rules.documents.ooxml.package import Package, write
from pbj_rules.documents.ooxml.packing import BODY, pack, read_archive
from pbj_rules.documents.ooxml.part_names import standardise_names
from pbj_rules.documents.ooxml.word_fields import WordField, find_fields
from pbj_rules.documents.templates.code_footers import spread_code
from pbj_rules.documents.templates.jinja.printing import TemplateFaultError
from pbj_rules.documents.templates.normalising import Normalised, normalise_template
from pbj_rules.documents.templates.signposts import own_nodes, part_words
from pbj_rules.documents.templates.validation import validate_xml
from pbj_rules.errors import InputError

__all__ = ["Occurrence", "replace_marks"]

_MAX_BYTES: Final = 10_000_000
_MAX_MARKS: Final = 200
_MAX_OCCURRENCES: Final = 2_000
_CONTEXT: Final = 50  # characters on each side
_MARK: Final = re.compile(
    r"\{\{\s*(\w{1,80})\s*\}\}|\$?\{([#/%]?\w[\w .-]{0,80})\}"
    r"|\{\{[^{}]*\}\}|\{%[^{}]*%\}"  # real tags stay as they are
    r"|\[\[?([^\[\]{}\0]{2,200})\]\]?|«([^«»\0]{2,80})»|<<([^<>\0]{2,80})>>"
)
_MERGE_NAME: Final = re.compile(r'\s*MERGEFIELD\s+(?:"([^"]+)"|([^\s\\]+))', re.IGNORECASE)
_SWITCH: Final = re.compile(r'\\([*@#bf])\s*(?:"([^"]*)"|([^\s\\]+))')
# Two of these in one letter seldom mean the same: each signer has a [nama].
_GENERIC: Final = re.compile(r"\[\W*(nama( lengkap)?|nip|jabatan|pangkat|alamat|nomor|tanggal|terbilang|diisi)\W*\]")


@frozen
class Occurrence:
    """One place to fill. Those with the same ``mark`` get the same value.

    ``switches``: of a Word field, each with its argument. ``is_repeat``: a later use of a generic mark.
    """

    mark: str
    name: str
    switches: tuple[tuple[str, str], ...] = ()
    place: str = ""
    before: str = ""
    after: str = ""
    is_repeat: bool = False


def replace_marks(content: bytes, replace: Callable[[Occurrence], str | None]) -> Normalised:
    """Return the letter as a template. ``replace`` gives each mark's new text, or None. Raises InputError."""
    if len(content) > _MAX_BYTES:
        message = f"surat lebih besar dari {_MAX_BYTES // 1_000_000} MB"
        raise InputError.of(message, remedy="perkecil gambarnya di Word", kode="templat-rusak")
    try:
        package = _open_package(content)
        words, labels = part_words(package.parts), _Labels()
        notes = [part for kind, part in package.related(BODY).values() if kind in ("footnotes", "endnotes")]
        for part in filter(package.parts.__contains__, (*package.pages(), *notes)):
            root = parse(package.parts[part])
            fields = dict(_collapse_fields(root))
            for paragraph in root.iter(w("p")):
                nodes = [node for node in own_nodes(paragraph) if node.tag in (w("t"), w("tab"), w("br"))]
                place = _describe_place(paragraph, words.get(part, ""))
                edits = [
                    (start, end, replace(labels.assign(evolve(found, place=place), paragraph)))
                    for start, end, found in _find_marks(nodes, fields)
                ]
                for start, end, text in reversed(edits):
                    if text is not None:
                        _splice(nodes, start, end, text)
            package.parts[part] = write(root)
        normalised = normalise_template(pack(package.parts))
    except TemplateFaultError as fault:
        raise InputError.of(fault.message, path=fault.place, kode="templat-rusak") from fault
    package = Package(normalised.parts)
    list(spread_code(package, always=True))
    return Normalised(package.parts, normalised.changes)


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
        if _GENERIC.fullmatch(name := found.mark.lower()):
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
    for one in fields:
        code = one.code.translate(STRAIGHT_QUOTES)
        merged = _MERGE_NAME.match(code)
        if not one.closed or one.start in in_code or not (merged or one.kind in ("DATE", "TIME")):
            continue
        if one.start.getparent() is not None and not re.search("[${}]", one.text):  # else a mark was typed over it
            name = (merged[1] or merged[2])[:80] if merged else "tanggal"
            switches = tuple((sign, quoted or bare) for sign, quoted, bare in _SWITCH.findall(code))
            mark = f"«{name}»" if merged else "«tanggal otomatis»"
            yield _join_result(one, mark), Occurrence(mark, name, switches)
        one.unlink()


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
    return node.text or "" if node.tag == w("t") else " "


def _find_marks(nodes: list[Element], fields: dict[Element, Occurrence]) -> Iterator[tuple[int, int, Occurrence]]:
    text, masked, spans = "".join(map(_read_text, nodes)), "", []
    for node in nodes:
        piece = _read_text(node)
        if node in fields:
            spans.append((len(masked), len(masked) + len(piece), fields[node]))
        masked += "\0" * len(piece) if node in fields else piece
    for match in _MARK.finditer(masked):
        name = match[match.lastindex] if match.lastindex else ""
        if re.search(r"[^\W\d_]{2}" if match[0].startswith("[") else r"[^\W\d_]", name):  # not [1], [ x ] or [....]
            spans.append((*match.span(), Occurrence(" ".join(match[0].split()), name.strip())))
    for start, end, found in sorted(spans, key=lambda span: span[0]):
        yield start, end, evolve(found, before=text[max(0, start - _CONTEXT) : start], after=text[end : end + _CONTEXT])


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
