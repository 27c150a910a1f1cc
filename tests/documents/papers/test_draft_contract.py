"""The draft contract has the terms of the contract, but neither its supplier nor its price."""

import shutil

import pytest

from pbj_rules import Desk, Office
from pbj_rules.runtime.resources import default_profile
from tests.documents.reading_word import W, body_of, text_of, whole_text
from tests.support.covering_samples import SAMPLES
from tests.support.yaml_files import load_yaml

DRAFT = "rancangan-kontrak"
OPEN = "……"
WHO = "Staf"
# The draft states the bond for any price; the contract states it for its own.
FOR_ANY_PRICE = "apabila nilai"


def load_sample(name):
    return load_yaml(SAMPLES[name].read_text(encoding="utf-8"))


def render(case, name):
    prepared = Office.open().prepare(case)
    return prepared.render([name])[-1]


def open_desk(folder):
    profile = default_profile()
    shutil.copy(profile, folder / "profil.yaml")
    shutil.copy(profile.with_name("logo.png"), folder)
    return Desk.open(folder)


def list_lines(paper):
    body = body_of(paper.content)
    return [text_of(line) for line in body.iter(f"{W}p")]


def list_settled_terms(draft):
    """Return the lines after the cover that leave nothing open."""
    lines = list_lines(draft)
    title = next(line for line in lines if line.startswith("RANCANGAN SURAT"))
    terms = lines[lines.index(title) + 1 :]
    sentences = [line for line in terms if len(line) > 40]
    return [line for line in sentences if OPEN not in line and FOR_ANY_PRICE not in line]


@pytest.mark.parametrize(
    ("sample", "contract"),
    [
        ("kontrak-sampai-pembayaran", "kontrak"),
        ("pengadaan-lengkap-konsultansi", "kontrak"),
        ("spk-lengkap-barang", "spk"),
        ("spk-lengkap-konstruksi-diulang", "spk"),
    ],
)
def test_every_settled_term_is_the_contracts(sample, contract):
    case = load_sample(sample)
    case["isian"]["kontrak"]["ketentuan_tambahan"] = ["Penyedia menjaga kebersihan lokasi selama pekerjaan."]
    case["isian"]["kontrak"]["cacat_mutu_bulan"] = 15
    draft = render(case, DRAFT)
    signed = list_lines(render(case, contract))
    terms = list_settled_terms(draft)
    assert "Penyedia menjaga kebersihan lokasi selama pekerjaan." in terms
    assert "15 (lima belas) bulan" in whole_text(draft.content)
    assert [term for term in terms if term not in signed] == []


def test_it_has_the_special_terms_of_the_contract():
    draft = render(load_sample("naskah-spek-dan-rancangan-kontrak"), DRAFT)
    assert "Air dan listrik kerja dari sambungan puskesmas" in whole_text(draft.content)


def test_it_reads_the_same_once_the_winner_is_known():
    known = load_sample("kontrak-sampai-pembayaran")
    unknown = load_sample("kontrak-sampai-pembayaran")
    del unknown["penyedia"]
    for name in ("nilai", "barang", "rekening", "jaminan", "mulai", "selesai"):
        del unknown["isian"]["kontrak"][name]
    assert list_lines(render(known, DRAFT)) == list_lines(render(unknown, DRAFT))


@pytest.mark.parametrize("sample", ["naskah-spek-dan-rancangan-kontrak", "naskah-rancangan-spk"])
def test_an_issued_draft_binds_neither_supplier_nor_price(sample, tmp_path):
    desk = open_desk(tmp_path)
    number = desk.begin(load_sample(sample), WHO).id
    desk.issue(number, WHO, DRAFT)
    award = {
        "penyedia[1].nama": "CV Contoh Pemenang",
        "penyedia[1].penawaran.harga": 120_000_000,
        "isian.kontrak.nilai": 120_000_000,
        "isian.kontrak.mulai": "2026-11-02",
    }
    desk.fill(number, WHO, award)
    package = desk.package(number)
    assert package.typed.penyedia[0]["nama"] == "CV Contoh Pemenang"
    assert not package.pending


def test_changing_a_term_calls_for_a_correction_of_the_issued_draft(tmp_path):
    desk = open_desk(tmp_path)
    number = desk.begin(load_sample("naskah-spek-dan-rancangan-kontrak"), WHO).id
    desk.issue(number, WHO, DRAFT)
    desk.fill(number, WHO, {"isian.kontrak.masa_hari": 165})
    (correction,) = desk.package(number).pending
    assert correction.naskah == DRAFT
