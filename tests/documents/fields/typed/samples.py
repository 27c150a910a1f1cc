"""The cases in which values are tried, and the comparison of two versions of a case."""

import re
from contextlib import suppress
from copy import copy
from fnmatch import fnmatchcase
from functools import cached_property
from pathlib import Path

from pbj_rules.documents.fields.declared import REQUESTED
from pbj_rules.errors import InputError
from pbj_rules.runtime.resources import cases_in, samples_directory
from tests.documents.cases import PERBUP_CASES, full_case
from tests.support.internals import get_view
from tests.support.yaml_files import load_yaml

HERE = Path(__file__).parent
INPUT_FOLDERS = ("fields/pembayaran", "checks/hukum", "timeline/inputs", "papers/inputs")


def read_yaml(file):
    return load_yaml(file.read_text(encoding="utf-8"))


def get_value(data, path):
    """Return the value at a path of keys and indexes, or None."""
    for step in path:
        try:
            data = data[step]
        except (LookupError, TypeError):
            return None
    return data


def set_value(data, path, value):
    """Return a copy with the value at a path, adding the mappings and rows that lead to it."""
    if not path:
        return value
    step, *rest = path
    if isinstance(step, int):
        changed = [data] if isinstance(data, dict) else list(data or ())
        changed += [{}] * (step + 1 - len(changed))
    else:
        changed = copy(data) if isinstance(data, dict) else {}
    changed[step] = set_value(get_value(changed, [step]), rest, value)
    return changed


class Sample:
    """A named case. Raises InputError if the program refuses it."""

    def __init__(self, office, name, case):
        self.office, self.name, self.case = office, name, case
        self.prepared = office.prepare(case, issued=())
        self.view = get_view(self.prepared)
        self._printed = {}

    def edit(self, path, value):
        return Sample(self.office, self.name, set_value(self.case, path, value))

    @property
    def has_ended(self):
        return not self.view.evaluated.menunggu

    @cached_property
    def papers(self):
        return [paper.id for paper in self.view.productions]

    def offers(self, paper):
        """Return whether a row names a paper that it makes only on request."""
        is_named = any(entry.id == paper for entry in self.view.evaluated.dokumen)
        return is_named and paper in self.office.templates.fields.on_request

    def request(self, paper):
        """Return the sample with the request that the page stores."""
        if paper in self.papers:
            return self
        copy_index = (0,) if isinstance(get_value(self.case, ("isian", paper)), list) else ()
        return self.edit(("isian", paper, *copy_index, REQUESTED), True)

    @cached_property
    def decisions(self):
        """The path and the outcomes, without the answers that a result merely repeats."""
        result = self.view.evaluated
        return result.status, result.jalur, [(taken.id, taken.nilai, taken.hasil) for taken in result.keputusan]

    def render(self, paper=None):
        """Return the XML of the papers with that id, or of all. Naming a paper requests it."""
        if paper not in self._printed:
            names = [paper] if paper else None
            drafts = self.view.request(names).render_drafts(names)
            self._printed[paper] = [draft.parts for draft in drafts]
        return self._printed[paper]

    def differs(self, other, paper=None):
        """Return whether a decision, a paper or a finding differs. ``paper`` is the likeliest, and goes first."""
        if self.decisions != other.decisions or self.papers != other.papers:
            return True
        if paper in self.papers and self.render(paper) != other.render(paper):
            return True
        return self.render() != other.render() or self.view.findings != other.view.findings

    def warns_of(self, place):
        """Return whether a warning names a place, or the table or paper that holds it."""
        steps = place.removeprefix("fakta.").split(".")
        names = [".".join(steps[:length]) for length in range(1, len(steps) + 1)]
        for warning in self.prepared.result.peringatan:
            unnumbered = re.sub(r"\[\d+\]", "", warning)
            if "tidak terpakai" in warning and (
                f"`{place}." in unnumbered or any(f"`{name}`" in unnumbered for name in names)
            ):
                return True
            if steps[0] == "isian" and f"`{steps[1]}` diminta, tetapi tidak dibuat" in warning:
                return True
        return False


def _answer_older_question(sample):
    """Samples written for the newest law lack one answer that the older laws ask first."""
    if any(question.fakta == "kebutuhan_strategis" for question in sample.view.evaluated.menunggu):
        return sample.edit(("fakta", "kebutuhan_strategis"), False)
    return sample


class Samples:
    """The shipped samples and the inputs of other tests."""

    def __init__(self, office):
        self.office = office
        self._by_law = {}

    @cached_property
    def shipped(self):
        return {file.stem: read_yaml(file) for file in cases_in(samples_directory())}

    @cached_property
    def filled(self):
        """The samples with entries, those with few papers first."""
        cases = {name: case for name, case in self.shipped.items() if case.get("isian")}
        for folder in INPUT_FOLDERS:
            for file in sorted((HERE.parent / folder).glob("*.yaml")):
                cases[f"{folder}/{file.stem}"] = read_yaml(file)
        for name in PERBUP_CASES:
            cases[f"cases/{name}"] = self._drop_unmade(full_case(name))
        return sorted(self._accept(cases), key=lambda sample: len(sample.papers))

    @cached_property
    def bare(self):
        """The shipped samples without entries."""
        return self._accept({name: case for name, case in self.shipped.items() if not case.get("isian")})

    def under(self, law):
        """Return the samples without entries, moved to a law and to a day on which it is in force."""
        if law not in self._by_law:
            regulations = self.office.engine.regulations
            day = max(regulations[law].berlaku_sejak, regulations["perbup-balangan-21-2020"].berlaku_sejak)
            moved = {}
            for name, case in self.shipped.items():
                if not case.get("isian"):
                    moved[name] = {**case, "regulasi": law, "tanggal": day}
            self._by_law[law] = [_answer_older_question(sample) for sample in self._accept(moved)]
        return self._by_law[law]

    def meet_condition(self, place):
        """Return the edited samples that `conditions.yaml` gives for a place."""
        found = []
        for condition in self._conditions:
            if any(fnmatchcase(place, pattern) for pattern in condition["places"]):
                name = condition["sample"]
                case = self.shipped.get(name) or next(sample.case for sample in self.filled if sample.name == name)
                for target, value in condition.get("set", {}).items():
                    path = [int(step) if step.isdigit() else step for step in target.split(".")]
                    case = set_value(case, path, value)
                found.append(Sample(self.office, f"{name}, edited", case))
        return found

    @cached_property
    def _conditions(self):
        return read_yaml(HERE / "conditions.yaml")

    def _drop_unmade(self, case):
        """The full cases type every paper, so that they would draw the warning before any edit."""
        made = Sample(self.office, "", case).papers
        fields = self.office.templates.fields
        kept = {*made, *fields.shared, *fields.cited}
        return {**case, "isian": {paper: typed for paper, typed in case["isian"].items() if paper in kept}}

    def _accept(self, cases):
        accepted = []
        for name, case in cases.items():
            with suppress(InputError):  # some show a refusal, and some exist under one law only
                accepted.append(Sample(self.office, name, case))
        return accepted
