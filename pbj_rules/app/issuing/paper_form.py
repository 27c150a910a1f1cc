"""Issues one paper from its own page."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from pbj_rules.app.editor.filling import Filling
from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.issuing.preview import SetPreview, require_shown
from pbj_rules.app.issuing.service import issue_papers
from pbj_rules.office.issuing.consent import Caller, Consent

__all__ = ["issue_sheet"]


def issue_sheet(by: Filling, reasons: Mapping[str, str], shown: str | None, confirmed: Collection[str]) -> None:
    """Store the ``reasons`` for failed checks, then issue the paper. Raises as `issue_papers` does.

    ``shown``: the joined `SetPreview.marks`, if the page sent them. ``confirmed``: the keys of the ticked doubts.
    """
    session = by.session
    if reasons:
        by.explain(reasons)
    sheet = Sheet(session.package(by.package), by.paper)
    seen = None
    if shown is not None and sheet.issued is None:
        require_shown(SetPreview.of_sheet(session, sheet).marks, shown)
        seen = sheet.package.revision
    issue_papers(session, by.package, by.who, [by.paper], seen, Consent(Caller.PERSON, confirmed))
