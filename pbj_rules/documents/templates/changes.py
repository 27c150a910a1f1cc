"""A change of wording as a case stores it, and a paper's list of them.

A reviewer may go on in the same Word file, whose changes then repeat or include earlier ones.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from difflib import SequenceMatcher
from typing import Any, Final

from attrs import evolve, field, fields_dict, frozen

from pbj_rules.documents.templates.body_words import VALUE_SIGN
from pbj_rules.documents.templates.insertions import AFTER, list_lines

__all__ = ["Rewording", "drop_included", "find_alike", "merge_changes"]

_ALIKE: Final = 0.6  # difflib's own measure of a close match. It only warns.


@frozen
class Rewording:
    """A passage and what it becomes; ``…`` stands for a value.

    If the passage is repeated, ``jangkar`` says which one is meant. Without it, ``ke`` counts them from 1.

    With ``sisip``, the passage stays, and ``menjadi`` is inserted beside its paragraph, row or table. ``gaya`` then
    names the look of each new paragraph.
    """

    semula: str
    menjadi: str | None = None
    ke: int | None = None
    jangkar: str | None = field(default=None, eq=False)
    sisip: str | None = None
    gaya: str | None = None

    @classmethod
    def from_row(cls, row: Mapping[str, Any]) -> Rewording:
        """Return the change that a case stores."""
        return cls(**{name: row.get(name) for name in fields_dict(cls)})  # type: ignore[arg-type]

    def __str__(self) -> str:
        if self.sisip:
            return f"“{' '.join(list_lines(self.menjadi or '', self.sisip))}” disisipkan"
        if not self.menjadi:
            return f"“{self.semula}” dihapus"
        if self.semula.strip(" .,;") == VALUE_SIGN:
            return f"“{' '.join(self.menjadi.replace(VALUE_SIGN, '').split())}” di samping sebuah nilai"
        return f"“{self.semula}” menjadi “{self.menjadi}”"

    @property
    def is_counted(self) -> bool:
        """Whether only a count says where it belongs, which any value above it can shift."""
        return self.ke is not None and self.jangkar is None

    def is_beside(self, other: Rewording) -> bool:
        """Return whether both insert at one place."""
        if not self.sisip or self.sisip != other.sisip:
            return False
        return (self.semula, self.ke, self.jangkar) == (other.semula, other.ke, other.jangkar)

    def includes(self, other: Rewording) -> bool:
        """Return whether it inserts all the paragraphs of another insertion at the same place, and more."""
        return self.is_beside(other) and set(str(other.menjadi).splitlines()) < set(str(self.menjadi).splitlines())

    def split_off_sentence(self) -> Rewording | None:
        """Return, for a change that only adds sentences after its passage, their insertion as a paragraph."""
        added = (self.menjadi or "").removeprefix(self.semula)
        if self.sisip or added == self.menjadi or not self.semula.endswith(".") or not added[:1].isspace():
            return None
        return evolve(self, menjadi=added.strip(), sisip=AFTER)


def merge_changes(stored: Sequence[Rewording], proposed: Sequence[Rewording]) -> list[Rewording]:
    """Return both without repeats. The proposed ones keep their order, as it decides that of inserted rows."""
    start = next((position for position, change in enumerate(stored) if change in proposed), len(stored))
    return list(dict.fromkeys((*stored[:start], *proposed, *stored[start:])))


def drop_included(changes: Sequence[Rewording]) -> list[Rewording]:
    """Return the changes, in which an insertion that includes another takes that one's turn."""
    kept = []
    for change in changes:
        widest = change
        for other in changes:
            if other.includes(widest):
                widest = other
        if not widest.sisip or widest not in kept:
            kept.append(widest)
    return kept


def find_alike(change: Rewording, made: Iterable[Rewording]) -> Rewording | None:
    """Return an insertion at the same place, of which a new one may be a revision."""
    for other in made:
        is_apart = other == change or change.includes(other) or other.includes(change)
        if is_apart or not change.is_beside(other):
            continue
        if SequenceMatcher(None, str(change.menjadi).split(), str(other.menjadi).split()).ratio() >= _ALIKE:
            return other
    return None
