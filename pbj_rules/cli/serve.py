"""``pbj serve``: the office's page, where packages are answered, filled in and issued."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from getpass import getuser
from pathlib import Path
from secrets import token_urlsafe
from socket import IPPROTO_TCP, TCP_NODELAY, create_server, socket
from threading import Thread
from typing import TYPE_CHECKING, Any, Final

from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.cli.init import write_office
from pbj_rules.cli.workers import MAX_WORKERS, Lifetime, require_shared_store, run_server
from pbj_rules.errors import InputError, StoreUnavailableError, explain_missing_extra, reason_of
from pbj_rules.office.layout import HAD_PROFILE, PROFILE, is_office, require_office, require_readable
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.browser import open_browser
from pbj_rules.runtime.single_instance import Claim, claim_folder

if TYPE_CHECKING:
    from pbj_rules.app.desk import Desk
    from pbj_rules.app.web.stopping import Console

__all__ = ["arguments", "run", "serve_once"]

_HOST: Final = "127.0.0.1"
_PORT: Final = 8731
_HOME: Final = "kantor-pbj"  # in the home folder of whoever names no office
_PATIENCE: Final = 5  # seconds that what is under way has to end
_BROWSER_SECONDS: Final = 5  # that a second start waits to hear whether a browser opened


def arguments(command: Parser) -> None:
    command.description = (
        "Membuka halaman kantor di peramban: paket, pertanyaan berikutnya, dan naskah yang diisi di tempatnya.\n"
        "Alamat yang dicetak memuat kunci Anda. Tanpa --alamat, hanya komputer ini yang dapat membukanya.\n"
        "Dengan --kantor FOLDER yang baru atau kosong, halaman itu menyiapkan kantor Anda sendiri.\n"
        f"Ctrl-C menghentikannya. Tanpa --kantor, paket disimpan di folder {_HOME} milik Anda, dengan profil contoh."
    )
    text = "buka peramban; bila kantor ini sudah dibuka begitu, pakai server yang sama; halaman dapat menghentikannya"
    command.add_argument("--buka", action="store_true", help=text)
    text = f"porta; 0 memilih yang bebas (bawaan: {_PORT}, atau yang bebas bila sedang dipakai)"
    command.add_argument("--port", metavar="N", type=_port, help=text)
    text = "dengarkan di alamat ini, mis. 0.0.0.0 untuk seluruh jaringan kantor; perlu akun, atau --login-proxy"
    command.add_argument("--alamat", metavar="ALAMAT", default=_HOST, help=text)
    text = "nama komputer ini yang diketik orang di peramban; boleh diulang"
    command.add_argument("--nama", metavar="NAMA", action="append", default=[], help=text)
    text = "kepala permintaan tempat proxy menyebut siapa yang sudah masuk, mis. X-Remote-User"
    command.add_argument("--login-proxy", metavar="KEPALA", default="", help=text)
    text = f"alamat proxy itu; dari alamat lain, KEPALA tidak dipercaya (bawaan: {_HOST})"
    command.add_argument("--proxy", metavar="ALAMAT", default=_HOST, help=text)
    text = "jalur tempat proxy menyajikan halaman ini, mis. /pbj"
    command.add_argument("--awalan", "--prefix", metavar="JALUR", default="", help=text)
    text = "sebagai layanan: tanpa kunci awal, sehingga hanya akun yang dapat masuk, dan dengan log setiap permintaan"
    command.add_argument("--layanan", action="store_true", help=text)
    command.add_argument("--contoh", action="store_true", help="mulai dengan satu paket contoh, bila belum ada paket")
    command.add_argument("--database", metavar="ALAMAT", dest="register", help="postgresql://…; kantor mengingatnya")
    text = "jumlah proses yang melayani, mis. satu per inti; lebih dari satu memerlukan PostgreSQL (bawaan: 1)"
    command.add_argument("--proses", "--workers", metavar="N", type=_count_workers, default=1, help=text)
    text = "jadikan folder ini yang berlaku, bila folder lain yang memakai database yang sama berbeda"
    command.add_argument("--folder-utama", action="store_true", help=text)


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    return serve_once(options, office, _tell_no_browser) if options.buka else _serve(options, office)


def serve_once(options: argparse.Namespace, office: OfficeParts, tell_no_browser: Callable[[str], None]) -> int:
    """Open the browser at the office's server, and be that server if none runs. Only ``--buka`` servers count."""
    if options.layanan or options.proses > 1:
        raise UsageError("--buka tidak dapat dipakai bersama --layanan atau --proses")

    def browse(address: str, seconds: float) -> None:
        if not open_browser(address, seconds):
            tell_no_browser(address)

    folder = _locate_folder(office)
    with claim_folder(folder) as claim:
        if isinstance(claim, Claim):

            def announce(address: str) -> None:
                claim.publish(address)
                Thread(target=browse, args=(address, 6 * _BROWSER_SECONDS), daemon=True).start()

            return _serve(options, office, lambda address: Lifetime(partial(announce, address), claim.withdraw))
    print(claim, flush=True)
    print(f"Kantor {folder} sudah dilayani di alamat itu; tidak ada server baru.", file=sys.stderr)
    browse(claim, _BROWSER_SECONDS)
    return 0


def _tell_no_browser(_address: str) -> None:
    print("Catatan: peramban tidak dapat dibuka; buka sendiri alamat di atas.", file=sys.stderr)


def _locate_folder(office: OfficeParts) -> Path:
    return (office.folder or Path.home() / _HOME).absolute()


def _serve(options: argparse.Namespace, office: OfficeParts, follow: Callable[[str], Lifetime] | None = None) -> int:
    try:
        import uvicorn  # noqa: F401

        from pbj_rules.app.desk import Desk
        from pbj_rules.app.web.app import validate_prefix
        from pbj_rules.app.web.server_log import build_log_config, format_lines
        from pbj_rules.app.web.stopping import Console
        from pbj_rules.app.workflow.beginning import example
        from pbj_rules.office.setup import create_blank_office
    except ModuleNotFoundError as error:
        raise explain_missing_extra("halaman kantor", error.name, "web") from None
    prefix = validate_prefix(options.awalan)
    folder = _locate_folder(office)
    said = []
    for note in _prepare_office(folder, options):  # at once, as the start may still fail
        print(format_lines(note) if options.layanan else f"Catatan: {note}", file=sys.stderr)
        said.append(note)
    if options.layanan:  # an empty mount point must not become a new office
        require_office(folder)
    if not is_office(folder):
        (write_office if options.contoh or office.folder is None else create_blank_office)(folder)
    if options.buka and (folder / PROFILE).is_file():
        (folder / HAD_PROFILE).touch()
    desk = Desk.open(folder, database=options.register)
    require_shared_store(desk.office(), options.proses)
    _check_folder(desk.office(), adopt=options.folder_utama)
    _check_entrance(options, desk.office())  # an office that is refused is refused here, not to whoever opens the page
    if options.contoh and not desk.search(limit=1).kasus:
        example(desk, _owner())
    key = "" if options.layanan else token_urlsafe(16)
    with _listening(options.alamat, options.port) as door:
        # asyncio leaves Nagle's algorithm on for this socket, so a body could wait 40 ms for the headers' ACK.
        door.setsockopt(IPPROTO_TCP, TCP_NODELAY, 1)
        notes = _adopt_store(folder, desk.office())
        if desk.office().profile.belum_disiapkan:
            notes.append("kantor ini baru dan masih kosong; buka alamat di atas untuk menyiapkannya.")
        address = f"http://{_HOST}:{door.getsockname()[1]}{prefix}/"
        if options.layanan:
            print(format_lines("\n".join([f"Kantor {folder} dilayani di {address}", *notes])), file=sys.stderr)
        else:
            print(f"{address}?kunci={key}", flush=True)
            print(f"Kantor: {folder}. Ctrl-C menghentikan halaman ini.", file=sys.stderr)
            for note in notes:
                print(f"Catatan: {note}", file=sys.stderr)
        login = {"login_header": options.login_proxy, "proxy": options.proxy}
        opened = desk if options.proses == 1 else None, folder, options.register
        lifetime = follow(f"{address}?kunci={key}") if follow else None
        console = Console(lifetime.stop, said) if lifetime else None
        return run_server(
            partial(_build_app, *opened, key, console, owner=_owner(), hosts=options.nama, prefix=prefix, **login),
            door,
            options.proses,
            lifetime,
            proxy_headers=not options.login_proxy,  # which would put the browser's address in place of the proxy's
            log_level="warning",
            log_config=build_log_config(access=options.layanan),
            access_log=False,
            server_header=False,
            timeout_graceful_shutdown=_PATIENCE,
        )


def _prepare_office(folder: Path, options: argparse.Namespace) -> Iterator[str]:
    """Settle a restore and back up, before anything migrates the store by reading it. Yield notes."""
    from pbj_rules.app.admin.upgrading import migrate_store, record_version, upgrade_files, was_served_by_another
    from pbj_rules.app.admin.uploaded_backups import settle_restore

    is_new_here = options.buka and was_served_by_another(folder)
    if is_office(folder):
        yield from settle_restore(OfficeParts(folder, register=options.register), has_terminal=not options.buka)
    if is_office(folder):
        require_readable(folder)
        yield from migrate_store(OfficeParts(folder, register=options.register), always_back_up=is_new_here)
    if is_new_here:
        record_version(folder)
    if options.buka and is_office(folder):
        yield from upgrade_files(folder, options.register, is_new_here=is_new_here)


def _build_app(
    desk: Desk | None, folder: Path, database: str | None, key: str, console: Console | None, **options: Any
) -> Any:
    """A worker opens a desk of its own."""
    from pbj_rules.app.desk import Desk
    from pbj_rules.app.web.factory import create_app

    app: Any = create_app(desk or Desk.open(folder, database=database), key, **options)
    app.state.console = console
    return app


def _check_folder(office: OfficeParts, *, adopt: bool) -> None:
    """After an outage, the first request checks it."""
    from pbj_rules.office.folder_guard import FolderDiffersError

    try:
        if office.folder_guard:
            office.folder_guard.verify(adopt=adopt)
    except StoreUnavailableError as error:
        if adopt or isinstance(error, FolderDiffersError):
            raise


def _count_workers(text: str) -> int:
    if text.isdecimal() and 1 <= int(text) <= MAX_WORKERS:
        return int(text)
    raise UsageError(f"--proses memerlukan bilangan dari 1 sampai {MAX_WORKERS}")


def _adopt_store(folder: Path, office: OfficeParts) -> list[str]:
    """Create the store and have the office remember it. A database server may still be starting."""
    from pbj_rules.office.location import remember_store

    try:
        office.store.create()
    except StoreUnavailableError as error:
        if office.store.is_file:
            raise
        return [str(error), *remember_store(folder, office.store, exists=False)]
    return remember_store(folder, office.store)


def _port(text: str) -> int:
    if text.isdecimal() and int(text) < 65536:
        return int(text)
    raise UsageError(f"porta `{text}` tidak ada; seharusnya bilangan dari 0 sampai 65535")


def _check_entrance(options: argparse.Namespace, office: OfficeParts) -> None:
    """Refuses to open to others while nobody can tell who they are."""
    if options.alamat == _HOST or options.login_proxy:
        return
    with office.store.reading() as kept:
        if kept.people.all():
            return
    remedy = "jalankan dulu tanpa --alamat dan buat akun di halaman Akun, atau pakai --login-proxy"
    raise InputError.of("belum ada akun untuk orang lain di kantor ini", remedy=remedy, kode="akun-belum-ada")


def _owner() -> str:
    """Who started this, as the history of packages names them; some systems do not know."""
    with suppress(KeyError, OSError):
        return getuser()
    return "pemilik"


def _listening(address: str, port: int | None) -> socket:
    """Waits for browsers at this port; where nobody chose one, at the usual or any other that is free."""
    if port is None:
        with suppress(OSError):  # in use; Windows has other numbers for that, and one for a port that it reserves
            return create_server((address, _PORT))
    try:
        return create_server((address, port or 0))
    except OSError as error:
        remedy = "sebutkan porta lain, atau `--port 0` untuk yang bebas"
        raise InputError.of(
            f"{address}:{port or 0} tidak dapat dipakai: {reason_of(error)}", remedy=remedy, kode="sistem-menolak"
        ) from None
