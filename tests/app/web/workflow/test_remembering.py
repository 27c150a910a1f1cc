"""What earlier packages know of a supplier and a unit is not asked again."""

from pbj_rules.app.stage_forms.check_page import CheckPage
from pbj_rules.app.workflow.beginning import new_package
from tests.app.packages_in_work import PURCHASE, SPK, WHO, load_unnumbered, read_words

ACCOUNT = {"bank": "Bank Kalsel", "nomor": "001.02.03"}


def list_proposed(package):
    return next(one.usulan for one in package.papers if one.id == "kuitansi")


def begin(desk, sample, name, firm, values=None):
    package = desk.begin(load_unnumbered(sample) | {"kasus": name}, WHO)
    return desk.fill(package.id, WHO, {"penyedia": [firm], **(values or {})})


def test_a_bank_account_follows_its_supplier_as_a_proposal_and_the_latest_wins(desk):
    firm = {"nama": "CV Maju", "npwp": "00.555.666.7-735.000", "pkp": True}
    begin(desk, SPK, "satu", firm, {"isian.kontrak.rekening": ACCOUNT})
    (party,) = desk.parties.search("penyedia", "maju")
    assert party.isi == firm | {"rekening": ACCOUNT}

    begin(desk, PURCHASE, "dua", {"nama": "Toko Lain"}, {"isian.kuitansi.rekening": "BNI 999"})
    picked = desk.parties.pick(2, WHO, "penyedia[1]", party.kunci)
    assert "Bank Kalsel 001.02.03" in read_words(desk, 2, "kuitansi")
    assert "isian.kuitansi.rekening" in list_proposed(picked)

    begin(desk, SPK, "tiga", {"nama": "Toko Lain"}, {"isian.kontrak.rekening": None})
    desk.parties.pick(3, WHO, "penyedia[1]", party.kunci)
    desk.drafts.add(3, WHO, "ba-pembayaran")
    assert "001.02.03" in read_words(desk, 3, "ba-pembayaran")
    assert not [place for one in desk.package(3).papers for place in one.kosong if ".rekening" in place]

    begin(desk, PURCHASE, "empat", party.isi | {"pkp": False}, {"isian.kuitansi.rekening": "BRI 777"})
    assert desk.parties.get("penyedia", party.kunci).isi == firm | {"pkp": False, "rekening": {"tertulis": "BRI 777"}}


def test_a_new_account_does_not_keep_the_holder_of_the_old(desk):
    firm = {"nama": "CV Maju", "npwp": "00.555.666.7-735.000"}
    old_account = {"bank": "Bank Lama", "nomor": "111", "atas_nama": "Rina Rekaan"}
    begin(desk, SPK, "satu", firm | {"rekening": old_account}, {"isian.kontrak.rekening": ACCOUNT})
    (party,) = desk.parties.search("penyedia", "maju")

    begin(desk, PURCHASE, "dua", firm | {"rekening": old_account}, {"isian.kuitansi.rekening": None})
    assert "111 atas nama Rina Rekaan" in read_words(desk, 2, "kuitansi")
    desk.fill(2, WHO, party.plan_values(desk.package(2), "penyedia[1]"))
    assert "Bank Kalsel 001.02.03" in read_words(desk, 2, "kuitansi")
    assert "Rina Rekaan" not in read_words(desk, 2, "kuitansi")


def test_a_supplier_is_remembered_as_its_addenda_left_it(desk):
    firm = {"nama": "CV Maju", "npwp": "00.555.666.7-735.000", "alamat": "Jalan Lama 1"}
    representative = {"nama": "Umar Rekaan", "jabatan": "Direktur"}
    addenda = [
        {"rekening_baru": {"bank": "Bank Antara", "nomor": "222"}, "alamat_baru": "Jalan Pindah 9"},
        {"rekening_baru": ACCOUNT, "wakil_baru": representative},
    ]
    old_account = {"bank": "Bank Lama", "nomor": "111", "atas_nama": "Rina Rekaan"}
    begin(desk, SPK, "satu", firm, {"isian.kontrak.rekening": old_account, "isian.adendum-kontrak": addenda})
    (party,) = desk.parties.search("penyedia", "maju")
    assert party.isi == firm | {"rekening": ACCOUNT, "alamat": "Jalan Pindah 9", "wakil": representative}

    begin(desk, PURCHASE, "dua", {"nama": "Toko Lain"})
    desk.parties.pick(2, WHO, "penyedia[1]", party.kunci)
    assert "Bank Kalsel 001.02.03" in read_words(desk, 2, "kuitansi")


def test_a_picked_supplier_takes_nothing_from_the_addendum_of_another(desk):
    begin(desk, SPK, "satu", {"nama": "CV Lain"}, {"isian.kontrak.rekening": {"bank": "BNI", "nomor": "555"}})
    addendum = {"rekening_baru": ACCOUNT, "alamat_baru": "Jalan Maju"}
    begin(desk, SPK, "dua", {"nama": "CV Maju"}, {"isian.adendum-kontrak": [addendum]})
    (party,) = desk.parties.search("penyedia", "lain")
    picked = desk.parties.pick(2, WHO, "penyedia[1]", party.kunci)
    assert ACCOUNT["nomor"] not in str(picked.stored.file)
    assert desk.parties.search("penyedia", "lain") == (party,)


def test_namesakes_without_an_npwp_stay_two(desk):
    firms = [{"nama": "Toko Maju", "alamat": "Paringin", "pkp": True}, {"nama": "Toko Maju", "alamat": "Halong"}]
    for at, firm in enumerate(firms):
        desk.begin({"kasus": f"k{at}", "sop": "proses-utama", "tanggal": "2026-03-02", "penyedia": [firm]}, WHO)
    found = desk.parties.search("penyedia", "maju")
    assert [desk.parties.get("penyedia", one.kunci).isi for one in found] == firms[::-1]


def test_a_new_package_gets_the_year_and_the_usual_account_as_proposals(desk):
    about = {"perangkat_daerah": "Dinas Kesehatan", "pagu": "8 juta", "metode": "pengadaan-langsung"}
    about["tanggal"] = "2026-03-02"
    new_package(desk, WHO, nama="ATK", jenis="barang", kode_rekening="5.1.02.01", sumber_dana="DAU TA 2026", **about)
    other = new_package(desk, WHO, nama="Servis", jenis="jasa-lainnya", **about)
    assert other.file["paket"]["usulan"] == {"tahun_anggaran": 2026}
    package = new_package(desk, WHO, nama="Kertas", jenis="barang", **about)
    assert package.file["paket"]["usulan"] == {
        "tahun_anggaran": 2026,
        "kode_rekening": "5.1.02.01",
        "sumber_dana": "DAU TA 2026",
    }
    assert "kode_rekening" not in package.file["paket"]
    package = desk.answer(package.id, WHO, "katalog_elektronik", "tidak-tersedia")
    assert "paket.kode_rekening" in list_proposed(package)
    assert "5.1.02.01" in read_words(desk, package.id, "kuitansi")
    items = [{"uraian": "Kertas", "volume": "100 rim", "harga_satuan": 60_000}]
    desk.fill(package.id, WHO, {"isian.nota-pesanan.rincian": items, "penyedia": [{"nama": "Toko Uji", "pkp": True}]})
    money = CheckPage(desk.paper_sets.preview(package.id, ["nota-pesanan", "kuitansi"])).sections["Uang"]
    assert {"paket.kode_rekening", "paket.sumber_dana"} <= {value.place for value in money if value.is_guess}
    desk.fill(package.id, WHO, {"paket.kode_rekening": "5.2.09"})
    assert "5.1.02.01" not in read_words(desk, package.id, "kuitansi")


def test_a_catalogue_order_follows_the_product_that_was_found(desk):
    about = {"jenis": "barang", "pagu": "35 juta", "metode": "e-purchasing", "tanggal": "2026-10-05"}
    new_package(desk, WHO, nama="Laptop", **about)
    for fact, value in {
        "katalog_elektronik": "tersedia",
        "katalog_disepakati": True,
        "anggaran_tersedia": True,
    }.items():
        desk.answer(1, WHO, fact, value)
    found = [{"nama": "Laptop 14", "penyedia": "PT Komputer", "harga": 11_000_000}]
    assert desk.fill(1, WHO, {"isian.penilaian-katalog.produk": found}).file["penyedia"] == [{"nama": "PT Komputer"}]
    other = {"nama": "Laptop 15", "penyedia": "PT Lain", "harga": 12_000_000}
    assert not desk.fill(1, WHO, {"isian.penilaian-katalog.produk[2]": other}).file["penyedia"][0]
    desk.fill(1, WHO, {"penyedia[1].nama": "PT Komputer"})

    def fill(place, value):
        return desk.fill(1, WHO, {f"isian.{place}": value}).file["isian"]["kontrak"].get("nilai")

    assert fill("kontrak.barang[1].kuantitas", 3) == 33_000_000
    words = read_words(desk, 1, "surat-pesanan")
    assert "Laptop 14" in words
    assert "Laptop 15" not in words
    assert fill("kontrak.barang[1].harga_satuan", 10_000_000) == 30_000_000
    assert fill("surat-pesanan.ongkos_kirim", 500_000) == 30_500_000
    fill("kontrak.nilai", 30_000_000)
    assert fill("kontrak.barang[1].kuantitas", 2) == 30_000_000
