"""Fixtures that unrelated folders share. A module imports one to use it, under the fixture's own name."""

import pytest

from pbj_rules import Office
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.runtime.resources import default_profile


def open_example():
    return Office.open()


example_as_office = pytest.fixture(open_example, scope="module", name="office")
example_as_shipped = pytest.fixture(open_example, scope="module", name="shipped")


@pytest.fixture(scope="session", name="office")
def profile_as_office():
    """The shipped office of fictitious people."""
    return Profile.from_file(default_profile(), SHIPPED)


@pytest.fixture(name="folder")
def new_folder(tmp_path):
    write_office(tmp_path / "kantor")
    return tmp_path / "kantor"


@pytest.fixture(name="folder")
def folder_at_same_path(same_path):
    write_office(same_path / "kantor")
    return same_path / "kantor"


@pytest.fixture(name="folder")
def folder_from_command(tmp_path, capsys):
    assert main(["init", str(tmp_path / "kantor")]) == 0
    capsys.readouterr()
    return tmp_path / "kantor"


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("PBJ_KANTOR", raising=False)
