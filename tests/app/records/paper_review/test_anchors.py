"""An accepted edit stays beside the words where it was typed, or is reported."""

from copy import deepcopy
from difflib import SequenceMatcher
from io import BytesIO
from random import Random
from typing import NamedTuple

import docx
import pytest

from pbj_rules import Desk, NotAllowedError, Office
from pbj_rules.app.admin.upgrade_notes import list_draft_notes
from pbj_rules.documents.ooxml.markup import w
from tests.app.questions import issue_asked
from tests.app.web.forms import load_sample
from tests.journeys.customised_office.observations import read_lines
from tests.journeys.customised_office.office import read_profile, write_profile
from tests.support.office_fixtures import folder_at_same_path  # noqa: F401
from tests.support.reviewer import load_short_case
from tests.support.trials import draw, subset

SPK = "pengadaan-langsung/spk-lengkap-barang"
DECREE = "sk-pejabat-pengadaan"
LOST, COUNTED = "perubahan-kata-tidak-tercetak", "perubahan-kata-dapat-bergeser"
ACTIVITY = {"paket.kegiatan": "Penyediaan Sarana", "paket.sub_kegiatan": "Pengadaan Mebel"}
CHAIRS = {"uraian": "Kursi tunggu empat dudukan", "volume": "40 unit", "harga_satuan": 3_000_000}
OTHER_VALUES = [
    ACTIVITY,
    {"paket.lokasi": "Puskesmas Lampihong"},
    {"paket.kode_rup": "26100049"},
    {"penyedia[1].alamat": "Jalan Rekaan 7"},
    {"isian.hps.sumber_data": [{"uraian": "Katalog"}, {"uraian": "Harga pasar setempat, September 2026"}]},
    {"isian.hps.rincian": [{"uraian": "Meja", "volume": "40 unit", "harga_satuan": 1000}, CHAIRS]},
]


class Edit(NamedTuple):
    """A word that is typed after the last paragraph that begins with ``beside``."""

    paper: str
    beside: str
    word: str


EDITS = [
    Edit("sppbj", "Rp133.200.000,00", "nilaitunggal"),
    Edit("sppbj", "Inspektorat Kabupaten", "butirdaftar"),
    Edit("hps", "40 unit", "seltabel"),
    Edit(DECREE, "KEPALA DINAS KESEHATAN SELAKU", "kataberulang"),
    Edit(DECREE, "Peraturan Bupati Balangan", "dasarhukum"),
]


def open_draft(desk, paper):
    """Return a draft, and its paragraphs that have words."""
    document = docx.Document(BytesIO(desk.download(1, paper, draft=True)))
    paragraphs = [
        paragraph for paragraph in document.element.body.iter(w("p")) if any(map(str.isalnum, paragraph.text))
    ]
    return document, paragraphs


def accept(desk, document):
    """Upload an edited draft, and accept what can be a change of wording. Return those points."""
    document.save(saved := BytesIO())
    _, points = desk.remarks.upload(1, "Sari", "draf.docx", saved.getvalue())
    accepted = [point for point in points if point.remark.ubah_kata]
    for point in accepted:
        desk.remarks.accept(1, "Sari", point.id, only_here=True)
    return accepted


def type_word(desk, edit):
    document, paragraphs = open_draft(desk, edit.paper)
    matching = [paragraph for paragraph in paragraphs if paragraph.text.startswith(edit.beside)]
    matching[-1].add_r().text = f" {edit.word}"
    assert accept(desk, document), edit


def type_random_words(desk, paper, random):
    """Type a word after a few paragraphs, and return the words that were accepted."""
    document, paragraphs = open_draft(desk, paper)
    apart = paragraphs[random.randrange(2) :: 2]  # edits of neighbours may come back as one point
    for number, paragraph in enumerate(random.sample(apart, 4)):
        paragraph.add_r().text = f" acak{paper.replace('-', '')}{number}"
    return [point.remark.kini.split()[-1] for point in accept(desk, document)]


def add_legal_basis(folder):
    profile = read_profile(folder)
    profile["dasar_hukum"].insert(0, {"teks": "Undang-Undang Rekaan Nomor 1 Tahun 2001", "berlaku_sejak": "2001-01-01"})
    write_profile(folder, profile)


def read_draft(desk, paper):
    return read_lines(desk.download(1, paper, draft=True))


def list_findings(desk, check):
    return [finding.pesan for finding in desk.package(1).result.pemeriksaan if finding.id == check]


def find_line(lines, word):
    """Return the position of the only line with a word; None if it is not printed."""
    positions = [position for position, line in enumerate(lines) if word in line]
    assert len(positions) <= 1
    return positions[0] if positions else None


def has_stayed(word, before, after):
    """Return whether a word is in the same paragraph, judging by how the two texts align without it."""
    old, new = find_line(before, word), find_line(after, word)
    sides = []
    for lines in (before, after):
        sides.append([line.replace(f" {word}", "") for line in lines])
    for kind, old_start, old_end, new_start, new_end in SequenceMatcher(None, *sides, autojunk=False).get_opcodes():
        if old_start <= old < old_end:
            return new - new_start == old - old_start if kind == "equal" else new_start <= new < new_end
    return False


def test_an_added_recipient_stays_in_the_list(folder):
    desk = Desk.open(folder)
    desk.begin(load_sample(SPK), "Staf")
    document, paragraphs = open_draft(desk, "sppbj")
    recipient = deepcopy(paragraphs[-1])
    recipient.clear_content()
    recipient.add_r().text = "Bupati Balangan"
    paragraphs[-1].addnext(recipient)
    (point,) = accept(desk, document)
    assert str(point.remark.ubah_kata[0]) == "“Bupati Balangan” disisipkan"
    desk.fill(1, "Staf", ACTIVITY)
    assert read_draft(desk, "sppbj")[-2:] == ["Inspektorat Kabupaten Balangan", "Bupati Balangan"]
    assert list_findings(desk, LOST) == list_findings(desk, COUNTED) == []


def test_an_edit_whose_list_item_is_gone_is_reported(folder):
    desk = Desk.open(folder)
    desk.begin(load_sample(SPK), "Staf")
    type_word(desk, Edit("hps", "Kursi tunggu empat", "berlengan"))
    desk.fill(1, "Staf", {"isian.hps.rincian": [CHAIRS | {"uraian": "Meja"}]})
    assert find_line(read_draft(desk, "hps"), "berlengan") is None
    (message,) = list_findings(desk, LOST)
    assert "berlengan" in message


@pytest.mark.parametrize("seed", subset(range(4), slice(1)))
@pytest.mark.sample(1)
def test_other_values_leave_an_edit_in_place_or_report_it(folder, seed):
    random = Random(seed)
    desk = Desk.open(folder)
    desk.begin(load_sample(SPK), "Staf")
    words = {}
    for paper in ("hps", "sppbj", DECREE):
        words[paper] = type_random_words(desk, paper, random) if seed else []
    for edit in EDITS:
        type_word(desk, edit)
        words[edit.paper].append(edit.word)
    accepted = {paper: read_draft(desk, paper) for paper in words}

    for values in random.sample([*OTHER_VALUES, None], len(OTHER_VALUES) + 1):
        if values is None:
            add_legal_basis(folder)
            desk = Desk.open(folder)
        else:
            desk.fill(1, "Staf", values)
        reported = " ".join(list_findings(desk, LOST))
        for paper, typed in words.items():
            lines = read_draft(desk, paper)
            for word in typed:
                if find_line(lines, word) is None:
                    assert word in reported, values
                else:
                    assert has_stayed(word, accepted[paper], lines), (word, values)
    for edit in EDITS:
        assert edit.word not in reported or edit.word == "seltabel"  # another row now has the same volume


@pytest.mark.parametrize("seed", subset(range(2), slice(1)))
@pytest.mark.sample(1)
def test_the_final_paper_has_each_edit_where_the_draft_had_it(folder, seed):
    desk = Desk.open(folder)
    names = list(desk.begin(load_sample(SPK), "Staf").produced)
    for edit in EDITS:
        type_word(desk, edit)
    edited = ["hps", "sppbj", DECREE]
    if seed:
        edited += draw([name for name in names if name not in edited], 2)
    for paper in edited if seed else ():
        type_random_words(desk, paper, Random(f"{seed} {paper}"))
    drafts = {paper: read_draft(desk, paper) for paper in edited}
    for edit in EDITS:
        assert find_line(drafts[edit.paper], edit.word) is not None
    finals = {paper.id: read_lines(paper.content) for paper in desk.paper_sets.issue(1, "Staf", names)}
    for paper in edited:
        assert finals[paper] == drafts[paper]


def begin_with_counted_edit(desk):
    """Store an edit beside the location of the HPS as 0.7.0 did: with a count and no anchor. Return its line."""
    case = load_short_case()
    case["paket"]["lokasi"] = "Lampihong"
    desk.begin(case, "Staf")
    type_word(desk, Edit("hps", "Lampihong", "sekitarnya"))
    (row,) = desk.package(1).stored.file["isian"]["hps"]["ubah_kata"]
    case["kasus"] = "lama"
    case["isian"]["hps"]["ubah_kata"] = [{key: row[key] for key in ("semula", "menjadi", "ke")}]
    office = desk.office()
    with office.store.writing() as kept:
        kept.cases.begin(office.engine.read(case), "Staf", desk.now())
    return "Lampihong sekitarnya"


@pytest.mark.parametrize("has_separated_duties", [False, True])
def test_a_counted_edit_stays_reported_after_a_save(desk, has_separated_duties):
    line = begin_with_counted_edit(desk)
    if has_separated_duties:
        desk.accounts.separate_duties("administrator")
    assert line in read_lines(desk.download(2, "hps", draft=True))
    assert COUNTED in [finding.id for finding in desk.package(2).result.pemeriksaan]

    desk.as_account("ppk").fill(2, "ppk", ACTIVITY)

    package = desk.package(2)
    assert "jangkar" not in package.stored.file["isian"]["hps"]["ubah_kata"][0]
    assert COUNTED in [finding.id for finding in package.result.pemeriksaan]


@pytest.mark.parametrize("is_anchored", [False, True], ids=["counted", "anchored by a save of 0.8.0"])
def test_the_upgrade_names_a_draft_with_a_counted_edit(desk, is_anchored):
    begin_with_counted_edit(desk)
    if is_anchored:
        (row,) = desk.package(1).stored.file["isian"]["hps"]["ubah_kata"]
        desk.fill(2, "Staf", {"isian.hps.ubah_kata[1].jangkar": row["jangkar"], **ACTIVITY})
    (note,) = [note for note in list_draft_notes(desk.office()) if "bergeser" in note]
    assert "konsep hps (kasus lama)." in note


def test_a_counted_edit_is_asked_about_and_issues_with_its_warning(desk):
    begin_with_counted_edit(desk)
    desk.fill(2, "Staf", ACTIVITY)
    (paper,) = issue_asked(desk, 2, ["hps"], COUNTED)
    assert any("dapat bergeser" in warning.pesan for warning in paper.peringatan)


def test_staff_can_undo_a_save_beside_a_counted_edit(desk):
    line = begin_with_counted_edit(desk)
    desk.accounts.separate_duties("administrator")
    clerk = desk.as_account("ppk")
    clerk.fill(2, "ppk", ACTIVITY)
    clerk.undo(2, "ppk")
    assert "kegiatan" not in desk.package(2).stored.file["paket"]
    assert line in read_lines(desk.download(2, "hps", draft=True))


@pytest.mark.parametrize("number", [1, 2], ids=["anchored", "counted"])
def test_staff_cannot_move_an_edit_by_writing_its_anchor(desk, number):
    begin_with_counted_edit(desk)
    desk.accounts.separate_duties("administrator")
    with pytest.raises(NotAllowedError):
        desk.as_account("ppk").fill(number, "ppk", {"isian.hps.ubah_kata[1].jangkar": "0-0-0123456789ab"})


def test_a_case_file_with_a_counted_edit_is_warned():
    case = load_short_case()
    case["isian"]["hps"]["ubah_kata"] = [{"semula": "…", "menjadi": "… sekitarnya", "ke": 3}]
    findings = {finding.id: finding for finding in Office.open().prepare(case).result.pemeriksaan}
    assert findings[COUNTED].tingkat == "periksa"
