"""The legal review of a package: what is unusual in it, who signed it, and whether what was signed still holds."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from functools import cached_property
from operator import attrgetter
from typing import Any, Final

from attrs import asdict, astuple, evolve, field, frozen

from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.paper_reviews import PaperReview, list_paper_reviews
from pbj_rules.app.packages.paper_states import PaperState
from pbj_rules.app.packages.places import called
from pbj_rules.app.packages.recovery import MOVED
from pbj_rules.app.packages.refusals import NotAllowedError
from pbj_rules.app.packages.review_queue import ReviewRequest, describe_request, list_requests
from pbj_rules.app.packages.summaries import refresh_summaries
from pbj_rules.app.permissions.access import require_reason
from pbj_rules.app.permissions.loading import StaleError
from pbj_rules.app.permissions.redaction import HIDDEN, PUBLIC_SUMMARY
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.records.edit_previews import EditPreview, preview_edits
from pbj_rules.app.records.points import Point, read_points
from pbj_rules.app.records.wording_changes import check_arrivals, describe_unapplied, list_superseded
from pbj_rules.app.workflow.decided import Decided, decisions
from pbj_rules.documents.papers.production import chosen
from pbj_rules.engine.explanation.cases import CaseTeller
from pbj_rules.engine.explanation.national import by_visit
from pbj_rules.engine.language.saying import say_value
from pbj_rules.engine.regulation.vocabulary import Anomaly
from pbj_rules.engine.result import Pemeriksaan, Perbedaan
from pbj_rules.errors import InputError
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.inputs.places import strip_indexes
from pbj_rules.office.issuing.review_points import REQUESTED
from pbj_rules.office.issuing.signed_package import SignedPackage, list_entered, list_form_days
from pbj_rules.review.approval.basis import Basis, Change, digest_of_data
from pbj_rules.review.approval.cover_sheet import ReviewSheet
from pbj_rules.review.approval.current_text import CurrentText
from pbj_rules.review.approval.lapses import Comparison, key_papers, quote_change
from pbj_rules.store import Change as Revision
from pbj_rules.store import Kept, SignOff

__all__ = [
    "Difference",
    "LegalReview",
    "MarginNote",
    "dump_verdict",
    "margin_notes",
    "request_review",
    "require_whole",
    "review_of",
    "sign",
    "signatures",
]

_VERDICT: Final = "tinjauan"  # its key among the findings of a closed package
_LONGEST: Final = 80  # of a value that is told in words


@frozen
class Difference:
    """Something beneath a signature that is no longer as it was, in words; empty where nothing stood or stands."""

    title: str
    then: str
    now: str


@frozen
class Verdict:
    """What has changed since the latest signature, in words; see `LegalReview` for the parts."""

    differences: Sequence[Difference] = ()
    reworded: Sequence[Difference] = ()
    unchecked: Sequence[str] = ()


@frozen
class MarginNote:
    """Why words of a paper stand there. ``numbers``: theirs on the page; ``words``: what is said without a decision."""

    numbers: tuple[int, ...]
    decided: Decided | None
    words: str


@frozen
class LegalReview:
    """A package as the legal team sees it. ``signed``: its reviews, the latest first.

    ``entered``: every place that its file ever held; ``confirmed``: those last written by issuing a paper.
    ``is_edited``: whether somebody changed the package since the latest signature.
    ``only``: the papers that it is limited to, if any. Its seal, points, state and sheet are then theirs.
    """

    package: Package
    signed: tuple[SignOff, ...]
    points: tuple[Point, ...] = ()
    entered: frozenset[str] = frozenset()
    confirmed: frozenset[str] = frozenset()
    is_edited: bool = True
    only: tuple[str, ...] = ()
    form_days: frozenset[str] = field(default=frozenset(), kw_only=True)

    @cached_property
    def by_paper(self) -> dict[str, PaperReview]:
        """The review of each of its papers, by name."""
        reviews = list_paper_reviews(self.package)
        return {name: reviews[name] for name in self.only or reviews}

    @cached_property
    def asked(self) -> list[ReviewRequest]:
        """The requests for a review of its papers that still wait for a verdict."""
        return [
            request for request in list_requests(self.package) if not self.by_paper.keys().isdisjoint(request.naskah)
        ]

    @property
    def state(self) -> str:
        """``belum-ditinjau``, ``disetujui`` or ``dikembalikan``. Chosen papers are approved only if each of them is."""
        if self.only:
            states = {paper.state for paper in self.by_paper.values()}
            return next(state for state in ("dikembalikan", "belum-ditinjau", "disetujui") if state in states)
        return "belum-ditinjau" if not self.signed else "disetujui" if self.signed[0].agreed else "dikembalikan"

    @cached_property
    def arrivals(self) -> dict[int, bool]:
        """By the id of each edit, whether its paper now reads so."""
        return check_arrivals(self.package, self.points)

    @cached_property
    def previews(self) -> dict[int, EditPreview]:
        """By the id of each open edit, what its paper would print if it were accepted in its place."""
        return preview_edits(self.package, self.points)

    @property
    def findings(self) -> list[Pemeriksaan]:
        """The failed checks that concern its papers."""
        found = (finding for name in self.by_paper for finding in Sheet(self.package, name).form.findings)
        return list({finding.pesan: finding for finding in found}.values())

    def select(self, only: Iterable[str]) -> LegalReview:
        """Return the review of some papers, named as for ``--only``. Raises InputError."""
        package = self.package
        names = _name_chosen(package, only)
        keys = set(map(PaperKey.from_name, names))
        others = set(map(PaperKey.from_name, package.produced)) - keys
        points = tuple(point for point in self.points if PaperKey.from_name(point.paper) not in others)
        signed = {id(signature): signature for name in names for signature in self.by_paper[name].signed}
        latest_first = sorted(signed.values(), key=lambda signature: signature.when, reverse=True)
        return evolve(self, signed=tuple(latest_first), points=points, only=names)

    @property
    def open_count(self) -> int:
        """How many points must be closed before it can be approved."""
        return sum(one.is_open for one in self.points)

    @cached_property
    def unapplied(self) -> list[Point]:
        """The changes of wording that were closed as done, and do not stand in their papers."""
        unprinted = [point for point in self.points if point.is_granted and self.arrivals.get(point.id) is False]
        return [point for point in unprinted if point not in self.superseded]

    @cached_property
    def superseded(self) -> list[Point]:
        """The accepted changes of wording whose words a later one has changed again."""
        return list_superseded(self.package, (point for point in self.points if self.arrivals.get(point.id) is False))

    @cached_property
    def national(self) -> tuple[Perbedaan, ...]:
        """Where national law says otherwise, each point once; what it adds is told at the row before it."""
        found = by_visit(self.package.result).items()
        return tuple(dict.fromkeys(evolve(one, baris=row, kunjungan=1) for (row, _), all_ in found for one in all_))

    @cached_property
    def readings(self) -> tuple[tuple[Anomaly, list[Decided]], ...]:
        """What the text leaves open, with the decisions that rest on how it was read."""
        found: dict[str, tuple[Anomaly, list[Decided]]] = {}
        for decided in reversed(decisions(self.package)):
            for anomaly in decided.readings:
                found.setdefault(anomaly.id, (anomaly, []))[1].append(decided)
        return tuple(found.values())

    @cached_property
    def papers(self) -> dict[bool, list[PaperState]]:
        """Its papers, by whether rules choose words of them."""
        found: dict[bool, list[PaperState]] = {True: [], False: []}
        declared = self.package.office.templates.fields.papers
        for paper in (one for one in self.package.papers if one.id in self.package.produced):
            of = declared[paper.id.partition(".")[0]]
            found[bool(of.decisions or of.possible or of.facts or of.parameters or of.outcomes)].append(paper)
        return found

    @cached_property
    def _now(self) -> SignedPackage:
        return SignedPackage(self.package.binding, self.entered, self.confirmed, self._read_current, self.form_days)

    def _read_current(self, key: PaperKey) -> CurrentText | None:
        return next((paper.current for paper in self.by_paper.values() if paper.key == key.name), None)

    @cached_property
    def _since(self) -> Comparison:
        return self._now.compare(self.signed[0]) if self.signed else Comparison(())

    @cached_property
    def _verdict(self) -> Verdict:
        """Of a closed package as it was at closing, because profile, templates and calendar go on changing."""
        if self.only:
            return self._judge_papers()
        if stored := (self.package.stored.findings or {}).get(_VERDICT):
            differences, reworded = ([Difference(*one) for one in part] for part in stored[:2])
            return Verdict(differences, reworded, stored[2])
        unchecked = [self._call_paper(one.paper.name) for one in self._since.unchecked]
        if self.package.stored.closed and not self.is_edited:  # by an earlier release: what changed before is unknown
            return Verdict(unchecked=[*unchecked, *(one.title for one in self._list_reworded())])
        found = [change for change in self._since.changes if change.jenis != "naskah"]
        causes = [one for one in found if "dipakai" not in (one.dahulu, one.kini)] or found
        return Verdict([self._describe(one) for one in causes], self._list_reworded(), unchecked)

    def _judge_papers(self) -> Verdict:
        overturned, reworded = [], []
        for name, paper in self.by_paper.items():
            for visit, then, now in paper.list_overturned():
                overturned.append(self._describe(Change("keputusan", visit, json.dumps(then), now and json.dumps(now))))
            if paper.change is not None:
                reworded.append(Difference(self.package.called(name), *quote_change(*paper.change)))
        return Verdict(list(dict.fromkeys(overturned)), reworded)

    @property
    def basis(self) -> Basis:
        """What a signature would rest on now."""
        return self._now.case.basis

    @property
    def seal(self) -> str:
        """The digest of the same: whoever signs says by it what they have seen."""
        if self.only:
            return digest_of_data({paper.key: asdict(paper.text) for paper in self.by_paper.values()})
        return digest_of_data(self.basis)

    @property
    def has_changed(self) -> bool:
        """Whether its decisions or words have changed since the latest signature."""
        return bool(self._verdict.differences or self._verdict.reworded)

    @property
    def unchecked(self) -> list[str]:
        """The papers whose words cannot be compared, as the signature is an earlier release's."""
        return list(self._verdict.unchecked)

    @property
    def otherwise(self) -> int:
        """How many papers read differently since."""
        return len(self._verdict.reworded)

    def differences(self) -> Iterator[Difference]:
        """Yield the changed values, decisions, rules and templates. Rows that came or went only if nothing else did."""
        return iter(self._verdict.differences)

    def list_reworded(self) -> list[Difference]:
        """Return the papers that came, went or read differently, with the first changed passage if it is known."""
        return list(self._verdict.reworded)

    def _list_reworded(self) -> list[Difference]:
        found = []
        for one in (one for one in self._since.changes if one.jenis == "naskah"):
            if one.dahulu is None or one.kini is None or "kata" not in self.signed[0].basis:
                found.append(Difference(self._call_paper(one.nama, is_gone=one.kini is None), "", one.how))
            else:
                found.append(Difference(self._call_paper(one.nama), one.dahulu, one.kini))
        return found

    def _call_paper(self, file: str, *, is_gone: bool = False) -> str:
        files = key_papers((self.signed[0].basis if is_gone else self.basis)["naskah"])
        paper = next(key for key, name in files.items() if name == file)
        name = next((name for name in self.package.produced if PaperKey.from_name(name) == paper), None)
        return self.package.called(name) if name else self.package.names.paper(paper[0], paper[0].replace("-", " "))

    def _describe(self, change: Change) -> Difference:
        package, values = self.package, (change.dahulu, change.kini)
        if change.jenis in ("fakta", "profil"):
            return Difference(called(package, change.nama), *map(_said, values))
        if change.jenis == "keputusan":
            name, rows = strip_indexes(change.nama), map(package.regulation.row, package.prepared.result.jalur)
            title = next((one.judul for row in rows for one in row.keputusan if one.id == name), name.replace("-", " "))
            then, now = (package.names.value(json.loads(one)) if one else "" for one in values)
            return Difference(title, then, now or "tidak lagi diputuskan")
        if change.jenis == "templat":
            return Difference(f"templat {change.nama}", "", change.how)
        if "dipakai" in values:
            return Difference(change.nama, "", change.how)
        return Difference(change.nama.replace(": ", ", "), *map(_said, values))

    def sheet(self) -> ReviewSheet:
        """All of it as a Word file, to be signed on paper."""
        return self.package.reference.select(self.only or None).sheet()

    def to_dict(self) -> dict[str, Any]:
        """Return the review as JSON values."""
        result = self.package.result.to_dict()
        changed = (*self.differences(), *self.list_reworded())
        return {
            "segel": self.seal,
            "keadaan": self.state,
            "naskah": [paper.to_dict() for paper in self.by_paper.values()],
            "diminta": [request.to_dict() for request in self.asked],
            "tercetak": [point for point, has_arrived in self.arrivals.items() if has_arrived],
            "catatan_terbuka": self.open_count,
            "tidak_diterapkan": [one.id for one in self.unapplied],
            "berubah": self.has_changed,
            "perubahan": [{"judul": one.title, "dahulu": one.then, "kini": one.now} for one in changed],
            "tak_terbandingkan": self.unchecked,
            "tanda_tangan": [
                {"oleh": one.who, "kapan": one.when.isoformat(), "setuju": one.agreed, "catatan": one.note}
                for one in self.signed
            ],
            "tafsir": [
                {
                    "anomali": anomaly.id,
                    "catatan": anomaly.catatan,
                    "bacaan": anomaly.bacaan,
                    "alternatif": anomaly.alternatif,
                    "keputusan": [one.decision.id for one in decided],
                }
                for anomaly, decided in self.readings
            ],
            "perbedaan": result.get("perbedaan", []),
            "pemeriksaan": result.get("pemeriksaan", []),
        }


def _name_chosen(package: Package, only: Iterable[str]) -> tuple[str, ...]:
    keys = chosen(list(package.produced.values()), only, package.typed.kasus)
    names = tuple(name for name in package.produced if PaperKey.from_name(name) in keys)
    if not names:
        raise InputError.of("belum ada naskah yang dipilih", remedy="pilih naskahnya", kode="pemakaian-salah")
    return names


def request_review(session: Session, number: int | str, who: str, only: Iterable[str] | None, note: str) -> None:
    """Put the package, or ``only`` some papers, into the legal team's queue. Raises InputError."""
    note = note.strip() and require_reason(note)
    with session.edit(number, who, None) as (access, package):
        access.require("mengisi", package.stored.file)
        drafts = [name for name, paper in package.produced.items() if paper.key not in package.issued]
        names = _name_chosen(package, (drafts or list(package.produced)) if only is None else only)
        if any((request.naskah, request.pesan) == (names, note) for request in list_requests(package, access.kept)):
            return  # a form sent twice
        verdicts = len(access.kept.signoffs.list_all(package.id))
        details = describe_request(package, names, note, verdicts, is_whole=only is None)
        details[PUBLIC_SUMMARY] = details["ringkasan"]  # its note may quote a secret
        session.record_act(access, package, REQUESTED, details)
        access.kept.listing.mark_stale(package.id)
    refresh_summaries(session.office(), [package.id])


def signatures(package: Package) -> tuple[SignOff, ...]:
    """The signed reviews of a package, the latest first."""
    with package.office.store.reading() as kept:
        signed = kept.signoffs.of(package.stored.id)
    return (
        tuple(evolve(signature, note=HIDDEN, basis={}, papers={}) for signature in signed)
        if package.withheld
        else signed
    )


def list_verdicts(package: Package) -> tuple[SignOff, ...]:
    """Return every approval and return, of the whole package and of chosen papers, the latest first."""
    with package.office.store.reading() as kept:
        signed = kept.signoffs.list_all(package.stored.id)
    if package.withheld:  # a note may quote a secret
        return tuple(evolve(verdict, note=HIDDEN if verdict.note else "") for verdict in signed)
    return signed


def review_of(session: Session, number: int | str) -> LegalReview:
    """The review of a package. Raises UnknownPackageError."""
    package = require_whole(session.package(number))
    return _build_review(package, signatures(package), session.history(number))


def dump_verdict(kept: Kept, package: Package) -> dict[str, Any]:
    """Return what to store of a signed review when its package is closed."""
    if not (signed := kept.signoffs.of(package.id)):
        return {}
    return {_VERDICT: astuple(_build_review(package, signed, kept.cases.history(package.id))._verdict)}


def _build_review(package: Package, signed: tuple[SignOff, ...], history: Sequence[Revision]) -> LegalReview:
    edits = (one for one in history if (one.values and not one.issued) or one.act == MOVED)
    is_edited = not signed or any(one.when >= signed[0].when for one in edits)
    form_days = list_form_days(history)
    return LegalReview(package, signed, read_points(history), *list_entered(history), is_edited, form_days=form_days)


def require_whole(package: Package) -> Package:
    """Return a package of which nothing is secret for its reader. Raises NotAllowedError."""
    if package.withheld:
        raise NotAllowedError.of(f"tinjauan memuat yang dirahasiakan bagi Anda: {', '.join(package.withheld)}")
    return package


def sign(
    session: Session,
    number: int | str,
    who: str,
    *,
    agreed: bool,
    note: str,
    seen: str,
    only: Iterable[str] | None = None,
) -> None:
    """Approves the package or ``only`` some papers, or returns them with a note.

    ``seen``: the seal of what was read. Raises StaleError if that is no longer so, and InputError for a missing note,
    an approval with open points, or a closed package.
    """
    if not agreed and not note:
        remedy = "tulis apa yang perlu diperbaiki"
        raise InputError.of("paket dikembalikan tanpa catatan", path="catatan", remedy=remedy)
    whole = review_of(session, number)
    review = whole if only is None else whole.select(only)
    texts = {paper.key: paper.text for paper in review.by_paper.values()}
    with session.edit(number, who, None, right="meninjau") as (access, now):
        access.require("meninjau", now.stored.file)
        if now.revision != review.package.revision or (review.seal != seen and whole.seal != seen):
            raise StaleError
        if agreed and (count := review.open_count):
            remedy = "selesaikan atau tolak dahulu setiap catatan yang masih terbuka"
            raise InputError.of(f"{count} catatan masih terbuka", remedy=remedy, kode="catatan-masih-terbuka")
        basis = {} if review.only else review.basis
        for remark, papers in _group_by_unapplied(review, agreed=agreed).items():
            full_note = " · ".join(filter(None, (note, remark)))
            covered = {key: texts[key] for key in papers}
            verdict = SignOff(access.who, session.now(), agreed, full_note, basis, covered)
            access.kept.signoffs.add(int(number), verdict)
        access.kept.listing.mark_stale(now.id)
    refresh_summaries(session.office(), [now.id])


def _group_by_unapplied(review: LegalReview, *, agreed: bool) -> dict[str, list[str]]:
    """Return a verdict's papers by what it adds to its note. Of chosen papers, each hears only of its own points."""
    points = review.unapplied if agreed else []
    if not review.only:
        return {describe_unapplied(points): [paper.key for paper in review.by_paper.values()]}
    groups: dict[str, list[str]] = {}
    for paper in review.by_paper.values():
        own = [point for point in points if PaperKey.from_name(point.paper).name == paper.key]
        groups.setdefault(describe_unapplied(own), []).append(paper.key)
    return groups


def margin_notes(sheet: Sheet) -> tuple[MarginNote, ...]:
    """Why a paper says what rules chose: each decision once, however many words follow from it."""
    teller = CaseTeller(sheet.package.regulation)
    decided = {
        (one.decision.baris, f"{teller.named(one.decision).judul}: {one.decision.nilai}"): one
        for one in reversed(decisions(sheet.package))
    }
    numbers: dict[tuple[str, str], list[int]] = {}
    for note in sheet.form.notes:
        numbers.setdefault((note.row, note.decision), []).append(note.number)
    return tuple(MarginNote(tuple(found), decided.get(key), key[1]) for key, found in numbers.items())


def list_causes(sheet: Sheet) -> list[Decided]:
    """Return the decisions that call for a paper."""
    key = PaperKey.from_name(sheet.name)
    paper = next(paper for paper in sheet.prepared.productions if paper.key == key)
    standing = paper.conclusions.standing
    identify = attrgetter("baris", "id", "nilai")
    causes = {identify(standing[name]) for name in standing if name in paper.causes}
    told = {identify(decided.decision): decided for decided in decisions(sheet.package)}
    return [decided for identity, decided in told.items() if identity in causes]


def _said(value: str | None) -> str:
    """A value of a signature's basis, which is JSON, as people write it."""
    if value is None:
        return ""
    read = json.loads(value)
    if isinstance(read, str) and re.fullmatch(r"\d{4}-\d\d-\d\d", read):
        return say_value(date.fromisoformat(read))
    said = say_value(read)
    return said if len(said) <= _LONGEST else f"{said[:_LONGEST]}…"
