"""Each of the four decisions flips with one edit and one click."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from tests.app.web.viewports import DESK, PHONE, TABLET, photograph
from tests.documents.reading_word import highlighted, whole_text
from tests.support.trials import subset

pytestmark = pytest.mark.needs("Chromium")

# The field, its new text, the verdicts before and after, and words of the new paper.
FLIPS = {
    "kuorum": ("Jumlah penawaran yang masuk", "2", "Kuorum terpenuhi", "tender gagal", "tetap kurang dari 3"),
    "penetapan": ("Pagu anggaran", "150 miliar", "Pokja", "PA/KPA", "ditetapkan oleh Pengguna Anggaran"),
    "daftar-hitam": ("Sanksi berakhir", "20/9/2020", "ditolak", "dilanjutkan", "tidak masuk dalam daftar hitam"),
    "masa-audit": ("Akhir audit", "2 November 2020", "30 hari", "surat tugas", "sampai dengan 2 November 2020"),
}


def decide(page, label, text):
    page.get_by_label(label).fill(text)
    with page.expect_navigation():
        page.get_by_role("button", name="Lihat keputusan").click()


@pytest.mark.parametrize("name", FLIPS)
def test_one_edit_flips_the_decision_and_its_paper(screen, name):
    label, text, before, after, printed = FLIPS[name]
    screen.goto(f"/contoh/{name}")
    verdict = screen.locator("#keputusan h2")
    expect(verdict).to_contain_text(before)
    decide(screen, label, text)
    expect(verdict).to_contain_text(after)
    expect(screen.locator("#lembar")).to_contain_text(printed)
    with screen.expect_download() as download:
        screen.get_by_role("link", name="Unduh Word").click()
    content = download.value.path().read_bytes()
    assert printed in " ".join(whole_text(content).split())
    assert highlighted(content) == []
    decide(screen, label, "entah")
    expect(screen.get_by_label(label)).to_have_attribute("aria-invalid", "true")
    expect(screen.locator(".isian", has_text=label).get_by_role("alert")).to_be_visible()


@pytest.mark.parametrize("name", subset(FLIPS, ["daftar-hitam"]))
@pytest.mark.sample(1)
def test_the_answer_is_in_sight_and_accessible_at_three_widths(screen, name, tmp_path):
    label, good, *_ = FLIPS[name]
    screen.goto(f"/contoh/{name}")
    for width in (DESK, TABLET, PHONE):
        screen.set_viewport_size({"width": width, "height": 700})
        for state, text, answer in (("good", good, "#keputusan h2"), ("bad", "entah", ".isian .keliru")):
            decide(screen, label, text)
            photograph(screen, tmp_path / f"{name}-{state}-{width}.png")
            expect(screen.locator(answer)).to_be_in_viewport(timeout=5000)
            assert screen.evaluate("document.documentElement.scrollWidth") <= width
            found = Axe().run(screen).response["violations"]
            assert [one["id"] for one in found if one["impact"] in ("serious", "critical")] == []
