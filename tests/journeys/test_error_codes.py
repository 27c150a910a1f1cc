"""Programs get a stable code for each way a call can fail."""

import json

import pytest

from pbj_rules import restore
from pbj_rules.engine.sanctions.storage import load_blacklist
from pbj_rules.errors import InputError, PbjError, refusal_of
from pbj_rules.inputs.formats import current_tag


def catch_code(call, *arguments):
    with pytest.raises(InputError) as raised:
        call(*arguments)
    return raised.value.problems[0].kode


@pytest.mark.parametrize(("kind", "code"), [(PbjError, "aturan-tidak-menjawab"), (KeyError, "kesalahan-program")])
def test_defects_keep_their_message(kind, code):
    (problem,) = refusal_of(kind("buntu")).problems
    assert problem.kode == code
    assert "buntu" in problem.message


def test_list_is_not_a_case(engine):
    assert catch_code(engine.read, []) == "bukan-kasus"


def test_missing_backup_is_not_created(tmp_path):
    assert catch_code(restore, tmp_path / "hilang", tmp_path / "kantor") == "berkas-tidak-ditemukan"
    assert not (tmp_path / "hilang").exists()


def test_stored_blacklist_with_a_nameless_entry(tmp_path):
    content = {"skema": current_tag("daftar-hitam"), "tak_terbaca": 0, "entri": [{"nama": None}]}
    (file := tmp_path / "daftar.json").write_text(json.dumps(content))
    assert catch_code(load_blacklist, file) == "daftar-hitam-rusak"
