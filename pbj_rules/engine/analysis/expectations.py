"""What people expect of cases, in the ``harapan.yaml`` beside them, and where the rules give something else."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from itertools import groupby, takewhile
from pathlib import Path
from typing import Any, Final

from attrs import frozen

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.parts import shape_of
from pbj_rules.engine.language.tree import Kind, Type
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.decisions import STATUSES, Branch
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import SLIPS, Result, restore_day
from pbj_rules.errors import EvaluationError, InputError, Problem, collect_problems
from pbj_rules.inputs import Node, one_line
from pbj_rules.inputs.formats import read_versioned
from pbj_rules.inputs.shapes import (
    Anything,
    Choice,
    Field,
    Integer,
    Place,
    Record,
    Shape,
    Text,
    Wrapper,
    nearest,
    read_shape,
)
from pbj_rules.runtime.resources import EXPECTATIONS, cases_in, samples_directory, sort_paths

__all__ = ["Difference", "Tried", "described", "expectation_shape", "short_way", "try_cases"]

_NO_FINDING: Final = "tidak-ada"
_LEVELS: Final = Choice(("salah", "periksa", _NO_FINDING))


@frozen
class Difference:
    """A statement of ``harapan.yaml`` that does not hold.

    ``tempat``: its key, such as ``keputusan.kuorum-peserta``. ``baris``: the row where the result departs from it. Of
    ``jalur`` are told the row that should follow that one, and the one that does; nothing where the way ends.
    """

    tempat: str
    baris: str
    harapan: Any
    hasil: Any
    baris_berkas: int | None


@frozen
class Tried:
    """A case that was run. ``beda``: in the order of its way, so that the first mostly causes the others.

    ``ada_harapan``: whether anything is expected of it. ``kesalahan``: why the rules give it no ``result``.
    """

    file: Path
    result: Result | None
    ada_harapan: bool
    beda: tuple[Difference, ...]
    kesalahan: str = ""


def try_cases(engine: Engine, folder: Path, check: Callable[[Case], Result] | None = None) -> tuple[Tried, ...]:
    """Evaluate every case under a folder and return how each compares with its ``harapan.yaml``.

    ``check``: gives a result with its findings, such as `Office.evaluate`; for the cases of which any are expected.

    Raises:
        InputError: A case or an expectation is invalid, or the folder has no cases.
    """
    files = cases_in(folder)
    problems: list[Problem] = []
    if not files:
        remedy = "sebutkan folder yang memuatnya"
        problems.append(Problem("ini bukan folder berkas kasus", str(folder), remedy=remedy))
    cases: dict[Path, Case] = {}
    for file in files:
        with collect_problems(problems):
            cases[file] = engine.read_sample(file) if folder == samples_directory() else engine.read(file)
    stated: dict[Path, tuple[Mapping[str, Any], Node]] = {}
    for file in sort_paths(folder.rglob(EXPECTATIONS)):
        beside = [path for path in files if path.parent == file.parent]
        shapes = {path.stem: _shape_of(engine, cases[path]) if path in cases else Anything() for path in beside}
        try:
            node = read_versioned(file, "harapan")
        except InputError as error:
            problems += error.problems
            continue
        values, found = read_shape(_record(shapes), node, str(file))
        problems += found
        if not found:
            stated |= {path: (values[path.stem], node.value[path.stem]) for path in beside if values[path.stem]}
    checked = [file for file, (expected, _) in stated.items() if any(expected["pemeriksaan"].values())]
    if checked and check is None:
        remedy = "jalankan dengan `pbj test`, atau beri `try_cases` argumen `check=office.evaluate`"
        problems.append(Problem("`pemeriksaan` hanya dijalankan sebuah kantor", str(checked[0]), remedy=remedy))
    if problems:
        raise InputError(problems)
    tried = []
    for file, case in cases.items():
        evaluate = check if check and file in checked else engine.evaluate
        try:
            result = evaluate(case)
        except EvaluationError as error:  # a gap that one case meets must not hide the others
            failure = Difference("kesalahan", "", harapan=None, hasil=str(error), baris_berkas=None)
            tried.append(Tried(file, None, file in stated, (failure,), kesalahan=str(error)))
            continue
        differences = _differences(result, *stated[file]) if file in stated else ()
        tried.append(Tried(file, result, file in stated, differences))
    return tuple(tried)


def _shape_of(engine: Engine, case: Case) -> Record:
    return expectation_shape((engine.ruling(case).regulation,), case.sop)


def expectation_shape(regulations: Iterable[Regulation], sop: str) -> Record:
    """The shape of what is expected of a case that starts at this SOP, under one of the regulations.

    Whatever is left out is not compared.
    """
    regulations = tuple(regulations)
    rows = [row for regulation in regulations for row in regulation.rows()]
    branches: dict[str, tuple[Branch, ...]] = {}
    for decision in (decision for row in rows for decision in row.keputusan):
        branches[decision.id] = (*branches.get(decision.id, ()), *decision.cabang)
    values = {name: _Several(_choice(branch.nilai for branch in found)) for name, found in branches.items()}
    bases = {
        name: _choice([*(_basis(one.citation.dasar, one.citation.anomali) for one in found), "setelan-lokal"])
        for name, found in branches.items()
    }
    results = {
        name: shape_of(calculation.kind, getattr(calculation.tree, "type", Type(Kind.FLAG)).values, is_signed=True)
        for found in branches.values()
        for branch in found
        for name, calculation, _ in branch.list_results()
    }
    checks = dict.fromkeys((name for regulation in regulations for name in regulation.pemeriksaan), _LEVELS)
    checks |= dict.fromkeys(SLIPS, _LEVELS)
    papers = dict.fromkeys((name for regulation in regulations for name in regulation.dokumen), Integer(0, 1000))
    derived = {fact.id: fact.shape for law in regulations for fact in law.fakta.values() if fact.is_derived}
    facts = tuple(dict.fromkeys(name for regulation in regulations for name in regulation.fakta))
    return Record(
        {
            "status": Field(Choice(("selesai", "menunggu", *STATUSES)), False, "bagaimana kasus berakhir"),
            "menunggu": Field(_Several(Choice(facts)), False, "fakta yang ditunggu"),
            "jalur": Field(_Way(tuple(row.id for row in rows), sop), False, "baris yang dilalui, mis. 1-7 10 12"),
            "keputusan": Field(_record(values), False, "nilai keputusan; beberapa kunjungan: [ditolak, disetujui]", {}),
            "dasar": Field(_record(bases), False, "dasar keputusan", {}),
            "fakta": Field(_record(derived), False, "nilai terakhir fakta turunan", {}),
            "hasil": Field(_record(results), False, "tanggal, jumlah uang atau nilai lain yang dihitung keputusan", {}),
            "pemeriksaan": Field(_record(checks), False, "tingkat temuan; `tidak-ada` bila tidak ada temuan", {}),
            "dokumen": Field(_record(papers), False, "berapa kali naskah dibuat; 0: tidak dibuat", {}),
            "peringatan": Field(_Several(Text()), False, "apa saja yang diperingatkan, mis. fakta yang tidak terpakai"),
        },
        title="Harapan atas satu kasus",
    )


def _choice(values: Iterable[str]) -> Choice:
    return Choice(tuple(dict.fromkeys(values)))


def _record(shapes: Mapping[str, Shape]) -> Record:
    return Record({name: Field(shape, False) for name, shape in shapes.items()})


def _basis(dasar: str, anomali: Iterable[str]) -> str:
    return " ".join(["tafsir", *anomali]) if dasar == "tafsir" else str(dasar)


@frozen
class _Several(Wrapper):
    """One value, or a list of them; read to a tuple."""

    shape: Shape

    def read(self, node: Node, place: Place) -> Any:
        if not isinstance(node.value, list):
            return (self.shape.read(node, place),)
        return tuple(self.shape.read(item, place.item(number, item.line)) for number, item in enumerate(node.value, 1))

    def schema(self) -> dict[str, Any]:
        return {"anyOf": [self.shape.schema(), {"type": "array", "items": self.shape.schema()}]}


@frozen
class _Way:
    """Rows in short, ``1-3 6 tender-seleksi/1-4 7``: a SOP holds until the next; the first may be left out."""

    rows: tuple[str, ...]
    sop: str

    def read(self, node: Node, place: Place) -> Any:
        sop, way = self.sop, []
        written = node.plain() if isinstance(node.value, list) else [node.value]
        for word in " ".join(map(str, written)).replace(",", " ").split():
            named, _, labels = word.rpartition("/")
            sop = named or sop
            run = re.fullmatch(r"([0-9]{1,4})-([0-9]{1,4})", labels)
            numbers = range(int(run[1]), int(run[2]) + 1) if run else ()
            way += [f"{sop}/{label}" for label in numbers or [labels]]
        for row in dict.fromkeys(way):
            if row not in self.rows:
                place.note(
                    f"baris `{one_line(row, 80)}` tidak ada",
                    self.expected(),
                    nearest(row, self.rows),
                    kode="baris-tidak-dikenal",
                )
        return tuple(way)

    def schema(self) -> dict[str, Any]:
        return {"type": ["string", "integer", "array"]}

    def expected(self) -> str:
        return "nomor baris, mis. `1-7 10 12` atau `tender-seleksi/1-4`"


def short_way(rows: Iterable[str], sop: str) -> str | list[str]:
    """A way as ``jalur`` has it, for a case that starts at this SOP; where it meets others, a line each."""
    lines: list[str] = []
    for of, stretch in groupby(rows, lambda row: row.partition("/")[0]):
        runs: list[list[str]] = []
        for label in (row.partition("/")[2] for row in stretch):
            if runs and f"{runs[-1][-1]}{label}".isdigit() and int(label) == int(runs[-1][-1]) + 1:
                runs[-1][1:] = [label]
            else:
                runs.append([label])
        named = f"{of}/" if lines or of != sop else ""
        lines.append(named + " ".join("-".join(run) for run in runs))
    return lines if len(lines) > 1 else lines[0]


def described(result: Result) -> dict[str, Any]:
    """A result in the words of ``harapan.yaml``, complete."""
    values: dict[str, tuple[str, ...]] = {}
    for one in result.keputusan:
        values[one.id] = (*values.get(one.id, ()), one.nilai)
    # In this order, an error wins over a doubt of the same check.
    findings = sorted(result.pemeriksaan or (), key=lambda finding: finding.tingkat)
    return {
        "status": result.status,
        "menunggu": tuple(item.fakta for item in result.menunggu),
        "jalur": result.jalur,
        "keputusan": values,
        "dasar": {one.id: _basis(one.dasar, one.anomali) for one in result.keputusan},
        "hasil": {name: restore_day(value) for taken in result.keputusan for name, value in taken.hasil.items()},
        "pemeriksaan": {finding.id: finding.tingkat for finding in findings},
        "dokumen": dict(Counter(paper.id for paper in result.dokumen)),
        "peringatan": tuple(subject for warning in result.peringatan for subject in _list_subjects(warning)),
    }


def _collect_derived(result: Result) -> dict[str, Any]:
    """Return the latest value of each fact that a step derived or read. An answer may have stood in for it."""
    values: dict[str, Any] = {}
    for step in result.jejak:
        values |= step.kesimpulan if step.jenis == "turunan" else step.premis
    return {name: restore_day(value) for name, value in values.items()}


def _list_subjects(warning: str) -> list[str]:
    unused = re.findall("`([^`]+)` tidak terpakai", warning)
    return unused or re.findall("`(.+?)`", warning)[:1] or [warning]


def _differences(result: Result, expected: Mapping[str, Any], node: Node) -> tuple[Difference, ...]:
    told = described(result) | {"fakta": _collect_derived(result)}
    found = []
    for key, value in expected.items():
        if isinstance(value, Mapping):
            absent = {"dokumen": 0, "pemeriksaan": _NO_FINDING}.get(key, ())
            pairs = [(name, one, told[key].get(name, absent)) for name, one in value.items()]
        else:
            pairs = [("", value, told[key])]
        for name, wanted, given in pairs:
            if wanted is not None and wanted != given:
                row = _row(result, key, name)
                if key == "jalur":
                    row, wanted, given = _departure(wanted, given)
                lines = node.value[key].key_lines if name else node.key_lines
                found.append(Difference(f"{key}.{name}" if name else key, row, wanted, given, lines[name or key]))
    # What is decided at a row comes before where that leads.
    return tuple(sorted(found, key=lambda one: (result.jalur.index(one.baris), one.tempat == "jalur")))


def _row(result: Result, key: str, name: str) -> str:
    """Where the result says this; its last row where it does not say it."""
    if key == "dokumen":
        rows = [paper.baris for paper in result.dokumen if paper.id == name]
    elif key == "fakta":
        rows = [step.baris for step in reversed(result.jejak) if name in step.kesimpulan]
    else:
        rows = [one.baris for one in result.keputusan if name in (one.id, *one.hasil)]
    return rows[0] if rows else result.jalur[-1]


def _departure(wanted: tuple[str, ...], given: tuple[str, ...]) -> tuple[str, str | None, str | None]:
    """The last row that two ways share, and the next one of each."""
    same = sum(1 for _ in takewhile(lambda pair: pair[0] == pair[1], zip(wanted, given, strict=False)))
    after = [way[same] if same < len(way) else None for way in (wanted, given)]
    return given[max(same - 1, 0)], after[0], after[1]
