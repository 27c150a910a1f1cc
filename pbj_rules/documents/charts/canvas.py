"""A drawing of boxes and words as SVG, in pixels from the top left: what charts for meetings are made of."""

from __future__ import annotations

from typing import Final

from lxml import etree

__all__ = ["FACES", "GREY", "INK", "Canvas", "short"]

FACES: Final = "Arial, Liberation Sans, Nimbus Sans, Helvetica, sans-serif"
INK: Final = "#1e3c5a"
GREY: Final = "#6b7682"


class Canvas:
    """An empty white page with a title."""

    def __init__(self, width: float, height: float, title: str) -> None:
        self.root = etree.Element(
            "svg",
            {
                "viewBox": f"0 0 {width} {height}",
                "width": str(width),
                "height": str(height),
                "font-family": FACES,
            },
            nsmap={None: "http://www.w3.org/2000/svg"},  # type: ignore[dict-item]  # its stubs know no default one
        )
        self.add("title", text=title)
        self.box(0, 0, width, height, "#ffffff")
        self.words(24, 40, title, 24, INK, bold=True)

    def add(self, tag: str, text: str = "", **attributes: float | str) -> None:
        """Any element of SVG."""
        said = {name: value if isinstance(value, str) else f"{value:.1f}" for name, value in attributes.items()}
        etree.SubElement(self.root, tag, said).text = text or None

    def box(self, x: float, y: float, width: float, height: float, fill: str) -> None:
        self.add("rect", x=x, y=y, width=width, height=height, fill=fill)

    def words(
        self, x: float, y: float, text: str, size: int, fill: str, *, bold: bool = False, anchor: str = ""
    ) -> None:
        looks = {"font-size": str(size)} | ({"font-weight": "bold"} if bold else {})
        looks |= {"text-anchor": anchor} if anchor else {}
        self.add("text", text, x=x, y=y, fill=fill, **looks)

    def drawn(self) -> bytes:
        """The SVG document."""
        return etree.tostring(self.root, xml_declaration=True, encoding="UTF-8", pretty_print=True)


def short(text: str, length: int) -> str:
    """A text that has no more room than this many letters."""
    return text if len(text) <= length else f"{text[: length - 1].rsplit(' ', 1)[0]}…"
