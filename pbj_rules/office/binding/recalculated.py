"""Compares what rules had calculated for an office's own issued paper with what they calculate now."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from pbj_rules.documents.fields.names import list_rule_names
from pbj_rules.documents.fields.template_folder import is_office_paper
from pbj_rules.documents.papers.contradicting import match_printed
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.rendering import make_loader
from pbj_rules.engine.evaluation.calculated import collect_result_kinds
from pbj_rules.engine.evaluation.printed_facts import restore_rows
from pbj_rules.engine.language.saying import say_value
from pbj_rules.engine.language.tree import Kind
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import FALSE_PREMISE, Pemeriksaan
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.binding.issued import describe_issued
from pbj_rules.office.case_view import CaseView


class Recalculated(NamedTuple):
    """A value that a paper prints: as it was issued, and as the rules give it now."""

    title: str
    kind: Kind | None
    issued: Any
    now: Any

    def describe(self) -> str:
        """Return the change in words."""
        return f"{self.title} dari {say_value(self.issued, self.kind)} menjadi {say_value(self.now, self.kind)}"


def list_recalculated(issued: IssuedPaper, view: CaseView) -> list[Recalculated]:
    """Return the results, calculated facts and lists that an own paper prints, if a view of its case has others."""
    key, grounds = issued.letter.key, issued.values.grounds if issued.values else None
    if not grounds or not is_office_paper(key.id):
        return []
    paper = next((made for made in view.productions if made.key == key), None)
    if paper is None:
        return []
    changed = []
    for name, kind, now in _list_calculated(paper, view.regulation):
        if grounds.get(name, now) == now or not _is_printed(name, paper, view):
            continue
        group, _, value = name.partition(".")
        declared = list_rule_names(view.office.templates.fields, group).get(value)
        changed.append(Recalculated(declared.title if declared else value, kind, grounds[name], now))
    return changed + list(_list_changed_lists(paper, grounds, view))


def _list_changed_lists(paper: Production, grounds: Mapping[str, Any], view: CaseView) -> Iterator[Recalculated]:
    """Yield each printed list of rules whose rows are now others, told by its cells."""
    issued = {name.removeprefix("fakta."): value for name, value in grounds.items()}
    for name, listed in view.regulation.rule_lists.items():
        if name not in issued or name not in view.office.conventions.get_printed_facts().get(paper.id, ()):
            continue
        columns = list(listed.kolom)
        then, now = (restore_rows(name, columns, values) for values in (issued, paper.conclusions.facts))
        if now is not None and then is not None and _list_cells(then) != _list_cells(now):
            yield Recalculated(listed.judul, None, _list_cells(then), _list_cells(now))


def _list_cells(rows: Iterable[Mapping[str, Any]]) -> list[str]:
    return [say_value(cell) for row in rows for cell in row.values()]


def find_recalculated(papers: Iterable[IssuedPaper], view: CaseView) -> Iterator[tuple[PaperKey, Pemeriksaan]]:
    """Yield a `periksa` finding for each such paper. It quotes only dates, since a reader may not see the bids."""
    for paper in papers:
        changed = list_recalculated(paper, view)
        told = [value.describe() if value.kind is Kind.DAY else value.title for value in changed]
        if told:
            message = (
                f"Naskah {describe_issued(paper)} sudah terbit, tetapi menurut aturan dan kalender yang sekarang "
                f"hitungannya lain: {'; '.join(dict.fromkeys(told))}. Naskah berikutnya memakai hitungan yang "
                "sekarang. Koreksi naskah itu bila keduanya harus sama."
            )
            key = paper.letter.key
            yield key, Pemeriksaan(FALSE_PREMISE, "periksa", message, (key.place,), (), None)


def _list_calculated(paper: Production, regulation: Regulation) -> Iterator[tuple[str, Kind | None, Any]]:
    """Yield the name, kind and value of all that was calculated before a paper."""
    concluded = paper.conclusions
    for name, fact in regulation.fakta.items():
        if fact.calculation is not None and name in concluded.facts:
            yield f"fakta.{name}", fact.tipe, concluded.facts[name]
    kinds: dict[str, Kind] = {}
    for decision in concluded.standing.values():
        kinds |= collect_result_kinds(decision, regulation)
    for name, value in concluded.outcomes.items():
        yield f"hasil.{name}", kinds.get(name), value


def _is_printed(name: str, paper: Production, view: CaseView) -> bool:
    template = make_loader(view.profile)(paper)
    return match_printed(paper, template, view.office.templates)(name)
