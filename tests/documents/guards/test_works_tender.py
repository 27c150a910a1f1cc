"""Slips in a tender for works under national law, in values that no check names: its law's day, and its profile."""

import pytest
import yaml

from pbj_rules import Office, with_values
from pbj_rules.documents.papers.profile_guards import list_profile_doubts
from pbj_rules.engine.result import EMPTY_TEXT, ODD_DATE, REPEATED_ROW
from tests.documents.checks.packages import list_unmerged
from tests.documents.guards.cases import list_findings, list_warned
from tests.office.hosting.cases import EXAMPLE, PROFILE
from tests.support.yaml_files import load_yaml

UNIT = "Dinas Pekerjaan Umum"
TABLE = "isian.pengumuman-tender.jadwal"
WORKS = load_yaml(f"""
kasus: jalan-desa
sop: tender-seleksi
regulasi: berlaku
tanggal: 2026-11-23
paket:
  jenis: konstruksi
  pagu: 1500000000
  hps: 1443000000
  perangkat_daerah: {UNIT}
  metode_pemilihan: harga terendah
fakta:
  perubahan_dokumen: []
  jumlah_penawaran: 2
  tanggal_pengumuman: 2026-12-07
  pemilik_manfaat_sama: tidak
  sebab_gagal: tidak-ada
  penawaran_lulus: lainnya
penyedia:
  - {{nama: CV Karya Ulin, penawaran: {{tanggal: 2026-12-14, harga: 1390000000, memenuhi: ya}}}}
  - {{nama: CV Batu Mulia, penawaran: {{tanggal: 2026-12-14, harga: 1420000000, memenuhi: ya}}}}
isian:
  pengumuman-tender:
    tanggal: 2026-12-07
    jadwal:
      - {{tahapan: Pengumuman tender, mulai: 2026-12-07, selesai: 2026-12-14}}
      - {{tahapan: Pemberian penjelasan, mulai: 2026-12-10, selesai: 2026-12-10}}
      - {{tahapan: Pemasukan penawaran, mulai: 2026-12-11, selesai: 2026-12-15}}
  ba-evaluasi: {{tanggal: 2026-12-18}}
""")
OWN_PROFILE = load_yaml(PROFILE) | {"perangkat_daerah": [{"nama": UNIT, "kop": {"nama": "DINAS PU"}}]}
# What is set in the profile, and the finding with its place.
PROFILE_SLIPS = [
    (
        {"perangkat_daerah[1].alias": ["None"], "nomor.pola": "{urut}/{perangkat_daerah}/{tahun}"},
        EMPTY_TEXT,
        f"perangkat_daerah.{UNIT}.alias[1]",
    ),
    (
        {"perangkat_daerah[1].alias": ["null"], "nomor.pola": "{urut}-{unit}-{tahun}"},
        EMPTY_TEXT,
        f"perangkat_daerah.{UNIT}.alias[1]",
    ),
    ({"perangkat_daerah[1].kop.nama": "null"}, EMPTY_TEXT, f"perangkat_daerah.{UNIT}.kop.nama"),
    ({"nomor.unit": "nan"}, EMPTY_TEXT, "nomor.unit"),
    ({"nomor.kode.bapp": "None"}, EMPTY_TEXT, "nomor.kode.bapp"),
    ({"tembusan.bapp": ["Inspektorat", "Inspektorat"]}, REPEATED_ROW, "tembusan.bapp[2]"),
    ({"dasar_hukum": [{"teks": "None", "berlaku_sejak": "2026-01-01"}]}, EMPTY_TEXT, "dasar_hukum"),
    ({"lazim.semua.bapp.tempat": "#N/A"}, EMPTY_TEXT, "lazim.semua.bapp.tempat"),
]


def list_added(values, office=EXAMPLE):
    known = list_findings(WORKS)
    return [finding for finding in list_findings(with_values(WORKS, values), office) if finding not in known]


def open_office(folder, values):
    (folder / "profil.yaml").write_text(yaml.safe_dump(with_values(OWN_PROFILE, values)), "utf-8")
    return Office.open(folder)


@pytest.mark.parametrize("day", ["2026-07-12", "2025-12-07"])
def test_a_day_that_puts_the_case_under_an_earlier_law_is_doubted(day):
    assert list_added({"fakta.tanggal_pengumuman": day}) == [(ODD_DATE, "periksa", "fakta.tanggal_pengumuman")]


def test_a_swapped_day_in_the_announced_table_is_doubted_although_it_lies_near_the_case():
    assert list_added({f"{TABLE}[3].mulai": "2026-11-12"}) == [(ODD_DATE, "periksa", f"{TABLE}[3].mulai")]


def test_a_deadline_in_the_wrong_year_does_not_fail_the_bids():
    findings = list_unmerged(with_values(WORKS, {f"{TABLE}[3].selesai": "2025-12-15"}))
    (late,) = [finding for finding in findings if finding.id == "penawaran-setelah-batas-akhir"]
    assert (late.tingkat, late.tempat[0], late.perbaikan) == ("salah", f"{TABLE}[3].selesai", "")
    assert "Apakah maksudnya 15 Desember 2026?" in late.pesan


@pytest.mark.parametrize(("values", "check", "place"), PROFILE_SLIPS, ids=[place for *_, place in PROFILE_SLIPS])
def test_a_slip_in_the_profile_is_told_by_its_check_and_to_the_signer(tmp_path, values, check, place):
    office = open_office(tmp_path, values)
    assert [(doubt.kode, doubt.path) for doubt in list_profile_doubts(office.profile)] == [(check, place)]
    assert list_added({}, office) == [(check, "periksa", place)]
    paper = "ba-evaluasi" if place == "dasar_hukum" else "bapp"  # one that prints it
    (minutes,) = office.prepare(WORKS, issued=()).render([paper])
    assert (check, "salah" if check == EMPTY_TEXT else "periksa") in list_warned(minutes)


def test_a_slip_that_the_case_does_not_use_is_left_to_the_check_of_the_profile(tmp_path):
    unused = {"nomor.kode.kuitansi": "None", "lazim.konsultansi.bapp.tempat": "None"}
    office = open_office(tmp_path, unused | {"perangkat_daerah[1].alias": ["DPU", "None"]})  # numbers bear the first
    assert len(list_profile_doubts(office.profile)) == 3
    assert list_added({}, office) == []
