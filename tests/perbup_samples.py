"""The shipped samples that the Perbup alone decides; the others name a later law."""

from __future__ import annotations

import re
from typing import Final

from pbj_rules.runtime.resources import cases_in, samples_directory

_LATER_LAW: Final = re.compile(r"^regulasi: (?!perbup-balangan-21-2020\b)", re.MULTILINE)
PERBUP_SAMPLES: Final = [
    path for path in cases_in(samples_directory()) if not _LATER_LAW.search(path.read_text(encoding="utf-8"))
]
