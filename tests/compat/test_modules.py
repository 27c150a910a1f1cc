"""Old import paths give today's objects, and cost nothing until they are used."""

import subprocess
import sys
from importlib import import_module

import pytest

from pbj_rules.compat.modules import MOVED


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
@pytest.mark.parametrize(("old", "new"), MOVED.items())
def test_old_path_gives_the_same_objects(old, new):
    alias, real = import_module(f"pbj_rules.{old}"), import_module(f"pbj_rules.{new}")
    assert real.__spec__.name == f"pbj_rules.{new}"
    assert all(getattr(alias, name) is getattr(real, name) for name in getattr(real, "__all__", ()))


@pytest.mark.parametrize("name", ["nothing", "questions.nothing", "office.nothing", "compat.nothing"])
@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_unknown_module_is_not_found(name):
    with pytest.raises(ModuleNotFoundError, match=name):
        import_module(f"pbj_rules.{name}")


def test_adapters_load_late_and_warn_at_the_callers_line():
    program = """import sys, pbj_rules.cli.main, pbj_rules as new
new.Office.open().evaluate({"kasus": "a", "sop": "prakualifikasi", "tanggal": "2020-04-01"})
assert "pbj_rules.compat" not in sys.modules
from pbj_rules.office import Office
from pbj_rules.case import Case
from pbj_rules.questions.needs import missing
from pbj_rules.expectations import try_cases
from pbj_rules.assurance import why_not
from pbj_rules import resources
assert (Office, Case, missing, try_cases, why_not) == (new.Office, new.Case, new.missing, new.try_cases, new.why_not)
assert resources.default_profile().is_file()
"""
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    assert [n for n in range(12) if f"<string>:{n}: DeprecationWarning" in done.stderr] == [4, 5, 6, 7, 8, 9]
