"""The example of a mistake, and of what is lawful, for each check."""

from pathlib import Path
from typing import Any

from pbj_rules import Case
from tests.documents.checks.packages import changed
from tests.support.yaml_files import load_yaml

EXAMPLES = load_yaml((Path(__file__).parent / "contoh.yaml").read_text(encoding="utf-8"))


def case_of(example: dict[str, Any]) -> Case:
    return changed(example["kasus"], example.get("ubah", {}), tuple(example.get("hapus", ())))
