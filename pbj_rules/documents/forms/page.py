"""The page of a paper as HTML: the WordprocessingML that our templates use, with its styles as CSS.

What is not here a template that staff changed may use all the same: it then prints its words without that look.
"""

from __future__ import annotations

import re
from base64 import b64encode
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence, Set
from functools import lru_cache
from typing import Final

from attrs import define, field
from lxml import etree
from markupsafe import Markup, escape

from pbj_rules.documents.fields.blanks import DOTS
from pbj_rules.documents.forms.binding import VALUE, VALUE_END
from pbj_rules.documents.ooxml.markup import WP, A, Element, R, w
from pbj_rules.documents.ooxml.package import NUMBERING, STYLES, Package
from pbj_rules.documents.ooxml.packing import BODY

__all__ = ["SCOPE", "Page"]

# The class of the sheet, within which the styles hold.
SCOPE: Final = "lembar"
_HEADINGS: Final = {"Judul": "h2", "Bagian": "h3"}
_ALIGNED: Final = {"both": "justify", "end": "right", "start": "left"}
_NUMBERS: Final = {"lowerLetter": "abcdefghijklmnopqrstuvwxyz", "upperLetter": "ABCDEFGHIJKLMNOPQRSTUVWXYZ"}
_MARKS: Final = re.compile(f"({VALUE.format('[0-9]+')}|{VALUE_END})")
_VALUE_NUMBERS: Final = re.compile(VALUE.format("([0-9]+)").encode())
_LONGEST_CACHED: Final = 16_000  # bytes of XML
_POINTS_PER_EMU: Final = 1 / 12700
_FIXED: Final = (
    f".{SCOPE} :is(p,h2,h3){{margin:0;font:inherit}}.{SCOPE} table{{border-collapse:collapse;table-layout:fixed}}"
    f".{SCOPE} :is(td,th){{padding:0;vertical-align:top;font-weight:inherit;text-align:inherit}}"
    f".{SCOPE} .bergaris :is(td,th){{border:.5pt solid;padding:0 4.25pt}}"
    f".{SCOPE} [data-nomor]{{padding-left:22.7pt;text-indent:-22.7pt}}"
    f".{SCOPE} [data-nomor]::before{{content:attr(data-nomor);display:inline-block;width:22.7pt;text-indent:0}}"
)
_NUMBERING_PAGES: Final = f".//{w('fldChar')}/../.."
_PARAGRAPH, _RUN, _TEXT, _BREAK, _TAB, _DRAWING = map(w, ("p", "r", "t", "br", "tab", "drawing"))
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
    _counted: Counter[tuple[str, str]] = field(factory=Counter, init=False)
    _shown: list[str] = field(factory=list, init=False)
    _before: str = field(default="", init=False)
    _pictures: Mapping[str, str] = field(factory=dict, init=False)
    _numbering_pages: Set[Element] = field(factory=frozenset, init=False)
    _listed: Set[Element] = field(factory=frozenset, init=False)
    _uncached: Set[Element] = field(factory=frozenset, init=False)

    def html(self, parts: Mapping[str, bytes]) -> Markup:
        """The sheet with its styles. ``parts``: the body as it was printed, and what stands at its foot."""
        made = [f"<style>{_styles(self.package.parts[STYLES])}</style>", self._part(BODY, parts[BODY])]
        made += [
            f'<footer class="kaki">{self._part(name, parts[name])}</footer>'
            for name in self.package.pages()
            if "footer" in name and name in parts
        ]
        return Markup("".join(made))

    def _part(self, name: str, data: bytes) -> str:
        related = self.package.related(name) if b"drawing" in data else {}
        self._pictures = {identifier: target for identifier, (_, target) in related.items()}
        root = _parse(data)
        self._numbering_pages = frozenset(root.iterfind(_NUMBERING_PAGES) if b"fldChar" in data else ())
        self._listed = {paragraph for one in root.iter(w("numPr")) for paragraph in one.iterancestors(_PARAGRAPH)}
        # Pictures, page numbers and lists within a row depend on the rest of the file.
        dependent = (*root.iter(_DRAWING, w("fldChar")), *self._listed)
        self._uncached = {block for one in dependent for block in one.iterancestors(_PARAGRAPH, _ROW)}
        return self._blocks(root[0] if root.tag == w("document") else root)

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
        label = self._number(_properties(node, "pPr")) if node in self._listed else ""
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
        return page._render(_parse(b"<block>" + xml + b"</block>")[0], kind), page

    def _render(self, node: Element, kind: str) -> str:
        return self._row(node, kind) if node.tag == _ROW else self._paragraph(node)

    def _iter_children(self, parent: Element, *tags: str) -> Iterator[Element]:
        """Yield the children with these tags, applying the marks between them on the way."""
        for node in parent:
            if node.tag is etree.PI:
                self._mark(node)
            elif node.tag in tags:
                yield node

    def _mark(self, node: Element) -> None:
        """Words of a rule begin or end."""
        mark = ("aturan", int(node.text))
        if node.target == "pbj-mulai":
            self._open.append(mark)
        elif mark in self._open:
            self._open.remove(mark)

    def _paragraph(self, node: Element) -> str:
        if node in self._numbering_pages:
            return ""  # of which there are none here
        properties = _properties(node, "pPr")
        style = _said(properties, "pStyle") or "Normal"
        first, self._before = len(self._shown), ""
        words = self._nested(list(self._pieces(node))) or "<br>"
        attributes = f' class="g-{escape(style)}"' + _style(_paragraph_css(properties))
        if number := self._label or self._number(properties):
            attributes += f' data-nomor="{escape(number)}"'
        if node.getparent().tag != _CELL:
            attributes += self._row_at(first)
        tag = _HEADINGS.get(style, "p")
        page = '<div class="ganti-halaman"></div>' if _is_on(properties, "pageBreakBefore") else ""
        return f"{page}<{tag}{attributes}>{words}</{tag}>"

    def _row_at(self, first: int) -> str:
        """Which row of a list the values since the first are about, for whoever adds one or takes it away."""
        rows = Counter(place.rpartition("].")[0] + "]" for place in self._shown[first:] if "]." in place)
        return f' data-baris="{escape(rows.most_common(1)[0][0])}"' if rows else ""

    def _number(self, properties: _Properties) -> str:
        """The number of a list's paragraph, as Word counts it."""
        if "numPr" not in properties or NUMBERING not in self.package.parts:
            return ""
        found = _by_name(properties["numPr"])
        name, level = _said(found, "numId"), _said(found, "ilvl") or "0"
        form = _numbering(self.package.parts[NUMBERING]).get((name, level))
        if form is None:
            return ""
        self._counted[name, level] += 1
        at, (kind, text) = self._counted[name, level], form
        letters = _NUMBERS.get(kind)
        return text.replace(f"%{int(level) + 1}", letters[(at - 1) % 26] if letters else str(at))

    def _pieces(self, node: Element) -> Iterator[tuple[tuple[_Mark, ...], str]]:
        """The words of a paragraph in pieces, each with all that encloses it."""
        for child in self._iter_children(node, _RUN):
            properties = _properties(child, "rPr")
            css = _run_css(properties)
            if not self.printed and _said(properties, "highlight") == "yellow":  # a file has no other sign of a blank
                css.append("background:var(--isi)")
            for marks, html in self._run(child):
                yield marks, f"<span{_style(css)}>{html}</span>" if css and html else html

    def _run(self, node: Element) -> Iterator[tuple[tuple[_Mark, ...], str]]:
        for child in node:
            if child.tag == _TEXT:
                yield from self._text(child.text)
                for mark in child:
                    self._mark(mark)
                    yield from self._text(mark.tail)
            elif child.tag == _BREAK:
                yield tuple(self._open), "<br>"
            elif child.tag == _TAB:
                yield tuple(self._open), "&emsp;"
            elif child.tag == _DRAWING:
                yield tuple(self._open), self._picture(child)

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

    def _picture(self, node: Element) -> str:
        """The emblem, or another picture of the template; it says nothing that the words beside it do not."""
        blip, extent = next(node.iter(f"{{{A}}}blip"), None), next(node.iter(f"{{{WP}}}extent"), None)
        name = self._pictures.get(blip.get(f"{{{R}}}embed")) if blip is not None else None
        if name is None or extent is None:
            return ""
        width = round(int(extent.get("cx")) * _POINTS_PER_EMU, 1)
        return f'<img alt="" style="width:{width}pt" src="{_data_address(name, self.package.parts[name])}">'

    def _table(self, node: Element) -> str:
        widths = [int(column.get(w("w"))) for column in node.find(w("tblGrid"))]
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


def _parse(xml: bytes) -> Element:
    return etree.fromstring(xml, etree.XMLParser(resolve_entities=False, no_network=True, remove_comments=True))


@lru_cache(maxsize=64)
def _data_address(name: str, data: bytes) -> str:
    kind = {"jpg": "jpeg", "emf": "x-emf", "wmf": "x-wmf"}.get(end := name.rpartition(".")[2].lower(), end)
    return f"data:image/{escape(kind)};base64,{b64encode(data).decode()}"


@lru_cache(maxsize=64)
def _numbering(part: bytes) -> Mapping[tuple[str, str], tuple[str, str]]:
    """How each level of each list is numbered: the kind of its numbers, and what stands around them."""
    root = etree.fromstring(part)
    forms = {form.get(w("abstractNumId")): form for form in root.iter(w("abstractNum"))}
    return {
        (one.get(w("numId"), ""), level.get(w("ilvl"), "")): (_said(said, "numFmt"), _said(said, "lvlText"))
        for one in root.iter(w("num"))
        for level in forms[_said(_by_name(one), "abstractNumId")].iter(w("lvl"))
        for said in (_by_name(level),)
    }


@lru_cache(maxsize=64)
def _styles(part: bytes) -> str:
    """The paragraph styles of a template as CSS."""
    root = etree.fromstring(part)
    found = {style.get(w("styleId")): style for style in root.iter(w("style"))}
    rules = [_FIXED]
    for name, style in found.items():
        if style.get(w("type")) != "paragraph":
            continue
        line: Element = style
        css: list[str] = []
        while line is not None:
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
    css = [f"text-align:{_ALIGNED.get(align, align)}"] if (align := _said(properties, "jc")) else []
    borders = _by_name(properties["pBdr"]) if "pBdr" in properties else {}
    ruled = "bottom" in borders
    if (spacing := properties.get("spacing")) is not None:
        css += [f"padding-top:{_points(before)}"] if (before := spacing.get(w("before"))) else []
        # The space after a ruled paragraph lies outside its rule.
        after = spacing.get(w("after"))
        css += [f"{'margin' if ruled else 'padding'}-bottom:{_points(after)}"] if after else []
        if line := spacing.get(w("line")):
            automatic = spacing.get(w("lineRule"), "auto") == "auto"
            css.append(f"line-height:{int(line) / 240 * 1.17:.3g}" if automatic else f"line-height:{_points(line)}")
    if (indent := properties.get("ind")) is not None:
        first = int(indent.get(w("firstLine"), 0)) - int(indent.get(w("hanging"), 0))
        css += [f"padding-left:{_points(left)}"] if (left := indent.get(w("left"))) else []
        css += [f"text-indent:{first / 20:g}pt"] if first else []
    css += ["border-bottom:3pt double"] if ruled else []
    return css + (["border-top:.5pt solid"] if "top" in borders else [])
