"""All forms have one limit on their fields, also when they carry a reason."""

import pytest
from attrs import evolve

from pbj_rules.app.web.forms import MAX_FIELDS
from tests.app.packages_in_work import WHO
from tests.app.web.accounts import connect
from tests.app.web.forms import load_bidders, open_form, save
from tests.app.web.workflow.purchases import FIRST, NOW, Screen, row


@pytest.mark.lama
def test_a_form_with_130_bidders_is_saved(desk, program):
    desk.begin(load_bidders(130), WHO)
    screen = open_form(program, "ba-evaluasi")
    assert len(screen.page.get_element_by_id("tahap").inputs) > 1000
    assert save(screen, {"penyedia[130].penawaran.memenuhi": "ya"}).status == 200
    assert desk.package(1).stored.file["penyedia"][129]["penawaran"]["memenuhi"] is True


@pytest.mark.lama
def test_330_items_are_issued_with_a_reason(staffed):
    desk = evolve(staffed, now=lambda: NOW)
    desk.accounts.separate_duties(WHO)
    client, typed = connect(desk, "ppk"), FIRST | {"tempelan": ""}
    for number in range(1, 331):
        typed |= row(f"Barang {number}", "1 buah", "11.100", number)
    screen = Screen(client)
    screen.answer = client.post("/belanja", data=screen.fields | typed)
    assert screen.send("wakili").answer.status_code == 403
    assert len(screen.fields) > 1000
    client.post(screen.tree.xpath("//main//form/@action")[0], data=screen.fields | {"alasan_wakil": "Cuti"})
    assert len(desk.package(1).left) == 3


@pytest.mark.parametrize("address", ["/paket/1/tahap?beralasan=1", "/paket/1/tahap", "/belanja", "/kantor/unit"])
def test_a_form_over_the_limit_is_told_the_limit(desk, program, address):
    desk.begin(load_bidders(1), WHO)
    refused = program.post(address, data={f"f{number}": "1" for number in range(MAX_FIELDS + 1)})
    assert refused.status_code in (413, 422)
    assert "paling banyak 12.000 isian" in refused.text
    assert desk.package(1).revision == 1
