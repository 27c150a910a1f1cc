"""``pbj prove``: proves that the rules leave nothing open, or shows the cases that they leave open."""

from __future__ import annotations

import argparse
import sys
from collections import Counter
from collections.abc import Collection, Mapping
from functools import reduce
from pathlib import Path
from typing import Any

from attrs import evolve
from rich.console import Console
from rich.text import Text

from pbj_rules.audit.proofs.periods import PeriodProof, prove_periods
from pbj_rules.audit.proofs.prover import Gap, Literal, Overlap, Proof, Prover, Trap
from pbj_rules.cli.argument_parser import Parser
from pbj_rules.cli.naming import add_rules_options, chosen_rules, law_over
from pbj_rules.cli.screen import print_json, screen
from pbj_rules.engine.analysis.enumerating import Enumeration
from pbj_rules.engine.case.writer import write_cases
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from pbj_rules.engine.language.saying import say, say_value
from pbj_rules.engine.language.tree import And, Source
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.decisions import CASE_FACTS, Decision
from pbj_rules.engine.regulation.derivations import list_derived
from pbj_rules.engine.regulation.library import Library
from pbj_rules.engine.regulation.loading import survey_regulation
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.engine.regulation.vocabulary import Fact
from pbj_rules.errors import EvaluationError, RuleError
from pbj_rules.office.parts import OfficeParts
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["arguments", "run"]

_FREE_VALUES = (
    "Fakta hitungan dicoba dengan setiap nilai, juga yang tidak mungkin dihasilkannya; hitungannya sendiri tidak "
    "dibuktikan: {}. Ujilah dengan `pbj test`."
)


def arguments(command: Parser) -> None:
    command.description = (
        "Membuktikan dengan mencoba setiap nilai yang dapat membuat perbedaan: untuk setiap keputusan\n"
        "tepat satu cabang berlaku, setiap baris terjangkau, setiap jalan berakhir. Setiap temuan disertai\n"
        "kasusnya. Celah menurut bunyi teks apa adanya dilaporkan terpisah.\n"
        "Tanpa --rules dan --regulasi, prosedur nasional yang berlaku pada --tanggal ikut dibuktikan."
    )
    command.epilog = "Status keluar: 0 tuntas, 1 ada temuan, 2 folder aturan tidak dapat dibaca."
    add_rules_options(command)
    command.add_argument("--json", action="store_true", help="sebagai JSON")
    command.add_argument("--out", metavar="FOLDER", help="tulis kasus setiap temuan ke folder ini")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Proves the rules of a folder. Returns 1 where something was found."""
    regulation, problems = survey_regulation(*chosen_rules(options, office))
    proof = Prover(regulation, Enumeration(regulation)).prove(problems)
    laws = dict.fromkeys(regulation.sop, regulation)
    if not problems and (national := _load_national(regulation, options, office)) is not None:
        proof = proof.join(Prover(national, Enumeration(national)).prove((), skip=regulation.sop))
        laws = dict.fromkeys(national.sop, national) | laws
    periods = _prove_changes(regulation, options, office) if not problems else []
    whole = reduce(Proof.join, (one.proof for one in periods), proof)
    proved = (*laws.values(), *(period.regulation for period in periods))
    calculated = list(dict.fromkeys(name for law in proved for name in law.list_calculated()))
    if options.out is not None:
        write_cases(_cases(whole), Path(options.out))
    if options.json:
        print_json(_as_json(whole) | ({"hitungan_tidak_dibuktikan": calculated} if calculated else {}))
    else:
        if added := [name for name in laws if name not in regulation.sop]:
            screen().print(Text(f"Termasuk prosedur nasional menurut {laws[added[0]].id}: {', '.join(added)}."))
        if inferred := [one.id for one in regulation.fakta.values() if one.condition and not one.lookups and one.baris]:
            screen().print(Text(f"Fakta turunan dibuktikan menurut kondisinya: {', '.join(inferred)}."))
        if calculated:
            screen().print(Text(_FREE_VALUES.format(", ".join(calculated))))
        _Report(proof, laws, screen()).show()
        for one in periods:
            law = one.regulation
            since = f" sejak {tanggal_panjang(law.sejak)}" if law.sejak else ""
            verdict = "tuntas" if one.proof.tuntas else "tidak tuntas"
            screen().print(Text(f"\nPerubahan kantor{since}, di atas {law.id}: {verdict}", style="bold"))
            _Report(one.proof, dict.fromkeys(law.sop, law), screen()).show()
        _Report(whole, laws, screen()).verdict()
        if options.out is not None:
            print(f"{len(_cases(whole))} kasus ditulis ke {options.out}")
    return 0 if whole.tuntas else 1


def _prove_changes(regulation: Regulation, options: argparse.Namespace, office: OfficeParts) -> list[PeriodProof]:
    """Prove every period of an office's changes, without repeating the counts and the literal findings."""
    if not regulation.periode and not any(one.is_formal for one in regulation.setelan.values()):
        return []
    folder, *over = chosen_rules(options, office)
    library = office.library if options.rules is None and options.regulasi is None else Library([folder], over)
    proofs = (one for one in prove_periods(library) if one.regulation.versi != regulation.versi)
    return [evolve(one, proof=evolve(one.proof, keputusan=0, baris=0, harfiah=())) for one in proofs]


def _load_national(regulation: Regulation, options: argparse.Namespace, office: OfficeParts) -> Regulation | None:
    """Return the law that the office's cases are referred to, unless the command names the rules to prove."""
    if options.rules is not None or options.regulasi is not None:
        return None
    try:
        return next((office.engine.regulations[name] for name in law_over(regulation, options, office)), None)
    except RuleError:  # an office's overlay need not fit every layer
        why = "aturannya tidak dapat dimuat; sebabnya ditunjukkan `pbj prove --regulasi berlaku`"
        print(f"Catatan: prosedur nasional belum dibuktikan, karena {why}.", file=sys.stderr)
        return None


def _as_json(proof: Proof) -> dict[str, Any]:
    return {
        "tuntas": proof.tuntas,
        "celah": [{"baris": gap.row.id, "contoh": gap.kasus} for gap in proof.celah],
        "tumpang_tindih": [
            {"baris": overlap.row.id, "cabang": list(overlap.cabang), "contoh": overlap.kasus}
            for overlap in proof.tumpang_tindih
        ],
        "tak_terjangkau": [{"baris": found.row.id, "cabang": found.cabang} for found in proof.tak_terjangkau],
        "buntu": [{"baris": trap.row.id, "contoh": trap.kasus} for trap in proof.buntu],
        "kesalahan": [str(problem) for problem in proof.muatan],
        "harfiah": [
            {
                "baris": found.row.id,
                "keputusan": found.decision.id,
                "jenis": _literal_kind(found),
                "nilai": list(found.nilai),
                "anomali": list(_anomalies(found.decision)),
                "bacaan": found.bacaan,
                "tunggal": found.tunggal,
                "contoh": found.kasus,
            }
            for found in proof.harfiah
        ],
    }


def _literal_kind(found: Literal) -> str:
    return "tumpang-tindih" if found.nilai else "celah"


def _anomalies(decision: Decision) -> tuple[str, ...]:
    return decision.harfiah.anomali if decision.harfiah is not None else ()


def _cases(proof: Proof) -> list[tuple[str, Mapping[str, Any]]]:
    """Every case with what it shows."""
    findings: list[tuple[str, Gap | Overlap | Trap | Literal]] = [
        *(("celah: tidak ada cabang yang berlaku", gap) for gap in proof.celah),
        *(("tumpang tindih: dua cabang berlaku sekaligus", overlap) for overlap in proof.tumpang_tindih),
        *(("jalan buntu: tidak ada jawaban yang mengakhirinya", trap) for trap in proof.buntu),
        *((f"{_literal_kind(found)} menurut bunyi teks; bacaan: {found.bacaan}", found) for found in proof.harfiah),
    ]
    cases, seen = list[tuple[str, Mapping[str, Any]]](), Counter[str]()
    for what, found in findings:
        name = found.kasus["kasus"]
        seen[name] += 1  # a row may fail in several periods
        case = {**found.kasus, "kasus": f"{name}-ke-{seen[name]}"} if seen[name] > 1 else found.kasus
        cases.append((f"Baris {found.row.id}, {what}.", case))
    return cases


class _Report:
    """What a person sees."""

    def __init__(self, proof: Proof, laws: Mapping[str, Regulation], console: Console) -> None:
        self.proof, self.laws, self.console = proof, laws, console

    def show(self) -> None:
        proof = self.proof
        for gap in proof.celah:
            self.finding("CELAH", gap.row, f"{gap.decision.judul}: tidak ada cabang yang berlaku")
            self.case(gap.kasus, gap.decision)
        for overlap in proof.tumpang_tindih:
            rules = " dan ".join(f"`{rule}`" for rule in overlap.cabang)
            self.finding("TUMPANG TINDIH", overlap.row, f"{overlap.decision.judul}: {rules} berlaku bersamaan")
            self.case(overlap.kasus, overlap.decision)
        for found in proof.tak_terjangkau:
            what = "tidak ada kasus yang sampai di baris ini"
            if found.cabang is not None:
                what = f"cabang `{found.cabang}` tidak pernah berlaku"
            self.finding("TAK TERJANGKAU", found.row, what)
        for trap in proof.buntu:
            self.finding("BUNTU", trap.row, "tidak ada jawaban yang membawa kasus ini keluar dari putarannya")
            self.case(trap.kasus, None)
        if proof.muatan:
            self.console.print(Text("Kesalahan berkas aturan (pbj check):", style="bold red"))
            for problem in proof.muatan:
                self.console.print(Text(f"  {problem}"))
        self.literal()

    def finding(self, what: str, row: Row, words: str) -> None:
        self.console.print(Text.assemble((f"{what}  ", "bold red"), (f"{row.id}  ", "bold cyan"), words))
        self.console.print(Text(f"  di {row.file}:{row.line}", style="dim"), soft_wrap=True)

    def case(self, case: Mapping[str, Any], decision: Decision | None) -> None:
        regulation = self.laws[case["sop"]]
        derived = list_derived(decision.fakta if decision else (), regulation.fakta)
        inferred = [fact for fact in derived if fact.condition is not None and not fact.lookups]
        self.console.print(Text(f"  contoh: {_values(case, decision, inferred)}"))
        for fact in inferred:
            self.console.print(Text(f"  `{fact.id}` disimpulkan: ya, jika {say(fact.condition or And(()))}"))
        if self.proof.muatan:
            return  # rules that loading refuses are not run
        try:
            Engine(self.laws[case["sop"]], PlainEvaluator()).evaluate(case)
        except EvaluationError as error:
            self.console.print(Text(f"  bila dijalankan: {error}"))

    def literal(self) -> None:
        if not self.proof.harfiah:
            return
        self.console.print()
        self.console.print(Text("Menurut bunyi teks apa adanya (bukan bacaan yang dipakai aturan)", style="bold"))
        for found in self.proof.harfiah:
            what = "teks tidak memberi keputusan"
            if found.tunggal:
                what = "hanya pada nilai ini teks tidak memberi keputusan"
            if found.nilai:
                what = f"teks memberi dua keputusan: {' dan '.join(found.nilai)}"
            self.console.print(
                Text.assemble((f"  {found.row.id}  ", "bold cyan"), f"{_values(found.kasus, found.decision)}: {what}")
            )
            read = f"    {', '.join(_anomalies(found.decision))}; dibaca {found.bacaan}"
            self.console.print(Text(read, style="yellow"))

    def verdict(self) -> None:
        proof = self.proof
        self.console.print()
        size = f"{proof.keputusan} keputusan, {proof.baris} baris"
        if proof.tuntas:
            self.console.print(Text(f"Tuntas: {size}.", style="bold green"))
            return
        numbers = {
            "celah": proof.celah,
            "tumpang tindih": proof.tumpang_tindih,
            "tak terjangkau": proof.tak_terjangkau,
            "buntu": proof.buntu,
            "kesalahan berkas": proof.muatan,
        }
        found = ", ".join(f"{len(findings)} {name}" for name, findings in numbers.items() if findings)
        self.console.print(Text(f"Tidak tuntas: {found} ({size}).", style="bold red"))


def _values(case: Mapping[str, Any], decision: Decision | None, inferred: Collection[Fact] = ()) -> str:
    """What the case says of the decision's facts, and its settings; all of it where no decision is named."""
    inputs = (one for fact in inferred for one in fact.needed_to_derive if one.source in (*CASE_FACTS, Source.CASE))
    asked = (
        None if decision is None else {one.name for one in (*decision.fakta, *inputs)} - {one.id for one in inferred}
    )
    parts = {name: part for name, part in case.items() if isinstance(part, Mapping)}
    answers, settings = parts.pop("fakta", {}), parts.pop("parameter", {})
    given = {f"{name}.{key}": value for name, part in parts.items() for key, value in part.items()}
    given.update(answers)
    shown = {name: value for name, value in given.items() if asked is None or name in asked}
    shown.update(settings)
    # A fact with `dari` is written under the name of its source.
    if derived := {name for name in asked or () if name.startswith("paket.") and name not in given}:
        shown |= {name: value for name, value in given.items() if name.startswith("paket.")}
        papers = parts.get("isian", {}).items()
        shown |= {f"isian.{paper}.{key}": value for paper, entries in papers for key, value in entries.items()}
    for name in (asked or set()) - derived:
        if name == "tanggal":
            shown[name] = case["tanggal"]
        elif name not in shown:
            shown[name] = "tidak dicantumkan"
    return ", ".join(f"{name} = {say_value(value)}" for name, value in shown.items()) or "kasus tanpa jawaban"
