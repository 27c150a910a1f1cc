"""Packages stored by 0.4.0, whose rules take every decision on the case's date, keep their decisions and papers."""

from datetime import timedelta
from itertools import product

import pytest

from pbj_rules import Office, with_values
from pbj_rules.cli.main import main
from pbj_rules.runtime.resources import samples_directory
from tests.office.old_folders import edit, load, restore_desk
from tests.releases.fixtures import PERBUP, unpack
from tests.releases.full_office import WHO

WARNING = "hari-keputusan-berbeda"
FIRM, AUDITOR, SAME_VERDICT = 1, 2, 3  # see dated_packages.py


@pytest.fixture
def desk(tmp_path):
    return restore_desk("stores/dated-packages.tar.xz", tmp_path)


def list_levels(package):
    return [one.tingkat for one in package.result.pemeriksaan if one.id == WARNING]


def find_decision(package, name):
    return next(one for one in package.result.keputusan if one.id == name)


def test_a_pinned_decision_stays_and_is_warned_of(desk):
    firm, auditor = desk.package(FIRM), desk.package(AUDITOR)
    assert find_decision(firm, "daftar-hitam").nilai == "tidak-masuk"
    assert str(find_decision(auditor, "masa-audit").hasil["masa_audit_selesai"]) == "2020-10-14"
    assert list_levels(firm) == list_levels(auditor) == ["periksa"]
    assert not list_levels(desk.package(SAME_VERDICT))


def test_the_current_rules_decide_anew_and_ask_for_a_correction(desk):
    package = desk.move_rules(AUDITOR, WHO, "Mengikuti tanggal surat")
    assert str(find_decision(package, "masa-audit").hasil["masa_audit_selesai"]) == "2020-11-18"
    assert not list_levels(package)
    assert package.pending


def test_an_issued_clearance_that_the_current_rules_refute_is_not_left_unremarked(desk):
    package = desk.move_rules(FIRM, WHO, "Mengikuti tanggal pengecekan")
    assert find_decision(package, "daftar-hitam").nilai == "masuk"
    assert package.pending or package.result.pemeriksaan


@pytest.mark.parametrize("archive", ["stores/dated-packages.tar.xz", "66e6e69/office.tar.xz"])
def test_the_upgrade_alone_asks_for_no_correction(archive, tmp_path):
    packages = restore_desk(archive, tmp_path).packages()
    pending = [f"{package.case.kasus}: {one.pesan}" for package in packages for one in package.pending]
    assert packages
    assert not pending, "\n".join(pending)


@pytest.mark.parametrize(
    ("name", "letter", "checklist"),
    [
        ("registrasi-auditor/akun-auditor-dengan-surat-lengkap", "surat-info-akun", "checklist-berkas-auditor"),
        ("registrasi-penyedia/pendaftaran-dengan-naskah-lengkap", "hasil-daftar-hitam", "checklist-penyedia"),
    ],
)
def test_the_first_rules_date_a_letter_on_their_day_with_or_without_a_schedule(tmp_path, name, letter, checklist):
    rules = unpack("ca2de4e/files.tar.xz", tmp_path) / "rules" / PERBUP
    (tmp_path / "kantor").mkdir()
    rules = rules.rename(tmp_path / "kantor" / "aturan")
    edit(rules / "regulasi.yaml", f"id: {PERBUP}", "id: lama")
    assert main(["upgrade", str(rules)]) == 0
    office = Office.open(tmp_path / "kantor")
    sample = load(samples_directory() / f"{name}.yaml")
    began = sample["tanggal"]
    undated = with_values(sample, {"regulasi": "lama", f"isian.{letter}.tanggal": None})
    for announced, checked_on in product((None, began), (None, began + timedelta(days=3))):
        values = {f"isian.{checklist}.tanggal": checked_on}
        if announced:
            values["isian.jadwal.pengumuman"] = announced
        prepared = office.prepare(with_values(undated, values))
        (paper,) = prepared.render(only=[letter], final=True)
        assert paper.tanggal == began
        assert not list_levels(prepared)
