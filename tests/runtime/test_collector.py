"""Loading leaves Python's collector as the host had it."""

import gc
import subprocess
import sys

import pytest

from pbj_rules.runtime.collector import pause_collector

FORK_DURING_PAUSE = """
import gc, os
from pbj_rules.runtime.collector import pause_collector
with pause_collector():
    if os.fork() == 0:
        os._exit(0 if gc.isenabled() else 1)
raise SystemExit(os.waitstatus_to_exitcode(os.wait()[1]))
"""


@pytest.fixture
def set_collector():
    was_enabled = gc.isenabled()
    yield lambda is_on: gc.enable() if is_on else gc.disable()
    if was_enabled:
        gc.enable()
    else:
        gc.disable()


@pytest.mark.parametrize("is_on", [True, False])
def test_a_pause_restores_the_collector_also_after_an_error(set_collector, is_on):
    set_collector(is_on)

    def load():
        with pause_collector():
            with pause_collector():
                pass
            assert not gc.isenabled()
            raise ValueError("rusak")

    with pytest.raises(ValueError, match="rusak"):
        load()

    assert gc.isenabled() is is_on


@pytest.mark.posix
def test_a_process_that_is_forked_during_a_pause_collects():
    subprocess.run([sys.executable, "-c", FORK_DURING_PAUSE], check=True)
