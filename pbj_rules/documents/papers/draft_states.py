"""What each draft lacks and proposes. Between edits, only the drafts that read a changed value are rendered again."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import cached_property
from typing import Any, Final

from attrs import define, evolve, frozen

from pbj_rules.documents.fields.blanks import Blank
from pbj_rules.documents.fields.declared import Fields
from pbj_rules.documents.fields.names import package_name
from pbj_rules.documents.papers.graph import VARIABLE, ValueGraph
from pbj_rules.documents.papers.open_places import list_copied
from pbj_rules.documents.papers.printed_values import drop_confirmed
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.papers.rendering import Rendered, make_loader, prepare_draft
from pbj_rules.documents.papers.sources import MarkingRecord, find_assumptions, list_proposals
from pbj_rules.documents.templates.compiled import CompiledTemplate
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.parts import PACKAGE_CHOICES
from pbj_rules.runtime.tracking import Memo, drop_origins, isolate, note_read

_TEXT: Final = "teks"  # the input that stands for a free text, whatever its words


@frozen(eq=False)
class DraftState:
    """A draft without its text. ``context`` has only its number and date; ``examples``: its fictitious values."""

    production: Production
    compiled: CompiledTemplate
    context: Mapping[str, Any]
    kosong: tuple[str, ...]
    usulan: tuple[str, ...]
    examples: tuple[str, ...]
    is_printed: Callable[[str], bool]


@define(eq=False)
class DraftInputs:
    """What the drafts of a case read outside ``isian``, in a form that can be compared with another revision's."""

    case: Case
    profile: Profile
    papers: Sequence[Production]

    def list_changes(self, old: DraftInputs) -> Iterator[str] | None:
        """Yield the inputs that differ; return None if every draft may have changed."""
        (common, inputs), (old_common, old_inputs) = self._described, old._described
        if common != old_common:
            return None
        return (name for name in {*inputs, *old_inputs} if inputs.get(name) != old_inputs.get(name))

    @cached_property
    def _described(self) -> tuple[object, dict[str, object]]:
        graph, case, defaults = ValueGraph(self.case, self.profile, None, self.papers), self.case, self.profile.defaults
        nodes = [
            *(graph.get_paper(one.id, one.number) for one in self.papers),
            *map(graph.get_shared, graph.fields.shared),
        ]
        every = isolate(lambda: [node.get_variables() for node in nodes])
        values: dict[str, list[Any]] = {}
        for variables in every:
            for name, value in variables.items():
                values.setdefault(name, []).append(value)
        texts, inputs = list_free_texts(graph.fields), dict[str, object]()
        for name, found in values.items():
            proposed = tuple(list_proposals(graph.variables.origins.list_sources(name, None)))
            spelled = {key: _spell(one) for key, one in {id(one): one for one in found}.items()}
            inputs[f"{VARIABLE}.{name}"] = proposed, [spelled[id(one)] for one in found]
            if name in texts:
                is_text = isinstance(found[0], str) and bool(found[0])
                shape = self.profile.examples.search_markup(found[0]) if is_text else _spell(found[0])
                inputs[f"{_TEXT}.{name}"] = proposed, is_text, shape
        common = (
            [(one.id, one.number, one.index is None, graph.register.letter(one, None).office) for one in self.papers],
            (case.tanggal, case.paket.get("metode"), list(defaults.find_wordings(case.paket))),
            [one.place for one in find_assumptions("paket", case.paket)],
            list(list_copied(case)),
            list(graph.variables.common.problems),
            case.timeline and case.timeline.unasked,
        )
        return common, inputs


def list_draft_states(inputs: DraftInputs, memo: Memo, confirmed: Collection[str]) -> tuple[DraftState, ...]:
    """Return the state of each paper, from ``memo`` where it still holds. Raises InputError."""
    graph, states = ValueGraph(inputs.case, inputs.profile, None, inputs.papers), []
    for paper, template in zip(inputs.papers, map(make_loader(inputs.profile), inputs.papers), strict=True):
        own = Memo() if template.computes else memo  # it may print an attachment, which is no part of the case
        # A state holds its template, so that id cannot come to mean another.
        state = own.get((paper.id, paper.number, id(template)), drop_origins, _describe, graph, paper, template)
        if confirmed or state.production is not paper:
            state = evolve(
                state, production=paper, usulan=tuple(drop_confirmed(dict.fromkeys(state.usulan), confirmed))
            )
        states.append(state)
    return tuple(states)


def list_outlines(
    inputs: DraftInputs, memo: Memo, confirmed: Collection[str], papers: Sequence[Production]
) -> Iterator[Rendered]:
    """Yield drafts with only what their warnings need, from ``memo`` where they still hold. Raises InputError."""
    graph = ValueGraph(inputs.case, inputs.profile, None, inputs.papers)
    for paper, template in zip(papers, map(make_loader(inputs.profile), papers), strict=True):
        own = Memo() if template.computes else memo
        outline = own.get(
            (paper.id, paper.number, id(template)), drop_origins, _outline, graph, paper, template, confirmed
        )
        yield outline if outline.production is paper else evolve(outline, production=paper)


def _outline(graph: ValueGraph, paper: Production, template: CompiledTemplate, confirmed: Collection[str]) -> Rendered:
    ready = prepare_draft(graph, paper, template)
    draft = ready.finish(ready.trace(), confirmed)
    for name in template.variables:
        note_read(VARIABLE, name)
    return draft.without_text()


def list_free_texts(fields: Fields) -> set[str]:
    """Return the package's texts that no shipped template decides by, so that their words change no state."""
    texts = (one for one in fields.package if one.kind == "teks" and one.name not in PACKAGE_CHOICES)
    return {package_name(one.name) for one in texts}


def _describe(graph: ValueGraph, paper: Production, template: CompiledTemplate) -> DraftState:
    ready, shipped = prepare_draft(graph, paper, template), graph.profile.templates.shipped
    printed = ready.trace()
    changed, sources = printed.value, printed.origins
    is_shipped = all(shipped in (file.parent, file.parent.parent) for file in (template.path, *template.blocks))
    texts = list_free_texts(graph.fields) if is_shipped else ()
    for name in template.variables:
        note_read(_TEXT if name in texts else VARIABLE, name)
    examples = graph.profile.examples.search_markup(" ".join(changed[part.name].decode() for part in template.parts))
    context = {name: ready.context[name] for name in ("nomor", "tanggal")}
    proposed = tuple(ready.select_proposals(sources))
    return DraftState(paper, template, context, ready.blanks.paths(), proposed, examples, ready.is_printed)


def _spell(value: Any) -> Any:
    """Return a value as plain data. Blanks do not compare, and the verification code is no value yet."""
    if isinstance(value, MarkingRecord):  # typing an assumed value changes only its mark
        return _spell(dict(value.items())), [mark.place for marks in value.marks.values() for mark in marks]
    if isinstance(value, dict):
        return {name: part if type(part) is str else _spell(part) for name, part in value.items()}
    if isinstance(value, list):
        return type(value), [part if type(part) is str else _spell(part) for part in value[:]]
    if isinstance(value, Blank):
        return value.path, value.text
    return type(value), None if hasattr(value, "__html__") else repr(value)
