"""Computes the formulas of Word tables: arithmetic, cells by name, SUM and PRODUCT."""

from __future__ import annotations

import ast
import operator
import re
from collections.abc import Callable, Collection
from decimal import ROUND_HALF_UP, Decimal
from math import prod
from typing import Final

from attrs import field, frozen

from pbj_rules.documents.fields.blanks import DOTS
from pbj_rules.documents.ooxml.columns import iter_cell_ends, list_own
from pbj_rules.documents.ooxml.markup import Element, w
from pbj_rules.documents.ooxml.word_fields import read_text

_NUMBER: Final = re.compile(r"[0-9]{1,3}(?:\.[0-9]{3})+(?:,[0-9]+)?|[0-9]+(?:,[0-9]+)?")
_CELL: Final = re.compile(r"([A-Z])([0-9]{1,4})(?:_([A-Z])([0-9]{1,4}))?")
_PICTURE: Final = re.compile(r"([^#0]*)([#0][#0.,]*(?<![.,]))([^#0]*)")
_OPERATORS: Final[dict[type, Callable[[Decimal, Decimal], Decimal]]] = {
    ast.Add: operator.add, ast.Sub: operator.sub, ast.Mult: operator.mul, ast.Div: operator.truediv,
}  # fmt: skip
_LONGEST: Final = 200


class IncompleteError(ValueError):
    """A cell still has a blank or a template tag."""


@frozen
class Formula:
    """A formula in the cell ``home``, if any. ``totals``: the cells that add up a column."""

    home: Element | None
    totals: Collection[Element] = ()
    _cells: list[Element] = field(factory=list, init=False)  # those that it has read

    def compute(self, expression: str, picture: str) -> str:
        """Return the result in Word's number picture. Raises ValueError where it would have to guess."""
        source = expression.upper().strip().replace(";", ",").replace(":", "_").replace("%", "/100")
        pattern = _PICTURE.fullmatch(picture.partition(";")[0].replace("'", "") or "0")
        if pattern is None or len(source) > _LONGEST or re.search(r"[0-9]\.[0-9]{3}", source):
            raise ValueError(expression)
        try:
            tree = ast.parse(re.sub(r"(?<![A-Z0-9])([0-9]+),(?=[0-9])", r"\1.", source), mode="eval")
            value = self._evaluate(tree.body)
            texts = [read_text(cell) for cell in self._cells]
            if any(DOTS in text or "{" in text for text in texts):
                raise IncompleteError(expression)
            return _format(value, pattern) if picture else _format_like(value, texts)
        except (SyntaxError, ArithmeticError) as error:
            raise ValueError(expression) from error

    def _evaluate(self, node: ast.expr) -> Decimal:
        match node:
            case ast.Constant(value=int() | float() as value):
                return Decimal(str(value))
            case ast.UnaryOp(op=ast.USub(), operand=operand):
                return -self._evaluate(operand)
            case ast.BinOp(left=left, op=op, right=right) if type(op) in _OPERATORS:
                return _OPERATORS[type(op)](self._evaluate(left), self._evaluate(right))
            case ast.Name(id=name) if len(values := self._read(name)) == 1:
                return values[0]
            case ast.Call(func=ast.Name(id="SUM" | "PRODUCT" as name), args=arguments, keywords=[]):
                lists = (
                    self._read(one.id) if isinstance(one, ast.Name) else [self._evaluate(one)] for one in arguments
                )
                values = [value for one in lists for value in one]
                return Decimal(sum(values) if name == "SUM" or not values else prod(values))
        raise ValueError(node)

    def _read(self, name: str) -> list[Decimal]:
        values = []
        for cell in self._select(name):
            text = read_text(cell).strip()
            if DOTS in text or "{" in text:
                self._cells.append(cell)
                values.append(Decimal(1))  # goes on, to find out whether the rest can be computed
            elif numbers := _NUMBER.findall(text):
                before = text[: text.index(numbers[0])]
                # Word would also count the 3 of "Termin 3".
                if len(numbers) > 1 or not re.fullmatch(r"(?i)[-\s]*(rp\.?)?[-\s]*", before):
                    raise ValueError(text)
                self._cells.append(cell)
                value = Decimal(numbers[0].replace(".", "").replace(",", ".")) * (-1 if "-" in before else 1)
                values.append(value / 100 if text.endswith("%") else value)
        return values

    def _select(self, name: str) -> list[Element]:
        if self.home is None:
            raise ValueError(name)
        row = next(self.home.iterancestors(w("tr")))
        rows = list_own(next(row.iterancestors(w("tbl"))), "tr")
        if found := _CELL.fullmatch(name):
            first, last = (ord(letter) - ord("A") for letter in (found[1], found[3] or found[1]))
            chosen = rows[int(found[2]) - 1 : int(found[4] or found[2])]
            return [cell for one in chosen for cell in list_own(one, "tc")[first : last + 1] if cell is not self.home]
        if name == "LEFT":
            cells = list_own(row, "tc")
            return _drop_row_number(cells[: cells.index(self.home)])
        if name != "ABOVE":
            raise ValueError(name)
        column = next(at for at, cell in iter_cell_ends(row) if cell is self.home)
        above = (one for one in rows[: rows.index(row)] if not _is_heading(one, rows[0]))
        cells = [cell for one in above for at, cell in iter_cell_ends(one) if at == column]
        if any(cell in self.totals for cell in cells):  # a new section, or a sum of sums?
            raise ValueError(name)
        return cells


def _is_heading(row: Element, first: Element) -> bool:
    """Return whether a row names or numbers the columns."""
    texts = [read_text(cell).strip("() ") for cell in list_own(row, "tc")]
    is_numbering = len(texts) > 2 and all(re.match(rf"{at}($|\s*[=(])", text) for at, text in enumerate(texts, 1))
    is_words = all(re.match(r"(?i)(?!rp\.?\s*-?[0-9])[a-z]|$", text) for text in texts)
    return is_numbering or (row is first and is_words)


def _drop_row_number(cells: list[Element]) -> list[Element]:
    """Return the cells after a row's description: neither that nor the row's number before it is an amount."""
    worded = [at for at, cell in enumerate(cells[:2]) if re.match(r"(?i)\s*(?!rp\b|rp[0-9])[a-z]", read_text(cell))]
    return cells[worded[0] + 1 :] if worded else cells


def _format(value: Decimal, picture: re.Match[str]) -> str:
    decimals = re.search(r"[.,]([#0]{1,2}|0{3,6})$", picture[2])
    places = len(decimals[1]) if decimals else 0
    grouped = re.search("[.,]", picture[2][: decimals.start() if decimals else None])
    rounded = abs(value).quantize(Decimal(10) ** -places, ROUND_HALF_UP)
    digits = f"{rounded:{',' if grouped else ''}f}".translate(str.maketrans(",.", ".,"))
    return f"{'-' if value < 0 else ''}{picture[1]}{digits}{picture[3]}"


def _format_like(value: Decimal, texts: list[str]) -> str:
    """Without a picture, Word writes the result as its cells are written."""
    currency = next((found[0] for text in texts if (found := re.search(r"Rp\.? ?", text))), "")
    sen = ",00" if value % 1 or any(re.search(",[0-9]{2}", text) for text in texts) else ""
    picture = _PICTURE.fullmatch(f"{currency}#.##0{sen}")
    assert picture is not None
    return _format(value, picture)
