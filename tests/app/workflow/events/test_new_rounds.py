"""The papers of a new round say why it is held and which award it replaces."""

from datetime import date

import pytest

from pbj_rules.app.packages.work import find_work
from tests.app.workflow.events.cases import AWARD, RESERVE, WINNER, load_sample, tender
from tests.app.workflow.events.routes import PlainCase, StoredPackage
from tests.app.workflow.money import WHO

RESULTS = ("ba-evaluasi", "bahp", "ba-penetapan-pemenang", "pengumuman-pemenang")
UNDECIDED = dict.fromkeys(
    (
        "fakta.ada_sanggah",
        "fakta.hasil_disetujui",
        "fakta.anggaran_tersedia",
        "isian.kontrak",
        "isian.sppbj",
        "isian.keputusan-reviu-hasil",
    )
)


def uphold_objection(package, lodged, answered):
    """Issue the award and the answer that overturns it; return their numbers."""
    award = package.issue_all(AWARD[:5])[3]
    answer = {
        "tanggal": answered,
        "penyanggah": RESERVE,
        "nomor_sanggah": "1/S",
        "tanggal_sanggah": lodged,
        "tindak_lanjut": "evaluasi ulang",
        "pokok_sanggah": [{"uraian": "Sasis tidak sesuai", "jawaban": "Benar", "benar": True}],
    }
    package.fill({"fakta.ada_sanggah": True, "fakta.sanggah_diterima": True, "isian.jawaban-sanggah": answer})
    return [award.nomor, package.issue("jawaban-sanggah").nomor]


def evaluate_again(package, reason, day):
    package.desk.rounds.start(package.id, WHO, "evaluasi-ulang", reason)
    values = {f"isian.{paper}": tender()["isian"].get(paper, {}) | {"tanggal": day} for paper in AWARD[:5]}
    values |= {f"penyedia[{bidder}].penawaran.memenuhi": True for bidder in (1, 2, 3)}
    package.fill(values | {"fakta.sebab_gagal": "tidak-ada"})


@pytest.mark.lama
def test_the_second_and_third_round_name_what_they_replace(desk):
    package = StoredPackage.begin(desk, tender(UNDECIDED))
    package.issue("pengumuman-tender")
    cited = uphold_objection(package, "2026-09-25", "2026-09-30")
    evaluate_again(package, "Sasis tidak sesuai.", "2026-10-07")
    for paper in RESULTS:
        text = package.read(paper)
        assert "diadakan evaluasi ulang berdasarkan" in text
        assert "dengan alasan sebagai berikut: Sasis tidak sesuai.\n" in text
        assert [number for number in cited if number not in text] == []
    cited += uphold_objection(package, "2026-10-09", "2026-10-13")
    evaluate_again(package, "Brosur belum diperiksa", "2026-10-21")
    package.issue(*AWARD[:5])
    for paper in RESULTS:
        text = package.read(paper)
        assert "Brosur belum diperiksa" in text
        assert [number for number in cited if number not in text] == []
    assert package.pending == []


def test_a_repeated_tender_leaves_the_failed_schedule_behind(desk):
    package = StoredPackage.begin(desk, load_sample("mulai/kuorum-gagal"))
    package.issue(*(paper.id for paper in package.now.papers))
    failure = package.binding.in_force["ba-tender-gagal", 1].number
    desk.rounds.start(package.id, WHO, "tender-ulang")
    assert [finding.pesan for finding in package.result.pemeriksaan if finding.tingkat == "salah"] == []
    text = package.read("pengumuman-tender")
    assert "16 Juni 2020" not in text
    assert failure in text


def test_a_repeated_tender_keeps_the_number_of_the_cited_approval(desk):
    about = {"nama": "Pagar", "jenis": "barang", "metode": "tender", "pagu": 850_000_000, "hps": 800_000_000}
    facts = {"perlu_asistensi": False, "spek_rab_disetujui": True, "perlu_pendampingan": False}
    facts |= {"dokumen_lengkap": True, "metode_kualifikasi": "pascakualifikasi", "perubahan_dokumen": []}
    facts |= {"jumlah_penawaran": 0, "jumlah_penawaran_perpanjangan": 0}
    approval = {"persetujuan-spek-rab": {"nomor": "800/12/2020"}}
    case = {"kasus": "pagar", "sop": "proses-utama", "tanggal": "2020-06-02", "paket": about}
    package = desk.begin(case | {"fakta": facts, "isian": approval}, WHO)
    restarted = desk.rounds.start(package.id, WHO, "tender-ulang")
    assert restarted.stored.file["isian"].get("persetujuan-spek-rab") == {"nomor": "800/12/2020"}


def test_the_periodic_report_names_a_failed_round(desk):
    package = StoredPackage.begin(desk, load_sample("mulai/kuorum-gagal"))
    desk.rounds.start(package.id, WHO, "tender-ulang")
    (row,) = desk.reports.list_rows(package.now.typed.tanggal, desk.now().date())
    assert row["keterangan"].startswith("Putaran ke-1: Tender/seleksi gagal, dilanjutkan dengan tender/seleksi ulang")


def test_the_periodic_report_keeps_the_issued_winner_while_a_correction_is_open(desk):
    package = StoredPackage.begin(desk, tender())
    package.issue(*AWARD)
    period = package.now.typed.tanggal, date(2026, 12, 31)
    issued = desk.reports.list_rows(*period)
    assert issued[0]["penyedia"] == WINNER
    package.fill(
        {"penyedia[1].penawaran.harga_terkoreksi": 900_000_000, "penyedia[1].penawaran.harga_negosiasi": 1_000}
    )
    assert desk.reports.list_rows(*period) == issued


def test_a_tender_whose_bids_all_fail_can_be_repeated_under_the_perbup_alone(desk):
    values = {**UNDECIDED, "regulasi": "perbup-balangan-21-2020"}
    for number in (1, 2, 3):
        bid = tender()["penyedia"][number - 1]["penawaran"]
        received = {name: bid[name] for name in ("nomor", "tanggal", "harga")}
        values[f"penyedia[{number}].penawaran"] = received | {"gugur": "tidak sesuai", "tahap_gugur": "teknis"}
    package = StoredPackage.begin(desk, tender(values))
    assert desk.rounds.find_ending(package.id) is None
    package.issue("ba-evaluasi")
    assert desk.rounds.find_ending(package.id).judul == "Tidak ada penawaran yang lulus"
    assert {task.naskah for task in find_work(package.now).tasks}.isdisjoint({None, *AWARD})
    assert desk.reports.list_rows(package.now.typed.tanggal, date(2026, 12, 31))[0]["keterangan"] == "Gagal"
    assert desk.rounds.start(package.id, WHO, "tender-ulang").questions


def test_the_minutes_of_a_second_failure_say_that_the_tender_was_a_repeat(desk):
    package = StoredPackage.begin(desk, load_sample("mulai/kuorum-gagal"))
    package.issue(*(paper.id for paper in package.now.papers))
    failure = package.binding.in_force["ba-tender-gagal", 1].number
    desk.rounds.start(package.id, WHO, "tender-ulang")
    assert "diadakan karena pemilihan sebelumnya gagal." in package.read("pengumuman-tender")
    for fact, value in ("perubahan_dokumen", []), ("jumlah_penawaran", 2), ("jumlah_penawaran_perpanjangan", 2):
        desk.answer(package.id, WHO, fact, value)
    text = package.read("ba-tender-gagal")
    assert "BERITA ACARA TENDER ULANG GAGAL" in text
    assert "diadakan tender ulang berdasarkan" in text
    assert failure in text


def test_the_round_after_a_refusal_by_the_pa_says_so(desk):
    refusal = {"fakta.hasil_disetujui": False, "fakta.sepakat": False, "fakta.keputusan_pa": "evaluasi-ulang"}
    package = StoredPackage.begin(desk, tender(refusal))
    award = package.issue(*AWARD[:4])
    evaluate_again(package, "PA menolak hasil pemilihan", "2026-10-14")
    text = package.read("bahp")
    assert "PA menolak hasil pemilihan" in text
    assert award.nomor in text


def test_a_case_file_states_its_round(desk):
    row = {"langkah": "evaluasi ulang", "sebab": "sanggah diterima", "diganti": "Berita Acara Nomor 7/BA"}
    package = PlainCase.begin(desk, tender({"isian.pengulangan.putaran": [row]}))
    package.issue(*AWARD[:5])
    for paper in RESULTS:
        text = package.read(paper)
        assert "sanggah diterima" in text
        assert "Nomor 7/BA, yang tidak berlaku lagi" in text
    assert "evaluasi ulang" not in package.read("pengumuman-tender")
