"""The installer and the portable ZIP, as built, under Wine. Steps that depend on each other are one test."""

import json
import os
import pickle
import re
import shutil
import subprocess
import sys
import zipfile
from contextlib import ExitStack, contextmanager
from hashlib import sha256
from xml.etree import ElementTree

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name
from playwright.sync_api import expect

from pbj_rules import Desk, restore
from pbj_rules.runtime.resources import cases_in
from pbj_rules.version import VERSION
from tests.app.web.new_office import PEOPLE, set_up_office
from tests.app.web.small_purchase import EVERY_TIME, FIRST_TIME, fill_screen
from tests.releases.fixtures import unpack
from tests.releases.full_office import describe_office, open_desk
from tests.windows.wine import PATIENCE, open_wine, wait_until
from windows import libraries
from windows.packing import pack_installer
from windows.release import CACHE, build_release
from windows.tools import PROJECT

pytestmark = [pytest.mark.lama, pytest.mark.full_only, pytest.mark.needs("Wine", "MinGW", "NSIS", "micromamba")]

NEWER = "99.0.0"
KEY = r"HKCU\Software\Microsoft\Windows\CurrentVersion\Uninstall\PBJ"
START_MENU = "AppData/Roaming/Microsoft/Windows/Start Menu/Programs/PBJ.lnk"
SITE = "Lib/site-packages"
COMPLETE = "proses-utama/pengadaan-lengkap-barang.yaml"
# They skip on other systems.
WINDOWS_TESTS = ("test_open_files", "test_system")


@contextmanager
def take_turn():
    """Let one worker at a time fill the build's cache."""
    import fcntl  # here, so that Windows can collect this module

    CACHE.mkdir(parents=True, exist_ok=True)
    with (CACHE / "lock").open("w") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        yield


@pytest.fixture(scope="module")
def release(tmp_path_factory):
    """Built once in a run, by the first worker that needs it."""
    base = tmp_path_factory.getbasetemp()
    folder = (base.parent if "PYTEST_XDIST_WORKER" in os.environ else base) / "windows"
    with take_turn():
        if not (record := folder / "release.pickle").exists():
            record.write_bytes(pickle.dumps(build_release(folder / "work", folder / "dist")))
    return pickle.loads(record.read_bytes())


@contextmanager
def open_prefix(folder):
    with ExitStack() as stack:
        with take_turn():
            wine = stack.enter_context(open_wine(folder))
        yield wine


@pytest.fixture(scope="module")
def portable(release, tmp_path_factory):
    """A prefix, and the folder in it where the ZIP was extracted."""
    with open_prefix(tmp_path_factory.mktemp("wine")) as wine, zipfile.ZipFile(release.portable) as archive:
        archive.extractall(folder := wine.profile / "Barang & Jasa")
        yield wine, folder / f"pbj-{VERSION}"


def digest_files(folder):
    files = (file for file in folder.rglob("*") if file.is_file())
    return {file.relative_to(folder).as_posix(): sha256(file.read_bytes()).hexdigest() for file in files}


def list_names(folder):
    return sorted(path.name for path in folder.iterdir())


def pack_newer_installer(release, folder):
    tree = shutil.copytree(release.tree, folder / "newer", copy_function=os.link)
    source = (module := tree / SITE / "pbj_rules/version.py").read_text()
    for file in (module, *module.parent.glob("__pycache__/version.*")):
        file.unlink()
    module.write_text(source.replace(f'"{VERSION}"', f'"{NEWER}"'))
    pack_installer(tree, NEWER, folder / "newer.exe", compress=False)
    return folder / "newer.exe"


@contextmanager
def visit(chromium, wine, shortcut):
    """Start PBJ with a double click and yield its page; then stop it there, and wait for its end."""
    address = wine.click(shortcut)
    with chromium.new_context(base_url=address.partition("?")[0]) as context:
        page = context.new_page()
        page.set_default_timeout(180_000)
        page.goto(address)
        yield page
        page.goto("/")
        page.get_by_role("link", name="Hentikan PBJ").click()
        page.get_by_role("button", name="Ya, hentikan").click()
        expect(page.get_by_role("heading", level=1)).to_have_text("PBJ dihentikan")
    wine.await_programs()


def buy(page, values):
    page.goto("/")
    fill_screen(page, values)
    for doubt in page.locator('input[id^="alasan."]').all():  # the trial may run in another budget year
        doubt.fill("Lembur")
        doubt.blur()
        expect(page.locator("#hasil")).not_to_have_attribute("aria-busy", "true")
    page.get_by_role("button", name="Terbitkan").click()
    expect(page.locator("main")).to_contain_text("3 naskah terbit", timeout=180_000)


def download_issued(page, package=1):
    """Return the number and the digest of each issued paper, as the server gives them."""
    path = f"/api/kasus/{package}/terbit"
    return [
        (one["nomor"], sha256(page.request.get(f"{path}/{one['kode']}.docx", timeout=0).body()).hexdigest())
        for one in page.request.get(path, timeout=0).json()["terbit"]
    ]


def read_issued(office, package=1):
    """Return the same from the folder, read on Linux."""
    return [(one.paper.nomor, sha256(one.paper.content).hexdigest()) for one in Desk.open(office).list_issued(package)]


def test_the_installer_has_at_most_40_mb_and_asks_for_no_elevation(release):
    assert (release.installer.name, release.portable.name) == (
        f"pasang-pbj-{VERSION}.exe",
        f"pbj-{VERSION}-portabel.zip",
    )
    assert release.installer.stat().st_size <= 40_000_000
    assert b'requestedExecutionLevel level="asInvoker"' in release.installer.read_bytes()


def test_each_library_is_pinned_and_has_its_licence(release):
    names = (folder.stem.split("-") for folder in (release.tree / SITE).glob("*.dist-info"))
    versions = {canonicalize_name(name): version for name, version in names}
    assert versions.pop("pbj-rules") == VERSION
    assert versions.items() <= libraries.read_pins().items()
    assert "durable-rules" not in versions
    others = "python openssl libsqlite libffi bzip2 liblzma libexpat libzlib vc14_runtime nsis public-sans"
    assert {file.parent.name for file in release.tree.glob("lisensi/*/*")} == {*versions, *others.split()}


@pytest.mark.needs("Chromium")
def test_the_data_stays_whole_from_installing_to_uninstalling(release, chromium, tmp_path):
    with open_prefix(tmp_path / "wine") as wine:
        programs, data = wine.profile / "AppData/Local/Programs/PBJ", wine.profile / "PBJ"
        shortcut, menu = wine.profile / "Desktop/PBJ.lnk", wine.profile / START_MENU

        wine.run(release.installer, "/S")
        installed = digest_files(programs / VERSION)
        assert installed == digest_files(release.tree) | {"isi-pemasangan.txt": installed["isi-pemasangan.txt"]}
        assert re.search(rf"DisplayVersion +REG_SZ +{VERSION}\n", wine.run("reg", "query", KEY))

        with visit(chromium, wine, shortcut) as page:
            set_up_office(page, [*PEOPLE[1:5], ("Pejabat Pengadaan", "Indah Sengon")])
            buy(page, EVERY_TIME | FIRST_TIME | {"nota toko": "F-1"})
            issued = download_issued(page)
            assert len(issued) == 3
            assert "/147/" in issued[0][0]

            assert wine.click(menu).partition("?")[0] == re.match(r"http://[^/]+/", page.url)[0]
            newer = pack_newer_installer(release, tmp_path)
            wine.run(newer, "/S", status=2)
            # With `_?=`, which takes no quotes, the uninstaller runs in place and so gives its exit status.
            wine.run(programs / "hapus.exe", "/S", *f"_?={wine.translate(programs)}".split(), status=2)
            assert list_names(programs) == [VERSION, "hapus.exe", "pbj.cmd"]

            page.goto("/cadangan")
            with page.expect_download() as download:
                page.get_by_role("button", name="Unduh cadangan").click()
            download.value.save_as(tmp_path / "cadangan.sqlite")
        restore(tmp_path / "cadangan.sqlite", tmp_path / "dipulihkan")
        assert read_issued(tmp_path / "dipulihkan") == read_issued(data / "kantor") == issued

        # An upgrade that dies while it copies.
        shortcuts = shortcut.read_bytes(), menu.read_bytes()
        upgrade = wine.start(newer, "/S")
        wait_until((programs / NEWER / "Lib").exists)
        upgrade.kill()
        assert upgrade.wait(PATIENCE)
        assert (shortcut.read_bytes(), menu.read_bytes()) == shortcuts
        assert digest_files(programs / VERSION) == installed
        assert VERSION in wine.run("cmd", "/c", "pbj.cmd", "version", at=programs)

        wine.run(newer, "/S")
        assert list_names(programs) == [f"{NEWER}-2", "hapus.exe", "pbj.cmd"]
        assert re.search(rf"DisplayVersion +REG_SZ +{NEWER}\n", wine.run("reg", "query", KEY))
        earlier = set(data.rglob("*.sqlite"))
        with visit(chromium, wine, shortcut) as page:
            (backup,) = set(data.rglob("*.sqlite")) - earlier
            assert download_issued(page) == issued
            buy(page, EVERY_TIME | {"nota toko": "F-2"})
            later = download_issued(page, 2)
        assert len({number for number, _ in issued + later if number}) == 2 * sum(bool(one) for one, _ in issued)
        restore(backup, tmp_path / "sebelum")
        assert read_issued(tmp_path / "sebelum") == issued

        kept = digest_files(data)
        (own := programs / f"{NEWER}-2/Lib/catatan.txt").write_text("milik pengguna")
        wine.run(programs / "hapus.exe", "/S")  # which goes on in a copy of itself
        wine.await_programs()
        assert [file for file in programs.rglob("*") if file.is_file() and file.suffix != ".pyc"] == [own]
        assert not shortcut.exists()
        assert not menu.exists()
        wine.run("reg", "query", KEY, status=1)
        assert digest_files(data) == kept
        assert (read_issued(data / "kantor"), read_issued(data / "kantor", 2)) == (issued, later)


@pytest.mark.needs("Chromium")
def test_the_portable_program_opens_an_office_of_e8163de(portable, chromium, tmp_path):
    wine, folder = portable
    expected = json.loads((unpack("e8163de/office.tar.xz", tmp_path) / "expected.json").read_text())
    office = shutil.copytree(tmp_path / "kantor", wine.profile / "PBJ/kantor")
    with visit(chromium, wine, folder / "Mulai PBJ.cmd") as page:
        served = [download_issued(page, number) for number in (1, 2, 3)]
    assert sorted(served) == sorted([(one[0], one[3]) for one in package["terbit"]] for package in expected["paket"])
    assert describe_office(open_desk(office)) == expected


def test_a_click_inside_the_zip_says_to_extract_it(portable):
    wine, folder = portable
    (alone := wine.drive / "Temp1_pbj.zip").mkdir()  # Explorer extracts only the file that was clicked
    shutil.copy(folder / "Mulai PBJ.cmd", alone)
    assert "belum diekstrak" in wine.run("cmd", "/c", "Mulai PBJ.cmd", status=1, at=alone)


def test_docxtpl_can_be_replaced(portable):
    wine, folder = portable
    original = (module := folder / "program" / SITE / "docxtpl/__init__.py").read_bytes()
    module.write_text("print('diganti')")
    try:
        assert wine.run_python(folder / "program", "import docxtpl") == "diganti\n"
    finally:
        module.write_bytes(original)


def run_on_linux(*arguments, at):
    return subprocess.check_output([sys.executable, "-m", "pbj_rules.cli.main", *arguments], cwd=at, text=True)


def test_every_sample_gives_the_json_of_linux(portable):
    wine, folder = portable
    samples = folder / "program" / SITE / "pbj_rules/data/samples"
    names = [file.relative_to(PROJECT / "samples").as_posix() for file in cases_in(PROJECT / "samples")]
    (listing := wine.drive / "samples.json").write_text(json.dumps(names))  # too many for a command line
    code = "import json; from pbj_rules.cli.main import main; main(['run', '--json', *json.load(open(sys.argv[1]))])"
    results = wine.run_python(folder / "program", code, listing, at=samples).splitlines()
    assert len(results) == len(names) > 400
    assert results == run_on_linux("run", "--json", *names, at=PROJECT / "samples").splitlines()


@pytest.mark.parametrize("options", [(), ("--final",), ("--final", "--zip")], ids=["drafts", "finals", "zip"])
def test_a_complete_package_gives_the_bytes_of_linux(portable, options, tmp_path):
    wine, folder = portable
    shutil.copy(PROJECT / "samples" / COMPLETE, folder)
    command = ("run", COMPLETE.partition("/")[2], "--out", tmp_path.name, *options)
    wine.run("cmd", "/c", "pbj.cmd", *command, at=folder)
    shutil.copy(PROJECT / "samples" / COMPLETE, tmp_path)
    run_on_linux(*command, at=tmp_path)
    papers = digest_files(tmp_path / tmp_path.name)
    assert len(papers) == 1 if "--zip" in options else len(papers) >= 36
    assert digest_files(folder / tmp_path.name) == papers


def test_the_tests_for_windows_pass_there(portable):
    wine, folder = portable
    tools, report = wine.drive / "tools", wine.drive / "report.xml"
    with take_turn():
        wheels = libraries.fetch_wheels(map(Requirement, ("pytest", "hypothesis", "httpx2")), CACHE)
    for wheel in wheels:
        libraries.unpack_wheel(wheel, tools)
    # Imported before pytest puts the checkout on the path, so that the built program is the one under test.
    code = "sys.path.append(sys.argv.pop(1)); import pbj_rules, pytest; sys.exit(pytest.main(sys.argv[1:]))"
    files = [f"tests/windows/{name}.py" for name in WINDOWS_TESTS]
    options = ("-p", "no:cacheprovider", "--junitxml", report)
    output = wine.run_python(folder / "program", code, tools, *files, *options, at=PROJECT)
    cases = list(ElementTree.parse(report).iter("testcase"))
    assert {case.get("classname").split(".")[2] for case in cases} == set(WINDOWS_TESTS), output
    assert [case.get("name") for case in cases if case.find("skipped") is not None] == [], output
