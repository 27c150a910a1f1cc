"""`frozen` of attrs for classes of which a start makes a hundred, and their objects by the thousand from the cache.

Without slots and a `repr` both take half the time. Classes with cached properties need the slots: see `Office`.
"""

from __future__ import annotations

from functools import partial
from operator import attrgetter
from typing import TYPE_CHECKING

import attrs

if TYPE_CHECKING:
    from attrs import frozen
else:

    def frozen(cls=None, **options):
        if cls is None:
            return partial(frozen, **options)
        if options.keys() - {"kw_only"}:
            return attrs.frozen(cls, **{"slots": False, "repr": False, **options})
        # attrs would compile these two methods for each class, at every start.
        cls = attrs.frozen(cls, slots=False, repr=False, eq=False, **options)
        key = attrgetter("__class__", *(one.name for one in attrs.fields(cls) if one.eq))
        cls.__eq__ = lambda self, other: key(self) == key(other) if type(other) is type(self) else NotImplemented
        cls.__hash__ = lambda self: hash(key(self))
        return cls


__all__ = ["frozen"]
