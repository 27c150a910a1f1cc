"""Where an office's settings depart from national law, which they never alter."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator, Mapping
from datetime import date
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.engine.analysis.enumerating import Enumeration
from pbj_rules.engine.language.saying import say
from pbj_rules.engine.language.tree import Not, Or, symbols_of
from pbj_rules.engine.regulation.checks import Severity
from pbj_rules.engine.regulation.citations import Citation, Setting
from pbj_rules.engine.regulation.decisions import Branch, Decision
from pbj_rules.engine.regulation.grounds import source_of
from pbj_rules.engine.regulation.library import Library
from pbj_rules.engine.regulation.model import Regulation

__all__ = ["OfficeConflict", "find_office_conflicts"]

_GONE: Final = "ditiadakan"


@frozen
class OfficeConflict:
    """What the office (``kantor``) and the law ``regulasi`` (``nasional``) say of one thing, with the article."""

    setelan: Setting
    judul: str
    kantor: str
    nasional: str
    regulasi: str
    pasal: str
    kutipan: str

    def __str__(self) -> str:
        return (
            f"{self.judul}: {self.kantor} menurut {self.setelan.sumber}, tetapi {self.nasional} menurut {self.pasal}."
        )

    def to_dict(self) -> dict[str, Any]:
        """Return it as plain values."""
        setting = self.setelan
        since = setting.sejak.isoformat() if setting.sejak else None
        said = {key: getattr(self, key) for key in ("judul", "kantor", "nasional", "regulasi", "pasal", "kutipan")}
        return {"jenis": setting.jenis, "id": setting.id, "sejak": since, "dasar_hukum": setting.dasar_hukum, **said}


def find_office_conflicts(
    library: Library, since: date = date.min, among: Container[str] | None = None
) -> tuple[OfficeConflict, ...]:
    """Compare each setting with every law in force during it, from ``since`` on. Raises RuleError.

    A stricter number counts too. Where several laws say the same, the newest is cited, a Perpres before its
    guideline. ``among``: as for `Library.list_versions`.
    """
    if library.national is library.on(date.min):
        return ()
    found: dict[tuple[Setting, str], OfficeConflict] = {}
    for start, name in library.list_versions(since, among):
        if not next(iter(library.on(start).values())).setelan:
            continue
        own, law = library.on(start)[name], library.national[name]
        for setting in own.setelan.values() if law.pengecualian else ():
            if setting.is_enacted or setting.jenis not in _COMPARERS:  # a deadline is compared by its parameter
                continue
            compare = _COMPARERS[setting.jenis]
            for one in compare(setting, own, law):
                beneath = compare(setting, own, library.national[law.nama]) if law.nama != law.id else ()
                found[setting, one.nasional] = next((other for other in beneath if other.nasional == one.nasional), one)
        local = next(iter(library.on(start).values()))
        for setting in (one for one in local.setelan.values() if one.hanya_daerah and law.pengecualian):
            found |= {(setting, one.nasional): one for one in _compare_local_branch(setting, local, law)}
    return tuple(found.values())


def _compare_parameter(setting: Setting, own: Regulation, law: Regulation) -> Iterator[OfficeConflict]:
    ours, lawful = own.parameter.get(setting.id), law.parameter.get(setting.id)
    if ours is not None and lawful is not None and ours.nilai != lawful.nilai:
        branches = (one for row in lawful.baris for decision in law.row(row).keputusan for one in decision.cabang)
        readers = [one.citation for one in branches if any(name.name == ours.id for name in symbols_of(one.jika))]
        cited = _cite(lawful.citation, *readers) or (lawful.menurut, "")
        if cited[0]:
            yield OfficeConflict(setting, lawful.judul, ours.amount, lawful.amount, law.nama, *cited)


def _compare_branch(setting: Setting, own: Regulation, law: Regulation) -> Iterator[OfficeConflict]:
    ours = next((branch for _, branch in _find_branch(own, setting)), None)
    for decision, lawful in _find_branch(law, setting):
        cited = _cite(lawful.citation, *(one.citation for one in decision.cabang))
        if cited is None:
            continue
        is_rerouted = ours is not None and (ours.lanjut, ours.status) != (lawful.lanjut, lawful.status)
        if ours is None or is_rerouted or ours.nilai != lawful.nilai or _can_differ(ours, lawful, own):
            said = _describe(ours, is_rerouted) if ours is not None else _GONE
            yield OfficeConflict(setting, decision.judul, said, _describe(lawful, is_rerouted), law.nama, *cited)


def _compare_local_branch(setting: Setting, own: Regulation, law: Regulation) -> Iterator[OfficeConflict]:
    """National law may split an outcome over several branches, so they are compared as one."""
    for (_, ours), (decision, lawful) in zip(_find_branch(own, setting), _find_branch(law, setting), strict=False):
        whole = evolve(lawful, jika=Or(tuple(one.jika for one in decision.cabang if one.nilai == lawful.nilai)))
        both = evolve(law, fakta={**own.fakta, **law.fakta}, parameter={**own.parameter, **law.parameter})
        cited = _cite(lawful.citation, *(one.citation for one in decision.cabang))
        if cited and _can_differ(ours, whole, both):
            yield OfficeConflict(
                setting, decision.judul, _describe(ours, False), _describe(whole, False), law.nama, *cited
            )


def _compare_check(setting: Setting, own: Regulation, law: Regulation) -> Iterator[OfficeConflict]:
    """Only a weakened check conflicts: it lets a final paper through that breaks the law."""
    ours, lawful = own.pemeriksaan.get(setting.id), law.pemeriksaan.get(setting.id)
    if lawful is None or lawful.tingkat is not Severity.WRONG or (ours and ours.tingkat is Severity.WRONG):
        return
    sources = (source_of(passage, law) for name in lawful.dasar for passage in law.dasar_pemeriksaan[name].menurut)
    if source := next((one for one in sources if one and one.sejak and one.in_force(own.first_day)), None):
        said = "hanya ditanyakan" if ours else _GONE
        title = f"Pemeriksaan {setting.id}"
        yield OfficeConflict(setting, title, said, "merupakan kesalahan", law.nama, source.sumber, source.bunyi)


def _find_branch(regulation: Regulation, setting: Setting) -> Iterator[tuple[Decision, Branch]]:
    rows = regulation.sop[setting.sop].baris.values() if setting.sop in regulation.sop else ()
    for decision in (decision for row in rows for decision in row.keputusan):
        yield from ((decision, branch) for branch in decision.cabang if branch.aturan == setting.id)


def _can_differ(one: Branch, other: Branch, regulation: Regulation) -> bool:
    solve = Enumeration(regulation).solve
    return any(solve((a.jika, Not(b.jika))) is not None for a, b in ((one, other), (other, one)))


def _describe(branch: Branch, with_target: bool) -> str:
    target = f" (lanjut ke {', '.join(filter(None, (branch.lanjut, branch.status)))})" if with_target else ""
    return f"{branch.nilai}{target} jika {say(branch.jika)}"


def _cite(*citations: Citation) -> tuple[str, str] | None:
    articles = (one.sumber.article(one.kutipan) for one in citations if one.sumber is not None)
    return next(((article.pasal, article.kutipan) for article in articles), None)


_COMPARERS: Final[Mapping[str, Callable[[Setting, Regulation, Regulation], Iterator[OfficeConflict]]]] = {
    "parameter": _compare_parameter,
    "aturan": _compare_branch,
    "pemeriksaan": _compare_check,
}
