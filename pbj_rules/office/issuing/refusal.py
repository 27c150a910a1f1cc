"""Turns the doubts that hold papers back into the problems of one refusal."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import Final

from attrs import evolve

from pbj_rules.documents.fields.levels import Level
from pbj_rules.engine.result import Pemeriksaan
from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.issuing.doubts import UNCHOSEN, Doubt, drop_advice

UNCONFIRMED: Final = "belum-dipastikan"
BEFORE_ANSWER: Final = ". Alasan: "
_MOST_NAMED: Final = 4
_NO_REASON: Final = "`alasan` tidak membebaskannya"


def require_settled(doubts: Sequence[Doubt]) -> None:
    """Raise InputError with every stop, and every ask that has no answer."""
    if problems := list_problems(doubts):
        raise InputError(problems)


def list_problems(doubts: Sequence[Doubt]) -> list[Problem]:
    """Return a problem for each stop, then one for each open question."""
    stops = [doubt for doubt in doubts if doubt.level is Level.STOP]
    found = {doubt.places[:1] for doubt in stops if doubt.finding is not None}
    stops = [doubt for doubt in stops if doubt.kind != UNCHOSEN or doubt.places not in found]  # the finding says more
    return [*dict.fromkeys(map(_describe_stop, stops)), *map(_describe_question, list_questions(doubts))]


def list_questions(doubts: Sequence[Doubt]) -> list[Doubt]:
    """Return one doubt for each question that is open, with the words and papers of all that ask it."""
    stopped = {key for doubt in doubts if doubt.level is Level.STOP for key in (doubt.key, *doubt.covers)}
    guessed = {doubt.places[0] for doubt in doubts if doubt.level is Level.STOP and doubt.kind == UNCHOSEN}
    by_key: dict[str, list[Doubt]] = defaultdict(list)
    for doubt in doubts:
        is_moot = doubt.key in stopped or not guessed.isdisjoint(doubt.places)
        if doubt.is_open_question and not is_moot:
            by_key[doubt.key].append(doubt)
    return list(map(_join_doubts, by_key.values()))


def _join_doubts(doubts: Sequence[Doubt]) -> Doubt:
    """Many papers may bear or follow one odd date, so only the first of those adds its words."""
    dated = [doubt for doubt in doubts if doubt.day]
    first, *others = [doubt for doubt in doubts if not doubt.day] + dated[:1]
    text = first.text
    for sentence in dict.fromkeys(other.describe("Naskahnya") for other in others):
        text = text if sentence in text else f"{end_sentence(text)} {sentence}"
    papers = tuple(dict.fromkeys(name for doubt in doubts for name in doubt.papers))
    return evolve(first, text=text, papers=papers, takes_tick=all(doubt.takes_tick for doubt in doubts))


def end_sentence(text: str) -> str:
    """Return a doubt's text with its full stop, unless it ends in a question or a bracketed sentence."""
    return text if text.endswith((".", "?", ".)")) else f"{text}."


def describe_answers(doubts: Iterable[Doubt]) -> str:
    """Return the questions that were answered, with their answers, for a package's history."""
    answered: dict[str, str] = {}
    for doubt in doubts:
        if doubt.level is Level.ASK and doubt.answer:
            answered.setdefault(doubt.key, f"{drop_advice(_describe(doubt))}{BEFORE_ANSWER}{doubt.answer}")
    return " · ".join(answered.values())


def select_questions(problems: Iterable[Problem]) -> dict[str, str]:
    """Return the questions of a refusal, by their keys."""
    asking = (problem for problem in problems if problem.kode == UNCONFIRMED)
    return {problem.path.removeprefix("alasan."): problem.message for problem in asking}


def _describe_question(doubt: Doubt) -> Problem:
    places = f" ({', '.join(f'`{place}`' for place in doubt.places[:_MOST_NAMED])})" if doubt.places else ""
    remedy = f"bereskan dahulu{places}; bila tetap diterbitkan, tulis sebabnya: `alasan: {{{doubt.key}: …}}`"
    return Problem(_describe(doubt), path=doubt.path, remedy=remedy, kode=UNCONFIRMED)


def _describe_stop(doubt: Doubt) -> Problem:
    path = next(iter(doubt.places), "")
    if doubt.finding is None:
        return Problem(_describe(doubt, doubt.warning), path=path, remedy=doubt.remedy, kode=doubt.kind)
    kinds = dict.fromkeys(f"`{PaperKey.from_name(name).id}`" for name in doubt.papers)
    message = f"{end_sentence(doubt.text)} Karena itu belum menjadi naskah final: {', '.join(kinds)}"
    return Problem(message, path=path, remedy=doubt.remedy or _advise(doubt.finding), kode="pemeriksaan-salah")


def _advise(finding: Pemeriksaan) -> str:
    if not finding.takes_reason:
        return f"perbaiki jawabannya, atau perbaiki atau hapus isian naskah itu; {_NO_REASON}"
    places = ", ".join(f"`{place}`" for place in finding.tempat)
    cure = f"perbaiki yang salah ({places})" if len(finding.tempat) > 1 else "perbaiki yang salah"
    if finding.perbaikan:
        cure = f"{finding.perbaikan} (`{finding.tempat[0]}`)"
    if finding.tingkat != "salah" or finding.is_certain:
        return f"{cure}; {_NO_REASON}"
    return f"{cure}; bila kali ini memang benar, tulis sebabnya: `alasan: {{{finding.id}: …}}`"


def _describe(doubt: Doubt, wording: str = "") -> str:
    """A refusal may concern one paper of many, so it names them."""
    names = ", ".join(f"`{name}`" for name in doubt.papers)
    text = wording or doubt.describe(names)
    return text.replace("Naskah ini", f"Naskah {names}", 1) if names and text.startswith("Naskah ini ") else text
