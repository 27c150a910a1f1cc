"""Copies of the shipped rules in which one thing is changed."""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterable
from functools import cache
from pathlib import Path

from attrs import evolve

from pbj_rules.engine.regulation.decisions import Branch, Decision
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.runtime.resources import DEFAULT_REGULATION, rules_directory
from tests.support.yaml_files import dump_yaml, load_yaml

SHIPPED = rules_directory() / DEFAULT_REGULATION


def spoilt(folder: Path, file: str, *changes: tuple[str, str]) -> Path:
    """A copy of the rules in ``folder``, with words of one file replaced where they first stand."""
    rules = Path(shutil.copytree(SHIPPED, folder))
    reword(rules / file, *changes)
    return rules


def excerpt(folder: Path, *tables: str) -> Path:
    """A copy of the rules with only these tables and no checks or deadlines: it loads and proves much faster."""
    folder.mkdir(parents=True)
    for name, text in read_excerpt(tables).items():
        (folder / name).write_text(text, encoding="utf-8")
    return folder


@cache
def read_excerpt(tables: tuple[str, ...]) -> dict[str, str]:
    names = (*tables, "regulasi.yaml", "naskah.txt", "peran.yaml", "dokumen.yaml", "fakta.yaml", "parameter.yaml")
    files = {name: (SHIPPED / name).read_text(encoding="utf-8") for name in names}
    sops = [table.removesuffix(".yaml").partition("-")[2] for table in tables]
    anomalies = []
    for anomaly in load_yaml((SHIPPED / "anomali.yaml").read_bytes())["anomali"]:
        rows = [row for row in anomaly["baris"] if row.partition("/")[0] in sops]
        if rows or any(anomaly["id"] in text for text in files.values()):
            anomalies.append(anomaly | {"baris": rows or [f"{sops[0]}/1"]})
    return files | {"anomali.yaml": dump_yaml({"anomali": anomalies})}


def spoilt_table(folder: Path, table: str, *changes: tuple[str, str], beside: Iterable[str] = ()) -> Path:
    """As `spoilt`, with only this table and those ``beside`` it, such as one that it copies a paper from."""
    reword(excerpt(folder, table, *beside) / table, *changes)
    return folder


def read_rule_file(file: Path) -> str:
    """Return a file's text without the generated comments that name an outcome's papers."""
    return re.sub(r" # (?:memicu|dinyatakan dalam) naskah .*", "", file.read_text(encoding="utf-8"))


def reword(file: Path, *changes: tuple[str, str]) -> None:
    """Replaces words of a file where they first stand."""
    text = read_rule_file(file)
    for old, new in changes:
        assert old in text, f"{file.name} no longer holds {old!r}"
        text = text.replace(old, new, 1)
    file.write_text(text, encoding="utf-8")


def with_branches(regulation: Regulation, row: Row, number: int, branches: Iterable[Branch]) -> Regulation:
    """The regulation with other branches in one decision."""
    decision = evolve(row.keputusan[number], cabang=tuple(branches))
    decisions = (*row.keputusan[:number], decision, *row.keputusan[number + 1 :])
    sop = regulation.sop[row.id.partition("/")[0]]
    sop = evolve(sop, baris={**sop.baris, row.label: evolve(row, keputusan=decisions)})
    return evolve(regulation, sop={**regulation.sop, sop.id: sop})


def decisions_of(regulation: Regulation) -> list[tuple[Row, int, Decision]]:
    return [(row, number, it) for row in regulation.rows() for number, it in enumerate(row.keputusan)]
