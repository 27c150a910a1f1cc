"""What works alone works together: three properties of an office that has every customisation."""

import json
import shutil
from itertools import product

import pytest

from pbj_rules import with_values
from pbj_rules.cli.init import write_office
from pbj_rules.runtime.resources import samples_directory
from tests.journeys.customised_office import ways
from tests.journeys.customised_office.observations import drop_warnings, excuse
from tests.journeys.customised_office.office import customise
from tests.support.trials import subset
from tests.support.yaml_files import load_yaml

FAILED_TENDER = "mulai/kuorum-gagal"
REFUSED_FIRM = "mulai/daftar-hitam-ditolak"
AUDIT = "mulai/audit-30-hari"
SAMPLES = [
    FAILED_TENDER,
    "mulai/pemenang-oleh-pa",
    REFUSED_FIRM,
    AUDIT,
    "proses-utama/tender-jadwal-spse",
    "proses-utama/seleksi-yang-diketik",
    "tender-cepat/tender-cepat-lengkap",
    "pengadaan-langsung/spk-lengkap-barang",
    "penunjukan-langsung/penunjukan-lengkap-hak-paten",
    "e-purchasing/katalog-lengkap-berjaminan",
    "pembelian-langsung/pembelian-lengkap-kuitansi",
    "swakelola/swakelola-tipe-iv-lengkap",
]
# To save time, only short cases are issued singly by other ways than Desk.
SHORTEST = [FAILED_TENDER, REFUSED_FIRM, AUDIT]

SINGLY = [
    *product(SAMPLES, [ways.issue_singly_by_desk]),
    *product(SHORTEST, [ways.issue_singly_by_library, ways.issue_singly_by_host]),
]
SINGLY_IN_CI = [
    (AUDIT, ways.issue_singly_by_desk),
    (AUDIT, ways.issue_singly_by_library),
    (AUDIT, ways.issue_singly_by_host),
]
WITH_WARNING_CODES = [ways.issue_by_host, ways.issue_by_desk]
ROUTES = [*WITH_WARNING_CODES, ways.issue_by_http, ways.issue_by_command]

# With an imported blacklist its checks can run. Example values concern no real office.
OF_THE_OFFICE = "warnings .*: (tak-terperiksa .*daftar-hitam.*|nilai-contoh)"
# A restored office doubts its numbers, issuing confirms proposals, and the evaluation confirms results.
OF_EARLIER_PAPERS = "warnings .*: (nomor|usulan)|warnings (?!ba-evaluasi:).*: hasil-peserta"
# Findings are read before papers are issued together, but after the last single one. This one ends with its draft.
UNTIL_ISSUED = "periksa ketentuan-kontrak-diubah"


def load_case(sample):
    case = load_yaml((samples_directory() / f"{sample}.yaml").read_bytes())
    case = json.loads(json.dumps(case, default=str))
    if sample == FAILED_TENDER:  # the program proposes its schedule
        return with_values(case, {"isian.jadwal-pemilihan": None})
    return case


@pytest.fixture(scope="module")
def original(tmp_path_factory):
    """The customised office, which stays without a store."""
    folder = tmp_path_factory.mktemp("together") / "kantor"
    write_office(folder)
    customise(folder)
    return folder


@pytest.fixture(scope="module")
def observed():
    """What `issued_together` has found, by sample."""
    return {}


@pytest.fixture
def issued_together(sample, observed, original, same_path):
    """The sample as the library issues it in the customised office."""
    if sample not in observed:
        # Each sample has a copy of the office, as another one's papers would move its numbers.
        copy = shutil.copytree(original, same_path / "kantor")
        observed[sample] = ways.issue_by_library(copy, load_case(sample))
        shutil.rmtree(copy)
    return observed[sample]


@pytest.fixture
def folder(original, same_path, request):
    request.getfixturevalue("issued_together")  # first, because it uses the same path to share the cache
    return shutil.copytree(original, same_path / "kantor")


@pytest.mark.parametrize("sample", subset(SAMPLES, [AUDIT]))
@pytest.mark.sample(2)
def test_customisations_change_neither_decisions_nor_text(sample, issued_together, folder):
    case = load_case(sample)
    plain = folder.with_name("polos")
    write_office(plain)
    expected = excuse(ways.issue_by_library(plain, case), OF_THE_OFFICE)
    assert excuse(issued_together, OF_THE_OFFICE) == expected


@pytest.mark.parametrize("sample", subset(SAMPLES, [FAILED_TENDER]))
@pytest.mark.sample(2)
def test_drafts_read_as_the_issued_papers(sample, issued_together, folder):
    drafts = ways.render_drafts(folder, load_case(sample))
    assert drop_warnings(drafts) == drop_warnings(issued_together)


@pytest.mark.parametrize(("sample", "issue"), subset(SINGLY, SINGLY_IN_CI))
@pytest.mark.sample(2)
def test_papers_issued_singly_read_as_those_issued_together(sample, issue, issued_together, folder):
    singly = issue(folder, load_case(sample))
    assert singly.pop("afterwards") == []
    expected = excuse(issued_together, OF_EARLIER_PAPERS)
    expected["findings"] = [finding for finding in expected["findings"] if finding != UNTIL_ISSUED]
    assert excuse(singly, OF_EARLIER_PAPERS) == expected


@pytest.mark.parametrize(("sample", "issue"), subset(product(SAMPLES, ROUTES), product([AUDIT], ROUTES)))
@pytest.mark.sample(2)
def test_every_route_agrees_with_the_library(sample, issue, issued_together, folder):
    expected = issued_together
    if issue not in WITH_WARNING_CODES:
        expected = drop_warnings(expected)
    assert issue(folder, load_case(sample)) == expected
