"""The rows of a list that rules make: each has its cells, and a condition under which it belongs."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

from pbj_rules.engine.case.parts import shape_of
from pbj_rules.engine.language.tree import And, Condition, Kind, Literal, declare_type, list_nodes
from pbj_rules.engine.regulation.citations import Citation
from pbj_rules.engine.regulation.known import CONDITION, NAME, RESULT
from pbj_rules.inputs.declarations import Position, inline, key, locate
from pbj_rules.inputs.shapes import INVALID, Anything, MapOf, Place, nearest, read_shape
from pbj_rules.runtime.records import frozen

if TYPE_CHECKING:
    from pbj_rules.engine.language.statements import RuleList
    from pbj_rules.engine.regulation.columns import Column

__all__ = ["WrittenRow", "read_rule_list"]


@frozen(eq=False, kw_only=True)
class WrittenRow:
    jika: Condition | None = key(CONDITION, "kapan baris ini masuk daftar; tanpa ini selalu", None)
    isi: Mapping[str, Any] = key(MapOf(Anything(), NAME.pattern), "isi setiap kolom: teks, nilai, atau hitungan")
    citation: Citation = inline(Citation, kutipan="")
    written_at: Position = locate("jika")


def read_rule_list(name: str, columns: Sequence[Column], written: Sequence[WrittenRow], at: Place) -> RuleList:
    """Return the tree of a list, without the cells that have a fault. ``at``: where its rows stand."""
    from pbj_rules.engine.language.statements import BranchCondition, Calculation, Cell, RuleList, RuleRow

    known = [column.id for column in columns]
    rows = []
    for number, row in enumerate(written):
        here = at.at(number, "isi")
        for unknown in (given for given in row.isi if given not in known):
            remedy = nearest(unknown, known) or "tambahkan di bawah `kolom:`"
            here.at(unknown).note(f"kolom `{unknown}` tidak dikenal", "", remedy, kode="nama-tidak-dikenal")
        cells = []
        for column in columns:
            if (tree := _read_cell(column, row, here)) is not None:
                cells.append(Cell(column.id, Calculation(tree, column.tipe)))
        rows.append(RuleRow(BranchCondition(row.jika or And(())), tuple(cells)))
    return RuleList(name, tuple(rows))


def _read_cell(column: Column, row: WrittenRow, cells: Place) -> Any:
    """Return a cell's value as a case would write it, else its expression; None for a faulty one."""
    of = declare_type(column.tipe, column.nilai, column.satuan)
    if column.id not in row.isi or cells.at(column.id).written.is_blank():
        if column.tipe is Kind.TEXT:
            return Literal("", of)
        cells.note(f"kolom `{column.id}` tidak diisi", "nilai atau hitungan", kode="kunci-wajib-tidak-ada")
        return None
    at = cells.at(column.id)
    shape = shape_of(column.tipe, column.nilai, column.satuan, is_signed=True)
    value, problems = read_shape(shape, at.written, None)
    if not problems:
        from pbj_rules.engine.language.computing import read_percentage

        constant: Any = read_percentage(value) if column.tipe is Kind.SHARE else value
        return Literal(constant, of)
    may_calculate = isinstance(at.written.value, dict if column.tipe is Kind.TEXT else str)
    if not may_calculate:
        shape.read(at.written, at)
        return None
    tree = RESULT.read(at.written, at)
    return None if tree is None or tree is INVALID or _note_misfit(tree, column, at) else tree


def _note_misfit(tree: Any, column: Column, at: Place) -> bool:
    """Note why an expression cannot stand in a column, and return whether there was a reason."""
    from pbj_rules.engine.language.calculation_parser import describe_misfit
    from pbj_rules.engine.language.statements import Elements

    misfit = describe_misfit(tree, column.tipe, is_rounded=False)
    if misfit and "pembulatan" in misfit[1]:
        misfit = misfit[0], "jadikan hitungan ini fakta dengan `pembulatan:`, atau beri kolomnya `tipe: bilangan`"
    if not misfit and column.nilai and not set(tree.type.values) <= set(column.nilai):
        misfit = "nilainya dapat di luar pilihan kolom ini", "tambahkan pilihannya pada `nilai:` kolom itu"
    lists = at.known.names["koleksi"]
    for elements in (part for part in list_nodes(tree) if isinstance(part, Elements)):
        if any(name in lists and lists[name].rows for name in elements.of):
            misfit = "isi baris tidak membaca daftar yang disusun aturan", "jadikan hitungan itu fakta tersendiri"
    if misfit:
        at.note(misfit[0], "", misfit[1], kode="kondisi-salah")
    return bool(misfit)
