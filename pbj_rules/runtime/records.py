"""`frozen` of attrs for classes of which a start makes a hundred, and their objects by the thousand from the cache.

Without slots and a `repr` both take half the time. A class whose cached properties must not be pickled needs the slots.
"""

from __future__ import annotations

import functools
from operator import attrgetter
from typing import TYPE_CHECKING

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


__all__ = ["cached_property", "frozen"]
