"""What a lawyer should know before approving a valid rule change: odd amounts, and the papers that it affects."""

from __future__ import annotations

import re
from collections.abc import Set
from datetime import date
from typing import Final

from pbj_rules.app.admin.rule_targets import Target
from pbj_rules.office.parts import OfficeParts

__all__ = ["list_cautions"]

_SMALL_AMOUNT: Final = re.compile(r"(?<!-)Rp[1-9][0-9]?(?:[0-9]|\.[0-9]{3})?(?!\.?[0-9])")  # below Rp100.000


def list_cautions(office: OfficeParts, old: Target, new: Target, day: date) -> list[str]:
    """Return a sentence for each."""
    cautions = [
        f"Batas {amount} sangat kecil. Bila maksudnya juta atau miliar, ubah usulan ini dan tulis satuannya."
        for amount in ([] if _find_small_amounts(old) else _find_small_amounts(new))
    ]
    facts = {one.name for one in old.conditions.facts}
    if titles := _name_papers(office, old.id, old.nama.keys() - facts, day):
        cautions.append(
            f"Naskah berikut mencetak batas keputusan ini: {titles}. Sesudah syaratnya diubah, templat bawaan menyebut "
            "dasar hukumnya, tanpa batas itu; templat buatan kantor perlu diperiksa dahulu. "
            "Bila hanya angkanya yang berubah, ubah parameternya agar angka itu tetap tercetak."
        )
    if titles := _name_papers(office, old.id, (old.nama.keys() & facts) - new.nama.keys(), day):
        cautions.append(
            f"Syarat baru membuang fakta yang dicetak naskah berikut: {titles}. "
            "Naskah itu mungkin tidak dapat diterbitkan sebelum templatnya diubah."
        )
    return cautions


def _find_small_amounts(target: Target) -> list[str]:
    said = " ".join(line for lines in target.bunyi.values() for line in lines)
    return list(dict.fromkeys(_SMALL_AMOUNT.findall(said)))


def _name_papers(office: OfficeParts, decision: str, names: Set[str], day: date) -> str:
    """Return the titles of the papers that state a decision and print any of these facts or parameters."""
    documents = office.engine.on(day).regulation.dokumen
    return "; ".join(
        documents[one.id].judul if one.id in documents else one.extra.title if one.extra else one.id
        for one in office.templates.fields.papers.values()
        if decision in (*one.decisions, *one.possible) and names & {*one.facts, *one.parameters}
    )
