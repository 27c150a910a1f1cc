"""The legal review of one paper: who approved or returned it, and what has changed in it since."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cached_property
from typing import Any

from attrs import evolve, frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.binding.texts import read_current
from pbj_rules.review.approval.current_text import CurrentText
from pbj_rules.review.approval.provisional_days import describe_provisional
from pbj_rules.review.approval.reviewed_text import ReviewedText
from pbj_rules.review.approval.word_changes import Stretch, compare_words
from pbj_rules.store import SignOff


@frozen(repr=False)
class PaperReview:
    """``name``: as for `Desk.issue`. ``signed``: the reviews that cover it, the latest first."""

    package: Package
    name: str
    signed: tuple[SignOff, ...]

    def __repr__(self) -> str:
        return f"PaperReview({self.name!r}, {self.state!r})"

    @property
    def key(self) -> str:
        """Its name with its position, which a second paper of its kind does not change."""
        return PaperKey.from_name(self.name).name

    @property
    def state(self) -> str:
        """``belum-ditinjau``, ``disetujui`` or ``dikembalikan``. An approval holds unless it `has_changed`."""
        if not self.signed:
            return "belum-ditinjau"
        return "disetujui" if self.signed[0].agreed else "dikembalikan"

    @cached_property
    def current(self) -> CurrentText:
        """The paper as it was issued, or as it would be issued now."""
        current = read_current(self.package.binding, self.package.load_content, PaperKey.from_name(self.name))
        assert current is not None  # only the papers that it makes have a review
        return current

    @property
    def text(self) -> ReviewedText:
        """What a verdict on it would record now."""
        return self.current.text

    @property
    def provisional(self) -> list[str]:
        """The sentence that names its days which may still move, if it has any."""
        return [] if self.current.issued else describe_provisional(self.current.draft)

    @cached_property
    def change(self) -> tuple[str, str] | None:
        """Its text at the latest review and now, if they differ in more than the open numbers and days."""
        return self.current.find_change(self.signed[0].papers[self.key]) if self.signed else None

    @property
    def has_changed(self) -> bool:
        """Whether its words or decisions have changed since the latest review."""
        return self.change is not None or bool(self.list_overturned())

    def as_seen_by(self, who: str) -> PaperReview:
        """Return it with only this reviewer's signatures, if they gave any."""
        own = tuple(signature for signature in self.signed if signature.who == who)
        return evolve(self, signed=own) if own and own != self.signed else self

    def compare(self) -> list[list[Stretch]]:
        """Return the passages that differ from the latest review, marked word by word."""
        return [] if self.change is None else compare_words(*self.change)

    def list_overturned(self) -> list[tuple[str, str, str | None]]:
        """Return the decisions beneath it that have changed since then, each with its old and new outcome."""
        return self.signed[0].papers[self.key].list_overturned(self.package.evaluated) if self.signed else []

    def to_dict(self) -> dict[str, Any]:
        """Return it as JSON values."""
        return {
            "id": self.name,
            "keadaan": self.state,
            "oleh": self.signed[0].who if self.signed else "",
            "berubah": self.has_changed,
            "perbandingan": [[stretch._asdict() for stretch in passage] for passage in self.compare()],
        }


def list_paper_reviews(package: Package, signed: Sequence[SignOff] | None = None) -> dict[str, PaperReview]:
    """Return the review of each paper, by name. Only a reader of the whole package may be shown more than `state`."""
    if signed is None:
        with package.home.store.reading() as kept:
            signed = kept.signoffs.list_all(package.id)
    reviews = {}
    for name, paper in package.produced.items():
        covering = tuple(signature for signature in signed if paper.key.name in signature.papers)
        reviews[name] = PaperReview(package, name, covering)
    return reviews


def list_returned(package: Package) -> list[PaperReview]:
    """Return the papers that were returned by themselves, and not with their whole package."""
    reviews = list_paper_reviews(package).values()
    return [review for review in reviews if review.state == "dikembalikan" and not review.signed[0].basis]
