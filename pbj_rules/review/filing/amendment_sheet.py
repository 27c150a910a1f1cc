"""What changed between two versions of a regulation, as a paper that whoever answers for the rules can sign."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from itertools import groupby
from typing import Any, Final, Protocol

from attrs import asdict

from pbj_rules.documents.fields.blanks import Blanks
from pbj_rules.documents.fields.declared import OFFICIALS
from pbj_rules.documents.fields.filling import Filler
from pbj_rules.documents.ooxml.properties import file_properties
from pbj_rules.documents.ooxml.seal import VerificationCode
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.documents.papers.parties import head_of
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.templates.compiled import compile_template
from pbj_rules.engine.case.terms import Post
from pbj_rules.engine.explanation.amendments import Amendment, by_reason
from pbj_rules.engine.explanation.marking import marked
from pbj_rules.engine.explanation.rules import activity_in_short, short_title
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.review.filing.effects import Version
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["amendment_sheet"]

SHEET: Final = "lembar-perubahan"


class Summary(Protocol):
    """What a change does to cases, as `Effects` has it; its text is the opening paragraph."""

    @property
    def diputus_lain(self) -> Iterator[tuple[str, list[str]]]: ...

    @property
    def berbunyi_lain(self) -> Mapping[str, int]: ...


def amendment_sheet(
    old: Version, new: Version, found: Sequence[Amendment], shown: Summary, profile: Profile, start: date | None = None
) -> Paper:
    """The sheet. ``shown``: what cases show of the changes. Without ``start``, the signer writes the date."""
    template = compile_template(profile.templates.sheets[SHEET], profile.look._replace(qr=False))
    head = head_of(profile)
    title = profile.templates.fields.roles[head]
    # The sheet has no date, so it names the holder whose term is open.
    holders = Post.parse(head, profile.pejabat.get(head)).find_holders(date.max)
    context = {
        "pejabat": Filler(Blanks()).record(
            OFFICIALS, holders[0].person if holders else None, f"pejabat.{head}", of=title
        ),
        "kop": asdict(profile.kop),
        "kantor": asdict(profile.kantor),
        "kode_verifikasi": VerificationCode(),
        "pelengkap": False,
        "koreksi": {"nomor": None, "sebab": None},
        "lama": _version(old),
        "baru": _version(new),
        "sejak": tanggal_panjang(start) if start else "",
        "sop": [*_tables(found, old.regulation, new.regulation)],
        "banyak": len(found),
        "banyak_baris": len({row for one in found for row in one.baris}),
        "kasus": str(shown),
        "akibat": [{"akibat": effect, "kasus": names} for effect, names in shown.diputus_lain],
        "naskah": [{"judul": title, "kasus": number} for title, number in shown.berbunyi_lain.items()],
    }
    changed = template.render(context)
    changed |= file_properties(
        title="Perubahan aturan", subject=new.nama, creator=profile.kantor.nama, day=new.regulation.berlaku_sejak
    )
    content, code = template.sealed(changed, SHEET)
    return Paper(None, SHEET, f"{SHEET}.docx", content, (), kode=code)


def _version(of: Version) -> dict[str, Any]:
    return {"nama": of.nama, "judul": of.regulation.judul, "keterangan": of.keterangan}


def _tables(found: Iterable[Amendment], old: Regulation, new: Regulation) -> Iterator[dict[str, Any]]:
    """The changes of each SOP, row by row; those that stand at no row come last."""
    rows = {row.id: row for regulation in (old, new) for row in regulation.rows()}
    for name, of_sop in groupby(found, lambda one: one.sop):
        members = list(of_sop)
        sop = new.sop.get(name or "") or old.sop.get(name or "")
        told = []
        for place, at_row in groupby(members, lambda one: one.baris):
            changes = list(at_row)
            activity = activity_in_short(rows[place[0]]) if len(place) == 1 else ""
            told.append({"tempat": changes[0].tempat, "kegiatan": activity, "kelompok": [*_groups(changes)]})
        title = short_title(sop.judul) if sop is not None else "Ketentuan lain"
        places = {row for one in members for row in one.baris}
        yield {"judul": title, "banyak": len(members), "banyak_baris": len(places), "baris": told}


def _groups(changes: Iterable[Amendment]) -> Iterator[dict[str, Any]]:
    """The changes of a row; the reason of several is said once."""
    for members, reasons in by_reason(changes):
        told = [
            {"hal": one.hal, "dahulu": _words(one.dahulu, one.kini), "kini": _words(one.kini, one.dahulu)}
            for one in members
        ]
        yield {"perubahan": told, "sebab": reasons}


def _words(text: str | None, other: str | None) -> list[dict[str, str]]:
    return [{"sama": same, "lain": changed} for same, changed in marked(text or "", other or "")] if text else []
