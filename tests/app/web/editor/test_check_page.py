"""Where the stage form's button leads: to the next inputs, to a refusal that links its fields, or to the check page."""

import re

import pytest

from pbj_rules import Desk
from tests.app.packages_in_work import PURCHASE, SPK, WHO, load_unnumbered
from tests.app.stage_forms.stages import Screen
from tests.app.web.forms import follow_schedule, load_bidders, load_sample, open_form, read_alert, save
from tests.app.web.places import KIND, find_value
from tests.support.staff import UNIT

STATED, PROPOSED = "Uang, tenggat, dan pihak", "Diusulkan program"
USER_ID = "isian.surat-info-akun.user_id"
AUDITOR = {
    "*.ada": "ya",
    "*.bentuk": "asli",
    "*.admin_pbj.nip": "199004042015011006",
    "*.nip": "198803032012011005",
    "*.jam": "09.15",
    "*.tanggal": "1/4/2020",
    "*tugas-audit.nomor": "094/8",
    "*.nomor": "700/5",
    "*.admin_pbj.nama": "Petugas Uji",
    "*": "Uji",
}
DIRECT = {
    "dokumen_lengkap": True,
    "hasil_disetujui": True,
    "anggaran_tersedia": True,
    "informasi_harga_tersedia": False,
    "hasil_penawaran": "disepakati",
    "katalog_elektronik": "tidak-tersedia",
}


def read_rows(screen, heading):
    """Return the values under a heading of the check page, by title."""
    assert screen.has("periksa"), screen.text
    rows = screen.page.xpath("//section[h2=$heading]//li", heading=heading)
    return {row[0].text_content(): " ".join(" ".join(row[1].itertext()).split()) for row in rows}


def open_all_papers(desk, client):
    """Open the form of every draft, also of those that wait, with the days of the schedule."""
    follow_schedule(client)
    return open_form(client, ",".join(desk.package(1).produced))


def open_page(client, address):
    return Screen(client, client.get(address))


def begin_auditor(desk):
    facts = {"berkas_lengkap": True, "sudah_pelatihan": True}
    desk.begin({"kasus": "uji", "sop": "registrasi-auditor", "tanggal": "2020-04-01", "fakta": facts}, WHO)


def fill_auditor(form):
    return {name: find_value(AUDITOR, name) for name in form.page.xpath("//*[@aria-required]/@name")}


def begin_direct(desk, kind="barang", **more):
    about = {"nama": "Paket Uji", "jenis": kind, "pagu": 120_000_000, "hps": 116_550_000}
    about |= {"perangkat_daerah": UNIT, "metode": "pengadaan-langsung"}
    case = {"kasus": "uji", "sop": "proses-utama", "regulasi": "berlaku", "tanggal": "2026-10-05"}
    desk.begin(case | {"paket": about, "fakta": DIRECT, "isian": {"jadwal": {}}} | more, WHO)


@pytest.fixture
def auditor(desk, program):
    begin_auditor(desk)
    return open_form(program)


@pytest.fixture
def purchase(desk, program):
    desk.begin(load_unnumbered(PURCHASE), WHO)
    desk.fill(1, WHO, {KIND: "barang biasa"})
    return open_form(program)


@pytest.fixture
def vacancy(own_folder):
    Desk.open(own_folder).settings.edit(lambda profile: profile["pejabat"].pop("admin_pbj"))


@pytest.mark.usefixtures("vacancy")
def test_a_copy_of_the_receiving_clerks_name_is_no_guess(desk, program):
    begin_auditor(desk)
    form = open_form(program)
    typed = fill_auditor(form)
    assert "Petugas Uji" in typed.values(), typed
    checked = form.check(typed)
    assert (checked.has("periksa"), read_alert(checked)) == (True, "")
    assert not checked.page.xpath("//*[@data-usulan][contains(., 'Petugas Uji')]")
    assert not desk.package(1).left
    assert checked.send().has("terbit")


def test_the_end_of_an_audit_is_a_deadline(auditor):
    checked = auditor.check(fill_auditor(auditor))
    assert read_rows(checked, PROPOSED)["Masa akhir audit"] == "1 Mei 2020"


def test_a_refusal_links_and_marks_the_skipped_field(auditor):
    refused = auditor.check(fill_auditor(auditor) | {USER_ID: ""})
    assert refused.page.xpath("//*[@role='alert']//@href") == [f"#{USER_ID}"]
    assert refused.page.xpath("//*[@aria-invalid][@aria-required]/@id") == [USER_ID]


@pytest.mark.usefixtures("purchase")
def test_a_refusal_marks_no_field_that_is_filled(desk, program):
    desk.fill(1, WHO, {"penyedia[1].nama": None})
    assert open_form(program).check().page.xpath("//*[@aria-invalid]/@id") == ["penyedia[1].nama"]


def test_every_link_of_a_long_refusal_has_its_field(desk, program):
    begin_direct(desk)
    form = open_form(program)
    unfolded = form.page.xpath("//*[@data-usulan][not(ancestor::details[not(@open)])]")
    assert unfolded == form.page.xpath("//*[@id='ditawarkan']//*[@data-usulan]")
    refused = form.check()
    links = refused.page.xpath("//*[@role='alert']//@href")
    assert len(links) > 10
    assert [link for link in links if not refused.has(link[1:])] == []


def test_a_finding_takes_the_tender_code_and_the_suppliers_scale(desk, program):
    supplier = {"nama": "CV Uji", "penawaran": {"harga": 111_000_000}}
    begin_direct(desk, penyedia=[supplier], isian={"jadwal": {}, "kontrak": {"uang_muka_persen": 50}})
    form, typed = open_all_papers(desk, program), {"paket.kode_tender": "10012345000", "penyedia[1].skala": "kecil"}
    saved = save(form, typed)
    assert all(map(form.has, typed))
    for request in ("Isi kode tender", "Isi skala usaha"):
        assert request not in saved.text
    assert desk.package(1).typed.paket["kode_tender"] == "10012345000"


def test_a_copy_of_the_directors_name_and_the_end_of_a_term_are_no_guesses(desk, program):
    supplier = {"nama": "CV Uji", "wakil": {"nama": "Direktur Uji"}, "penawaran": {"harga": 111_000_000}}
    begin_direct(desk, penyedia=[supplier], isian={"jadwal": {}, "kontrak": {"mulai": "2026-10-20", "masa_hari": 30}})
    shown = "//*[@data-usulan]//text() | //*[@data-usulan]//@value | //*[@data-usulan]//@placeholder"
    guesses = " ".join(open_all_papers(desk, program).page.xpath(shown))
    assert "Oktober 2026" in guesses
    assert "Direktur Uji" not in guesses
    assert "18 November 2026" not in guesses


def test_an_award_shows_no_reason_of_the_pa_and_no_unnamed_price(desk, program):
    desk.begin(load_unnumbered("proses-utama/tender-yang-diketik"), WHO)
    checked = open_page(program, "/paket/1/tahap?hanya=ba-penetapan-pemenang&periksa=1")
    assert "Harga" not in read_rows(checked, STATED)
    assert "menolak usulan" not in checked.text


def test_a_typed_schedule_is_among_the_deadlines(desk, program):
    desk.begin(load_sample("proses-utama/tender-jadwal-spse"), WHO)
    checked = open_page(program, "/paket/1/tahap?hanya=jadwal-pemilihan&periksa=1")
    assert read_rows(checked, STATED)["Tenggat pemasukan"].startswith("15 September 2026 pukul 08")


def test_a_proposed_deadline_for_bids_is_changed_on_the_form(desk, program):
    case = load_sample("proses-utama/tender-jadwal-spse")
    desk.begin(case | {"isian": {"jadwal": {}}}, WHO)
    checked = open_page(program, "/paket/1/tahap?hanya=jadwal-pemilihan&periksa=1")
    (link,) = checked.page.xpath("//li[div='Tenggat pemasukan']//@href")
    save(open_page(program, link), {link.partition("#")[2]: "20/10/2026"})
    changed = open_page(program, "/paket/1/tahap?hanya=jadwal-pemilihan&periksa=1")
    assert read_rows(changed, STATED)["Tenggat pemasukan"].startswith("20 Oktober 2026")


def test_fields_that_follow_from_an_answer_are_the_next_step(desk, program):
    desk.begin(load_bidders(0) | {"penyedia": []}, WHO)
    rows = "Nama\tHarga penawaran\nCV Aruna\t7.500.000.000\nCV Bayu\t7.600.000.000\nCV Candra\t7.700.000.000"
    following = open_form(program, "ba-evaluasi").check({"tempel:penyedia": rows})
    assert read_alert(following) == ""
    assert following.has("isian-berikut")
    assert following.has("hasil-peserta")


def test_money_is_written_as_rupiah_and_zeros_are_left_out(purchase):
    sums = [text for text in read_rows(purchase.check(), STATED).values() if re.fullmatch(r"(Rp)?[\d.,]+", text)]
    assert sums
    assert [text for text in sums if not text.startswith("Rp") or text == "Rp0,00"] == []


def test_an_official_of_the_profile_is_changed_on_the_form(purchase, program):
    (link,) = purchase.check().page.xpath("//@href[contains(., '#pejabat.ppk.nama')]")
    changed = save(open_page(program, link), {"pejabat.ppk.nama": "Citra Mahoni"})
    assert changed.read("pejabat.ppk.nama") == "Citra Mahoni"
    assert not changed.has("sisa")


@pytest.mark.usefixtures("purchase")
def test_an_address_opens_no_value_that_the_papers_do_not_print(program):
    place = "isian.hps.rincian[1].harga_satuan"
    assert open_form(program, place=place).has(place)
    assert not open_form(program, "penilaian-katalog,bast-pembelian", place=place).has(place)


def test_an_own_edit_in_another_tab_is_no_conflict(purchase, program):
    save(open_form(program), {"penyedia[1].nama": "Toko Lain"})
    checked = purchase.check({"penyedia[1].nama": "Toko Akhir"})
    assert (checked.status, read_alert(checked)) == (200, "")
    assert "baru saja berubah" not in checked.text
    assert read_rows(checked, STATED)["Nama penyedia"] == "Toko Akhir"


def test_a_check_page_does_not_issue_a_party_that_it_did_not_show(desk, purchase, program):
    checked = purchase.check()
    save(open_form(program), {"penyedia[1].nama": "Toko Lain"})
    again = checked.send()
    assert not desk.package(1).left
    assert read_rows(again, STATED)["Nama penyedia"] == "Toko Lain"


def test_a_refused_suppliers_letter_comes_before_archiving(desk, program):
    case = load_sample("mulai/daftar-hitam-bersih")
    case.pop("daftar_hitam", None)
    desk.begin(case | {"fakta": {"masuk_daftar_hitam": True}}, WHO)
    steps = open_page(program, "/paket/1").page.xpath("//*[@class='langkah-lanjut']//a/text()")
    assert steps[0] == "Terbitkan naskahnya"
    assert "Arsipkan" not in steps


def test_a_clean_suppliers_paper_is_not_called_a_return(desk, program):
    desk.begin(load_sample("mulai/daftar-hitam-bersih"), WHO)
    for screen in (open_form(program), open_page(program, "/paket/1")):
        assert "Hasil pengecekan daftar hitam" in screen.text
        assert "surat pengembalian berkas" not in screen.text


def test_checks_that_cannot_run_are_not_named_by_their_ids(desk, program):
    desk.begin(load_unnumbered(SPK), WHO)
    form = open_page(program, "/paket/1/tahap?periksa=1")
    assert form.page.xpath("//*[@id='tak-terperiksa']//a")
    assert "pemenang dalam daftar hitam" not in form.text
    assert "Pemeriksaan “" not in form.text


def test_the_answers_behind_a_tax_can_be_changed_although_no_paper_prints_them(desk, program):
    desk.begin(load_unnumbered("pengadaan-langsung/spk-lengkap-konstruksi-diulang"), WHO)
    form = open_form(program, "ba-pembayaran")
    of_firm = [f"penyedia[1].{name}" for name in ("pkp", "sertifikat_konstruksi", "skala", "status_pph")]
    offered = (KIND, "isian.belanja.dana_bos", *of_firm, "isian.ba-pembayaran.perlakuan_pph")
    assert [place for place in offered if not form.has(place)] == []
    for computed in ("isian.ba-pembayaran.cara_pembayaran", "isian.ba-pembayaran.pemungut_pajak"):
        assert open_form(program, "ba-pembayaran", place=computed).has(computed)
    checked = open_all_papers(desk, program).check()
    assert checked.page.xpath("//@href[contains(., 'p=isian.ba-pembayaran.cara_pembayaran#')]")


def test_construction_is_offered_only_its_own_kinds_of_spending(desk, program):
    begin_direct(desk, "konstruksi")
    kinds = open_all_papers(desk, program).page.get_element_by_id(KIND).value_options
    assert set(kinds) == {"", "pekerjaan konstruksi", "konstruksi tempat ibadah"}
