"""`decide` passes over no given value that contradicts its answer, and asks for none that was left out."""

import pytest

from pbj_rules import Engine, with_values
from tests.journeys.agreeing_routes.cases import (
    AUDIT_PERIOD,
    BYPASSED,
    DAY,
    EXTENDED,
    FIRM,
    FURTHER_FIRM,
    LARGE_TENDER,
    LISTED_APPLICANT,
    OTHER_FIRM,
    QUORUM,
    RUNNING,
    SCREENING,
    SHORT_TENDER,
    SIGNER,
    UNANSWERED,
    ask,
    bids,
    catch_problem,
    facts,
    goods,
    list_checks,
)
from tests.office.hosting.cases import BIDS, EXAMPLE, PERBUP, build_official, create_office

STATED = DAY | {"regulasi": PERBUP}
NATIONAL = {"regulasi": "berlaku"}
SMALL, LARGE = goods(900_000_000), goods(120_000_000_000)
ENTRANTS, MORE_ENTRANTS, QUALIFIED = "kuorum-peserta", "kuorum-peserta-perpanjangan", "kuorum-lulus"
PASSED = FIRM | {"kualifikasi": {"lulus": True}}
# The decision, the values, and the place that the refusal names.
LED_PAST = [
    (EXTENDED, bids(5, 0), "fakta.jumlah_penawaran"),
    (EXTENDED, bids(3, 3), "fakta.jumlah_penawaran"),
    (EXTENDED, facts(jumlah_penawaran=5), "fakta.jumlah_penawaran"),
    (EXTENDED, bids(5, 0) | {"sop": "tender-seleksi"}, "fakta.jumlah_penawaran"),
    (EXTENDED, bids(5, 0) | {"sop": "proses-utama"}, "fakta.jumlah_penawaran"),
    (EXTENDED, bids(2, 0) | NATIONAL, "fakta.jumlah_penawaran"),
    (EXTENDED, bids(2, 0) | {"parameter": {"kuorum_penawaran": 2}}, "fakta.jumlah_penawaran"),
    (SIGNER, SMALL | bids(2, 2), "fakta.jumlah_penawaran_perpanjangan"),
    (SIGNER, SMALL | bids(0, 0) | NATIONAL, "fakta.jumlah_penawaran_perpanjangan"),
    (SIGNER, SMALL | facts(sebab_gagal="kkn-peserta") | NATIONAL, "fakta.sebab_gagal"),
    (SIGNER, goods(150_000_000, metode="pengadaan-langsung"), "paket.metode"),
    (SIGNER, goods(150_000_000, metode="pengadaan-langsung") | NATIONAL, "paket.metode"),
    (QUORUM, goods(150_000_000, metode="e-purchasing") | facts(jumlah_penawaran=1), "paket.metode"),
    (QUORUM, goods(150_000_000, metode="swakelola") | facts(jumlah_penawaran=1), "paket.metode"),
    (MORE_ENTRANTS, facts(jumlah_peserta=4, jumlah_peserta_perpanjangan=0), "fakta.jumlah_peserta"),
    (
        QUALIFIED,
        facts(jumlah_peserta=2, jumlah_peserta_perpanjangan=2, jumlah_lulus=3),
        "fakta.jumlah_peserta_perpanjangan",
    ),
    ("hasil-sanggah", facts(ada_sanggah=False, sanggah_diterima=False), "fakta.ada_sanggah"),
    ("persetujuan-adendum", facts(perubahan_dokumen=[], ppk_setuju_perubahan=False), "fakta.perubahan_dokumen"),
    ("sanggah", LARGE | facts(jawaban_pa="menolak", ada_sanggah=False), None),
    ("verifikasi-berkas", facts(masuk_daftar_hitam=True, berkas_sesuai=True), "fakta.masuk_daftar_hitam"),
    ("verifikasi-berkas", facts(berkas_sesuai=True) | {"penyedia": [FIRM], "daftar_hitam": [RUNNING]}, None),
    ("kelengkapan-berkas-auditor", facts(berkas_lengkap=[True, False]), "fakta.berkas_lengkap"),
    (SCREENING, facts(masuk_daftar_hitam=[True, False]), "fakta.masuk_daftar_hitam"),
    (
        QUORUM,
        {"sop": "proses-utama"} | facts(metode_kualifikasi="prakualifikasi", jumlah_lulus=1, jumlah_penawaran=3),
        "fakta.jumlah_lulus",
    ),
]
ANSWERED = [
    (EXTENDED, facts(jumlah_penawaran_perpanjangan=0), "gagal"),
    (EXTENDED, bids(2, 3), "terpenuhi"),
    (EXTENDED, bids(None, 3), "terpenuhi"),
    (QUORUM, bids(5, 0), "terpenuhi"),
    (QUORUM, bids(2, 2), "kurang"),
    (SIGNER, SMALL | bids(5, 0), "pokja"),
    (SIGNER, SMALL | bids(5, 0) | NATIONAL, "pokja"),
    (SIGNER, SMALL | facts(jumlah_penawaran=2), "pokja"),
    (SIGNER, LARGE | facts(jawaban_pa="menolak"), "pa-kpa"),
    (SIGNER, goods(900_000_000, metode="tender"), "pokja"),
    (SIGNER, SMALL | {"sop": "proses-utama"}, "pokja"),
    (
        SIGNER,
        SMALL | {"sop": "proses-utama"} | facts(metode_kualifikasi="pascakualifikasi", jumlah_lulus=0),
        "pokja",
    ),
    ("sanggah", LARGE | facts(ada_sanggah=False), "tidak-ada"),
    ("sanggah", SMALL | facts(jawaban_pa="menolak", ada_sanggah=False), "tidak-ada"),
    (QUALIFIED, facts(jumlah_peserta=4, jumlah_peserta_perpanjangan=0, jumlah_lulus=3), "terpenuhi"),
    ("kelengkapan-berkas-auditor", facts(berkas_lengkap=[False, True]), "lengkap"),
    ("kelengkapan-berkas-auditor", facts(berkas_lengkap=[True, True]), "lengkap"),
    (AUDIT_PERIOD, {}, "default-30-hari"),
    (AUDIT_PERIOD, facts(berkas_lengkap=False), "default-30-hari"),
    ("aktivasi-akun", facts(sudah_pelatihan=True), "diaktifkan"),
    (SCREENING, facts(masuk_daftar_hitam=[False, True], berkas_sesuai=False), "masuk"),
]
# The decision, the values, its outcome, and the checks that it cites.
FOUND = [
    (EXTENDED, bids(2, 1), "gagal", {"jumlah-berkurang-setelah-perpanjangan"}),
    (SIGNER, goods(12_000_000_000, hps=119_000_000_000), "pokja", {"hps-melebihi-pagu"}),
    (SIGNER, goods(0, hps=134_000_000_000), "pokja", {"hps-melebihi-pagu"}),
    (QUORUM, facts(jumlah_penawaran=3) | {"penyedia": BIDS[:2]}, "terpenuhi", {"jumlah-penawaran-tidak-cocok"}),
    (EXTENDED, bids(2, 3) | {"penyedia": BIDS[:2]}, "terpenuhi", {"jumlah-penawaran-tidak-cocok"}),
    (
        EXTENDED,
        facts(jumlah_penawaran_perpanjangan=3) | {"penyedia": BIDS[:2]},
        "terpenuhi",
        {"jumlah-penawaran-tidak-cocok"},
    ),
    (ENTRANTS, facts(jumlah_peserta=3) | {"penyedia": [PASSED]}, "terpenuhi", {"jumlah-peserta-tidak-cocok"}),
    (
        MORE_ENTRANTS,
        facts(jumlah_peserta=2, jumlah_peserta_perpanjangan=1),
        "gagal",
        {"jumlah-berkurang-setelah-perpanjangan"},
    ),
    (QUALIFIED, facts(jumlah_peserta=3, jumlah_lulus=5), "terpenuhi", {"lulus-melebihi-peserta"}),
]
NEEDED = [
    (QUORUM, facts(jumlah_penawaran=0)),
    (QUORUM, facts(jumlah_penawaran=3)),
    (EXTENDED, facts(jumlah_penawaran_perpanjangan=0)),
    (EXTENDED, facts(jumlah_penawaran_perpanjangan=3)),
    (SIGNER, SMALL),
    (SIGNER, LARGE),
    (SIGNER, goods(150_000_000)),
    (SIGNER, goods(10_000)),
    (SIGNER, goods(11_000_000_000, jenis="konsultansi")),
    (ENTRANTS, facts(jumlah_peserta=2)),
    (MORE_ENTRANTS, facts(jumlah_peserta_perpanjangan=3)),
    (QUALIFIED, facts(jumlah_lulus=3)),
    (AUDIT_PERIOD, {}),
    (AUDIT_PERIOD, facts(masa_audit_selesai="2027-04-01")),
    (SCREENING, facts(masuk_daftar_hitam=False)),
    (SCREENING, {"penyedia": [OTHER_FIRM], "daftar_hitam": [RUNNING]}),
]
OWN_RULES = """
sejak: 2026-01-01
dasar_hukum: Perbup 1/2026
fakta:
  - {id: sifat, judul: Sifat, tipe: pilihan, nilai: [segera, biasa], wajib: false}
sop:
  - sop: tender-seleksi
    baris:
      - label: "8"
        keputusan:
          - id: kemendesakan
            judul: Kemendesakan
            cabang:
              - {aturan: mendesak-ya, nilai: mendesak, jika: sifat = segera}
              - {aturan: mendesak-tidak, nilai: biasa, jika: sifat != segera, dicatat: tidak}
pemeriksaan:
  - id: pagu-di-atas-wewenang
    tingkat: salah
    dasar: [naskah]
    bila: paket.pagu > 50000000000
    pesan: "Pagu {paket.pagu} di atas wewenang kantor."
  - id: penawaran-terlalu-banyak
    tingkat: periksa
    dasar: [naskah]
    bila: jumlah_penawaran > 50
    pesan: "Ada {jumlah_penawaran} penawaran."
"""


@pytest.fixture(scope="module")
def own(tmp_path_factory):
    return create_office(tmp_path_factory.mktemp("kantor"), sendiri=OWN_RULES)


@pytest.mark.parametrize(("name", "values", "place"), LED_PAST)
def test_a_decision_that_a_given_value_leads_past_is_refused(name, values, place):
    for decider in (EXAMPLE, Engine.default()):
        problem = catch_problem(decider.decide, name, DAY | values)
        assert problem.kode == BYPASSED
        assert problem.path == (place or problem.path) != ""


def test_a_whole_case_is_refused_alike():
    case = with_values(LARGE_TENDER, {"fakta.jumlah_penawaran_perpanjangan": 0})
    for given in (case, EXAMPLE.engine.read(case)):
        assert catch_problem(EXAMPLE.decide, EXTENDED, given).kode == BYPASSED
        assert EXAMPLE.decide(SIGNER, given).nilai == "pa-kpa"


def test_a_refusal_names_the_answer_that_leads_past():
    problem = catch_problem(EXAMPLE.decide, "sanggah", DAY | LARGE | facts(jawaban_pa="menolak", ada_sanggah=False))
    assert "`fakta.jawaban_pa`" in problem.remedy
    problem = catch_problem(EXAMPLE.decide, EXTENDED, DAY | bids(5, 0))
    assert "`kuorum-penawaran` diputus `terpenuhi`" in problem.message


@pytest.mark.parametrize(("name", "values", "outcome"), ANSWERED)
def test_unused_open_and_left_out_answers_stop_nothing(name, values, outcome):
    assert (ask(EXAMPLE, name, values), ask(EXAMPLE.engine, name, values)) == (outcome, outcome)


def test_the_day_chooses_the_quorum_that_an_earlier_answer_is_held_to(tmp_path):
    amendment = "sejak: 2026-10-15\ndasar_hukum: Perbup 7/2026\nparameter: [{id: kuorum_penawaran, nilai: 2}]\n"
    office = create_office(tmp_path, a=amendment)
    assert ask(office, EXTENDED, {"tanggal": "2026-10-21", "fakta": SHORT_TENDER["fakta"]}) == "terpenuhi"
    assert (office.decide(EXTENDED, SHORT_TENDER).nilai, office.evaluate(SHORT_TENDER).status) == ("gagal", "gagal")
    assert ask(office, EXTENDED, {"tanggal": "2026-10-14"} | bids(2, 2)) == "gagal"
    assert ask(office, EXTENDED, {"tanggal": "2026-10-15"} | bids(2, 2)) == BYPASSED


def test_an_own_decision_in_a_row_with_a_choice_of_ways_hides_no_bypass(own):
    wrong = []
    for name, first, extended, expected in [
        (EXTENDED, 5, 0, BYPASSED),
        (EXTENDED, 2, 3, "terpenuhi"),
        (EXTENDED, None, 3, "terpenuhi"),
        (SIGNER, 5, 0, "pokja"),
        (SIGNER, 2, 2, BYPASSED),
    ]:
        for urgent in (None, "segera", "biasa"):
            answer = ask(own, name, with_values(SMALL | bids(first, extended), {"fakta.sifat": urgent}))
            if answer != expected:
                wrong.append((name, first, extended, urgent, answer))
    assert wrong == []
    for count in (2, 5):
        assert ask(own, "kemendesakan", facts(jumlah_penawaran=count, sifat="segera")) == "mendesak"


def test_a_clearance_is_refused_while_a_further_firm_is_or_may_be_listed():
    for firms, entries, place in [
        ([OTHER_FIRM, FIRM], [RUNNING], "penyedia[2]"),
        ([OTHER_FIRM, {"nama": FIRM["nama"]}], [RUNNING], "penyedia[2]"),
        ([OTHER_FIRM, FIRM], [RUNNING | {"npwp": "02.468.***.*-***.000"}], "penyedia[2]"),
        ([OTHER_FIRM, FIRM], [RUNNING | {"selesai": "2026-12-31", "keterangan": "diperpanjang"}], "penyedia[2]"),
        (LARGE_TENDER["penyedia"][::-1], LISTED_APPLICANT["daftar_hitam"], "penyedia[3]"),
    ]:
        for decider in (EXAMPLE, EXAMPLE.engine):
            for answer in ({}, facts(masuk_daftar_hitam=False)):
                values = DAY | answer | {"penyedia": firms, "daftar_hitam": entries}
                problem = catch_problem(decider.decide, SCREENING, values)
                assert (problem.kode, problem.path) == (FURTHER_FIRM, place)


def test_further_firms_that_are_not_listed_on_the_day_only_draw_a_warning():
    for entry in (RUNNING | {"selesai": "2027-02-09"}, RUNNING | {"mulai": "2027-02-11"}):
        decision = EXAMPLE.decide(SCREENING, STATED | {"penyedia": [OTHER_FIRM, FIRM], "daftar_hitam": [entry]})
        assert decision.nilai == "tidak-masuk"
        assert any("hanya `penyedia[1]`" in text for text in decision.peringatan)
    both = [RUNNING, RUNNING | OTHER_FIRM]
    assert ask(EXAMPLE, SCREENING, {"penyedia": [OTHER_FIRM, FIRM], "daftar_hitam": both}) == "masuk"
    assert ask(EXAMPLE, SCREENING, {"penyedia": [OTHER_FIRM, FIRM]}) == UNANSWERED


def test_a_listed_firm_is_told_which_sanction_matched():
    ended = RUNNING | {"mulai": "2020-01-01", "selesai": "2020-12-31", "nomor_sk": "1/LAMA"}
    for more in ({}, {"keterangan": "Putus kontrak"}, {"status": "berlaku"}, {"nama": "CV Nama Lama"}):
        entries = [ended, RUNNING | {"nomor_sk": "7/SK/2026"} | more]
        for answer in ({}, facts(masuk_daftar_hitam=True)):
            for decider in (EXAMPLE, EXAMPLE.engine):
                decision = decider.decide(SCREENING, STATED | answer | {"penyedia": [FIRM], "daftar_hitam": entries})
                told = " ".join(decision.peringatan or ())
                assert (decision.nilai, "7/SK/2026" in told, "1/LAMA" in told) == ("masuk", True, False), (more, answer)


@pytest.mark.parametrize(("name", "values", "outcome", "checks"), FOUND)
def test_an_office_adds_the_findings_on_the_values_read(name, values, outcome, checks):
    decision = EXAMPLE.decide(name, STATED | values)
    assert (decision.nilai, list_checks(decision)) == (outcome, checks)
    assert all(type(text) is str for text in decision.peringatan)


def test_a_firm_that_is_listed_twice_does_not_make_a_quorum_in_silence():
    values = STATED | facts(jumlah_penawaran=3)
    assert list_checks(EXAMPLE.decide(QUORUM, values | {"penyedia": [*BIDS[:2], BIDS[0]]}))
    assert EXAMPLE.decide(QUORUM, values | {"penyedia": BIDS}).peringatan == ()


def test_an_audit_that_ends_before_it_begins_is_warned_of():
    assert EXAMPLE.decide(AUDIT_PERIOD, STATED | facts(masa_audit_selesai="2027-02-09")).peringatan


def test_a_budget_that_is_too_small_for_rupiah_is_doubted():
    for budget, is_doubted in [(0, True), (120, True), ("120", True), (9_999, True), (10_000, False)]:
        for more in ({}, {"nama": "Mebel"}):
            warnings = EXAMPLE.decide(SIGNER, STATED | goods(budget, **more)).peringatan
            assert any("pagu di bawah Rp10.000" in text for text in warnings) is is_doubted, budget
    assert EXAMPLE.decide(QUORUM, STATED | goods(120) | facts(jumlah_penawaran=3)).peringatan == ()


@pytest.mark.parametrize("law", [PERBUP, "berlaku"])
def test_values_that_were_left_out_draw_nothing_on_either_path(law):
    """An official is no value that a decision reads, so the office prepares the whole case."""
    official = {"pejabat": {"ppk": build_official(5, "PPK")}}
    warned, differing = [], []
    for name, values in NEEDED:
        short, whole = (EXAMPLE.decide(name, DAY | {"regulasi": law} | values | more) for more in ({}, official))
        warned += [(name, values, text) for text in short.peringatan]
        if (short.nilai, short.naskah, short.peringatan) != (whole.nilai, whole.naskah, whole.peringatan):
            differing.append((name, values, short.naskah, whole.naskah, whole.peringatan))
    assert (warned, differing) == ([], [])


def test_an_offices_own_checks_are_found_on_either_path(own):
    official = {"pejabat": {"ppk": build_official(5, "PPK")}}
    for name, values, checks in [
        (SIGNER, LARGE, {"pagu-di-atas-wewenang"}),
        (SIGNER, SMALL, set()),
        (QUORUM, facts(jumlah_penawaran=51), {"penawaran-terlalu-banyak"}),
        (QUORUM, facts(jumlah_penawaran=50), set()),
    ]:
        short, whole = (own.decide(name, STATED | values | more) for more in ({}, official))
        assert (list_checks(short), list_checks(whole)) == (checks, checks)
        assert short.peringatan == whole.peringatan
    assert own.decide(QUORUM, STATED | LARGE | facts(jumlah_penawaran=3)).peringatan == ()


def test_a_waived_finding_is_told_with_its_reason():
    values = goods(12_000_000_000, hps=13_000_000_000) | {"alasan": {"hps-melebihi-pagu": "DPA sedang diubah"}}
    (warning,) = EXAMPLE.decide(SIGNER, STATED | values).peringatan
    assert warning.endswith("(pemeriksaan `hps-melebihi-pagu`; alasan: DPA sedang diubah)")
