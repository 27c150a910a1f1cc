"""One paper of a package, by the name that people and programs have for it: as it left the office, else its draft."""

from __future__ import annotations

from pbj_rules.app.packages.package import Package
from pbj_rules.documents.papers.contradicting import match_printed
from pbj_rules.documents.papers.production import chosen
from pbj_rules.inputs.paper_keys import PaperKey, find_paper


def one_paper(package: Package, name: str) -> str:
    """The whole name of a paper that the package has now; ``ba`` is its first. Raises InputError where it has none."""
    whole = PaperKey.from_name(name).name
    chosen(package.prepared.productions, [whole], package.case.kasus, result=package.result)
    return whole


def copy_of(package: Package, name: str) -> bytes:
    """The paper as it left, whatever its case says since; else as it would be printed now. Raises InputError."""
    left = [one for one in package.left if one.letter.key == PaperKey.from_name(name)]
    return package.home.store.contents(left[-1:])[0] if left else draft_of(package, name)


def draft_of(package: Package, name: str) -> bytes:
    """The paper as it would be printed now, which is how a correction is seen before it leaves. Raises InputError."""
    one_paper(package, name)
    made = {one.production.key: one.paper.content for one in package.drafts.values()}
    return made[PaperKey.from_name(name)]


def paper_with(package: Package, place: str) -> str | None:
    """The first paper on which the value of a place can be filled in: its own, else a draft before an issued one."""
    templates = package.office.templates
    own = find_paper(place)

    def rank(name: str) -> tuple[bool, bool]:
        paper = PaperKey.from_name(name)
        return paper != own, package.place_of(*paper) in package.standing

    made = sorted(package.drafts.items(), key=lambda one: rank(one[0]))
    return next((name for name, one in made if match_printed(one.production, one.compiled, templates)(place)), None)
