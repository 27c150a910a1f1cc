"""`frozen` of attrs for classes of which a start makes a hundred, and their objects by the thousand from the cache.

Without slots and a `repr` both take half the time. A class whose cached properties must not be pickled needs the slots.
"""

from __future__ import annotations

import functools
from operator import attrgetter
from typing import TYPE_CHECKING, Any, TypeVar

import attrs

if TYPE_CHECKING:
    from functools import cached_property

    from attrs import frozen
else:

    class cached_property(functools.cached_property):  # noqa: N801
        """Without Python 3.11's lock: a process forked while another thread holds it would hang."""

        def __get__(self, instance, owner=None):
            return self if instance is None else vars(instance).setdefault(self.attrname, self.func(instance))

    def frozen(cls=None, **options):
        if cls is None:
            return functools.partial(frozen, **options)
        if options.keys() - {"kw_only"}:
            return attrs.frozen(cls, **{"slots": False, "repr": False, **options})
        # attrs would compile these two methods for each class, at every start.
        cls = attrs.frozen(cls, slots=False, repr=False, eq=False, **options)
        key = attrgetter("__class__", *(one.name for one in attrs.fields(cls) if one.eq))
        cls.__eq__ = lambda self, other: key(self) == key(other) if type(other) is type(self) else NotImplemented
        cls.__hash__ = lambda self: hash(key(self))
        return cls


__all__ = ["accept_old_pickles", "cached_property", "frozen"]

_Class = TypeVar("_Class", bound=type[Any])


def accept_old_pickles(cls: _Class) -> _Class:
    """Give a field its default when a pickle lacks it: a task queue may hold objects across an upgrade."""

    def restore(self: object, state: dict[str, Any]) -> None:
        for name, value in state.items():
            object.__setattr__(self, name, value)
        for field in attrs.fields(cls):
            if field.name not in state and field.default is not attrs.NOTHING:
                object.__setattr__(self, field.name, _make_default(field.default, self))

    cls.__setstate__ = restore
    return cls


def _make_default(default: Any, record: object) -> Any:
    if not hasattr(default, "factory"):
        return default
    return default.factory(record) if default.takes_self else default.factory()
