"""``pbj explain``: tells the story of a case, row by row, with the words that each step rests on."""

from __future__ import annotations

import argparse
from collections import Counter
from collections.abc import Iterable, Mapping

from attrs import field, frozen
from rich.console import Console
from rich.rule import Rule as Line
from rich.text import Text

from pbj_rules.cli.argument_parser import Parser
from pbj_rules.cli.screen import (
    BASIS_STYLE,
    print_checks,
    print_hanging,
    print_heading,
    print_open_ends,
    screen,
    status_text,
)
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.explanation.cases import CaseTeller, basis_in_short, reading_of, readings_used
from pbj_rules.engine.explanation.national import by_visit, difference
from pbj_rules.engine.explanation.quotations import find_article, name_procedure_kind
from pbj_rules.engine.explanation.rules import activity_in_short, how_known, short_title
from pbj_rules.engine.language.saying import say_value
from pbj_rules.engine.language.tree import Kind
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Dokumen, Jejak, Keputusan, Perbedaan, Result
from pbj_rules.office.model import Office
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.registers import read_case

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.description = "Menceritakan kasus: apa yang diputuskan, oleh siapa, atas dasar apa, dan naskahnya."
    command.add_argument("file", metavar="BERKAS", help="berkas kasus")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Evaluates the case and prints its story."""
    case = read_case(office, options.file)
    result = Office(office).prepare(case).result
    _Story(office.engine.ruling(case).regulation, case, result, screen(), by_visit(result)).tell()
    return 0


@frozen
class _Story:
    regulation: Regulation
    case: Case
    result: Result
    console: Console
    differing: dict[tuple[str, int], list[Perbedaan]]
    told: set[str] = field(factory=set)
    visits: Counter[str] = field(factory=Counter)
    here: list[Perbedaan] = field(factory=list)

    def tell(self) -> None:
        self.opening()
        decisions, papers = iter(self.result.keputusan), iter(self.result.dokumen)
        rows = iter(self.result.jalur)
        self.row(next(rows))
        derived: set[tuple[str, int]] = set()
        for step in self.result.jejak:
            match step.jenis:
                case "keputusan":
                    self.list_rows(step)
                    self.decision(next(decisions))
                case "turunan" if (step.aturan, step.kunjungan) not in derived:  # a row's papers derive it again
                    derived.add((step.aturan, step.kunjungan))
                    self.list_rows(step)
                    self.derivation(step)
                case "dokumen":
                    self.list_rows(step)
                    self.paper(next(papers))
                case "panggil":
                    self.say("»", f"menjalankan {self.name_called(step)}", "cyan")
                case "lewati" if "sop" in step.kesimpulan:
                    self.say("»", f"{self.name_called(step)} tidak dijalankan", "dim")
                case "kembali":
                    self.console.print(Line(f"kembali ke {step.baris}", align="left", style="dim"))
                case "putus":
                    words = f"{step.baris} berhenti bersama {self.name_called(step)}"
                    self.console.print(Line(words, align="left", style="red"))
            if step.jenis == "panggil" or "baris" in step.kesimpulan:
                self.row(next(rows))
        self.closing()

    def name_called(self, step: Jejak) -> str:
        sop = step.kesimpulan["sop"]
        return f"{name_procedure_kind(self.regulation, sop)} {sop}"

    def opening(self) -> None:
        sop = self.regulation.sop[self.regulation.row(self.result.jalur[0]).sop]
        print_heading(self.console, self.result)
        self.console.print(Text(", ".join(filter(None, (short_title(sop.judul), sop.pasal)))))
        package = self.case.paket
        parts = [str(package[key]) for key in ("nama", "jenis") if key in package]
        if "pagu" in package:
            parts.append(f"pagu {say_value(package['pagu'], Kind.RUPIAH)}")
        self.console.print(Text(" · ".join([*parts, f"mulai {say_value(self.case.tanggal)}"])), style="dim")
        if self.regulation.pengecualian:
            self.console.print(Text(f"Menurut {self.regulation.judul}", style="magenta"))
        for title, own, written in CaseTeller(self.regulation).settings(self.case):
            self.console.print(Text(f"Setelan lokal: {title} {own} (peraturan: {written})", style="magenta"))

    def row(self, row_id: str) -> None:
        self.differences(self.here)
        row = self.regulation.row(row_id)
        self.console.print()
        self.console.print(
            Text.assemble((f"{row_id}  ", "bold cyan"), (activity_in_short(row), "bold" if row.keputusan else ""))
        )
        if row.pelaksana is not None:
            sure = f" (pelaksana {how_known(row.pelaksana)})" if row.pelaksana.ragu else ""
            time = f" · {row.waktu}" if row.waktu else ""
            self.say("", f"oleh {self.regulation.peran[row.pelaksana.peran].nama}{sure}{time}", "dim")
        if row.menurut is not None and row.menurut.sumber is not None:
            article = row.menurut.sumber.article(row.menurut.kutipan)
            self.say("", f"menurut {article.pasal} ({basis_in_short(row.menurut)})", "dim")
        self.visits[row_id] += 1
        self.here.extend(self.differing.pop((row_id, self.visits[row_id]), ()))
        self.differences(one for one in self.here if one.nilai is None and one.baris == row_id)

    def decision(self, decision: Keputusan) -> None:
        teller = CaseTeller(self.regulation)
        rule = (f"  aturan {decision.aturan}", "dim")
        words = Text.assemble(
            f"{teller.named(decision).judul}: ", (decision.nilai, "bold"), f" → {decision.lanjut}", rule
        )
        self.hang(Text("◆ "), words, 4)
        told = teller.decision(decision)
        if "bunyi peraturan" in told and "menurut" not in told:  # under a setting, they may still be the law's words
            told["bunyi peraturan"] += self.cite(decision.baris, decision.kutipan)
        self.details(told, BASIS_STYLE[decision.dasar])
        self.details({"naskahnya": ", ".join(decision.naskah)} if decision.naskah else {}, "")
        self.readings(decision)
        self.differences(one for one in self.here if one.nilai is not None and one.keputusan == decision.id)

    def cite(self, row: str, quotation: str) -> str:
        """Return what follows a quotation that is not the row's own."""
        article = find_article(self.regulation, row, quotation)
        return f", {article}" if article else ""

    def differences(self, found: Iterable[Perbedaan]) -> None:
        """What national law in force says otherwise at the row, in its words; each is told once."""
        for one in list(found):
            self.here.remove(one)
            row = "" if one.baris in self.result.jalur else f"{one.baris}, "
            quote = "" if one.kutipan in self.told else f": “{one.kutipan}”"
            self.told.add(one.kutipan)
            self.details({"hukum yang berlaku": f"{row}{difference(one)}{quote}"}, "magenta")

    def list_rows(self, step: Jejak) -> None:
        """Say once which rows held in the lists of rules that a step made."""
        values = {**self.regulation.rates, **self.case.parameter, **step.premis}
        for line in CaseTeller(self.regulation).list_step_rows(step, values):
            if line not in self.told:
                self.told.add(line)
                self.say("∴", line)

    def derivation(self, step: Jejak) -> None:
        for name, value in step.kesimpulan.items():
            fact = self.regulation.fakta[name]
            if fact.turunan is None:
                self.say("∴", CaseTeller(self.regulation).derivation(name, {**step.premis, name: value}))
                if fact.turunan_citation is not None:
                    cited = fact.turunan_citation
                    quoted = f"“{cited.kutipan}”{self.cite(step.baris, cited.kutipan)}"
                    self.details({"bunyi peraturan": f"{quoted} ({basis_in_short(cited)})"}, "")
                continue
            found = step.premis[fact.turunan.collection]
            listed = f"entri nomor {', '.join(map(str, found))}" if found else "tidak ada entri"
            origin = fact.turunan.collection.replace("_", " ")
            matching = f"{listed} yang cocok pada {say_value(self.case.tanggal)}"
            self.say("∴", f"{fact.symbol.title}: {say_value(value)}, disimpulkan dari {origin} ({matching})")

    def paper(self, paper: Dokumen) -> None:
        origin = f" (lembar yang sama dengan {paper.salinan_dari})" if paper.salinan_dari else ""
        read = f" · {basis_in_short(paper)}" if paper.anomali else ""
        self.say("▪", f"naskah: {paper.judul}{origin}{read}")
        self.readings(paper)

    def readings(self, of: Keputusan | Dokumen) -> None:
        """How the text was read; of what was told before, only that it was."""
        for name in of.anomali:
            again = {name: "dibaca seperti di atas"} if name in self.told else None
            self.told.add(name)
            self.details(again or reading_of(self.regulation.anomali[name]), "yellow")

    def closing(self) -> None:
        for found in self.differing.values():  # at rows of national law alone, far from any that the case visited
            self.here.extend(found)
        self.differences(self.here)
        self.console.print()
        self.console.print(Line(style="dim"))
        print_open_ends(self.console, self.regulation, self.result)
        print_checks(self.console, self.result.pemeriksaan or ())
        read = readings_used((*self.result.keputusan, *self.result.dokumen))
        summary = f"{len(self.result.keputusan)} keputusan, {len(self.result.dokumen)} naskah"
        if read:
            summary += f"; tafsir yang dipakai: {', '.join(read)}"
        self.console.print(Text.assemble("Status: ", status_text(self.result.status), f" · {summary}"))

    def say(self, mark: str, words: str, style: str = "") -> None:
        self.hang(Text(f"{mark} " if mark else ""), Text(words, style=style), 4)

    def details(self, told: Mapping[str, str], style: str) -> None:
        """Words, each after what it is; ``style``: that of what a reader must weigh. The reason holds the values."""
        for label, words in told.items():
            if label not in ("fakta", "parameter"):
                weighed = label in ("dasar", "bacaan yang diambil", "hukum yang berlaku")
                self.hang(Text(f"{label:<20}", style="dim"), Text(words, style=style if weighed else ""), 6)

    def hang(self, lead: Text, body: Text, indent: int) -> None:
        """Prints words after a lead, further lines hanging below the first word."""
        print_hanging(self.console, Text.assemble(" " * indent, lead), body, indent + len(lead))
