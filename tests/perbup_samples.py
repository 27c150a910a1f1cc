"""The shipped samples that the Perbup alone decides; the others name a later law."""

from __future__ import annotations

from typing import Final

from pbj_rules.runtime.resources import cases_in, samples_directory

PERBUP_SAMPLES: Final = [
    path for path in cases_in(samples_directory()) if "\nregulasi: " not in path.read_text(encoding="utf-8")
]
