"""Offices with a template of their own."""

import shutil

import pytest

from pbj_rules.cli.main import main
from tests.documents.templates.preflight import FILES
from tests.documents.templates.renderers import INPUTS


@pytest.fixture
def template(same_path):
    assert main(["init", str(same_path / "k")]) == 0
    shutil.copy(FILES.with_name("office_files") / "uji.yaml", same_path / "k" / "isian")
    return same_path / "k" / "naskah" / "uji.docx"


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    made = tmp_path_factory.mktemp("templat") / "kantor"
    assert main(["init", str(made)]) == 0
    shutil.copy(INPUTS / "uji.yaml", made / "isian")
    shutil.copy(INPUTS / "blankcmp.docx", made / "naskah/uji.docx")
    return made
