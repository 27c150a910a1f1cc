"""A permit whose attachments are rules: its score, its letter, its explanation and its rule book."""

import json

import pytest
import yaml

from pbj_rules import InputError, Office
from pbj_rules.cli.init import write_office
from tests.documents.reading_word import whole_text
from tests.journeys.calculating.offices import (
    WHO,
    connect_owner,
    open_desk,
    read_paper,
    replace_text,
    write_files,
    write_small_office,
)

RULES = """koleksi:
  - id: syarat.lampiran
    kolom: [{id: nama, tipe: teks}, {id: poin, tipe: jumlah}]
    baris:
      - {isi: {nama: NPWP, poin: 0}}
      - {jika: paket.pagu > Rp200.000.000, isi: {nama: Jaminan, poin: 3}, kutipan: wajib menyerahkan jaminan}
  - id: syarat.tembusan
    kolom: [{id: kepada, tipe: teks}, {id: batas, tipe: tanggal}]
    baris:
      - {jika: limbah = ya, isi: {kepada: {teks: "DLH untuk {paket.nama}"}, batas: tanggal + 3 hari}}
fakta:
  - {id: skor, tipe: jumlah, turunan: {nilai: jumlah b.poin untuk setiap b dalam syarat.lampiran}}
  - {id: limbah, tipe: ya-tidak}
  - {id: loket, tipe: teks}
dokumen: [{id: izin, judul: Izin, jenis: surat}]
sop:
  - sop: izin
    judul: Izin
    baris:
      - label: "1"
        kegiatan: Menilai
        keputusan:
          - id: risiko
            cabang:
              - {nilai: tinggi, jika: skor >= 3, hasil: {kepada: {teks: "Kepala {paket.perangkat_daerah}"}}}
              - {nilai: rendah, jika: selain itu, hasil: {kepada: {teks: Camat}}}
        dokumen: [{id: izin}]
"""
LETTER = (
    "{{ hasil.kepada }} {{ keputusan.risiko }} {{ fakta.skor }} {{ poin }} di {{ fakta.loket }}:"
    "{% for b in syarat.lampiran %} {{ b.nama }} {{ b.poin }};{% endfor %}"
    "{% for t in syarat.tembusan %} {{ t.kepada }} {{ t.batas | tanggal }}.{% endfor %}"
)
FIELDS = "turunan: {poin: {nilai: jumlah b.poin kali 2 untuk setiap b dalam syarat.lampiran}}\n"
PERIOD = """sejak: 2027-01-01
dasar_hukum: Perbup 1/2027
koleksi:
  - id: syarat.lampiran
    baris: [{isi: {nama: NIB, poin: 1}}]
"""


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    folder = tmp_path_factory.mktemp("izin") / "kantor"
    write_office(folder)
    files = {"aturan/izin.yaml": RULES, "aturan/ubah.yaml": PERIOD, "naskah/izin.docx": LETTER}
    return write_files(folder, files | {"isian/izin.yaml": FIELDS})


def build_permit(budget=300_000_000, day="2026-12-18", **answers):
    package = {"nama": "Gudang", "jenis": "barang", "pagu": budget, "perangkat_daerah": "Dinas PU"}
    return {"kasus": "izin", "sop": "izin", "tanggal": day, "paket": package, "fakta": answers}


def test_the_letter_loops_over_the_rows_that_hold(folder):
    office = Office.open(folder)
    large = read_paper(office, build_permit(limbah=True, loket="Loket 2"), "izin")
    assert "Kepala Dinas PU tinggi 3 6 di Loket 2: NPWP 0; Jaminan 3; DLH untuk Gudang 21 Desember 2026." in large
    small = read_paper(office, build_permit(1_000_000, limbah=False, loket="A"), "izin")
    assert "Camat rendah 0 0 di A: NPWP 0;" in small
    assert "Jaminan" not in small
    assert "DLH" not in small
    amended = read_paper(office, build_permit(day="2027-01-04", limbah=False, loket="A"), "izin")
    assert "Camat rendah 1 2 di A: NIB 1;" in amended


def test_what_only_the_letter_reads_is_asked_for(folder):
    office = Office.open(folder)
    assert [awaited.fakta for awaited in office.evaluate(build_permit()).menunggu] == ["loket"]
    assert [awaited.fakta for awaited in office.evaluate(build_permit(loket="A")).menunggu] == ["limbah"]
    result = office.evaluate(build_permit(loket="A", limbah=True))
    assert (result.status, result.pemeriksaan) == ("selesai", ())
    assert not [warning for warning in result.peringatan if "tidak dipakai" in warning]
    with pytest.raises(InputError, match="syarat"):
        office.evaluate(build_permit() | {"syarat": {"lampiran": []}})


def test_a_package_answers_them_and_prints_the_same(folder):
    desk = open_desk(folder)
    number = desk.begin(build_permit(), WHO).id
    desk.answer(number, WHO, "loket", "A")
    desk.answer(number, WHO, "limbah", True)
    assert "NPWP 0; Jaminan 3; DLH untuk Gudang" in whole_text(desk.download(number, "izin"))
    client = connect_owner(desk)
    assert "nama “Jaminan”, poin 3: karena" in client.get(f"/paket/{number}").text
    assert client.get(f"/paket/{number}/naskah/izin").status_code == 200


def test_an_issued_letter_is_corrected_when_its_list_is_amended(tmp_path):
    folder = write_small_office(tmp_path / "kantor", RULES, {"naskah/izin.docx": LETTER, "isian/izin.yaml": FIELDS})
    desk = open_desk(folder)
    permit = build_permit(1_000_000, loket="A", limbah=True) | {"isian": {"izin": {"tanggal": "2026-12-18"}}}
    number = desk.begin(permit, WHO).id
    desk.issue(number, WHO, "izin")
    assert not desk.package(number).binding.pending

    replace_text(folder / "aturan/a.yaml", "nama: NPWP", "nama: NIB")
    desk = open_desk(folder)
    assert [key.id for key in desk.move_rules(number, WHO, "Lampirannya diubah").binding.pending] == ["izin"]
    desk.issue(number, WHO, "izin")
    assert "NIB 0;" in whole_text(desk.download(number, "izin"))


def test_the_tools_tell_the_rows(folder, pbj, tmp_path):
    file = tmp_path / "kasus.yaml"
    file.write_text(yaml.safe_dump(build_permit(loket="A", limbah=True)))
    explained = pbj("explain", file, "--kantor", folder)
    assert "nama “Jaminan”, poin 3: karena" in explained
    assert "nama “NPWP”, poin 0: selalu" in explained
    assert "Tembusan memuat kepada “DLH untuk" in explained
    result = json.loads(pbj("run", file, "--json", "--kantor", folder))
    assert result["keputusan"][0]["hasil"] == {"kepada": "Kepala Dinas PU"}
    assert "Tidak ada kesalahan" in pbj("check", "--kantor", folder)


def test_the_rule_book_has_each_row(tmp_path, pbj, monkeypatch):
    monkeypatch.setenv("PATH", "")  # without LibreOffice, which would make PDFs
    rules = RULES.replace("paket.pagu", "harga").replace("fakta:\n", "fakta:\n  - {id: harga, tipe: rupiah}\n")
    pbj("rulebook", "--kantor", write_small_office(tmp_path / "kantor", rules), "--out", tmp_path / "buku")
    book = " ".join(whole_text(file.read_bytes()) for file in (tmp_path / "buku").glob("*.docx"))
    assert "nama “Jaminan”, poin 3" in book
    assert "wajib menyerahkan jaminan" in book
