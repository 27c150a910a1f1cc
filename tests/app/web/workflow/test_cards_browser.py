"""Every card of the gallery in Chromium."""

import pytest
from playwright.sync_api import expect

from pbj_rules import Desk
from pbj_rules.app.gallery.scenarios import list_scenarios
from tests.app.web.application import KEY
from tests.app.web.inspections import inspect
from tests.app.web.servers import serve
from tests.app.web.workflow.cards import TYPED, list_edits, open_real_office
from tests.documents.reading_word import highlighted, whole_text
from tests.support.trials import draw

pytestmark = [pytest.mark.needs("Chromium"), pytest.mark.lama]


def follow(page, role, name):
    with page.expect_navigation():
        page.get_by_role(role, name=name, exact=True).click()


def check_downloads(page, is_real):
    links = page.get_by_role("link", name="Unduh Word").all()
    assert links, page.url
    for link in links:
        with page.expect_download() as download:
            link.click()
        content = download.value.path().read_bytes()
        assert highlighted(content) == [], page.url
        assert ("bukan naskah resmi" in whole_text(content)) == is_real


def edit_input(page, office, card):
    place, texts = list_edits(office, card)
    control = page.locator(f'[name="{place}"]')
    if card.id in TYPED:
        control.fill(texts[-1])
    else:
        texts.remove(control.input_value())
        control.select_option(texts[0])


@pytest.mark.parametrize("is_real", [False, True], ids=["sample", "real"])
@pytest.mark.sample(1)
def test_one_edit_flips_every_card_and_gives_filled_files(chromium, own_folder, tmp_path, is_real):
    desk = open_real_office(tmp_path / "baru") if is_real else Desk.open(own_folder)
    with serve(desk) as address, chromium.new_context(base_url=address) as context:
        page = context.new_page()
        page.set_default_timeout(60_000)
        page.goto(f"/?kunci={KEY}")
        follow(page, "link", "Bantuan")
        follow(page, "link", "Contoh")
        inspect(page, tmp_path / "galeri")
        for card in draw(list_scenarios().values(), 3, name=lambda card: card.id):
            follow(page, "link", card.judul)
            verdict = page.locator("#keputusan h2").inner_text()
            check_downloads(page, is_real)
            if is_real:  # axe sees one outcome in each office
                inspect(page, tmp_path / card.id)
            edit_input(page, desk.office(), card)
            follow(page, "button", "Lihat keputusan")
            expect(page.locator("#keputusan h2")).not_to_have_text(verdict)
            check_downloads(page, is_real)
            if not is_real:
                inspect(page, tmp_path / card.id)
            follow(page, "link", "Semua contoh")
    assert (desk.packages(), desk.office().store.numbers()) == ((), ())
