"""In Chromium: the pages of a failed tender, its next round and its archiving suit every screen."""

import pytest

from pbj_rules import Desk
from tests.app.packages_in_work import WHO
from tests.app.web.inspections import check_widths
from tests.app.workflow.cases import FAILED

pytestmark = [pytest.mark.lama, pytest.mark.needs("Chromium")]


def test_a_failed_tender_is_repeated_and_archived(page, tmp_path):
    def follow(role, name):
        with page.expect_navigation():
            page.get_by_role(role, name=name, exact=True).click()
        check_widths(page, tmp_path / name.replace("/", "-"))

    desk = Desk.open(tmp_path / "kantor")
    desk.begin(FAILED, WHO)
    page.goto("/paket/1")
    check_widths(page, tmp_path / "gagal")
    follow("link", "Tender/seleksi ulang")
    follow("button", "Mulai putaran 2")
    follow("link", "Putaran sebelumnya")
    page.goto("/paket/1")
    follow("link", "Batalkan atau arsipkan")
    page.get_by_role("radio", name="Arsipkan").check()
    page.get_by_label("Alasan").fill("Tidak dilanjutkan")
    follow("button", "Tutup paket")
    assert page.locator(".akhir h2").inner_text() == "Paket diarsipkan"
