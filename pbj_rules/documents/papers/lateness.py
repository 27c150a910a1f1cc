"""Tells which paper a warning finds too late. Only that paper's signer is told."""

from __future__ import annotations

from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.result import MISSED_DEADLINE, Pemeriksaan
from pbj_rules.inputs.paper_keys import PaperKey, parse_place


def find_late_paper(finding: Pemeriksaan, templates: TemplateFolder, case: Case) -> PaperKey | None:
    """Return the paper whose date misses a deadline; None for a finding of another kind.

    A check is about a deadline if its spacing sets a greatest distance.
    """
    if finding.tingkat != "periksa":
        return None
    spacings = templates.definitions.stages.spacings.get(finding.id, ())
    limited = {name for spacing in spacings if spacing.most for name in spacing.later}
    if not limited and finding.id != MISSED_DEADLINE:
        return None
    holders = {templates.fields.standing_for(name.partition(".")[0], case.isian) for name in limited}
    starts = {name for spacing in spacings for name in spacing.earlier} - limited
    for place in filter(None, map(parse_place, finding.tempat)):
        holder = templates.fields.standing_for(place.key.id, case.isian)
        is_act = holder in holders and f"{place.key.id}.{place.entry}" not in starts
        if place.entry == "tanggal" and (is_act or finding.id == MISSED_DEADLINE):
            return PaperKey(holder, place.key.number)
    return None
