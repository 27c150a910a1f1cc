"""What an administrator must know after an upgrade: which drafts may read otherwise."""

from __future__ import annotations

from collections.abc import Iterator

from pbj_rules.documents.fields.declared import REWORDINGS
from pbj_rules.documents.papers.profile_lists import find_updates
from pbj_rules.inputs.files import read_file
from pbj_rules.inputs.paper_entries import list_entries
from pbj_rules.office.layout import PROFILE
from pbj_rules.office.parts import OfficeParts
from pbj_rules.store import Kept, StoredCase


def list_draft_notes(office: OfficeParts) -> Iterator[str]:
    """Yield a sentence for each kind of change to drafts that no file of the office shows."""
    yield from _describe_followed_lists(office)
    if not office.store.exists():
        return
    with office.store.reading() as kept:
        unplaced = []
        for stored in kept.cases.all():
            unplaced += [f"{name} (kasus {stored.file['kasus']})" for name in _list_unplaced(kept, stored)]
    if unplaced:
        yield (
            f"Perubahan kata dari versi lama mungkin bergeser dalam konsep {', '.join(unplaced)}. "
            "Minta Bagian Hukum memeriksa letaknya sebelum terbit"
        )


def _describe_followed_lists(office: OfficeParts) -> Iterator[str]:
    if office.folder is None or not (office.folder / PROFILE).is_file():
        return
    profile = read_file(office.folder / PROFILE)
    gains: dict[str, list[str]] = {}
    for keys, additions in find_updates(profile, office.templates.fields.papers):
        if keys[0] == "nomor":
            gains[f"nomor.{keys[1]}"] = list(additions)
        else:
            gains["dasar_hukum"] = additions["naskah"]
    for place, papers in gains.items():
        yield (
            f"`{place}` dalam profil adalah salinan daftar bawaan lama yang tidak diubah, jadi daftar bawaan sekarang "
            f"yang dipakai. Konsep ini dapat berbeda: {', '.join(papers)}"
        )


def _list_unplaced(kept: Kept, stored: StoredCase) -> Iterator[str]:
    """Yield the unissued papers with a change of wording that only a count locates, or once located."""
    for paper, given in (stored.file.get("isian") or {}).items():
        for number, entries in enumerate(list_entries(given), 1):
            rows = entries.get(REWORDINGS) or ()
            if not any(row.get("ke") for row in rows):
                continue
            is_issued = any(issued.letter.key == (paper, number) for issued in kept.numbers.issued_in(stored.id))
            is_counted = any(row.get("ke") and not row.get("jangkar") for row in rows)
            if not is_issued and (is_counted or _was_anchored_by_a_save(kept, stored, paper)):
                yield paper if number == 1 else f"{paper}.{number}"


def _was_anchored_by_a_save(kept: Kept, stored: StoredCase, paper: str) -> bool:
    """0.8.0 anchored a counted change wherever it then stood, at any save. Accepting one writes its words too."""
    for values in kept.cases.search_edits(stored.id, "jangkar"):
        for place, (before, _) in values.items():
            is_new_anchor = place.startswith(f"isian.{paper}") and place.endswith(".jangkar") and before is None
            if is_new_anchor and place.removesuffix("jangkar") + "semula" not in values:
                return True
    return False
