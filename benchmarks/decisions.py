"""The guide's four decisions and the shipped cases, beside an earlier release.

As a program, it times the jobs that it is asked for, on whichever release it imports.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date, timedelta
from functools import partial
from itertools import count, islice
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Any, Final

import yaml
from attrs import evolve

from benchmarks.blacklist import draw_firm
from benchmarks.first_call import DECISION, Program
from benchmarks.measuring import Measurement, Must, Turn, Worker, costs, here, time_alone
from benchmarks.release import IN_RELEASE, RELEASE, compare_with_release, find_checkouts, start_worker
from pbj_rules import Engine, Office

Values = dict[str, Any]
Decide = Callable[[str, Values], Any]
Timed = tuple[float, list[str]]  # the time of one call, and the outcomes of all

DECISIONS: Final = {
    "quorum": "kuorum-penawaran",
    "who names the winner": "penetap-pemenang",
    "blacklist": "daftar-hitam",
    "audit period": "masa-audit",
}
WHOLE_RECORD: Final = "the winner, from a whole record"
LAWS: Final = {"the Perbup": "perbup-balangan-21-2020", "the law in force": "berlaku"}
SHIPPED: Final = ("from a mapping", "already read")
FIRM: Final = {"nama": "PT Contoh Meratus", "npwp": "00.111.222.3-735.000"}
OTHER_FIRM: Final = {"nama": "CV Contoh Paringin", "npwp": "00.444.555.6-735.000"}
PERIOD: Final = {"mulai": "2026-06-01", "selesai": "2027-05-31"}
FIRST_DAY: Final = date(2027, 3, 1)
CALLS: Final = 40
ROUNDS: Final = 25
LONG_LIST: Final = 3000


def decisions() -> Iterator[Measurement]:
    with TemporaryDirectory() as folder:
        home = Path(folder)
        checkouts = find_checkouts(home)
        if IN_RELEASE in checkouts:
            yield from compare_reused(checkouts, home)
            yield compare_processes(checkouts, home)
    yield compare_blacklists()


def compare_reused(checkouts: Mapping[str, Path], home: Path) -> Iterator[Measurement]:
    """Yield the measurements of a reused engine and office, each release in a process of its own."""
    workers = {}
    for suffix, checkout in checkouts.items():
        workers[suffix] = start_worker(__file__, checkout, home / f"reused{suffix}")
    yield Measurement(
        "A reused `Engine.decide`",
        prepare_turns(workers, list(DECISIONS), "engine"),
        list_targets(list(DECISIONS)),
        rounds=ROUNDS,
        note=f"The guide's calls, {CALLS} a turn, with changing days, counts, budgets and firms. "
        "Both releases get the same values, and must give the same outcomes.",
    )
    for title, law in LAWS.items():
        yield Measurement(
            f"A reused `Office.decide` under {title}",
            prepare_turns(workers, [*DECISIONS, WHOLE_RECORD], "office", law),
            list_targets([*DECISIONS, WHOLE_RECORD]),
            rounds=ROUNDS,
            note=f"The same calls, with `regulasi: {law}` and only the values that the decision needs. "
            "A whole record also has the package's name, code, estimate, unit, funding, year and place.",
        )
    samples = checkouts[IN_RELEASE] / "samples"
    yield Measurement(
        "Evaluating a shipped case",
        prepare_turns(workers, SHIPPED, "shipped", str(samples)),
        list_targets(SHIPPED),
        rounds=13,
        note=f"The mean of `Engine.evaluate` over all samples of {RELEASE}, with the default evaluator. "
        "Each round has the same cases, so the evaluator reuses the steps that it has seen.",
    )
    for worker in workers.values():
        worker.program.communicate()


def prepare_turns(workers: Mapping[str, Worker], names: Sequence[str], *job: str) -> dict[str, Turn]:
    """Return a turn for each name on each release, after a first one in which their outcomes must agree."""
    turns: dict[str, Turn] = {}
    for name in names:
        question = [*job, name]
        outcomes = {}
        for suffix, worker in workers.items():
            _, outcomes[suffix] = worker.ask(question)  # also loads the rules
            turns[name + suffix] = partial(ask_time, worker, question)
        assert outcomes[""] == outcomes[IN_RELEASE], f"{RELEASE} decides something else: {question}"
    return turns


def ask_time(worker: Worker, question: Sequence[str]) -> float:
    took, _ = worker.ask(question)
    return float(took)


def list_targets(names: Sequence[str]) -> list[Must]:
    """Return one target for each name, so that no gain can hide another's loss."""
    targets = []
    for name in names:
        target = compare_with_release(name)
        targets.append(evolve(target, said=f"{name}: {target.said}"))
    return targets


def compare_processes(checkouts: Mapping[str, Path], home: Path) -> Measurement:
    programs = {}
    for suffix, checkout in checkouts.items():
        programs[suffix] = Program(DECISION, "pa-kpa\n", checkout, home / f"new{suffix}")
    starts = {"warm cache": Program.time_warm, "empty cache": Program.time_cold}
    turns: dict[str, Turn] = {}
    for name, time_start in starts.items():
        for suffix, program in programs.items():
            turns[name + suffix] = partial(time_start, program)
    return Measurement(
        "`Engine.decide` as a new process",
        turns,
        list_targets(list(starts)),
        unit="ms",
        rounds=15,
        note="A whole process that asks who names the winner.",
    )


def compare_blacklists() -> Measurement:
    random = Random(0)
    entries = [{**FIRM, **PERIOD}]
    while len(entries) < LONG_LIST:
        entries.append({**draw_firm(random), **PERIOD})
    short = Office.open(blacklist=entries[:1])
    long = Office.open(blacklist=entries)
    turns: dict[str, Turn] = {}
    targets = []
    for name, firm, outcome in (("listed", FIRM, "masuk"), ("not listed", OTHER_FIRM, "tidak-masuk")):
        among_one = f"{name}, among 1"
        among_many = f"{name}, among {LONG_LIST:,}"
        turns[among_one] = partial(time_look_up, short, firm, outcome)
        turns[among_many] = partial(time_look_up, long, firm, outcome)
        targets.append(costs(among_many, among_one, most=2))
    for turn in turns.values():
        turn()  # loads the rules and builds the index
    return Measurement(
        "`Office.decide` with a blacklist given once",
        turns,
        targets,
        rounds=ROUNDS,
        note="The list is given to `Office.open(blacklist=…)`, which is not measured. Each entry has a whole NPWP.",
    )


def time_look_up(office: Office, firm: Mapping[str, str], expected: str) -> float:
    calls = [{"tanggal": choose_day(number), "penyedia": [firm]} for number in range(CALLS)]
    took, outcomes = time_calls(office.decide, "daftar-hitam", calls)
    assert set(outcomes) == {f"{expected} {{}}"}, f"{firm['nama']} is not {expected}"
    return took


def choose_day(number: int) -> str:
    day = FIRST_DAY + timedelta(days=number % 31)
    return day.isoformat()


def make_values(decision: str, number: int) -> Values:
    """Return the values that the guide gives for a decision, changed by the number of the call."""
    values: Values = {"tanggal": choose_day(number)}
    if decision == "kuorum-penawaran":
        values["fakta"] = {"jumlah_penawaran": number % 8}
    elif decision == "penetap-pemenang":
        billions = 20 * (1 + number % 8)
        values["paket"] = {"jenis": "barang", "pagu": billions * 10**9 + number}
    elif decision == "daftar-hitam":
        firms = (FIRM, OTHER_FIRM)
        values["penyedia"] = [firms[number % 2]]
        values["daftar_hitam"] = [{**FIRM, **PERIOD}]
    return values


def complete_record(package: Values) -> Values:
    """Return a package as a host keeps it, with values that the decision does not read."""
    budget = package["pagu"]
    return {
        **package,
        "nama": f"Pengadaan Alat Kesehatan {budget % 100_000}",
        "kode_rup": str(25_100_000 + budget % 100_000),
        "hps": budget - 1_000_000,
        "perangkat_daerah": "Dinas Kesehatan",
        "sumber_dana": "APBD",
        "tahun_anggaran": FIRST_DAY.year,
        "lokasi": "Paringin",
    }


def time_calls(decide: Decide, decision: str, calls: Sequence[Values]) -> Timed:
    answers = []

    def decide_all() -> None:
        for values in calls:
            answers.append(decide(decision, values))

    took = here(decide_all)()
    outcomes = [f"{answer.nilai} {dict(answer.hasil)}" for answer in answers]
    return took / len(calls), outcomes


class ReusedJobs:
    """The jobs of one release, on an engine and an office that stay open."""

    def __init__(self) -> None:
        self.engine = Engine.default()
        self.office = Office.open()
        self.numbers = count()
        self.samples: list[Values] = []

    def time_engine(self, name: str) -> Timed:
        decision = DECISIONS[name]
        return time_calls(self.engine.decide, decision, self._make_calls(decision))

    def time_office(self, law: str, name: str) -> Timed:
        decision = "penetap-pemenang" if name == WHOLE_RECORD else DECISIONS[name]
        calls = self._make_calls(decision)
        for values in calls:
            values["regulasi"] = law
            if name == WHOLE_RECORD:
                values["paket"] = complete_record(values["paket"])
        return time_calls(self.office.decide, decision, calls)

    def time_shipped(self, folder: str, name: str) -> Timed:
        if not self.samples:
            self.samples = load_samples(Path(folder))
        engine = self.engine
        cases: Sequence[Any] = self.samples
        if name == "already read":
            cases = [engine.read(sample) for sample in self.samples]
        results = []

        def evaluate_all() -> None:
            for case in cases:
                results.append(engine.evaluate(case))

        took = time_alone(evaluate_all)
        outcomes = []
        for result in results:
            outcomes += [decision.nilai for decision in result.keputusan]
        return took / len(cases), outcomes

    def _make_calls(self, decision: str) -> list[Values]:
        return [make_values(decision, number) for number in islice(self.numbers, CALLS)]


def load_samples(folder: Path) -> list[Values]:
    samples = []
    for file in sorted(folder.glob("*/*.yaml")):
        if file.name != "harapan.yaml":
            samples.append(yaml.safe_load(file.read_text(encoding="utf-8")))
    return samples


def _serve_jobs() -> None:
    jobs = ReusedJobs()
    timers: dict[str, Callable[..., Timed]] = {
        "engine": jobs.time_engine,
        "office": jobs.time_office,
        "shipped": jobs.time_shipped,
    }
    for line in sys.stdin:
        job, *arguments = json.loads(line)
        timed = timers[job](*arguments)
        print(json.dumps(timed), flush=True)


if __name__ == "__main__":
    _serve_jobs()
