"""The sample scenarios of the example office."""

import re
from datetime import UTC, date, datetime

import pytest
from attrs import evolve
from lxml.html import fromstring
from starlette.testclient import TestClient

from pbj_rules.app.gallery.scenarios import list_scenarios, read_sample
from pbj_rules.app.packages.work import find_work
from pbj_rules.app.workflow.beginning import example
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.web.pages import words
from tests.documents.reading_word import highlighted, whole_text

TODAY = date(2026, 12, 28)
BIDS, EXTENDED = "fakta.jumlah_penawaran", "fakta.jumlah_penawaran_perpanjangan"
CHECKED = "isian.hasil-daftar-hitam.tanggal"
ADDRESSES = {  # as 0.4.0 linked them
    "kuorum": ("kuorum-terpenuhi", "kuorum-gagal"),
    "penetapan": ("pemenang-oleh-pokja", "pemenang-oleh-pa"),
    "daftar-hitam": ("daftar-hitam-ditolak", "daftar-hitam-bersih"),
    "masa-audit": ("audit-30-hari", "audit-sesuai-surat-tugas"),
}


@pytest.fixture
def today(desk):
    return evolve(desk, now=lambda: datetime(2026, 12, 28, 9, tzinfo=UTC))


@pytest.fixture
def client(today):
    return TestClient(create_app(today), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})


def test_every_method_has_a_scenario(desk):
    methods = set()
    for card in list_scenarios().values():
        if card.kelompok == "Metode":
            about = read_sample(card.contoh)["paket"]
            methods.add(about.get("metode") or about["metode_pemilihan"].partition(",")[0].lower())
    assert methods == set(desk.office().engine.on(TODAY).national.regulation.fakta["paket.metode"].nilai) - {"lainnya"}


def test_an_answer_leads_to_a_package_with_its_papers(client):
    assert 'href="/contoh"' in client.get("/").text
    assert 'href="/contoh/kuorum"' in client.get("/contoh").text
    assert "14 Oktober 2020" in words(client.get("/contoh/masa-audit").text)
    assert client.get("/api/kasus").json()["kasus"] == []
    assert 'name="jawaban"' not in client.get("/contoh/kuorum").text
    stored = client.post("/contoh/kuorum", data={BIDS: "3", "tanggal": "28 Desember 2026"})
    assert "Terlambat" not in words(stored.text)
    made = [paper["id"] for paper in client.get("/api/kasus/1").json()["hasil"]["dokumen"]]
    assert "ba-evaluasi" in made
    assert client.post("/contoh/kuorum", data={BIDS: "banyak"}).status_code == 422
    assert client.get("/contoh/tidak-ada").status_code == 404


def test_a_post_without_values_stores_the_cards_sample(client, today):
    assert client.post("/contoh/kuorum").url.path == "/paket/1"
    sample = today.office().engine.read(read_sample(list_scenarios()["kuorum"].contoh))
    stored = today.package(1).case
    assert (stored.tanggal, stored.fakta) == (sample.tanggal, sample.fakta)


def test_each_outcome_shows_its_filled_paper_and_downloads_it(client, today):
    links = fromstring(client.get("/").text).xpath("//*[@class='galeri']//p/a/@href")
    assert links == [f"/contoh/{name}/{case}" for name, cases in ADDRESSES.items() for case in cases]
    texts = set()
    for link in links:
        page = fromstring(client.get(link).text)
        (download,) = page.xpath("//a[.='Unduh Word']/@href")
        text = whole_text(client.get(download).content)
        assert whole_text(client.get(f"{link}?unduh=1").content) == text
        number = re.search(r"\S+/\S+/20\d\d", text)[0]
        assert number in page.get_element_by_id("lembar").text_content(), link
        assert not re.findall(r"\[[^]]*belum[^]]*\]|KONSEP", text), link
        texts.add(text)
    assert len(links) == len(texts) == 8
    assert (today.packages(), today.office().store.numbers()) == ((), ())
    assert client.get("/contoh/kuorum/audit-30-hari").status_code == 404


def test_the_office_opens_on_the_gallery_until_it_has_its_own_package(client, today):
    tasks = find_work(example(today, "Staf Contoh")).tasks
    assert tasks
    assert [one.judul for one in tasks if one.is_overdue(TODAY)] == []
    assert "Aplikasi PBJ mengambil setiap keputusan" in client.get("/").text
    for address in ("/?perihal=paket", "/paket/1"):
        page = client.get(address).text
        assert "Mobil Ambulans" in page
        assert "Terlambat:" not in page
    today.begin({"kasus": "sendiri", "sop": "prakualifikasi", "tanggal": "2026-12-28"}, "Staf Contoh")
    assert "Mobil Ambulans" in client.get("/").text


def try_values(client, scenario, values):
    response = client.get(f"/contoh/{scenario}", params=values)
    return response.status_code, fromstring(response.text)


@pytest.mark.parametrize(
    ("scenario", "values", "verdict", "printed"),
    [
        ("kuorum", {BIDS: "0"}, "tender gagal", "GAGAL"),
        ("kuorum", {BIDS: "2", EXTENDED: "3"}, "Kuorum terpenuhi", "perpanjangan"),
        ("kuorum", {BIDS: "20"}, "Kuorum terpenuhi", "20 (dua puluh) penawaran"),
        ("penetapan", {"paket.pagu": "100 miliar"}, "Pokja", "Rp100.000.000.000,00 tidak lebih"),
        ("penetapan", {"paket.pagu": "150 miliar", "paket.jenis": "barang"}, "PA/KPA", "Rp150.000.000.000"),
        ("penetapan", {"paket.pagu": "11 miliar", "paket.jenis": "jasa-lainnya"}, "Pokja", "Jasa Kebersihan"),
        ("penetapan-konsultansi", {}, "Pokja", "Rp10.000.000.000,00 tidak lebih"),
        ("penetapan-konsultansi", {"paket.pagu": "10.000.000.001"}, "PA/KPA", "oleh Pengguna Anggaran"),
        ("daftar-hitam", {CHECKED: "31 Maret 2021"}, "ditolak", "Rabu, 31 Maret 2021"),
        ("daftar-hitam", {CHECKED: "1 April 2021"}, "dilanjutkan", "tidak masuk dalam daftar hitam"),
        ("daftar-hitam", {CHECKED: "31 Maret 2020"}, "dilanjutkan", "tidak masuk dalam daftar hitam"),
        ("masa-audit", {"fakta.masa_audit_selesai": "2/11/2020"}, "surat tugas", "2 November 2020"),  # as in any form
        ("masa-audit", {"isian.surat-info-akun.tanggal": "28/12/2026"}, "27 Januari 2027", "27 Januari 2027"),
    ],
)
def test_a_trial_gives_its_own_paper_and_stores_nothing(client, today, scenario, values, verdict, printed):
    status, page = try_values(client, scenario, values)
    assert status == 200, page.xpath("//*[@role='alert']/text()")
    assert verdict in page.get_element_by_id("keputusan").text_content()
    content = client.get(page.xpath("//a[.='Unduh Word']/@href")[0]).content
    for text in (whole_text(content), page.get_element_by_id("lembar").text_content()):
        assert printed in " ".join(text.split())
    assert highlighted(content) == []
    assert (today.packages(), today.office().store.numbers()) == ((), ())


@pytest.mark.parametrize(
    ("scenario", "values"),
    [
        *(("kuorum", {BIDS: text}) for text in ("", "-1", "2,5", "banyak", "21")),
        *(("kuorum", {"tanggal": text}) for text in ("", "besok", "31 Desember 9999")),
        ("pengelolaan-risiko", {"fakta.risiko_perlu_ditangani": "mungkin"}),
        ("kuorum", {EXTENDED: "21", BIDS: "2"}),
        *(("penetapan", {"paket.pagu": text}) for text in ("0", "850.000", "mahal", "9" * 20)),
        ("penetapan", {"paket.jenis": "lain"}),
        ("daftar-hitam", {"penyedia[1].npwp": "123"}),
        ("daftar-hitam", {"daftar_hitam[1].selesai": "1 Maret 2020"}),
        ("daftar-hitam", {"daftar_hitam[1].mulai": "31 Februari 2020", CHECKED: "22 September 2020"}),
        ("masa-audit", {"fakta.masa_audit_selesai": "1 September 2020"}),
        ("masa-audit", {"isian.surat-info-akun.tanggal": "31 Desember 9999"}),
    ],
    ids=str,
)
def test_bad_input_gets_its_message_at_the_field(client, scenario, values):
    place, text = next(iter(values.items()))
    status, page = try_values(client, scenario, values)
    assert status == 422
    assert page.xpath("//*[@aria-invalid]/@name") == [place]
    assert page.get_element_by_id(f"{place}-keterangan").xpath("*[@role='alert']/text()")
    assert page.xpath("//input[@name=$place]/@value", place=place) in ([text], [])
    assert not page.xpath("//a[.='Unduh Word']")


@pytest.mark.parametrize(("count", "extended", "differs"), [(0, 0, False), (2, 2, True), (2, 4, False), (3, "", False)])
def test_a_line_says_where_national_law_decides_otherwise(client, count, extended, differs):
    _, page = try_values(client, "kuorum", {BIDS: count, EXTENDED: extended})
    assert bool(page.find_class("nasional-kini")) == differs
