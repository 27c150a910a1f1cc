"""One office for all tests that leave its files alone. A new one reads its profile and compiles its checks again."""

from contextlib import contextmanager

from pbj_rules import Office
from pbj_rules.cli.init import write_office
from pbj_rules.office.edit_cache import EDIT_CACHES
from pbj_rules.office.layout import STORE
from pbj_rules.office.model import get_parts

_IDLE = []


@contextmanager
def borrow_office(tmp_path_factory):
    """Yield an office as `pbj init` makes it, with an empty store. Only the store may be changed."""
    office, empty, files = entry = _IDLE.pop() if _IDLE else _create_office(tmp_path_factory.mktemp("bersama"))
    folder = get_parts(office).folder
    restore_store(folder, empty)
    EDIT_CACHES.clear()
    yield office
    assert _read_files(folder) == files, "a test that changes the office's files needs the fixture `own_folder`"
    _IDLE.append(entry)


def restore_store(folder, content):
    """Replace an office's store with the bytes of one that nothing had open."""
    for file in folder.glob(f"{STORE}*"):
        file.unlink()
    (folder / STORE).write_bytes(content)


def _create_office(home):
    folder = home / "kantor"
    write_office(folder)
    office = Office.open(folder)
    office.store.create()
    assert get_parts(office).former_names == {}  # read from the store once, so not from some test's
    return office, (folder / STORE).read_bytes(), _read_files(folder)


def _read_files(folder):
    return {file: file.read_bytes() for file in folder.rglob("*") if file.is_file() and not file.name.startswith(STORE)}
