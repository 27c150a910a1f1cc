"""The hooks through which old imports, calls and attributes reach `pbj_rules.compat` without loading it at start-up."""

from __future__ import annotations

import os
from collections.abc import Callable
from functools import reduce, wraps
from importlib import import_module
from typing import Any, TypeVar, cast

from pbj_rules.runtime.host_warnings import warn_host

__all__ = ["MovedModuleFinder", "OldMember", "accept_old_calls", "forward_old_names", "warn_deprecated"]

_HOME = os.path.dirname(os.path.dirname(__file__))
_Target = TypeVar("_Target", bound=Callable[..., Any])


def warn_deprecated(old: str, new: str) -> None:
    """Issue a DeprecationWarning that points at the first caller outside this package."""
    warn_host(f"{old} is deprecated; use {new}", DeprecationWarning)


def _load(adapter: str) -> Any:
    module, *names = adapter.split(".")
    return reduce(getattr, names, import_module(f"pbj_rules.compat.{module}"))


def accept_old_calls(
    adapter: str, when: Callable[[tuple[Any, ...]], bool] | None = None
) -> Callable[[_Target], _Target]:
    """Decorate a function or class so that calls in an earlier release's form go to ``compat.<adapter>``.

    A call is old if its arguments fit the adapter only, or if ``when`` says so of its positional arguments.
    """

    def decorate(target: Any) -> Any:
        if isinstance(target, type):
            cast(Any, target).__init__ = decorate(vars(target)["__init__"])
            return target

        @wraps(target)
        def dispatch(*args: Any, **kwargs: Any) -> Any:
            if when is None or not when(args):
                try:
                    return target(*args, **kwargs)
                except TypeError:
                    if _fits(target, args, kwargs) or not _fits(_load(adapter), args, kwargs):
                        raise
            return _load(adapter)(*args, **kwargs)

        vars(dispatch)["load_adapter"] = lambda: _load(adapter)
        return dispatch

    return decorate


def _fits(function: Callable[..., Any], args: tuple[Any, ...], kwargs: dict[str, Any]) -> bool:
    from inspect import signature

    try:
        signature(function).bind(*args, **kwargs)
    except TypeError:
        return False
    return True


class OldMember:
    """A class member of an earlier release, defined by the property or static method ``compat.<adapter>``."""

    def __init__(self, adapter: str) -> None:
        self.adapter = adapter

    def __get__(self, instance: object, owner: type | None = None) -> Any:
        return _load(self.adapter).__get__(instance, owner)


def forward_old_names(package: str) -> Callable[[str], Any]:
    """Return the ``__getattr__`` of a module that had more names in an earlier release."""

    def find_name(name: str) -> Any:
        if name == "__path__":  # every `from … import` asks a plain module for it, which must not load the adapters
            raise AttributeError(name)
        return _load("modules.find_name")(package, name)

    return find_name


class MovedModuleFinder:
    """First on ``sys.meta_path``: an updated clone keeps a moved package's folder, which would import as empty."""

    @staticmethod
    def find_spec(name: str, *_: Any, **__: Any) -> Any:
        if not name.startswith("pbj_rules.") or name.startswith(("pbj_rules.compat", "pbj_rules.data.")):
            return None
        path = os.sep.join((_HOME, *name.split(".")[1:]))
        if os.path.exists(f"{path}.py") or os.path.exists(f"{path}/__init__.py"):
            return None
        return _load("modules.find_spec")(name)
