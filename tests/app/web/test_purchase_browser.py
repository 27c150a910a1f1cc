"""In Chromium: what a small purchase costs the clerk, from the home page to printed papers."""

import pytest
from playwright.sync_api import expect

from pbj_rules.app.desk import Desk
from pbj_rules.app.packages.places import called
from tests.app.web.inspections import check_widths
from tests.app.web.small_purchase import EVERY_TIME, FIRST_TIME, fill_screen
from tests.app.web.workflow.purchases import FIRST, row

pytestmark = pytest.mark.needs("Chromium")

PRICE, ARRIVED = "isian.hps.rincian[{}].harga_satuan", "isian.bast-pembelian.rincian[{}].volume"


def test_a_repeat_purchase_takes_at_most_4_clicks_and_3_page_loads(page, tmp_path):
    fill_screen(page, EVERY_TIME | FIRST_TIME)
    page.get_by_label("Tanggal pesanan").fill("1/10/2026")  # the same amount on one day would be asked about
    expect(page.locator("#hasil")).not_to_have_attribute("aria-busy", "true")
    page.get_by_role("button", name="Terbitkan").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("3 naskah terbit")

    clicks, loads = [], []
    page.expose_function("count", lambda text: clicks.append(text))
    page.add_init_script("addEventListener('click', (e) => e.target.closest('a, button') && count(e.target.innerText))")
    page.goto("/")
    page.on("request", lambda one: one.is_navigation_request() and not one.redirected_from and loads.append(one.url))
    fill_screen(page, EVERY_TIME)
    shown = page.locator("#usulan").text_content().lower()  # what is computed is folded
    check_widths(page, tmp_path / "belanja")
    page.get_by_role("button", name="Terbitkan").click()
    with page.expect_download() as download:
        page.locator("a.utama").click()
    download.value.save_as(printed := tmp_path / download.value.suggested_filename)
    assert printed.read_bytes()[:4] in (b"%PDF", b"PK\x03\x04")  # the ZIP without LibreOffice
    print(f"{len(clicks)} clicks, {len(loads)} page loads, {len(EVERY_TIME)} values")
    assert 0 < len(clicks) <= 4, clicks
    assert 0 < len(loads) <= 3, loads
    check_widths(page, tmp_path / "terbit")

    package = Desk.open(tmp_path / "kantor").packages()[0]
    proposed = [place for paper in package.papers for place in paper.usulan]
    assert proposed
    assert [place for place in proposed if called(package, place).lower() not in shown] == []


def enter(page, values, has_script):
    for name, text in values.items():
        control = page.locator(f'[name="{name}"]')
        control.select_option(text) if control.evaluate("node => node.tagName") == "SELECT" else control.fill(text)
    if has_script:
        expect(page.locator("#hasil")).not_to_have_attribute("aria-busy", "true", timeout=60_000)
    else:
        with page.expect_navigation():
            page.locator("#periksa").click()


def paste(*names):
    return {"tempelan": "\n".join(f"{name}\t5 unit\t1.000.000" for name in names)}


def read_items(page):
    """Return the estimate's price and the arrived quantity of each item, by the label of that quantity."""
    items = {}
    for position, label in enumerate(page.locator("#bagian-datang label").all_inner_texts(), 1):
        boxes = (page.locator(f'[name="{place.format(position)}"]') for place in (PRICE, ARRIVED))
        items[label] = tuple(box.input_value() for box in boxes)
    return items


@pytest.mark.parametrize("has_script", [True, False], ids=["script", "no script"])
def test_a_price_and_a_quantity_stay_with_their_item(chromium, page, has_script):
    typed = {"Meja": ("910.000", "1"), "Rak": ("920.000", "2"), "Kursi": ("930.000", "3"), "Lemari": ("940.000", "4")}
    table, shelf, _, cabinet = typed.values()
    asked = ("", "")
    steps = [
        (row("", "", ""), {"Meja": table, "Rak": shelf, "Lemari": cabinet}),
        (paste("Sofa", "Meja", "Rak"), {"Sofa": asked, "Meja": table, "Rak": shelf, "Lemari": cabinet}),
        (paste("Sofa", "Rak"), {"Sofa": asked, "Rak": shelf, "Lemari": cabinet}),
        ({"butir.2.uraian": "Lemari besi"}, {"Sofa": asked, "Rak": shelf, "Lemari besi": cabinet}),
        (paste("Sofa", "Papan"), {"Sofa": asked, "Papan": asked, "Lemari besi": cabinet}),
    ]
    with chromium.new_context(
        base_url=page.url, storage_state=page.context.storage_state(), java_script_enabled=has_script
    ) as context:
        form = context.new_page()
        form.set_default_timeout(60_000)
        form.goto("/belanja")
        rows = row("Kursi", "5 unit", "1.000.000") | row("Lemari", "5 unit", "1.000.000", 2)
        enter(form, FIRST | {"diterima": "tidak"} | paste("Meja", "Rak") | rows, has_script)
        cells = {}
        for position, (price, arrived) in enumerate(typed.values(), 1):
            cells |= {PRICE.format(position): price, ARRIVED.format(position): arrived}
        enter(form, cells, has_script)
        assert read_items(form) == typed

        for change, expected in steps:
            enter(form, change, has_script)
            assert read_items(form) == expected, change
