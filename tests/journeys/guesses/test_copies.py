"""What comes from another package is shown before it is used."""

from datetime import date

import pytest

from pbj_rules.documents.papers.open_places import list_copied
from pbj_rules.documents.papers.printed_values import index_place
from tests.journeys.guesses.cases import ACCOUNT, KIND, OTHER_SHOP, STATIONERY, WHO, item, purchase
from tests.journeys.guesses.reading import (
    COPIED,
    UNCHOSEN,
    draft_up_to,
    issue_up_to,
    list_causes,
    list_warned_places,
    read_taxes,
    read_words,
    refuse_up_to,
)
from tests.journeys.guesses.stage import Stage

ITEMS = "isian.nota-pesanan.rincian"
EXEMPTION = "isian.kuitansi.perlakuan_pph"
SIGNER = "isian.kuitansi.wakil"
SITE = "paket.lokasi"
SOURCE = "isian.hps.sumber_data[1].uraian"
LAPTOPS = "5.2.02.10.01.0002"
TAXES = (660_000, 90_000)
OLD_SHOP = {EXEMPTION: "surat keterangan bebas", SIGNER: "Kasir Toko Lama"}
RICE = {KIND: "beras atau gabah", f"{ITEMS}[1].uraian": "Beras"}
FURNITURE = {ITEMS: [item("Kursi", "2 buah", 333_000), item("Meja", "3 buah", 555_000), item("Rak", "4 buah", 222_000)]}
PAPER = {ITEMS: [item("Kertas A4", "20 dus", 333_000)]}
NEW_PURCHASE = {
    "paket.pagu": 9_000_000,
    "paket.tahun_anggaran": 2026,
    ACCOUNT: STATIONERY,
    SITE: "Paringin",
    "paket.sumber_dana": "APBD",
    "fakta.katalog_elektronik": "tidak-tersedia",
    "penyedia": [OTHER_SHOP],
    "isian.nota-pesanan.tanggal": "2026-11-03",
    "isian.bast-pembelian.tanggal": "2026-11-04",
    "isian.kuitansi.tanggal": "2026-11-05",
}


def copy_purchase(desk, earlier, typed):
    """Copy a purchase with some changes for another shop, and type what the copy lacks."""
    first = desk.begin(purchase(earlier), WHO)
    copy = desk.copy(first.id, WHO, "Salinan", date(2026, 11, 2))
    return desk.fill(copy.id, WHO, NEW_PURCHASE | typed)


def list_copied_cells(package):
    """Return the cells of the ordered items that are still marked as copied, as `[row].column`."""
    return [place.removeprefix(ITEMS) for place in list_copied(package.typed) if place.startswith(ITEMS)]


def draft_refused(desk, package, last):
    """Return the draft of a paper that is refused for its copied values alone. The refusal names each of them."""
    problems = refuse_up_to(desk, package, last)
    assert {problem.kode for problem in problems} == {COPIED}
    draft = draft_up_to(desk, package, last)[-1]
    (warning,) = (warning for warning in draft.peringatan if warning.kode == COPIED)
    assert warning.pesan in [problem.message for problem in problems]
    return draft


def test_a_program_is_refused_for_the_old_shops_exemption_and_signer(desk):
    receipt = draft_refused(desk, copy_purchase(desk, OLD_SHOP, PAPER), "kuitansi")
    assert read_taxes(receipt.content) == (660_000, 0)
    assert "Kasir Toko Lama" in read_words(receipt.content)
    assert {index_place(EXEMPTION), index_place(SIGNER)} <= set(list_warned_places(receipt, COPIED))


def test_a_program_is_refused_for_the_copied_kind_of_purchase(desk):
    receipt = draft_refused(desk, copy_purchase(desk, RICE, PAPER), "kuitansi")
    assert read_taxes(receipt.content) == (0, 0)
    assert index_place(KIND) in list_warned_places(receipt, COPIED)


@pytest.mark.parametrize("earlier", [OLD_SHOP, RICE], ids=["old shop", "rice"])
def test_a_program_that_writes_each_copied_value_is_not_warned(desk, earlier):
    own = {EXEMPTION: None, SIGNER: None, KIND: "barang biasa", "paket.perangkat_daerah": "Dinas Kesehatan"}
    papers = issue_up_to(desk, copy_purchase(desk, earlier, PAPER | own), "kuitansi")
    assert read_taxes(papers[-1].content) == TAXES
    assert "Pemilik Contoh" in read_words(papers[-1].content)
    assert [list_warned_places(paper, COPIED) for paper in papers] == [[], [], []]


def test_the_page_shows_the_old_shops_values_open_and_takes_others(desk, client):
    package = copy_purchase(desk, OLD_SHOP, PAPER)
    stage = Stage(client, package.id, package.produced)
    for place, value in OLD_SHOP.items():
        assert stage.open_inputs[index_place(place)] == value
    assert stage.issue({EXEMPTION: "tarif umum", SIGNER: ""}), stage.text
    receipt = desk.download(package.id, "kuitansi")
    assert read_taxes(receipt) == TAXES
    assert "Kasir Toko Lama" not in read_words(receipt)


def test_the_page_shows_the_copied_kind_open_and_takes_another(desk, client):
    package = copy_purchase(desk, RICE, PAPER)
    stage = Stage(client, package.id, package.produced)
    assert stage.open_inputs[index_place(KIND)] == "beras atau gabah"
    assert stage.issue({KIND: "barang biasa"}), stage.text
    assert read_taxes(desk.download(package.id, "kuitansi")) == TAXES


def test_a_form_that_did_not_show_the_copied_values_issues_nothing(desk, client):
    package = copy_purchase(desk, OLD_SHOP, PAPER)
    stage = Stage(client, package.id, package.produced)
    stage.press("terbitkan", {"disalin": ""})
    assert desk.list_issued(package.id) == ()
    assert index_place(SIGNER) in stage.open_inputs


def test_saving_the_form_unchanged_confirms_only_what_it_showed(desk, client):
    package = copy_purchase(desk, OLD_SHOP, {})
    Stage(client, package.id, ["nota-pesanan"]).press("simpan")
    saved = desk.package(package.id)
    assert list_copied_cells(saved) == []
    assert SIGNER in list_copied(saved.typed)


def test_a_program_is_refused_for_each_copied_cell(desk):
    prices = {f"{ITEMS}[{row}].harga_satuan": 111_000 for row in (1, 2, 3)}
    package = copy_purchase(desk, FURNITURE, prices | {f"{ITEMS}[2].volume": "3 buah"})
    paper = draft_refused(desk, package, "nota-pesanan")
    cells = [place.rpartition("rincian")[2] for place in list_warned_places(paper, COPIED) if "rincian" in place]
    assert cells == ["[1].uraian", "[1].volume", "[2].uraian", "[3].uraian", "[3].volume"]


def test_the_page_shows_each_copied_cell_open(desk, client):
    package = copy_purchase(desk, FURNITURE, {})
    shown = Stage(client, package.id, ["nota-pesanan"]).open_inputs
    for number, row in enumerate(FURNITURE[ITEMS], 1):
        for column in ("uraian", "volume"):
            assert shown[index_place(f"{ITEMS}[{number}].{column}")] == row[column]


def test_the_rows_after_a_removed_one_stay_copied(desk):
    package = copy_purchase(desk, FURNITURE, {})
    shorter = desk.fill(package.id, WHO, {f"{ITEMS}[1]": None})
    assert list_copied_cells(shorter) == ["[1].uraian", "[1].volume", "[2].uraian", "[2].volume"]


def test_a_copied_row_stays_copied_when_it_moves_into_the_place_of_a_saved_one(desk):
    package = copy_purchase(desk, FURNITURE, {f"{ITEMS}[1]": item("Kursi", "2 buah", 333_000)})
    shorter = desk.fill(package.id, WHO, {f"{ITEMS}[1]": None})
    assert list_copied_cells(shorter) == ["[1].uraian", "[1].volume", "[2].uraian", "[2].volume"]


def test_pasting_over_a_copied_table_leaves_nothing_of_it(desk, client):
    package = copy_purchase(desk, FURNITURE, {})
    stage = Stage(client, package.id, ["nota-pesanan"])
    stage.press("simpan", {f"tempel:{ITEMS}": "Uraian\tVolume\tHarga satuan\nKertas A4\t20 dus\t333.000"})
    saved = desk.package(package.id)
    assert saved.stored.file["isian"]["nota-pesanan"]["rincian"] == PAPER[ITEMS]
    assert list_copied_cells(saved) == []


@pytest.mark.parametrize("signer", ["Kasir Toko Lama", "Kasir Toko Baru"])
def test_undoing_a_save_makes_the_value_copied_again(desk, signer):
    package = copy_purchase(desk, OLD_SHOP, PAPER)
    assert SIGNER not in list_copied(desk.fill(package.id, WHO, {SIGNER: signer}).typed)
    receipt = draft_refused(desk, desk.undo(package.id, WHO), "kuitansi")
    assert "Kasir Toko Lama" in read_words(receipt.content)
    assert index_place(SIGNER) in list_warned_places(receipt, COPIED)


def test_a_copy_of_a_copy_is_copied_again(desk):
    second = copy_purchase(desk, OLD_SHOP, OLD_SHOP)
    assert SIGNER not in list_copied(second.typed)
    assert SIGNER in list_copied(desk.copy(second.id, WHO, "Salinan kedua").typed)


def begin_procurement(client, desk, name, kind, budget, like=""):
    """Start a direct procurement on the page for new packages, and return it as it waits for its first papers."""
    told = {"nama": name, "perangkat_daerah": "Dinas Kesehatan", "jenis": kind, "pagu": budget, "tanggal": "3/8/2026"}
    client.post("/baru", data=told | {"seperti": like}).raise_for_status()
    chosen = {"paket.metode": "pengadaan-langsung", "fakta.katalog_elektronik": "tidak-tersedia"}
    return desk.fill(desk.packages()[0].id, WHO, chosen)


def prepare(code, row):
    """Return what a clerk types for the preparation papers of any package."""
    name, volume, price = row
    return {
        "paket.kode_rup": code,
        "isian.permohonan-pemilihan.rka_dpa": "DPA/A.1/1.01/2026 tanggal 5 Januari 2026",
        "isian.permohonan-pemilihan.waktu_penggunaan": "Desember 2026",
        "isian.hps.rincian": [item(name, volume, price)],
    }


@pytest.fixture
def second_school(desk, client):
    """The copy of the repair of a school. All is typed but its site and the source of its prices."""
    first = begin_procurement(client, desk, "Rehabilitasi SDN Uji Satu", "konstruksi", "190 juta")
    roof = ("Atap metal", "600 m2", 250_000)
    budget = {"paket.sumber_dana": "APBD 2026", ACCOUNT: "5.2.03.01.01.0010"}
    site = {SITE: "Desa Uji Satu", SOURCE: "RAB perencana SDN Uji Satu"}
    desk.fill(first.id, WHO, prepare("61234580", roof) | budget | site)
    second = begin_procurement(client, desk, "Rehabilitasi SDN Uji Dua", "konstruksi", "195 juta", str(first.id))
    return desk.fill(second.id, WHO, prepare("61234581", roof) | budget)


def test_a_program_is_refused_for_the_copied_site(desk, second_school):
    paper = draft_refused(desk, second_school, "hps")
    assert "Desa Uji Satu" in read_words(paper.content)
    assert {SITE, index_place(SOURCE)} <= set(list_warned_places(paper, COPIED))


def test_the_page_shows_the_copied_site_open_and_takes_another(desk, client, second_school):
    stage = Stage(client, second_school.id, ["hps"])
    assert stage.open_inputs[SITE] == "Desa Uji Satu"
    assert stage.open_inputs[index_place(SOURCE)] == "RAB perencana SDN Uji Satu"
    assert stage.issue({SITE: "Desa Uji Dua", SOURCE: "RAB perencana SDN Uji Dua"}), stage.text
    assert "Uji Satu" not in read_words(desk.download(second_school.id, "hps"))


@pytest.fixture
def laptops(desk, client):
    """A procurement of laptops without a budget code, in a unit that last bought toner."""
    toner = desk.begin(purchase({ITEMS: [item("Toner 85A", "3 buah", 950_000)]}), WHO)
    issue_up_to(desk, toner, "kuitansi")
    package = begin_procurement(client, desk, "Pengadaan laptop", "barang", "99 juta")
    typed = prepare("61234567", ("Laptop", "6 unit", 13_000_000)) | {SITE: "Paringin", SOURCE: "Survei"}
    return desk.fill(package.id, WHO, typed)


def select_charged_to_toner(papers):
    """Return the papers that print the budget code of the toner."""
    return [paper for paper in papers if STATIONERY in read_words(paper.content)]


def test_a_program_is_refused_for_the_inherited_budget_code(desk, laptops):
    assert list_causes(refuse_up_to(desk, laptops, "permohonan-pemilihan")) == [(UNCHOSEN, ACCOUNT)]
    papers = select_charged_to_toner(draft_up_to(desk, laptops, "permohonan-pemilihan"))
    assert papers
    for paper in papers:
        assert list_warned_places(paper, UNCHOSEN) == [ACCOUNT]


def test_a_typed_budget_code_replaces_the_inherited_one(desk, laptops):
    papers = issue_up_to(desk, desk.fill(laptops.id, WHO, {ACCOUNT: LAPTOPS}), "permohonan-pemilihan")
    assert select_charged_to_toner(papers) == []
    for paper in papers:
        assert list_warned_places(paper, UNCHOSEN) == []


def test_the_page_asks_for_the_budget_code_and_suggests_the_earlier_one(desk, client, laptops):
    stage = Stage(client, laptops.id, laptops.produced)
    assert stage.open_inputs[ACCOUNT] == ""
    assert stage.list_suggestions(ACCOUNT) == [STATIONERY]
    assert stage.open_inputs["paket.sumber_dana"] == "APBD"
    assert not stage.issue()
    assert stage.refused == [ACCOUNT]
    assert desk.list_issued(laptops.id) == ()

    assert stage.issue({ACCOUNT: LAPTOPS}), stage.text
    words = " ".join(read_words(copy.paper.content) for copy in desk.list_issued(laptops.id))
    assert LAPTOPS in words
    assert STATIONERY not in words
