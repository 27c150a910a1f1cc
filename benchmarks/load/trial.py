"""Runs clerks against a server with wrk, and compares what they were told with what is stored."""

from __future__ import annotations

import json
import subprocess
from collections import Counter, defaultdict
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any, Final, NamedTuple

from attrs import Factory, define

from benchmarks.load.servers import Server
from pbj_rules import Desk
from pbj_rules.inputs.places import value_at
from pbj_rules.runtime.resources import samples_directory

PAUSE: Final = 5  # seconds between a clerk's saves
_MINUTE: Final = ("paper", "rak", "usul", *["save"] * 12)
ISSUING: Final = ("create", "issue")
WITHOUT_PDF: Final = (*_MINUTE * 5, *ISSUING)
MIX: Final = (*WITHOUT_PDF * 2, "pdf")  # ten minutes of one clerk
_PLACES: Final = ("isian.hps.sumber_data[1].uraian", "isian.hps.rincian[1].uraian")
_PURCHASE: Final = "pembelian-langsung/pembelian-lengkap-kuitansi.yaml"
_TENDER: Final = "proses-utama/tender-yang-diketik.yaml"
# A sample holds the values of all of them.
_ACTORS: Final = ("pa-kpa", "pokja", "pejabat-pengadaan", "kepala-ukpbj", "pjphp-pphp")
_ACCOUNTS: Final = 4


class Answer(NamedTuple):
    """A line of a clerk's log; see clerk.lua."""

    package: int
    kind: str
    outcome: str
    sent: float
    took: float
    said: str


@define
class Trial:
    """An office under load. ``answers``: those of all runs so far; ``broken``: connections of the latest run."""

    desk: Desk
    home: Path
    keys: list[str] = Factory(list)
    packages: list[int] = Factory(list)
    answers: list[Answer] = Factory(list)
    broken: int = 0
    runs: int = 0

    def set_up(self, server: Server) -> None:
        """Create the accounts, and separate duties."""
        packages = [self._read_sample(one)["paket"] for one in (_PURCHASE, _TENDER)]
        rights = {"peran": ["ppk", "pokja"], "unit": sorted({one["perangkat_daerah"] for one in packages})}
        for name in (f"pegawai{number}" for number in range(_ACCOUNTS)):
            account = server.post("/api/akun", {"masuk": name, "nama": name, "sandi": "hanya-untuk-uji", **rights})
            self.keys.append(server.post(f"/api/akun/{account['id']}/kunci")["kunci"])
        server.post(
            "/api/akun", {"masuk": "admin", "nama": "admin", "sandi": "hanya-untuk-uji", "peran": ["administrator"]}
        )
        server.post("/api/pemisahan-tugas", {"aktif": True})

    def add_packages(self, clerks: int) -> None:
        """Have a package for each of so many clerks, every fifth a tender."""
        desk = self.desk.as_account("pegawai0").acting_for(_ACTORS, "uji beban")
        files = self._read_sample(_PURCHASE), self._read_sample(_TENDER)
        for number in range(len(self.packages), clerks):
            self.packages.append(desk.begin({**files[number % 5 == 4], "kasus": f"paket {number}"}, "").id)

    def run(
        self,
        server: Server,
        clerks: int,
        seconds: float,
        steps: Sequence[str],
        pause: float = 0,
        meanwhile: Callable[[], object] = lambda: None,
    ) -> list[Answer]:
        """Let clerks go round ``steps``, each from another point, and return their answers."""
        self.add_packages(clerks)
        self.runs += 1
        folder = self.home / f"run-{self.runs}"
        folder.mkdir()
        packages = self._write_clerks(folder, clerks, steps, pause)
        options = f"-t{clerks}", f"-c{clerks}", f"-d{max(1, round(seconds))}s", "--timeout", "60s"
        command = ["wrk", *options, "-s", str(Path(__file__).with_name("clerk.lua")), f"http://127.0.0.1:{server.port}"]
        with subprocess.Popen([*command, "--", str(folder)], stdout=subprocess.PIPE, text=True) as wrk:
            meanwhile()
            report = wrk.communicate()[0]
        assert wrk.returncode == 0, report
        errors = report.partition("Socket errors:")[2].partition("\n")[0]
        self.broken = sum(int(one.split()[1]) for one in errors.split(",") if one)
        answers = [
            Answer(package, kind, outcome, float(sent), float(took), said)
            for number, package in enumerate(packages)
            for line in (folder / f"{number}.log").read_text().splitlines()
            for kind, outcome, sent, took, said in [line.split("\t")]
        ]
        self.answers += answers
        return answers

    def count_lost(self) -> int:
        """Count acknowledged saves and papers that the store lacks, and values that a later save overwrote unseen."""
        stored: set[tuple[int, str]] = set()
        lost = 0
        with self.desk.office().store.reading() as kept:
            for package in self.packages:
                history, case = kept.cases.history(package), kept.cases.case(package)
                assert case is not None
                for place in _PLACES:
                    changes = [one.values[place] for one in reversed(history) if place in one.values]
                    stored |= {(package, new) for _, new in changes}
                    after = [*(old for old, _ in changes[1:]), value_at(case.file, place)]
                    lost += sum(new != old for (_, new), old in zip(changes, after, strict=False))
            lost += sum((one.package, one.said) not in stored for one in self.list_acknowledged("save"))
            for case_id, _, number in (one.said.partition(" ") for one in self.list_acknowledged("issue")):
                lost += number not in {paper.number for paper in kept.numbers.issued_in(int(case_id))}
        return lost

    def count_wrong_numbers(self) -> int:
        """Count numbers that were told or stored twice, and gaps in a series."""
        store, series = self.desk.office().store, defaultdict(list)
        for one in store.numbers():
            series[one.letter.office, one.letter.paper, one.year].append(one.number)
        told = [one.partition(" ")[2] for one in {one.said for one in self.list_acknowledged("issue")}]
        counts = (Counter(numbers).values() for numbers in (told, [paper.number for paper in store.issued()]))
        gaps = sum(abs(max(numbers) - len(numbers)) for numbers in series.values())
        return gaps + sum(count - 1 for values in counts for count in values)

    def list_acknowledged(self, kind: str) -> list[Answer]:
        return [one for one in self.answers if (one.kind, one.outcome) == (kind, "ok")]

    def _write_clerks(self, folder: Path, clerks: int, steps: Sequence[str], pause: float) -> list[int]:
        purchase, packages = json.dumps({**self._read_sample(_PURCHASE), "kasus": "@NAME@"}), []
        for number in range(clerks):
            is_guest = number % 10 == 1  # types another field of a colleague's package
            package, place = self.packages[number - is_guest], _PLACES[is_guest]
            start = int(number * 0.618 % 1 * len(steps))  # spread evenly, however many they are
            start -= steps[start] == "issue"
            texts = {"key": self.keys[number % _ACCOUNTS], "name": f"R{self.runs}-{number}", "place": place}
            texts |= {"typed": value_at(self.desk.package(package).stored.file, place) or "", "purchase": purchase}
            texts["actors"] = ",".join(_ACTORS)
            own = ", ".join(f'"{one}"' for one in (*steps[start:], *steps[:start]))
            fields = "".join(f"{name} = [==[{text}]==], " for name, text in texts.items())
            text = f"return {{ {fields}package = {package}, pause = {pause}, steps = {{ {own} }} }}"
            (folder / f"{number}.lua").write_text(text)
            packages.append(package)
        return packages

    def _read_sample(self, name: str) -> dict[str, Any]:
        """Without typed numbers, so that the register gives them."""
        file = self.desk.office().engine.read(samples_directory() / name).to_dict()
        for paper in file["isian"].values():
            if isinstance(paper, dict):
                paper.pop("nomor", None)
        return file
