"""Decides cases in one way: a program of its own, for one way must not slow down another.

Each line that comes in is a JSON list of cases; out goes the CPU time that one took, and what was decided in each.
A way gets cases as it takes them; making them so is not measured.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Callable, Iterator, Mapping
from time import process_time
from typing import Any, Final, Literal

MILIAR: Final = 1_000_000_000
WINNER: Final = "penetap-pemenang"
# What Perbup Balangan 21/2020 has decided next, by SOP, decision and value, in the order of its rows.
FLOWS: Final[Mapping[str, Mapping[str, Mapping[str, str]]]] = {
    "prakualifikasi": {
        "kuorum-peserta": {"terpenuhi": "kuorum-lulus", "kurang": "kuorum-peserta-perpanjangan"},
        "kuorum-peserta-perpanjangan": {"terpenuhi": "kuorum-lulus", "gagal": ""},
        "kuorum-lulus": {"terpenuhi": "", "gagal": ""},
    },
    "tender-seleksi": {
        "adendum": {
            "tanpa-perubahan": "kuorum-penawaran",
            "adendum": "kuorum-penawaran",
            "persetujuan-ppk": "persetujuan-adendum",
        },
        "persetujuan-adendum": {"disetujui": "kuorum-penawaran", "ditolak": "kuorum-penawaran"},
        "kuorum-penawaran": {"terpenuhi": "penetap-pemenang", "kurang": "kuorum-penawaran-perpanjangan"},
        "kuorum-penawaran-perpanjangan": {"terpenuhi": "penetap-pemenang", "gagal": ""},
        "penetap-pemenang": {"pa-kpa": "sanggah", "pokja": "sanggah"},
        "sanggah": {"ada": "", "tidak-ada": ""},
    },
}
# How rule-engine and zen-engine both write these decisions.
EXPRESSIONS: Final = {
    "kuorum-peserta": "jumlah_peserta >= 3 ? 'terpenuhi' : 'kurang'",
    "kuorum-peserta-perpanjangan": "jumlah_peserta_perpanjangan >= 3 ? 'terpenuhi' : 'gagal'",
    "kuorum-lulus": "jumlah_lulus >= 3 ? 'terpenuhi' : 'gagal'",
    "adendum": "('hps' in perubahan_dokumen or 'kak-spesifikasi' in perubahan_dokumen"
    " or 'rancangan-kontrak' in perubahan_dokumen) ? 'persetujuan-ppk'"
    " : ('lainnya' in perubahan_dokumen ? 'adendum' : 'tanpa-perubahan')",
    "persetujuan-adendum": "ppk_setuju_perubahan ? 'disetujui' : 'ditolak'",
    "kuorum-penawaran": "jumlah_penawaran >= 3 ? 'terpenuhi' : 'kurang'",
    "kuorum-penawaran-perpanjangan": "jumlah_penawaran_perpanjangan >= 3 ? 'terpenuhi' : 'gagal'",
    "penetap-pemenang": "pagu > (jenis == 'konsultansi' ? 10000000000 : 100000000000) ? 'pa-kpa' : 'pokja'",
    "sanggah": "ada_sanggah ? 'ada' : 'tidak-ada'",
}
# How CLIPS does.
PATTERNS: Final = {
    "kuorum-peserta": {
        "terpenuhi": "(jumlah_peserta ?n&:(>= ?n 3))",
        "kurang": "(jumlah_peserta ?n&:(< ?n 3))",
    },
    "kuorum-peserta-perpanjangan": {
        "terpenuhi": "(jumlah_peserta_perpanjangan ?n&:(>= ?n 3))",
        "gagal": "(jumlah_peserta_perpanjangan ?n&:(< ?n 3))",
    },
    "kuorum-lulus": {"terpenuhi": "(jumlah_lulus ?n&:(>= ?n 3))", "gagal": "(jumlah_lulus ?n&:(< ?n 3))"},
    "adendum": {
        "tanpa-perubahan": "(perubahan_dokumen)",
        "adendum": "(perubahan_dokumen lainnya)",
        "persetujuan-ppk": "(perubahan_dokumen $?all&:(not (subsetp ?all (create$ lainnya))))",
    },
    "persetujuan-adendum": {"disetujui": "(ppk_setuju_perubahan TRUE)", "ditolak": "(ppk_setuju_perubahan FALSE)"},
    "kuorum-penawaran": {
        "terpenuhi": "(jumlah_penawaran ?n&:(>= ?n 3))",
        "kurang": "(jumlah_penawaran ?n&:(< ?n 3))",
    },
    "kuorum-penawaran-perpanjangan": {
        "terpenuhi": "(jumlah_penawaran_perpanjangan ?n&:(>= ?n 3))",
        "gagal": "(jumlah_penawaran_perpanjangan ?n&:(< ?n 3))",
    },
    "penetap-pemenang": {
        "pa-kpa": "(jenis ?jenis) (pagu ?pagu&:(> ?pagu (ambang ?jenis)))",
        "pokja": "(jenis ?jenis) (pagu ?pagu&:(<= ?pagu (ambang ?jenis)))",
    },
    "sanggah": {"ada": "(ada_sanggah TRUE)", "tidak-ada": "(ada_sanggah FALSE)"},
}
CONSTRUCTS: Final = (
    """(deftemplate kasus
        (slot sop) (slot jenis) (slot pagu (type INTEGER))
        (slot jumlah_peserta (type INTEGER)) (slot jumlah_peserta_perpanjangan (type INTEGER))
        (slot jumlah_lulus (type INTEGER)) (multislot perubahan_dokumen) (slot ppk_setuju_perubahan)
        (slot jumlah_penawaran (type INTEGER)) (slot jumlah_penawaran_perpanjangan (type INTEGER))
        (slot ada_sanggah))""",
    "(deffunction ambang (?jenis) (if (eq ?jenis konsultansi) then 10000000000 else 100000000000))",
)


class Way:
    """One way of deciding. No rival cites, explains or checks anything."""

    def begin(self) -> None:
        """Called before each thousand cases."""

    def given(self, case: Mapping[str, Any]) -> Any:
        """The case as it takes it: answers and package by name."""
        return {"sop": case["sop"], **case.get("paket", {}), **case["fakta"]}

    def decide(self, given: Any) -> Any:
        raise NotImplementedError

    def said(self, answer: Any) -> Mapping[str, str]:
        """The value of each decision."""
        return dict(answer)


class Ifs(Way):
    """Python by hand."""

    def decide(self, given: Mapping[str, Any]) -> dict[str, str]:
        made: dict[str, str] = {}
        if given["sop"] == "prakualifikasi":
            enough = given["jumlah_peserta"] >= 3
            made["kuorum-peserta"] = "terpenuhi" if enough else "kurang"
            if not enough:
                enough = given["jumlah_peserta_perpanjangan"] >= 3
                made["kuorum-peserta-perpanjangan"] = "terpenuhi" if enough else "gagal"
            if enough:
                made["kuorum-lulus"] = "terpenuhi" if given["jumlah_lulus"] >= 3 else "gagal"
            return made
        if not given["perubahan_dokumen"]:
            made["adendum"] = "tanpa-perubahan"
        elif given["perubahan_dokumen"] == ["lainnya"]:
            made["adendum"] = "adendum"
        else:
            made["adendum"] = "persetujuan-ppk"
            made["persetujuan-adendum"] = "disetujui" if given["ppk_setuju_perubahan"] else "ditolak"
        enough = given["jumlah_penawaran"] >= 3
        made["kuorum-penawaran"] = "terpenuhi" if enough else "kurang"
        if not enough:
            enough = given["jumlah_penawaran_perpanjangan"] >= 3
            made["kuorum-penawaran-perpanjangan"] = "terpenuhi" if enough else "gagal"
        if enough:
            limit = 10 * MILIAR if given["jenis"] == "konsultansi" else 100 * MILIAR
            made["penetap-pemenang"] = "pa-kpa" if given["pagu"] > limit else "pokja"
            made["sanggah"] = "ada" if given["ada_sanggah"] else "tidak-ada"
        return made


class RuleEngine(Way):
    """rule-engine: an expression a decision, with the way from one to the next in Python, for it knows none."""

    def __init__(self) -> None:
        from rule_engine import Rule

        self.rules = {decision: Rule(text) for decision, text in EXPRESSIONS.items()}

    def decide(self, given: Mapping[str, Any]) -> dict[str, str]:
        flow = FLOWS[given["sop"]]
        decision, made = next(iter(flow)), {}
        while decision:
            made[decision] = value = self.rules[decision].evaluate(given)
            decision = flow[decision][value]
        return made


class Zen(Way):
    """zen-engine: a decision model for each SOP, of a single node, which is its fastest."""

    def __init__(self) -> None:
        from zen import ZenEngine

        self.models = {sop: ZenEngine().create_decision(json.dumps(self.model(sop))) for sop in FLOWS}

    def model(self, sop: str) -> dict[str, Any]:
        reached: dict[str, list[str]] = {}
        for decision, values in FLOWS[sop].items():
            for value, following in values.items():
                reached.setdefault(following, []).append(f"$['{decision}'] == '{value}'")
        expressions = [
            {
                "id": name,
                "key": name,
                "value": f"{' or '.join(reached.get(name, ['true']))} ? ({EXPRESSIONS[name]}) : null",
            }
            for name in FLOWS[sop]
        ]
        return build_zen_model(sop, expressions)

    def decide(self, given: dict[str, Any]) -> Any:
        return self.models[given["sop"]].evaluate(given)["result"]


class ZenCall(Way):
    """zen-engine: one call for one decision, who names the winner."""

    def __init__(self) -> None:
        from zen import ZenEngine

        expression = {"id": WINNER, "key": WINNER, "value": EXPRESSIONS[WINNER]}
        model = build_zen_model(WINNER, [expression])
        self.decision = ZenEngine().create_decision(json.dumps(model))

    def given(self, case: Mapping[str, Any]) -> Any:
        return case["paket"]

    def decide(self, given: dict[str, Any]) -> Any:
        return self.decision.evaluate(given)["result"]


def build_zen_model(node_id: str, expressions: list[dict[str, str]]) -> dict[str, Any]:
    """Return a decision model with all expressions in one node."""
    kinds = {"masuk": "inputNode", node_id: "expressionNode", "keluar": "outputNode"}
    nodes: list[dict[str, Any]] = []
    for name, kind in kinds.items():
        nodes.append({"id": name, "name": name, "type": kind, "content": {}})
    nodes[1]["content"] = {"expressions": expressions}
    edges = []
    for source, target in (("masuk", node_id), (node_id, "keluar")):
        edges.append({"id": source, "sourceId": source, "targetId": target})
    return {"nodes": nodes, "edges": edges}


class Clips(Way):
    """clipspy: CLIPS itself, in C, which tells Python what it decides."""

    def __init__(self) -> None:
        self.environments: list[Any] = []  # kept: one that goes writes to standard output

    def begin(self) -> None:
        """Anew: clipspy 1.0.6 holds on to every fact that Python asserts, and is slower with each."""
        import clips

        self.symbol = clips.Symbol
        self.made: dict[str, str] = {}
        self.environment = clips.Environment()
        self.environments.append(self.environment)
        self.environment.define_function(self.made.__setitem__, "catat")
        for construct in (*CONSTRUCTS, *self.rules()):
            self.environment.build(construct)
        self.template = self.environment.find_template("kasus")

    def rules(self) -> Iterator[str]:
        for sop, flow in FLOWS.items():
            yield f"(defrule {sop} (kasus (sop {sop})) => (assert (lanjut {next(iter(flow))})))"
            for decision, values in flow.items():
                for value, following in values.items():
                    when = f"(lanjut {decision}) (kasus {PATTERNS[decision][value]})"
                    then = f"(catat {decision} {value}) (assert (lanjut {following}))"
                    yield f"(defrule {decision}-{value} {when} => {then})"

    def given(self, case: Mapping[str, Any]) -> Any:
        return {name: self.symbolic(value) for name, value in super().given(case).items()}

    def symbolic(self, value: Any) -> Any:
        if isinstance(value, list):
            return [self.symbolic(part) for part in value]
        return self.symbol(value) if isinstance(value, str) else value

    def decide(self, given: Mapping[str, Any]) -> dict[str, str]:
        self.made.clear()
        self.environment.reset()
        self.template.assert_fact(**given)
        self.environment.run()
        return self.made.copy()


class Host(Way):
    """durable-rules as its documentation shows it, with its own Host."""

    def __init__(self) -> None:
        from durable.lang import get_host, item, m, ruleset, when_all

        conditions = {
            "kuorum-peserta": {"terpenuhi": m.jumlah_peserta >= 3, "kurang": m.jumlah_peserta < 3},
            "kuorum-peserta-perpanjangan": {
                "terpenuhi": m.jumlah_peserta_perpanjangan >= 3,
                "gagal": m.jumlah_peserta_perpanjangan < 3,
            },
            "kuorum-lulus": {"terpenuhi": m.jumlah_lulus >= 3, "gagal": m.jumlah_lulus < 3},
            "adendum": {
                "tanpa-perubahan": m.jumlah_perubahan == 0,
                "adendum": (m.jumlah_perubahan > 0) & m.perubahan_dokumen.allItems(item == "lainnya"),
                "persetujuan-ppk": m.perubahan_dokumen.anyItem(item != "lainnya"),
            },
            "persetujuan-adendum": {
                "disetujui": m.ppk_setuju_perubahan == True,  # noqa: E712
                "ditolak": m.ppk_setuju_perubahan == False,  # noqa: E712
            },
            "kuorum-penawaran": {"terpenuhi": m.jumlah_penawaran >= 3, "kurang": m.jumlah_penawaran < 3},
            "kuorum-penawaran-perpanjangan": {
                "terpenuhi": m.jumlah_penawaran_perpanjangan >= 3,
                "gagal": m.jumlah_penawaran_perpanjangan < 3,
            },
            "penetap-pemenang": {
                "pa-kpa": (m.jenis == "konsultansi") & (m.pagu > 10 * MILIAR)
                | (m.jenis != "konsultansi") & (m.pagu > 100 * MILIAR),
                "pokja": (m.jenis == "konsultansi") & (m.pagu <= 10 * MILIAR)
                | (m.jenis != "konsultansi") & (m.pagu <= 100 * MILIAR),
            },
            "sanggah": {"ada": m.ada_sanggah == True, "tidak-ada": m.ada_sanggah == False},  # noqa: E712
        }
        self.made: dict[str, str] = {}
        for sop, flow in FLOWS.items():
            with ruleset(sop):
                for decision, values in flow.items():
                    first = decision == next(iter(flow))
                    for value, following in values.items():
                        reached = [] if first else [m.lanjut == decision]
                        when_all(*reached, conditions[decision][value])(self.deciding(decision, value, following))
        self.host = get_host()

    def deciding(self, decision: str, value: str, following: str) -> Callable[[Any], None]:
        def decide(c: Any) -> None:
            self.made[decision] = value
            if following:
                c.assert_fact({"lanjut": following})

        return decide

    def given(self, case: Mapping[str, Any]) -> Any:
        facts = super().given(case)
        changes = facts.get("perubahan_dokumen", [])
        return facts.pop("sop"), {**facts, "jumlah_perubahan": len(changes)}

    def decide(self, given: tuple[str, dict[str, Any]]) -> dict[str, str]:
        self.made.clear()
        self.host.assert_fact(*given)
        self.host.delete_state(given[0])
        return self.made.copy()


class Evaluator(Way):
    """Ours: an evaluator, with the whole trace of what fired and why."""

    def __init__(self, name: Literal["plain", "durable"], *, reuse: bool = True) -> None:
        from pbj_rules import Engine
        from pbj_rules.engine.evaluation.memory import memory_of

        self.engine = Engine.default(evaluator=name)
        vars(self.engine.evaluator)["reuse"] = reuse
        self.memory_of = memory_of

    def given(self, case: Mapping[str, Any]) -> Any:
        return self.engine.program(case["sop"]), self.engine.read(case)

    def decide(self, given: Any) -> Any:
        program, case = given
        return self.engine.evaluator.run(program, self.memory_of(case, self.engine.regulation))

    def said(self, answer: Any) -> Mapping[str, str]:
        decided = {}
        for firing in answer.firings:
            branch = firing.rule.branch
            # A branch with `dicatat: tidak` only passes its row by: no result shows it as a decision.
            if branch is not None and branch.dicatat:
                decided[firing.rule.decision.id] = branch.nilai
        return decided


class Json(Way):
    """Ours, whole: a mapping that nobody has checked becomes JSON text with everything that a result says."""

    def __init__(self, name: Literal["plain", "durable"]) -> None:
        from pbj_rules import Engine

        self.engine = Engine.default(evaluator=name)

    def given(self, case: Mapping[str, Any]) -> Any:
        return case

    def decide(self, given: Mapping[str, Any]) -> str:
        return self.engine.evaluate(given).to_json()

    def said(self, answer: str) -> Mapping[str, str]:
        return {decision["id"]: decision["nilai"] for decision in json.loads(answer)["keputusan"]}


class Calls(Way):
    """Ours, one `decide` for each decision, with the way from one to the next in Python, as for rule-engine."""

    def __init__(self) -> None:
        from pbj_rules import Engine

        self.engine = Engine.default()

    def given(self, case: Mapping[str, Any]) -> Any:
        return case

    def decide(self, given: Mapping[str, Any]) -> dict[str, str]:
        flow = FLOWS[given["sop"]]
        decision, made = next(iter(flow)), {}
        while decision:
            made[decision] = self.engine.decide(decision, given).nilai
            decision = flow[decision][made[decision]]
        return made


class SingleCall(Calls):
    """Ours, one `decide` for one decision, who names the winner."""

    def decide(self, given: Mapping[str, Any]) -> dict[str, str]:
        return {WINNER: self.engine.decide(WINNER, given).nilai}


WAYS: Final[Mapping[str, Callable[[], Way]]] = {
    "hand-written ifs": Ifs,
    "rule-engine": RuleEngine,
    "zen-engine": Zen,
    "clipspy": Clips,
    "durable-rules' Host": Host,
    "plain with reuse": lambda: Evaluator("plain"),
    "durable with reuse": lambda: Evaluator("durable"),
    "plain without reuse": lambda: Evaluator("plain", reuse=False),
    "durable without reuse": lambda: Evaluator("durable", reuse=False),
    "decide, call by call": Calls,
    "one call of zen-engine": ZenCall,
    "one Engine.decide": SingleCall,
    "plain, to JSON text": lambda: Json("plain"),
    "durable, to JSON text": lambda: Json("durable"),
}


def serve_cases(way: Way) -> None:
    for line in sys.stdin:
        way.begin()
        given = [way.given(case) for case in json.loads(line)]
        before = process_time()
        answers = [way.decide(one) for one in given]
        took = process_time() - before
        print(json.dumps([took / len(given), [way.said(answer) for answer in answers]]), flush=True)


if __name__ == "__main__":
    serve_cases(WAYS[sys.argv[1]]())
