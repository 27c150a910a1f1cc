"""Looking for issued papers changes no store, stops no draft, and tells nothing about another procurement."""

import sqlite3
import tarfile
from contextlib import closing
from pathlib import Path

import pytest
from starlette.testclient import TestClient

from pbj_rules import Desk, Office, create_app, with_values
from pbj_rules.office.layout import STORE
from pbj_rules.office.model import get_parts
from tests.journeys.case_views.hosts import (
    AWARD,
    CHEAPER,
    EARLIER,
    EXAMPLE,
    FIRST,
    SECOND,
    TENDER,
    WHO,
    Host,
    create_office,
    list_codes,
    load_sample,
    read_winner,
    run_batch,
)
from tests.support.users import ordinary_user, public_folder

RELEASES = Path(__file__).parents[2] / "releases"


def read_files(folder):
    return {file: file.read_bytes() for file in folder.rglob("*") if file.is_file()}


def read_everything(prepared):
    (draft,) = prepared.render([AWARD])
    sheet = prepared.reference.sheet().content
    return draft.content, sheet, prepared.form(AWARD).html, str(prepared.context(AWARD)), prepared.result.peserta


def test_reading_creates_no_store(tmp_path):
    office = create_office(tmp_path)
    before = read_files(tmp_path)
    prepared = office.prepare(TENDER)
    draft, *_ = read_everything(prepared)
    assert prepared.verify(draft).putusan == "asli"
    assert "simpanan-tak-terbaca" not in list_codes(prepared.render([AWARD])[0])
    assert read_files(tmp_path) == before


def test_a_register_that_does_not_exist_yet_is_not_created(tmp_path):
    (draft,) = Office.open(register=str(tmp_path / "nomor.sqlite")).prepare(TENDER).render([AWARD])
    assert draft.catatan == ""
    assert not read_files(tmp_path)


@pytest.mark.parametrize("damage", [lambda _: b"rusak" * 999, lambda store: store[:9000]], ids=["text", "cut"])
def test_a_damaged_store_is_a_warning(tmp_path, office, damage):
    create_office(tmp_path)
    (tmp_path / STORE).write_bytes(damage((get_parts(office).folder / STORE).read_bytes()))
    before = read_files(tmp_path)
    prepared = Office.open(tmp_path).prepare(TENDER)
    (draft,) = prepared.render([AWARD])
    assert (draft,) == EXAMPLE.render(TENDER, only=[AWARD])
    assert "simpanan-tak-terbaca" in list_codes(draft)
    assert prepared.result.peringatan
    assert str(tmp_path) not in draft.catatan  # hosts show it to their users
    assert read_files(tmp_path) == before


def test_a_writer_does_not_hold_up_a_draft(office):
    office.render(TENDER, only=EARLIER, final=True)
    with closing(sqlite3.connect(get_parts(office).folder / STORE)) as writer:
        writer.execute("BEGIN IMMEDIATE")
        assert read_winner(office.prepare(CHEAPER).render([AWARD])[0]) == FIRST


@pytest.mark.parametrize("version", [5, 9])
def test_an_older_store_is_not_migrated(tmp_path, version):
    with tarfile.open(RELEASES / "stores" / f"store-{version}.tar.xz") as archive:
        (member,) = (member for member in archive if member.name.endswith(".sqlite"))
        content = archive.extractfile(member).read()
    create_office(tmp_path)
    (tmp_path / STORE).write_bytes(content)
    with closing(sqlite3.connect(tmp_path / STORE)) as database:
        before = list(database.iterdump())
        (name,) = database.execute("SELECT nama FROM kasus JOIN terbit ON kasus.id = terbit.kasus").fetchone()
    for case in TENDER, {**TENDER, "kasus": name}:
        (draft,) = Office.open(tmp_path).prepare(case).render([AWARD])
        assert (draft,) == EXAMPLE.render(case, only=[AWARD])
        assert "simpanan-tak-terbaca" not in list_codes(draft)
    with closing(sqlite3.connect(tmp_path / STORE)) as database:
        assert list(database.iterdump()) == before


@pytest.mark.posix
@pytest.mark.parametrize("has_store", [False, True])
def test_a_read_only_office_drafts_and_issues_with_own_numbers(has_store):
    with public_folder() as folder:
        office = create_office(folder)
        expected = Host(office).issue(CHEAPER)
        if has_store:
            office.render(TENDER, only=EARLIER, final=True)
        for path in *folder.iterdir(), folder:
            path.chmod(0o555)
        with ordinary_user():
            office = Office.open(folder)
            (draft,) = office.prepare(CHEAPER).render([AWARD])
            assert Host(office).issue(CHEAPER) == expected
        # SQLite may need to write beside a store in order to read it. The draft then says so.
        outcomes = [(FIRST, False), (SECOND, True)] if has_store else [(SECOND, False)]
        assert (read_winner(draft), "simpanan-tak-terbaca" in list_codes(draft)) in outcomes


@pytest.mark.parametrize(
    "change",
    [
        {"paket.kode_rup": "777"},
        {"paket.kode_rup": None, "paket.nama": None},
        {"paket.kode_rup": None, "paket.nama": "Pengadaan Meja"},
    ],
    ids=str,
)
def test_a_copied_name_brings_in_nothing(office, change):
    office.render(TENDER, only=EARLIER, final=True)
    case = with_values(CHEAPER, change)
    prepared = office.prepare(case)
    assert read_everything(prepared) == read_everything(office.prepare(case, issued=()))
    (draft,) = prepared.render([AWARD])
    assert "nama-kasus-sudah-dipakai" in list_codes(draft)
    assert "5510" not in draft.catatan


@pytest.mark.parametrize(
    ("sample", "change"),
    [
        ("mulai/audit-30-hari", {"pejabat.auditor.nama": "Auditor Lain", "pejabat.auditor.nip": "0" * 17 + "9"}),
        ("mulai/daftar-hitam-bersih", {"penyedia[1].nama": "CV Lain", "penyedia[1].npwp": "09.999.999.9-733.000"}),
    ],
)
def test_a_copied_registration_brings_in_nothing(office, sample, change):
    office.render(load_sample(sample), final=True)
    case = with_values(load_sample(sample), change)
    assert office.prepare(case).render() == office.prepare(case, issued=()).render()


def test_only_a_packages_whole_file_reads_its_papers(office):
    desk = Desk.open(get_parts(office).folder)
    package = desk.begin(TENDER, WHO)
    issued = desk.paper_sets.issue(package.id, WHO, EARLIER)
    file = desk.package(package.id).typed.to_dict()
    assert office.prepare(file).render(["bahp"])[0].content == issued[-1].content
    for change in {"penyedia[1].alamat": "Jalan Lain 9"}, {"penyedia": None}, {"penyedia[1].penawaran.harga": None}:
        case = with_values(file, change)
        drafts = office.prepare(case).render()
        assert drafts == office.prepare(case, issued=()).render(), change
        assert "berkas-berbeda-dari-paket" in list_codes(drafts[0])


@pytest.mark.parametrize("is_package", [False, True])
def test_stateless_routes_reveal_nothing_stored(office, is_package):
    key = "k" * 40
    client = TestClient(
        create_app(get_parts(office).folder, key, hosts=["testserver"]), headers={"Authorization": f"Bearer {key}"}
    )

    def ask():
        answers = []
        for case in TENDER, CHEAPER:
            for route in "/api/evaluasi", "/api/evaluasi/naskah.zip":
                answers.append(client.post(route, json=case).raise_for_status().content)
        return answers

    before = ask()
    if is_package:
        Desk.open(get_parts(office).folder).begin(TENDER, WHO)
    office.render(TENDER, only=EARLIER, final=True)
    assert ask() == before


def test_batches_and_bare_decisions_ask_no_store(tmp_path):
    office = create_office(tmp_path)
    (tmp_path / STORE).write_bytes(b"rusak" * 999)
    assert office.prepare(with_values(TENDER, {"isian": None, "penyedia": None})).result.peringatan == ()
    assert run_batch(office, TENDER, tmp_path, "--pemeriksaan")["peringatan"] == []
