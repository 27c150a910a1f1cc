"""Repeats the selection of a package as a new round. Earlier rounds keep their decisions and issued papers."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Final

from attrs import evolve, frozen

from pbj_rules.app.packages.endings import ROUND, Ending, Step
from pbj_rules.app.packages.issued import IssuedCopy, load_copies
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.paper_states import PaperState
from pbj_rules.app.packages.policy import load_policy
from pbj_rules.app.packages.winners import find_package_ending
from pbj_rules.app.permissions.access import GROUP, UNIT, Access, require_reason
from pbj_rules.app.permissions.redaction import hide_reasons
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.decided import decisions
from pbj_rules.app.workflow.restart import Restart, plan_restart
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.errors import InputError
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.inputs.places import value_at, with_values
from pbj_rules.store.rounds import Round, RoundBook

__all__ = ["ROUND_ACTS", "RoundPreview", "Rounds", "describe_decisions", "filter_readable", "list_issued"]

_STARTED: Final = "putaran-baru"
_WITHDRAWN: Final = "putaran-ditarik"
ROUND_ACTS: Final = (_STARTED, _WITHDRAWN)


@frozen
class RoundPreview:
    """The papers that stay in force, and those that end with this round, issued or not."""

    step: Step
    kept: tuple[PaperState, ...]
    issued: tuple[PaperState, ...]
    drafts: tuple[PaperState, ...]


@frozen
class Rounds:
    """`Desk.rounds`. A ``step`` is the id of one that the package's ending offers; any other raises InputError."""

    session: Session

    def find_ending(self, number: int | str) -> Ending | None:
        """Return how the walk ended, with the next steps; None while the package waits or is closed."""
        package = self.session.package(number)
        return None if package.stored.closed else find_package_ending(package)

    def list(self, number: int | str) -> tuple[Round, ...]:
        """Return the ended rounds in order. `Desk.list_issued` has their papers."""
        with self.session.package(number).home.store.reading() as kept:
            return RoundBook(kept.connection, int(number)).list()

    def load_package(self, number: int | str, ended: int) -> Package:
        """Return the case and result with which one of `list` ended. Its papers are in `Desk.list_issued`."""
        current = self.session.package(number).stored
        with self.session.open_access() as access:
            file, rules = RoundBook(access.kept.connection, int(number)).load_file(ended)
            earlier = Package(evolve(current, file=file, rules=rules), access.office, left=())
            return access.find_redaction(current).redact_package(earlier)

    def preview(self, number: int | str, step: str) -> RoundPreview:
        """Return what `start` would do to the papers, and store nothing."""
        package = self.session.package(number)
        _, chosen = _find_step(package, step)
        return _sort_papers(package, chosen, plan_restart(package, chosen, self.session.now().date()))

    def start(self, number: int | str, who: str, step: str, reason: str = "", seen: int | None = None) -> Package:
        """End the current round and begin the next. Its papers print the reason, by default how the round ended."""
        with self.session.edit(number, who, seen) as (access, package):
            (ending, chosen), now, stored = _find_step(package, step), self.session.now(), package.stored
            reason = require_reason(reason.strip() or ending.judul)
            restart = plan_restart(package, chosen, now.date(), reason)
            book = RoundBook(access.kept.connection, int(number))
            ended = Round(
                nomor=len(book.list()) + 1,
                akhir=ending.judul,
                langkah=step,
                judul=chosen.judul,
                alasan=reason,
                oleh=access.who,
                kapan=now.isoformat(),
                revisi=stored.revision,
                keputusan=[*describe_decisions(package)],
                tidak_terbit=[one.sebutan for one in _sort_papers(package, chosen, restart).drafts],
            )
            book.end(ended, stored.file, stored.rules, restart.kept)
            details = {"ringkasan": f"Putaran {ended.nomor + 1} dimulai: {chosen.judul}"}
            return self.session.record_act(
                access,
                package,
                _STARTED,
                details,
                duty="memulai putaran baru",
                kind=ROUND,
                reason=ended.alasan,
                case=restart.case,
            )

    def withdraw(self, number: int | str, who: str, seen: int | None = None) -> Package:
        """Return to the previous round as it ended. Raises InputError once the new round has issued a paper."""
        with self.session.edit(number, who, seen) as (access, package):
            book = RoundBook(access.kept.connection, int(number))
            last = next(reversed(book.list()), None)
            if last is None or _has_issued_since(access, package.id, last):
                message = "putaran ini sudah menerbitkan naskah" if last else "paket ini masih pada putaran pertama"
                raise InputError.of(message, kode="tidak-ada-yang-diurungkan")
            file, _ = book.load_file(last.nomor)
            # The package itself, such as its working group, may have changed hands since.
            file = with_values(
                file,
                {
                    place: value_at(package.file, place)
                    for place in ("kasus", "pejabat", UNIT, GROUP)
                    if value_at(package.file, place) != value_at(file, place)
                },
            )
            case = Package(evolve(package.stored, file=file), access.office).typed
            book.resume(last.nomor)
            details, duty = {"ringkasan": f"Kembali ke putaran {last.nomor}"}, "kembali ke putaran sebelumnya"
            return self.session.record_act(access, package, _WITHDRAWN, details, duty=duty, kind=ROUND, case=case)


def list_issued(session: Session, number: int | str) -> tuple[IssuedCopy, ...]:
    """Return the issued papers of all rounds that the caller may read."""
    package = session.package(number)
    with package.home.store.reading() as kept:
        issued = kept.numbers.issued_in(int(number), all_rounds=True)
    if package.withheld:
        issued = tuple(map(hide_reasons, issued))
    return load_copies(package.home.store, list(filter_readable(session, package, issued)), issued)


def filter_readable(session: Session, package: Package, papers: Iterable[IssuedPaper]) -> Iterator[IssuedPaper]:
    """Yield the papers that are no secret for the reader. Each is judged by the case file of its own round."""
    views = {0: package}
    for paper in papers:
        number = paper.letter.ended_round if package.withheld else 0
        if number not in views:
            views[number] = Rounds(session).load_package(package.id, number)
        compare = number > 0 and paper.letter.paper not in load_policy(package.home).naskah_terbuka
        name = paper.letter.key.name
        is_dropped = compare and (
            views[number].faults or PaperKey.from_name(name) not in map(PaperKey.from_name, views[number].produced)
        )
        if not is_dropped and not views[number].withholds(name, issuing=compare):
            yield paper


def _find_step(package: Package, name: str) -> tuple[Ending, Step]:
    ending = find_package_ending(package)
    offered = {key: step for key, step in (ending.steps if ending else {}).items() if step.jenis == ROUND}
    if ending is None or name not in offered:
        expected = ", ".join(offered) or "paket yang pemilihannya gagal atau harus diulang"
        message = "langkah itu tidak tersedia untuk paket ini sekarang"
        remedy = ""
        if ending is None and package.questions:
            question = package.questions[0]
            expected = "paket yang alurnya sudah berakhir"
            remedy = f"jawab dahulu `{question.fakta}` ({question.pertanyaan})"
        raise InputError.of(message, path="langkah", expected=expected, remedy=remedy, kode="pilihan-tidak-dikenal")
    return ending, offered[name]


def _sort_papers(package: Package, step: Step, restart: Restart) -> RoundPreview:
    kept = tuple(one for one in package.papers if restart.keeps(*PaperKey.from_name(one.id)))
    issued = tuple(one for one in package.papers if one not in kept and one.keadaan == "terbit")
    return RoundPreview(step, kept, issued, tuple(one for one in package.papers if one not in (*kept, *issued)))


def describe_decisions(package: Package) -> Iterator[dict[str, str]]:
    """Yield the decisions in order, each in words and with the passage that it cites."""
    for one in reversed(decisions(package)):
        cited = {name: getattr(one.decision, name) for name in ("id", "nilai", "baris", "dasar")}
        cited["kutipan"] = one.decision.rumusan
        facts = "; ".join(f"{title}: {value}" for title, value in one.why)
        yield cited | {
            "judul": one.title,
            "hasil": one.outcome,
            "fakta": facts,
            "sumber": package.names.source(one.decision) or package.names.place(cited["baris"]),
        }


def _has_issued_since(access: Access, number: int, last: Round) -> bool:
    """The history misses papers issued from a case file, so the store is checked for a clash too."""
    letters = [one.letter for one in access.kept.numbers.issued_in(number, all_rounds=True)]
    places = [one.place for one in letters if one.ended_round in (0, last.nomor)]
    changes = (one for one in access.kept.cases.history(number) if one.revision > last.revisi)
    return len(set(places)) < len(places) or any(one.issued for one in changes)
