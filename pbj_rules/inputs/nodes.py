"""The tree that reading gives, its limits, and how each is refused."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Final

from attrs import define

from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs.characters import one_line, told_unprintable

__all__ = [
    "MAX_BYTES",
    "MAX_DEPTH",
    "MAX_NODES",
    "MAX_PROBLEMS",
    "AfterComma",
    "Node",
    "WrittenNumber",
    "format_path",
    "merge_nodes",
    "number",
    "too_deep",
    "too_many",
    "too_many_problems",
    "unprintable_text",
]

MAX_BYTES: Final = 8_000_000
MAX_DEPTH: Final = 40
MAX_NODES: Final = 400_000
MAX_PROBLEMS: Final = 100  # a person mends no more at once, and a hostile file cannot make a report of megabytes

LONGEST_INTEGER: Final = 40  # digits; anything longer is out of every range and slow to convert
_NO_KEYS: Final[Mapping[str, int | None]] = {}


@define(eq=False)
class Node:
    """A value and the line it stands on (from 1; None without a file).

    ``value`` is a scalar (str, int, float, Decimal, bool, None), a list of nodes, or a dict of nodes by
    key; ``key_lines`` gives the line of each key of a dict. ``file``: where the node comes from, if not from
    the file of the tree that it stands in.
    """

    value: Any
    line: int | None = None
    key_lines: Mapping[str, int | None] = _NO_KEYS
    file: str | None = None

    def in_file(self, file: str | None) -> Node:
        """This node as it stands among those of another file: it knows its own."""
        return Node(self.value, self.line, self.key_lines, self.file or file)

    def texts(self) -> Iterator[str]:
        """Every text in the tree, keys aside."""
        if isinstance(self.value, str):
            yield self.value
        elif isinstance(self.value, dict | list):
            for child in self.value.values() if isinstance(self.value, dict) else self.value:
                yield from child.texts()

    def is_blank(self) -> bool:
        """Whether it is how a host says "no value": null, an empty text, or a list of nothing but these."""
        value = self.value
        if isinstance(value, str):
            return not value.strip()
        if isinstance(value, list):
            return bool(value) and all(item.is_blank() for item in value)
        return value is None

    def plain(self) -> Any:
        """The same value without lines."""
        if isinstance(self.value, dict):
            return {key: child.plain() for key, child in self.value.items()}
        if isinstance(self.value, list):
            return [child.plain() for child in self.value]
        return self.value


class AfterComma(Node):
    """A number in a list that follows another's comma without a space, as the 5 in `[harga, 1,5]`."""

    __slots__ = ()


class WrittenNumber(float):
    """A number with a point that keeps its text: `850.000` is not `850.0`, and a float would lose sen."""

    def __init__(self, text: str) -> None:
        self.text = text

    def __str__(self) -> str:
        return self.text


def number(digits: str) -> int | float:
    """A whole number as written; one of more digits than any range holds becomes infinite, which no shape takes."""
    return int(digits) if len(digits) <= LONGEST_INTEGER else float("inf")


def format_path(keys: Iterable[str | int | None]) -> str:
    """Join keys and item numbers into a printable path, as shapes write it."""
    path = ""
    for key in keys:
        if isinstance(key, int):
            path += f"[{key}]"
        elif key is not None:
            path += f".{one_line(key)}" if path else one_line(key)
    return path


def unprintable_text(text: str, file: str | None, line: int | None, path: str, *, is_key: bool) -> Problem:
    """A value or a key that holds characters which no paper can print, by the path of its field."""
    what, where = ("kunci", "kuncinya") if is_key else ("teks", "nilainya")
    message = f"{what} memuat karakter yang tidak dapat dicetak ({told_unprintable(text)})"
    return Problem(message, file, line, path, remedy=f"hapus karakter itu dari {where}", kode="karakter-tidak-tercetak")


def too_deep(name: str | None, line: int | None) -> InputError:
    expected = f"paling banyak {MAX_DEPTH} tingkat"
    return InputError.of("isi bersarang terlalu dalam", name, line, expected=expected, kode="isi-terlalu-dalam")


def too_many(name: str | None, line: int | None) -> InputError:
    message = "isi terlalu banyak (alias dihitung setiap kali dipakai)"
    return InputError.of(message, name, line, expected=f"paling banyak {MAX_NODES} butir", kode="isi-terlalu-banyak")


def too_many_problems(name: str | None) -> InputError:
    return InputError.of(
        "masih ada kesalahan lain sesudah ini",
        name,
        remedy="perbaiki yang di atas lebih dulu",
        kode="kesalahan-terlalu-banyak",
    )


def merge_nodes(base: Node, override: Node, file: str, problems: list[Problem]) -> Node:
    """Merge ``override``, read from ``file``, into ``base`` by key; its ``hapus`` lists the keys to remove."""
    if not isinstance(base.value, dict) or not isinstance(override.value, dict):
        return override.in_file(file)
    values, lines = {key: child.in_file(base.file) for key, child in base.value.items()}, dict(base.key_lines)
    gone = override.value.get("hapus", Node([]))
    for name in gone.value if isinstance(gone.value, list) else [gone]:
        if values.pop(str(name.plain()), None) is None:
            message, remedy = f"`{name.plain()}` tidak ada, jadi tidak dapat dihapus", "tulis nama yang ada, dalam [ ]"
            problems.append(Problem(message, file, name.line or gone.line, "hapus", remedy=remedy))
    for key, child in override.value.items():
        if key != "hapus":
            values[key] = merge_nodes(values.get(key, Node(None)), child, file, problems)
            lines[key] = override.key_lines.get(key)
    return Node(values, override.line, lines, file)
