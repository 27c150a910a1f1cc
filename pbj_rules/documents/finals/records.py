"""Issued papers that a host keeps itself: one text for each, which it saves and hands back."""

from __future__ import annotations

import hashlib
import json
from base64 import b64decode, b64encode
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import date
from itertools import count
from typing import Any, Final

from attrs import asdict, define, evolve, field, frozen

from pbj_rules.documents.papers.letters import (
    FunctionSource,
    IssuedPaper,
    Letter,
    NotingSource,
    NumberSource,
    Package,
    read_running_number,
)
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.documents.papers.printed_values import PrintedValues
from pbj_rules.documents.papers.rendering import Rendered
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.notices import Peringatan
from pbj_rules.errors import InputError, refuse_argument
from pbj_rules.inputs.formats import current_tag, parse_version
from pbj_rules.inputs.paper_keys import PaperKey, find_paper

ADVICE: Final = "simpan `Paper.record` setiap naskah, lalu berikan semuanya lewat `prepare(…, issued=…)`"
_KIND: Final = "terbit"
_FIRST_STAND_IN: Final = 900_001  # beyond any series, so that it repeats no number


@frozen
class Record:
    """An issued paper with its file. ``position``: how many papers its case had issued before it."""

    position: int
    paper: IssuedPaper
    content: bytes = field(repr=False)

    def to_json(self) -> str:
        """Return its text, in ASCII. A JSON column may reorder or respace it."""
        paper = self.paper
        parts = {
            "skema": current_tag(_KIND),
            "ke": self.position,
            "surat": asdict(paper.letter) | {"day": paper.letter.day.isoformat()},
            "nomor": paper.number,
            "kode": paper.code,
            "alasan": dict(paper.reasons),
            "nilai": paper.values and paper.values.to_json(),
            "isi": b64encode(self.content).decode(),
        }
        return json.dumps(parts | {"sidik": _digest(parts)})


def read_records(texts: Iterable[str], case: Case) -> tuple[Record, ...]:
    """Return records in the order of issue. Raises InputError for another case's, a gap, or two of one paper."""
    if isinstance(texts, str | bytes | Mapping) or not isinstance(texts, Iterable):
        raise refuse_argument("issued", texts, "daftar `Paper.record`, atau () bila belum ada")
    by_place: dict[tuple[str, int, str], Record] = {}
    for number, text in enumerate(texts, 1):
        path = f"issued[{number}]"
        record = _parse_record(text, path)
        letter = record.paper.letter
        is_foreign = bool(str(letter.package)) and not letter.package.is_same(Package.of(case))
        if letter.case != case.kasus or is_foreign:
            message = f"rekaman ini milik kasus atau paket lain daripada `{case.kasus}` ini"
            remedy = "berikan hanya rekaman kasus ini; nama kasus, dan kode RUP atau nama paketnya, harus tetap sama"
            raise InputError.of(message, path=path, remedy=remedy, kode="nama-kasus-sudah-dipakai")
        if by_place.setdefault(letter.place, record).content != record.content:
            raise _refuse(f"ada dua rekaman yang berbeda untuk `{letter.paper}`", path, "pakai yang ditandatangani")
    records = sorted(by_place.values(), key=lambda record: (record.position, record.paper.code))
    for position, record in enumerate(records):
        if record.position > position:
            raise _refuse(f"rekaman naskah yang terbit ke-{position + 1} tidak ada", "issued", ADVICE)
    return tuple(records)


def _parse_record(text: Any, path: str) -> Record:
    try:
        parts = dict(text if isinstance(text, Mapping) else json.loads(text))
    except (TypeError, ValueError, RecursionError):
        parts = {}
    version = parse_version(parts.get("skema"), _KIND)
    if version is None or parts.pop("sidik", None) != _digest(parts):
        raise _refuse("ini bukan `Paper.record` yang utuh", path, "berikan teksnya seperti ketika disimpan")
    written = parts["surat"]
    letter = Letter(**written | {"day": date.fromisoformat(written["day"]), "package": Package(**written["package"])})
    values = parts["nilai"] and PrintedValues.from_json(parts["nilai"])
    paper = IssuedPaper(letter, parts["nomor"], parts["kode"], parts["alasan"], values=values)
    return Record(parts["ke"], paper, b64decode(parts["isi"]))


def _digest(parts: Mapping[str, Any]) -> str:
    return hashlib.sha256(json.dumps(parts, sort_keys=True, default=str).encode()).hexdigest()


def _refuse(message: str, path: str, remedy: str) -> InputError:
    return InputError.of(message, path=path, remedy=remedy, kode="rekaman-tidak-utuh")


@define
class RecordKeeper:
    """A `KeepingSource` made of a host's numbers and records. It lasts one call, so a rollback leaves nothing.

    ``unread``: the papers that have a number and no record.
    """

    numbers: NumberSource
    given: Sequence[Record]
    _is_rehearsal: bool = field(default=False, kw_only=True)
    _cited: dict[Letter, str] = field(factory=dict, kw_only=True)  # a function may count each time that it is asked
    unread: set[PaperKey] = field(factory=set, init=False)
    _new: dict[PaperKey, Record] = field(factory=dict, init=False)
    _reprinted: set[PaperKey] = field(factory=set, init=False)

    @contextmanager
    def issue(self) -> Iterator[Callable[[Letter], str | None]]:
        if self._is_rehearsal:
            serials = count(_FIRST_STAND_IN + len(self._new))
            yield lambda _letter: str(next(serials))
            return
        with self.numbers.issue() as give:

            def number(letter: Letter) -> str | None:
                known = self.numbers.given_before(letter)
                if not known:
                    return give(letter)
                self._reprinted.add(letter.key)
                # A function may ignore `new`, and would skip a number if it were asked again.
                return known if isinstance(self.numbers, FunctionSource) else give(letter)

            yield lambda letter: read_running_number(number(letter), letter)

    def given_before(self, letter: Letter, /) -> str | None:
        number = self._cited.get(letter) or read_running_number(self.numbers.given_before(letter), letter)
        if number:
            self._cited[letter] = number
            self.unread.add(letter.key)
        return number

    def holder(self, office: str, paper: str, year: int, number: str, /) -> Letter | None:
        return self.numbers.holder(office, paper, year, number)

    def note(self, letter: Letter, year: int, number: str, /) -> None:
        if isinstance(self.numbers, NotingSource) and not self._is_rehearsal:
            self.numbers.note(letter, year, number)

    def issued_of(self, _case: str, _package: Package, /) -> list[IssuedPaper]:
        return [record.paper for record in (*self.given, *self._new.values())]

    def content_of(self, paper: IssuedPaper, /) -> bytes:
        return next(record.content for record in (*self.given, *self._new.values()) if record.paper is paper)

    def keep_paper(self, paper: IssuedPaper, content: bytes, /) -> None:
        self._new[paper.letter.key] = Record(len(self.given) + len(self._new), paper, content)

    def rehearse(self) -> RecordKeeper:
        """Return a keeper of the same records that makes up the numbers of its papers, and tells the host nothing."""
        return RecordKeeper(self.numbers, self.given, is_rehearsal=True, cited=self._cited)

    def list_warnings(self, made: Rendered) -> Iterator[Peringatan]:
        """Yield a warning if a new paper cites one of which the host kept the number, but not the values."""
        key = made.production.key
        in_force = {record.paper.letter.key: record.paper for record in self.given}
        unread = self.unread | {other for other, paper in in_force.items() if paper.values is None}
        cited = unread & {find_paper(source.place) for source in made.sources} if unread else set()
        if cited and key not in in_force:
            names = ", ".join(f"`{paper}`" for paper, _ in sorted(cited))
            text = f"Naskah ini merujuk {names} tanpa dapat membaca isinya, jadi dapat bertentangan dengannya; {ADVICE}"
            yield Peringatan("rujukan-tak-terbaca", text)

    def attach_record(self, key: PaperKey, paper: Paper) -> Paper:
        """Return a paper with its record, if this call issued it."""
        if key not in self._new:
            return paper
        paper = evolve(paper, record=self._new[key].to_json())
        if key not in self._reprinted:  # only the host's number shows this, so it is always a note
            return paper
        text = "Nomor naskah ini sudah pernah diberikan. Berkas ini dibuat dari data sekarang"
        return paper.add_warnings(Peringatan("dicetak-ulang", f"{text}, dan dapat berbeda dari yang terbit; {ADVICE}"))
