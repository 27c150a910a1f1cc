"""An office's own step sends the HPS back. Each paper agrees with its own round."""

from copy import deepcopy
from datetime import timedelta

import docx
import pytest

from pbj_rules import Desk, Office, with_values
from pbj_rules.cli.init import write_office
from pbj_rules.values.formatting import rupiah
from tests.app.web.forms import load_sample
from tests.documents.reading_word import whole_text
from tests.support.internals import get_view
from tests.support.trials import subset

SPK, TENDER = "pengadaan-langsung/spk-lengkap-barang", "proses-utama/tender-yang-diketik"
SHEET = "dok-persiapan-pengadaan"
STEP = """
  - sop: {0}
    baris:
      - label: "{1}z"
        sebelum: "{2}"
        kegiatan: Inspektorat mereviu HPS
        waktu: 2 hari kerja
        keputusan:
          - id: apip-{1}
            judul: Reviu HPS
            cabang:
              - {{aturan: apip-{1}-ya, nilai: wajar, jika: hps_wajar = ya}}
              - {{aturan: apip-{1}-tidak, nilai: diperbaiki, jika: hps_wajar = tidak, lanjut: "{3}"}}"""
RULES = (
    "sejak: 2020-04-01\ndasar_hukum: Perbup 30/2020\nfakta: [{id: hps_wajar, judul: HPS wajar, tipe: ya-tidak}]\nsop:"
    + STEP.format("persiapan-pengadaan", 7, 8, 5)
    + STEP.format("pengadaan-langsung", 4, 5, 4)
)


@pytest.fixture
def folder(same_path):
    write_office(same_path / "kantor")
    (same_path / "kantor/aturan/reviu.yaml").write_text(RULES)
    return same_path / "kantor"


def return_estimate(name):
    """Return a sample whose first estimate was 2% higher, and was sent back."""
    case = load_sample(name)
    case["fakta"]["hps_wajar"] = [False, True]
    if name == TENDER:
        case["fakta"]["perlu_pendampingan"] = [False, False]
    first = deepcopy(case["isian"]["hps"])
    first["rincian"][0]["harga_satuan"] = first["rincian"][0]["harga_satuan"] * 102 // 100
    case["isian"]["hps"] = [first, case["isian"]["hps"]]
    return case


def read_totals(prepared):
    return [rupiah(draft.context["jumlah_seluruhnya"]) for draft in get_view(prepared).render_drafts(["hps"])]


@pytest.mark.parametrize("name", subset([TENDER, SPK], slice(1)))
def test_each_estimate_sets_its_own_total_on_its_own_day(folder, name):
    prepared = Office.open(folder).prepare(return_estimate(name))
    rejected, accepted = read_totals(prepared)
    first, second = prepared.render(["hps"], final=True)
    assert f"sebesar {rejected} ini ditetapkan" in whole_text(first.content)
    assert f"sebesar {accepted} ini ditetapkan" in whole_text(second.content)
    assert accepted not in whole_text(first.content)
    assert first.tanggal < second.tanggal


def test_each_sheet_cites_the_estimate_of_its_round(folder):
    prepared = Office.open(folder).prepare(return_estimate(SPK))
    totals = read_totals(prepared)
    papers = prepared.render(final=True)
    estimates = [paper for paper in papers if paper.id == "hps"]
    sheets = [whole_text(paper.content) for paper in papers if paper.id == SHEET]
    for own, other in ((0, 1), (1, 0)):
        assert estimates[own].nomor in sheets[own]
        assert totals[own] in sheets[own]
        assert estimates[other].nomor not in sheets[own]
        assert totals[other] not in sheets[own]
    assert "Lembar Penetapan Nomor" not in sheets[1]


def test_a_sheet_that_cites_the_other_round_is_refused(folder):
    case = return_estimate(SPK)
    case["isian"]["hps"][0]["nomor"], case["isian"]["hps"][1]["nomor"] = "1/HPS", "2/HPS"
    rows = [{"dokumen": "Harga Perkiraan Sendiri", "nomor": "1/HPS"}]
    case["isian"][SHEET] = [{"isi_bundel": rows}, {"isi_bundel": rows}]
    findings = Office.open(folder).prepare(case).result.pemeriksaan
    (finding,) = [finding for finding in findings if finding.id == "rujukan-hps-dalam-bundel-berbeda"]
    assert "HPS bernomor 2/HPS" in finding.pesan


def test_an_issued_estimate_needs_no_correction_when_the_next_round_changes_the_amount(folder):
    returned = return_estimate(SPK)
    first, second = returned["isian"]["hps"]
    (draft, _) = get_view(Office.open(folder).prepare(returned)).render_drafts(["hps"])
    begun = {"isian.hps": first, "paket.hps": draft.context["jumlah_seluruhnya"], "fakta.hps_wajar": None}
    desk = Desk.open(folder)
    desk.begin(with_values(returned, begun), "Staf")
    desk.paper_sets.issue(1, "Staf", ["hps", SHEET])
    desk.answer(1, "Staf", "hps_wajar", False)
    package = desk.fill(1, "Staf", {"isian.hps[2]": second, "paket.hps": returned["paket"]["hps"]})
    assert not package.pending
    for paper in desk.paper_sets.issue(1, "Staf", ["hps.2", f"{SHEET}.2"]):
        assert rupiah(returned["paket"]["hps"]) in whole_text(paper.content)


def add_review(folder):
    """Give the own step a paper, which cites the estimate."""
    rules = RULES.replace("sop:\n", "dokumen: [{id: reviu-hps, judul: Reviu HPS, jenis: surat}]\nsop:\n", 1)
    output = "        output: [{teks: Hasil reviu, dokumen: reviu-hps}]\n        keputusan:"
    (folder / "aturan/reviu.yaml").write_text(rules.replace("        keputusan:", output, 1))
    fields = 'keputusan: [apip-7]\nisian: {}\nturunan: {direviu: {kalimat: {bunyi: "{sebelumnya.hps.nomor}"}}}'
    (folder / "isian/reviu-hps.yaml").write_text(fields)
    review = docx.Document()
    review.add_paragraph("HPS {{ direviu }}: {{ keputusan.apip_7 }}")
    review.save(folder / "naskah/reviu-hps.docx")


@pytest.mark.parametrize("days", [(), (9, 10, 11, 12), (9, 10, 12, 11)])
def test_a_review_cites_the_estimate_of_its_round_whatever_the_days(folder, days):
    add_review(folder)
    case = return_estimate(TENDER)
    estimates, reviews = case["isian"]["hps"], [{}, {}]
    estimates[0]["nomor"], estimates[1]["nomor"] = "1/HPS", "2/HPS"
    for entries, day in zip((estimates[0], reviews[0], estimates[1], reviews[1]), days, strict=False):
        entries["tanggal"] = case["tanggal"] + timedelta(days=day)
    case["isian"]["reviu-hps"] = reviews
    prepared = Office.open(folder).prepare(case)
    first, second = (whole_text(paper.content) for paper in prepared.render(["reviu-hps"]))
    assert "HPS 1/HPS: diperbaiki" in first
    assert "HPS 2/HPS: wajar" in second
    findings = [finding for finding in prepared.result.pemeriksaan if finding.id == "naskah-mendahului-peristiwanya"]
    about_reviews = [finding for finding in findings if "Reviu HPS" in finding.pesan]
    assert bool(about_reviews) == (list(days) != sorted(days))


def test_a_returned_estimate_above_the_budget_warns(folder):
    case = return_estimate(TENDER)
    case["isian"]["hps"][0]["rincian"][0]["harga_satuan"] *= 10
    (paper,) = Office.open(folder).prepare(case).render(["hps.1"])
    (warning,) = [warning for warning in paper.peringatan if warning.pemeriksaan == "hps-terdahulu-melebihi-pagu"]
    assert warning.pesan.startswith("HPS ke-1")
