"""How a case that waits goes on if nothing unusual happens: each open decision falls to the first of its branches.

The tables name the ordinary outcome first; one that ends the procurement is taken only where there is no other.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache

from pbj_rules.documents.schedule.stages import Dianggap
from pbj_rules.engine.analysis.guesses import Guesses
from pbj_rules.engine.analysis.walks import Asked, Walks
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.program import Program
from pbj_rules.errors import PbjError

__all__ = ["carried_on"]

_MOST = 500  # decisions; only rules that loop by themselves reach it
_KEPT = 200  # cases


@lru_cache(_KEPT)
def carried_on(program: Program, case: Case) -> tuple[Case, tuple[Dianggap, ...]]:
    """The case with the usual answers to all that it still waits for, and what they decide.

    Remembered, as people fill in papers while a case waits: no rule reads these, so the case comes without them.
    """
    walks = Walks(program, case)
    walk = walks.walk(case)
    guesses = Guesses.of(walks)
    assumed: list[Dianggap] = []
    while not walk.selesai:
        here = len(walk.asked) - 1
        if len(assumed) > _MOST or not walk.asked[here].kurang:
            raise PbjError("jalan biasa kasus ini tidak sampai ke akhirnya: lengkapi dulu kasusnya")
        answered = dict(guesses.walk_answers(walks, walk, walk.asked[here], walk.asked[here].kurang))
        walk = min(answered.values(), key=lambda on: _turn(on.asked[here], assumed))
        asked = walk.asked[here]
        assumed.append(
            Dianggap(
                baris=asked.row.id,
                keputusan=asked.decision.id,
                judul=asked.decision.judul,
                nilai=asked.nilai or "",
            )
        )
    return walk.case, tuple(assumed)


def _turn(asked: Asked, before: Iterable[Dianggap]) -> tuple[bool, bool, int]:
    """The order in which outcomes are taken; one that has led back here is no way on."""
    number, branch = next((n, one) for n, one in enumerate(asked.decision.cabang) if one.nilai == asked.nilai)
    again = any((one.keputusan, one.nilai) == (asked.decision.id, asked.nilai) for one in before)
    return again, branch.status is not None, number
