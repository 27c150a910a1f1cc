"""Names, signatures, flags and routes of each release are still offered."""

import json
from functools import reduce
from importlib import import_module
from pathlib import Path

import attrs
import pytest

from tests.releases.surface import (
    PUBLIC_API,
    describe_parameters,
    list_flags,
    list_names,
    list_reached,
    list_routes,
    reach_objects,
)

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")

# Private modules that the value graph replaced. They exported nothing through a package.
REMOVED = {
    f"pbj_rules.{name}"
    for name in ("documents.context", "documents.proposed", "fields.computed", "fields.shared_formulas")
}
# They import durable-rules, so a test of their own covers them where it runs.
DURABLE = ("pbj_rules.evaluation.durable", "pbj_rules.evaluation.durable_core")
HERE = Path(__file__).parent
SURFACES = {file.parent.name: json.loads(file.read_bytes()) for file in sorted(HERE.glob("*/surface.json"))}


@pytest.fixture(params=SURFACES)
def released(request):
    return SURFACES[request.param]


def list_releases(part):
    """Return the releases whose surface records this part."""
    return [release for release, surface in SURFACES.items() if part in surface]


def accepts_calls(old, new):
    """Tell whether every call that fitted the old parameters fits the new ones."""
    old_order, new_order = ([one.strip("=") for one in side if one[0] != "*"] for side in (old, new))
    old_names, new_names = ({one.strip("*=") for one in side} for side in (old, new))
    old_required, new_required = ({one.strip("*") for one in side if one[-1] != "="} for side in (old, new))
    return new_order[: len(old_order)] == old_order and old_names <= new_names and new_required <= old_required


def find_member(owner, name):
    """A field of a class without slots exists only on its instances. So does a member that is only annotated."""
    if not hasattr(owner, name) and name in getattr(owner, "__annotations__", ()):
        return None
    fields = attrs.fields_dict(owner) if isinstance(owner, type) and attrs.has(owner) else {}
    return fields[name] if name in fields else getattr(owner, name)


def list_signatures(value):
    """Return the parameters of a callable, and of the adapter that takes its old calls."""
    load_adapter = getattr(value.__init__ if isinstance(value, type) else value, "load_adapter", None)
    adapted = [[one for one in describe_parameters(load_adapter()) if one != "cls"]] if load_adapter else []
    return [describe_parameters(value), *adapted]


def find_broken(names, find_owner):
    """Return the names, written ``owner:path``, that are gone or refuse a call that their release took."""
    broken = {}
    for name, old in names.items():
        owner, path = name.split(":")
        try:
            value = reduce(find_member, path.split("."), find_owner(owner))
        except AttributeError:
            broken[name] = "missing"
            continue
        new = list_signatures(value)
        if old is not None and not any(one is not None and accepts_calls(old, one) for one in new):
            broken[name] = (old, new)
    return broken


def test_the_next_surface_has_only_what_is_listed(monkeypatch, tmp_path):
    names = list_names()
    assert find_broken(names, import_module) == {}
    assert {"pbj_rules:Case.paket", "pbj_rules:Tahap.judul", "pbj_rules.bulk:evaluate_batches"} <= names.keys()
    assert {"pbj_rules:Package.names", "pbj_rules:PreparedCase.with_values"}.isdisjoint(names)
    reached = list_reached(tmp_path)
    assert {"desk.remarks:accept", "desk.verify():terbukti"} <= reached.keys()
    assert "desk.parties:load_last_file" not in reached

    monkeypatch.setitem(PUBLIC_API, "names", {"Cases": {"Case": ["to_dict"]}})
    assert list(list_names()) == ["pbj_rules:Case", "pbj_rules:Case.to_dict"]


def test_names_are_still_exported(released):
    names = (name.split(":") for name in released["names"])
    assert [path for module, path in names if path.split(".")[0] not in import_module(module).__all__] == []


def test_names_accept_their_released_arguments(released):
    assert find_broken(released["names"], import_module) == {}


@pytest.mark.parametrize("released", list_releases("reached"), indirect=True)
def test_services_and_their_results_keep_their_members(released, tmp_path):
    objects = reach_objects(tmp_path)
    assert find_broken(released["reached"], objects.get) == {}


def test_commands_keep_their_flags(released):
    flags = list_flags()
    lost = [(name, flag) for name, old in released["flags"].items() for flag in old if flag not in flags.get(name, ())]
    assert lost == []


def test_routes_remain(released):
    assert set(released["routes"]) - set(list_routes()) == set()


@pytest.mark.parametrize("released", list_releases("modules"), indirect=True)
def test_modules_import_by_their_released_paths(released):
    """Every path imports. A package keeps its names too; those of other modules are private."""
    modules, lost = released["modules"], []
    for path, names in modules.items():
        if path in REMOVED or path in DURABLE:
            continue
        module = import_module(path)
        if any(other.startswith(f"{path}.") for other in modules):
            lost += [f"{path}:{name}" for name in names if not hasattr(module, name)]
    assert lost == []


@pytest.mark.needs("durable-rules")
@pytest.mark.parametrize("path", DURABLE)
def test_the_durable_evaluator_imports_by_its_released_paths(path):
    import_module(path)
