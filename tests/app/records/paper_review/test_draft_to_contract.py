"""Whatever is accepted anywhere in the terms of a draft contract is printed once in the contract."""

import re

import pytest
from docx.oxml.ns import qn

from pbj_rules.inputs.places import with_values
from tests.app.records.paper_review.typing_in_word import WordDraft, list_paragraphs
from tests.app.records.paper_review.wordings import SPK
from tests.app.web.forms import load_sample
from tests.support.staff import load_tender
from tests.support.trials import subset

DRAFT = "rancangan-kontrak"
SWEEPS = [(paper, kind, start) for paper in ("kontrak", "spk") for kind in ("p", "tr") for start in (0, 1)]


def begin(desk, paper):
    case = load_sample(SPK) if paper == "spk" else load_tender()
    desk.begin(with_values(case, {f"isian.{DRAFT}.diminta": True}), "Staf")
    return WordDraft(desk.download(1, DRAFT, draft=True))


def read_text(element):
    return "".join(text.text or "" for text in element.iter(qn("w:t")))


def list_terms(draft, kind):
    """Return the paragraphs or rows with words that follow the cover."""
    elements = list(draft.document.element.body.iter())
    title = next(found for found in elements if found.tag == qn("w:p") and "RANCANGAN SURAT" in read_text(found))
    following = elements[elements.index(title) + 1 :]
    return [found for found in following if found.tag == qn(f"w:{kind}") and read_text(found).strip()]


def accept_all(desk, draft):
    """Store all that can be accepted in its place, in one step."""
    remarks = desk.remarks.read(1, "draf.docx", draft.save()).catatan
    rows = []
    for change in (change for remark in remarks for change in remark.ubah_kata):
        names = ("semula", "menjadi", "ke", "jangkar", "sisip", "gaya")
        rows.append({name: getattr(change, name) for name in names if getattr(change, name) is not None})
    desk.fill(1, "Sari", {f"isian.{DRAFT}.ubah_kata": rows})


def read_lines(desk, paper):
    return list_paragraphs(desk.download(1, paper, draft=True))


def list_marks(desk, paper):
    return re.findall(r"Sisipan ke[0-9]+", " ".join(read_lines(desk, paper)))


@pytest.mark.parametrize(("paper", "kind", "start"), subset(SWEEPS, [("kontrak", "p", 0), ("spk", "tr", 0)]))
def test_an_insertion_at_any_place_reaches_the_contract_in_its_order(desk, paper, kind, start):
    draft = begin(desk, paper)
    for number, element in list(enumerate(list_terms(draft, kind)))[start::2]:
        words = f"Sisipan ke{number} saja."
        if kind == "p":
            draft.enter(element, words)
        else:
            draft.add_row(next(element.iter(qn("w:p"))), *["-"] * (len(element.tc_lst) - 1), words, below=True)

    accept_all(desk, draft)

    wanted, printed = list_marks(desk, DRAFT), list_marks(desk, paper)
    assert len(wanted) > 3
    assert sorted(printed) == sorted(wanted)
    assert kind == "p" or printed == wanted  # a paragraph whose row the contract lacks follows the table
    assert "perubahan-kata-tidak-tercetak" not in [finding.id for finding in desk.package(1).result.pemeriksaan]


def test_a_paragraph_stays_under_the_contracts_number(desk):
    draft = begin(desk, "kontrak")
    number_line = next(found for found in list_terms(draft, "p") if read_text(found).startswith("Nomor:"))
    accept_all(desk, draft.enter(number_line, "Salinan untuk Penyedia."))
    lines = read_lines(desk, "kontrak")
    assert re.match("Nomor: .*/KONTRAK/", lines[lines.index("Salinan untuk Penyedia.") - 1])


def test_a_row_takes_the_place_of_a_neighbour_that_the_contract_lacks(desk):
    draft = begin(desk, "kontrak")
    draft_lines = read_lines(desk, DRAFT)
    accept_all(desk, draft.add_row("Rekening Penyedia", "Bahasa", "Bahasa Indonesia", below=True))
    lines = read_lines(desk, "kontrak")
    assert "Rekening Penyedia" not in lines
    assert lines[lines.index("Bahasa") - 1] == draft_lines[draft_lines.index("Rekening Penyedia") - 1]


def test_a_label_that_the_cover_repeats_is_changed_in_the_contract_only_from_the_terms(desk):
    draft = begin(desk, "spk")
    label = next(found for found in list_terms(draft, "p") if read_text(found) == "Sumber Dana")
    draft.retype("Tahun Anggaran", "Tahun Pelaksanaan").enter("Pagu Anggaran", "Hanya pada sampul.")
    accept_all(desk, draft.retype(label, "Sumber Pendanaan"))
    lines = read_lines(desk, "spk")
    assert "Sumber Pendanaan" in lines
    assert {"Sumber Dana", "Tahun Pelaksanaan", "Hanya pada sampul."}.isdisjoint(lines)


def test_a_sentence_reaches_a_contract_that_lacks_its_paragraph(desk):
    draft = begin(desk, "spk")
    accept_all(desk, draft.extend("Nilai tersebut sudah termasuk", " Ongkos kirim ditanggung Penyedia."))
    desk.fill(1, "Staf", {"penyedia[1].pkp": False})
    lines = read_lines(desk, "spk")
    assert not [line for line in lines if line.startswith("Nilai tersebut sudah termasuk")]
    assert " ".join(lines).count("Ongkos kirim ditanggung Penyedia.") == 1


def test_an_insertion_is_reported_and_not_moved_if_the_contract_takes_another_form(desk):
    draft = begin(desk, "spk")
    desk.fill(1, "Staf", {f"isian.{DRAFT}.bentuk": "surat perintah kerja"})
    accept_all(desk, draft.enter("Syarat umum dalam lampiran", "Barang dirakit di tempat."))
    package = desk.fill(1, "Staf", {"paket.bentuk_kontrak": "surat-perjanjian"})
    assert "Barang dirakit di tempat." not in read_lines(desk, "kontrak")
    assert "perubahan-kata-tidak-tercetak" in [finding.id for finding in package.result.pemeriksaan]


@pytest.mark.parametrize("form", ["spk", "surat-perjanjian"])
def test_a_draft_from_before_the_bids_differs_only_if_the_form_changes(desk, form):
    case = load_sample(SPK)
    answers = {name: case["fakta"][name] for name in ("katalog_elektronik", "perlu_asistensi") if name in case["fakta"]}
    entries = {"kontrak": {"masa_hari": 30}, DRAFT: {"diminta": True, "tanggal": "2026-10-01"}}
    desk.begin(case | {"penyedia": [], "fakta": answers, "isian": entries}, "Staf")
    desk.issue(1, "Staf", DRAFT)
    later = {f"fakta.{name}": answer for name, answer in case["fakta"].items()}
    later |= {f"isian.{paper}": values for paper, values in case["isian"].items()}
    desk.fill(1, "Staf", later | {"penyedia": case["penyedia"], "paket.bentuk_kontrak": form})

    doubts = desk.paper_sets.preview(1, ["spk" if form == "spk" else "kontrak"]).doubts

    departures = [doubt.text for doubt in doubts if doubt.text.startswith("Syarat ini berbeda")]
    assert len(departures) == (form != "spk"), departures
    assert all("dari “surat perintah kerja” menjadi “surat perjanjian”" in text for text in departures)
