"""Lists and calculated values on the page and over the API."""

import json

import jsonschema
import pytest
from lxml.html import fromstring

from pbj_rules.office.schemas import schemas
from pbj_rules.store import people
from tests.app.web.accounts import PASSWORD, connect
from tests.app.web.pages import words, words_of
from tests.documents.reading_word import whole_text
from tests.journeys.calculating.offices import (
    BILL,
    ITEMS,
    LETTER,
    PAGES,
    WHO,
    connect_owner,
    load_case,
    open_desk,
    write_fee_office,
    write_low_bid_office,
)
from tests.support.staff import GROUP, UNIT

LISTS = "/paket/1/daftar"


@pytest.fixture
def desk(same_path):
    return open_desk(write_fee_office(same_path / "kantor"))


@pytest.fixture
def tender_desk(tmp_path):
    return open_desk(write_low_bid_office(tmp_path / "kantor"))


def connect_role(desk, role, monkeypatch, units=()):
    monkeypatch.setattr(people, "_COST", (16, 8, 1))
    desk.accounts.add(role, role, PASSWORD, [role], units)
    return connect(desk, role)


def read_form(client):
    """Return what a browser would send from the editor of lists."""
    return dict(fromstring(client.get(LISTS).text).get_element_by_id("isian-lain").form_values())


def send(client, typed):
    return client.post(LISTS, data=read_form(client) | typed)


def list_pages(desk):
    return [row.get("lembar") for row in desk.package(1).stored.file["permintaan"]["butir"]]


def test_a_package_waits_for_its_list_and_then_gives_its_reasons(desk):
    desk.begin(load_case("fee", {ITEMS: None}), WHO)
    client = connect_owner(desk)
    waiting = client.get("/paket/1").text
    assert "belum dapat dihitung" in words_of(waiting, "belum-dihitung")
    assert f'href="{LISTS}"' in waiting
    for row, pages in ((1, "120"), (2, "30")):
        send(client, {"tambah": f"{ITEMS}[{row}]"})
        assert desk.package(1).result.status == "menunggu"
        cells = {"uraian": f"Laporan {row}", "lembar": pages, "dikecualikan": "tidak"}
        send(client, {f"{ITEMS}[{row}].{name}": text for name, text in cells.items()})
    assert desk.package(1).result.keputusan[0].hasil["tagihan"] == 75_000
    refused = send(client, {PAGES: "banyak"})
    assert refused.status_code == 422
    assert fromstring(refused.text).get_element_by_id(PAGES).value == "banyak"
    assert list_pages(desk) == [120, 30]
    send(client, {"hapus": f"{ITEMS}[2]"})
    reasons = words(client.get("/paket/1").text)
    assert "Lembar yang disalin: 120" in reasons
    assert "Rp60.000, yaitu lembar yang disalin (120) kali tarif per lembar (Rp500)" in reasons
    assert "7 Januari 2027, yaitu tanggal kasus (18 Desember 2026) ditambah 10 hari kerja" in reasons
    paper_form = client.get("/paket/1/tahap", params={"hanya": BILL, "p": ITEMS}).text
    assert f'name="{PAGES}"' in paper_form


def test_a_list_without_rows_is_an_answer(desk):
    desk.begin(load_case("fee", {ITEMS: None}), WHO)
    client = connect_owner(desk)
    assert "Tidak ada satu pun" in client.get(LISTS).text
    send(client, {"tanpa_butir": ITEMS})
    assert desk.package(1).result.keputusan[0].nilai == "gratis"


def test_an_old_form_undoes_nobodys_work(desk):
    desk.begin(load_case("fee"), WHO)
    client = connect_owner(desk)
    old = read_form(client)
    desk.fill(1, "Rekan", {PAGES: 200})
    for typed in ({PAGES: "150"}, {"hapus": f"{ITEMS}[1]"}, {"tanpa_butir": ITEMS}):
        refused = client.post(LISTS, data=old | typed)
        assert refused.status_code == 422
        assert "pesan-salah" in refused.text
        assert list_pages(desk) == [200, 20, 8]


def test_a_reader_and_a_closed_package_change_no_list(desk, monkeypatch):
    desk.begin(load_case("fee"), WHO)
    owner = connect_owner(desk)
    form = read_form(owner)
    reader = connect_role(desk, "auditor", monkeypatch)
    staff = connect_role(desk, "ukpbj", monkeypatch)
    for client in (reader, staff):
        if client is staff:
            desk.closing.cancel(1, WHO, "Permohonan dicabut")
        shown = client.get(LISTS)
        assert "Laporan keuangan" in shown.text
        assert not fromstring(shown.text).xpath("//*[@id='isian-lain']//button[not(ancestor::fieldset[@disabled])]")
        for typed in ({PAGES: "150"}, {"tambah": f"{ITEMS}[4]"}):
            assert 400 <= client.post(LISTS, data=form | typed).status_code < 500
        assert list_pages(desk) == [100, 20, 8]


def test_bids_typed_one_by_one_lead_to_the_letter(tender_desk):
    bidders = load_case("low-bid")["penyedia"]
    tender_desk.begin(load_case("low-bid", {"penyedia": None, "fakta.jumlah_penawaran": None}), WHO)
    client = connect_owner(tender_desk)
    client.post("/api/kasus/1/jawaban", json={"fakta": "jumlah_penawaran", "nilai": 3})
    for row, bidder in enumerate(bidders, 1):
        waiting = client.get("/paket/1").text
        assert "belum dapat dihitung" in words_of(waiting, "belum-dihitung")
        assert 'href="/paket/1/tahap"' in waiting
        tender_desk.fill(1, WHO, {f"penyedia[{row}]": bidder})
    assert "Jumlah penawaran rendah: 1" in words(client.get("/paket/1").text)
    assert client.post(f"/api/kasus/1/naskah/{LETTER}/terbit").is_success
    letter = client.get(f"/api/kasus/1/naskah/{LETTER}.docx")
    assert "1 penawaran di bawah Rp704.000.000,00" in whole_text(letter.content)


def test_a_reader_from_whom_prices_are_secret_learns_nothing_counted_from_them(tender_desk, monkeypatch):
    """Two packages differ only in one price, so the reader must see the same figures of both."""
    package = {"paket.perangkat_daerah": UNIT, "paket.kelompok_kerja": GROUP}
    tender_desk.begin(load_case("low-bid", package), WHO)
    tender_desk.begin(load_case("low-bid", package | {"kasus": "dua", "penyedia[2].penawaran.harga": 600_000_000}), WHO)
    reader = connect_role(tender_desk, "staf", monkeypatch, [UNIT])
    connect_role(tender_desk, "administrator", monkeypatch)
    tender_desk.accounts.separate_duties("administrator")
    leaks = []
    for number, count in ((1, 1), (2, 2)):
        for path in (f"/paket/{number}", f"/api/kasus/{number}", f"/paket/{number}/riwayat"):
            shown = reader.get(path)
            assert shown.status_code == 200
            for secret in ("703.999.999", "703999999", f"penawaran rendah: {count}", f'"jumlah_rendah":{count}'):
                if secret in shown.text:
                    leaks.append((path, secret))
        letter = reader.get(f"/api/kasus/{number}/naskah/{LETTER}.docx")
        if letter.is_success and f"{count} penawaran di bawah" in whole_text(letter.content):
            leaks.append((LETTER, count))
    assert leaks == []


@pytest.mark.lama
def test_the_api_takes_a_list(desk):
    client = connect_owner(desk)
    case = json.loads(json.dumps(load_case("fee"), default=str))
    jsonschema.validate(case, schemas(desk.office().engine)["kasus.schema.json"])
    lone = {"tanggal": case["tanggal"], "permintaan": case["permintaan"]}
    decision = client.post("/api/evaluasi/keputusan/pungutan", json=lone).json()
    assert (decision["hasil"]["tagihan"], decision["naskah"]) == (60_000, [BILL])
    assert client.post("/api/kasus", json=case).json()["hasil"]["keputusan"][0]["hasil"]["tagihan"] == 60_000
    for patch, amount in (({PAGES: 200}, 110_000), ({ITEMS: case["permintaan"]["butir"][:1]}, 50_000)):
        state = client.patch("/api/kasus/1", json=patch).json()
        assert state["hasil"]["keputusan"][0]["hasil"]["tagihan"] == amount
    refused = client.patch("/api/kasus/1", json={PAGES: "banyak"})
    assert refused.status_code == 422
    assert PAGES in refused.text
