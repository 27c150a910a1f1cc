"""The fee procedure of `fee-rules/` in each engine. As a program it works like `deciding.py`, in one of these ways."""

from __future__ import annotations

import json
import sys
from collections.abc import Callable, Mapping
from datetime import date, timedelta
from functools import partial
from itertools import pairwise
from pathlib import Path
from typing import Any, Final, Literal

from benchmarks.deciding import Way, serve_cases

RULES: Final = Path(__file__).with_name("fee-rules")
RATE: Final = 500
FREE_UP_TO: Final = 10_000
WORKING_DAYS: Final = 10
HOLIDAYS: Final = ("2026-12-24", "2026-12-25", "2027-01-01", "2027-01-05")  # all that a request of December meets
ZEN_EXPRESSIONS: Final = {
    "lembar": "sum(map(butir, #.dikecualikan ? 0 : #.lembar))",
    "biaya": f"$.lembar * {RATE}",
    "batas": "filter(map([1..21], d(tanggal).add(#, 'd')), "
    f"#.weekday() < 6 and #.format('%Y-%m-%d') not in {list(HOLIDAYS)})[{WORKING_DAYS - 1}].format('%Y-%m-%d')",
    "pungutan": f"$.biaya > {FREE_UP_TO} ? 'ditagih' : 'gratis'",
    "pembayaran": "$.pungutan == 'ditagih' ? (lunas ? 'dibayar' : 'tidak-dibayar') : null",
}


def count_sheets(items: list[dict[str, Any]]) -> int:
    sheets = 0
    for item in items:
        if not item["dikecualikan"]:
            sheets += item["lembar"]
    return sheets


def find_deadline(received: str) -> str:
    day = date.fromisoformat(received)
    left = WORKING_DAYS
    while left:
        day += timedelta(days=1)
        if day.weekday() < 5 and day.isoformat() not in HOLIDAYS:
            left -= 1
    return day.isoformat()


class FeeWay(Way):
    """A way that takes a flat request. Its answer has the sheets, the fee, the deadline and the decisions."""

    def given(self, case: Mapping[str, Any]) -> Any:
        return {"tanggal": case["tanggal"], **case["permintaan"], **case["fakta"]}


class FeeByHand(FeeWay):
    """Python by hand, whose answers all others must give."""

    def decide(self, given: Mapping[str, Any]) -> dict[str, Any]:
        sheets = count_sheets(given["butir"])
        amount = sheets * RATE
        answer = {"lembar": sheets, "biaya": amount, "batas": find_deadline(given["tanggal"])}
        if amount <= FREE_UP_TO:
            return {**answer, "pungutan": "gratis"}
        if given["lunas"]:
            return {**answer, "pungutan": "ditagih", "pembayaran": "dibayar"}
        return {**answer, "pungutan": "ditagih", "pembayaran": "tidak-dibayar"}


class FeeInZen(FeeWay):
    """zen-engine: one node of expressions, which also counts the working days."""

    def __init__(self) -> None:
        from zen import ZenEngine

        expressions = []
        for name, text in ZEN_EXPRESSIONS.items():
            expressions.append({"id": name, "key": name, "value": text})
        nodes = [
            {"id": "masuk", "name": "masuk", "type": "inputNode", "content": {}},
            {"id": "biaya", "name": "biaya", "type": "expressionNode", "content": {"expressions": expressions}},
            {"id": "keluar", "name": "keluar", "type": "outputNode", "content": {}},
        ]
        edges = []
        for source, target in pairwise(nodes):
            edges.append({"id": source["id"], "sourceId": source["id"], "targetId": target["id"]})
        self.model = ZenEngine().create_decision(json.dumps({"nodes": nodes, "edges": edges}))

    def decide(self, given: dict[str, Any]) -> Any:
        return self.model.evaluate(given)["result"]


class FeeInDurable(FeeWay):
    """durable-rules with its own Host. Its conditions cannot add up a list or count days, so its actions do."""

    def __init__(self) -> None:
        from durable.lang import c, get_host, m, ruleset, when_all

        self.answer: dict[str, Any] = {}
        is_billed = m.pungutan == "ditagih"
        with ruleset("informasi"):
            when_all(+m.tanggal)(self._read_request)
            when_all(+m.lembar)(self._compute_fee)
            when_all(m.biaya > FREE_UP_TO)(self._bill)
            when_all(m.biaya <= FREE_UP_TO)(self._record("pungutan", "gratis"))
            for is_paid, outcome in ((True, "dibayar"), (False, "tidak-dibayar")):
                when_all(c.bill << is_billed, c.request << (m.lunas == is_paid))(self._record("pembayaran", outcome))
        self.host = get_host()

    def _read_request(self, context: Any) -> None:
        self.answer["batas"] = find_deadline(context.m.tanggal)
        self._infer(context, "lembar", count_sheets(context.m.butir))

    def _compute_fee(self, context: Any) -> None:
        self._infer(context, "biaya", context.m.lembar * RATE)

    def _bill(self, context: Any) -> None:
        self._infer(context, "pungutan", "ditagih")

    def _infer(self, context: Any, name: str, value: object) -> None:
        self.answer[name] = value
        context.assert_fact({name: value})

    def _record(self, decision: str, outcome: str) -> Callable[[Any], None]:
        def record(_context: Any) -> None:
            self.answer[decision] = outcome

        return record

    def decide(self, given: Mapping[str, Any]) -> dict[str, Any]:
        self.answer = {}
        self.host.assert_fact("informasi", given)
        self.host.delete_state("informasi")
        return self.answer


class FeeInOurs(Way):
    """Ours: `Engine.evaluate`, with its whole result. ``is_read``: the case is validated before the clock starts."""

    def __init__(self, evaluator: Literal["plain", "durable"], *, is_read: bool) -> None:
        from pbj_rules import Engine

        self.engine = Engine.default(RULES, evaluator=evaluator)
        self.is_read = is_read

    def given(self, case: Mapping[str, Any]) -> Any:
        if self.is_read:
            return self.engine.read(case)
        return case

    def decide(self, given: Any) -> Any:
        return self.engine.evaluate(given)

    def said(self, answer: Any) -> dict[str, Any]:
        decisions = json.loads(answer.to_json())["keputusan"]
        facts = decisions[0]["fakta"]
        values = {name: facts[name] for name in ("lembar", "biaya", "batas")}
        for decision in decisions:
            values[decision["id"]] = decision["nilai"]
        return values


FEE_WAYS: Final[Mapping[str, Callable[[], Way]]] = {
    "zen-engine": FeeInZen,
    "bare durable-rules": FeeInDurable,
    "plain, already read": partial(FeeInOurs, "plain", is_read=True),
    "durable, already read": partial(FeeInOurs, "durable", is_read=True),
    "plain, from a mapping": partial(FeeInOurs, "plain", is_read=False),
    "durable, from a mapping": partial(FeeInOurs, "durable", is_read=False),
}


if __name__ == "__main__":
    serve_cases(FEE_WAYS[sys.argv[1]]())
