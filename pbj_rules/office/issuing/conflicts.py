"""What a new paper would contradict while issued papers wait for their correction."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

from pbj_rules.documents.fields.places import find_entry
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.documents.papers.sources import ValueSource
from pbj_rules.errors import Problem
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.binding.differences import PendingCorrection
from pbj_rules.office.binding.issued import describe_issued, find_root
from pbj_rules.office.binding.model import Binding
from pbj_rules.office.binding.trials import Difference, is_within


def list_conflicts(binding: Binding, sources: Collection[ValueSource]) -> Iterator[Problem]:
    """Yield why a new paper that rests on these values cannot be issued before a correction."""
    read = {index_place(source.place) for source in sources}
    is_decided_otherwise = not binding.prepared.decides_like(binding.bound.typed)
    clashes = _list_clashes(binding, read)
    for pending in binding.pending.values():
        # An earlier paper may know less of a firm than a later one, and still agree with it.
        disputed = set()
        for place, difference in pending.differences.items():
            if not is_within(difference.issued, binding.held.restored[place][1]):
                disputed.add(find_root(place))
        if is_decided_otherwise or clashes & pending.differences.keys() or disputed & read:
            message = f"naskah ini akan bertentangan dengan {describe_issued(pending.paper)}, yang belum dikoreksi"
            remedy = "terbitkan koreksinya dahulu, atau kembalikan nilainya"
            yield Problem(message, path=pending.paper.letter.entry, remedy=remedy, kode="koreksi-tertunda")


def _list_clashes(binding: Binding, read: Collection[str]) -> set[str]:
    """Return the places of checks that fail only as an entered value, which a paper reads, meets an issued one."""
    entered = {(finding.id, finding.tempat) for finding in binding.prepared.findings}
    clashes: set[str] = set()
    for finding in binding.bound.findings:
        places = set(map(index_place, finding.tempat))
        is_read = any(find_root(place) in read for place in places - binding.held.restored.keys())
        if is_read and (finding.id, finding.tempat) not in entered:
            clashes |= places
    return clashes


def describe_overruled(
    binding: Binding, uncorrected: Mapping[PaperKey, PendingCorrection], sources: Collection[ValueSource]
) -> str:
    """Return a warning if a new paper prints an issued value in place of an entered one; else an empty text."""
    if not uncorrected:
        return ""
    read = {index_place(source.place) for source in sources}
    names, changes = [], []
    for key, pending in uncorrected.items():
        held = {*map(find_root, pending.differences), *binding.differences.issued.values[key].settled}
        if pending.differences and held & read:
            names.append(describe_issued(pending.paper))
            changes += [_describe_change(binding, place, change) for place, change in pending.differences.items()]
    if not names:
        return ""
    return (
        f"Naskah ini mengikuti {' dan '.join(names)} seperti ketika terbit, bukan perubahan pada "
        f"{'; '.join(dict.fromkeys(changes))}. Untuk memakai perubahan itu, terbitkan koreksinya dahulu; "
        "bila tidak, kembalikan nilainya"
    )


def _describe_change(binding: Binding, place: str, difference: Difference) -> str:
    """Name a changed value. Only counts are quoted: a price or a text may be secret from the reader."""
    entry = find_entry(binding.prepared.profile.templates.fields, place)
    if entry is None:
        return f"`{place}`"
    if entry.kind == "jumlah" and None not in difference:
        return f"{entry.title} (tetap {difference.issued}, bukan {difference.now})"
    return entry.title
