"""A package of which little is known is filled in paper by paper: whatever says that it is complete can leave."""

from __future__ import annotations

import pytest

from pbj_rules.app.desk import Desk
from pbj_rules.runtime.resources import samples_directory
from tests.app.web.workflow.drafts import WHO, issue

ANSWERS = ("kasus", "sop", "tanggal", "fakta")


@pytest.mark.parametrize(
    "sample",
    [
        "persiapan-pemilihan/dokumen-lengkap-pascakualifikasi",
        pytest.param("pelaksanaan-kontrak/barang-dikirim-dengan-spp", marks=pytest.mark.lama),
        *(
            pytest.param(f"proses-utama/pengadaan-lengkap-{kind}", marks=pytest.mark.lama)
            for kind in ("barang", "konsultansi")
        ),
    ],
)
def test_every_paper_of_a_new_package_can_be_filled_in_and_issued(desk: Desk, sample: str) -> None:
    known = desk.office().engine.read(samples_directory() / f"{sample}.yaml").to_dict()
    about = {
        "nama": "Contoh",
        "tahun_anggaran": 2020,
        "perangkat_daerah": "Dinas Rekaan",
        "jenis": known["paket"]["jenis"],
    }
    begun = desk.begin({key: known[key] for key in ANSWERS} | {"paket": about}, WHO)
    for paper in begun.produced:
        issue(desk, begun.stored.id, paper)
    states = {one.id: one.keadaan for one in desk.package(begun.stored.id).papers}
    assert {states[paper] for paper in begun.produced} == {"terbit"}
