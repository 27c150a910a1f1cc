"""What an element of a process says of itself: the regulation's words, the basis, the reading of its anomalies."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from attrs import frozen

from pbj_rules.engine.explanation.cases import reading_of
from pbj_rules.engine.explanation.paragraphs import Paragraph
from pbj_rules.engine.explanation.periods import describe_period
from pbj_rules.engine.explanation.rules import RuleTeller, format_items
from pbj_rules.engine.regulation.citations import Basis
from pbj_rules.engine.regulation.decisions import Branch
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row, Sop

__all__ = ["Telling"]


@frozen
class Telling:
    """Tells the elements of a regulation's processes, as plain text."""

    regulation: Regulation

    @property
    def rules(self) -> RuleTeller:
        """Tells the rules, as the rule book does."""
        return RuleTeller(self.regulation)

    def sop(self, sop: Sop) -> str:
        lines = [sop.judul, ", ".join(filter(None, (self.regulation.judul, sop.pasal))) + "."]
        lines += [
            f"Parameter {item.id} = {item.nilai}: {item.judul}." for item in self.regulation.list_deciding_parameters()
        ]
        lines += [
            item.citation.penjelasan for item in self.regulation.list_deciding_parameters() if item.citation.setelan
        ]
        return "\n".join(filter(None, (*lines, describe_period(self.regulation))))

    def row(self, sop: Sop, row: Row) -> str:
        """A row as printed, then what the rules make of it."""
        printed = {
            "Kelengkapan": format_items(row.kelengkapan),
            "Waktu": row.waktu,
            "Output": format_items(row.output),
            "Keterangan": row.keterangan,
        }
        lines = [f"{', '.join(filter(None, (f'Baris {row.id}', sop.pasal)))}: “{row.kegiatan}”"]
        lines += [f"{head}: {text}" for head, text in printed.items() if text]
        return self.text((*lines, *self.rules.row(row)), row.anomali)

    def branches(self, branches: Collection[Branch]) -> str:
        """What is said of the branches that give one outcome."""
        lines = (line for branch in branches for line in self.rules.branch(branch))
        return self.text(lines, (name for branch in branches for name in branch.citation.anomali))

    def onward(self, row: Row) -> str:
        """Why a row without a decision leads where it does, if that is not the order of the table."""
        if row.lanjut is None or row.lanjut.dasar is Basis.ORDER:
            return ""
        return self.text(self.rules.onward(row), row.lanjut.anomali)

    def text(self, lines: Iterable[Paragraph | str], read: Iterable[str] = ()) -> str:
        """The lines, then how each anomaly was read."""
        readings = (line for name in dict.fromkeys(read) for line in reading_of(self.regulation.anomali[name]).items())
        return "\n".join([*map(str, lines), *(f"{what}: {words}" for what, words in readings)])
