"""Under a sub-path, no link, redirect, cookie or script leaves it."""

import re

import pytest
from lxml import html
from starlette.testclient import TestClient

from pbj_rules import InputError
from pbj_rules.app.web.app import HERE, validate_prefix
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.web.links import crawl, find_links
from tests.store.letters import unnumbered

PREFIX = "/layanan/pbj"


@pytest.fixture
def client(desk):
    app = create_app(desk)
    app.prefix = PREFIX
    return TestClient(app, ADDRESS, follow_redirects=False, raise_server_exceptions=False)


def test_every_page_stays_under_the_prefix(client, desk):
    case = unnumbered("tender", "paket-1")
    case["isian"]["bapp"]["tempat"] = "Aula"
    name = case["paket"]["nama"] = 'Jalan <a href="/desa"> src="/kota"'
    desk.begin(case, "Staf Contoh")
    opened = client.get(f"{PREFIX}?kunci={KEY}")
    assert opened.headers["location"] == f"{PREFIX}/"
    assert f"Path={PREFIX};" in opened.headers["set-cookie"]
    assert {"/paket/1/naskah/*/tinjau", "/static/naskah.js", "/templat/*", "/cadangan"} <= crawl(client, PREFIX)
    paper = f"{PREFIX}/paket/1/naskah/bapp"
    assert name in html.fromstring(client.get(paper).text).text_content()
    assert "pbj/kota" not in client.get(paper).text
    form = {"tempat": "isian.bapp.tempat", "nilai": "Aula", "dulu": "Aula"}
    assert client.post(f"{paper}/isi", data=form).headers["location"] == paper
    saved = client.post(f"{paper}/isi", data=form, headers={"Accept": "application/json"}).json()
    for fragment in (saved["samping"], client.get(f"{paper}/rak").text):
        assert list(find_links(fragment, paper, PREFIX))
    assert client.get(f"{PREFIX}/templat/").headers["location"] == f"{PREFIX}/templat"


def test_error_pages_keep_the_prefix_even_if_the_proxy_strips_it(client):
    client.app.state.desk = None
    for path, key, status in (("/", "", 401), ("/tiada", KEY, 404), ("/", KEY, 500)):
        answer = client.get(path, headers={"Authorization": f"Bearer {key}"})
        assert answer.status_code == status
        assert list(find_links(answer.text, PREFIX + path, PREFIX))


def test_openapi_names_the_prefix(desk):
    client = TestClient(create_app(desk, "Staf", prefix="pbj/"), ADDRESS)
    described = client.get("/pbj/api/openapi.json", headers={"Authorization": f"Bearer {KEY}"}).json()
    assert described["servers"] == [{"url": "/pbj"}]


def test_scripts_and_styles_hold_no_root_path():
    for file in (*HERE.glob("static/*.js"), *HERE.glob("static/*.css")):
        assert not re.findall(r"""(?:["'`]|url\()/[a-z$].*""", file.read_text(encoding="utf-8")), file


@pytest.mark.parametrize("prefix", ["/a b", "/../x", "https://kantor.example/pbj", '/"x', "/paket", "/api/x"])
def test_invalid_prefix_is_refused(prefix):
    with pytest.raises(InputError, match="awalan"):
        validate_prefix(prefix)
