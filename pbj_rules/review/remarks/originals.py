"""A paper as it was sent out, rendered again with the value or rule beneath each of its words."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from typing import Any, Final

from attrs import field, frozen

from pbj_rules.documents.fields.names import COMPUTED, OFFICE, PROGRAM
from pbj_rules.documents.forms.binding import VALUE, VALUE_END, Binder, Bound, FormPrintout, Row, unmarked
from pbj_rules.documents.forms.origins import Origins
from pbj_rules.documents.ooxml.markup import parse
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.ooxml.seal import CODE_MARK, short_code, swapped
from pbj_rules.documents.ooxml.wording import paragraphs_in
from pbj_rules.documents.papers.rendering import IN_BOTH, IN_THIS_PAPER, BoundTemplate
from pbj_rules.documents.templates.blocks import used_blocks
from pbj_rules.documents.templates.jinja.printout import Printout
from pbj_rules.documents.templates.rewording import Wording
from pbj_rules.engine.explanation.cases import CaseTeller
from pbj_rules.errors import InputError
from pbj_rules.inputs.places import value_at
from pbj_rules.review.approval.explaining import REQUESTED, Explainer
from pbj_rules.review.approval.parts import COMMENTS
from pbj_rules.review.approval.placing import TITLE, Anchor, placed
from pbj_rules.review.approval.provisional_days import describe_provisional
from pbj_rules.review.approval.reviewing import explainer_of, list_findings, write_comments
from pbj_rules.review.remarks.model import ADDED, Source, shorten
from pbj_rules.review.remarks.proposals import PrintedValue
from pbj_rules.review.remarks.stories import Char, Story, join_old, read_comment, read_stories
from pbj_rules.review.verification.by_case import CaseReference
from pbj_rules.runtime.resources import BLOCKS

__all__ = ["Original", "compute_code", "render_original"]

_FIRST_ANCHOR: Final = 1_000_000  # above the ids of a template's own comments
_MARK: Final = re.compile(f"{VALUE.format('([0-9]+)')}|{VALUE_END}")
_MAX_SOURCES: Final = 6
_TAG: Final = re.compile(r"{{.*?}}|{%.*?%}")


@frozen
class Original:
    """``values`` and ``rules`` are what `Char.value` and `Char.rules` refer to. ``notes``: its own comments.

    ``clauses``: the table that takes a sentence which a reviewer inserts. ``files``: its template, then its blocks.
    ``openings``: the paragraphs with which clauses may begin, such as a decree's "MEMUTUSKAN".
    ``closings``: how the paragraphs begin that follow them.
    """

    name: str = ""
    template: str = ""
    stories: Sequence[Story] = ()
    values: Sequence[PrintedValue] = ()
    rules: Mapping[str, Sequence[Source]] = field(factory=dict)
    notes: Sequence[str] = ()
    clauses: Source | None = None
    files: Sequence[Path] = ()
    wording: Wording | None = None
    openings: Sequence[str] = ()
    closings: Sequence[str] = ()

    def find_sources(self, chars: Sequence[Char]) -> tuple[Source, ...]:
        """Return the values, rules and template sentence beneath some characters."""
        found = [self.values[at].source for at in dict.fromkeys(one.value for one in chars) if at is not None]
        del found[_MAX_SOURCES:]
        for key in sorted({key for one in chars for key in one.rules or ()}):
            found += self.rules.get(key, ())
        fixed = (one for one in chars if one.rules is not None and one.value is None)
        if first := next((one for one in fixed if one.text.isalnum() or not found), None):
            file = self._find_file(first.place.text)
            found.append(Source("templat", file, file, shorten(first.place.text, 90)))
        return tuple(dict.fromkeys(found))

    def _find_file(self, paragraph: str) -> str:
        """Return the block that alone has most of a printed paragraph's words; else the template."""
        printed = " ".join(paragraph.split())
        shares: dict[str, int] = {}
        for name, pieces in self._fixed_words:
            shared = sum(len(piece) for piece in pieces if piece in printed)
            shares[name] = max(shared, shares.get(name, 0))
        most = max(shares.values(), default=0)
        best = [name for name, shared in shares.items() if shared == most]
        return best[0] if most and len(best) == 1 else self.template

    @cached_property
    def _fixed_words(self) -> list[tuple[str, set[str]]]:
        """Each paragraph's file, and the passages between its tags."""
        found = []
        for file in self.files:
            name = f"{BLOCKS}/{file.name}" if file.parent.name == BLOCKS else file.name
            for paragraph in paragraphs_in(open_paper(file)):
                found.append((name, set(_TAG.split(" ".join(paragraph.split())))))
        return found

    def find_quotation(self, words: str) -> Iterator[list[Char]]:
        """Yield each occurrence of some words, however they are spaced."""
        pattern = re.compile(r"\s*".join(map(re.escape, "".join(words.split()))), re.IGNORECASE)
        for story in self.stories:
            yield from (story.chars[slice(*one.span())] for one in pattern.finditer(join_old(story.chars)))


class _PriceBinder(Binder):
    """Binds a bidder's final price to the price in its bid that it repeats."""

    def bound(self, names: Collection[str], shown: Any, rows: list[Row]) -> Bound | None:
        found = super().bound(names, shown, rows)
        if found is None or found.place or not found.name.endswith((".harga", ".harga_disepakati")):
            return found
        for key in self.origins.profile.templates.definitions.prices.final:
            price = super().bound([f"{found.name.rpartition('.')[0]}.penawaran.{key}"], shown, rows)
            if price is not None and price.place and price.value == found.value:
                return price
        return found


def compute_code(made: BoundTemplate, pages: Mapping[str, bytes] | None = None) -> str:
    """Return the verification code of a draft. ``pages``: its parts, if they are rendered. Raises InputError."""
    return short_code(made.compiled.digest(pages or made.pages({})))


def render_original(state: CaseReference, made: BoundTemplate) -> Original:
    """Render a draft with its sources. Raises InputError."""
    origins = Origins(state.case, state.profile, made.production, made.context["tanggal"], made.context)
    draft = made.finish(made.trace({}), ())
    code = compute_code(made, draft.parts)
    pages, printout, printed = _render_marked(made, origins, code)
    body, anchors = placed(pages[BODY].decode(), printout)
    pages = {name: swapped(name, data, CODE_MARK, code) for name, data in {**pages, BODY: body.encode()}.items()}
    texts = [""] * len(printed)
    stories = [_read_marks(story, texts) for story in read_stories({**made.compiled.files, **pages}, BODY)]
    of = made.production
    name = of.id if of.number == 1 else of.key.name
    rows = Counter(row.rpartition("[")[0] for row in {one.place.rpartition("]")[0] for one in printed} if row)
    values = [
        PrintedValue(_describe_value(one, origins), text, name, one, rows[one.place.rpartition("[")[0]])
        for one, text in zip(printed, texts, strict=True)
    ]
    explainer = explainer_of(state.result, state.profile, state.regulation, of)
    rules = {str(at): _describe_rules(one, explainer) for at, one in enumerate(anchors, _FIRST_ANCHOR)}
    comments = [explainer.comment(one) for one in anchors]
    findings = list_findings(state.case, state.result, state.profile, made, is_at_home=False)
    comments += [explainer.comment(one) + findings for one in anchors if one.names == (TITLE,)]
    comments += write_comments(explainer, anchors, state.profile, findings, cites_paper=False)
    comments += write_comments(explainer, anchors, state.profile, findings)
    findings = list_findings(state.case, state.result, state.profile, made)  # those above: of earlier releases
    comments += write_comments(explainer, anchors, state.profile, findings)
    notes = [" ".join(" ".join(one).split()) for one in comments]
    notes += [_word_as_released(note, explainer) for note in notes]
    comments = write_comments(explainer, anchors, state.profile, [*findings, *describe_provisional(draft)])
    comments += write_comments(explainer, anchors, state.profile, [])
    notes += [" ".join(" ".join(comment).split()) for comment in comments]
    notes += (
        " ".join(read_comment(comment).split()) for comment in parse(made.compiled.files.get(COMMENTS, b"<none/>"))
    )
    template = made.compiled.path
    files = (template, *used_blocks(template, state.profile.templates.blocks_of(template)))
    clauses = _find_clauses(state, made)
    terms = state.profile.templates.definitions.papers
    return Original(
        name=name,
        template=files[0].name,
        stories=stories,
        values=values,
        rules=rules,
        notes=notes,
        clauses=clauses,
        files=files,
        wording=made.read_wording(),
        openings=terms.clause_openings,
        closings=terms.clause_closings,
    )


def _word_as_released(note: str, explainer: Explainer) -> str:
    """Return a comment as drafts up to 0.9.0 have it, so that what a reviewer typed into it is still found."""
    note = note.replace("menurut tafsir", "menurut peraturan").replace(IN_BOTH, IN_THIS_PAPER)
    return note.replace(explainer.name_cause(), REQUESTED)


def _find_clauses(state: CaseReference, made: BoundTemplate) -> Source | None:
    """Return the table of additional clauses, if the paper's template prints one."""
    templates, of = state.profile.templates, made.production
    table = templates.definitions.papers.clauses
    printed = (name for part in made.compiled.parts for names in part.sites for name in names)
    name = next((one for one in printed if table and table in one.replace("[]", "").split(".")), None)
    if name is None:
        return None
    owner = name.partition(".")[0]
    record = f"isian.{owner}" if owner in templates.fields.shared else made.values.typed.locate(of.id, of.number)
    return Source("nilai", table.replace("_", " "), f"{record}.{table}", ADDED)


def _render_marked(made: BoundTemplate, origins: Origins, code: str) -> tuple[dict[str, bytes], Printout, list[Bound]]:
    """A docxtpl template may compute with what it printed; if marks then alter the text, its values stay unmarked."""
    binder, printed = _PriceBinder(origins, made.context, made.values), list[Bound]()
    marking = {part.name: FormPrintout(part.sites, binder, printed) for part in made.compiled.parts}
    marking[BODY].first = _FIRST_ANCHOR
    with suppress(InputError):
        pages = made.pages(marking)
        if short_code(made.compiled.digest({name: unmarked(data) for name, data in pages.items()})) == code:
            return pages, marking[BODY], printed
    plain = made.compiled.printouts(_FIRST_ANCHOR)
    return made.pages(plain), plain[BODY], []


def _read_marks(story: Story, texts: list[str]) -> Story:
    """Replace the marks around values by numbers on their characters, and note each value's text."""
    marked = [one for one in story.chars if not one.inserted]
    text, chars, start, value = join_old(marked), list[Char](), 0, None
    for mark in _MARK.finditer(text + VALUE_END):
        chars += (Char(one.text, one.place, value=value, rules=one.comments) for one in marked[start : mark.start()])
        if value is not None:
            texts[value] = text[start : mark.start()]
        start, value = mark.end(), int(mark[1]) if mark[1] else None
    for place in {one.place for one in chars}:
        place.text = _MARK.sub("", place.text)
    return Story(story.kind, chars)


def _describe_value(bound: Bound, origins: Origins) -> Source:
    origin, title = origins.of(bound.name), bound.meaning.title or bound.name
    basis = f"dari {origin.sumber.removeprefix('turunan dari ')}" if origin and origin.sumber else ""
    if bound.place:
        if origin and origin.asal == PROGRAM:
            return Source("nilai", title, bound.place, basis)
        is_typed = value_at({"isian": origins.case.isian}, bound.place) is not None
        is_computed = bound.meaning.origin == COMPUTED and bound.place.startswith("isian.") and not is_typed
        return Source("nilai", title, bound.place, "dari isian lain" if is_computed else "")
    return Source("profil" if origin and origin.asal == OFFICE else "hitungan", title, rincian=basis)


def _describe_rules(anchor: Anchor, explainer: Explainer) -> list[Source]:
    if anchor.names == (TITLE,):
        row = explainer.entry.baris if explainer.entry else ""
        return [Source("aturan", f"baris {row}, yang menghasilkan naskah ini", row)] if row else []
    named = CaseTeller(explainer.regulation).named
    return [
        Source("aturan", f"{named(one).judul}: {one.nilai}", one.baris, f"{one.baris}: “{shorten(one.kutipan)}”")
        for one in explainer.decisions(anchor.names)
    ]
