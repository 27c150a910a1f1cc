"""Checks that hold rules and papers together: each outcome is declared, and each declaration names a real outcome."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from typing import Final

from pbj_rules.documents.fields.declared import Fields, PaperFields, key_of
from pbj_rules.documents.fields.outcomes import Premises
from pbj_rules.documents.fields.template_folder import SHIPPED, TemplateFolder
from pbj_rules.documents.lint.linting import read_template
from pbj_rules.documents.lint.trigger_checks import describe_borrowing, list_borrowing
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.errors import Problem
from pbj_rules.inputs.shapes import nearest

__all__ = ["check_premises", "check_triggers", "find_added_outcomes", "find_undeclared"]

_DECLARE: Final = (
    "sebut di `premis` atau `pelengkap.dipicu` naskah yang mencatatnya (isian/<id>.yaml), "
    "atau dengan alasannya di `tanpa_naskah` (isian.yaml)"
)


def find_undeclared(
    regulations: Iterable[Regulation], fields: Fields, only: Container[str] | None = None
) -> list[Problem]:
    """Return a problem for each outcome that no paper records and that is not declared to need none.

    ``only``: the decisions to look at; None for all.
    """
    found: dict[tuple[str, str], Problem] = {}
    for regulation in regulations:
        for row in regulation.rows():
            outcomes = [(one.id, branch.nilai) for one in row.keputusan for branch in one.cabang if branch.dicatat]
            for decision, value in outcomes:
                if (decision, value) not in fields.declared_outcomes and (only is None or decision in only):
                    message = (
                        f"hasil `{value}` dari keputusan `{decision}` ({regulation.id}) tidak dicatat naskah mana pun"
                    )
                    problem = Problem(message, row.file, row.line, f"baris {row.id}", remedy=_DECLARE)
                    found.setdefault((decision, value), problem)
    return list(found.values())


def find_added_outcomes(regulations: Iterable[Regulation], fields: Fields) -> list[Problem]:
    """Do `find_undeclared` for an office. A decision of its own finds its papers through its rules."""
    shipped = {decision for decision, _ in SHIPPED.fields.declared_outcomes}
    return find_undeclared(regulations, fields, shipped)


def check_premises(
    regulations: Sequence[Regulation], templates: TemplateFolder, only: Container[str] | None = None
) -> list[Problem]:
    """Return the declared outcomes that no law has, and the templates that lack a declared branch.

    ``only``: the papers whose templates are read; None for all.
    """
    known: dict[str, set[str]] = {}
    for regulation in (*regulations, *templates.regulations):
        for row in regulation.rows():
            for decision in row.keputusan:
                known.setdefault(decision.id, set()).update(branch.nilai for branch in decision.cabang)
    fields = templates.fields
    problems = list(_find_unknown(fields.paperless, known, fields.file, "tanpa_naskah"))
    for stage, premises in fields.stages.items():
        problems += _find_unknown(_list_values(premises), known, fields.file, f"tahap.{stage}")
    for paper in fields.papers.values():
        problems += _find_unknown(_list_values(paper.premises), known, paper.file, "premis")
        problems += _find_unknown(paper.serves, known, paper.file, "melayani")
        problems += _find_unknown(paper.skipped_after, known, paper.file, "dilewati")
        problems += _find_unknown(dict.fromkeys(paper.following, ()), known, paper.file, "lanjutan")
        if paper.extra is not None:
            problems += _find_unknown(paper.extra.triggers, known, paper.file, "pelengkap.dipicu")
        if paper.off_row is not None:
            problems += _find_unknown(paper.off_row.after, known, paper.file, "di_luar_baris.sesudah")
        if only is None or paper.id in only:
            problems += _find_missing_branches(paper, templates)
    return problems


def check_triggers(templates: TemplateFolder) -> Iterator[Problem]:
    """Yield a problem for each outcome that triggers a paper and has no words of its own there."""
    for paper in templates.fields.papers.values():
        for outcome in list_borrowing(paper.id, templates):
            message, remedy = describe_borrowing(paper.id, outcome)
            yield Problem(message, paper.file, path="pelengkap.dipicu", remedy=remedy)


def _list_values(premises: Premises) -> dict[str, list[str]]:
    """Return the values by decision. A decision under ``lalu`` has none."""
    values = {decision: [one.value for one in listed] for decision, listed in premises.items()}
    for listed in premises.values():
        for premise in listed:
            for decision in premise.until:
                values.setdefault(decision, [])
    return values


def _find_unknown(
    declared: Mapping[str, Iterable[str]], known: Mapping[str, set[str]], file: str, path: str
) -> Iterator[Problem]:
    for decision, values in declared.items():
        if decision not in known:
            yield Problem(f"keputusan `{decision}` tidak dikenal", file, path=path, remedy=nearest(decision, known))
            continue
        for value in values:
            if value not in known[decision]:
                expected = f"salah satu dari {', '.join(sorted(known[decision]))}"
                message = f"keputusan `{decision}` tidak pernah bernilai `{value}`"
                yield Problem(message, file, path=f"{path}.{decision}", expected=expected)


def _find_missing_branches(paper: PaperFields, templates: TemplateFolder) -> Iterator[Problem]:
    needed = {name: [one.value for one in listed if one.needs_branch] for name, listed in paper.premises.items()}
    if not any(needed.values()) or paper.id not in templates.files:
        return
    read = read_template(paper.id, templates)
    used = templates.follow_names(paper.id, read.used)
    for decision, values in needed.items():
        name = f"keputusan.{key_of(decision)}"
        if values and read.whole and name not in used and decision not in paper.serves:
            message = f"templat tidak membaca `{name}`, jadi tidak dapat terbit bila hasilnya {' atau '.join(values)}"
            yield Problem(message, str(templates.files[paper.id]), remedy="tambahkan kalimat untuk hasil itu")
