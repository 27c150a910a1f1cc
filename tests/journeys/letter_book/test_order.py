"""Papers that are issued together are numbered by date, and within a day the cited one first."""

from itertools import permutations

import pytest

from pbj_rules import InputError, Office
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from tests.app.packages_in_work import load_unnumbered
from tests.journeys.customised_office.office import read_profile, write_profile
from tests.journeys.letter_book.office import (
    FILLED_SAMPLES,
    INPUTS,
    WHO,
    list_codes,
    load_case,
    make_purchase,
    open_desk,
    read_text,
    set_pattern,
)
from tests.support.trials import subset


def read_running(paper):
    return int(paper.nomor.split("/")[1])


def require_in_order(papers):
    numbered = sorted((paper for paper in papers if paper.nomor), key=read_running)
    assert [read_running(paper) for paper in numbered] == list(range(1, len(numbered) + 1))
    assert [paper.tanggal for paper in numbered] == sorted(paper.tanggal for paper in numbered)
    texts = {paper.nomor: read_text(paper) for paper in numbered}
    for citing, cited in permutations(numbered, 2):
        if citing.tanggal == cited.tanggal and cited.nomor in texts[citing.nomor]:
            assert read_running(cited) < read_running(citing) or citing.nomor in texts[cited.nomor], (
                citing.id,
                cited.id,
            )


@pytest.mark.parametrize("route", subset(["library", "desk", "command"], ["library"]))
@pytest.mark.parametrize("day", ["2026-12-09", "2026-12-10"])
def test_a_payment_follows_the_letter_that_it_cites(folder, route, day):
    case = load_case("late")
    case["isian"]["perhitungan-denda"]["tanggal"] = day
    if route == "desk":
        desk = open_desk(folder, "2026-12-10")
        package = desk.begin(case, WHO)
        desk.paper_sets.issue(package.id, WHO, [paper.id for paper in package.papers])
        case = desk.package(package.id).stored.file
    elif route == "command":
        file = folder.parent / "late.yaml"
        file.write_text(
            (INPUTS / "late.yaml").read_text().replace("denda: {tanggal: '2026-12-09", f"denda: {{tanggal: '{day}")
        )
        assert main(["run", str(file), "--kantor", str(folder), "--final", "--out", str(folder.parent / "o")]) == 0
    papers = {paper.id: paper for paper in Office.open(folder).render(case, final=True)}
    assert papers["perhitungan-denda"].nomor in read_text(papers["ba-pembayaran"])
    assert read_running(papers["ba-pembayaran"]) == read_running(papers["perhitungan-denda"]) + 1
    require_in_order(papers.values())


def test_with_a_month_the_register_does_not_question_itself(folder):
    office = set_pattern(folder, "000.3/{urut}/SURAT/{unit}/{bulan_romawi}/{tahun}")
    case = load_case("late")
    for paper in office.render(case, final=True):
        if paper.nomor:
            case["isian"].setdefault(paper.id, {})["nomor"] = paper.nomor
    assert "nomor-urut-mundur" not in [finding.id for finding in office.prepare(case).result.pemeriksaan]


@pytest.mark.lama
@pytest.mark.parametrize("sample", FILLED_SAMPLES)
def test_every_sample_is_numbered_in_order(same_path, sample):
    folder = same_path / "kantor"
    write_office(folder)
    write_profile(folder, read_profile(folder) | {"nomor": {"pola": "B/{urut:03}/BUKU"}})
    office = Office.open(folder)
    try:
        papers = office.render(load_unnumbered(sample), final=True)
    except InputError:  # it only shows a decision, and its papers have blanks
        assert not office.numbers()
    else:
        require_in_order(paper for paper in papers if paper.nomor.startswith("B/"))


def test_a_correction_and_a_new_paper_are_one_set(folder):
    office, case = Office.open(folder), make_purchase("koreksi")
    (order,) = office.render(case, only=["nota-pesanan"], final=True)
    case["isian"]["nota-pesanan"] |= {
        "tanggal": "2026-12-03",
        "koreksi": {"nomor": order.nomor, "sebab": "salah tanggal"},
    }
    case["isian"] |= {"bast-pembelian": {"tanggal": "2026-12-03"}, "kuitansi": {"tanggal": "2026-12-04"}}
    papers = office.render(case, final=True)
    assert [read_running(paper) for paper in papers] == [2, 3, 4]
    assert all("nomor" not in list_codes(paper) for paper in papers)


def test_a_set_that_is_refused_uses_no_number(folder):
    office, case = Office.open(folder), load_case("late")
    del case["isian"]["ba-pembayaran"]["tagihan"]
    with pytest.raises(InputError):
        office.render(case, final=True)
    assert office.numbers() == ()


def test_a_host_is_asked_in_the_order_of_the_case(folder):
    asked = []

    def give(letter, new):
        if new and letter.paper not in asked:
            asked.append(letter.paper)
        return asked.index(letter.paper) + 1 if letter.paper in asked else None

    Office.open(folder).prepare(load_case("late"), numbers=give).render(final=True)
    assert asked[-2:] == ["ba-pembayaran", "perhitungan-denda"]
