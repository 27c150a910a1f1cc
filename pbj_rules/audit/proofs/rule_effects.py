"""What an office's rules change in the shipped procedures: papers gained and lost, and the cases of each new row."""

from __future__ import annotations

from collections.abc import Collection, Container, Iterator
from contextlib import suppress
from typing import Final

from attrs import Factory, define

from pbj_rules.audit.proofs.new_rows import NewRow, list_written
from pbj_rules.audit.proofs.signers import list_unreached_papers
from pbj_rules.documents.fields.conclusions import Conclusions
from pbj_rules.documents.fields.declared import key_of
from pbj_rules.documents.papers.contradicting import list_variables
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.papers.rendering import make_loader
from pbj_rules.engine.regulation.differences import GONE
from pbj_rules.engine.regulation.library import Library
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.errors import InputError, Problem

__all__ = ["RuleEffects", "find_rule_effects"]

_MOST_NAMED: Final = 5
_KEEP: Final = (
    "untuk menambah naskah, tulis `tambah_output:` sebagai ganti `output:`; "
    "untuk menghapusnya, tulis `hapus: [output]`, dan yang tersisa dalam `tambah_output`"
)


@define
class RuleEffects:
    """``changes``: a line for each. ``doubts``: those that may not be meant, each with the line that mends it."""

    changes: list[str] = Factory(list)
    doubts: list[Problem] = Factory(list)


def find_rule_effects(library: Library, profile: Profile, among: Container[str] | None = None) -> RuleEffects:
    """Compare an office's rules with the shipped ones. What holds under several laws or periods is told once.

    ``among``: as for `Library.list_versions`.
    """
    changes: dict[tuple[str, str], str] = {}
    doubts: dict[tuple[str, str], Problem] = {}
    for start, name in library.list_versions(among=among) if library.national is not library else ():
        shipped, own = library.national.on(start)[name], library.on(start)[name]
        for subject, change, doubt in _compare(shipped, own, profile):
            changes.setdefault(subject, change)
            if doubt is not None:
                doubts.setdefault(subject, doubt)
        changed = {row.partition("/")[0] for row, _ in changes if "/" in row}
        for sop, line in _list_bypassing(shipped, changed):
            changes[sop, ""] = line  # the newest law knows the most procedures
    return RuleEffects(list(changes.values()), list(doubts.values()))


def _compare(
    shipped: Regulation, own: Regulation, profile: Profile
) -> Iterator[tuple[tuple[str, str], str, Problem | None]]:
    """Yield the row and paper of each change, its line, and the warning about it."""
    known = frozenset(row.id for row in shipped.rows())
    for row in own.rows():
        before = shipped.find_row(row.id)
        if before is None and row.sop in shipped.sop:
            new_row = NewRow(own, row, known)
            yield (row.id, ""), new_row.describe(), new_row.find_doubt()
        if before is not None and row.pelaksana and before.pelaksana and row.pelaksana.peran != before.pelaksana.peran:
            yield (row.id, "pelaksana"), *_describe_actor(row, before.pelaksana.peran, row.pelaksana.peran, profile)
        for paper in _list_papers(row):
            if paper not in _list_papers(before):
                yield (row.id, paper), f"naskah baru pada baris {row.id}: `{paper}`", None
    for before in shipped.rows():
        kept = {paper for row in own.rows() if row.sop == before.sop for paper in _list_papers(row)}
        after = own.find_row(before.id)
        for paper in _list_papers(before):
            is_moved = paper in kept and not any(
                paper in _list_papers(row) for row in shipped.sop[before.sop].baris.values() if row is not before
            )
            if paper not in _list_papers(after) and not is_moved:
                citing = [] if paper in kept else _list_citing(own, paper, profile)
                yield (
                    (before.id, paper),
                    _describe_loss(before, paper, citing),
                    _doubt_loss(before, after, paper, citing),
                )


def _describe_actor(row: Row, earlier_role: str, new_role: str, profile: Profile) -> tuple[str, Problem | None]:
    """Return the line about a row's new actor, and a warning if its papers do not follow."""
    change = f"pelaksana baris {row.id} menjadi `{new_role}`"
    papers = list_unreached_papers(row, earlier_role, new_role, profile)
    if not papers:
        return change, None
    named = ", ".join(f"`{paper}`" for paper in papers)
    message = f"{change}, tetapi penanda tangan naskah {named} tidak ikut berubah: templatnya menyebut `{earlier_role}`"
    remedy = f"salin templat itu ke naskah/, lalu pakai mis. `{{{{p bertanggal({key_of(new_role)}) }}}}`"
    return change, Problem(message, *row.written_at, remedy=remedy)


def _list_papers(row: Row | None) -> list[str]:
    return [paper.id for paper in row.dokumen] if row else []


def _list_citing(regulation: Regulation, lost: str, profile: Profile) -> list[str]:
    """Return the papers that rows still make, and whose templates cite a paper that none makes."""
    made = dict.fromkeys(paper for row in regulation.rows() for paper in _list_papers(row))
    templates, load = profile.templates, make_loader(profile)
    variables = {name for name, paper in templates.fields.citable.items() if paper == lost}
    extras = [name for name, paper in templates.fields.papers.items() if paper.extra is not None]
    citing = []
    for name in dict.fromkeys((*made, *extras)) if variables and lost not in made else ():
        paper = Production(None, name, "", 1, {}, (), (), Conclusions())
        with suppress(InputError, KeyError):  # a paper without a usable template is reported by its own check
            if name != lost and not variables.isdisjoint(list_variables(paper, load(paper), templates)):
                citing.append(name)
    return citing


def _describe_loss(row: Row, paper: str, citing: list[str]) -> str:
    more = f", dan {len(citing) - _MOST_NAMED} naskah lain" if citing[_MOST_NAMED:] else ""
    cited = f"; masih dirujuk oleh {', '.join(citing[:_MOST_NAMED])}{more}" if citing else ""
    return f"naskah `{paper}` tidak lagi dibuat pada baris {row.id}{cited}"


def _doubt_loss(before: Row, after: Row | None, paper: str, citing: list[str]) -> Problem | None:
    """Whoever writes `hapus` means the paper to go, but may not know who cites it."""
    if after is not None and any(item.dokumen == paper for item in after.output):
        return None  # its `dokumen` hides the output, which has a warning of its own
    file, line = after.written_at if after else (None, None)
    written = list_written(file, before.sop) if after else ()
    is_meant = after is None or any(node.line == line and GONE in node.value for node in written)
    if is_meant and not citing:
        return None
    remedies = [] if is_meant else [_KEEP]
    remedies += ["hapus rujukannya dari templat itu, atau buat naskahnya lagi dengan `tambah_output`"] if citing else []
    return Problem(_describe_loss(before, paper, citing), file, line, remedy=". Juga ".join(remedies))


def _list_bypassing(shipped: Regulation, changed: Collection[str]) -> Iterator[tuple[str, str]]:
    """Yield a line for each changed table that packages of some methods never enter."""
    for referral in shipped.rujukan.values():
        for sop in (sop for sop in referral.sop if sop in changed):
            papers = {paper for row in shipped.sop[sop].baris.values() for paper in _list_papers(row)}
            alike = [row.sop for row in shipped.rows() if not papers.isdisjoint(_list_papers(row))]
            others = [name for name in dict.fromkeys(alike) if name not in referral.sop and name not in changed]
            advice = f"; bila perlu, ubah juga {', '.join(others)}" if others else ""
            yield sop, f"{sop} tidak dilalui paket bermetode {', '.join(referral.nilai)}{advice}"
