"""A Word file from its text: elements, the parts that every file has, and paragraphs and cells of one make."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Final
from xml.sax.saxutils import escape, quoteattr

from pbj_rules.documents.ooxml.markup import WP, A, R, W
from pbj_rules.documents.ooxml.packing import XML_HEAD, pack
from pbj_rules.documents.ooxml.properties import file_properties
from pbj_rules.documents.ooxml.seal import SEAL_PART, SEAL_TYPE, Seal, content_digest, digest_of, file_digest, seal_part
from pbj_rules.documents.ooxml.shown_words import words_of

__all__ = [
    "EMU_PER_MM",
    "NAMESPACES",
    "TAB",
    "Style",
    "docx",
    "element",
    "field_run",
    "linked",
    "run_properties",
    "section",
    "twips",
    "words",
]

EMU_PER_MM: Final = 36_000
FONT: Final = "Arial"
TAB: Final = "<w:r><w:tab/></w:r>"
_TWIPS_PER_MM: Final = 1440 / 25.4
_PACKAGE: Final = "http://schemas.openxmlformats.org/package/2006/"
_WORD: Final = "application/vnd.openxmlformats-officedocument.wordprocessingml."
_MICROSOFT: Final = "http://schemas.microsoft.com/office/word/2010/"
NAMESPACES: Final = {
    "w": W,
    "r": R,
    "a": A,
    "wp": WP,
    "mc": "http://schemas.openxmlformats.org/markup-compatibility/2006",
    "wpg": f"{_MICROSOFT}wordprocessingGroup",
    "wps": f"{_MICROSOFT}wordprocessingShape",
}
_PARTS: Final = {
    "styles": "styles.xml",
    "settings": "settings.xml",
    "footer": "footer1.xml",
    "fontTable": "fontTable.xml",
}

Style = tuple[str, str, str]  # id, name and what stands in it
_COLOURS: Final = {
    "dk1": "000000",
    "lt1": "FFFFFF",
    "dk2": "44546A",
    "lt2": "E7E6E6",
    "accent1": "2E6E78",
    "accent2": "EEBE46",
    "accent3": "7F7F7F",
    "accent4": "1E3C5A",
    "accent5": "5B8A72",
    "accent6": "A65E2E",
    "hlink": "0563C1",
    "folHlink": "954F72",
}
_FONT: Final = f'<w:font w:name="{FONT}"><w:family w:val="swiss"/><w:pitch w:val="variable"/></w:font>'
_FILL: Final = '<a:solidFill><a:schemeClr val="phClr"/></a:solidFill>'
_LINE: Final = f'<a:ln w="6350">{_FILL}</a:ln>'
_EFFECT: Final = "<a:effectStyle><a:effectLst/></a:effectStyle>"


def element(name: str, *parts: str | Mapping[str, str | int]) -> str:
    """An element of XML, from its attributes and its children, which are XML already.

    >>> element("w:p", element("w:jc", {"w:val": "center"}))
    '<w:p><w:jc w:val="center"/></w:p>'
    """
    attributes = [item for part in parts if not isinstance(part, str) for item in part.items()]
    listed = "".join(f" {key}={quoteattr(str(value))}" for key, value in attributes)
    inside = "".join(part for part in parts if isinstance(part, str))
    return f"<{name}{listed}>{inside}</{name}>" if inside else f"<{name}{listed}/>"


def twips(millimetres: float) -> int:
    """A length as Word counts it."""
    return round(millimetres * _TWIPS_PER_MM)


def words(text: str, properties: str = "") -> str:
    """A run of text."""
    look = element("w:rPr", properties) if properties else ""
    return element("w:r", look, element("w:t", {"xml:space": "preserve"}, escape(text)))


def run_properties(size: int, *looks: str) -> str:
    """The properties of a run; ``size`` is in half points."""
    return element("w:rPr", *looks, element("w:sz", {"w:val": size}), element("w:szCs", {"w:val": size}))


def linked(run: str, anchor: str) -> str:
    """A run that leads to a bookmark of the file."""
    return element("w:hyperlink", {"w:anchor": anchor, "w:history": 1}, run)


def field_run(instruction: str, shown: str) -> str:
    """A field with what it shows until it is counted."""
    return element("w:fldSimple", {"w:instr": f" {instruction} "}, words(shown))


def section(width: float, height: float, margins: tuple[float, float, float, float], foot: float) -> str:
    """The page: its size, its margins (top, right, bottom, left) and where the footer stands."""
    size: dict[str, str | int] = {"w:w": twips(width), "w:h": twips(height)}
    if width > height:
        size["w:orient"] = "landscape"
    sides = dict(zip(("w:top", "w:right", "w:bottom", "w:left"), map(twips, margins), strict=True))
    return element(
        "w:sectPr",
        element("w:footerReference", {"w:type": "default", "r:id": "rId3"}),
        element("w:pgSz", size),
        element("w:pgMar", {**sides, "w:header": twips(foot), "w:footer": twips(foot), "w:gutter": 0}),
    )


def docx(name: str, body: str, styles: tuple[Style, ...], footer: str, *, title: str, subject: str, day: date) -> bytes:
    """The file, sealed as the paper ``name``: the same bytes on any day.

    ``body`` ends with its section; ``footer`` is the footer's paragraphs.
    """
    names = {f"xmlns:{prefix}": address for prefix, address in NAMESPACES.items()}
    mode = {"w:name": "compatibilityMode", "w:uri": "http://schemas.microsoft.com/office/word", "w:val": "15"}
    settings = element(
        "w:settings",
        {"xmlns:w": W},
        element("w:zoom", {"w:percent": 100}),
        element("w:compat", element("w:compatSetting", mode)),
        element("w:themeFontLang", {"w:val": "id-ID"}),
        element("w:decimalSymbol", {"w:val": ","}),
        element("w:listSeparator", {"w:val": ";"}),
    )
    parts = {
        "[Content_Types].xml": _content_types(),
        "_rels/.rels": _relations(
            ("officeDocument", "word/document.xml"),
            ("extended-properties", "docProps/app.xml"),
            (f"{_PACKAGE}relationships/metadata/core-properties", "docProps/core.xml"),
            ("custom-properties", SEAL_PART),
        ),
        "word/_rels/document.xml.rels": _relations(*_PARTS.items(), ("theme", "theme/theme1.xml")),
        "word/document.xml": element("w:document", names, element("w:body", body)),
        "word/styles.xml": _styles(styles),
        "word/settings.xml": settings,
        "word/fontTable.xml": element("w:fonts", {"xmlns:w": W}, _FONT),
        "word/theme/theme1.xml": theme(FONT),
        "word/footer1.xml": element("w:ftr", names, footer),
    }
    properties = file_properties(title=title, subject=subject, creator="pbj-rules", day=day)
    return pack(_sealed(name, {part: (XML_HEAD + xml).encode() for part, xml in parts.items()} | properties))


def _sealed(name: str, parts: Mapping[str, bytes]) -> dict[str, bytes]:
    """The parts with the seal by which a file that a person has changed is known."""
    words = content_digest(words_of(parts[page]) for page in ("word/document.xml", "word/footer1.xml"))
    files = file_digest({part: digest_of(data) for part, data in parts.items()})
    return {**parts, SEAL_PART: seal_part(Seal(name, words, files))}


def _content_types() -> str:
    parts = {"/word/document.xml": f"{_WORD}document.main+xml"}
    parts |= {f"/word/{name}": f"{_WORD}{kind}+xml" for kind, name in _PARTS.items()}
    parts["/word/theme/theme1.xml"] = "application/vnd.openxmlformats-officedocument.theme+xml"
    parts["/docProps/core.xml"] = "application/vnd.openxmlformats-package.core-properties+xml"
    parts["/docProps/app.xml"] = "application/vnd.openxmlformats-officedocument.extended-properties+xml"
    parts[f"/{SEAL_PART}"] = SEAL_TYPE
    return element(
        "Types",
        {"xmlns": f"{_PACKAGE}content-types"},
        element(
            "Default", {"Extension": "rels", "ContentType": "application/vnd.openxmlformats-package.relationships+xml"}
        ),
        element("Default", {"Extension": "xml", "ContentType": "application/xml"}),
        *(element("Override", {"PartName": name, "ContentType": kind}) for name, kind in parts.items()),
    )


def _relations(*targets: tuple[str, str]) -> str:
    listed = (
        element("Relationship", {"Id": f"rId{n}", "Type": kind if "://" in kind else f"{R}/{kind}", "Target": target})
        for n, (kind, target) in enumerate(targets, start=1)
    )
    return element("Relationships", {"xmlns": f"{_PACKAGE}relationships"}, *listed)


def _styles(styles: tuple[Style, ...]) -> str:
    fonts = element("w:rFonts", {f"w:{kind}": FONT for kind in ("ascii", "hAnsi", "eastAsia", "cs")})
    language = element("w:lang", {"w:val": "id-ID", "w:eastAsia": "id-ID", "w:bidi": "ar-SA"})
    plain = element("w:rPr", fonts, element("w:sz", {"w:val": 20}), element("w:szCs", {"w:val": 20}), language)
    return element(
        "w:styles",
        {"xmlns:w": W},
        element("w:docDefaults", element("w:rPrDefault", plain), element("w:pPrDefault")),
        element(
            "w:style",
            {"w:type": "paragraph", "w:default": 1, "w:styleId": "Normal"},
            element("w:name", {"w:val": "Normal"}),
            element("w:qFormat"),
        ),
        *(
            element(
                "w:style",
                {"w:type": "paragraph", "w:customStyle": 1, "w:styleId": name}
                if not title.startswith("heading")
                else {"w:type": "paragraph", "w:styleId": name},
                element("w:name", {"w:val": title}),
                element("w:basedOn", {"w:val": "Normal"}),
                element("w:qFormat"),
                inside,
            )
            for name, title, inside in styles
        ),
    )


def theme(font: str) -> str:
    """A theme of one typeface. It holds no word, but a file is not whole without it."""
    colours = "".join(f'<a:{name}><a:srgbClr val="{value}"/></a:{name}>' for name, value in _COLOURS.items())
    face = f'<a:latin typeface="{font}"/><a:ea typeface=""/><a:cs typeface=""/>'
    return (
        '<a:theme xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main" name="Buku"><a:themeElements>'
        f'<a:clrScheme name="Buku">{colours}</a:clrScheme>'
        f'<a:fontScheme name="Buku"><a:majorFont>{face}</a:majorFont><a:minorFont>{face}</a:minorFont></a:fontScheme>'
        f'<a:fmtScheme name="Buku"><a:fillStyleLst>{_FILL * 3}</a:fillStyleLst><a:lnStyleLst>{_LINE * 3}</a:lnStyleLst>'
        f"<a:effectStyleLst>{_EFFECT * 3}</a:effectStyleLst><a:bgFillStyleLst>{_FILL * 3}</a:bgFillStyleLst>"
        "</a:fmtScheme></a:themeElements></a:theme>"
    )
