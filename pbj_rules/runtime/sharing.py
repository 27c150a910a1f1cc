"""Keeps values that several cases or results hold from being changed through one of them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NoReturn, TypeVar

from yaml.representer import SafeRepresenter

T = TypeVar("T")


class ReadOnlyDict(dict[str, Any]):
    """A dict, for `json.dumps`, that refuses every write. Its copies and pickles are plain dicts."""

    __slots__ = ()

    def _refuse(self, *_arguments: Any, **_keywords: Any) -> NoReturn:
        raise TypeError("a result cannot be changed; copy the mapping with dict(), or use Result.to_dict()")

    __setitem__ = __delitem__ = __ior__ = clear = pop = popitem = setdefault = update = _refuse

    def __reduce__(self) -> tuple[Any, ...]:
        return dict, (dict(self),)


def _teach_dumpers(representer: type[SafeRepresenter]) -> None:
    """PyYAML goes by the exact class, and a dumper that a host has extended has its own copy of the table."""
    if "yaml_representers" in vars(representer):
        representer.add_representer(ReadOnlyDict, SafeRepresenter.represent_dict)
    for subclass in representer.__subclasses__():
        _teach_dumpers(subclass)


_teach_dumpers(SafeRepresenter)


def freeze_mapping(values: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return a mapping of which no part can be changed."""
    if type(values) is ReadOnlyDict:
        return values
    return ReadOnlyDict({name: _freeze(value) for name, value in values.items()})


def _freeze(value: Any) -> Any:
    if isinstance(value, dict):
        return freeze_mapping(value)
    return tuple(map(_freeze, value)) if isinstance(value, list | tuple) else value


def copy_nested(value: T) -> T:
    """Return plain values with new dicts and lists at every depth."""
    copied: Any = value
    if isinstance(value, dict):
        copied = {name: copy_nested(one) for name, one in value.items()}
    elif type(value) in (list, tuple):
        copied = type(value)(map(copy_nested, copied))  # type: ignore[call-arg]
    result: T = copied
    return result
