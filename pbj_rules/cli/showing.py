"""Shows the results of cases on the screen, as ``pbj run`` does."""

from __future__ import annotations

from collections.abc import Iterator

from attrs import evolve
from rich.console import Console
from rich.text import Text

from pbj_rules.cli.next_commands import NextCommands
from pbj_rules.cli.screen import (
    basis_text,
    plain_table,
    print_checks,
    print_differences,
    print_heading,
    print_open_ends,
    screen,
)
from pbj_rules.engine.explanation.cases import CaseTeller
from pbj_rules.engine.explanation.rules import short_title
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import ODD_ID, Dokumen, NaskahTambahan, Result

__all__ = ["show"]


def show(
    regulations: list[Regulation], results: list[Result], commands: list[NextCommands], *, brief: bool = False
) -> None:
    """Print each result. ``brief`` omits reasons and the lists of papers, but never a finding or a warning."""
    console = screen()
    for number, (regulation, result) in enumerate(zip(regulations, results, strict=True)):
        if number:
            console.print()
        _show_one(console, regulation, result, commands[number], brief)


def show_decisions(regulations: list[Regulation], results: list[Result], refusal: str) -> None:
    """Print the decisions of cases whose papers were refused, and the findings that the refusal does not give."""
    console = screen()
    for regulation, result in zip(regulations, results, strict=True):
        print_heading(console, result)
        if result.keputusan:
            _print_decisions(console, regulation, result, brief=True)
        print_open_ends(console, regulation, result)
        findings = tuple(one for one in result.pemeriksaan or () if one.pesan.removesuffix(".") not in refusal)
        if findings:
            console.print()
            print_checks(console, findings)
        console.print()


def _show_one(console: Console, regulation: Regulation, result: Result, commands: NextCommands, brief: bool) -> None:
    print_heading(console, result)
    _print_way(console, regulation, result)
    if result.keputusan:
        _print_decisions(console, regulation, result, brief)
    decided = tuple(one for one in result.perbedaan or () if one.nilai_berlaku != "")  # a hint points to the rest
    print_differences(console, evolve(result, perbedaan=decided) if brief else result)
    if not brief and (result.dokumen or result.naskah_tambahan):
        _print_papers(console, result)
    if commands.folder is not None:
        _print_written(console, result, commands.folder)
    if result.menunggu or result.peringatan:
        console.print()
        print_open_ends(console, regulation, result)
    if result.pemeriksaan:
        console.print()
        print_checks(console, result.pemeriksaan)
    console.print("\n" + "\n".join(_hints(result, commands)), style="dim", soft_wrap=True)


def _print_way(console: Console, regulation: Regulation, result: Result) -> None:
    sop = short_title(regulation.sop[regulation.row(result.jalur[0]).sop].judul)
    console.print(Text(f"{sop}: {len(result.jalur)} baris dilalui"), style="dim")
    if regulation.pengecualian:
        console.print(Text(f"Menurut {regulation.id}: {regulation.judul}"), style="magenta")


def _print_decisions(console: Console, regulation: Regulation, result: Result, brief: bool) -> None:
    console.print()
    table = plain_table("Baris", "Keputusan", "Nilai", *([] if brief else ["Karena"]), "Dasar")
    for decision in result.keputusan:
        reason = [] if brief else [CaseTeller(regulation).decision(decision)["karena"]]
        table.add_row(decision.baris, decision.id, Text(decision.nilai, style="bold"), *reason, basis_text(decision))
    console.print(table)
    with_papers = [decision for decision in result.keputusan if decision.naskah]
    if brief or not with_papers:
        return
    console.print()
    table = plain_table("Keputusan", "Naskahnya (untuk --only)")
    for decision in with_papers:
        table.add_row(f"{decision.id}: {decision.nilai}", ", ".join(decision.naskah or ()))
    console.print(table)


def _print_papers(console: Console, result: Result) -> None:
    console.print()
    table = plain_table("Baris", "Naskah", "Berkas")
    for paper in result.dokumen:
        table.add_row(paper.baris, paper.judul, paper.berkas or ("templat tersedia" if paper.templat else "–"))
    for extra in result.naskah_tambahan:
        table.add_row("pelengkap", f"{extra.judul} (tidak disebut dalam Perbup)", extra.berkas)
    console.print(table)


def _print_written(console: Console, result: Result, folder: str) -> None:
    papers: list[Dokumen | NaskahTambahan] = [*result.dokumen, *result.naskah_tambahan]
    written = len({paper.berkas for paper in papers if paper.berkas})
    blanks = sum({paper.berkas: len(paper.kosong) for paper in papers}.values())  # rows may share one sheet
    has_invalid = any(finding.id == ODD_ID for finding in result.pemeriksaan or ())
    state = "kosong atau tidak sah" if has_invalid else "kosong"
    marked = f"; {blanks} isian masih {state} dan ditandai kuning" if blanks else ""
    console.print(f"\n{written} naskah Word di {folder}{marked}", style="bold", soft_wrap=True)


def _hints(result: Result, commands: NextCommands) -> Iterator[str]:
    """What to call next."""
    yield f"Alasan tiap baris: {commands.spell('explain')}"
    if any(one.nilai_berlaku == "" for one in result.perbedaan or ()):
        yield f"Pertanyaan hukum nasional yang belum dijawab: {commands.spell('missing')}"
    blocking = [one for one in result.pemeriksaan or () if one.tingkat == "salah" and one.alasan is None]
    if any(one.takes_reason for one in blocking):
        yield "Yang salah menahan naskah final. Bila memang benar: `alasan: {ID: sebabnya}` dalam berkas kasus"
    if not all(one.takes_reason for one in blocking):
        yield "Naskah yang bertentangan dengan keputusan tidak dapat terbit, dengan alasan apa pun"
    has_papers = any(paper.templat for paper in result.dokumen) or any(taken.naskah for taken in result.keputusan)
    if commands.folder is None and has_papers:
        yield f"Naskah Word: {commands.spell('run')} --out keluaran"
