"""The API tells of a ready paper what the library tells of its draft."""

import pytest

from pbj_rules import Office
from tests.app.packages_in_work import PURCHASE, SPK, TENDER, WHO, load_unnumbered


@pytest.mark.parametrize("sample", [PURCHASE, SPK, TENDER])
def test_a_ready_paper_has_the_warnings_of_its_draft(desk, program, sample):
    stored = desk.begin(load_unnumbered(sample), WHO).stored
    entries = program.get(f"/api/kasus/{stored.id}").json()["naskah"]
    ready = {entry["id"]: entry["peringatan"] for entry in entries if entry["keadaan"] == "siap"}

    assert any(ready.values())
    for name, told in ready.items():
        (draft,) = Office(desk.office()).render(stored.file, only=[name])
        assert told == [warning.to_dict() for warning in draft.peringatan if warning.kode != "kosong"], name
