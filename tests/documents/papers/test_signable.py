"""What a lawyer would have to mend before signing: capacities, places, citations and periods."""

import re

import pytest
from attrs import evolve
from lxml import etree

from pbj_rules import Office
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.office.model import get_parts
from tests.documents.cases import COVERING, full_case
from tests.documents.reading_word import W, parts_of, whole_text
from tests.support.covering_samples import SAMPLES
from tests.support.internals import get_view
from tests.support.yaml_files import load_yaml

POST = "Kepala Bidang Sarana"
CAPACITIES = SHIPPED.definitions.roles.capacities
SIGNER = "Pejabat Penandatangan Kontrak"  # the PPK's capacity in the papers of a contract
POSTS = {
    "ppk": POST,
    "pejabat_pengadaan": "Analis Kebijakan Muda",
    "pptk": "Kepala Seksi Alat",
    "bendahara": "Pengelola Keuangan Dinas",
    "pjphp_pphp": "Penata Laporan Dinas",
}
WORKS = "spk-lengkap-konstruksi-diulang"


def load_sample(name):
    return load_yaml(SAMPLES[name].read_text(encoding="utf-8"))


def read(case, name):
    prepared = Office.open().prepare(case)
    paper = prepared.render([name])[0]
    return whole_text(paper.content)


def list_cases():
    """Yield the complete cases, then the samples, for the papers that only those make."""
    for name in COVERING:
        yield full_case(name)
    for name in SAMPLES:
        yield load_sample(name)


def appoint(case, role, post):
    official = {"nama": "Nama Rekaan", "nip": "000000000000000777", "pangkat": "Penata (III/c)", "jabatan": post}
    case.setdefault("pejabat", {})[role] = official


@pytest.mark.parametrize(
    ("sample", "name", "role", "capacity"),
    [
        ("spk-lengkap-barang", "hps", "ppk", "Pejabat Pembuat Komitmen"),
        ("spk-lengkap-barang", "sppbj", "ppk", "Pejabat Pembuat Komitmen"),
        ("spk-lengkap-barang", "spk", "ppk", "Pejabat Pembuat Komitmen"),
        ("spk-lengkap-barang", "spp", "ppk", "Pejabat Pembuat Komitmen"),
        ("spk-lengkap-barang", "bast", "ppk", "Pejabat Pembuat Komitmen"),
        ("spk-lengkap-barang", "ba-pembayaran", "ppk", "Pejabat Pembuat Komitmen"),
        ("spk-lengkap-barang", "undangan-langsung", "pejabat_pengadaan", "Pejabat Pengadaan"),
        ("pembelian-lengkap-kuitansi", "kuitansi", "ppk", "Pejabat Pembuat Komitmen"),
        ("katalog-lengkap-tanpa-hps", "penilaian-katalog", "ppk", "Pejabat Pembuat Komitmen"),
        ("kontrak-sampai-pembayaran", "ba-pemeriksaan-termin", "ppk", "Pejabat Pembuat Komitmen"),
        ("kontrak-sampai-pembayaran", "penyerahan-ke-pa", "ppk", "Pejabat Pembuat Komitmen"),
        ("kontrak-sampai-pembayaran", "hasil-periksa-administratif", "pjphp_pphp", "Pejabat/Panitia Pemeriksa"),
        ("kontrak-sampai-pembayaran", "ba-periksa-administratif", "pjphp_pphp", "Pejabat/Panitia Pemeriksa"),
        ("naskah-persetujuan-dan-sosialisasi", "laporan-sosialisasi", "tim_kelembagaan_ukpbj", "Tim Pengelolaan"),
        ("naskah-rencana-penanganan", "rencana-penanganan", "pemilik_risiko", "Pemilik Risiko"),
    ],
)
def test_a_signer_with_a_real_post_states_the_capacity_once(sample, name, role, capacity):
    case = load_sample(sample)
    appoint(case, role, POST)
    text = read(case, name)
    assert f"{POST} selaku {capacity}" in text
    assert not re.search(rf"^{POST},$", text, re.MULTILINE)
    assert not re.search(r"selaku [\w/ ]+ selaku", text)


def test_every_template_prints_its_signers_capacities_once():
    office = Office.open()
    walked = set()
    for case in list_cases():
        for role, post in POSTS.items():
            appoint(case, role, post)
        prepared = office.prepare(case)
        kinds = {production.id for production in get_view(prepared).productions} - walked
        for paper in prepared.render(sorted(kinds)) if kinds else ():
            text = whole_text(paper.content)
            for role, post in POSTS.items():
                capacity = CAPACITIES[role][0]
                assert f"{capacity} selaku" not in text, paper.id
                assert not re.search(rf"^(Yth\. )?{post},$|^Yth\. {post}$|selaku {post}", text, re.MULTILINE), paper.id
                if post in text:
                    assert capacity in text or (role == "ppk" and SIGNER in text), paper.id
        walked |= kinds
        if walked == SHIPPED.files.keys():
            break
    assert walked == SHIPPED.files.keys()


def test_a_post_that_names_the_role_stands_alone():
    case = load_sample("spk-lengkap-barang")
    appoint(case, "ppk", "PPK Bidang Sarana")
    assert "PPK Bidang Sarana selaku" not in read(case, "spk")


@pytest.mark.parametrize(
    ("sample", "place"),
    [("pemenang-oleh-pa", "Kantor Dinas Kesehatan"), ("pemenang-oleh-pokja", "Ruang Pokja Pemilihan")],
)
def test_an_award_is_proposed_at_its_signers_office(sample, place):
    case = load_sample(sample)
    case["isian"]["ba-penetapan-pemenang"].pop("tempat", None)
    assert f"bertempat di {place}," in read(case, "ba-penetapan-pemenang")


def test_a_blacklisted_applicant_is_told_the_regulation():
    text = read(load_sample("daftar-hitam-ditolak"), "hasil-daftar-hitam")
    assert "Bupati Balangan Nomor 21 Tahun 2020, SOP Registrasi dan Verifikasi Penyedia kegiatan 8" in text


def test_the_addendum_of_a_work_order_names_the_details_once():
    case = load_sample("spk-lengkap-barang")
    change = {"uraian": "Kursi tunggu empat dudukan", "semula": 40, "menjadi": 42}
    case["isian"]["adendum-kontrak"] = {"tanggal": "2026-11-02", "volume": [change]}
    assert "Rincian pekerjaan dalam Surat Perintah Kerja diubah" in read(case, "adendum-kontrak")


@pytest.mark.parametrize(
    ("days", "months"), [(180, 6), (181, 6), (182, 9), (365, 12), (366, 18), (730, 24), (1095, 36), (1200, 41)]
)
def test_liability_for_defects_covers_the_maintenance(days, months):
    case = load_sample(WORKS)
    case["isian"]["kontrak"]["pemeliharaan_hari"] = days
    assert f"cacat mutu selama {months} (" in read(case, "spk")


def test_the_footer_is_as_wide_as_the_text_on_a4():
    office = Office.open()
    page = evolve(office.profile.halaman, lebar_mm=210, tinggi_mm=297)
    office = Office(get_parts(office).using(profile=evolve(office.profile, halaman=page)))
    paper = office.render(SAMPLES["daftar-hitam-bersih"])[0]
    footer = etree.fromstring(parts_of(paper.content)["word/footer1.xml"])
    width = footer.find(f".//{W}tblW")
    assert (width.get(f"{W}w"), width.get(f"{W}type")) == ("5000", "pct")


@pytest.mark.parametrize(
    ("sample", "name"), [("naskah-ppk-dan-asistensi", "sk-ppk"), ("spk-lengkap-barang", "sk-pejabat-pengadaan")]
)
def test_a_decree_bears_the_post_and_capacity_and_only_its_signature_says_acting(sample, name):
    case = load_sample(sample)
    appoint(case, "pa", "Plt. Kepala Dinas")
    text = read(case, name)
    assert "KEPUTUSAN KEPALA DINAS SELAKU PENGGUNA ANGGARAN" in text
    assert "Plt. Kepala Dinas selaku Pengguna Anggaran," in text
    assert text.lower().count("plt.") == 1


def test_the_pokjas_decree_bears_the_post_without_acting():
    case = load_sample("pengadaan-lengkap-barang")
    appoint(case, "kepala_ukpbj", "Plt. Kepala Bagian")
    assert "KEPUTUSAN KEPALA BAGIAN" in read(case, "sk-pokja")
