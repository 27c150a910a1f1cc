"""What a review records: a case's decisions and words, and the inputs that can explain a later change in them."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, Final

import attrs

from pbj_rules.documents.fields.declared import Fields
from pbj_rules.documents.fields.template_folder import name_of
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.papers.rendering import Rendered
from pbj_rules.documents.templates.blocks import used_blocks
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.reasons import is_tied
from pbj_rules.engine.explanation.cases import CaseTeller, readings_used
from pbj_rules.engine.regulation.decisions import Branch
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.vocabulary import Parameter
from pbj_rules.engine.result import Result
from pbj_rules.inputs.places import values_at_places
from pbj_rules.review.approval.reviewed_text import number_decisions, read_text
from pbj_rules.runtime.differences import differing
from pbj_rules.runtime.open_files import read_whole
from pbj_rules.runtime.resources import BLOCKS

__all__ = ["Basis", "Change", "basis_of", "changes", "digest_of_data", "list_templates"]

# Values by name, under each kind. Earlier releases recorded neither `keputusan` nor `kata`.
Basis = Mapping[str, Mapping[str, str]]
# Longer values are not told whole in words.
_LONGEST: Final = 60
_UNSTATED: Final = ("screened", "turns", "regulasi_bawaan", "timeline", "units")  # no case file has these


@attrs.frozen
class Change:
    """A change since a review was signed, from ``dahulu`` to ``kini``; None stands for absent."""

    jenis: str
    nama: str
    dahulu: str | None
    kini: str | None

    @property
    def how(self) -> str:
        """The change in Indonesian; of a template or a paper it only says that there is one."""
        if self.jenis == "aturan" and "dipakai" in (self.dahulu, self.kini):
            return "kini ikut dipakai" if self.dahulu is None else "tidak dipakai lagi"
        is_file = self.jenis in ("templat", "naskah")
        if self.dahulu is None:
            return "baru" if is_file else f"baru: {_short(self.kini)}"
        if self.kini is None:
            return "tidak ada lagi"
        return "berubah" if is_file else f"{_short(self.dahulu)} menjadi {_short(self.kini)}"


def _short(value: str | None) -> str:
    text = value or ""
    return text if len(text) <= _LONGEST else f"{text[:_LONGEST]}…"


def basis_of(case: Case, result: Result, profile: Profile, regulation: Regulation, papers: Sequence[Rendered]) -> Basis:
    """Return the record of a case: values as JSON, templates and papers by digest, and the papers' text."""
    files = dict(file for one in papers for file in list_templates(one, profile.templates.fields))
    # An answer to the gate changes neither a word nor a decision.
    case = attrs.evolve(case, alasan={key: text for key, text in case.alasan.items() if not is_tied(key)})
    return {
        "fakta": dict(_values(attrs.asdict(case, filter=attrs.filters.exclude(*_UNSTATED)))),
        "profil": dict(_values(profile.as_written())),
        "keputusan": {visit: json.dumps(decision.nilai) for visit, decision in number_decisions(result)},
        "aturan": dict(_list_rules(result, regulation)),
        "templat": {name: hashlib.sha256(read_whole(file)).hexdigest() for name, file in files.items()},
        "naskah": {one.paper.name: hashlib.sha256(one.paper.content).hexdigest() for one in papers},
        "kata": {draft.paper.name: read_text(draft) for draft in papers},
    }


def _values(value: Any) -> Iterator[tuple[str, str]]:
    """Every value that is given, by its dotted path, as JSON says it."""
    for place, item in values_at_places(value):
        if isinstance(item, bytes):
            yield place, f"sha256 {hashlib.sha256(item).hexdigest()}"
        elif item is not None:
            yield place, json.dumps(item, ensure_ascii=False, default=str)


def _list_rules(result: Result, regulation: Regulation) -> Iterator[tuple[str, str]]:
    """Yield the rows that the case walked, and the grounds of the branches, parameters and readings that decided it."""
    used: dict[str, dict[str, Any]] = {f"baris {row}": {"id": row} for row in result.jalur}
    teller = CaseTeller(regulation)
    for decision in result.keputusan:
        rules: dict[str, Branch | Parameter] = {
            **{f"aturan {one.aturan}": one for one in teller.named(decision).cabang if one.aturan == decision.aturan},
            **{f"parameter {name}": regulation.parameter[name] for name in decision.parameter},
        }
        for name, rule in rules.items():
            used[name] = {"nilai": rule.nilai, "dasar": rule.citation.dasar.value, "kutipan": rule.citation.kutipan}
    for name in readings_used((*result.keputusan, *result.dokumen)):
        anomaly = regulation.anomali[name]
        used[f"anomali {name}"] = {"bacaan": anomaly.bacaan, "alternatif": anomaly.alternatif}
    return ((f"{name}: {part}", value) for name, parts in used.items() for part, value in _values(parts))


def list_templates(paper: Rendered, fields: Fields) -> Iterator[tuple[str, Path]]:
    """Yield a paper's template, the blocks that it uses, and the declarations of what it reads."""
    yield paper.template.name, paper.template
    yield f"isian/{paper.production.id}.yaml", Path(fields.papers[paper.production.id].file)
    blocks = {name_of(block)[0]: block for block in paper.compiled.blocks}
    for block in used_blocks(paper.template, blocks):
        yield f"{BLOCKS}/{block.name}" if block.parent.name == BLOCKS else block.name, block
    yield Path(fields.file).name, Path(fields.file)
    yield from ((f"isian/bagian/{part.name}", part) for part in fields.part_files)


def digest_of_data(data: Any) -> str:
    """The digest of JSON values, whatever the order of their keys."""
    return hashlib.sha256(json.dumps(data, ensure_ascii=False, sort_keys=True).encode("utf-8")).hexdigest()


def changes(then: Basis, now: Basis) -> list[Change]:
    """Return every entry that differs, whether or not it matters to a review."""
    return [Change(kind, *one) for kind in {**then, **now} for one in differing(then.get(kind, {}), now.get(kind, {}))]
