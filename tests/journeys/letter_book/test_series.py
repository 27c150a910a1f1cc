"""A series is the shared counter: in refusals, on the page of numbers and after a restore."""

import re

import pytest
from lxml import html

from pbj_rules import InputError, Office
from pbj_rules.cli.main import main
from pbj_rules.office.backup import back_up, restore
from tests.journeys.customised_office.office import read_profile, write_profile
from tests.journeys.letter_book.office import (
    UNIT,
    WHO,
    list_codes,
    load_case,
    make_purchase,
    open_client,
    open_desk,
    set_pattern,
)


def list_books(client):
    page = html.fromstring(client.get("/nomor").text)
    return [" ".join(line.text_content().split()) for line in page.xpath("//*[@id='deret']/following::section//li")]


@pytest.mark.parametrize("typed", ["000.3/002/DISDIK/2026", "000.3/2/DISDIK/2026", "000.3 / 002 / disdik / 2026"])
def test_a_number_of_another_case_and_kind_is_refused(folder, typed):
    office, case = Office.open(folder), load_case("typed-number")
    office.render(load_case("first"), final=True)
    case["isian"]["nota-pesanan"]["nomor"] = typed
    with pytest.raises(InputError, match="`bast-pembelian` tahun 2026 milik kasus `first`") as refusal:
        office.render(case, final=True)
    assert [(problem.kode, problem.path) for problem in refusal.value.problems] == [
        ("nomor-sudah-dipakai", "isian.nota-pesanan.nomor")
    ]
    assert len(office.numbers()) == 3


def test_a_number_outside_the_pattern_is_refused_in_its_book_too(folder):
    office, first, second = Office.open(folder), make_purchase("a"), make_purchase("b")
    first["isian"]["kuitansi"]["nomor"] = second["isian"]["nota-pesanan"]["nomor"] = "17-KHUSUS-2026"
    office.render(first, final=True)
    with pytest.raises(InputError, match="sudah dipakai `kuitansi` kasus `a`"):
        office.render(second, final=True)


def test_the_page_tells_of_the_repeat_before_it_refuses(folder):
    desk = open_desk(folder, "2026-12-02")
    Office(desk.office()).render(load_case("first"), final=True)
    package = desk.begin(load_case("typed-number"), WHO)
    assert "dalam deret yang sama" in open_client(desk).get(f"/paket/{package.id}/naskah/nota-pesanan").text
    with pytest.raises(InputError, match="sudah diberikan kepada naskah lain"):
        desk.issue(package.id, WHO, "nota-pesanan")


def test_a_running_number_of_an_earlier_pattern_is_not_in_the_book(folder):
    set_pattern(folder, "027/{urut}/{kode}/{unit}/{tahun}").render(
        make_purchase("a"), only=["nota-pesanan"], final=True
    )
    office, case = set_pattern(folder, "000.3/{urut}/{unit}/{tahun}"), make_purchase("b")
    case["isian"]["kuitansi"]["nomor"] = "000.3/1/DISDIK/2026"
    assert office.render(case, final=True)[-1].nomor == "000.3/1/DISDIK/2026"


def test_a_pattern_without_a_unit_gives_all_papers_one_series(folder):
    office = set_pattern(folder, "{urut}/{tahun}")
    papers = [
        *office.render(load_case("late"), only=["hps"], final=True),
        *office.render(load_case("first"), final=True),
    ]
    assert [paper.nomor for paper in papers] == ["1/2026", "2/2026", "3/2026", "4/2026"]
    assert all("nomor-ganda" not in list_codes(paper) for paper in papers)


def test_the_page_has_one_true_line_for_each_book(folder, capsys):
    desk = open_desk(folder, "2026-12-02")
    client = open_client(desk)
    desk.continue_series(148, WHO)
    assert list_books(client) == ["Deret yang belum dipakai, 2026: mulai dari 148"]
    Office(desk.office()).render(load_case("first"), final=True)
    book = "Naskah bernomor 000.3/…/DISDIK/2026, 2026: berikutnya 151 (terakhir 150)"
    assert list_books(client) == ["Deret yang belum dipakai, 2026: mulai dari 148", book]
    assert main(["register", "--kantor", str(folder), "--deret"]) == 0
    assert capsys.readouterr().out.count("151") == 1
    kinds = ["bast-pembelian", "kuitansi", "nota-pesanan"]
    rows = [{"unit": UNIT, "naskah": kind, "tahun": 2026, "terakhir": 150, "berikut": 151} for kind in kinds]
    start = {"unit": None, "naskah": None, "tahun": 2026, "terakhir": 0, "berikut": 148}
    assert client.get("/api/deret").json()["deret"] == [start, *rows]


def test_a_start_that_the_only_book_has_passed_is_not_listed(folder):
    write_profile(folder, read_profile(folder) | {"nomor": {"pola": "{urut}/PBJ"}, "nomor_menurut_pola": True})
    desk = open_desk(folder, "2026-12-02")
    desk.continue_series(148, WHO)
    assert list_books(open_client(desk)) == ["Naskah bernomor …/PBJ, semua tahun: berikutnya 148"]
    Office(desk.office()).render(load_case("first"), final=True)
    assert list_books(open_client(desk)) == ["Naskah bernomor …/PBJ, semua tahun: berikutnya 151 (terakhir 150)"]


def test_the_next_number_passes_over_one_that_is_printed(folder):
    case = make_purchase("a")
    case["isian"]["nota-pesanan"]["nomor"] = "X/2/DISDIK/2026"
    Office.open(folder).render(case, only=["nota-pesanan"], final=True)
    office = set_pattern(folder, "X/{urut}/{unit}/{tahun}")
    office.render(make_purchase("b"), only=["nota-pesanan"], final=True)
    (book,) = open_desk(folder, "2026-12-02").series().buku
    (order,) = office.render(make_purchase("c"), only=["nota-pesanan"], final=True)
    assert (book.berikut, order.nomor) == (3, "X/3/DISDIK/2026")


@pytest.mark.parametrize("paper", ["hps", None])
def test_a_book_that_is_named_cannot_be_turned_back(folder, paper):
    desk = open_desk(folder, "2026-12-02")
    Office(desk.office()).render(load_case("first"), final=True)
    with pytest.raises(InputError, match="sudah sampai nomor 3"):
        desk.continue_series(2, WHO, unit=UNIT, paper=paper)


def test_a_restore_names_each_book_once(folder):
    office = Office.open(folder)
    office.render(load_case("first"), final=True)
    office.render(load_case("late"), final=True)
    back_up(office, folder.parent / "cadangan.sqlite")
    inventory = restore(folder.parent / "cadangan.sqlite", folder.parent / "pulih")
    assert inventory.list_contents()[0][1] == [f"2026, {UNIT}, naskah bernomor 000.3/…/DISDIK/2026: 20"]


def test_the_register_lists_a_day_in_the_order_of_its_numbers(folder, capsys):
    Office.open(folder).render(load_case("first"), final=True)
    assert main(["register", "--kantor", str(folder)]) == 0
    assert re.findall(r"000\.3/(\d+)", capsys.readouterr().out) == ["001", "002", "003"]
