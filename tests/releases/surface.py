"""Describe the public surface of the installed package: names, signatures, commands, flags and API routes.

The names are those of ``docs/public-names.yaml``.
Run this file in a release's checkout to write that release's ``surface.json``.
"""

import argparse
import inspect
import json
from contextlib import redirect_stdout, suppress
from importlib import import_module
from io import StringIO
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest.mock import patch

import attrs
import yaml
from starlette.testclient import TestClient

from pbj_rules import Desk, Office, create_app
from pbj_rules.cli.main import main

PUBLIC_API = yaml.safe_load((Path(__file__).resolve().parents[2] / "docs/public-names.yaml").read_bytes())
CASE = {"kasus": "contoh", "sop": "prakualifikasi", "tanggal": "2020-04-01", "fakta": {"jumlah_peserta": 5}}
KEY = "kunci-untuk-uji"


def describe_parameters(function):
    """Return ``name`` for each parameter, with ``*`` before keyword-only and ``=`` after optional ones."""
    try:
        parameters = inspect.signature(function).parameters.values()
    except (TypeError, ValueError):
        return None
    return [
        f"{'*' * (one.kind is one.KEYWORD_ONLY)}{one.name}{'=' * (one.default is not one.empty)}"
        for one in parameters
        if one.name != "self" and one.kind not in (one.VAR_POSITIONAL, one.VAR_KEYWORD)
    ]


def list_members(value):
    """Return the public members that a class has from this package."""
    members = set()
    for base in getattr(value, "__mro__", ()):
        if base.__module__.startswith("pbj_rules"):
            members.update(vars(base))
    if isinstance(value, type) and attrs.has(value):
        members.update(attrs.fields_dict(value))
    return sorted(name for name in members if not name.startswith("_"))


def find_member(owner, name):
    """Return a member of a class, or None for one that only its instances have. Raises AttributeError."""
    if hasattr(owner, name):
        return getattr(owner, name)
    if name in getattr(owner, "__annotations__", ()):
        return None
    if attrs.has(owner) and name in attrs.fields_dict(owner):
        return None
    raise AttributeError(f"{owner.__name__} lacks the listed member {name}")


def list_names():
    """Return the listed names with their listed members. A class that is listed with none has all that it defines."""
    names = {}
    for group in PUBLIC_API["names"].values():
        for path, members in group.items():
            module, _, name = f"pbj_rules.{path}".rpartition(".")
            value = getattr(import_module(module), name)
            names[f"{module}:{name}"] = describe_parameters(value)
            for member in members or list_members(value):
                names[f"{module}:{name}.{member}"] = describe_parameters(find_member(value, member))
    return names


def reach_objects(folder):
    """Return the objects whose classes are not exported, by the expression that gives them to a program."""
    desk = Desk.open(folder)
    office = Office.open(folder)
    desk.begin(CASE, "Staf Contoh")
    prepared = office.prepare(CASE)
    (draft, *_) = prepared.render()
    objects = {
        "desk.events()": desk.events(),
        "desk.events().peristiwa[0]": desk.events().peristiwa[0],
        "desk.recap.read()": desk.recap.read(),
        "desk.verify()": desk.verify(draft.content),
        "office.store": office.store,
        "office.templates": office.templates,
        "prepared.reference": prepared.reference,
    }
    for name, member in inspect.getmembers(Desk):
        if isinstance(member, property):
            objects[f"desk.{name}"] = getattr(desk, name)
    return objects


def list_reached(folder):
    """Return the listed members of `reach_objects`."""
    listed = dict(PUBLIC_API["reached"])
    for name, service in PUBLIC_API["services"].items():
        listed[f"desk.{name}"] = service["methods"]
    objects = reach_objects(folder)
    members = {}
    for expression, names in listed.items():
        for name in names:
            members[f"{expression}:{name}"] = describe_parameters(getattr(objects[expression], name))
    return members


def capture_parser(*words):
    """Return the parser that answers ``pbj WORDS --help``."""
    parsers = []

    def capture(_action, parser, *_):
        parsers.append(parser)
        raise SystemExit(0)

    with patch.object(argparse._HelpAction, "__call__", capture), suppress(SystemExit):
        main([*words, "--help"])
    return parsers[0]


def list_flags():
    (commands,) = (action.choices for action in capture_parser()._actions if action.dest == "command")
    return {name: sorted(capture_parser(name)._option_string_actions) for name in commands}


def list_routes(folder):
    """Return the operations of the OpenAPI description. The routes of pages are no public interface."""
    client = TestClient(create_app(folder, KEY), "http://127.0.0.1", headers={"Authorization": f"Bearer {KEY}"})
    paths = client.get("/api/openapi.json").raise_for_status().json()["paths"]
    return sorted(f"{method.upper()} {path}" for path in paths for method in paths[path])


def describe_surface(scratch):
    """Return the content of ``surface.json``. An office is made in the folder ``scratch``."""
    folder = scratch / "kantor"
    with redirect_stdout(StringIO()):
        main(["init", str(folder)])
    return {
        "names": list_names(),
        "flags": list_flags(),
        "routes": dict.fromkeys(list_routes(folder)),
        "reached": list_reached(folder),
    }


if __name__ == "__main__":
    with TemporaryDirectory() as temporary:
        surface = describe_surface(Path(temporary))
    # One entry a line, so that the file can be searched and compared.
    lines = {key: ",\n".join(json.dumps({k: v})[1:-1] for k, v in part.items()) for key, part in surface.items()}
    print("{" + ",\n".join(f'"{key}": {{\n{text}\n}}' for key, text in lines.items()) + "}")
