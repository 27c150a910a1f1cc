"""Reads a body whose words were changed as a person would, and compares it as an approval does."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from pbj_rules.documents.templates.body_words import VALUE_SIGN, Paragraph, squeeze

__all__ = ["has_passage", "is_replaced", "join_printed", "list_lines_of", "list_printed"]


def list_lines_of(paragraphs: Sequence[Paragraph]) -> list[str]:
    """Return the text of each paragraph that has words."""
    return [text for line in list_printed(paragraphs) for text in line]


def join_printed(paragraphs: Iterable[Paragraph]) -> str:
    """Return a text in which whole paragraphs can be looked for."""
    return "".join(f"\n{squeeze(paragraph.text)}\n" for paragraph in paragraphs if paragraph.text)


def is_replaced(lines: Sequence[str], old: str, new: str) -> bool:
    """Return whether some paragraphs have the new words of a passage, and its old ones only among those."""
    return _has_lines(lines, new) and (squeeze(old) in squeeze(new) or not has_passage(lines, old))


def _has_lines(lines: Sequence[str], quoted: str) -> bool:
    """Return whether the lines of a passage stand in paragraphs of their own, one after the other."""
    wanted = [line for line in quoted.splitlines() if line.strip()]
    for start in range(len(lines) - len(wanted) + 1):
        if all(has_passage([lines[start + number]], line) for number, line in enumerate(wanted)):
            return True
    return False


def has_passage(lines: Iterable[str], quoted: str) -> bool:
    """Return whether one of some paragraphs has a passage, whatever its values are."""
    parts = [squeeze(part) for part in quoted.split(VALUE_SIGN)]
    return any(_has_in_order(squeeze(line), parts) for line in lines)


def _has_in_order(text: str, parts: Iterable[str]) -> bool:
    position = 0
    for part in parts:
        position = text.find(part, position)
        if position < 0:
            return False
        position += len(part)
    return True


def list_printed(paragraphs: Sequence[Paragraph]) -> list[list[str]]:
    """Return the paragraphs that have words. Those that stand side by side in a row are in one list."""
    lines: list[list[str]] = []
    markup = ""
    for paragraph in paragraphs:
        if not paragraph.versions[-1]:
            markup += paragraph.write()
            continue
        first, *others = _split_at_breaks(paragraph)
        if lines and "</w:tc>" in markup and "</w:tr>" not in markup:
            lines[-1].append(first)
        else:
            lines.append([first])
        lines += ([other] for other in others)
        markup = ""
    return lines


def _split_at_breaks(paragraph: Paragraph) -> list[str]:
    """A change of wording may have split a paragraph in two."""
    text = ""
    for piece in paragraph.pieces:
        if piece.text and not piece.is_deleted:
            text += "\n" if "</w:p>" in piece.xml and not piece.is_value else piece.text.replace("\n", " ")
    return [" ".join(line.split()) for line in text.split("\n") if line.strip()] or [""]
