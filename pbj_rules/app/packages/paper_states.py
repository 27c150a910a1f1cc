"""How far each paper of a package is, for its pages and for the HTTP API."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from attrs import asdict, frozen

from pbj_rules.app.packages.issued import IssuedCopy
from pbj_rules.app.packages.package_drafts import PackageDrafts
from pbj_rules.app.packages.repeats import Repeat
from pbj_rules.documents.papers.draft_states import DraftState
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.inputs.paper_keys import parse_place


@frozen
class PaperState:
    """How far a paper is. ``id``: as `--only` names it; ``keadaan``: konsep, siap or terbit; ``kosong``: its blanks.

    ``sebutan``: what people call it. ``baris``: the row that makes it, empty for a paper that none does.
    ``menunggu``: those of its blanks that are days and numbers of other papers, and fill themselves with these.
    ``nomor``, ``kode``: the number and verification code of an issued paper.
    ``usulan``: the places of its proposed values; of an issued paper, those that issuing confirmed.
    """

    id: str
    judul: str
    keadaan: str
    kosong: tuple[str, ...]
    sebutan: str
    baris: str
    menunggu: frozenset[str]
    nomor: str = ""
    kode: str = ""
    usulan: tuple[str, ...] = ()

    @property
    def own_blanks(self) -> tuple[str, ...]:
        """What somebody fills in on this very paper."""
        return tuple(place for place in self.kosong if place not in self.menunggu)

    @property
    def is_complete_draft(self) -> bool:
        """Whether it is not issued yet, and nothing is left to fill in on it."""
        return self.keadaan != "terbit" and not self.own_blanks


def build_draft_state(name: str, called: str, row: str, draft: DraftState, kinds: Collection[str]) -> PaperState:
    """Return the state of an unissued paper.

    Args:
        name: Its name as for ``--only``.
        called: What people call it.
        row: The row that makes it.
        draft: What it lacks and proposes.
        kinds: The ids of all papers that its case makes.
    """
    paper = draft.production
    own_number = f"{paper.key.place}.nomor"  # no blank: the register gives it when the paper is issued
    blanks = tuple(place for place in draft.kosong if index_place(place) != own_number)
    awaited = frozenset(place for place in blanks if _cites_other_paper(place, paper.id, kinds))
    state = "konsep" if blanks else "siap"
    return PaperState(name, paper.title, state, blanks, called, row, awaited, usulan=draft.usulan)


def _cites_other_paper(place: str, own_kind: str, kinds: Collection[str]) -> bool:
    """Return whether a place is the number or the date of a paper of one of the ``kinds``, other than ``own_kind``."""
    parsed = parse_place(place)
    if parsed is None or parsed.entry not in ("nomor", "tanggal"):
        return False
    return parsed.key.id != own_kind and parsed.key.id in kinds


def build_issued_state(name: str, called: str, row: str, title: str, issued: IssuedPaper) -> PaperState:
    """Return the state of an issued paper that its case still makes. The arguments are as for `build_draft_state`."""
    return PaperState(name, title, "terbit", (), called, row, frozenset(), issued.number, issued.code, issued.usulan)


def build_dropped_state(copy: IssuedCopy) -> PaperState:
    """Return the state of an issued paper that its case no longer makes."""
    paper = copy.paper
    return PaperState(copy.name, paper.title, "terbit", (), paper.title, "", frozenset(), paper.nomor, paper.kode)


def describe_paper(paper: PaperState, drafts: PackageDrafts, repeat: Repeat | None) -> dict[str, Any]:
    """Return a paper's entry of ``naskah`` in the HTTP API. ``repeat``: the number that it would share with another."""
    described: dict[str, Any] = {
        "id": paper.id,
        "judul": paper.judul,
        "keadaan": paper.keadaan,
        "kosong": list(paper.kosong),
        "usulan": list(paper.usulan),
    }
    if paper.keadaan == "terbit":
        described |= {"nomor": paper.nomor, "kode": paper.kode}
    elif repeat is not None:
        described["nomor_ganda"] = asdict(repeat)
    draft = drafts.states.get(paper.id)
    if draft is None:
        return described
    if paper.is_complete_draft and draft.examples:
        described["nilai_contoh"] = list(draft.examples)
    skipped = () if paper.keadaan == "konsep" else drafts.find_skipped(paper.id)
    if skipped:
        described["tak_terperiksa"] = [check.to_dict() for check in skipped]
    return described
