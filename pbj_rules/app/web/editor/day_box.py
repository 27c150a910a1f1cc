"""What the pages need to show a form's one date."""

from __future__ import annotations

from typing import Any

from pbj_rules.app.stage_forms.form_day import is_begun_earlier
from pbj_rules.app.stage_forms.preview import SetPreview
from pbj_rules.app.stage_forms.sent_day import mark_day
from pbj_rules.app.workflow.date_warnings import MOVED_DATES
from pbj_rules.values.parse import format_value


def collect_day(preview: SetPreview, former: str = "") -> dict[str, Any]:
    """Return the values of ``_hari.html``, and the warnings of the last change as ``bergeser``.

    ``former``: what the box said before, if the day in it is typed and not saved.
    """
    form_day, moved = preview.form_day, preview.package.moved
    if moved and not _follows_schedule(preview):
        moved = tuple(warning for warning in moved if not warning.startswith(MOVED_DATES))
    values: dict[str, Any] = {"hari": None, "hari_dibuka": preview.session.now().date(), "bergeser": moved}
    if form_day is None:
        return values
    return values | {"hari": format_value("tanggal", form_day.day), "hari_semula": former or mark_day(form_day.day)}


def _follows_schedule(preview: SetPreview) -> bool:
    """Return whether planned days may date the papers, so that it matters when they move."""
    if preview.form_day is not None and preview.form_day.day is None:
        return True
    return is_begun_earlier(preview.session, preview.package)
