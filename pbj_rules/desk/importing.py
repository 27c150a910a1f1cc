"""Takes the rows of a table into an office's packages: nothing comes twice, and what is there changes on demand."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain, count
from typing import Any, Final

from attrs import frozen

from pbj_rules.case.model import Case
from pbj_rules.desk.desk import Desk
from pbj_rules.desk.package import Package
from pbj_rules.errors import InputError
from pbj_rules.importing.exports import list_method_spellings
from pbj_rules.importing.incoming import Record
from pbj_rules.importing.matching import Arrival, Row, identify_bidder, identify_package, match_rows
from pbj_rules.importing.targets import BIDDERS_PLACE
from pbj_rules.inputs.places import value_at
from pbj_rules.office.model import Office
from pbj_rules.store import StoredCase

__all__ = ["Arrival", "Importing"]

_LONGEST_NAME: Final = 190
_BATCH: Final = 5_000  # cases per statement: databases limit the number of parameters


@frozen
class Importing:
    """Somebody who brings a table. ``place``: what it becomes; ``package``: whose, else it holds packages itself."""

    desk: Desk
    place: str
    package: int | None = None

    def office(self) -> Office:
        """Return the office under the rules that its rows must fit."""
        return self.desk.office() if self.package is None else self.desk.package(self.package).office

    def beginning(self) -> Mapping[str, Any]:
        """The file that its rows are for; a package from a table begins today, at the first SOP."""
        if self.package is not None:
            return self.desk.package(self.package).stored.file
        return {"kasus": "baru", "sop": next(iter(self.desk.office().engine.sops)), "tanggal": self.desk.now().date()}

    def arrival(self, records: Sequence[Record]) -> Arrival:
        """What the table would bring."""
        if self.package is None:
            with self.desk.open_access(right="mengisi") as access:  # another unit's package must not come twice either
                there = _there(access.kept.cases.all())
            return match_rows(records, [package for _, package in there], identify_package)
        if self.place == BIDDERS_PLACE:
            return match_rows(records, self.beginning().get(self.place, ()), identify_bidder)
        paper, _, table = self.place.rpartition(".")
        made = value_at(self.beginning(), paper)
        if isinstance(made, list) and len(made) > 1:
            message, expected = "naskah ini dibuat beberapa kali", f"tempat dengan nomornya, `{paper}[2].{table}`"
            raise InputError.of(message, path=self.place, expected=expected, kode="kunci-tidak-dikenal")
        replaced = len(value_at(self.beginning(), self.place) or ())
        return Arrival(tuple(record.value for record in records), {}, 0, (), replaced)

    def take(self, records: Sequence[Record], who: str, *, known_too: bool) -> None:
        """Takes in what is new, all of it or nothing. ``known_too``: what is there takes over what the table says."""
        if self.package is None:
            self._begin(records, who, known_too)
            return
        now, arrival = self.desk.package(self.package).stored, self.arrival(records)
        there = now.file.get(self.place, ()) if self.place == BIDDERS_PLACE else ()  # a paper's table is a new one
        joined = [arrival.changed.get(at, one) if known_too else one for at, one in enumerate(there)]
        self.desk.fill(self.package, who, {self.place: [*joined, *arrival.new]}, now.revision)

    def _begin(self, records: Sequence[Record], who: str, known_too: bool) -> None:
        """Reads new cases before it keeps others from writing; where packages changed meanwhile, it looks again."""
        office = self.desk.office()
        rules = office.pins.validate_current()
        while True:
            with office.store.reading() as kept:
                there = _there(kept.cases.all())
            arrival = match_rows(records, [package for _, package in there], identify_package)
            new = self._read(arrival.new, {name for name, _ in there})
            with self.desk.open_access(who, "mengisi", write=True) as access:
                kept, now = access.kept, self.desk.now()
                stored = kept.cases.all()
                if _there(stored) != there:
                    continue
                for start in range(0, len(new), _BATCH):
                    batch = new[start : start + _BATCH]
                    for begun in kept.cases.begin_all(batch, access.who, now, kept.snapshots.save(rules)):
                        kept.cases.annotate(begun, **access.authorize_creation(Package(begun, office), ["paket"]))
                for at, package in arrival.changed.items() if known_too else ():
                    if stored[at].closed:
                        continue
                    engine = office.pins.resolve(stored[at].rules, kept.snapshots).engine
                    values = dict(package)
                    if not list_method_spellings(engine.regulation) and "metode" not in there[at][1]:
                        values.pop("metode", None)  # the rules that it is pinned to would refuse the whole import
                    case = engine.read({**stored[at].file, "paket": values})
                    after = Package(kept.cases.change(stored[at], case, access.who, now), office, case)
                    kept.cases.annotate(after.stored, **access.authorize_change(Package(stored[at], office), after))
                return

    def _read(self, packages: Iterable[Row], taken: set[str]) -> list[Case]:
        """The cases of new packages, each with a name of its own."""
        read, beginning, cases = self.desk.office().engine.read, self.beginning(), []
        names: dict[str, Iterator[str]] = {}
        for package in packages:
            title = str(package["nama"])[:_LONGEST_NAME].strip()
            name = next(one for one in names.setdefault(title, _case_names(title)) if one not in taken)
            taken.add(name)
            cases.append(read({**beginning, "kasus": name, "paket": package}))
        return cases


def _there(stored: Iterable[StoredCase]) -> list[tuple[str, Row]]:
    """The packages of an office, each with the name of its case."""
    return [(one.file["kasus"], one.file.get("paket", {})) for one in stored]


def _case_names(name: str) -> Iterator[str]:
    """Names for the cases of packages that share a name."""
    return chain([name], (f"{name} ({number})" for number in count(2)))
