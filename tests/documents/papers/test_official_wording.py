"""Papers say only what is so, as an official would write it."""

import io
import re
from itertools import count

import docx
import pytest
from pypdf import PdfReader

from pbj_rules import Desk, Office
from pbj_rules.cli.init import write_office
from pbj_rules.documents import to_pdf
from pbj_rules.inputs.places import with_values
from tests.documents.cases import full_case
from tests.documents.papers.samples import load_input, load_sample, open_office
from tests.documents.reading_word import whole_text
from tests.journeys.customised_office.office import read_profile, write_profile
from tests.support.internals import get_view
from tests.support.reviewer import Draft

REGENT = {"nama": "Nama Bupati", "nip": "-", "jabatan": "Bupati Balangan"}
SIGNER = REGENT | {"sk": "Keputusan Nomor 1", "alamat": "Jalan Satu"}


def render(case, paper, values=None, office=None):
    return (office or open_office()).render(with_values(case, values or {}), only=[paper])[0]


def read(case, paper, values=None, office=None):
    return whole_text(render(case, paper, values, office).content)


@pytest.fixture
def folder(tmp_path):
    write_office(tmp_path)
    return tmp_path


# ======== guarantees


def test_a_contract_lists_no_guarantee_that_replaced_its_own_later():
    case = load_input("gedung-kahar")
    (first, *_) = case["isian"]["kontrak"]["jaminan"]
    later = first | {"nomor": "JP-PENGGANTI", "mulai": "2026-10-01", "sifat": "pengganti"}
    text = read(case, "kontrak", {"isian.kontrak.jaminan": [first, later]})
    assert first["nomor"] in text
    assert "JP-PENGGANTI" not in text


@pytest.mark.parametrize("paper", ["adendum-kontrak.1", "adendum-kontrak.2"])
def test_a_guarantee_that_outlasts_the_new_deadline_need_not_be_extended(paper):
    text = read(load_input("gedung-kahar"), paper)
    assert "Jaminan pelaksanaan berlaku sampai dengan 31 Desember 2026" in text
    assert "memperpanjang" not in text


def test_an_extension_that_was_only_demanded_is_not_held():
    case = with_values(load_input("gedung-kahar"), {"isian.kontrak.jaminan[1].selesai": "2026-09-20"})
    assert "dari 20 September 2026 menjadi sekurang-kurangnya 27 September 2026" in read(case, "adendum-kontrak.1")
    assert "dari 20 September 2026 menjadi sekurang-kurangnya 27 Oktober 2026" in read(case, "adendum-kontrak.2")


def test_an_extension_that_was_received_is_held():
    case = with_values(load_input("gedung-kahar"), {"isian.kontrak.jaminan[1].selesai": "2026-09-20"})
    bonds = case["isian"]["kontrak"]["jaminan"]
    bonds.append(bonds[0] | {"sifat": "pengganti", "nomor": "JP-2", "mulai": "2026-06-15", "selesai": "2026-09-30"})
    assert "dari 30 September 2026 menjadi sekurang-kurangnya 30 Oktober 2026" in read(case, "adendum-kontrak.2")


def test_a_top_up_does_not_extend_the_guarantee_that_it_adds_to():
    case = with_values(load_input("gedung-kahar"), {"isian.kontrak.jaminan[1].selesai": "2026-09-20"})
    bonds = case["isian"]["kontrak"]["jaminan"]
    top_up = {"sifat": "tambahan", "nomor": "JP-2", "nilai": 1_000_000, "mulai": "2026-06-15", "selesai": "2026-12-31"}
    bonds.append(bonds[0] | top_up)
    assert "dari 20 September 2026 menjadi sekurang-kurangnya 27 September 2026" in read(case, "adendum-kontrak.1")


def test_the_parties_may_agree_on_an_extension_that_is_not_needed():
    agreed = {"isian.adendum-kontrak[2].jaminan_baru": "2027-01-31"}
    text = read(load_input("gedung-kahar"), "adendum-kontrak.2", agreed)
    assert "dari 31 Desember 2026 menjadi sekurang-kurangnya 31 Januari 2027" in text


# ======== hours


def test_the_bid_deadline_has_its_zone():
    case = load_input("usg-gagal")
    assert "sampai 10.00 WITA" in read(case, "pengumuman-tender")
    assert "pukul 09.00-11.00 WITA, " in read(case, "bapp")
    assert "pukul 10.00 WITA." in read(load_sample("pengadaan-lengkap-barang"), "bahp")


def test_an_addendums_new_deadline_has_its_zone():
    row = {"tahapan": "Pemasukan penawaran", "semula": "28 Juli 2020", "menjadi": "30 Juli 2020 pukul 12.00"}
    text = read(load_sample("tender-yang-diketik"), "adendum", {"isian.adendum.perubahan_jadwal": [row]})
    assert "28 Juli 2020\n30 Juli 2020 pukul 12.00 WITA" in text


def test_an_office_without_a_zone_prints_hours_as_typed(folder):
    profile = read_profile(folder)
    del profile["zona_waktu"]
    write_profile(folder, profile)
    assert "pukul 09.00-11.00, " in read(load_input("usg-gagal"), "bapp", office=Office.open(folder))


def test_a_deadline_that_is_only_a_day_has_no_zone():
    text = read(load_input("usg-gagal"), "ba-evaluasi")
    assert "Batas akhir pemasukan penawaran adalah tanggal 15 Oktober 2026." in text


def test_a_missing_hour_is_still_asked():
    case = with_values(load_input("usg-gagal"), {"isian.daftar-hadir": {"acara": "Rapat"}})
    paper = render(case, "daftar-hadir")
    assert "isian.daftar-hadir.waktu" in paper.kosong
    assert "WITA" not in whole_text(paper.content)


def test_a_reviewer_can_change_an_hour(folder):
    desk = Desk.open(folder)
    package = desk.begin(load_input("usg-gagal"), "Staf").id
    draft = Draft(desk.download(package, "bapp", draft=True)).edit("09.00-<11.00> WITA", "12.00")
    (point,) = desk.remarks.upload(package, "Sari", "draf.docx", draft.save())[1]
    desk.remarks.accept(package, "Staf", point.id)
    assert "pukul 09.00-12.00 WITA, " in whole_text(desk.download(package, "bapp"))


# ======== warnings


def test_a_warning_cites_the_one_before_and_its_missed_target():
    case = with_values(load_input("gedung-putus"), {"isian.surat-peringatan[1].nomor": "1/SP/2026"})
    assert "telah diberi" not in read(case, "surat-peringatan.1")
    assert (
        "Saudara telah diberi peringatan pertama dengan surat Nomor 1/SP/2026 tanggal 15 Juni 2026, yang mewajibkan "
        "kemajuan 30% paling lambat tanggal 29 Juni 2026. Sasaran itu tidak tercapai."
    ) in read(case, "surat-peringatan.2")
    assert "peringatan kedua dengan surat tanggal 30 Juni 2026" in read(case, "surat-peringatan.3")


def test_warnings_count_on_from_a_typed_ordinal():
    case = load_input("gedung-putus")
    second, third = case["isian"]["surat-peringatan"][1:]
    case["isian"]["surat-peringatan"] = [second | {"ke": 2}, {name: third[name] for name in third if name != "ke"}]
    text = read(case, "surat-peringatan.2")
    assert "Surat Peringatan Ketiga" in text
    assert "telah diberi peringatan kedua" in text


def test_a_target_that_may_have_been_met_is_not_called_missed():
    text = read(load_input("gedung-putus"), "surat-peringatan.2", {"isian.surat-peringatan[2].kemajuan": 31})
    assert "paling lambat tanggal 29 Juni 2026.\n" in text


@pytest.mark.parametrize("missing", ["nomor", "tanggal", "sasaran", "batas"])
def test_what_the_earlier_warning_lacks_is_no_blank_in_the_next(missing):
    lacking = {f"isian.surat-peringatan[1].{missing}": None}
    assert render(load_sample("kontrak-diputus"), "surat-peringatan.2", lacking).kosong == ()


def test_a_warning_cites_the_number_that_its_predecessor_gets_in_the_same_batch():
    case, numbers = load_input("gedung-putus"), count(1)
    names = [paper.key.name for paper in get_view(open_office().prepare(case)).productions]
    only = names[: names.index("surat-peringatan.2") + 1]
    prepared = open_office().prepare(case, numbers=lambda *_: str(next(numbers)))
    papers = prepared.render(only, final=True)
    first, second = (paper for paper in papers if paper.id == "surat-peringatan")
    assert f"dengan surat Nomor {first.nomor} tanggal" in whole_text(second.content)


# ======== an official without a NIP


def test_no_paper_asks_for_the_rank_of_a_signer_without_a_nip():
    case = with_values(load_sample("kontrak-sampai-pembayaran"), {"pejabat.ppk": SIGNER, "pejabat.pa": SIGNER})
    for paper in open_office().render(case):
        text = whole_text(paper.content)
        assert not [place for place in paper.kosong if place.startswith("pejabat.")], paper.name
        assert "NIP -" not in text, paper.name
        assert "NIP\n:\n-" not in text, paper.name


def test_a_regent_signs_an_offices_own_letter(folder):
    fields = "pelengkap: {judul: Surat bupati, kapan: bila perlu}\ntahap: bebas\n"
    letter = docx.Document()
    letter.add_paragraph("{{p bertanggal(bupati) }}")
    letter.sections[0].footer.paragraphs[0].text = "{{p kaki }}"
    for name in ("aturan", "isian", "naskah"):
        (folder / name).mkdir(exist_ok=True)
    letter.save(folder / "naskah" / "surat-bupati.docx")
    (folder / "isian" / "surat-bupati.yaml").write_text(fields, "utf-8")
    (folder / "aturan" / "peran.yaml").write_text("peran: [{id: bupati, nama: Bupati}]\n", "utf-8")
    profile = read_profile(folder)
    profile["pejabat"]["bupati"] = REGENT
    write_profile(folder, profile)
    values = {"isian.surat-bupati": {"nomor": "1", "tanggal": "2026-10-05"}}
    paper = render(load_input("usg-gagal"), "surat-bupati", values, Office.open(folder))
    assert paper.kosong == ()
    assert "Nama Bupati" in whole_text(paper.content)
    assert "NIP" not in whole_text(paper.content)


# ======== sections and sentences


def test_a_report_without_attachments_has_no_such_section():
    text = read(load_input("gedung-kahar"), "laporan-hasil-pemilihan")
    assert "E. Sanggah\nTidak ada sanggah dari peserta." in text
    assert "Lampiran" not in text


@pytest.mark.parametrize("typed", ["Anggaran dialihkan", "Anggaran dialihkan."])
def test_a_typed_sentence_ends_in_one_full_stop(typed):
    values = {"fakta.anggaran_tersedia": False, "isian.ba-pembatalan": {"keterangan": typed}}
    assert "\nAnggaran dialihkan.\n" in read(load_input("gedung-putus"), "ba-pembatalan", values)


def test_the_receipt_of_an_advance_has_no_number_of_its_own():
    text = read(load_input("gedung-kahar"), "ba-uang-muka")
    assert "KUITANSI\nLampiran Berita Acara Pembayaran Uang Muka Nomor" in text


def test_the_checklist_of_an_advance_names_its_own_minutes():
    text = read(load_input("gedung-kahar"), "ba-uang-muka")
    assert "(LS)\nLampiran Berita Acara Pembayaran Uang Muka Nomor" in text


def test_a_value_after_a_colon_starts_with_a_capital_and_has_no_second_colon():
    text = read(load_sample("spk-lengkap-barang"), "ba-hasil-langsung")
    assert ":\nAdministrasi, teknis, harga, dan kualifikasi; semuanya memenuhi syarat\n" in text
    assert "Kepatuhan Perpajakan\n:\nPatuh\n" in text
    assert ":\nWaktu tidak terpenuhi\n" in read(load_sample("pembelian-lengkap-kuitansi"), "penilaian-katalog")


def test_the_catalogue_assessment_cites_both_amendments():
    text = read(load_sample("katalog-lengkap-tanpa-hps"), "penilaian-katalog")
    assert "telah beberapa kali diubah, terakhir dengan Peraturan Presiden Nomor 46 Tahun 2025" in text


def test_the_contract_for_a_building_design_has_the_clause_on_building_failure():
    assert "Kegagalan Bangunan" in read(load_sample("seleksi-yang-diketik"), "kontrak")


# ======== swakelola


@pytest.mark.parametrize("paper", ["kak-swakelola", "kontrak-swakelola"])
def test_work_that_ends_within_the_transition_does_not_name_its_end(paper):
    case = load_sample("swakelola-tipe-iii-lengkap")
    assert "sesuai dengan kesiapan pelaksana.\n" in read(case, paper)
    assert "mulai tanggal 30 April 2026" in read(case, paper, {"isian.kak-swakelola.selesai": "2026-04-30"})


@pytest.mark.parametrize(
    ("kind", "words"),
    [
        ("i", "Tim Pelaksana, dan Tim Pengawas menurut Keputusan Pengguna Anggaran Nomor"),
        ("iii", "Tim Persiapan dan Tim Pengawas menurut Keputusan Pengguna Anggaran Nomor"),
        ("iv", "dan Tim Pengawas menurut Keputusan pimpinan Kelompok Masyarakat Contoh Nomor"),
    ],
)
def test_the_terms_of_reference_name_the_teams_and_who_appointed_them(kind, words):
    assert words in read(load_sample(f"swakelola-tipe-{kind}-lengkap"), "kak-swakelola")


@pytest.mark.parametrize("paper", ["laporan-swakelola", "pembayaran-swakelola"])
@pytest.mark.parametrize(("kind", "label"), [("i", "Rencana Anggaran Biaya"), ("ii", "Nilai Kontrak")])
def test_the_limit_of_the_spending_is_called_what_it_is(paper, kind, label):
    assert f"\n{label}\n:\nRp" in read(load_sample(f"swakelola-tipe-{kind}-lengkap"), paper)


@pytest.mark.parametrize(
    "sample", ["swakelola-tipe-iii-lengkap", "pembelian-lengkap-kuitansi", "kontrak-sampai-pembayaran"]
)
def test_no_empty_paragraph_can_make_an_empty_page(sample):
    for paper in open_office().render(load_sample(sample)):
        body = docx.Document(io.BytesIO(paper.content)).element.body
        last_on_page = "following-sibling::*[1][self::w:sectPr or w:pPr/w:pageBreakBefore]"
        hairline = "w:pPr/w:spacing/@w:line = 20"  # LibreOffice saves the next page break into it
        assert not body.xpath(f"w:p[not(w:r)][not({hairline})][{last_on_page}]"), paper.id


# ======== what a paper rests on


def test_the_payment_of_retention_rests_on_the_end_of_maintenance_and_not_on_a_settled_fine():
    case = load_sample("kontrak-sampai-pembayaran")
    first, second, third = (read(case, f"ba-pembayaran.{number}") for number in (1, 2, 3))
    assert "Prestasi yang telah dibayar sebelumnya" in first
    assert "surat pengenaan denda" in second
    assert "surat pengenaan denda" not in third
    assert "Prestasi yang telah diperhitungkan sebelumnya" in third
    assert "karena masa pemeliharaan telah berakhir pada tanggal 9 Desember 2020;" in third


def test_a_claim_on_a_bond_cites_the_contract():
    claim = [{"tanggal": "2020-09-16", "jenis": "pelaksanaan", "sebab_pencairan": "kontrak diputus"}]
    text = read(load_sample("kontrak-diputus"), "surat-jaminan", {"isian.surat-jaminan": claim})
    assert "Kontrak Nomor 620/50/KONTRAK/PPK-DPUPR/VI/2020 tanggal 8 Juni 2020" in text


def test_a_letter_to_a_guarantor_has_a_place_and_names_its_attachment():
    text = read(load_sample("kontrak-sampai-pembayaran"), "surat-jaminan.1")
    assert "Yth. Pimpinan PT Penjaminan Contoh\ndi Tempat\n" in text
    assert "Salinan jaminan tersebut terlampir." in text
    assert "Dasar Perikatan" not in text


def test_an_addendum_for_force_majeure_cites_the_minutes_if_there_are_any():
    case = load_sample("pengadaan-lengkap-jalan")
    assert "Keadaan Kahar Nomor 620/89/PPK-DPUPR/VIII/2020 tanggal 31 Agustus 2020." in read(case, "adendum-kontrak.2")
    del case["isian"]["ba-keadaan-kahar"]
    assert "Berita Acara Keadaan Kahar" not in read(case, "adendum-kontrak.2")


def test_a_tender_that_the_budget_user_rejected_cites_that_decision():
    text = read(load_sample("kembali-untuk-evaluasi-ulang"), "ba-tender-gagal", {"fakta.keputusan_pa": "tender-ulang"})
    assert "dalam Keputusan Pengguna Anggaran Nomor 600/7/KEP-PA/PUPR/2020 tanggal 9 April 2020." in text


@pytest.mark.parametrize("paper", ["bapp", "usulan-perubahan", "adendum"])
def test_a_change_of_other_terms_says_what_it_leaves_alone(paper):
    text = read(load_sample("pengadaan-lengkap-barang"), paper)
    assert "tidak menyangkut Harga Perkiraan Sendiri, Kerangka Acuan Kerja/spesifikasi teknis, maupun rancangan" in text
    assert "ketentuan lain dalam dokumen pemilihan" not in text


def test_the_number_of_an_approval_follows_its_name():
    assert "Persetujuan Pejabat Pembuat Komitmen Nomor" in read(load_sample("pengadaan-lengkap-konsultansi"), "adendum")


def test_a_delay_is_stated_once_and_without_a_minus():
    case = load_sample("pengadaan-lengkap-jalan")
    assert "Kemajuan menurut jadwal adalah 42,5%.\nKemajuan tertinggal 14,87%" in read(case, "ba-pemeriksaan-termin.1")
    assert "60%, sehingga pekerjaan tertinggal 1,65%." in read(case, "ba-pemeriksaan-termin.2")


def test_the_warnings_in_a_termination_are_introduced():
    assert "telah diberikan kepada Saudara:\nNo." in read(load_sample("kontrak-diputus"), "pemutusan-kontrak.2")


def test_a_works_contract_spells_protection_one_way():
    assert "pelindungan" not in read(load_sample("kontrak-diputus"), "kontrak").lower()


@pytest.mark.parametrize(
    ("sample", "paper", "words"),
    [
        ("spk-lengkap-barang", "hps", "Harga pasar"),
        ("pengadaan-lengkap-barang", "bahp", "Batas akhir pemasukan"),
        ("swakelola-tipe-i-lengkap", "kak-swakelola", "Ahli gizi masyarakat."),
        ("kembali-untuk-evaluasi-ulang", "keputusan-reviu-hasil", "Kapasitas alat pencampur"),
        ("naskah-persetujuan-dan-sosialisasi", "laporan-kinerja.2", "Penyesuaian jadwal dalam RUP"),
        ("naskah-perubahan-disetujui-ppk", "pengumuman-tender", "Memiliki izin usaha"),
    ],
)
def test_a_single_item_has_no_number(sample, paper, words):
    paragraphs = docx.Document(io.BytesIO(render(load_sample(sample), paper).content)).paragraphs
    assert {item.style.name for item in paragraphs if item.text.startswith(words)} == {"Isi"}


def test_a_single_cause_of_failure_is_named_in_the_sentence():
    values = {"isian.ba-tender-gagal.sebab": [{"uraian": "harga naik"}]}
    assert "dinyatakan gagal karena harga naik." in read(
        full_case("tender-tanpa-perubahan-pa"), "ba-tender-gagal", values
    )


def test_a_single_further_cause_of_failure_is_named_in_the_sentence():
    case, causes = load_sample("kuorum-gagal"), [{"uraian": "harga naik"}, {"uraian": "waktu habis"}]
    assert "Selain itu, harga naik." in read(case, "ba-tender-gagal", {"isian.ba-tender-gagal.sebab_lain": causes[:1]})
    text = read(case, "ba-tender-gagal", {"isian.ba-tender-gagal.sebab_lain": causes})
    assert "Selain itu:\nharga naik;\nwaktu habis." in text


@pytest.mark.parametrize("field", ["sebab", "sebab_lain"])
def test_a_single_remark_on_a_failure_follows_its_label(field):
    values = {"fakta.keputusan_pa": "tender-ulang", f"isian.ba-tender-gagal.{field}": [{"uraian": "harga naik"}]}
    assert "Keterangan: harga naik." in read(load_sample("kembali-untuk-evaluasi-ulang"), "ba-tender-gagal", values)


def test_a_single_bidder_is_named_in_the_sentence():
    case = with_values(
        load_sample("kuorum-gagal"), {"fakta.jumlah_penawaran": 1, "fakta.jumlah_penawaran_perpanjangan": 1}
    )
    del case["penyedia"][1:]
    assert "Penawaran tersebut disampaikan oleh PT Contoh Enam." in read(case, "ba-tender-gagal")


# ======== what other papers have said


def test_a_claim_states_the_recorded_term_of_a_guarantee():
    claim = {"jenis": "pelaksanaan", "sebab_pencairan": "penyedia lalai", "tanggal": "2026-11-02"}
    values = {"isian.kontrak.jaminan[1].selesai": "2026-09-20", "isian.surat-jaminan": claim}
    text = read(load_input("gedung-kahar"), "surat-jaminan", values)
    assert "sampai dengan 20 September 2026" in text


def test_the_prices_are_opened_at_the_announced_hour():
    values = {"isian.ba-pembukaan-penawaran[2].waktu": None, "isian.pengumuman-hasil-teknis.waktu": "13.15"}
    case = load_sample("seleksi-yang-diketik")
    assert "pukul 13.15 WITA" in read(case, "ba-pembukaan-penawaran.2", values)
    assert "pukul 10.30 WITA" in read(case, "ba-pembukaan-penawaran.1", values)


def test_a_handover_after_the_termination_does_not_hold_back_the_claim():
    claim = {"nomor": "9/J/2020", "jenis": "pelaksanaan", "sebab_pencairan": "penyedia lalai", "tanggal": "2020-09-21"}
    values = {"isian.surat-jaminan": claim, "isian.bast-pertama": {"tanggal": "2020-10-05"}}
    case = with_values(load_sample("kontrak-diputus"), values)
    (paper,) = open_office().render(case, only=["surat-jaminan"], final=True)
    assert "Dasar Perikatan" in whole_text(paper.content)


# ======== taxes


def test_a_typed_rate_is_stated_without_a_clerk_or_a_source():
    text = read(load_sample("pengadaan-lengkap-jalan"), "ba-pembayaran.1")
    assert "PPh dihitung dengan tarif 2% atas Rp1.206.975.000,00.\n" in text


def test_a_typed_tax_that_follows_no_rate_is_not_called_calculated():
    values = {"isian.kuitansi.pph": 123000, "isian.kuitansi.alasan_pajak": "sebagian telah disetor"}
    text = read(load_sample("pembelian-lengkap-kuitansi"), "kuitansi", values)
    assert "PPh yang dipungut berjumlah Rp123.000,00.\nPajak ini berbeda" in text
    assert not re.search("petugas|PPh dihitung", text)


def test_an_exemption_that_staff_stated_cites_no_source():
    values = {"isian.belanja.jenis": "barang lain yang bebas PPN"}
    assert "Harga dihitung tanpa PPN.\n" in read(load_sample("pembelian-lengkap-kuitansi"), "kuitansi", values)


# ======== long numbers and dates


def read_page(paper):
    (pdf,) = to_pdf([paper])
    return PdfReader(io.BytesIO(pdf.content)).pages[0].extract_text()


@pytest.mark.needs("LibreOffice")
@pytest.mark.parametrize("start", ["1/BAST-PERTAMA", "1/BA-PENETAPAN", "123/BA-PENETAPAN", "123/BA-KLARIFIKASI"])
def test_a_long_number_under_a_title_keeps_its_year_whole(start):
    number = f"027/{start}/DINAS-PEKERJAAN-UMUM-DAN-PENATAAN-RUANG/VIII/2020"
    paper = render(load_sample("pengadaan-lengkap-jalan"), "bast-pertama", {"isian.bast-pertama.nomor": number})
    assert re.search(r"RUANG/\s*VIII/\s*2020", read_page(paper))


@pytest.mark.needs("LibreOffice")
def test_the_list_of_prepared_documents_keeps_a_date_on_one_line():
    paper = render(load_sample("spk-lengkap-barang"), "dok-persiapan-pengadaan")
    assert not re.search(r"Oktober(?! 2026)", read_page(paper))


def list_findings(values):
    return {finding.id for finding in open_office().check(with_values(load_sample("tender-yang-diketik"), values))}


def test_officials_without_a_nip_are_told_apart_by_name():
    members = [{"nama": f"Anggota {letter}", "nip": "-", "jabatan": "Anggota", "sertifikat": "S-1"} for letter in "ABC"]
    assert "ppk-anggota-pokja" not in list_findings({"pejabat.pa": SIGNER, "pejabat.pokja": members})
    member = SIGNER | {"nama": "Anggota B"}
    assert "ppk-anggota-pokja" in list_findings({"pejabat.pa": member, "pejabat.pokja": members})


@pytest.mark.parametrize("table", ["isian.hps.rincian", "isian.kontrak.barang"])
def test_a_price_list_without_items_is_a_finding(table):
    assert "daftar-harga-kosong" not in list_findings({})
    assert "daftar-harga-kosong" not in list_findings({table: None})
    case = load_sample("tender-yang-diketik")
    _, paper, name = table.split(".")
    case["isian"][paper][name] = []
    assert "daftar-harga-kosong" in {finding.id for finding in open_office().check(case)}
