"""Reads YAML: libyaml's events become the tree, by the YAML 1.2 core schema."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, Final

import yaml

from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs.characters import one_line
from pbj_rules.inputs.node_builder import Builder
from pbj_rules.inputs.nodes import LONGEST_INTEGER, MAX_DEPTH, AfterComma, Node, WrittenNumber, too_deep

__all__ = ["read_yaml"]

_NUMBER_STARTS: Final = frozenset("+-.0123456789")
_DECIMALS: Final = re.compile(r"-+|[0-9]+ ?[%A-Za-z]*")
_NUMBER_SIGN: Final = re.compile(r" #[0-9].*")
_INTEGER: Final = re.compile(r"[-+]?[0-9]+")
_FLOAT: Final = re.compile(r"[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?")
_NOT_A_NUMBER: Final = re.compile(r"[-+]?\.(inf|Inf|INF)|\.(nan|NaN|NAN)")
_WORDS: Final[Mapping[str, Any]] = {
    **dict.fromkeys(("", "~", "null", "Null", "NULL")),
    **dict.fromkeys(("true", "True", "TRUE"), True),
    **dict.fromkeys(("false", "False", "FALSE"), False),
}

# libyaml gives up at the escape of a surrogate. A second reading, which only names the fields, sees each as a
# private character of the same length (so that columns stay true), and turns it back.
_SURROGATE_ESCAPE: Final = re.compile(r"(\\\\)|(\\u|\\U0000)([dD][89a-fA-F][0-9a-fA-F]{2})")
_REFUSED_ESCAPE: Final = "invalid Unicode character escape"
_SHIFT: Final = 0x800
_BACK: Final = {code + _SHIFT: code for code in range(0xD800, 0xE000)}


def read_yaml(text: str, name: str | None, *, may_be_pinned: bool = False) -> Node:
    """The tree of a YAML text that was checked for characters; raises InputError with every problem found.

    ``may_be_pinned``: a stored package may keep this text, and nobody can then mend a `#` that cuts a value short.
    """
    composer = _Composer(name)
    if not may_be_pinned and _NUMBER_SIGN.search(text):
        composer.lines = text.splitlines()
    return composer.compose(text)


class _Composer(Builder):
    """Builds the tree from libyaml's events, without recursion, and collects problems on the way.

    ``shifted``: the surrogates that the text asks for are private characters in it.
    """

    def __init__(self, name: str | None, *, shifted: bool = False) -> None:
        super().__init__(name)
        self.shifted = shifted
        self.anchors: dict[str, tuple[Node, int, int]] = {}
        self.last: yaml.ScalarEvent | None = None
        self.lines: list[str] = []  # only where a value may be cut short

    def compose(self, text: str) -> Node:
        try:
            return self.finish(lambda: self._build(text))
        except yaml.YAMLError as error:
            if not self.shifted and _REFUSED_ESCAPE in str(error) and _SURROGATE_ESCAPE.search(text):
                return _Composer(self.name, shifted=True).compose(_SURROGATE_ESCAPE.sub(_shift, text))
            raise InputError([*self.problems, self._syntax_problem(error, text)]) from None

    def _build(self, text: str) -> None:
        loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
        for event in yaml.parse(text, Loader=loader):
            line = event.start_mark.line + 1 if event.start_mark is not None else 1
            if isinstance(event, yaml.DocumentStartEvent) and self.root is not None:
                message = "berkas memuat lebih dari satu dokumen YAML"
                raise InputError([self.malformed(message, line, "hapus pemisah `---`")])
            if isinstance(event, yaml.CollectionStartEvent):
                self._check_tag(event.tag, line)
                self.open(line, mapping=isinstance(event, yaml.MappingStartEvent), anchor=event.anchor)
            elif isinstance(event, yaml.CollectionEndEvent):
                self._close()
            elif isinstance(event, yaml.ScalarEvent):
                self._add_scalar(event, line)
            elif isinstance(event, yaml.AliasEvent):
                self._add_alias(str(event.anchor), line)
        if self.root is None:
            raise InputError.of("berkas kosong", self.name, remedy="isi berkas ini", kode="berkas-kosong")

    def _close(self) -> None:
        done = self.stack.pop()
        self._place(done.node, done.height + 1, done.anchor, self.nodes - done.nodes_before)

    def _add_scalar(self, event: yaml.ScalarEvent, line: int) -> None:
        self._check_tag(event.tag, line)
        node = Node(self._scalar(event, line), line)
        whole = self._join_at_comma(event) if event.value[:1] in "-0123456789" else ""
        if whole and not self.stack[-1].wants_key:
            node = AfterComma(node.value, line)
        elif whole:
            message = f"koma dalam `{one_line(whole)}` dibaca sebagai pemisah isian, karena tertulis di dalam {{ }}"
            self.note(message, line, remedy=f'tulis dalam tanda kutip: "{one_line(whole)}"')
            node = Node(whole, line)
        if self.lines and isinstance(node.value, str) and not event.style:
            self._check_number_sign(event, line)
        self.last = event
        self.count(1, line)
        self._place(node, 0, event.anchor)

    def _check_number_sign(self, event: yaml.ScalarEvent, line: int) -> None:
        """Refuse a text such as `Paket #2`, whose end YAML takes for a comment."""
        end = event.end_mark
        rest = end and _NUMBER_SIGN.match(self.lines[end.line], end.column)
        if rest:
            whole = one_line(event.value + rest[0].rstrip())
            message = f"`{one_line(rest[0].strip())}` sesudah `{one_line(event.value)}` dibaca sebagai komentar"
            self.note(message, line, remedy=f'tulis dalam tanda kutip: "{whole}"; untuk komentar, beri spasi sesudah #')

    def _join_at_comma(self, event: yaml.ScalarEvent) -> str:
        """Return the number that a flow mapping or list split at its comma, if this is its second half."""
        last = self.last
        if last is None or not event.value or event.style or last.style or not self.stack:
            return ""
        end, start = last.end_mark, event.start_mark
        is_adjacent = end and start and (end.line, end.column + 1) == (start.line, start.column)
        is_split = is_adjacent and last.value[-1:].isdigit() and _DECIMALS.fullmatch(event.value)
        return f"{last.value},{event.value}" if is_split else ""

    def _add_alias(self, anchor: str, line: int) -> None:
        if anchor not in self.anchors:
            message = f"alias `*{one_line(anchor)}` merujuk dirinya sendiri atau tidak ada"
            raise InputError([self.malformed(message, line, "tulis isinya langsung")])
        node, size, height = self.anchors[anchor]
        self.count(size, line)
        if len(self.stack) + height > MAX_DEPTH:
            raise too_deep(self.name, line)
        self._place(node, height)

    def _place(self, node: Node, height: int, anchor: str | None = None, size: int = 1) -> None:
        if anchor is not None:
            self.anchors[anchor] = (node, size, height)
        if self.stack:
            self.stack[-1].height = max(self.stack[-1].height, height)
        self.place(node)

    def _scalar(self, event: yaml.ScalarEvent, line: int) -> Any:
        if event.implicit[0]:
            return _resolve(event.value)
        if event.style != '"':
            return event.value
        # The whole text was checked; only an escape can add a character to it.
        text: str = event.value.translate(_BACK) if self.shifted else event.value
        self.check_text(text, line)
        return text

    def _check_tag(self, tag: str | None, line: int) -> None:
        if tag is not None:
            self.note(f"tanda jenis `{one_line(tag)}` tidak dipakai di sini", line, remedy="hapus tanda itu")

    def _syntax_problem(self, error: yaml.YAMLError, text: str) -> Problem:
        if not isinstance(error, yaml.MarkedYAMLError) or error.problem_mark is None:
            return self.malformed("berkas bukan YAML yang sah", None, "periksa isinya")
        mark = error.problem_mark
        # libyaml looks ahead, so from 0.2.6 on it meets its own limit before we have its first event.
        if "nesting depth" in (error.problem or ""):
            return too_deep(self.name, mark.line + 1).problems[0]
        column = mark.column + 1
        if _REFUSED_ESCAPE in (error.problem or ""):
            message = f"kode di kolom {column} tidak menunjuk karakter Unicode"
            return Problem(message, self.name, mark.line + 1, remedy="hapus kode itu", kode="karakter-tidak-tercetak")
        lines = text.split("\n")
        around = lines[mark.line] if mark.line < len(lines) else ""
        remedy = "periksa tanda titik dua, tanda kutip dan lekuk baris itu dan baris sebelumnya"
        if "\t" in around:
            remedy = "baris itu memakai tab; ganti tab dengan spasi"
        return self.malformed(f"tulisan YAML tidak dapat dibaca di kolom {column}", mark.line + 1, remedy)


def _shift(escape: re.Match[str]) -> str:
    """The escape of a surrogate as that of its private character; an escaped backslash stays."""
    return escape[0] if escape[1] else f"{escape[2]}{int(escape[3], 16) + _SHIFT:04X}"


def _resolve(text: str) -> Any:
    """The value of a plain scalar by the YAML 1.2 core schema; a date stays text."""
    if text in _WORDS:
        return _WORDS[text]
    if text[0] not in _NUMBER_STARTS:
        return text
    if _INTEGER.fullmatch(text):
        # `0012` and `+62811` stay text, or a text field would lose a part of them; a numeric field parses them.
        return int(text) if len(text) <= LONGEST_INTEGER and str(int(text)) == text else text
    if _FLOAT.fullmatch(text):
        return WrittenNumber(text)
    if _NOT_A_NUMBER.fullmatch(text):
        return float(text.replace(".", ""))
    return text
