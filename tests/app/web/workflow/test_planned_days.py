"""An issued paper keeps the date that it took from the schedule."""

from pbj_rules.runtime.resources import samples_directory
from tests.support.desk_fixtures import desk_in_december  # noqa: F401


def test_a_later_date_does_not_move_an_issued_paper(desk):
    case = desk.office().engine.read(samples_directory() / "pengadaan-langsung" / "spk-lengkap-barang.yaml")
    package = desk.begin(case.to_dict(), "Staf Contoh")
    planned = package.prepared.case.isian["hps"]["tanggal"]
    desk.issue(package.id, "Staf Contoh", "hps")
    changed = desk.fill(package.id, "Staf Contoh", {"isian.undangan-langsung.tanggal": "2026-11-02"})
    assert changed.prepared.case.isian["hps"]["tanggal"] == planned
