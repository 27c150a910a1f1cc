"""The legal review: what is unusual in a package, a signature that lapses, and why a paper reads as it does."""

from __future__ import annotations

import re
from datetime import UTC, datetime, timedelta
from io import BytesIO
from itertools import count

import pytest
from attrs import evolve
from docx import Document
from lxml.html import fromstring
from starlette.testclient import TestClient

from pbj_rules.app.desk import Desk
from pbj_rules.app.workflow.closing import Closing
from pbj_rules.runtime.resources import samples_directory
from tests.app.packages_in_work import PURCHASE, issue_all, load_unnumbered
from tests.app.web.pages import words_of
from tests.app.web.records.cases import CASE
from tests.support.answering import issue_stored
from tests.support.yaml_files import load_yaml

SAMPLE = samples_directory() / "tender-seleksi" / "barang-di-atas-100-miliar-ditetapkan-pa.yaml"


@pytest.fixture
def package(program: TestClient) -> str:
    """The address of a package whose winner the PA appoints."""
    case = load_yaml(SAMPLE.read_text(encoding="utf-8"))
    begun = program.post("/api/kasus", json={**case, "tanggal": str(case["tanggal"])})
    assert begun.status_code == 201, begun.text
    return f"/paket/{begun.json()['id']}"


def signed(program: TestClient, package: str, **said: str) -> str:
    """What stands in the box of the signature after somebody has signed what they saw."""
    seal = fromstring(program.get(f"{package}/tinjauan").text).xpath("//input[@name='segel']/@value")[0]
    answer = program.post(f"{package}/tinjauan", data={"segel": seal, **said})
    assert answer.status_code == 200, answer.text
    return box(program, package)


def box(program: TestClient, package: str) -> str:
    return words_of(program.get(f"{package}/tinjauan").text, "persetujuan-hukum")


def test_what_is_unusual_in_a_package_comes_first(program: TestClient, package: str) -> None:
    page = words_of(program.get(f"{package}/tinjauan").text, "main")
    law, readings, papers = (
        page.index(title) for title in ("Hukum nasional berkata lain", "Yang tidak dijawab jelas", "Naskah yang kata")
    )
    assert law < readings < papers
    assert "Dapat juga dibaca" in page


def test_a_signature_lapses_when_an_answer_changes_and_says_what_did(program: TestClient, package: str) -> None:
    assert "Disetujui Staf Contoh" in signed(program, package, putusan="setuju")
    address = f"/api/kasus/{package.rpartition('/')[2]}"
    assert program.patch(address, json={"fakta.jumlah_penawaran": 7}).status_code == 200
    lapsed = box(program, package)
    assert "Persetujuan Staf Contoh gugur" in lapsed
    assert re.search(r"Jumlah penawaran: \d 7 ", lapsed)
    assert re.search(r"[1-9]\d* naskah karena itu berbunyi lain", lapsed)
    assert "Disetujui" in signed(program, package, putusan="setuju")


def test_approval_lapses_only_for_its_own_words_and_keeps_its_note(own_folder, program):
    desk = Desk.open(own_folder)
    desk.begin(CASE, "Ani")
    desk.sign(1, "Sari", desk.review(1).seal, agreed=True, note="Sudah sesuai")
    desk.issue(1, "Ani", "hps")
    health, *others = desk.settings.read()["profil"]["perangkat_daerah"]
    others = [{**one, "nama": f"{one['nama']} Baru"} for one in others]
    unused = {"tembusan": {"kuitansi": ["Berkas"]}, "halaman": {"tepi_mm": {"kiri": 30}}}
    desk.settings.change({"perangkat_daerah": [health, *others], **unused})
    desk.fill(1, "Ani", {"isian.kuitansi.tanggal": "2020-08-03", "kasus": "nama-lain"})
    assert not desk.review(1).has_changed

    health["pejabat"]["ppk"]["nama"] = "Budi Baru"
    desk.settings.change({"perangkat_daerah": [health, *others]})
    assert not desk.review(1).has_changed  # the issued HPS binds that name, so no draft prints another

    desk.settings.change({"kantor": {"tempat": "Juai"}})
    review = desk.review(1)
    assert [(change.then, change.now) for change in review.differences()] == [("Paringin", "Juai")]
    assert any("Paringin" in change.then and "Juai" in change.now for change in review.list_reworded())

    desk.fill(1, "Ani", {"fakta.perlu_pendampingan": True})
    lapsed = box(program, "/paket/1")
    assert "Persetujuan Sari gugur Catatannya: Sudah sesuai" in lapsed
    assert "Pendampingan penyusunan HPS dan rancangan kontrak: tidak diperlukan diperlukan" in lapsed


def rename_official(desk, name):
    health, *others = desk.settings.read()["profil"]["perangkat_daerah"]
    health["pejabat"]["ppk"]["nama"] = name
    desk.settings.change({"perangkat_daerah": [health, *others]})


def test_a_closed_package_keeps_the_state_of_its_approval(own_folder):
    desk = Desk.open(own_folder)
    for number in (1, 2):
        desk.begin(CASE | {"kasus": f"k{number}"}, "Ani")
        desk.sign(number, "Sari", desk.review(number).seal, agreed=True, note="")
    desk.closing.archive(1, "Ani", "Selesai")
    rename_official(desk, "Budi Baru")
    lapsed = desk.review(2).to_dict()["perubahan"]
    desk.closing.cancel(2, "Ani", "Tidak jadi")
    rename_official(desk, "Nama PPK Contoh")
    assert desk.review(2).to_dict()["perubahan"] == lapsed != []
    rename_official(desk, "Cici Baru")
    assert (desk.review(1).has_changed, desk.review(1).unchecked) == (False, [])
    desk.closing.reopen(1, "Ani", "Belum selesai")
    assert desk.review(1).has_changed


def test_an_approval_closed_by_an_earlier_release_is_not_compared(own_folder):
    clock = (datetime(2020, 7, 1, tzinfo=UTC) + timedelta(minutes=at) for at in count())
    desk = evolve(Desk.open(own_folder), now=clock.__next__)
    desk.begin(CASE, "Ani")
    desk.sign(1, "Sari", desk.review(1).seal, agreed=True, note="")
    Closing(desk).archive(1, "Ani", "Selesai")
    rename_official(desk, "Budi Baru")
    assert not desk.review(1).has_changed
    assert "Harga Perkiraan Sendiri (HPS)" in desk.review(1).unchecked


@pytest.mark.lama
def test_only_papers_issued_as_approved_are_spared_a_later_profile(own_folder):
    desk = Desk.open(own_folder)
    for number in (1, 2):
        desk.begin(load_unnumbered(PURCHASE) | {"kasus": f"k{number}", "pejabat": {}}, "Ani")
        desk.sign(number, "Sari", desk.review(number).seal, agreed=True, note="")
    assert issue_all(desk, 1) == []
    rename_official(desk, "Budi Baru")
    issue_stored(desk, 2, "Ani", list(desk.package(2).produced))  # the gate asks about the lapsed approval
    assert [desk.review(number).has_changed for number in (1, 2)] == [False, True]


def test_a_package_is_returned_with_a_note_and_not_without(program: TestClient, package: str) -> None:
    seal = {"segel": "apa saja", "putusan": "kembali", "catatan": " "}
    refused = program.post(f"{package}/tinjauan", data=seal)
    assert (refused.status_code, words_of(refused.text, "salah")) == (422, "Tulis apa yang perlu diperbaiki.")
    returned = signed(program, package, putusan="kembali", catatan="HPS belum bertanggal")
    assert "Dikembalikan Staf Contoh" in returned
    assert "HPS belum bertanggal" in returned
    assert "HPS belum bertanggal" in program.get(package).text


def test_nobody_signs_what_has_changed_since_they_read_it(program: TestClient, package: str) -> None:
    seal = fromstring(program.get(f"{package}/tinjauan").text).xpath("//input[@name='segel']/@value")[0]
    program.patch(f"/api/kasus/{package.rpartition('/')[2]}", json={"fakta.jumlah_penawaran": 7})
    assert program.post(f"{package}/tinjauan", data={"segel": seal, "putusan": "setuju"}).status_code == 412
    assert "Disetujui" not in box(program, package)


def test_the_review_is_a_word_file_too(program: TestClient, package: str) -> None:
    sheet = program.get(f"{package}/tinjauan/lembar-tinjauan.docx").content
    assert "LEMBAR TINJAUAN" in "\n".join(one.text.upper() for one in Document(BytesIO(sheet)).paragraphs)


def test_a_sentence_that_a_rule_chose_leads_to_its_row(program: TestClient, package: str) -> None:
    page = fromstring(program.get(f"{package}/naskah/bahp/tinjau").text)
    (number, *_) = page.xpath("//span[contains(., 'Pagu anggaran paket') and @class='aturan']/@data-a")
    (note,) = page.xpath("//section[contains(concat(' ', @data-a, ' '), $number)]", number=f" {number} ")
    assert "Pejabat yang menetapkan pemenang" in note.text_content()
    assert note.xpath(".//a/@href") == ["/peraturan/tender-seleksi#b11"]
