"""Cases for review drafts, and their cover sheets."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from pbj_rules import Engine
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.review.approval.cover_sheet import ReviewSheet
from tests.documents.cases import COVERING, every_case
from tests.documents.reading_review import shared_reference

EVERY = every_case(COVERING[::2])
LOCAL: dict[str, Any] = {
    "kasus": "setelan",
    "sop": "prakualifikasi",
    "tanggal": "2020-04-01",
    "parameter": {"kuorum_peserta": 2},
    "paket": {"nama": "Perencanaan Gedung Contoh", "jenis": "konsultansi", "pagu": 12_000_000_000},
    "fakta": {"jumlah_peserta": 2, "jumlah_lulus": 3},
}


def sheet_of(engine: Engine, office: Profile, mapping: Mapping[str, Any]) -> ReviewSheet:
    return shared_reference(engine, office, mapping).sheet(file="kasus.yaml")
