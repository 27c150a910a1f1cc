"""What a legal team would mend by hand in the decrees, the cancellation and the LPSE's papers."""

from copy import deepcopy

import pytest
from docx.oxml import OxmlElement

from pbj_rules import Office, with_values
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.ooxml.markup import w
from tests.app.web.forms import load_sample
from tests.app.workflow.on_request.cases import DECREE, DRAFT, WHO, load_planning, load_preparation, read
from tests.support.reviewer import Draft, create_mark

CLERK = {"nama": "Nama Pegawai", "nip": "000000000000000017", "pangkat": "Pengatur (II/c)", "jabatan": "Pengolah Data"}
POWER = "menandatangani perjanjian dengan pihak lain"
BASIS = "Peraturan Pemerintah Nomor 12 Tahun 2019 tentang Pengelolaan Keuangan Daerah;"


def render(desk, case, paper, values=None):
    return read(Office(desk.office()).prepare(with_values(case, values or {})).render([paper])[-1].content)


def accept(desk, draft):
    (point,) = desk.remarks.upload(1, "Sari", "draf.docx", draft.save())[1]
    desk.remarks.accept(1, "Sari", point.id)


def insert_paragraph(draft, after, words):
    line = draft.find(after)._p
    added = deepcopy(line)
    run = next(run for run in reversed(added.findall(w("r"))) if run.find(w("t")) is not None)
    added[:] = added.findall(w("pPr"))
    added.get_or_add_pPr().append(OxmlElement("w:rPr"))
    added.pPr[-1].append(create_mark("ins", "Sari"))
    run.text = words
    added.append(create_mark("ins", "Sari"))
    added[-1].append(run)
    line.addnext(added)
    return draft


def test_the_ppks_decree_delegates_contracts_unless_another_signs_them(desk):
    assert POWER in render(desk, load_planning(), DECREE)
    assert POWER not in render(desk, load_planning(), DECREE, {"pejabat.pejabat_penandatangan_kontrak": CLERK})


def test_the_decree_names_the_post_of_the_official(desk):
    assert "jabatan Pengolah Data, " in render(desk, load_planning(), DECREE, {"pejabat.ppk": CLERK})


@pytest.mark.usefixtures("planning")
def test_naming_another_signer_later_leaves_the_issued_decree_true(desk):
    desk.issue(1, WHO, DECREE)
    assert not desk.fill(1, WHO, {"pejabat.pejabat_penandatangan_kontrak": CLERK}).pending


def test_a_ppk_without_that_power_is_asked_before_signing(desk):
    case = load_sample("proses-utama/tender-yang-diketik")
    values = {"isian.sk-ppk": {"diminta": True, "pelimpahan": "tidak dilimpahkan"}}
    findings = Office(desk.office()).prepare(with_values(case, values)).result.pemeriksaan
    assert any("tidak melimpahkan" in finding.pesan for finding in findings)


def test_every_role_but_the_listed_ones_signs_in_its_capacity(desk):
    roles = SHIPPED.fields.roles.keys() - {"pokja"}
    values = {f"pejabat.{role}": CLERK for role in roles}
    context = Office(desk.office()).prepare(with_values(load_planning(), values)).context(DECREE)
    without = {role for role in roles if not context[role].get("selaku")}
    assert without == {"kepala_bagian_pbj", "auditor", "pimpinan_instansi_auditor"}


@pytest.mark.parametrize(
    ("sample", "paper", "role", "capacity"),
    [
        ("daftar-hitam-ditolak", "hasil-daftar-hitam", "verifikator_lpse", "Verifikator LPSE"),
        ("audit-30-hari", "surat-info-akun", "kasubbag_lpse", "Kepala Subbagian LPSE"),
    ],
)
def test_the_lpses_signers_print_theirs(desk, sample, paper, role, capacity):
    text = render(desk, load_sample(f"mulai/{sample}"), paper, {f"pejabat.{role}": CLERK})
    assert f"Pengolah Data selaku {capacity}," in text


@pytest.mark.usefixtures("planning")
def test_a_new_legal_basis_stays_under_mengingat(desk):
    desk.drafts.add(1, WHO, DECREE)
    accept(desk, insert_paragraph(Draft(desk.download(1, DECREE)), "Undang-Undang Nomor 30 Tahun 2014", BASIS))
    text = read(desk.download(1, DECREE))
    assert text.index(BASIS) < text.index("MEMUTUSKAN")
    assert "KEENAM" not in text


def test_a_new_recital_of_the_contract_stays_a_recital(desk):
    recital = "Penyedia telah meninjau lokasi pekerjaan sebelum menawar;"
    desk.begin(with_values(load_preparation(), {f"isian.{DRAFT}.diminta": True}), WHO)
    accept(desk, insert_paragraph(Draft(desk.download(1, DRAFT)), "telah menunjuk Penyedia dengan", recital))
    text = read(desk.download(1, DRAFT))
    assert text.index(recital) < text.index("Pasal 1 ")


@pytest.mark.usefixtures("planning")
def test_a_value_after_its_lead_words_can_be_corrected(desk):
    desk.drafts.add(1, WHO, DECREE)
    desk.fill(1, WHO, {f"isian.{DECREE}.sertifikat": "CONTOH-0000102"})
    accept(desk, Draft(desk.download(1, DECREE)).edit("<0000102>, sebagai", "0000120"))
    assert desk.package(1).stored.file["isian"][DECREE]["sertifikat"] == "CONTOH-0000120"


@pytest.mark.parametrize("typed", ["bahwa izin pemenang telah dicabut", "izin pemenang telah dicabut"])
def test_a_lead_word_is_printed_once(desk, typed):
    case = load_sample("pelaksanaan-kontrak/kembali-untuk-evaluasi-ulang")
    text = render(desk, case, "keputusan-pa", {"isian.keputusan-pa.pertimbangan": [{"uraian": typed}]})
    assert "bahwa izin pemenang" in text
    assert "bahwa bahwa" not in text


@pytest.mark.parametrize("form", ["surat perjanjian", "surat perintah kerja"])
def test_a_time_based_consultancy_is_paid_for_time(desk, form):
    terms = {"jenis": "waktu penugasan", "cara_bayar": "bulanan", "masa_hari": 120, "lingkup": "pengawasan"}
    case = load_preparation()
    case["isian"]["kontrak"] = terms | {"bentuk": form}
    text = render(desk, case, DRAFT, {"paket.jenis": "konsultansi"})
    assert "ulanan, menurut waktu penugasan" in text
    assert "ulanan, menurut kemajuan" not in text


def test_the_cancellation_has_the_words_of_the_check_sheet_and_cites_it(desk):
    text = render(desk, load_sample("pelaksanaan-kontrak/naskah-anggaran-tidak-tersedia"), "ba-pembatalan")
    assert "Anggaran yang cukup untuk paket tersebut tidak tersedia" in text
    assert "Nomor 600/146/PPK-Dinkes/V/2020 tanggal 27 Mei 2020" in text
    assert "DPA Perubahan Nomor 900/31/DPPA/2020" in text


@pytest.mark.usefixtures("planning")
def test_the_review_queue_dates_each_request(desk):
    desk.request_review(1, WHO)
    titles = [task.judul for task in desk.search("").kasus[0].pekerjaan if task.jenis == "tinjauan"]
    assert titles == ["Tinjauan diminta: seluruh paket, sejak 21 Desember 2020"]
