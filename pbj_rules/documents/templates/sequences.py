"""Whether changes of wording have upset the numbers of a paper's articles and dicta."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from pbj_rules.documents.templates.body_words import Paragraph
from pbj_rules.documents.templates.labels import list_breaks, list_cited_dicta, read_label
from pbj_rules.documents.templates.printed_lines import list_lines_of

__all__ = ["list_new_breaks"]


def list_new_breaks(paragraphs: Sequence[Paragraph]) -> list[str]:
    """Return, in Indonesian, what is out of sequence now. An own template may number in its own way."""
    printed = list_lines_of(paragraphs)
    unchanged = [paragraph.original for paragraph in paragraphs]
    breaks = Counter(list_breaks(printed)) - Counter(list_breaks(unchanged))
    return [*breaks, *_list_stale_references(paragraphs)]


def _list_stale_references(paragraphs: Sequence[Paragraph]) -> list[str]:
    """The template's words still cite a dictum by the label that it had."""
    renamed = {}
    for paragraph in paragraphs:
        if read_label(paragraph.original) and paragraph.original.split() != paragraph.text.split():
            renamed[paragraph.original.strip()] = paragraph.text.strip() or "dihapus"
    stale: list[str] = []
    for paragraph in paragraphs if renamed else ():
        cited = list_cited_dicta(paragraph.original)
        if cited == list_cited_dicta(paragraph.text):
            stale += (label for label in cited if label in renamed)
    return [f"“diktum {label}” masih dirujuk, padahal kini {renamed[label]}" for label in dict.fromkeys(stale)]
