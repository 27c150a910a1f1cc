"""Contracts, addenda and payment papers say what a drafter would write."""

import re
from datetime import date
from functools import cache

import pytest
from attrs import evolve

from pbj_rules import Office
from pbj_rules.documents import to_pdf
from pbj_rules.office.model import get_parts
from tests.documents.papers.page_ends import ends
from tests.documents.reading_word import whole_text
from tests.support.covering_samples import FILLED, SAMPLES
from tests.support.internals import get_view
from tests.support.yaml_files import load_yaml

AGREEMENTS = {"kontrak", "spk", "surat-pesanan", "kontrak-swakelola", "adendum-kontrak"}
PAYMENTS = {"kuitansi", "ba-pembayaran", "ba-uang-muka", "pembayaran-swakelola"}
WITH_ACTIVITY = {"hps", "sppbj", "spmk", *AGREEMENTS, *PAYMENTS} - {"adendum-kontrak"}
ACTIVITY = "Penyediaan Fasilitas Pelayanan Kesehatan"
MACHINE_WORDS = re.compile(
    r"dasar pengenaan pajak|orang-orangnya|mengalahkan|digolongkan sebagai|Penyedia tercatat|pemungut pajaknya"
    r"|berstatus Pengusaha|ke-\d+ \(\w+\) atas|diubah atas dasar|justifikasi teknis:|\. Lokasi pekerjaan:"
    r"|Perubahan kontrak:|Pemeliharaan atau garansi:"
)
ROAD = "pengadaan-lengkap-jalan"
SPK = "spk-lengkap-barang"
CHAIRS = "Kursi tunggu empat dudukan"


@cache
def open_office():
    return Office.open()


def load_sample(name):
    return load_yaml(SAMPLES[name].read_text(encoding="utf-8"))


def render(case, name):
    (paper,) = open_office().prepare(case).render(only=[name])
    return paper


def read(case, name):
    """Return the text of a paper, which must have no blank but numbers from the register."""
    paper = render(case, name)
    assert [place for place in paper.kosong if not place.endswith(".nomor")] == []
    return whole_text(paper.content)


def amend(name, *addenda):
    """Return a sample with these addenda, dated on successive days."""
    case = load_sample(name)
    first_day = date(2020, 6, 25) if name == ROAD else date(2026, 10, 26)
    case["isian"]["adendum-kontrak"] = []
    for days, addendum in enumerate(addenda):
        usual = {"tanggal": first_day.replace(day=first_day.day + days), "sebab": "kondisi lapangan"}
        case["isian"]["adendum-kontrak"].append(usual | {"justifikasi": "kebutuhan berubah"} | addendum)
    return case


@pytest.fixture(scope="module")
def texts():
    """The kind and text of each contract or payment paper of the filled samples, given an activity."""
    found = []
    for name in FILLED:
        case = load_sample(name)
        if "paket" not in case:
            continue
        case["paket"]["kegiatan"] = ACTIVITY
        prepared = open_office().prepare(case)
        kinds = {production.id for production in get_view(prepared).productions} & {"bast", *AGREEMENTS, *WITH_ACTIVITY}
        if kinds:
            found += [(paper.id, whole_text(paper.content)) for paper in prepared.render(only=sorted(kinds))]
    assert {kind for kind, _ in found} == {"bast", *AGREEMENTS, *WITH_ACTIVITY}
    return found


def test_no_paper_prints_a_label_or_a_calculation_as_a_sentence(texts):
    for kind, text in texts:
        assert MACHINE_WORDS.findall(text) == [], kind


def test_every_agreement_names_the_district_as_party(texts):
    for kind, text in texts:
        if kind in AGREEMENTS:
            assert re.search(r"untuk dan atas nama Pemerintah Kabupaten Balangan c\.q\. \S", text), kind


def test_a_typed_activity_is_printed(texts):
    assert {kind for kind, text in texts if kind in WITH_ACTIVITY and ACTIVITY not in text} == set()


def test_a_letterhead_without_a_government_leaves_the_district_unnamed():
    office = open_office()
    units = dict(office.profile.perangkat_daerah)
    unit = units["Dinas Kesehatan"]
    units["Dinas Kesehatan"] = evolve(unit, kop=evolve(unit.kop, induk=()))
    office = Office(get_parts(office).using(profile=evolve(office.profile, perangkat_daerah=units)))
    (paper,) = office.prepare(load_sample(SPK)).render(only=["spk"])
    assert "untuk dan atas nama Pemerintah Daerah c.q. Dinas Kesehatan, memerintahkan" in whole_text(paper.content)


def test_a_receipt_prints_the_rates_and_keeps_their_reasons_for_the_reviewer():
    case = load_sample("pembelian-lengkap-kuitansi")
    assert re.findall(r"(?m)^PP[Nh] dihitung.*", read(case, "kuitansi")) == [
        "PPN dihitung dengan tarif umum yang berlaku pada 12 Oktober 2026, yaitu 11% "
        "(12% atas 11/12 harga, Pasal 3 PMK 131/2024).",
        "PPh dihitung dengan tarif 1,5% atas Rp20.000.000,00 (Pasal 3 ayat (1) huruf b PMK 51/2025).",
    ]
    notes = open_office().prepare(case).context("kuitansi")["catatan_tinjauan"]
    assert [note["nilai"] for note in notes] == [
        "Untuk perhitungan pajak, belanja ini digolongkan sebagai barang biasa.",
        "Pembayaran dilakukan dengan mekanisme UP, dan pemungut pajaknya adalah bendahara.",
        "Penyedia berstatus Pengusaha Kena Pajak.",
        "Untuk PPh, Penyedia tercatat dengan tarif umum.",
    ]


@pytest.mark.parametrize(
    ("cause", "ground"),
    [
        ("kondisi lapangan", "Pasal 54 ayat (1)"),
        ("perubahan jadwal", "Pasal 52 ayat (1) huruf e dan Pasal 54 ayat (1) huruf d"),
        ("administrasi", "Pasal 52 ayat (1) huruf e"),
        ("keadaan kahar", "Pasal 55 ayat (2)"),
        ("pemberian kesempatan", "Pasal 56 ayat (1) dan ayat (2)"),
    ],
)
def test_an_addendum_cites_the_ground_of_its_cause(cause, ground):
    text = read(amend(SPK, {"sebab": cause, "selesai_baru": "2026-11-24"}), "adendum-kontrak")
    assert f"berdasarkan {ground} Peraturan Presiden Nomor 16 Tahun 2018 beserta perubahannya." in text
    assert "pelaksanaan dalam bagian Waktu Pelaksanaan pada Surat Perintah Kerja" in text
    assert "jaminan pelaksanaan" not in text.lower()


def test_an_addendum_restates_instalments_retention_and_bond_as_they_are_paid():
    case = load_sample(ROAD)
    text = read(case, "adendum-kontrak.1")
    assert text.count("50%\nRp1.384.350.000,00\nRp1.397.550.000,00") == 2
    assert "Prestasi yang dibayar sekarang\nRp1.397.550.000,00" in read(case, "ba-pembayaran.1")
    assert "Retensi sebesar 5% dihitung dari nilai kontrak yang baru, sehingga menjadi Rp139.755.000,00" in text
    assert "Retensi yang dibayarkan kembali\nRp139.755.000,00" in read(case, "ba-pembayaran.3")
    assert "jaminan pelaksanaan dari Rp138.435.000,00 menjadi sekurang-kurangnya Rp139.755.000,00" in text
    owed = "dipegang adalah Rp138.435.000,00, dan Penyedia tetap wajib menambahnya menjadi sekurang-kurangnya Rp139.755"
    assert owed in read(case, "adendum-kontrak.2")
    added = {"jenis": "pelaksanaan", "sifat": "tambahan", "nomor": "JP-2", "nilai": 1_320_000, "mulai": "2020-06-26"}
    case["isian"]["kontrak"]["jaminan"].append(added | {"penerbit": "Bank Contoh", "selesai": "2020-10-21"})
    assert "Nilai jaminan pelaksanaan tetap Rp139.755.000,00" in read(case, "adendum-kontrak.2")


def test_a_bond_that_covers_the_new_value_stays():
    case = load_sample(ROAD)
    case["isian"]["kontrak"]["jaminan"][0]["nilai"] = 175_000_000
    assert "Nilai jaminan pelaksanaan tetap Rp175.000.000,00" in read(case, "adendum-kontrak.1")


def test_an_addendum_names_only_articles_that_the_contract_has():
    case = load_sample(ROAD)
    cited = set(re.findall(r"(Pasal \d) \(([^)]+)\) Surat Perjanjian", read(case, "adendum-kontrak.1")))
    assert len(cited) == 2
    contract = read(case, "kontrak")
    for article, title in cited:
        assert f"\n{article}\n{title}\n" in contract
    case["isian"]["kontrak"]["edisi_syarat"] = "lain"
    assert "Nilai kontrak diubah menjadi Rp2.795.100.000,00" in read(case, "adendum-kontrak.1")


def test_an_addendum_proposes_an_item_as_the_contract_and_earlier_addenda_left_it():
    first = {"volume": [{"uraian": CHAIRS, "menjadi": 42, "harga_satuan": 3_200_000}]}
    second = {"volume": [{"uraian": CHAIRS.lower(), "menjadi": 43}]}
    case = amend(SPK, first, second)
    assert "semula Rp3.219.000,00, menjadi Rp3.200.000,00\nunit\n40\n42\n" in read(case, "adendum-kontrak.1")
    assert "Harga satuan Rp3.200.000,00\nunit\n42\n43\nRp3.200.000,00" in read(case, "adendum-kontrak.2")
    assert "isian.adendum-kontrak[2].volume[1].semula" in render(case, "adendum-kontrak.2").usulan
    assert "Nilai kontrak\nRp137.600.000,00" in read(case, "ba-pembayaran")


@pytest.mark.parametrize("description", [CHAIRS, "Meja periksa"])
def test_nothing_is_proposed_for_a_repeated_or_unknown_item(description):
    case = amend(SPK, {"volume": [{"uraian": description, "menjadi": 32}]})
    (item,) = case["isian"]["kontrak"]["barang"]
    case["isian"]["kontrak"]["barang"] = [item | {"kuantitas": 30}, item | {"kuantitas": 10}]
    missing = {place.rpartition(".")[2] for place in render(case, "adendum-kontrak").kosong}
    assert missing >= {"semula", "satuan", "harga_satuan"}


def divide(sections):
    """Return the SPK sample with an item of 10 chairs in each section, typed in the HPS alone."""
    case = load_sample(SPK)
    item = {"uraian": CHAIRS, "volume": "10 unit", "harga_satuan": 3_000_000}
    case["isian"]["hps"]["rincian"] = [item | {"bagian": section} for section in sections]
    case["isian"]["kontrak"]["barang"] = [{"harga_satuan": 3_219_000} for _ in sections]
    return case


@pytest.mark.parametrize(
    ("name", "double", "single"),
    [("hps", "Rp60.000.000,00", "Rp30.000.000,00"), ("spk", "Rp64.380.000,00", "Rp32.190.000,00")],
)
def test_sections_have_headings_and_subtotals_in_the_order_typed(name, double, single):
    text = read(divide(["Ruang Tunggu", "ruang tunggu", "Aula", None]), name)
    assert re.findall(r"(?mi)^(?:Ruang Tunggu|Aula|Jumlah (?:Ruang Tunggu|Aula)\n.*)$", text) == [
        "Ruang Tunggu",
        f"Jumlah Ruang Tunggu\n{double}",
        "Aula",
        f"Jumlah Aula\n{single}",
    ]
    assert text.count(f"\n{CHAIRS}\n") == 4


def test_a_section_that_another_interrupts_is_summed_once_at_the_end():
    text = read(divide(["Lobi", "Aula", "Lobi", "Teras"]), "hps")
    assert re.findall(r"(?m)^(?:Lobi|Aula|Teras|Jumlah (?:Lobi|Aula|Teras)\n.*)$", text) == [
        "Lobi",
        "Aula",
        "Jumlah Aula\nRp30.000.000,00",
        "Lobi",
        "Teras",
        "Jumlah Lobi\nRp60.000.000,00",
        "Jumlah Teras\nRp30.000.000,00",
    ]


@pytest.mark.parametrize(("sample", "name"), [(ROAD, "kontrak"), ("katalog-lengkap-tanpa-hps", "surat-pesanan")])
def test_the_other_contracts_print_sections_too(sample, name):
    case = load_sample(sample)
    case["isian"]["kontrak"]["barang"][0]["bagian"] = "Divisi Umum"
    assert re.search(r"(?s)\nDivisi Umum\n1\.\n.*\nJumlah Divisi Umum\nRp", read(case, name))


def test_an_item_in_a_section_is_edited_in_its_own_row():
    prepared = open_office().prepare(divide(["Ruang Tunggu", "Aula", "Ruang Tunggu", "Aula"]))
    for name, table in (("hps", "isian.hps.rincian"), ("spk", "isian.kontrak.barang")):
        prices = [place for place in prepared.form(name).values if place.endswith(".harga_satuan")]
        assert prices == [f"{table}[{row}].harga_satuan" for row in (1, 2, 3, 4)]


@pytest.mark.needs("LibreOffice")
@pytest.mark.lama
def test_no_first_page_is_left_a_third_empty():
    extra_time = amend(SPK, {"sebab": "pemberian kesempatan", "selesai_baru": "2026-11-24"})
    papers = [render(extra_time, name) for name in ("spk", "adendum-kontrak", "ba-pembayaran")]
    for name in ("adendum-kontrak.1", "adendum-kontrak.2", "ba-pembayaran.2", "ba-pembayaran.3"):
        papers.append(render(load_sample(ROAD), name))
    for paper in to_pdf(papers):
        assert next(ends(paper.content)) > 0.72, paper.name


@pytest.mark.parametrize(
    ("sample", "name", "words"),
    [
        (SPK, "spk", "kurang dari yang diperjanjikan, pembayaran dihitung menurut volume yang diterima"),
        ("katalog-lengkap-tanpa-hps", "surat-pesanan", "pembayaran dihitung menurut volume yang diterima"),
        (SPK, "ba-pembayaran", "Setelah potongan di atas diperhitungkan, jumlah sebesar Rp114.260.000,00"),
        (SPK, "bast", "berita acara pemeriksaan Nomor"),
        (ROAD, "bast-pertama", "berita acara pemeriksaan Nomor"),
    ],
)
def test_a_sentence_can_be_read_in_one_way_only(sample, name, words):
    assert words in read(load_sample(sample), name)


@pytest.mark.parametrize(("sample", "name"), [("pembelian-lengkap-kuitansi", "kuitansi"), (SPK, "ba-pembayaran")])
def test_a_receipt_has_a_row_for_the_activity_only_if_one_is_typed(sample, name):
    case = load_sample(sample)
    assert "\nKegiatan\n" not in read(case, name)
    case["isian"][name]["kegiatan_beban"] = ACTIVITY
    assert f"\nKegiatan\n:\n{ACTIVITY}\n" in read(case, name)


def test_a_failed_tender_says_that_the_extension_has_ended():
    case = load_yaml((SAMPLES[SPK].parents[1] / "mulai" / "kuorum-gagal.yaml").read_text(encoding="utf-8"))
    assert "18 Juni 2020, dan perpanjangan waktu tersebut telah berakhir." in read(case, "ba-tender-gagal")
    extension = {"tahap": "Perpanjangan pemasukan penawaran", "mulai": "2020-06-16", "selesai": "2020-06-18"}
    case["isian"]["jadwal-pemilihan"]["tahapan"].append(extension | {"jam_selesai": "10.00"})
    assert "18 Juni 2020 pukul 10.00 WITA, dan perpanjangan" in read(case, "ba-tender-gagal")


@pytest.mark.parametrize(
    ("sample", "name"),
    [(SPK, "sk-pejabat-pengadaan"), (ROAD, "sk-pokja"), ("swakelola-tipe-iv-lengkap", "sk-tim-swakelola")],
)
def test_a_decree_repeats_its_whole_title(sample, name):
    text = " ".join(read(load_sample(sample), name).split())
    title = re.search(r"TENTANG .*? TAHUN ANGGARAN \d{4}", text)[0]
    assert f"{title}." in text.partition("Menetapkan")[2]
