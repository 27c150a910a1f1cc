"""One schedule feeds every paper, and nothing that a package knows is asked again."""

from datetime import date

import pytest

from pbj_rules import InputError
from pbj_rules.app.editor.filling import Filling
from pbj_rules.app.workflow.beginning import new_package
from pbj_rules.inputs.places import value_at
from tests.support.answering import issue_stored

BIDS, OPENING = "tender-seleksi/7", "tender-seleksi/8"
TABLES = ("jadwal-pemilihan.tahapan", "pengumuman-tender.jadwal")
CLOSING = f"isian.{TABLES[0]}[3].selesai"


@pytest.fixture(autouse=True)
def tender(desk):
    about = {"kode_rup": "1", "kode_tender": "2", "sumber_dana": "APBD", "tahun_anggaran": "2020", "kode_rekening": "5"}
    new_package(desk, "A", nama="Laptop", perangkat_daerah="Dinas Kesehatan", jenis="barang", pagu="850 juta", **about)
    facts = {"perlu_asistensi": False, "spek_rab_disetujui": True, "perlu_pendampingan": False, "dokumen_lengkap": True}
    group = next(iter(desk.office().profile.kelompok_kerja))
    return desk.fill(
        1, "A", {"fakta": {**facts, "metode_kualifikasi": "pascakualifikasi"}, "paket.kelompok_kerja": group}
    )


def list_closing_days(desk):
    isian = desk.package(1).case.isian
    days = [desk.schedule(1)[BIDS].selesai, *(value_at(isian, f"{table}[3].selesai") for table in TABLES)]
    return list(map(str, days))


def test_an_edit_moves_every_table_and_later_stages_and_can_be_dropped(desk, program):
    # A proposed HPS would move along, so as not to expire before the new deadline.
    desk.fill(1, "A", {"isian.hps.tanggal": str(desk.package(1).case.isian["hps"]["tanggal"])})
    before = desk.schedule(1)
    assert program.post("/api/kasus/1/jadwal", json={"baris": BIDS, "selesai": "2020-06-17"}).is_success
    assert list_closing_days(desk) == ["2020-06-17"] * 3
    assert (desk.schedule(1)[BIDS].mulai, desk.schedule(1)[OPENING].mulai) == (before[BIDS].mulai, date(2020, 6, 18))
    desk.stages.move(1, "A", BIDS)
    assert desk.schedule(1) == before


def test_the_latest_date_wins_whether_typed_in_a_table_or_on_the_schedule(desk):
    desk.stages.move(1, "A", BIDS, selesai=date(2020, 6, 17))
    Filling(desk, 1, "jadwal-pemilihan", "A").type({CLOSING: "22/6/2020"}, {})
    assert list_closing_days(desk) == ["2020-06-22"] * 3
    assert value_at(desk.package(1).case.isian, f"{TABLES[0]}[4].mulai") == date(2020, 6, 23)
    desk.stages.move(1, "A", BIDS, selesai=date(2020, 6, 18))
    assert list_closing_days(desk) == ["2020-06-18"] * 3


@pytest.mark.parametrize(("day", "asks"), [("2020-04-01", False), ("2020-04-02", True)])
def test_the_page_asks_before_issuing_ahead(desk, program, day, asks):
    review = {"tanggal": day, "nilai_rab": 1, "kesimpulan": "Baik", "butir_reviu": [{"uraian": "RAB", "sesuai": True}]}
    desk.fill(1, "A", {"isian.laporan-reviu-spek-rab": review})
    assert ('name="alasan:tanggal-k' in program.get("/paket/1/naskah/laporan-reviu-spek-rab").text) == asks


def test_an_issued_table_stays_while_a_delay_moves_the_rest(desk):
    cited = {f"isian.{one}.nomor": one for one in ("sk-pokja", "dok-persiapan-pengadaan", "penetapan-metode")}
    desk.fill(1, "A", {"paket.hps": 800_000_000, **cited})
    before = desk.schedule(1)
    issue_stored(desk, 1, "A", ["jadwal-pemilihan"])  # it is dated after today
    assert list_closing_days(desk) == [str(before[BIDS].selesai)] * 3
    desk.stages.move(1, "A", BIDS, selesai=date(2020, 6, 17))
    assert list_closing_days(desk) == ["2020-06-17", str(before[BIDS].selesai), "2020-06-17"]
    after = desk.schedule(1)
    assert after[OPENING].mulai == date(2020, 6, 18)
    assert after.limit("masa-sanggah").mulai > after["tender-seleksi/12"].selesai > after[OPENING].mulai
    with pytest.raises(InputError, match="sudah terbit"):
        desk.stages.move(1, "A", "persiapan-pemilihan/7", selesai=date(2020, 6, 3))
    with pytest.raises(InputError, match="mendahului tahap"):
        desk.stages.move(1, "A", OPENING, date(2020, 4, 2))


def test_a_table_with_spse_names_and_an_addendum_feed_back(desk):
    line = {"tahap": "Upload Dokumen Penawaran", "mulai": "2020-06-10", "selesai": "2020-06-17"}
    desk.fill(1, "A", {"isian.jadwal": None, f"isian.{TABLES[0]}": [line]})
    assert desk.schedule(1)[BIDS].selesai == date(2020, 6, 17)
    desk.fill(1, "A", {"isian.adendum.perubahan_jadwal": [{"tahapan": line["tahap"], "menjadi": "19 Juni 2020"}]})
    assert desk.schedule(1)[BIDS].selesai == date(2020, 6, 19)


def test_keeping_a_proposed_date_moves_no_later_stage(desk, tender):
    before = desk.schedule(1)[BIDS]
    desk.fill(1, "A", {"isian.hps.tanggal": str(tender.case.isian["hps"]["tanggal"])})
    assert desk.schedule(1)[BIDS] == before


def test_a_shortened_objection_period_is_flagged(desk):
    desk.stages.move(1, "A", "masa-sanggah", selesai=desk.schedule(1).limit("masa-sanggah").mulai)
    assert "Masa sanggah lebih singkat" in desk.schedule(1).peringatan[0]


def test_the_page_keeps_what_it_refuses(program):
    form = {"baris": BIDS, "kunjungan": 1, "revisi": 2, "mulai": "17/6/2020", "selesai": "16/6/2020"}
    refused = program.post("/paket/1/jadwal", data=form)
    assert refused.status_code == 422
    assert 'value="16/6/2020"' in refused.text
    assert "17 sampai 22 Juni 2020" in program.post("/paket/1/jadwal", data=form | {"selesai": "22/6/2020"}).text


def test_the_hps_follows_its_table_until_it_is_typed(desk):
    def fill(place, value):
        return desk.fill(1, "A", {place: value}).typed.paket.get("hps")

    price = "isian.hps.rincian[1].harga_satuan"
    assert fill("isian.hps.rincian", [{"uraian": "Laptop", "volume": "50 unit"}]) is None
    assert fill(price, 15_000_000) == 825_000_000
    assert fill(price, 14_000_000) == 770_000_000
    assert desk.undo(1, "A").typed.paket["hps"] == 825_000_000
    fill("paket.hps", 800_000_000)
    assert fill(price, 13_000_000) == 800_000_000


def test_a_new_package_has_one_preparation_sheet(desk, tender):
    assert [name for name in tender.produced if name.startswith("dok-")] == ["dok-persiapan-pengadaan"]
    assert (
        "dok-persiapan-pengadaan.2" in desk.fill(1, "A", {"isian.dok-persiapan-pengadaan.satu_lembar": False}).produced
    )
