"""The Jinja environments of a host's own letters. They take any Python value, and read tags as papers do."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Mapping
from datetime import datetime
from decimal import Decimal
from functools import wraps
from types import BuiltinFunctionType
from typing import Any, ClassVar, Final, NoReturn

from jinja2 import Environment, StrictUndefined, Template, Undefined, nodes, pass_context
from jinja2.exceptions import UndefinedError
from jinja2.runtime import Context
from jinja2.sandbox import SandboxedEnvironment
from jinja2.utils import missing
from jinja2.visitor import NodeTransformer
from markupsafe import Markup, escape

from pbj_rules.documents.fields.blanks import ABSENT, Missing, NotReached, PlacedBlank, Withheld
from pbj_rules.documents.templates.jinja.filters import IS_BLANK, RESPELLING
from pbj_rules.documents.templates.jinja.host_values import (
    AbsentValue,
    read_members,
    read_once,
    read_value,
    restore_value,
)
from pbj_rules.documents.templates.jinja.met_blanks import collect_blanks, note_compared, note_printed
from pbj_rules.documents.templates.jinja.operations import (
    FILTERS,
    OPERATORS,
    TAKE_BLANKS,
    calculate,
    find_unknown,
    normalize,
    read_captured,
)
from pbj_rules.documents.templates.jinja.printing import printable
from pbj_rules.documents.templates.jinja.sentences import SENTENCE_FILTERS, SentenceWriter
from pbj_rules.engine.case.parts import MAX_AMOUNT, NIP, NPWP
from pbj_rules.errors import InputError
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.shapes import Day, Host, Integer, Number, Shape, nearest, parse_shape
from pbj_rules.values.convention import FILE
from pbj_rules.values.formatting import FILTERS as FORMATS
from pbj_rules.values.formatting import angka
from pbj_rules.values.numbers import parse_number
from pbj_rules.values.zones import ZONES

__all__ = ["build_letter_environment", "move_to_zone"]

_DECIMAL: Final = "_desimal"
_READ: Final = "_baca"
_RESTORE: Final = "_pulihkan"
_COMPARED: Final = "_dibandingkan"
_JOINED: Final = "_disambung"
# A case file's key under which a letter has no list.
_OTHER_NAMES: Final = {
    "penyedia": "daftar pesertanya bernama `peserta`; yang menawar, `penawar`; pemenangnya, `pemenang`"
}
# docxtpl turns these into a new paragraph and a new page. XML holds no other control character.
_NO_DOCXTPL_BREAK: Final = re.compile("[^\a\f]+")
# How a case reads a value that a filter is given as text, by the name of the filter's first parameter.
_SHAPES: Final[Mapping[str, Shape]] = {
    "day": Day(),
    "amount": Integer(-MAX_AMOUNT, MAX_AMOUNT, "rupiah"),
    "number": Number(),
}
_IDENTITIES: Final[Mapping[str, Shape]] = {"nip": NIP, "npwp": NPWP}
_COMPARING_TESTS: Final = (
    "==", "!=", "<", "<=", ">", ">=", "eq", "equalto", "ne", "lt", "lessthan", "le", "gt", "greaterthan", "ge", "in",
)  # fmt: skip
_AGGREGATES: Final = ("max", "min", "sum")
_SELECTING: Final = ("select", "reject", "selectattr", "rejectattr")
_READING_MEMBERS: Final = (*_AGGREGATES, "join", "sort", "rangkai")
_Filter = Callable[..., Any]


def build_letter_environment(zone: str | None, names: Collection[str] = ()) -> Environment:
    """Return the sandbox of `PreparedCase.template`, which reads timestamps in an office's time zone.

    ``names``: those that the letter is given, for the error about an unknown one.
    """
    unknown = type("Unknown", (_Unknown,), {"__slots__": (), "known": names})  # Jinja takes a class
    jinja = _LetterSandbox(autoescape=True, undefined=unknown, finalize=_print_as_papers_do)
    jinja.zone = zone
    jinja.tests |= {IS_BLANK: _is_missing, "string": _is_stated_text, "none": _is_none, "float": _is_float}
    tests: dict[str, Any] = jinja.tests
    tests |= {name: _note_operands(tests[name]) for name in _COMPARING_TESTS}
    filters = jinja.filters | FILTERS | {"d": _default_of_known, "default": _default_of_known}
    filters["sort"] = _refuse_unsortable(filters["sort"])
    jinja.filters = {name: _adapt_filter(name, function, zone) for name, function in filters.items()}
    jinja.filters |= {_DECIMAL: normalize, _READ: read_value, _RESTORE: restore_value, _COMPARED: note_compared}
    jinja.filters[_JOINED] = note_printed
    jinja.filters |= SENTENCE_FILTERS
    jinja.own_filters = dict(jinja.filters)
    jinja.policies["json.dumps_kwargs"] = {"sort_keys": True, "default": float}
    return jinja


def move_to_zone(value: Any, zone: str | None) -> Any:
    """Return a timestamp as the clocks of a zone show it, and any other value as it is."""
    # pandas' empty date is a `datetime` too, and has no zone.
    if zone in ZONES and isinstance(value, datetime) and value.tzinfo is not None:
        return value.astimezone(ZONES[zone])
    return value


def _is_missing(value: Any) -> bool:
    return isinstance(value, Missing)


def _is_stated_text(value: Any) -> bool:
    """A host's blank is a text, which that of a draft is not."""
    return isinstance(value, str) and not _is_missing(value)


def _is_none(value: Any) -> bool:
    return value is None or isinstance(value, AbsentValue)


def _is_float(value: Any) -> bool:
    return isinstance(restore_value(value), float)


def _note_operands(compare: Callable[[Any, Any], Any]) -> Callable[[Any, Any], Any]:
    return lambda left, right: compare(note_compared(left), note_compared(right))


class _LetterTemplate(Template):
    def render(self, *arguments: Any, **values: Any) -> str:
        with read_once(), collect_blanks():
            return super().render(*arguments, **values)


class _LetterSandbox(SandboxedEnvironment):
    """A template reaches no private attribute in it, and computes with decimals.

    Every value enters through `_adapt` or `read_value`: as a name, a part of another, or the result of a call.
    """

    template_class = _LetterTemplate
    intercepted_binops = frozenset(OPERATORS)
    own_filters: Mapping[str, _Filter] = {}
    zone: str | None = None

    def _parse(self, source: str, name: str | None, filename: str | None) -> nodes.Template:
        tree = super()._parse(source, name, filename)
        SentenceWriter().visit(tree)
        added = {name for name, function in self.filters.items() if function is not self.own_filters.get(name)}
        _DecimalWriter(added).visit(tree)
        return tree.set_environment(self)  # type: ignore[return-value]

    def getattr(self, obj: Any, attribute: str) -> Any:
        return self._adapt(super().getattr(obj, attribute))

    def getitem(self, obj: Any, argument: Any) -> Any:
        return self._adapt(super().getitem(obj, argument))

    def _adapt(self, value: Any) -> Any:
        if isinstance(value, NotReached):
            return read_value(_Untestable(value))
        return read_value(move_to_zone(value, self.zone))

    def call(self, context: Context, function: Any, /, *arguments: Any, **named: Any) -> Any:
        if not isinstance(function, BuiltinFunctionType):
            arguments = restore_value(arguments)
            named = {name: restore_value(value) for name, value in named.items()}
        return read_value(super().call(context, function, *arguments, **named))

    def call_binop(self, context: Context, operator: str, left: Any, right: Any) -> Any:
        if isinstance(left, Markup) or isinstance(right, Markup):  # Markup escapes what is joined to it
            return super().call_binop(context, operator, left, right)
        return calculate(operator, left, right)


class _DecimalWriter(NodeTransformer):
    """Makes a decimal of a literal such as 0.11, reads what a name or a filter gives, and notes what is compared.

    ``added``: the filters of the host, which get its own values back.
    """

    def __init__(self, added: Collection[str]) -> None:
        self._added = added

    def visit_Const(self, node: nodes.Const) -> nodes.Node:  # noqa: N802 - Jinja's name
        return _apply(_DECIMAL, node) if isinstance(node.value, float) else node

    def visit_Name(self, node: nodes.Name) -> nodes.Node:  # noqa: N802
        return _apply(_READ, node) if node.ctx == "load" else node

    def visit_Compare(self, node: nodes.Compare) -> nodes.Node:  # noqa: N802
        node.expr = self._note(node.expr)
        for operand in node.ops:
            operand.expr = self._note(operand.expr)
        return node

    def visit_Concat(self, node: nodes.Concat) -> nodes.Node:  # noqa: N802
        node.nodes = [_apply(_JOINED, self.visit(part)) for part in node.nodes]
        return node

    def _note(self, operand: nodes.Expr) -> nodes.Filter:
        written = nodes.Const(_write_name(operand))
        return nodes.Filter(self.visit(operand), _COMPARED, [written], [], None, None, lineno=operand.lineno)

    def visit_Filter(self, node: nodes.Filter) -> nodes.Node:  # noqa: N802
        self.generic_visit(node)
        if node.node is None:  # that of a block, which takes and gives text
            return node
        if node.name in self._added:
            node.node = _apply(_RESTORE, node.node)
            node.args = [_apply(_RESTORE, argument) for argument in node.args]
        return _apply(_READ, node)


def _write_name(node: nodes.Node) -> str:
    """Return the first dotted name in an expression; empty if it has none."""
    if isinstance(node, nodes.Name):
        return node.name
    if isinstance(node, nodes.Getattr):
        return f"{_write_name(node.node)}.{node.attr}"
    return next(filter(None, map(_write_name, node.iter_child_nodes())), "")


def _apply(name: str, node: nodes.Expr) -> nodes.Filter:
    return nodes.Filter(node, name, [], [], None, None, lineno=node.lineno)


class _Unknown(StrictUndefined):
    """An unknown name. Its error suggests the nearest one, because no `pbj check` sees a host's letter."""

    __slots__ = ()
    known: ClassVar[Collection[str]] = ()

    @property
    def _undefined_message(self) -> str:
        names = self.known if self._undefined_obj is missing else _list_parts(self._undefined_obj)
        hint = nearest(self._undefined_name, names) if isinstance(self._undefined_name, str) else ""
        hint = _OTHER_NAMES.get(self._undefined_name or "", hint) if self._undefined_obj is missing else hint
        return "; ".join(filter(None, (super()._undefined_message, hint)))


def _list_parts(value: Any) -> list[str]:
    names = value if isinstance(value, Mapping) else dir(value)
    return [name for name in names if isinstance(name, str) and not name.startswith("_")]


class _Untestable(Missing):
    """Our renderers refuse a final paper that tests it. A host's would print the `else` branch without a blank."""

    __slots__ = ()

    def _refuse(self, *_: object) -> NoReturn:
        raise UndefinedError(f"kasus belum sampai pada {self}; jawab dahulu pertanyaannya, atau pakai `| default(…)`")

    __bool__ = __eq__ = __ne__ = __contains__ = _refuse
    __hash__ = str.__hash__


def _adapt_filter(name: str, function: _Filter, zone: str | None) -> _Filter:
    """Return a filter that keeps blanks, and takes the text of blocks, and values as a case may write them."""
    position = int(hasattr(function, "jinja_pass_arg"))
    parameter = next(iter(FORMATS[name].__annotations__), "") if name in FORMATS else ""
    shape = _IDENTITIES.get(name) or _SHAPES.get(parameter)

    @wraps(function)
    def adapted(*arguments: Any, **named: Any) -> Any:
        passed, (value, *others) = arguments[:position], arguments[position:]
        if name not in TAKE_BLANKS and (unknown := find_unknown([value, *others, *named.values()])) is not None:
            return note_compared(unknown) if name in _SELECTING else unknown
        if name in _READING_MEMBERS:
            value = read_members(value)
        if name == "join" and isinstance(value, list | tuple):
            value = [note_printed(member) for member in value]
        if isinstance(value, Markup):
            text = read_captured(str(value))
            result = function(*passed, text, *others, **named)
            if not isinstance(result, str):
                return result
            return value if result == text else _escape(result)  # Jinja prints the result of a block unescaped
        if name in _AGGREGATES and isinstance(value, list | tuple) and (unknown := find_unknown(value)) is not None:
            return unknown
        if shape is not None:
            value = _parse_operand(value, shape, name, zone)
        result = function(*passed, value, *others, **named)
        return _respell(value, result) if _is_missing(value) and name in RESPELLING else result

    return adapted


def _refuse_unsortable(sort: _Filter) -> _Filter:
    @wraps(sort)
    def checked(*arguments: Any, **named: Any) -> Any:
        try:
            return sort(*arguments, **named)
        except TypeError as error:
            remedy = "isi sel yang kosong, atau saring dahulu, mis. `| selectattr('harga', 'number')`"
            raise InputError.of("daftar ini tidak dapat diurutkan", path="| sort", remedy=remedy) from error

    return checked


def _respell(blank: Missing, text: str) -> Missing:
    """Return a blank in other letters, with its place."""
    if not isinstance(blank, PlacedBlank):
        return Missing(text)
    respelt = PlacedBlank(text)
    respelt.place = blank.place
    return respelt


def _parse_operand(value: Any, shape: Shape, name: str, zone: str | None) -> Any:
    """Return a value in the type that a filter formats. Raises InputError for one that a case would refuse."""
    is_typed = not isinstance(value, str | datetime) and not (name in _IDENTITIES and isinstance(value, int | Decimal))
    if is_typed or isinstance(value, Withheld):
        return value
    node = node_from_python(restore_value(value))
    if node.is_blank():
        return ABSENT
    if isinstance(shape, Number):  # a case keeps it as text
        text = str(parse_shape(shape, node, None, path=f"| {name}"))
        return int(text) if text.isdecimal() else parse_number(text, FILE)
    return parse_shape(shape, node, None, path=f"| {name}", host=Host(zone))


def _escape(value: Any) -> Markup:
    """Hide a value's braces too: docxtpl renders footnotes once for each section, and would run them as tags."""
    xml = _NO_DOCXTPL_BREAK.sub(lambda text: printable(text[0]), str(escape(value)))
    return Markup(xml.replace("{", "&#123;").replace("}", "&#125;"))


@pass_context
def _print_as_papers_do(context: Context, value: Any) -> Any:
    """Print a decimal with a comma, and refuse a whole record: ``{{p kop }}`` would else vanish without a word."""
    if isinstance(value, Mapping):
        parts = ", ".join(f"`{name}`" for name in value)
        raise UndefinedError(f"cetak salah satu bagian nilai ini ({parts}); surat sendiri tidak memiliki blok")
    note_printed(value)
    if isinstance(value, Decimal):
        value = angka(value)
    if value is None:
        value = ABSENT
    return _escape(value) if context.eval_ctx.autoescape else value


def _default_of_known(value: Any, *arguments: Any, **named: Any) -> Any:
    """No `pbj check` sees a host's template, so `default` must not hide a misspelt name."""
    return value if isinstance(value, Undefined) else FILTERS["default"](value, *arguments, **named)
