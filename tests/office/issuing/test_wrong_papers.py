"""A paper that is known to be wrong gets no number, and a doubtful one waits for its answer."""

import pytest

from pbj_rules import Desk, Office, with_values
from pbj_rules.cli.init import write_office
from tests.office.issuing.wrong_cases import AWARDED, GUIDE, Host, load_case, open_office, read_words
from tests.support.answering import ANSWER, UNCONFIRMED, answer_case, issue_stored, plan_answers, refuse
from tests.support.reviewer import Draft

CHAIRS = "pembelian-langsung/pembelian-lengkap-kuitansi"
CONTRACT = "pelaksanaan-kontrak/kontrak-sampai-pembayaran"
TENDER = "proses-utama/tender-yang-diketik"
CUT, LATE = "diputus-dengan-uang-muka", "terlambat-didenda"
ARRIVED, END, PRICE = "isian.bast-pembelian.rincian", "isian.pemutusan-kontrak", "penyedia[1].penawaran.harga"
CHAIR, MEMBER, _ = GUIDE["WORKING_GROUP"]
LISTED = {"nama": "PT Contoh Meratus", "npwp": "00.111.222.3-735.000", "mulai": "2026-01-01", "selesai": "2030-12-31"}
SANCTIONS = ("pemenang-dalam-daftar-hitam", "peserta-dalam-daftar-hitam-tidak-gugur")
BEFORE_PAYMENT = {f"isian.{paper}": None for paper in ("perhitungan-denda", "surat-jaminan", "ba-pembayaran")}
OCTOBER = BEFORE_PAYMENT | {
    "isian.kontrak.masa_hari": 240,
    "isian.kontrak.jaminan[1].selesai": "2026-12-31",
    "isian.kontrak.jaminan[2].selesai": "2026-12-31",
    "isian.usulan-daftar-hitam.tanggal": "2026-10-16",
    f"{END}[1].tanggal": "2026-10-12",
    f"{END}[2].tanggal": "2026-10-15",
}
UNEVALUATED = {
    "paket.metode_pemilihan": "Tender, harga terendah",
    "penyedia[1].penawaran.memenuhi": None,
    "penyedia[1].penawaran.peringkat": None,
    "penyedia[2].penawaran.peringkat": None,
}
FAILURE = GUIDE["QUORUM"]["isian"]["ba-tender-gagal"] | {"sebab": [{"uraian": "penawaran kurang dari tiga"}]}

# name: the case, its changes, the papers, and words of the refusal
STOPS = {
    "not all arrived": (CHAIRS, {"isian.bast-pembelian.lengkap": False}, ["kuitansi"], "jumlah yang datang belum"),
    "has not arrived": (CHAIRS, {ARRIVED: [{"volume": "belum datang"}]}, ["kuitansi"], "bukan satu angka"),
    "three short": (CHAIRS, {ARRIVED: [{"volume": "kurang 3"}]}, ["kuitansi"], "kurang 3"),
    "doubled tax": (CHAIRS, {"penyedia[1].status_pph": "tanpa NPWP"}, ["kuitansi"], "padahal NPWP"),
    "guessed VAT status": (CHAIRS, {"penyedia[1].pkp": None}, None, "Pengusaha Kena Pajak"),
    "guessed kind": (CHAIRS, {"isian.belanja.jenis": None}, None, "apa yang dibeli"),
    "guessed result": ("AWARD", UNEVALUATED, AWARDED[1:], "menyatakan hasilnya"),
    "a price of zero": ("AWARD", {PRICE: 0}, AWARDED[1:], "tertulis Rp0"),
    "a negotiated price of zero": ("AWARD", {f"{PRICE}_negosiasi": 0}, AWARDED[1:], "tertulis Rp0"),
    "a winner called None": ("AWARD", {"penyedia[1].nama": "None"}, AWARDED[1:], "“None”"),
    "an auditor called None": ("AUDIT", {"pejabat.auditor.nama": "None"}, ["surat-info-akun"], "“None”"),
    "one signer twice": ("AWARD", {"pejabat.pokja": [CHAIR, MEMBER, MEMBER]}, AWARDED, "tercatat dua kali"),
    "a sanction without a decree": ("AWARD", {"daftar_hitam": [LISTED]}, AWARDED, "keputusan yang mencabut"),
    "failed while the extension is open": (
        "QUORUM",
        {"fakta.jumlah_penawaran_perpanjangan": None, "isian.ba-tender-gagal": FAILURE},
        ["ba-tender-gagal"],
        "perpanjangan waktunya belum dijawab",
    ),
    "answers an objection before it": (TENDER, {"isian.sppbj.tanggal": "2020-08-13"}, None, "yang belum terjadi"),
    "appoints before an objection": (
        TENDER,
        {"isian.sppbj.tanggal": "2020-08-13"},
        ["sppbj"],
        "Tidak ada tanggal usulan",
    ),
}
# name: the case, its changes, the papers, and the check that blocks them
ERRORS = {
    "an instalment paid again": (
        CONTRACT,
        {"isian.ba-pembayaran[2].dibayar_sebelumnya": 0},
        ["ba-pembayaran.2"],
        "pembayaran-salah-hitung",
    ),
    "one director": ("AWARD", {"penyedia[2].wakil.nama": "Lina Contoh"}, AWARDED[1:], "dua-penawar-satu-wakil"),
    "negotiated upwards": ("AWARD", {f"{PRICE}_negosiasi": 96 * 10**9}, AWARDED, "negosiasi-menaikkan-harga"),
    "a contract above the bid": (
        CUT,
        {"isian.kontrak.nilai": 1_112_000_000},
        None,
        "nilai-kontrak-bukan-hasil-pemilihan",
    ),
    "terminated after three days": (CUT, OCTOBER, None, "pemutusan-terlalu-cepat"),
    "three warnings that nobody sent": (
        CUT,
        {f"{END}[1].sebab": "tiga surat peringatan"},
        None,
        "pemutusan-tanpa-tiga-peringatan",
    ),
}
ADDENDUM = "isian.adendum-kontrak[1]"
# name: the case, its changes, the papers, and words of the one question
ASKS = {
    "another account": (CHAIRS, {"penyedia[1].rekening": {"bank": "Bank Lain", "nomor": "1122"}}, None, "rekening"),
    "dated 2062": ("AWARD", {"isian.ba-penetapan-pemenang.tanggal": "2062-04-09"}, AWARDED, "2062"),
    "a bid that lacks digits": ("AWARD", {PRICE: 95_000_000}, AWARDED, "angka yang kurang"),
    "an own threshold": ("AWARD", {"parameter.ambang_pa_umum": 10**12}, AWARDED, "menyetel sendiri"),
    "an own audit period": ("AUDIT", {"parameter.masa_audit_hari": 365}, ["surat-info-akun"], "menyetel sendiri"),
    "eighty days of grace": (LATE, {f"{ADDENDUM}.selesai_baru": "2026-10-18"}, None, "paling lama 50 hari"),
    "extended after its end": (LATE, {f"{ADDENDUM}.tanggal": "2026-08-10"}, None, "sesudah kontrak berakhir"),
    "claims the whole bond": (
        CUT,
        {"isian.surat-jaminan[2].nilai_pencairan": 333_000_000, "isian.ba-pembayaran": None},
        None,
        "dapat dituntut",
    ),
}


def load_stated(name, values):
    """Return a case that states its bidder's result, as those of `inputs` do not."""
    stated = {"penyedia[1].penawaran.memenuhi": True} if name in (CUT, LATE) else {}
    return load_case(name, stated | values)


@pytest.fixture
def host():
    return Host(Office.open())


@pytest.mark.parametrize("name", STOPS)
def test_no_reason_lifts_a_stop(name, host):
    source, values, only, words = STOPS[name]
    case = load_stated(source, values)
    findings = host.prepare(case).findings
    reasons = {f"alasan.{finding.id}": "Memang demikian" for finding in findings if finding.takes_reason}
    reasons |= {f"alasan.{finding.question}": "Memang demikian" for finding in findings}

    problems = refuse(lambda: host.issue(with_values(case, reasons), only))

    assert [problem for problem in problems if words in problem.message and problem.kode != UNCONFIRMED]
    assert host.numbers == {}


@pytest.mark.parametrize("name", ERRORS)
def test_a_case_that_contradicts_itself_or_its_contract_is_held(name, host):
    source, values, only, check = ERRORS[name]
    case = load_stated(source, values | {f"alasan.{check}": "."})
    errors = [problem for problem in refuse(lambda: host.issue(case, only)) if problem.kode == "pemeriksaan-salah"]
    assert [error for error in errors if f"{{{check}: …}}" in error.remedy]
    assert host.numbers == {}


@pytest.mark.parametrize("name", ASKS)
def test_a_doubt_is_one_question_that_the_draft_names(name, host):
    source, values, only, words = ASKS[name]
    case = load_stated(source, values)

    (question,) = refuse(lambda: host.issue(case, only))

    assert (question.kode, words in question.message, host.numbers) == (UNCONFIRMED, True, {})
    drafts = host.prepare(case).render(only)
    assert question.path in [place for draft in drafts for warning in draft.peringatan for place in warning.tempat]
    papers = host.issue(with_values(case, {question.path: ANSWER}), only)
    assert not [warning for paper in papers for warning in paper.peringatan if question.path in warning.tempat]


def test_a_ground_is_judged_by_the_day_of_the_act(host):
    def find_level(day):
        moved = {"isian.kontrak.masa_hari": 30, f"{ADDENDUM}.tanggal": day, f"{ADDENDUM}.selesai_baru": "2026-10-30"}
        findings = host.prepare(load_stated(LATE, moved)).findings
        return [finding.tingkat for finding in findings if finding.id == "adendum-setelah-kontrak-berakhir"]

    assert (find_level("2026-09-21"), find_level("2026-09-22")) == (["periksa"], ["salah"])


def test_one_refusal_has_the_blank_the_stop_and_the_question(host):
    values = {"isian.sk-pokja.nomor": None, "penyedia[1].nama": "None", "parameter.ambang_pa_umum": 10**12}
    problems = refuse(lambda: host.issue(load_case("AWARD", values), AWARDED))
    assert {problem.kode for problem in problems} == {"naskah-belum-lengkap", "pemeriksaan-salah", UNCONFIRMED}
    assert host.numbers == {}


@pytest.mark.parametrize("name", ["an own threshold", "an own audit period"])
def test_a_paper_names_its_cases_own_parameter_as_a_local_setting(name, host):
    source, values, only, _ = ASKS[name]
    case = answer_case(load_case(source, values), lambda case: host.issue(case, only))
    for paper in host.issue(case, only):
        assert "menurut setelan setempat untuk kasus ini" in read_words(paper)


def test_a_case_under_another_law_than_its_offices_is_asked(tmp_path):
    office = open_office(tmp_path, "regulasi: berlaku\n")
    (question,) = refuse(lambda: office.render(load_case("QUORUM"), only=["ba-tender-gagal"], final=True))
    assert (question.kode, "menurut profil kantor berlaku" in question.message) == (UNCONFIRMED, True)
    assert office.render(load_case("AUDIT", {"regulasi": "berlaku"}), only=["surat-info-akun"], final=True)


def test_no_award_follows_issued_minutes_of_failure(host):
    case = load_case("AWARD", {"isian.ba-tender-gagal": FAILURE | {"sebab": [{"uraian": "dokumen pemilihan salah"}]}})
    host.issue(case, ["ba-tender-gagal"])
    for later in (case, with_values(case, {"isian.ba-tender-gagal": None})):
        problems = refuse(lambda later=later: host.issue(later, AWARDED))
        assert "bertentangan-dengan-yang-terbit" in [problem.kode for problem in problems]


def test_issuing_again_needs_a_case_that_still_agrees(host):
    cleared = load_case("BLACKLIST", {"daftar_hitam": []})
    (issued,) = host.issue(cleared, ["hasil-daftar-hitam"])
    assert host.issue(cleared, ["hasil-daftar-hitam"]) == (issued,)

    listed = load_case("BLACKLIST")
    problems = refuse(lambda: host.issue(listed, ["hasil-daftar-hitam"]))

    assert "keputusan-berbalik" in [problem.kode for problem in problems]
    assert all("koreksi" in problem.message and "tanpa `final`" in problem.remedy for problem in problems)
    assert host.prepare(listed).render(["hasil-daftar-hitam"])[0].content == issued.content


@pytest.fixture
def desk(same_path):
    write_office(same_path / "kantor")
    return Desk.open(same_path / "kantor")


def test_an_invoice_is_paid_again_only_with_a_reason_that_the_history_keeps(desk):
    unnumbered = {f"isian.{paper}.nomor": None for paper in ("nota-pesanan", "bast-pembelian", "kuitansi")}
    case = load_case("pembelian-langsung/pembelian-lengkap-nota-toko", unnumbered)
    office, papers = Office(desk.office()), ["nota-pesanan", "bast-pembelian", "kuitansi"]
    office.render(case, final=True)
    again = with_values(case, {"kasus": "lagi"})
    number = desk.begin(again, "Sari").id

    (question,) = refuse(lambda: desk.paper_sets.issue(number, "Sari", papers))
    (draft,) = office.prepare(again).render(["kuitansi"])
    desk.fill(number, "Budi", {question.path: "Dibayar bertahap"})
    desk.paper_sets.issue(number, "Sari", papers)

    assert question.path in [place for warning in draft.peringatan for place in warning.tempat]
    history = desk.history(number)
    assert [change.who for change in history if question.path in change.values] == ["Budi"]
    (record,) = [change for change in history if change.issued == "kuitansi"]
    assert "sudah pernah dibayar. Alasan: Dibayar bertahap" in record.reason


def test_a_stored_reason_holds_for_the_values_that_it_met(desk):
    check, bids = "penawaran-di-atas-hps", ("penyedia[1].penawaran.harga", "penyedia[2].penawaran.harga")
    case = load_case("AWARD", {bids[1]: 99_600_000_000, f"alasan.{check}": "Selisih pembulatan"})
    number = desk.begin(case, "Sari").id
    assert desk.fill(number, "Sari", {"isian.bahp.tempat": "Ruang Rapat"}).typed.alasan == {check: "Selisih pembulatan"}

    raised = desk.fill(number, "Sari", dict(zip(bids, (113 * 10**9, 114 * 10**9), strict=True)))

    assert (raised.typed.alasan, any(check in warning for warning in raised.warnings)) == ({}, True)
    assert {problem.kode for problem in refuse(lambda: desk.paper_sets.issue(number, "Sari", AWARDED))} == {
        "pemeriksaan-salah"
    }


@pytest.mark.parametrize("is_separated", [False, True])
def test_the_library_does_not_pass_a_returned_package(is_separated, desk):
    number = desk.begin(load_case(TENDER), "Sari").id
    desk.sign(number, "Hadi", desk.review(number, ["hps"]).seal, agreed=False, note="Jangan terbit", only=["hps"])
    case = desk.package(number).typed.to_dict()
    if is_separated:
        desk.accounts.add("sari", "Sari", "a long password", ["ppk"], units=["Dinas Kesehatan"])
        desk.accounts.separate_duties("Admin")
    problems = refuse(lambda: Office(desk.office()).render(case, only=["hps"], final=True))
    assert ["dikembalikan Hadi" in problem.message and "Jangan terbit" in problem.message for problem in problems] == [
        True
    ]


def test_a_fine_asks_once_its_clause_was_reworded(desk):
    number = desk.begin(load_stated(LATE, {}), "Sari").id
    edited = Draft(desk.download(number, "spk")).edit("<dikenakan denda> 1/1000", "sesudah tujuh hari dikenakan denda")
    for point in desk.remarks.upload(number, "Hadi", "spk.docx", edited.save())[1]:
        desk.remarks.accept(number, "Sari", point.id)
    papers = [paper.id for paper in desk.package(number).papers]
    issue_stored(desk, number, "Sari", [*papers[: papers.index("bast") + 1], "adendum-kontrak"])

    problems = refuse(lambda: desk.issue(number, "Sari", "perhitungan-denda"))

    assert ["sesudah tujuh hari" in problem.message for problem in problems] == [True]
    desk.fill(number, "Sari", plan_answers(problems))
    assert desk.issue(number, "Sari", "perhitungan-denda").nomor


def test_a_value_that_prints_as_a_blank_is_not_asked_about_as_well(host):
    case = load_case("AUDIT", {"pejabat.auditor.nip": "19801111200501100"})
    problems = refuse(lambda: host.issue(case, ["surat-info-akun"]))
    assert {(problem.kode, problem.path) for problem in problems} == {("naskah-belum-lengkap", "pejabat.auditor.nip")}


def test_failure_minutes_of_a_miscount_stop_the_award_once_and_say_how_to_go_on(host):
    minutes = GUIDE["QUORUM"]["isian"]["ba-tender-gagal"]
    failed = {"fakta.jumlah_penawaran": 2, "fakta.jumlah_penawaran_perpanjangan": 2, "isian.ba-tender-gagal": minutes}
    host.issue(load_case("AWARD", failed | {"penyedia[3]": None}), ["ba-tender-gagal"])
    recounted = load_case("AWARD", failed | {"fakta.jumlah_penawaran_perpanjangan": 3})

    problems = refuse(lambda: host.issue(recounted, AWARDED))

    (stop,) = [problem for problem in problems if problem.kode != UNCONFIRMED]
    assert (stop.kode, "putaran baru" in stop.message) == ("keputusan-berbalik", True)
