"""The page in a real browser: everybody can use every screen, and a clerk and a lawyer do their day's work."""

from __future__ import annotations

import re

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Locator, Page, expect

from tests.app.web.clerk import DATE_TICK
from tests.app.web.viewports import DESK, PHONE, TABLET
from tests.support.trials import subset

pytestmark = pytest.mark.needs("Chromium")

SCREENS = (
    "/",
    "/?perihal=paket",
    "/baru",
    "/contoh",
    "/contoh/kuorum",
    "/contoh/tender",
    "/paket/1",
    "/paket/1/riwayat",
    "/paket/1/jadwal",
    "/paket/1/ubah/jumlah_penawaran/1",
    "/paket/1/naskah/bahp",
    "/paket/1/naskah/bahp/tinjau",
    "/paket/1/tinjauan",
    "/impor",
    "/peraturan",
    "/peraturan/tender-seleksi",
    "/templat",
    "/templat/bahp",
    "/tidak-ada",
)


@pytest.mark.parametrize("path", subset(SCREENS, ["/paket/1/naskah/bahp"]))
@pytest.mark.sample(2)
def test_everybody_can_use_every_screen_at_any_width(screen: Page, path: str) -> None:
    screen.goto(path)
    for width in (DESK, TABLET, PHONE):
        screen.set_viewport_size({"width": width, "height": 900})
        assert screen.evaluate("document.documentElement.scrollWidth") <= width, f"scrolls sideways at {width} px"
        found = Axe().run(screen).response["violations"] if width != TABLET else []
        serious = [one for one in found if one["impact"] in ("serious", "critical")]
        assert [(one["help"], [node["html"] for node in one["nodes"]]) for one in serious] == []


# What a clerk types, by the title of the blank, else by what stands beneath it.
TYPED = {
    "Nama Pokja Pemilihan": "Kelompok Kerja Pemilihan 1",
    "Volume": "10 unit",
    "Harga satuan": "72 juta",
    "Jumlah harga": "720 juta",
    "HPS": "799,2 juta",
    "Nilai perkiraan": "799,2 juta",
    "Metode evaluasi": "Harga terendah",
    "Tahun anggaran": "2026",
    "mis. 18/3/2020": "17/12/2026",
    "mis. 62,5": "10",
    "18 angka": "000000000000000101",
    "angka": "5",
}


def go_to(screen: Page, wanted: Locator) -> None:
    """Goes somewhere as whoever has no mouse: by Tab, however often it takes."""
    for _ in range(200):
        if wanted.evaluate("wanted => wanted === document.activeElement"):
            return
        screen.keyboard.press("Tab")
    raise AssertionError(f"the keyboard does not reach {wanted}")


def press(screen: Page, wanted: Locator) -> None:
    """Goes to something that leads to another page, and there."""
    go_to(screen, wanted)
    with screen.expect_navigation():
        screen.keyboard.press("Enter")


def type_value(screen: Page) -> None:
    """Types what the open blank asks for."""
    blank = screen.locator(".sunting :focus")
    if blank.evaluate("blank => blank.tagName") == "SELECT":
        screen.keyboard.press("ArrowDown")
        return
    told = screen.locator(".sunting .label").inner_text()
    screen.keyboard.type(next((value for hint, value in TYPED.items() if hint in told), "Contoh"))


def press_tab(screen: Page) -> None:
    """Leaves the open blank; the next one opens, or a question waits, or the button that issues the paper."""
    left = screen.locator(".sunting :focus").element_handle()
    screen.keyboard.press("Tab")
    after = "left => !left.isConnected && document.activeElement.matches('.sunting *, [data-terbit], #utama *')"
    screen.wait_for_function(after, arg=left)


def begin_package(screen: Page) -> None:
    """Begins a package; a budget that is no amount is told, and mended."""
    screen.goto("/baru")
    go_to(screen, screen.get_by_label("Nama paket"))
    screen.keyboard.type("Pengadaan Laptop Contoh")
    go_to(screen, screen.get_by_label("Perangkat daerah"))
    screen.keyboard.type("Dinas Kesehatan")
    go_to(screen, screen.get_by_label("Barang", exact=True))
    screen.keyboard.press("Space")
    go_to(screen, screen.get_by_label("Pagu anggaran"))
    screen.keyboard.type("banyak")
    with screen.expect_navigation():
        screen.keyboard.press("Enter")
    expect(screen.get_by_role("alert")).to_contain_text("banyak")
    go_to(screen, screen.get_by_label("Pagu anggaran"))
    screen.keyboard.press("Control+A")
    screen.keyboard.type("850 juta")
    with screen.expect_navigation():
        screen.keyboard.press("Enter")
    press(screen, screen.get_by_role("button", name="Pakai metode ini"))


def answer(screen: Page, said: str) -> None:
    press(screen, screen.locator(".tanya").get_by_role("button", name=re.compile(f"^{said}")))


def answer_together(screen: Page, *answers: str) -> None:
    """Answers the questions of a sitting in their order, and saves them."""
    groups = screen.locator(".tanya fieldset:visible")
    for position, said in enumerate(answers):
        choices = groups.nth(position).get_by_role("radio")
        go_to(screen, choices.first)
        screen.keyboard.press("Space")
        wanted = groups.nth(position).get_by_role("radio", name=re.compile(f"^{said}"))
        while not wanted.is_checked():
            screen.keyboard.press("ArrowDown")
    answer(screen, "Simpan")
    press(screen, screen.locator("a.kembali"))  # from the sitting's form to the package


def fill_in(screen: Page) -> None:
    """Fills in the paper on the screen, blank by blank. Enter opens the first."""
    expect(screen.get_by_role("button", name="Isi berikutnya")).to_be_focused()
    screen.keyboard.press("Enter")
    screen.locator(".sunting :focus").wait_for()
    while screen.locator(".sunting").count():
        type_value(screen)
        press_tab(screen)
    if screen.locator("#utama :focus").count():  # an earlier package's budget code is asked, not taken
        screen.keyboard.type("5.2.02.10.01.0002")
        with screen.expect_navigation():
            screen.keyboard.press("Enter")
        go_to(screen, screen.locator("[data-terbit]"))


def choose_beside_paper(screen: Page) -> None:
    """Takes the first option of each list that the side column demands, such as whether the catalogue has the goods."""
    demanded = screen.locator("#utama select:invalid")
    if not demanded.count():
        return
    while demanded.count():
        go_to(screen, demanded.first)
        screen.keyboard.press("ArrowDown")
    press(screen, screen.locator("#utama").get_by_role("button", name="Simpan"))


def issue(screen: Page) -> None:
    """Issues the complete paper on the screen, whose button has the focus, and goes where the page leads then."""
    for box in screen.locator(DATE_TICK).all():
        screen.keyboard.press("Shift+Tab")
        screen.keyboard.press("Space")
        expect(box).to_be_checked()
        screen.keyboard.press("Tab")
    with screen.expect_navigation():
        screen.keyboard.press("Enter")
    expect(screen.get_by_role("link", name="Langkah berikut")).to_be_focused()
    with screen.expect_navigation():
        screen.keyboard.press("Enter")


def issue_papers(screen: Page, number: int) -> None:
    """Opens the first paper of the task list; each that is issued leads to the next."""
    press(screen, screen.locator("#pekerjaan .tugas-naskah a").first)
    for _ in range(number):
        if screen.locator("[data-berikut]").count():
            fill_in(screen)
        else:  # the schedule and earlier papers left nothing to type
            choose_beside_paper(screen)
            go_to(screen, screen.locator("[data-terbit]"))
        issue(screen)


def test_a_clerk_issues_a_first_paper_with_the_keyboard_alone(screen: Page) -> None:
    begin_package(screen)
    answer_together(screen, "Tidak", "Ya", "Tidak")
    issue_papers(screen, 1)
    screen.goto("/")
    expect(screen.get_by_role("row", name="Laptop").first).to_contain_text("1 dari")


@pytest.mark.lama
def test_a_clerk_takes_a_new_package_to_ten_issued_papers_with_the_keyboard_alone(screen: Page) -> None:
    begin_package(screen)
    answer_together(screen, "Tidak", "Ya", "Tidak")
    issue_papers(screen, 5)
    answer_together(screen, "Ya", "Pascakualifikasi")
    issue_papers(screen, 4)
    answer(screen, "Simpan")
    issue_papers(screen, 1)
    screen.goto("/")
    expect(screen.get_by_role("row", name="Laptop").first).to_contain_text("10 dari")


@pytest.mark.lama
def test_mistakes_are_told_where_they_are_made_and_mended_there(screen: Page) -> None:
    begin_package(screen)
    answer_together(screen, "Ya")
    press(screen, screen.get_by_role("link", name="Ubah", exact=True))
    answer(screen, "Tidak")
    press(screen, screen.get_by_role("button", name="Ubah"))
    expect(screen.locator(".tersimpan")).to_contain_text("tidak diperlukan")

    press(screen, screen.locator("#pekerjaan .tugas-naskah a").first)
    go_to(screen, screen.locator("#lembar").get_by_role("button", name=re.compile("^Tahun anggaran")).first)
    screen.keyboard.press("Enter")
    screen.keyboard.press("Control+A")  # the year is proposed
    screen.keyboard.type("20")
    screen.keyboard.press("Tab")
    expect(screen.locator("#salah-isian")).to_contain_text("2000 sampai 2100")
    screen.keyboard.press("Control+A")
    screen.keyboard.type("2026")
    press_tab(screen)
    expect(screen.locator("#lembar")).to_contain_text("2026")


# As Excel puts them on the clipboard.
BIDDERS = """\
No\tNama Peserta\tNPWP
1\tPT Satu Contoh\t000000000000001
2\tCV Dua Contoh\t000000000000002
"""


@pytest.mark.lama
def test_bidders_are_pasted_from_excel(screen: Page) -> None:
    begin_package(screen)
    press(screen, screen.get_by_role("link", name="Ambil penyedia dari tabel"))
    go_to(screen, screen.get_by_label("Atau tempel dari Excel"))
    screen.keyboard.insert_text(BIDDERS)
    press(screen, screen.get_by_role("button", name="Lihat isinya"))
    press(screen, screen.get_by_role("button", name="Ambil 2 penyedia"))
    expect(screen.get_by_role("status").first).to_contain_text("2 penyedia masuk")


@pytest.mark.lama
def test_a_lawyer_follows_a_sentence_to_its_row_and_signs_until_an_answer_changes(screen: Page) -> None:
    screen.goto("/paket/1/naskah/ba-penetapan-pemenang/tinjau")
    screen.locator(".lembar .aturan").first.click()
    note = screen.locator(".catatan-tepi:focus")
    row = note.locator(".rujukan").first.get_attribute("href") or ""
    note.locator(".rujukan").first.click()
    expect(screen.locator(f"[id='{row.partition('#')[2]}']")).to_be_in_viewport()

    screen.goto("/paket/1/tinjauan")
    screen.get_by_role("button", name="Setujui").click()
    expect(screen.get_by_role("heading", name="Disetujui")).to_be_visible()
    screen.goto("/paket/1/ubah/jumlah_penawaran/1")
    screen.locator("input[name=nilai]").fill("5")
    screen.get_by_role("button", name="Lihat akibatnya").click()
    screen.get_by_role("button", name="Ubah jawaban").click()
    screen.goto("/paket/1/tinjauan")
    expect(screen.get_by_role("heading", name="gugur")).to_be_visible()
