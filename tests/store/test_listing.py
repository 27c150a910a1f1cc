"""The package list on both databases: search, cursors, filters and bounded work."""

import time
from datetime import date
from decimal import Decimal
from random import Random

import pytest
from sqlalchemy import delete

from pbj_rules import Case, Desk, InputError, Office
from pbj_rules.app.packages import summaries
from pbj_rules.cli.init import write_office
from pbj_rules.store.package_list.listing import Filter
from pbj_rules.store.package_list.listing_tables import LISTING, WORDS
from pbj_rules.store.package_list.summaries import extract_columns
from tests.journeys.customised_office.office import read_profile, write_profile
from tests.office.stores import CASE, NOW
from tests.store.conftest import quick_on

ROAD = {
    "nama": "Jalan Café 100% (Tahap_II)",
    "kode_rup": "23456789",
    "perangkat_daerah": "DINAS  KESEHATAN",
    "pagu": "Rp999.999.999.999.999,99",
    "tahun_anggaran": 2021,
    "metode_pemilihan": "Tender Cepat",
}


def import_cases(desk, names):
    cases = [Case(kasus=name, sop="prakualifikasi", tanggal=NOW.date()) for name in names]
    with desk.office().store.writing() as kept:
        kept.cases.begin_all(cases, "Staf", NOW)


def find(desk, text="", **filters):
    return [one.id for one in desk.search(text, **filters).kasus]


def test_search_and_filters(desk):
    desk.begin(CASE | {"paket": ROAD}, "Staf")
    firm = {"nama": "CV Ma'ruf", "npwp": "00.555.666.7-735.000"}
    desk.begin(CASE | {"kasus": "daftar", "sop": "registrasi-penyedia", "penyedia": [firm]}, "Staf")
    for text in ("JALAN", " kes  jal ", "cafe", "CAFÉ", "2345", "tender-7", "100%", ROAD["nama"]):
        assert find(desk, text) == [1], text
    for text in ("ma’ruf", firm["npwp"], "005556667735000"):
        assert find(desk, text) == [2], text
    for text in ("%", "_", "\\", "\0", "' OR 1=1 --", "jalan cv", "tender-2", "x" * 500):
        assert find(desk, text) == [], text
    assert find(desk, perihal="pendaftaran") == find(desk, tahun=2020) == [2]
    assert find(desk, perangkat_daerah="Dinas Kesehatan") == find(desk, metode="tender-cepat") == [1]
    assert desk.search("jalan").kasus[0].pagu == Decimal("999999999999999.99")
    desk.fill(1, "Staf", {"paket.nama": "Jembatan"})
    assert (find(desk, "jalan"), find(desk, "jembatan")) == ([], [1])
    desk.undo(1, "Staf")
    assert (find(desk, "jalan"), find(desk, "jembatan")) == ([1], [])


@pytest.mark.parametrize("common", [500, 1], ids=["rare words", "common words"])
def test_a_unit_is_found_by_each_of_its_names(address, same_path, monkeypatch, common):
    monkeypatch.setattr("pbj_rules.store.package_list.search._COMMON", common)
    write_office(same_path / "kantor")
    profile = read_profile(same_path / "kantor")
    profile["perangkat_daerah"][0]["alias"] = ["Dinkes"]
    write_profile(same_path / "kantor", profile)
    office = Office.open(same_path / "kantor", register=address)
    desk = Desk(lambda: office, lambda: NOW)
    for unit in ("Dinas Kesehatan", "DINKES", "Dinas Pendidikan"):
        desk.begin(CASE | {"kasus": f"paket {len(unit)}", "paket": ROAD | {"perangkat_daerah": unit}}, "Staf")
    for text in ("Dinas Kesehatan", "dinkes", "jalan keseh"):
        assert find(desk, text) == find(desk, perangkat_daerah="Dinas Kesehatan") == [2, 1], text
    assert (find(desk, "dinas"), find(desk, "dinkes pendidikan"), find(desk, "sehat")) == ([3, 2, 1], [], [])


def test_pages_equal_a_scan_while_packages_arrive(desk, monkeypatch):
    monkeypatch.setattr("pbj_rules.store.package_list.search._COMMON", 15)
    random, words = Random(0), ["jalan", "jalur", "jembatan", "obat", "meja"]
    names = [" ".join([*random.sample(words, 2), str(number)]) for number in range(40)]
    import_cases(desk, names)
    for text in ("", "j", "jal obat", "meja 1", "3"):
        pages = [desk.search(text, limit=7)]
        import_cases(desk, ["".join(random.choices("xyz", k=20))])
        while pages[-1].berikut:
            pages.append(desk.search(text, limit=7, after=pages[-1].berikut))
        expected = [name for name in reversed(names) if all(f" {term}" in f" {name}" for term in text.split())]
        assert [one.kasus for page in pages for one in page.kasus] == expected
        assert pages[-1].kasus


def test_an_answer_updates_the_row_in_its_transaction(desk):
    def read_row():
        with desk.office().store.reading() as kept:
            return kept.listing.find(Filter(), 1)[0].summary

    desk.begin(CASE, "Staf")
    assert (read_row().status, read_row().tenggat) == ("menunggu", None)  # nobody has started on it
    desk.answer(1, "Staf", "jumlah_peserta", 5)
    row = read_row()
    assert (row.status, row.peran, row.tenggat) == ("menunggu", "pokja", desk.schedule(1)["prakualifikasi/9"].selesai)
    assert (find(desk, tenggat=row.tenggat, peran="pokja"), find(desk, tenggat=date(2020, 4, 1))) == ([1], [])
    desk.fill(1, "Staf", {"tanggal": "2020-01-06"})
    assert find(desk, tenggat=date(2020, 4, 1)) == [1]
    desk.answer(1, "Staf", "jumlah_lulus", 1)
    with desk.office().store.writing() as kept:
        kept.listing.save(1, row.revisi, {"status": "menunggu"})  # a slow refresh of the earlier revision
    assert (read_row().status, read_row().peran, read_row().tenggat) == ("gagal", None, None)


@quick_on("sqlite")
def test_old_packages_are_listed_at_once_and_evaluated_gradually(desk, monkeypatch):
    import_cases(desk, [f"lama {number}" for number in range(12)])
    monkeypatch.setattr("pbj_rules.store.package_list.listing._BATCH", 5)
    with desk.office().store.writing() as kept:
        for table in (LISTING, WORDS):
            kept.connection.execute(delete(table))
        kept.listing.add_missing()
    page = desk.search("lama")
    assert ([one.status for one in page.kasus], page.belum_dinilai) == (["menunggu"] * 5 + [None] * 7, True)
    monkeypatch.setattr(summaries, "_IDLE", 0.01)
    with summaries.evaluate_in_background(desk.office):
        for _ in range(600):
            with desk.office().store.reading() as kept:
                if not (left := kept.listing.list_stale(1)):
                    break
            time.sleep(0.05)
    assert not left


def test_listing_does_not_wait_for_a_writer(desk):
    import_cases(desk, ["satu"])
    with desk.office().store.writing():
        assert [one.status for one in desk.search().kasus] == [None]


@pytest.mark.parametrize("address", ["sqlite"], indirect=True)
def test_database_work_does_not_grow_with_the_store(desk, monkeypatch):
    monkeypatch.setattr("pbj_rules.store.package_list.search._COMMON", 20)

    def count_steps(wanted):
        steps = []
        with desk.office().store.reading() as kept:
            kept.connection.connection.set_progress_handler(lambda: steps.append(1), 10)
            kept.listing.find(wanted, 10)
            kept.listing.list_stale(5)
            kept.listing.list_turns()
        return len(steps)

    filters = [Filter(text=text) for text in ("", "meja", "meja langka", "tiada")]
    filters += [Filter(berjalan=False), Filter(roles=["ppk", "pokja"]), Filter(tahun=2019)]
    filters += [Filter(text="langka", tahun=2020), Filter(actors=["ppk"]), Filter(work_by=NOW.date(), order="tempo")]
    import_cases(desk, ["meja langka", *(f"meja {number}" for number in range(50))])
    small = [count_steps(one) for one in filters]
    import_cases(desk, [f"meja {number}" for number in range(50, 1000)])
    for wanted, steps in zip(filters, small, strict=True):
        assert count_steps(wanted) <= steps * 1.2, wanted


@quick_on("postgresql")
def test_bad_arguments_are_refused(desk):
    bad = {"limit": 0, "after": "x", "text": "x" * 501, "tahun": 10**20, "status": "usai", "peran": "\0"}
    for name, value in bad.items():
        with pytest.raises(InputError):
            desk.search(**{name: value})
    assert find(desk, limit=10**30) == []


def test_an_auditor_is_listed_by_name_with_or_without_terms():
    for auditor in ({"nama": "Siti"}, [{"nama": "Siti"}, {"nama": "Budi"}]):
        assert extract_columns(CASE | {"sop": "registrasi-auditor", "pejabat": {"auditor": auditor}})["judul"] == "Siti"
