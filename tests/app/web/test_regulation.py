"""The regulation beside its rules: each row's own words, what runs, and where national law says otherwise."""

from __future__ import annotations

from starlette.testclient import TestClient

from tests.app.web.pages import words_of


def test_a_row_stands_beside_its_rule_with_its_basis_and_where_it_leads(program: TestClient) -> None:
    row = words_of(program.get("/peraturan/tender-seleksi").text, "b8")
    assert "a. Jika jumlah peserta terpenuhi maka dilanjutkan dengan pembukaan dokumen" in row
    assert "Pokja Pemilihan · 1 hari" in row
    assert "Kurang bila jumlah penawaran kurang dari kuorum penawaran tender/seleksi (3) tafsir → baris 9" in row


def test_what_a_row_leaves_open_is_told_with_the_reading_taken_and_the_other(program: TestClient) -> None:
    row = words_of(program.get("/peraturan/tender-seleksi").text, "b8")
    assert "Masalahnya" in row
    assert "Dibaca sebagai" in row
    assert "Dapat juga dibaca" in row


def test_a_row_says_where_national_law_differs_with_its_article(program: TestClient) -> None:
    row = words_of(program.get("/peraturan/tender-seleksi").text, "b8")
    assert "Hukum nasional: Jumlah penawaran agar tender/seleksi dapat dilanjutkan" in row
    assert "Pasal 51 ayat (2) huruf b Perpres 16/2018: " in row


def test_the_law_of_the_day_can_be_read_in_the_same_way(program: TestClient) -> None:
    perbup, law = (
        words_of(program.get(f"/peraturan/tender-seleksi{of}").text, "main") for of in ("", "?hukum=berlaku")
    )
    assert perbup != law


def test_the_flowchart_has_a_place_for_each_row(program: TestClient) -> None:
    assert "#bagan_tender_seleksi_8" in program.get("/peraturan/tender-seleksi").text
    chart = program.get("/peraturan/tender-seleksi?bagan").text
    assert '<g id="bagan_tender_seleksi_8">' in chart


def test_every_sop_can_be_opened_and_no_other(program: TestClient) -> None:
    listed = program.get("/peraturan").text
    assert listed.count('class="nama"') == 13
    assert words_of(program.get("/peraturan/prakualifikasi").text, "h1") == "SOP Prakualifikasi"
    assert program.get("/peraturan/tidak-ada").status_code == 404
