"""A case whose papers are ready to issue, and a desk on their day."""

from datetime import UTC, datetime

import pytest
from attrs import evolve

from tests.documents.papers.officials import SAMPLE

CASE = {
    **{key: SAMPLE[key] for key in ("kasus", "tanggal", "paket")},
    "sop": "persiapan-pengadaan",
    "fakta": {"spek_rab_disetujui": True, "perlu_pendampingan": False},
    "isian": {
        "hps": {**SAMPLE["isian"]["hps"], "tanggal": "2020-07-01"},
        "persetujuan-spek-rab": {"nomor": "1/PA", "tanggal": "2020-06-30"},
    },
}


@pytest.fixture(name="desk")
def desk_in_july(desk):
    """On the day of the HPS, so that no paper until then is dated in the future."""
    return evolve(desk, now=lambda: datetime(2020, 7, 1, 9, tzinfo=UTC))
