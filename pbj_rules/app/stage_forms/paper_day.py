"""Gives the form's day to a single paper on its own page."""

from __future__ import annotations

from attrs import evolve

from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.stage_forms.form_day import FormDay, list_old_work
from pbj_rules.app.stage_forms.preview import SetPreview
from pbj_rules.app.stage_forms.sent_day import SentDay
from pbj_rules.inputs.paper_keys import PaperKey, find_paper


def preview_paper(session: Session, sheet: Sheet, sent: SentDay | None = None) -> SetPreview:
    """Return the preview of one paper with the day that was sent, else the proposed one. Raises InputError.

    A paper that still has blanks keeps the day of its schedule, as today's would pull the earlier papers back.
    """
    undated = SetPreview.of_sheet(session, sheet)
    if sheet.issued is not None or sheet.package.stored.closed or not _lacks_only_day(sheet):
        return undated
    papers = [PaperKey.from_name(sheet.name)]
    form_day = FormDay.open(session, sheet.package, papers, sent)
    if sent is None and form_day.saved is None and list_old_work(session, sheet.package, papers):
        form_day = evolve(form_day, day=None)
    return SetPreview.on_day(session, form_day, (sheet.name,), sheet)


def _lacks_only_day(sheet: Sheet) -> bool:
    """A package without a schedule has nothing that a day could pull back."""
    if sheet.package.typed.isian.get("jadwal") is None:
        return True
    own = PaperKey.from_name(sheet.name)
    blanks = [place for place in (*sheet.blanks, *sheet.elsewhere) if find_paper(place, "tanggal") != own]
    return not blanks and not sheet.waits_for
