"""The lawful walks that are taken while the calendar runs."""

from __future__ import annotations

from datetime import date

from attrs import frozen

from tests.app.web.outcomes.plans import Plan
from tests.app.web.outcomes.stories import NATIONAL, PERBUP, ClerkStory, Procedure
from tests.documents.papers.outcomes import walks

START = date(2027, 4, 5)
OBJECTION = ("ada_sanggah", True)
FAILURE = ("sebab_gagal", "tidak-ada-yang-lulus")


@frozen
class DayWalk:
    """``unusual``: its one unusual answer. ``last_paper``: where it stops, because other walks cover the rest."""

    law: str
    story: ClerkStory
    unusual: tuple | None = None
    last_paper: str = ""

    @property
    def has_objection_period(self) -> bool:
        is_tender = self.story.sop == "proses-utama" and self.story.method in ("tender", "seleksi")
        return is_tender and self.unusual != FAILURE

    def build_plan(self) -> Plan:
        engine = walks._ENGINE
        case, forks = walks._finish(self.law, self.story, walks._Start(engine.read(self.story.start_case(self.law))))
        unusual = (self.unusual,) if self.unusual else ()
        if unusual:
            case, _ = walks._finish(self.law, self.story, next(fork for fork in forks if fork.unusual == unusual))
        walk = walks.Walk(self.law, self.story, unusual, case, engine.evaluate(case))
        return Plan(Procedure("days", self.law, (), (self.story,)), walk, ())


def buy(method, kind, millions):
    return ClerkStory("proses-utama", kind, millions * 10**6, method)


def register(who):
    return ClerkStory(f"registrasi-{who}", "barang", 2 * 10**9, "tender")


GOODS = buy("tender", "barang", 2000)
WORKS = buy("tender", "konstruksi", 2000)
CONSULTANCY = buy("seleksi", "konsultansi", 2000)
# In those that end in "-late", every second form is opened two working days after a merely planned day.
WALKS = {
    "goods-tender": DayWalk(NATIONAL, GOODS),
    "works-objection-late": DayWalk(NATIONAL, WORKS, OBJECTION),
    "selection": DayWalk(NATIONAL, CONSULTANCY, last_paper="sppbj"),
    "failed-tender-late": DayWalk(NATIONAL, GOODS, FAILURE),
    "direct-goods": DayWalk(NATIONAL, buy("pengadaan-langsung", "barang", 150)),
    "direct-works-late": DayWalk(NATIONAL, buy("pengadaan-langsung", "konstruksi", 150)),
    "small-purchase": DayWalk(NATIONAL, buy("pengadaan-langsung", "barang", 25)),
    "e-purchasing-late": DayWalk(NATIONAL, buy("e-purchasing", "barang", 150)),
    "appointment": DayWalk(NATIONAL, buy("penunjukan-langsung", "barang", 2000)),
    "swakelola-late": DayWalk(NATIONAL, buy("swakelola", "konstruksi", 150)),
    "supplier": DayWalk(NATIONAL, register("penyedia")),
    "auditor-late": DayWalk(NATIONAL, register("auditor")),
    "perbup-goods-late": DayWalk(PERBUP, GOODS),
    "perbup-works-objection": DayWalk(PERBUP, WORKS, OBJECTION, last_paper="sppbj"),
    "perbup-selection": DayWalk(PERBUP, CONSULTANCY, last_paper="sppbj"),
    "perbup-supplier-late": DayWalk(PERBUP, register("penyedia")),
}
