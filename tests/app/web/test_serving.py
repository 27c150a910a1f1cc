"""`pbj serve` as somebody starts it, opens it, and ends it."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from pathlib import Path
from socket import create_server
from urllib.parse import urlsplit

import httpx2
import pytest

from pbj_rules.cli.main import main


@pytest.mark.posix
def test_it_opens_an_office_of_ones_own_and_keeps_it(tmp_path: Path) -> None:
    command = [sys.executable, "-m", "pbj_rules.cli.main", "serve", "--port", "0"]
    with subprocess.Popen(
        command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, env={**os.environ, "HOME": str(tmp_path)}
    ) as server:
        assert server.stdout is not None
        address = server.stdout.readline().strip()
        try:
            with httpx2.Client(follow_redirects=True, timeout=60) as browser:
                opened = browser.get(address)
                profile = tmp_path / "kantor-pbj" / "profil.yaml"
                profile.write_text(profile.read_text().replace("Kabupaten Balangan", "Kabupaten Contoh"))
                again = browser.get(urlsplit(address)._replace(query="").geturl())
        finally:
            server.send_signal(signal.SIGINT)
        said = server.communicate(timeout=20)
    assert (opened.status_code, again.status_code) == (200, 200)
    assert "Kabupaten Contoh" not in opened.text
    assert "Kabupaten Contoh" in again.text, "an office is read anew when its files change"
    assert server.returncode == 0
    assert said == ("", f"Kantor: {tmp_path}/kantor-pbj. Ctrl-C menghentikan halaman ini.\n")


def test_a_port_that_others_use_is_told(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    office = str(tmp_path / "kantor")
    assert main(["init", office]) == 0
    with create_server(("127.0.0.1", 0)) as other:
        port = str(other.getsockname()[1])
        assert main(["serve", "--kantor", office, "--port", port]) == 2
    assert f"127.0.0.1:{port} tidak dapat dipakai: sedang dipakai program lain" in capsys.readouterr().err
    assert main(["serve", "--port", "x"]) == 2


def test_it_opens_to_others_only_where_it_can_tell_who_they_are(
    capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    office = str(tmp_path / "kantor")
    assert main(["init", office]) == 0
    assert main(["serve", "--kantor", office, "--alamat", "0.0.0.0"]) == 2
    assert "belum ada akun" in capsys.readouterr().err
