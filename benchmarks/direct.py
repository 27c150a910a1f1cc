"""The README's example, written directly in durable-rules and docxtpl: ``python direct.py TEMPLATE``.

It takes the same two decisions and writes the minutes. It validates, checks and seals nothing.
"""

from __future__ import annotations

import sys
from typing import Any, Final

from docxtpl import DocxTemplate
from durable.lang import assert_fact, m, ruleset, when_all

QUORUM: Final = 3
QUOTATION: Final = "Jika jumlah peserta masih belum terpenuhi maka tender/seleksi dinyatakan gagal"
BIDS: Final = {"jumlah_penawaran": 2, "jumlah_penawaran_perpanjangan": 2}


def decide_quorum(bids: dict[str, int]) -> tuple[str, tuple[str, ...]]:
    """Return the last decision's value, and the papers that it triggers."""
    decided: list[tuple[str, tuple[str, ...]]] = []

    def extend(context: Any) -> None:
        context.assert_fact({"diperpanjang": True})

    def proceed(_context: Any) -> None:
        decided.append(("terpenuhi", ()))

    def fail(_context: Any) -> None:
        decided.append(("gagal", ("ba-tender-gagal",)))

    with ruleset("tender"):
        when_all(m.jumlah_penawaran >= QUORUM)(proceed)
        when_all(m.jumlah_penawaran < QUORUM)(extend)
        when_all(+m.diperpanjang, m.jumlah_penawaran_perpanjangan >= QUORUM)(proceed)
        when_all(+m.diperpanjang, m.jumlah_penawaran_perpanjangan < QUORUM)(fail)
    assert_fact("tender", bids)
    return decided[-1]


def main(template: str) -> None:
    value, papers = decide_quorum(BIDS)
    print(value)
    print(QUOTATION)
    for paper in papers:
        document = DocxTemplate(template)
        document.render({**BIDS, "nilai": value})
        document.save(f"{paper}.docx")


if __name__ == "__main__":
    main(sys.argv[1])
