"""A warning about a case, with what a paper needs in order to repeat it."""

from __future__ import annotations

from typing import Final, NamedTuple

LAW: Final = "regulasi"
BLACKLIST: Final = "daftar_hitam"
DOUBTFUL_CALCULATION: Final = "hitungan-diragukan"  # its place is the id of a row
AMBIGUOUS_VALUE: Final = "nilai-bermakna-ganda"
DOUBTFUL_MATCH: Final = "daftar-hitam-ragu"
CHANGED_LIST: Final = "daftar-hitam-berubah"
STALE_LIST: Final = "daftar-hitam-usang"
UNREAD_ROWS: Final = "daftar-hitam-tak-terbaca"


class Notice(NamedTuple):
    """A sentence of `Result.peringatan`.

    Attributes:
        kode: Its stable code in `Paper.peringatan`; empty if it only tells how the case was routed.
        tempat: The place in the case that it is about. It reaches the papers that rest on that place.
    """

    kode: str
    pesan: str
    tempat: str = ""
