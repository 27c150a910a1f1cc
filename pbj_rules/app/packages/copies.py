"""One paper of a package, by the name that people and programs have for it: as it left the office, else its draft."""

from __future__ import annotations

from pbj_rules.app.packages.package import Package
from pbj_rules.documents.papers.contradicting import match_printed
from pbj_rules.documents.papers.production import chosen
from pbj_rules.inputs.paper_keys import PaperKey, find_paper


def one_paper(package: Package, name: str, *, may_request: bool = False) -> str:
    """Return the whole name of a paper that the package has now; ``ba`` is its first. Raises InputError for none.

    ``may_request``: a paper on request counts, although nobody has asked for it yet.
    """
    whole = PaperKey.from_name(name).name
    view = package.prepared.request([whole]) if may_request else package.prepared
    chosen(view.productions, [whole], package.case.kasus, result=package.result, fields=package.office.templates.fields)
    return whole


def copy_of(package: Package, name: str) -> bytes:
    """The paper as it left, whatever its case says since; else as it would be printed now. Raises InputError."""
    left = [one for one in package.left if one.letter.key == PaperKey.from_name(name)]
    return package.home.store.contents(left[-1:])[0] if left else draft_of(package, name)


def draft_of(package: Package, name: str) -> bytes:
    """The paper as it would be printed now, which is how a correction is seen before it leaves. Raises InputError."""
    key = PaperKey.from_name(name)
    requested = package.bound.request([name])
    if requested is not package.bound:  # reading it stores no request
        return requested.render_drafts([key.name])[0].paper.content
    one_paper(package, name)
    made = {one.production.key: one.paper.content for one in package.drafts.values()}
    return made[key]


def paper_with(package: Package, place: str) -> str | None:
    """The first paper on which the value of a place can be filled in: its own, else a draft before an issued one."""
    templates = package.office.templates
    own = find_paper(place)

    def rank(name: str) -> tuple[bool, bool]:
        paper = PaperKey.from_name(name)
        return paper != own, package.place_of(*paper) in package.standing

    made = sorted(package.drafts.items(), key=lambda one: rank(one[0]))
    return next((name for name, one in made if match_printed(one.production, one.compiled, templates)(place)), None)
