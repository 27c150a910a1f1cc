"""What `pbj batch` prints about a year's plan."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import groupby, islice
from math import ceil
from textwrap import fill
from typing import Final

from pbj_rules.bulk.plan_ledger import PlanLedger
from pbj_rules.bulk.plan_rows import PlanRow, Verdict
from pbj_rules.bulk.report import share
from pbj_rules.inputs import printable
from pbj_rules.values.formatting import angka
from pbj_rules.values.names import fold_name

__all__ = ["print_plan"]

_SHOWN: Final = 20  # of each list; a longer one shows each unit's largest, and the workbook has all
_WIDTH: Final = 118


def print_plan(ledger: PlanLedger, title: str) -> None:
    for line in _list_lines(ledger, title):
        indent = " " * (len(line) - len(line.lstrip(" -")))
        print(fill(printable(line), _WIDTH, subsequent_indent=indent, break_on_hyphens=False))


def _list_lines(ledger: PlanLedger, title: str) -> Iterator[str]:
    total, splitting = ledger.verdicts.total(), ledger.rules.pemecahan
    if ledger.verdicts[Verdict.MISFIT]:
        yield "Metode tidak sesuai"
        misfits = ((row.unit, _describe_misfit(row)) for row in ledger.list_rows(Verdict.MISFIT))
        yield from _list_by_unit(misfits, ledger.verdicts[Verdict.MISFIT])
    if groups := ledger.groups_by_unit.total():
        yield from ("", f"Kemungkinan pemecahan paket: {angka(groups)} kelompok. {splitting.pertanyaan}")
        yield from (f"  {splitting.article}.", f"  {splitting.penjelasan}")
        questions = (
            (one.unit, f"{angka(one.size)} paket seperti “{_shorten(one.name)}”: {_compare(one.total, one.ceiling)}")
            for one in ledger.list_groups()
        )
        yield from _list_by_unit(questions, groups)
    if ledger.notes:
        yield from ("", "Catatan data")
        yield from (f"{angka(count):>8}  {note}" for note, count in ledger.notes.most_common())
    yield from ("", "Yang tidak dapat dinilai dari rencana", *(f"  - {text}" for text in ledger.list_caveats()), "")
    yield f"{title}: {angka(total)} paket"  # last, where a long summary leaves it on the screen
    for verdict in Verdict:
        count = ledger.verdicts[verdict]
        yield f"{angka(count):>8}  {verdict.label.lower()} ({share(count, total)})"
    yield from (f"{angka(groups):>8}  pertanyaan tentang pemecahan", "")


def _list_by_unit(items: Iterable[tuple[str, str]], total: int) -> Iterator[str]:
    for _, same in groupby(items, lambda item: fold_name(item[0])):
        rest = iter(same)
        shown = list(islice(rest, _SHOWN if total <= _SHOWN else 1))
        more = sum(1 for _ in rest)
        yield f"  {shown[0][0]}" + (f" ({angka(more)} lainnya dalam buku kerja)" if more else "")
        yield from (f"    - {text}" for _, text in shown)


def _describe_misfit(row: PlanRow) -> str:
    value = f"{'HPS' if row.estimate else 'pagu'} {_compare(row.estimate or row.budget or 0, row.ceiling)}"
    return f"{row.code} {_shorten(row.name)}: {row.printed_method}, {value}. {row.reason} {row.article}".strip()


def _compare(value: float, ceiling: float | None) -> str:
    return f"Rp{angka(ceil(value))}" + (f", batas Rp{angka(round(ceiling))}" if ceiling else "")


def _shorten(name: str) -> str:
    return name if len(name) <= 48 else f"{name[:47]}…"
