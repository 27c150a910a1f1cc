"""What other rules, or another ``regulasi``, would change in a package. Nothing here writes."""

from __future__ import annotations

from collections.abc import Mapping
from difflib import SequenceMatcher
from functools import cached_property
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.workflow.decided import Consequences, compare_packages
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.wording import paragraphs_in
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.engine.analysis.comparing import Comparison, compared, subtract_findings
from pbj_rules.engine.result import Pemeriksaan, Result
from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs.places import value_at, with_values
from pbj_rules.office.parts import OfficeParts

__all__ = ["Impact", "preview_impact", "summarize_outcome"]

_UNKNOWN_NAME: Final = frozenset(
    ("fakta-tidak-dikenal", "parameter-tidak-dikenal", "pemeriksaan-tidak-dikenal", "kunci-tidak-dikenal")
)


@frozen
class Impact:
    """A package as it is and as it would be. Each part is computed on first use.

    To screen many packages read only `decides_differently`, which renders and checks nothing.

    Attributes:
        dropped: The values, by path, whose names the other rules do not know.
    """

    before: Package
    after: Package
    dropped: Mapping[str, Any]

    @property
    def digest(self) -> str:
        """The digest of the other rules."""
        return self.after.stored.rules

    @property
    def obstacles(self) -> tuple[Problem, ...]:
        """Why the other rules cannot take the package."""
        return self.after.faults

    @property
    def is_comparable(self) -> bool:
        """Whether both sides can be evaluated; if not, the parts below raise InputError."""
        return not self.before.faults and not self.obstacles

    @cached_property
    def comparison(self) -> Comparison:
        """The two results and where they differ, grounds included."""
        return compared(self.before.evaluated, self.after.evaluated)

    @property
    def decides_differently(self) -> bool:
        """Whether status, path, questions or the value of a decision differ."""
        return summarize_outcome(self.before.evaluated) != summarize_outcome(self.after.evaluated)

    @cached_property
    def consequences(self) -> Consequences:
        """The changed decisions, the dropped drafts and the affected issued papers, by their titles."""
        return compare_packages(self.before, self.after)

    @property
    def new_papers(self) -> tuple[str, ...]:
        """The titles of the papers that only the other rules produce."""
        old = {one.key for one in self.before.produced.values()}
        new = (name for name, one in self.after.produced.items() if one.key not in old)
        return tuple(map(self.after.called, new))

    @property
    def reworded_papers(self) -> tuple[str, ...]:
        """The titles of the unissued papers whose text changes."""
        return tuple(map(self.after.called, self._reworded))

    @cached_property
    def changed_words(self) -> dict[str, list[list[str]]]:
        """Their passages that differ, as [now, afterwards], by title; none of a paper that is secret for the reader."""
        return {
            self.after.called(name): [] if self.before.withholds(name) else _list_changed_passages(*papers)
            for name, papers in self._reworded.items()
        }

    @cached_property
    def _reworded(self) -> dict[str, tuple[Paper, Paper]]:
        old = {one.production.key: one for one in self.before.drafts.values()}
        return {
            name: (old[key].paper, draft.paper)
            for name, draft in self.after.drafts.items()
            if (key := draft.production.key) in old
            and self.before.place_of(*key) not in self.before.standing
            and old[key].paper.kode != draft.paper.kode
        }

    @property
    def new_findings(self) -> tuple[Pemeriksaan, ...]:
        """The checks that fail only under the other rules, or at another level."""
        return subtract_findings(self.after.prepared.findings, self.before.prepared.findings)

    @property
    def cleared_findings(self) -> tuple[Pemeriksaan, ...]:
        """The reverse of `new_findings`."""
        return subtract_findings(self.before.prepared.findings, self.after.prepared.findings)

    def to_dict(self) -> dict[str, Any]:
        """Return the preview as JSON values. Pairs are [now, afterwards]; ``akibat`` is None if not comparable."""
        return {
            "dari": self.before.stored.rules,
            "ke": self.digest,
            "halangan": [problem.to_dict() for problem in self.obstacles],
            "dihapus": list(self.dropped),
            "akibat": self._describe() if self.is_comparable else None,
        }

    def summarize(self) -> dict[str, Any]:
        """Return what the history keeps of a move: both digests and the decisions that changed."""
        changes, effect = [], "; akibatnya tidak dapat dibandingkan"
        if self.is_comparable:
            status = ("Status", self.before.evaluated.status, self.after.evaluated.status)
            changes = [[title, old, new] for title, old, new in (status, *self.consequences.decisions) if old != new]
            effect = "" if changes else "; keputusannya tetap"
        summary = f"Dipindahkan ke aturan terbaru{effect}"
        return {"dari": self.before.stored.rules, "ke": self.digest, "ringkasan": summary, "akibat": changes}

    def _describe(self) -> dict[str, Any]:
        plain = self.comparison.to_dict()
        return {
            **{key: plain[key] for key in ("status", "keputusan", "jalur")},
            "pertanyaan": [[one.to_dict() for one in side.questions] for side in (self.before, self.after)],
            "naskah": {
                "baru": list(self.new_papers),
                "berubah": list(self.reworded_papers),
                "gugur": list(self.consequences.gone),
                "tetap_terbit": list(self.consequences.standing),
            },
            "kata": self.changed_words,
            "pemeriksaan": {
                key: [{"id": one.id, "tingkat": one.tingkat, "pesan": one.pesan} for one in findings]
                for key, findings in (("baru", self.new_findings), ("gugur", self.cleared_findings))
            },
        }


def preview_impact(package: Package, office: OfficeParts, values: Mapping[str, Any] | None = None) -> Impact:
    """Compare a package with itself under the rules of ``office``, after setting ``values`` such as ``regulasi``.

    Pass ``package.office`` to keep its rules, or a `PinnedOffice` to try rules that are not yet written.
    """
    file = with_values(package.stored.file, values) if values else package.stored.file
    after = evolve(
        package, stored=evolve(package.stored, file=file, rules=office.snapshot.digest), office=office, read=None
    )
    try:
        _ = after.typed
    except InputError as error:
        # The entries of papers belong to the templates; other rules are no reason to lose them.
        places = (one.path for one in error.problems if one.kode in _UNKNOWN_NAME and not one.file)
        dropped = {place: value_at(file, place) for place in places if place and not place.startswith("isian.")}
        stored = evolve(after.stored, file=with_values(file, dict.fromkeys(dropped)))
        return Impact(package, evolve(after, stored=stored), dropped)
    return Impact(package, after, {})


def summarize_outcome(result: Result) -> tuple[object, ...]:
    """Return what a result decides, without its grounds."""
    return result.status, result.jalur, result.menunggu, [(one.id, one.nilai, one.hasil) for one in result.keputusan]


def _list_changed_passages(before: Paper, after: Paper) -> list[list[str]]:
    old, new = (
        [text.replace(paper.kode, "") for text in paragraphs_in(open_paper(paper.content))] for paper in (before, after)
    )
    changes = (one for one in SequenceMatcher(None, old, new).get_opcodes() if one[0] != "equal")
    return [["\n".join(old[start:end]), "\n".join(new[begin:stop])] for _, start, end, begin, stop in changes]
