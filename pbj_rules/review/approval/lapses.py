"""Decides whether a signed review still holds: it lapses only for a change in its case's decisions or words."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from itertools import zip_longest
from typing import Final

from attrs import evolve, frozen

from pbj_rules.documents.fields.proposed_rows import FOLLOWS
from pbj_rules.documents.ooxml.wording import quote_difference
from pbj_rules.documents.papers.case_papers import CasePapers
from pbj_rules.documents.papers.contradicting import match_printed
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.papers.profile_migration import insert_unit
from pbj_rules.documents.papers.rendering import Rendered
from pbj_rules.documents.templates.body_words import squeeze
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Result
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.inputs.places import strip_indexes
from pbj_rules.review.approval.basis import Basis, Change, basis_of, changes, list_templates
from pbj_rules.review.approval.current_text import CurrentText
from pbj_rules.review.approval.reviewed_text import ReviewedText

__all__ = ["Comparison", "ReviewedCase", "key_papers"]

_EMPTY: Final = (None, "{}", "[]", '""')


@frozen
class Comparison:
    """``changes``: why a review has lapsed; empty while it holds.

    ``unchecked``: the papers whose files differ for no known reason, where the review did not record their words.
    """

    changes: tuple[Change, ...]
    unchecked: tuple[Rendered, ...] = ()


@frozen
class ReviewedCase:
    """A case as it stands now, with its drafts.

    ``read_current`` gives a paper as it was or would be issued; None if issued values leave no such paper.
    ``edited``: the issued papers that the case contradicts.
    """

    case: Case
    result: Result
    profile: Profile
    regulation: Regulation
    papers: Sequence[Rendered]
    read_current: Callable[[PaperKey], CurrentText | None]
    edited: Collection[PaperKey] = ()

    @cached_property
    def basis(self) -> Basis:
        """What a review signed now would record."""
        return basis_of(self.case, self.result, self.profile, self.regulation, self.papers)

    def compare(
        self,
        signed: Basis,
        texts: Mapping[str, ReviewedText],
        days: Mapping[str, str],
        *,
        confirmed: Collection[str] = (),
        intact: Collection[str] = (),
    ) -> Comparison:
        """Compare with what a review recorded.

        Args:
            texts: Each paper as it was read, by ``ID.N``, if the review has that.
            days: What `ReviewedText.nomor` would be for its other papers.
            confirmed: The places where issuing wrote down a value that was already printed.
            intact: The file names of papers that are known to have the signed words.
        """
        inputs = [one for one in changes(signed, self.basis) if _is_real(one, confirmed)]
        inputs = [change for change in inputs if not _is_migrated_pattern(change, signed)]
        found, unchecked = self._compare_decisions(signed, inputs), []
        before, now = key_papers(signed.get("naskah", ())), key_papers(self.basis["naskah"])
        papers = {one.paper.name: one for one in self.papers}
        for key, name in now.items():
            if key not in before:
                found.append(Change("naskah", name, None, self.basis["naskah"][name]))
                continue
            draft, words = papers[name], signed.get("kata", {}).get(before[key])
            seen = texts.get(draft.production.key.name) or ReviewedText("", words or "", days, {})
            digests = signed["naskah"][before[key]], self.basis["naskah"][name]
            if words is None and (name in intact or digests[0] == digests[1]):
                continue
            current = self.read_current(draft.production.key) or self._read_typed(draft)
            if words is None:
                causes = self._find_causes(draft, _drop_open(inputs, current, seen), None, self.basis["kata"][name])
                found += [*causes, Change("naskah", name, *digests)] if causes else []
                unchecked += [] if causes else [draft]
            elif change := current.find_change(seen) or self._find_edit(draft, current, evolve(seen, kata=words)):
                found += self._find_causes(draft, _drop_open(inputs, current, seen), *change)
                found.append(Change("naskah", name, *quote_change(*change)))
        found += [
            Change("naskah", name, signed["naskah"][name], None) for key, name in before.items() if key not in now
        ]
        kinds = list(self.basis)
        return Comparison(tuple(sorted(dict.fromkeys(found), key=lambda one: kinds.index(one.jenis))), tuple(unchecked))

    def _find_edit(self, draft: Rendered, current: CurrentText, seen: ReviewedText) -> tuple[str, str] | None:
        """An issued paper keeps its words, but a case that now contradicts it is not the case that was signed."""
        if draft.production.key not in self.edited:
            return None
        return evolve(self._read_typed(draft), settled=current.settled).find_change(seen)

    def _read_typed(self, draft: Rendered) -> CurrentText:
        return CurrentText(CasePapers.of(self.case, self.result, self.profile), self.regulation, draft)

    def _compare_decisions(self, signed: Basis, inputs: Sequence[Change]) -> list[Change]:
        """Return the changes in outcomes, in the path, and in the rules and facts that decisions rest on."""
        found = [one for one in inputs if one.jenis == "keputusan" and "keputusan" in signed]
        for one in (one for one in inputs if one.jenis == "aturan"):
            if one.dahulu and one.kini:
                found.append(one)
            elif row := re.fullmatch("(baris .*): id", one.nama):
                found.append(Change("aturan", row[1], one.dahulu and "dipakai", one.kini and "dipakai"))
        used = {name for one in self.result.keputusan for name in (*one.fakta, *one.parameter)}
        deciding = {"sop", "regulasi", *used}
        deciding |= {f"{part}.{name}" for part in ("fakta", "paket", "parameter") for name in used}
        # An answer that led elsewhere may be one that no decision reads any more.
        parts = ("alasan.", *(("fakta.", "daftar_hitam", "jawaban_daftar_hitam.") if found else ()))
        facts = (one for one in inputs if one.jenis == "fakta")
        return [*(one for one in facts if one.nama.startswith(parts) or _strip(one.nama) in deciding), *found]

    def _find_causes(self, paper: Rendered, inputs: Sequence[Change], old: str | None, new: str) -> list[Change]:
        """Return the changed values that a paper prints, else its changed templates. ``old``: its words, if known."""
        prints, texts = self._match_facts(paper), (old and squeeze(old).casefold(), squeeze(new).casefold())
        causes = [one for one in inputs if one.jenis == "fakta" and prints(one.nama.removeprefix("bagian."))]
        own = (one for one in inputs if one.jenis == "profil" and self._concerns(paper, one.nama))
        causes += [one for one in own if _shows(one, *texts)]
        if causes:
            return causes
        templates = self.profile.templates
        # Nearly every release changes the bytes of shipped templates, so these prove nothing about unknown words.
        names = {
            name
            for name, file in list_templates(paper, templates.fields)
            if old is not None or not file.is_relative_to(templates.shipped)
        }
        return [one for one in inputs if one.jenis == "templat" and one.nama in names]

    def _match_facts(self, paper: Rendered) -> Callable[[str], bool]:
        prints = match_printed(paper.production, paper.compiled, self.profile.templates)
        sources = tuple(f"{one.place}{end}" for one in paper.sources for end in ".[")
        # Rendering traced the fields that it read; of other values only the template tells what it may print.
        return lambda place: f"{place}.".startswith(sources) or (prints(place) and not place.startswith("isian."))

    def _concerns(self, paper: Rendered, place: str) -> bool:
        """Whether a place of the profile is not that of another unit, working group or paper."""
        owners = {
            "perangkat_daerah": self.profile.defaults.find_unit(self.case.paket),
            "kelompok_kerja": self.case.paket.get("kelompok_kerja", ""),
        }
        head, *rest = strip_indexes(place).split(".")
        if head in owners:
            return place.startswith(tuple(f"{head}.{owners[head]}{end}" for end in ".["))
        return all(name == paper.production.id or name not in self.profile.templates.fields.papers for name in rest)


def _is_migrated_pattern(change: Change, signed: Basis) -> bool:
    """Return whether a paper's pattern only names the unit that its numbers printed all along."""
    if change.jenis != "profil" or not change.nama.startswith("nomor.pola_naskah."):
        return False
    earlier = change.dahulu or signed["profil"].get("nomor.pola")
    return bool(earlier and change.kini and insert_unit(json.loads(earlier)) == json.loads(change.kini))


def key_papers(names: Iterable[str]) -> dict[tuple[str, int], str]:
    """Return file names by paper id and its count. The number in a name shifts when another paper comes or goes."""
    found, seen = {}, Counter[str]()
    for name in sorted(names, key=lambda name: (len(name.partition("-")[0]), name)):
        paper = re.sub(r"^\d+-|(-koreksi)?\.docx$", "", name)
        seen[paper] += 1
        found[paper, seen[paper]] = name
    return found


def _is_real(change: Change, confirmed: Collection[str]) -> bool:
    """A section that a release added, still empty, is no change; an empty list of answers is an answer."""
    is_new = change.jenis == "fakta" and change.dahulu is None
    if is_new and (change.nama in confirmed or change.nama.endswith(f".{FOLLOWS}")):  # nobody reads a row's link
        return False
    return change.nama.startswith("fakta.") or change.dahulu not in _EMPTY or change.kini not in _EMPTY


def _drop_open(inputs: Sequence[Change], current: CurrentText, seen: ReviewedText) -> list[Change]:
    """A day that was free to move explains no change."""
    days = current.list_open_days(seen)
    return [change for change in inputs if index_place(change.nama) not in days]


def _strip(place: str) -> str:
    return strip_indexes(place).removeprefix("bagian.")


def _shows(change: Change, old: str | None, new: str) -> bool:
    """Whether the new text of a profile value came into a paper, or its old text left it."""
    if old is None:
        return bool(_count(change.kini, new)) if change.kini else _count(change.dahulu, new) == 0
    gained = (_count(change.kini, new) or 0) > (_count(change.kini, old) or 0)
    return gained or (_count(change.dahulu, new) or 0) < (_count(change.dahulu, old) or 0)


def _count(value: str | None, words: str) -> int | None:
    """Count a JSON text in squeezed words; of a pattern, its rarest fixed piece. None for what is no text."""
    text = json.loads(value) if value and value.startswith('"') else ""
    return min((words.count(part) for part in re.split(r"\{\w+\}", squeeze(text).casefold()) if part), default=None)


def quote_change(old: str, new: str) -> tuple[str, str]:
    """Return the first paragraphs that differ."""
    pairs: Iterator[tuple[str, str]] = zip_longest(old.split("\n"), new.split("\n"), fillvalue="")
    return quote_difference(*next(pair for pair in pairs if squeeze(pair[0]) != squeeze(pair[1])))
