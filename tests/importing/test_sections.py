"""The sections of a RAB become those of the HPS."""

import pytest

from tests.importing.bills import HEAD, ORDER, ROW, propose

SUM = "|Jumlah||||1.000.000\n"
SECOND = "2" + ROW[1:]


@pytest.mark.parametrize(
    ("text", "sections"),
    [
        (f"I|Tanah\n{ROW}II|Pagar\n{ROW}", ["Tanah", "Pagar"]),
        (f"I. Tanah\n{ROW}II. Pagar\n{ROW}", ["Tanah", "Pagar"]),
        (f"|TANAH\n{ROW}|PAGAR\n{ROW}", ["TANAH", "PAGAR"]),
        (f"|DIVISI 1\n{ROW}{SUM}|DIVISI 2\n|Jumlah||||0\n|DIVISI 3\n{ROW}", ["DIVISI 1", "DIVISI 3"]),
        (f"|Bahan\n{ROW}|Upah\n{ROW}", ["Bahan", "Upah"]),
        (f"I|Tanah||||1.000.000\n{ROW}II|Pagar||||1.000.000\n{ROW}", ["Tanah", "Pagar"]),
        (f"1|Tanah\n1.{ROW}{SUM}2|Pagar\n2.{ROW}{SUM}|Total||||2.000.000", ["Tanah", "Pagar"]),
        (
            f"A|Desa Satu\nI|Tanah\n{ROW}II|Pagar\n{ROW}B|Desa Dua\nI|Tanah\n{ROW}",
            ["Desa Satu: Tanah", "Desa Satu: Pagar", "Desa Dua: Tanah"],
        ),
        (
            f"|DESA SATU\n|TANAH\n{ROW}|PAGAR\n{ROW}|DESA DUA\n|TANAH\n{ROW}",
            ["DESA SATU: TANAH", "DESA SATU: PAGAR", "DESA DUA: TANAH"],
        ),
        (f"I|Desa Satu\nI|Tanah\n{ROW}{SUM}II|Desa Dua\nI|Tanah\n{ROW}", ["Desa Satu: Tanah", "Desa Dua: Tanah"]),
        (
            f"I|Gedung\nH|Listrik\n{ROW}{SUM}I|Lainnya\n{ROW}II|Pagar\n{ROW}",
            ["Gedung: Listrik", "Gedung: Lainnya", "Pagar"],
        ),
        (f"|PAGAR KANTOR\nI|Tanah\n{ROW}II|Tiang\n{ROW}", ["Tanah", "Tiang"]),
        (f"I|Tanah\n{ROW}{SUM}|LANJUTAN\n{HEAD}{SECOND}", ["Tanah", "Tanah"]),
        (f"I|Tanah\n{ROW}II|Mobilisasi|1|Ls|5.000|5.000\n", ["Tanah", None]),
        (f"I|Tanah\n{ROW}{SUM}|Keuntungan||||100.000\n|Total||||1.100.000", ["Tanah", None]),
        (f"{ROW[1:]}|Merek Contoh\n{ROW[1:]}|Catatan: harga pasar\n{ROW}", [None, None, None]),
    ],
)
def test_each_item_has_its_section(text, sections):
    rows, account = propose(HEAD + text)
    assert [row.get("bagian") for row in rows] == sections
    assert ("Bagian dari berkas" in account) == any(sections)


def test_a_section_may_have_its_own_headings():
    rows, _ = propose(f"A. Tanah\n{HEAD}{ROW}B. Pagar\n{HEAD}{ROW}")
    assert [row["bagian"] for row in rows] == ["Tanah", "Pagar"]


def test_a_column_of_sections_wins_but_a_similar_heading_is_none():
    text = "Uraian|Vol|Harga Satuan|{}\nTANAH\nGalian|2|5.000|Depan"
    assert propose(text.format("Bagian"))[0][0]["bagian"] == "Depan"
    assert propose(text.format("Lokasi Pekerjaan"))[0][0]["bagian"] == "TANAH"


def test_a_table_without_a_field_for_sections_gets_none():
    rows, account = propose(f"{HEAD}I|Tanah\n{ROW}", ORDER)
    assert ("bagian" in rows[0], "Bagian dari" in account) == (False, False)
