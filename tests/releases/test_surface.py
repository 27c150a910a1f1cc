"""Names, signatures, flags and routes of each release are still offered."""

import json
from functools import reduce
from importlib import import_module
from pathlib import Path

import pytest

from tests.releases.surface import describe_parameters, list_flags, list_routes

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


@pytest.fixture(params=sorted(Path(__file__).parent.glob("*/surface.json")), ids=lambda path: path.parent.name)
def released(request):
    return json.loads(request.param.read_text())


def accepts_calls(old, new):
    """Tell whether every call that fitted the old parameters fits the new ones."""
    old_order, new_order = ([one.strip("=") for one in side if one[0] != "*"] for side in (old, new))
    old_names, new_names = ({one.strip("*=") for one in side} for side in (old, new))
    old_required, new_required = ({one.strip("*") for one in side if one[-1] != "="} for side in (old, new))
    return new_order[: len(old_order)] == old_order and old_names <= new_names and new_required <= old_required


def test_names_accept_their_released_arguments(released):
    broken = {}
    for name, old in released["names"].items():
        module, path = name.split(":")
        try:
            new = describe_parameters(reduce(getattr, path.split("."), import_module(module)))
        except AttributeError:
            broken[name] = "missing"
            continue
        if old is not None and (new is None or not accepts_calls(old, new)):
            broken[name] = (old, new)
    assert broken == {}


def test_commands_keep_their_flags(released):
    flags = list_flags()
    lost = [(name, flag) for name, old in released["flags"].items() for flag in old if flag not in flags.get(name, ())]
    assert lost == []


def test_routes_remain(released):
    assert set(released["routes"]) - set(list_routes()) == set()
