"""The shipped samples that the Perbup alone decides; the others name a later law."""

from __future__ import annotations

import re
from typing import Any, Final

from pbj_rules.runtime.resources import cases_in, samples_directory
from tests.support.yaml_files import load_yaml

_LATER_LAW: Final = re.compile(r"^regulasi: (?!perbup-balangan-21-2020\b)", re.MULTILINE)
PERBUP_SAMPLES: Final = [
    path for path in cases_in(samples_directory()) if not _LATER_LAW.search(path.read_text(encoding="utf-8"))
]
APPROVED_REPORT: Final = "laporan-pemilihan/laporan-langsung-disahkan"
RETURNED_REPORT: Final = "laporan-pemilihan/laporan-dikembalikan-lalu-disahkan"


def read_answers(sample: str) -> dict[str, Any]:
    """Return a sample's answers. Unlike typed ones, they still reach its end after the SOP has gained a question."""
    return load_yaml((samples_directory() / f"{sample}.yaml").read_bytes())["fakta"]
