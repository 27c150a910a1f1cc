"""Follows the expressions of a template through its vocabulary: what it uses, and what does not exist.

A block is read once, and followed wherever a template calls it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, nullcontext
from typing import Final, TypeAlias

from attrs import define, field
from jinja2 import nodes

from pbj_rules.documents.fields.meanings import ANYTHING, Items, Meaning, Parts, Value, columns_of
from pbj_rules.documents.lint.page_reading import Source
from pbj_rules.documents.templates.blocks import Call
from pbj_rules.documents.templates.jinja.metering import MAX_NESTED, TOO_DEEP
from pbj_rules.documents.templates.jinja.plain_tags import computes
from pbj_rules.documents.templates.jinja.reach import find_reachable, list_keys, list_variables
from pbj_rules.documents.templates.signposts import signs_in, signs_on
from pbj_rules.inputs.shapes import nearest, shown

__all__ = ["Finding", "Tracer"]

LOOP: Final = Parts(
    dict.fromkeys(("index", "index0", "first", "last", "length", "revindex", "revindex0"), Value("jumlah"))
    | dict.fromkeys(("changed", "cycle", "depth", "depth0", "nextitem", "previtem"), ANYTHING)
)
BARE: Final = {
    "tanggal": "tanggal dicetak tanpa bentuk, mis. `| tanggal_panjang`",
    "ya-tidak": "jawaban ya/tidak dicetak tanpa `| ya_tidak` atau `| pilih(…)`",
    "rupiah": "jumlah uang dicetak tanpa `| rupiah` atau `| rupiah_terbilang`",
}
COMPARED: Final = ("eq", "ne", "in", "notin")
# What names stand for besides those of the vocabulary: each with the dotted name of it.
Scope: TypeAlias = dict[str, tuple[str, Meaning]]
UNKNOWN: Final = ("", ANYTHING)
DATE_PARTS: Final = ("year", "month", "day")
# Filters that give some of the rows that they get.
SELECTING: Final = ("list", "reject", "rejectattr", "reverse", "select", "selectattr", "sort", "unique")


@define
class Finding:
    """Something wrong at a paragraph, and how to mend it. ``name``: the dotted name it is about.

    ``signs``: of that paragraph, and of those that call the blocks in which it stands, the innermost first.
    """

    signs: tuple[str, ...]
    message: str
    remedy: str = ""
    name: str = ""
    expected: str = ""


@define
class Tracer:
    """Walks one parsed template. ``used``: the dotted names that it reads, from its top variables.

    ``always``: those of them that it reads whatever its conditions say.
    ``vocabulary``: None where every name is known to somebody else. ``block``: gives what stands at the signs of a
    call, None where nothing can be followed.
    """

    vocabulary: Mapping[str, Meaning] | None
    block: Callable[[Call, tuple[str, ...]], Source | None]
    findings: list[Finding] = field(factory=list)
    used: set[str] = field(factory=set)
    always: set[str] = field(factory=set)
    remedies: dict[str, str] = field(factory=dict)
    _source: Source = field(factory=lambda: Source([]))
    _calls: tuple[str, ...] = ()
    _nested: int = 0
    _is_full: bool = False  # whether it has more than plain tags

    def run(self, source: Source, calls: tuple[str, ...] = (), scope: Scope | None = None) -> None:
        """``calls``: the signs of the paragraphs that call it, where it is a block."""
        assert source.template is not None
        outside = self._source, self._calls
        self._source, self._calls = source, calls
        scope = {} if scope is None else scope
        if computes(source.template):
            self._is_full = True
            read = list_variables(source.template)
            self.used.update(find_reachable(self.vocabulary or {}, read, list_keys(source.template)))
        for node in source.template.body:
            self._statement(node, scope)
        self._source, self._calls = outside

    def _body(self, body: list[nodes.Node], scope: Scope) -> None:
        self._nested += 1
        if self._nested > MAX_NESTED and body:
            self._note(body[0], TOO_DEEP)
        for node in body:
            self._statement(node, scope)
        self._nested -= 1

    def _blocks(self, text: str, scope: Scope) -> None:
        """Follows the blocks that are called amid a text."""
        for sign, *_ in signs_in(text.split("\n")):
            if call := self._source.calls.get(sign):
                calls = (sign, *self._calls)
                if (block := self.block(call, calls)) is not None:
                    self.run(block, calls, scope)

    def _statement(self, node: nodes.Node, scope: Scope) -> None:
        match node:
            case nodes.Output():
                for part in node.nodes:
                    self._printed(part, scope)
            case nodes.For():
                self._loop(node, scope)
            case nodes.If():
                self._branches(node, scope)
            case nodes.Assign():
                self._bind(node.target, self._kind(node.node, scope), scope)
            case nodes.With():
                inner = dict(scope)
                for target, value in zip(node.targets, node.values, strict=True):
                    self._bind(target, self._kind(value, scope), inner)
                self._body(node.body, inner)
            case nodes.Macro() | nodes.CallBlock() | nodes.FilterBlock() | nodes.AssignBlock():
                self._captured(node, scope)

    def _captured(
        self, node: nodes.Macro | nodes.CallBlock | nodes.FilterBlock | nodes.AssignBlock, scope: Scope
    ) -> None:
        """What a macro is given is known only when it runs."""
        own = ["caller", "kwargs", "varargs", *(one.name for one in getattr(node, "args", ()))]
        if isinstance(node, nodes.Macro):
            assert self._source.template is not None
            scope[node.name] = UNKNOWN
            own += self._list_assigned(self._source.template)
        inner = scope | dict.fromkeys(own, UNKNOWN)
        with self._sometimes():
            for child in node.iter_child_nodes(only=("defaults", "call", "filter")):
                self._kind(child, inner)
            self._body(node.body, inner)
        if isinstance(node, nodes.AssignBlock):
            self._bind(node.target, UNKNOWN, scope)

    @staticmethod
    def _list_assigned(template: nodes.Template) -> Iterator[str]:
        """A macro may use names that are defined after it."""
        for node in template.body:
            if isinstance(node, nodes.Macro):
                yield node.name
            elif isinstance(node, nodes.Assign) and isinstance(node.target, nodes.Name):
                yield node.target.name

    @staticmethod
    def _bind(target: nodes.Node, value: tuple[str, Meaning], scope: Scope) -> None:
        if isinstance(target, nodes.Name):
            scope[target.name] = value
        scope.update((one.name, UNKNOWN) for one in target.find_all(nodes.Name))

    def _loop(self, node: nodes.For, scope: Scope) -> None:
        path, kind = self._kind(node.iter, scope)
        item = kind.item if isinstance(kind, Items) else ANYTHING
        if not isinstance(kind, Items) and kind != ANYTHING and not (self._is_full and _is_iterable(kind)):
            self._note(node, f"`{path}` bukan daftar", "`for` hanya atas daftar", path)
        inner = dict(scope)
        self._bind(node.target, (path, item), inner)
        if node.test is not None:
            self._kind(node.test, inner)
        inner["loop"] = ("", LOOP)
        with self._sometimes() if node.test is not None else nullcontext():
            self._body(node.body, inner)
        with self._sometimes():
            self._body(node.else_, scope)

    def _branches(self, node: nodes.If, scope: Scope) -> None:
        """What every branch reads is read whatever the conditions say."""
        tested: set[str] = set()
        ways = []
        for one in (node, *node.elif_):
            with self._sometimes() as read:
                self._kind(one.test, scope)
            tested |= read
            with self._sometimes() as read:
                self._body(one.body, scope)
            ways.append(tested | read)
        with self._sometimes() as read:
            self._body(node.else_, scope)
        self.always |= set.intersection(tested | read, *ways)

    @contextmanager
    def _sometimes(self) -> Iterator[set[str]]:
        """What is read inside is read only if a condition says so; gives the names that it then always reads."""
        outside, self.always = self.always, set()
        yield self.always
        self.always = outside

    def _use(self, name: str) -> None:
        self.used.add(name)
        self.always.add(name)

    def _printed(self, node: nodes.Node, scope: Scope) -> None:
        if isinstance(node, nodes.TemplateData):
            self._blocks(node.data, scope)
            return
        path, kind = self._kind(node, scope)
        if isinstance(kind, Parts | Items):
            self._note(node, f"`{path}` tidak dapat dicetak langsung", "cetak bagian-bagiannya", path)
        elif kind.kind in BARE:
            self._note(node, BARE[kind.kind], name=path)

    def _kind(self, node: nodes.Node, scope: Scope) -> tuple[str, Meaning]:
        """The dotted name of an expression, where it has one, and what it is."""
        match node:
            case nodes.Name():
                return self._name(node, scope)
            case nodes.Getattr():
                return self._part(node, node.attr, self._kind(node.node, scope))
            case nodes.Filter(name="atau", args=[fallback]) if node.node is not None:
                return self._kind(nodes.Or(node.node, fallback, lineno=node.lineno), scope)
            case nodes.Const():
                return repr(node.value), Value("teks") if isinstance(node.value, str) else ANYTHING
            case nodes.CondExpr():
                self._kind(node.test, scope)
                with self._sometimes() as one:
                    found = self._kind(node.expr1, scope)
                if node.expr2 is None:
                    return found
                with self._sometimes() as other:
                    found = _either(found, self._kind(node.expr2, scope))
                self.always |= one & other
                return found
            case nodes.Or() | nodes.And() | nodes.Add():
                found = self._kind(node.left, scope)
                with nullcontext() if isinstance(node, nodes.Add) else self._sometimes():
                    second = self._kind(node.right, scope)
                    self._use_whole(*second)
                is_sum = isinstance(node, nodes.Add) and isinstance(found[1], Value) and found[1].kind == "rupiah"
                return UNKNOWN if is_sum else _either(found, second)
            case nodes.Test():  # `is` asks nothing of a value that is missing
                with self._sometimes():
                    self._kind(node.node, scope)
                return "", ANYTHING
            case nodes.Compare():
                self._comparison(node, scope)
                return "", ANYTHING
        return self._computed(node, scope)

    def _computed(self, node: nodes.Node, scope: Scope) -> tuple[str, Meaning]:
        """Follows rows through indexes and filters, so that a misspelt column is found there too."""
        if isinstance(node, nodes.Call) and isinstance(node.node, nodes.Getattr):
            self._method(node.node, scope)
            for child in node.iter_child_nodes(exclude=("node",)):
                self._kind(child, scope)
            return UNKNOWN
        path, kind = next(iter([self._kind(child, scope) for child in node.iter_child_nodes()]), UNKNOWN)
        match node, kind:
            case nodes.Getitem(arg=nodes.Const(value=str(key))), Parts():
                return self._part(node, key, (path, kind))
            case nodes.Getitem(arg=index), Items(item=item):
                return path, kind if isinstance(index, nodes.Slice) else item
            case nodes.Filter() as applied, Items(item=item):
                self._column(applied, (path, item))
                if applied.name in (*SELECTING, "first", "last"):
                    return path, kind if applied.name in SELECTING else item
        return UNKNOWN

    def _column(self, node: nodes.Filter, row: tuple[str, Meaning]) -> None:
        named = [one.value for one in node.kwargs if one.key == "attribute"]
        named += node.args[:1] if node.name in ("groupby", "rejectattr", "selectattr", "sum") else []
        for one in named:
            for column in str(one.value).split(",") if isinstance(one, nodes.Const) and columns_of(row[1]) else ():
                of = row
                for name in column.split("."):
                    of = self._part(node, name, of)

    def _method(self, node: nodes.Getattr, scope: Scope) -> None:
        from pbj_rules.documents.templates.jinja.sandbox import METHODS

        self._kind(node.node, scope)
        if node.attr not in METHODS:
            remedy = nearest(node.attr, METHODS) or "nilai tidak dapat diubah; kumpulkan hasil dengan `namespace`"
            self._note(node, f"`.{node.attr}(…)` tidak diizinkan dalam templat", remedy)

    def _comparison(self, node: nodes.Compare, scope: Scope) -> None:
        sides = [node.expr, *(operand.expr for operand in node.ops)]
        kinds = [self._kind(side, scope) for side in sides]
        for place, operand in enumerate(node.ops):
            if operand.op in COMPARED:
                self._never(kinds[place], sides[place + 1])
                self._never(kinds[place + 1], sides[place])

    def _never(self, named: tuple[str, Meaning], other: nodes.Node) -> None:
        """Notes the texts of the other side of a comparison that a name can never have as its value."""
        path, kind = named
        of = kind.item if isinstance(kind, Items) else kind
        listed = other.items if isinstance(other, nodes.List | nodes.Tuple) else [other]
        is_text = all(isinstance(item, nodes.Const) and isinstance(item.value, str) for item in listed)
        if of == Value("ya-tidak") and is_text:
            remedy = f"tulis `if {path}` untuk ya, atau `if {path} == false` untuk tidak"
            self._note(other, f"`{path}` adalah jawaban ya/tidak, dan tidak pernah sama dengan teks", remedy, path)
        if not isinstance(of, Value) or not of.choices:
            return
        for one in listed:
            if isinstance(one, nodes.Const) and isinstance(one.value, str) and one.value not in of.choices:
                message = f"`{path}` tidak pernah bernilai {shown(one.value)}"
                expected = f"salah satu dari {', '.join(map(shown, of.choices))}"
                self._note(one, message, nearest(one.value, of.choices), path, expected)

    def _name(self, node: nodes.Name, scope: Scope) -> tuple[str, Meaning]:
        if node.name in scope:
            return scope[node.name]
        if self.vocabulary is None:
            return node.name, ANYTHING
        if node.name in self.vocabulary:
            self._use(node.name)
            return node.name, self.vocabulary[node.name]
        if self._is_full:
            from pbj_rules.documents.templates.jinja.sandbox import FUNCTIONS

            if node.name in FUNCTIONS:
                return UNKNOWN
        if node.name not in self.remedies:
            nearby = nearest(node.name, self.vocabulary)
            self.remedies[node.name] = nearby or "deklarasikan di isian/<id>.yaml"
        remedy = self.remedies[node.name]
        self._note(node, f"`{node.name}` tidak dikenal", remedy, node.name)
        return node.name, ANYTHING

    def _part(self, node: nodes.Node, name: str, of: tuple[str, Meaning]) -> tuple[str, Meaning]:
        path, kind = of
        dotted = f"{path}.{name}" if path else name
        if kind == ANYTHING or (kind == Value("tanggal") and name in DATE_PARTS):
            return dotted, ANYTHING
        if isinstance(kind, Parts) and name in kind.names:
            self._use(dotted)
            return dotted, kind.names[name]
        known = list(kind.names) if isinstance(kind, Parts) else []
        self._note(node, f"`{dotted}` tidak dikenal", nearest(name, known), dotted)
        return dotted, ANYTHING

    def _use_whole(self, path: str, kind: Meaning) -> None:
        """A list that is joined to another is read under the other's name."""
        if isinstance(kind, Items) and isinstance(kind.item, Parts):
            for name in kind.item.names:
                self._use(f"{path}.{name}")

    def _note(self, node: nodes.Node, message: str, remedy: str = "", name: str = "", expected: str = "") -> None:
        signs = (*signs_on(self._source.lines, node.lineno), *self._calls)
        self.findings.append(Finding(signs, message, remedy, name, expected))


def _is_iterable(kind: Meaning) -> bool:
    return not isinstance(kind, Value) or kind.kind == "teks"


def _either(one: tuple[str, Meaning], other: tuple[str, Meaning]) -> tuple[str, Meaning]:
    """What an expression is that gives one of two: the first, with the values of both."""
    (path, kind), (_, second) = one, other
    if not isinstance(kind, Value) or not kind.choices:
        return one
    both = isinstance(second, Value) and second.choices
    choices = tuple(dict.fromkeys((*kind.choices, *both))) if both else ()
    return path, Value(kind.kind, choices)
