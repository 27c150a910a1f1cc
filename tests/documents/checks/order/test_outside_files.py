"""SPSE's schedule, a district's plan and an office's letter are read as they come."""

from io import BytesIO

import pytest
from docx import Document

from pbj_rules.app.editor.pasting import parse_table
from pbj_rules.values.formatting import tanggal_panjang
from tests.app.web.admin.imports import run_import
from tests.app.web.forms import load_sample, open_form
from tests.documents.checks.order.cases import SPSE, WHO, read_word

MASTER, ANNOUNCED = "isian.jadwal-pemilihan.tahapan", "isian.pengumuman-tender.jadwal"


def begin_unscheduled(desk, day="2026-08-24"):
    case = load_sample(SPSE)
    kept = {key: case[key] for key in ("kasus", "sop", "regulasi", "paket", "fakta")}
    return desk.begin(kept | {"tanggal": day, "isian": {"jadwal": {}}}, WHO)


def write_schedule(*, has_headings, has_numbers):
    rows = [["No", "Tahap", "Mulai", "Sampai", "Perubahan"]] if has_headings else []
    stages = load_sample(SPSE)["isian"]["jadwal-pemilihan"]["tahapan"]
    for number, stage in enumerate(stages, 1):
        edges = [f"{tanggal_panjang(stage[edge])} {stage[f'jam_{edge}']}" for edge in ("mulai", "selesai")]
        rows.append([str(number), stage["tahap"], *edges, "1 kali perubahan" if number == 6 else "Tidak Ada"])
    return "\n".join("\t".join(row if has_numbers else row[1:]) for row in rows)


def read_deadline(desk):
    return read_word(desk.download(1, "ba-evaluasi")).partition("Batas akhir pemasukan penawaran")[2][:60]


@pytest.mark.parametrize("end", ["Sampai", "Selesai"])
def test_the_form_keeps_the_pasted_deadline_and_its_hour(desk, program, end):
    table = (
        f"Tahap\tMulai\t{end}\n"
        "Pengumuman Pascakualifikasi\t6 April 2026 16:00\t13 April 2026 10:00\n"
        "Pemberian Penjelasan\t9 April 2026 09:00\t9 April 2026 11:00\n"
        "Upload Dokumen Penawaran\t9 April 2026 14:00\t14 April 2026 11:00\n"
        "Pembukaan Dokumen Penawaran\t14 April 2026 11:01\t14 April 2026 23:59"
    )
    begin_unscheduled(desk, "2026-03-02")
    open_form(program, "jadwal-pemilihan").send("simpan", {f"tempel:{MASTER}": table})
    assert "14 April 2026" in read_deadline(desk)
    assert "11.00" in read_deadline(desk)


@pytest.mark.parametrize("place", [MASTER, ANNOUNCED])
@pytest.mark.parametrize(("has_headings", "has_numbers"), [(True, True), (False, True), (False, False)])
def test_the_whole_schedule_leaves_nothing_to_choose(desk, place, has_headings, has_numbers):
    table = write_schedule(has_headings=has_headings, has_numbers=has_numbers)
    package = begin_unscheduled(desk)
    values, message = parse_table(package, place, table).replace(package, place)
    assert message.startswith("12 baris ditempel.")
    assert "Jam dalam kolom" not in message, (message, values[place][3])
    assert "Tidak Ada" not in str(values)
    package = desk.fill(1, WHO, values)
    (paper,) = (paper for paper in package.papers if paper.id == place.split(".")[1])
    assert place not in str(paper.kosong)
    assert [finding.pesan for finding in package.result.pemeriksaan if finding.tingkat == "salah"] == []
    deadline = read_deadline(desk)
    assert "15 September 2026" in deadline
    assert "08.00" in deadline


def test_a_plan_gives_its_pagu_and_leaves_the_kind_of_swakelola_blank(desk):
    table = (
        "Kode RUP,Satuan Kerja,Nama Paket,Metode Pemilihan,Jenis Pengadaan,Nilai Pagu RUP\n"
        "10000001,Dinas Kesehatan,Paket Contoh Satu,Pengadaan Langsung,Barang,48000000\n"
        "10000002,Dinas Kesehatan,Paket Contoh Dua,Swakelola,Swakelola 1,25000000\n"
    )
    run_import(desk, table)
    packages = [desk.package(number).case.paket for number in (1, 2)]
    assert [(paket["pagu"], paket.get("jenis")) for paket in packages] == [(48_000_000, "barang"), (25_000_000, None)]


def test_a_mark_after_another_papers_title_is_doubted(desk):
    letter, content = Document(), BytesIO()
    letter.add_paragraph(
        "Barang diterima menurut Berita Acara Pemeriksaan Nomor [nomor bahp], senilai {{harga:rupiah}}."
    )
    letter.save(content)
    marks = desk.letters.read(content.getvalue(), {"judul": "Surat Uji"})["tanda"]
    assert [bool(mark.get("ragu")) for mark in marks if "bahp" in mark["tanda"]] == [True]
