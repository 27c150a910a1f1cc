"""Every statement that a paper makes, and where it comes from: the case, the office, or a rule."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Final

from attrs import evolve, frozen

from pbj_rules.documents.fields.blanks import MARKED
from pbj_rules.documents.fields.names import PROGRAM, RULES
from pbj_rules.documents.forms.origins import UNFILLED, Origins
from pbj_rules.documents.templates.jinja.printout import Item, Printed
from pbj_rules.documents.templates.jinja.source_names import alternatives, is_ruled
from pbj_rules.review.approval.explaining import Explainer
from pbj_rules.review.approval.placing import TITLE, Anchor

__all__ = ["Statement", "statements_of"]

CHOSEN: Final = "kalimat yang dipilih aturan"
# The code is the paper's own, printed from what the paper says.
_UNSAID: Final = "kode_verifikasi"


@frozen
class Statement:
    """One statement of a paper: its subject ``hal`` and its wording ``isi``.

    Attributes:
        kelompok: The record or list item that it belongs to, if any.
        asal: Where the value comes from.
        sumber: Its key there, or the decision with its row and basis.
    """

    kelompok: str
    hal: str
    isi: str
    asal: str
    sumber: str


def statements_of(
    anchors: Sequence[Anchor], printed: Iterable[Printed], origins: Origins, explainer: Explainer
) -> tuple[Statement, ...]:
    """The statements of a rendering, each once: first what a rule chose, then the values in the order of the paper."""
    made: dict[Statement, None] = {}
    for anchor in anchors:
        if anchor.chosen and anchor.names != (TITLE,):
            made[Statement("", CHOSEN, anchor.words, RULES, explainer.why(anchor.names))] = None
    for value in printed:
        text = " ".join(MARKED.sub(r"\1", value.text).split())
        # Without a name it is a row's number, or a word of the template's own.
        if not text or not any(value.names) or _UNSAID in value.names:
            continue
        if any(map(is_ruled, value.names)):
            hal = explainer.titles(value.names)
            made[Statement("", hal, text, RULES, explainer.why(value.names))] = None
        else:
            statement = _from_case(value.names, value.item, text, origins)
            inputs = origins.profile.templates.follow_names(origins.production.id, value.names)
            if any(explainer.decisions(inputs)):
                statement = evolve(statement, asal=RULES, sumber=explainer.why(inputs))
            made[evolve(statement, asal=UNFILLED) if MARKED.search(value.text) else statement] = None
    return tuple(made)


def _from_case(names: tuple[str, ...], item: Item | None, text: str, origins: Origins) -> Statement:
    found = [origin for name in names if (origin := origins.of(name)) is not None]
    if not found:
        return Statement("", ", ".join(name.replace("_", " ") for name in names), text, PROGRAM, "")
    hal, asal, sumber = (
        ", ".join(dict.fromkeys(getattr(origin, part) for origin in found)) for part in ("hal", "asal", "sumber")
    )
    group = found[0].kelompok
    if item is not None and item.of and group != "kop surat":
        # An item that is a word itself, of a list of words, needs no number.
        words_alone = list(names) == alternatives(item.of)
        group = _list_title(item.of, origins) + ("" if words_alone else f" {item.number}")
    return Statement(group, hal, text, asal, sumber)


def _list_title(of: str, origins: Origins) -> str:
    titles = (origins.fields.roles.get(one) or one.rpartition(".")[2].replace("_", " ") for one in alternatives(of))
    return ", ".join(titles)
