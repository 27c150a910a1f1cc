"""`pbj check` finds where an office calculates otherwise than it seems to."""

from functools import partial

import pytest

from pbj_rules import Office
from pbj_rules.cli.main import main
from pbj_rules.office.model import get_parts
from tests.journeys.calculating.offices import (
    BILL,
    FEE_RULES,
    LETTER,
    LOW_BID_RULES,
    RECEIPT,
    load_case,
    read_paper,
    replace_text,
    write_fee_office,
    write_files,
    write_low_bid_office,
)
from tests.journeys.case_views.hosts import Host
from tests.support.answering import answer_case

FAULTY_FACTS = """fakta:
  - {id: paket.satu, judul: Satu, tipe: rupiah, dari: [isian.tagihan.ongkso], bawaan: 0}
  - {id: paket.dua, judul: Dua, tipe: rupiah, dari: [isian.tagihan.ganda], bawaan: 0}
  - {id: paket.tiga, judul: Tiga, tipe: rupiah, dari: [isian.tagihan.ongkos], bawaan: 0}
  - {id: rim, judul: Rim, tipe: jumlah, turunan: {nilai: lembar dibagi 500, pembulatan: ke-atas}}
"""
FAULTY_FILES = {
    "isian/tagihan.yaml": """
isian: {ongkos: {judul: ongkos, tipe: rupiah, wajib: false}}
turunan:
  ganda: {hitung: {kali: [fakta.lembar, 2]}}
  akhir: {tanggal: {sesudah: tanggal, hari: 10, tanpa_akhir_pekan: true}}
""",
    "naskah/tagihan.docx": (
        '{{ fakta.lembar * 150.000 }} {{ fakta.lembar * 0.125 }} {{ "175.000" }} 185.000 '
        "{{ ganda }} {{ akhir | tanggal }} {% if ongkos %}{{ ongkos | rupiah }}{% endif %}"
    ),
    "naskah/tanda-lunas.docx": "{{p materai }}",
    "blok/materai.docx": "{{ 2 * 10.000 }}",
    "naskah/catatan.docx": "{{ fakta.rim }}",
    "isian/catatan.yaml": "pelengkap: {judul: Catatan, kapan: bila perlu}\nisian: {}\n",
}


@pytest.fixture(scope="module")
def faulty(tmp_path_factory):
    folder = write_fee_office(tmp_path_factory.mktemp("faulty") / "kantor", FAULTY_FILES)
    replace_text(folder / FEE_RULES, "fakta:\n", FAULTY_FACTS)
    replace_text(folder / FEE_RULES, "{tagihan: biaya,", "{lain: paket.satu + paket.dua + paket.tiga, tagihan: biaya,")
    return Office.open(folder)


def test_the_check_names_each_fault_and_nothing_that_is_right(faulty, capsys):
    assert main(["check", "--kantor", str(get_parts(faulty).folder)]) != 0
    printed = " ".join("".join(capsys.readouterr()).split())
    for words in (
        "`isian.tagihan.ongkso` di bawah `dari` bukan isian naskah itu",
        "`isian.tagihan.ganda` di bawah `dari` dihitung oleh naskah",
        "rumus `akhir` melewati Sabtu dan Minggu, tetapi tidak hari libur",
        "titik dalam `150.000` dibaca sebagai tanda desimal",
        "titik dalam `10.000` dibaca sebagai tanda desimal",
    ):
        assert words in printed
    for words in ("`0.125`", "`175.000`", "`185.000`", "paket.tiga", "`rim`"):
        assert words not in printed


def test_a_result_warns_of_the_sources_that_it_passed_over(faulty):
    warnings = " ".join(faulty.evaluate(load_case("fee")).peringatan)
    assert "`paket.satu` tidak pernah membacanya" in warnings
    assert "`paket.dua` tidak pernah membacanya" in warnings
    assert "paket.tiga" not in warnings


def test_a_paper_of_no_row_has_its_fact_calculated(faulty):
    case = load_case("fee", {"isian.catatan.tanggal": "2026-12-18"})
    assert read_paper(faulty, case, "catatan").split()[0] == "1"


def test_a_formula_over_weekdays_keeps_its_result(faulty):
    assert "1 Januari 2027" in read_paper(faulty, load_case("fee"), BILL)


def test_a_dotted_number_asks_on_issue(faulty):
    for paper, own, other in ((BILL, "`150.000`", "`10.000`"), (RECEIPT, "`10.000`", "`150.000`")):
        issue = partial(Host(faulty).issue, only=[paper])
        (made,) = issue(answer_case(load_case("fee"), issue))
        warnings = " ".join(warning.pesan for warning in made.peringatan)
        assert own in warnings
        assert other not in warnings


@pytest.mark.lama
def test_the_paper_of_an_ended_amendment_passes_and_serves_its_time(tmp_path, capsys):
    folder = write_low_bid_office(tmp_path / "kantor")
    dated = "sejak: 2026-01-01\nsampai: 2026-11-30\ndasar_hukum: Edaran 1/2026\nparameter:"
    replace_text(folder / LOW_BID_RULES, "parameter:", dated)
    text = "{{ keputusan.harga_rendah }}: {{ fakta.jumlah_rendah }}, {{ hasil.ambang }}, {{ parameter.persen_wajar }}"
    office = Office.open(write_files(folder, {f"naskah/{LETTER}.docx": text}))
    assert "diklarifikasi: 1, 704000000, 80" in read_paper(office, load_case("low-bid"), LETTER)
    later = office.evaluate(load_case("low-bid", {"tanggal": "2026-12-01", "isian": None}))
    assert "harga-rendah" not in [decision.id for decision in later.keputusan]
    assert main(["check", "--kantor", str(folder)]) == 0, capsys.readouterr()


@pytest.mark.lama
def test_a_fault_in_the_rules_is_not_blamed_on_the_formulas_that_read_them(tmp_path, capsys):
    formula = {"isian/tagihan.yaml": "turunan: {ganda: {hitung: {kali: [fakta.lembar, parameter.tarif]}}}"}
    folder = write_fee_office(tmp_path / "kantor", formula)
    replace_text(folder / FEE_RULES, "lembar kali tarif", "lembar kali tarip")
    assert main(["check", "--kantor", str(folder)]) != 0
    printed = " ".join("".join(capsys.readouterr()).split())
    assert "`tarip` tidak dikenal" in printed
    assert "1 kesalahan" in printed
