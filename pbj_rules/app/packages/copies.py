"""One paper of a package, by the name that people and programs have for it: as it left the office, else its draft."""

from __future__ import annotations

import re
from typing import Final

from pbj_rules.app.packages.package import Package
from pbj_rules.documents.papers.contradicting import match_printed
from pbj_rules.documents.papers.production import chosen

_NAME: Final = re.compile(r"(.+?)(?:\.([1-9][0-9]{0,5}))?")


def one_paper(package: Package, name: str) -> str:
    """The whole name of a paper that the package has now; ``ba`` is its first. Raises InputError where it has none."""
    paper, number = paper_named(name)
    whole = f"{paper}.{number}"
    chosen(package.prepared.productions, [whole], package.case.kasus, result=package.result)
    return whole


def copy_of(package: Package, name: str) -> bytes:
    """The paper as it left, whatever its case says since; else as it would be printed now. Raises InputError."""
    left = [one for one in package.left if one.letter.place[:2] == paper_named(name)]
    return package.home.store.contents(left[-1:])[0] if left else draft_of(package, name)


def draft_of(package: Package, name: str) -> bytes:
    """The paper as it would be printed now, which is how a correction is seen before it leaves. Raises InputError."""
    one_paper(package, name)
    made = {(one.production.id, one.production.number): one.paper.content for one in package.drafts.values()}
    return made[paper_named(name)]


def paper_with(package: Package, place: str) -> str | None:
    """The first paper on which the value of a place can be filled in: its own, else a draft before an issued one."""
    templates = package.office.templates
    own = re.match(r"isian\.([a-z0-9-]+)(?:\[([0-9]{1,3})\])?", place)

    def rank(name: str) -> tuple[bool, bool]:
        paper = paper_named(name)
        return own is None or paper != (own[1], int(own[2] or 1)), package.place_of(*paper) in package.standing

    made = sorted(package.drafts.items(), key=lambda one: rank(one[0]))
    return next((name for name, one in made if match_printed(one.production, one.compiled, templates)(place)), None)


def paper_named(name: str) -> tuple[str, int]:
    """Id and number of a paper by its name; one that was alone keeps its name when its case makes another."""
    found = _NAME.fullmatch(name)
    return (found[1], int(found[2] or 1)) if found else (name, 1)
