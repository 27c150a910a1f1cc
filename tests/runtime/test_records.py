"""Cached properties hold no lock, which a forked process could inherit for ever."""

import functools
import importlib
import pkgutil

import pbj_rules
from pbj_rules.runtime.records import cached_property, frozen

LAYERS = ("inputs", "case", "regulation", "evaluation", "sanctions", "language", "checks")


def test_a_property_is_computed_once():
    @frozen
    class Box:
        @cached_property
        def content(self):
            return object()

    box = Box()
    assert box.content is box.content is not Box().content


def test_evaluation_uses_no_locking_property():
    locking = []
    for layer in LAYERS:
        for found in pkgutil.iter_modules([f"{pbj_rules.__path__[0]}/{layer}"], f"pbj_rules.{layer}."):
            if "durable" not in found.name or importlib.util.find_spec("durable_rules_engine"):
                classes = [one for one in vars(importlib.import_module(found.name)).values() if isinstance(one, type)]
                locking += [one for one in classes if functools.cached_property in map(type, vars(one).values())]
    assert {one.__module__ for one in locking} == set()
