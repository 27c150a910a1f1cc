"""What the review sheet prints: one page for the lawyer, the reasons, and then every statement of the papers."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from functools import cached_property
from typing import Any, Final

from attrs import asdict, frozen

from pbj_rules.documents.fields.names import PROGRAM, RULES
from pbj_rules.documents.fields.places import find_entry
from pbj_rules.documents.ooxml.seal import VerificationCode
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.papers.sources import Assumption, ValueSource
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.explanation.cases import CaseTeller, basis_in_short, readings_used
from pbj_rules.engine.explanation.national import difference, title
from pbj_rules.engine.explanation.quotations import name_procedure_kind
from pbj_rules.engine.explanation.short_names import ShortNames
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Dokumen, Keputusan, Perbedaan, Result
from pbj_rules.review.approval.reviewing import Review, describe_terms
from pbj_rules.review.approval.sheet_rows import SheetRow, sheet_rows
from pbj_rules.review.approval.statements import Statement

# The first page must stay one page, whatever the case.
_MOST_LINES: Final = 4
_LONGEST_LINE: Final = 190
_LONGEST_LIST: Final = 520
_DECIDING_KINDS: Final = ("pilihan", "ya-tidak")


@frozen
class SheetPages:
    """Builds the variables of the sheet's template."""

    case: Case
    result: Result
    profile: Profile
    regulation: Regulation
    reviews: Sequence[Review]
    rows: Collection[str] | None = None  # those whose readings it lists; None for all

    def build_context(self) -> dict[str, Any]:
        """Return the variables."""
        case, regulation = self.case, self.regulation
        shared, own = sheet_rows([review.statements for review in self.reviews], self._name_origin)
        findings, guesses = self._list_findings(), self._list_guesses()
        concluded: tuple[Keputusan | Dokumen, ...] = (*self.result.keputusan, *self.result.dokumen)
        covered = [conclusion for conclusion in concluded if self.rows is None or conclusion.baris in self.rows]
        readings = [regulation.anomali[name] for name in readings_used(covered)]
        notices = (describe_terms(self.profile, one.paper.id) for one in self.reviews)
        return {
            "kop": asdict(self.profile.kop),
            "kode_verifikasi": VerificationCode(),
            "pelengkap": False,
            "koreksi": {"nomor": None, "sebab": None},
            "kasus": case.kasus,
            "sop": regulation.sop[case.sop].sebutan,
            "jenis_prosedur": name_procedure_kind(regulation, case.sop),
            "peraturan": regulation.amended_title,
            "tanggal": case.tanggal,
            "paket": case.paket.get("nama"),
            "segel": VerificationCode(),
            "ringkasan": [
                _summarize("Temuan", [f"{one['tingkat']}: {one['pesan']}" for one in findings]),
                _summarize("Berbeda dari hukum nasional", [self._name_departure(one) for one in self._departures]),
                _summarize_briefly("Tafsir", self._name_readings([one.id for one in readings])),
                _summarize_briefly("Usulan yang belum dipastikan", guesses),
            ],
            "syarat": next(filter(None, notices), ""),
            "pemeriksaan": [] if _fits_first_page(findings) else findings,
            "hukum": title(self.result),
            "perbedaan": [self._describe_departure(one) for one in self._departures],
            "tafsir": [
                {"id": one.id, "bacaan": self._say(one.bacaan), "alternatif": self._say(one.alternatif)}
                for one in readings
            ],
            "usulan": guesses if len("; ".join(guesses)) > _LONGEST_LIST else [],
            "setelan": [
                {"judul": name, "kasus": chosen, "peraturan": written}
                for name, chosen, written in CaseTeller(regulation).settings(case)
            ],
            "keputusan": [self._describe_decision(one) for one in self._decisions.values()],
            "bersama": list(map(self._describe_row, shared)),
            "naskah": [self._describe_paper(review, rows) for review, rows in zip(self.reviews, own, strict=True)],
        }

    @cached_property
    def group_names(self) -> dict[str, str]:
        """What the sheet calls the papers that statements know by their ids."""
        fields = self.profile.templates.fields
        titles = {name: one.extra.title for name, one in fields.papers.items() if one.extra}
        titles |= {name: one.title for name, one in fields.shared.items()}
        groups = dict.fromkeys(one.kelompok for review in self.reviews for one in review.statements)
        named = {group: self._names.paper(group, titles.get(group, group)) for group in groups}
        return {group: name for group, name in named.items() if name != group}

    def _describe_row(self, row: SheetRow) -> dict[str, str]:
        return asdict(row) | {"hal": self.group_names.get(row.hal, row.hal)}

    @cached_property
    def _names(self) -> ShortNames:
        return ShortNames(self.regulation, self.profile.templates.fields.words)

    def _say(self, text: str) -> str:
        return self._names.plain(self.profile.templates.definitions.cite_as_amended(text))

    def _list_findings(self) -> list[dict[str, str]]:
        """Those that hold a paper back come first."""
        found = sorted(self.result.pemeriksaan or (), key=lambda one: one.tingkat != "salah")
        return [{"tingkat": one.tingkat, "pesan": self._say(one.pesan), "alasan": one.alasan or "–"} for one in found]

    @cached_property
    def _departures(self) -> list[list[Perbedaan]]:
        """What is true of several rows or visits stands once."""
        groups: dict[tuple[str, str], list[Perbedaan]] = {}
        for one in self.result.perbedaan or ():
            groups.setdefault((difference(one), one.kutipan), []).append(one)
        return sorted(groups.values(), key=lambda same: same[0].nilai is None)

    def _name_departure(self, same: Sequence[Perbedaan]) -> str:
        is_open = same[0].nilai_berlaku == ""
        return self._say(f"{same[0].judul} ({same[0].pasal}){': belum dijawab, jadi belum tentu berbeda' * is_open}")

    def _describe_departure(self, same: Sequence[Perbedaan]) -> dict[str, str]:
        rows = "; ".join(dict.fromkeys(self._names.plain(one.baris) for one in same))
        return {"baris": rows, "kata": self._say(difference(same[0])), "kutipan": same[0].kutipan}

    def _name_readings(self, anomalies: Sequence[str]) -> list[str]:
        """Name each anomaly by the first decision or paper that rests on it."""
        titles = {name: self._name_decision(one) for one in reversed(self.result.keputusan) for name in one.anomali}
        papers = {name: self._names.paper(one.id) for one in reversed(self.result.dokumen) for name in one.anomali}
        return [f"{name} {titles.get(name) or papers[name]}" for name in anomalies]

    def _list_guesses(self) -> list[str]:
        """The choices and assumptions that nobody stated. Dates, copies and sums follow from other values."""
        sources = (one for review in self.reviews for one in review.rendered.sources)
        return list(dict.fromkeys(guess for one in sources for guess in self._describe_guess(one)))

    def _describe_guess(self, source: ValueSource) -> Iterator[str]:
        if isinstance(source, Assumption):
            entry = find_entry(self.profile.templates.fields, source.place)
            yield f"{entry.title}: {source.value}" if entry else str(source.value)
        elif source.entry is not None and source.entry.kind in _DECIDING_KINDS and source.proposals:
            yield f"{source.entry.title}: {self._names.value(source.known)}"

    @cached_property
    def _decisions(self) -> dict[str, Keputusan]:
        """The decisions that choose words of a paper or rest on an amendment, by their mark in statements."""
        sources = " ".join(one.sumber for review in self.reviews for one in review.statements if one.asal == RULES)
        marked = {f"{one.id} = {one.nilai} ({one.baris},": one for one in self.result.keputusan}
        bases = {setting.dasar_hukum for setting in self.regulation.setelan.values()}
        amended = [decision for decision in marked.values() if decision.sumber and decision.sumber.pasal in bases]
        return {mark: decision for mark, decision in marked.items() if mark in sources or decision in amended}

    def _name_decision(self, decision: Keputusan) -> str:
        return CaseTeller(self.regulation).named(decision).judul

    def _describe_decision(self, decision: Keputusan) -> dict[str, str]:
        basis, source = basis_in_short(decision).replace("setelan-lokal", "setelan lokal"), decision.sumber
        if source is not None and source.regulasi == "kantor" and source.pasal in self.regulation.amended_title:
            basis = source.kutipan if source.pasal in source.kutipan else f"{source.pasal}: “{source.kutipan}”"
        elif article := self._names.source(decision):
            basis = f"{self.profile.templates.definitions.cite_as_amended(article)}, {basis}"
        return {
            "judul": f"{self._name_decision(decision)}: {self._names.value(decision.nilai)}",
            "baris": self._names.place(decision.baris),
            "dasar": basis,
        }

    def _name_origin(self, group: Sequence[Statement]) -> str:
        """A rule's words point to the table of decisions, which gives each row and basis once."""
        names = []
        for one in group:
            numbers = [str(at) for at, mark in enumerate(self._decisions, 1) if mark in one.sumber]
            if one.asal == RULES and numbers:
                names.append(f"keputusan {', '.join(numbers)}")
            else:
                names.append("hitungan" if one.asal == PROGRAM else one.asal)
        return ", ".join(dict.fromkeys(names))

    def _describe_paper(self, review: Review, rows: Sequence[SheetRow]) -> dict[str, Any]:
        index, context = review.paper.index, review.rendered.context
        ground = f" Dasar: {context['dasar_pelengkap']}." if context["dasar_pelengkap"] else ""
        return {
            "judul": review.paper.title,
            "berkas": review.paper.name,
            "baris": "pelengkap" if index is None else self._names.place(self.result.dokumen[index].baris),
            "pelengkap": f"Naskah pelengkap: tidak disebut dalam peraturan.{ground}" if context["pelengkap"] else "",
            "kode": review.paper.kode,
            "pernyataan": list(map(self._describe_row, rows)),
        }


def _fits_first_page(findings: Sequence[dict[str, str]]) -> bool:
    """Findings that stand there in full need no table of their own."""
    is_brief = all(len(f"{one['tingkat']}: {one['pesan']}") <= _LONGEST_LINE for one in findings)
    return is_brief and len(findings) <= _MOST_LINES and all(one["alasan"] == "–" for one in findings)


def _summarize(heading: str, lines: Sequence[str]) -> dict[str, Any]:
    shown = [_cut(one, _LONGEST_LINE) for one in lines[:_MOST_LINES]]
    return {"judul": heading, "banyak": len(lines), "butir": shown, "lainnya": len(lines) - len(shown)}


def _summarize_briefly(heading: str, names: Sequence[str]) -> dict[str, Any]:
    """As one paragraph."""
    count = next(at for at in range(len(names), -1, -1) if len("; ".join(names[:at])) <= _LONGEST_LIST)
    shown = ["; ".join(names[:count])] if count else []
    return {"judul": heading, "banyak": len(names), "butir": shown, "lainnya": len(names) - count}


def _cut(text: str, limit: int) -> str:
    return text if len(text) <= limit else f"{text[:limit].rsplit(' ', 1)[0]} …"
