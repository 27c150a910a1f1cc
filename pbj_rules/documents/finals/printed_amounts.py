"""Reads the amounts of an issued Word file by the labels of their rows."""

from __future__ import annotations

import fnmatch
import re
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Any, Final

from pbj_rules.documents.fields.payments import AMOUNTS, TEXTS, Payment, PaymentForm, PaymentLabels, name_pph
from pbj_rules.documents.ooxml.markup import parse, w
from pbj_rules.documents.ooxml.packing import BODY, unpack
from pbj_rules.documents.ooxml.text import join_text
from pbj_rules.values.convention import FORM
from pbj_rules.values.money import Money, parse_money

__all__ = ["read_amounts", "read_invoice", "read_payment"]

_TAG: Final = re.compile(r"\{\{ *(\w+) *\| *rupiah\w* *\}\}")
_AMOUNT: Final = re.compile(r"Rp[0-9.]+,[0-9]{2}")


def read_amounts(template: bytes, issued: bytes) -> dict[str, Money]:
    """Return the amounts by their template variables. One whose rows are missing or disagree is left out."""
    printed = [(label, _AMOUNT.match(value)) for label, value in _list_rows(issued)]
    found: dict[str, set[str | None]] = {}
    for label, value in _list_rows(template):
        start = label.partition("{")[0]
        if start and (tag := _TAG.match(value)):
            amounts = (amount and amount[0] for other, amount in printed if other.startswith(start))
            found.setdefault(tag[1], set()).update(amounts)
    single = {name: amounts.pop() for name, amounts in found.items() if len(amounts) == 1}
    return {name: parse_money(amount, FORM) for name, amount in single.items() if amount}


def read_payment(issued: bytes, labels: PaymentLabels, form: PaymentForm) -> Payment:
    """Return the payment of a file whose template is unknown. An amount that is missing or ambiguous is None."""
    following: dict[str, list[str]] = {}
    try:
        for label, value in pairwise(_list_lines(issued)):
            following.setdefault(label.casefold(), []).append(value)
    except ValueError:  # a damaged file
        return Payment()

    def find(names: Sequence[str]) -> list[str]:
        return [
            value
            for name in names
            for label in fnmatch.filter(following, name.casefold())
            for value in following[label]
        ]

    found: dict[str, Any] = {name: next(iter(find(getattr(labels, name))), "").rstrip(",") for name in TEXTS}
    if find(labels.settlement) and not find((*labels.bruto, *labels.bersih)):
        return Payment(0, 0, 0, 0, **{name: found[name] for name in TEXTS})
    lines = (line for label, values in following.items() for line in (label, *values))
    found["jenis_pph"] = next(filter(None, map(name_pph, lines)), "")
    for name in AMOUNTS:
        amounts = {amount[0] for amount in map(_AMOUNT.match, find(getattr(labels, name))) if amount}
        if not getattr(form, name):
            found[name] = 0
        elif len(amounts) == 1:
            found[name] = parse_money(amounts.pop(), FORM)
    return Payment(**found, **_read_parts_tax(issued, labels.pph_bahan))


def read_invoice(issued: bytes, labels: Sequence[str]) -> str:
    """Return the invoice that a file cites in the row of a label, or in the rest of a paragraph that opens with one."""
    try:
        body = parse(unpack(issued)[BODY])
    except ValueError:  # a damaged file
        return ""
    paragraphs = [join_text(paragraph).strip() for paragraph in body.iter(w("p"))]
    lines = [paragraph for paragraph in paragraphs if paragraph not in ("", ":")]
    for line, following in pairwise(lines):
        for label in labels:
            if line.casefold().startswith(label.casefold()):
                return line[len(label) :].strip(" ;") or following
    return ""


def _read_parts_tax(content: bytes, openings: Sequence[str]) -> dict[str, Any]:
    """Return the part of the PPh that a sentence says is of another kind."""
    text = join_text(parse(unpack(content)[BODY]))
    for opening in openings:
        if found := re.search(rf"{re.escape(opening)}.{{1,100}}?yaitu ({_AMOUNT.pattern})", text):
            return {"pph_bahan": parse_money(found[1], FORM), "jenis_pph_bahan": name_pph(opening)}
    return {}


def _list_lines(content: bytes) -> Iterator[str]:
    """Yield the lines of the tables, cell by cell."""
    for cell in parse(unpack(content)[BODY]).iter(w("tc")):
        pieces = (one.text or "" if one.tag == w("t") else "\n" for one in cell.iter(w("t"), w("br"), w("p")))
        yield from (line for line in map(str.strip, "".join(pieces).splitlines()) if line not in ("", ":"))


def _list_rows(content: bytes) -> Iterator[tuple[str, str]]:
    """Yield the label and the last cell of each table row."""
    for row in parse(unpack(content)[BODY]).iter(w("tr")):
        texts = (join_text(cell) for cell in row.iter(w("tc")))
        cells = [text for text in texts if text != ":"]
        if len(cells) > 1:
            yield cells[-2], cells[-1]
