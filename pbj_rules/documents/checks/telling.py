"""The checks of a regulation in sentences, for whoever reads the rules: when each speaks, and on what ground."""

from __future__ import annotations

from collections.abc import Iterator

from attrs import frozen

from pbj_rules.documents.checks.trees import ReadChecks, ReadFinding
from pbj_rules.engine.language.check_saying import say_elements, say_statement
from pbj_rules.engine.regulation.grounds import source_of
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Bunyi

__all__ = ["ToldCheck", "told"]


@frozen
class ToldCheck:
    """``bila``: each case in which it speaks. ``naskah``: the papers that it compares, ``baris`` the rows of these."""

    id: str
    tingkat: str
    bila: tuple[str, ...]
    dasar: tuple[Bunyi, ...]
    naskah: tuple[str, ...]
    baris: tuple[str, ...]


def told(regulation: Regulation, read: ReadChecks) -> Iterator[ToldCheck]:
    """Every check, in the order of the rules."""
    makers: dict[str, list[str]] = {}
    for row in regulation.rows():
        for document in row.dokumen:
            makers.setdefault(document.id, []).append(row.id)
    for check in regulation.pemeriksaan.values():
        findings = [finding for finding in read.findings if finding.check == check.id]
        papers = [name for finding in findings for name in _papers(finding) if name in regulation.dokumen]
        setting = regulation.setelan.get(("pemeriksaan", check.id))
        yield ToldCheck(
            check.id,
            check.tingkat.value,
            tuple(map(_when, findings)),
            (*grounds_of(regulation, check.dasar), *([Bunyi(setting.sumber, "")] if setting else [])),
            tuple(dict.fromkeys(papers)),
            tuple(dict.fromkeys(row for paper in papers for row in makers.get(paper, ()))),
        )


def grounds_of(regulation: Regulation, names: tuple[str, ...]) -> Iterator[Bunyi]:
    for ground in (regulation.dasar_pemeriksaan[name] for name in names):
        for passage in ground.menurut:
            source = source_of(passage, regulation)
            yield Bunyi(source.sumber if source is not None else passage.tempat, passage.kutipan)
        if ground.isi:
            yield Bunyi(ground.isi, "")


def _when(finding: ReadFinding) -> str:
    """When it speaks, in one sentence."""
    each = f"Untuk {say_elements(finding.elements)}: " if finding.elements else ""
    named = "".join(f"; {name.replace('_', ' ')} = {say_statement(term)}" for name, term in finding.values)
    return f"{each}{say_statement(finding.condition)}{named}{' (hanya ditanyakan)' if finding.asks else ''}"


def _papers(finding: ReadFinding) -> Iterator[str]:
    paths = (*finding.compared, *(path for one in finding.elements for path in one.of))
    return (path.partition(".")[0] for path in paths)
