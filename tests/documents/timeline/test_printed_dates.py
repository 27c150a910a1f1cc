"""Papers print what was stated, and the proposals around it draw no finding."""

import re
from datetime import date, timedelta

import pytest

from pbj_rules import InputError
from pbj_rules.values.periods import find_last_day
from tests.documents.timeline.cases import OFFICE, SPSE_TENDER, WHO, load, read_day, view_package

DAY = r"\d+ [A-Z][a-z]+ \d{4}"
STAGES = "isian.jadwal-pemilihan.tahapan"
LATE_BID = "penawaran-setelah-batas-akhir"


def read_term(text):
    """Return the first and last day that a contract prints."""
    found = re.search(rf"({DAY}) (?:sampai dengan|s\.d\.) (?:tanggal )?({DAY})", text)
    return find_last_day(found[1]), find_last_day(found[2])


def read_bid_row(announcement):
    """Return the days and hours in an announcement's row for bids."""
    cells = rf"(?:{DAY}|\d\d[.:]\d\d|s\.d\.|sampai|mulai|pukul|WITA|[ ,–-])"
    return re.search(rf"(?i:pemasukan|upload dokumen) [pP]enawaran ({cells}{{2,}})", announcement)[1]


def test_a_typed_schedule_gives_the_hour_the_opening_and_the_end_of_objections(run):
    outcome = run(load("typed-schedule"))
    assert not outcome.blocking
    assert "16 Juni 2020 sampai 08.00" in read_bid_row(outcome.read("pengumuman-tender"))
    assert re.search(r"(?:dibuka|[pP]embukaan)\D*16 Juni 2020", outcome.read("ba-evaluasi"))
    assert read_term(outcome.read("pengumuman-pemenang")) == (date(2020, 6, 25), date(2020, 7, 3))


def test_a_short_period_for_objections_is_found_and_not_lengthened(run):
    outcome = run(load("typed-schedule", {f"{STAGES}[5].selesai": "2020-06-26"}))
    assert "masa-sanggah-kurang" in outcome.blocking
    assert read_term(outcome.read("pengumuman-pemenang"))[1] == date(2020, 6, 26)


def test_an_unknown_stage_is_reported(run):
    outcome = run(load("typed-schedule", {f"{STAGES}[2].tahap": "Rapat akbar"}))
    assert "Rapat akbar" in outcome.findings["tahap-tidak-dikenali"].pesan


def test_overlapping_stages_keep_their_length(run):
    outcome = run(load("overlapping-stages"))
    assert "pengumuman-prakualifikasi-kurang-lama" not in outcome.findings
    text = outcome.read("pengumuman-prakualifikasi")
    assert re.search(r"5 Oktober 2026\D+12 Oktober 2026", text)
    assert re.search(r"8 Oktober 2026\D+16 Oktober 2026", text)


@pytest.mark.parametrize(("hour", "level"), [("08.00", "periksa"), ("23.59", "salah")])
def test_an_appointment_on_the_day_that_objections_close(run, hour, level):
    outcome = run(load("same-day-appointment", {f"{STAGES}[2].jam_selesai": hour}))
    assert outcome.findings["sppbj-dalam-masa-sanggah"].tingkat == level
    assert outcome.blocking.keys() <= {"sppbj-dalam-masa-sanggah"}
    letter = outcome.read("sppbj")
    assert "18 September 2025" in letter
    assert "Jaminan Pelaksanaan sebesar Rp42.500.000,00" in letter


def test_an_inspection_is_proposed_for_the_saturday_of_the_handover(run):
    outcome = run(load("saturday-handover"))
    assert not outcome.blocking
    assert read_day(outcome.read("ba-pemeriksaan-hasil")) == read_day(outcome.read("bast")) == date(2026, 11, 14)
    assert not [one.pesan for one in outcome.result.pemeriksaan if "administratif" in " ".join(one.tempat)]


def test_official_names_are_accepted(run):
    outcome = run(load("official-names", {"fakta.hasil_disetujui": True, "fakta.anggaran_tersedia": True}))
    assert outcome.list_values("surat-perintah") == ["spmk"]
    assert "berjenis gabungan" in outcome.read("kontrak").lower()


def test_a_hint_suggests_no_other_kind_of_contract(run):
    with pytest.raises(InputError) as refusal:
        run(load("official-names", {"isian.kontrak.jenis": "Gabungan Lumsum dan Harga Satuann"}))
    assert "`harga satuan`" not in refusal.value.problems[0].remedy


def test_an_empty_list_may_be_written_in_words(run):
    outcome = run(load("extension", {"fakta.perubahan_dokumen": "tidak ada"}))
    assert outcome.list_values("adendum") == ["tanpa-perubahan"]


def test_a_degree_after_a_comma_is_to_be_quoted(run):
    with pytest.raises(InputError, match="kutip"):
        run(load("official-names") | {"penyedia": [{"nama": "CV Uji", "wakil": {"nama": "Nama Wakil", "S.T.": None}}]})


@pytest.mark.parametrize(("amount", "is_found"), [(117_249_001, False), (117_249_000, True)])
def test_a_contract_sum_may_be_rounded(run, amount, is_found):
    outcome = run(load("spse-direct", {"isian.kontrak.nilai": amount}))
    assert ("nilai-kontrak-bukan-hasil-pemilihan" in outcome.findings) is is_found


def test_a_bid_in_a_proposed_extension_is_in_time(run):
    outcome = run(load("extension"))
    assert not outcome.blocking
    assert re.search(r"perpanjang\D*1[789] Juni 2020", outcome.read("ba-evaluasi"))
    assert "perpanjang" not in outcome.read("pengumuman-tender").lower()


@pytest.mark.parametrize("in_table", [False, True])
def test_a_typed_extension_is_printed_and_binds(run, in_table):
    case = load("extension")
    if in_table:
        row = {"tahap": "Perpanjangan pemasukan penawaran", "mulai": "2020-06-16", "selesai": "2020-06-18"}
        case["isian"]["jadwal-pemilihan"]["tahapan"].append(row | {"jam_selesai": "14.00"})
    else:
        case["isian"]["jadwal"] = {"perpanjangan_penawaran": "2020-06-18", "pukul_perpanjangan": "14.00"}
    case["penyedia"][1]["penawaran"]["tanggal"] = "2020-06-18"
    case["penyedia"][2]["penawaran"]["tanggal"] = "2020-06-19"
    outcome = run(case)
    (late,) = (one for one in outcome.result.pemeriksaan if one.tingkat == "salah")
    assert (late.id, "PT Contoh Delapan" in late.pesan) == (LATE_BID, True)
    assert "18 Juni 2020 pukul 14.00" in outcome.read("ba-evaluasi")
    assert "18 Juni 2020 pukul 14.00" in outcome.read("bahp")
    assert "perpanjang" not in outcome.read("pengumuman-tender").lower()


def test_the_minutes_of_a_failure_give_the_extended_deadline(run):
    outcome = run(load("mulai/kuorum-gagal", {"isian.jadwal.perpanjangan_penawaran": "2020-06-17"}))
    assert re.search(r"perpanjang\D*17 Juni 2020", outcome.read("ba-tender-gagal"))


def test_a_quick_tender_that_fails_before_its_deadline_is_found(run):
    values = {"isian.undangan-tender-cepat.batas_akhir": "2026-10-22", "isian.ba-tender-gagal.tanggal": "2026-10-21"}
    outcome = run(load("tender-cepat/tender-cepat-lengkap", values))
    assert "22 Oktober 2026" in outcome.findings["gagal-sebelum-batas-akhir"].pesan


def test_an_announcement_foresees_no_addendum(run):
    outcome = run(load("proses-utama/tender-yang-diketik"))
    assert not outcome.blocking
    assert find_last_day(read_bid_row(outcome.read("pengumuman-tender"))) == date(2020, 7, 28)
    assert "30 Juli 2020" in outcome.read("ba-pembukaan-penawaran")


def test_early_delivery_does_not_shorten_a_contract(run):
    outcome = run(load("early-delivery"))
    assert not outcome.blocking
    start, end = read_term(outcome.read("spk"))
    assert end == start + timedelta(29)


@pytest.mark.parametrize(
    "dated", [{}, {"ba-pemeriksaan-hasil": "2026-10-14"}, {"sppbj": "2026-09-04", "ba-pemeriksaan-hasil": "2026-10-14"}]
)
def test_a_contract_keeps_its_days_and_contains_the_handover(run, dated):
    papers = {paper: {"tanggal": day} for paper, day in dated.items()}
    case = {
        "kasus": "enam-puluh-hari",
        "sop": "pelaksanaan-kontrak",
        "regulasi": "berlaku",
        "tanggal": "2026-09-01",
        "paket": {"nama": "Uji", "jenis": "barang", "pagu": 900_000_000, "perangkat_daerah": "Dinas Kesehatan"},
        "fakta": {"hasil_disetujui": True, "anggaran_tersedia": True, "hasil_sesuai": True},
        "isian": {"jadwal": {}, "kontrak": {"masa_hari": 60}, **papers},
    }
    outcome = run(case)
    assert not outcome.blocking
    start, end = read_term(outcome.read("kontrak"))
    assert end == start + timedelta(59)
    assert date(2026, 9, 1) <= start <= read_day(outcome.read("bast")) <= end


def test_an_early_tender_signs_and_works_in_its_budget_year(run):
    outcome = run(load("early-tender"))
    assert not outcome.blocking
    contract = outcome.read("kontrak")
    assert date(2027, 1, 1) < read_day(contract) <= read_term(contract)[0]
    assert re.search(r"paling lambat tanggal \d+ Januari 2027", outcome.read("sppbj"))


def test_an_issued_signing_deadline_stays_and_leaves_room_for_the_budget(desk, begin):
    number = begin(load("early-tender"))
    desk.paper_sets.issue(number, WHO, [paper.id for paper in desk.package(number).papers][:-2])
    desk.fill(number, WHO, {"isian.kontrak.tanggal": "2027-01-11"})
    assert not view_package(desk, number).result.pemeriksaan
    desk.fill(number, WHO, {"isian.kontrak.tanggal": "2027-02-15"})
    outcome = view_package(desk, number)
    (late,) = outcome.result.pemeriksaan
    assert (late.id, late.tingkat) == ("kontrak-lebih-dari-empat-belas-hari-kerja", "periksa")
    assert "paling lambat 22 Januari 2027" in late.pesan
    assert "paling lambat tanggal 22 Januari 2027" in outcome.read("sppbj")


@pytest.mark.parametrize(
    ("name", "bids", "objections", "appointment", "amount"),
    [
        (SPSE_TENDER, "15 September 2026.*08.00", "29 September 2026", "30 September|[12] Oktober", "832.500.000,00"),
        ("spse-selection", "8 Oktober 2026.*13.30", "26 Oktober 2026", "(2[789]|30) Oktober", "468.123.456,78"),
    ],
    ids=["tender", "selection"],
)
def test_an_spse_schedule_comes_out_clean(run, name, bids, objections, appointment, amount):
    outcome = run(load(name))
    assert [one.pesan for one in outcome.result.pemeriksaan] == []
    assert re.search(bids, read_bid_row(outcome.read("pengumuman-tender")))
    assert read_term(outcome.read("pengumuman-pemenang"))[1] == find_last_day(objections)
    assert re.search(f"Paringin, ({appointment}) 2026", outcome.read("sppbj"))
    contract = outcome.read("kontrak")
    assert "PT Contoh Meranti" in contract
    assert f"Rp{amount}" in contract


def test_the_proposed_signing_deadline_allows_the_whole_typed_stage():
    deadline = OFFICE.prepare(load(SPSE_TENDER)).case.isian["sppbj"]["batas_tanda_tangan"]
    assert deadline >= date(2026, 10, 9)


def test_a_direct_procurement_with_several_steps_on_one_day(run):
    outcome = run(load("spse-direct"))
    assert not outcome.blocking
    assert re.search(r"31 Agustus 2026\D*09\.30", outcome.read("undangan-langsung"))
    contract = outcome.read("spk")
    assert read_term(contract) == (date(2026, 9, 1), date(2026, 9, 26))
    assert "Rp117.250.000,00" in contract
