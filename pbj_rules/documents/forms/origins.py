"""Where a value of a paper comes from, found in the case and the office profile themselves."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from typing import Any, Final

from attrs import evolve, field, frozen

from pbj_rules.documents.fields.declared import Fields, PaperFields
from pbj_rules.documents.fields.derived import Derived
from pbj_rules.documents.fields.meanings import Meaning, Value, value_at
from pbj_rules.documents.fields.names import CASE, EITHER, HABIT, OFFICE, PROGRAM
from pbj_rules.documents.fields.revisions import select_revisions
from pbj_rules.documents.fields.typed_papers import TypedPapers
from pbj_rules.documents.papers.parties import holder_of
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.profile import Profile, values_at
from pbj_rules.engine.case.model import Case, PlannedValue
from pbj_rules.engine.case.terms import TEAM, Post, Term

__all__ = ["Origin", "Origins"]

UNFILLED: Final = "belum diisi"
SCHEDULE: Final = "jadwal"
_TEAM: Final = {"ketua_pokja": "pokja"}


@frozen
class Origin:
    """Of what record a value is (``kelompok``) and what it is there; ``asal``, ``sumber``: where it is written."""

    kelompok: str
    hal: str
    asal: str
    sumber: str


@frozen
class Origins:
    """Finds the origins of one paper's values. ``day``: its date, or the blank for it. ``context``: its values."""

    case: Case
    profile: Profile
    production: Production
    day: object = None
    context: Mapping[str, Any] | None = None
    _known: dict[str, Origin | None] = field(factory=dict, init=False)

    @cached_property
    def fields(self) -> Fields:
        """What the office's papers read."""
        return self.profile.templates.fields

    @cached_property
    def _typed(self) -> TypedPapers:
        return TypedPapers(self.case, self.fields)

    @property
    def _paper(self) -> PaperFields:
        return self.fields.papers[self.production.id]

    def of(self, name: str) -> Origin | None:
        """The origin of a dotted name; None for one that holds no value."""
        if name not in self._known:
            found = self.meaning(name)
            self._known[name] = None if found is None else self._usual(self._origin(name, found), found.key)
        return self._known[name]

    def meaning(self, name: str) -> Value | None:
        """What a dotted name stands for; None for one that holds no value."""
        return value_at(self._names, name)

    @cached_property
    def _names(self) -> Mapping[str, Meaning]:
        return self.profile.templates.names(self.production.id)

    def _usual(self, origin: Origin, key: str) -> Origin:
        """The same, of a value that the office usually writes and this case does not type, or not in each row."""
        place = self.profile.usual_at(key, self.case.paket) if origin.asal == CASE else ""
        if not place:
            return origin
        part, *names = key.replace("[]", "").split(".")
        typed = values_at(self.find_typed(names.pop(0))[0] if part == "isian" else getattr(self.case, part), names)
        if any(value is not None for value in typed):
            return evolve(origin, asal=f"{CASE} dan {HABIT}") if None in typed else origin
        return evolve(origin, asal=HABIT, sumber=place)

    def _origin(self, name: str, found: Value) -> Origin:
        head, _, rest = name.partition(".")
        if head == "kop":
            return self._letterhead(found)
        if found.origin == EITHER:
            return self._official(head, rest)
        if found.key.startswith("isian."):
            return self._entry(found, rest)
        if found.key.startswith("paket.") or found.key == "tanggal":
            return Origin("paket", found.title, CASE, found.key)
        where = found.key.removeprefix("disusun dari ")
        return Origin(head.replace("_", " ") if rest else "", found.title, found.origin, where)

    def _letterhead(self, found: Value) -> Origin:
        """That of the office or of a unit; the address of a unit that the profile does not know is the case's own."""
        package, key = self.case.paket, "alamat_perangkat_daerah"
        unit = self.profile.defaults.find_unit(package) or "belum diisi"
        if self._paper.letterhead_for(self.production.conclusions.decisions) == "kantor":
            return Origin("kop surat", found.title, OFFICE, "kop")
        if found.key == "kop.alamat" and key in package and unit not in self.profile.perangkat_daerah:
            return Origin("kop surat", found.title, CASE, f"paket.{key}")
        return Origin("kop surat", found.title, OFFICE, f"perangkat_daerah ({unit})")

    def role(self, head: str) -> str:
        """The role under which case or office name an official whom papers know as ``head``."""
        role = _TEAM.get(head, head)
        if role == "pengesah":
            role = self.profile.pengesah.get(self.production.id) or self.profile.templates.definitions.roles.head
        return holder_of(self.case, self.profile, role, self._paper.stated(self.production.conclusions.decisions))

    @cached_property
    def dated_posts(self) -> Mapping[str, Post]:
        """The posts whose holder depends on the date, by role."""
        return self.profile.defaults.find_dated_posts(self.case)

    def find_holders(self, role: str) -> tuple[Term, ...] | None:
        """Return who holds a role on this paper's date; None for a role without terms."""
        post = self.dated_posts.get(role)
        return None if post is None else post.find_holders(post.choose_day(self.day, self.case.tanggal))

    def _official(self, head: str, rest: str) -> Origin:
        role = self.role(head)
        mine, (place, theirs) = self.case.pejabat.get(role), self.profile.official(role, self.case.paket)
        given = isinstance(mine, list | tuple) or (isinstance(mine, Mapping) and rest.partition(".")[0] in mine)
        title = self.fields.roles.get(head, head.replace("_", " "))
        path = (f"pejabat.{role}" if given else place) + ("[]" if isinstance(mine or theirs, list | tuple) else "")
        if role != TEAM and (holders := self.find_holders(role)):
            path = path.replace("[]", holders[0].place.removeprefix(f"pejabat.{role}"))
        return Origin(title, rest.replace("_", " "), CASE if given else OFFICE, f"{path}.{rest}")

    def _entry(self, found: Value, rest: str) -> Origin:
        """An entry of this paper, of another that it cites, or of several."""
        _, paper, key = found.key.split(".", 2)
        own = paper == self.production.id
        group = "isian naskah ini" if own else paper.replace("_", " ")
        title = rest.replace("_", " ") if rest and found.title.startswith(f"{rest} ") else found.title
        given, _ = self.find_typed(paper)
        if key == "nomor" and given.get(key) is None and paper in self.fields.papers:
            return Origin(group, title, OFFICE, "nomor.pola")
        if (
            key == "tanggal"
            and given.get(key) is None
            and paper in self.profile.templates.definitions.papers.dated_by_case
        ):
            return Origin(group, title, CASE, "tanggal")
        follows = self._follows(paper).get(name := key.partition(".")[0].removesuffix("[]"))
        if amending := self._list_revisions(paper, name):
            return Origin(group, title, PROGRAM, f"{found.key} sesudah {', '.join(amending)}")
        if follows is not None and self._yields_to_usual(paper, follows):
            follows = None
        if follows is not None and given.get(name) is None:
            return Origin(group, title, PROGRAM, follows.source)
        return Origin(group, title, SCHEDULE if _is_planned(given.get(key.partition(".")[0])) else CASE, found.key)

    def _yields_to_usual(self, paper: str, formula: Derived) -> bool:
        """Return whether the office's usual value stands: its formula is only a fallback, or gave nothing else."""
        usual = self.profile.usual(paper, self.case.paket)
        if formula.name not in usual:
            return False
        if formula.is_fallback:
            return True
        if self.context is None or paper != self.production.id:
            return False
        return bool(self.context.get(formula.name) == usual[formula.name])

    def _list_revisions(self, shared: str, name: str) -> list[str]:
        """Return the places of the papers that may have amended a shared value by this paper's date."""
        revision = self.fields.shared[shared].revision if shared in self.fields.shared else None
        if revision is None or name not in revision.targets:
            return []
        selected = select_revisions(self._typed, shared, self.production.id, self.production.number)
        return [self._typed.given(revision.paper, number)[1] for number, _ in selected]

    def _follows(self, paper: str) -> Mapping[str, Derived]:
        """What a paper, or what several share, has that follows from other values."""
        of = self.fields.shared.get(paper) or self.fields.papers.get(paper)
        return {one.name: one for one in of.derived} if of is not None else {}

    def find_typed(self, paper: str) -> tuple[Mapping[str, Any], str]:
        """What the case says of a paper, and where: of this very one, or of the latest of another kind."""
        latest = self.production.earlier.get(paper) or self._typed.count(paper) or 1
        given, place = self._typed.given(paper, self.production.number if paper == self.production.id else latest)
        return given or {}, place


def _is_planned(value: Any) -> bool:
    """Whether the schedule gave a day, or the days of a table."""
    if isinstance(value, list | tuple) and value:
        return any(isinstance(one, PlannedValue) for one in value[0].values())
    return isinstance(value, PlannedValue)
