"""Changed samples, and the papers that a false premise keeps back."""

import pytest

from pbj_rules import InputError, Office
from pbj_rules.engine.result import FALSE_PREMISE
from pbj_rules.inputs.places import with_values
from pbj_rules.runtime.resources import samples_directory
from tests.documents.conftest import text_of_paper
from tests.support.internals import get_view
from tests.support.yaml_files import load_yaml

OFFICE = Office.open()


def load(name, **changes):
    """Return a sample, changed by place; `__` in a keyword stands for a dot."""
    (file,) = samples_directory().glob(f"*/{name}.yaml")
    return change(load_yaml(file.read_text("utf-8")), {key.replace("__", "."): one for key, one in changes.items()})


def change(case, values):
    return with_values(OFFICE.engine.read(case).to_dict(), values)


def list_false(case, office=OFFICE):
    """Return the message for each paper whose premise is false, by its place."""
    findings = get_view(office.prepare(case)).findings
    return {finding.tempat[0]: finding.pesan for finding in findings if finding.id == FALSE_PREMISE}


def assert_kept_back(case, kind, decision, office=OFFICE):
    """The finding names the decision, the draft renders, and no reason lets the paper out."""
    excused = case | {"alasan": {**case.get("alasan", {}), FALSE_PREMISE: "Kali ini memang benar"}}
    prepared = office.prepare(excused)
    (finding,) = (one for one in prepared.result.pemeriksaan if one.id == FALSE_PREMISE and kind in one.tempat[0])
    assert (finding.tingkat, finding.alasan) == ("salah", None)
    assert f"`{decision}`" in finding.pesan
    assert [one.id for one in prepared.render([kind])] == [kind]
    with pytest.raises(InputError) as refused:
        prepared.render([kind], final=True)
    assert any(one.kode == "pemeriksaan-salah" and finding.pesan in one.message for one in refused.value.problems)


def read(case, kind, number=1):
    return text_of_paper(OFFICE.render(case, only=[kind]), kind, number)
