"""Every form names each input differently, and offers every fact that its decisions read."""

import pytest

from pbj_rules.app.workflow.methods import describe_method
from tests.app.packages_in_work import WHO, read_words
from tests.app.web.forms import find_namesakes, load_sample, open_form, save
from tests.support.totals import count_totals

SAMPLES = (
    "analisa-pelaku-usaha/dua-pelaku-usaha-memenuhi",
    "e-purchasing/katalog-lengkap-berjaminan",
    "laporan-pemilihan/laporan-dikembalikan-lalu-disahkan",
    "pelaksanaan-kontrak/kontrak-sampai-pembayaran",
    "pembelian-langsung/pembelian-lengkap-kuitansi",
    "pengadaan-langsung/spk-lengkap-konstruksi-diulang",
    "pengelolaan-kinerja/rencana-diperbaiki-lalu-dilanjutkan",
    "pengelolaan-risiko/risiko-ditangani-lalu-ditolerir",
    "penunjukan-langsung/penunjukan-lengkap-hak-paten",
    "perencanaan-pengadaan/asistensi-diperlukan",
    "persiapan-pemilihan/dokumen-diperbaiki-dua-kali",
    "persiapan-pengadaan/hps-disusun-dengan-pendampingan",
    "prakualifikasi/gagal-dengan-laporan-lengkap",
    "proses-utama/seleksi-yang-diketik",
    "registrasi-auditor/akun-auditor-dengan-surat-lengkap",
    "registrasi-penyedia/pendaftaran-dengan-naskah-lengkap",
    "swakelola/swakelola-tipe-iii-lengkap",
    "tender-cepat/tender-cepat-lengkap",
    "tender-seleksi/sanggah-banding-dengan-naskah-lengkap",
)
QUICK = ("registrasi", "persiapan-pemilihan", "pengelolaan", "laporan", "pengadaan-langsung", "tender-seleksi")
AUDIT_END = "fakta.masa_audit_selesai"


def mark_all_but(quick):
    return [one if one.startswith(quick) else pytest.param(one, marks=pytest.mark.lama) for one in SAMPLES]


def begin(desk, sample, state):
    file = load_sample(sample)
    if state == "empty":
        firms = [{"npwp": one["npwp"]} for one in file.get("penyedia", ())] if file.get("daftar_hitam") else []
        file |= {"isian": {}, "pejabat": {}, "penyedia": firms}
    return desk.begin(file, WHO)


def test_the_samples_cover_all_sops(desk):
    sops = desk.office().engine.regulation.sop
    assert len(sops) == count_totals()["SOPs"]
    assert sops.keys() <= {load_sample(one)["sop"] for one in SAMPLES}


@pytest.mark.parametrize("state", ["empty", pytest.param("filled", marks=pytest.mark.lama)])
@pytest.mark.parametrize("sample", mark_all_but(QUICK))
def test_the_form_of_all_papers_names_its_inputs_and_offers_optional_facts(desk, program, sample, state):
    package = begin(desk, sample, state)
    screen = open_form(program)
    assert screen.has("tahap")
    namesakes = find_namesakes(screen)
    assert not namesakes, str(namesakes)
    for question in package.office.engine.questions(package.typed, optional=True):
        assert question in package.questions or screen.has(f"fakta.{question.fakta}")


@pytest.mark.parametrize("state", ["empty", "filled"])
@pytest.mark.parametrize("sample", mark_all_but("registrasi"))
def test_the_form_of_each_paper_names_its_inputs(desk, program, sample, state):
    found = {}
    for paper in begin(desk, sample, state).papers:
        found |= find_namesakes(open_form(program, paper.id))
    assert not found, str(found)


def test_two_proposed_tables_with_the_same_rows_name_their_inputs_apart(desk, program):
    begin(desk, "proses-utama/seleksi-yang-diketik", "filled")
    screen = open_form(program, "ba-reviu-dpp.1,ba-reviu-dpp.2")
    assert screen.has("isian.ba-reviu-dpp[1].butir_reviu[1].uraian")
    assert screen.has("isian.ba-reviu-dpp[2].butir_reviu[1].uraian")
    assert not find_namesakes(screen)


@pytest.mark.lama
@pytest.mark.parametrize("sample", SAMPLES)
def test_every_fact_on_the_way_has_a_control(desk, program, sample):
    whole = desk.office().engine.read(load_sample(sample))
    package = desk.begin(load_sample(sample) | {"fakta": {}, "isian": {}}, WHO)
    while package.questions:
        question = package.questions[0]
        page, method = program.get("/paket/1").text, describe_method(package)
        assert ('name="metode"' if method and method.is_due else f'name="fakta" value="{question.fakta}"') in page
        answers = whole.fakta.get(question.fakta, ())
        if len(answers) < question.kunjungan:  # the sample ends here
            break
        package = desk.answer(1, WHO, question.fakta, answers[question.kunjungan - 1])


@pytest.mark.parametrize("papers", ["", "surat-info-akun"])
def test_the_end_of_an_audit_reaches_the_letter_and_can_be_emptied(desk, program, papers):
    desk.begin(load_sample("mulai/audit-30-hari"), WHO)
    refused = save(open_form(program, papers), {AUDIT_END: "kapan saja"})
    assert (refused.status, refused.read(AUDIT_END)) == (422, "kapan saja")
    saved = save(refused, {AUDIT_END: "20/11/2020"})
    assert "20 November 2020" in read_words(desk, 1, "surat-info-akun")
    assert "2020" in saved.read(AUDIT_END)
    save(saved, {AUDIT_END: ""})
    assert "14 Oktober 2020" in read_words(desk, 1, "surat-info-akun")


def test_a_checklist_starts_unmarked_and_one_button_marks_the_rest(desk, program):
    desk.begin(load_sample("mulai/daftar-hitam-bersih") | {"isian": {}}, WHO)
    screen = open_form(program)
    (table,) = screen.page.find_class("ceklis")
    assert len(table.xpath("tbody/tr")) == 5
    assert not table.xpath(".//@selected")
    (marks,) = screen.page.xpath("//button[@name='tandai']/@value")
    screen.send("tandai", {"isian.checklist-penyedia.akta.ada": "tidak"}, marks)
    stored = desk.package(1).stored.file["isian"]["checklist-penyedia"]
    assert stored["ktp"] == {"ada": True, "sesuai_asli": True}
    assert stored["akta"] == {"ada": False}  # a missing deed cannot match its original


@pytest.mark.parametrize("address", ["tahap?hanya=ba-reviu-dpp.2", "naskah/ba-reviu-dpp.2"])
def test_a_second_copy_opens_before_the_first_is_typed(desk, program, address):
    begin(desk, "persiapan-pemilihan/dokumen-diperbaiki-dua-kali", "empty")
    assert program.get(f"/paket/1/{address}").status_code == 200


def test_a_second_copy_is_saved_before_the_first(desk, program):
    begin(desk, "persiapan-pemilihan/dokumen-diperbaiki-dua-kali", "empty")
    typed = {"isian.ba-reviu-dpp[2].butir_reviu[1].sesuai": "ya"}
    assert save(open_form(program, "ba-reviu-dpp.2"), typed).status == 200
    first, second, *_ = desk.package(1).stored.file["isian"]["ba-reviu-dpp"]
    assert (first, second["butir_reviu"][0]["sesuai"]) == ({}, True)


def test_two_untyped_copies_of_a_paper_are_saved_together(desk, program):
    begin(desk, "persiapan-pemilihan/dokumen-diperbaiki-dua-kali", "empty")
    screen = open_form(program, "ba-reviu-dpp.1,ba-reviu-dpp.2")
    first, second = screen.page.xpath("//@name[contains(., 'butir_reviu[1].sesuai')]")
    assert save(screen, {first: "tidak", second: "ya"}).status == 200
    copies = desk.package(1).stored.file["isian"]["ba-reviu-dpp"]
    assert [one["butir_reviu"][0]["sesuai"] for one in copies[:2]] == [False, True]
