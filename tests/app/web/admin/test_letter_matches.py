"""What a letter's marks are matched to, what is asked, and what is then printed."""

import re
from pathlib import Path

import pytest
from lxml import html

from pbj_rules.app.admin.templates import templates_of
from pbj_rules.documents.conversion.marks import replace_marks
from pbj_rules.documents.conversion.suggestions import Match, complete_matches, list_candidates, list_cautions, suggest
from pbj_rules.documents.ooxml.packing import BODY, pack, unpack
from pbj_rules.errors import InputError
from pbj_rules.inputs.places import with_values
from pbj_rules.runtime.resources import samples_directory
from tests.app.rule_edits import WHO, open_desk
from tests.app.web.admin.letters import PLAN, field, read_lines, runs
from tests.support.staff import create_staffed_desk

BAST = {"ganti": "bast"}
CONTRACT = "seratus dua puluh delapan juta tujuh ratus enam puluh ribu rupiah"
# For each mark: its field, "+" for a new field, "?" for a question, or "^" where it follows an unchosen mark.
MATCHES = {
    "HPS {hps} ({terbilang}), pagu {pagu} ({terbilang})": "hps hps pagu pagu",
    "[pagu], selama [lama pekerjaan] ([terbilang]) hari": "pagu + ^",
    "<<terbilang>> (Rp <<pagu>>)": "pagu pagu",
    "Pagu: [pagu]\nTerbilang: [terbilang]": "pagu pagu",
    "HPS: [hps]\nPagu: [pagu]\nTerbilang: [terbilang]": "hps pagu ?",
    "[pagu] dan Rp5.000 ([terbilang])": "pagu ?",
    "[nama paket] ([terbilang])": "nama_paket ?",
    "[pagu] ([hps terbilang])": "pagu ?",
    "Pada hari ini ${hari}, tanggal ${tgl} bulan ${bln} tahun ${thn} (${tanggal})": "tanggal " * 5,
    "[hari], [tanggal SPK] bulan [bulan]": "spk.tanggal " * 3,
    "[tanggal SPK] bulan [bulan SPMK]": "? ^",
    "Rapat pada\nHari: [hari]\nTanggal: [tanggal]": "? ^",
    "tanggal [tanggal SPK] Oktober 2020": "?",
    "Sesuai Surat Perintah Kerja No. {nomor} tertanggal {tanggal}": "spk.nomor spk.tanggal",
    "Adendum Kontrak Nomor [nomor], tanggal [tanggal]": "? ^",
    "Surat Pemutusan Kontrak Nomor [nomor] tanggal [tanggal]": "? ^",
    "Lihat [nomor adendum kontrak] dan [tanggal adendum kontrak]": "? ?",
    "Termin I dibayar dengan Berita Acara Pembayaran Nomor [nomor] tanggal [tanggal]": "? ^",
    "Surat Peringatan tanggal [tanggal]": "?",
    "Sesuai SPMK Nomor [nomor], pekerjaan dimulai [tanggal mulai] dan berakhir [tanggal selesai].": (
        "spmk.nomor kontrak.mulai kontrak.selesai"
    ),
    "Jaminan pelaksanaan berlaku dari [tanggal mulai] sampai [tanggal selesai].": "? ?",
    "Kontrak berlaku sejak [tanggal mulai]. Cuti/izin dari [tanggal mulai].": "kontrak.mulai ?",
    "Jangka waktu pelaksanaan: [jangka waktu] ([terbilang]) hari kalender": "kontrak.masa_hari " * 2,
    "Masa pemeliharaan pekerjaan selama [jangka waktu] ([terbilang]) hari": "? ^",
    "Perpanjangan waktu selama [jangka waktu] hari.\nJaminan uang muka berlaku selama [jangka waktu] hari.": "? ?",
    "Pekerjaan selama [jangka waktu] hari masa garansi": "?",
    "Cuti\nTanggal mulai: [tanggal]\nNama perusahaan: [nama]\nNomor rekening: [nomor]": "? ? ?",
    "Penyedia: [nama perusahaan]\nPenyedia lain, [nama perusahaan], ditolak.": "pemenang.nama ?",
    "Yth. Direktur [nama penyedia]\nNama penyedia: [nama]": "pemenang.nama pemenang.nama",
    "Yth. [nama penyedia]\nPemenang cadangan: [nama penyedia]": "?",
    "Rapat di [lokasi] bersama [nama dinas] dan [nama direktur]": "? ? ?",
    "Lokasi pekerjaan: [lokasi]": "lokasi",
    "HPS [HPS] juta rupiah, pagu [pagu] ([terbilang]) miliar": "? ? ^",
    "Pagu (dalam ribuan rupiah): [pagu]": "?",
    "Diterima oleh penyedia\nBanjarbaru, [tanggal]": "?",
    "Paringin, [tanggal]\nPenyedia\nBanjarbaru, [tanggal]": "tanggal ?",
    "Pada hari ini [hari] kami bertemu.\nParingin, [tanggal]": "tanggal tanggal",
    "Jaminan Kontrak Nomor [nomor] tanggal [tanggal]": "? ^",
    "Membalas surat nomor [nomor surat] tanggal [tanggal surat]": "? ^",
    "Berdasarkan surat pesanan berikut:\nNomor: [nomor]\nTanggal: [tanggal]": "? ^",
    "Surat Permintaan Harga Nomor [nomor penawaran] tanggal [tanggal penawaran]": "? ^",
    "SPK Nomor 027/[nomor]/SPK/[tahun] tanggal [tanggal]": "spk.nomor spk.tanggal",
    "SPK Nomor B-[nomor]": "?",
    "Harga yang disetujui Rp {total_penawaran} ({total_penawaran_terbilang})": "? ^",
    "Paringin, [tanggal]": "tanggal",
    "Selambatnya, [tanggal] barang dikirim": "?",
    "SPK [nomor SPK] ditandatangani [tanggal surat]": "spk.nomor ?",
    "Nomor: [nomor]\nTanggal: [tanggal]": "nomor tanggal",
    "Nomor: [nomor SPK]": "?",
    "Paringin, [tanggal SPK]": "?",
    "Tempat, tanggal lahir: Paringin, [tanggal]": "?",
    "Selama [hari] hari, [bulan] ([terbilang]) bulan, mulai tahun [tahun]": "? ? ^ ?",
    "Nama PPK: ${nama}\nNama: ${nama}": "ppk.nama ?",
}


def read_input(name):
    return (Path(__file__).parent / "letters" / f"surat-{name}.docx").read_bytes()


def create_letter(*paragraphs):
    """A small file: python-docx's styles would take most of the time."""
    parts, body = unpack(read_input("sen")), "".join(f"<w:p>{one}</w:p>" for one in paragraphs).encode()
    return pack({**parts, BODY: re.sub(rb"(?s)<w:p[ >].*</w:p>", lambda _: body, parts[BODY])})


def describe(mark):
    return "?" if mark.ragu else mark.usul.isian if mark.usul.isian != ":baru" else "^" if mark.ikut else "+"


@pytest.fixture
def desk(tmp_path, monkeypatch):
    create_staffed_desk(tmp_path / "kantor", monkeypatch)
    return open_desk(tmp_path / "kantor")


def begin_spk(desk, values):
    case = desk.office().engine.read(samples_directory() / "pengadaan-langsung" / "spk-lengkap-barang.yaml")
    desk.begin(with_values(case.to_dict(), values), WHO)


def test_a_mark_is_matched_by_its_own_place_or_asked_about(desk):
    titles = {name: one.title for name, one in templates_of(desk.office()).items()}
    candidates, found = list_candidates(desk.office().templates.fields, "bast", titles), {}
    cautions = list_cautions(desk.office().templates.fields)
    for text in MATCHES:
        places = []
        replace_marks(create_letter(*map(runs, text.split("\n"))), places.append)
        found[text] = [*map(describe, suggest(places, candidates, "surat Berita acara serah terima bast", cautions))]
    assert found == {text: expected.split() for text, expected in MATCHES.items()}


def test_a_plan_that_names_a_mark_once_fills_all_its_places():
    places = []
    replace_marks(create_letter(runs("[tanggal mulai], [tanggal mulai], [nama], [nama]")), places.append)
    given = {"[tanggal mulai]": Match(isian="kontrak.mulai"), "[nama]": Match(isian="ppk.nama")}
    matches = complete_matches(suggest(places, {}, "surat nd"), given, {})
    assert [one.isian for one in matches.values()] == ["kontrak.mulai", "kontrak.mulai", "ppk.nama", ":baru"]


def test_a_citation_left_unchosen_says_why(desk):
    letter = create_letter(runs("Adendum Kontrak Nomor [nomor]; Berita Acara Pembayaran Nomor [nomor]"))
    amendment, payment = desk.letters.read(letter, PLAN)["tanda"]
    assert (amendment["saran"][0], "membuat draf" in amendment["ragu"]) == ("adendum_kontrak.nomor", True)
    assert (payment["saran"][0], "yang terakhir" in payment["ragu"]) == ("ba_pembayaran.nomor", True)


@pytest.mark.lama
def test_letters_print_their_own_amounts_and_dates(desk):
    begin_spk(desk, {})
    expected = {
        "terbilang": [
            "HPS: Rp133.200.000,00 (seratus tiga puluh tiga juta dua ratus ribu rupiah)",
            f"Nilai kontrak: Rp128.760.000,00 ({CONTRACT})",
        ],
        "tanggal-campur": ["Berdasarkan SPK tanggal 16 bulan Oktober tahun 2026,", "Paringin, 13 November 2026"],
        "tanggal-kontrak": ["tanggal 16 Oktober 2026.", "Garansi berlaku [jumlah bulan ....", "Paringin, 13 November"],
        "rekaman-berikut": ["[nama pemeriksa ....", "[nama pemeriksa ke 2 ....", "Bulan 10, penyedia CV Contoh Mebel"],
    }
    for name, pieces in expected.items():
        text = "\n".join(read_lines(desk.letters.preview(read_input(name), BAST, 1)))
        assert [piece for piece in pieces if piece not in text] == [], text
        assert "/BAST/XI/" not in text
    assert "tampilannya tetap" not in str(desk.letters.read(read_input("rekaman-berikut"), BAST)["perubahan"])

    letter = create_letter(
        runs("a [nilai] ([terbilang]); nomor [nomor] tanggal [tanggal] ([terbilang]) bulan [bulan]"),
        runs("b tanggal [tanggal SPK terbilang]; ") + field('MERGEFIELD Tgl_SPK \\@ "d MMM yy"', "x"),
    )
    plan = BAST | {"cocok": {"[nilai]": {"isian": "kontrak.nilai"}, "[nomor]": {"isian": "spk.nomor"}}}
    first, second = (line for line in read_lines(desk.letters.preview(letter, plan, 1)) if line[:2] in ("a ", "b "))
    assert first.startswith(f"a Rp128.760.000,00 ({CONTRACT}); ")
    assert first.endswith(" tanggal 16 (enam belas) bulan Oktober")
    assert second == "b tanggal enam belas bulan Oktober tahun dua ribu dua puluh enam; 16 Okt 26"
    with pytest.raises(InputError, match="bukan angka"):
        desk.letters.save(letter, BAST | {"cocok": {"[nilai]": {"isian": "nama_paket"}}})


def test_sen_replace_the_typed_zeros(desk):
    begin_spk(desk, {"isian.kontrak.nilai": "128.760.000,40"})
    text = "\n".join(read_lines(desk.letters.preview(read_input("sen"), PLAN, 1)))
    assert f"Rp 128.760.000,40 ({CONTRACT} empat puluh sen) untuk" in text


def test_a_mark_in_wordart_is_listed_and_never_printed_unasked(desk):
    letter, mark = read_input("wordart"), "[nama paket] dalam WordArt"
    assert "WordArt" in {one["tanda"]: one["ragu"] for one in desk.letters.read(letter, PLAN)["tanda"]}[mark]
    with pytest.raises(InputError, match="kotak teks"):
        desk.letters.save(letter, PLAN | {"cocok": {mark: {"isian": "nama_paket"}}})
    desk.letters.save(letter, PLAN)
    assert b"[nama paket]" not in b"".join(unpack((desk.office().folder / "naskah/nd.docx").read_bytes()).values())


def test_a_doubtful_mark_stops_saving_on_the_page_and_issuing_for_programs(desk, program):
    letter = create_letter(runs("Garansi [bulan] bulan"))
    answer = program.post("/templat/surat/baru", files={"berkas": letter}, data=PLAN | {"buat": "simpan"})
    assert (answer.status_code, "1 tanda belum dipilih" in answer.text) == (422, True)
    assert html.fromstring(answer.text).forms[-1].fields["isian-0"] == ""
    desk.letters.save(letter, PLAN)
    begin_spk(desk, {"isian.nd.tanggal": "2026-11-16"})
    with pytest.raises(InputError, match=r"jumlah.bulan"):
        desk.issue(1, WHO, "nd")


def test_a_plan_names_a_number_whole_and_not_its_pieces(desk):
    begin_spk(desk, {})
    letter = create_letter(runs("RUP 027/[nomor]/RUP/[tahun]"))
    pieces = BAST | {"cocok": {"[nomor]": {"isian": "kode_rup"}, "[tahun]": {"isian": "tahun_anggaran"}}}
    with pytest.raises(InputError, match=r"`\[nomor\]` tidak dikenal"):
        desk.letters.preview(letter, pieces, 1)
    whole = BAST | {"cocok": {"027/[nomor]/RUP/[tahun]": {"isian": "kode_rup"}}}
    assert "RUP 26100048" in read_lines(desk.letters.preview(letter, whole, 1))
