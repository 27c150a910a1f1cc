"""Reads CSV, TSV and clipboard text. A broken line costs only its own row."""

from __future__ import annotations

import csv
import io
import json
import re
from collections import Counter, deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from itertools import chain, islice
from typing import BinaryIO, Final, TextIO

from pbj_rules.errors import Problem
from pbj_rules.importing.tables.cells import Limits, Row, clean_text, trim_cells
from pbj_rules.values.formatting import angka

__all__ = ["read_rows"]

MAX_RECORD: Final = 4_000_000  # characters of one row, which bounds memory
_SEPARATORS: Final = "\t;,|"
_SAMPLE_LINES: Final = 100
_SEPARATOR_HINT: Final = re.compile(r'"?sep=([^\w"])"?[;,\t]*\s*', re.IGNORECASE)
_OPENING_QUOTE: Final = re.compile(r' *"')
_QUOTED: Final = re.compile(r'((?>(?:[^"]++|"")*))" *')


def read_rows(open_file: Callable[[], BinaryIO], encoding: str, limits: Limits, separator: str = "") -> Iterator[Row]:
    """The rows of delimited text; the separator is detected unless it is given."""
    with io.TextIOWrapper(open_file(), encoding, "replace") as stream:
        lines = _read_lines(stream)
        head = _take_sample(lines)
        if head and (hint := _SEPARATOR_HINT.fullmatch(head[0])):
            separator, head[0] = hint[1], "\n"
        separator = separator or max(_SEPARATORS, key=lambda sign: _score_separator(head, sign))
        for line, texts, problem in _split_records(chain(head, lines), separator):
            cells = [clean_text(text, line, at, limits.cell) if text else None for at, text in enumerate(texts)]
            yield Row(line, trim_cells(cells), problem, width=0 if separator == "\t" else len(texts))


def _read_lines(stream: TextIO) -> Iterator[str]:
    """Lines, of which an overlong one is cut just past the limit."""
    while line := stream.readline(MAX_RECORD + 1):
        if len(line) > MAX_RECORD:
            rest = line
            while rest and not rest.endswith("\n"):
                rest = stream.readline(MAX_RECORD)
            yield line
        else:
            line = line.rstrip("\x1a\0")  # old programs end or pad a file with these
            yield line.lstrip("\ufeff")


def _take_sample(lines: Iterator[str]) -> list[str]:
    head, size, filled = [], 0, 0
    for line in lines:
        head.append(line)
        size += len(line)
        filled += not line.isspace()
        if filled == _SAMPLE_LINES or size > MAX_RECORD // 20:
            break
    return head


def _score_separator(head: Sequence[str], separator: str) -> tuple[float, bool, int]:
    """The real separator splits most rows, and splits them evenly."""
    records = [texts for _, texts, _ in _split_records(head, separator)]
    widths = Counter(len(texts) for texts in records if len(texts) > 1)
    count, width = max(((count, width) for width, count in widths.items()), default=(0, 0))
    split = sum(any(text.strip() for text in islice(texts, 1, None)) for texts in records)
    return (2 * split + count) / (len(records) or 1), separator == "\t", width


def _split_records(lines: Iterable[str], separator: str) -> Iterator[tuple[int, list[str], Problem | None]]:
    numbered = enumerate(lines, 1)
    pending: deque[tuple[int, str]] = deque()  # read in search of a closing quote that never came
    borrowed: list[tuple[int, str]] = []

    def take() -> tuple[int, str] | None:
        return pending.popleft() if pending else next(numbered, None)

    def borrow() -> Iterator[str]:
        size = 0
        while size <= MAX_RECORD and (following := take()):
            borrowed.append(following)
            size += len(following[1]) + 20  # an empty line takes memory too
            yield following[1]

    for number, line in iter(take, None):
        if len(line) > MAX_RECORD:
            message = f"baris ini lebih dari {angka(MAX_RECORD)} huruf"
            yield number, [line[:40]], Problem(message, line=number, kode="berkas-terlalu-besar")
        elif '"' not in line:
            yield number, line.split(separator), None
        else:
            borrowed.clear()
            texts = _split_quoted(line, separator, borrow())
            if texts is None or _swallows_rows([line, *(text for _, text in borrowed)], len(texts), separator):
                pending.extendleft(reversed(borrowed))
                message, remedy = 'tanda petik (") dibuka tetapi tidak ditutup', "tutup atau hapus tanda petiknya"
                yield number, line.split(separator), Problem(message, line=number, remedy=remedy, kode="tulisan-rusak")
            else:
                yield number, texts, None


def _split_quoted(line: str, separator: str, following: Iterator[str]) -> list[str] | None:
    """The cells of a record that may continue on following lines; None if a quote stays open."""
    if ('\\"' in line or "\\r\\n" in line) and (escaped := _split_escaped(line, separator)):
        return escaped
    with suppress(csv.Error):
        return next(csv.reader([line], delimiter=separator, skipinitialspace=True, strict=True))
    # The csv module either gives up on a stray quote or drops it silently, and its cell limit is process-wide.
    texts, start = [], 0
    while start <= len(line):
        if opening := _OPENING_QUOTE.match(line, start):
            parts, position = [], opening.end()
            while not (closed := _QUOTED.match(line, position)):
                parts.append(line[position:])
                line, position = next(following, ""), 0
                if not line:
                    return None
            if line[closed.end() : closed.end() + 1] in (separator, "\n", ""):
                texts.append("".join([*parts, closed[1]]).replace('""', '"'))
                if not line.startswith(separator, closed.end()):
                    break
                start = closed.end() + 1
                continue
            if parts or separator in closed[1]:
                return None
        end = line.find(separator, start)
        end = len(line) if end < 0 else end
        texts.append(line[start:end])
        start = end + 1
    return texts


def _split_escaped(line: str, separator: str) -> list[str] | None:
    """The cells of a line whose texts are JSON strings, as in some SIRUP and SPSE exports; else None."""
    sign = re.escape(separator)
    cell = rf'("(?:[^"\\]++|\\.)*+"|[^"{sign}]*+){sign}'
    line = line.rstrip("\n") + separator
    texts, start = [], 0
    pattern = re.compile(cell)
    while found := pattern.match(line, start):
        try:
            texts.append(json.loads(found[1], strict=False) if found[1].startswith('"') else found[1])
        except ValueError:
            return None
        start = found.end()
    # An escape can spell half a character, which no file or page can hold.
    return [text.encode(errors="replace").decode() for text in texts] if start == len(line) else None


def _swallows_rows(lines: Sequence[str], width: int, separator: str) -> bool:
    """Whether a multi-line cell is really whole rows between two stray quotes, such as an inch mark."""
    if len(lines) < 2 or width < 3:
        return False
    sign = re.escape(separator)
    whole_cell = re.compile(f'(?<![^{sign}])"(?>(?:[^"]++|"")*)"(?={sign}|$)')
    return all(whole_cell.sub("", line).count(separator) == width - 1 for line in lines if not line.isspace())
