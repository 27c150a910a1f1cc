"""Pengadaan langsung by SPK and penunjukan langsung: grounds by date, repeated invitations, and their papers."""

import io
import re
import shutil

import docx
import pytest

from pbj_rules import Office
from pbj_rules.runtime.resources import samples_directory
from tests.documents.validators import faults
from tests.support.trials import subset
from tests.support.yaml_files import load_yaml

OFFICE = Office.open()
PROFILES = samples_directory().parent / "doc_templates" / "profil"
PERIODS = {"2021-02-01": 0, "2021-02-02": 1, "2025-04-29": 1, "2025-04-30": 2, "2026-09-22": 2}
# The letter in 2018, 2021 and 2025: of Pasal 38 ayat (5), and for consultancy of Pasal 41 ayat (5).
LETTERS = {
    "program-prioritas": ("--a", "--a"),
    "kegiatan-mendadak": ("aab", "---"),
    "rahasia": ("bbc", "-gi"),
    "kesatuan-konstruksi": ("ccd", "--e"),
    "satu-pelaku-usaha": ("dde", "aab"),
    "benih-pupuk": ("eef", "---"),
    "prasarana-perumahan": ("ffg", "---"),
    "hak-paten": ("ggh", "---"),
    "hak-cipta": ("---", "bbc"),
    "pemilihan-ulang-gagal": ("hhi", "*eg"),  # in 2018 by Pasal 51 ayat (10) alone
    "pemutusan-kontrak": ("-ij", "-fh"),
    "permintaan-berulang": ("--k", "ddf"),
    "konsultan-hukum": ("---", "ccd"),
    "dewan-sengketa": ("---", "-hj"),
    "tidak-ada": ("---", "---"),
}
GOODS, REPEATED, PATENT = "spk-lengkap-barang", "spk-lengkap-konstruksi-diulang", "penunjukan-lengkap-hak-paten"


def make_case(day, jenis, metode="penunjukan-langsung", value=900_000_000, **facts):
    catalogue = {"katalog_elektronik": "tidak-tersedia"} if day >= "2025-04-30" else {"kebutuhan_strategis": False}
    paket = {"jenis": jenis, "pagu": value, "hps": value} | ({"metode": metode} if metode else {})
    return {"kasus": "uji", "sop": "persiapan-pemilihan", "tanggal": day, "paket": paket, "fakta": catalogue | facts}


def decide(case):
    return {one.id: one for one in OFFICE.engine.evaluate(case).keputusan}


def load_sample(name):
    return load_yaml(next(samples_directory().glob(f"*/{name}.yaml")).read_text(encoding="utf-8"))


def read_text(paper):
    body = docx.Document(io.BytesIO(paper.content)).element.body
    return "\n".join("".join(one.xpath(".//w:t/text()")) for one in body.xpath(".//w:p"))


def list_findings(case):
    return {one.id: one.pesan for one in OFFICE.prepare(case).findings}


@pytest.mark.parametrize("day", PERIODS)
def test_each_ground_cites_the_letter_in_force(day):
    for ground, (general, consultancy) in LETTERS.items():
        kind = "barang" if ground == "benih-pupuk" else "konstruksi"
        for jenis, article, letters in ((kind, 38, general), ("konsultansi", 41, consultancy)):
            letter, clause = letters[PERIODS[day]], f"Pasal {article} ayat (5)"
            found = decide(make_case(day, jenis, kriteria_penunjukan=ground))["penunjukan-kriteria"]
            expected = {"-": clause, "*": "Pasal 51 ayat (10)"}.get(letter, f"{clause} huruf {letter}")
            assert found.sumber.pasal.startswith(f"{expected} Perpres"), (ground, jenis)
            assert (found.nilai == "tidak-terpenuhi") == (letter == "-"), (ground, jenis)


@pytest.mark.parametrize("day", [*PERIODS, "2026-09-21"])
@pytest.mark.parametrize("count", [2, 3])
def test_repeat_orders_are_limited_except_between_the_2025_amendment_and_the_guideline(day, count):
    facts = {"permintaan_berulang_ke": count, "berulang_dalam_tiga_tahun": True, "pekerjaan_pertama_sangat_baik": True}
    result = OFFICE.engine.evaluate(make_case(day, "konsultansi", kriteria_penunjukan="permintaan-berulang", **facts))
    assert result.status == ("menunggu" if count == 2 or "2025-04-30" <= day <= "2026-09-21" else "kembali")


def test_a_large_appointment_goes_to_the_pokja_and_asks_for_its_ground():
    case = make_case("2026-12-01", "barang")
    assert decide(case)["pelaksana-pemilihan"].nilai == "pokja"
    assert [one.fakta for one in OFFICE.engine.evaluate(case).menunggu] == ["kriteria_penunjukan"]


@pytest.mark.parametrize("day", PERIODS)
@pytest.mark.parametrize(("jenis", "limit"), [("barang", 10**11), ("konsultansi", 10**10)])
def test_the_pa_appoints_above_the_limit(day, jenis, limit):
    facts = {"kriteria_penunjukan": "satu-pelaku-usaha", "dokumen_lengkap": True, "hasil_penawaran": "disepakati"}
    at, above = (decide(make_case(day, jenis, value=value, **facts)) for value in (limit, limit + 1))
    assert (at["penunjukan-penetap"].nilai, above["penunjukan-penetap"].nilai) == ("pelaksana", "pa")
    assert at["penunjukan-kualifikasi"].nilai == ("pascakualifikasi" if PERIODS[day] == 2 else "prakualifikasi")


def test_a_small_package_without_a_method_is_told_how_to_go_on():
    for value, told in ((400_000_000, True), (400_000_001, False)):
        case = make_case("2026-12-01", "konstruksi", None, value) | {"regulasi": "berlaku"}
        assert ("cukup-pengadaan-langsung" in list_findings(case)) == told
    assert "spk-katalog" in decide(make_case("2026-12-01", "konstruksi", "pengadaan-langsung", 400_000_000))


def test_failed_selections_point_to_the_appointment():
    start = {"kasus": "uji", "regulasi": "berlaku", "tanggal": "2022-06-02"}
    one_passed = {"jumlah_peserta": 3, "jumlah_lulus": 1, "prakualifikasi_ulang": True}
    no_bids = {"perubahan_dokumen": [], "jumlah_penawaran": 0, "jumlah_penawaran_perpanjangan": 0, "tender_ulang": True}
    for sop, facts, ground in (
        ("prakualifikasi", one_passed, "prakualifikasi-ulang-satu-lulus"),
        ("tender-seleksi", no_bids | {"penunjukan_langsung_disetujui": True}, "pemilihan-ulang-gagal"),
    ):
        found = list_findings(start | {"sop": sop, "fakta": facts})
        assert ground.replace("-", " ") in found["lanjut-ke-penunjukan-langsung"]


@pytest.mark.parametrize(
    ("day", "value", "asked"),
    [("2025-04-29", 50_000_001, False), ("2025-04-30", 50_000_000, False), ("2025-04-30", 50_000_001, True)],
)
def test_the_spse_code_is_asked_for_above_the_limit(day, value, asked):
    case = make_case(day, "konstruksi", "pengadaan-langsung", value)
    case["isian"] = {"undangan-langsung": {"tanggal": day}}
    assert ("pemilihan-langsung-tanpa-spse" in list_findings(case)) == asked


@pytest.mark.parametrize("name", subset([GOODS, REPEATED, "spk-lengkap-konsultansi", PATENT], slice(1)))
def test_complete_samples_issue_without_tender_wording(name, tmp_path):
    shutil.copytree(PROFILES, tmp_path, dirs_exist_ok=True)
    (tmp_path / "contoh.yaml").rename(tmp_path / "profil.yaml")
    prepared = Office.open(tmp_path).prepare(load_sample(name))
    assert not prepared.findings
    foreign = "kuorum|sanggah" + ("" if name == PATENT else "|pokja|kelompok kerja")
    papers = {paper.name: read_text(paper) for paper in prepared.render(final=True)}
    assert not {name: found for name, text in papers.items() if (found := re.findall(foreign, text, re.IGNORECASE))}
    assert any("BERITA ACARA PEMBAYARAN" in text for text in papers.values())


def test_the_justification_prints_its_letter():
    (paper,) = OFFICE.prepare(load_sample(PATENT)).render(["justifikasi-penunjukan"])
    assert "Pasal 38 ayat (5) huruf h Perpres 16/2018 sebagaimana telah beberapa kali diubah" in read_text(paper)


def test_an_appointment_after_a_failed_tender_is_approved_and_made_by_the_pa(tmp_path):
    case = load_sample(PATENT)
    case["paket"]["pagu"] = 10**11 + 1
    case["fakta"] |= {"kriteria_penunjukan": "pemilihan-ulang-gagal", "penunjukan_langsung_disetujui": True}
    case["isian"]["sk-pejabat-pengadaan"] = {}
    wanted = ["justifikasi-penunjukan", "undangan-langsung", "ba-hasil-langsung", "pengumuman-penunjukan"]
    for paper in OFFICE.prepare(case).render([*wanted, "sk-pejabat-pengadaan"]):
        assert ("Nama PA Contoh" in read_text(paper)) == (paper.id not in wanted[1::2])
        (tmp_path / paper.name).write_bytes(paper.content)
        assert faults(tmp_path / paper.name) == []


def test_a_second_firm_leaves_the_first_round_unchanged():
    case, wanted = load_sample(REPEATED), ["undangan-langsung", "ba-hasil-langsung"]
    after = [read_text(paper) for paper in OFFICE.prepare(case).render(wanted)]
    case["penyedia"].pop()
    case["fakta"]["hasil_penawaran"] = ["tidak-sepakat"]
    before = [read_text(paper) for paper in OFFICE.prepare(case).render(wanted)]
    assert before[:2] == after[:2]
    assert "CV Contoh Karya dinyatakan gagal" in after[1]
    assert "CV Contoh" not in before[2]
    assert "CV Contoh Bangun ditetapkan" in after[3]


def test_contradictions_in_the_result_are_found():
    case = load_sample(REPEATED)
    case["penyedia"].reverse()
    case["isian"]["undangan-langsung"] |= {"tanggal": "2026-10-08", "batas_penawaran": "2026-10-07"}
    assert {"hasil-langsung-tidak-cocok", "urutan-pemilihan-langsung"} <= list_findings(case).keys()
