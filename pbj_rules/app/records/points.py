"""The points of a legal review. They are stored as acts in the package's history, and read back from it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from attrs import asdict, evolve, fields_dict, frozen

from pbj_rules.app.permissions.redaction import PUBLIC_SUMMARY
from pbj_rules.documents.templates.changes import Rewording
from pbj_rules.office.issuing.review_points import ACT, read_stored_points
from pbj_rules.review.remarks.model import Remark, Source
from pbj_rules.store import Change

__all__ = ["ACT", "Point", "count_open", "describe_act", "read_points"]


@frozen
class Point:
    """A remark on a package. ``keadaan``: terbuka, diterima, selesai or ditolak.

    ``judul`` names its paper and ``berkas`` its upload; ``lama``: that was a draft of an older state.
    ``revisi`` is the change that accepted its value. ``di_naskah_ini``: its ``ubah_kata`` was accepted.
    """

    id: int
    remark: Remark
    judul: str
    dicatat_oleh: str
    berkas: str = ""
    lama: bool = False
    keadaan: str = "terbuka"
    ditutup_oleh: str = ""
    alasan: str = ""
    revisi: int | None = None
    di_naskah_ini: bool = False

    @property
    def is_open(self) -> bool:
        return self.keadaan == "terbuka"

    @property
    def is_granted(self) -> bool:
        """Whether it was closed as accepted or done."""
        return self.keadaan in ("diterima", "selesai")

    @property
    def paper(self) -> str:
        """The paper that it is about; a remark on the review sheet may lead to one."""
        return self.remark.formulir or self.remark.naskah

    def reopen(self) -> Point:
        """Return it as it was before it was closed."""
        return evolve(self, keadaan="terbuka", ditutup_oleh="", alasan="", revisi=None, di_naskah_ini=False)

    def to_dict(self) -> dict[str, Any]:
        """Return it as JSON values, with the keys of its remark."""
        return asdict(self, filter=lambda key, _: key.name != "remark") | self.remark.to_dict()


def read_points(history: Sequence[Change]) -> tuple[Point, ...]:
    """Return the points in their latest state, the oldest first. Undoing an accepted value reopens its point."""
    stored = read_stored_points(history)
    return tuple(_parse_point(point).reopen() if is_undone else _parse_point(point) for point, is_undone in stored)


def count_open(history: Sequence[Change]) -> int:
    """Return how many points block a sign-off."""
    return sum(one.is_open for one in read_points(history))


def describe_act(summary: str, points: Sequence[Point]) -> dict[str, Any]:
    """Return the details of an act that adds or closes points. Readers who lack a secret get none of their words."""
    return {
        "ringkasan": summary,
        PUBLIC_SUMMARY: "Catatan tinjauan hukum diperbarui",
        "akibat": [[f"Catatan {one.id}, {one.judul}", "", str(one.remark)] for one in points],
        "butir": [one.to_dict() for one in points],
    }


def _parse_point(stored: Mapping[str, Any]) -> Point:
    remark = {key: stored[key] for key in stored.keys() & fields_dict(Remark)}
    remark["sumber"] = tuple(Source(**one) for one in stored["sumber"])
    remark["ubah_kata"] = tuple(Rewording(**change) for change in stored.get("ubah_kata", ()))
    return Point(remark=Remark(**remark), **{key: stored[key] for key in stored.keys() & fields_dict(Point)})
