"""A letter to an issuer is about the bond that was named, and claims no more than is owed."""

import re
from datetime import UTC, datetime
from itertools import product

import docx
import pytest

from pbj_rules import Desk, InputError, Office, with_values
from pbj_rules.cli.init import write_office
from tests.app.offices import borrow_office
from tests.app.workflow.money import WHO, Story, bond, contract
from tests.documents.reading_word import whole_text
from tests.support.answering import refuse
from tests.support.covering_samples import SAMPLES
from tests.support.office_fixtures import example_as_office  # noqa: F401

BONDS = [("pelaksanaan", "JP-0000202", "Rp19.800.000,00"), ("uang muka", "JUM-0000202", "Rp79.200.000,00")]
CASHING = {"sebab_pencairan": "penyedia lalai"}
ADVANCE = CASHING | {"jenis": "uang muka"}
NOTICE = {"nomor": "9/P", "tanggal": "2020-07-23", "sebab": "lalai", "uraian": "Pekerjaan berhenti"}
CONFLICT = "satu-fakta-dua-nilai"
DOUBT = "jaminan-perlu-dipastikan"


def prepare_letter(office, entries, changes=None):
    file = office.engine.read(SAMPLES["kontrak-sampai-pembayaran"]).to_dict()
    letter = {"nomor": "10/J", "tanggal": "2020-08-10"} | entries
    return office.prepare(with_values(file, {"isian.surat-jaminan": [letter]} | (changes or {})))


def issue_letter(office, entries, changes=None):
    """Return the letter's text, and the fields and findings that it waits for. While it waits, that is its draft's."""
    prepared = prepare_letter(office, entries, changes)
    (letter,) = prepared.render(["surat-jaminan"])
    asked = {warning.tempat[0].rpartition(".")[2] for warning in letter.peringatan if warning.kode == "belum-dipilih"}
    findings = {warning.pemeriksaan for warning in letter.peringatan} & {CONFLICT, DOUBT}
    if asked or findings:
        problems = refuse(lambda: prepared.render(["surat-jaminan"], final=True))
        assert {name_cause(problem) for problem in problems} == asked | findings
    else:
        (letter,) = prepared.render(["surat-jaminan"], final=True)
    return whole_text(letter.content), asked | findings


def name_cause(problem):
    """Return the field that a problem waits for, or the check that asks."""
    return re.sub(r"-k[0-9a-f]{8}$", "", problem.path.rpartition(".")[2])


def read_claim(text):
    """Return the amount that a letter claims."""
    (value,) = re.findall(r"Nilai Jaminan\n:\nRp([\d.]+)", text)
    claims = re.findall(r"sebesar Rp([\d.]+)", text)
    assert bool(claims) is ("Nilainya agar disetorkan" not in text)
    return int((claims[0] if claims else value).replace(".", ""))


def terminate(**entries):
    """The letter cites the termination, so the sample's later handover must not contradict that."""
    letters = [NOTICE, {"nomor": "9/Q", "tanggal": "2020-08-07"} | entries]
    return {"isian.pemutusan-kontrak": letters, "isian.bast": None, "isian.ba-pemeriksaan-hasil": None}


@pytest.mark.parametrize(("position", "kind", "number"), list(product([None, 0, 1], repeat=3)))
def test_the_named_bond_is_printed_or_the_contradiction_reported(office, position, kind, number):
    entries = CASHING | {"nilai_pencairan": 1_000_000}
    if position is not None:
        entries["jaminan_ke"] = position + 1
    if kind is not None:
        entries["jenis"] = BONDS[kind][0]
    if number is not None:
        entries["nomor_jaminan"] = BONDS[number][1]
    named = {position, kind, number} - {None}
    text, warnings = issue_letter(office, entries)
    if not named:
        assert warnings == {"jenis"}
    elif len(named) == 1:
        assert not warnings
        assert all(words in text for words in BONDS[named.pop()])
    else:
        assert warnings & {CONFLICT, DOUBT}


@pytest.mark.parametrize("kind", ["Uang Muka", "jaminan uang muka"])
def test_every_spelling_of_a_kind_finds_its_bond(office, kind):
    text, warnings = issue_letter(office, CASHING | {"jenis": kind})
    assert (read_claim(text), warnings) == (47_520_000, {"nilai_pencairan"})
    assert "\nPencairan Jaminan Uang Muka\n" in text
    assert issue_letter(office, CASHING | {"jenis": kind, "nilai_pencairan": 79_200_000})[1] == {DOUBT}


def test_a_request_for_confirmation_follows_the_order_of_the_bonds(office):
    text, warnings = issue_letter(office, {})
    assert all(words in text for words in BONDS[0])
    assert not warnings


@pytest.mark.parametrize(
    ("entries", "changes", "asked"),
    [
        ({"jenis": "pelaksanaan"}, {"isian.kontrak.jaminan[2].jenis": "pelaksanaan"}, {"nomor_jaminan"}),
        ({}, {"isian.kontrak.jaminan[2]": None}, {"jenis"}),  # the advance has a bond too
        ({}, {"isian.kontrak.jaminan[2]": None, "isian.ba-uang-muka": None}, set()),
        ({"jenis": "Pelaksanaan Pekerjaan"}, {}, set()),
        ({"jenis": "pelaksanaan"}, {"isian.kontrak.jaminan[1].jenis": None}, set()),
        ({"jenis": "pelaksanaan"}, terminate(prestasi=45), set()),
        ({"jenis": "pelaksanaan"}, terminate(prestasi=45, pencairan=1_000_000), {DOUBT}),
    ],
)
def test_cashing_asks_only_what_is_open(office, entries, changes, asked):
    text, warnings = issue_letter(office, CASHING | entries, changes)
    assert warnings == asked
    assert read_claim(text) == 19_800_000


@pytest.mark.parametrize(("said", "doubted"), [(19_800_000, ["isian.surat-jaminan[2]"]), (23_800_000, [])])
def test_claims_are_added_up_against_the_termination(office, said, doubted):
    changes = terminate(prestasi=45, pencairan=said) | {
        "isian.kontrak.jaminan[3]": bond("pelaksanaan", 4_000_000, "2020-07-01", "2020-09-14"),
        "isian.surat-jaminan": [CASHING | {"tanggal": "2020-08-10", "jaminan_ke": position} for position in (1, 3)],
    }
    findings = prepare_letter(office, {}, changes).findings
    assert [finding.tempat[0].rpartition(".")[0] for finding in findings if finding.id == DOUBT] == doubted


def test_a_number_that_two_bonds_share_asks_which_is_meant(office):
    renewal = bond("pelaksanaan", 19_800_000, "2020-09-15", "2020-10-30") | {"nomor": BONDS[0][1]}
    changes, named = {"isian.kontrak.jaminan[3]": renewal}, {"nomor_jaminan": BONDS[0][1]}
    assert issue_letter(office, named, changes)[1] == {"jaminan_ke"}
    text, warnings = issue_letter(office, named | {"jaminan_ke": 3}, changes)
    assert ("30 Oktober 2020" in text, warnings) == (True, set())


def test_a_bond_that_is_not_recorded_borrows_nothing_from_another(office):
    with pytest.raises(InputError, match=r"surat-jaminan\[1\].nomor_jaminan"):
        prepare_letter(office, {"jenis": "pemeliharaan"}).render(["surat-jaminan"], final=True)
    typed = {"penerbit": "Bank Rekaan", "nomor_jaminan": "JPM-1", "mulai": "2020-07-01", "selesai": "2020-12-01"}
    text, warnings = issue_letter(office, CASHING | typed | {"jenis": "pemeliharaan", "nilai": 5_000_000})
    assert (read_claim(text), warnings) == (5_000_000, set())


@pytest.mark.parametrize(
    ("entries", "changes", "claim"),
    [
        ({"tanggal": "2020-07-01"}, {}, 79_200_000),
        ({}, {}, 47_520_000),  # the first instalment repaid 40%
        ({}, {"isian.pemutusan-kontrak": [NOTICE]}, 47_520_000),
        ({}, terminate(prestasi=45), 19_800_000),  # less 19,800,000 of unpaid work and 7,920,000 of retention
        ({"uang_muka_dilunasi": 7_000_000}, {}, 40_520_000),
        ({}, terminate(prestasi=45, uang_muka_dilunasi=7_000_000), 12_800_000),
        ({}, terminate(prestasi=45) | {"isian.ba-pembayaran[2].tanggal": "2020-08-08"}, 19_800_000),  # final account
        ({}, {"isian.ba-uang-muka": None, "isian.ba-pembayaran[1].potongan_uang_muka": 9_200_000}, 70_000_000),
    ],
)
def test_the_advance_is_claimed_only_as_far_as_it_is_owed(office, entries, changes, claim):
    text, warnings = issue_letter(office, ADVANCE | entries, changes)
    assert (read_claim(text), warnings) == (claim, {"nilai_pencairan"})
    assert issue_letter(office, ADVANCE | entries | {"nilai_pencairan": claim}, changes) == (text, set())


def test_an_amount_without_a_cause_is_reported(office):
    prepared = prepare_letter(office, {"nilai_pencairan": 1_000_000})
    assert any("surat-jaminan[1].nilai_pencairan" in warning for warning in prepared.result.peringatan)


@pytest.mark.parametrize(
    ("printed", "claim", "warns"),
    [("nilai", 40_000_000, True), ("nilai", 79_200_000, False), ("nilai_pencairan", 40_000_000, False)],
)
def test_an_own_template_may_not_silently_claim_the_whole_bond(tmp_path, printed, claim, warns):
    write_office(tmp_path / "kantor")
    template = docx.Document()
    template.add_paragraph("Setorkan {{ " + printed + " | rupiah }}")
    template.save(tmp_path / "kantor/naskah/surat-jaminan.docx")
    prepared = prepare_letter(Office.open(tmp_path / "kantor"), ADVANCE | {"nilai_pencairan": claim})
    assert any("tidak mencetak jumlah yang dicairkan" in finding.pesan for finding in prepared.findings) is warns


def test_a_correction_that_names_the_other_bond_takes_all_its_data(tmp_path_factory):
    bonds = [bond("pelaksanaan", 5_000_000), bond("uang muka", 30_000_000, end="2026-12-15") | {"penerbit": "Bank Dua"}]
    with borrow_office(tmp_path_factory) as office:
        desk = Desk(lambda: office, lambda: datetime(2026, 8, 3, tzinfo=UTC))
        story = Story(desk, contract("Lemari", 100_000_000, uang_muka_persen=30, jaminan=bonds))
        letter = story.add("surat-jaminan", "2026-08-03", jenis="pelaksanaan", **CASHING)
        assert read_claim(whole_text(story.issue(letter))) == 5_000_000
        desk.fill(story.id, WHO, {"isian.surat-jaminan[1].jenis": "uang muka"})
        desk.corrections.begin(story.id, WHO, letter, "Salah jaminan")
        assert read_claim(whole_text(desk.download(story.id, letter, draft=True))) == 30_000_000
        story.fill({"isian.surat-jaminan[1].nilai_pencairan": 30_000_000})
        text = whole_text(story.issue(letter, "Uang mukanya dibayar di luar aplikasi"))
    assert all(words in text for words in ("Bank Dua", "J-uang muka", "15 Desember 2026"))
    assert read_claim(text) == 30_000_000
