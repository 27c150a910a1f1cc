"""A direct procurement takes three rounds of issuing, and an order two, in a new office with a new firm."""

import pytest

from tests.app.packages_in_work import read_words
from tests.app.web.sittings.conftest import connect
from tests.app.web.sittings.walker import UNIT, Walker, load_walk
from tests.support.staff import PASSWORD
from tests.support.trials import subset

PAYMENT = "ba-pembayaran"


def load_other_kind(kind, bought, budget, **values):
    """Return the walk of the works for another kind of procurement, with its prices as they are."""
    walk = load_walk("works")
    walk["baru"] |= {"jenis": kind, "pagu": budget}
    walk["isian"] |= {
        "isian.belanja.jenis": bought,
        "isian.bast.tanggal": "15/10/2026",
        "paket.konsultansi_konstruksi": "tidak",
        **values,
    }
    return walk


def load_consultancy():
    table = "Uraian\tVolume\tSatuan\tHarga satuan\nTenaga ahli\t2\tbulan\t25.000.000\nLaporan\t1\tpaket\t10.000.000"
    values = {
        "tempel:isian.hps.rincian": table,
        "penyedia[1].perorangan": "tidak",
        "penyedia[1].penawaran.harga": "66.000.000",
        "penyedia[1].penawaran.harga_negosiasi": "65.000.000",
        "isian.kontrak.barang[1].harga_satuan": "27.000.000",
        "isian.kontrak.barang[2].harga_satuan": "11.000.000",
    }
    return load_other_kind("konsultansi", "jasa biasa", "70.000.000", **values)


def test_works_take_three_rounds(new_desk, reader):
    walker = Walker(reader, load_walk("works")).begin().finish()
    assert [len(papers) for papers in walker.rounds] == [5, 7, 4]
    assert walker.clicks <= 34
    assert walker.typed <= 35
    inspection = read_words(new_desk, walker.number, "ba-pemeriksaan-hasil")
    assert inspection.count("200 m2") == 2
    assert "Rp185.370.000" in read_words(new_desk, walker.number, PAYMENT)


def test_an_order_takes_two_rounds(new_desk, reader):
    walker = Walker(reader, load_walk("order")).begin().finish()
    assert [len(papers) for papers in walker.rounds] == [3, 4]
    assert walker.clicks <= 24
    assert walker.typed <= 30
    assert "8.700.000" in read_words(new_desk, walker.number, "surat-pesanan")


@pytest.mark.parametrize(
    "walk",
    [load_other_kind("barang", "barang biasa", "190.000.000"), load_consultancy()],
    ids=["goods", "consultancy"],
)
@pytest.mark.lama
def test_other_direct_procurements_take_three_rounds(reader, walk):
    walker = Walker(reader, walk).begin().finish()
    assert len(walker.rounds) == 3
    assert walker.rounds[-1][-1] == PAYMENT


@pytest.mark.parametrize(("name", "papers"), subset([("works", 16), ("order", 7)], slice(1, 2)))
def test_a_whole_bundle_is_prepared_at_once(reader, name, papers):
    walker = Walker(reader, load_walk(name), at_once=True).begin().finish()
    assert list(map(len, walker.rounds)) == [papers]


@pytest.fixture
def officials(new_desk):
    """A reader for the PPK and one for the Pejabat Pengadaan, with duties separated."""
    for role in ("administrator", "ppk", "pejabat-pengadaan", "pokja"):
        new_desk.accounts.add(role, role, PASSWORD, [role], [UNIT], [])
    new_desk.accounts.separate_duties("administrator")
    keys = {account.login: new_desk.accounts.create_key(account.id) for account in new_desk.accounts.all()}
    return {role: connect(new_desk, key) for role, key in keys.items()}


def work_own_part(walker, role, reader):
    """Let an official go on until the next question or paper is somebody else's."""
    walker.reader = reader.open(f"/paket/{walker.number}/tahap")
    while reader.page.xpath("//input[@name='naskah'][@checked] | //form[@class='periksa']") or is_asked(reader, role):
        walker.take_step()


def is_asked(reader, role):
    captions = "//section[contains(@class, 'tanya')]//*[@class='giliran' or @class='sumber']//text()"
    turn = " ".join(reader.page.xpath(captions))
    is_own = ("Pejabat Pengadaan" in turn.partition("Dasar")[0]) == (role == "pejabat-pengadaan")
    return bool(turn) and is_own


@pytest.mark.lama
def test_each_official_does_their_own_part(new_desk, officials):
    walker = Walker(officials["ppk"], load_walk("works")).begin()
    for role in ("ppk", "pejabat-pengadaan", "ppk"):
        work_own_part(walker, role, officials[role])
    history = new_desk.history(walker.number)
    issuers = {change.issued: change.who for change in history if change.issued}
    assert (issuers["hps"], issuers["undangan-langsung"], issuers[PAYMENT]) == ("ppk", "pejabat-pengadaan", "ppk")
    assert [change.who for change in history if "penyedia[1].nama" in change.values] == ["pejabat-pengadaan"]
    assert not any(change.acting_for for change in history)
    assert len(walker.rounds) == 5


def test_no_official_does_the_part_of_another(officials):
    ppk, officer = officials["ppk"], officials["pejabat-pengadaan"]
    walker = Walker(ppk, load_walk("works")).begin()
    assert not [name for name in ppk.page.xpath("//input/@name") if name.startswith("lalu:")]
    first = {"fakta": "katalog_elektronik", "kunjungan": 1, "nilai": "tidak-tersedia"}
    address = f"/api/kasus/{walker.number}"

    refused = ppk.client.post(f"/paket/{walker.number}/jawaban", data=first | {"lalu:dokumen_lengkap": "ya"})
    assert refused.status_code == 403
    assert not ppk.client.get(address).json()["kasus"].get("fakta")

    ppk.client.post(f"/paket/{walker.number}/jawaban", data=first)
    bid = {"penyedia[1].nama": "CV Bangun Uji", "penyedia[1].penawaran.harga": 187_590_000}
    assert officer.client.patch(address, json={"paket.hps": 188_000_000}).status_code == 403
    assert ppk.client.patch(address, json=bid).json()["kesalahan"][0]["seharusnya"] == "pejabat-pengadaan"
    assert officer.client.patch(address, json=bid).status_code == 200

    bid_number = {"penyedia[1].penawaran.nomor": "1"}
    for actor, status in (("pokja", 403), ("pejabat-pengadaan", 200)):
        acting = {"atas_nama": actor, "alasan_wakil": "Sedang cuti"}
        assert ppk.client.patch(address, json=bid_number, params=acting).status_code == status
