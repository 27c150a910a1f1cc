"""The shipped samples by name; most are asked about only in the long trials."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from tests.support.perbup_samples import PERBUP_SAMPLES
from tests.support.trials import subset

PATHS = {f"{path.parent.name}/{path.stem}": path for path in PERBUP_SAMPLES}
OF_ONE_SOP = [name for name in PATHS if not name.startswith("proses-utama/")]
FEW = 6  # one of so many is asked about every day


def mostly_long(names: Iterable[str]) -> list[Any]:
    """The names as parameters of a test, all but a few of them for the long trials."""
    return subset(names, slice(None, None, FEW))
