"""Pickle a release's objects: ``python pickled_objects.py FILE``, with that release's checkout first on the path.

The pickle names each folder by its role instead of its path, so that it loads on any machine.
"""

import lzma
import pickle
import sys
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory

from pbj_rules import Desk
from pbj_rules.runtime.resources import rules_directory, templates_directory
from tests.journeys.case_views.hosts import CHEAPER, EARLIER, EXAMPLE, TENDER, WHO, Host, create_office


def name_folders(office_folder):
    return {"office": office_folder, "rules": rules_directory(), "templates": templates_directory()}


class PortablePickler(pickle.Pickler):
    def __init__(self, file, office_folder):
        super().__init__(file)
        self.folders = name_folders(office_folder)

    def persistent_id(self, value):
        if not isinstance(value, str | Path):
            return None
        for role, folder in self.folders.items():
            if Path(value).is_relative_to(folder):
                return role, Path(value).relative_to(folder).as_posix(), isinstance(value, str)
        return None


class PortableUnpickler(pickle.Unpickler):
    def __init__(self, file, office_folder):
        super().__init__(file)
        self.folders = name_folders(office_folder)

    def persistent_load(self, reference):
        role, relative, is_text = reference
        path = self.folders[role] / relative
        return str(path) if is_text else path


def build_objects(folder):
    """Each case is used before it is pickled, so that it holds whatever it remembers."""
    office = create_office(folder)
    prepared = office.prepare(TENDER)
    (paper,) = prepared.render(["bapp"])
    host = Host()
    host.issue(TENDER, EARLIER)
    contradicting = EXAMPLE.prepare(CHEAPER, issued=host.records)
    assert contradicting.result.peringatan
    with TemporaryDirectory() as other:
        desk = Desk.open(create_office(Path(other)).folder)
        states = {state.id: state for state in desk.begin(TENDER, WHO).papers}
    return {
        "office": office,
        "profile": office.profile,
        "result": prepared.result,
        "prepared": prepared,
        "contradicting": contradicting,
        "paper": paper,
        "state": states["bapp"],
    }


def dump_objects():
    """Each object gets a pickle of its own, so that one that cannot load hides no other."""
    pickles = {}
    with TemporaryDirectory() as temporary:
        folder = Path(temporary)
        for name, value in build_objects(folder).items():
            file = BytesIO()
            PortablePickler(file, folder).dump(value)
            pickles[name] = file.getvalue()
    return lzma.compress(pickle.dumps(pickles))


def load_object(fixture, name, office_folder):
    pickles = pickle.loads(lzma.decompress(fixture.read_bytes()))
    return PortableUnpickler(BytesIO(pickles[name]), office_folder).load()


if __name__ == "__main__":
    Path(sys.argv[1]).write_bytes(dump_objects())
