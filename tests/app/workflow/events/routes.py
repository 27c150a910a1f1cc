"""The same acts on a stored package and on a plain case, which only takes its numbers from the office."""

from functools import partial

import pytest

from pbj_rules import Office, with_values
from pbj_rules.office.model import get_parts
from pbj_rules.office.registers import prepare_case
from tests.app.journeys import shared_journey
from tests.app.questions import CHANGED, answer, confirm
from tests.app.workflow.money import CLERICAL, WHO, read_amounts
from tests.documents.reading_word import whole_text

REASON = "Salah ketik pada naskah"


def name_paper(kind, position):
    return kind if position == 1 else f"{kind}.{position}"


def split_name(name):
    kind, _, position = name.partition(".")
    return kind, int(position or 1)


def with_position(name):
    return "{}.{}".format(*split_name(name))


class Route:
    """Papers are named `sppbj` for the first of a kind, and `sppbj.2` for the second."""

    @property
    def pending(self):
        return [name_paper(*key) for key in self.binding.pending]

    @property
    def findings(self):
        """The messages of the findings, by their check."""
        found = {}
        for finding in self.result.pemeriksaan:
            found[finding.id] = f"{found.get(finding.id, '')} {finding.pesan}".strip()
        return found

    def issue(self, *names):
        """Issue papers together, and return the last."""
        return self.issue_all(names)[-1]

    def issue_asked(self, name, *kinds):
        """Issue a paper that must first be refused with questions of these kinds."""
        answer(partial(self.issue, name), self.fill, *kinds)
        return self.issue(name)

    def issue_confirming(self, names, *kinds):
        """Issue papers together, after answering any question of these kinds."""
        return confirm(partial(self.issue_all, names), self.fill, *kinds)

    def issue_corrected(self, *names):
        """Issue corrections together, confirming the amounts that they change. Return the last."""
        return self.issue_confirming(names, CHANGED)[-1]

    def issue_text(self, name):
        return whole_text(self.issue(name).content)

    def read(self, name):
        """Return the text of a paper as it was issued, else of its draft."""
        return whole_text(self.download(name))

    def count(self, kind):
        entries = self.file["isian"].get(kind, [])
        return len(entries) if isinstance(entries, list) else 1

    def add(self, kind, day, **values):
        """Add the next draft of a kind, and return its name."""
        position = self.count(kind) + 1
        self.fill({f"isian.{kind}[{position}]": CLERICAL.get(kind, {}) | {"tanggal": day} | values})
        return name_paper(kind, position)

    def pay(self, day, **values):
        return self.issue(self.add("ba-pembayaran", day, tagihan=f"T/{day}", **values))

    def list_gross(self):
        names = [f"ba-pembayaran.{index + 1}" for index in range(self.count("ba-pembayaran"))]
        return [read_amounts(self.download(name)).gross for name in names]

    def correct(self, *names):
        self.begin_corrections(*names)
        return self.issue_corrected(*names)


class StoredPackage(Route):
    def __init__(self, desk, number):
        self.desk, self.id = desk, number

    @classmethod
    def begin(cls, desk, case):
        return cls(desk, desk.begin(case, WHO).id)

    @property
    def now(self):
        return self.desk.package(self.id)

    @property
    def file(self):
        return self.now.typed.to_dict()

    @property
    def result(self):
        return self.now.result

    @property
    def binding(self):
        return self.now.binding

    def fill(self, values):
        self.desk.fill(self.id, WHO, values)

    def issue_all(self, names):
        return self.desk.paper_sets.issue(self.id, WHO, list(map(with_position, names)))

    def download(self, name):
        return self.desk.download(self.id, with_position(name))

    def begin_corrections(self, *names):
        first, *others = map(with_position, names)
        self.desk.corrections.begin(self.id, WHO, first, REASON, others)


class PlainCase(Route):
    def __init__(self, office, case):
        self.office, self.file = office, case

    @classmethod
    def begin(cls, desk, case):
        return cls(Office(desk.office()), case)

    @property
    def result(self):
        return self.office.prepare(self.file).result

    @property
    def binding(self):
        return prepare_case(get_parts(self.office), self.file).read_issued().binding

    def fill(self, values):
        self.file = with_values(self.file, values)

    def issue_all(self, names):
        return self.office.render(self.file, only=list(map(with_position, names)), final=True)

    def download(self, name):
        return self.office.prepare(self.file).render([with_position(name)])[0].content

    def begin_corrections(self, *names):
        in_force = self.binding.in_force
        for kind, position in map(split_name, names):
            correction = {"nomor": in_force[kind, position].number, "sebab": REASON}
            is_listed = isinstance(self.file["isian"].get(kind), list)
            place = f"isian.{kind}[{position}]" if is_listed else f"isian.{kind}"
            self.fill({f"{place}.koreksi": correction})


def begin_issued(begin, case, *names):
    """Begin a case and issue some papers together. Tests that start alike take these steps once."""
    (desk,) = begin.args
    return _begin_issued(desk, begin.func, case, names)


@shared_journey
def _begin_issued(desk, begin_on_route, case, names):
    package = begin_on_route(desk, case)
    package.issue(*names)
    return package


# For a variant of a story that CI already runs on both routes.
plain_in_trials = pytest.mark.parametrize(
    "begin", [StoredPackage, pytest.param(PlainCase, marks=pytest.mark.lama)], ids=["stored", "plain"], indirect=True
)
