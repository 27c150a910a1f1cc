"""Checks of a page in Chromium at several widths."""

from axe_playwright_python.sync_playwright import Axe

from tests.app.web.viewports import photograph


def inspect(page, picture):
    for width in (360, 768, 1280):
        page.set_viewport_size({"width": width, "height": 700})
        assert page.evaluate("document.documentElement.scrollWidth") <= width, page.url
        assert width == 360 or page.locator(".atas").bounding_box()["height"] < 60
        photograph(page, f"{picture}-{width}.png")
    violations = Axe().run(page).response["violations"]
    assert [one for one in violations if one["impact"] in ("serious", "critical")] == []


def check_widths(page, path):
    for width in (1366, 768, 390):
        page.set_viewport_size({"width": width, "height": 900})
        assert page.evaluate("document.documentElement.scrollWidth") <= width
        photograph(page, f"{path}-{width}.png")
    found = Axe().run(page).response["violations"]
    assert [(one["id"], one["nodes"][0]["html"]) for one in found if one["impact"] in ("serious", "critical")] == []


def check_screen(page, picture):
    photograph(page, picture)
    assert [one["id"] for one in Axe().run(page).response["violations"]] == []
