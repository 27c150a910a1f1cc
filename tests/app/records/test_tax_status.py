"""A program is warned of a tax status that has run out, or that contradicts the supplier's data."""

from pathlib import Path

import pytest

from pbj_rules import Office
from pbj_rules.cli.main import main
from pbj_rules.inputs.places import with_values
from tests.app.packages_in_work import WHO
from tests.app.records.purchases import buy, date_purchase
from tests.support.yaml_files import load_yaml

CONTRADICTING = Path(__file__).with_name("inputs") / "npwp-dan-tanpa-npwp.yaml"
CONTRADICTION = "padahal NPWP atau NIK-nya tertulis"


def list_checks(paper):
    return [warning.pemeriksaan for warning in paper.peringatan]


@pytest.mark.parametrize(("status", "is_warned"), [("tanpa NPWP", True), ("tarif umum", False)])
def test_the_library_warns_of_a_contradiction(desk, status, is_warned):
    case = with_values(load_yaml(CONTRADICTING.read_bytes()), {"penyedia[1].status_pph": status})
    (paper,) = [paper for paper in Office(desk.office()).render(case, final=True) if paper.id == "ba-pembayaran"]
    assert ("status-pph-bertentangan" in list_checks(paper)) == is_warned


def test_the_command_warns_of_it(desk, tmp_path, capsys):
    main(["run", str(CONTRADICTING), "--kantor", str(desk.office().folder), "--final", "--out", str(tmp_path)])
    assert CONTRADICTION in " ".join("".join(capsys.readouterr()).split())


def test_the_page_and_the_api_warn_of_it(desk, program):
    number = desk.begin(CONTRADICTING, WHO).id
    for paper in ("spk", "spmk", "ba-pemeriksaan-hasil", "bast"):
        desk.issue(number, WHO, paper)
    assert CONTRADICTION in program.get(f"/paket/{number}/naskah/ba-pembayaran").text
    warnings = program.post(f"/api/kasus/{number}/naskah/ba-pembayaran/terbit").json()["peringatan"]
    assert CONTRADICTION in " ".join(warnings)


@pytest.mark.parametrize(
    ("status", "year", "is_warned"),
    [("surat keterangan bebas", 2027, True), ("surat keterangan bebas", 2026, False), ("tarif umum", 2027, False)],
)
def test_a_status_that_was_picked_in_a_later_year_is_warned_of(desk, status, year, is_warned):
    buy(desk, "lama", {"penyedia[1].status_pph": status})
    (shop,) = desk.parties.search("penyedia", "Contoh Mebel")
    number = buy(desk, "baru", date_purchase(year), issue=False)

    desk.parties.pick(number, WHO, "penyedia[1]", shop.kunci)

    assert ("status-pph-tahun-lalu" in list_checks(desk.issue(number, WHO, "kuitansi"))) == is_warned
