"""An integrator's editor offers what the manual lists, and importing the package leaves the host as it was."""

import subprocess
import sys
from importlib import import_module
from pathlib import Path

import pytest
import yaml

from pbj_rules import InputError, Office, PreparedCase
from pbj_rules.runtime.resources import samples_directory

LISTED = {}
for group in yaml.safe_load((Path(__file__).parents[2] / "docs/public-names.yaml").read_bytes())["names"].values():
    LISTED |= group
AWARD = samples_directory() / "mulai/pemenang-oleh-pokja.yaml"


def list_offered(value):
    return {name for name in object.__dir__(value) if not name.startswith("_")}


def test_an_office_and_a_prepared_case_have_only_their_listed_members():
    office = Office.open()
    assert list_offered(office) == set(LISTED["Office"])
    assert list_offered(office.prepare(AWARD)) == set(LISTED["PreparedCase"])
    assert Office.__bases__ == PreparedCase.__bases__ == (object,)


def test_the_packages_export_the_listed_names_and_none_twice():
    exported = []
    for package in ("", "documents.", "bulk."):
        module = import_module(f"pbj_rules.{package}".removesuffix("."))
        exported += [package + name for name in module.__all__]
    assert sorted(exported) == sorted(LISTED)
    assert len({path.rpartition(".")[2] for path in exported}) == len(exported)


def test_importing_adds_no_import_hook():
    program = "import sys; before = list(sys.meta_path); import pbj_rules; assert sys.meta_path == before"
    subprocess.run([sys.executable, "-c", program], check=True)


def test_an_office_renders_the_papers_that_follow_the_case():
    (draft,) = Office.open().render(AWARD, ["bahp"])
    assert (draft.id, draft.nomor) == ("bahp", "")


@pytest.mark.parametrize("final", [["bahp"], "false"])
def test_only_true_issues_papers(final, tmp_path):
    office = Office.open(register=str(tmp_path / "nomor.sqlite"))
    with pytest.raises(InputError, match="final") as refusal:
        office.render(AWARD, None, final)
    assert refusal.value.problems[0].kode == "argumen-salah"
    assert list(tmp_path.iterdir()) == []


def test_a_folder_given_to_the_class_leads_to_open():
    with pytest.raises(InputError, match=r"Office\.open"):
        Office("kantor")
