"""A newly set-up office, in which the walks of a story share their beginnings."""

from __future__ import annotations

import shutil
import sqlite3
import zlib
from contextlib import closing
from copy import deepcopy
from datetime import UTC, datetime
from pathlib import Path

import pytest
from attrs import Factory, define, frozen
from starlette.testclient import TestClient

from pbj_rules import Desk
from pbj_rules.office.layout import STORE
from pbj_rules.office.setup import create_blank_office
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.web.clock import fix_clock
from tests.app.web.outcomes.clerk import UNIT, Clerk
from tests.app.web.outcomes.notebook import Notebook
from tests.app.web.outcomes.plans import Plan
from tests.app.web.outcomes.stories import NOW, PERBUP, ClerkStory
from tests.app.web.outcomes.tab import StuckError, Tab
from tests.journeys.customised_office.office import customise

_MOST_TASKS = 90
_SET_UP_AT = datetime(2027, 4, 5, 3, tzinfo=UTC)
_SHARED: dict[str, WalkedOffice] = {}
_OFFICE = {
    "daerah": "Kabupaten Balangan",
    "alamat": "Jl. Rekaan 1",
    "tempat": "Paringin",
    "zona_waktu": "WITA",
    "laman_spse": "spse.rekaan.example",
}


@frozen
class _Checkpoint:
    """The clerk's notes and the office's store after a task."""

    notebook: Notebook
    store: bytes


@define
class WalkedOffice:
    """Holds one package at a time. ``checkpoints`` are all of ``story``, the one that was walked last."""

    desk: Desk
    client: TestClient
    empty_store: bytes
    story: ClerkStory | None = None
    checkpoints: list[_Checkpoint] = Factory(list)

    def take_walk(self, plan: Plan) -> Notebook:
        """Let a clerk work until nothing is offered or it is stuck. The package stays in the store."""
        if plan.story != self.story:
            self.story = plan.story
            self.checkpoints.clear()
        checkpoint = self._find_checkpoint(plan)
        _restore_store(self.desk, checkpoint.store)
        notebook = deepcopy(checkpoint.notebook)
        clerk = Clerk(Tab(self.client), self.desk, plan, notebook)
        try:
            self._work(clerk)
        except StuckError as error:
            notebook.faults.append(f"stuck: {error}")
        notebook.note_detail(f"last page: {clerk.tab.text} {list(clerk.tab.fields)}")
        return notebook

    def _find_checkpoint(self, plan: Plan) -> _Checkpoint:
        """Return the latest checkpoint that holds only what this walk would have typed too."""
        self.checkpoints.sort(key=lambda checkpoint: len(checkpoint.notebook.steps))
        for checkpoint in reversed(self.checkpoints):
            if checkpoint.notebook.fits(plan):
                return checkpoint
        return _Checkpoint(Notebook(plan.story.get_day(plan.procedure.law)), self.empty_store)

    def _work(self, clerk: Clerk) -> None:
        if not clerk.notebook.steps:
            clerk.begin_package()
        while clerk.do_top_task():
            if len(clerk.notebook.steps) > _MOST_TASKS:
                raise StuckError("the tasks never end")
            self.checkpoints.append(_Checkpoint(deepcopy(clerk.notebook), _copy_store(self.desk)))


def set_up_office(folder: Path, law: str) -> WalkedOffice:
    """Set up an office through its pages, with one unit, its officials and a Pokja."""
    create_blank_office(folder)
    desk = Desk.open(folder)
    client = _connect(desk)
    tab = Tab(client)
    tab.open("/").press("Siapkan kantor", _OFFICE | {"regulasi": law if law == PERBUP else "berlaku"})
    tab.open("/kantor/unit").press("Simpan", {"nama": UNIT, "singkatan": "DINREK", "kop.alamat": "Jl. Rekaan 2"})
    posts = [(UNIT, "pa"), (UNIT, "ppk"), ("", "kepala_bagian_pbj"), (UNIT, "pejabat_pengadaan")]
    for number, (unit, role) in enumerate(posts, 1):
        official = _describe_person(number) | {"sk": f"Keputusan Nomor {number} Tahun 2027"}
        tab.open(f"/kantor/pejabat?unit={unit}&peran={role}").press("Simpan", official)
    for number, title in enumerate(("Ketua", "Anggota", "Anggota"), len(posts) + 1):
        membership = {"kelompok": "Pokja 1", "jabatan": title, "sertifikat": f"SERT-{number}"}
        tab.open("/kantor/pejabat").press("Simpan", _describe_person(number) | membership)
    return WalkedOffice(desk, client, _copy_store(desk))


def open_shared_office(tmp_path_factory: pytest.TempPathFactory, law: str) -> WalkedOffice:
    """Return the process's one office under a law, with an empty store. Only the store may be changed."""
    if law not in _SHARED:
        with fix_clock(_SET_UP_AT):  # the same day, whichever test comes first
            _SHARED[law] = set_up_office(tmp_path_factory.mktemp("walks") / "kantor", law)
    office = _SHARED[law]
    _restore_store(office.desk, office.empty_store)
    office.client.cookies.clear()
    return office


def copy_and_customise(office: WalkedOffice, folder: Path) -> WalkedOffice:
    """Copy an office that holds no package, and make all of the manual's customisations in the copy."""
    shutil.copytree(office.desk.office().folder, folder)
    customise(folder, listed_on=NOW.date().isoformat())
    desk = Desk.open(folder)
    return WalkedOffice(desk, _connect(desk), office.empty_store)


def _connect(desk: Desk) -> TestClient:
    headers = {"Authorization": f"Bearer {KEY}"}
    return TestClient(create_app(desk), ADDRESS, headers=headers, raise_server_exceptions=False)


def _describe_person(number: int) -> dict[str, str]:
    return {
        "nama": f"Pejabat Rekaan {'ABCDEFG'[number - 1]}",
        "nip": f"1980010{number}200501100{number}",
        "pangkat": "Penata (III/c)",
    }


def _copy_store(desk: Desk) -> bytes:
    with closing(sqlite3.connect(desk.office().folder / STORE)) as store:
        return zlib.compress(store.serialize(), 1)


def _restore_store(desk: Desk, copy: bytes) -> None:
    """Write a copy back through SQLite, because the desk keeps the store open."""
    folder = desk.office().folder
    aside = folder.with_name("copy")
    aside.write_bytes(zlib.decompress(copy))
    with closing(sqlite3.connect(aside)) as source, closing(sqlite3.connect(folder / STORE)) as store:
        source.backup(store)
