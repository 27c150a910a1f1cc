"""Take the manual's pictures from the present product: ``python -m docs.pictures [NAME ...]``.

Every picture shows sample data on the browser tests' fixed day, so an unchanged product gives the same picture.
"""

from __future__ import annotations

import argparse
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Final

from tests.app.web.clock import NOW, PBJ
from tests.support.programs import BROWSERS

if TYPE_CHECKING:  # the quick tests import this file without Playwright
    from playwright.sync_api import Page

ROOT: Final = Path(__file__).parents[1]
IMAGES: Final = ROOT / "docs" / "images"
EXAMPLE_OFFICE: Final = ROOT / "docs" / "contoh" / "kabupaten-andai"
BPMN_JS: Final = "bpmn-js@18.33.1"
# The package's values that a clerk has yet to type in the picture of the editor.
BLANKS: Final = ("paket.kode_tender", "paket.sumber_dana", "paket.kode_rekening")
# The form of a new package, and the values with which it waits at the question about objections.
TENDER: Final[dict[str, str | float | bool]] = {
    "nama": "Peningkatan Jalan Masuk Puskesmas",
    "perangkat_daerah": "Dinas Kesehatan",
    "jenis": "konstruksi",
    "metode": "tender",
    "pagu": "3,5 miliar",
    "tahun_anggaran": str(NOW.year),
}
UNTIL_OBJECTIONS: Final = {
    "paket.hps": 3_400_000_000,
    "paket.sumber_dana": "APBD",
    "paket.lokasi": "Puskesmas Contoh, Paringin",
    "fakta": {
        "perlu_asistensi": False,
        "spek_rab_disetujui": True,
        "perlu_pendampingan": False,
        "dokumen_lengkap": True,
        "metode_kualifikasi": "pascakualifikasi",
        "perubahan_dokumen": [],
        "jumlah_penawaran": 4,
    },
}
PATIENCE_MS: Final = 120_000  # the first page compiles the templates
DRAW_PROCESS: Final = """async xml => {
    const viewer = new BpmnJS({container: document.body});
    await viewer.importXML(xml);
    const {svg} = await viewer.saveSVG();
    document.body.innerHTML = svg;
    document.querySelector("svg").style.padding = "12px";
}"""


def find_program(*names: str, package: str) -> str:
    """Return the path of the first of these programs that is installed, or exit saying which Debian package has it."""
    for name in names:
        path = shutil.which(name)
        if path is not None:
            return path
    sys.exit(f"{names[0]} is not installed (Debian, Ubuntu: apt install {package})")


def run_program(*command: str | Path) -> str:
    """Return what a program prints, or exit with its error."""
    done = subprocess.run(command, capture_output=True, text=True, env=build_environment(), check=False)
    if done.returncode:
        sys.exit(done.stdout + done.stderr)
    return done.stdout


def build_environment() -> dict[str, str]:
    """Return an environment that keeps the developer's own office and name out of the pictures."""
    environment = dict(os.environ)
    environment.pop("PBJ_KANTOR", None)
    environment["LOGNAME"] = "Staf Contoh"
    environment["BROWSER"] = "true"  # a command that does nothing, so that `pbj serve --buka` opens no window
    return environment


@contextmanager
def open_browser(width: int, height: int, base_url: str | None = None) -> Iterator[Page]:
    """Yield an empty page in Chromium."""
    from playwright.sync_api import sync_playwright

    chromium = find_program(*BROWSERS, package="chromium-headless-shell")
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=chromium)
        page = browser.new_page(viewport={"width": width, "height": height}, base_url=base_url, locale="id-ID")
        page.set_default_timeout(PATIENCE_MS)
        yield page


@contextmanager
def serve_office(office: Path, *options: str, width: int = 1280, height: int) -> Iterator[Page]:
    """Yield the first page of an office, as its owner opens it. A folder that does not exist becomes a new office."""
    command = [*PBJ, "serve", "--kantor", str(office), "--port", "0", *options]
    with (
        tempfile.TemporaryFile("w+") as log,
        subprocess.Popen(command, stdout=subprocess.PIPE, stderr=log, text=True, env=build_environment()) as server,
    ):
        try:
            assert server.stdout
            address = server.stdout.readline().strip()
            if not address:
                log.seek(0)
                sys.exit(log.read())
            base_url, _, _ = address.partition("?")
            with open_browser(width, height, base_url) as page:
                page.goto(address)
                yield page
        finally:
            server.terminate()


def capture_screen(page: Page) -> bytes:
    """Return the top of a page as a PNG."""
    page.evaluate("scrollTo(0, 0)")
    return page.screenshot(animations="disabled")


def capture_sheet(pdf: Path, number: int = 1) -> bytes:
    """Return a page of a PDF as a PNG."""
    pdftoppm = find_program("pdftoppm", package="poppler-utils")
    picture = pdf.with_suffix(".png")
    pages = ["-f", str(number), "-l", str(number)]
    run_program(pdftoppm, "-png", "-singlefile", "-r", "90", *pages, pdf, picture.with_suffix(""))
    return picture.read_bytes()


def find_sheet(pdf: Path, words: str) -> int:
    """Return the number of the first page of a PDF that has these words."""
    pdftotext = find_program("pdftotext", package="poppler-utils")
    text = run_program(pdftotext, pdf, "-")
    for number, sheet in enumerate(text.split("\f"), start=1):
        if words in " ".join(sheet.split()):
            return number
    sys.exit(f"No page of {pdf.name} says {words!r}")


def capture_paper(folder: Path, case: Path, paper: str, *options: str | Path, pbj: Sequence[str] = PBJ) -> bytes:
    """Return the first page of one of a case's papers as a PNG."""
    run_program(*pbj, "run", case, "--only", paper, "--pdf", "--out", folder, *options)
    (pdf,) = folder.rglob("*.pdf")
    return capture_sheet(pdf)


def copy_example_office(folder: Path) -> Path:
    """Return a copy of the fictitious district's office, because using an office writes into it."""
    office = folder / "kantor"
    shutil.copytree(EXAMPLE_OFFICE, office)
    return office


def take_gallery(folder: Path) -> bytes:
    """Show the README's decision beside its minutes."""
    with serve_office(folder / "kantor", "--contoh", height=785) as page:
        page.goto("/contoh/kuorum?fakta.jumlah_penawaran=2")
        return capture_screen(page)


def take_package(folder: Path) -> bytes:
    """Show a package's next task, and the tasks after it."""
    with serve_office(folder / "kantor", "--contoh", height=790) as page:
        page.request.post("/baru", form=TENDER, fail_on_status_code=True)
        page.request.patch("/api/kasus/2", data=UNTIL_OBJECTIONS, fail_on_status_code=True)
        page.goto("/paket/2")
        return capture_screen(page)


def take_editor(folder: Path) -> bytes:
    """Show a clerk typing into a blank of a paper."""
    from playwright.sync_api import expect

    with serve_office(folder / "kantor", "--contoh", height=676) as page:
        page.goto("/paket/1/naskah/ba-penetapan-pemenang")
        for place in BLANKS:
            field = page.locator(f'#lembar [data-p="{place}"]').first
            field.press("Enter")
            page.keyboard.press("Delete")
            page.locator(".sunting :focus").press("Tab")
            expect(field).to_have_class(re.compile("kosong"), timeout=PATIENCE_MS)
            page.keyboard.press("Escape")
        page.locator("#lembar .kosong").first.press("Enter")
        page.locator(".sunting").wait_for()
        return capture_screen(page)


def take_first_page(folder: Path) -> bytes:
    """Show a new office. The Windows shortcut also serves it with `--buka`, which adds the link that stops PBJ."""
    with serve_office(folder / "kantor", "--buka", width=1100, height=430) as page:
        return capture_screen(page)


def take_backup_page(folder: Path) -> bytes:
    """Show the button that downloads a backup, as the Windows shortcut serves it."""
    office = copy_example_office(folder)
    shutil.rmtree(office / "kasus")  # or the page would say that the backup leaves these samples out
    with serve_office(office, "--buka", "--contoh", width=1100, height=385) as page:
        page.get_by_role("link", name="Cadangan").first.click()
        page.get_by_text("Unduh cadangan").wait_for()
        return capture_screen(page)


def take_award(folder: Path) -> bytes:
    """Show the minutes that name a tender's winner."""
    case = ROOT / "samples" / "proses-utama" / "pengadaan-lengkap-barang.yaml"
    return capture_paper(folder, case, "ba-penetapan-pemenang")


def take_failure_report(folder: Path) -> bytes:
    """Show the report of a failed prequalification."""
    case = ROOT / "samples" / "prakualifikasi" / "gagal-dengan-laporan-lengkap.yaml"
    return capture_paper(folder, case, "laporan-prakualifikasi-gagal")


def take_own_paper(folder: Path) -> bytes:
    """Show a paper that only the fictitious district has, under its own letterhead."""
    office = copy_example_office(folder)
    case = office / "kasus" / "barang-diganti.yaml"
    return capture_paper(folder, case, "ba-tkdn.2", "--kantor", office)


def take_low_bid_letter(folder: Path) -> bytes:
    """Show a letter whose threshold and count were calculated by the office's rules."""
    office = shutil.copytree(EXAMPLE_OFFICE.with_name("kota-umpama"), folder / "kantor")
    case = office / "kasus" / "dua-rendah.yaml"
    # With the real clock, since the letter is dated after the fixed day, and issuing would ask about that.
    pbj = [sys.executable, "-P", "-c", "from pbj_rules.cli.main import main; raise SystemExit(main())"]
    return capture_paper(folder, case, "surat-harga-rendah", "--kantor", office, "--final", pbj=pbj)


def take_annex(folder: Path) -> bytes:
    """Show a page of the regulation's annex with rows that national law has struck out."""
    run_program(*PBJ, "rulebook", "--tanggal", NOW.date().isoformat(), "--out", folder)
    pdf = folder / "lampiran.pdf"
    number = find_sheet(pdf, "Memerintahkan PjPHP/PPHP")
    return capture_sheet(pdf, number)


def take_process(folder: Path) -> bytes:
    """Show an exported procedure as bpmn-js draws it."""
    npm = find_program("npm", package="npm")
    run_program(npm, "install", "--ignore-scripts", "--no-audit", "--no-fund", "--prefix", folder, BPMN_JS)
    run_program(*PBJ, "export", "--format", "bpmn", "--sop", "prakualifikasi", "--out", folder)
    process = (folder / "prakualifikasi.bpmn").read_text(encoding="utf-8")
    with open_browser(1280, 700) as page:
        page.add_script_tag(path=folder / "node_modules/bpmn-js/dist/bpmn-viewer.production.min.js")
        page.evaluate(DRAW_PROCESS, process)
        return page.locator("svg").screenshot()


# Each function gets an empty folder, and returns the PNG that is saved under this name.
PICTURES: Final[dict[str, Callable[[Path], bytes]]] = {
    "ba-penetapan-pemenang": take_award,
    "bpmn": take_process,
    "galeri": take_gallery,
    "halaman": take_editor,
    "kabupaten-andai": take_own_paper,
    "kota-umpama": take_low_bid_letter,
    "lampiran": take_annex,
    "laporan-prakualifikasi-gagal": take_failure_report,
    "panduan-jawab": take_package,
    "windows-cadangan": take_backup_page,
    "windows-mulai": take_first_page,
}


def save_picture(name: str) -> Path:
    """Take a picture and return its file. A small palette keeps text sharp at a fraction of the size."""
    pngquant = find_program("pngquant", package="pngquant")
    file = IMAGES / f"{name}.png"
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        content = PICTURES[name](folder)
        original = folder / "original.png"
        original.write_bytes(content)
        run_program(pngquant, "--force", "--strip", "--nofs", "--speed", "1", "--output", file, "64", original)
    return file


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m docs.pictures", description="Take the manual's pictures again.")
    parser.add_argument("names", nargs="*", metavar="NAME", help=f"only these, of: {', '.join(PICTURES)}")
    names = parser.parse_args().names
    for name in names:
        if name not in PICTURES:
            parser.error(f"no picture is called {name}; choose from {', '.join(PICTURES)}")
    for name in names or PICTURES:
        file = save_picture(name)
        print(f"{file.relative_to(ROOT)}: {file.stat().st_size // 1000} kB", flush=True)


if __name__ == "__main__":
    main()
