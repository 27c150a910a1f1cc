"""Papers that are previewed, issued and downloaded together."""

from io import BytesIO
from zipfile import ZipFile

import pytest

from pbj_rules import InputError
from pbj_rules.app.desk import StaleError
from pbj_rules.documents.papers import pdf
from tests.app.packages_in_work import PURCHASE, WHO, issue_all, load_unnumbered, read_words
from tests.app.questions import issue_asked
from tests.documents.reading_word import whole_text


@pytest.fixture
def names(desk):
    return [one.id for one in desk.begin(load_unnumbered(PURCHASE), WHO).papers]


def test_a_set_cites_its_own_numbers_in_any_order(desk, names):
    papers = desk.paper_sets.issue(1, WHO, names[::-1])
    assert [one.id for one in papers] == names[::-1]
    assert papers[2].nomor in whole_text(papers[0].content)
    assert sorted(one.issued for one in desk.history(1) if one.issued) == sorted(names)
    assert not desk.package(1).pending
    revision = desk.package(1).revision
    assert [one.content for one in desk.paper_sets.issue(1, WHO, names[::-1])] == [one.content for one in papers]
    assert desk.package(1).revision == revision


def test_a_set_prints_what_single_issues_print(desk, names):
    together = desk.paper_sets.issue(1, WHO, names)
    desk.begin(load_unnumbered(PURCHASE) | {"kasus": "satu-satu"}, WHO)
    assert issue_all(desk, 2) == ["kuitansi"]
    issue_asked(desk, 2, ["kuitansi"], "tagihan-sudah-dibayar")  # it is the same purchase
    for paper, name in zip(together, names, strict=True):
        words = read_words(desk, 2, name)
        for first, second in zip(*(desk.package(at).papers for at in (1, 2)), strict=True):
            words = words.replace(second.nomor or second.kode, first.nomor or first.kode).replace(
                second.kode, first.kode
            )
        assert words == whole_text(paper.content)


@pytest.mark.parametrize("fault", ["blank", "date", "stale", "unknown"])
def test_one_refusal_leaves_no_number_paper_or_event(desk, names, fault):
    if fault == "blank":
        desk.fill(1, WHO, {"penyedia[1].nama": None})
    if fault == "date":  # refused only after all were numbered
        desk.fill(1, WHO, {"isian.kuitansi.tanggal": "2026-12-23"})
    before = desk.register(), desk.events().to_dict(), desk.package(1).revision
    with pytest.raises(StaleError if fault == "stale" else InputError):
        desk.paper_sets.issue(1, WHO, [*names, "spk"] if fault == "unknown" else names, 0 if fault == "stale" else None)
    assert (desk.register(), desk.events().to_dict(), desk.package(1).revision) == before


def test_the_preview_has_each_item_once(desk, names):
    shown = desk.paper_sets.preview(1, names)
    assert (shown.blanks, shown.awaited) == ((), ())
    assert shown.amounts
    assert [one.item for one in desk.paper_sets.preview(1, names[-1:]).awaited][:1] == ["nota-pesanan"]
    desk.fill(1, WHO, {"penyedia[1].nama": None})
    (blank,) = desk.paper_sets.preview(1, names).blanks
    assert (blank.item, blank.papers) == ("penyedia[1].nama", tuple(names[2:]))
    desk.undo(1, WHO)
    issued = desk.paper_sets.issue(1, WHO, names)
    confirmed = {at for one in issued for at in one.usulan} - {"isian.hps.batas_akhir"}  # which only says "none"
    assert confirmed == {at for one in shown.proposals for at in one.item.places}


def test_a_program_issues_a_set(program, names):
    assert program.post("/api/kasus/1/terbit", json={"naskah": []}).status_code == 422
    assert program.post("/api/kasus/1/terbit", json={"naskah": names[-1:]}).status_code == 422  # it cites the others
    state = program.post("/api/kasus/1/terbit", json={"naskah": names}, headers={"If-Match": '"1"'}).json()
    assert {one["keadaan"] for one in state["naskah"]} == {"terbit"}


def test_without_libreoffice_the_zip_is_offered(desk, names, monkeypatch):
    papers = desk.paper_sets.issue(1, WHO, names)
    with ZipFile(BytesIO(desk.paper_sets.download(1, names))) as archive:
        assert [archive.read(name) for name in archive.namelist()] == [one.content for one in papers]
    monkeypatch.setattr(pdf.shutil, "which", lambda _: None)
    monkeypatch.setattr(pdf, "_USUAL_PLACES", ())
    with pytest.raises(InputError, match=r"(?s)LibreOffice.*ZIP"):
        desk.paper_sets.download(1, names, pdf=True)


@pytest.mark.needs("LibreOffice")
def test_one_pdf_has_every_paper_in_order(desk, names):
    from pypdf import PdfReader

    papers = desk.paper_sets.issue(1, WHO, names)
    text = "".join(
        page.extract_text() for page in PdfReader(BytesIO(desk.paper_sets.download(1, names, pdf=True))).pages
    )
    places = ["".join(text.split()).index(one.kode) for one in papers]
    assert places == sorted(places)
