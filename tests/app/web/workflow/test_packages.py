"""The pages of packages, as an officer goes through them."""

from __future__ import annotations

import re

import pytest
from starlette.testclient import TestClient

from pbj_rules.app.desk import Desk
from pbj_rules.runtime.resources import cases_in, samples_directory
from tests.app.web.pages import words

QUALIFYING = {
    "kasus": "prakualifikasi-1",
    "sop": "prakualifikasi",
    "tanggal": "2020-04-01",
    "paket": {"nama": "Perencanaan Gedung Contoh", "jenis": "konsultansi", "pagu": 12_000_000_000},
}


@pytest.fixture
def qualifying(desk: Desk) -> str:
    """The address of a package that asks how many take part."""
    return f"/paket/{desk.begin(QUALIFYING, 'Staf Contoh').stored.id}"


def answered(program: TestClient, address: str, fact: str, value: str, visit: int = 1) -> str:
    sent = {"fakta": fact, "kunjungan": visit, "nilai": value}
    return words(program.post(f"{address}/jawaban", data=sent).text)


def test_the_full_sample_opens_once(program: TestClient) -> None:
    opened = words(program.post("/contoh").text)
    assert "Giliran Pokja Pemilihan" in opened
    assert "apakah ada peserta yang menyampaikan sanggah" in opened
    assert "Lanjut ke" not in opened
    assert words(program.post("/contoh").text) == opened  # clicked twice


def test_a_new_package_asks_its_first_question(program: TestClient) -> None:
    assert words(program.get("/baru").text).count("Pekerjaan Konstruksi") == 1
    refused = program.post("/baru", data={"nama": "", "pagu": "banyak"})
    assert refused.status_code == 422
    assert "Nama paket belum ditulis" in words(refused.text)
    assert "“banyak” tidak terbaca. Tulis jumlah uang" in words(refused.text)
    assert 'value="banyak"' in refused.text
    begun = program.post("/baru", data={"nama": "Pengadaan Kursi Contoh", "jenis": "barang", "pagu": "850 juta"})
    assert "Barang · pagu Rp850.000.000,00" in words(begun.text)
    assert "Apakah PPK memerlukan asistensi" not in words(begun.text)
    assert "Apakah PPK memerlukan asistensi" in words(program.post("/paket/1/metode", data={"metode": "tender"}).text)


def test_a_new_package_takes_over_what_an_earlier_one_prepared(program: TestClient, desk: Desk) -> None:
    program.post("/contoh")
    assert '<option value="1" selected>Pengadaan Mobil Ambulans' in program.get("/baru?seperti=1").text
    program.post("/baru", data={"nama": "Pengadaan Mobil Jenazah Contoh", "seperti": "1"})
    copied = desk.package(2).case
    assert copied.paket["nama"] == "Pengadaan Mobil Jenazah Contoh"
    assert copied.pejabat == desk.package(1).case.pejabat
    assert not copied.fakta


def test_packages_that_wait_come_first_and_are_found_by_whose_turn_it_is(
    program: TestClient, desk: Desk, qualifying: str
) -> None:
    over = {
        **QUALIFYING,
        "kasus": "usai",
        "paket": {"nama": "Paket Usai"},
        "fakta": {"jumlah_peserta": 5, "jumlah_lulus": 2},
    }
    number = desk.begin(over, "Staf Contoh").id
    assert "Paket Usai" in words(program.get("/?giliran=Pokja Pemilihan").text)  # its papers are not issued
    desk.closing.archive(number, "Staf Contoh", "Naskahnya dibuat di SPSE")
    desk.begin(
        over
        | {
            "kasus": "luar",
            "sop": "penentuan-metode",
            "fakta": {},
            "paket": {"nama": "Paket Usai", "metode": "lainnya", "jenis": "barang", "pagu": 9},
        },
        "Staf Contoh",
    )
    listed = words(program.get("/").text)
    assert listed.index("Perencanaan Gedung Contoh") < listed.index("Paket Usai")
    assert "Paket Usai" not in words(program.get("/?giliran=Pokja Pemilihan").text)
    answered(program, qualifying, "jumlah_peserta", "5")
    assert "lulus pembuktian kualifikasi" in words(program.get(qualifying).text)
    assert "pekerjaan lain" in words(program.get("/").text)


@pytest.mark.usefixtures("own_folder")
def test_the_list_follows_a_package_to_new_rules(desk: Desk) -> None:
    desk.begin({**QUALIFYING, "fakta": {"jumlah_peserta": 2}}, "Staf Contoh")
    (before,) = desk.search().kasus
    home = desk.office().folder
    assert home is not None
    (home / "aturan" / "parameter.yaml").write_text("parameter: [{id: kuorum_peserta, nilai: 1}]\n")
    edited = Desk.open(home)
    assert edited.search().kasus == (before,)
    edited.move_rules(before.id, "Staf Contoh", "kuorum baru")
    (now,) = edited.search().kasus
    assert "lulus" not in before.pertanyaan
    assert "lulus" in now.pertanyaan


def test_a_question_says_what_follows_from_each_answer_and_then_shows_the_last(
    program: TestClient, qualifying: str
) -> None:
    asked = words(program.get(qualifying).text)
    assert "Paling sedikit 3" in asked
    assert "Kurang dari 3" in asked
    assert "Dasar: SOP Prakualifikasi, baris 6" in asked
    assert "Tulis bilangan bulat" in answered(program, qualifying, "jumlah_peserta", "banyak")
    assert "✓ Jumlah peserta" in answered(program, qualifying, "jumlah_peserta", "5")


def test_several_choices_say_once_what_follows(program: TestClient, desk: Desk) -> None:
    waiting = {"kasus": "tender", "sop": "tender-seleksi", "tanggal": "2020-04-01"}
    asked = words(program.get(f"/paket/{desk.begin(waiting, 'Staf Contoh').stored.id}").text)
    assert "Tidak ada Tanpa perubahan" in asked
    assert "Jika tidak mengunduh dok pemilihan" not in asked
    assert asked.count("Persetujuan PPK") == 1


def test_a_question_that_a_colleague_answered_is_not_answered_twice(program: TestClient, qualifying: str) -> None:
    answered(program, qualifying, "jumlah_peserta", "5")
    assert "baru saja dijawab" in answered(program, qualifying, "jumlah_peserta", "2")


def test_another_answer_first_says_what_it_would_change(program: TestClient, desk: Desk, qualifying: str) -> None:
    answered(program, qualifying, "jumlah_peserta", "5")
    answered(program, qualifying, "jumlah_lulus", "4")
    address = f"{qualifying}/ubah/jumlah_peserta/1"
    assert "Jawaban sekarang: 5" in words(program.get(address).text)
    told = program.post(address, data={"nilai": "2"})
    assert "Dari 5 menjadi 2" in words(told.text)
    assert "Naskah yang gugur" in words(told.text)
    number = int(qualifying.rpartition("/")[2])
    assert desk.package(number).case.fakta["jumlah_peserta"] == (5,)
    revision = re.search(r'name="pasti" value="(\d+)"', told.text)
    assert revision is not None
    changed = program.post(address, data={"nilai": "2", "pasti": revision[1]})
    assert "Giliran" in words(changed.text)
    assert desk.package(number).case.fakta["jumlah_peserta"] == (2,)


def test_every_answer_that_a_page_lets_change_is_asked_again(program: TestClient) -> None:
    links = set(re.findall(r"/paket/1/ubah/[^\"]+", program.post("/contoh").text))
    assert {"/paket/1/ubah/paket.pagu/1", "/paket/1/ubah/jumlah_penawaran/1"} <= links
    assert {link: program.get(link).status_code for link in links} == dict.fromkeys(links, 200)


def test_a_paper_that_was_added_twice_keeps_what_it_says(program: TestClient, qualifying: str) -> None:
    added = program.post(f"{qualifying}/pelengkap", data={"naskah": "daftar-hadir"})
    assert added.url.path == f"{qualifying}/naskah/daftar-hadir"
    program.patch(f"/api{qualifying.replace('paket', 'kasus')}", json={"isian.daftar-hadir.acara": "Rapat Contoh"})
    assert "Rapat Contoh" in program.post(f"{qualifying}/pelengkap", data={"naskah": "daftar-hadir"}).text


def test_what_contradicts_itself_stands_until_somebody_says_why(program: TestClient, desk: Desk) -> None:
    over_budget = {**QUALIFYING, "paket": {**QUALIFYING["paket"], "hps": 13_000_000_000}}  # type: ignore[dict-item]
    address = f"/paket/{desk.begin(over_budget, 'Staf Contoh').stored.id}"
    assert "Perlu diperiksa" in words(program.get(address).text)
    said = program.post(f"{address}/alasan", data={"pemeriksaan": "hps-melebihi-pagu", "alasan": "DPA Perubahan"})
    assert "Alasan: DPA Perubahan" in words(said.text)


def test_history_names_who_changed_what_in_words(program: TestClient, qualifying: str) -> None:
    answered(program, qualifying, "jumlah_peserta", "5")
    told = words(program.get(f"{qualifying}/riwayat").text)
    assert "Staf Contoh 1 April 2020 pukul 09.30" in told
    assert "jumlah_peserta" not in told


def test_history_quotes_what_was_typed_and_takes_ones_own_change_back(program: TestClient, qualifying: str) -> None:
    number = qualifying.rpartition("/")[2]
    typed = {"isian.dok-pemilihan.nomor": "027/PPK-Dinkes/2020", "isian.dok-pemilihan.tanggal": "2020-04-02"}
    program.patch(f"/api/kasus/{number}", json=typed)
    told = words(program.get(f"{qualifying}/riwayat").text)
    assert "027/PPK-Dinkes/2020" in told
    assert "2 April 2020" in told
    program.post(f"{qualifying}/riwayat")
    assert "isian" not in program.get(f"/api/kasus/{number}").json()["kasus"]


def test_the_schedule_is_a_page_and_three_files(program: TestClient, qualifying: str) -> None:
    shown = words(program.get(f"{qualifying}/jadwal").text)
    assert "Mengumumkan hasil kualifikasi" in shown
    assert "tau sampai" in shown, "where the law leaves the day open"
    assert "AN-" not in shown, "which only lawyers look up"
    starts = {"svg": b"<?xml", "ics": b"BEGIN:VCALENDAR", "xlsx": b"PK"}
    for kind, start in starts.items():
        assert program.get(f"{qualifying}/jadwal.{kind}").content.startswith(start)


def test_no_page_of_any_sample_says_what_only_programs_know(program: TestClient, desk: Desk) -> None:
    for file in cases_in(samples_directory())[::20]:
        package = desk.begin(desk.office().engine.read(file).to_dict(), "Staf Contoh")
        said = words(program.get(f"/paket/{package.stored.id}").text)
        said = said.replace("validasi dan verifikasi", "")  # the regulation's words at registrasi-penyedia/10
        assert not re.search(r"\b(fakta|YAML|validasi|submit|None|True|False)\b|[a-z]_[a-z]|[a-z]/[0-9]", said), file
