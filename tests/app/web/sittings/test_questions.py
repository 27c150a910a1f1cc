"""The questions of a sitting: nothing is preselected or stored ahead, and no answer is lost unnoticed."""

import pytest

from tests.app.web.sittings.walker import Walker, load_walk
from tests.support.trials import subset

FIRST = {"nilai": "tidak-tersedia", "lalu:dokumen_lengkap": "ya", "lalu:informasi_harga_tersedia": "tidak"}
NOT_STORED = "tidak disimpan"


@pytest.fixture
def number(reader):
    return Walker(reader, load_walk("works")).begin().number


def list_facts(desk, number):
    return list(desk.package(number).typed.fakta)


@pytest.mark.usefixtures("number")
def test_each_question_has_its_source_and_no_preselected_answer(reader):
    questions = reader.page.xpath("//fieldset[@data-fakta]")
    assert len(questions) == 7
    assert len(reader.find_visible("fieldset[@data-fakta]")) == 3
    assert not reader.page.xpath("//input[@type='radio'][@checked]")
    for question in questions:
        assert question.xpath(".//a[starts-with(@href, '/peraturan/')]")
    (budget,) = reader.page.xpath("//fieldset[@data-fakta='anggaran_tersedia']")
    assert "Alur berakhir di sini" in budget.text_content()


def test_an_answer_is_stored_only_at_its_step(new_desk, reader, number):
    reader.press("Simpan", {"nilai": "tidak-tersedia", "lalu:hasil_sesuai": "ya"})
    assert list_facts(new_desk, number) == ["katalog_elektronik"]
    question = new_desk.package(number).regulation.fakta["hasil_sesuai"].pertanyaan
    assert f"Jawaban atas “{question}” {NOT_STORED}" in reader.text


def test_answers_after_an_unusual_one_are_reported(new_desk, reader, number):
    reader.press("Simpan", FIRST | {"lalu:dokumen_lengkap": "tidak"})
    assert list(new_desk.package(number).typed.fakta["dokumen_lengkap"]) == [False]
    assert "informasi_harga_tersedia" not in list_facts(new_desk, number)
    assert reader.text.count(NOT_STORED) == 1


@pytest.mark.usefixtures("number")
def test_answers_after_one_that_ends_the_package_are_reported(reader):
    reader.press("Simpan", FIRST | {"nilai": "tersedia"})
    assert reader.text.count(NOT_STORED) == 2


def test_a_refused_post_stores_nothing_and_keeps_the_choices(new_desk, reader, number):
    reader.press("Simpan", FIRST | {"lalu:informasi_harga_tersedia": "mungkin"})
    assert reader.status == 422
    assert list_facts(new_desk, number) == []
    assert "“mungkin”" in reader.text
    checked = {field.name: field.get("value") for field in reader.page.xpath("//input[@type='radio'][@checked]")}
    assert checked == {"nilai": "tidak-tersedia", "lalu:dokumen_lengkap": "ya"}


def test_a_failed_negotiation_answered_ahead_makes_no_second_invitation(new_desk, reader, number):
    reader.press("Simpan", FIRST | {"lalu:hasil_penawaran": "tidak-sepakat"})
    papers = reader.page.xpath("//input[@name='naskah']/@value")
    assert [paper for paper in papers if paper.startswith("undangan")] == ["undangan-langsung"]
    assert "hasil_penawaran" not in list_facts(new_desk, number)
    assert NOT_STORED in reader.text


def test_one_answer_at_a_time_still_works(new_desk, reader, number):
    answer = {"fakta": "katalog_elektronik", "kunjungan": 1, "nilai": "tidak-tersedia"}
    response = reader.client.post(f"/paket/{number}/jawaban", data=answer)
    assert response.url.path == f"/paket/{number}"
    assert list_facts(new_desk, number) == ["katalog_elektronik"]


@pytest.mark.parametrize("day", subset(["3/8/2020", "3/8/2022", "4/8/2025", "5/10/2026"], slice(None, None, 3)))
@pytest.mark.parametrize(("name", "kind"), [("works", "konstruksi"), ("works", "barang"), ("order", "barang")])
def test_the_sittings_reach_the_handover_under_every_law(reader, day, name, kind):
    walk = load_walk(name)
    walk["baru"] |= {"tanggal": day, "jenis": kind}
    Walker(reader, walk).begin()
    assert "hasil_sesuai" in reader.page.xpath("//fieldset/@data-fakta")


def test_a_product_in_the_catalogue_has_a_hint_of_its_own(new_desk, reader):
    about = {"nama": "Laptop", "jenis": "barang", "metode": "e-purchasing", "pagu": 150_000_000, "hps": 140_000_000}
    case = {"kasus": "laptop", "sop": "proses-utama", "regulasi": "berlaku", "tanggal": "2026-08-03", "paket": about}
    page = reader.open(f"/paket/{new_desk.begin(case, 'Staf').id}").page
    (label,) = page.xpath("//label[input[@name='nilai'][@value='tersedia']]")
    assert "Lanjutkan dengan e-purchasing." in label.text_content()
