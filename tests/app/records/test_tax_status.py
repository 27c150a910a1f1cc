"""A tax status that has run out is asked about. One that contradicts the supplier's data stops the payment."""

from datetime import UTC, datetime
from pathlib import Path

import pytest
from attrs import evolve

from pbj_rules import Office
from pbj_rules.cli.main import main
from pbj_rules.inputs.places import with_values
from tests.app.packages_in_work import WHO
from tests.app.questions import issue_asked
from tests.app.records.purchases import buy, date_purchase
from tests.support.answering import refuse
from tests.support.yaml_files import load_yaml

CONTRADICTING = Path(__file__).with_name("inputs") / "npwp-dan-tanpa-npwp.yaml"
OLD_STATUS = "status-pph-tahun-lalu"
CONTRADICTION = "padahal NPWP atau NIK-nya tertulis"


def list_checks(paper):
    return [warning.pemeriksaan for warning in paper.peringatan]


def test_the_library_refuses_a_contradiction_until_it_is_mended(desk):
    office = Office(desk.office())
    (problem,) = refuse(lambda: office.render(CONTRADICTING, final=True))
    assert problem.kode == "pemeriksaan-salah"
    assert CONTRADICTION in problem.message
    mended = with_values(load_yaml(CONTRADICTING.read_bytes()), {"penyedia[1].status_pph": "tarif umum"})
    (paper,) = [paper for paper in office.render(mended, final=True) if paper.id == "ba-pembayaran"]
    assert "status-pph-bertentangan" not in list_checks(paper)


def test_the_command_refuses_it(desk, tmp_path, capsys):
    options = ["--kantor", str(desk.office().folder), "--final", "--out", str(tmp_path)]
    assert main(["run", str(CONTRADICTING), *options]) == 2
    assert CONTRADICTION in " ".join("".join(capsys.readouterr()).split())


def test_the_page_shows_it_and_the_api_refuses_it(desk, program):
    number = desk.begin(CONTRADICTING, WHO).id
    for paper in ("spk", "spmk", "ba-pemeriksaan-hasil", "bast"):
        desk.issue(number, WHO, paper)
    assert CONTRADICTION in program.get(f"/paket/{number}/naskah/ba-pembayaran").text
    refused = program.post(f"/api/kasus/{number}/naskah/ba-pembayaran/terbit")
    assert refused.status_code == 422
    assert CONTRADICTION in refused.text


@pytest.mark.parametrize(
    ("status", "year", "is_asked"),
    [("surat keterangan bebas", 2027, True), ("surat keterangan bebas", 2026, False), ("tarif umum", 2027, False)],
)
def test_a_status_that_was_picked_in_a_later_year_is_asked_about(desk, status, year, is_asked):
    desk = evolve(desk, now=lambda: datetime(2027, 11, 1, tzinfo=UTC))
    buy(desk, "lama", {"penyedia[1].status_pph": status})
    (shop,) = desk.parties.search("penyedia", "Contoh Mebel")
    number = buy(desk, "baru", date_purchase(year), issue=False)

    desk.parties.pick(number, WHO, "penyedia[1]", shop.kunci)

    if is_asked:
        issue_asked(desk, number, ["kuitansi"], OLD_STATUS)
    else:
        assert OLD_STATUS not in list_checks(desk.issue(number, WHO, "kuitansi"))
