"""An approval holds on whichever day its paper is issued, and lapses for any other change. Every place says so."""

from datetime import date, timedelta
from itertools import product

import pytest

from pbj_rules import Office, with_values
from pbj_rules.app.desk import Desk
from pbj_rules.app.packages.review_queue import list_waiting
from pbj_rules.app.stage_forms.form_day import FormDay
from pbj_rules.app.stage_forms.preview import SetPreview
from pbj_rules.app.stage_forms.submitting import submit_preview
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.documents.ooxml.packing import unpack
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.inputs.places import value_at
from pbj_rules.office.issuing.doubts import REVIEWED
from pbj_rules.values.formatting import tanggal_panjang
from tests.app.packages_in_work import load_unnumbered
from tests.app.questions import issue_confirming
from tests.app.records.paper_review.steps import GENSET, edit_template, sign
from tests.app.web.days.diary import Diary
from tests.app.web.pages import words_of
from tests.documents.reading_word import whole_text
from tests.support import trials
from tests.support.answering import ANSWER
from tests.support.yaml_files import dump_yaml

PASSED = {f"penyedia[{number}].penawaran.memenuhi": True for number in (1, 2, 3)}
# An earlier start must not make the work late.
LONG_TERM = {"isian.kontrak.masa_hari": 60, "isian.kontrak.selesai": None, "penyedia[1].penawaran.memenuhi": True}
CASES = {
    "direct": lambda: with_values(load_unnumbered("pengadaan-langsung/spk-lengkap-barang"), LONG_TERM),
    "tender": lambda: GENSET,
    "selection": lambda: with_values(load_unnumbered("proses-utama/seleksi-yang-diketik"), PASSED),
}
CONTRACTS = {"direct": "spk", "tender": "kontrak", "selection": "kontrak"}
ABOUT_DAYS = ("tanggal-k", "tanggal-pengumuman-berbeda")  # a typed day is not the day of the issue
EVERYWHERE = {"review", "queue", "sheet", "package", "package's sheet"}
CHANGES = {
    "amount": {"isian.kontrak.nilai": 123_456_000},
    "party": {"penyedia[1].wakil.nama": "Wakil Lain"},
    "term": {"isian.kontrak.masa_hari": 45},
    "typed date": {"isian.kontrak.tanggal": "2027-12-01"},
    "sentence": {"isian.kontrak.ketentuan_tambahan": [{"bunyi": "Penyedia melatih dua operator."}]},
}


class Approved:
    """Package 1 of a new office, approved as a whole and in some papers, on the page and on sheets."""

    def __init__(self, folder, case, diary, names=None):
        self.folder, self.diary = folder, diary
        if not (folder / "kantor").exists():
            write_office(folder / "kantor")
        self.desk = desk = Desk.open(folder / "kantor")
        diary.day = date.fromisoformat(str(case["tanggal"]))
        desk.begin(case, "Staf")
        self.names = names or list(desk.package(1).produced)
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
        answers = {doubt.path: ANSWER for doubt in preview.questions if doubt.key.startswith(ABOUT_DAYS)}
        if answers:
            self.desk.fill(1, "Staf", answers)
            preview = self.open_form(name)
        submit_preview(preview, "Staf", None)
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


@pytest.mark.parametrize("name", trials.subset(CASES, slice(1)))
@pytest.mark.sample(1)
def test_no_approval_lapses_when_every_paper_is_issued_on_another_day(same_path, diary, name):
    approved = Approved(same_path, CASES[name](), diary)
    assert [paper for paper in approved.names if approved.issue(paper)] == []
    review = approved.desk.review(1)
    assert {name: paper.compare() for name, paper in review.by_paper.items() if paper.has_changed} == {}
    assert [*review.differences(), *review.list_reworded()] == []
    assert [paper for paper in ("paket", *approved.names) if approved.is_sheet_void(paper)] == []
    moved = []
    for copy in approved.desk.list_issued(1):
        paper = review.by_paper[copy.name]
        seen = paper.signed[0].papers[paper.key].nomor[f"{PaperKey.from_name(copy.name).place}.tanggal"]
        moved.append(str(copy.day) not in seen)
    assert sum(moved) > len(moved) / 2


@pytest.mark.parametrize(("name", "kind"), trials.subset(product(CASES, CHANGES), [("direct", "amount")]))
def test_any_other_change_lapses_everywhere_until_it_is_undone(same_path, diary, name, kind):
    contract, case, values = CONTRACTS[name], CASES[name](), CHANGES[kind]
    signing_day = Office.open().prepare(case).context(contract)["tanggal"]
    typed = {"isian.kontrak.tanggal": signing_day} if kind == "typed date" else {}
    approved = Approved(same_path, with_values(case, typed), diary, [contract])
    before = approved.desk.package(1).stored.file
    approved.desk.fill(1, "Staf", values)
    assert approved.ask_everywhere(contract) == EVERYWHERE
    assert is_doubted(approved.open_form(contract))
    approved.desk.fill(1, "Staf", {place: value_at(before, place) for place in values})
    assert approved.ask_everywhere(contract) == set()
    assert not is_doubted(approved.open_form(contract))


@pytest.mark.parametrize(
    ("paper", "values"),
    trials.subset(
        [
            ("pengumuman-pemenang", {"parameter.masa_sanggah_hari": 9}),
            ("pengumuman-pemenang", {"isian.pengumuman-pemenang.sanggah_akhir": "2027-06-30"}),
            ("sppbj", {"isian.sppbj.batas_tanda_tangan": "2027-05-31"}),
            ("kontrak", {"isian.kontrak.mulai": "2027-07-01"}),
        ],
        slice(1),
    ),
)
def test_a_period_that_somebody_lengthens_or_moves_is_a_change(same_path, diary, paper, values):
    approved = Approved(same_path, GENSET, diary, [paper])
    approved.desk.fill(1, "Staf", values)
    assert approved.ask_everywhere(paper) == EVERYWHERE


@pytest.mark.parametrize("paper", ["hps", "kontrak"])
@pytest.mark.lama
def test_a_sheet_holds_beside_the_saved_data_of_a_package_that_a_program_issued(same_path, diary, paper):
    approved = Approved(same_path, GENSET, diary, [paper])
    names = list(approved.desk.package(1).produced)
    issue_confirming(approved.desk, 1, names[: names.index(paper) + 1], "tanggal", "tanggal-pengumuman-berbeda")
    data = same_path / "data.yaml"
    data.write_text(dump_yaml(approved.desk.package(1).stored.file), encoding="utf-8")
    for sheet in (same_path / f"{paper}.docx", same_path / "paket.docx"):
        assert main(["review", str(data), "--verify", str(sheet), "--kantor", str(same_path / "kantor")]) == 0
        assert Office(approved.desk.office()).prepare(data).verify(sheet).putusan in ("asli", "tulisan-sama")
    assert approved.ask_everywhere(paper) == set()


@pytest.mark.lama
def test_a_template_that_is_edited_after_issue_voids_nothing_of_that_paper(same_path, diary):
    approved = Approved(same_path, GENSET, diary, ["hps"])
    assert not any(map(approved.issue, ("laporan-reviu-spek-rab", "hps")))
    edit_template(same_path / "kantor", "hps", "Sumber Data", "Sumber Harga")
    assert approved.ask_everywhere("hps") == set()


def test_the_reviewer_is_told_which_days_are_provisional(desk, client):
    desk.begin(GENSET, "Staf")
    context = Office(desk.office()).prepare(GENSET).context("kontrak")
    signing, end = map(tanggal_panjang, (context["tanggal"], context["kontrak"]["selesai"]))
    (review,) = desk.package(1).reference.select(["kontrak"]).reviews
    places = (
        words_of(client.get("/paket/1/naskah/kontrak/tinjau").text, "tanggal-sementara"),
        words_of(client.get("/paket/1/tinjauan?hanya=kontrak").text, "naskah-kontrak"),
        unpack(review.draft.content)["word/comments.xml"].decode(),
        whole_text(desk.review(1, ["kontrak"]).sheet().content),
    )
    for text in places:
        listed = text.partition("Tanggal sementara: ")[2].partition(".")[0]
        assert signing in listed
        assert end in listed
    desk.fill(1, "Staf", {"isian.hps.tanggal": "2027-04-20"})
    assert "20 April 2027" not in words_of(client.get("/paket/1/naskah/hps/tinjau").text, "tanggal-sementara")


def list_provisional(approved, paper):
    return " ".join(approved.desk.review(1, [paper]).by_paper[paper].provisional)


@pytest.mark.lama
def test_a_copy_of_a_typed_day_is_not_provisional_and_holds_until_that_day_changes(same_path, diary):
    signing_day = Office.open().prepare(CASES["direct"]()).context("spk")["tanggal"] + timedelta(weeks=1)
    approved = Approved(
        same_path, with_values(CASES["direct"](), {"isian.kontrak.tanggal": signing_day}), diary, ["spk"]
    )
    assert f"{tanggal_panjang(signing_day)} (hanya sebagai tanggal mulai)" in list_provisional(approved, "spk")
    approved.desk.fill(1, "Staf", {"isian.kontrak.tanggal": signing_day + timedelta(weeks=1)})
    assert approved.ask_everywhere("spk") == EVERYWHERE
    approved.desk.fill(1, "Staf", {"isian.kontrak.tanggal": signing_day})
    assert not any(map(approved.issue, approved.desk.package(1).produced))
    assert approved.ask_everywhere("spk") == set()
    assert [paper.day for paper in approved.desk.list_issued(1) if paper.name == "spk"] == [signing_day]


@pytest.mark.lama
def test_a_day_that_only_equals_a_typed_one_stays_open(same_path, diary):
    day, later_paper = date(2027, 4, 14), "isian.dok-persiapan-pengadaan[1].tanggal"
    approved = Approved(same_path, with_values(GENSET, {later_paper: day}), diary, ["hps"])
    assert approved.desk.package(1).case.isian["hps"]["tanggal"] == day
    assert tanggal_panjang(day) in list_provisional(approved, "hps")
    package = approved.desk.fill(1, "Staf", {later_paper: day - timedelta(days=1)})
    assert package.case.isian["hps"]["tanggal"] < day
    assert not approved.desk.review(1, ["hps"]).has_changed


@pytest.mark.parametrize("stage", trials.subset(["Pemasukan", "Masa sanggah"], slice(1)))
def test_a_paper_that_repeats_a_typed_stage_lapses_when_that_changes(same_path, diary, stage):
    paper = "pengumuman-tender" if stage == "Pemasukan" else "pengumuman-pemenang"
    table = Office.open().prepare(GENSET).case.to_dict()["isian"]["jadwal-pemilihan"]["tahapan"]
    ((number, row),) = [(number, row) for number, row in enumerate(table, 1) if row["tahap"].startswith(stage)]
    approved = Approved(same_path, with_values(GENSET, {"isian.jadwal-pemilihan.tahapan": table}), diary, [paper])
    end = date.fromisoformat(row["selesai"])
    # Only the period for objections is a forecast, which a late announcement moves.
    assert (tanggal_panjang(end) in list_provisional(approved, paper)) == (stage == "Masa sanggah")
    approved.desk.fill(1, "Staf", {f"isian.jadwal-pemilihan.tahapan[{number}].selesai": end + timedelta(weeks=1)})
    assert approved.ask_everywhere(paper) == EVERYWHERE


SPELLINGS = (
    "{{ tanggal.strftime('%A %a, %d %B %b %Y, %d/%m/%y') }} {{ '{:%d.%m.%Y}'.format(tanggal) }}",
    "{{ tanggal.day }}/{{ tanggal | bulan_romawi }}/{{ tanggal.month }}/{{ tanggal.year }} {{ tanggal.isoformat() }}",
    "{{ tanggal.day | terbilang | title }} {{ '{:02}'.format(tanggal.month) }} {{ tanggal.year | terbilang }}",
)


@pytest.mark.parametrize("spelling", SPELLINGS)
@pytest.mark.lama
@pytest.mark.sample(1)
def test_an_own_templates_spelling_of_an_untyped_day_is_open(same_path, diary, spelling):
    write_office(same_path / "kantor")
    edit_template(same_path / "kantor", "hps", "Sumber Data", f"Sumber Data {spelling}")
    approved = Approved(same_path, GENSET, diary, ["hps"])
    for day in ("2027-04-24", "2027-05-03", "2027-08-31", "2028-01-04"):
        approved.desk.fill(1, "Staf", {"isian.hps.tanggal": day})
        assert "review" not in approved.ask_everywhere("hps"), day
