"""Finds a supplier whose name was typed over, while the NPWP or bank account of the earlier one stayed."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from difflib import SequenceMatcher
from itertools import takewhile
from typing import TYPE_CHECKING, Any, Final

from pbj_rules.inputs.places import strip_indexes, value_at, values_at_places
from pbj_rules.office.store import Kept, StoredCase
from pbj_rules.office.store.access import Membership
from pbj_rules.office.store.package_list.parties import PartyIndex
from pbj_rules.office.store.package_list.search import fold_words

if TYPE_CHECKING:
    from pbj_rules.office.model import Office


_NAME: Final = re.compile(r"(penyedia\[[0-9]+\])\.nama")
_SIMILAR: Final = 0.85
_MOST_RECORDS: Final = 20


def find_mixed_suppliers(
    office: Office, kept: Kept, stored: StoredCase, scope: Membership | None, hides: Callable[[str], bool]
) -> dict[str, str]:
    """Return, by the supplier's place, what to ask about the renames since the package's last issue.

    The reader sees the packages in ``scope``, and no place that it ``hides``.
    """
    if not stored.file.get("penyedia") or not _has_renames(kept, stored):
        return {}
    recent = list(takewhile(lambda one: not one.issued, kept.cases.history(stored.id)))
    renamed: dict[str, tuple[str, set[str]]] = {}  # the first name, and the places that were changed since
    for change in reversed(recent):
        for place, (old, _) in change.values.items():
            if old and (found := _NAME.fullmatch(place)):
                renamed.setdefault(found[1], (str(old), set()))
        for _, touched in renamed.values():
            touched.update(change.values)
    index, mixed = PartyIndex(kept.connection, scope), {}
    for place, (old, touched) in renamed.items():
        if not hides(f"{place}.nama") and (text := _describe(office, kept, index, stored, place, old, touched)):
            mixed[place] = text
    return mixed


def _has_renames(kept: Kept, stored: StoredCase) -> bool:
    """Spares each save the loading of the whole history."""
    edits = kept.cases.search_edits(stored.id, "penyedia[].nama")
    return any(old and _NAME.fullmatch(place) for values in edits for place, (old, _) in values.items())


def list_supplier_names(file: Mapping[str, Any]) -> list[Any]:
    """Return the names of a case file's suppliers."""
    return [
        value for place, value in values_at_places(file.get("penyedia") or [], "penyedia") if _NAME.fullmatch(place)
    ]


def is_respelled(one: str, other: str) -> bool:
    """Return whether two names differ by no more than a slip of the pen."""
    return SequenceMatcher(None, fold_words(one), fold_words(other)).ratio() >= _SIMILAR


def parse_npwp(text: object) -> str:
    """Return the digits that the forms of an NPWP with 15 and with 16 digits share."""
    return re.sub(r"\D", "", str(text or "")).lstrip("0")


def _describe(
    office: Office, kept: Kept, index: PartyIndex, stored: StoredCase, place: str, old: str, touched: set[str]
) -> str:
    name, npwp = (str(value_at(stored.file, f"{place}.{one}") or "") for one in ("nama", "npwp"))
    if not fold_words(name).strip() or fold_words(name) == fold_words(old):
        return ""
    stale = [f"NPWP {npwp}"] if npwp and f"{place}.npwp" not in touched else []
    typed = tuple(f"isian.{one}" for one in office.templates.definitions.known.supplier.values())

    def is_account(at: str) -> bool:
        return at.startswith(f"{place}.rekening") or strip_indexes(at).startswith(typed)

    if any(value and is_account(at) for at, value in values_at_places(stored.file)) and not any(
        map(is_account, touched)
    ):
        stale.append("rekening")
    if not stale:
        return ""
    numbers = {parse_npwp(one.get("npwp")) for one in _list_known(index, stored.id, name)}
    if npwp and parse_npwp(npwp) in numbers and f"{place}.npwp" not in touched:  # the office knows this very pair
        return ""
    is_old_known = bool(kept.numbers.issued_in(stored.id)) or any(_list_known(index, stored.id, old))
    is_other = bool(numbers - {""}) if is_respelled(old, name) else bool(numbers) or is_old_known
    if not is_other:
        return ""
    return (
        f"Nama penyedia diganti dari “{old}” menjadi “{name}”, tetapi {' dan '.join(stale)} masih milik “{old}”. "
        f"Bila penyedianya memang lain, ketik lagi namanya di naskah dan pilih “{name}” dari saran yang muncul, "
        "atau ganti sendiri NPWP, rekening, dan status PKP-nya"
    )


def _list_known(index: PartyIndex, case: int, name: str) -> Iterator[Mapping[str, Any]]:
    """Yield the suppliers of this name in the other packages that the caller sees."""
    for key in index.find_keys("penyedia", name, _MOST_RECORDS):
        if set(index.list_cases(key, 2)) - {case}:
            records = (one for _, one in index.load_records(key, 1))
            yield from (one for one in records if fold_words(str(one.get("nama"))) == fold_words(name))
