"""The words of a sentence that state what the program decided or computed. No rewording may change them."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Final

from attrs import frozen

from pbj_rules.documents.templates.body_words import VALUE_SIGN

_DECISION: Final = "kata ini menyatakan keputusan; ubah jawabannya di halaman paket, atau bunyinya di halaman Templat"
_NEW_DECISION: Final = (
    "kata ini dapat terbaca menyatakan keputusan; untuk mengubah keputusan, ubah jawabannya di halaman paket. "
    "Bila bukan itu maksudnya, pakai kata lain, atau ubah bunyinya di halaman Templat"
)
_TAX: Final = "kata ini menyatakan dasar pajak suatu jumlah; ubah isian pajaknya, atau bunyinya di halaman Templat"
_TERMS: Final = "cara bayar, uang muka, retensi, dan pemeliharaan menentukan pembayaran; ubah pada isian kontraknya"
_FIGURE: Final = r"(?: sebesar)? [0-9][0-9,.]*"
_DEGREES: Final = re.compile(rf"(\b(?:Dra?s?|dr|Ir|Hj?|Prof)\. ){VALUE_SIGN}|{VALUE_SIGN}(,? [A-Z][a-z]?\.[A-Z][\w.]*)")


@frozen
class LockedWords:
    """``lists``: ``naskah.kalimat_tetap`` of the definitions. ``is_contract``: the paper agrees terms."""

    lists: Mapping[str, Sequence[str]]
    is_contract: bool = False

    def select_for_paragraph(self) -> LockedWords:
        """Return the locks on a whole paragraph that comes or goes.

        In a contract it is a term, and no verdict, though it says "hak garansi gugur" or "dinyatakan pailit".
        """
        return LockedWords({**self.lists, "keputusan": ()}) if self.is_contract else self

    def find_refusal(self, old: str, new: str, *, is_decided: bool, adds_clause: bool) -> str:
        """Return why a sentence may not change so; an empty text if it may.

        Args:
            is_decided: A decision chose the sentence.
            adds_clause: The new words stand at the end of a clause, so a denial among them denies only them.
        """
        versions = (old, new)
        is_denial_changed = len(self._find("ingkar", old)) != len(self._find("ingkar", new))
        if self._list_terms(old) != self._list_terms(new) or (self._list_terms(old) and is_denial_changed):
            return _TERMS
        if self._states_decision(new) and not self._states_decision(old):
            return _NEW_DECISION
        is_guarded = any(map(self._states_decision, versions)) or (is_decided and not adds_clause)
        if is_guarded and (is_denial_changed or not self._keeps_outcome(old, new)):
            return _DECISION
        is_tax_changed = is_denial_changed or self._differs("pajak", old, new) or self._differs("kata_pajak", old, new)
        return _TAX if is_tax_changed and any(map(self._states_tax, versions)) else ""

    def list_units(self, text: str) -> list[tuple[str, ...]]:
        """Return what belongs to each value: the figures that touch it, its unit, and a name's degrees."""
        units = "|".join(map(re.escape, self.lists.get("satuan", ())))
        found = re.findall(rf"(\d[.,]?|\w|-)?{VALUE_SIGN}([.,]?\d|\w)? ?((?:{units})(?!\w))?", text)
        return [parts for parts in found if any(parts)] + _DEGREES.findall(text)

    def _states_decision(self, sentence: str) -> bool:
        words = [word for word in sentence.casefold().split() if word not in self.lists.get("ingkar", ())]
        if " ".join(words) in self.lists.get("keputusan_utuh", ()):
            return True
        return bool(self._find("keputusan", sentence) and self._find("kata_hasil", sentence))

    def _keeps_outcome(self, old: str, new: str) -> bool:
        """Return whether the words of the outcome stand in their order, with no such word put against them."""
        remaining = iter(self._find("kata_hasil", new, joined=True))
        return all(words in remaining for words in self._find("kata_hasil", old, joined=True))

    def _states_tax(self, sentence: str) -> bool:
        return bool(self._find("pajak", sentence) and (VALUE_SIGN in sentence or self._find("kata_pajak", sentence)))

    def _list_terms(self, sentence: str) -> set[str]:
        """Return the terms of payment that a sentence names, each with the figure that measures it."""
        patterns = (rf"\b{re.escape(term)}(?:{_FIGURE})?" for term in self.lists.get("syarat_bayar", ()))
        return {found for pattern in patterns for found in re.findall(pattern, sentence.casefold())}

    def _differs(self, kind: str, old: str, new: str) -> bool:
        return self._find(kind, old) != self._find(kind, new)

    def _find(self, kind: str, sentence: str, *, joined: bool = False) -> list[str]:
        """Return the listed words of one kind, in the order of the sentence. ``joined``: neighbours count as one."""
        listed = "|".join(re.escape(word.casefold()) for word in self.lists.get(kind, ()))
        word = rf"(?<!\w)(?:{listed})(?!\w)"
        return re.findall(rf"{word}(?: {word})*" if joined else word, sentence.casefold()) if listed else []
