"""Makes a parsed page record what it prints."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any, Final

from attrs import define, field
from jinja2 import nodes

from pbj_rules.documents.templates.jinja.filters import IS_BLANK
from pbj_rules.documents.templates.jinja.sentences import take_lead_word, take_stop
from pbj_rules.documents.templates.jinja.source_names import Scope, is_plain, list_name, names_of

__all__ = ["Noter"]

_LATEST_TAG: Final = re.compile(r"<([^<>]*+)(>?)[^<>]*+\Z")
# Text of these is no text of the page.
_UNSEEN: Final = ("w:instrText", "w:delText")
_ORDERINGS: Final = frozenset({"gt", "gteq", "lt", "lteq"})
_LONGEST_NAME: Final = 500


@define
class Noter:
    """Makes a parsed page note what it prints: its tree is given calls to methods of `printout.Printout`.

    ``commenting``: whether comments may stand in this part; Word has none in headers and footers.
    ``sites``: the names that each note reads, with its number.
    """

    commenting: bool
    sites: dict[tuple[str, ...], int] = field(factory=dict)
    _in_text: bool = True
    _in_run: bool = False
    _open_tag: str = ""  # what stands before a value that is printed inside an element's tag

    def body(self, body: Sequence[nodes.Node], scope: Scope) -> list[nodes.Node]:
        """The statements with their notes."""
        made: list[nodes.Node] = []
        for node in body:
            match node:
                case nodes.Output():
                    node.nodes = self._output(node.nodes, scope)
                case nodes.Assign(target=nodes.Name() as target):
                    self._site(names_of(node.node, scope))
                    scope = {**scope, target.name: _name_list(node.node, scope)}
                case nodes.If():
                    made.append(self._condition(node, scope))
                    continue
                case nodes.With():
                    node.body = self.body(node.body, scope)
                case nodes.Macro() | nodes.CallBlock() | nodes.FilterBlock() | nodes.AssignBlock():
                    # Their output may be printed twice or never, so no comment can be anchored in it.
                    node.body = Noter(False, self.sites).body(node.body, scope)
                    if self.commenting and self._in_text and isinstance(node, nodes.CallBlock | nodes.FilterBlock):
                        made += [_alone("decided", self._site(())), node, _alone("end")]  # it prints like one value
                        continue
                case nodes.For():
                    of = _name_list(node.iter, scope)
                    name = node.target.name if isinstance(node.target, nodes.Name) else ""
                    inner = {**scope, name: of, "loop": ""}
                    if node.test is not None:
                        self._site(names_of(node.test, inner))
                    node.body = [_alone("item"), *self.body(node.body, inner)]
                    node.else_ = self.body(node.else_, scope)
                    made += [_alone("loop", of), node, _alone("loop_over")]
                    continue
            made.append(node)
        return made

    def _output(self, parts: Sequence[nodes.Expr], scope: Scope) -> list[nodes.Expr]:
        """A value such as "Tbk." ends its sentence by itself."""
        noted: list[nodes.Expr] = []
        for part in parts:
            follows_value = bool(noted) and isinstance(noted[-1], nodes.Call)
            if follows_value and take_stop(part):
                noted.append(_note("stop"))
            word = take_lead_word(noted[-1], part) if noted else ""
            if word:
                noted.append(_note("lead", word, part))
            noted += self._value(part, scope)
        return noted

    def _condition(self, node: nodes.If, scope: Scope) -> nodes.If:
        """Within a line, a missing amount is printed as its blank: it is neither larger nor smaller."""
        compared = _list_compared(node.test) if self._in_run else []
        self._branches(node, scope)
        for value in compared:
            blank = _alone("value", value, self._site(names_of(value, scope)))
            node = nodes.If(_test_blank(value), [blank], [], [node], lineno=node.lineno)
        return node

    def _branches(self, node: nodes.If, scope: Scope) -> None:
        """Mark each branch. Only the paper's fields tell whether a rule chose it, so `Printout` decides that."""
        tests = [node.test, *(other.test for other in node.elif_)]
        names = tuple(dict.fromkeys(name for test in tests for name in names_of(test, scope)))
        self._site(names)  # the guards see what a condition reads, also where no comment can stand
        for branch in (node, *node.elif_):
            branch.body = self._branch(branch.body, scope, names)
        node.else_ = self._branch(node.else_, scope, names) if node.else_ else []

    def _branch(self, body: Sequence[nodes.Node], scope: Scope, names: tuple[str, ...]) -> list[nodes.Node]:
        if not names or not self.commenting or not self._in_text:
            return self.body(body, scope)
        site = self._site(names)
        return [_alone("chosen", site), *self.body(body, scope), _alone("end")]

    def _value(self, node: nodes.Expr, scope: Scope) -> list[nodes.Expr]:
        if isinstance(node, nodes.TemplateData):
            # A search from the start is quadratic in a tag's length, and Word stores whole shapes in an attribute.
            if found := _LATEST_TAG.match(node.data, node.data.rfind("<")):
                self._in_text = bool(found[2]) and not found[1].startswith(_UNSEEN)
                self._open_tag = "" if found[2] else found[1]
                self._in_run = self._in_text and found[1].partition(" ")[0] == "w:t"
            elif ">" in node.data:
                self._open_tag = ""
            return [nodes.TemplateData(node.data)]
        site = self._site(names_of(node, scope))
        shown = node
        for compared in _list_compared(node.test) if isinstance(node, nodes.CondExpr) else ():
            shown = nodes.CondExpr(_test_blank(compared), compared, shown, lineno=node.lineno)
        if self._open_tag:
            return [_note("attribute", shown, site, _choose_stand_in(self._open_tag))]
        return [_note("commented" if self.commenting and self._in_text else "value", shown, site)]

    def _site(self, names: tuple[str, ...]) -> int:
        return self.sites.setdefault(names, len(self.sites))


def _choose_stand_in(open_tag: str) -> str:
    """Return what `cellbg` or `colspan` says for a blank, as Word opens no file with other text there."""
    if open_tag.endswith('w:fill="'):
        return "auto"
    return "1" if open_tag.startswith("w:gridSpan") else ""


def _alone(what: str, *given: Any) -> nodes.Output:
    return nodes.Output([_note(what, *given)], lineno=1)


def _note(method: str, *given: Any) -> nodes.Call:
    arguments = [one if isinstance(one, nodes.Expr) else nodes.Const(one) for one in given]
    return nodes.Call(nodes.Const(method), arguments, [], None, None, lineno=1)


def _name_list(node: nodes.Node, scope: Scope) -> str:
    """Names made of names could double with each `set`."""
    name = list_name(node, scope)
    return name if len(name) <= _LONGEST_NAME else ""


def _list_compared(test: nodes.Node) -> list[nodes.Expr]:
    """Return the named values that a condition orders, as in ``harga > 5``."""
    if not isinstance(test, nodes.Compare) or test.ops[0].op not in _ORDERINGS:
        return []
    sides = (test.expr, test.ops[0].expr)
    return [one for one in sides if is_plain(one) and not isinstance(one, nodes.Const)]


def _test_blank(value: nodes.Expr) -> nodes.Test:
    return nodes.Test(value, IS_BLANK, [], [], None, None, lineno=value.lineno)
