"""An approval holds on whichever day its paper is issued, and lapses for any other change. Every place says so."""

from datetime import date, timedelta
from pathlib import Path

import pytest

from pbj_rules import with_values
from pbj_rules.app.desk import Desk
from pbj_rules.app.issuing.form_day import FormDay
from pbj_rules.app.issuing.preview import SetPreview
from pbj_rules.app.issuing.service import issue_preview
from pbj_rules.app.packages.review_queue import list_waiting
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.issuing.doubts import REVIEWED
from tests import trials
from tests.app.packages_in_work import load_unnumbered
from tests.app.records.paper_review.steps import sign
from tests.app.web.days.diary import Diary
from tests.yaml_files import load_yaml

GENSET = load_yaml((Path(__file__).parents[1] / "inputs/genset.yaml").read_bytes())
CASES = {
    "direct": lambda: load_unnumbered("pengadaan-langsung/spk-lengkap-barang"),
    "tender": lambda: GENSET,
    "selection": lambda: load_unnumbered("proses-utama/seleksi-yang-diketik"),
}


class Approved:
    """Package 1 of a new office, approved as a whole and in some papers, on the page and on sheets."""

    def __init__(self, folder, case, diary, names=None):
        self.folder, self.diary = folder, diary
        write_office(folder / "kantor")
        self.desk = desk = Desk.open(folder / "kantor")
        diary.day = date.fromisoformat(str(case["tanggal"]))
        desk.begin(case, "Staf")
        self.names = names or list(desk.package(1).produced)
        self.seen = {name: paper.text.kata for name, paper in desk.review(1).by_paper.items()}
        desk.sign(1, "Sari", desk.review(1).seal, agreed=True)
        (folder / "paket.docx").write_bytes(desk.review(1).sheet().content)
        for name in self.names:
            sign(desk, name)
            (folder / f"{name}.docx").write_bytes(desk.review(1, [name]).sheet().content)

    def open_form(self, name):
        """Return the check page of a paper on the first day that it need not wait for."""
        package, key = self.desk.package(1), PaperKey.from_name(name)
        while wait := FormDay.open(self.desk, package, [key]).waits.get(key):
            self.diary.day = wait.day
        self.diary.day = package.office.calendar.open_from(self.diary.day)
        return SetPreview.on_day(self.desk, FormDay.open(self.desk, package, [key]), (name,))

    def issue(self, name):
        """Issue a paper from its form, and return whether that called it changed."""
        preview = self.open_form(name)
        issue_preview(preview, "Staf", None, [doubt.key for doubt in preview.doubts])
        return is_doubted(preview)

    def is_sheet_void(self, name):
        return main(["review", "--verify", str(self.folder / f"{name}.docx"), "--kantor", str(self.folder / "kantor")])

    def ask_everywhere(self, name):
        """Return the places that call a paper changed."""
        queued = [paper for line in list_waiting(self.desk.package(1)) for paper in line.papers]
        answers = {
            "review": self.desk.review(1, [name]).has_changed,
            "queue": name in queued,
            "sheet": self.is_sheet_void(name),
            "package": self.desk.review(1).has_changed,
            "package's sheet": self.is_sheet_void("paket"),
        }
        return {place for place, has_changed in answers.items() if has_changed}


def is_doubted(preview):
    return any(doubt.kind == REVIEWED for doubt in preview.doubts)


@pytest.fixture
def diary():
    diary = Diary(date(2027, 4, 5))
    with diary.run_clock():
        yield diary


@pytest.mark.parametrize("name", trials.subset(CASES, slice(2)))
def test_no_approval_lapses_when_every_paper_is_issued_on_another_day(tmp_path, diary, name):
    approved = Approved(tmp_path, CASES[name](), diary)
    assert [paper for paper in approved.names if approved.issue(paper)] == []
    review = approved.desk.review(1)
    assert {name: paper.compare() for name, paper in review.by_paper.items() if paper.has_changed} == {}
    assert [*review.differences(), *review.list_reworded()] == []
    assert [paper for paper in ("paket", *approved.names) if approved.is_sheet_void(paper)] == []
    planned = {name: paper.signed[0].papers[paper.key].nomor for name, paper in review.by_paper.items()}
    issued = {copy.name: copy.day for copy in approved.desk.list_issued(1)}
    moved = [name for name, day in issued.items() if str(day) not in planned[name][f"{PaperKey.from_name(name).place}.tanggal"]]
    assert len(moved) > len(issued) / 2
