"""Refreshes cross-references, sequence numbers and formulas in a rendered paper, and leaves them as text.

A stored result belongs to the letter that the template was made from, and a live field would be computed again by
whatever prints the paper.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from copy import deepcopy
from functools import cached_property
from typing import Final

from attrs import define, field
from lxml import etree

from pbj_rules.documents.fields.blanks import DOTS
from pbj_rules.documents.ooxml.list_numbers import format_count, number_paragraphs
from pbj_rules.documents.ooxml.markup import SPACE, STRAIGHT_QUOTES, Element, parse_rendered, w
from pbj_rules.documents.ooxml.package import write_rendered
from pbj_rules.documents.ooxml.packing import BODY, NOTES
from pbj_rules.documents.ooxml.word_fields import UNRESOLVED, WordField, find_fields, read_text
from pbj_rules.documents.templates.formulas import Formula, IncompleteError
from pbj_rules.documents.templates.jinja.printing import TemplateFaultError

__all__ = ["REFRESHED", "FieldResults", "refresh_fields"]

# In the order of refreshing: a reference may cite either of the others.
REFRESHED: Final = ("SEQ", "=", "REF")
_SWITCH: Final = re.compile(r'\\([*#@]|[rs](?=\s+[0-9]))\s*(?:"([^"]*)"|([^\s\\]+))|\\(\S)')
_COUNTS: Final = {
    "ROMAN": "upperRoman",
    "roman": "lowerRoman",
    "ALPHABETIC": "upperLetter",
    "alphabetic": "lowerLetter",
}
_CASES: Final[dict[str, Callable[[str], str]]] = {
    "upper": str.upper,
    "lower": str.lower,
    "firstcap": lambda text: text[:1].upper() + text[1:],
}
_NEUTRAL: Final = ("mergeformat", "charformat", "arabic")
_CONTENT: Final = tuple(map(w, ("t", "tab", "br", "cr", "noBreakHyphen")))
_MOST_FIELDS: Final = 2_000
_LONGEST: Final = 5_000  # characters of a bookmark
_WHY: Final = {"REF": "yang dirujuk tidak tercetak", "=": "angka dalam tabelnya tidak pasti", "SEQ": "tidak terbaca"}


def refresh_fields(parts: Mapping[str, bytes], pages: Iterable[str]) -> dict[str, bytes]:
    """Return the parts that change. ``pages``: those that may have such fields, besides the notes."""
    names = [name for name in dict.fromkeys([*pages, *NOTES]) if b"<w:fld" in parts.get(name, b"")]
    if not names:
        return {}
    roots = {name: parse_rendered(parts[name]) for name in dict.fromkeys([BODY, *names])}
    results = FieldResults(parts, list(roots.values()))
    found = [(name, one) for name in names for one in find_fields(roots[name]) if one.kind in REFRESHED and one.closed]
    if len(found) > _MOST_FIELDS:
        raise TemplateFaultError(f"rujukan dan rumus Word lebih dari {_MOST_FIELDS}; ganti dengan tanda templat", "")
    texts = {one.start: _clear_result(one) for _, one in found}
    for _ in range(10):  # a field may cite one that is refreshed after it
        results.counts.clear()
        changed = False
        for _, one in sorted(found, key=lambda pair: REFRESHED.index(pair[1].kind)):
            text = results.compute_or_mark(one)
            changed |= texts[one.start].text != text
            texts[one.start].text = text
        if not changed:
            break
    for _, one in found:
        one.unlink()
    return {name: write_rendered(roots[name]) for name in dict(found)}


def _clear_result(one: WordField) -> Element:
    """Empty a field's stored result, and return the element that takes the new one."""
    nodes = [node for node in one.result if node.tag == w("t")]
    if not nodes:
        anchor = one.start if one.start.tag == w("fldSimple") else one.start.getparent()
        anchor.addprevious(run := etree.Element(w("r")))
        run.extend(map(deepcopy, anchor.findall(w("rPr"))))
        nodes = [etree.SubElement(run, w("t"))]
    for node in nodes:
        node.text = ""
        node.set(SPACE, "preserve")
        for mark in node:
            mark.tail = None
    return nodes[0]


@define
class FieldResults:
    """Computes the fields of a file. ``roots``: its parsed parts, the body first."""

    parts: Mapping[str, bytes]
    roots: Sequence[Element]
    counts: dict[str, int] = field(factory=dict, init=False)

    def can_compute(self, one: WordField) -> bool:
        """Return whether a template's field can be refreshed once its tags are filled."""
        try:
            text = self._compute(one)
        except ValueError as error:
            return isinstance(error, IncompleteError)
        return bool(text) or not one.text  # typing over a bookmark leaves it empty

    def compute_or_mark(self, one: WordField) -> str:
        """Return a field's text, or a mark that says why it has none."""
        try:
            return self._compute(one)
        except IncompleteError:
            return f"[{DOTS}]"
        except ValueError:
            return f"{UNRESOLVED}{' '.join(one.code.split())[:60]}; {_WHY[one.kind]}]"

    def _compute(self, one: WordField) -> str:
        code = one.code.translate(STRAIGHT_QUOTES).strip()[len(one.kind) :]
        found = [((name or flag).lower(), quoted or bare) for name, quoted, bare, flag in _SWITCH.findall(code)]
        switches = {name: value for name, value in found if name != "*"}
        formats = [value for name, value in found if name == "*" and value.lower() not in _NEUTRAL]
        subject = code.partition("\\")[0].strip().strip('"')
        if one.kind == "REF" and switches.keys() <= {"h", "n", "r", "w"}:
            text = self._cite(one.start, subject, switches.keys() - {"h"})
        elif one.kind == "SEQ" and switches.keys() <= {"c", "h", "n", "r"} and len(subject.split()) == 1:
            last = self.counts.get(subject.lower(), 0)
            is_repeat = "c" in switches or next(one.start.iterancestors("{*}Fallback"), None) is not None
            count = self.counts[subject.lower()] = int(switches["r"]) if "r" in switches else last + (not is_repeat)
            kind = _COUNTS.get(formats.pop(), "") if formats else "decimal"
            if not kind:
                raise ValueError(code)
            text = "" if "h" in switches else format_count(count, kind)
        elif one.kind == "=" and switches.keys() <= {"#"}:
            text = Formula(_find_cell(one), self._totals).compute(subject, switches.get("#", ""))
        else:
            raise ValueError(code)
        for name in map(str.lower, formats):
            if name not in _CASES:
                raise ValueError(code)
            text = _CASES[name](text)
        return text

    def _cite(self, start: Element, name: str, switches: set[str]) -> str:
        """Return a bookmark's text, or its paragraph's number. In a loop, the nearest one before it counts."""
        marks = self._bookmarks.get(name.lower())
        if not marks:
            raise ValueError(name)
        here = self._order.get(start, 0)
        mark = next((one for one in reversed(marks) if self._order[one] < here), marks[0])
        if switches:
            labels = self._labels.get(_find_paragraph(mark))
            if labels is None:
                raise ValueError(name)
            own = self._labels.get(_find_paragraph(start), ()) if "r" in switches else ()
            while len(labels) > 1 and ("n" in switches or own[:1] == labels[:1]):
                labels, own = labels[1:], own[1:]
            return "".join(labels).rstrip(".")
        inside: list[Element] = []
        for at in range(self._order[mark] + 1, len(self._nodes)):
            if (node := self._nodes[at]).tag == w("bookmarkEnd") and node.get(w("id")) == mark.get(w("id")):
                inside = [one for one in inside if one.tag in _CONTENT and one.getparent().tag == w("r")]
                text = "".join(map(read_text, inside))
                if len(set(map(_find_paragraph, inside))) <= 1 and len(text) <= _LONGEST:
                    return text
                break
            if node is start or len(inside) > _LONGEST:
                break
            inside.append(node)
        raise ValueError(name)

    @cached_property
    def _nodes(self) -> list[Element]:
        tags = (*map(w, ("bookmarkStart", "bookmarkEnd", "fldChar", "fldSimple")), *_CONTENT)
        return [node for root in self.roots for node in root.iter(*tags)]

    @cached_property
    def _order(self) -> dict[Element, int]:
        return {node: at for at, node in enumerate(self._nodes)}

    @cached_property
    def _bookmarks(self) -> dict[str, list[Element]]:
        found: dict[str, list[Element]] = {}
        for node in self._nodes:
            if node.tag == w("bookmarkStart"):
                found.setdefault(node.get(w("name"), "").lower(), []).append(node)
        return found

    @cached_property
    def _labels(self) -> dict[Element, tuple[str, ...]]:
        return number_paragraphs(self.roots[0], self.parts)

    @cached_property
    def _totals(self) -> set[Element]:
        fields = (one for root in self.roots for one in find_fields(root))
        return {_find_cell(one) for one in fields if one.kind == "=" and "ABOVE" in one.code.upper()}


def _find_cell(one: WordField) -> Element | None:
    return next(one.start.iterancestors(w("tc")), None)


def _find_paragraph(node: Element) -> Element | None:
    """A bookmark may also begin just before its paragraph."""
    return next(node.iterancestors(w("p")), next(node.itersiblings(w("p")), None))
