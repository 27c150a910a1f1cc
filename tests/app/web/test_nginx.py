"""The manual's commands and nginx configuration work as printed, on loopback."""

import re
import shlex
import socket
import ssl
import subprocess
import sys
import time
from contextlib import contextmanager

import httpx2
import pytest

from tests.app.web.links import CASE, crawl
from tests.docs.harness import find_blocks
from tests.support.programs import require
from tests.support.trials import subset

pytestmark = [pytest.mark.needs("nginx"), pytest.mark.needs("OpenSSL")]
NAME = "pengadaan.example"


@contextmanager
def start(command, folder):
    with subprocess.Popen(command, cwd=folder, stdout=subprocess.PIPE, text=True) as process:
        try:
            yield process
        finally:
            process.terminate()


@contextmanager
def start_nginx(site, folder):
    """Yield a browser's client. Only the port and the certificate's folder differ from the manual."""
    request = "req -x509 -newkey rsa:2048 -nodes -keyout kunci.pem -out sertifikat.pem -subj /CN=uji"
    names = ["-addext", "subjectAltName=IP:127.0.0.1"]
    subprocess.run([require("OpenSSL"), *request.split(), *names], cwd=folder, check=True, capture_output=True)
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    site, listeners = re.subn(r"listen \S+", f"listen 127.0.0.1:{port}", site.replace("/etc/ssl/pbj", str(folder)))
    assert listeners == 1
    paths = "".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    main = f"daemon off; master_process off; pid nginx.pid; events {{}} http {{ access_log off; {paths} {site} }}"
    (folder / "nginx.conf").write_text(main)
    with start([require("nginx"), "-p", folder, "-c", "nginx.conf", "-e", "stderr"], folder) as nginx:
        while not (folder / "nginx.pid").exists():
            assert nginx.poll() is None
            time.sleep(0.02)
        trust = ssl.create_default_context(cafile=folder / "sertifikat.pem")
        headers = {"Host": f"{NAME}:{port}", "Origin": f"https://{NAME}:{port}"}
        address = f"https://127.0.0.1:{port}"
        with httpx2.Client(base_url=address, verify=trust, headers=headers, timeout=120, trust_env=False) as client:
            yield client


@pytest.fixture
def cheap_passwords():
    """The server is another process, which checks passwords at the real cost."""


@pytest.mark.usefixtures("own_folder")
@pytest.mark.parametrize("prefix", subset(["", "/pbj"], ["/pbj"]))
def test_manual_configuration(prefix, desk, tmp_path):
    blocks = find_blocks("docs/kantor/memasang.md")
    command, site, sub_command, location = (block.code for block in blocks if block.tested_by.endswith("test_nginx.py"))
    if prefix:
        command, site = sub_command, re.sub(r"location / \{[^}]*\}", location, site)
    with desk.office().store.writing() as kept:
        kept.people.add("budi", "Budi Contoh", "sandi-yang-panjang", ["ppk"])
    login = {"nama": "budi", "sandi": "sandi-yang-panjang", "ke": "/baru"}
    arguments = shlex.split(command.replace("8731", "0"))[1:]
    with start([sys.executable, "-m", "pbj_rules.cli.main", *arguments], tmp_path) as server:
        printed = httpx2.URL(server.stdout.readline().strip())
        assert printed.path == f"{prefix}/"
        site = site.replace("8731", str(printed.port))
        with start_nginx(re.sub(r"proxy_set_header Host.*", "", site), tmp_path) as browser:
            refused = browser.post(f"{prefix}/masuk", data=login)
            assert (refused.status_code, "proxy_set_header Host" in refused.text) == (403, True)
        with start_nginx(site, tmp_path) as browser:
            entered = browser.post(f"{prefix}/masuk", data=login)
            assert entered.headers["location"] == f"{prefix}/baru"
            assert {f"Path={prefix or '/'}", "Secure"} <= set(entered.headers["set-cookie"].split("; "))
            assert browser.post(f"{prefix}/api/kasus", json=CASE).status_code == 201
            assert "/static/gaya.css" in crawl(browser, prefix, limit=3)
            assert browser.post(f"{prefix}/api/kasus", content=b" " * 2_000_000).status_code == 422  # not 413
            assert browser.get(f"{prefix}/api/sehat").status_code == 200
            (tmp_path / "kantor/berkas.sqlite").unlink()
            assert browser.get(f"{prefix}/api/sehat").status_code == 503
