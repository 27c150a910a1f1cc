"""Fits a typed text into its sentence, so that neither a full stop nor a word such as "bahwa" is printed twice."""

from __future__ import annotations

import re
from typing import Any, Final

from jinja2 import nodes
from jinja2.visitor import NodeTransformer

from pbj_rules.documents.templates.jinja.source_names import is_plain

__all__ = ["SENTENCE_FILTERS", "SentenceWriter", "choose_lead_word", "choose_stop", "take_lead_word", "take_stop"]

_FULL_STOP: Final = re.compile(r"\.(?![.\w])")
# People type a reason or an aim with these words, as they would in a letter.
_LEAD_WORD: Final = re.compile(r"\b(?:bahwa|karena|agar|untuk|tentang) \Z")
_LEAD: Final = "_kata_awal"
_STOP: Final = "_titik"
_VALUE: Final = "_nilai_kalimat"


def take_stop(after: nodes.Node | None) -> bool:
    """Remove the full stop that begins the text after a value. Return whether there was one."""
    if not isinstance(after, nodes.TemplateData) or not _FULL_STOP.match(after.data):
        return False
    after.data = after.data[1:]
    return True


def take_lead_word(before: nodes.Node | None, value: nodes.Node) -> str:
    """Remove the lead word that ends the text before a value, and return it. Empty if there is none."""
    if not isinstance(before, nodes.TemplateData) or not is_plain(value):
        return ""
    found = _LEAD_WORD.search(before.data[-20:])
    if found is None:
        return ""
    before.data = before.data.removesuffix(found[0])
    return found[0]


def choose_stop(value: Any) -> str:
    """Return the full stop that follows a value; nothing if the value ends its sentence itself."""
    has_end = isinstance(value, str) and value.endswith((".", "?", "!"))
    return "" if has_end else "."


def choose_lead_word(value: Any, word: str) -> str:
    """Return the word that precedes a value; nothing if the value begins with it."""
    is_repeated = type(value) is str and value.casefold().startswith(word)
    return "" if is_repeated else word


SENTENCE_FILTERS: Final = {_LEAD: choose_lead_word, _STOP: choose_stop}


class SentenceWriter(NodeTransformer):
    """Applies this to a host's letter, whose environment needs `SENTENCE_FILTERS`. Papers do it as they are noted."""

    def visit_Output(self, node: nodes.Output) -> list[nodes.Node]:  # noqa: N802 - Jinja's name
        """Return the statements that print the same parts, with each value evaluated once."""
        statements: list[nodes.Node] = []
        neighbours = [None, *node.nodes, None]
        for before, part, after in zip(neighbours, node.nodes, neighbours[2:], strict=False):
            if isinstance(part, nodes.TemplateData):
                statements.append(nodes.Output([part]))
            else:
                word = take_lead_word(before, part)
                statements.append(_print_in_sentence(part, word, has_stop=take_stop(after)))
        for statement in statements:
            statement.set_lineno(node.lineno)
        return statements


def _print_in_sentence(expression: nodes.Expr, word: str, *, has_stop: bool) -> nodes.Node:
    if not word and not has_stop:
        return nodes.Output([expression])
    value = nodes.Name(_VALUE, "load")
    parts: list[nodes.Expr] = [value]
    if word:
        parts.insert(0, nodes.Filter(value, _LEAD, [nodes.Const(word)], [], None, None))
    if has_stop:
        parts.append(nodes.Filter(value, _STOP, [], [], None, None))
    return nodes.With([nodes.Name(_VALUE, "param")], [expression], [nodes.Output(parts)])
