"""The sample scenarios of the example office."""

import re
from datetime import UTC, date, datetime

import pytest
from attrs import evolve
from lxml.html import fromstring
from starlette.testclient import TestClient

from pbj_rules.app.gallery.scenarios import begin_scenario, compare_answers, list_scenarios
from pbj_rules.app.packages.work import find_work
from pbj_rules.app.workflow.beginning import example
from tests.app.web.conftest import ADDRESS, KEY, create_app
from tests.app.web.workflow.test_packages import words
from tests.documents.reading_word import whole_text

TODAY = date(2026, 12, 28)


@pytest.fixture
def today(desk):
    return evolve(desk, now=lambda: datetime(2026, 12, 28, 9, tzinfo=UTC))


@pytest.fixture
def client(today):
    return TestClient(create_app(today), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})


def compare(desk, name):
    return compare_answers(desk.office(), list_scenarios()[name], TODAY).outcomes


@pytest.mark.parametrize(
    ("name", "values"),
    [
        ("kuorum", ["terpenuhi", "kurang"]),
        ("penetapan", ["pokja", "pa-kpa"]),
        ("penetapan-konsultansi", ["pokja", "pa-kpa"]),
        ("daftar-hitam", ["masuk", "tidak-masuk"]),
        ("masa-audit", ["default-30-hari", "sesuai-surat-tugas"]),
    ],
)
def test_each_decision_shows_both_sides(desk, name, values):
    assert [one.decision.nilai for one in compare(desk, name)] == values


def test_every_method_has_a_scenario(desk):
    methods = {one.kasus["paket"]["metode"] for one in list_scenarios().values() if one.kelompok == "Metode"}
    assert methods == set(desk.office().engine.on(TODAY).national.regulation.fakta["paket.metode"].nilai) - {"lainnya"}


@pytest.mark.slow
@pytest.mark.parametrize("name", list_scenarios())
def test_a_scenario_opens_today_at_its_question(today, name):
    scenario = list_scenarios()[name]
    outcomes = compare(today, name)
    assert len({(one.verdict, one.papers) for one in outcomes}) > 1
    assert any(one.papers for one in outcomes)
    package = begin_scenario(today, "Staf Contoh", scenario)
    assert package.case.tanggal == TODAY
    assert [one.fakta for one in package.questions][:1] == ([] if None in scenario.jawaban else [scenario.tanya])
    assert [one.id for one in package.result.pemeriksaan if one.tingkat == "salah"] == []


def test_an_answer_leads_to_a_package_with_its_papers(client, today):
    assert 'href="/contoh"' in client.get("/").text
    assert 'href="/contoh/kuorum"' in client.get("/contoh").text
    assert "27 Januari 2027" in words(client.get("/contoh/masa-audit").text)
    assert client.get("/api/kasus").json()["kasus"] == []
    shown, papers = words(client.get("/contoh/kuorum").text), compare(today, "kuorum")[0].papers
    assert "Terlambat" not in words(client.post("/contoh/kuorum", data={"jawaban": 0}).text)
    made = [one["judul"] for one in client.get("/api/kasus/1").json()["hasil"]["dokumen"]]
    assert papers
    assert all(title in shown and title in made for title in papers)
    assert client.post("/contoh/kuorum", data={"jawaban": 7}).status_code == 422
    assert client.get("/contoh/tidak-ada").status_code == 404


@pytest.mark.slow
def test_each_outcome_shows_its_filled_paper_and_downloads_it(client, today):
    links = fromstring(client.get("/").text).xpath("//*[@class='galeri']//p/a/@href")
    texts = set()
    for link in links:
        page = fromstring(client.get(link).text)
        (download,) = page.xpath("//a[.='Unduh Word']/@href")
        text = whole_text(client.get(download).content)
        number = re.search(r"\S+/\S+/20\d\d", text)[0]
        assert number in page.get_element_by_id("lembar").text_content(), link
        assert not re.findall(r"\[[^]]*belum[^]]*\]|KONSEP", text), link
        texts.add(text)
    assert len(links) == len(texts) == 8
    assert (today.packages(), today.office().store.numbers()) == ((), ())
    assert client.get("/contoh/kuorum/audit-30-hari").status_code == 404


@pytest.mark.slow
def test_the_office_opens_on_the_gallery_until_it_has_its_own_package(client, today):
    tasks = find_work(example(today, "Staf Contoh")).tasks
    assert tasks
    assert [one.judul for one in tasks if one.is_overdue(TODAY)] == []
    assert "Aplikasi ini mengambil setiap keputusan" in client.get("/").text
    for address in ("/?perihal=paket", "/paket/1"):
        page = client.get(address).text
        assert "Mobil Ambulans" in page
        assert "Terlambat:" not in page
    today.begin({"kasus": "sendiri", "sop": "prakualifikasi", "tanggal": "2026-12-28"}, "Staf Contoh")
    assert "Mobil Ambulans" in client.get("/").text
