"""The original of a review sheet, rebuilt from the data inside it."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from pbj_rules.documents.fields.names import OFFICE, PROGRAM, RULES
from pbj_rules.review.approval.cover_sheet import SHEET
from pbj_rules.review.approval.statements import Statement
from pbj_rules.review.remarks.model import Source
from pbj_rules.review.remarks.originals import Original
from pbj_rules.review.remarks.proposals import PrintedValue
from pbj_rules.review.remarks.stories import Char, Place, Story, join_old

__all__ = ["rebuild_sheet", "split_sheet"]

_KINDS: Final = {RULES: "aturan", OFFICE: "profil", PROGRAM: "hitungan"}
_Stated = tuple[Statement, str]  # with the id of its paper


def rebuild_sheet(data: Mapping[str, Any]) -> Original:
    """Return the lines above the signatures, with the source of each statement."""
    rows: dict[str, list[_Stated]] = defaultdict(list)
    for paper in data["naskah"]:
        kind = re.sub(r"^\d+-|(-koreksi)?\.docx$", "", paper["berkas"])
        for one in (Statement(**values) for values in paper["pernyataan"]):
            label = one.kelompok or one.hal
            rows[data.get("sebutan", {}).get(label, label)].append((one, kind))
    chars, values, label = list[Char](), list[PrintedValue](), ""
    for line in (re.sub("[\u200b\xad]", "", line) for line in data["halaman"]):
        numbers: dict[int, int] = {}
        for start, value in _find_values(line, rows.get(label, ())):
            numbers |= dict.fromkeys(range(start, start + len(value.text)), len(values))
            values.append(value)
        place, label = Place("di atas tanda tangan", text=line), line
        chars += (Char(one, place, value=numbers.get(at)) for at, one in enumerate(f"{line}\n"))
    return Original(SHEET, "", [Story("", chars)], values)


def _find_values(line: str, stated: Sequence[_Stated]) -> Iterator[tuple[int, PrintedValue]]:
    """Two papers may say the same in rows of one name; such a statement is tied to neither."""
    found: dict[int, dict[Source, PrintedValue]] = defaultdict(dict)
    for one, paper in (pair for pair in stated if pair[0].isi in line):
        before = rf"(?:^|(?:^|; ){re.escape(one.hal)}: (?:[^;]* / )?)"
        if match := re.search(rf"{before}({re.escape(one.isi)})(?:$|; | / )", line):
            kind = _KINDS.get(one.asal)
            source = Source(kind, one.hal, rincian=one.sumber) if kind else Source("nilai", one.hal, one.sumber)
            found[match.start(1)].setdefault(source, PrintedValue(source, one.isi, paper))
    yield from ((start, value) for start, values in found.items() if len(values) == 1 for value in values.values())


def split_sheet(body: Story, code: str) -> tuple[Story, Story]:
    """Split a returned sheet into what `rebuild_sheet` has, and the part in which people sign."""
    kept, text = [at for at, one in enumerate(body.chars) if not one.inserted], join_old(body.chars)
    codes = [one.span() for one in re.finditer(re.escape(code), text)]
    end = kept[text.rfind("\n", 0, codes[-1][0]) + 1] if codes else len(body.chars)
    omitted = {at for a, b in codes for at in kept[a:b]}
    stated = [one for at, one in enumerate(body.chars[:end]) if at not in omitted]
    return Story("", stated, body.references), Story("", body.chars[end:])
