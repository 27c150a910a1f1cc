"""Each tool shows a calculation with its figures, or says what it left out."""

import json
import shutil

import pytest

from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import rules_directory
from tests.journeys.calculating.offices import (
    FEE_RULES,
    INPUTS,
    ITEMS,
    LOW_BID_RULES,
    PAGES,
    load_case,
    replace_text,
    write_fee_office,
    write_files,
)

FEE, LOW_BID = INPUTS / "fee.yaml", INPUTS / "low-bid.yaml"
LINKS = (
    "Lembar yang disalin: 120, yaitu",
    "Biaya salinan: Rp60.000, yaitu lembar yang disalin (120) kali tarif per lembar (Rp500)",
    "Batas jawaban: 7 Januari 2027, yaitu tanggal kasus (18 Desember 2026) ditambah 10 hari kerja",
)
RULE = "Dihitung: Biaya salinan, yaitu lembar yang disalin kali tarif per lembar (Rp500)"
CHECK = """
pemeriksaan:
  - {id: butir-tebal, tingkat: periksa, dasar: [hitungan], setiap: b dalam permintaan.butir, bila: b.lembar > 99,
     pesan: "{b.uraian} tebal."}
"""


def write_case(folder, case):
    file = folder / "kasus.json"
    file.write_text(json.dumps(case, default=str), "utf-8")
    return file


@pytest.mark.lama
def test_the_tools_for_a_case_show_each_link_with_its_figures(pbj, fee, low_bid):
    explained = pbj("explain", FEE, "--kantor", get_parts(fee).folder)
    unreachable = pbj("why-not", FEE, "pungutan=gratis", "--kantor", get_parts(fee).folder, status=1)
    for link in LINKS:
        assert link in explained
        assert link in unreachable
    assert "Tidak mungkin" not in unreachable
    assert "Hitungan tidak dibalik: lembar, biaya, batas" in unreachable
    assert "Harga wajar terendah: Rp704.000.000" in pbj("explain", LOW_BID, "--kantor", get_parts(low_bid).folder)
    reachable = pbj("why-not", LOW_BID, "harga-rendah=wajar", "--kantor", get_parts(low_bid).folder)
    assert "paket.hps: Rp880.000.000 →" in reachable
    assert "Jumlah penawaran rendah: 0" in reachable
    assert "mulai 18 Desember 2026" in pbj("schedule", FEE, "--kantor", get_parts(fee).folder)
    assert "Masa sanggah" in pbj("schedule", LOW_BID, "--kantor", get_parts(low_bid).folder)


def test_the_tools_for_rules_show_each_calculation(pbj, fee, low_bid):
    assert RULE in pbj("sop", "informasi", "--kantor", get_parts(fee).folder)
    assert "Dihitung: Harga wajar terendah" in pbj("sop", "tender-seleksi", "--kantor", get_parts(low_bid).folder)
    assert "lembar yang disalin kali tarif per lembar" in pbj("facts", "--json", "--kantor", get_parts(fee).folder)
    assert "Dihitung," in pbj("facts", "--kantor", get_parts(low_bid).folder)


def test_missing_asks_for_the_inputs_and_for_what_lies_behind_each_branch(pbj, fee, low_bid, tmp_path):
    for office, case, asked, calculated in (
        (fee, load_case("fee", {ITEMS: None, "fakta": None}), (ITEMS, "fakta.lunas"), "fakta.biaya"),
        (low_bid, load_case("low-bid", {"paket.hps": None}), ("paket.hps", "fakta.ada_sanggah"), "fakta.harga_wajar"),
    ):
        printed = pbj("missing", write_case(tmp_path, case), "--kantor", get_parts(office).folder)
        for place in asked:
            assert f"`{place}`" in printed
        assert calculated not in printed


def test_missing_names_the_empty_cell(pbj, fee, tmp_path):
    case = write_case(tmp_path, load_case("fee", {PAGES: None}))
    assert PAGES in pbj("missing", case, "--kantor", get_parts(fee).folder)


def test_the_proof_finds_a_gap_and_says_what_it_left_free(pbj, tmp_path):
    folder = write_fee_office(tmp_path / "kantor")
    assert "tidak dibuktikan: lembar, biaya, batas" in pbj("prove", "--rules", folder / "aturan")
    replace_text(folder / FEE_RULES, "biaya <= batas_gratis", "biaya < batas_gratis")
    printed = pbj("prove", "--rules", folder / "aturan", status=1)
    assert "CELAH informasi/1" in printed
    assert "biaya = 10.000" in printed


def test_mutate_says_what_it_left_out(pbj, tmp_path):
    rules = shutil.copytree(rules_directory() / "perbup-balangan-21-2020", tmp_path / "aturan")
    dated = "sejak: 2020-04-01\ndasar_hukum: Edaran 1/2020\n"
    write_files(rules, {"harga-rendah.yaml": dated + (INPUTS / "low-bid" / LOW_BID_RULES).read_text("utf-8")})
    printed = pbj("mutate", "--rules", rules, status=1)
    assert "Hitungan tidak ikut diubah: harga_wajar, jumlah_rendah" in printed


def test_mutate_compares_an_amendment_that_begins_after_the_samples_and_ends(pbj, tmp_path):
    rules = shutil.copytree(rules_directory() / "perbup-balangan-21-2020", tmp_path / "aturan")
    dated = "sejak: 2031-01-01\nsampai: 2031-06-30\ndasar_hukum: Edaran 1/2031\n"
    write_files(rules, {"kuorum.yaml": dated + "parameter: [{id: kuorum_penawaran, nilai: 2}]"})
    assert "nilai terpenuhi, seharusnya kurang, sejak 1 Januari 2031" in pbj("mutate", "--rules", rules, status=1)


def test_a_process_says_which_values_it_must_be_given(pbj, fee, low_bid, tmp_path):
    for office, sop, names in ((fee, "informasi", "lembar, biaya, batas"), (low_bid, "tender-seleksi", "harga_wajar")):
        folder = get_parts(office).folder
        printed = pbj("export", "--format", "bpmn", "--sop", sop, "--out", tmp_path, "--kantor", folder)
        assert f"proses harus diberi nilainya: {names}" in printed
    assert "biaya" in (tmp_path / "informasi.bpmn").read_text("utf-8")


def test_the_rulebook_shows_each_calculation(pbj, fee, tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", "")  # without LibreOffice it writes no PDF
    pbj("rulebook", "--rules", get_parts(fee).folder / "aturan", "--out", tmp_path)
    assert "lembar yang disalin kali tarif per lembar" in (tmp_path / "buku-aturan.html").read_text("utf-8")


def test_the_matrix_counts_a_name_that_only_a_calculation_reads_as_used(pbj, fee):
    folder = get_parts(fee).folder
    printed = pbj("matrix", "--rules", folder / "aturan", "--orphans", "--kantor", folder, status=1)
    for name in ("tarif", "lembar", "batas", ITEMS):
        assert f"TANPA-PEMAKAI {name} " not in printed


def test_the_diff_shows_a_changed_calculation_and_its_paper(pbj, fee, low_bid, tmp_path):
    for office, rules, name, old, new, paper in (
        (fee, FEE_RULES, "fee", "10 hari kerja", "12 hari kerja", "Pemberitahuan biaya"),
        (low_bid, LOW_BID_RULES, "low-bid", "p.harga <", "p.harga <=", "Surat klarifikasi harga rendah"),
    ):
        case = write_case(tmp_path, load_case(name, {"isian": None}))
        folder = get_parts(office).folder
        changed = shutil.copytree(folder, tmp_path / name)
        replace_text(changed / rules, old, new)
        printed = pbj("diff", folder / "aturan", changed / "aturan", "--kasus", case, "--kantor", folder)
        assert "Hitungan dahulu Dihitung:" in printed
        assert f"{paper}: 1 kasus" in printed


def test_a_case_can_expect_an_amount_with_sen_and_a_finding(pbj, tmp_path):
    folder = write_fee_office(tmp_path / "kantor", {"aturan/pemeriksaan.yaml": CHECK})
    replace_text(folder / FEE_RULES, "lembar kali tarif", "lembar kali tarif kali 2 dibagi 7")
    cases = write_files(tmp_path / "kasus", {"salinan.yaml": FEE.read_text("utf-8")})
    assert "17142.86" in pbj("test", cases, "--kantor", folder, status=1)
    for expected, status, shown in (
        ('hasil: {tagihan: "Rp17.142,86", paling_lambat: 2027-01-07}', 0, ""),
        ('hasil: {tagihan: "17142.86"}', 0, ""),
        ('hasil: {tagihan: "Rp17.142,85"}', 1, "tagihan"),
        ("hasil: {tagihan: 17143}", 1, "tagihan"),
        ("pemeriksaan: {butir-tebal: periksa}", 0, ""),
        ("pemeriksaan: {butir-tebal: salah}", 1, "butir-tebal"),
        ("pemeriksaan: {butir-tebal: tidak-ada}", 1, "butir-tebal"),
        ("pemeriksaan: {butir-tebl: periksa}", 2, "butir-tebal"),
    ):
        write_files(cases, {"harapan.yaml": f"salinan: {{status: selesai, {expected}}}"})
        assert shown in pbj("test", cases, "--kantor", folder, status=status)
