"""Where the first firm did not agree and only one is entered, the papers of the award ask who agreed."""

import pytest

from pbj_rules import Office
from pbj_rules.runtime.resources import samples_directory
from tests.support.yaml_files import load_yaml

OFFICE = Office.open()
CHECK = "penyedia-terpilih-belum-dicatat"
DIRECT = {
    "pengadaan-langsung/spk-lengkap-barang": {},
    "penunjukan-langsung/penunjukan-lengkap-hak-paten": {"ada_calon_lain": True},
}


def load(sample, **answers):
    case = load_yaml((samples_directory() / f"{sample}.yaml").read_text("utf-8"))
    case["fakta"] |= answers
    return case


def list_findings(case, check=CHECK):
    return [finding for finding in OFFICE.prepare(case).findings if finding.id == check]


@pytest.mark.parametrize("sample", DIRECT)
@pytest.mark.parametrize("is_typed", [True, False], ids=["first round typed", "nothing typed"])
def test_the_award_asks_who_agreed(sample, is_typed):
    case = load(sample, hasil_penawaran=["tidak-sepakat", "disepakati"], **DIRECT[sample])
    if not is_typed:
        del case["isian"]
    assert {finding.tingkat for finding in list_findings(case)} == {"periksa"}
    (award,) = OFFICE.prepare(case).render(["sppbj"])
    assert CHECK in {warning.pemeriksaan for warning in award.peringatan}


@pytest.mark.parametrize("sample", [*DIRECT, "pengadaan-langsung/spk-lengkap-konstruksi-diulang"])
def test_an_award_to_the_firm_that_agreed_asks_nothing(sample):
    assert list_findings(load(sample)) == []


@pytest.mark.parametrize("is_same", [True, False])
def test_a_repeated_order_asks_only_if_it_names_the_firm_that_did_not_agree(is_same):
    case = load("e-purchasing/katalog-lengkap-tanpa-hps", katalog_disepakati=[False, True])
    case["isian"]["catatan-katalog"] = {"penyedia_katalog": case["penyedia"][0]["nama"] if is_same else "CV Lain"}
    assert bool(list_findings(case, "pesanan-kepada-yang-tidak-sepakat")) is is_same
