"""Judges every procurement method for a planned package."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, Final

from attrs import asdict, evolve, frozen

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.referrals import Referral
from pbj_rules.engine.result import Keputusan
from pbj_rules.errors import InputError, Problem

__all__ = ["MethodOption", "find_referral", "judge_method", "judge_methods", "list_methods"]

_NOT_JUDGED: Final = "tidak-dicakup"


@frozen
class MethodOption:
    """What the law says of one method for a package.

    Attributes:
        metode: The value for ``paket.metode``.
        nama: The name that staff know.
        boleh: Whether kind and value allow it. False also for a method that the rules do not judge.
        alasan: Why, and the conditions that a plan cannot show.
        pasal: The article behind that.
        dicakup: Whether the rules have a procedure for it.
        keputusan: The decisions that need no further facts; the first is whether the method fits.
    """

    metode: str
    nama: str
    boleh: bool
    alasan: str
    pasal: str
    dicakup: bool
    keputusan: tuple[Keputusan, ...]

    @property
    def dilarang(self) -> bool:
        """Whether the law rules it out, as opposed to allowing it or not being checked."""
        return not self.boleh and self.keputusan[0].nilai != _NOT_JUDGED

    def to_dict(self) -> dict[str, Any]:
        """Return it as JSON values, with the outcome of each decision by its id."""
        outcomes = {one.id: one.nilai for one in self.keputusan}
        return asdict(self, recurse=False) | {"dilarang": self.dilarang, "keputusan": outcomes}


def list_methods(engine: Engine, tanggal: date | str, paket: Mapping[str, Any]) -> tuple[MethodOption, ...]:
    """Return every method, judged by the law in force; nothing under rules that know no methods.

    Args:
        engine: Such as `Office.engine`.
        tanggal: The date of the package.
        paket: As in a case file: ``jenis``, and ``pagu`` or ``hps``.

    Raises:
        InputError: A value is invalid or missing.
    """
    referral = find_referral(engine)
    if referral is None:
        return ()
    case = engine.read({"kasus": referral.id, "sop": referral.cadangan, "tanggal": tanggal, "paket": paket})
    return judge_methods(engine, case)


def find_referral(engine: Engine) -> Referral | None:
    """Return the referral that routes by method; None under rules that know no methods."""
    return next(iter(engine.regulation.rujukan.values()), None)


def judge_methods(engine: Engine, case: Case) -> tuple[MethodOption, ...]:
    """Like `list_methods`, with the law and the parameters of a case."""
    referral = find_referral(engine)
    if referral is None:
        return ()
    return tuple(judge_method(engine, case, referral, one) for one in engine.regulation.fakta[referral.fakta].nilai)


def judge_method(engine: Engine, case: Case, referral: Referral, method: str) -> MethodOption:
    """Judge one method for a case. Raises InputError if its kind or value is missing."""
    case = evolve(case, sop=referral.cadangan).with_field(referral.fakta, method)
    result, law = engine.evaluate(case), engine.ruling(case).regulation
    if not result.keputusan:
        missing = (law.fakta[one.fakta] for one in result.menunggu)
        raise InputError(Problem(f"{one.judul} belum diisi", path=one.place, remedy=one.pertanyaan) for one in missing)
    fit = result.keputusan[0]
    row = law.row(fit.baris)
    branch = next(one for one in row.keputusan[0].cabang if one.aturan == fit.aturan)
    return MethodOption(
        metode=method,
        nama=law.fakta[referral.fakta].ejaan.get(method, (method,))[0],
        boleh=branch.status is None,
        alasan=branch.citation.penjelasan,
        pasal=fit.sumber.pasal if fit.sumber is not None else "",
        dicakup=engine.ruling(evolve(case, sop=referral.sop[0])).sop != referral.cadangan,
        keputusan=tuple(one for one in result.keputusan if law.row(one.baris).sop == row.sop),
    )
