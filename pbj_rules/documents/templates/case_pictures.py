"""The pictures that a case's templates may print."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from attrs import frozen

from pbj_rules.documents.fields.blanks import Blank, Blanks

__all__ = ["ATTACHMENTS", "CasePictures", "PictureSource"]

# The path of the blank that a missing picture leaves.
ATTACHMENTS: Final = "lampiran"
# Takes the names of a case and of its attachment.
PictureSource = Callable[[str, str], bytes | None]


@frozen
class CasePictures:
    """What ``gambar(name)`` reads. A name is never a path."""

    case: str
    source: PictureSource | None
    blanks: Blanks

    def read(self, name: str) -> bytes | Blank:
        """Return the content of an attachment, or a blank that asks for it."""
        content = self.source(self.case, name) if self.source is not None else None
        return content or self._create_blank(f"gambar “{name:.80}” belum dilampirkan")

    def reject(self, name: str) -> Blank:
        """Return the blank for an attachment that is no picture."""
        return self._create_blank(f"lampiran “{name:.80}” tidak terbaca sebagai gambar PNG atau JPEG")

    def _create_blank(self, reason: str) -> Blank:
        return self.blanks.blank(ATTACHMENTS, "gambar", reason=reason)
