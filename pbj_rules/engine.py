"""The engine: a regulation and an evaluator, asked about cases."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Mapping
from functools import cache
from os import PathLike, environ, fspath
from pathlib import Path
from typing import Any, Literal, cast

from attrs import define, evolve, field

from pbj_rules.case.model import Case
from pbj_rules.errors import InputError, Problem
from pbj_rules.evaluation.assembling import assemble, awaited, passed_over
from pbj_rules.evaluation.case_reader import CaseFile
from pbj_rules.evaluation.memory import Memory, memory_of
from pbj_rules.evaluation.program import Program, program_for
from pbj_rules.evaluation.question import Question
from pbj_rules.evaluation.trace import Evaluator, Trace, waiting
from pbj_rules.inputs import Node, node_from_python, printable, read_file
from pbj_rules.inputs.shapes import Anything, Day, MapOf, Shape, nearest, read_shape, shown
from pbj_rules.language.tree import Source
from pbj_rules.regulation.in_force import IN_FORCE, Ruling, law_in_force, out_of_force
from pbj_rules.regulation.library import Library, in_force
from pbj_rules.regulation.model import Regulation
from pbj_rules.result import Perbedaan, Result
from pbj_rules.sanctions.blacklist import Blacklist
from pbj_rules.sanctions.vocabulary import load_vocabulary
from pbj_rules.support.resources import HEAD_NAME, regulation_directories, template_paths, templates_directory

__all__ = ["Engine"]


_NO_DURABLE = "durable-rules tidak dapat dimuat"


@cache
def _announce_fallback() -> None:
    import logging
    from multiprocessing import current_process

    if current_process().name == "MainProcess":  # the workers of a batch would repeat it
        logging.getLogger("pbj_rules").warning("%s; mesin Python murni dipakai, dengan hasil yang sama.", _NO_DURABLE)


def evaluator_named(name: str | None = None) -> Evaluator:
    """Return ``durable`` (forward chaining on durable-rules) or ``plain`` (compiled Python); results are identical.

    Without a name, PBJ_EVALUATOR decides; else ``durable`` where it can be imported, which is never from Python 3.13.
    """
    name = name or environ.get("PBJ_EVALUATOR") or ("plain" if sys.version_info >= (3, 13) else None)
    if name in ("durable", None):
        try:
            from pbj_rules.evaluation.durable import DurableEvaluator
        except ImportError as error:
            if name:
                remedy = "pasang durable-rules (perlu kompiler C dan Python 3.11 atau 3.12), atau pilih evaluator plain"
                raise InputError([Problem(_NO_DURABLE, remedy=remedy, kode="program-lain-tidak-ada")]) from error
            _announce_fallback()
        else:
            return DurableEvaluator()
    if name in ("plain", None):
        from pbj_rules.evaluation.plain import PlainEvaluator

        return PlainEvaluator()
    message = f"evaluator {shown(name)} tidak dikenal"
    raise InputError([Problem(message, expected="plain atau durable", kode="pilihan-tidak-dikenal")])


@define(eq=False)
class Engine:
    """Asks regulations' rules about cases; pure: no clock, no network; no files once its regulations are read.

    ``regulation`` is that of a case which names none; ``regulations`` are those that a case may choose, by id.
    ``isian``: the shape of what papers add to a case; without it that part is taken as it is. ``blacklist``: that of
    cases which give none of their own.

    >>> engine = Engine.default()
    >>> case = {"kasus": "contoh", "sop": "analisa-pelaku-usaha", "tanggal": "2020-04-01",
    ...         "fakta": {"jumlah_pelaku_usaha_memenuhi": 2}}
    >>> engine.evaluate(case).keputusan[0].nilai
    'tersedia'
    """

    regulation: Regulation
    evaluator: Evaluator = field(factory=evaluator_named)
    templates: frozenset[str] = frozenset()
    regulations: Mapping[str, Regulation] = field()
    isian: Shape = MapOf(Anything())
    blacklist: Blacklist | None = None
    _programs: dict[tuple[str, str], Program] = field(factory=dict, init=False, repr=False)
    _case_files: dict[str, CaseFile] = field(factory=dict, init=False, repr=False)

    @regulations.default
    def _alone(self) -> Mapping[str, Regulation]:
        return {self.regulation.id: self.regulation}

    @classmethod
    def default(
        cls, own: str | PathLike[str] | None = None, *, evaluator: Literal["plain", "durable"] | None = None
    ) -> Engine:
        """The engine with all shipped regulations; a case that names none is asked about the Perbup.

        ``own``: a folder of an office's rules. They lie over every shipped regulation; where they are a regulation of
        their own, it stands beside these, and is that of a case which names none. ``evaluator``: what runs the rules;
        the results are the same.

        Raises RuleError if the files do not hold together.
        """
        shipped = regulation_directories()
        if own is None or not any(Path(own).glob("*.y*ml")):
            return cls.with_regulations(*shipped, evaluator=evaluator)
        if (Path(own) / HEAD_NAME).is_file():
            return cls.with_regulations(own, *shipped, evaluator=evaluator)
        return cls.with_regulations(*shipped, over=(own,), evaluator=evaluator)

    @classmethod
    def from_directory(cls, directory: str | PathLike[str]) -> Engine:
        """The engine with the rule files of a folder alone, and the shipped templates."""
        return cls.with_regulations(directory)

    @classmethod
    def with_regulations(
        cls,
        directory: str | PathLike[str],
        *others: str | PathLike[str],
        over: Iterable[str | PathLike[str]] = (),
        evaluator: Literal["plain", "durable"] | None = None,
    ) -> Engine:
        """The engine with the rule files of several folders; a case that names none is asked about the first.

        ``over``: folders of what differs, laid over each of them, the lowest first.

        Raises RuleError if the first does not hold together, or two have one id. Any other is read when it is first
        chosen; that raises RuleError if it does not hold together.
        """
        library = Library(map(Path, (directory, *others)), map(Path, over))
        return evolve(cls.of(library, evaluator), templates=frozenset(template_paths(templates_directory())))

    @classmethod
    def of(cls, library: Library, evaluator: Literal["plain", "durable"] | None = None) -> Engine:
        """The engine with these regulations, which knows no template. Raises as above."""
        load_vocabulary()  # now, so that evaluation reads no file
        return cls(library[next(iter(library))], evaluator_named(evaluator), regulations=library)

    def under(self, regulation: str) -> Engine:
        """This engine as it answers cases that choose this regulation. Raises InputError for one it does not know."""
        if regulation == self.regulation.id:
            return self
        if regulation not in self.regulations:
            remedy = nearest(regulation, self.regulations)
            expected = "salah satu dari " + ", ".join(self.regulations)
            raise InputError(
                [
                    Problem(
                        f"peraturan `{regulation}` tidak dikenal",
                        expected=expected,
                        remedy=remedy,
                        kode="peraturan-tidak-dikenal",
                    )
                ]
            )
        chosen = evolve(self, regulation=self.regulations[regulation])
        chosen._programs = self._programs
        return chosen

    @property
    def sops(self) -> dict[str, str]:
        """The SOPs that a case may begin with: what each is called, by id."""
        return {name: sop.sebutan for name, sop in self.regulation.sop.items()}

    def schema(self) -> dict[str, Any]:
        """The JSON Schema of its case files, with all that its papers add: what an application makes forms of."""
        from pbj_rules.regulation.files import file_schema  # with the shapes of all rule files

        return file_schema(self._case_file(self.regulation))

    def with_papers(self, templates: frozenset[str], isian: Shape, blacklist: Blacklist | None = None) -> Engine:
        """This engine for an office with these templates, whose papers add ``isian`` to a case, and its blacklist."""
        made = evolve(self, templates=templates, isian=isian, blacklist=blacklist)
        made._programs = self._programs
        return made

    def evaluate(self, case: Case | Mapping[str, Any] | str | PathLike[str], *, perbedaan: bool = False) -> Result:
        """The result of a case, of a mapping with a case file's keys, or of the case file at a path.

        ``perbedaan``: also where national law in force on the case's day would decide otherwise.

        Raises InputError with everything that is wrong with the case, EvaluationError where the rules give
        no answer or two.
        """
        case = self.read(case)
        ruling = self.ruling(case)
        result = assemble(case, *self._walked(case, ruling), self.templates, ruling.peringatan)
        return evolve(result, perbedaan=self._differences(case, result)) if perbedaan else result

    def _differences(self, case: Case, result: Result) -> tuple[Perbedaan, ...]:
        """What the law in force says otherwise; nothing beside national law itself, or where none is known."""
        from pbj_rules.evaluation.other_law import differences  # most programs never ask

        own = self.ruling(case).regulation
        if own.id not in in_force(self.regulations, case.tanggal)[-1:]:
            return ()
        law = self.ruling(evolve(case, regulasi=IN_FORCE)).regulation
        return tuple(differences(case, result, own, self.under(law.id).program(case.sop)))

    def questions(
        self, case: Case | Mapping[str, Any] | str | PathLike[str], *, optional: bool = False
    ) -> tuple[Question, ...]:
        """What the case waits for now, in the order of its row; nothing where it has come to its end.

        ``optional``: then also what it went on without and may still be told, which changes what was decided there.
        Raises as ``evaluate`` does, and costs less.
        """
        case = self.read(case)
        walked = self._walked(case, self.ruling(case))
        return (*awaited(*walked), *(passed_over(*walked) if optional else ()))

    def answer(self, case: Case | Mapping[str, Any] | str | PathLike[str], fakta: str, nilai: Any) -> Case:
        """The case with one answer to one of its questions, optional or not; one to ``fakta`` is for this visit alone.

        Raises InputError for an answer that does not fit, and for a fact that is not asked for now.
        """
        case = self.read(case)
        asked = {question.fakta: question for question in self.questions(case, optional=True)}
        if fakta not in asked:
            now = "yang ditanyakan sekarang: " + ", ".join(asked) if asked else "kasus yang masih menunggu jawaban"
            raise InputError(
                [
                    Problem(
                        f"fakta {shown(fakta)} tidak ditanyakan sekarang", expected=now, kode="fakta-tidak-ditanyakan"
                    )
                ]
            )
        regulation = self.ruling(case).regulation
        fact = regulation.fakta[fakta]
        if fact.asal is Source.APPLICANT and not case.penyedia:
            raise InputError(
                [
                    Problem(
                        "kasus belum menyebut pemohon",
                        path="penyedia",
                        expected="nama pemohonnya",
                        kode="pemohon-belum-disebut",
                    )
                ]
            )
        shape = self._case_file(regulation).answer(fact)
        value, problems = read_shape(shape, node_from_python(nilai), None, path=fact.place)
        if problems:
            raise InputError(problems)
        return case.with_answer(fact.symbol, asked[fakta].kunjungan, value)

    def ruling(self, case: Case) -> Ruling:
        """Which regulation decides a case. Raises InputError where it names one that is not known."""
        if case.regulasi == IN_FORCE:
            return law_in_force(case, self.regulations, self.regulation)
        regulation = self.under(case.regulasi).regulation
        return Ruling(regulation, tuple(out_of_force(regulation, case.tanggal)))

    def _walked(self, case: Case, ruling: Ruling) -> tuple[Program, Memory, Trace]:
        program = self.under(ruling.regulation.id).program(case.sop)
        memory = memory_of(case, ruling.regulation)
        if ruling.menunggu is not None:
            return program, memory, waiting(program, ruling.menunggu.symbol)
        return program, memory, self.evaluator.run(program, memory)

    def read(self, case: Case | Mapping[str, Any] | str | PathLike[str]) -> Case:
        """A checked case from a mapping, whose days may be ``datetime.date``, or from a YAML or JSON file.

        One that is checked already stays as it is. Raises InputError with all that is wrong with it.
        """
        if isinstance(case, Case):
            return case
        if isinstance(case, Mapping):
            node, file = node_from_python(case), None
        elif isinstance(case, str | PathLike):
            node, file = read_file(case), printable(fspath(case))
        else:
            raise InputError(
                [
                    Problem(
                        f"{type(case).__name__} bukan kasus",
                        expected="Case, mapping, atau nama berkas",
                        kode="bukan-kasus",
                    )
                ]
            )
        read, problems = read_shape(self._case_file(self._chosen_in(node)), node, file)
        if problems:
            raise InputError(sorted(problems, key=lambda problem: problem.line or 0))
        return cast(Case, read)

    def _chosen_in(self, node: Node) -> Regulation:
        """The regulation whose names a case file may use: that which it names, else the default."""
        parts = node.value if isinstance(node.value, dict) else {}
        named = parts["regulasi"].value if "regulasi" in parts else None
        if named == IN_FORCE and "tanggal" in parts:
            day, wrong = read_shape(Day(), parts["tanggal"], None)
            named = next(iter(in_force(self.regulations, day)), None) if not wrong else None
        return self.regulations[named] if isinstance(named, str) and named in self.regulations else self.regulation

    def _case_file(self, regulation: Regulation) -> CaseFile:
        """The shape of case files under a regulation, made once."""
        if regulation.id not in self._case_files:
            self._case_files[regulation.id] = CaseFile.under(regulation, self.isian, self.regulations, self.blacklist)
        return self._case_files[regulation.id]

    def program(self, sop: str) -> Program:
        """The rules of walks that start at a SOP, made once."""
        key = (self.regulation.id, sop)
        # Threads that come at once must get one and the same, for which evaluators compile it.
        return self._programs.get(key) or self._programs.setdefault(key, program_for(self.regulation, sop))
