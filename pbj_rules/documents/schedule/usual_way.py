"""How a case that waits goes on if nothing unusual happens: each open decision falls to the first of its branches.

The tables name the ordinary outcome first; one that ends the procurement is taken only where there is no other.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from attrs import evolve

from pbj_rules.documents.schedule.stages import Dianggap
from pbj_rules.engine.analysis.guesses import Guesses
from pbj_rules.engine.analysis.walks import Asked, Walk, Walks
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.assembling import assemble
from pbj_rules.engine.evaluation.memory import memory_of
from pbj_rules.engine.evaluation.program import Program
from pbj_rules.engine.model import Engine
from pbj_rules.engine.result import Result
from pbj_rules.errors import PbjError
from pbj_rules.runtime.rule_caches import cache_with_rules

__all__ = ["carried_on", "evaluate_under"]

_MOST = 500  # decisions; only rules that loop by themselves reach it
_KEPT = 200  # cases


@cache_with_rules(_KEPT)
def carried_on(program: Program, case: Case) -> tuple[Case, tuple[Dianggap, ...]]:
    """The case with the usual answers to all that it still waits for, and what they decide.

    Remembered, as people fill in papers while a case waits: no rule reads these, so the case comes without them.
    """
    walks = Walks(program, case)
    walk = walks.walk(case)
    guesses = Guesses.of(walks)
    # A fact that is taken from elsewhere, such as a contract's value, is asked for at its last source.
    facts = program.regulation
    sources = {facts.get_asked(one.name).symbol: own for one, own in guesses.domains.items() if one.name in facts.fakta}
    guesses = evolve(guesses, domains={**sources, **guesses.domains})
    assumed: list[Dianggap] = []
    while not walk.selesai:
        here = len(walk.asked) - 1
        settled = list(_settle(guesses, walks, walk, here)) if len(assumed) <= _MOST else []
        if not settled:
            raise PbjError("jalan biasa kasus ini tidak sampai ke akhirnya: lengkapi dulu kasusnya")
        walk = min(settled, key=lambda on: _turn(on.asked[here], assumed))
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


def evaluate_under(engine: Engine, program: Program, case: Case) -> Result:
    """Evaluate a carried-on case by the program that it waited in. A guessed method or budget must not reroute it."""
    memory = memory_of(case, program.regulation)
    return assemble(case, program, memory, engine.evaluator.run(program, memory), engine.templates, ())


def _settle(guesses: Guesses, walks: Walks, walk: Walk, here: int) -> Iterator[Walk]:
    """Yield the walks in which a decision is taken. One answer may make it ask for another fact."""
    asked = walk.asked[here]
    for _, answered in guesses.walk_answers(walks, walk, asked, asked.kurang):
        now = answered.asked[here] if here < len(answered.asked) else None
        if now is None or now.decision is not asked.decision:  # the guess changed an earlier decision
            continue
        if now.nilai is not None:
            yield answered
        elif set(now.kurang).isdisjoint(asked.kurang):
            yield from _settle(guesses, walks, answered, here)


def _turn(asked: Asked, before: Iterable[Dianggap]) -> tuple[bool, bool, int]:
    """The order in which outcomes are taken; one that has led back here is no way on."""
    number, branch = next((n, one) for n, one in enumerate(asked.decision.cabang) if one.nilai == asked.nilai)
    again = any((one.keputusan, one.nilai) == (asked.decision.id, asked.nilai) for one in before)
    return again, branch.status is not None, number
