"""An office's own formulas and tags that have one reading, and the values that its papers print."""

import pytest

from pbj_rules import InputError, Office
from tests.documents.fields.formulas.offices import build_case, read_line, render_paper, run_command, write_trial_office

# A formula, and what a paper prints of it.
NUMBERS = [
    ('nilai: "fakta.harga kali 1,5 dibagi 100"', "1.665.000"),
    ('nilai: "1,5% dari fakta.harga"', "1.665.000"),
    ('nilai: "fakta.harga kali 0,5 dibagi 100"', "555.000"),
    ('nilai: "fakta.harga dibagi 1,11"', "100.000.000"),
    ("nilai: fakta.harga dibagi 100 dibagi 12", "92.500"),
    ("nilai: fakta.harga kali parameter.ppn", "12.210.000"),
    ("nilai: fakta.harga kali parameter.ppn dibagi 111%", "11.000.000"),
    ("nilai: fakta.harga kali (100% + parameter.ppn)", "123.210.000"),
    ("nilai: 100% dikurangi fakta.tkdn", "60"),
    ("nilai: fakta.harga kali (1 dikurangi fakta.tkdn)", "66.600.000"),
    ("nilai: 10 dibagi 4", "2,5"),
    ("nilai: Rp120.000.000 kali fakta.porsi, pembulatan: ke-bawah", "40.000.000"),
    ("nilai: Rp12.000.000 kali (1 dikurangi fakta.porsi), pembulatan: ke-atas", "8.000.000"),
    ("nilai: hari kalender dari fakta.awal sampai fakta.akhir", "20"),
    ("nilai: (hari kerja dari fakta.awal sampai fakta.akhir) dikurangi parameter.masa", "4"),
    ("tabel: {baris: [{bila: {fakta.bulan_ke: [2, 4]}, maka: 1}, {maka: 0}]}", "1"),
    # As 0.11.0 documented them.
    ("hitung: {tambah: [fakta.harga], bagi: [100, 12]}", "991.071"),
    ("hitung: {kali: [fakta.harga, parameter.ppn]}", "1.221.000.000"),
    ("hitung: {kali: [fakta.harga, parameter.ppn], bagi: [100]}", "12.210.000"),
    ("hitung: {kali: [fakta.harga, 1, 5], bagi: [100]}", "5.550.000"),
    ("hitung: {tambah: [10], bagi: [4]}", "3"),
    ("hitung: {tambah: [fakta.harga], bagi: [0]}", "0"),
    ("hari: {dari: fakta.awal, sampai: fakta.akhir}", "20"),
]
DATES = [
    ("nilai: fakta.awal + parameter.masa hari", "15 September 2026"),
    ("nilai: fakta.awal + parameter.masa hari kerja", "15 September 2026"),
    ("nilai: fakta.awal + parameter.tenggang hari", "11 September 2026"),
    ("nilai: fakta.awal + parameter.pelihara bulan", "1 Maret 2027"),
    ("nilai: fakta.akhir dikurangi 3 hari kerja", "16 September 2026"),
    ("tanggal: {sesudah: fakta.awal, hari: parameter.masa, hari_kerja: true}", "15 September 2026"),
    ("tanggal: {sesudah: fakta.awal, hari: parameter.tenggang}", "11 September 2026"),
]
TAGS = [
    ("{% if fakta.volume > 2.6 %}besar{% else %}kecil{% endif %}", "kecil"),
    ("{% if fakta.bulan_ke in [1,2] %}ya{% else %}tidak{% endif %}", "tidak"),
    ("{% if fakta.bulan_ke in [3,4] %}ya{% else %}tidak{% endif %}", "ya"),
    ("{% if fakta.bulan_ke in (1,2) %}ya{% else %}tidak{% endif %}", "tidak"),
    ("{% if fakta.bulan_ke in (3,4) %}ya{% else %}tidak{% endif %}", "ya"),
    ("{{ (fakta.bulan_ke / 6) | round(1,'floor') }}", "0,6"),
    ("{{ fakta.volume | round(1,'floor') }}", "2,5"),
    ("{% if paket.nama != '2,6' %}lain{% endif %}", "lain"),
    ("{{ (fakta.harga * parameter.ppn) | angka }}", "1.221.000.000"),  # a tag has no percentages, as documented
]
TAX = """isian: {neto: {judul: nilai neto, tipe: rupiah}}
turunan: {pajak: {nilai: "parameter.tarif dari neto", pembulatan: ke-bawah}}
"""
SHARE = """isian: {orang: {judul: banyaknya orang, tipe: jumlah}}
turunan: {bagian: {nilai: fakta.harga dibagi orang}}
"""
ATTACHMENTS = """turunan:
  lampiran:
    tabel:
      semua: ya
      baris:
        - {maka: NPWP}
        - {bila: {fakta.klaim: ya}, maka: TKDN}
        - {bila: {paket.pagu: {di_atas: 200000000}}, maka: Jaminan}
  banyaknya: {banyak: {dari: lampiran}}
"""


def build_paper(formulas, tag_filter):
    """Return a line that prints each formula, and the field file."""
    line = ";".join(f"{{{{ z{at} | {tag_filter} }}}}" for at in range(len(formulas)))
    declared = "".join(f"  z{at}: {{{formula}}}\n" for at, (formula, _) in enumerate(formulas))
    return line, f"turunan:\n{declared}"


PAPERS = {
    "nota-angka": build_paper(NUMBERS, "angka"),
    "nota-tanggal": build_paper(DATES, "tanggal"),
    "nota-tag": (";".join(tag for tag, _ in TAGS), ""),
    "nota-pajak": ("{{ pajak | rupiah }}", TAX),
    "nota-bagian": ("{{ bagian | rupiah }}", SHARE),
    "nota-daftar": ("{% for b in lampiran %}{{ b.nilai }} {% endfor %}", ATTACHMENTS),
    "nota-banyak": ("{{ banyaknya }} lampiran", ATTACHMENTS),
    "nota-panjang": ("{{ lampiran | length }} lampiran", ATTACHMENTS),
    "nota-akhir": ("{{ (lampiran | last).nilai }}", ATTACHMENTS),
    "nota-ada": ("{% if lampiran %}berlampiran{% endif %}", ATTACHMENTS),
    "nota-koma": build_paper([('tabel: {baris: [{bila: {fakta.volume: ["2,5"]}, maka: 1}, {maka: 0}]}', "")], "angka"),
    "nota-klaim": ("{% if fakta.klaim %}dengan{% else %}tanpa{% endif %} TKDN", ""),
}


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return write_trial_office(tmp_path_factory.mktemp("rumus") / "kantor", PAPERS)


@pytest.fixture(scope="module")
def office(folder):
    return Office.open(folder)


@pytest.mark.parametrize(("paper", "expected"), [("nota-angka", NUMBERS), ("nota-tanggal", DATES), ("nota-tag", TAGS)])
def test_a_final_paper_prints_what_was_meant(office, paper, expected):
    printed = read_line(render_paper(office, paper, final=True)).split(";")
    assert dict(zip(dict(expected), printed, strict=True)) == dict(expected)


@pytest.mark.parametrize(("volume", "printed"), [("2,5", "1"), (2, "0"), (5, "0")])
def test_a_condition_takes_a_quoted_decimal_for_one_number(office, volume, printed):
    """That is the spelling which the refusal of `[2,5]` advises."""
    assert read_line(render_paper(office, "nota-koma", volume=volume)) == printed


def test_the_check_accepts_them_all(folder):
    status, printed = run_command("check", "--kantor", folder)
    assert status == 0, printed
    assert "Tidak ada kesalahan" in printed


@pytest.mark.parametrize(("net", "tax"), [(10_000_000, "Rp150.000,00"), (1_000_066, "Rp15.000,00")])
def test_a_tax_of_one_and_a_half_percent_is_rounded_down(office, net, tax):
    assert read_line(render_paper(office, "nota-pajak", entries={"neto": net}, final=True)) == tax


def test_a_missing_input_is_a_blank(office):
    draft = render_paper(office, "nota-pajak")
    assert read_line(draft) == "[nilai neto ............]"
    assert draft.kosong == ("isian.nota-pajak.neto",)
    with pytest.raises(InputError, match=r"isian\.nota-pajak\.neto"):
        render_paper(office, "nota-pajak", final=True)


def test_a_division_by_zero_is_a_blank(office):
    assert read_line(render_paper(office, "nota-bagian", entries={"orang": 7})) == "Rp15.857.142,86"
    assert read_line(render_paper(office, "nota-bagian", entries={"orang": 0})) == "[pembaginya nol; perbaiki orang]"
    with pytest.raises(InputError, match="pembaginya nol"):
        render_paper(office, "nota-bagian", entries={"orang": 0}, final=True)


@pytest.mark.parametrize(
    ("values", "listed"),
    [({}, "NPWP TKDN Jaminan"), ({"klaim": False}, "NPWP Jaminan"), ({"budget": 200_000_000}, "NPWP TKDN")],
)
def test_a_table_lists_every_row_that_holds(office, values, listed):
    assert read_line(render_paper(office, "nota-daftar", final=True, **values)).strip() == listed
    assert read_line(render_paper(office, "nota-banyak", final=True, **values)) == f"{len(listed.split())} lampiran"


@pytest.mark.parametrize("paper", ["nota-daftar", "nota-banyak", "nota-panjang"])
def test_a_table_with_an_unknown_condition_is_no_shorter_list(office, paper):
    draft = render_paper(office, paper, budget=None)
    assert draft.kosong == ("paket.pagu",)
    assert "............]" in read_line(draft)
    with pytest.raises(InputError, match=r"paket\.pagu"):
        render_paper(office, paper, budget=None, final=True)


@pytest.mark.parametrize("paper", ["nota-akhir", "nota-ada"])
def test_a_tag_that_only_looks_at_an_open_list_waits_too(office, paper):
    assert render_paper(office, paper, budget=None).kosong == ("paket.pagu",)


def test_a_draft_keeps_the_rows_that_hold_beside_an_open_one(office):
    assert read_line(render_paper(office, "nota-daftar", budget=None)).startswith("NPWP TKDN [")


@pytest.mark.parametrize("paper", ["nota-daftar", "nota-banyak", "nota-klaim"])
def test_an_answer_that_only_a_paper_reads_is_asked_for(office, paper):
    assert [awaited.fakta for awaited in office.evaluate(build_case(paper, klaim=None)).menunggu] == ["klaim"]
    with pytest.raises(InputError, match="klaim"):
        render_paper(office, paper, klaim=None, final=True)


@pytest.mark.parametrize(("answer", "printed"), [(True, "dengan TKDN"), (False, "tanpa TKDN")])
def test_a_tag_reads_an_answer_that_no_rule_reads(office, answer, printed):
    assert read_line(render_paper(office, "nota-klaim", klaim=answer, final=True)) == printed
    warnings = office.evaluate(build_case("nota-klaim", klaim=answer)).peringatan
    assert not [warning for warning in warnings if "tidak dipakai" in warning]
