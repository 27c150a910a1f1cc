"""The terms of a contract, and the papers that follow from it and cite them."""

import re
import shutil
from datetime import date

import pytest

from pbj_rules import Engine, Office
from pbj_rules.documents.ooxml.list_numbers import number_paragraphs
from pbj_rules.runtime.resources import default_profile, templates_directory
from pbj_rules.values.formatting import rupiah
from tests.documents.papers.samples import load_sample, open_office
from tests.documents.reading_word import W, body_of, parts_of, text_of, whole_text
from tests.support.yaml_files import load_yaml


def read(case, kind):
    """The text of one paper, which must have no blank but numbers from the register."""
    (paper,) = open_office().prepare(case).render(only=[kind])
    assert [path for path in paper.kosong if not path.endswith(".nomor")] == []
    return whole_text(paper.content)


def test_the_blacklist_proposal_follows_from_the_termination():
    text = read(load_sample("kontrak-diputus"), "usulan-daftar-hitam")
    assert "Yth. Kepala Dinas Pekerjaan Umum dan Penataan Ruang selaku Pengguna Anggaran" in text
    assert "dengan surat Nomor 620/97/PPK-DPUPR/IX/2020 tanggal 15 September 2020" in text
    assert "Penyedia gagal memperbaiki kinerjanya setelah mendapat tiga kali surat peringatan. Ketiga masa" in text
    assert "pekerjaan terhenti sejak 20 Agustus 2020.\n" in text
    assert "surat peringatan ke-3 Nomor 620/86/PPK-DPUPR/VIII/2020" in text
    assert "Sanksi Daftar Hitam selama 1 (satu) tahun" in text


@pytest.mark.parametrize(("letter", "change"), [(0, {"sebab": "KKN"}), (1, {"tanggal": date(2025, 4, 30)})])
def test_no_blacklist_period_is_proposed_where_the_perpres_gives_none(letter, change):
    case = load_sample("kontrak-diputus")
    case["isian"]["pemutusan-kontrak"][letter] |= change
    case["isian"]["usulan-daftar-hitam"]["tanggal"] = date(2025, 5, 2)
    assert "dikenai Sanksi Daftar Hitam:" in read(case, "usulan-daftar-hitam")


def test_a_notice_alone_is_no_termination_to_cite():
    case = load_sample("kontrak-diputus")
    del case["isian"]["pemutusan-kontrak"][1]
    (paper,) = open_office().prepare(case).render(only=["usulan-daftar-hitam"])
    assert "isian.usulan-daftar-hitam.nomor_pemutusan" in paper.kosong


AGREEMENTS = [
    ("spk-lengkap-konstruksi-diulang", "spk"),
    ("kontrak-diputus", "kontrak"),
    ("katalog-lengkap-tanpa-hps", "surat-pesanan"),
]


@pytest.mark.parametrize(("name", "kind"), AGREEMENTS)
def test_an_agreement_states_what_its_payments_apply(name, kind):
    case = load_sample(name)
    stages = [{"tahapan": "separuh pekerjaan", "persen": 40}, {"tahapan": "serah terima", "persen": 60}]
    case["isian"]["kontrak"] |= {
        "nilai": 111_000_000, "ppn": 11_000_000, "pemeliharaan_hari": 200, "retensi_persen": 4, "uang_muka_persen": 30,
        "termin": stages, "denda": "1/1000 dari bagian yang terlambat",
    }  # fmt: skip
    text = read(case, kind)
    assert "harga sebelum pajak Rp100.000.000,00 dan PPN Rp11.000.000,00" in text
    assert "200 (dua ratus) hari kalender sejak serah terima pertama" in text
    assert re.search(r"retensi 4% dari nilai \w+, yaitu Rp4.440.000,00", text)
    assert re.search(r"30% dari nilai \w+, yaitu Rp33.300.000,00", text)
    assert "Rp44.400.000,00" in text
    assert re.findall(r"(?:1/1000|‰|permil).*", text) == [
        "1/1000 dari bagian yang terlambat untuk setiap hari keterlambatan, dihitung dari nilai sebelum Pajak "
        "Pertambahan Nilai" + ("" if kind == "kontrak" else ".")
    ]
    assert not re.search(r" 5%(?! \(lima persen\), setelah kemajuan)|sekaligus", text)
    assert "meterai" in text.splitlines()


@pytest.mark.parametrize(("name", "kind"), AGREEMENTS)
def test_an_agreement_states_no_vat_or_retention_that_it_lacks(name, kind):
    case = load_sample(name)
    case["isian"]["kontrak"] |= {"ppn": 0, "pemeliharaan_hari": 0}
    text = read(case, kind)
    assert re.search("Dalam (harga|nilai) tersebut tidak ada Pajak Pertambahan Nilai", text)
    assert not re.search(r"termasuk (PPN|Pajak)|retensi (sebesar )?\d", text, re.IGNORECASE)


@pytest.mark.parametrize(("name", "kind"), AGREEMENTS[:2])
def test_an_agreement_states_the_performance_bond_and_no_later_guarantee(name, kind):
    case = load_sample(name)
    before, guarantees = read(case, kind), case["isian"]["kontrak"]["jaminan"]
    assert re.search(rf"(?i)jaminan pelaksanaan\ssenilai {rupiah(guarantees[0]['nilai'])}", before)
    guarantees.append(guarantees[0] | {"jenis": "pemeliharaan", "nomor": "JPM-1"})
    assert read(case, kind) == before


@pytest.mark.parametrize(("name", "kind"), AGREEMENTS[:2])
def test_an_agreement_states_its_budget_year_and_bank_account(name, kind):
    case = load_sample(name)
    year = case["paket"]["tahun_anggaran"]
    case["isian"]["kontrak"]["rekening"] = {"bank": "Bank Ulin", "nomor": "0016", "atas_nama": "CV Meranti"}
    text = read(case, kind)
    assert re.search(rf"(?im)^tahun anggaran\W+{year}$", text)
    assert re.search(r"Rekening Penyedia\W+Bank Ulin Nomor 0016 atas nama CV Meranti", text)


@pytest.mark.parametrize("account", [None, {"bank": "Bank Ulin"}])
@pytest.mark.parametrize(("name", "kind"), AGREEMENTS[:2])
def test_an_agreement_needs_no_budget_year_or_bank_account(name, kind, account):
    case = load_sample(name)
    del case["paket"]["tahun_anggaran"]
    case["isian"]["kontrak"]["rekening"] = account
    assert not re.search(r"(?im)^(tahun anggaran|rekening penyedia)$", read(case, kind))


@pytest.mark.parametrize(
    ("stored", "printed"),
    [("retensi 5% ditahan", "ditahan retensi"), ("jaminan pemeliharaan 5%", "diserahkan jaminan pemeliharaan")],
)
def test_the_handovers_print_the_retention_of_the_contract(stored, printed):
    case = load_sample("spk-lengkap-konstruksi-diulang")
    case["isian"]["kontrak"]["retensi_persen"] = 10
    case["isian"]["bast-pertama"]["cara_retensi"] = stored
    case["isian"]["bast-akhir"] = {
        "nomor": "1",
        "tanggal": "2027-06-01",
        "tempat": "-",
        "permohonan": "2",
        "perbaikan": [],
    }
    assert f"{printed} sebesar 10% dari harga kontrak, yaitu Rp32.190.000,00" in read(case, "bast-pertama")
    assert "kepada Penyedia sebesar Rp32.190.000,00" in read(case, "bast-akhir")
    case["isian"]["kontrak"]["retensi_persen"] = 0
    assert "retensi" not in read(case, "bast-pertama") + read(case, "bast-akhir")


def test_an_invitation_closes_at_an_hour():
    case = load_sample("spk-lengkap-barang")
    assert re.search(r"2026 pukul 10.00 WITA", read(case, "undangan-langsung"))
    case["isian"]["undangan-langsung"]["pukul"] = "14.00 WITA"
    assert "2026 pukul 14.00 WITA" in read(case, "undangan-langsung")


def test_the_swakelola_contract_dates_its_transition_and_has_a_place_for_the_stamp():
    case = load_sample("swakelola-tipe-iv-lengkap") | {"tanggal": date(2026, 3, 2)}
    text = read(case, "kontrak-swakelola")
    assert "paling lambat mulai tanggal 30 April 2026" in text
    assert "meterai" in text.splitlines()


FORMS = {"kontrak": "kontrak-diputus", "spk": "spk-lengkap-barang", "surat-pesanan": "katalog-lengkap-tanpa-hps"}
OWN_CLAUSES = {
    "barang": {"Pengiriman dan Risiko", "Garansi dan Layanan Purnajual"},
    "konstruksi": {"Kontrak Kritis", "Tenaga Kerja Bersertifikat", "Keselamatan Konstruksi", "Kegagalan Bangunan"},
    "jasa-lainnya": {"Mutu Layanan", "Pekerja dan Perlengkapan"},
    "konsultansi": {"Tenaga Ahli", "Laporan dan Hak atas Hasil", "Tanggung Jawab Profesi"},
}
COMMON_CLAUSES = {
    "Pengertian", "Jenis Kontrak dan Harga", "Urutan Dokumen", "Produk Dalam Negeri", "Jaminan dan Pencairannya",
    "Masa Pemeliharaan dan Retensi", "Peringatan", "Pemberian Kesempatan", "Denda Keterlambatan", "Keadaan Kahar",
    "Pemutusan", "Akibat Pemutusan", "Penyelesaian Perselisihan",
}  # fmt: skip
CITED = {
    "surat-peringatan": {"Peringatan"},
    "perhitungan-denda": {"Denda Keterlambatan"},
    "pemutusan-kontrak": {"Pemutusan", "Akibat Pemutusan"},
    "surat-jaminan": {"Jaminan dan Pencairannya"},
    "bast-akhir": {"Masa Pemeliharaan dan Retensi"},
}
CLAUSE = re.compile(r"ketentuan ([A-Z][\w ]+?)(?= dan ketentuan| dalam Syarat)")
LAW = re.compile(r"Pasal \d+[^.]* Peraturan Presiden Nomor 16 Tahun 2018 beserta perubahannya")
EVERY_CONTRACT = pytest.mark.parametrize(("form", "kind"), [(form, kind) for form in FORMS for kind in OWN_CLAUSES])


def troubled(form, kind="barang", **contract):
    """A case with a contract and every paper that rests on its terms."""
    case = load_sample("spk-lengkap-konsultansi" if (form, kind) == ("spk", "konsultansi") else FORMS[form])
    case["paket"]["jenis"] = kind
    case["isian"]["kontrak"] |= {"pemeliharaan_hari": 180} | contract
    case["isian"] |= {
        "surat-peringatan": {},
        "perhitungan-denda": {},
        "pemutusan-kontrak": [{"sebab": "lalai"}, {}],
        "surat-jaminan": {"jenis": "uang muka", "sebab_pencairan": "uang muka tidak dikembalikan"},
        "bast-akhir": {"perbaikan": []},
    }
    return case


def drafts(case, only=None, office=None):
    """The last draft of each kind."""
    return {paper.id: paper.content for paper in (office or open_office()).prepare(case).render(only=only)}


def numbered(content):
    """Each list paragraph as Word shows it: its label, and its text."""
    body = body_of(content)
    return [(labels[-1], text_of(one)) for one, labels in number_paragraphs(body, parts_of(content)).items()]


def clauses(content):
    """The numbered headings of the general terms."""
    headings = {
        text_of(one.getparent().getparent()) for one in body_of(content).iterfind(f".//{W}pStyle[@{W}val='Bagian']")
    }
    return {label.rstrip("."): text for label, text in numbered(content) if text in headings}


@EVERY_CONTRACT
def test_a_contract_has_the_terms_of_its_kind_of_work_and_no_others(form, kind):
    content = drafts(troubled(form, kind), [form])[form]
    found, text = clauses(content), whole_text(content)
    assert list(found) == [str(number + 1) for number in range(len(found))]
    assert set(found.values()) >= COMMON_CLAUSES
    assert set(found.values()) & set().union(*OWN_CLAUSES.values()) == OWN_CLAUSES[kind]
    assert "memakai syarat umum" not in text
    assert "mengesampingkan Pasal 1266 dan Pasal 1267" in text
    assert len(re.findall(r"(?i)pengadilan negeri|arbitrase|layanan penyelesaian", text)) == 1
    if kind == "konsultansi":
        assert not re.search(r"\bbarang\b|garansi|pengujian|suku cadang", text.partition("SYARAT UMUM")[2])


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize(
    ("kind", "life", "words"),
    [
        ("konstruksi", None, "jangka waktunya 10 (sepuluh) tahun"),
        ("konstruksi", 50, "selama 10 (sepuluh) tahun sejak"),
        ("konsultansi", 5, "selama 5 (lima) tahun sejak"),
    ],
)
def test_builders_and_designers_get_the_construction_terms(form, kind, life, words):
    case = troubled(form, kind, umur_konstruksi_tahun=life)
    case["paket"]["konsultansi_konstruksi"] = kind == "konsultansi"
    text = whole_text(drafts(case, [form])[form])
    for phrase in (words, "jaminan sosial", "lingkungan hidup", "mediasi, lalu konsiliasi"):
        assert phrase in text
    assert "hanya melalui" not in text


def test_the_forum_of_the_special_terms_is_the_only_one():
    case = troubled("kontrak", sskk={"perselisihan": "Arbitrase di Banjarmasin"})
    text = whole_text(drafts(case, ["kontrak"])["kontrak"])
    assert re.findall(r"(?i)pengadilan negeri|arbitrase", text) == ["Arbitrase"]


@EVERY_CONTRACT
def test_every_cited_clause_is_in_the_contract_under_that_title(form, kind):
    papers = drafts(troubled(form, kind))
    found, contract = clauses(papers[form]), whole_text(papers[form]).splitlines()
    for paper, content in papers.items():
        text = whole_text(content)
        cited = set(CLAUSE.findall(text))
        assert cited <= set(found.values()), paper
        assert not re.search(r"angka \d+ \(", text), paper
        if paper in CITED:
            is_critical = (paper, kind) == ("surat-peringatan", "konstruksi")
            assert cited == CITED[paper] | ({"Kontrak Kritis"} if is_critical else set())
            assert LAW.search(text), paper
            (name,) = set(re.findall(r"dalam (Syarat[-\w]* Umum(?: [A-Z]\w+)+)", text))
            assert name.upper() in contract


def assert_only_the_law_is_cited(papers):
    for paper in CITED:
        text = whole_text(papers[paper])
        assert LAW.search(text), paper
        assert not re.search(r"angka \d+ \(|Syarat Umum", text), paper


@pytest.mark.parametrize("form", FORMS)
def test_no_clause_is_cited_from_other_terms(form):
    papers = drafts(troubled(form, edisi_syarat="lain"), [form, *CITED])
    assert_only_the_law_is_cited(papers)
    assert "edisi 2026" not in whole_text(papers[form])


@pytest.mark.parametrize(
    ("form", "block"),
    [("kontrak", "syarat_umum(naskah)"), ("spk", "syarat_umum(naskah)"), ("surat-pesanan", "syarat_pesanan")],
)
def test_no_clause_is_cited_from_the_terms_of_an_office(form, block, tmp_path):
    shutil.copytree(default_profile().parent, tmp_path, dirs_exist_ok=True)
    (tmp_path / default_profile().name).rename(tmp_path / "profil.yaml")
    (tmp_path / "blok").mkdir()
    shutil.copy(templates_directory() / "blok" / f"{block}.docx", tmp_path / "blok")
    assert_only_the_law_is_cited(drafts(troubled(form), list(CITED), Office.open(tmp_path)))


@pytest.mark.parametrize(
    ("paper", "change"),
    [
        ("surat-jaminan", {"surat-jaminan": {"jenis": "sanggah banding"}}),
        ("bast-akhir", {"kontrak": {"pemeliharaan_hari": 0}}),
    ],
)
def test_no_clause_is_cited_for_what_the_contract_does_not_govern(paper, change):
    case = troubled("kontrak")
    for name, entries in change.items():
        case["isian"][name] |= entries
    assert not CLAUSE.search(whole_text(drafts(case, [paper])[paper]))


def test_the_contract_is_critical_where_the_progress_report_finds_it_so():
    declared = load_yaml((templates_directory() / "isian/ba-pemeriksaan-termin.yaml").read_text(encoding="utf-8"))
    names = re.findall(r"menurut_aturan\.(\w+)", str(declared["turunan"]["batas_kritis"]))
    assert [Engine.default().regulation.parameter[name].nilai for name in names] == [70, 5, 10]
    text = read(load_sample("kontrak-diputus"), "kontrak")
    assert re.findall(r"mencapai (\d+)% .* (paling tinggi|melebihi) 70%", text) == [
        ("10", "paling tinggi"),
        ("5", "melebihi"),
    ]


ADDED = ["Laporan dibuat dalam dua bahasa.", "Rapat diadakan setiap Senin."]
BOTH_WAYS = pytest.mark.parametrize("rows", [ADDED, [{"bunyi": text} for text in ADDED]], ids=["texts", "rows"])


@BOTH_WAYS
@pytest.mark.parametrize("form", [*FORMS, "kontrak-swakelola"])
def test_additional_clauses_are_numbered_and_stand_above_the_signatures(form, rows):
    case = load_sample(FORMS.get(form, "swakelola-tipe-iv-lengkap"))
    before = drafts(case, [form])[form]
    case["isian"]["kontrak" if form in FORMS else form]["ketentuan_tambahan"] = rows
    after = drafts(case, [form])[form]
    assert [one for one in numbered(after) if one[1] in ADDED] == [("1.", ADDED[0]), ("2.", ADDED[1])]
    assert [one for one in numbered(after) if one[1] not in ADDED] == numbered(before)
    lines = whole_text(after).splitlines()
    assert lines.index(ADDED[1]) < lines.index("meterai")
    assert "Ketentuan Tambahan" not in whole_text(before)


DICTA = ["KESATU", "KEDUA", "KETIGA", "KEEMPAT", "KELIMA", "KEENAM", "KETUJUH"]
DECISIONS = {
    "sk-pokja": "pengadaan-lengkap-barang",
    "sk-pejabat-pengadaan": "spk-lengkap-barang",
    "sk-tim-swakelola": "swakelola-tipe-iv-lengkap",
    "keputusan-pa": "perselisihan-diputus-pa-menerima",
}


@BOTH_WAYS
@pytest.mark.parametrize("paper", DECISIONS)
def test_additional_dicta_come_before_the_last(paper, rows):
    case = load_sample(DECISIONS[paper])
    entries = case.setdefault("isian", {}).setdefault(paper, {})
    before = re.findall(r"(?m)^(KE[A-Z]+)\n:\n(.*)", whole_text(drafts(case, [paper])[paper]))
    entries["ketentuan_tambahan"] = rows
    after = re.findall(r"(?m)^(KE[A-Z]+)\n:\n(.*)", whole_text(drafts(case, [paper])[paper]))
    texts = [text for _, text in before]
    assert before == list(zip(DICTA, texts, strict=False))
    assert after == list(zip(DICTA, [*texts[:-1], *ADDED, texts[-1]], strict=False))


@pytest.mark.parametrize(("kind", "forum"), [("ii", "keputusan bersama pimpinan"), ("iv", "pengadilan negeri")])
def test_the_swakelola_contract_can_be_terminated_and_has_one_forum(kind, forum):
    text = read(load_sample(f"swakelola-tipe-{kind}-lengkap"), "kontrak-swakelola")
    assert re.search(r"(?m)^Pemutusan\. .* Pasal 1266 dan Pasal 1267 .*\nAkibat pemutusan\. ", text)
    assert re.findall(r"keputusan bersama pimpinan|pengadilan negeri", text) == [forum]


def test_a_request_to_the_guarantor_does_not_print_the_reply():
    case = load_sample("kontrak-sampai-pembayaran")
    letters = case["isian"]["surat-jaminan"] = case["isian"]["surat-jaminan"][:1]
    text = read(case, "surat-jaminan")
    assert "jaminan yang Saudara terbitkan" in text
    del letters[0]["jawaban_penerbit"]
    assert read(case, "surat-jaminan") == text


def test_the_fine_is_worked_out_with_values():
    text = read(load_sample("kontrak-sampai-pembayaran"), "perhitungan-denda")
    days, base = re.search(r"(\d+) hari\n4\.\n.*\n(Rp.*)", text).groups()
    assert f"Denda: {days} hari × 1/1000 × {base}" in text


def test_a_termination_is_copied_to_the_budget_holder_and_the_auditors():
    content = drafts(load_sample("kontrak-diputus"), ["pemutusan-kontrak"])["pemutusan-kontrak"]
    assert re.search(r"Tembusan:\nPengguna Anggaran .*\nAparat Pengawasan", whole_text(content))


@pytest.mark.parametrize("typed", ["volume ditambah", "volume ditambah."])
@pytest.mark.parametrize(("kind", "field"), [("adendum-kontrak", "justifikasi"), ("pemutusan-kontrak", "uraian")])
def test_a_typed_sentence_ends_with_one_full_stop(kind, field, typed):
    case = load_sample("spk-lengkap-barang")
    case["isian"][kind] = {field: typed}
    text = whole_text(drafts(case, [kind])[kind])
    assert re.findall(r"volume ditambah\.*", text) == ["volume ditambah."]
