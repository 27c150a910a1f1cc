"""Chooses the law and the SOP that a case is walked under."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.notices import Peringatan
from pbj_rules.engine.evaluation.memory import memory_of
from pbj_rules.engine.language.python import compile_condition
from pbj_rules.engine.language.tree import symbols_of
from pbj_rules.engine.regulation.in_force import Ruling, law_in_force
from pbj_rules.engine.regulation.library import in_force
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.referrals import Procedure, Referral
from pbj_rules.errors import EvaluationError, InputError
from pbj_rules.values.spellings import find_mention

__all__ = ["find_diversion", "list_incomparable_sops", "route_case"]


def route_case(case: Case, ruling: Ruling, regulations: Mapping[str, Regulation], *, is_inside: bool = False) -> Ruling:
    """Return ``ruling``, or that of national law where its regulation has no SOP for the case.

    ``is_inside``: the case already stands in its SOP, so it need not show that a national procedure is the right one.
    Raises InputError where no loaded law has one.
    """
    own = ruling.regulation
    referral, start = find_diversion(case, case.sop, own), own.sop.get(case.sop)
    if referral is None and start is not None and _find_procedure(case, own) is None:
        return ruling
    is_beneath = own.id == in_force(regulations, case.tanggal).base
    if is_beneath:
        ruling = law_in_force(case, regulations, own)
    law = ruling.regulation
    sop = case.sop if is_inside and referral is None else _choose_sop(case, law, referral)
    why = _format_warning(case, referral) if referral else f"SOP `{case.sop}` tidak ada dalam `{own.id}`"
    if sop not in law.sop:
        message = f"{why}, dan hukum nasional yang mengaturnya pada {case.tanggal.isoformat()} tidak dimuat"
        raise InputError.of(message, path="sop", remedy="periksa `tanggal` dan `regulasi`", kode="sop-tidak-dikenal")
    if referral is None and sop != case.sop:
        why = f"SOP `{case.sop}` {'bukan untuk paket ini' if law.sop[case.sop].prosedur else 'tidak berdiri sendiri'}"
    elif referral is None and not is_beneath:
        return ruling
    dated = f" yang berlaku pada {case.tanggal.isoformat()}" if is_beneath else ""
    warning = f"{why}; yang dijalankan SOP `{sop}` menurut hukum nasional{dated}, `{law.nama}`"
    return Ruling(law, (*ruling.notices, Peringatan("", warning)), ruling.menunggu if sop == case.sop else None, sop)


def find_diversion(case: Case, sop: str, regulation: Regulation) -> Referral | None:
    """Return the referral by which a value of the case, such as its method, takes it away from an SOP."""
    for referral in regulation.rujukan.values():
        if sop in referral.sop and _get_value(case, referral) in referral.nilai:
            return referral
    return None


def list_incomparable_sops(case: Case, regulation: Regulation) -> Iterator[str]:
    """Yield the SOPs whose national rules are not for this case, as its free text names a referred value."""
    for referral in regulation.rujukan.values():
        fact = regulation.fakta.get(referral.fakta)
        if fact is not None and fact.disebut_dalam and _get_value(case, referral) is None:
            part, _, name = fact.disebut_dalam.partition(".")
            if (text := case.part(part).get(name)) and find_mention(str(text), fact.mentions) in referral.nilai:
                yield from referral.tanpa_perbedaan


def _choose_sop(case: Case, law: Regulation, referral: Referral | None) -> str:
    stage = case.sop
    if referral is None:
        procedure = _find_procedure(case, law)
        if procedure is None:
            return case.sop
        # A case that names a procedure is routed like any other, so that it cannot walk the wrong one.
        referral, stage = law.rujukan[procedure.rujukan], procedure.tahap
        if _get_value(case, referral) not in (None, *referral.nilai):
            return stage or referral.sop[0]
    values = memory_of(case, law).constants
    hooks = law.prosedur
    matching = [
        name
        for name, hook in hooks.items()
        if hook.rujukan == referral.id
        and hook.tahap in ("", stage)
        and all(symbol.name in values for symbol in symbols_of(hook.jika))
        and compile_condition(hook.jika)(values, {})
    ]
    matching = [name for name in matching if hooks[name].tahap] or matching
    if len(matching) > 1:
        raise EvaluationError(f"SOP {' dan '.join(matching)} sama-sama berlaku: pisahkan `jika` dalam `prosedur`-nya")
    return matching[0] if matching else referral.cadangan


def _find_procedure(case: Case, law: Regulation) -> Procedure | None:
    """Return the procedure that a case starts at; a part stands for its whole once the case can be referred."""
    for name, hook in law.prosedur.items():
        if name == case.sop or (case.sop in hook.bagian and _get_value(case, law.rujukan[hook.rujukan])):
            return hook
    return None


def _get_value(case: Case, referral: Referral) -> object:
    part, _, name = referral.fakta.partition(".")
    return case.part(part).get(name)


def _format_warning(case: Case, referral: Referral) -> str:
    return referral.pesan.replace("{nilai}", str(_get_value(case, referral)))
