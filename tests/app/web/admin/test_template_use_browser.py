"""In Chromium: say when an office's own letters are true."""

import pytest
from playwright.sync_api import expect

from tests.app.web.admin.letters import create_letter
from tests.app.web.inspections import inspect
from tests.app.web.servers import serving
from tests.journeys.own_material.offices import CHECK, CLEARANCE, build_template

pytestmark = [pytest.mark.needs("Chromium"), pytest.mark.lama]

FILE = {"name": "surat.docx", "mimeType": "application/zip"}


def choose(page, label, picture):
    page.get_by_role("heading", name="Satu langkah lagi").wait_for()
    inspect(page, picture)
    page.get_by_label(label).check()
    page.get_by_role("button", name="Simpan pilihan").click()
    page.get_by_role("heading", name="Kapan isi surat ini benar?", exact=True).wait_for()
    expect(page.get_by_label(label)).to_be_checked()


def test_an_outcome_and_a_stage_are_chosen(chromium, tmp_path):
    with serving(tmp_path) as address, chromium.new_context(base_url=address.partition("?")[0]) as context:
        page = context.new_page()
        page.set_default_timeout(120_000)
        page.goto(address)
        page.goto(f"/templat/{CHECK}")
        page.set_input_files("[name=berkas]", FILE | {"buffer": build_template(CLEARANCE)})
        page.locator("form:has([name=berkas]) button").click()
        choose(page, "Tidak masuk", tmp_path / "hasil")

        page.goto("/templat/surat/baru")
        page.set_input_files("#berkas", FILE | {"buffer": create_letter()})
        page.get_by_label("Nama naskah baru").fill("Selamat")
        page.get_by_role("button", name="Cocokkan tanda").click()
        page.get_by_role("button", name="Simpan templat").click()
        choose(page, "Sesudah ada pemenang", tmp_path / "tahap")
