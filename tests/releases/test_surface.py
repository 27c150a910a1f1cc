"""The listed names, commands, flags and API routes of the last release remain, unless the changelog lists them."""

import json
from copy import deepcopy
from importlib import import_module

import pytest

from tests.releases.changelog import find_unlisted, read_announced
from tests.releases.fixtures import HERE, LAST
from tests.releases.surface import PUBLIC_API, describe_surface, list_names

RELEASED = json.loads((HERE / LAST / "surface.json").read_bytes())
CHANGELOG = """## Unreleased
### Check when upgrading
- `Office.evaluate` gives more.

| Removed | Use instead |
|---|---|
| `Office.form`, `Office.prepare(result=…)` | `Office.render(only=…)` or `Office.check` |
| `documents.KeepingSource`, `office.store.numbering`, `pbj run --zip`, `pbj mutate`, `GET /api/deret` | Nothing |
## 0.11.0

Commit `aaaaaaa`
"""
SMALL = {
    "names": {
        "pbj_rules:Office": ["folder="],
        "pbj_rules:Office.check": ["case"],
        "pbj_rules:Office.evaluate": ["case", "*issued="],
        "pbj_rules:Office.form": ["case", "paper"],
        "pbj_rules:Office.prepare": ["case", "result=", "issued="],
        "pbj_rules:Office.render": ["case", "only=", "final="],
        "pbj_rules.documents:KeepingSource": [],
        "pbj_rules.documents:KeepingSource.issue": [],
    },
    "reached": {"office.store:numbering": [], "office.store:writing": []},
    "flags": {"run": ["--out", "--zip"], "mutate": ["--out"], "sop": ["--source"]},
    "routes": {"GET /api/deret": None, "GET /api/kasus": None},
}


@pytest.fixture(scope="module")
def current(tmp_path_factory):
    return describe_surface(tmp_path_factory.mktemp("kantor"))


def find_changed_arguments(old, new):
    """Return the arguments that are gone, newly required or in another position.

    Those that only move up into the position of a removed one are not returned.
    """
    old_names, new_names = ({parameter.strip("*=") for parameter in side} for side in (old, new))
    changed = old_names - new_names
    for parameter in new:
        if not parameter.endswith("=") and parameter.strip("*") not in list_required(old):
            changed.add(parameter.strip("*"))
    kept = [name for name in list_positional(old) if name in new_names]
    for position, name in enumerate(kept):
        if list_positional(new)[position : position + 1] != [name]:
            changed.add(name)
    return changed


def list_required(parameters):
    return [parameter.strip("*") for parameter in parameters if not parameter.endswith("=")]


def list_positional(parameters):
    return [parameter.strip("=") for parameter in parameters if not parameter.startswith("*")]


def spell_names(surface):
    """Return the parameters of each name, which is spelled as in the changelog: ``documents.to_pdf``."""
    names = {}
    for key, parameters in (surface["names"] | surface["reached"]).items():
        names[key.replace(":", ".").removeprefix("pbj_rules.")] = parameters
    return names


def find_breaks(released, current):
    """Return what is gone or refuses a released call. A class or command that is gone stands for all that it had."""
    old_names, new_names = spell_names(released), spell_names(current)
    gone = old_names.keys() - new_names.keys()
    breaks = {name for name in gone if name.rpartition(".")[0] not in gone}
    for name, old in old_names.items():
        if name in gone or old is None:
            continue
        if new_names[name] is None:
            breaks.add(f"{name}(…)")
        else:
            breaks.update(f"{name}({argument}=…)" for argument in find_changed_arguments(old, new_names[name]))
    for command, flags in released["flags"].items():
        if command in current["flags"]:
            breaks.update(f"pbj {command} {flag}" for flag in flags if flag not in current["flags"][command])
        else:
            breaks.add(f"pbj {command}")
    return breaks | (released["routes"].keys() - current["routes"].keys())


def test_each_break_is_in_an_upgrade_list(current):
    _, removed = read_announced()
    assert find_unlisted(find_breaks(RELEASED, current), removed) == set()


def test_listed_names_are_exported(current):
    names = (name.split(":") for name in current["names"])
    assert [path for module, path in names if path.split(".")[0] not in import_module(module).__all__] == []


def test_the_next_surface_has_only_what_is_listed(current, monkeypatch):
    assert {"pbj_rules:Case.paket", "pbj_rules:Tahap.judul", "pbj_rules.bulk:evaluate_batches"} <= current[
        "names"
    ].keys()
    assert {"pbj_rules:Package.names", "pbj_rules:PreparedCase.with_values"}.isdisjoint(current["names"])
    assert {"desk.remarks:accept", "desk.verify():terbukti"} <= current["reached"].keys()
    assert "desk.parties:load_last_file" not in current["reached"]
    assert "POST /api/kasus" in current["routes"]
    assert [route for route in current["routes"] if " /api/" not in route] == []

    monkeypatch.setitem(PUBLIC_API, "names", {"Cases": {"Case": ["to_dict"]}})
    assert list(list_names()) == ["pbj_rules:Case", "pbj_rules:Case.to_dict"]


def test_a_listed_member_must_exist(monkeypatch):
    monkeypatch.setitem(PUBLIC_API, "names", {"Cases": {"Case": ["to_yaml"]}})
    with pytest.raises(AttributeError, match="to_yaml"):
        list_names()


def find_unannounced(changed):
    _, removed = read_announced(CHANGELOG, "aaaaaaa")
    return find_unlisted(find_breaks(SMALL, changed), removed)


def test_listed_breaks_and_additions_pass():
    changed = deepcopy(SMALL)
    for name in (":Office.form", ".documents:KeepingSource", ".documents:KeepingSource.issue"):
        del changed["names"][f"pbj_rules{name}"]
    changed["names"]["pbj_rules:Office.prepare"] = ["case", "issued=", "*numbers="]
    changed["names"]["pbj_rules:Office.decide"] = ["decision", "case"]
    del changed["reached"]["office.store:numbering"]
    del changed["flags"]["mutate"]
    changed["flags"]["run"] = ["--out", "--pdf"]
    del changed["routes"]["GET /api/deret"]
    assert len(find_breaks(SMALL, changed)) == 7
    assert find_unannounced(changed) == set()


@pytest.mark.parametrize(
    ("part", "key", "found"),
    [
        ("names", "pbj_rules:Office.check", "Office.check"),  # named as a replacement
        ("names", "pbj_rules:Office.evaluate", "Office.evaluate"),  # named in a sentence
        ("names", "pbj_rules:Office.prepare", "Office.prepare"),  # named for one argument
        ("reached", "office.store:writing", "office.store.writing"),
        ("flags", "sop", "pbj sop"),
        ("routes", "GET /api/kasus", "GET /api/kasus"),
    ],
)
def test_an_unlisted_removal_is_found(part, key, found):
    changed = deepcopy(SMALL)
    del changed[part][key]
    assert find_unannounced(changed) == {found}


@pytest.mark.parametrize(
    ("member", "parameters", "found"),
    [
        ("render", ["case", "final="], ["only=…"]),  # named as a replacement
        ("prepare", ["case"], ["issued=…"]),  # named for another argument
        ("evaluate", ["case", "*issued"], ["issued=…"]),
        ("check", ["case", "day"], ["day=…"]),
        ("render", ["case", "only=", "*final="], ["final=…"]),
        ("render", ["case", "final=", "only="], ["only=…", "final=…"]),
        ("check", None, ["…"]),
    ],
)
def test_an_unlisted_change_of_arguments_is_found(member, parameters, found):
    changed = deepcopy(SMALL)
    changed["names"][f"pbj_rules:Office.{member}"] = parameters
    assert find_unannounced(changed) == {f"Office.{member}({argument})" for argument in found}


def test_an_unlisted_flag_is_found():
    changed = deepcopy(SMALL)
    changed["flags"]["run"] = []
    assert find_unannounced(changed) == {"pbj run --out"}
