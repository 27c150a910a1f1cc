"""The trials of cluster engines cannot reach another host."""

import sys

import pytest

from tests.support.isolation import run_confined

LOOK_AROUND = """
import pathlib, socket

with socket.create_server(("127.0.0.1", 0)) as server:
    socket.create_connection(server.getsockname()).close()
print(*(name for _, name in socket.if_nameindex()))
print(pathlib.Path("/proc/net/route").read_text().splitlines()[1:])
print((pathlib.Path.home() / "ray_bootstrap_config.yaml").read_text())
"""


def test_a_confined_program_has_loopback_and_no_route(tmp_path):
    interfaces, routes, settings = run_confined([sys.executable, "-c", LOOK_AROUND], tmp_path).strip().splitlines()
    assert "lo" in interfaces.split()  # some kernels add idle tunnel devices
    assert routes == "[]"
    assert settings == "max_workers: 0"


def test_nothing_runs_without_a_namespace(tmp_path, monkeypatch):
    monkeypatch.setattr("tests.support.isolation.UNSHARE", [sys.executable, "-c", "raise SystemExit(1)"])
    with pytest.raises(pytest.skip.Exception, match="needs a network namespace"):
        run_confined([sys.executable, "-c", "open('ran', 'w')"], tmp_path)
    assert not (tmp_path / "ran").exists()
