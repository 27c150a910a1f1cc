"""The warning that national law reverses a decision of a case for which nobody chose a law."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Final

from attrs import evolve

from pbj_rules.engine.case.notices import LAW
from pbj_rules.engine.regulation.in_force import IN_FORCE
from pbj_rules.office.checking.lone_decisions import try_decision

if TYPE_CHECKING:
    from pbj_rules.engine.case.model import Case
    from pbj_rules.engine.model import Engine
    from pbj_rules.engine.result import Perbedaan
    from pbj_rules.office.parts import OfficeParts

_SETTING_HOLDS: Final = "Setelan lokal tetap berlaku pada kedua pilihan"


def is_law_unchosen(engine: Engine, case: Case) -> bool:
    """Return whether a case follows the default law, which neither it nor its office's profile names."""
    return case.regulasi_bawaan and case.regulasi == engine.regulation.id != engine.office_law


def warn_reversal(office: OfficeParts, case: Case, difference: Perbedaan) -> list[str]:
    """Return the warning about a difference; none if national law only asks more, or names the same signer."""
    if difference.nilai_berlaku == "" or _has_same_signer(office, case, difference):
        return []
    national = f"memutus `{difference.nilai_berlaku}`" if difference.nilai_berlaku else "tidak mengenal langkah itu"
    setting = _describe_setting(office.engine, case, difference)
    # A case that was saved or issued before its office chose a law stays under the default.
    silent = "Kasus dan profil" if office.engine.office_law is None else "Kasus ini"
    return [
        f"{silent} tidak memilih peraturan, jadi “{difference.judul}” diputus `{difference.nilai}` menurut "
        f"`{case.regulasi}`; hukum nasional yang berlaku {national} ({difference.pasal}). {setting}"
        f"Pilihlah: `{LAW}: {IN_FORCE}` atau `{LAW}: {case.regulasi}`"
    ]


def _describe_setting(engine: Engine, case: Case, difference: Perbedaan) -> str:
    """Return what choosing national law would give, if a local setting overrides that law; else an empty text."""
    has_setting = engine.national is not engine or bool(case.parameter)
    if not has_setting or difference.keputusan is None:
        return ""
    chosen = evolve(case, regulasi=IN_FORCE, regulasi_bawaan=False)
    decision = try_decision(engine, difference.keputusan, chosen)
    if decision is None or decision.nilai == difference.nilai_berlaku:
        return ""
    if decision.nilai == difference.nilai:
        return f"{_SETTING_HOLDS}, jadi hasilnya sama. "
    return f"{_SETTING_HOLDS}, jadi dengan `{LAW}: {IN_FORCE}` hasilnya `{decision.nilai}`. "


def _has_same_signer(office: OfficeParts, case: Case, difference: Perbedaan) -> bool:
    """Return whether national law narrows a joint role to one of its officials, and no other is named to sign."""
    roles = office.templates.definitions.roles
    joint = roles.default_appointer.replace("_", "-")
    if difference.nilai != joint or difference.nilai_berlaku not in roles.appointers:
        return False
    find_holder = partial(office.defaults.resolve_official, case)
    signer = roles.choose_appointer(case.pejabat, find_holder, ())
    return signer == difference.nilai_berlaku or not find_holder(signer)
