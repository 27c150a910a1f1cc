"""Issues final papers, whichever route asks for them."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from functools import partial
from typing import TYPE_CHECKING

from attrs import field, frozen

from pbj_rules.documents.papers.issuing import Original
from pbj_rules.documents.papers.letters import NumberSource
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.office.binding import PaperKey
from pbj_rules.office.issuing.bound import Numbered, issue_bound, name_paper
from pbj_rules.office.issuing.consent import Consent
from pbj_rules.office.issuing.doubts import Candidate, Doubt, Subject, Viewer, list_doubts
from pbj_rules.runtime.logs import log

if TYPE_CHECKING:
    from pbj_rules.office.issuing.stored import Authorize
    from pbj_rules.office.prepared import PreparedCase
    from pbj_rules.office.store import Numbering, StoredCase

__all__ = ["Request", "issue"]


@frozen
class Request:
    """Who asks for which papers, and what they consented to.

    Attributes:
        only: The papers, named as for ``--only``; None for all.
        originals: Final papers of the first release, which are adopted instead of made again.
        authorize: Checks that the caller may issue a stored package's paper, and says how to record it.
    """

    only: Sequence[str] | None
    consent: Consent
    today: date
    viewer: Viewer = field(factory=Viewer)
    originals: Sequence[Original] = ()
    authorize: Authorize | None = None


def issue(prepared: PreparedCase, numbers: NumberSource | None, request: Request) -> dict[PaperKey, Paper]:
    """Issue all the papers or none, and return them in the order of the case, with their doubts in ``catatan``.

    ``numbers``: an open register; without one the case states its numbers. Raises InputError for a paper that is
    incomplete or wrong, and for a doubt that lacks the caller's consent.
    """
    prepared.profile.require_set_up()
    store = _find_store(numbers)
    if store is None:
        return _issue_file(prepared, numbers, request)
    from pbj_rules.office.store.cases import CaseFiles

    stored = CaseFiles(store.connection).find(prepared.typed.kasus)
    # The doubts are listed after numbering, under its locks and on the very papers. A refusal takes the numbers back,
    # also where the caller catches it and goes on with its transaction.
    with store.connection.begin_nested():
        if stored is None:
            return _issue_file(prepared, store, request)
        return _issue_package(prepared, stored, store, request)


def _issue_file(prepared: PreparedCase, numbers: NumberSource | None, request: Request) -> dict[PaperKey, Paper]:
    numbered = _number(prepared.refresh(), numbers, request)
    doubts = list_doubts(Subject(numbered.binding, _list_candidates(numbered), request.today))
    request.consent.require(doubts)
    log("final papers made: %s (no stored package)", ", ".join(paper for paper, _ in numbered.papers))
    return _add_warnings(numbered, doubts)


def _issue_package(
    prepared: PreparedCase, stored: StoredCase, numbers: Numbering, request: Request
) -> dict[PaperKey, Paper]:
    from pbj_rules.office.issuing.stored import StoredIssue
    from pbj_rules.office.store import Kept

    kept = Kept(numbers.connection)
    package = StoredIssue.begin(prepared, stored, kept, request.only, request.originals, request.authorize)
    line = kept.purchases.lock_line(stored.id)
    numbered = _number(package.prepared, package.sign(numbers), request)
    subject = Subject(numbered.binding, _list_candidates(numbered), request.today, kept, stored, line, request.viewer)
    doubts = list_doubts(subject)
    reasons = request.consent.require(doubts)
    note = package.record(numbered.papers.values(), reasons)
    # By id: a case's name may not stand in the log.
    log("final papers made: %s (package %s)", ", ".join(paper for paper, _ in numbered.papers), stored.id)
    return _add_warnings(numbered, doubts, note)


def _find_store(numbers: NumberSource | None) -> Numbering | None:
    if not hasattr(numbers, "connection"):  # no store, so spare its imports
        return None
    from pbj_rules.office.store import Numbering

    return numbers if isinstance(numbers, Numbering) else None


def _number(prepared: PreparedCase, numbers: NumberSource | None, request: Request) -> Numbered:
    run = partial(issue_bound, prepared, request.only, numbers, request.originals)
    store = _find_store(numbers)
    if store is None:
        return run()
    from pbj_rules.office.store.locks import run_issue

    return run_issue(store.connection, run)


def _list_candidates(numbered: Numbered) -> list[Candidate]:
    candidates = []
    for key, paper in numbered.papers.items():
        name = name_paper(numbered.binding.prepared, key)
        candidates.append(Candidate(key, name, paper.tanggal, paper.usulan, paper.nomor_diragukan))
    return candidates


def _add_warnings(numbered: Numbered, doubts: Sequence[Doubt], note: str = "") -> dict[PaperKey, Paper]:
    papers = {}
    for key, paper in numbered.papers.items():
        name = name_paper(numbered.binding.prepared, key)
        own = [one.describe(f"`{paper.id}`") for one in doubts if name in one.papers]
        papers[key] = paper.add_notes(note, *own)
    return papers
