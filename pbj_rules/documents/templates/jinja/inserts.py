"""Rich text and pictures that a template asks for. docxtpl writes their XML; this validates what it is given."""

from __future__ import annotations

import re
from collections.abc import Callable
from decimal import Decimal
from io import BytesIO
from typing import Any, Final

from attrs import frozen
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
_PICTURE_FORMATS: Final = ("JPEG", "PNG", "GIF", "BMP", "TIFF")  # those of python-docx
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
        from PIL import Image  # few papers have a picture

        try:
            content, (across, down) = _turn_upright(content)
        except (OSError, SyntaxError, ValueError, Image.DecompressionBombError):
            return None
        scale = min(float(width or _LARGEST_MM) / across, float(height or _LARGEST_MM) / down)
        return cls(content, across * scale, down * scale)

    def write(self, template: Any) -> str:
        """Add it to the part that docxtpl is rendering, and return its run."""
        if not hasattr(template.current_rendering_part, "new_pic_inline"):
            raise ValueError("gambar tidak dapat dicetak dalam catatan kaki atau catatan akhir")
        xml = str(InlineImage(template, BytesIO(self.content), Mm(self.width), Mm(self.height)))
        return xml[xml.index("<w:r>") : xml.rindex("<w:r>")]

    def __repr__(self) -> str:
        raise TypeError("gambar hanya dapat dicetak; beri tanda sendiri")


def _turn_upright(content: bytes) -> tuple[bytes, tuple[int, int]]:
    """Return a picture as a viewer shows it, in a file that python-docx takes, with its size in pixels."""
    from PIL import ExifTags, Image, ImageOps

    with Image.open(BytesIO(content), formats=_PICTURE_FORMATS) as image:
        is_turned = image.getexif().get(ExifTags.Base.Orientation, 1) != 1
        is_jpeg = image.format in ("JPEG", "MPO")
        # python-docx knows a JPEG only by these marks.
        if not is_turned and (not is_jpeg or content[6:10] in (b"JFIF", b"Exif")):
            return content, image.size
        upright = ImageOps.exif_transpose(image)
    written = BytesIO()
    if is_jpeg:
        upright.convert("RGB").save(written, "JPEG", quality=95, icc_profile=upright.info.get("icc_profile"))
    else:
        upright.save(written, "PNG")
    return written.getvalue(), upright.size
