"""Reads JSON from its own tokens, so that every node has its line and no key is lost."""

from __future__ import annotations

import json
import re
from decimal import Decimal
from typing import Final

from pbj_rules.errors import InputError
from pbj_rules.inputs.node_builder import Builder
from pbj_rules.inputs.nodes import Node, WrittenNumber, number, too_deep

__all__ = ["parse_json_float", "read_json"]

_TOKEN: Final = re.compile(r'[ \t\r]*(\n|"[^"\\]*(?:\\.[^"\\]*)*"|[][{}:,]|[^][{}:,\s"]+)')


def parse_json_float(text: str) -> Decimal | WrittenNumber:
    """Keep a fraction exact. In JSON a point is a decimal point, but no program writes `850.000`: a person did."""
    return Decimal(text) if re.fullmatch(r"[0-9]{1,3}\.[0-9]{2}[1-9]", text) else WrittenNumber(text)


_SCALAR: Final = json.JSONDecoder(parse_int=number, parse_float=parse_json_float)  # made once, for all nodes


def read_json(text: str, name: str | None) -> Node:
    """The tree of a JSON text; raises InputError with every problem found."""
    reader = _Reader(name)
    try:
        json.loads(text, parse_int=number)
    except json.JSONDecodeError as error:
        message = f"tulisan JSON tidak dapat dibaca di kolom {error.colno}"
        remedy = "periksa koma, tanda kutip dan kurung di sekitarnya; JSON tidak mengenal komentar"
        raise InputError([reader.malformed(message, error.lineno, remedy)]) from None
    except RecursionError:
        raise too_deep(name, None) from None
    return reader.finish(lambda: reader.build(text))


class _Reader(Builder):
    def build(self, text: str) -> None:
        """The tree of a text that is known to be JSON."""
        line = 1
        for found in _TOKEN.finditer(text):
            token = found[1]
            if token in (":", ","):
                continue
            if token == "\n":
                line += 1
            elif token in ("{", "["):
                self.open(line, mapping=token == "{")
            elif token in ("}", "]"):
                self.place(self.stack.pop().node)
            else:
                self._add_scalar(token, line)

    def _add_scalar(self, token: str, line: int) -> None:
        plain = token.startswith('"') and "\\" not in token  # most tokens: not worth a parser of their own
        node = Node(token[1:-1] if plain else _SCALAR.decode(token), line)
        self.count(1, line)
        if isinstance(node.value, str):
            self.check_text(node.value, line)
        self.place(node)
