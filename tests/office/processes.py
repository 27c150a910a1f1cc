"""Child processes that use a store and pause where a test may kill them."""

from __future__ import annotations

import signal
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[2]
# What the other processes do. Each says where it is and goes on when it is told to, or is killed there.
CHILD = """
import os, sys
from pathlib import Path
from pbj_rules.store import Store
from pbj_rules.runtime.files import write_files
from tests.store.letters import letter

def pause(place):
    print(place, flush=True)
    sys.stdin.readline()

address, job, *rest = sys.argv[1:]
store = Store(address)
"""
RENDER = """
import resource
from pbj_rules import Office, Paper
from pbj_rules.documents import write_papers
from tests.store.letters import unnumbered
from tests.support.internals import issue_in_transaction

prepared = Office.open().prepare(unnumbered("tender", job))
with store.numbering() as numbers:
    papers = issue_in_transaction(prepared, numbers)
    if rest[1:]:
        papers += (Paper(9, "lampiran", "lampiran.docx", bytes(50_000), ()),)
        resource.setrlimit(resource.RLIMIT_FSIZE, (int(rest[1]), resource.RLIM_INFINITY))
    write_papers(papers, rest[0], when_staged=numbers.keep)
    pause("sudah menulis")
"""


def child(program: str, *arguments: object) -> subprocess.Popen[str]:
    command = [sys.executable, "-c", CHILD + program, *map(str, arguments)]
    return subprocess.Popen(
        command, cwd=ROOT, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True
    )


def until(process: subprocess.Popen[str], place: str) -> None:
    """Lets the process go on until it says that it is there."""
    assert process.stdin is not None
    assert process.stdout is not None
    while (line := process.stdout.readline().strip()) != place:
        assert line, process.communicate()[1]
        process.stdin.write("\n")
        process.stdin.flush()


def finish(process: subprocess.Popen[str]) -> str:
    """Lets it go on to its end; what it said of an error."""
    return process.communicate("\n" * 9)[1]


def kill(process: subprocess.Popen[str]) -> None:
    process.kill()
    process.communicate()
    assert process.returncode == -signal.SIGKILL
