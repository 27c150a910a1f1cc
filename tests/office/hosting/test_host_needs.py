"""A result and a paper say what a host must know, and the library explains itself at the prompt."""

import doctest
import pydoc
from importlib import import_module

import pytest

import pbj_rules
from pbj_rules import Office, OfficeError, with_values
from pbj_rules.cli.init import write_office
from tests.office.hosting.cases import APPLICANT, CLEARANCE, EXAMPLE, EXPIRED, PROFILE, SANCTION, TENDER
from tests.support.answering import refuse
from tests.support.covering_samples import SAMPLES

FAILED_BID = {"memenuhi": False, "tahap_gugur": "teknis", "gugur": "dokumen tidak lengkap"}
CONSULTING = {"paket.jenis": "konsultansi", "paket.metode_pemilihan": "Seleksi"}


@pytest.mark.parametrize(
    ("bid", "outcome"),
    [
        ({"harga": 700_000_000, "memenuhi": True}, "pemenang"),
        ({"harga": 812_000_000, "memenuhi": True}, "lulus"),
        ({"harga": 812_000_000, **FAILED_BID}, "gugur"),
        ({"harga": 812_000_000}, "gugur"),
        (None, "tidak-menawar"),
    ],
)
def test_a_listed_bidder_shows_as_listed_whatever_its_outcome(bid, outcome):
    case = with_values(TENDER, {"penyedia[1].penawaran": bid, "daftar_hitam": [SANCTION, EXPIRED]})
    bidders = EXAMPLE.prepare(case).result.peserta
    assert bidders[0].hasil == outcome
    assert [bidder.daftar_hitam for bidder in bidders] == [True, False, False]


def test_an_issued_paper_says_first_that_its_decision_has_reversed(tmp_path):
    (tmp_path / "profil.yaml").write_text(PROFILE)
    office = Office.open(tmp_path)
    (cleared,) = office.prepare(APPLICANT).render([CLEARANCE], final=True)
    retyped = office.prepare(with_values(APPLICANT, {f"isian.{CLEARANCE}.jam": "10.00"}))
    (same,) = retyped.render([CLEARANCE])
    assert "keputusan-berbalik" not in [warning.kode for warning in same.peringatan]
    assert [problem.kode for problem in refuse(lambda: retyped.render([CLEARANCE], final=True))] == ["kasus-berubah"]

    listed = office.prepare({**APPLICANT, "daftar_hitam": [SANCTION]})
    (old,) = listed.render([CLEARANCE])
    first = old.peringatan[0]
    assert old.content == cleared.content
    assert (first.kode, first.tingkat) == ("keputusan-berbalik", "salah")
    assert "kini `masuk`" in first.pesan
    assert "menyatakan `tidak-masuk`" in first.pesan
    problem, *_ = refuse(lambda: listed.render([CLEARANCE], final=True))
    assert problem.kode == "keputusan-berbalik"
    assert "kini `masuk`" in problem.message


@pytest.mark.parametrize("paper", ["ba-evaluasi", "bahp"])
def test_minutes_with_a_table_of_scores_warn_without_them(paper):
    def list_checks(changes):
        (draft,) = EXAMPLE.prepare(with_values(TENDER, changes)).render([paper])
        return {warning.pemeriksaan for warning in draft.peringatan}

    ranks = {f"penyedia[{number}].penawaran.peringkat": number for number in (1, 2, 3)}
    scores = {f"penyedia[{number}].penawaran.nilai_teknis": 95 - 5 * number for number in (1, 2, 3)}
    assert "tabel-nilai-tanpa-nilai-teknis" in list_checks(CONSULTING | ranks)
    assert "tabel-nilai-tanpa-nilai-teknis" not in list_checks(CONSULTING | scores)
    assert "tabel-nilai-tanpa-nilai-teknis" not in list_checks(ranks)


@pytest.mark.parametrize("name", ["pbj_rules", "pbj_rules.documents", "pbj_rules.bulk"])
def test_dir_and_help_show_the_public_names(name):
    package = import_module(name)
    assert [member for member in dir(package) if not member.startswith("__")] == package.__all__
    shown = pydoc.plain(pydoc.render_doc(package))
    assert [member for member in package.__all__ if member not in shown] == []


def test_the_example_of_the_package_works():
    (example,) = doctest.DocTestFinder(recurse=False).find(pbj_rules)
    outcome = doctest.DocTestRunner().run(example)
    assert (outcome.failed, outcome.attempted > 5) == (0, True)


def test_a_result_prints_in_a_few_lines():
    printed = repr(EXAMPLE.evaluate(SAMPLES["tender-yang-diketik"]))
    assert len(printed) < 500
    assert "status='selesai'" in printed
    assert "menunggu=['perubahan_dokumen']" in repr(EXAMPLE.evaluate({**TENDER, "fakta": {}}))


def test_an_office_is_opened_by_a_relative_name(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write_office(tmp_path / "kantor")
    assert Office.open("kantor") == Office.open("kantor")
    assert Office.open("kantor").prepare(TENDER).result.keputusan
    with pytest.raises(OfficeError):
        Office.open("tidak-ada").prepare(TENDER)
