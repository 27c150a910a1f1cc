"""`frozen` of attrs for classes of which a start makes a hundred, and their objects by the thousand from the cache.

Without slots and a `repr` both take half the time. Classes with cached properties need the slots: see `Office`.
"""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

import attrs

if TYPE_CHECKING:
    from attrs import frozen
else:
    frozen = partial(attrs.frozen, slots=False, repr=False)

__all__ = ["frozen"]
