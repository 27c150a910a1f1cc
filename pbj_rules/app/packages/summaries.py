"""Fills the columns of the package list that need the rules: with a change, or later, a few packages at a time."""

from __future__ import annotations

import logging
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import contextmanager, suppress
from hashlib import sha256
from threading import Event, Thread
from time import monotonic
from typing import Any, Final

from attrs import evolve

from pbj_rules.app.packages.awaiting import list_due_findings
from pbj_rules.app.packages.issuers import find_answerers, name_turn
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.plans import is_plan
from pbj_rules.app.packages.policy import load_policy
from pbj_rules.app.packages.repair import describe_fault
from pbj_rules.app.packages.work import CORRECTING, find_work
from pbj_rules.errors import InputError, PbjError, Problem, StoreUnavailableError, reraise_outage
from pbj_rules.office.parts import OfficeParts
from pbj_rules.store import Kept

__all__ = ["CORRECTING", "UNREADABLE", "evaluate_in_background", "list_outdated", "refresh_summaries", "save_summary"]

UNREADABLE: Final = "tidak-terbaca"
_NOT_WAITING: Final = dict.fromkeys(
    ("posisi", "pertanyaan", "peran", "giliran", "tenggat", "kalender", "masalah", "koreksi", "pekerjaan")
)
_LOCK_TIMEOUT: Final = 0.2  # seconds
_BATCH: Final = 5
_IDLE: Final = 5.0  # seconds
_REST: Final = 9  # times as long as the work took, which leaves nine tenths of the processor to requests


def save_summary(kept: Kept, package: Package) -> Package:
    """Save a package's status and work in the transaction that changed it, and return the package.

    While the walk stays where it is, the work is left to the next list or the background, to keep typing fast.
    """
    with suppress(PbjError):  # saved below as a fault
        if kept.listing.get_position(package.id) == _format_position(package):
            return package
    kept.listing.save(package.stored.id, package.stored.revision, _summarize(package))
    return package


def refresh_summaries(
    office: OfficeParts, cases: Iterable[int], counted: Collection[int] = (), today: str = ""
) -> None:
    """Evaluate cases outside any transaction and save their rows; those in ``counted`` get paper counts too."""
    rows = []
    for case in cases:
        with office.store.reading() as kept:
            stored = kept.cases.case(case)
        if stored is not None:
            package = Package(stored, office)
            columns = _count_papers(package, today) if case in counted else _summarize(package)
            if case not in counted and is_plan(package):  # its purchases change its findings, but not its revision
                columns["hitungan"] = None
            rows.append((case, stored.revision, columns))
    if rows:
        # A list must not wait for a long import, nor fail on a read-only store. The rows then stay stale.
        store = evolve(office.store, timeout=_LOCK_TIMEOUT)
        with suppress(InputError), store.writing([case for case, _, _ in rows]) as kept:
            for row in rows:
                kept.listing.save(*row)


def list_outdated(office: OfficeParts, kept: Kept, limit: int) -> list[int]:
    """Return cases whose work was counted with other holidays or issuers than the office has now."""
    try:
        digest = _digest_settings(office)
    except InputError:  # the list stays readable while the profile is broken
        return []
    return kept.listing.list_outdated(digest, limit)


def _digest_settings(office: OfficeParts) -> str:
    calendar, policy = office.calendar, load_policy(office)
    issuers = (dict(policy.naskah), dict(policy.naskah_menurut_keputusan), policy.naskah_menurut_hasil, policy.lainnya)
    parts = (*sorted(calendar.days_off), "|", *calendar.own.masuk, *issuers, dict(policy.tempat))
    return sha256(" ".join(map(str, parts)).encode()).hexdigest()[:16]


@contextmanager
def evaluate_in_background(get_office: Callable[[], OfficeParts]) -> Iterator[None]:
    """Evaluate the packages whose rows are stale or outdated in a thread while the block runs."""
    stop = Event()

    def work() -> None:
        pause = _IDLE
        while not stop.wait(pause):
            started = monotonic()
            pause = (monotonic() - started) * _REST if _evaluate_batch(get_office) else _IDLE

    thread = Thread(target=work, name="pbj-daftar", daemon=True)
    thread.start()
    try:
        yield
    finally:
        stop.set()
        thread.join(_IDLE)


def _evaluate_batch(get_office: Callable[[], OfficeParts]) -> bool:
    try:
        office = get_office()
        with office.store.claim("daftar") as is_ours:
            if not is_ours:
                return False
            with office.store.reading() as kept:
                cases = list_outdated(office, kept, _BATCH) or kept.listing.list_stale(_BATCH)
            if cases:  # a folder with other holidays would recount the same rows for ever
                office.verify_folder(always=True)
            refresh_summaries(office, cases)
    except (PbjError, OSError) as error:  # requests report an outage or a broken profile; this only retries
        logging.getLogger("pbj_rules").debug("package list not refreshed: %s", type(error).__name__)
        return False
    return bool(cases)


def _format_position(package: Package) -> str:
    result = package.evaluated
    if package.stored.closed:
        return f"{package.stored.closed} {result.status}"
    waiting = (f"{one.baris}:{one.fakta}" for one in result.menunggu)
    return " ".join([result.status, str(len(result.jalur)), *waiting, *(one.naskah for one in package.pending)])


def _summarize(package: Package) -> dict[str, Any]:
    """Runs no check and renders no paper, which would cost several times as much."""
    if package.stored.closed:
        return _summarize_closed(package)
    try:
        result, work = package.evaluated, find_work(package)
        questions = package.office.engine.questions(package.typed) if result.menunggu else ()
        is_dated = work.question_due or any(one.tenggat for one in work.tasks)
        columns = {
            **_NOT_WAITING,
            "status": CORRECTING if package.pending and not questions else result.status,
            "keadaan": work.state,
            "pekerjaan": work.tasks,
            "koreksi": len(package.pending) or None,
            "posisi": _format_position(package),
            "berjalan": bool(work.tasks),
            "kalender": _digest_settings(package.home) if is_dated else None,
        }
        if method := _find_unstated_method(package):
            columns["metode"] = method
        if not questions:
            return columns
        row, fact = package.regulation.row(questions[0].baris), questions[0].fakta
        return columns | {
            "pertanyaan": questions[0].pertanyaan,
            "peran": next(iter(find_answerers(load_policy(package.home), row, fact)), None),
            "giliran": name_turn(package, row, fact) or None,
            "tenggat": work.question_due,
        }
    except StoreUnavailableError:
        raise
    except Exception as error:  # one broken package must not break the list
        reraise_outage(error)
        return _summarize_fault(describe_fault(error)[0])


def _find_unstated_method(package: Package) -> str | None:
    """A package that began after the choice of method runs by that of its procedure."""
    case = package.typed
    if case.paket.get("metode") or case.sop == next(iter(package.office.engine.sops)):
        return None
    return package.office.templates.definitions.find_running_method(case)


def _summarize_closed(package: Package) -> dict[str, Any]:
    columns = {**_NOT_WAITING, "status": package.stored.closed, "berjalan": False}
    with suppress(PbjError):  # a broken package can be closed too
        columns["posisi"] = _format_position(package)
    return columns


def _summarize_fault(problem: Problem) -> dict[str, Any]:
    return {**_NOT_WAITING, "status": UNREADABLE, "berjalan": True, "masalah": problem.message}


def _count_papers(package: Package, today: str) -> dict[str, Any]:
    stamp = {"dasar": [package.stored.revision, len(package.left)], "tanggal": today}
    if package.stored.closed:
        return {**_summarize_closed(package), "hitungan": stamp}
    if package.faults:
        return {**_summarize_fault(package.faults[0]), "hitungan": stamp}
    papers = package.papers
    counts = {
        "naskah": len(papers),
        "terbit": sum(one.keadaan == "terbit" for one in papers),
        "belum_lengkap": sum(one.keadaan == "konsep" and bool(one.own_blanks) for one in papers),
        "temuan": sum(finding.alasan is None for finding in list_due_findings(package)),
    }
    return {**_summarize(package), "hitungan": stamp | counts}
