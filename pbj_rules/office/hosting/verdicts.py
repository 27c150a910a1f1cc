"""Verifies a Word file against whichever register keeps the issued papers."""

from __future__ import annotations

from os import PathLike
from typing import Final

from attrs import evolve

from pbj_rules.errors import refuse_argument
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.registers import RegisteredCase
from pbj_rules.review.approval.cover_sheet import SHEET
from pbj_rules.review.filing.verifying import Verification, verify_paper
from pbj_rules.review.verification.by_case import CaseReference, has_unknown_number

_NO_RECORD: Final = (
    "naskah bernomor ini tidak ada dalam rekaman kasusnya; bila baru terbit, "
    "panggil `prepare` lagi dengan `issued` yang memuat `Paper.record`-nya"
)
_NO_REGISTER: Final = "tidak ada catatan kantor untuk dibandingkan, jadi naskah ini belum tentu pernah terbit"
_NOT_RECORDED: Final = "tidak ada dalam rekaman kasusnya, jadi belum terbit"


def verify_in_office(
    office: OfficeParts, file: str | PathLike[str] | bytes, reference: CaseReference | None
) -> Verification:
    """Compare a file with what an office's store issued, else with ``reference``. Raises InputError."""
    if not office.keeps_numbers:
        return _explain_unissued(verify_paper(file, reference), _NO_REGISTER)
    from pbj_rules.office.verification import Verifier  # the example office needs no store

    return Verifier(office.store).verify_file(file, reference)


def verify_for_case(case: RegisteredCase, file: str | PathLike[str] | bytes) -> Verification:
    """Compare a file with what was issued for a case, else with what the case makes now. Raises InputError."""
    if not isinstance(file, str | PathLike | bytes):
        raise refuse_argument("file", file, "nama berkas, atau isinya: `paper.content`")
    if not case.is_kept_by_host:
        return verify_in_office(case.view.office, file, case.build_numbered_reference())
    from pbj_rules.office.verification import verify_recorded

    recorded = verify_recorded(file, case.records)
    if recorded is not None:
        return recorded
    unnumbered = evolve(case.build_reference(), register={})  # a number without a record proves nothing
    verdict = verify_paper(file, unnumbered)
    if not any(map(has_unknown_number, verdict.alasan)):
        return _explain_unissued(verdict, _NOT_RECORDED)
    differences = [reason for reason in verdict.alasan if not has_unknown_number(reason)]
    return evolve(verdict, alasan=(_NO_RECORD, *differences))


def _explain_unissued(verdict: Verification, reason: str) -> Verification:
    """Return a verdict that says why a paper is not valid although it is intact."""
    if verdict.putusan != "asli" or verdict.naskah == SHEET:
        return verdict
    return evolve(verdict, alasan=(*verdict.alasan, reason))
