"""The pattern decides the series: papers whose numbers it cannot tell apart share a counter."""

from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from datetime import date, timedelta
from functools import cache
from io import BytesIO
from random import Random

import docx
import pytest

from pbj_rules import Desk, InputError, Office
from pbj_rules.cli.main import main
from pbj_rules.documents.papers.numbering import spell_number
from pbj_rules.office.model import get_parts
from pbj_rules.office.series import continue_series, report_series
from pbj_rules.runtime.resources import samples_directory
from pbj_rules.store.counting.case_numbers import CaseNumbers
from tests.journeys.customised_office.office import read_profile, write_profile
from tests.office.series import HEALTH, take_next
from tests.office.stores import NOW
from tests.support.answering import ANSWER, refuse
from tests.support.office_fixtures import folder_at_same_path  # noqa: F401
from tests.support.trials import subset

ONE_BOOK, BY_UNIT = "000.3/{urut}/{tahun}", "000.3.3/{urut}/{unit}/{tahun}"
TENDER = samples_directory() / "proses-utama/tender-yang-diketik.yaml"
EDUCATION = "Dinas Pendidikan"
PLACEHOLDERS = ("{kode}", "{unit}", "{pokja}", "{bulan}", "{bulan_romawi}", "{tahun}")
# Each is issued from a bare case: one under the office's letterhead, two under the department's.
NOTES = {"nota-kantor": "kantor", "nota-dinas": "perangkat-daerah", "memo-dinas": "perangkat-daerah"}
ANNEX = {"nomor-ganda": "Lampiran memakai nomor naskah induknya"}


def open_with(folder, pattern, register=None, **more):
    write_profile(folder, read_profile(folder) | {"nomor": {"pola": pattern, "unit": "PBJ", **more}})
    return Office.open(folder, register=register)


@cache
def build_note():
    """A Word file holds the time of saving, so the cache would not know a second one as the same template."""
    document = docx.Document()
    document.add_paragraph("Nomor {{ nomor }}, {{ tanggal | tanggal_panjang }}")
    document.sections[0].footer.paragraphs[0].text = "{{p kaki }}"
    saved = BytesIO()
    document.save(saved)
    return saved.getvalue()


def add_notes(folder):
    for paper, letterhead in NOTES.items():
        (folder / f"naskah/{paper}.docx").write_bytes(build_note())
        fields = f"pelengkap: {{judul: Nota, kapan: bila perlu}}\ntahap: bebas\nkop: {letterhead}\nisian: {{}}\n"
        (folder / f"isian/{paper}.yaml").write_text(fields, encoding="utf-8")


def issue_notes(office, name, papers, day, unit=HEALTH, group="Pokja 1", typed=None, reasons=None):
    package = {"nama": name, "perangkat_daerah": unit, "kelompok_kerja": group}
    entries = {paper: {"tanggal": day, "nomor": (typed or {}).get(paper)} for paper in papers}
    case = {"kasus": name, "sop": "perencanaan-pengadaan", "tanggal": day, "paket": package, "isian": entries}
    case["alasan"] = reasons
    return office.prepare(case).render(papers, final=True)


def list_running(papers):
    return [int(paper.nomor.split("/")[1]) for paper in papers]


def test_one_book_counts_a_whole_tender_through(folder):
    office = open_with(folder, ONE_BOOK)
    papers = [paper for paper in office.prepare(TENDER).render(final=True) if paper.nomor]
    assert sorted(list_running(papers)) == list(range(1, len(papers) + 1))
    assert {(series.terakhir, series.berikut) for series in report_series(get_parts(office)).deret} == {
        (len(papers), len(papers) + 1)
    }


def test_a_stored_tender_has_one_book_for_each_letterhead(folder):
    open_with(folder, BY_UNIT)
    desk = Desk.open(folder)
    package = desk.begin(TENDER, "Staf")
    by_unit = defaultdict(list)
    for paper in desk.paper_sets.issue(package.id, "Staf", [paper.id for paper in package.papers]):
        if paper.nomor:
            by_unit[paper.nomor.split("/")[2]] += list_running([paper])
    assert by_unit.keys() == {"PBJ", "DINAS-KESEHATAN"}
    for numbers in by_unit.values():
        assert sorted(numbers) == list(range(1, len(numbers) + 1))


@pytest.mark.parametrize(
    ("pattern", "expected"), [("027/{urut}/{kode}/{tahun}", [1, 2, 3]), ("027/{urut}/{kode}/{unit}/{tahun}", [1, 1, 1])]
)
def test_agencies_share_a_counter_unless_the_pattern_names_them(folder, pattern, expected):
    office = open_with(folder, pattern)
    units = HEALTH, EDUCATION, office.profile.kantor.nama
    assert take_next(office, *units, paper="ba-penetapan-pemenang") == expected


def test_merged_series_continue_above_the_highest_and_split_ones_above_their_own(folder):
    apart = "027/{urut}/{kode}/{unit}/{tahun}"
    office = open_with(folder, apart)
    assert take_next(office, HEALTH, HEALTH, HEALTH, EDUCATION) == [1, 2, 3, 1]
    assert take_next(open_with(folder, ONE_BOOK), EDUCATION, paper="hps") == [4]
    assert take_next(open_with(folder, apart), EDUCATION, HEALTH) == [2, 4]


def test_a_starting_point_of_one_kind_moves_the_whole_book(folder):
    office = open_with(folder, ONE_BOOK)
    continue_series(get_parts(office), 147, "Admin", NOW, 2020, None, "hps")
    assert take_next(office, HEALTH, EDUCATION) == [147, 148]


def test_a_number_that_another_kind_once_printed_is_passed_over(folder):
    add_notes(folder)
    pattern, day = "027/{urut}/{kode}/{tahun}", date(2026, 3, 2)
    office = open_with(folder, pattern, kode={"nota-dinas": "ND"})
    (first,) = issue_notes(office, "a", ["nota-dinas"], day)
    office = open_with(folder, pattern, kode={"memo-dinas": "ND"})
    (second,) = issue_notes(office, "b", ["memo-dinas"], day)
    assert (first.nomor, second.nomor) == ("027/1/ND/2026", "027/2/ND/2026")


def test_a_typed_number_is_not_handed_out_and_an_annex_may_repeat_one(folder):
    add_notes(folder)
    office, day = open_with(folder, ONE_BOOK), date(2026, 3, 2)
    for name, typed in (("a", "nota-kantor"), ("b", "memo-dinas")):
        number = f"000.3/{report_next(office)}/2026"
        papers = issue_notes(office, name, list(NOTES), day, typed={typed: number})
        assert len({paper.nomor for paper in papers}) == 3
    (main_paper,) = issue_notes(office, "c", ["nota-dinas"], day)
    (annex,) = issue_notes(office, "c", ["memo-dinas"], day, typed={"memo-dinas": main_paper.nomor}, reasons=ANNEX)
    assert annex.nomor == main_paper.nomor == "000.3/7/2026"
    assert "nomor-ganda" not in [warning.kode for warning in annex.peringatan]
    assert report_series(get_parts(office)).ganda == ()


def report_next(office):
    return max((series.berikut for series in report_series(get_parts(office)).deret), default=1)


def test_a_host_that_counts_each_kind_apart_is_refused(folder):
    prepared = open_with(folder, ONE_BOOK).prepare(TENDER, issued=[], numbers=lambda *_: 1)
    (problem,) = refuse(lambda: prepared.render(["laporan-reviu-spek-rab", "hps"], final=True))
    assert (problem.kode, problem.path) == ("nomor-sudah-dipakai", "numbers")


def test_the_upgrade_lists_what_was_given_twice(folder, monkeypatch, capsys):
    add_notes(folder)
    office, day = open_with(folder, ONE_BOOK), date(2026, 3, 2)
    with monkeypatch.context() as patch:
        patch.setattr(CaseNumbers, "begin", lambda *_: None)  # as 0.8.0 counted
        questions = refuse(lambda: issue_notes(office, "lama", list(NOTES), day))
        reasons = {problem.path.removeprefix("alasan."): ANSWER for problem in questions}
        issue_notes(office, "lama", list(NOTES), day, reasons=reasons)
    assert main(["upgrade", str(folder)]) == 0
    (note,) = [line for line in capsys.readouterr().out.splitlines() if "nomor ganda" in line]
    assert note.count("000.3/1/2026 (kasus lama)") == 3
    assert all(paper in note for paper in NOTES)
    assert list_running(issue_notes(office, "baru", list(NOTES), day)) == [2, 3, 4]


def draw_pattern(random):
    parts = random.sample(PLACEHOLDERS, random.randint(0, 4))
    return "/".join(["027", random.choice(["{urut}", "{urut:03}"]), *parts])


def name_series(pattern, paper, unit, day):
    """What the pattern prints of a paper, apart from what any two may share."""
    letterhead = "kantor" if NOTES[paper] == "kantor" else unit
    traits = {"{kode}": paper, "{unit}": letterhead, "{tahun}": day.year}
    return pattern, *(trait for placeholder, trait in traits.items() if placeholder in pattern)


@pytest.mark.parametrize("seed", subset(range(40), range(2)))
@pytest.mark.sample(2)
def test_no_number_repeats_and_no_series_has_a_gap(folder, address, seed):
    random = Random(seed)
    add_notes(folder)
    pattern = draw_pattern(random)
    offices = [open_with(folder, pattern, address) for _ in range(2)]
    work = []
    for number in range(12):
        day = random.choice([date(2026, 11, 30), date(2026, 12, 30), date(2027, 1, 4)])
        unit = random.choice([HEALTH, EDUCATION])
        papers = random.sample(list(NOTES), random.randint(1, 3))
        work.append((offices[number % 2], f"k{number}", papers, day, unit, f"Pokja {random.randint(1, 2)}"))
    with ThreadPoolExecutor(2) as clerks:
        issued = list(clerks.map(lambda task: issue_notes(*task), work))

    numbers = [paper.nomor for papers in issued for paper in papers]
    assert len(set(numbers)) == len(numbers), pattern
    series = defaultdict(list)
    for (_, _, _, day, unit, _), papers in zip(work, issued, strict=True):
        for paper in papers:
            series[name_series(pattern, paper.id, unit, day)] += list_running([paper])
    for name, running in series.items():
        assert sorted(running) == list(range(1, len(running) + 1)), name


def read_next(desk, pattern, paper, unit, day):
    """Return the next number that the page of numbers gives for a paper's series."""
    letterhead = desk.office().profile.kantor.nama if NOTES[paper] == "kantor" else unit
    found = []
    for series in desk.series().buku:
        is_of_year = series.tahun == day.year or "{tahun}" not in pattern
        if is_of_year and series.unit in (None, letterhead) and series.naskah in (None, paper):
            found.append(series.berikut)
    assert len(found) <= 1, pattern
    return found[0] if found else 1


@pytest.mark.parametrize("seed", subset(range(40), range(2)))
@pytest.mark.sample(2)
def test_sets_with_typed_numbers_rise_with_their_dates(folder, address, seed):
    random = Random(seed)
    add_notes(folder)
    pattern = draw_pattern(random)
    office = open_with(folder, pattern, address)
    desk, printed = Desk(lambda: office, lambda: NOW), {}
    for number in range(10):
        name, unit = f"k{number}", random.choice([HEALTH, EDUCATION])
        papers = random.sample(list(NOTES), random.randint(1, 3))
        days = {paper: date(2026, 12, 28) + timedelta(random.randint(0, 6)) for paper in papers}
        series = {paper: name_series(pattern, paper, unit, days[paper]) for paper in papers}
        due = {series[paper]: read_next(desk, pattern, paper, unit, days[paper]) for paper in papers}
        first = min(papers, key=days.get)
        if series[first] in printed and random.random() < 0.5:
            with pytest.raises(InputError, match="sudah diberikan kepada naskah lain"):
                issue_dated(office, name, days, unit, {first: random.choice(printed[series[first]])})
        typed = {}
        if list(days.values()).count(days[first]) == 1 and random.random() < 0.4:
            due[series[first]] += random.randint(0, 3)
            letterhead = office.profile.kantor.nama if NOTES[first] == "kantor" else unit
            running = str(due[series[first]])
            typed[first] = spell_number(office.profile, first, days[first], running, letterhead, "Pokja 1")
        issued = issue_dated(office, name, days, unit, typed)
        for paper in sorted(issued, key=lambda paper: (paper.tanggal, list_running([paper]))):
            assert list_running([paper]) == [due[series[paper.id]]], (pattern, name, paper.id)
            due[series[paper.id]] += 1
            printed.setdefault(series[paper.id], []).append(paper.nomor)
    assert report_series(get_parts(office)).ganda == ()


def issue_dated(office, name, days, unit, typed):
    package = {"nama": name, "perangkat_daerah": unit, "kelompok_kerja": "Pokja 1"}
    entries = {paper: {"tanggal": day, "nomor": typed.get(paper)} for paper, day in days.items()}
    case = {"kasus": name, "sop": "perencanaan-pengadaan", "tanggal": "2026-12-28", "paket": package, "isian": entries}
    return office.prepare(case).render(list(days), final=True)
