"""The papers that a row makes on request: each is complete, states its outcome, and is signed by the right official."""

import pytest

from pbj_rules import InputError, Office, with_values
from pbj_rules.cli.init import write_office
from pbj_rules.documents.fields.template_folder import SHIPPED
from tests.documents.reading_word import highlighted, whole_text
from tests.support.answering import answer_case, plan_answers, refuse
from tests.support.covering_samples import SAMPLES
from tests.support.yaml_files import load_yaml

PA = "Kepala Dinas Kesehatan selaku Pengguna Anggaran,"
PPK = "Kepala Bidang Sumber Daya Kesehatan selaku Pejabat Pembuat Komitmen,"
HEAD = "Kepala Bagian Pengadaan Barang dan Jasa,"
PLANNING = "naskah-ppk-dan-asistensi"
PREPARATION = "naskah-spek-dan-rancangan-kontrak"
CONTRACT = "naskah-anggaran-dan-perbaikan-administrasi"
PERFORMANCE = "naskah-persetujuan-dan-sosialisasi"

# Each paper in each of its outcomes: the sample, the paper's position there, the outcome's words, and the signer.
OUTCOMES = {
    "sk-ppk": [(PLANNING, 1, "sebagai Pejabat Pembuat Komitmen pada Dinas Kesehatan", PA)],
    "surat-permohonan-asistensi": [(PLANNING, 1, "kami memerlukan asistensi", PPK)],
    "persetujuan-spek-rab": [
        (PREPARATION, 1, "kami tidak menyetujui spesifikasi", PA),
        (PREPARATION, 2, "kami menyetujui spesifikasi", PA),
    ],
    "rancangan-kontrak": [
        (PREPARATION, 1, "RANCANGAN SURAT PERJANJIAN", PPK),
        ("naskah-rancangan-spk", 1, "RANCANGAN SURAT PERINTAH KERJA", PPK),
    ],
    "laporan-pendampingan": [(PREPARATION, 1, "kami telah mendampingi", "Nama Pengelola Pengadaan Contoh Dua")],
    "perbaikan-dpp": [("naskah-perbaikan-dokumen-persiapan", 1, "Gambar instalasi listrik belum dilampirkan", PPK)],
    "ba-penjelasan-kualifikasi": [
        ("naskah-penjelasan-kualifikasi", 1, "penjelasan dokumen kualifikasi", "Nama Ketua Pokja Contoh"),
    ],
    "keputusan-ppk-perubahan": [
        ("naskah-perubahan-disetujui-ppk", 1, "kami menyetujui usulan perubahan", PPK),
        ("naskah-perubahan-ditolak-ppk", 1, "kami menolak usulan perubahan", PPK),
    ],
    "cek-anggaran": [
        (CONTRACT, 1, "paket tersebut tersedia dalam DPA", PPK),
        ("naskah-anggaran-tidak-tersedia", 1, "paket tersebut tidak tersedia dalam DPA", PPK),
    ],
    "sp-perbaikan-administrasi": [(CONTRACT, 1, "dengan ini memerintahkan Nama PPK Contoh", PA)],
    "perbaikan-administrasi": [(CONTRACT, 1, "Surat Perintah Nomor 800/65/SP/Dinkes/IX/2020", PPK)],
    "usulan-perbaikan-rup": [("naskah-usulan-perbaikan-rup", 1, "kami mengusulkan perbaikan Rencana Umum", PPK)],
    "persetujuan-kinerja": [
        (PERFORMANCE, 1, "menyetujui rencana kinerja", HEAD),
        (PERFORMANCE, 2, "menyetujui rekomendasi perbaikan", HEAD),
    ],
    "laporan-sosialisasi": [(PERFORMANCE, 1, "telah melaksanakan sosialisasi", "Nama Ketua Tim Kelembagaan Contoh")],
    "rencana-penanganan": [("naskah-rencana-penanganan", 1, "Prioritas: Tinggi", "Nama Pemilik Risiko Contoh")],
}


@pytest.fixture
def office(tmp_path):
    """The example office, with an empty register."""
    write_office(tmp_path / "kantor")
    return Office.open(tmp_path / "kantor")


def load_sample(name):
    return load_yaml(SAMPLES[name].read_text(encoding="utf-8"))


def issue(case, name):
    prepared = Office.open().prepare(case)
    (paper,) = prepared.render([name], final=True)
    return paper


def join_warnings(case, name):
    return " ".join(warning.pesan for warning in issue(case, name).peringatan)


def read_question(case, name):
    """Return the one question that a paper asks, which is still a warning of the paper after its answer."""
    (question,) = refuse(lambda: issue(case, name))
    assert question.message in join_warnings(answer_case(case, lambda given: issue(given, name)), name)
    return question.message


def list_outcomes():
    for kind, outcomes in OUTCOMES.items():
        for sample, position, words, signer in outcomes:
            yield pytest.param(kind, sample, position, words, signer, id=f"{kind}.{position}-{sample}")


def test_every_paper_on_request_is_listed():
    assert OUTCOMES.keys() == SHIPPED.fields.on_request


@pytest.mark.parametrize(("kind", "sample", "position", "words", "signer"), list(list_outcomes()))
def test_a_final_paper_states_its_own_outcome(kind, sample, position, words, signer):
    paper = issue(SAMPLES[sample], f"{kind}.{position}")
    text = whole_text(paper.content)
    assert paper.kosong == ()
    assert highlighted(paper.content) == []
    assert words in text
    assert signer in text
    for _, _, other_words, _ in OUTCOMES[kind]:
        assert other_words == words or other_words not in text


@pytest.mark.parametrize("sample", [PLANNING, PREPARATION, CONTRACT, PERFORMANCE])
def test_no_decision_names_a_paper_on_request(sample):
    prepared = Office.open().prepare(SAMPLES[sample])
    for decision in prepared.result.keputusan:
        kinds = {name.partition(".")[0] for name in decision.naskah}
        assert kinds.isdisjoint(OUTCOMES)


def test_the_estimate_cites_the_approval_and_not_the_refusal():
    text = whole_text(issue(SAMPLES[PREPARATION], "hps").content)
    assert "600/76/Dinkes/IV/2020" in text
    assert "600/72/Dinkes/IV/2020" not in text


def test_a_refusal_needs_its_reason():
    case = load_sample("naskah-perubahan-ditolak-ppk")
    del case["isian"]["keputusan-ppk-perubahan"]["alasan"]
    with pytest.raises(InputError, match="alasan penolakan"):
        issue(case, "keputusan-ppk-perubahan")


def test_the_order_lists_what_is_missing_or_wrong():
    text = whole_text(issue(SAMPLES[CONTRACT], "sp-perbaikan-administrasi").content)
    assert "Laporan bulan Juli" in text
    assert "Daftar hadir pelatihan" in text
    assert "Laporan hasil pemilihan" not in text


def test_a_budget_below_the_price_is_not_available():
    case = load_sample(CONTRACT)
    case["isian"]["cek-anggaran"]["anggaran"] = 395_999_999
    with pytest.raises(InputError, match="kurang dari nilai yang akan dikontrakkan"):
        issue(case, "cek-anggaran")


def test_the_budget_of_one_year_may_be_below_a_multi_year_price():
    case = load_sample(CONTRACT)
    case["paket"]["tahun_jamak"] = True
    case["isian"]["cek-anggaran"]["anggaran"] = 200_000_000
    assert issue(case, "cek-anggaran").kosong == ()


def test_an_issued_refusal_is_corrected_before_it_is_cited_as_an_approval(office):
    letter = "keputusan-ppk-perubahan"
    case = load_sample("naskah-perubahan-ditolak-ppk")
    (refusal,) = office.prepare(case).render([letter], final=True)
    answer = {"fakta.ppk_setuju_perubahan": True, f"isian.{letter}.alasan": None, "isian.adendum.tanggal": "2020-06-10"}
    case = with_values(case, answer)
    with pytest.raises(InputError, match="berisi penolakan"):
        office.prepare(case).render(["adendum"], final=True)
    correction = {"nomor": refusal.nomor, "sebab": "Usulannya disetujui"}
    case = with_values(case, {f"isian.{letter}.nomor": None, f"isian.{letter}.koreksi": correction})
    (approval,) = office.prepare(case).render([letter], final=True)
    (addendum,) = office.prepare(case).render(["adendum"], final=True)
    assert "kami menyetujui" in whole_text(approval.content)
    assert approval.nomor in whole_text(addendum.content)


def test_a_reply_that_leaves_out_an_ordered_repair_asks():
    case = load_sample(CONTRACT)
    case["isian"]["perbaikan-administrasi"]["perbaikan"].pop()
    assert "Ada 2 dokumen yang harus diperbaiki" in read_question(case, "perbaikan-administrasi")


def test_an_order_to_its_own_signer_warns():
    case = load_sample(CONTRACT)
    assert "penanda tangannya sendiri" not in join_warnings(case, "sp-perbaikan-administrasi")
    case["pejabat"] = {"pejabat_penandatangan_kontrak": {"nama": "Nama PA Contoh", "nip": "000000000000000101"}}
    assert "penanda tangannya sendiri" in join_warnings(case, "sp-perbaikan-administrasi")


def test_a_sufficient_budget_that_is_not_available_needs_its_explanation():
    case = load_sample("naskah-anggaran-tidak-tersedia")
    case["isian"]["cek-anggaran"]["anggaran"] = 396_000_000
    assert issue(case, "cek-anggaran").kosong == ()
    del case["isian"]["cek-anggaran"]["keterangan"]
    with pytest.raises(InputError, match="belum menyebut mengapa tidak tersedia"):
        issue(case, "cek-anggaran")
    case["isian"]["cek-anggaran"]["anggaran"] = 395_999_999
    assert issue(case, "cek-anggaran").kosong == ()


@pytest.mark.parametrize(("day", "asks"), [("2020-04-22", True), ("2020-04-28", False)])
def test_the_estimate_asks_if_the_only_typed_letter_is_the_refusal(day, asks):
    case = load_sample(PREPARATION)
    case["isian"]["persetujuan-spek-rab"] = {"nomor": "440/1/2020", "tanggal": day}
    told = read_question(case, "hps") if asks else join_warnings(case, "hps")
    assert ("Tambahkan surat persetujuannya" in told) is asks


@pytest.mark.parametrize(
    ("sample", "name", "entry", "own_day", "day_before"),
    [
        (CONTRACT, "sp-perbaikan-administrasi", "batas_perbaikan", "2020-09-04", "2020-09-03"),
        ("naskah-rencana-penanganan", "rencana-penanganan", "risiko[2].batas_waktu", "2020-04-08", "2020-04-07"),
    ],
)
def test_a_deadline_cannot_precede_its_paper(sample, name, entry, own_day, day_before):
    case, place = load_sample(sample), f"isian.{name}.{entry}"
    assert issue(with_values(case, {place: own_day}), name).kosong == ()
    with pytest.raises(InputError, match=r"mendahului .* sendiri"):
        issue(with_values(case, {place: day_before}), name)


def test_the_draft_contract_is_established_and_appoints_nobody():
    text = whole_text(issue(SAMPLES[CONTRACT], "rancangan-kontrak").content)
    assert "menetapkan rancangan kontrak" in text
    assert "hanya menyatakan penetapannya" in text
    assert "CV Contoh Dua Puluh" not in text
    assert "396.000.000" not in text


def test_the_order_to_examine_says_where_it_comes_from():
    with pytest.raises(InputError, match=r"di luar aplikasi.*surat perintah dari PA/KPA"):
        issue(SAMPLES[CONTRACT], "sp-pemeriksaan-administratif")


def test_the_contract_follows_its_issued_draft_and_names_what_it_leaves_out(office):
    case = load_sample(CONTRACT)
    office.prepare(case).render(["rancangan-kontrak"], final=True)
    changes = {"isian.kontrak.masa_hari": 88, "isian.kontrak.ketentuan_tambahan": ["Kode sumber milik Penyedia."]}
    changed = with_values(case, changes)
    (question,) = refuse(lambda: office.render(changed, ["kontrak"], final=True))
    assert question.path.startswith("alasan.mengikuti-yang-terbit-")
    (contract,) = office.render(with_values(changed, plan_answers([question])), ["kontrak"], final=True)
    assert "Kode sumber" not in whole_text(contract.content)
    for words in ("ketentuan tambahan", "(tetap 90, bukan 88)", "terbitkan koreksinya dahulu"):
        assert words in contract.catatan


def test_a_repair_is_drafted_before_its_order_is_typed():
    case = load_sample(CONTRACT)
    del case["isian"]["sp-perbaikan-administrasi"]
    (paper,) = Office.open().prepare(case).render(["perbaikan-administrasi"])
    assert "Laporan telah dilampirkan" in whole_text(paper.content)
