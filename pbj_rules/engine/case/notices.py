"""A warning about a case or a paper. One without a code only tells how the case was routed."""

from __future__ import annotations

from typing import Any, Final, Literal

from attrs import field, frozen

LAW: Final = "regulasi"
BLACKLIST: Final = "daftar_hitam"
DOUBTFUL_CALCULATION: Final = "hitungan-diragukan"  # its place is the id of a row
UNCLEAR: Final = "hitungan-tidak-jelas"
AMBIGUOUS_VALUE: Final = "nilai-bermakna-ganda"
DOUBTFUL_MATCH: Final = "daftar-hitam-ragu"
CHANGED_LIST: Final = "daftar-hitam-berubah"
STALE_LIST: Final = "daftar-hitam-usang"
UNREAD_ROWS: Final = "daftar-hitam-tak-terbaca"


@frozen
class Peringatan:
    """Something that the signer of a paper should know.

    Attributes:
        kode: Its kind, which never changes with the wording of ``pesan``.
        tingkat: ``salah`` stops a draft from being issued, ``periksa`` asks for a look, ``info`` only tells.
        tempat: The paths of the values that it is about.
        pemeriksaan: The id of the check, for a finding or a check that could not run.
    """

    kode: str
    pesan: str
    tingkat: Literal["salah", "periksa", "info"] = "periksa"
    tempat: tuple[str, ...] = ()
    pemeriksaan: str = ""
    # For the views of `Paper`: the values that `nilai_contoh` gives, and whether `catatan` says it.
    nilai: tuple[str, ...] = field(default=(), eq=False, repr=False, kw_only=True)
    is_noted: bool = field(default=True, eq=False, repr=False, kw_only=True)

    def to_dict(self) -> dict[str, Any]:
        """Return it as JSON values."""
        return {
            "kode": self.kode,
            "pesan": self.pesan,
            "tingkat": self.tingkat,
            "tempat": list(self.tempat),
            "pemeriksaan": self.pemeriksaan,
        }
