"""A profile of version 1 opens and is upgraded, and no series that an earlier release began changes."""

import sqlite3
from contextlib import closing

import pytest

from pbj_rules import Office, OfficeError
from pbj_rules.cli.main import main
from pbj_rules.documents.papers.numbering import spell_number
from pbj_rules.office.location import format_location
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.store_marks import EARLIER_SERIES, OWN_LETTERHEAD
from pbj_rules.store.marks import find_mark
from tests.office.hosting.cases import FAILED, PACKAGE, PERBUP, PROFILE, build_official
from tests.office.issuing.cases import ORDER, purchase
from tests.releases.fixtures import LAST, RELEASES, read_archive, unpack
from tests.releases.full_office import open_desk
from tests.support.answering import issue_answering
from tests.support.trials import subset
from tests.support.yaml_files import load_yaml

WITH_UNIT = ["000.3/1/NOTA-PESANAN/DINAS-PENDIDIKAN/2026", "000.3/2/NOTA-PESANAN/DINAS-PENDIDIKAN/2026"]
BY_PATTERN = ["000.3/1/NOTA-PESANAN/2026", "000.3/2/NOTA-PESANAN/2026"]
# The lines that follow `PROFILE`, and the numbers that 0.11.0 gave under them.
VERSION_1 = {
    "no key": ("", WITH_UNIT),
    "all on": ("nomor_menurut_pola: ya\nregulasi_untuk_program: ya\nperender: docxtpl\n", BY_PATTERN),
    "all off": ("nomor_menurut_pola: tidak\nregulasi_untuk_program: tidak\nperender: otomatis\n", WITH_UNIT),
    "stated version": ("skema: pbj-profil/1\nregulasi_untuk_program: true\n", WITH_UNIT),
    "only the pattern": ("nomor_menurut_pola: true\n", BY_PATTERN),
    "only the renderer": ("perender: docxtpl\n", WITH_UNIT),
}


def write_old_office(folder, lines):
    """Write a hand-written profile beside a store in which 0.11.0 gave numbers."""
    folder.mkdir()
    (folder / "profil.yaml").write_text(PROFILE + lines, "utf-8")
    (folder / "berkas.sqlite").write_bytes(read_archive("stores/store-12.tar.xz")["register.sqlite"])
    return folder


def issue_order(folder, name):
    people = {
        role: build_official(5, "PPK") | {"sk": "SK 1", "alamat": "Jalan Uji 5"}
        for role in ("ppk", "pejabat_pengadaan")
    }
    unit = {key: PACKAGE[key] for key in ("perangkat_daerah", "alamat_perangkat_daerah", "lokasi")}
    case = purchase(name=name)
    case |= {"pejabat": people, "paket": case["paket"] | unit}
    (paper,) = issue_answering(case, lambda answered: Office.open(folder).render(answered, [ORDER], final=True))
    return paper.nomor


@pytest.mark.parametrize("name", subset(list(VERSION_1), ["no key", "all on", "all off"]))
def test_a_series_goes_on_before_and_after_the_upgrade(tmp_path, name):
    lines, numbers = VERSION_1[name]
    folder = write_old_office(tmp_path / "kantor", "# Tulisan kantor\n" + lines)
    assert issue_order(folder, "sebelum") == numbers[0]

    assert main(["upgrade", str(folder)]) == 0
    upgraded = (folder / "profil.yaml").read_text("utf-8")
    assert load_yaml(upgraded).keys() == {"skema", *load_yaml(PROFILE)}
    assert (load_yaml(upgraded)["skema"], "# Tulisan kantor" in upgraded) == ("pbj-profil/2", True)
    assert issue_order(folder, "sesudah") == numbers[1]

    assert main(["upgrade", str(folder)]) == 0
    assert (folder / "profil.yaml").read_text("utf-8") == upgraded


def test_a_new_store_prints_exactly_the_pattern_of_a_profile_without_a_version(tmp_path):
    (tmp_path / "profil.yaml").write_text(PROFILE, "utf-8")
    assert issue_order(tmp_path, "sebelum") == BY_PATTERN[0]
    assert main(["upgrade", str(tmp_path)]) == 0
    assert (tmp_path / "profil.yaml").read_text("utf-8") == PROFILE
    assert issue_order(tmp_path, "sesudah") == BY_PATTERN[1]


@pytest.mark.parametrize("value", ["ya", "tidak"])
def test_the_law_of_the_profile_decides_whatever_the_removed_key_said(tmp_path, value):
    (tmp_path / "profil.yaml").write_text(f"{PROFILE}regulasi: berlaku\nregulasi_untuk_program: {value}\n", "utf-8")
    engine = Office.open(tmp_path).engine
    statuses = [engine.evaluate(FAILED | {"regulasi": law}).status for law in (None, PERBUP)]
    assert statuses == ["menunggu", "gagal"]


@pytest.mark.parametrize("release", subset(RELEASES, [LAST]))
def test_an_upgraded_office_spells_numbers_as_its_release_did(release, same_path):
    def respell():
        office = get_parts(Office.open(folder))
        printed = {paper.letter: paper.number for paper in office.store.issued() if paper.number}
        spelt = {}
        for given in office.store.numbers():
            letter = given.letter
            if letter in printed:
                spelt[letter] = spell_number(
                    office.series_profile, letter.paper, letter.day, str(given.number), letter.office
                )
        assert spelt
        return [(printed[letter], spelt[letter]) for letter in spelt if printed[letter] != spelt[letter]]

    folder = unpack(f"{release}/office.tar.xz", same_path) / "kantor"
    # 0.11.0 already printed the unit in this office's orders, which its own release did not.
    changed = [("027/1/NP/2026", "027/1/NP/DINAS-KESEHATAN/2026")] if release == "e8163de" else []
    assert respell() == changed
    assert main(["upgrade", str(folder)]) == 0
    assert respell() == changed


def test_an_approval_outlasts_the_upgrade_of_the_profile(same_path):
    folder = unpack(f"{RELEASES[0]}/office.tar.xz", same_path) / "kantor"
    assert main(["upgrade", str(folder)]) == 0
    assert "{perangkat_daerah}" in (folder / "profil.yaml").read_text("utf-8")
    review = open_desk(folder).review(2)
    assert (review.state, list(review.differences()), review.has_changed) == ("disetujui", [], False)


@pytest.mark.parametrize(("version", "is_earlier"), [(12, True), (13, False)])
def test_only_a_store_of_an_earlier_release_is_marked_as_such(tmp_path, version, is_earlier):
    file = unpack(f"stores/store-{version}.tar.xz", tmp_path) / "register.sqlite"
    with Office.open(register=file).store.reading() as kept:
        assert bool(find_mark(kept.connection, EARLIER_SERIES)) == is_earlier
        assert find_mark(kept.connection, OWN_LETTERHEAD) is None  # the example issued its papers


def test_a_store_of_version_12_remembers_the_letterhead_of_its_papers(tmp_path):
    (tmp_path / "profil.yaml").write_text(PROFILE, "utf-8")
    issue_order(tmp_path, "lama")
    with closing(sqlite3.connect(tmp_path / "berkas.sqlite")) as store:
        store.executescript("DROP TABLE tanda; UPDATE pbj_rules SET versi = 12; PRAGMA user_version = 12")
    (tmp_path / "profil.yaml").unlink()
    with pytest.raises(OfficeError, match="kopnya sendiri"):
        Office.open(tmp_path)


def test_the_upgrade_closes_a_file_that_an_earlier_move_left_behind(tmp_path):
    folder = write_old_office(tmp_path / "kantor", "")
    (folder / "baru.sqlite").write_bytes((folder / "berkas.sqlite").read_bytes())
    (folder / "simpanan.json").write_bytes(format_location("baru.sqlite"))
    assert main(["upgrade", str(folder)]) == 0
    assert issue_order(folder, "pindah") == WITH_UNIT[0]
    (folder / "simpanan.json").unlink()
    with pytest.raises(OfficeError) as refused:
        issue_order(folder, "kembali")
    assert [problem.kode for problem in refused.value.problems] == ["simpanan-sudah-pindah"]
