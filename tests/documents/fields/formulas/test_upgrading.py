"""An office whose field files have the formulas of 0.11.0, before and after `pbj upgrade`."""

from typing import NamedTuple

import pytest

from pbj_rules import Office
from tests.documents.cases import full_case
from tests.documents.fields.formulas.offices import read_line, render_paper, run_command, write_trial_office
from tests.documents.reading_word import whole_text
from tests.support.yaml_files import load_yaml

OWN = """# 1 Nota pajak
isian:
  neto: {judul: nilai neto, tipe: rupiah} # 2 tanpa PPN
  potongan: {judul: potongan, tipe: rupiah, wajib: false}
  butir: {judul: butir, tipe: daftar, kolom: {satuan: {judul: harga satuan, tipe: rupiah}}}
turunan:
  # 3 sebelum rumus pertama
  pajak: {judul: pajak, hitung: {tambah: [neto], kali: [parameter.ppn], bagi: [100]}} # 4 sebaris
  bersih:
    judul: nilai bersih
    hitung: # 5 pada kuncinya
      tambah: [neto] # 6 di dalam
      kurang: [pajak, potongan]
      paling_sedikit: 0
  # 7 sesudah blok
  lama:
    hari: {dari: fakta.awal, sampai: fakta.akhir} # 8 hari kalender
  tempo: {tanggal: {sesudah: fakta.awal, hari: parameter.masa, hari_kerja: true}}
  pekan: {tanggal: {sesudah: fakta.awal, hari: 4, tanpa_akhir_pekan: true}}
  butir: {setiap: {dari: butir, turunan: {lipat: {hitung: {tambah: [satuan], kali: [3]}}}}}
# 9 akhir berkas
"""
LINE = (
    "{{ pajak | rupiah }};{{ bersih | rupiah }};{{ lama }};{{ tempo | tanggal }};{{ pekan | tanggal }};"
    "{% for b in butir %}{{ b.lipat | rupiah }}{% endfor %}"
)
PRINTED = "Rp110.001,00;Rp890.004,00;20;15 September 2026;7 September 2026;Rp3.000,00"
UNCLEAR = "turunan:\n  z: {hitung: {kali: [fakta.harga, 1,5], bagi: [100]}}\n"
# Each gives only some keys of what was `hitung` in 0.11.0, and inherits the others.
OVERRIDES = """turunan:
  rincian: {setiap: {turunan: {jumlah: {hitung: {bagi: [2]}}}}}
  sebelum_ppn: {hitung: {kurang: [diskon, 1000]}}
  ppn_umum: {hitung: {bagi: [200]}}
"""
# Half of 4 x 3.500; half of 10% of 8.000, which is that with a profit of 2.000, less 1.000; the total.
ESTIMATED = ("Rp7.000,00", "Rp400,00", "Rp8.400,00")


class Stage(NamedTuple):
    """``files``: the field files by name. ``output``: what the upgrade that led here printed."""

    files: dict[str, str]
    line: str
    estimate: str
    output: str


def observe(folder, output=""):
    office = Office.open(folder)
    paper = render_paper(office, "nota-pajak", entries={"neto": 1_000_005, "butir": [{"satuan": 1_000}]})
    case = full_case("persiapan-pengadaan")
    case["isian"]["hps"] |= {"rincian": [{"uraian": "Meja", "volume": "4", "harga_satuan": 3_500}]}
    case["isian"]["hps"] |= {"keuntungan_overhead": 2_000}
    del case["isian"]["hps"]["ppn"]
    (estimate,) = office.render(case, only=["hps"])
    return Stage(read_files(folder), read_line(paper), whole_text(estimate.content), output)


def read_files(folder):
    return {file.stem: file.read_text("utf-8") for file in (folder / "isian").glob("*.yaml")}


def upgrade(folder):
    status, printed = run_command("upgrade", folder)
    assert status == 0, printed
    return printed


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    papers = {"nota-pajak": (LINE, OWN), "nota-koma": ("{{ z }}", UNCLEAR)}
    return write_trial_office(tmp_path_factory.mktemp("lama") / "kantor", papers, {"isian/hps.yaml": OVERRIDES})


@pytest.fixture(scope="module")
def stages(folder):
    before = observe(folder)
    return {"before": before, "after": observe(folder, upgrade(folder))}


@pytest.mark.parametrize("stage", ["before", "after"])
def test_own_formulas_keep_their_values(stages, stage):
    assert stages[stage].line == PRINTED


@pytest.mark.parametrize("stage", ["before", "after"])
def test_a_partial_override_of_a_shipped_formula_keeps_its_value(stages, stage):
    assert [amount for amount in ESTIMATED if amount not in stages[stage].estimate] == []
    assert stages[stage].estimate == stages["before"].estimate


def test_the_upgrade_rewrites_each_formula_as_an_expression(stages):
    before, after = (load_yaml(stage.files["nota-pajak"]) for stage in stages.values())
    assert after["isian"] == before["isian"]
    assert after["turunan"] == {
        "pajak": {"judul": "pajak", "nilai": "neto kali parameter.ppn", "bulat_seperti": ["neto"]},
        "bersih": {"judul": "nilai bersih", "nilai": "terbesar (neto dikurangi pajak dikurangi potongan) dan 0"},
        "lama": {"nilai": "hari dari fakta.awal sampai fakta.akhir"},
        "tempo": {"nilai": "fakta.awal + parameter.masa hari kerja"},
        "pekan": {"nilai": "fakta.awal + 4 hari kerja", "tanpa_akhir_pekan": True},
        "butir": {"setiap": {"dari": "butir", "turunan": {"lipat": {"nilai": "satuan kali 3"}}}},
    }
    assert "hitung" not in stages["after"].files["hps"]


def test_the_upgrade_keeps_every_comment(stages):
    comments = [line[line.index("#") :] for line in OWN.splitlines() if "#" in line]
    assert [comment for comment in comments if comment not in stages["after"].files["nota-pajak"]] == []


def test_an_unclear_formula_is_left_to_its_author(stages):
    assert "[fakta.harga, 1,5]" in stages["after"].files["nota-koma"]
    assert "rumus `z` tidak jelas" in stages["after"].output


def test_a_second_upgrade_changes_nothing(folder, stages):
    beside = set(folder.parent.iterdir())
    assert "sudah mutakhir" in upgrade(folder)
    assert read_files(folder) == stages["after"].files
    assert set(folder.parent.iterdir()) == beside
