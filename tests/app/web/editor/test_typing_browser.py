"""In Chromium: unsaved typing survives, for its own account only, and two people work at once."""

from typing import NamedTuple

import pytest
from attrs import evolve
from playwright.sync_api import expect

from pbj_rules import Office
from tests.app.packages_in_work import PURCHASE as PURCHASE_SAMPLE
from tests.app.packages_in_work import WHO, load_unnumbered
from tests.app.web.controls import press, unfold
from tests.app.web.forms import load_bidders
from tests.app.web.inspections import check_screen
from tests.app.web.servers import serve
from tests.app.web.workflow.purchases import FIRST, plan, row
from tests.support.staff import PASSWORD, staff_office

pytestmark = pytest.mark.needs("Chromium")


class Form(NamedTuple):
    address: str
    typed: dict[str, str]
    button: str


HOURS, MARK = "isian.bapp.waktu", "Ketikan saya"
STAGE = Form(
    "/paket/1/tahap?hanya=bapp",
    {HOURS: MARK, "tempel:isian.bapp.tanya_jawab": "PT Contoh 1\tKapan?\tBesok"},
    "Simpan",
)
PURCHASE = Form(
    "/belanja",
    FIRST | {"paket.nama": MARK, "tempelan": ""} | row("Kertas", "10 rim", "55.500"),
    "Simpan sebagai konsep",
)
both_forms = pytest.mark.parametrize("form", [STAGE, PURCHASE], ids=["stage", "purchase"])


@pytest.fixture
def desk(desk, monkeypatch):
    staffed = evolve(staff_office(Office(desk.office()), monkeypatch), now=desk.office().now)
    file = load_bidders(3)
    del file["isian"]["bapp"]
    staffed.begin(file, WHO)
    return staffed


@pytest.fixture
def open_page(chromium, desk):
    pages, errors = [], []

    def open_page(login, path):
        page = chromium.new_page(base_url=address)
        pages.append(page)
        page.on("pageerror", lambda error: errors.append(error))
        page.set_default_timeout(60_000)
        page.goto(path)
        sign_in(page, login)
        return page

    with serve(desk) as address:
        yield open_page
        for page in pages:
            page.close()
    assert errors == []


def sign_in(page, login):
    page.fill("#nama", login)
    page.fill("#sandi", PASSWORD)
    press(page, "Masuk")


def type_in(page, typed):
    for name, text in typed.items():
        control = unfold(page.locator(f'[name="{name}"]'))
        if control.evaluate("one => one.tagName") == "SELECT":
            control.select_option(text)
        else:
            control.fill(text)
    expect(page.locator("[aria-busy]")).to_have_count(0)


def read_fields(page):
    """Return what the form would send, once any restoring has ended."""
    expect(page.locator("[inert]")).to_have_count(0)
    assert page.locator("form[data-ketikan]").count(), page.inner_text("body")
    return page.locator("form[data-ketikan]").evaluate("form => Object.fromEntries(new FormData(form))")


def check_restored(page, typed):
    fields = read_fields(page)
    assert {name: fields.get(name) for name in typed} == typed
    assert page.locator("#dipulihkan").count() == 1


def count_stored(desk):
    return sum(MARK in str(one.stored.file) for one in desk.packages())


@both_forms
def test_typing_survives_reload_and_back_until_it_is_saved(desk, open_page, form):
    page = open_page("ppk", form.address)
    type_in(page, form.typed)
    page.reload()
    check_restored(page, form.typed)
    page.goto("/")
    page.go_back()
    check_restored(page, form.typed)
    assert count_stored(desk) == 0
    press(page, form.button)
    for leave in (page.reload, page.go_back, lambda: page.goto(form.address)):
        leave()
        assert page.locator("[inert], #dipulihkan").count() == 0
    assert (count_stored(desk), page.evaluate("sessionStorage.length")) == (1, 0)


@both_forms
def test_typing_survives_a_lapsed_login(desk, open_page, form, tmp_path):
    page = open_page("ppk", form.address)
    type_in(page, form.typed)
    page.context.clear_cookies()
    press(page, form.button)
    sign_in(page, "ppk")
    check_restored(page, form.typed)
    assert page.locator('[name="naskah"]:checked').count() <= 1
    check_screen(page, tmp_path / "pulih.png")
    press(page, form.button)
    assert count_stored(desk) == 1


@both_forms
def test_another_account_sees_no_typing(open_page, form):
    page = open_page("ppk", form.address)
    type_in(page, form.typed)
    page.context.clear_cookies()
    page.goto("/")
    sign_in(page, "staf")
    with page.expect_navigation():
        page.evaluate("history.go(-2)")
    assert MARK not in read_fields(page).values()
    assert page.evaluate("sessionStorage.length") == 0


def test_refused_typing_survives_a_reload_and_can_be_discarded(open_page):
    page, typed = open_page("ppk", STAGE.address), {HOURS: MARK, "isian.bapp.tanggal": "entah"}
    type_in(page, typed)
    press(page, STAGE.button)
    page.reload()
    check_restored(page, typed)
    press(page, "Buang ketikan itu")
    assert MARK not in read_fields(page).values()


def test_two_people_work_on_one_form(desk, open_page, tmp_path):
    first, second = open_page("pokja", STAGE.address), open_page("ukpbj", STAGE.address)
    type_in(first, {HOURS: "pagi"})
    type_in(second, {"isian.bapp.tanggal": "10/6/2020"})
    for page in (first, second):
        press(page, STAGE.button)
    assert read_fields(second)[HOURS] == "pagi"
    for page, hours in ((first, "siang"), (second, "sore")):
        type_in(page, {HOURS: hours})
        press(page, STAGE.button)
    expect(second.get_by_role("alert")).to_contain_text(
        "pokja mengubahnya menjadi “siang”, sedangkan isian Anda “sore”"
    )
    check_screen(second, tmp_path / "bentrok.png")
    press(second, STAGE.button)
    assert desk.package(1).stored.file["isian"]["bapp"] == {"waktu": "sore", "tanggal": "2020-06-10"}


def test_restored_typing_follows_its_bidder(desk, open_page):
    page = open_page("pokja", "/paket/1/tahap?hanya=ba-evaluasi")
    page.get_by_label("Alasan gugur: PT Contoh 2").fill(MARK)
    desk.fill(1, "Rekan", {"penyedia[1]": None})
    page.reload()
    check_restored(page, {"penyedia[1].penawaran.gugur": MARK, "penyedia[2].penawaran.gugur": ""})


def test_typing_stays_with_its_plan_line(desk, open_page):
    first = plan(desk, 9_000_000)
    file = desk.package(first).stored.file
    second = desk.begin(file | {"kasus": "kedua", "paket": file["paket"] | {"kode_rup": "71000002"}}, WHO).id
    page, typed = open_page("ppk", f"/belanja?rencana={first}"), {"penyedia[1].nama": MARK}
    type_in(page, typed)
    page.goto(f"/belanja?rencana={second}")
    assert read_fields(page)["rencana"] == str(second)
    assert MARK not in read_fields(page).values()
    page.goto(f"/belanja?rencana={first}")
    check_restored(page, typed | {"rencana": str(first)})


def test_typing_stays_with_its_papers(desk, open_page):
    desk.begin(load_unnumbered(PURCHASE_SAMPLE), WHO)
    page, typed = open_page("ppk", "/paket/2/tahap"), {"penyedia[1].nama": MARK}
    type_in(page, typed)
    page.goto("/paket/2/tahap?hanya=nota-pesanan")
    assert MARK not in read_fields(page).values()
    type_in(page, typed)
    page.reload()
    check_restored(page, typed)
    expect(page.locator('[name="naskah"]:checked')).to_have_value("nota-pesanan")


# Presses a key between the answer's arrival and the opening of the next blank, as a slow computer allows.
PRESS_WHILE_DRAWING = """key => {
    const observer = new MutationObserver(() => {
        observer.disconnect();
        setTimeoutBefore(() => {
            const event = new KeyboardEvent("keydown", {key, bubbles: true, cancelable: true});
            const isTyped = document.activeElement.dispatchEvent(event);
            const field = document.activeElement;  // a browser types where the focus is after the event
            if (isTyped) field.setRangeText(key, field.selectionStart, field.selectionEnd, "end");
        });
    });
    const setTimeoutBefore = window.setTimeout.bind(window);
    window.setTimeout = (work, delay) => setTimeoutBefore(work, delay || 200);
    observer.observe(document.querySelector("#lembar"), {childList: true});
}"""


def hold_a_save(page):
    """Type a value and press Tab. Return what lets the save go on."""
    page.locator(f'#lembar [data-p="{HOURS}"]').first.click()
    expect(page.locator(".sunting input")).to_be_focused()
    held = []
    page.route("**/isi", lambda route: held.append(route), times=1)
    page.keyboard.type("09.00")
    with page.expect_request("**/isi"):
        page.keyboard.press("Tab")
    while not held:  # the request is announced before it is routed
        page.wait_for_timeout(10)
    return held[0].continue_


def test_keys_that_are_typed_ahead_keep_their_order(open_page):
    page = open_page("pokja", "/paket/1/naskah/bapp")
    release = hold_a_save(page)

    for key in ("1", "9", "Backspace"):
        page.keyboard.press(key)
    page.evaluate(PRESS_WHILE_DRAWING, "2")
    release()

    expect(page.locator(".sunting :focus")).to_have_value("12")


@pytest.mark.parametrize(
    "keys",
    [
        "1 3 ArrowLeft 2",
        "9 1 2 3 Home Delete",
        "9 9 Control+a 1 2 3",
        "3 1 2 Home Shift+ArrowRight Control+x End Control+v",
    ],
)
def test_keys_that_are_typed_ahead_edit_as_usual(open_page, keys):
    page = open_page("pokja", "/paket/1/naskah/bapp")
    release = hold_a_save(page)

    for key in keys.split():
        page.keyboard.press(key)
    release()

    expect(page.locator(".sunting :focus")).to_have_value("123")


def test_a_waiting_shift_tab_goes_back(open_page):
    page = open_page("pokja", "/paket/1/naskah/bapp")
    release = hold_a_save(page)
    release()
    expect(page.locator(f'#lembar .kosong[data-p="{HOURS}"]')).to_have_count(0)
    expect(page.locator(".sunting :focus")).to_be_visible()
    after = page.locator(".sunting :focus").get_attribute("aria-label")
    page.keyboard.press("Shift+Tab")
    # Right after a save the key may still wait in the queue.
    expect(page.locator(".sunting :focus")).not_to_have_attribute("aria-label", after)
    before = page.locator(".sunting :focus").get_attribute("aria-label")
    page.keyboard.press("Escape")
    with page.expect_response("**/urung"):
        page.keyboard.press("Control+z")
    page.reload()

    release = hold_a_save(page)
    page.keyboard.press("Shift+Tab")
    page.keyboard.type("7")
    release()

    expect(page.locator(".sunting :focus")).to_have_value("7")
    expect(page.locator(".sunting :focus")).to_have_attribute("aria-label", before)


def test_typing_a_proposal_once_more_states_it(open_page, desk):
    place = "isian.bapp.tanggal"
    page = open_page("pokja", "/paket/1/naskah/bapp")
    page.locator(f'#lembar .usul[data-p="{place}"]').first.click()
    proposed = page.locator(".sunting input").input_value()

    page.keyboard.type(proposed)
    page.keyboard.press("Tab")

    expect(page.locator(f'#lembar [data-p="{place}"]').first).not_to_contain_class("usul")
    assert "tanggal" in desk.package(1).stored.file["isian"]["bapp"]
