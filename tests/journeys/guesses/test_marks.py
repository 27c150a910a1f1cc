"""Few marks, each worth reading; and nothing that is shipped rests on a guess."""

import pytest
from starlette.testclient import TestClient

from pbj_rules import Desk, with_values
from pbj_rules.documents.papers.sources import load_defaults
from pbj_rules.office.setup import create_blank_office
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.web.pages import words_of
from tests.app.web.workflow.purchases import FIRST, Screen, row
from tests.journeys.guesses.cases import ACCOUNT, KIND, WHO, load_sample, order, purchase
from tests.journeys.guesses.reading import COPIED, UNCHOSEN
from tests.support.covering_samples import COVERING, FILLED, SAMPLES
from tests.support.trials import subset

MOST_ANSWERS = 3


def load_direct_procurement():
    return load_sample("spk-lengkap-barang")


def leave_to_proposals(case):
    """Return a case whose budget comes from an earlier package, and whose papers are dated by the schedule."""
    changes = {"isian.jadwal": case["isian"].get("jadwal", {})}
    for name in ("kode_rekening", "sumber_dana", "tahun_anggaran"):
        changes[f"paket.usulan.{name}"] = case["paket"][name]
        changes[f"paket.{name}"] = None
    for name, paper in case["isian"].items():
        for field in paper.keys() & {"tanggal", "nomor"}:
            changes[f"isian.{name}.{field}"] = None
    return with_values(case, changes)


@pytest.mark.parametrize(
    ("build", "most", "handover"),
    [(order, 12, "bast"), (purchase, 8, "bast-pembelian"), (load_direct_procurement, 24, "bast")],
)
def test_a_whole_package_has_few_marks_and_few_further_answers(desk, build, most, handover):
    case = with_values(leave_to_proposals(build()), {"penyedia[1].pkp": None})
    package = desk.begin(case, WHO)
    preview = desk.paper_sets.preview(package.id, package.produced)
    asked = {place for sheet in preview.sheets for place in sheet.unchosen}
    assert {ACCOUNT, f"isian.{handover}.tanggal"} <= asked
    assert len(asked) <= MOST_ANSWERS

    package = desk.fill(package.id, WHO, {"penyedia[1].pkp": True})
    preview = desk.paper_sets.preview(package.id, package.produced)
    marked = [guess.item.places[0] for guess in preview.guesses if guess.item.places[0] not in asked]
    assert len(marked) <= most, marked


@pytest.mark.lama
def test_a_repeated_small_purchase_needs_no_further_answer(desk, client):
    paper = {"tempelan": ""} | row("Kertas HVS", "50 rim", "55.500")
    Screen(client).fill(FIRST | paper).issue()
    recalled = {ACCOUNT, "penyedia[1].pkp", "penyedia[1].npwp"}
    typed = {name: text for name, text in FIRST.items() if name not in recalled}
    more = paper | row("Kertas HVS", "60 rim", "55.500")
    number = Screen(client).fill(typed | more | {"paket.nama": "Alat tulis lagi"}).issue()
    assert len(desk.list_issued(number)) == 3


@pytest.mark.parametrize("sample", subset(SAMPLES, [*FILLED[::2], *COVERING[::10]]))
def test_no_sample_is_warned_of_a_guess_or_a_copy(office, sample):
    warnings = [warning for paper in office.render(SAMPLES[sample]) for warning in paper.peringatan]
    assert [warning.pesan for warning in warnings if warning.kode in (UNCHOSEN, COPIED)] == []


def test_set_up_lists_the_defaults(tmp_path):
    create_blank_office(tmp_path)
    client = TestClient(create_app(Desk.open(tmp_path)), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})
    words = words_of(client.get("/kantor/mulai").text, "bawaan")
    assert "Uang muka tidak diberikan." in words
    for sentence in load_defaults().values():
        assert sentence in words


def test_a_supplier_of_services_is_asked_once_whether_it_is_a_person(desk, client):
    service = {"paket.jenis": "jasa-lainnya", KIND: "jasa biasa", "tempelan": ""} | row(
        "Servis AC", "1 paket", "3.330.000"
    )
    Screen(client).fill(FIRST | service | {"penyedia[1].perorangan": "tidak"}).issue()
    again = {"paket.nama": "Servis lagi", "butir.1.harga_satuan": "4.440.000"}
    number = Screen(client).fill(FIRST | service | again).issue()
    assert len(desk.list_issued(number)) == 3
    assert desk.package(number).typed.penyedia[0]["perorangan"] is False
