"""Our guards override parts of Jinja, docxtpl and python-docx. A release that is not tested cannot be installed."""

from configparser import ConfigParser
from importlib.metadata import version
from pathlib import Path

import pytest
from docx.opc.packuri import PackURI
from docx.opc.part import Part
from jinja2 import TemplateSyntaxError
from packaging.requirements import Requirement
from packaging.version import Version

from pbj_rules.documents.templates.jinja.sandbox import environment

SETUP = Path(__file__).parents[3] / "setup.cfg"


@pytest.mark.parametrize("library", ["docxtpl", "python-docx", "jinja2"])
def test_the_next_minor_release_is_not_allowed(library):
    setup = ConfigParser()
    setup.read(SETUP, encoding="utf-8")
    required = map(Requirement, filter(None, setup["options"]["install_requires"].splitlines()))
    (allowed,) = [requirement.specifier for requirement in required if requirement.name == library]
    installed = Version(version(library))
    assert installed in allowed
    assert f"{installed.major}.{installed.minor + 1}" not in allowed


@pytest.mark.parametrize("tag", ["{% include 'lain' %}", "{% import 'lain' as lain %}", "{% extends 'lain' %}"])
def test_the_sandbox_reads_no_template_that_loads_another(tag):
    with pytest.raises(TemplateSyntaxError):
        environment().read_tree(tag)


def test_python_docx_saves_the_content_that_we_replace():
    part = Part(PackURI("/word/footnotes.xml"), "application/xml", b"before")
    part._blob = b"after"
    assert part.blob == b"after"
