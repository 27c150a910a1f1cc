"""In Chromium: a known supplier fills the boxes, and a proposal can be read whole."""

import os

import pytest
from playwright.sync_api import expect, sync_playwright

from pbj_rules.inputs.places import with_values
from tests.app.packages_in_work import SPK, WHO, load_unnumbered
from tests.app.web.application import ADDRESS
from tests.app.web.forms import follow_schedule
from tests.app.web.laptops import AGREED, begin_procurement
from tests.support.programs import require

pytestmark = pytest.mark.needs("Chromium")

# Chromium's sandbox refuses root, as whom containers run.
WITHOUT_SANDBOX = ["--no-sandbox"] if os.name == "posix" and os.geteuid() == 0 else []
FIRM = "CV \"Uji\" <b>Satu</b> & 'Dua'"


@pytest.fixture
def tab(program):
    """A tab whose requests the test's own application answers."""

    def answer(route):
        request = route.request
        headers = {"Content-Type": request.headers.get("content-type", "")}
        response = program.request(request.method, request.url, content=request.post_data_buffer, headers=headers)
        route.fulfill(status=response.status_code, content_type=response.headers["content-type"], body=response.content)

    with sync_playwright() as playwright:
        chromium = playwright.chromium.launch(executable_path=require("Chromium"), args=WITHOUT_SANDBOX)
        page = chromium.new_page(base_url=ADDRESS)
        page.set_default_navigation_timeout(60_000)  # the first page compiles the templates
        page.route("**/*", answer)
        yield page


def test_picking_a_supplier_fills_its_boxes_and_opens_no_fold(desk, program, tab):
    begin_procurement(desk, "pengadaan-langsung", AGREED | {"hasil_disetujui": True, "anggaran_tersedia": True})
    earlier = with_values(load_unnumbered(SPK), {"penyedia[1].nama": FIRM})
    known = desk.begin(earlier, WHO).stored.file["penyedia"][0]
    follow_schedule(program)  # so that no paper waits for the bid
    tab.goto("/paket/1/tahap")
    picker, name = tab.get_by_label("Salin dari paket terdahulu"), tab.locator('[name="penyedia[1].nama"]')
    picker.select_option(index=1)
    expect(name).to_have_value(FIRM)
    expect(tab.locator('[name="penyedia[1].wakil.nama"]')).to_have_value(known["wakil"]["nama"])
    picker.select_option(index=0)
    expect(name).to_have_value("")

    picker.select_option(index=1)
    tab.locator('[name="penyedia[1].alamat"]').fill("Jalan Baru 1")
    with tab.expect_navigation():
        tab.get_by_role("button", name="Simpan", exact=True).click()
    saved = desk.package(1).stored.file["penyedia"][0]
    assert (saved["nama"], saved["npwp"], saved["alamat"]) == (FIRM, known["npwp"], "Jalan Baru 1")
    expect(name).to_be_visible()
    expect(tab.locator("#terisi")).not_to_have_attribute("open", "")


@pytest.mark.parametrize("width", [1280, 390])
def test_the_input_of_a_proposal_is_as_wide_as_the_form(desk, tab, width):
    begin_procurement(desk, "pengadaan-langsung", AGREED)
    tab.set_viewport_size({"width": width, "height": 900})
    tab.goto("/paket/1/tahap")
    box = tab.locator('#ditawarkan [name="isian.undangan-langsung.pukul"]').bounding_box()
    assert box["width"] == tab.locator("#tahap").bounding_box()["width"]
