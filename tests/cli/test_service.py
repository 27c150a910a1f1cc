"""The units of docs/kantor/memasang.md and merawat.md are valid, and the server's commands work as printed."""

import re
import shlex
import subprocess
import sys
from pathlib import Path

import httpx2
import pytest

from pbj_rules import Desk
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from tests.docs.harness import ROOT, find_blocks, validate_output
from tests.support.programs import require

PASSWORD = "sandi-yang-panjang"


@pytest.fixture
def units(tmp_path):
    """By file name. Only the paths and the port differ from the manual."""
    texts = (file.read_text(encoding="utf-8") for file in sorted(ROOT.glob("docs/contoh/systemd/*")))
    moved = (text.replace("/opt/pbj/bin", str(Path(sys.executable).parent)).replace("8731", "0") for text in texts)
    return {re.search(r"system/(\S+)", one)[1]: re.sub(r"/var/(\w+)/pbj", rf"{tmp_path}/\1", one) for one in moved}


def find_command(unit):
    return shlex.split(re.search(r"ExecStart=(.*)", unit)[1])


@pytest.mark.posix
def test_first_start_prints_what_the_manual_shows(tmp_path):
    blocks = find_blocks("docs/kantor/memasang.md")
    (example,) = (block.code for block in blocks if block.tested_by.endswith("test_service.py"))
    line, *shown = example.splitlines()
    command = [sys.executable, "-m", "pbj_rules.cli.main", *shlex.split(line)[1:], "--port", "0"]
    with subprocess.Popen(command, cwd=tmp_path, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as server:
        try:
            printed = "".join(server.stdout.readline() for _ in range(3))
        finally:
            server.terminate()
    for expected in shown:
        validate_output(expected.removeprefix("# -> "), printed)


@pytest.mark.needs("systemd")
def test_units_are_valid(units, tmp_path):
    files = [tmp_path / name for name in units]
    for file in files:
        file.write_text(units[file.name])
    verified = subprocess.run([require("systemd"), "verify", *files], capture_output=True, text=True, check=False)
    assert (verified.returncode, len(files), "pbj" in verified.stderr) == (0, 3, False), verified.stderr


def test_service_does_not_set_up_a_missing_folder(units, tmp_path):
    assert main(find_command(units["pbj.service"])[1:]) == 2
    assert not any(tmp_path.iterdir())


def test_service_logs_requests_and_no_secret(units, tmp_path):
    write_office(tmp_path / "lib/kantor")
    Desk.open(tmp_path / "lib/kantor").accounts.add("sari", "Sari", PASSWORD, ["ppk"])
    command = find_command(units["pbj.service"])
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as server:
        try:
            first = server.stdout.readline()
            with httpx2.Client(base_url=re.search(r"http://\S+", first)[0], timeout=60, trust_env=False) as client:
                assert client.get("/api/sehat").status_code == 200
                assert client.get("/api/kasus", headers={"Authorization": "Bearer rahasia"}).status_code == 401
                for path in ("/?kunci=rahasia", "/kunci=rahasia", "/a%0Apalsu?cari=rahasia"):
                    client.get(path)
                assert client.post("/masuk", data={"nama": PASSWORD, "sandi": "rahasia"}).status_code == 401
                session = client.post("/masuk", data={"nama": "sari", "sandi": PASSWORD}).cookies
                assert client.get("/api/kasus").status_code == 200
                assert main(find_command(units["pbj-cadangan.service"])[1:]) == 0
        finally:
            server.terminate()
        log = first + server.stdout.read()
    assert server.returncode == 0
    assert all(re.match(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\S+ \[\d+\] INFO ", line) for line in log.splitlines()), log
    for line in ("masuk 127.0.0.1 ditolak", "masuk 127.0.0.1 berhasil sari", "127.0.0.1 sari GET /api/kasus 200"):
        assert line in log
    assert not any(secret in log for secret in ("rahasia", "kunci=", PASSWORD, *session.values()))
    assert len(list((tmp_path / "backups").iterdir())) == 1
