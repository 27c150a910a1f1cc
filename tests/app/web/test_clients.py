"""Programs in other languages, and a browser, against the guide's application on a real server."""

import json
import os
import shutil
import subprocess
from pathlib import Path
from socket import create_server
from threading import Thread

import httpx2
import pytest
from playwright.sync_api import expect
from uvicorn import Config, Server

from pbj_rules.cli.init import write_office
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.wording import paragraphs_in
from tests.app.web.application import KEY
from tests.app.web.viewports import photograph
from tests.docs.harness import ROOT, find_blocks
from tests.support.programs import CLIENTS, require
from tests.support.staff import load_tender

BLOCKS = find_blocks("docs/integration/packages.md")
BEARER = {"Authorization": f"Bearer {KEY}"}


@pytest.fixture(scope="module")
def url(tmp_path_factory):
    (code,) = [block.code for block in BLOCKS if "create_app(" in block.code]
    with pytest.MonkeyPatch.context() as patch:
        patch.chdir(tmp_path_factory.mktemp("tuan-rumah"))
        patch.setenv("KUNCI", KEY)
        write_office(Path("kantor"))
        exec(code, variables := {})
    server = Server(Config(variables["app"], log_config=None))
    with create_server(("127.0.0.1", 0)) as door:
        thread = Thread(target=server.run, args=([door],))
        thread.start()
        yield f"http://127.0.0.1:{door.getsockname()[1]}/pbj"
        server.should_exit = True
        thread.join()


@pytest.fixture
def run(url, tmp_path):
    def run(*command):
        environment = os.environ | {"PBJ_URL": url, "KUNCI": KEY}
        done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    return run


def store(url, case):
    return httpx2.post(f"{url}/api/kasus", content=json.dumps(case, default=str), headers=BEARER, timeout=120).json()


def read_words(file):
    return " ".join(paragraphs_in(open_paper(file.read_bytes())))


@pytest.mark.needs("TypeScript")
@pytest.mark.lama
def test_a_generated_typescript_client_compiles_and_gets_a_word_file(url, run, tmp_path):
    node, modules = require("Node.js"), CLIENTS / "node_modules"
    for name in ("client.ts", "package.json"):
        shutil.copy(CLIENTS / name, tmp_path)
    (tmp_path / "node_modules").symlink_to(modules)
    (tmp_path / "openapi.json").write_bytes(httpx2.get(f"{url}/api/openapi.json", headers=BEARER, timeout=120).content)
    sample = json.dumps(load_tender(), default=str)
    with (tmp_path / "client.ts").open("a", encoding="utf-8") as file:
        file.write(f'export const tender: components["schemas"]["kasus"] = {sample};')
    run(node, modules / "openapi-typescript/bin/cli.js", "openapi.json", "-o", "api.ts")
    run(
        node,
        modules / "typescript/bin/tsc",
        "--strict",
        "--skipLibCheck",
        "--target",
        "es2022",
        "--lib",
        "es2022",
        "--module",
        "nodenext",
        "client.ts",
    )
    assert json.loads(run(node, "client.js")) == {
        "asked": "jumlah_peserta",
        "decisions": [["kuorum-peserta", "terpenuhi"]],
        "taken": True,
        "issued": 422,  # it has blanks
        "accounts": [],
        "counted": True,
        "listed": True,
    }
    assert "Gedung dari TypeScript" in read_words(tmp_path / "typescript.docx")


@pytest.mark.needs("PHP")
def test_the_guides_php_script_gets_decisions_and_a_word_file_in_25_lines(run, tmp_path):
    code = (ROOT / "docs/contoh/klien.php").read_text(encoding="utf-8")
    assert len(code.splitlines()) <= 25
    (tmp_path / "contoh.php").write_text(code, encoding="utf-8")
    assert run(require("PHP"), "contoh.php").splitlines() == ["kuorum-peserta: terpenuhi", "kuorum-lulus: terpenuhi"]
    (paper,) = tmp_path.glob("naskah/*.docx")
    assert "Gedung Contoh" in read_words(paper)


@pytest.mark.needs("PHP")
def test_php_posts_back_the_case_that_it_read(url, run):
    stored = store(url, load_tender())
    assert {} in stored["kasus"]["isian"].values()
    copied = json.loads(run(require("PHP"), CLIENTS / "round_trip.php", stored["id"]))
    assert copied.get("kesalahan") is None
    assert copied["naskah"] == stored["naskah"]


@pytest.mark.needs("Chromium")
def test_the_mounted_page_loads_its_files_and_saves_a_value(url, chromium, tmp_path):
    case = {"kasus": "peramban", "sop": "prakualifikasi", "tanggal": "2020-04-01", "fakta": {"jumlah_peserta": 5}}
    package, answers = store(url, case), []
    with chromium.new_page() as page:
        page.on("response", lambda one: answers.append((one.url, one.status)))
        page.goto(f"{url}?kunci={KEY}")
        page.get_by_role("link", name="peramban").first.click()
        photograph(page, tmp_path / "paket.png")
        page.locator("#pekerjaan .tugas-naskah a").first.click()
        page.locator("[data-berikut]").click()
        field = page.locator(".sunting > :is(input, textarea)")
        expect(field).to_be_focused()
        field.fill("Pokja Contoh")
        with page.expect_response("**/isi"):
            field.press("Enter")
        photograph(page, tmp_path / "naskah.png")
    assert [one for one in answers if not one[0].startswith(url) or one[1] >= 400] == []
    assert {f"{url}/static/gaya.css", f"{url}/static/naskah.js"} <= {address for address, _ in answers}
    assert httpx2.get(f"{url}/api/kasus/{package['id']}", headers=BEARER, timeout=120).json()["revisi"] == 2
