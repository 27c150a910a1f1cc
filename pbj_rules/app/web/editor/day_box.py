"""What the pages need to show a form's one date."""

from __future__ import annotations

from typing import Any

from pbj_rules.app.issuing.form_day import propose_day
from pbj_rules.app.issuing.preview import SetPreview
from pbj_rules.app.workflow.date_warnings import MOVED_DATES
from pbj_rules.values.parse import format_value


def collect_day(preview: SetPreview) -> dict[str, Any]:
    """Return the values of ``_hari.html``, and the warnings of the last change as ``bergeser``.

    ``hari_lain``: what a link adds to its query to keep a changed day.
    """
    form_day, moved = preview.form_day, preview.package.moved
    proposed = propose_day(preview.session, preview.package) if form_day or moved else None
    if proposed is not None:  # the planned days date none of this package's papers
        moved = tuple(warning for warning in moved if not warning.startswith(MOVED_DATES))
    today = preview.session.now().date()
    values: dict[str, Any] = {"hari": None, "hari_dibuka": today, "hari_lain": {}, "bergeser": moved}
    if form_day is None:
        return values
    text = format_value("tanggal", form_day.day)
    changed = {} if form_day.day == proposed else {"hari": text}
    return values | {"hari": text, "hari_lain": changed}
