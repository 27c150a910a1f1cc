"""Sorting, running totals and the index of parties, on both databases."""

from datetime import date
from decimal import Decimal
from random import Random

import pytest

from pbj_rules import Case, InputError
from pbj_rules.store.package_list.listing_tables import PARTIES
from pbj_rules.store.package_list.totals import Total
from tests.office.stores import CASE, NOW

FIRM = {"nama": "CV Maju Jaya", "npwp": "00.555.666.7-735.000", "alamat": "Jalan Satu", "wakil": {"nama": "Ani"}}
OFFICIAL = {"nama": "Siti Aminah, S.T.", "nip": "198001012005012001", "jabatan": "PPK Bidang Jalan"}


def test_sorted_pages_and_totals_equal_a_scan(desk, monkeypatch):
    monkeypatch.setattr("pbj_rules.store.package_list.search._COMMON", 15)
    random = Random(0)

    def make_case(number):
        about = {"nama": random.choice(["Aspal", "buku", "Cat"]), "perangkat_daerah": random.choice(["Dinas A", "B"])}
        about |= random.choice([{}, {"pagu": 0}, {"pagu": Decimal("7.25")}, *[{"pagu": 10**15}] * 12])
        return Case(kasus=str(number), sop=CASE["sop"], tanggal=NOW.date(), paket=about)

    with desk.office().store.writing() as kept:
        for stored in kept.cases.begin_all([make_case(number) for number in range(130)], "Staf", NOW):
            now = kept.cases.change(stored, make_case(stored.file["kasus"]), "Staf", NOW) if stored.id < 30 else stored
            status = "dibatalkan" if now.id % 20 == 0 else "menunggu"
            due = random.choice([None, date(2020, 4, 2), date(2020, 5, 1)])
            kept.listing.save(now.id, now.revision, {"status": status, "tenggat": due})
    rows = desk.search(limit=200).kasus
    orders = {
        "nama": lambda one: (one.nama.lower(), one.id),
        "pagu": lambda one: (one.pagu is None, -(one.pagu or 0), -one.id),
        "tenggat": lambda one: (one.tenggat or date.max, one.id if one.tenggat else -one.id),
    }
    for order, key in orders.items():
        pages = [desk.search(urut=order, tahun=2020, limit=7)]
        while pages[-1].berikut:
            pages.append(desk.search(urut=order, tahun=2020, limit=7, after=pages[-1].berikut))
        assert [one for page in pages for one in page.kasus] == sorted(rows, key=key)
        with pytest.raises(InputError):
            desk.search(urut=order, after="b1.00")

    def add_up(some):
        return Total(len(some), sum(one.pagu or 0 for one in some), sum(one.pagu is None for one in some))

    totals, live = desk.overview.totals(), [one for one in rows if one.status == "menunggu"]
    assert totals.jumlah == add_up(live)
    assert totals.jumlah.pagu * 100 > 2**63
    assert totals.perangkat_daerah["B"] == add_up([one for one in live if one.perangkat_daerah == "B"])
    assert {name: one.banyak for name, one in totals.status.items()} == {"menunggu": 124, "dibatalkan": 6}
    assert len(desk.reports.list_rows(NOW.date(), NOW.date())) == 130


def test_a_pick_copies_the_tax_status_typed_later_also_from_an_old_index(desk):
    desk.begin(CASE | {"penyedia": [FIRM | {"kualifikasi": {"lulus": True}, "pembuktian": {"sesuai": True}}]}, "Staf")
    status = {"pkp": False, "perorangan": False, "skala": "mikro", "sertifikat_konstruksi": True}
    desk.fill(1, "Staf", {f"penyedia[1].{name}": value for name, value in status.items()})
    with desk.office().store.writing() as kept:
        kept.connection.execute(PARTIES.update().values(isi=FIRM))
    desk.begin(CASE | {"kasus": "dua", "penyedia": [{"nama": "PT Lain", "pkp": True}]}, "Staf")
    (firm,) = desk.parties.search("penyedia", "maju")
    assert desk.parties.pick(2, "Staf", "penyedia[1]", firm.kunci).file["penyedia"] == [FIRM | status]


def test_a_pick_copies_the_record_and_nothing_of_the_old_package(desk):
    first = desk.begin(CASE | {"penyedia": [FIRM | {"penawaran": {"harga": 5}}], "pejabat": {"ppk": OFFICIAL}}, "Staf")
    other = {"nama": "PT Lain", "email": "a@lain.example", "penawaran": {"harga": 9}}
    desk.begin(CASE | {"kasus": "dua", "penyedia": [other]}, "Staf")
    for text in ("jaya MA", "00.555.6", "005556"):
        (firm,) = desk.parties.search("penyedia", text)
    picked = desk.parties.pick(2, "Staf", "penyedia[1]", firm.kunci)
    assert picked.file["penyedia"] == [first.file["penyedia"][0] | {"penawaran": {"harga": 9}}]
    assert desk.parties.search("penyedia", "lain") == desk.parties.search("penyedia", "siti") == ()
    (person,) = desk.parties.search("pejabat.ppk")
    assert desk.parties.pick(2, "Staf", "pejabat.ppk", person.kunci).file["pejabat"] == first.file["pejabat"]
    (member,) = desk.parties.pick(2, "Staf", "pejabat.pokja[1]", person.kunci).file["pejabat"]["pokja"]
    assert set(member) == {"nama", "nip"}
    for place, key in (("penyedia[1]", person.kunci), ("paket", firm.kunci), ("penyedia[1]", "")):
        with pytest.raises(InputError):
            desk.parties.pick(2, "Staf", place, key)
