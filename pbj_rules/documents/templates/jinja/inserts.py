"""Rich text and pictures that a template asks for. docxtpl writes their XML; this validates what it is given."""

from __future__ import annotations

import re
from collections.abc import Callable
from decimal import Decimal
from io import BytesIO
from typing import Any, Final

from attrs import frozen
from docx.image.image import Image
from docx.shared import Mm
from docxtpl import InlineImage, RichText

__all__ = ["Picture", "StyledText"]

_COLOUR: Final = "#?[0-9A-Fa-f]{6}"
# docxtpl writes these into attributes without escaping them.
_OPTIONS: Final = {
    **dict.fromkeys(("bold", "italic", "underline", "strike", "subscript", "superscript"), r"\w{1,20}"),
    **dict.fromkeys(("style", "lang"), r"[\w -]{1,60}"),
    "font": r"(?:eastAsia:)?[\w -]{1,60}",
    "color": _COLOUR,
    "highlight": _COLOUR,
    "size": "[0-9]{1,3}",
}
_USUAL_MM: Final = 140
_LARGEST_MM: Final = 500


class StyledText:
    """What ``RichText(text, bold=True)`` gives in a template."""

    def __init__(self, text: Any = "", **options: Any) -> None:
        self._pieces: list[tuple[Any, str]] = []
        self.add(text, **options)

    def add(self, text: Any, **options: Any) -> str:
        """Append a run. Returns nothing to print."""
        for name, value in options.items():
            if name not in _OPTIONS or (value and not re.fullmatch(_OPTIONS[name], str(value))):
                raise ValueError(f"`{name}` pada `RichText` tidak sah; contoh: bold=True, color='FF0000', size=24")
        self._pieces.append((text, RichText("\0", **options).xml))
        return ""

    def write(self, print_value: Callable[[Any], str]) -> str:
        """Return its runs."""
        return "".join(run.replace("\0", print_value(text)) for text, run in self._pieces)

    def __repr__(self) -> str:
        raise TypeError("`RichText` hanya dapat dicetak; beri tanda sendiri")


@frozen(repr=False, eq=False)
class Picture:
    """An attachment at its printed size, in millimetres."""

    content: bytes
    width: float
    height: float

    @classmethod
    def fit(cls, name: str, content: bytes, width: Any, height: Any) -> Picture | None:
        """Scale a picture to fit the given sides, keeping its shape. None if it is no readable picture."""
        for side in (width, height):
            if side is not None and not (isinstance(side, int | Decimal) and 1 <= side <= _LARGEST_MM):
                raise ValueError(f"ukuran gambar “{name:.80}” harus 1 sampai {_LARGEST_MM} milimeter")
        if width is None and height is None:
            width = height = _USUAL_MM
        try:
            image = Image.from_blob(content)
            scale = min(float(width or _LARGEST_MM) / image.px_width, float(height or _LARGEST_MM) / image.px_height)
        except Exception:  # python-docx has no common error for damaged pictures
            return None
        return cls(content, image.px_width * scale, image.px_height * scale)

    def write(self, template: Any) -> str:
        """Add it to the part that docxtpl is rendering, and return its run."""
        if not hasattr(template.current_rendering_part, "new_pic_inline"):
            raise ValueError("gambar tidak dapat dicetak dalam catatan kaki atau catatan akhir")
        xml = str(InlineImage(template, BytesIO(self.content), Mm(self.width), Mm(self.height)))
        return xml[xml.index("<w:r>") : xml.rindex("<w:r>")]

    def __repr__(self) -> str:
        raise TypeError("gambar hanya dapat dicetak; beri tanda sendiri")
