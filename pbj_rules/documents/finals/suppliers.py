"""Whether two payments may be to one supplier. A likeness only asks. A change to the keys needs a migration."""

from __future__ import annotations

from typing import NamedTuple

from pbj_rules.engine.sanctions.identity import compare_identities, identify
from pbj_rules.engine.sanctions.names import fold_spelling, name_ends

__all__ = ["Supplier"]


class Supplier(NamedTuple):
    """``name``: as it is compared, without spaces. ``npwp`` has 16 digits, or is empty."""

    name: str
    npwp: str

    def may_be(self, other: Supplier) -> bool:
        """Return whether both may be one firm. Namesakes with unlike tax numbers are two."""
        if self.npwp and self.npwp == other.npwp:
            return True
        if not self.name or not other.name:
            return False
        if self.npwp and other.npwp:
            own, others = (identify({"nama": name, "npwp": npwp}) for name, npwp in (self, other))
            return self.name == other.name and compare_identities(own, others) is not None
        if set(self._list_name_keys()).isdisjoint(other._list_name_keys()):
            return False
        shorter, longer = sorted((self.name, other.name), key=len)
        return fold_spelling(shorter) == fold_spelling(longer) or _is_shortened(shorter, longer)

    def list_keys(self) -> list[str]:
        """Return texts of which two that may be one firm share at least one."""
        keys = (self.npwp, self.name, *self._list_name_keys())
        return [key for key in dict.fromkeys(keys) if key]

    def _list_name_keys(self) -> list[str]:
        """A shortened name keeps its start or its end, and its figures: "Karya 1" is not "Karya 12"."""
        if not self.name:
            return []
        figures = "".join(filter(str.isdecimal, self.name))
        return [fold_spelling(self.name), *(f"{end}{figures}" for end in name_ends(self.name))]


def _is_shortened(shorter: str, longer: str) -> bool:
    """Return whether a name is another with letters left out, as "wrbusri" is "warungibusri"."""
    remaining = iter(longer)
    return all(letter in remaining for letter in shorter)
