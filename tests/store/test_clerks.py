"""Clerks who read and clerks who save do not wait for each other, through the real routes."""

from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from threading import Barrier, get_ident

import pytest
from sqlalchemy import Engine, event

from pbj_rules import Office
from pbj_rules.app.desk import Desk
from pbj_rules.app.web.editor import papers
from pbj_rules.cli.init import write_office
from tests.support.desk_fixtures import key_as_client  # noqa: F401
from tests.support.staff import load_tender

CHANGED = "sampai koreksinya terbit"
NOW = datetime(2020, 12, 28, tzinfo=UTC)  # after the last paper of the tender


@pytest.fixture
def desk(address, tmp_path):
    write_office(tmp_path / "k")
    office = Office.open(tmp_path / "k", register=address)
    desk = Desk(lambda: office, lambda: NOW)
    desk.begin(load_tender(), "Staf")
    return desk


def save(client, number, text, before):
    form = {"tempat": "paket.lokasi", "nilai": text, "dulu": before}
    return client.post(f"/paket/{number}/naskah/hps/isi", data=form, headers={"Accept": "application/json"})


@pytest.mark.parametrize("address", ["sqlite"], indirect=True)
def test_four_clerks_save_while_four_are_reading(desk, client, monkeypatch):
    numbers = [desk.begin(load_tender() | {"kasus": name}, "Staf").id for name in "abcd"]
    before, propose, everyone = load_tender()["paket"].get("lokasi", ""), papers.proposals, Barrier(8, timeout=20)

    def pause_and_propose(sheet, earlier):
        with desk.office().store.reading() as kept:
            kept.people.all()
            everyone.wait()  # all four readers have a transaction open
            everyone.wait()  # all four saves were answered
        return propose(sheet, earlier)

    def write(number):
        everyone.wait()
        answer = save(client, number, f"Ruang {number}", before)
        everyone.wait()
        return answer

    monkeypatch.setattr(papers, "proposals", pause_and_propose)
    with ThreadPoolExecutor(8) as clerks:
        reads = [clerks.submit(client.get, f"/paket/{number}/naskah/hps/usul") for number in numbers]
        answers = [*clerks.map(write, numbers), *(one.result() for one in reads)]
    assert [one.status_code for one in answers] == [200] * 8
    assert [desk.package(one).file["paket"]["lokasi"] for one in numbers] == [f"Ruang {one}" for one in numbers]


def test_no_route_nests_transactions_and_viewing_takes_no_write_lock(client, request):
    active, nested, statements = {}, [], []

    def begin(connection):
        nested.extend(one for one, thread in active.items() if thread == get_ident() and one.in_transaction())
        active[connection] = get_ident()

    def note(_connection, _cursor, statement, *_):
        statements.append(statement)

    for listener in ((Engine, "begin", begin), (Engine, "before_cursor_execute", note)):
        event.listen(*listener)
        request.addfinalizer(lambda listener=listener: event.remove(*listener))
    assert save(client, 1, "Ruang", load_tender()["paket"].get("lokasi", "")).status_code == 200
    assert client.post("/api/kasus/1/naskah/hps/terbit").status_code == 200
    for path in ("/", "/paket/1", "/api/kasus/1", "/paket/1/tinjauan"):
        assert client.get(path).status_code == 200
    statements.clear()
    assert CHANGED not in client.get("/paket/1/naskah/hps").text
    for part in ("usul", "rak", "konsep.docx"):
        assert client.get(f"/paket/1/naskah/hps/{part}").status_code == 200
    assert [one for one in statements if "IMMEDIATE" in one or "advisory" in one] == []
    name = {"tempat": "paket.nama", "nilai": "Lain", "dulu": load_tender()["paket"]["nama"]}
    second_tab = client.post("/paket/1/naskah/hps/isi", data=name, headers={"Accept": "application/json"})
    assert CHANGED in second_tab.json()["samping"]
    assert nested == []
