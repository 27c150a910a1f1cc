"""The text of a Word file and of a page, each read without the product's code."""

import io
import re
import zipfile
from xml.etree import ElementTree

from lxml import html

W = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
SIGNS = {"br": " ", "cr": " ", "tab": " ", "ptab": " ", "noBreakHyphen": "\u2011"}


def read_page(markup):
    root = html.fromstring(f"<div>{re.sub('<style>.*?</style>', '', markup)}</div>")
    for line_end in root.iter("br"):
        line_end.tail = f" {line_end.tail or ''}"
    return [said for one in root.iter("p", "h2", "h3") if (said := " ".join(one.text_content().split()))]


def read_word(content):
    """Headers, body, notes and footers, without lines that only count pages."""
    archive = zipfile.ZipFile(io.BytesIO(content))
    lines = []
    for kind in ("header", "document", "footnotes", "endnotes", "footer"):
        for name in sorted(one for one in archive.namelist() if re.fullmatch(rf"word/{kind}\d*\.xml", one)):
            _collect(ElementTree.fromstring(archive.read(name)), [], lines)
    said = shorten_blanks([" ".join("".join(pieces).split()) for pieces in lines])
    return [one for one in said if one and not re.fullmatch(r"Halaman \d+( dari \d+)?", one)]


def shorten_blanks(said):
    """A blank is its title, with no word twice."""
    said = [re.sub(r"(?i)(?<!\S)(\S+) \[\1 (?=[^\[\]]*\.{12}\])", r"\1 [", one) for one in said]
    return [re.sub(r"\[([^\[\]]*?) \.{12}\]|\[(\.{12})\]", r"\1\2", one) for one in said]


def _collect(node, pieces, lines):
    name = node.tag.rpartition("}")[2]
    if name in ("Fallback", "pPr", "del") or node.find(f"{W}rPr/{W}vanish") is not None:
        return
    if node.tag == f"{W}p":
        lines.append(pieces := [])
    pieces.append(node.text or "" if name == "t" else SIGNS.get(name, ""))
    if name == "textpath":
        pieces.append(f" {node.get('string', '')} ")
    for child in node:
        _collect(child, pieces, lines)
