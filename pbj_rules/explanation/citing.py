"""Articles of national law that running text names, each made to lead to its words."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from attrs import evolve

from pbj_rules.explanation.paragraphs import Paragraph, Span, Table
from pbj_rules.explanation.rules import law_anchor
from pbj_rules.regulation.laws import Law

__all__ = ["links_in", "with_links"]


def with_links(block: Paragraph | Table, laws: Sequence[Law]) -> Paragraph | Table:
    """The block, in which every article that is named with its law is a link if the text of the law has it."""
    if not laws:
        return block
    names = {law.sebutan: law for law in laws}
    place = r"Pasal \w+(?: ayat \(\w+\)| angka \w+| huruf \w+)*"
    article = re.compile(f"({place}) ({'|'.join(map(re.escape, names))})")

    def linked(span: Span) -> Iterator[Span]:
        end = 0
        for found in article.finditer(span.text) if not span.link else ():
            law = names[found[2]]
            if law.has(found[1]):
                yield evolve(span, text=span.text[end : found.start()])
                yield Span(found[0], link=law_anchor(law.id, law.headings(found[1])[0]))
                end = found.end()
        yield evolve(span, text=span.text[end:])

    def rewritten(paragraph: Paragraph) -> Paragraph:
        return evolve(paragraph, spans=tuple(part for span in paragraph.spans for part in linked(span)))

    if isinstance(block, Paragraph):
        return rewritten(block)
    rows = (
        evolve(row, cells=tuple(tuple(rewritten(paragraph) for paragraph in cell) for cell in row.cells))
        for row in block.rows
    )
    return evolve(block, rows=tuple(rows))


def links_in(block: Paragraph | Table) -> Iterator[str]:
    """The anchors that a block leads to."""
    cells = [cell for row in block.rows for cell in row.cells] if isinstance(block, Table) else [(block,)]
    return (span.link for cell in cells for paragraph in cell for span in paragraph.spans if span.link)
