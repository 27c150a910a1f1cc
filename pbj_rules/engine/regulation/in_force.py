"""Which regulation decides a case that names none itself but asks for the law in force."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date
from typing import Final

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.notices import LAW, Peringatan
from pbj_rules.engine.regulation.citations import Override
from pbj_rules.engine.regulation.library import Library, in_force
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.vocabulary import Fact
from pbj_rules.errors import RuleError
from pbj_rules.runtime.records import frozen
from pbj_rules.runtime.resources import DEFAULT_REGULATION, HEAD_NAME

__all__ = [
    "IN_FORCE", "Ruling", "describe_discarded", "describe_open_transition", "law_in_force", "list_lapses",
    "out_of_force", "warn_old_law",
]  # fmt: skip

# What a case names in place of a regulation.
IN_FORCE: Final = "berlaku"


@frozen
class Ruling:
    """The regulation that decides a case, and what there is to warn of in that.

    ``menunggu``: the date that the case has to give first, for older law may decide it. ``sop``: where the walk
    starts, if the case was referred to national law.
    """

    regulation: Regulation
    notices: tuple[Peringatan, ...]
    menunggu: Fact | None = None
    sop: str = ""

    @property
    def peringatan(self) -> tuple[str, ...]:
        """The sentences of its notices."""
        return tuple([notice.pesan for notice in self.notices])


def law_in_force(case: Case, regulations: Mapping[str, Regulation], default: Regulation) -> Ruling:
    """The uppermost law in force on the case's day, or one beneath where a transitional article keeps that.

    Before any national law this is the regulation that all of it lies on; where none is known, the ``default``.
    """
    names = in_force(regulations, case.tanggal)
    base = regulations[names.base] if names else default
    warnings = list_lapses(base, case.tanggal)
    if names and case.sop in default.sop and default.id not in in_force(regulations, date.max):
        warnings.append(Peringatan("aturan-kantor-tak-dipakai", describe_discarded(default), tempat=(LAW,)))
    if not names.layers:
        text = f"pada hari kasus belum ada hukum nasional yang dimuat; `{base.id}` saja yang memutuskan"
        warnings.append(Peringatan("hukum-tak-berlaku", text, tempat=(LAW,)))
    for law in (regulations[name] for name in names.layers):  # each is built when it is its turn
        kept = [_kept_from(law, day, point) for point, day in _dates(law, case) if day and day < law.berlaku_sejak]
        if not kept:
            awaited = (point.peralihan for point, day in _dates(law, case) if day is None)
            asked = (law.fakta[one.fakta] for one in awaited if one is not None and case.sop in one.sop)
            return Ruling(law, tuple(warnings), next(asked, None))
        warnings += [Peringatan("", text) for text in kept]
    return Ruling(base, tuple(warnings))


def describe_discarded(own: Regulation) -> str:
    """Return the warning that the law in force knows nothing of an office's whole regulation."""
    return (
        f"aturan kantor `{own.id}` tidak dipakai: `regulasi: {IN_FORCE}` melapiskan hukum nasional pada peraturan "
        f"bawaan. Tulis `regulasi: {own.id}`; atau tulis `dasar: {DEFAULT_REGULATION}` dalam aturan/{HEAD_NAME}, dan "
        "sisakan hanya yang berbeda"
    )


def describe_open_transition(fact: Fact, law: Regulation) -> str:
    """Return the warning that a date which the case lacks may keep it under an older law."""
    return (
        f"diputus menurut `{law.id}`; bila `{fact.id}` mendahului {law.berlaku_sejak.isoformat()}, hukum sebelumnya "
        f"yang berlaku, dan keputusannya lain. Isi `{fact.place}`"
    )


def list_lapses(regulation: Regulation, day: date) -> list[Peringatan]:
    """Return the warnings of `out_of_force` as notices."""
    return [Peringatan("hukum-tak-berlaku", text, tempat=(LAW,)) for text in out_of_force(regulation, day)]


def warn_old_law(regulations: Mapping[str, Regulation], day: date) -> tuple[Peringatan, ...]:
    """Return a note for a day more than a year after the newest national law that is encoded."""
    try:
        laws = regulations.laws if isinstance(regulations, Library) else ()
    except RuleError:  # a broken layer stops only the cases that choose it
        return ()
    if len(laws) < 2:
        return ()
    since, newest = laws[0]
    if f"{day.year - 1:04}{day.isoformat()[4:]}" <= since:
        return ()
    text = (
        f"hukum nasional terbaru yang dimuat, `{newest}`, berlaku sejak {since}, lebih dari setahun sebelum kasus ini; "
        "yang terbit sesudahnya tidak diterapkan. Periksa apakah ada, dan perbarui pbj-rules"
    )
    return (Peringatan("hukum-mungkin-berubah", text, tempat=(LAW,)),)


def out_of_force(regulation: Regulation, day: date) -> Iterator[str]:
    """Warnings that a regulation is not in force on a day.

    A case is walked under the regulation that it chose whatever its day, so that regulations can be compared.
    """
    for period in regulation.keberlakuan:
        if day < period.sejak:
            reason = f": {period.menurut}" if period.menurut else ""
            yield (
                f"tanggal kasus ({day.isoformat()}) mendahului berlakunya `{period.regulasi}`, yaitu sejak "
                f"{period.sejak.isoformat()}{reason}"
            )
        elif period.sampai is not None and day > period.sampai:
            yield (
                f"tanggal kasus ({day.isoformat()}) melewati berlakunya `{period.regulasi}`, yaitu sampai "
                f"{period.sampai.isoformat()}: sesudahnya berlaku `{period.pengganti}`"
            )


def _dates(law: Regulation, case: Case) -> Iterator[tuple[Override, date | None]]:
    """The transitional articles of a law, each with the date that the case gives for it."""
    for point in law.pengecualian.values():
        if point.peralihan is not None and point.menurut[0].regulasi == law.id:
            yield point, next(iter(case.fakta.get(point.peralihan.fakta, ())), None)


def _kept_from(law: Regulation, day: date, point: Override) -> str:
    """What the older law is, as the point says, belongs to it: it may be a guideline that is not here."""
    why = f"jadi hukum sebelumnya yang memutuskan: {point.menurut[0].pasal}"
    return f"{day.isoformat()} mendahului berlakunya `{law.id}`, {why}" + (f". {point.keterangan}".rstrip(". "))
