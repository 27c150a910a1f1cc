"""The pytest plugin behind `--costs N`, which prints the test files that take the most CPU time."""

import os
from collections import Counter

import pytest


def read_cpu_time():
    """Return the seconds of this process and of its children that have ended."""
    times = os.times()
    return times.user + times.system + times.children_user + times.children_system


class Costs:
    """A shared fixture counts for the file that first asks for it."""

    def __init__(self, count):
        self.count = count
        self.seconds = Counter()
        self.tests = Counter()
        self.started = 0.0

    def pytest_runtest_logstart(self):
        self.started = read_cpu_time()

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self, call):
        report = yield
        if call.when == "teardown":
            report.cpu_seconds = read_cpu_time() - self.started  # a worker sends it along with the report
        return report

    def pytest_runtest_logreport(self, report):
        if report.when == "teardown":
            file = report.nodeid.partition("::")[0]
            self.seconds[file] += report.cpu_seconds
            self.tests[file] += 1

    def pytest_terminal_summary(self, terminalreporter):
        terminalreporter.section(f"costliest files, of {self.seconds.total():.0f} CPU seconds")
        for file, seconds in self.seconds.most_common(self.count):
            terminalreporter.write_line(f"{seconds:7.1f} s {self.tests[file]:5} tests  {file}")
