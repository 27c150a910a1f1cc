"""Names the missing evaluation method in a refusal, in place of each rank that would follow from it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from pbj_rules.errors import Problem
from pbj_rules.inputs.places import strip_indexes
from pbj_rules.office.case_view import CaseView

_RANK: Final = "penyedia.penawaran.peringkat"
_METHOD: Final = "metode_evaluasi"


def name_missing_method(problems: Sequence[Problem], view: CaseView) -> list[Problem]:
    """Return the problems with one about the method in place of those about ranks, if that is why nobody is ranked."""
    others = [problem for problem in problems if strip_indexes(problem.path) != _RANK]
    scoring = view.office.templates.fields.scoring
    bids = [bidder["penawaran"] for bidder in view.typed.penyedia if bidder.get("penawaran")]
    is_unranked = bool(bids) and all("harga" in bid and "peringkat" not in bid for bid in bids)
    if len(others) == len(problems) or scoring is None or not is_unranked:
        return list(problems)
    if view.profile.score_bids(view.case).terms.get(_METHOD, "") is not None:
        return list(problems)
    place = f"isian.{scoring.paper}.{_METHOD}"
    cause = Problem(
        "metode evaluasi belum disebut, jadi penawaran tidak dapat diberi peringkat",
        path=place,
        expected="teks, mis. `Harga terendah`",
        remedy=f"isi `{place}`; atau isi `penawaran.peringkat` setiap penyedia yang lulus",
        kode="naskah-belum-lengkap",
    )
    return [cause, *others]
