"""The classifiers list the supported Pythons: the manual follows them, and CI finds or installs the newest."""

import shutil

import pytest

from tests.support import pythons
from tests.support.programs import write_program


@pytest.mark.parametrize("page", ["README.md", "tests/README.md", "docs/installation.md"])
def test_a_page_names_the_tested_versions(page):
    oldest, *_, newest = pythons.list_versions()
    assert f"{oldest} to {newest}" in (pythons.ROOT / page).read_text(encoding="utf-8")


def test_pip_demands_the_oldest_tested_version():
    oldest = pythons.list_versions()[0]
    assert f"python_requires = >={oldest}\n" in (pythons.ROOT / "setup.cfg").read_text(encoding="utf-8")


@pytest.mark.posix
class TestNewestPython:
    MOVE = shutil.which("mv")

    @pytest.fixture(autouse=True)
    def project(self, tmp_path, monkeypatch):
        classifiers = "Programming Language :: Python :: 3.100\nProgramming Language :: Python :: 3.99\n"
        (tmp_path / "setup.cfg").write_text(classifiers, encoding="utf-8")
        monkeypatch.setattr(pythons, "ROOT", tmp_path)
        monkeypatch.setenv("PATH", str(tmp_path))

    @pytest.mark.parametrize("place", ["python3.100", "build/python-3.100/bin/python"])
    def test_it_is_found(self, place, tmp_path, capsys):
        python = write_program(tmp_path / place, "echo 3.100")
        pythons.main()
        assert capsys.readouterr().out == f"{python}\n"

    def test_it_is_installed_if_its_command_does_not_run(self, tmp_path, capsys):
        write_program(tmp_path / "python3.100", "exit 127")
        write_program(tmp_path / "build/package/bin/python", "echo 3.100")
        write_program(tmp_path / "micromamba", f'{self.MOVE} "{tmp_path}/build/package" "$4"')
        pythons.main()
        assert capsys.readouterr().out == f"{tmp_path}/build/python-3.100/bin/python\n"

    def test_without_micromamba_both_remedies_are_named(self):
        with pytest.raises(SystemExit, match=r"put python3\.100 .* or micromamba"):
            pythons.main()

    def test_a_failed_installation_shows_its_reason(self, tmp_path):
        write_program(tmp_path / "micromamba", "echo no such package >&2; exit 1")
        with pytest.raises(SystemExit, match=r"could not install Python 3\.100:\nno such package"):
            pythons.main()
