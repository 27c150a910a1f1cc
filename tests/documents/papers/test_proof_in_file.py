"""The proof of qualification in the file: the reports list it, and one before the bids says nothing of them."""

import pytest

from pbj_rules import Office, with_values
from pbj_rules.runtime.resources import samples_directory
from tests.documents.reading_word import every_text
from tests.support.internals import get_view
from tests.support.yaml_files import load_yaml

OFFICE = Office.open()
PROOF, TITLE = "ba-pembuktian", "Berita Acara Hasil Pembuktian Kualifikasi"
REPORTS = ["bahp", "laporan-hasil-pemilihan"]


def load(sample):
    return load_yaml((samples_directory() / f"proses-utama/{sample}.yaml").read_text("utf-8"))


def make_register():
    numbers = {}

    def give(letter, new):
        key = letter.paper, letter.production
        return numbers.setdefault(key, len(numbers) + 1) if new else numbers.get(key)

    return give


def list_names(case):
    return [production.key.name for production in get_view(OFFICE.prepare(case)).productions]


@pytest.mark.parametrize("report", REPORTS)
def test_the_reports_list_the_proof_of_a_prequalification(report):
    (draft,) = OFFICE.prepare(load("seleksi-yang-diketik")).render([report])
    text = every_text(draft.content)
    assert text.index(TITLE) < text.index("Pengumuman Hasil Kualifikasi")


def load_postqualified():
    case = load("tender-yang-diketik")
    case["isian"][PROOF] = {"tempat": "Ruang Pokja"}
    for firm in case["penyedia"]:
        if "gugur" not in firm["penawaran"]:
            firm["pembuktian"] = {"sesuai": True, "wakil": "Nama Wakil"}
    return case


def test_the_reports_list_the_proof_of_a_postqualification_at_its_step():
    prepared = OFFICE.prepare(load_postqualified(), issued=[], numbers=make_register())
    papers = {paper.id: paper for paper in prepared.render(final=True)}
    for report in REPORTS:
        assert papers[PROOF].nomor in every_text(papers[report].content)
    enclosures = every_text(papers["laporan-hasil-pemilihan"].content).partition("F. Lampiran")[2]
    assert enclosures.index("Evaluasi Penawaran") < enclosures.index(TITLE) < enclosures.index("Penetapan Pemenang")


def test_a_proof_that_is_never_issued_holds_back_no_report():
    case = load_postqualified()
    names = [name for name in list_names(case) if not name.startswith(PROOF)]
    papers = OFFICE.prepare(case, issued=[], numbers=make_register()).render(names, final=True)
    for paper in papers:
        assert paper.id not in REPORTS or TITLE not in every_text(paper.content)


@pytest.mark.parametrize("has_bids", [True, False], ids=["bids typed before", "bids typed after"])
def test_the_minutes_of_a_prequalification_settle_nothing_about_bids(has_bids):
    unstated = {f"penyedia[{number}].penawaran.memenuhi": None for number in (1, 2, 3)}
    case = with_values(load("seleksi-yang-diketik"), unstated) | {"daftar_hitam": []}
    typed = case if has_bids else with_values(case, {f"penyedia[{number}].penawaran": None for number in (1, 2, 3)})
    names = list_names(case)
    last = next(at for at, name in enumerate(names) if name.startswith(PROOF))
    give = make_register()
    issued = OFFICE.prepare(typed, issued=[], numbers=give).render(names[: last + 1], final=True)
    assert "hasil-peserta" not in {warning.kode for warning in issued[-1].peringatan}

    records = [paper.record for paper in issued]
    prepared = OFFICE.prepare(case, issued=records, numbers=give)
    assert [verdict.usulan for verdict in prepared.result.peserta[:3]] == [True, True, True]
    (evaluation,) = prepared.render(["ba-evaluasi"])
    assert "hasil-peserta" in {warning.kode for warning in evaluation.peringatan}

    best = case["penyedia"][0]
    sanction = {"nama": best["nama"], "npwp": best["npwp"], "mulai": "2020-08-01", "selesai": "2021-07-31"}
    listed = OFFICE.prepare(case | {"daftar_hitam": [sanction]}, issued=records, numbers=give)
    assert listed.result.peserta[0].hasil == "gugur"
