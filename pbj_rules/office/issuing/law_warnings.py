"""Warns a signer of a law that nobody chose, and of a legal basis that names none."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Final

from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.rendering import BoundTemplate, Rendered
from pbj_rules.engine.case.notices import LAW, Peringatan
from pbj_rules.engine.result import Perbedaan
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.case_view import CaseView
from pbj_rules.office.checking.unchosen_law import is_law_unchosen, warn_reversal

_BASIS: Final = "dasar_hukum"


def warn_unchosen_law(view: CaseView, paper: Production) -> Iterator[Peringatan]:
    """Yield a warning for each decision of a paper that national law takes otherwise, if nobody chose the law."""
    if is_law_unchosen(view.office.engine, view.typed):
        for difference in list_differing(view, paper):
            for text in warn_reversal(view.office, view.typed, difference):
                yield Peringatan("hukum-tak-dipilih", text, tempat=(LAW,))


def list_differing(view: CaseView, paper: Production) -> list[Perbedaan]:
    """Return where national law takes a paper's own decisions otherwise, or asks more for them."""
    differences = {(other.keputusan, other.kunjungan): other for other in view.evaluated.perbedaan or ()}
    visits: Counter[str] = Counter()
    found = []
    for decision in view.linked.keputusan if differences else ():
        visits[decision.id] += 1
        difference = differences.get((decision.id, visits[decision.id]))
        if difference is not None and paper.key in map(PaperKey.from_name, decision.naskah or ()):
            found.append(difference)
    return found


def warn_empty_basis(paper: Rendered | BoundTemplate) -> Iterator[Peringatan]:
    """Yield a warning if a paper lists the office's legal bases, and none applies to it."""
    if _BASIS in paper.compiled.variables and not paper.context[_BASIS]:
        text = f"Naskah ini memuat dasar hukum kantor, tetapi tidak ada yang berlaku; isi `{_BASIS}` dalam profil"
        yield Peringatan("dasar-hukum-kosong", text, tempat=(f"profil.{_BASIS}",))
