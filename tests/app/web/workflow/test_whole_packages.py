"""A package of which little is known is filled in paper by paper: whatever says that it is complete can leave."""

from __future__ import annotations

import pytest

from pbj_rules.app.desk import Desk
from pbj_rules.app.editor.filling import Filling
from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.documents.forms.form import FormValue
from pbj_rules.runtime.resources import samples_directory

WHO = "Staf Contoh"
ANSWERS = ("kasus", "sop", "tanggal", "fakta")
# What somebody types who knows nothing but what kind of value is asked for.
TYPED = {
    "tanggal": "1/4/2020",
    "rupiah": "800 juta",
    "jumlah": "1",
    "bilangan": "10",
    "ya-tidak": "ya",
    "nip": "000000000000000101",
    "npwp": "000000000000001",
    "ukuran": "10 unit",
}


def issue(desk: Desk, package: int, paper: str) -> None:
    """Fills in a paper and issues it, with a reason for whatever a check says."""
    sheet, clerk = Sheet(desk.package(package), paper), Filling(desk, package, paper, WHO)
    while place := next(iter((*sheet.blanks, *(one.place for one in sheet.waits_for))), ""):
        values = {**sheet.form.values, **{one.place: one for one in sheet.unseen}}
        sheet = clerk.type({place: typed(values[place])}, {})
        assert place not in sheet.blanks
    clerk.explain({one.id: "Isinya hanya contoh" for one in sheet.held_back_by})
    desk.issue(package, WHO, paper)


def typed(one: FormValue) -> str:
    return one.choices[0] if one.choices else TYPED.get(one.kind, "Contoh")


@pytest.mark.slow
@pytest.mark.parametrize(
    "sample",
    [
        "persiapan-pemilihan/dokumen-lengkap-pascakualifikasi",
        "pelaksanaan-kontrak/barang-dikirim-dengan-spp",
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
