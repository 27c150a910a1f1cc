"""A fact is calculated for the letter that prints it."""

import pytest

from pbj_rules import Office
from pbj_rules.engine.analysis.needs import missing
from tests.documents.reading_word import whole_text
from tests.journeys.calculating.offices import build_claim, read_paper, write_small_office
from tests.journeys.case_views.hosts import Host

RULES = """fakta:
  - {id: orang, tipe: jumlah}
  - {id: biaya, tipe: rupiah, turunan: {nilai: orang kali Rp45.000}}
  - {id: anggaran, tipe: rupiah}
  - {id: diminta, tipe: rupiah}
  - {id: sisa, tipe: rupiah, turunan: {nilai: anggaran dikurangi diminta}}
  - {id: menginap, tipe: ya-tidak}
  - {id: malam, tipe: jumlah}
  - {id: hotel, tipe: rupiah, turunan: {nilai: malam kali Rp300.000}}
dokumen:
  - {id: pesanan, judul: Pesanan, jenis: surat}
  - {id: keterangan, judul: Keterangan, jenis: surat}
  - {id: tugas, judul: Tugas, jenis: surat}
hari_naskah: {pesanan.tanggal: akhir rapat/1}
sop:
  - {sop: rapat, judul: Rapat, baris: [{label: "1", kegiatan: Memesan, waktu: 1 hari, dokumen: [{id: pesanan}]}]}
  - sop: dana
    judul: Dana
    baris:
      - label: "1"
        kegiatan: Memeriksa
        keputusan: [{id: dana, cabang: [{nilai: cukup, jika: sisa >= 0}, {nilai: kurang, jika: sisa < 0}]}]
        dokumen: [{id: keterangan}]
  - sop: dinas
    judul: Dinas
    baris:
      - label: "1"
        kegiatan: Menugaskan
        keputusan:
          - id: inap
            cabang: [{nilai: bermalam, jika: menginap = ya, hasil: {x: hotel}}, {nilai: pulang, jika: selain itu}]
        dokumen: [{id: tugas}]
"""
PAPERS = {
    "naskah/pesanan.docx": "Biaya {{ fakta.biaya | rupiah }}.",
    "naskah/keterangan.docx": "Anggaran {{ keputusan.dana }}, sisa {{ fakta.sisa | rupiah }}.",
    "naskah/tugas.docx": (
        'Tugas{% if keputusan.inap == "bermalam" %} dengan hotel {{ fakta.hotel | rupiah }}{% endif %}.'
    ),
}


@pytest.fixture(scope="module")
def office(tmp_path_factory):
    return Office.open(write_small_office(tmp_path_factory.mktemp("surat") / "kantor", RULES, PAPERS))


def issue(office, case, paper):
    (made,) = Host(office).issue(case | {"isian": {paper: {"tanggal": "2026-12-18"}}}, [paper])
    return whole_text(made.content)


def list_awaited(office, case):
    return [awaited.fakta for awaited in office.evaluate(case).menunggu]


def test_a_row_without_a_decision_calculates_for_its_letter(office):
    case = build_claim("rapat", orang=12)
    assert office.evaluate(case).peringatan == ()
    assert "Biaya Rp540.000,00." in issue(office, case, "pesanan")


def test_a_letter_asks_for_the_input_of_what_it_prints(office):
    assert list_awaited(office, build_claim("rapat")) == ["orang"]


def test_a_letter_states_an_overspent_budget(office):
    for typed in ({}, {"sisa": 0}):
        case = build_claim("dana", anggaran=10_000_000, diminta=15_000_000, **typed)
        assert "Anggaran kurang, sisa -Rp5.000.000,00." in issue(office, case, "keterangan")


def test_a_fact_that_is_printed_for_another_branch_is_not_awaited(office):
    assert list_awaited(office, build_claim("dinas", menginap=False)) == []
    assert "Tugas." in issue(office, build_claim("dinas", menginap=False), "tugas")
    assert list_awaited(office, build_claim("dinas", menginap=True)) == ["malam"]
    assert "hotel Rp600.000,00." in read_paper(office, build_claim("dinas", menginap=True, malam=2), "tugas")


def test_an_undated_file_says_on_which_day_a_letter_falls(office):
    assert "pesanan.tanggal" in office.engine.regulation.hari_naskah


def test_what_only_a_letter_awaits_is_among_the_missing_facts(office):
    needs = missing(office.engine, {"kasus": "rapat", "sop": "rapat", "tanggal": "2026-10-05"})
    assert [needed.fakta.id for needed in needs.kurang] == ["orang"]
