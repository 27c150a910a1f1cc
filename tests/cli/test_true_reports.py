"""`pbj diff` and `pbj check` tell an office what its change does."""

import json
import re
import shutil
from pathlib import Path

import pytest

from pbj_rules import Office
from pbj_rules.audit.proofs.rule_effects import find_rule_effects
from pbj_rules.cli.main import main
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import samples_directory
from tests.engine.regulation.amendments.authoring import HEADING, PERBUP, write_rules, write_template
from tests.journeys.customised_office.office import read_profile, write_profile
from tests.support.office_fixtures import folder_at_same_path  # noqa: F401

TENDER = samples_directory() / "proses-utama/tender-yang-diketik.yaml"
DIRECT = samples_directory() / "pengadaan-langsung/spk-lengkap-barang.yaml"
LEAVE_RULES = Path(__file__).parents[2] / "docs/contoh/kecamatan-misal/aturan"
LIMITS = "parameter: [{id: batas_langsung_barang, nilai: 100000000}, {id: ambang_pa_umum, nilai: 2000000000}]"
REPRIMAND = """
dokumen: [{id: teguran, judul: Teguran, jenis: surat}]
sop:
  - sop: pelaksanaan-kontrak
    baris: [{label: "12", dokumen: [%s{id: teguran, jika: keputusan.pemeriksaan-hasil = tidak-sesuai}]}]
"""


def run_diff(folder, case, capsys):
    write_rules(folder / "aturan", ubah=HEADING + LIMITS)
    assert main(["diff", PERBUP, str(folder / "aturan"), "--kasus", str(case), "--json"]) == 0
    return json.loads(capsys.readouterr().out)


def run_check(folder, capsys):
    assert main(["check", "--kantor", str(folder)]) == 0
    return " ".join("".join(capsys.readouterr()).split())


def test_diff_renders_each_side_under_its_own_rules(folder, capsys):
    (effect,) = run_diff(folder, TENDER, capsys)["kasus"]
    reworded = " ".join(effect["berbunyi_lain"]).lower()
    assert "hasil pemilihan" in reworded
    assert "penetapan pemenang" in reworded


def test_diff_judges_a_case_under_its_own_law(folder, capsys):
    report = run_diff(folder, DIRECT, capsys)
    assert (report["banyak_kasus"], report["kasus_di_luar"]) == (1, 0)
    (effect,) = report["kasus"]
    assert not effect["sama"]


def test_diff_counts_a_named_case_that_neither_side_can_judge(folder, capsys):
    edited = shutil.copytree(LEAVE_RULES, folder.with_name("cuti"))
    table = (edited / "cuti.yaml").read_text(encoding="utf-8")
    write_rules(edited, cuti=table.replace("5 menit", "10 menit"))
    assert main(["diff", str(LEAVE_RULES), str(edited), "--kasus", str(DIRECT), "--json"]) == 0
    report = json.loads(capsys.readouterr().out)
    assert (report["banyak_kasus"], report["kasus_di_luar"], report["kasus"]) == (0, 1, [])


def test_check_reports_settings_that_a_paper_does_not_read(folder, capsys):
    profile = read_profile(folder)
    papers = ["sppbj", "spk", "kontrak", "ba-hasil-langsung"]
    profile["dasar_hukum"].append({"teks": "Edaran 31", "berlaku_sejak": "2020-01-01", "naskah": papers})
    write_profile(folder, profile)
    printed = run_check(folder, capsys)
    assert "`dasar_hukum` diatur untuk `sppbj`, `spk`, `kontrak`, tetapi" in printed
    assert printed.count("diatur untuk") == 1  # the example profile has no idle setting


@pytest.mark.lama
def test_a_conditional_paper_that_hides_the_rows_own_gets_one_remedy(folder, capsys):
    write_rules(folder / "aturan", ubah=HEADING + REPRIMAND % "")
    write_template(folder / "naskah/teguran.docx", "Teguran atas {{ paket.nama }}")
    printed = run_check(folder, capsys)
    assert "menutupi" in printed
    assert "tambah_output" not in printed


def test_a_conditional_paper_beside_the_rows_own_keeps_both(folder):
    write_rules(folder / "aturan", ubah=HEADING + REPRIMAND % "{id: ba-pemeriksaan-hasil}, ")
    write_template(folder / "naskah/teguran.docx", "Teguran atas {{ paket.nama }}")
    case = {"kasus": "a", "sop": "pelaksanaan-kontrak", "tanggal": "2020-09-01", "paket": {"jenis": "barang"}}
    case["fakta"] = Office.open().engine.read(TENDER).to_dict()["fakta"] | {"hasil_sesuai": [False, True]}
    made = [paper.id for paper in Office.open(folder).prepare(case).result.dokumen]
    assert (made.count("ba-pemeriksaan-hasil"), made.count("teguran")) == (2, 1)


@pytest.mark.lama
def test_no_advice_names_a_table_that_is_changed_already(folder):
    tables = """
sop:
  - {sop: pelaksanaan-kontrak, baris: [{label: 8z, kegiatan: Sekda memaraf}]}
  - {sop: kontrak-nasional, baris: [{label: 1z, kegiatan: Sekda memaraf}]}
"""
    write_rules(folder / "aturan", ubah=HEADING + tables)
    office = Office.open(folder)
    changes = "\n".join(find_rule_effects(get_parts(office).library, office.profile).changes)
    assert "pelaksanaan-kontrak tidak dilalui" in changes
    assert not re.search("ubah juga .*kontrak-nasional", changes)


def test_an_own_template_that_tests_an_unstated_method_is_warned(folder):
    write_template(folder / "naskah/sppbj.docx", "{% if metode != 'seleksi' %}Tender{% else %}Seleksi{% endif %}")
    (case,) = samples_directory().glob("*/pengadaan-lengkap-konsultansi.yaml")
    (paper,) = Office.open(folder).prepare(case).render(["sppbj"])
    assert any("(`metode`), yang belum diisi" in warning.pesan for warning in paper.peringatan)


def test_a_case_with_an_open_error_fails_its_check(tmp_path, capsys):
    package = {"nama": "Pengadaan Meja", "jenis": "barang", "pagu": 900_000_000, "hps": 950_000_000}
    case = {"kasus": "hps-tinggi", "sop": "persiapan-pengadaan", "tanggal": "2026-03-02", "paket": package}
    file = tmp_path / "kasus.json"
    file.write_text(json.dumps(case), "utf-8")
    assert main(["check", str(file)]) == 2
    shown = capsys.readouterr()
    assert ("`hps-melebihi-pagu`" in shown.err, "Tidak ada kesalahan" in shown.out) == (True, False)

    file.write_text(json.dumps(case | {"alasan": {"hps-melebihi-pagu": "Pagu ditambah dengan DPA Perubahan"}}), "utf-8")
    assert main(["check", str(file)]) == 0
