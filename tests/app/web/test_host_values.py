"""The page keeps the office's time, and a stored package questions an ambiguous volume."""

import pytest

from pbj_rules import Desk


def test_the_desk_keeps_the_offices_time(own_folder):
    assert Desk.open(own_folder).now().tzname() == "WITA"


def test_patch_takes_host_values_and_questions_a_volume(program):
    case = {"kasus": "a", "sop": "tender-seleksi", "tanggal": "2020-03-31T16:00:00Z", "paket": {"lokasi": "X"}}
    number = program.post("/api/kasus", json=case).json()["id"]
    values = {"isian.hps.rincian[1].volume": "40.000", "paket.lokasi": "", "paket.tahun_jamak": "off"}
    state = program.patch(f"/api/kasus/{number}", json=values).json()
    assert (state["kasus"]["tanggal"], state["kasus"]["paket"]) == ("2020-04-01", {"tahun_jamak": False})
    for warnings in (state["peringatan"], state["hasil"]["peringatan"]):
        assert "dibaca 40000, tetapi mungkin maksudnya 40" in warnings[-1]


@pytest.mark.parametrize(
    ("sent", "kept"),
    [*((no, None) for no in (0, 0.0, "0,00", "off", False, "N", "-", "Tidak gugur")), ("Tidak sesuai", "Tidak sesuai")],
)
def test_an_unticked_box_is_no_reason(engine, sent, kept):
    bidder = {"nama": "CV Contoh", "penawaran": {"harga": 5, "gugur": sent}}
    file = {"kasus": "a", "sop": "tender-seleksi", "tanggal": "2020-04-01", "penyedia": [bidder]}
    case = engine.read(file | {"alasan": {"hps-melebihi-pagu": sent}})
    assert (case.penyedia[0]["penawaran"].get("gugur"), case.alasan.get("hps-melebihi-pagu")) == (kept, kept)


@pytest.mark.parametrize("body", ['{"paket": []}', "[]"])
def test_phps_empty_array_merges_nothing(program, body):
    case = {"kasus": "a", "sop": "tender-seleksi", "tanggal": "2020-04-01", "paket": {"lokasi": "X"}}
    number = program.post("/api/kasus", json=case).json()["id"]
    answer = program.patch(
        f"/api/kasus/{number}", content=body, headers={"Content-Type": "application/merge-patch+json"}
    )
    assert answer.json()["kasus"]["paket"] == {"lokasi": "X"}
