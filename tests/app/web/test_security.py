"""What others try: from another page, under another name, with a key that is none."""

from __future__ import annotations

import asyncio
import re
from urllib.parse import quote

import pytest
from starlette.testclient import TestClient

from pbj_rules.app.web.app import PARTS
from tests.app.web.application import KEY
from tests.support.trials import subset

CASE = {"kasus": "prakualifikasi-1", "sop": "prakualifikasi", "tanggal": "2020-04-01"}
ROUTES = [route for part in PARTS for route in part.ROUTES.routes]
NUMBERS = ("number", "kasus", "visit")


def test_the_key_in_the_address_opens_the_page_and_leaves_the_address(browser: TestClient) -> None:
    opened = browser.get(f"/?kunci={KEY}&a=1", follow_redirects=False)
    assert (opened.status_code, opened.headers["location"]) == (303, "http://127.0.0.1:8731/?a=1")
    assert {"httponly", "samesite=lax"} <= set(opened.headers["set-cookie"].lower().split("; "))
    assert browser.get("/").status_code == 200


def test_a_wrong_key_opens_nothing(browser: TestClient) -> None:
    refused = browser.get("/?kunci=salah")
    assert (refused.status_code, browser.cookies) == (401, {})
    assert "pbj serve" in refused.text


@pytest.mark.parametrize("host", ["jahat.example", "jahat.example:8731", "127.0.0.1.jahat.example", "", "127.0.0.1@x"])
def test_a_name_that_was_led_here_gets_no_answer(program: TestClient, host: str) -> None:
    for address in ("/", "/api/sehat", "/static/gaya.css", f"/?kunci={KEY}"):
        assert program.get(address, headers={"Host": host}).status_code == 421


@pytest.mark.parametrize(
    "sent",
    [{"Origin": "http://jahat.example"}, {"Origin": "http://["}, {"Origin": "null"}, {"Sec-Fetch-Site": "cross-site"}],
)
def test_a_form_on_another_page_changes_nothing(program: TestClient, sent: dict[str, str]) -> None:
    for route in ROUTES:
        for method in route.methods - {"GET"}:
            assert program.request(method, route.path, headers=sent).status_code == 403, f"{method} {route.path}"
    ours = {"Origin": "http://127.0.0.1:8731", "Sec-Fetch-Site": "same-origin"}
    assert program.post("/api/kasus", json=CASE, headers=ours).status_code == 201


def test_what_is_too_large_is_not_read(program: TestClient) -> None:
    refused = program.post("/api/kasus", content=(b" " * 1_000_000 for _ in range(100)))
    assert (refused.status_code, refused.json()["kesalahan"][0]["kode"]) == (413, "berkas-terlalu-besar")


def test_nobody_unknown_sends_more_than_a_login(browser: TestClient, program: TestClient) -> None:
    large = {"berkas": ("a.docx", b" " * 1_000_000)}
    assert browser.post("/masuk", files=large).status_code == 401
    assert browser.post("/templat/sppbj", files=large).status_code == 401
    assert program.post("/templat/sppbj", files=large).status_code == 422


def test_a_form_that_broke_on_its_way_is_refused_in_our_words(program: TestClient) -> None:
    broken = program.post("/masuk", content="x", headers={"Content-Type": "multipart/form-data; boundary=a"})
    assert (broken.status_code, "kirim sekali lagi" in broken.text.lower()) == (400, True)


def _multipart(name, options=""):
    body = b'--a\r\nContent-Disposition: form-data; name="nama"\r\n\r\n%s\r\n--a--\r\n' % name
    return {"content": body, "headers": {"Content-Type": f"multipart/form-data; boundary=a{options}"}}


def _urlencoded(name):
    return {"content": f"nama={quote(name)}", "headers": {"Content-Type": "application/x-www-form-urlencoded"}}


def test_a_form_with_half_a_character_is_refused_or_doubted(program, desk):
    broken = (b"Jalan \xed\xa0\x80", b"Jalan \xe2\x80", b"Kaf\xe9")
    forms = [encode(name) for name in broken for encode in (_multipart, _urlencoded)]
    for form in (*forms, _multipart(rb"\ud800", "; charset=raw_unicode_escape")):
        assert program.post("/baru", **form).status_code in (200, 409, 422)
    undoubted = []
    for package in desk.packages():
        if "huruf-rusak" not in [finding.id for finding in package.result.pemeriksaan]:
            undoubted.append(package.stored.file["paket"]["nama"])
    assert sorted(undoubted) == ["Kafé", r"\ud800"]  # a part in another encoding is read as Latin-1


@pytest.mark.parametrize("encode", [_multipart, _urlencoded])
def test_form_text_is_stored_as_typed(program, desk, encode):
    program.post("/baru", **encode("Kafé 20 m² – 🏗".encode()))
    assert [package.stored.file["paket"]["nama"] for package in desk.packages()] == ["Kafé 20 m² – 🏗"]


def test_a_connection_that_breaks_off_is_no_fault_of_the_program(program: TestClient) -> None:
    async def lost() -> dict[str, str]:
        return {"type": "http.disconnect"}

    async def nobody(_: object) -> None:
        pass

    headers = [(b"host", b"localhost"), (b"authorization", f"Bearer {KEY}".encode())]
    asked = {"type": "http", "method": "POST", "path": "/api/kasus", "query_string": b"", "headers": headers}
    asyncio.run(program.app(asked, lost, nobody))  # type: ignore[arg-type]


def test_no_address_leads_out_of_its_folder(program: TestClient) -> None:
    for address in ("%2e%2e/app.py", "..%2fapp.py", "%2fetc/passwd", "%00"):
        assert program.get(f"/static/{address}").status_code == 404


@pytest.mark.parametrize(
    "name",
    subset(["..%2F..%2Fetc%2Fpasswd", "%2Fetc%2Fpasswd", "%2E%2E", "..%5Cprofil.yaml", "%00"], slice(None, None, 2)),
)
def test_no_name_in_an_address_is_that_of_a_file(program: TestClient, name: str) -> None:
    program.post("/api/kasus", json=CASE)
    for route in ROUTES:
        address = re.sub(r"\{(\w+)\}", lambda found: "1" if found[1] in NUMBERS else name, route.path)
        if name not in address or address.endswith("/rak"):  # which lists the papers of a package beside any name
            continue
        for method in route.methods:
            refused = program.request(method, address, follow_redirects=False)
            assert refused.status_code in (404, 409, 422), f"{method} {address}"


def test_scripts_are_our_own_files_alone(program: TestClient) -> None:
    policy = program.get("/").headers["content-security-policy"]
    assert "default-src 'self';" in policy
    assert "script-src" not in policy
