"""`pbj serve --proses`: real workers on PostgreSQL."""

import os
import re
import signal
import subprocess
import sys
from contextlib import suppress

import httpx2
import pytest

from benchmarks.load.servers import list_spawned
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from tests.office.stores import PATTERN, poll
from tests.support.trials import subset

PBJ = "from pbj_rules.cli.main import main; raise SystemExit(main())"


def test_sqlite_is_refused_with_a_remedy(tmp_path, capsys):
    write_office(tmp_path)
    assert main(["serve", "--kantor", str(tmp_path), "--proses", "2"]) == 2
    assert "pbj restore --database" in capsys.readouterr().err
    assert main(["serve", "--kantor", str(tmp_path), "--proses", "0"]) == 2


@pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")
@pytest.mark.parametrize("address", ["postgresql"], indirect=True)
@pytest.mark.parametrize("ending", subset(["SIGTERM", "SIGINT", "SIGKILL"], ["SIGTERM"], past_faults=["SIGKILL"]))
@pytest.mark.sample(1)
def test_workers_share_the_key_and_edits_are_replaced_and_stop(ending, address, tmp_path):
    write_office(tmp_path)
    command = ["serve", "--kantor", tmp_path, "--database", address, "--port", "0", "--proses", "2"]
    log = tmp_path / "stderr.log"
    options = {"stdout": subprocess.PIPE, "text": True, "start_new_session": True}
    with (
        log.open("w") as stderr,
        subprocess.Popen([sys.executable, "-c", PBJ, *command], stderr=stderr, **options) as server,
    ):
        try:
            origin, key = re.fullmatch(r"(http://127\.0\.0\.1:\d+)/\?kunci=(\S+)\n", server.stdout.readline()).groups()
            sent = {"url": f"{origin}/api/kantor", "headers": {"Authorization": f"Bearer {key}"}, "timeout": 60}
            httpx2.get(**sent).raise_for_status()
            one, other = poll(lambda: len(found := set(list_spawned(server.pid))) == 2 and found)
            httpx2.patch(**sent, json=PATTERN).raise_for_status()
            os.kill(one, signal.SIGKILL)
            assert "000.3/" in httpx2.get(**sent).text
            poll(lambda: len(set(list_spawned(server.pid)) - {one}) == 2)
            # It says so after checking every worker, which a stopped one would hold up.
            poll(lambda: f"Proses {one} mati, dan diganti." in log.read_text("utf-8"))
            os.kill(other, signal.SIGSTOP)
            assert "000.3/" in httpx2.get(**sent).text  # from the replacement
            with suppress(ProcessLookupError):  # the supervisor may have given up on it
                os.kill(other, signal.SIGCONT)
            (os.killpg if ending == "SIGINT" else os.kill)(server.pid, signal.Signals[ending])
            server.communicate(timeout=60)  # every worker holds the pipe
        finally:
            with suppress(ProcessLookupError):
                os.killpg(server.pid, signal.SIGKILL)
    assert server.returncode == (-signal.SIGKILL if ending == "SIGKILL" else 0)
    assert "Traceback" not in log.read_text("utf-8")
