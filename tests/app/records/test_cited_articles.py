"""Review screens and the auditor's index cite an article from the law that holds it, as the review sheet does."""

import re
from io import BytesIO
from zipfile import ZipFile

import pytest

from tests.app.packages_in_work import WHO
from tests.app.web.forms import load_sample
from tests.app.web.pages import words
from tests.support.covering_samples import SAMPLES

CITATION = re.compile(r"Pasal \d+\w?(?:(?!Pasal|Perpres|Perbup|Peraturan)[^.;“”]){0,70}Perpres (?:46/2025|12/2021)")


def list_miscitations(page):
    """Return the articles that a page cites from an amending law. That law's own have Roman numbers."""
    return CITATION.findall(words(page))


def test_the_search_tells_the_two_forms_apart():
    assert list_miscitations("Pasal 51 ayat (2) huruf b Perpres 46/2025")
    assert not list_miscitations("Pasal 51 ayat (2) Perpres 16/2018 sebagaimana diubah dengan Perpres 46/2025")


@pytest.mark.parametrize("law", ["perbup", "national"])
def test_no_review_page_or_index_cites_the_amending_law(desk, program, law):
    if law == "perbup":
        case = load_sample("mulai/kuorum-gagal") | {"tanggal": "2026-06-02", "isian": {}}
    else:
        case = SAMPLES["spk-lengkap-barang"]
    package = desk.begin(case, WHO)
    addresses = ["/paket/1", "/paket/1/tinjauan"]
    for paper in package.papers:
        addresses.append(f"/paket/1/tinjauan?hanya={paper.id}")
        addresses.append(f"/paket/1/naskah/{paper.id}/tinjau")
    pages = {address: program.get(address).raise_for_status().text for address in addresses}
    with ZipFile(BytesIO(program.get("/api/kasus/1/arsip.zip").raise_for_status().content)) as archive:
        (index,) = [name for name in archive.namelist() if name.endswith("indeks.html")]
        pages[index] = archive.read(index).decode()

    assert any("Perpres 16/2018" in page for page in pages.values())
    for address, page in pages.items():
        assert list_miscitations(page) == [], address
