"""What is asked of every case of a source, and a worker's part of it."""

from __future__ import annotations

import gc
from collections.abc import Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from attrs import frozen

from pbj_rules.bulk.case_table import CaseTable
from pbj_rules.bulk.evaluating import evaluate_case, has_sanctioned_bidder
from pbj_rules.bulk.plan_rows import PlanJudge, PlanRow
from pbj_rules.bulk.refusing import refused
from pbj_rules.bulk.sources import Piece, Source
from pbj_rules.bulk.summary import Counts, counted
from pbj_rules.engine.regulation.library import key_of_rules
from pbj_rules.errors import InputError, reraise_outage
from pbj_rules.inputs import read_file
from pbj_rules.office.layout import stamps_of
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.cache import make_key

__all__ = ["Task", "judge_rows", "lines", "take"]


@frozen
class Task:
    """``perbedaan``: also where national law would decide otherwise; ``pemeriksaan``: also what a case contradicts."""

    office: OfficeParts
    source: Source
    perbedaan: bool
    pemeriksaan: bool
    defaults: Mapping[str, str]  # `sop`, `tanggal` and `regulasi` for the cases that lack them

    @property
    def key(self) -> str:
        """What changes with anything that the lines come from."""
        office = self.office
        rules = key_of_rules("borongan", *(folder for folders in office.regulations for folder in folders))
        own = stamps_of(office.folder) if office.folder is not None else ()
        files = [(str(file.resolve()), file.stat().st_size, file.stat().st_mtime_ns) for file in self.source.files()]
        headers = self.source.headers.values() if isinstance(self.source, CaseTable) else ()
        columns = [([field and field.place for field in header.fields], header.stated) for header in headers]
        asked = (self.perbedaan, self.pemeriksaan, office.blacklist, columns)
        return make_key([rules.encode(), repr((own, files, asked, self.defaults)).encode()])

    def line(self, number: int | None, content: Any) -> str:
        """The line of a case, as ``pbj run --json`` has it: its result, or why it is refused."""
        try:
            source = self.source
            file, notes = source.read_case(content) if isinstance(source, CaseTable) else (source.file(content), [])
            case = self.office.engine.read(self._apply_defaults(file))
            return evaluate_case(self.office, case, self.perbedaan, self.pemeriksaan, notes).to_json()
        except (OSError, MemoryError):  # no fault of the case
            raise
        except Exception as error:  # a defect that one case brings to light stops none of the others
            reraise_outage(error)
            return self._format_refusal(error, number, content)

    def judge_row(self, judge: PlanJudge, number: int | None, content: Any, with_line: bool) -> tuple[str, PlanRow]:
        """The line and the verdict of a row of a plan. Without ``with_line``, only a refusal has a line."""
        reading = None
        file: Mapping[str, Any] | Path
        try:
            if isinstance(self.source, CaseTable):
                reading = judge.prepare(self.source.convert(content))
                file, guesses = self.source.build_case(content, reading.record)
                reading = reading._replace(notes=(*reading.notes, *guesses))
            else:
                file = self.source.file(content)
            case = self.office.engine.read(self._apply_defaults(file))
            notes = reading.notes if reading else ()
            if self.perbedaan or self.pemeriksaan or has_sanctioned_bidder(self.office, case):
                result = evaluate_case(self.office, case, self.perbedaan, self.pemeriksaan, notes)
                line = result.to_json()
            else:
                walk, values = judge.walks.evaluate(case, notes)
                result, line = walk.result, walk.format_line(values) if with_line else ""
            return line, judge.judge(case, result, number, reading)
        except (OSError, MemoryError):
            raise
        except Exception as error:  # as in `line`
            reraise_outage(error)
            return self._format_refusal(error, number, content), judge.refuse(error, number, reading)

    def _format_refusal(self, error: Exception, number: int | None, content: Any) -> str:
        if isinstance(self.source, CaseTable):
            return self.source.format_refusal(error, content)
        file = content if isinstance(content, Path) else self.source.path
        return refused(error, str(file), number, name=self._find_name(content))

    def _find_name(self, content: Any) -> object:
        """Return the name of a refused case file, if that much can be read."""
        try:
            case = self.source.file(content)
            values = read_file(case).plain() if isinstance(case, Path) else case
        except InputError:
            return None
        return values.get("kasus") if isinstance(values, Mapping) else None

    def _apply_defaults(self, case: Mapping[str, Any] | Path) -> Mapping[str, Any] | Path:
        """A file that lacks nothing stays a path, so that its errors keep their line numbers."""
        values = read_file(case).plain() if self.defaults and isinstance(case, Path) else case
        if not isinstance(values, Mapping):
            return case
        missing = {key: value for key, value in self.defaults.items() if values.get(key) in (None, "")}
        return {**values, **missing} if missing else case


_mine: Task
_judge: PlanJudge | None


def take(task: Task) -> None:
    """Makes a task that of this process, which is a worker from now on."""
    global _mine, _judge  # sent with every piece of work, it would be made ready as often
    _mine = task
    _judge = None
    with suppress(InputError):  # raised here it would only kill the worker; its first piece of work reports it
        _judge = PlanJudge(task.office.engine)
    gc.freeze()
    gc.set_threshold(100_000)  # cases leave little garbage that counting references does not find


def lines(pieces: Iterable[Piece]) -> tuple[list[bytes], Counts]:
    """The lines of these cases of the task, and what they say together."""
    _ = _mine.office.engine  # an office that does not load is no fault of each case
    written = [f"{_mine.line(*piece)}\n".encode() for piece in pieces]
    return written, counted(written)


def judge_rows(pieces: Iterable[Piece], with_lines: bool) -> tuple[list[bytes], list[PlanRow]]:
    """The lines and the verdicts of these rows of a plan."""
    judge = _judge or PlanJudge(_mine.office.engine)
    judged = [_mine.judge_row(judge, *piece, with_lines) for piece in pieces]
    return [f"{line}\n".encode() for line, _ in judged], [row for _, row in judged]
