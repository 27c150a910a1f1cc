"""What waits for the legal team in a package: papers that were asked for, returned, or changed since a verdict.

Only a request is stored, as an act in the history. The rest follows from the verdicts and the present drafts.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Any, Final, NamedTuple

from attrs import frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.paper_reviews import PaperReview, list_paper_reviews
from pbj_rules.office.issuing.review_points import count_open_points, list_open_requests
from pbj_rules.office.issuing.signed_package import SignedPackage
from pbj_rules.store import Kept, SignOff
from pbj_rules.values.formatting import tanggal_panjang

_MOST_NAMED: Final = 2


@frozen
class ReviewRequest:
    """A request for a review. ``naskah``: its papers that have had no verdict since."""

    oleh: str
    kapan: datetime
    pesan: str
    naskah: tuple[str, ...]
    seluruh_paket: bool

    def to_dict(self) -> dict[str, Any]:
        """Return it as JSON values."""
        return {"oleh": self.oleh, "kapan": self.kapan.isoformat(), "pesan": self.pesan, "naskah": list(self.naskah)}


class Waiting(NamedTuple):
    """A line of the queue. No ``papers`` means the whole package. ``is_returned``: staff must mend them first."""

    title: str
    papers: tuple[str, ...]
    is_returned: bool = False


def describe_request(
    package: Package, papers: Sequence[str], note: str, verdicts: int, *, is_whole: bool
) -> dict[str, Any]:
    """Return the details of the act. ``verdicts``: how many the package has had; only later ones answer it."""
    return {
        "ringkasan": f"Tinjauan hukum diminta: {_name_papers(package, () if is_whole else papers)}",
        "naskah": [package.produced[name].key.name for name in papers],
        "seluruh_paket": is_whole,
        "pesan": note,
        "sesudah_putusan": verdicts,
    }


def list_requests(package: Package, kept: Kept | None = None) -> list[ReviewRequest]:
    """Return the requests that still wait, the latest first."""
    if kept is None:
        with package.home.store.reading() as reader:
            return list_requests(package, reader)
    verdicts = kept.signoffs.list_all(package.id)
    requests = []
    for act, waiting in list_open_requests(kept.cases.history(package.id), verdicts):
        details = act.details
        if names := tuple(name for name, paper in package.produced.items() if paper.key.name in waiting):
            is_whole = details["seluruh_paket"] and len(verdicts) == details.get("sesudah_putusan", 0)
            requests.append(ReviewRequest(act.who, act.when, details["pesan"], names, is_whole))
    return requests


def list_waiting(package: Package) -> Iterator[Waiting]:
    """Yield at most one line for each kind of waiting. A paper that was issued has left the queue, unless asked for."""
    with package.home.store.reading() as kept:
        requests, verdicts = list_requests(package, kept), kept.signoffs.list_all(package.id)
        open_points = count_open_points(kept.cases.history(package.id) if verdicts else ())
    asked = tuple(dict.fromkeys(name for request in requests for name in request.naskah))
    if asked:
        papers = () if any(request.seluruh_paket for request in requests) else asked
        since = tanggal_panjang(min(request.kapan for request in requests).date())
        yield Waiting(f"Tinjauan diminta: {_name_papers(package, papers)}, sejak {since}", papers)
    if not verdicts:
        return
    reviews = list_paper_reviews(package, verdicts)
    drafts = [review for name, review in reviews.items() if name not in asked and _is_draft(review)]
    kinds: dict[str, list[str]] = {}
    for review in (review for review in drafts if review.signed):
        is_unmended = not review.signed[0].agreed and open_points[review.key]
        has_changed = not (package.withheld or is_unmended) and review.has_changed
        kinds.setdefault(_call_state(review.signed[0], has_changed=has_changed), []).append(review.name)
    earlier = next((verdict for verdict in verdicts if not verdict.papers), None)  # of 0.5.0 or before
    if earlier is not None and any(not review.signed for review in drafts):
        has_changed = not package.withheld and _has_package_changed(package, earlier)
        kinds[_call_state(earlier, has_changed=has_changed)] = []
    for state, names in kinds.items():
        if state:
            yield Waiting(f"{state}: {_name_papers(package, names)}", tuple(names), state == "Dikembalikan")


def _is_draft(review: PaperReview) -> bool:
    key = review.package.produced[review.name].key
    return key not in review.package.issued or review.package.binding.is_begun(key)


def _call_state(verdict: SignOff, *, has_changed: bool) -> str:
    """Return why a reviewed paper waits; an empty text for an approval that holds."""
    if verdict.agreed:
        return "Berubah sejak disetujui" if has_changed else ""
    return "Diperbaiki sejak dikembalikan" if has_changed else "Dikembalikan"


def _has_package_changed(package: Package, verdict: SignOff) -> bool:
    with package.home.store.reading() as kept:
        return bool(SignedPackage.load(package.binding, kept, package.id).compare(verdict).changes)


def _name_papers(package: Package, papers: Sequence[str]) -> str:
    if len(papers) > _MOST_NAMED:
        return f"{len(papers)} naskah"
    return " dan ".join(map(package.called, papers)) or "seluruh paket"
