"""What a stage's form costs each role with duties separated, against what it costs the PPK."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import partial
from itertools import takewhile
from pathlib import Path
from tempfile import TemporaryDirectory
from time import time_ns
from typing import Final

from starlette.testclient import TestClient

from benchmarks.measuring import Measurement, Must, here
from benchmarks.packages import TENDER
from benchmarks.saving import WHO
from pbj_rules import Desk
from pbj_rules.app.packages.policy import load_policy
from pbj_rules.app.web.app import application
from pbj_rules.cli.init import write_office

PPK: Final = "ppk"
EARLY_FACTS: Final = ("perlu_asistensi", "spek_rab_disetujui", "perlu_pendampingan")
EARLY_PAPERS: Final = ("laporan-reviu-spek-rab", "persetujuan-spek-rab", "hps")
# By the state of the tender, in the order of `begin_tenders`: the paper whose own form is opened.
PAPERS: Final = {"early": "hps", "late, nothing issued": "hps", "late, issued up to the SPPBJ": "kontrak"}


def forms() -> Iterator[Measurement]:
    with TemporaryDirectory() as home:
        write_office(folder := Path(home, "kantor"))
        desk = Desk.open(folder)
        begin_tenders(desk)
        clients = connect_roles(desk)
        for number, (state, paper) in enumerate(PAPERS.items(), 1):
            for form, query in (("Default form", ""), (f"Form of `{paper}`", f"?hanya={paper}")):
                turns = {role: partial(time_form, desk, client, number, query) for role, client in clients.items()}
                for turn in turns.values():  # loads the templates
                    turn()
                yield Measurement(
                    f"{form}, tender {state}",
                    turns,
                    [Must("the dearest role: {} times the PPK", _compare_dearest, most=2)],
                    unit="ms",
                    rounds=5,
                    note="The first load after an edit, with duties separated.",
                )


def begin_tenders(desk: Desk) -> None:
    """Store one tender in each state of `PAPERS`."""
    file = desk.office().engine.read(TENDER).to_dict()
    facts = {name: file["fakta"][name] for name in EARLY_FACTS}
    entries = {name: file["isian"][name] for name in EARLY_PAPERS}
    desk.begin(file | {"kasus": "awal", "fakta": facts, "isian": entries, "penyedia": []}, WHO)
    desk.begin(file | {"kasus": "konsep"}, WHO)
    late = desk.begin(file, WHO)
    desk.paper_sets.issue(late.id, WHO, [*takewhile("sppbj".__ne__, late.produced), "ba-pembukaan-penawaran"])


def connect_roles(desk: Desk) -> dict[str, TestClient]:
    """Separate the duties, and return a client for each role that sees packages."""
    app, package, clients = application(desk, "kunci", WHO), desk.package(1).typed.paket, {}
    for role in load_policy(desk.office()).peran:
        desk.accounts.add(
            role, role, "sandi contoh", [role], [package["perangkat_daerah"]], [package["kelompok_kerja"]]
        )
    desk.accounts.separate_duties(WHO)
    for person in desk.accounts.all():
        if person.login != "administrator":
            headers = {"Authorization": f"Bearer {desk.accounts.create_key(person.id)}"}
            clients[person.login] = TestClient(app, "http://127.0.0.1:8731", headers=headers)
    return clients


def time_form(desk: Desk, client: TestClient, number: int, query: str) -> float:
    """Return the CPU time of a form at a revision that nobody has seen."""
    place = "isian.hps.sumber_data[1].uraian" if number == 1 else "isian.spp.syarat_kemas"
    desk.as_account(PPK).fill(number, PPK, {place: f"Contoh {time_ns()}"})
    return here(lambda: client.get(f"/paket/{number}/tahap{query}").raise_for_status())()


def _compare_dearest(took: Mapping[str, float]) -> float:
    return max(took.values()) / took[PPK]
