"""The fields that a mark can stand for, ranked by their words. Only a certain match is chosen for the user."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final

from attrs import evolve, frozen

from pbj_rules.documents.conversion.formats import FORMATS, NEW_KINDS
from pbj_rules.documents.conversion.marks import Occurrence
from pbj_rules.documents.conversion.proposals import DATE_OF, NUMERIC, WORDS_OF, Proposer, doubt_free_amounts
from pbj_rules.documents.conversion.vocabulary import fold, is_generic, load_vocabulary
from pbj_rules.documents.fields.declared import Fields, PaperFields
from pbj_rules.documents.fields.embedding import name_variables
from pbj_rules.documents.fields.meanings import Meaning, Parts, Value
from pbj_rules.documents.fields.names import given_to, package_name
from pbj_rules.errors import InputError
from pbj_rules.inputs.declarations import key
from pbj_rules.inputs.shapes import Choice, Flag, Text

__all__ = [
    "FOLLOW", "KEEP", "LINE", "NEW", "REMOVE", "Candidate", "Mark", "Match", "complete_matches", "list_candidates",
    "list_cautions", "list_intermediates", "list_names", "suggest", "validate_followers",
]  # fmt: skip

NEW, KEEP, REMOVE, FOLLOW = ":baru", ":teks", ":hapus", ":ikut"
LINE: Final = Text(longest=200, pattern=r"[^\x00-\x1f\x7f-\x9f]+", meaning="teks satu baris")
_LOOP: Final = re.compile(r"[#/%]|Table(Start|End):", re.IGNORECASE)


@frozen(kw_only=True)
class Match:
    """What becomes of a mark. ``isian``: a field's name, NEW (with ``judul`` and ``tipe``), KEEP, REMOVE or FOLLOW.

    ``boleh_kosong``: without a value it prints nothing, instead of a blank that stops issuing.
    """

    isian: str = key(LINE)
    bentuk: str = key(Choice(tuple(name for group in FORMATS.values() for name in group)), default="")
    judul: str = key(LINE, default="")
    tipe: str = key(Choice(tuple(NEW_KINDS)), default="")
    boleh_kosong: bool = key(Flag(), default=False)


@frozen
class Candidate:
    """A value that a template can print."""

    nama: str
    judul: str
    kelompok: str
    tipe: str
    wajib: bool


@frozen
class Mark:
    """A mark, the words around its first use, the likeliest fields (``saran``) and the proposed match.

    ``ragu``: why the user has to choose. ``ikut``: the mark whose match decides this one's, and ``hubungan`` how.
    """

    tanda: str
    tempat: str
    sebelum: str
    sesudah: str
    saran: tuple[str, ...]
    usul: Match
    ragu: str = ""
    ikut: str = ""
    hubungan: str = ""


def list_names(fields: Fields, paper: str) -> dict[str, Meaning]:
    """Return the variables of a paper, which need not exist yet."""
    if paper in fields.papers:
        return name_variables(fields, paper)
    return given_to(fields, PaperFields(id=paper, file=""))


def list_candidates(fields: Fields, paper: str, titles: Mapping[str, str]) -> dict[str, Candidate]:
    """Return a paper's single values by name, the commonest first. ``titles``: of the papers that it may cite."""
    names, vocabulary = list_names(fields, paper), load_vocabulary()
    values = dict(_flatten(names))
    derived = fields.papers[paper].derived if paper in fields.papers else ()
    amounts = [one.name for one in derived if one.name in values and values[one.name].kind == "rupiah"]
    cited = {
        f"{name}.{part}": f"{part} {titles.get(other) or other.replace('-', ' ')}"
        for name, other in fields.citable.items()
        for part in ("nomor", "tanggal")
        if other != paper and name not in fields.shared
    }
    groups: dict[str, Iterable[str]] = {
        "Surat ini": [*(one.name for one in fields.entries_of(paper)), *amounts],
        "Paket": [package_name(one.name) for one in fields.package],
        **{of.title: [f"{name}.{one.name}" for one in of.entries] for name, of in fields.shared.items()},
        "Pejabat": fields.roles,
        "Naskah lain": cited,
    }
    hidden = tuple(vocabulary["abaikan"]["isian"])
    found: dict[str, Candidate] = {}
    for group in dict.fromkeys([*vocabulary["kelompok"], *groups]):
        roots = tuple(f"{root}." for root in (*groups.get(group, ()), *vocabulary["kelompok"].get(group, ())))
        for name, value in values.items():
            if f"{name}.".startswith(roots) and not name.startswith(hidden) and value.kind:
                title = vocabulary["isian"].get(name, [cited.get(name, value.title)])[0]
                title = re.sub(r"^(nip|sk)\b", lambda word: word[0].upper(), title)
                found.setdefault(name, Candidate(name, title, group, value.kind, value.required))
    return found


def list_intermediates(fields: Fields, paper: str) -> set[str]:
    """Return a paper's derived amounts that have no title. They are steps of a calculation, and are not offered."""
    if paper not in fields.papers:
        return set()
    names, typed = list_names(fields, paper), {entry.name for entry in fields.entries_of(paper)}
    untitled = {derived.name for derived in fields.papers[paper].derived if not derived.has_title} - typed
    return {name for name in untitled if isinstance(value := names.get(name), Value) and value.kind == "rupiah"}


def list_cautions(fields: Fields) -> dict[str, str]:
    """Return, by a paper's variable, why a citation of it is never chosen for the user."""
    lists, found = load_vocabulary()["naskah"], {}
    for name, paper in fields.citable.items():
        extra = fields.papers[paper].extra if paper in fields.papers else None
        if paper in lists["mengubah_kontrak"]:
            found[name] = (
                "naskah ini tidak selalu ada, dan dapat mengubah kontrak. Bila dipilih, mengisi nomor atau tanggalnya "
                "membuat draf naskah itu pada paket yang belum mempunyainya, dan naskah lain dapat ikut menunggunya. "
                "Untuk sekadar menyebutnya, pilih isian baru"
            )
        elif paper in lists["berulang"] or (extra and not extra.once and paper not in lists["tunggal"]):
            found[name] = (
                "satu paket dapat mempunyai beberapa naskah ini, sedangkan isiannya hanya mencetak yang terakhir. "
                "Untuk menyebut salah satunya, pilih isian baru"
            )
    return found


def _flatten(names: Mapping[str, Meaning], prefix: str = "") -> Iterator[tuple[str, Value]]:
    for name, meaning in names.items():
        if isinstance(meaning, Value):
            yield prefix + name, meaning
        elif isinstance(meaning, Parts):
            yield from _flatten(meaning.names, f"{prefix}{name}.")


def suggest(
    places: Iterable[Occurrence],
    candidates: Mapping[str, Candidate],
    title: str,
    cautions: Mapping[str, str] | None = None,
    *,
    replaces: bool = False,
) -> tuple[Mark, ...]:
    """Return each mark once, in reading order. ``title``: what the letter itself is called.

    ``replaces``: it takes the place of a paper whose amounts the program computes and checks.

    A doubtful mark is proposed as a new field, so that no paper is issued until someone has stated its value.
    """
    aliases = load_vocabulary()["isian"]
    phrases = {
        name: [*map(fold, (name, one.judul, one.judul.partition("(")[0], *aliases.get(name, ())))]
        for name, one in candidates.items()
    }
    proposer = Proposer(phrases, {name: one.tipe for name, one in candidates.items()}, title, cautions)
    marks: list[Mark] = []
    kinds: dict[str, str] = {}  # of new fields, by title
    proposals = proposer.propose([*places])
    if replaces:
        doubt_free_amounts(proposals.values())
    for mark, one in proposals.items():
        place, leader = one.place, one.leader.place.mark if one.leader else ""
        match = Match(isian=one.chosen or NEW, judul=one.title, tipe=kinds.setdefault(one.title, one.kind))
        if place.is_fixed or _LOOP.match(place.name):
            match = evolve(match, isian=REMOVE)
        context = (place.place, place.before, place.after)
        marks.append(Mark(mark, *context, tuple(one.ranked), match, one.doubt, leader, one.relation))
    matches = complete_matches(marks, {}, candidates)
    return tuple(evolve(one, usul=matches[one.tanda]) for one in marks)


def complete_matches(
    marks: Sequence[Mark], given: Mapping[str, Match], candidates: Mapping[str, Candidate]
) -> dict[str, Match]:
    """Return every mark's match: the given one, else what its leader's implies, else the proposal."""
    by_name = {one.tanda: one for one in marks}

    def complete(mark: Mark) -> Match:
        # A plan that names only "[tanggal mulai]" means all its places; "[tanggal]" means just the first.
        first = re.sub(r" ke-\d+$", "", mark.tanda)
        shared = None if is_generic(first) else given.get(first)
        own, proposed = given.get(mark.tanda, shared or Match(isian=FOLLOW)), mark.usul
        if own.isian != FOLLOW:
            return evolve(own, judul=own.judul or proposed.judul, tipe=own.tipe or proposed.tipe)
        if not mark.ikut:
            return evolve(proposed, bentuk=own.bentuk, boleh_kosong=own.boleh_kosong)
        leader = complete(by_name[mark.ikut])
        if mark.hubungan != DATE_OF:
            return evolve(leader, bentuk=own.bentuk)
        dated = re.sub(r"\bnomor$", "tanggal", leader.isian)
        is_known = dated != leader.isian and dated in candidates
        return Match(isian=dated if is_known else NEW, bentuk=own.bentuk, judul=proposed.judul, tipe="tanggal")

    return {one.tanda: complete(one) for one in marks}


def validate_followers(marks: Sequence[Mark], matches: Mapping[str, Match], kinds: Mapping[str, str]) -> None:
    """Raise InputError where a text would be printed in place of its words or its month. ``kinds``: by mark."""
    for mark in marks:
        own, leader = matches[mark.tanda], matches.get(mark.ikut)
        if leader is None or mark.tanda not in kinds or evolve(own, bentuk="") != evolve(leader, bentuk=""):
            continue
        if kinds[mark.tanda] not in ("tanggal", *(NUMERIC if mark.hubungan == WORDS_OF else ())):
            needed = "angka" if mark.hubungan == WORDS_OF else "tanggal"
            message = f"tanda ini mengikuti {mark.ikut}, yang isiannya bukan {needed}"
            remedy = f"pilih isian berjenis {needed} di sana, atau isian tersendiri di sini"
            raise InputError.of(message, path=mark.tanda, remedy=remedy)
