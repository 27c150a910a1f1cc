"""Checks that an office's own templates say for which outcomes, or from which stage, they are true."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator

from pbj_rules.documents.fields.conclusions import Conclusions
from pbj_rules.documents.fields.declared import PaperFields, key_of
from pbj_rules.documents.fields.formulas.operands import is_known, is_same
from pbj_rules.documents.fields.outcomes import has_outcome
from pbj_rules.documents.fields.template_folder import SHIPPED, TemplateFolder
from pbj_rules.documents.ooxml.packing import BODY, unpack
from pbj_rules.documents.ooxml.text import strip_tags
from pbj_rules.documents.papers.contradicting import match_printed
from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.papers.rendering import make_loader
from pbj_rules.documents.templates.compiled import compile_template, stamps_of
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import FALSE_PREMISE, UNCERTAIN_TEMPLATE, Bunyi, Pemeriksaan
from pbj_rules.errors import InputError, reraise_outage
from pbj_rules.office.checking.template_values import (
    find_dotted_blocks,
    list_dotted_literals,
    list_printed_steps,
    list_unstated_values,
)


def list_unread_decisions(profile: Profile, paper: str) -> list[str]:
    """Return the decisions by which the shipped template chooses its words, and which its replacement ignores.

    For an office's new paper, they are those of the row that makes it.
    """
    templates = profile.templates
    if paper not in SHIPPED.files or paper in templates.fields.replaced:
        return _list_row_decisions(profile, paper)
    if not templates.is_replacement(paper):
        return []
    shipped, own = SHIPPED.fields.papers[paper], templates.fields.papers[paper]
    decisions = [name for name in (*shipped.decisions, *shipped.possible) if len(own.premises.get(name, ())) != 1]
    if not decisions:
        return []
    made = Production(None, paper, "", 1, {}, (), (), Conclusions())
    if (reads := _match_template(profile, made)) is None:
        return []
    blocks = stamps_of(SHIPPED.blocks_of(SHIPPED.files[paper]).values())
    was_read = match_printed(made, compile_template(SHIPPED.files[paper], profile.look, blocks), SHIPPED)
    return [name for name in decisions if was_read(f"keputusan.{name}") and not reads(f"keputusan.{name}")]


def _list_row_decisions(profile: Profile, paper: str) -> list[str]:
    """Return the decisions of a paper's rows that neither its template, its premises nor its condition heeds."""
    templates = profile.templates
    rows = templates.rules.rows() if templates.rules else ()
    unconditional = (row for row in rows if any(made.id == paper and made.jika is None for made in row.dokumen))
    premises = templates.fields.papers[paper].premises
    decisions = []
    for decision in (decision for row in unconditional for decision in row.keputusan):
        outcomes = {branch.nilai for branch in decision.cabang}
        if len(outcomes) > 1 and decision.id not in premises:
            decisions.append(decision)
    reads = _match_template(profile, Production(None, paper, "", 1, {}, (), (), Conclusions())) if decisions else None
    return [decision.id for decision in decisions if reads and not reads(f"keputusan.{decision.id}")]


def _match_template(profile: Profile, paper: Production) -> Callable[[str], bool] | None:
    """Return a test of whether a paper's template reads a place; None for a broken one, which rendering reports."""
    try:
        return match_printed(paper, make_loader(profile)(paper), profile.templates)
    except InputError as error:
        reraise_outage(error)
        return None


def is_new_extra(templates: TemplateFolder, paper: str) -> bool:
    """Return whether a paper is the office's own, and no row or decision says when it is made."""
    declared = templates.fields.papers[paper]
    if declared.extra is None or (paper in SHIPPED.files and paper not in templates.fields.namesakes):
        return False
    return not (declared.extra.triggers or declared.decisions or declared.premises or declared.serves)


def list_template_warnings(profile: Profile) -> Iterator[str]:
    """Yield a sentence for each of an office's templates that does not say when it is true."""
    templates = profile.templates
    for paper, file in templates.own_files.items():
        declared = templates.fields.papers[paper]
        if unread := [f"`{one}`" for one in list_unread_decisions(profile, paper) if one not in declared.serves]:
            yield f"{file.name} tidak membaca keputusan {', '.join(unread)}. {_advise(paper, 'melayani')}"
        yield from (f"{file.name} {sentence}" for sentence in list_printed_steps(templates, paper))
        if is_new_extra(templates, paper) and not declared.stage:
            yield f"{file.name} dapat terbit pada tahap mana pun, juga dalam tender gagal. {_advise(paper, 'tahap')}"


def find_unserved_outcomes(graph: ValueGraph, regulation: Regulation) -> Iterator[Pemeriksaan]:
    """Yield a finding for each paper whose own template is not known to be true for its case."""
    templates = graph.profile.templates
    dotted_blocks = find_dotted_blocks(templates)
    for paper in graph.papers:
        is_shipped = templates.files[paper.id] == SHIPPED.files.get(paper.id)
        if is_shipped and not dotted_blocks:
            continue
        declared, place = templates.fields.papers[paper.id], graph.typed.locate(paper.id, paper.number)
        for message in list_dotted_literals(templates, paper.id, dotted_blocks):
            yield Pemeriksaan(UNCERTAIN_TEMPLATE, "periksa", message, (place,), (), None)
        if is_shipped:
            continue
        names = [*declared.serves, *list_unread_decisions(graph.profile, paper.id)]
        ignored = (*_list_ignored_entries(graph, paper), *_list_unprinted_entries(graph, paper))
        for message in (*ignored, *_list_open_negations(templates, paper)):
            yield Pemeriksaan(UNCERTAIN_TEMPLATE, "periksa", message, (place,), (), None)
        for sentence in (*list_printed_steps(templates, paper.id), *list_unstated_values(graph, paper)):
            message = f"Templat kantor untuk {paper.title} {sentence}"
            yield Pemeriksaan(UNCERTAIN_TEMPLATE, "periksa", message, (place,), (), None)
        if gap := _describe_gap(templates, paper):
            message = f"Templat kantor untuk {paper.title} {gap}"
            yield Pemeriksaan(UNCERTAIN_TEMPLATE, "periksa", message, (place,), (), None)
            grave = templates.definitions.papers.must_serve
            names += [name for name in grave if paper.conclusions.decisions.get(name) in grave[name]]
        for name in dict.fromkeys(names):
            decision = paper.conclusions.standing.get(name)
            if decision is None or decision.nilai in declared.serves.get(name, ()):
                continue
            title = next(one.judul for one in regulation.row(decision.baris).keputusan if one.id == decision.id)
            message = (
                f"Keputusan “{title}” (`{name}`) hasilnya {decision.nilai}, dan templat kantor untuk {paper.title}"
            )
            is_blocked, ending = _judge(templates, paper, name, decision.nilai)
            check, level = (FALSE_PREMISE, "salah") if is_blocked else (UNCERTAIN_TEMPLATE, "periksa")
            grounds = (Bunyi(decision.baris, decision.rumusan),)
            yield Pemeriksaan(check, level, f"{message} {ending}", (place,), grounds, None)


def find_borrowed_words(graph: ValueGraph) -> Iterator[Pemeriksaan]:
    """Yield a finding for each paper that an outcome triggers for which its template has no words."""
    templates = graph.profile.templates
    if templates.own is None:
        return
    for paper in graph.papers:
        declared, shipped = templates.fields.papers[paper.id], SHIPPED.fields.papers.get(paper.id)
        if declared.extra is None or not declared.extra.triggers or (shipped and shipped.extra == declared.extra):
            continue
        from pbj_rules.documents.lint.trigger_checks import describe_borrowing, list_borrowing

        for decision, value in list_borrowing(paper.id, templates):
            if paper.conclusions.decisions.get(decision) == value:
                fault, remedy = describe_borrowing(paper.id, (decision, value))
                message = f"Periksa isi dan penanda tangan {paper.title}: {fault}. Administrator: {remedy}."
                place = graph.typed.locate(paper.id, paper.number)
                yield Pemeriksaan(UNCERTAIN_TEMPLATE, "periksa", message, (place,), (), None)
        if shipped is not None and (message := _describe_borrowed_letterhead(paper, declared, shipped)):
            place = graph.typed.locate(paper.id, paper.number)
            yield Pemeriksaan(UNCERTAIN_TEMPLATE, "periksa", message, (place,), (), None)


def _describe_borrowed_letterhead(paper: Production, declared: PaperFields, shipped: PaperFields) -> str:
    """Return a doubt if a paper's letterhead depends on its trigger, and an added trigger names none."""
    usual = shipped.extra.triggers if shipped.extra is not None else {}
    for decision in sorted(paper.causes) if declared.letterhead_by else ():
        value = paper.conclusions.decisions.get(decision)
        if value not in usual.get(decision, ()) and value not in declared.letterhead_by.get(decision, ()):
            return (
                f"Periksa kop dan nomor {paper.title}: kopnya berbeda menurut pemicunya, dan belum ditentukan untuk "
                f"`{value}`. Administrator: dalam isian/{paper.id}.yaml, tulis `kop_menurut: {{{decision}: {{{value}: "
                "kantor}}`, atau `perangkat-daerah`."
            )
    return ""


def _list_ignored_entries(graph: ValueGraph, paper: Production) -> Iterator[str]:
    """Yield a sentence where a template prints the package's value although its paper has another."""
    node = graph.get_paper(paper.id, paper.number)
    for entry, usual in graph.profile.templates.definitions.papers.overrides.items():
        value = node.read(entry) if entry in node.entries else None
        if not is_known(value) or is_same(value, graph.case.paket.get(usual)):
            continue
        reads = _match_template(graph.profile, paper)
        if reads and reads(f"paket.{usual}") and not reads(f"isian.{paper.id}.{entry}"):
            yield (
                f"Templat kantor untuk {paper.title} mencetak data paket, padahal {node.entries[entry].title} "
                f"“{value}”. Dalam templat itu, ganti `{usual}` dengan `{entry} or {usual}`."
            )


def _list_unprinted_entries(graph: ValueGraph, paper: Production) -> Iterator[str]:
    """Yield a sentence where a template lacks a value without which this paper would mislead."""
    node = graph.get_paper(paper.id, paper.number)
    for name, condition in graph.profile.templates.definitions.papers.must_print.get(paper.id, {}).items():
        if condition not in node.names or not node.read(condition):
            continue
        reads = _match_template(graph.profile, paper)
        if reads is None:
            continue
        if name in node.entries:
            is_used = reads(f"isian.{paper.id}.{name}")
            lack = f"tidak mencetak {node.entries[name].title}"
        else:
            is_used = name in make_loader(graph.profile)(paper).variables
            lack = "tidak menguji sebuah syarat"
        if not is_used:
            yield (
                f"Templat kantor untuk {paper.title} {lack}, sehingga isinya dapat keliru. "
                f"Tambahkan `{name}` dalam templat itu."
            )


def _list_open_negations(templates: TemplateFolder, paper: Production) -> Iterator[str]:
    """Yield a sentence where `!=` holds only because an optional decision was never taken."""
    shipped = SHIPPED.fields.papers[paper.id].possible if paper.id in SHIPPED.files else ()
    for decision in templates.fields.papers[paper.id].possible:
        if decision in shipped or decision in paper.conclusions.decisions:
            continue
        name = f"keputusan.{key_of(decision)}"
        try:
            text = strip_tags(unpack(templates.files[paper.id].read_bytes())[BODY].decode())
        except (OSError, ValueError):  # rendering reports a broken template
            return
        if re.search(rf"{name}\s*(!=|not in)", text):
            yield (
                f"Templat kantor untuk {paper.title} menguji `{name}` dengan “bukan”. Itu juga benar di sini, padahal "
                "keputusan itu tidak diambil; pastikan isinya benar, atau sebut hasilnya dengan `==` atau `in`."
            )


def _describe_gap(templates: TemplateFolder, paper: Production) -> str:
    """Return why no decision of the case speaks for an office's new paper; empty if one does, or none must."""
    declared = templates.fields.papers[paper.id]
    if is_new_extra(templates, paper.id) and not declared.stage:
        return f"tidak menyebut tahapnya; pastikan isinya sudah benar. {_advise(paper.id, 'tahap')}"
    if paper.index is not None or (paper.id in SHIPPED.files and paper.id not in templates.fields.namesakes):
        return ""
    named = [*declared.premises, *declared.serves]
    if has_outcome(paper.conclusions.decisions, templates.definitions.papers.must_serve):
        named += templates.fields.collect_premises(paper.id)  # a registration has no stages
    if named and paper.conclusions.decisions.keys().isdisjoint(named):
        return f"bergantung pada keputusan `{named[0]}`, yang tidak diambil dalam kasus ini; pastikan isinya benar."
    return ""


def _judge(templates: TemplateFolder, paper: Production, decision: str, outcome: str) -> tuple[bool, str]:
    """Return whether an outcome that the template does not name blocks it, and the end of the sentence."""
    if templates.choose_file(paper.id, paper.conclusions.decisions) != templates.files[paper.id]:
        return False, "bukan untuk keadaan ini, jadi yang dipakai templat bawaan."
    if decision in templates.fields.papers[paper.id].serves:
        way_out = " Templat bawaan dapat dipakai bila isiannya tidak dihapus." if paper.id in SHIPPED.files else ""
        return True, f"bukan untuk hasil itu.{way_out}"
    is_blocked = outcome in templates.definitions.papers.must_serve.get(decision, ())
    return is_blocked, f"berbunyi sama untuk semua hasil. {_advise(paper.id, 'melayani')}"


def _advise(paper: str, key: str) -> str:
    return f"Sebut kapan templat itu benar di halaman Templat, atau dengan `{key}` dalam isian/{paper}.yaml."
