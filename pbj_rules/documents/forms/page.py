"""The page of a paper as HTML: all the text that the Word file prints, with its styles as CSS.

A look that is not covered here is dropped, never the words. Only a line that just counts pages is left out.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from functools import lru_cache
from typing import Final

from attrs import define, field
from lxml import etree
from markupsafe import Markup, escape

from pbj_rules.documents.fields.blanks import DOTS
from pbj_rules.documents.forms.binding import VALUE, VALUE_END
from pbj_rules.documents.forms.shapes import SHAPES, find_boxes, list_shown, read_symbol, render_shape
from pbj_rules.documents.ooxml.list_numbers import format_count, number_paragraphs
from pbj_rules.documents.ooxml.markup import Element, parse, parse_rendered, w
from pbj_rules.documents.ooxml.package import STYLES, Package
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.ooxml.page_text import COUNTED
from pbj_rules.documents.ooxml.sections import list_page_kinds, read_number
from pbj_rules.documents.ooxml.word_fields import find_fields, read_text

__all__ = ["SCOPE", "Page"]

# The class of the sheet, within which the styles hold.
SCOPE: Final = "lembar"
_HEADINGS: Final = {"Judul": "h2", "Bagian": "h3"}
_ALIGNED: Final = {"both": "justify", "end": "right", "start": "left"}
_MARKS: Final = re.compile(f"({VALUE.format('[0-9]+')}|{VALUE_END})")
_VALUE_NUMBERS: Final = re.compile(VALUE.format("([0-9]+)").encode())
_LONGEST_CACHED: Final = 16_000  # bytes of XML
_FIXED: Final = (
    f".{SCOPE} :is(p,h2,h3){{margin:0;font:inherit}}.{SCOPE} table{{border-collapse:collapse;table-layout:fixed}}"
    f".{SCOPE} :is(td,th){{padding:0;vertical-align:top;font-weight:inherit;text-align:inherit}}"
    f".{SCOPE} .bergaris :is(td,th){{border:.5pt solid;padding:0 4.25pt}}"
    f".{SCOPE} [data-nomor]{{padding-left:22.7pt;text-indent:-22.7pt}}"
    f".{SCOPE} [data-nomor]::before{{content:attr(data-nomor);display:inline-block;min-width:22.7pt;text-indent:0}}"
    f".{SCOPE} [data-catatan]::before{{content:attr(data-catatan)}}.{SCOPE} .kepala-halaman{{margin-bottom:4mm}}"
    f".{SCOPE} .kotak-teks{{border:.5pt dashed #777;margin:2mm 0;padding:2mm}}"
    f".{SCOPE} .catatan-kaki{{border-top:.5pt solid;margin-top:8mm;padding-top:2mm}}"
)
_PAGE_COUNTER: Final = re.compile(r"(?i)(?:halaman|hal|hlm|page|dari|of|ke|[\W_])*+")
_UNSEEN: Final = frozenset(map(w, ("del", "moveFrom", "pPr", "rPr", "sdtPr", "trPr", "tblPr", "tblGrid", "tcPr")))
_SIGNS: Final = {
    w("br"): "<br>", w("cr"): "<br>", w("tab"): "&emsp;", w("ptab"): "&emsp;", w("noBreakHyphen"): "\u2011",
}  # fmt: skip
_NOTES: Final = {w("footnoteReference"): "footnote", w("endnoteReference"): "endnote"}
_MATH_TEXT: Final = "{http://schemas.openxmlformats.org/officeDocument/2006/math}t"
_PARAGRAPH, _RUN, _TEXT, _FIELD = map(w, ("p", "r", "t", "fldChar"))
_TABLE, _ROW, _CELL = map(w, ("tbl", "tr", "tc"))
_VALUE: Final = w("val")
_NAMESPACE: Final = len(w(""))
# What encloses a piece of text: a value by its number, or the words of a rule by theirs.
_Mark = tuple[str, int]
# Properties of an element by their names.
_Properties = Mapping[str, Element]


@define
class Page:
    """Writes the pages of one paper. ``printed``: place and state of its values, by the numbers of their marks.

    ``notes``: the number on the page of each comment whose words it shows, by that of the comment; 0 hides it.
    """

    package: Package
    printed: Sequence[tuple[str, str]] | Mapping[int, tuple[str, str]]
    notes: dict[int, int] = field(factory=dict)
    _open: list[_Mark] = field(factory=list)
    _label: str = ""  # the list number of a paragraph that is rendered alone
    _shown: list[str] = field(factory=list, init=False)
    _before: str = field(default="", init=False)
    _related: Mapping[str, str] = field(factory=dict, init=False)
    _counters: Set[Element] = field(factory=frozenset, init=False)
    _labels: Mapping[Element, tuple[str, ...]] = field(factory=dict, init=False)
    _uncached: Set[Element] = field(factory=frozenset, init=False)
    _boxes: list[Element] = field(factory=list, init=False)  # met in the current paragraph
    _cited: dict[str, dict[str, str]] = field(factory=dict, init=False)  # the numbers of notes, by kind and id
    _note: str = field(default="", init=False)  # the number of the note that is being written

    def html(self, parts: Mapping[str, bytes]) -> Markup:
        """The sheet with its styles. ``parts``: those that were rendered; the package has the others."""
        parts = {**self.package.parts, **parts}
        root = parse_rendered(parts[BODY])
        kinds = list(list_page_kinds(self.package, root))
        made = [f"<style>{_styles(parts[STYLES])}</style>"]
        made += self._margins((header for _, _, header, _ in kinds), parts, "header", "kepala-halaman")
        self._enter(BODY, root, parts[BODY])
        made.append(self._blocks(root))
        for kind, cited in sorted(self._cited.items(), reverse=True):
            if name := self.package.find(BODY, f"{kind}s"):
                made.append(f'<div class="catatan-kaki">{self._notes(name, parts[name], dict(cited))}</div>')
        made += self._margins((footer for *_, footer in kinds), parts, "footer", "kaki")
        return Markup("".join(made))

    def _margins(self, names: Iterable[str], parts: Mapping[str, bytes], tag: str, kind: str) -> Iterator[str]:
        """Yield the headers or footers that show something."""
        for name in filter(parts.__contains__, dict.fromkeys(names)):
            self._enter(name, root := parse_rendered(parts[name]), parts[name])
            if "<img" in (html := self._blocks(root)) or re.search(r">\s*[^<\s]", html):
                yield f'<{tag} class="{kind}">{html}</{tag}>'

    def _notes(self, name: str, data: bytes, cited: Mapping[str, str]) -> str:
        self._enter(name, root := parse_rendered(data), data)
        notes, made = {note.get(w("id")): note for note in root}, []
        for key in filter(notes.__contains__, cited):
            self._note = cited[key]
            made.append(self._blocks(notes[key]))
        return "".join(made)

    def _enter(self, name: str, root: Element, data: bytes) -> None:
        """Look up what the paragraphs of a part need from the rest of the file."""
        related = self.package.related(name) if b"drawing" in data or b"imagedata" in data else {}
        self._related = {key: target for key, (_, target) in related.items() if target in self.package.parts}
        self._counters = frozenset(_find_counters(root) if b"<w:fld" in data else ())
        self._labels = number_paragraphs(root, self.package.parts)
        dependent = (*root.iter(*SHAPES, *_NOTES, w("footnoteRef"), w("endnoteRef")), *self._labels, *self._counters)
        self._uncached = {*self._counters, *(up for one in dependent for up in one.iterancestors(_PARAGRAPH, _ROW))}

    def _blocks(self, parent: Element) -> str:
        blocks = self._iter_children(parent, _PARAGRAPH, _TABLE)
        paragraph = self._paragraph if parent.tag == _CELL else self._render_cached
        return "".join(self._table(node) if node.tag == _TABLE else paragraph(node) for node in blocks)

    def _render_cached(self, node: Element, kind: str = "") -> str:
        """Render a paragraph, or a row of a table of this kind. An edit leaves nearly all of them as they were."""
        xml = etree.tostring(node, encoding="utf-8", with_tail=False)
        if len(xml) > _LONGEST_CACHED or node in self._uncached:
            return self._render(node, kind)
        numbers = [*map(int, _VALUE_NUMBERS.findall(xml)), *[number for of, number in self._open if of == "isi"]]
        printed = tuple([(number, self.printed[number]) for number in numbers])
        label = self._labels[node][-1] if node in self._labels else ""
        html, after = self._render_alone(xml, kind, label, printed, tuple(self.notes.items()), tuple(self._open))
        self.notes, self._open = dict(after.notes), list(after._open)
        self._shown += after._shown
        return html

    @staticmethod
    @lru_cache(maxsize=2048)
    def _render_alone(
        xml: bytes,
        kind: str,
        label: str,
        printed: tuple[tuple[int, tuple[str, str]], ...],
        notes: tuple[tuple[int, int], ...],
        marks: tuple[_Mark, ...],
    ) -> tuple[str, Page]:
        """Return the HTML and the state after it, from a page that knows nothing but these arguments."""
        page = Page(Package({}), dict(printed), dict(notes), list(marks), label)
        return page._render(parse_rendered(b"<block>" + xml + b"</block>")[0], kind), page

    def _render(self, node: Element, kind: str) -> str:
        return self._row(node, kind) if node.tag == _ROW else self._paragraph(node)

    def _iter_children(self, parent: Element, *tags: str) -> Iterator[Element]:
        """Yield the children with these tags, also out of content controls and the like, applying the marks met."""
        for node in list_shown(parent):
            if node.tag is etree.PI:
                self._mark(node)
            elif node.tag in tags:
                yield node
            elif node.tag not in _UNSEEN:
                yield from self._iter_children(node, *tags)

    def _mark(self, node: Element) -> None:
        """Words of a rule begin or end."""
        mark = ("aturan", int(node.text))
        if node.target == "pbj-mulai":
            self._open.append(mark)
        elif mark in self._open:
            self._open.remove(mark)

    def _paragraph(self, node: Element) -> str:
        if node in self._counters:
            return ""  # of which there are none here
        properties = _properties(node, "pPr")
        style = _said(properties, "pStyle") or "Normal"
        first, self._before = len(self._shown), ""
        words = self._nested(list(self._pieces(node))) or "<br>"
        attributes = f' class="g-{escape(style)}"' + _style(_paragraph_css(properties))
        if number := self._labels[node][-1] if node in self._labels else self._label:
            attributes += f' data-nomor="{escape(number)}"'
        if node.getparent().tag != _CELL:
            attributes += self._row_at(first)
        tag = _HEADINGS.get(style, "p")
        page = '<div class="ganti-halaman"></div>' if _is_on(properties, "pageBreakBefore") else ""
        boxes, self._boxes = self._boxes, []  # HTML allows no paragraph within another
        after = "".join(f'<div class="kotak-teks">{self._blocks(box)}</div>' for box in boxes)
        return f"{page}<{tag}{attributes}>{words}</{tag}>{after}"

    def _row_at(self, first: int) -> str:
        """Which row of a list the values since the first are about, for whoever adds one or takes it away."""
        rows = Counter(place.rpartition("].")[0] + "]" for place in self._shown[first:] if "]." in place)
        return f' data-baris="{escape(rows.most_common(1)[0][0])}"' if rows else ""

    def _pieces(self, node: Element) -> Iterator[tuple[tuple[_Mark, ...], str]]:
        """The words of a paragraph in pieces, each with all that encloses it."""
        for child in self._iter_children(node, _RUN, _MATH_TEXT):
            if child.tag == _MATH_TEXT:
                yield from self._text(child.text)
                continue
            properties = _properties(child, "rPr")
            css = _run_css(properties)
            if not self.printed and _said(properties, "highlight") == "yellow":  # a file has no other sign of a blank
                css.append("background:var(--isi)")
            is_hidden = _is_on(properties, "vanish")
            for marks, html in self._run(child):  # hidden text is not printed, but its marks count
                if not is_hidden:
                    yield marks, f"<span{_style(css)}>{html}</span>" if css and html else html

    def _run(self, node: Element) -> Iterator[tuple[tuple[_Mark, ...], str]]:
        for child in list_shown(node):
            if child.tag == _TEXT:
                yield from self._text(child.text)
                for mark in child:
                    self._mark(mark)
                    yield from self._text(mark.tail)
            elif child.tag in _SIGNS:
                yield tuple(self._open), _SIGNS[child.tag]
            elif child.tag in SHAPES:
                self._boxes += find_boxes(child)
                yield tuple(self._open), render_shape(child, self._related, self.package.parts)
            elif child.tag in (*_NOTES, w("footnoteRef"), w("endnoteRef")):
                yield tuple(self._open), f'<sup data-catatan="{self._cite(child)}"></sup>'
            elif child.tag in (w("sym"), _FIELD):
                yield from self._text(read_symbol(child))
            elif child.tag not in _UNSEEN:
                yield from self._run(child)

    def _cite(self, node: Element) -> str:
        """Return the number of the note that a reference cites, or of the note that repeats its own."""
        if (kind := _NOTES.get(node.tag)) is None:
            return self._note
        cited = self._cited.setdefault(kind, {})
        number = format_count(sum(map(bool, cited.values())) + 1, "lowerRoman" if kind == "endnote" else "decimal")
        return cited.setdefault(node.get(w("id")), "" if node.get(w("customMarkFollows")) in ("1", "true") else number)

    def _text(self, text: str | None) -> Iterator[tuple[tuple[_Mark, ...], str]]:
        for at, piece in enumerate(_MARKS.split(text or "")):  # every other one is a mark
            if piece == VALUE_END:
                yield tuple(self._open), ""  # a value that says nothing has its place all the same
                self._open.pop()
            elif at % 2:
                self._open.append(("isi", int(piece[1:-1])))
            elif piece:
                self._before = self._unfilled(piece)
                yield tuple(self._open), str(escape(self._before))

    def _unfilled(self, text: str) -> str:
        """What stands in a blank: its title alone, as the page shows that it is one, and no word of it twice."""
        if not (text.startswith("[") and text.endswith(f"{DOTS}]")):
            return text
        title = text[1:-1].removesuffix(DOTS).rstrip()
        first, _, rest = title.partition(" ")
        said = f" {self._before}".casefold().endswith(f" {first} ".casefold())
        return (rest or DOTS) if said else title

    def _nested(self, pieces: Sequence[tuple[tuple[_Mark, ...], str]]) -> str:
        """The pieces in one, each enclosure opened and closed once."""
        made: list[str] = []
        inside: tuple[_Mark, ...] = ()
        for marks, html in (*pieces, ((), "")):
            if marks != inside:
                differing = (at for at, (a, b) in enumerate(zip(inside, marks, strict=False)) if a != b)
                same = next(differing, min(len(inside), len(marks)))
                made += ["</span>"] * (len(inside) - same)
                made += [self._opening(*mark) for mark in marks[same:]]
                inside = marks
            made.append(html)
        return "".join(made)

    def _opening(self, kind: str, number: int) -> str:
        if kind == "aturan":
            note = self.notes.setdefault(number, max(self.notes.values(), default=0) + 1)
            return f'<span class="aturan" data-a="{note}">' if note else "<span>"
        place, state = self.printed[number]
        self._shown.append(place)
        address = f' data-p="{escape(place)}"' if place else ""
        return f'<span class="{f"isi {state}".strip()}"{address}>'

    def _table(self, node: Element) -> str:
        widths = [read_number(column, "w") for column in node.find(w("tblGrid"))]
        total = sum(widths) or 1
        kind = "bergaris" if _said(_properties(node, "tblPr"), "tblStyle") == "TabelBergaris" else "polos"
        if kind == "polos" and len(widths) == 3 and widths[1] < 400:
            kind = "data"  # what it is, a colon, and the value
        rows = [self._render_cached(child, kind) for child in self._iter_children(node, _ROW)]
        columns = "".join(f'<col style="width:{100 * one / total:.4g}%">' for one in widths)
        role = ' role="presentation"' if kind == "polos" else ""
        return (
            f'<div class="tabel" tabindex="0"><table class="{kind}"{role} style="width:{total / 20:g}pt">'
            f"<colgroup>{columns}</colgroup>{''.join(rows)}</table></div>"
        )

    def _row(self, node: Element, kind: str) -> str:
        own = _properties(node, "trPr")
        head = "tblHeader" in own
        first = len(self._shown)
        cells: list[str] = []
        for child in self._iter_children(node, _CELL):
            properties = _properties(child, "tcPr")
            span, align = _said(properties, "gridSpan"), _said(properties, "vAlign")
            names = "col" if head else "row" if kind == "data" and not cells else ""
            tag = "th" if names else "td"
            attributes = f' scope="{names}"' if names else ""
            attributes += f' colspan="{int(span)}"' if span else ""
            attributes += ' class="tengah"' if align == "center" else ""
            cells.append(f"<{tag}{attributes}>{self._blocks(child)}</{tag}>")
        css = [f"height:{_points(own['trHeight'].get(_VALUE))}"] if "trHeight" in own else []
        return f"<tr{_style(css)}{self._row_at(first)}>{''.join(cells)}</tr>"


def _find_counters(root: Element) -> Iterator[Element]:
    """Yield the paragraphs that say nothing but a page's number, as in "Halaman 1 dari 2"."""
    counters = [one for one in find_fields(root) if one.kind in COUNTED]
    numbers = {node for one in counters for node in one.result}
    for paragraph in {up for one in counters for up in one.start.iterancestors(_PARAGRAPH)}:
        words = "".join(read_text(node) for node in paragraph.iter(_TEXT) if node not in numbers)
        if _PAGE_COUNTER.fullmatch(words) and next(paragraph.iter(*SHAPES, *_NOTES), None) is None:
            yield paragraph


@lru_cache(maxsize=64)
def _styles(part: bytes) -> str:
    """The paragraph styles of a template as CSS."""
    root = parse(part)
    found = {style.get(w("styleId")): style for style in root.iter(w("style"))}
    rules = [_FIXED]
    for name, style in found.items():
        if style.get(w("type")) != "paragraph" or not re.fullmatch(r"[\w-]+", name or ""):
            continue
        line: Element = style
        css: list[str] = []
        seen = set()
        while line is not None and line not in seen:
            seen.add(line)
            css = [*_paragraph_css(_properties(line, "pPr")), *_run_css(_properties(line, "rPr")), *css]
            line = found.get(_said(_by_name(line), "basedOn"))
        rules.append(f".{SCOPE} .g-{name}{{{';'.join(css)}}}")
    return "".join(rules)


def _properties(node: Element, kind: str) -> _Properties:
    name = w(kind)
    for one in node:  # they stand before anything else
        if one.tag == name:
            return _by_name(one)
    return {}


def _by_name(node: Element) -> _Properties:
    return {one.tag[_NAMESPACE:]: one for one in node}


def _said(properties: _Properties, name: str) -> str:
    """What a property is set to; empty where it is not there."""
    said: str = properties[name].get(_VALUE, "1") if name in properties else ""
    return said


def _is_on(properties: _Properties, name: str) -> bool:
    return _said(properties, name) not in ("", "0", "false", "off")


def _points(value: str | None, per: int = 20) -> str:
    return f"{float(value or 0) / per:g}pt"


def _style(css: Sequence[str]) -> str:
    return f' style="{escape(";".join(css))}"' if css else ""


def _run_css(properties: _Properties) -> list[str]:
    css = ["font-weight:700"] if _is_on(properties, "b") else []
    css += ["font-style:italic"] if _is_on(properties, "i") else []
    css += ["text-transform:uppercase"] if _is_on(properties, "caps") else []
    css += ["text-decoration:underline"] if _said(properties, "u") not in ("", "none") else []
    css += [f"font-size:{_points(size, 2)}"] if (size := _said(properties, "sz")) else []
    colour = _said(properties, "color")
    return css + ([f"color:#{colour}"] if re.fullmatch("[0-9A-Fa-f]{6}", colour) else [])


def _paragraph_css(properties: _Properties) -> list[str]:
    css = [f"text-align:{_ALIGNED.get(align, align)}"] if (align := _said(properties, "jc")).isalpha() else []
    borders = _by_name(properties["pBdr"]) if "pBdr" in properties else {}
    ruled = "bottom" in borders
    if (spacing := properties.get("spacing")) is not None:
        css += [f"padding-top:{_points(before)}"] if (before := spacing.get(w("before"))) else []
        # The space after a ruled paragraph lies outside its rule.
        after = spacing.get(w("after"))
        css += [f"{'margin' if ruled else 'padding'}-bottom:{_points(after)}"] if after else []
        if line := read_number(spacing, "line"):
            automatic = spacing.get(w("lineRule"), "auto") == "auto"
            css.append(f"line-height:{line / 240 * 1.17:.3g}" if automatic else f"line-height:{_points(str(line))}")
    if (indent := properties.get("ind")) is not None:
        first = read_number(indent, "firstLine") - read_number(indent, "hanging")
        css += [f"padding-left:{_points(left)}"] if (left := indent.get(w("left"))) else []
        css += [f"text-indent:{first / 20:g}pt"] if first else []
    css += ["border-bottom:3pt double"] if ruled else []
    return css + (["border-top:.5pt solid"] if "top" in borders else [])
