"""Papers of a result: which, in what order, under what name, with what in them."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import nullcontext
from functools import cache, cached_property, partial
from html import unescape
from pathlib import Path
from typing import Any

from attrs import evolve, field, frozen

from pbj_rules.case.model import Case
from pbj_rules.documents.case_pictures import ATTACHMENTS, CasePictures
from pbj_rules.documents.context import CaseValues, Numbers
from pbj_rules.documents.contradicting import Signers, kept_back, reasons_of
from pbj_rules.documents.issuing import Issuing, Original
from pbj_rules.documents.letters import Letter, NotingSource, NumberSource
from pbj_rules.documents.paper import Paper
from pbj_rules.documents.parties import find_signers
from pbj_rules.documents.preflight import check_output, check_template
from pbj_rules.documents.production import Production, chosen, productions
from pbj_rules.documents.profile import Profile
from pbj_rules.documents.templates.compiled import CompiledTemplate, Stamp, compile_template, stamps_of
from pbj_rules.documents.templates.printing import TemplateFaultError
from pbj_rules.documents.templates.printout import Printout
from pbj_rules.documents.templates.sandbox import PICTURES
from pbj_rules.errors import InputError, Problem
from pbj_rules.fields.blanks import OPEN, Blanks
from pbj_rules.fields.declared import with_entries_read
from pbj_rules.ooxml.properties import file_properties
from pbj_rules.result import Result
from pbj_rules.support.logs import log

__all__ = ["Paper", "Ready", "Rendered", "ready_paper", "render_papers", "rendered_papers"]

_ATTACH = "unggah di halaman Lampiran paket, sebagai “Foto atau berkas lain” yang tidak rahasia"


@frozen
class Rendered:
    """A paper with what it was rendered from, for whoever looks closer at it. ``kosong``: the paths of its blanks."""

    production: Production
    compiled: CompiledTemplate
    context: Mapping[str, Any]
    kosong: tuple[str, ...]
    _sealed: Callable[[], Paper]
    parts: Mapping[str, bytes] = field(factory=dict, eq=False, repr=False)  # the rendered XML, by name

    @cached_property
    def paper(self) -> Paper:
        """Its Word file, made for whoever asks for it."""
        return self._sealed()

    @property
    def template(self) -> Path:
        """The file of its template."""
        return self.compiled.path


@frozen
class Ready:
    """A draft that is to be printed in another way than as a Word file. ``blanks``: those that it met so far."""

    production: Production
    compiled: CompiledTemplate
    context: Mapping[str, Any]
    blanks: Blanks

    def pages(self, printouts: Mapping[str, Printout]) -> dict[str, bytes]:
        """Its pages, of which the printouts take the record. Raises InputError for a template that fails."""
        try:
            return self.compiled.render(self.context, printouts)
        except TemplateFaultError as fault:
            raise InputError([_fault(self.compiled.path, fault)]) from fault


def ready_paper(case: Case, result: Result, profile: Profile, name: str) -> Ready:
    """A draft by its name, as ``only`` has it. Raises InputError where the case has none, or it cannot be printed."""
    case = with_entries_read(case, profile.templates.fields)
    files = profile.templates.files
    produced = productions(result, profile.templates.fields, frozenset(files), case.isian)
    wanted = chosen(produced, [name], case.kasus)
    production = next(one for one in produced if (one.id, one.number) in wanted)
    file, values = files[production.id], CaseValues(case, profile, None, produced)
    try:
        template = compile_template(file, profile.look, stamps_of(profile.templates.blocks_of(file).values()))
    except TemplateFaultError as fault:
        raise InputError([_fault(file, fault)]) from fault
    context, problems = _build_context(values, production, template)
    if problems:
        raise InputError(dict.fromkeys(problems))
    return Ready(production, template, context, values.blanks)


def render_papers(
    case: Case,
    result: Result,
    profile: Profile,
    *,
    only: Iterable[str] | None = None,
    final: bool = False,
    numbers: NumberSource | None = None,
) -> tuple[Paper, ...]:
    """The papers that the result's rows produce, in their order; nothing is written.

    ``only``: these alone, whatever the others lack: all papers of an id (``sppbj``), or the second (``sppbj.2``).
    In a draft a missing value is a marked blank, listed in ``Paper.kosong``. With ``final`` it is an
    error, but for running numbers that ``numbers`` gives; so is a failed check of the result that says `salah` and has
    no reason. A paper that ``numbers`` has kept since it was issued is given as it left. Raises InputError with every
    problem of every paper.
    """
    rendered = rendered_papers(case, result, profile, only=only, final=final, numbers=numbers)
    papers = tuple(one.paper for one in rendered)
    log("%s: %s", "final papers made" if final else "drafts made", ", ".join(paper.id for paper in papers))
    return papers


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
) -> tuple[Rendered, ...]:
    """The same papers, each with its production, template and values. ``originals``: old finals to adopt.

    ``preflight``: whether a faulty template or output refuses a final paper.
    """
    if final and result.pemeriksaan is None:
        remedy = "terbitkan melalui `Office.prepare(kasus).render(final=True)`"
        raise InputError.of("kasus ini belum diperiksa", remedy=remedy, kode="pemeriksaan-salah")
    case = with_entries_read(case, profile.templates.fields)
    files, look = profile.templates.files, profile.look
    blocks: dict[Path, tuple[Stamp, ...]] = {}  # of each folder of templates, as they are now
    made: list[Rendered] = []
    read: list[tuple[Production, CompiledTemplate, Signers]] = []
    problems: list[Problem] = []
    produced = productions(result, profile.templates.fields, frozenset(files), case.isian)
    wanted = chosen(produced, only, case.kasus)
    with numbers.issue() if final and numbers is not None else nullcontext() as issued:
        issuing = Issuing.of(case, numbers if final else None, profile)
        known = None if numbers is None or issued is None else _numbers(numbers, issued, wanted, issuing)
        values = CaseValues(case, profile, known, produced)
        for order, production in enumerate(produced, 1):
            if (production.id, production.number) not in wanted:
                continue
            stands = (production.id, production.number, values.corrects(production)) in issuing.before
            file = files[production.id]
            if file.parent not in blocks:
                blocks[file.parent] = stamps_of(profile.templates.blocks_of(file).values())
            try:
                template = compile_template(file, look, blocks[file.parent])
                is_checked = final and preflight and not stands
                faults = check_template(production.id, template, profile.templates) if is_checked else []
                if faults and not originals:  # before the values, which ask for a number
                    problems += faults
                    continue
                context, found = _build_context(values, production, template)
                if originals and not stands and not found:
                    number = str(context["nomor"]) if "nomor" in template.variables else ""
                    stands = issuing.adopt(originals, values.letter(production, context["tanggal"]), number)
                if final and not stands:
                    read.append((production, template, find_signers(case, profile, production, context["tanggal"])))
                changed = {} if found else template.render(context)
                pages = {part.name: changed[part.name] for part in template.parts if changed}
            except TemplateFaultError as fault:
                problems.append(_fault(file, fault))
                continue
            if final and not found and not stands:
                found = list(_unfilled(production.id, values.blanks, pages))
                found += (faults or check_output(production.id, template, changed)) if is_checked else []
            problems += found
            if not problems:
                name = f"{order:02}-{production.id}{'-koreksi' if values.corrects(production) else ''}.docx"
                kosong = values.blanks.paths()
                printed = str(context["nomor"]) if final else ""
                sealed = partial(_paper, name, production, template, values, changed, kosong, printed)
                made.append(Rendered(production, template, context, kosong, sealed, pages))
        if final:
            problems += kept_back(result.pemeriksaan or (), read, profile.templates)
        if problems:
            raise InputError(dict.fromkeys(problems))
        return tuple(_issued(one, issuing, values, result) for one in made)


def _build_context(
    values: CaseValues, production: Production, template: CompiledTemplate
) -> tuple[dict[str, Any], list[Problem]]:
    context, problems = values.of(production, template.variables)
    if template.needs_docxtpl:
        context = {**context, PICTURES: CasePictures(values.case.kasus, values.profile.pictures, values.blanks)}
    return context, problems


def _issued(made: Rendered, issuing: Issuing, values: CaseValues, result: Result) -> Rendered:
    """A paper as it leaves the office, where it does."""
    if issuing.source is None:
        return made
    letter = values.letter(made.production, made.context["tanggal"])
    signers = find_signers(values.case, values.profile, made.production, made.context["tanggal"])
    reasons = reasons_of(result.pemeriksaan or (), made.production, made.compiled, values.profile.templates, signers)
    paper = issuing.issued(made.paper, letter, made.context["nomor"], reasons)
    return evolve(made, sealed=lambda: paper)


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
    production: Production,
    template: CompiledTemplate,
    values: CaseValues,
    changed: dict[str, bytes],
    kosong: tuple[str, ...],
    number: str,
) -> Paper:
    """The Word file of a paper, sealed, from the parts that its values changed."""
    case, profile = values.case, values.profile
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
    )


def _fault(file: Path, fault: TemplateFaultError) -> Problem:
    return Problem(
        f"templat tidak dapat dirender: {fault.message}",
        file.name,
        path=fault.place,
        remedy="perbaiki templat; periksa dengan `pbj check`",
        kode="templat-rusak",
    )


def _unfilled(paper: str, blanks: Blanks, changed: Mapping[str, bytes]) -> Iterator[Problem]:
    """One problem per path, at the first paragraph that prints it."""
    paragraphs = [
        unescape(re.sub("<[^>]+>", "", paragraph))
        for data in changed.values()
        for paragraph in data.decode("utf-8").split("</w:p>")
    ]
    for path in blanks.paths():
        blank = next(blank for blank in blanks.met if blank.path == path)
        around = next((text for text in paragraphs if blank.text in text), "")
        where = f" pada “{around[:100]}”" if around else ""
        yield Problem(
            f"naskah `{paper}` belum lengkap: {blank.reason or blank.title}{where}",
            path=path,
            expected="terisi",
            remedy=_ATTACH if path == ATTACHMENTS else f"isi `{path}`" + _whereabouts(path),
            kode="naskah-belum-lengkap",
        )


def _whereabouts(path: str) -> str:
    """In which file a path is filled in."""
    if path.startswith("profil."):
        return " pada profil kantor"
    if path.startswith("pejabat."):
        return " pada berkas kasus atau profil kantor"
    return " pada berkas kasus"
