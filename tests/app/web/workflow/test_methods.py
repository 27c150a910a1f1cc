"""Choosing a method on the page, through the API and by import."""

import re

import pytest

from pbj_rules.app.admin.importing import Importing
from pbj_rules.app.desk import Desk
from pbj_rules.errors import StoreUnavailableError
from pbj_rules.importing.exports import list_method_spellings, parse_method
from pbj_rules.importing.headings import Headings
from pbj_rules.importing.incoming import load_source, read_rows
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.targets import target_named
from pbj_rules.office.model import Office

PLAN = """Kode RUP,Nama Paket,Satuan Kerja,Jenis Pengadaan,{},Pagu,Sumber Dana
70000001,Belanja printer katalog,Dinas Pendidikan,Barang,E-Purchasing,120000000,APBD
70000002,Pelatihan kader,Dinas Pendidikan,Jasa Lainnya,Swakelola,60000000,APBD
70000003,Belanja ATK,Dinas Pendidikan,Barang,Pengadaan Langsung,45000000,APBD
70000004,Listrik,Dinas Pendidikan,Jasa Lainnya,Dikecualikan,45000000,APBD
70000005,Meja,Dinas Pendidikan,Barang,PL,45000000,APBD
"""


def offered(response):
    return set(re.findall(r'type="radio" name="metode" value="([^"]+)"', response.text))


def test_new_package_offers_lawful_methods(program, desk):
    new = program.post("/baru", data={"nama": "ATK", "jenis": "barang", "pagu": "45 juta"})
    assert {"pengadaan-langsung", "e-purchasing", "lainnya"} <= offered(new)
    assert "seleksi" not in offered(new)
    assert "Seleksi hanya untuk jasa konsultansi" in new.text
    assert "Pasal 38 ayat (3)" in new.text
    assert program.post("/paket/1/metode", data={"metode": "seleksi"}).status_code == 422
    program.post("/paket/1/metode", data={"metode": "pengadaan-langsung"})
    assert "penentuan-metode/2" in desk.package(1).result.jalur
    desk.fill(1, "Ani", {"paket.pagu": 900_000_000})
    assert "Pengadaan Langsung: tidak sesuai" in program.get("/paket/1").text
    exempt = program.post("/paket/1/metode", data={"metode": "lainnya"}).text
    assert "tidak dicakup aplikasi ini" in exempt
    assert "sudah terbit" not in exempt


def test_kind_and_budget_are_asked_first(program):
    assert "Isi jenis dan pagu" in program.post("/baru", data={"nama": "Kajian"}).text
    assert "belum dapat dinilai" in program.get("/paket/1/metode").text
    assert 'value="banyak"' in program.post("/paket/1/metode/dasar", data={"pagu": "banyak"}).text
    methods = offered(program.post("/paket/1/metode/dasar", data={"jenis": "konsultansi", "pagu": "150 juta"}))
    assert methods & {"seleksi", "tender", "pengadaan-langsung"} == {"seleksi"}


def test_store_failure_is_not_shown_on_the_form(program, monkeypatch):
    def fail(*_):
        raise StoreUnavailableError.of("kantor.sqlite penuh")

    program.post("/baru", data={"nama": "Kajian"})
    monkeypatch.setattr(Desk, "fill", fail)
    answer = program.post("/paket/1/metode/dasar", data={"pagu": "150 juta"})
    assert answer.status_code == 503
    assert "kantor.sqlite" not in answer.text.lower()


def test_running_package_previews_the_change_and_can_return(program, desk):
    program.post("/contoh")
    before, choice = desk.package(1), {"metode": "e-purchasing"}
    assert "Naskah yang gugur" in program.post("/paket/1/metode", data=choice).text
    assert desk.package(1).revision == before.revision
    assert program.post("/paket/1/metode", data=choice | {"pasti": before.revision}).status_code == 200
    assert desk.package(1).typed.paket["metode"] == "e-purchasing"
    assert "metode_pemilihan" not in desk.package(1).typed.paket
    returned = program.post("/api/kasus/1/metode", json={"metode": "Tender"}).json()
    assert returned["hasil"]["jalur"] == list(before.result.jalur)


def test_api_judges_by_date(program):
    def is_allowed(day):
        found = program.get(f"/api/metode?jenis=konstruksi&pagu=300000000&tanggal={day}").json()["metode"]
        return next(one["boleh"] for one in found if one["metode"] == "pengadaan-langsung")

    assert (is_allowed("2025-01-06"), is_allowed("2026-01-06")) == (False, True)
    assert program.get("/api/metode?jenis=barang").status_code == 422


@pytest.mark.parametrize("heading", ["Metode Pemilihan", "metode_pengadaan", "Metode"])
def test_import_sets_the_method(desk, heading):
    target, account = target_named(desk.office(), "paket"), Account()
    tables = Headings(None, target).find_tables(load_source(PLAN.format(heading).encode()), account)
    Importing(desk, "paket").take(read_rows(target, tables, account), "Ani", known_too=False)
    methods = [desk.package(number).typed.paket.get("metode") for number in range(1, 6)]
    assert methods == ["e-purchasing", "swakelola", "pengadaan-langsung", "lainnya", None]
    assert "Metode yang tidak dikenal: PL." in " ".join(account.notes)


def test_method_spellings():
    spellings = list_method_spellings(Office.open().engine.regulation)
    expected = {
        "Tender - Pascakualifikasi Satu File": "tender",
        "TENDER CEPAT": "tender-cepat",
        "ePurchasing;E-Purchasing": "e-purchasing",
        "Swakelola Tipe I": "swakelola",
        "Non Tender": None,
        "Tender/Seleksi": None,
    }
    assert {text: parse_method(text, spellings) for text in expected} == expected


def test_the_method_that_fits_comes_first_and_nothing_is_asked_before_it(program, desk):
    for kind, budget, method in (
        ("barang", "8,5 juta", "pengadaan-langsung"),
        ("konstruksi", "900 juta", "tender"),
        ("konsultansi", "300 juta", "seleksi"),
    ):
        page = program.post("/baru", data={"nama": method, "jenis": kind, "pagu": budget}).text
        assert re.search(r'name="metode" value="([^"]+)" required( checked)?', page).groups() == (method, " checked")
        assert page.count(">dianjurkan<") == 1
        assert not re.search('/jawaban"|class="temuan|/pelengkap"', page)
        desk.methods.choose(len(desk.packages()), "Ani", method)
    purchase, tender, selection = ({one.id for one in desk.drafts.list_addable(number)} for number in (1, 2, 3))
    assert purchase == {"daftar-hadir", "pakta-integritas", "sk-pejabat-pengadaan"}
    assert tender - selection == {"jawaban-sanggah-banding"}


@pytest.mark.parametrize("sop", ["pengelolaan-risiko", "registrasi-penyedia"])
def test_a_report_or_registration_is_offered_no_contract_paper(desk, sop):
    package = desk.begin({"kasus": "contoh", "sop": sop, "tanggal": "2026-10-01"}, "Ani")
    offered = {one.id for one in desk.drafts.list_addable(package.id)}
    assert "daftar-hadir" in offered
    assert offered.isdisjoint({"adendum-kontrak", "ba-pembayaran"})
