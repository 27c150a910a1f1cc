"""The packages that the book's cases are about, and the answers that they may give."""

from __future__ import annotations

from datetime import date, timedelta
from pathlib import Path
from typing import Any

from attrs import frozen

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.regulation.vocabulary import Fact
from pbj_rules.runtime.resources import rules_directory
from tests.support.yaml_files import load_yaml

_FILE = load_yaml(Path(__file__).with_name("stories.yaml").read_text(encoding="utf-8"))
LAWS: dict[str, dict[str, Any]] = _FILE["laws"]
NEEDS: dict[str, dict[str, Any]] = _FILE["needs"]
RULED_OUT: dict[str, list[str]] = _FILE["ruled_out"]
CAUSES: dict[str, str] = _FILE["causes"]
_EXTENDED = "_perpanjangan"


@frozen
class Story:
    """A package that starts in an SOP. Without a ``kind`` there is no package; ``law`` limits it to one law."""

    sop: str
    kind: str = ""
    ceiling: int = 0
    method: str = ""
    buyer: str = ""
    law: str = ""
    day: date | None = None

    @property
    def net_estimate(self) -> int:
        """The HPS before VAT."""
        return self.ceiling * 8 // 10

    def get_day(self, law: str) -> date:
        return self.day or LAWS[law]["day"]

    def start_case(self, law: str) -> dict[str, Any]:
        """Return a case with what the decisions read of the package, and no answers."""
        case = {"kasus": "buku", "sop": self.sop, "regulasi": law, "tanggal": self.get_day(law)}
        case["paket"] = {}
        if self.kind:
            estimate = self.net_estimate * (100 + LAWS[law]["vat"]) // 100
            case["paket"] = {"jenis": self.kind, "pagu": self.ceiling, "hps": estimate}
        if self.method:
            case["paket"]["metode"] = self.method
        if self.buyer:
            case["isian"] = {"surat-pesanan": {"pelaksana": self.buyer}}
        return case

    def list_answers(self, fact: Fact, law: str) -> list[Any]:
        """Return the answers to try, the ordinary one first."""
        listed = _FILE["answers"] | _FILE["answers_in"].get(self.sop, {})
        if fact.tipe.value == "tanggal":
            offsets = listed.get(fact.id, [0] if fact.wajib else [None, 0])
            return [None if days is None else self.get_day(law) + timedelta(days) for days in offsets]
        if fact.id in listed:
            return listed[fact.id]
        if fact.tipe.value == "ya-tidak":
            return [True, False]
        assert fact.nilai, f"list some answers to `{fact.id}` in stories.yaml"
        return list(fact.nilai)

    def list_possible_answers(self, fact: Fact, law: str, case: Case) -> list[Any]:
        """Return the answers to try that can be true after those of a case, the ordinary one first."""
        possible = []
        for answer in self.list_answers(fact, law):
            value = tuple(answer) if isinstance(answer, list) else answer
            if self.agrees(case, fact.id, value):
                possible.append(value)
        return possible

    def agrees(self, case: Case, fact: str, answer: Any) -> bool:
        """Return whether an answer can be true after the earlier ones."""
        if fact.endswith(_EXTENDED):  # nobody withdraws during an extension
            return answer >= case.fakta[fact.removesuffix(_EXTENDED)][0]
        needed = NEEDS.get(answer, {})
        return all(case.fakta.get(earlier) == (value,) for earlier, value in needed.items())


def list_deciding_sops() -> list[str]:
    """Return the SOPs that decide something under some law. Reading the files spares collection the loading of laws."""
    sops = set()
    for file in rules_directory().glob("*/*.yaml"):
        text = file.read_text(encoding="utf-8")
        if "cabang:" not in text:  # parsing the checks would take longest
            continue
        for table in _list_tables(load_yaml(text)):
            if any("keputusan" in row for row in table.get("baris", ())):
                sops.add(table["sop"])
    return sorted(sops)


def _list_tables(rule_file: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the table that a file is, or those that it changes as an amendment or a layer."""
    if isinstance(rule_file.get("sop"), str):
        return [rule_file]
    tables = list(rule_file.get("sop", ()))
    for point in rule_file.get("pengecualian", ()):
        tables += point.get("ubah", {}).get("sop", ())
    return tables


STORIES = tuple(Story(**story) for story in _FILE["stories"])
CHAPTERS = list_deciding_sops()
