"""The page and the API ask for reasons; the administrator is prompted and places accounts."""

import json

from lxml.html import fromstring

from tests.app.web.accounts import connect
from tests.app.web.editor.forms import read_issue_form, read_ticks, send_issue_form
from tests.app.web.pages import words_of
from tests.support.staff import GROUP, UNIT, load_tender

DISPUTE = {
    "kasus": "selisih",
    "sop": "pelaksanaan-kontrak",
    "tanggal": "2020-07-06",
    "paket": {"perangkat_daerah": UNIT, "kelompok_kerja": GROUP},
    "fakta": {"hasil_disetujui": False, "sepakat": False},
}
ESTIMATE = "/paket/1/naskah/hps"
PROMPT = "Atur pemisahan tugas"


def submit(client, page, files=None, position=-1, **typed):
    """Send a form of a page, by default the last."""
    form, data = fromstring(page.text).forms[position], {}
    for name, value in form.form_values():
        data.setdefault(name, []).append(value)
    return client.post(form.action or page.url, data=data | typed, files=files)


def test_one_person_alone_is_not_prompted(program):
    assert "emisahan" not in program.get("/").text + program.get("/orang").text


def test_the_administrator_is_prompted_and_old_keys_follow_the_switch(staffed):
    staffed.begin(DISPUTE, "Staf")
    admin, outsider = connect(staffed, "administrator"), connect(staffed, "pokja-lain")
    assert PROMPT in admin.get("/").text
    assert PROMPT not in outsider.get("/").text
    assert outsider.get("/api/kasus/1").status_code == 200
    assert PROMPT not in admin.post("/pemisahan-tugas", data={"aktif": "true"}).text
    assert outsider.get("/api/kasus/1").status_code == 404
    number = next(one["id"] for one in admin.get("/api/akun").json()["akun"] if one["masuk"] == "pokja-lain")
    assert admin.patch(f"/api/akun/{number}", json={"kelompok": ["Pokja 9"]}).status_code == 422
    admin.post(f"/orang/{number}", data={"peran": "pokja", "aktif": "true", "kelompok": GROUP})
    assert outsider.get("/api/kasus/1").status_code == 200
    assert admin.post("/api/kasus/1/kelompok", json={"kelompok": ""}).json() == {"kelompok": None}
    assert outsider.get("/api/kasus").json()["kasus"] == []
    submit(admin, admin.get("/orang"), position=-2, kelompok=GROUP)
    assert outsider.get("/api/kasus/1").status_code == 200


def test_the_api_names_the_actor_and_takes_the_reason(staffed):
    staffed.begin(DISPUTE, "Staf")
    staffed.accounts.separate_duties("administrator")
    pokja, answer = connect(staffed, "pokja"), {"fakta": "keputusan_pa", "nilai": "menerima"}
    refused = pokja.post("/api/kasus/1/jawaban", json=answer)
    (problem,) = refused.json()["kesalahan"]
    assert (refused.status_code, problem["kode"], problem["seharusnya"]) == (403, "perlu-atas-nama", "pa-kpa")
    for reason, status in (("a\0", 422), ("a" * 1001, 422), ("Disposisi <7>", 200)):
        acting = {"atas_nama": "pa-kpa", "alasan_wakil": reason}
        assert pokja.post("/api/kasus/1/jawaban", json=answer, params=acting).status_code == status
    assert {"PA/KPA", "Disposisi <7>"} <= set(map(str, pokja.get("/api/kasus/1/riwayat").json()["riwayat"][0].values()))


def test_the_page_asks_for_both_reasons_and_the_history_shows_them(staffed):
    staffed.begin(load_tender(), "Staf")
    staffed.sign(1, "hukum", staffed.review(1).seal, agreed=False, note="Harga 512 juta")
    staffed.accounts.separate_duties("administrator")
    pokja = connect(staffed, "pokja")
    (question,) = [name for name in read_issue_form(pokja, ESTIMATE) if name.startswith("alasan:tinjauan-")]
    unanswered = submit(pokja, send_issue_form(pokja, ESTIMATE, **read_ticks(pokja, ESTIMATE)), alasan_wakil="PPK cuti")
    assert (unanswered.status_code, staffed.package(1).left) == (422, ())
    asked = send_issue_form(pokja, ESTIMATE, **{question: "Mendesak"})
    assert (asked.status_code, staffed.package(1).left) == (403, ())
    assert submit(pokja, asked, alasan_wakil="PPK cuti").status_code == 200
    history = words_of(pokja.get("/paket/1/riwayat").text, "ol")
    assert "pokja atas nama PPK" in history
    assert "dikembalikan hukum dalam tinjauan hukum" in history
    assert "Alasan: Mendesak · PPK cuti" in history
    assert "512 juta" not in words_of(connect(staffed, "ukpbj").get("/paket/1").text, "main")


def test_imports_ask_for_a_reason_too(staffed):
    staffed.accounts.separate_duties("administrator")
    client, files = connect(staffed, "ukpbj"), {"berkas": ("a.json", json.dumps(DISPUTE))}
    submit(client, client.post("/impor", files=files), files, alasan_wakil="Berkas")
    assert staffed.history(1)[0].acting_for == "PPK, Penandatangan kontrak, Pokja Pemilihan"
    preview = client.post("/impor", data={"tabel": f"Nama Paket\tPagu\tSatuan Kerja\nObat\t5000000\t{UNIT}"})
    assert submit(connect(staffed, "ppk-lain"), preview, ambil="baru").status_code == 403
    submit(client, submit(client, preview, ambil="baru"), alasan_wakil="Dari SIRUP")
    assert staffed.history(2)[0].reason == "Dari SIRUP"


def test_suggestions_come_only_from_visible_packages(staffed):
    staffed.begin(load_tender(), "Staf")
    blank = load_tender() | {"kasus": "kosong", "isian": {}}
    blank["paket"] |= {"kelompok_kerja": "Kelompok Kerja Pemilihan 2", "kode_rup": "1"}
    staffed.begin(blank, "Staf")
    staffed.accounts.separate_duties("administrator")
    assert "ambulans transpor" in connect(staffed, "ppk").get("/paket/2/naskah/hps/usul").text
    assert "ambulans transpor" not in json.dumps(connect(staffed, "pokja-lain").get("/paket/2/naskah/hps/usul").json())
