"""An office from December into the next July. The expected amounts are model-labelled."""

from datetime import UTC, date, datetime
from decimal import Decimal

import pytest
from attrs import evolve

from pbj_rules import Desk, with_values
from pbj_rules.app.admin.importing import import_packages
from pbj_rules.app.purchases.service import Purchases
from pbj_rules.cli.init import write_office
from pbj_rules.office.issuing.doubts import DATE
from pbj_rules.runtime.jobs import ignore_progress
from tests.app.offices import borrow_office
from tests.app.web.admin.settings_forms import connect
from tests.app.web.workflow.purchases import draw
from tests.app.workflow.cases import load_tender
from tests.app.workflow.money import CLERICAL, WHO, Story, contract
from tests.documents.reading_word import whole_text
from tests.office.issuing.cases import OFFICE, find_doubts

EARLY = "pekerjaan-sebelum-tahun-anggaran"
OLD_BUDGET = {"paket.sumber_dana": "DAK Fisik Tahun Anggaran 2026", "paket.kode_rup": None}
NEW_BUDGET = {"sumber_dana_beban": "DAU", "kode_rekening_beban": "5.2.04.09"}
HEADINGS = "Kode RUP;Nama Paket;Satuan Kerja;Jenis Pengadaan;Metode;Pagu;Tahun Anggaran\n"
PLAN_2026 = ";Alat tulis;Dinas Kesehatan;Barang;Pengadaan Langsung;10000000;2026\n"
PLAN_2027 = """\
73000001;Alat tulis;Dinas Kesehatan;Barang;Pengadaan Langsung;25000000;2027
73000002;Talud;Dinas Kesehatan;Pekerjaan Konstruksi;Pengadaan Langsung;190000000;2027
27000001;Ambulans;Dinas Kesehatan;Barang;Tender;1200000000;2027
"""


class Clock:
    def __init__(self, day):
        self.day = day

    def __call__(self):
        return datetime.fromisoformat(self.day).replace(hour=3, tzinfo=UTC)


def import_plan(desk, rows):
    """Return the ids of the new packages, by name."""
    known = {one.id for one in desk.search().kasus}
    assert not import_packages(desk, (HEADINGS + rows).encode(), WHO, "semua", ignore_progress)["ditolak"]
    return {one.nama: int(one.id) for one in desk.search().kasus if one.id not in known}


def award(desk, tender):
    """Issue a tender's papers up to the contract."""
    papers = [one.id for one in desk.package(tender.id).papers]
    return desk.paper_sets.issue(tender.id, WHO, papers[: papers.index("kontrak")])


def read_issued(desk):
    with desk.office().store.reading() as kept:
        return [paper for head in kept.cases.list_heads() for paper in kept.numbers.issued_in(head.id)]


def read_2026(desk, finished, running):
    """Return all that the new year must leave alone."""
    return (
        desk.recap.read(2026).to_dict(),
        desk.overview.totals(tahun=2026).jumlah,
        [desk.package(number).stored for number in finished],
        [desk.package(one.id).stored.file["paket"] for one in running],
        [desk.download(one.id, "ba-pembayaran.1") for one in running],
    )


def check_recap(desk, year, payments):
    """``payments``: the gross amount, PPN, PPh and fine of each."""
    recap = desk.recap.read(year)
    expected = [(gross, *withheld, gross - sum(withheld)) for gross, *withheld in payments]
    assert [(one.bruto, one.ppn, one.pph, one.potongan_lain, one.bersih) for one in recap.pembayaran] == expected
    assert recap.jumlah == (len(expected), 0, *map(sum, zip(*expected, strict=True)))
    assert not recap.tidak_dihitung


@pytest.mark.lama
def test_an_office_goes_from_december_into_july(tmp_path):
    write_office(tmp_path / "kantor")
    clock = Clock("2026-12-14")
    desk = evolve(Desk.open(tmp_path / "kantor"), now=clock)
    client = connect(desk)
    old_line = import_plan(desk, PLAN_2026)["Alat tulis"]
    stationery = draw(client, old_line, "3.330.000,25").issue()
    tender = Story(desk, load_tender())
    assert not [one.catatan for one in award(desk, tender) if "Tahun Anggaran" in (one.catatan or "")]

    clock.day = "2026-12-22"
    days = {"start": "2026-10-05", "end": "2026-12-20"}
    wall = Story(desk, contract("Talud", 177_600_000, OLD_BUDGET, kind="konstruksi", **days))
    wall.hand_over("2026-12-18", 1)
    assert wall.pay("2026-12-21").retention == 8_880_000
    late = Story(desk, contract("Rak", [("Rak", 50, 2_220_000)], OLD_BUDGET, **days))
    late.issue(late.give_chance("2026-12-18", "2027-01-22"))
    late.progress("2026-12-18", 60)
    late.fine("2026-12-22", diserahkan="2026-12-22")
    late.pay("2026-12-22", "pembayaran-sebagian-pada-kontrak-sekaligus")
    before, papers = read_2026(desk, [old_line, stationery], [wall, late]), read_issued(desk)
    new_lines = import_plan(desk, PLAN_2027)
    assert new_lines.keys() == {"Alat tulis", "Talud"}

    clock.day = "2027-01-14"
    desk.settings.change({"pajak_ditinjau": 2027})
    desk.fill(tender.id, WHO, {"isian.belanja.jenis": "barang biasa"})
    signed, _ = desk.paper_sets.issue(tender.id, WHO, ["kontrak", "spp"])
    assert signed.tanggal == date(2027, 1, 4)
    assert "4 Januari 2027 sampai dengan 3 April 2027" in " ".join(whole_text(signed.content).split())
    late.hand_over("2027-01-12", 50)
    late.fine("2027-01-13")
    debt = late.pay("2027-01-14", tahun_beban=2027, **NEW_BUDGET)

    clock.day = "2027-03-24"
    received = [{"volume_diterima": "1 paket", "mutu": "Baik", "sesuai": "ya"}]
    tender.hand_over("2027-03-23", hasil_periksa=received)
    tender.fill({"isian.kontrak.rekening": {"bank": "Bank Rekaan", "nomor": "0007"}})
    tender.pay("2027-03-24")

    clock.day = "2027-07-01"
    wall.record("bast-akhir", "2027-06-21")
    retention = wall.pay("2027-06-22", **NEW_BUDGET)
    draw(client, new_lines["Alat tulis"], "5.550.000,40").issue()

    for payment in (debt, retention):
        assert "Beban Tahun Anggaran\n:\n2027" in payment.text
        assert "DAK Fisik" not in payment.text
    assert read_2026(desk, [old_line, stationery], [wall, late]) == before
    now_issued = read_issued(desk)
    assert all(one in now_issued for one in papers)
    assert not [one.pesan for package in desk.packages() for one in package.pending]
    for story in (tender, wall, late):
        assert not {EARLY, "sumber-dana-tahun-lalu", "tabel-pajak-belum-ditinjau"} & story.list_findings().keys()
    rests = [Purchases(desk).find_line(line).remaining for line in (old_line, new_lines["Alat tulis"])]
    assert rests == [Decimal("6669999.75"), Decimal("19449999.60")]
    # PPN is 11/111. Of the rest, PPh is 1.5% (works: 1.75%), and a day's fine is 0.1% of the contract.
    # Taxes are rounded to the rupiah, or to the sen where the price has sen.
    paid_in_2026 = [
        (Decimal("3330000.25"), Decimal("330000.02"), 45_000, 0),
        (168_720_000, 16_720_000, 2_660_000, 0),
        (66_600_000, 6_600_000, 900_000, 2 * 100_000),
    ]
    paid_in_2027 = [
        (44_400_000, 4_400_000, 600_000, 21 * 100_000),
        (1_030_000_000, 102_072_072, 13_918_919, 0),
        (8_880_000, 880_000, 140_000, 0),
        (Decimal("5550000.40"), Decimal("550000.04"), Decimal("75000.01"), 0),
    ]
    check_recap(desk, 2026, paid_in_2026)
    check_recap(desk, 2027, paid_in_2027)


@pytest.mark.lama
def test_an_early_tender_may_be_signed_later_than_proposed_but_not_begun_in_december(tmp_path_factory):
    with borrow_office(tmp_path_factory) as office:
        desk = Desk(lambda: office, Clock("2027-01-11"))
        tender = Story(desk, load_tender())
        award(desk, tender)
        tender.fill({"isian.kontrak.tanggal": "2026-12-11"})
        assert EARLY not in tender.list_findings()
        tender.fill({"isian.kontrak.mulai": "2026-12-11"})
        assert EARLY in tender.list_findings()
        tender.fill({"isian.kontrak.tanggal": "2027-01-11", "isian.kontrak.mulai": None})
        tender.fill({"isian.belanja.jenis": "barang biasa"})
        assert not tender.list_findings()
        assert not desk.issue(tender.id, WHO, "kontrak").catatan


@pytest.mark.lama
def test_a_backdated_addendum_does_not_set_an_amount_against_itself(tmp_path_factory):
    with borrow_office(tmp_path_factory) as office:
        values = {"paket.pagu": 130_000_000, "isian.kontrak.barang[1].harga_satuan": 2_000_000, "isian.jadwal": {}}
        case = contract("Lemari", [("Lemari", 50, 2_220_000)], values, start="2026-10-05", end="2026-11-13")
        story = Story(Desk(lambda: office, Clock("2026-12-22")), case)
        story.issue(story.inspect("2026-11-12", 50))
        story.issue(story.add("bast", "2026-11-12"))
        story.pay("2026-11-16")
        story.change_volume("2026-11-02", "Lemari", 50, 54, 2_000_000)
        assert "aset-melebihi-yang-diterima" not in story.list_findings()


@pytest.mark.parametrize(("year", "is_doubted"), [(2027, False), (2028, True)])
def test_a_tender_may_be_announced_one_year_early(year, is_doubted):
    case = with_values(load_tender(), {"paket.tahun_anggaran": year})
    assert bool(find_doubts(DATE, case, "pengumuman-tender")) is is_doubted


@pytest.mark.parametrize(
    ("changes", "day", "is_doubted"),
    [
        ({"paket.tahun_jamak": True}, "2027-03-02", False),
        ({}, "2027-03-02", True),
        ({"paket.tahun_anggaran": 2027}, "2026-12-21", True),
    ],
)
def test_only_a_multi_year_contract_pays_outside_its_year_without_a_doubt(changes, day, is_doubted):
    payment = {"isian.ba-pembayaran": CLERICAL["ba-pembayaran"] | {"tanggal": day, "kemajuan": 30}}
    case = contract("Gedung", 177_600_000, changes | payment, kind="konstruksi", start="2026-11-05", end="2028-03-20")
    errors = [finding.id for finding in OFFICE.prepare(case).findings if finding.id.endswith("-tahun-anggaran")]
    errors = [check for check in errors if check.startswith("pembayaran-")]
    assert len(errors) + len(find_doubts(DATE, case, "ba-pembayaran")) == is_doubted  # never both
