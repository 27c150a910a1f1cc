"""Describe the public surface of the installed package: names, signatures, flags and routes.

Run this file with a release's interpreter to write that release's ``surface.json``.
"""

import argparse
import inspect
import json
from contextlib import suppress
from importlib import import_module
from importlib.util import find_spec
from pkgutil import walk_packages
from unittest.mock import patch

MODULES = ("pbj_rules", "pbj_rules.documents", "pbj_rules.assurance", "pbj_rules.bulk")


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


def list_names():
    names = {}
    for module in map(import_module, filter(find_spec, MODULES)):
        for name in module.__all__:
            value = getattr(module, name)
            names[f"{module.__name__}:{name}"] = describe_parameters(value)
            ours = [base for base in getattr(value, "__mro__", ()) if base.__module__.startswith("pbj_rules")]
            for member in sorted({key for base in ours for key in vars(base) if not key.startswith("_")}):
                names[f"{module.__name__}:{name}.{member}"] = describe_parameters(getattr(value, member, None))
    return names


def list_modules():
    """Return each module with the names that it exports."""
    package = import_module("pbj_rules")
    found = (one.name for one in walk_packages(package.__path__, "pbj_rules.") if ".data." not in one.name)
    return {name: getattr(import_module(name), "__all__", []) for name in found}


def capture_parser(*words):
    """Return the parser that answers ``pbj WORDS --help``."""
    from pbj_rules.cli.main import main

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


def list_routes():
    if not find_spec("pbj_rules.web"):
        return []
    from pbj_rules.web.app import PARTS

    routes = (route for part in PARTS for route in part.ROUTES.routes)
    return sorted(f"{method} {route.path}" for route in routes for method in route.methods)


if __name__ == "__main__":
    surface = {"names": list_names(), "flags": list_flags(), "routes": dict.fromkeys(list_routes())}
    surface["modules"] = list_modules()
    # One entry a line, so that the file can be searched and compared.
    lines = {key: ",\n".join(json.dumps({k: v})[1:-1] for k, v in part.items()) for key, part in surface.items()}
    print("{" + ",\n".join(f'"{key}": {{\n{text}\n}}' for key, text in lines.items()) + "}")
