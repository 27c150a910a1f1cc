"""`create_app`, alone and under another application."""

import sys
import threading

import pytest
from fastapi import FastAPI
from lxml import html
from starlette.applications import Starlette
from starlette.routing import Mount
from starlette.testclient import TestClient

import pbj_rules
from pbj_rules import InputError, Office
from pbj_rules.app.admin.importing import import_packages
from pbj_rules.app.packages import summaries
from pbj_rules.runtime.jobs import ignore_progress
from tests.app.web.admin.imports import SIRUP
from tests.app.web.application import ADDRESS, KEY, share_routes
from tests.app.web.links import CASE, crawl, find_links
from tests.support.staff import PASSWORD

BEARER = {"Authorization": f"Bearer {KEY}"}


def create_app(*arguments, **options):
    return share_routes(pbj_rules.create_app(*arguments, **options))


def mount(path, app):
    host = FastAPI()
    host.mount(path, app)
    return host


def nest(app):
    return Starlette(routes=[Mount("/a", Starlette(routes=[Mount("/{number}", mount("/pbj", app))]))])


# The path that browsers see, the part of it that the server gets, the host, and the options of `create_app`.
HOSTS = {
    "alone": ("", "", lambda app: app, {}),
    "mounted": ("/pbj", "/pbj", lambda app: mount("/pbj", app), {}),
    "mounted with that prefix": ("/pbj", "/pbj", lambda app: mount("/pbj", app), {"prefix": "/pbj"}),
    "mounted behind a proxy": ("/luar/pbj", "/pbj", lambda app: mount("/pbj", app), {"prefix": "/luar/pbj"}),
    "mounted under a root_path": ("/luar/pbj", "/luar/pbj", lambda app: mount("/pbj", app), {}),
    "a root_path that paths lack": ("/luar/pbj", "/pbj", lambda app: mount("/pbj", app), {}),
    "server's root_path": ("/luar", "/luar", lambda app: app, {}),
    "nested": ("/a/%22x%20y/pbj", "/a/%22x%20y/pbj", nest, {}),
    "named like the API": ("/api", "/api", lambda app: mount("/api", app), {}),
    "named like a page": ("/paket", "/paket", lambda app: mount("/paket", app), {}),
}


@pytest.mark.parametrize("name", HOSTS)
def test_it_works_wherever_it_is_mounted(desk, name):
    public, base, wrap, options = HOSTS[name]
    host, root = wrap(create_app(desk, KEY, **options)), "/luar" if "root_path" in name else ""
    client = TestClient(host, ADDRESS, root_path=root, follow_redirects=False)
    assert client.post(f"{base}/api/kasus", json=CASE, headers=BEARER).status_code == 201
    for path, headers, status in (("/api/kasus/9", BEARER, 404), ("/api/tiada", BEARER, 404), ("/api/kasus", {}, 401)):
        answer = client.get(base + path, headers=headers)
        assert (answer.status_code, answer.json()["skema"]) == (status, "pbj-kesalahan/1")
    assert client.get(f"{base}/static/gaya.css").headers["content-type"].startswith("text/css")
    links = list(find_links(client.get(f"{base}/paket/1", headers=BEARER).text, f"{public}/paket/1", public))
    assert {f"{public}/static/gaya.css", f"{public}/paket/1/riwayat"} <= set(links)
    opened = client.get(f"{base}/paket/1?kunci={KEY}")
    assert opened.headers["location"].removeprefix(ADDRESS) == f"{public}/paket/1"
    assert f"Path={public or '/'};" in opened.headers["set-cookie"]


def test_mounted_pages_logins_jobs_and_the_description_keep_the_path(desk):
    desk.begin(CASE, "Staf")
    desk.accounts.add("ani", "Ani", PASSWORD, ["ppk"])
    client = TestClient(mount("/kantor", create_app(desk)), ADDRESS, follow_redirects=False)
    asked = client.post("/kantor/paket/1/riwayat", headers={"Referer": f"{ADDRESS}/kantor/paket/1"})
    (form,) = html.fromstring(asked.text).forms
    entered = client.post(form.action, data=dict(form.form_values()) | {"nama": "ani", "sandi": PASSWORD})
    assert entered.headers["location"] == "/kantor/paket/1"
    assert {"/kantor", "/paket/1/riwayat"} <= crawl(client, "/kantor", 36)
    assert client.get("/kantor/api/openapi.json").json()["servers"] == [{"url": "/kantor"}]
    assert client.get(client.post("/kantor/api/impor", content=b"").headers["location"]).json()["keadaan"]


@pytest.mark.parametrize("key", [None, ""])
def test_without_a_key_nobody_is_the_owner(desk, key):
    client = TestClient(create_app(desk, key), ADDRESS)
    assert client.get("/?kunci=").status_code == 401
    for headers in ({}, {"Authorization": "Bearer "}, {"Authorization": "Bearer None"}):
        assert client.get("/api/kasus", headers=headers).status_code == 401


@pytest.mark.parametrize(("hosts", "status"), [((), 421), ("Kantor.example", 200), (["lain"], 421), ("*", 200)])
def test_only_named_hosts_are_answered(desk, hosts, status):
    answer = TestClient(mount("/pbj", create_app(desk, hosts=hosts)), "http://kantor.example").get("/pbj/api/sehat")
    assert (answer.status_code, "create_app(hosts=" in answer.text) == (status, status == 421)


@pytest.mark.parametrize("give", [str, Office.open])
def test_a_folder_or_office_follows_its_files(own_folder, give):
    client = TestClient(create_app(give(own_folder), KEY), ADDRESS, headers=BEARER)
    assert client.patch("/api/kantor", json={"regulasi": "berlaku"}).is_success
    assert client.post("/api/evaluasi", json=CASE).json()["hasil"]["regulasi"].startswith("perpres")


def test_the_example_office_evaluates_and_refuses_to_store():
    client = TestClient(create_app(Office.open(), KEY), ADDRESS, headers=BEARER)
    assert client.post("/api/evaluasi", json=CASE).json()["hasil"]["status"] == "menunggu"
    assert client.post("/api/kasus", json=CASE).json()["kesalahan"][0]["kode"] == "kantor-tidak-ditemukan"


def test_a_short_key_is_refused():
    with pytest.raises(InputError, match="mudah ditebak"):
        pbj_rules.create_app(pbj_rules.Office.open(), "1")


def test_a_missing_folder_or_extra_is_explained(tmp_path, monkeypatch):
    with pytest.raises(InputError, match="pbj init"):
        pbj_rules.create_app(tmp_path / "tiada")
    monkeypatch.delitem(sys.modules, "pbj_rules.app.web.app")
    monkeypatch.setitem(sys.modules, "fastapi", None)
    with pytest.raises(InputError, match=r"fastapi.*\[web\]"):
        pbj_rules.create_app(tmp_path)


def test_background_work_runs_under_a_host_and_ends_with_it(desk, monkeypatch):
    import_packages(desk, SIRUP.encode(), "Staf", "baru", ignore_progress)
    threads, done, refresh = [], threading.Event(), summaries.refresh_summaries

    def note(office, cases):
        refresh(office, cases)
        if cases:
            threads.append(threading.current_thread())
            done.set()

    monkeypatch.setattr(summaries, "refresh_summaries", note)
    monkeypatch.setattr(summaries, "_IDLE", 0.05)
    with TestClient(mount("/pbj", create_app(desk)), ADDRESS) as client:
        client.get("/pbj/api/sehat")
        assert done.wait(60)
    threads[0].join(60)
    assert not threads[0].is_alive()
