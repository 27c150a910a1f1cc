"""Adding and removing a dated change keeps what people wrote."""

from datetime import date

import pytest
import yaml

from pbj_rules import InputError
from pbj_rules.office.rule_edits import RuleChange, add_change, has_change, remove_change

CHANGE = RuleChange("parameter", "kuorum_penawaran", "Kuorum", 2, date(2027, 1, 1), "Perbup #5: “a”, {b}")
FILE = "parameter.yaml"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig"])
@pytest.mark.parametrize(
    "text",
    [
        "# atas\nparameter:\n  - id: ambang_pa_umum # samping\n    nilai: Rp5.000.000.000,00\n# bawah\n",
        "parameter: [{id: kuorum_penawaran, nilai: 4}] # samping",
        "---\n# atas\nparameter:\n- {id: kuorum_penawaran, nilai: 4, sejak: 2026-01-01}\n\n# - {id: lama}\n",
        "# atas\nparameter: []\n",
    ],
)
def test_entries_and_comments_stay(text, encoding):
    added = add_change({FILE: text.encode(encoding)}, CHANGE)
    removed = remove_change(added, CHANGE)
    assert yaml.safe_load(added[FILE])["parameter"] == [*yaml.safe_load(text)["parameter"], CHANGE.entry]
    assert yaml.safe_load(removed[FILE]) == yaml.safe_load(text)
    for line in text.splitlines():
        assert all(line.partition("#")[2] in files[FILE].decode() for files in (added, removed))


def test_a_file_that_held_only_the_change_goes():
    assert remove_change(add_change({}, CHANGE), CHANGE) == {}


def test_a_hand_written_entry_of_that_date_is_neither_replaced_nor_removed():
    files = {FILE: b"parameter: [{id: kuorum_penawaran, nilai: 5, sejak: 1 Januari 2027}]"}
    assert not has_change(files, CHANGE)
    with pytest.raises(InputError, match="sudah diubah mulai"):
        add_change(files, CHANGE)
    with pytest.raises(InputError, match="sudah disunting"):
        remove_change(files, CHANGE)
