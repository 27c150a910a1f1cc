"""A district's clerks on PostgreSQL: what a second worker brings, how many two cores hold, and what a kill loses."""

from __future__ import annotations

import os
import shutil
import signal
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from pathlib import Path
from statistics import median, quantiles
from tempfile import TemporaryDirectory
from time import sleep
from typing import Final

from attrs import Factory, define

from benchmarks.load.servers import PG_CTL, Cluster, Server, run_cluster, run_server
from benchmarks.load.trial import ISSUING, MIX, PAUSE, WITHOUT_PDF, Answer, Trial
from benchmarks.measuring import WALL, Measurement, Turn, faster, limit_figure
from pbj_rules import Desk
from pbj_rules.cli.init import write_office
from pbj_rules.documents.papers.pdf import find_soffice

SECONDS: Final = 28  # of one run; the whole part takes about twelve times as long
LIMIT: Final = 0.3  # seconds, at the 95th percentile
_BUSY_CLERKS: Final = 20
_MOST_CLERKS: Final = 400
_WARM_UPS: Final = 4
ROUNDS: Final = 5
_STEPS: Final = 4
_FAULTS: Final = ("lost", "repeated or skipped numbers", "failed requests")


def load(seconds: int) -> Iterator[Measurement]:
    if not (PG_CTL and shutil.which("wrk")):
        raise SystemExit("part `load` needs wrk and PostgreSQL: apt install wrk postgresql")
    find_soffice()
    cores = os.sched_getaffinity(0)
    os.sched_setaffinity(0, sorted(cores)[:2])  # children inherit it
    try:
        found = _measure(seconds)
    finally:
        os.sched_setaffinity(0, cores)
    yield Measurement(
        "Under load: time per request",
        {name: iter(times).__next__ for name, times in found.times.items()},
        [faster(f"2 workers{clock}", f"1 worker{clock}", least=1.6) for clock in (WALL, "")],
        unit="ms",
        rounds=ROUNDS,
        note=f"wrk on loopback: {_BUSY_CLERKS} clerks without pauses or PDFs. The wall-clock rows are what was "
        "measured on the clock, with the server, PostgreSQL and wrk sharing two cores. The other row for two workers "
        "is computed: half of their CPU time plus all of the supervisor's. Both servers use one database, and take "
        "turns in each round. PostgreSQL's row is its CPU time beside two workers.",
    )
    yield Measurement(
        "Under load: 95th percentile",
        _report({f"{clerks} clerks": slow for clerks, slow in sorted(found.percentiles.items())}),
        unit="ms",
        rounds=1,
        note=f"Two workers, {seconds} seconds each, the first quarter to warm up. Each clerk saves every {PAUSE} "
        "seconds and opens a paper every minute; in ten minutes they ask for one PDF, whose wait is not counted, and "
        "create and issue two purchases. One package in five is a tender, duties are separated, and one clerk in ten "
        "types in a colleague's package. Not measured: the network, nginx, logging in, the list and package pages, "
        "imports, years of stored packages, and more than two cores.",
    )
    yield Measurement(
        "Under load: clerks and faults",
        _report(found.counts),
        [limit_figure(name, 0, "count") for name in _FAULTS],
        unit="count",
        rounds=1,
        note=f"Clerks: the most that two cores held within {LIMIT * 1e3:.0f} ms. In a last run a worker is killed, and "
        "then PostgreSQL; only there are 503 and broken connections no fault. A power cut was not tried.",
    )
    yield Measurement("Under load: peak memory", _report({"largest worker": found.memory}), unit="MB", rounds=1)


@define
class _Figures:
    times: dict[str, list[float]] = Factory(dict)
    percentiles: dict[int, float] = Factory(dict)
    counts: dict[str, float] = Factory(dict)
    memory: int = 0
    failed: int = 0

    def add_failures(self, answers: Sequence[Answer], broken: int, allowed: Sequence[str] = ()) -> None:
        failed = [f"{one.kind} {one.outcome}" for one in answers if one.outcome not in ("ok", "late", *allowed)]
        if failed or broken:
            print(f"failed: {', '.join(sorted(set(failed)))}; {broken} broken connections", flush=True)
        self.failed += len(failed) + broken


def _measure(seconds: int) -> _Figures:
    found = _Figures()
    with TemporaryDirectory() as home, run_cluster() as cluster:
        office = Path(home, "kantor")
        write_office(office)
        trial = Trial(Desk.open(office, database=cluster.address), Path(home))
        with run_server(office, cluster, 2) as server:
            trial.set_up(server)
            with run_server(office, cluster, 1) as single:
                _compare_servers(trial, {"1 worker": single, "2 workers": server}, cluster, seconds, found)
            rate = 1 / median(found.times[f"2 workers{WALL}"])
            most = min(rate * PAUSE * MIX.count("save") / len(MIX), _MOST_CLERKS)
            found.counts["clerks"] = _find_clerks(trial, server, seconds, found, most)
            found.memory = server.read_memory()
            _kill_under_load(trial, server, cluster, seconds, found)
        found.counts["acknowledged saves"] = len(trial.list_acknowledged("save"))
        found.counts["acknowledged issues"] = len(trial.list_acknowledged("issue"))
        found.counts |= zip(_FAULTS, (trial.count_lost(), trial.count_wrong_numbers(), found.failed), strict=True)
    return found


def _compare_servers(
    trial: Trial, servers: Mapping[str, Server], cluster: Cluster, seconds: int, found: _Figures
) -> None:
    """Saturate the servers in turn, so that neither meets a warmer database or a quieter machine."""
    length = max(round(seconds / 3), 6)
    for server in servers.values():
        _warm_up(trial, server, length, found)
    for _ in range(ROUNDS):
        times = {}
        for name, server in servers.items():
            sleep(1)  # for the requests that wrk left behind
            busy, database = server.read_busy(), cluster.read_cpu()
            answers = trial.run(server, _BUSY_CLERKS, length, WITHOUT_PDF)
            found.add_failures(answers, trial.broken)
            times[name] = (server.read_busy() - busy) / len(answers)
            times[name + WALL] = length / len(answers)
        times["PostgreSQL"] = (cluster.read_cpu() - database) / len(answers)
        for name, time in times.items():
            found.times.setdefault(name, []).append(time)


def _warm_up(trial: Trial, server: Server, seconds: int, found: _Figures) -> None:
    """A worker loads its rules and templates at its first requests."""
    for _ in range(_WARM_UPS):
        answers = trial.run(server, _BUSY_CLERKS, seconds, WITHOUT_PDF)
        found.add_failures(answers, trial.broken)
        if len(answers) >= 3 * _BUSY_CLERKS:
            return
    raise SystemExit("the server hardly answers; is this machine busy?")


def _find_clerks(trial: Trial, server: Server, seconds: int, found: _Figures, most: float) -> int:
    """Bisect between none and those whose work would saturate the server."""
    held = 0
    for _ in range(_STEPS):
        clerks = max(round((held + most) / 2), 1)
        sleep(1)
        answers = trial.run(server, clerks, seconds, MIX, PAUSE)
        found.add_failures(answers, trial.broken)
        times = [one.took for one in answers if one.kind != "pdf" and one.sent >= seconds / 4]
        slow = found.percentiles[clerks] = quantiles(times, n=20)[-1] if len(times) > 1 else seconds
        print(f"{clerks} clerks: {len(times)} answers, 95th percentile {slow * 1e3:.0f} ms", flush=True)
        held, most = (clerks, most) if slow <= LIMIT else (held, clerks)
    return held


def _kill_under_load(trial: Trial, server: Server, cluster: Cluster, seconds: int, found: _Figures) -> None:
    def kill() -> None:
        sleep(seconds / 5)
        os.kill(server.list_workers()[0], signal.SIGKILL)
        sleep(seconds / 4)
        cluster.control("restart", "-m", "immediate")  # no checkpoint: it recovers as from a crash

    sleep(1)
    answers = trial.run(server, _BUSY_CLERKS, seconds, (*["save"] * 6, *ISSUING), meanwhile=kill)
    has_recovered = any(one.outcome == "ok" and one.sent > seconds * 0.6 for one in answers)
    found.add_failures(answers, int(not has_recovered or len(server.list_workers()) != 2), ("503", "overtaken"))


def _report(figures: Mapping[str, float]) -> dict[str, Turn]:
    return {name: partial(float, figure) for name, figure in figures.items()}
