"""The variables of a case or a paper for a host's own docxtpl, without the marks that only our renderers understand."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, Final, Self

from pbj_rules.documents.fields.blanks import (
    MARKED,
    OPEN,
    Blank,
    Blanks,
    Missing,
    NotReached,
    PartlyBlank,
    PlacedBlank,
    Undecided,
)
from pbj_rules.documents.fields.conclusions import Walk
from pbj_rules.documents.fields.filling import Filler
from pbj_rules.documents.fields.formulas.operands import Sparse
from pbj_rules.documents.fields.meanings import Meaning, columns_of
from pbj_rules.documents.fields.names import GROUPS, USUAL
from pbj_rules.documents.fields.records import Concluded
from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.papers.parties import blank_winner
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.rendering import make_loader
from pbj_rules.engine.evaluation.decision_days import list_applicant_checks
from pbj_rules.engine.regulation.flow import list_rows_ahead
from pbj_rules.office.case_view import CaseView

_Spelling = Callable[[Blank], Missing]

_WINNER: Final = "pemenang"  # the variable, and the stage from which it holds
# These mean something only on a paper.
_OF_PAPERS: Final = ("nomor", "tanggal", "judul", "penetap", "pasal", "dasar_setelan", "dasar_syarat", GROUPS, USUAL)


class _Nobody(dict[str, Any]):
    """A winner of blanks. It is false, so that ``{% if pemenang %}`` means what it says."""

    def __bool__(self) -> bool:
        return False


class DistinctBlank(PlacedBlank):
    """The text of a blank that, as in a draft, equals no other blank: two unnamed firms are not the same firm."""

    blank: Blank | None = None

    @classmethod
    def of(cls, blank: Blank) -> Self:
        """Return the text of a blank."""
        text = super().of(blank)
        text.blank = blank
        return text

    def __eq__(self, other: object) -> bool:
        return other.blank is self.blank if isinstance(other, DistinctBlank) else str.__eq__(self, other)

    __hash__ = str.__hash__


def build_case_context(view: CaseView) -> dict[str, Any]:
    """Return the variables of a case as it stands, after its latest decision. Raises InputError."""
    walk = Walk(view.evaluated)
    conclusions = walk.conclusions(len(walk.path))
    earlier = {paper.id: paper.number for paper in view.productions if not paper.is_unasked}
    # A letter that declares no fields, and follows every paper of the case.
    letter = Production(None, "", "", 1, earlier, (), view.productions, conclusions)
    names = view.profile.templates.names(letter.id)
    of_case = {name: names[name] for name in names if name not in _OF_PAPERS}
    context = _compute_variables(view, letter, of_case, PlacedBlank.of)
    context["parameter"] = {**context["parameter"], **conclusions.parameters}
    context["hasil"] = dict(conclusions.outcomes)
    if not _has_winner(view):
        context |= _blank_winner(view)
    return context


def build_paper_context(view: CaseView, name: str, spell: _Spelling = PlacedBlank.of) -> dict[str, Any]:
    """Return every variable that a paper's template could read, with blanks as ``spell`` writes them.

    Raises InputError.
    """
    paper = view.papers.select([name])[0]
    context = _compute_variables(view, paper, view.profile.templates.names(paper.id), spell)
    # A paper that names a refused candidate keeps that name.
    if not _has_winner(view) and _WINNER not in make_loader(view.profile)(paper).variables:
        context |= _blank_winner(view)
    return context


def _compute_variables(
    view: CaseView, paper: Production, names: Mapping[str, Meaning], spell: _Spelling
) -> dict[str, Any]:
    """Return the plain values of these variables on a paper. Raises InputError for one that cannot be printed."""
    graph = ValueGraph(view.case, view.profile, None, view.productions)  # without a register, so it takes no number
    variables = graph.build_context(paper, names)
    variables.require_printable()
    context = variables.value
    for head in ("keputusan", "fakta"):  # these compute a value only when it is read; a host gets them all
        if isinstance(context[head], Concluded):
            context[head] = {key: context[head][key] for key in columns_of(names[head])}
    plain = {name: _simplify(value, spell) for name, value in context.items() if name in names}
    plain["kode_verifikasi"] = ""  # only a file that we seal has a code
    return plain


def _has_winner(view: CaseView) -> bool:
    """Return whether a case has a winner: not an applicant, nor the lowest bidder of a failed or unevaluated tender."""
    if list_applicant_checks(view.typed, view.regulation, view.evaluated.jalur) or _is_evaluation_ahead(view):
        return False
    premises = view.profile.templates.fields.stages.get(_WINNER, {})
    latest = {decision.id: decision.nilai for decision in view.evaluated.keputusan}
    for decision in premises.keys() & latest.keys():
        if all(premise.value != latest[decision] for premise in premises[decision]):
            return False
    return True


def _is_evaluation_ahead(view: CaseView) -> bool:
    """Return whether a waiting case has yet to reach the row whose paper records who passed."""
    evaluations = view.profile.templates.fields.list_evaluations(view.typed)
    if not view.evaluated.menunggu or view.evaluation_paper is not None:
        return False
    for row in list_rows_ahead(view.regulation, view.evaluated.jalur):
        if any(paper.id in evaluations for paper in view.regulation.row(row).dokumen):
            return True
    return False


def _blank_winner(view: CaseView) -> dict[str, Any]:
    """Return the variables of the winner and its reserves for a case that has none."""
    nobody = blank_winner(Filler(Blanks()), view.profile.templates.definitions.prices, "tidak ada pemenang")
    return {_WINNER: _Nobody(_simplify(nobody, PlacedBlank.of)), "cadangan": []}


def _simplify(value: Any, spell: _Spelling) -> Any:
    """Return a value with each blank as a false text, such as ``[nama paket ............]``."""
    if isinstance(value, Undecided):
        return NotReached(value.text)
    if isinstance(value, Blank):
        return spell(value)
    if isinstance(value, PartlyBlank) or (isinstance(value, str) and OPEN in value):
        return MARKED.sub(r"\1", str(value))
    if isinstance(value, Mapping):
        record = {key: _simplify(part, spell) for key, part in value.items()}
        return Sparse(record) if isinstance(value, Sparse) else record
    if isinstance(value, list | tuple):
        return [_simplify(item, spell) for item in value]
    return value
