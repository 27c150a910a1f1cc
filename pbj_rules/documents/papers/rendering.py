"""Renders the papers of a case. `rendered_papers` chooses them, and `_Batch._render` takes each through its steps."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import nullcontext
from datetime import date
from decimal import Decimal
from functools import cache, cached_property, partial
from html import unescape
from pathlib import Path
from typing import Any

from attrs import define, evolve, field, frozen

from pbj_rules.documents.fields.blanks import OPEN, Blanks
from pbj_rules.documents.fields.declared import with_entries_read
from pbj_rules.documents.ooxml.properties import file_properties
from pbj_rules.documents.ooxml.text import strip_tags
from pbj_rules.documents.papers.contradicting import Signers, kept_back, match_printed, reasons_of
from pbj_rules.documents.papers.graph import Computation, ValueGraph
from pbj_rules.documents.papers.issuing import Issuing, Original
from pbj_rules.documents.papers.letters import Letter, NotingSource, NumberSource
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.documents.papers.paper_numbers import Numbers
from pbj_rules.documents.papers.parties import find_signers
from pbj_rules.documents.papers.preflight import check_output, check_template
from pbj_rules.documents.papers.printed_values import PrintedValues, collect_printed, drop_confirmed, index_place
from pbj_rules.documents.papers.production import Production, chosen, productions
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.papers.sources import ValueSource, is_assumed, list_proposals
from pbj_rules.documents.templates.case_pictures import ATTACHMENTS, CasePictures
from pbj_rules.documents.templates.compiled import CompiledTemplate, Stamp, compile_template, stamps_of
from pbj_rules.documents.templates.jinja.printing import TemplateFaultError
from pbj_rules.documents.templates.jinja.printout import Printout
from pbj_rules.documents.templates.jinja.sandbox import PICTURES
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.result import Result
from pbj_rules.errors import InputError, OfficeError, Problem, reraise_outage

_CITED = re.compile(r"isian\.([a-z0-9-]+)\[(\d+)\]\.nomor")
_TAG = "\ufdef"  # a noncharacter, which no text of a case may hold
_AROUND = 40  # characters quoted of a paragraph's start, and on each side of a blank
_ATTACH = "unggah di halaman Lampiran paket, sebagai “Foto atau berkas lain” yang tidak rahasia"


@frozen
class Rendered:
    """A paper with what it was rendered from, for whoever looks closer at it. ``kosong``: the paths of its blanks.

    ``sources``: the values of the case that it prints or computes from. ``usulan``: the proposals among them.
    """

    production: Production
    compiled: CompiledTemplate
    context: Mapping[str, Any]
    kosong: tuple[str, ...]
    _sealed: Callable[[], Paper]
    parts: Mapping[str, bytes] = field(factory=dict, eq=False, repr=False)  # the rendered XML, by name
    sources: Sequence[ValueSource] = field(default=(), eq=False, repr=False)
    usulan: Mapping[str, Any] = field(factory=dict, eq=False, repr=False)
    computed: Sequence[str] = field(default=(), eq=False, repr=False)

    @cached_property
    def paper(self) -> Paper:
        """Its Word file, made for whoever asks for it."""
        return self._sealed()

    @property
    def amounts(self) -> list[str]:
        """The names of the numbers and dates that it computes and prints, and that nobody can type."""
        return [name for name in self.computed if type(self.context[name]) in (int, Decimal, date)]

    @property
    def day(self) -> date | None:
        """Its date, unless that is blank."""
        day = self.context["tanggal"]
        return date.fromordinal(day.toordinal()) if isinstance(day, date) else None

    @property
    def template(self) -> Path:
        """The file of its template."""
        return self.compiled.path

    def collect_values(self, entered: Case) -> PrintedValues:
        """Return what is stored with it when it is issued. ``entered``: its case without what the schedule adds."""
        key = (self.production.id, self.production.number)
        amounts = {name: self.context[name] for name in self.amounts}
        return collect_printed(entered, key, self.sources, self.context["nomor"], amounts, self.usulan)


@frozen
class BoundTemplate:
    """A template with its variables, not yet rendered."""

    production: Production
    compiled: CompiledTemplate
    context: Mapping[str, Any]
    values: ValueGraph

    @property
    def blanks(self) -> Blanks:
        """The blanks that it met so far."""
        return self.values.blanks

    @cached_property
    def is_printed(self) -> Callable[[str], bool]:
        """A test of whether it prints the value at a place."""
        return match_printed(self.production, self.compiled, self.values.profile.templates)

    def pages(self, printouts: Mapping[str, Printout]) -> dict[str, bytes]:
        """Render it, and have the printouts take the record. Raises InputError."""
        return self.trace(printouts).value

    def trace(self, printouts: Mapping[str, Printout] | None = None) -> Computation[dict[str, bytes]]:
        """Render it: the value is the XML parts that change, by name. Raises InputError."""
        try:
            printed = self.values.compute(self._render, printouts)
        except TemplateFaultError as fault:
            raise OfficeError([_fault(self.compiled.path, fault)]) from fault
        printed.require_printable()  # shared values are computed only now
        return printed

    def _render(self, printouts: Mapping[str, Printout] | None) -> dict[str, bytes]:
        self.values.note_variables(self.production, ("tanggal", *sorted(self.compiled.variables)))
        return self.compiled.render(self.context, printouts)

    def select_proposals(self, sources: Iterable[ValueSource]) -> dict[str, Any]:
        """Return the proposed values by place, its own first. Of a bidder only those count that it prints."""
        found, own = list_proposals(sources), f"isian.{self.production.id}"
        unprinted = {at for at in found if at.startswith("penyedia") and not is_assumed(at) and not self.is_printed(at)}
        found = {at: one for at, one in found.items() if at not in unprinted}
        return dict(sorted(found.items(), key=lambda one: not one[0].startswith((f"{own}.", f"{own}["))))


def ready_paper(
    case: Case, result: Result, profile: Profile, name: str, produced: Sequence[Production] = ()
) -> BoundTemplate:
    """A draft by its name, as ``only`` has it. Raises InputError where the case has none, or it cannot be printed.

    ``produced``: the papers of the case, if the caller has them.
    """
    case = with_entries_read(case, profile.templates.fields, profile.zona_waktu)
    files = profile.templates.files
    produced = produced or productions(result, profile.templates.fields, frozenset(files), case.isian)
    wanted = chosen(produced, [name], case.kasus, result=result)
    production = next(one for one in produced if (one.id, one.number) in wanted)
    return prepare_draft(ValueGraph(case, profile, None, produced), production, make_loader(profile)(production))


def make_loader(profile: Profile) -> Callable[[Production], CompiledTemplate]:
    """Return what loads a paper's template, or raises InputError. It looks at each folder's blocks once."""
    blocks: dict[Path, tuple[Stamp, ...]] = {}

    def load(paper: Production) -> CompiledTemplate:
        file = profile.templates.files[paper.id]
        if file.parent not in blocks:
            blocks[file.parent] = stamps_of(profile.templates.blocks_of(file).values())
        try:
            return compile_template(file, profile.look, blocks[file.parent])
        except TemplateFaultError as fault:
            raise OfficeError([_fault(file, fault)]) from fault

    return load


def prepare_draft(values: ValueGraph, production: Production, template: CompiledTemplate) -> BoundTemplate:
    """Return a draft with its variables. Raises InputError for values that cannot be printed."""
    variables = values.build_context(production, template.variables)
    variables.require_printable()
    return _bind(values, production, template, variables.value)


def rendered_papers(
    case: Case,
    result: Result,
    profile: Profile,
    *,
    only: Iterable[str] | None = None,
    final: bool = False,
    numbers: NumberSource | None = None,
    originals: Sequence[Original] = (),
    preflight: bool = True,
    entered: Case | None = None,
    confirmed: Collection[str] = (),
) -> tuple[Rendered, ...]:
    """Render the papers of a case in their order, writing nothing. Raises InputError with the problems of all.

    ``only``: these alone, whatever the others lack: all papers of an id (``sppbj``), or the second (``sppbj.2``).
    ``final``: a blank is an error, and so is a `salah` finding without a reason. ``numbers`` then gives the running
    numbers, and a paper that it has kept is returned as it was issued. ``originals``: old finals to adopt.
    ``preflight``: whether a faulty template or output refuses a final paper.
    ``entered``: the case without what its schedule and issued papers add; it is stored with a final paper.
    ``confirmed``: the places of assumptions that issued papers confirmed.
    """
    if final and result.pemeriksaan is None:
        remedy = "terbitkan melalui `Office.prepare(kasus).render(final=True)`"
        raise InputError.of("kasus ini belum diperiksa", remedy=remedy, kode="pemeriksaan-salah")
    case = with_entries_read(case, profile.templates.fields, profile.zona_waktu)
    files = profile.templates.files
    produced = productions(result, profile.templates.fields, frozenset(files), case.isian)
    wanted = chosen(produced, only, case.kasus, final=final, result=result)
    with numbers.issue() if final and numbers is not None else nullcontext() as issued:
        issuing = Issuing.of(case, numbers if final else None, profile)
        known = None if numbers is None or issued is None else _numbers(numbers, issued, wanted, issuing)
        values = ValueGraph(case, profile, known, produced)
        batch = _Batch(values, issuing, final, preflight, originals, entered or case, confirmed)
        load = make_loader(profile)
        for production in produced:
            if (production.id, production.number) in wanted:
                batch.add(production, load)
        return batch.finish(result)


@define
class _Batch:
    """The papers of one call. It collects the problems of all, and issues all or none."""

    values: ValueGraph
    issuing: Issuing
    final: bool
    preflight: bool
    originals: Sequence[Original]
    entered: Case
    confirmed: Collection[str]
    _made: list[tuple[Rendered, Signers | None]] = field(factory=list)  # drafts need no signers
    _unissued: list[tuple[Production, CompiledTemplate, Signers]] = field(factory=list)
    _problems: list[Problem] = field(factory=list)

    def add(self, production: Production, load: Callable[[Production], CompiledTemplate]) -> None:
        try:
            self._render(production, load(production))
        except InputError as error:
            reraise_outage(error)
            self._problems += error.problems

    def finish(self, result: Result) -> tuple[Rendered, ...]:
        if self.final:
            self._problems += kept_back(result.pemeriksaan or (), self._unissued, self.values.profile.templates)
        if self._problems:
            raise InputError(dict.fromkeys(self._problems))
        return tuple(self._issue(made, signers, result) for made, signers in self._made)

    def _render(self, production: Production, template: CompiledTemplate) -> None:
        """Check the template, bind its variables, print it, and keep the result unless some paper has a problem."""
        values = self.values
        is_issued = (production.id, production.number, values.register.corrects(production)) in self.issuing.before
        is_checked = self.final and self.preflight and not is_issued
        faults = check_template(production.id, template, values.profile.templates) if is_checked else []
        if faults and not self.originals:  # before the values, which ask for a number
            self._problems += faults
            return
        variables = values.build_context(production, template.variables)
        bound = _bind(values, production, template, variables.value)
        if self.originals and not is_issued and not variables.problems:
            is_issued = self._adopt(bound)
        signers = None
        if self.final:
            signers = find_signers(values.case, values.profile, production, bound.context["tanggal"])
            if not is_issued:
                self._unissued.append((production, template, signers))
        variables.require_printable()
        printed = bound.trace()
        if self.final and not is_issued:
            self._problems += _unfilled(bound)
            if is_checked:
                self._problems += faults or check_output(production.id, template, printed.value)
        if not self._problems:
            self._made.append((self._describe(bound, printed), signers))

    def _adopt(self, bound: BoundTemplate) -> bool:
        """Keep a paper's original from the first release as issued; return whether there is one."""
        number = str(bound.context["nomor"]) if "nomor" in bound.compiled.variables else ""
        letter = self.values.register.letter(bound.production, bound.context["tanggal"])
        return self.issuing.adopt(self.originals, letter, number)

    def _describe(self, bound: BoundTemplate, printed: Computation[dict[str, bytes]]) -> Rendered:
        values, production, template = self.values, bound.production, bound.compiled
        suffix = "-koreksi" if values.register.corrects(production) else ""
        name = f"{production.order:02}-{production.id}{suffix}.docx"
        kosong = values.blanks.paths()
        number = str(bound.context["nomor"]) if self.final else ""
        proposed = drop_confirmed(bound.select_proposals(printed.origins), self.confirmed)
        sealed = partial(_paper, name, bound, printed.value, kosong, number, tuple(proposed))
        pages = {part.name: printed.value[part.name] for part in template.parts}
        node = values.get_paper(production.id, production.number)
        computed = [one for one in node.names if one in template.variables and one not in node.entries]
        return Rendered(production, template, bound.context, kosong, sealed, pages, printed.origins, proposed, computed)

    def _issue(self, made: Rendered, signers: Signers | None, result: Result) -> Rendered:
        """Store a final paper with its values, or put the one that was issued before in its place."""
        if signers is None or self.issuing.source is None:
            return made
        templates = self.values.profile.templates
        letter = self.values.register.letter(made.production, made.context["tanggal"])
        reasons = reasons_of(result.pemeriksaan or (), made.production, made.compiled, templates, signers)
        printed = made.collect_values(self.entered)
        payment = templates.definitions.payments.extract(made.production.id, made.compiled.variables, made.context)
        paper = self.issuing.issued(made.paper, letter, made.context["nomor"], reasons, printed, payment)
        return evolve(made, sealed=lambda: paper)


def _bind(
    values: ValueGraph, production: Production, template: CompiledTemplate, context: dict[str, Any]
) -> BoundTemplate:
    if template.needs_docxtpl:
        context = {**context, PICTURES: CasePictures(values.case.kasus, values.profile.pictures, values.blanks)}
    return BoundTemplate(production, template, context, values)


def _numbers(
    source: NumberSource,
    issued: Callable[[Letter], str | None],
    wanted: frozenset[tuple[str, int]],
    issuing: Issuing,
) -> Numbers:
    """Numbers for the papers that are wanted; one that is only cited is called by the number that it has."""

    def given_to(letter: Letter) -> str | None:
        return (issued if (letter.paper, letter.production) in wanted else source.given_before)(letter)

    note = source.note if isinstance(source, NotingSource) else None
    return Numbers(cache(given_to), source.holder, issuing.numbers, note)


def _paper(
    name: str,
    bound: BoundTemplate,
    changed: dict[str, bytes],
    kosong: tuple[str, ...],
    number: str,
    proposed: tuple[str, ...],
) -> Paper:
    """The Word file of a paper, sealed, from the parts that its values changed."""
    production, template, case, profile = bound.production, bound.compiled, bound.values.case, bound.values.profile
    properties = file_properties(
        title=production.title, subject=case.kasus, creator=profile.kantor.nama, day=case.tanggal
    )
    # A part that the template does not have is not listed in its content types either.
    changed |= {part: data for part, data in properties.items() if part in template.records}
    content, code = template.sealed(changed, production.id)
    return Paper(
        index=production.index,
        id=production.id,
        name=name,
        content=content,
        kosong=kosong,
        salinan=production.copies,
        title=production.title,
        kode=code,
        nomor="" if OPEN in number else number,
        usulan=proposed,
    )


def _fault(file: Path, fault: TemplateFaultError) -> Problem:
    return Problem(
        f"templat tidak dapat dirender: {fault.message}",
        file.name,
        path=fault.place,
        remedy="perbaiki templat; periksa dengan `pbj check`",
        kode="templat-rusak",
    )


def _unfilled(bound: BoundTemplate) -> Iterator[Problem]:
    """One problem per path, with the words around the first blank that prints it."""
    first, paper = {one.path: one for one in reversed(bound.blanks.met)}, bound.production
    quotes = _quote_blanks(bound) if first else {}
    for path in bound.blanks.paths():
        blank, cited = first[path], _CITED.fullmatch(index_place(path))
        remedy = _ATTACH if path == ATTACHMENTS else f"isi `{path}`" + _whereabouts(path)
        if cited and blank.reason and (cited[1], int(cited[2])) != (paper.id, paper.number):  # the register lacks it
            name = cited[1] if cited[2] == "1" else f"{cited[1]}.{cited[2]}"
            remedy = f"terbitkan `{name}` dahulu; naskah itu mendapat nomornya ketika terbit"
        where = f" pada “{quotes[path]}”" if path in quotes else ""
        message = f"naskah `{paper.id}` belum lengkap: {blank.reason or blank.title}{where}"
        yield Problem(message, path=path, expected="terisi", remedy=remedy, kode="naskah-belum-lengkap")


def _quote_blanks(bound: BoundTemplate) -> dict[str, str]:
    """Return the passages by path. Blanks of different paths read alike, so it prints again with each one tagged."""
    paths = bound.blanks.paths()
    reasons = {id(one): (one, one.reason) for one in bound.blanks.met}.values()
    try:
        for one, _ in reasons:
            one.reason = f"{_TAG}{paths.index(one.path)}{_TAG}{one.text[1:-1]}"
        parts = bound.trace().value
    finally:
        for one, reason in reasons:
            one.reason = reason
    quotes: dict[str, str] = {}
    for markup in (one for part in bound.compiled.parts for one in parts[part.name].decode().split("</w:p>")):
        pieces = unescape(strip_tags(markup)).split(_TAG)  # text, tag, text and so on
        for at in range(1, len(pieces), 2):
            before, after = "".join(pieces[:at:2]), "".join(pieces[at + 1 :: 2])
            end = after.find("]") + _AROUND
            before = before if len(before) <= 2 * _AROUND else f"{before[:_AROUND]}…{before[-_AROUND:]}"
            quotes.setdefault(paths[int(pieces[at])], before + after[:end] + "…" * (len(after) > end))
    return quotes


def _whereabouts(path: str) -> str:
    """In which file a path is filled in."""
    if path.startswith("profil."):
        return " pada profil kantor"
    if path.startswith("pejabat."):
        return " pada berkas kasus atau profil kantor"
    return " pada berkas kasus"
