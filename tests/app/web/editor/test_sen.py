"""Amounts with sen pass through the API, the store and the pages unchanged."""

CASE = """{"kasus": "sen", "sop": "persiapan-pengadaan", "tanggal": "3 April 2023",
"paket": {"nama": "Jalan", "kode_rup": 23456789, "pagu": 999999999999999.99},
"fakta": {"spek_rab_disetujui": true, "perlu_pendampingan": true}}"""


def test_sen_survive_the_api_the_store_and_the_pages(program):
    number = program.post("/api/kasus", content=CASE).json()["id"]
    assert program.patch(f"/api/kasus/{number}", json={"paket.hps": "Rp1.399.812.345,61"}).status_code == 200
    stored = program.get(f"/api/kasus/{number}").json()["kasus"]["paket"]
    assert stored == {"nama": "Jalan", "kode_rup": "23456789", "pagu": "999999999999999.99", "hps": "1399812345.61"}
    for _ in ("summary made", "summary read from the store"):
        assert "Rp999.999.999.999.999,99" in program.get("/").text
    for page in ("", "/naskah/hps", "/riwayat"):
        assert "1.399.812.345,61" in program.get(f"/paket/{number}{page}").text
