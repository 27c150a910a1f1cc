"""Packages that several people work on: nobody overwrites anybody, and every change can be told and taken back."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

import pytest

from pbj_rules import Office
from pbj_rules.app.desk import Desk, StaleError
from pbj_rules.app.packages.package import Package
from pbj_rules.errors import InputError
from pbj_rules.store import Store
from tests.store.conftest import quick_on
from tests.store.letters import unnumbered

NOW = datetime(2020, 5, 4, 9, 30, tzinfo=UTC)
BUDI, SITI = "Budi Contoh", "Siti Contoh"
PLACE, DAY = "isian.ba-evaluasi-kualifikasi.tempat", "isian.ba-evaluasi-kualifikasi.tanggal"


@pytest.fixture
def desk(address: str) -> Desk:
    office = Office.open(register=address)
    return Desk(lambda: office, lambda: NOW)


@pytest.fixture
def package(desk: Desk) -> Package:
    bidders = [{"nama": f"CV Contoh {name}"} for name in "ABC"]
    return desk.begin({"kasus": "a", "sop": "prakualifikasi", "tanggal": "2020-04-01", "penyedia": bidders}, BUDI)


def bidders(package: Package) -> list[dict[str, Any]]:
    return list(package.stored.file["penyedia"])


def test_two_people_change_other_places_at_once(desk: Desk, package: Package) -> None:
    desk.fill(package.stored.id, BUDI, {PLACE: "Aula"})
    both = desk.fill(package.stored.id, SITI, {DAY: "2020-04-02"})
    assert both.stored.file["isian"] == {"ba-evaluasi-kualifikasi": {"tempat": "Aula", "tanggal": "2020-04-02"}}
    assert [(change.who, change.values) for change in desk.history(package.stored.id)][:2] == [
        (SITI, {DAY: (None, "2020-04-02")}),
        (BUDI, {PLACE: (None, "Aula")}),
    ]


def test_the_latest_change_of_a_place_is_found_among_others(desk: Desk, package: Package) -> None:
    for values in ({PLACE: "Aula"}, {PLACE: "Balai", DAY: "2020-04-02"}, {"penyedia[2].nama": PLACE}):
        desk.fill(package.id, BUDI, values)
    with desk.office().store.reading() as kept:
        assert set(kept.cases.find_changed_with(package.id, PLACE)) == {PLACE, DAY}
        assert set(kept.cases.find_changed_with(package.id, "penyedia[2].nama")) == {"penyedia[2].nama"}
        assert not kept.cases.find_changed_with(package.id, "penyedia[1].nama")  # as the package began


def test_what_was_made_for_an_earlier_revision_changes_nothing(desk: Desk, package: Package) -> None:
    desk.answer(package.stored.id, BUDI, "jumlah_peserta", 5, seen=1)
    for change in (
        lambda: desk.fill(package.stored.id, SITI, {PLACE: "Aula"}, seen=1),
        lambda: desk.answer(package.stored.id, SITI, "jumlah_lulus", 4, seen=1),
        lambda: desk.issue(package.stored.id, SITI, "ba-evaluasi-kualifikasi", seen=1),
    ):
        with pytest.raises(StaleError):
            change()
    assert desk.package(package.stored.id).stored.revision == 2


def test_undo_takes_back_ones_own_changes_one_by_one(desk: Desk, package: Package) -> None:
    number = package.stored.id
    desk.fill(number, BUDI, {PLACE: "Aula"})
    desk.fill(number, SITI, {DAY: "2020-04-02"})
    desk.fill(number, BUDI, {"penyedia[2]": None})
    assert bidders(desk.undo(number, BUDI)) == bidders(package)
    assert desk.undo(number, BUDI).stored.file["isian"] == {"ba-evaluasi-kualifikasi": {"tanggal": "2020-04-02"}}
    with pytest.raises(InputError, match="belum ada yang dapat diurungkan"):
        desk.undo(number, BUDI)
    assert desk.undo(number, SITI).stored.file == package.stored.file
    assert [(change.who, change.undoes) for change in desk.history(number)][:3] == [(SITI, 3), (BUDI, 2), (BUDI, 4)]


def test_undo_never_takes_back_what_somebody_else_wrote_since(desk: Desk, package: Package) -> None:
    desk.fill(package.stored.id, BUDI, {PLACE: "Aula"})
    desk.fill(package.stored.id, SITI, {PLACE: "Ruang Rapat"})
    with pytest.raises(InputError, match="Siti Contoh sudah mengubahnya lagi"):
        desk.undo(package.stored.id, BUDI)


@quick_on("sqlite")
def test_the_history_tells_who_issued_a_paper_once(desk: Desk, address: str) -> None:
    number = desk.begin(unnumbered("tender", "paket-1"), BUDI).stored.id
    left = [desk.issue(number, who, "bapp").content for who in (SITI, BUDI)]
    assert left[0] == left[1]
    assert [(change.who, change.issued) for change in desk.history(number)] == [(SITI, "bapp"), (BUDI, "")]
    with pytest.raises(StaleError):
        desk.issue(number, BUDI, "adendum", seen=1)
    assert len(Store(address).issued()) == 1


def test_a_package_goes_out_as_a_file_and_comes_in_again(desk: Desk, package: Package) -> None:
    with pytest.raises(InputError, match="sudah ada kasus `a`"):
        desk.begin(package.stored.file, BUDI)
    again = desk.begin({**package.stored.file, "kasus": "b"}, BUDI)
    assert again.stored.file == {**package.stored.file, "kasus": "b"}


@quick_on("sqlite")
def test_a_renamed_package_keeps_its_numbers_and_one_that_was_run_before_brings_them(desk: Desk, address: str) -> None:
    Office.open(register=address).render(unnumbered("tender", "paket-1"), only=["bapp"], final=True)
    number = desk.begin(unnumbered("tender", "paket-1"), BUDI).stored.id
    desk.fill(number, BUDI, {"kasus": "paket-2", "paket.kode_rup": "99"})
    with pytest.raises(InputError, match="nomor 027/1/BAPP/PBJ/IV/2020 sudah terbit"):  # with the former code
        desk.issue(number, BUDI, "bapp")
    (kept,) = Store(address).issued()
    assert (kept.letter.case, kept.letter.package.code) == ("paket-2", "99")
