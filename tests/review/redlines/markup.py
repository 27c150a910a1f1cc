"""The markup of paragraphs and rows with tracked changes."""

from __future__ import annotations

NAMESPACES = (
    'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" '
    'xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"'
)
MARK = 'w:id="1" w:author="x"'


def paragraph(text: str, mark: str = "") -> str:
    properties = f"<w:pPr><w:rPr><w:{mark} {MARK}/></w:rPr></w:pPr>" if mark else ""
    return f"<w:p>{properties}<w:r><w:t>{text}</w:t></w:r></w:p>"


def row(text: str, mark: str) -> str:
    """A row that is marked itself, and nothing in it."""
    return f"<w:tr><w:trPr><w:{mark} {MARK}/></w:trPr><w:tc>{paragraph(text)}</w:tc></w:tr>"
