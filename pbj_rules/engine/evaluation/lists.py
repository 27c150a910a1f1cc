"""The rows of a case's lists, as checks and calculations read them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from pbj_rules.engine.case.bids import ORIGIN, UNAGREED, choose_price, find_failed_invitation, find_failure
from pbj_rules.engine.case.columns import BIDS, LISTED, list_offered
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.conventions import BidTerms, Conventions
from pbj_rules.engine.language.rows import Row
from pbj_rules.engine.sanctions.identity import identify
from pbj_rules.engine.sanctions.screening import Match, screen_bidders
from pbj_rules.runtime.records import cached_property, frozen

__all__ = ["Bidders", "describe_absent_list", "find_screening_gap", "read_lists"]


def read_lists(case: Case, names: Iterable[str], conventions: Conventions) -> dict[str, tuple[Row, ...]]:
    """Return the rows of those named lists that the case gives in full."""
    lists = {}
    for name in names:
        rows = _read_bids(case, conventions.get_bid_terms()) if name == BIDS else _read_own_list(case, name)
        if rows is not None:
            lists[name] = rows
    return lists


def describe_absent_list(name: str) -> str:
    """Return what to do about a list that `read_lists` leaves out."""
    if name == BIDS:
        return "isi `penawaran` setiap penawar dalam `penyedia`, sebanyak penawaran yang dijawab"
    return f"isi daftar `{name}`"


def _read_own_list(case: Case, name: str) -> tuple[Row, ...] | None:
    part, _, key = name.partition(".")
    records = case.part(part).get(key)
    if records is None:
        return None
    return tuple(Row({**record, "ke": number}, f"{name}[{number}]") for number, record in enumerate(records, 1))


def _read_bids(case: Case, terms: BidTerms) -> tuple[Row, ...] | None:
    """Bids are typed one by one. They are all there once they are as many as the case has answered."""
    rows = Bidders(case, terms).list_having("penawaran")
    answered = [case.fakta[name][-1] for name in terms.counts if case.fakta.get(name)]
    return rows if len(rows) >= max(answered, default=1) else None


def find_screening_gap(case: Case, number: int) -> str:
    """Return the place that a firm without a match lacks to be cleared: a list, or its whole NPWP. Else it is empty."""
    if case.daftar_hitam is None or case.sumber_daftar_hitam.get("jumlah") == 0:
        return "daftar_hitam"
    return "" if identify(case.penyedia[number - 1]).whole else f"penyedia[{number}].npwp"


@frozen(eq=False)
class Bidders:
    """Makes a row of a firm and its bid."""

    case: Case
    terms: BidTerms

    def list_having(self, key: str) -> tuple[Row, ...]:
        """Return the rows of the firms that have some key, such as `penawaran`."""
        numbered = enumerate(self.case.penyedia)
        return tuple(self.build_row(index, index + 1) for index, firm in numbered if firm.get(key))

    def build_row(self, index: int, position: int) -> Row:
        """Return the row of one firm; ``position`` becomes its ``ke``."""
        firm, here = self.case.penyedia[index], f"penyedia[{index + 1}]"
        bid, qualified, proven = (firm.get(key, {}) for key in ("penawaran", "kualifikasi", "pembuktian"))
        valid, final = choose_price(bid, self.terms.evaluated), choose_price(bid, self.terms.final)
        passed = qualified.get("lulus")
        values = {**bid, **firm, "ke": position, "harga": bid.get(valid), "harga_akhir": bid.get(final)}
        values["lulus_kualifikasi"] = passed and proven.get("sesuai") is not False
        is_refuted = passed and not values["lulus_kualifikasi"]
        places = {key: f"{here}.penawaran.{key}" for key in list_offered() if key not in firm}
        places |= {"harga": f"{here}.penawaran.{valid}", "harga_akhir": f"{here}.penawaran.{final}"}
        places |= {"ke": "", "nilai_hitungan": ""}
        places["lulus_kualifikasi"] = f"{here}.pembuktian.sesuai" if is_refuted else f"{here}.kualifikasi.lulus"
        if (failure := find_failure(firm, here)) is not None:
            values["gugur"], places["gugur"] = failure.reason, failure.place
        values[UNAGREED], places[UNAGREED] = False, ""
        if (failure := find_failed_invitation(firm, here)) is not None:
            values |= {"gugur": failure.reason, UNAGREED: True, "memenuhi": None, "peringkat": None}
        if ORIGIN in bid:
            values["tahap_gugur"] = None  # checks compare what was typed; this one only follows
        return _BidderRow(values, here, places, self, index + 1)

    def screen(self, number: int) -> tuple[bool | None, str]:
        """Return whether a firm is listed on the day of its bid, else of the case, and the place that tells."""
        day = self.case.penyedia[number - 1].get("penawaran", {}).get("tanggal", self.case.tanggal)
        matches = [match for match in self._matches.get(number, ()) if match.first <= day <= match.last]
        if any(match.is_listed for match in matches):
            return True, f"penyedia[{number}].nama"
        doubts = [f"jawaban_daftar_hitam.{match.code}" for match in matches if match.is_listed is None]
        gap = doubts[0] if doubts else "" if matches else find_screening_gap(self.case, number)
        return (None, gap) if gap else (False, f"penyedia[{number}].nama")

    @cached_property
    def _matches(self) -> Mapping[int, list[Match]]:
        matches: dict[int, list[Match]] = {}
        for match in screen_bidders(self.case):
            matches.setdefault(match.bidder, []).append(match)
        return matches


class _BidderRow(Row):
    """Few readers ask whether a firm is listed, so the blacklist is searched only then."""

    __slots__ = ("_bidders", "_number")

    def __init__(
        self, values: Mapping[str, Any], path: str, places: Mapping[str, str], bidders: Bidders, number: int
    ) -> None:
        super().__init__(values, path, places)
        self._bidders = bidders
        self._number = number

    def place(self, key: str) -> str:
        return self._bidders.screen(self._number)[1] if key == LISTED else super().place(key)

    def __missing__(self, key: str) -> Any:
        return self._bidders.screen(self._number)[0] if key == LISTED else None
