"""What an administrator must bring up to date, such as the tax review, the holidays and posts without a holder."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta
from typing import Final, NamedTuple

from pbj_rules.documents.papers.parties import describe_vacancy
from pbj_rules.documents.papers.profile_guards import list_profile_doubts
from pbj_rules.engine.case.terms import TEAM, Post, has_terms
from pbj_rules.engine.sanctions.notices import list_warnings
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.purchase_terms import load_definition
from pbj_rules.values.formatting import kapital_awal

_NOTICE: Final = timedelta(days=31)  # the next year is due from December on
_ABOLISHED: Final = timedelta(days=366)  # a post that has been empty for so long is no longer in use


class Upkeep(NamedTuple):
    """``tax_year``: the year whose review would settle it, for the tax review."""

    title: str
    text: str
    tax_year: int | None = None


def list_upkeep(office: OfficeParts, today: date) -> list[Upkeep]:
    """Return what is due."""
    soon, due = today + _NOTICE, []
    reviewed = _find_reviewed_year(office)
    if reviewed and reviewed < soon.year:
        year = max(reviewed + 1, today.year)
        text = (
            f"Tarif PPN dan PPh terakhir ditinjau untuk {reviewed}. Cocokkan dengan peraturan {year} bersama bendahara."
        )
        due.append(Upkeep("tinjauan pajak", text, year))
    for year in sorted({day.year for day in (today, soon) if not office.calendar.knows(day)}):
        text = f"Hari libur {year} belum dikenal. Mutakhirkan program, atau tulis di `kalender` dalam profil.yaml."
        due.append(Upkeep("hari libur", text))
    if office.profile.regulasi is None and not office.stands_alone and not office.profile.examples.is_demo:
        text = "Kantor belum memilih hukumnya, jadi paket baru hanya mengikuti Perbup. Pilihlah di bagian Hukum."
        due.append(Upkeep("pilihan hukum", text))
    due += _list_vacancies(office, today)
    due += (Upkeep("isian profil", str(doubt)) for doubt in list_profile_doubts(office.profile))
    blacklist = office.current_blacklist
    for warning in list_warnings({**blacklist.source, "tak_terbaca": 0}, today) if blacklist else ():
        due.append(Upkeep("daftar hitam", f"{warning}. Impor yang baru di halaman Daftar hitam."))
    return due


def _list_vacancies(office: OfficeParts, today: date) -> Iterator[Upkeep]:
    """Yield each post that has terms, and no certain holder now or soon."""
    profile = office.profile
    owners = {"": profile.pejabat}
    for name, unit in profile.perangkat_daerah.items():
        owners[f" di {name}"] = unit.pejabat
    for where, officials in owners.items():
        for role, holders in officials.items():
            if role == TEAM or not has_terms(role, holders):
                continue
            post = Post.parse(role, holders)
            day = _find_vacant_day(post, today)
            if day is not None:
                reason = describe_vacancy(post, day, f"{profile.templates.fields.roles[role]}{where}")
                remedy = "Tambahkan penggantinya atau betulkan masa jabatannya; pejabat lama tidak kembali sendiri."
                yield Upkeep("jabatan kosong", f"{kapital_awal(reason)}. {remedy}")


def _find_vacant_day(post: Post, today: date) -> date | None:
    """Return the first day from today on without a certain holder. The end of the last term is told only when near."""
    end = max(term.last for term in post.terms)
    for day in (today, *post.list_changes(today)):
        is_due = day <= end or today - _ABOLISHED <= end < today + _NOTICE
        if is_due and not post.find_holders(day):
            return day
    return None


def _find_reviewed_year(office: OfficeParts) -> int:
    """Return the later of the office's review and that of the tax tables; 0 for papers without such tables."""
    receipt = office.templates.fields.papers.get(load_definition()["dipecah"]["naskah"])
    for formula in receipt.derived if receipt else ():
        if formula.name == "tahun_ditinjau" and not formula.looks_at:
            return max(int(formula.how.value({})), office.profile.pajak_ditinjau or 0)
    return 0
