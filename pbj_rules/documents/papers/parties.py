"""The people and firms of a case as papers speak of them."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from functools import partial
from itertools import takewhile
from typing import Any, Final

from pbj_rules.documents.fields.blanks import Blank, MissingList, Withheld
from pbj_rules.documents.fields.declared import BIDDERS, MEMBERS, OFFICIALS
from pbj_rules.documents.fields.definitions import Definitions, Prices, Roles
from pbj_rules.documents.fields.filling import Filler
from pbj_rules.documents.papers.contradicting import Signers
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.papers.sources import Assumption, MarkingRecord, find_assumptions
from pbj_rules.engine.case.bids import ORIGIN, PASSED_OVER, choose_price, find_winner, rank_bidders
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.terms import TEAM, Post, has_terms
from pbj_rules.errors import Problem
from pbj_rules.values.formatting import NO_NIP, tanggal_panjang

__all__ = [
    "FIRST_RANK",
    "NO_WINNER",
    "RESTATED",
    "add_appointers_capacity",
    "appointed",
    "bidders",
    "blank_bidder",
    "describe_vacancy",
    "find_signers",
    "head_of",
    "holder_of",
    "narrow_bidders",
    "officials",
]

RESTATED: Final = "Tidak lulus evaluasi {}"  # the reason of a failed bid, while only its stage is known
_PATH: Final = "penyedia"
NO_WINNER: Final = f"{_PATH}.penawaran.peringkat"
FIRST_RANK: Final = f"{_PATH}[1].penawaran.peringkat"


def officials(case: Case, profile: Profile, filler: Filler, day: date | Blank) -> dict[str, Any]:
    """Who holds each role on the date of a paper; the case's officials stand before the office's."""
    roles, defined = profile.templates.fields.roles, profile.templates.definitions.roles
    given = {role: profile.defaults.resolve_official(case, role) for role in roles}
    found: dict[str, Any] = {}
    for role, title in roles.items():
        source = role if role == TEAM else _source(case, given, role, defined)
        if has_terms(source, given[source]):
            found[role] = _fill_post(Post.parse(source, given[source]), day, case.tanggal, filler, title)
        elif role == TEAM:
            found[role] = _team(given[role], filler, title)
        else:
            found[role] = filler.record(OFFICIALS, given[source], f"pejabat.{source}", of=title)
            if remembered := profile.defaults.find_remembered(case, source):
                marks = {name: [Assumption(f"pejabat.{source}.{name}", None, one)] for name, one in remembered.items()}
                found[role] = MarkingRecord(found[role], marks)
        capacities = defined.list_capacity_names(source, roles.get(source, title))
        if role != TEAM and capacities and _lacks_capacity(found[role].get("jabatan"), capacities):
            found[role]["selaku"] = capacities[0]
    found["ketua_pokja"] = _chair(found[TEAM], defined.chair)
    return found


def add_appointers_capacity(signer: dict[str, Any], people: Mapping[str, Any], defined: Roles) -> None:
    """Let a signer who is the PA or KPA sign as such, unless the post's title says so."""
    own_number = signer.get("nip")
    if not signer.get("selaku") or not isinstance(own_number, str):
        return
    for role, capacity in defined.appointers.items():
        number = people[role].get("nip")
        is_same_person = isinstance(number, str) and number == own_number
        if own_number.strip() == NO_NIP:
            is_same_person = is_same_person and people[role].get("nama") == signer.get("nama")
        if is_same_person:
            if _lacks_capacity(signer.get("jabatan"), defined.list_capacity_names(role, capacity)):
                signer["selaku"] = capacity
            return


def _fill_post(post: Post, written: date | Blank, start: date, filler: Filler, title: str) -> Any:
    """Return the holder or team on a paper's date, else blanks that say why there is none."""
    day, entries = post.choose_day(written, start), MEMBERS if post.role == TEAM else OFFICIALS
    if rows := [filler.record(entries, one.person, one.place, of=title) for one in post.find_holders(day)]:
        return rows if post.role == TEAM else rows[0]
    if day is None:
        assert isinstance(written, Blank)
        blank = written.named(f"tanggal naskah, untuk menentukan {title}")
    else:
        path = f"pejabat.{post.role}"
        blank = filler.blanks.blank(path, title, reason=filler.printable(describe_vacancy(post, day, title), path))
    row = {entry.name: blank for entry in entries}
    return MissingList(blank, row) if post.role == TEAM else row


def describe_vacancy(post: Post, day: date, title: str) -> str:
    """Say why a post has no certain holder on a date."""
    if overlapping := post.list_overlapping(day):
        names = " dan ".join(one.person.get("nama") or one.place for one in overlapping)
        return f"masa jabatan {title} tumpang tindih pada {tanggal_panjang(day)}: {names}"
    return f"tidak ada {title} yang menjabat pada {tanggal_panjang(day)}"


def find_signers(case: Case, profile: Profile, paper: Production, day: object) -> Signers:
    """Return whom a paper of this date names, for matching it with failed checks."""
    terms = (one for post in profile.defaults.find_dated_posts(case).values() for one in post.terms)
    defined = profile.templates.definitions.roles
    decided = profile.templates.fields.papers[paper.id].stated(paper.conclusions.decisions)
    roles = {role: role for role in (*defined.stand_ins, "penetap")}
    roles["pengesah"] = profile.pengesah.get(paper.id) or defined.head
    return Signers(
        tuple(one.place for one in terms if isinstance(day, date) and not one.first <= day <= one.last),
        tuple((name, holder_of(case, profile, role, decided)) for name, role in roles.items()),
    )


def head_of(profile: Profile) -> str:
    """The role of whoever answers for an office: its head, else the first official whom its profile names."""
    named = [role for role, person in profile.pejabat.items() if person and role != TEAM]
    defined = profile.templates.definitions.roles
    candidates = (defined.head, defined.stand_ins.get(defined.head, defined.head), *named)
    return next((role for role in candidates if role in named), defined.head)


def appointed(case: Case, profile: Profile, people: Mapping[str, Any], decided: Collection[str]) -> dict[str, Any]:
    """Who appoints the winner, of all officials; ``decided``: the values of the decisions that the paper states."""
    appointer = holder_of(case, profile, "penetap", decided)
    return {**people[appointer], "sebutan": profile.templates.definitions.roles.appointers[appointer]}


def holder_of(case: Case, profile: Profile, role: str, decided: Collection[str]) -> str:
    """The role under which case or office name the person that papers know as ``role``; ``decided`` as above."""
    defined = profile.templates.definitions.roles
    if role == "penetap":
        return defined.choose_appointer(case.pejabat, partial(profile.defaults.resolve_official, case), decided)
    if role not in defined.stand_ins:
        return role
    given = {each: profile.defaults.resolve_official(case, each) for each in (role, defined.stand_ins[role])}
    return _source(case, given, role, defined)


def _lacks_capacity(post: Any, capacities: Sequence[str]) -> bool:
    """Return whether a post uses none of a capacity's names."""
    names = "|".join(map(re.escape, capacities))
    return isinstance(post, str) and not re.search(rf"\b({names})\b", post, re.IGNORECASE)


def _source(case: Case, given: Mapping[str, Any], role: str, defined: Roles) -> str:
    """The role itself, or its stand-in where only that one is named, or only that one by the case."""
    other = defined.stand_ins.get(role)
    if other is None or given.get(other) is None or role in case.pejabat:
        return role
    return other if given[role] is None or other in case.pejabat else role


def _team(given: Any, filler: Filler, title: str) -> Any:
    path = f"pejabat.{TEAM}"
    if not given:
        return filler.missing_rows(MEMBERS, path, title, of=title)
    return filler.rows(MEMBERS, given, path, of=title)


def _chair(team: Sequence[dict[str, Any]], positions: Sequence[str]) -> dict[str, Any]:
    """The member whose position is chair, else the first."""
    if isinstance(team, MissingList):
        return team.row
    for member in team:
        position = member["jabatan"]
        if isinstance(position, str) and position.lower().startswith(tuple(map(str.lower, positions))):
            return member
    return team[0]


def bidders(case: Case, filler: Filler, usual: Mapping[str, Any], definitions: Definitions) -> dict[str, Any]:
    """The bidders, those at the proof of qualification, those with a bid, winner and reserves.

    ``usual``: what is usually written of one.
    """
    if not case.penyedia:
        missing = filler.missing_rows(BIDDERS, _PATH, "peserta")
        applicant = _conclude(definitions.prices, missing.row)
        winner = blank_bidder(filler, definitions.prices, 1)
        every = dict.fromkeys(("peserta", "peserta_pembuktian", "penawar"), missing)
        return {**every, "pemenang": winner, "pemohon": applicant, "cadangan": []}
    rows = [
        _conclude(definitions.prices, filler.completed(BIDDERS, row, one, usual, f"{_PATH}[{number}]"))
        for number, (row, one) in enumerate(
            zip(filler.rows(BIDDERS, case.penyedia, _PATH), case.penyedia, strict=True), 1
        )
    ]
    for number, (one, row) in enumerate(zip(case.penyedia, rows, strict=True), 1):
        bid = one.get("penawaran", {})
        if bid.get("harga_negosiasi") is None:  # optional in a tender, so only papers that need it show a blank
            path = f"{_PATH}[{number}].penawaran.harga_negosiasi"
            row["harga_disepakati"] = filler.blanks.blank(path, "harga negosiasi")
        row["tahap_tercatat"] = _has_recorded_stages(bid)
        if bid.get("harga_tertutup") and "peringkat" not in bid:
            _withhold_price(row)
        if one.get("pembuktian", {}).get("wakil") is None and (agent := one.get("wakil", {}).get("nama")):
            present = Assumption(f"{_PATH}[{number}].pembuktian.wakil", None, agent)
            row["pembuktian"] = MarkingRecord(row["pembuktian"], {"wakil": [present]})
        rows[number - 1] = _mark_assumed(row, bid, f"{_PATH}[{number}].penawaran", definitions.prices)
    # The applicant of a registration is the first of the bidders.
    return {"peserta": rows, "pemohon": rows[0], **_sorted(case, filler, rows, definitions)}


def _has_recorded_stages(bid: Mapping[str, Any]) -> bool:
    """Return whether a stated result implies that a bid passed the stages before it.

    The blacklist and the qualification can fail a firm before anybody has read its bid.
    """
    if any(bid.get(name) is not None for name in ("memenuhi", "nilai_teknis", "harga_negosiasi")):
        return True
    if ORIGIN in bid:
        return ".pembuktian." in bid[ORIGIN]
    return bid.get("gugur") is not None


def narrow_bidders(invited: dict[str, Any]) -> dict[str, Any]:
    """Return the variables of `bidders` for a paper about one invited firm, whatever is typed of those before it."""
    return {"peserta_pembuktian": [invited], "penawar": [invited], "pemenang": invited, "cadangan": []}


def blank_bidder(filler: Filler, prices: Prices, number: int) -> dict[str, Any]:
    """Return the blanks of a firm that the case does not list yet."""
    row = _conclude(prices, filler.record(BIDDERS, None, f"{_PATH}[{number}]"))
    row["harga_disepakati"] = filler.blanks.blank(f"{_PATH}[{number}].penawaran.harga_negosiasi", "harga negosiasi")
    return row


def _sorted(case: Case, filler: Filler, rows: list[dict[str, Any]], definitions: Definitions) -> dict[str, Any]:
    """The bidders by what papers ask of them."""
    given = list(zip(case.penyedia, rows, strict=True))
    proven = [row for one, row in given if one.get("kualifikasi", {}).get("lulus") is not False]
    offering = [row for one, row in given if one.get("penawaran")]
    filler.problems += _contradictions(case)
    if (index := find_winner(case.penyedia, sole_bidder=definitions.winner.sole_bidder)) is not None:
        winner = rows[index]
    else:
        # Not from the rows: reading a failure there would make every paper rest on its assumed stage.
        bids = [bidder["penawaran"] for bidder in case.penyedia if bidder.get("penawaran")]
        have_all_failed = bool(bids) and all(bid.get("gugur") is not None for bid in bids)
        reason = "semua penawaran gugur, sehingga pemilihan ini gagal" if have_all_failed else ""
        winner = blank_winner(filler, definitions.prices, reason)
    reserves = [rows[number] for rank, number in rank_bidders(case.penyedia) if rank > 1]
    return {"peserta_pembuktian": proven, "penawar": offering or rows, "pemenang": winner, "cadangan": reserves}


def blank_winner(filler: Filler, prices: Prices, reason: str) -> dict[str, Any]:
    """Return the blanks that stand for a winner. ``reason``: why there is none, if more is lacking than a rank."""
    winner = _conclude(prices, filler.missing_rows(BIDDERS, NO_WINNER, "peringkat").row)
    if reason:
        _explain_blanks(winner, reason)
    return winner


def _explain_blanks(record: Mapping[str, Any], reason: str) -> None:
    for value in record.values():
        if isinstance(value, Blank):
            value.reason = reason
        elif isinstance(value, Mapping):
            _explain_blanks(value, reason)


def _contradictions(case: Case) -> Iterator[Problem]:
    """Bidders that share a rank, or have one although their bid failed, or failed without a reason."""
    bids = enumerate(one.get("penawaran", {}) for one in case.penyedia)
    ranked = sorted((bid["peringkat"], number) for number, bid in bids if bid.get("peringkat") is not None)
    for (rank, number), (before, _) in zip(ranked[1:], ranked, strict=False):
        if rank == before:
            yield Problem(
                f"peringkat {rank} dipakai lebih dari satu penyedia",
                path=f"{_PATH}[{number + 1}].penawaran.peringkat",
                expected="peringkat yang berbeda-beda",
                kode="peringkat-ganda",
            )
    for rank, number in ranked:
        bid = case.penyedia[number]["penawaran"]
        if bid.get("gugur") is not None and ORIGIN not in bid:  # a check names the other record, and drafts still open
            yield Problem(
                f"penawaran yang gugur tidak berperingkat, di sini {rank}",
                path=f"{_PATH}[{number + 1}].penawaran",
                expected="`peringkat` atau `gugur`, tidak keduanya",
                remedy="hapus salah satunya",
                kode="peringkat-ganda",
            )
    for number, one in enumerate(case.penyedia, 1):
        bid = one.get("penawaran", {})
        if bid.get("tahap_gugur") is not None and bid.get("gugur") is None:
            yield Problem(
                "tahap gugur disebut tanpa alasannya",
                path=f"{_PATH}[{number}].penawaran",
                expected="`gugur` di samping `tahap_gugur`",
                remedy="tulis alasannya di `gugur`, atau hapus `tahap_gugur`",
                kode="kunci-wajib-tidak-ada",
            )


def _mark_assumed(row: dict[str, Any], bid: Mapping[str, Any], place: str, prices: Prices) -> dict[str, Any]:
    """Make whoever reads a value that the bid lacks, or the price that stands in for it, rest on an assumption."""
    marks = {one.place.rpartition(".")[2]: [one] for one in find_assumptions(place, bid)}
    if (stage := bid.get("tahap_gugur")) and bid.get("gugur") == RESTATED.format(stage):
        marks["gugur"] = [Assumption(f"{place}.gugur", None, bid["gugur"])]
    if row["harga_tertutup"]:
        marks = {name: one for name, one in marks.items() if name not in prices.final}
    unstated = marks.pop("memenuhi", [])
    if bid.get("gugur") is not None or bid.get("dievaluasi") is False:
        unstated = []
    if PASSED_OVER in bid:
        unstated = [Assumption(f"{place}.dievaluasi", None, "tidak dievaluasi")]
    if ORIGIN in bid and bid.get("memenuhi") is not False:  # nobody named its stage
        unstated = [Assumption(f"{place}.tahap_gugur", None, bid["tahap_gugur"])]
        marks["gugur"] = unstated
    passed_over = [one for name in takewhile(marks.__contains__, prices.final) for one in marks[name]]
    marked = {**row, "penawaran": MarkingRecord(row["penawaran"], marks)}
    return MarkingRecord(marked, {"harga": passed_over, "hasil": unstated})


def _withhold_price(row: dict[str, Any]) -> None:
    """Who failed before prices were opened has none on any paper, whatever the case knows."""
    row["harga_tertutup"] = True
    row["harga"] = row["penawaran"]["harga"] = Withheld("tidak dibuka")
    row["penawaran"] |= {"harga_terkoreksi": None, "harga_negosiasi": None}


def _conclude(prices: Prices, row: dict[str, Any]) -> dict[str, Any]:
    """Adds what follows: who proved its qualification, the valid price of its bid, and whether that passed."""
    if isinstance(row["pembuktian"]["wakil"], Blank):
        row["pembuktian"]["wakil"] = row["wakil"]["nama"]
    bid, row["harga_tertutup"] = row["penawaran"], False
    row["tahap_tercatat"] = True
    row["diubah"] = False
    row["harga"] = row["harga_disepakati"] = bid[choose_price(bid, prices.final)]
    if bid["gugur"] is None:
        bid["tahap_gugur"] = None  # only a failed bid can lack its stage
    if bid["gugur"] is not None:
        row["hasil"] = "Gugur"
    elif bid["dievaluasi"] is False:
        row["hasil"] = "Tidak dievaluasi"
    elif isinstance(bid["peringkat"], Blank):
        row["hasil"] = bid["peringkat"]
    else:
        row["hasil"] = "Lulus"
    return row
