"""The variables of a case's papers: case, office, staff's entries and conclusions as templates name them.

Only plain values, and blanks where the case says nothing. A template that asks for anything else is
wrong, which rendering and linting say.
"""

from __future__ import annotations

from collections import ChainMap
from collections.abc import Callable, Collection, Hashable, Iterable, Mapping, Sequence
from datetime import date
from functools import cached_property
from typing import Any, TypeVar

from attrs import asdict, define, field, frozen

from pbj_rules.documents.fields.blanks import Blank, Blanks
from pbj_rules.documents.fields.declared import Fields, PaperFields, key_of
from pbj_rules.documents.fields.derived import Derived, select_needed
from pbj_rules.documents.fields.filling import Filler
from pbj_rules.documents.fields.names import package_name
from pbj_rules.documents.fields.revisions import Revised, Reviser
from pbj_rules.documents.fields.scoring import score_with_usual
from pbj_rules.documents.fields.shared_formulas import select_used
from pbj_rules.documents.fields.typed_papers import Before, TypedPapers
from pbj_rules.documents.fields.ways import Sparse
from pbj_rules.documents.ooxml.seal import VerificationCode
from pbj_rules.documents.papers.letters import Letter, Package
from pbj_rules.documents.papers.numbering import paper_number, running_number
from pbj_rules.documents.papers.parties import appointed, bidders, blank_bidder, narrow_bidders, officials
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.profile import Letterhead, Profile
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.terms import TEAM
from pbj_rules.engine.sanctions.notices import describe_source
from pbj_rules.engine.sanctions.screening import applicant_sanctions
from pbj_rules.errors import Problem
from pbj_rules.runtime.tracking import Memo, TrackedDict, note_read

__all__ = ["CaseValues", "Numbers"]

Made = TypeVar("Made")


@frozen
class Numbers:
    """The running numbers of one rendering: see `NumberSource` and `NotingSource`.

    ``issued``: the whole numbers of papers that left before, by `Letter.place`; they keep them.
    """

    given_to: Callable[[Letter], str | None]
    holder: Callable[[str, str, int, str], Letter | None]
    issued: Mapping[tuple[str, int, str], str]
    note: Callable[[Letter, int, str], None] | None = None


class _LazyPaper(TrackedDict):
    """The values of a paper, of which each derived one is computed when it is first read."""

    def __init__(self, entries: Mapping[str, Any], compute: Callable[[str], Any]) -> None:
        super().__init__()
        self.update(entries)
        self._compute = compute

    def __missing__(self, name: str) -> Any:
        value = self[name] = self._compute(name)
        return value


@define
class CaseValues:
    """The values of a case's papers. What several papers read is made once.

    ``numbers`` gives the running numbers that the case does not say; without it they are blanks. ``blanks``: those
    that the latest paper met. ``papers``: all of the case, of which one may tell what those before it said.
    """

    case: Case
    profile: Profile
    numbers: Numbers | None = None
    papers: Sequence[Production] = ()
    blanks: Blanks = field(factory=Blanks, init=False)
    _typed: TypedPapers = field(init=False)
    _production: Production = field(init=False)
    _problems: list[Problem] = field(init=False)
    _made: Memo = field(factory=Memo, init=False)
    _inputs: Memo = field(factory=Memo, init=False)
    _wordings: dict[str, Mapping[str, Any]] = field(factory=dict, init=False)
    _prints: bool = field(default=True, init=False)

    @_typed.default
    def _typed_papers(self) -> TypedPapers:
        return TypedPapers(self.case, self.fields, {one.id: one.number for one in self.papers})

    def keep_inputs_in(self, memo: Memo) -> None:
        """Share what `fork` shares with other revisions of the case. Not for rendering, which counts its blanks."""
        self._inputs, self.blanks = memo, memo.get(Blanks, Blanks)
        self._wordings = memo.get("lazim", dict)  # these depend on no paper

    def fork(self) -> CaseValues:
        """Return values for a pass that prints nothing. It shares the blanks and what no order of papers affects."""
        assert self.numbers is None
        other = CaseValues(self.case, self.profile, None, self.papers)
        other.blanks, other._inputs, other._wordings = self.blanks, self._inputs, self._wordings
        other._prints = False
        return other

    def of(
        self, production: Production, read: Collection[str], only: Collection[str] = ()
    ) -> tuple[dict[str, Any], list[Problem]]:
        """The variables of a paper, and the values of the case that cannot be printed; papers come in their order.

        ``read``: the variables that its template reads, by which other papers and shared entries are known.
        ``only``: compute no derived values but these and those that they need.
        """
        self.blanks.met.clear()
        self._production, self._problems = production, []
        return self._variables(self._get_common(), read, only), self._problems

    def _get_common(self) -> dict[str, Any]:
        return self._once("kasus", self._everywhere, is_input=True)

    def _once(self, key: Hashable, make: Callable[[Filler], Made], *, is_input: bool = False) -> Made:
        """What ``make`` gives, made for the first paper that reads it; every one that does has its problems."""
        cache = self._inputs if is_input else self._made
        made: Made
        made, problems = cache.get(key, self._fill, make)
        self._problems += problems
        return made

    def _fill(self, make: Callable[[Filler], Any]) -> tuple[Any, list[Problem]]:
        filler = Filler(self.blanks)
        return make(filler), filler.problems

    @cached_property
    def fields(self) -> Fields:
        """What its papers read."""
        return self.profile.templates.fields

    @cached_property
    def _by_name(self) -> dict[tuple[str, int], Production]:
        return {(one.id, one.number): one for one in self.papers}

    @property
    def _declared(self) -> PaperFields:
        return self.fields.papers[self._production.id]

    def _find_officials(self, day: date | Blank) -> dict[str, Any]:
        """Return the officials on a paper's date; nothing if they are the same on every date."""
        if not self._inputs.get("masa jabatan", self.profile.defaults.find_dated_posts, self.case):
            return {}
        key = ("pejabat", day.path if isinstance(day, Blank) else day)
        return self._once(key, lambda filler: officials(self.case, self.profile, filler, day))

    def _everywhere(self, filler: Filler) -> dict[str, Any]:
        """What every paper of the case is given."""
        filler.printable(self.case.kasus, "kasus")
        package = filler.record(self.fields.package, self.case.paket, "paket")
        package = filler.completed(self.fields.package, package, self.case.paket, self._usual("paket"), "paket")
        terms = self.fields.scoring.paper if self.fields.scoring is not None else ""
        note_read(terms)
        bids = score_with_usual(self.case, self.fields, self._usual(terms) if terms in self._typed.made else {})
        parts = {part: entries for part, entries in self.fields.case_parts.items() if part != "paket"}
        return {
            **{part: filler.record(entries, self.case.part(part), part) for part, entries in parts.items()},
            **officials(self.case, self.profile, filler, self.case.tanggal),
            **{package_name(key): value for key, value in package.items()},
            **bidders(bids.case, filler, self._usual("penyedia"), self.profile.templates.definitions),
            "penilaian": bids.terms,
            "jenis_pengadaan": self._word(package["jenis"]),
            "hari_akun": self.case.tanggal,
            "tanggal_daftar_hitam": describe_source(self.case.sumber_daftar_hitam, self.case.tanggal),
            "sanksi_pemohon": [Sparse(entry) for entry in applicant_sanctions(self.case)],
            "kantor": asdict(self.profile.kantor),
            "kode_verifikasi": VerificationCode(),
        }

    def _variables(
        self, everywhere: Mapping[str, Any], read: Collection[str], only: Collection[str] = ()
    ) -> dict[str, Any]:
        """The variables of the current paper."""
        paper, declared = self._production.id, self._declared
        derived = select_needed(declared.derived, only) if only else declared.derived
        read_earlier = self._read_source if self.fields.is_amending(paper) else self._said
        own = self._entries(paper, self._production.number)
        day = own["tanggal"] if isinstance(own["tanggal"], date) else self.case.tanggal
        everywhere = {**everywhere, **self._find_officials(own["tanggal"])}
        conductor = self._decisions.get(self.profile.templates.definitions.roles.conductor)
        copies, fits = self.profile.tembusan.get(paper) or (), self.profile.defaults.fits_method
        made = {
            **everywhere,
            "penetap": appointed(self.case, self.profile, everywhere, declared.stated(self._decisions)),
            **self._inputs.get(("kesimpulan", paper, self._production.number), self._conclusions),
            **own,
            "judul": self._production.title,
            "kop": self._letterhead(everywhere),
            "dasar_hukum": list(self.profile.basis_on(day, paper)),
            "pemilih": conductor,
            "tembusan": [one for one in copies if conductor == TEAM or fits(one, self.case.paket)],
            "pengesah": everywhere[self.profile.pengesah.get(paper) or self.profile.templates.definitions.roles.head],
            "pelengkap": declared.extra is not None and not declared.extra.named,
            "dasar_pelengkap": declared.extra.ground if declared.extra is not None else "",
            "naskah_ke": self._production.number,
            "sebelumnya": Before(self._typed, paper, self._production.number, read_earlier),
        }
        wanted = set(read).union(*(one.variables for one in derived))
        if "berkas_terdahulu" in wanted or self.numbers is not None:  # which take note of all that came before
            made["berkas_terdahulu"] = self._enclosures()
        invitation = self.profile.templates.definitions.winner.invitations.get(paper, "")
        if (invited := self._production.earlier.get(invitation, 0)) > 1:
            made |= narrow_bidders(self._find_bidder(everywhere["peserta"], invited))
        if "peserta_ini" in wanted:
            made["peserta_ini"] = self._find_bidder(everywhere["peserta"], self._production.number)
        shared = [name for name in self.fields.shared if name in read and name not in made]
        for name in sorted(wanted - made.keys()):
            if name in self.fields.shared:
                made[name] = self._shared(name)
            elif name in self.fields.citable:
                made[name] = self._cited(self.fields.citable[name])
        self._follow(derived, made, made, paper, self._production.number)
        made |= {name: self._shared(name, printed=True) for name in shared}
        return made

    def _find_bidder(self, rows: Sequence[dict[str, Any]], number: int) -> dict[str, Any]:
        """Return the n-th firm for the n-th paper of a kind, so that a later firm changes no earlier paper."""
        if number <= len(self.case.penyedia):
            return rows[number - 1]
        prices = self.profile.templates.definitions.prices
        return self._once(("peserta", number), lambda filler: blank_bidder(filler, prices, number))

    def _read_source(self, paper: str, number: int) -> Mapping[str, Any]:
        """A paper as an amending one reads it. Its other values may depend on that amendment, so they wait."""
        made = self._by_name.get((paper, number))
        if made is None or self.fields.is_amending(paper):
            return self._said(paper, number)
        later = {"nomor", *(one.name for one in self.fields.papers[paper].derived)}
        entries = {name: value for name, value in self._entries(paper, number).items() if name not in later}
        return _LazyPaper(entries, lambda name: self._compute_variables(made, [name]).get(name))

    def _compute_variables(self, paper: Production, only: Collection[str] = ()) -> dict[str, Any]:
        here, self._production = self._production, paper
        values = self._variables(self._get_common(), (), only)
        self._production = here
        return values

    def _said(self, paper: str, number: int) -> Sparse:
        """The entries of a paper of this case, with those that it computes."""
        made = self._by_name.get((paper, number))
        if made is None or not self.fields.papers[paper].derived:
            return Sparse(self._entries(paper, number))
        return self._made.get(("isi", paper, number), self._compute_entries, made)

    def _compute_entries(self, paper: Production) -> Sparse:
        values = self._compute_variables(paper)
        names = [one.name for one in self.fields.entries_of(paper.id)]
        names += [one.name for one in self.fields.papers[paper.id].derived]
        return Sparse({name: values[name] for name in names})

    @property
    def _decisions(self) -> Mapping[str, str]:
        return self._production.conclusions.decisions

    def _entries(self, paper: str, number: int) -> dict[str, Any]:
        """Staff's entries of the ``number``-th paper of its kind; once the case has made it, with its number."""
        here = self._production
        is_made = (paper, number) == (here.id, here.number) or number <= here.earlier.get(paper, 0)

        def filled(filler: Filler) -> dict[str, Any]:
            given, path = self._typed.given(paper, number)
            entries = self._filled(filler, paper, given, path)
            if paper in self.profile.templates.definitions.papers.dated_by_case and isinstance(
                entries["tanggal"], Blank
            ):
                entries["tanggal"] = self.case.tanggal
            # The pattern is that of the office's own papers; a paper from elsewhere has its own number.
            if paper in self.fields.papers:
                made = next((one for one in (*here.before, here) if one.id == paper and one.number == number), None)
                entries["nomor"] = self._number(paper, made, entries, filler)
            return entries

        return self._once((paper, number, is_made), filled, is_input=True)

    def _filled(self, filler: Filler, paper: str, given: Mapping[str, Any] | None, path: str) -> dict[str, Any]:
        """What the case says of a paper, else what is usual; but what may follow from other values waits for them."""
        entries, fields = self.fields.entries_of(paper), self.fields
        derived = {one.name: one for of in (fields.papers, fields.shared) if paper in of for one in of[paper].derived}
        now = [
            entry
            for entry in entries
            if not (one := derived.get(entry.name))
            or one.is_fallback
            or not one.gives(entry.name, [each.name for each in entry.columns])
        ]
        return filler.completed(now, filler.record(entries, given, path), given, self._usual(paper), path)

    def _follow(
        self, derived: Iterable[Derived], own: dict[str, Any], known: Mapping[str, Any], paper: str, number: int = 1
    ) -> None:
        """Adds to a paper's own values what follows from all that is known; where nothing does, what is usual."""
        (given, path), usual, filler = self._typed.given(paper, number), self._usual(paper), Filler(self.blanks)
        entries = {entry.name: entry for entry in self.fields.entries_of(paper) if entry.name in usual}
        for one in derived:
            own[one.name] = one.unless(own.get(one.name), known)
            if one.name in entries:
                own |= filler.completed([entries[one.name]], {one.name: own[one.name]}, given, usual, path)
        self._problems += filler.problems

    def _usual(self, part: str) -> Mapping[str, Any]:
        """What the office usually writes in a paper, or another part of such a case."""
        if part not in self._wordings:
            self._wordings[part] = dict(self.profile.usual(part, self.case.paket))
        return self._wordings[part]

    def _number(self, paper: str, made: Production | None, entries: Mapping[str, Any], filler: Filler) -> Any:
        """The number of a paper: as the case states it, else by the office's pattern."""
        stated, day, running = entries["nomor"], entries["tanggal"], None
        unit = office if made is not None and isinstance(office := self._office_of(made), str) else ""
        # Only papers of this very case get a running number; one with something that cannot be printed is refused.
        if made is None or self.numbers is None or self._problems or filler.problems:
            return paper_number(self.profile, paper, stated, day, unit=unit)
        if issued := self.numbers.issued.get((made.id, made.number, self.corrects(made))):
            return issued if isinstance(stated, Blank) else stated
        if isinstance(stated, Blank):
            running = self._running(self.numbers, made, stated, filler)
        else:
            self._check_stated(self.numbers, made, stated, day, filler)
        number = paper_number(self.profile, paper, stated, day, running, unit)
        if corrected := self.corrects(made):
            self._check_correction(self.numbers, made, corrected, str(number), filler)
        return number

    def corrects(self, made: Production) -> str:
        """The number of the paper that this one corrects; empty where it corrects none."""
        given, _ = self._typed.given(made.id, made.number)
        number: str | None = ((given or {}).get("koreksi") or {}).get("nomor")
        return number or ""

    def _check_correction(self, numbers: Numbers, made: Production, corrected: str, own: str, filler: Filler) -> None:
        """A correction has a number of its own, and names a paper that was issued, as far as that is known."""
        issued = [number for place, number in numbers.issued.items() if place[:2] == (made.id, made.number)]
        path = self._typed.given(made.id, made.number)[1]
        if own == corrected:
            remedy = "hapus isian ini supaya register memberi nomor berikutnya, atau tulis nomor yang baru"
            message, path, kode = "naskah koreksi memerlukan nomor sendiri", f"{path}.nomor", "nomor-sudah-dipakai"
            filler.problems.append(Problem(message, path=path, remedy=remedy, kode=kode))
        elif issued and corrected not in issued:
            message, expected = f"tidak ada `{made.id}` yang terbit dengan nomor “{corrected}”", " atau ".join(issued)
            path = f"{path}.koreksi.nomor"
            filler.problems.append(Problem(message, path=path, expected=expected, kode="nilai-tidak-dikenal"))

    def _running(self, numbers: Numbers, made: Production, missing: Blank, filler: Filler) -> Callable[[date], Any]:
        """What gives the running number of a paper by its day."""
        office = self._office_of(made)

        def given(day: date) -> Any:
            if isinstance(office, Blank):
                return office
            if running := numbers.given_to(self.letter(made, day)):
                return filler.printable(running, missing.path)
            return self.blanks.blank(missing.path, missing.title, reason=f"nomor `{made.id}` belum diberikan")

        return given

    def _check_stated(self, numbers: Numbers, made: Production, stated: str, day: Any, filler: Filler) -> None:
        """Notes a number of this case's own: as a problem where another paper has it, else to whoever gives numbers."""
        office = self._office_of(made)
        if isinstance(office, Blank) or not (read := running_number(self.profile, made.id, stated, day, office)):
            return
        own = self.letter(made, day)
        holder = numbers.holder(office, made.id, *read)
        if holder is None or holder.is_of_same_paper(own):
            if numbers.note is not None:
                numbers.note(own, *read)
            return
        package = f", {holder.package.kind} {holder.package}" if str(holder.package) else ""
        filler.problems.append(
            Problem(
                f"nomor “{stated}” sudah diberikan kepada naskah lain: nomor urut {read[1]} `{made.id}` tahun"
                f" {read[0]} milik kasus `{holder.case}`{package}",
                path=f"{self._typed.given(made.id, made.number)[1]}.nomor",
                expected="nomor yang belum dipakai",
                remedy="hapus isian ini supaya register memberi nomor berikutnya, atau tulis nomor yang benar",
                kode="nomor-sudah-dipakai",
            )
        )

    def letter(self, made: Production, day: Any) -> Letter:
        """A paper of this case as a register knows it; one that has no day has that of the case."""
        office, day = self._office_of(made), day if isinstance(day, date) else self.case.tanggal
        known = "" if isinstance(office, Blank) else office
        series = "" if known == self.profile.kantor.nama else self.profile.defaults.unit_key(known)
        about = Package.of(self.case)
        return Letter(made.id, day, known, self.case.kasus, made.number, about, self.corrects(made), series)

    def _office_of(self, made: Production) -> Any:
        """In whose register a paper stands: that of the office whose letterhead it bears."""
        if self.fields.papers[made.id].letterhead_for(made.conclusions.decisions) == "kantor":
            return self.profile.kantor.nama
        unit = self.case.paket.get("perangkat_daerah")
        return unit or self.blanks.blank("paket.perangkat_daerah", "perangkat daerah")

    def _cited(self, paper: str) -> dict[str, Any]:
        """Number and day of another paper: the latest made so far, or what staff say of it."""
        paper, here = self._typed.holder(paper), self._production
        number = here.earlier.get(paper) or self._typed.count(paper) or 1
        # Supplementary papers are not listed in order of time, so a later one may have its number already.
        if (cited := self._by_name.get((paper, number))) and cited.index is None:
            self._production = cited
        filled = self._entries(paper, number)
        self._production = here
        return {entry.name: filled[entry.name] for entry in self.fields.common}

    def _enclosures(self) -> list[dict[str, Any]]:
        """The papers made before this one, each kind once, as a list of enclosures names them."""
        latest = {earlier.id: earlier for earlier in self._production.before}
        rows = []
        for paper, earlier in latest.items():
            filled = self._entries(paper, earlier.number)
            rows.append(
                {"naskah": paper, "dokumen": earlier.title, "nomor": filled["nomor"], "tanggal": filled["tanggal"]}
            )
        return rows

    def _shared(self, name: str, *, printed: bool = False) -> dict[str, Any]:
        """Entries that several papers read, as amended on this paper's date."""
        signed, revision = self.get_signed(name), self.fields.shared[name].revision
        if revision is None:
            return signed
        before = Before(self._typed, self._typed.holder(name), 1, lambda *one: Sparse(self._entries(*one)))
        common, _ = self._inputs.get("kasus", self._fill, self._everywhere)
        known = ChainMap(signed, {"sebelumnya": before}, common)
        reviser = self._once(
            ("diubah", name),
            lambda _: Reviser(self._typed, name, revision, known, self._said, self.blanks, self._list_derived(name)),
        )
        revised = reviser.revise(self._production.id, self._production.number, printed=printed)
        return signed if revised is None else Revised({**revised, "nomor": signed["nomor"]}, revised.places)

    def _list_derived(self, name: str) -> tuple[Derived, ...]:
        return self.fields.shared[name].derived if self._prints else select_used(self.fields, name)

    def get_signed(self, name: str) -> dict[str, Any]:
        """Shared entries before any amendment, for the latest paper; the register may know their number."""
        holder = self._typed.holder(name)

        def filled(filler: Filler) -> dict[str, Any]:
            entries = self._filled(filler, name, self._typed.given_to_several(name), f"isian.{name}")
            before = Before(self._typed, holder, 1, lambda *one: Sparse(self._entries(*one)))
            people = self._find_officials(entries["tanggal"])
            known = ChainMap(entries, {"sebelumnya": before}, people, self._get_common())
            self._follow(self._list_derived(name), entries, known, name)
            return entries

        found = self._once(("bersama", name), filled)
        made = self._production.id == holder or holder in self._production.earlier
        return {**found, "nomor": self._entries(holder, 1)["nomor"]} if made else found

    def _conclusions(self) -> dict[str, Any]:
        """Decisions by id; an optional one that was not taken is None."""
        stood, declared = self._production.conclusions, self._declared
        return {
            "keputusan": {key_of(one): stood.decisions.get(one) for one in (*declared.decisions, *declared.possible)},
            "pasal": {key_of(one): self._cite_article(one) for one in (*declared.decisions, *declared.possible)},
            "fakta": self._known("fakta", declared.facts, stood.facts),
            "parameter": self._known("parameter", declared.parameters, stood.parameters),
            "dasar_setelan": {name: stood.cite_setting(name) for name in declared.parameters},
            "hasil": self._known("hasil", declared.outcomes, stood.outcomes),
        }

    def _cite_article(self, name: str) -> str | None:
        """Return the article of national law behind a decision, else its row."""
        decision = self._production.conclusions.standing.get(name)
        if decision is None:
            return None
        return decision.sumber.pasal if decision.sumber is not None else decision.baris

    def _known(self, of: str, names: tuple[str, ...], values: Mapping[str, Any]) -> dict[str, Any]:
        found: dict[str, Any] = {}
        for name in names:
            value = values.get(name, self.fields.substitutes.get((of, name)))
            if value is None:
                value = self.blanks.blank(f"{of}.{name}", name.replace("_", " "))
            elif isinstance(value, tuple | list):
                value = [self._word(item) for item in value]
            found[name] = value
        return found

    def _word(self, code: Any) -> Any:
        """A coded value as papers say it."""
        return self.fields.words.get(code, code) if isinstance(code, str) else code

    def _letterhead(self, known: Mapping[str, Any]) -> dict[str, Any]:
        """The office's letterhead, or that of the package's own unit for papers that it signs.

        Of a unit that no profile knows, the case tells the address.
        """
        if self._declared.letterhead_for(self._decisions) == "kantor":
            return self._lines(self.profile.kop)
        unit = self.profile.defaults.find_unit(self.case.paket)
        if unit in self.profile.perangkat_daerah:
            return self._lines(self.profile.perangkat_daerah[unit].kop)
        nobodys = self.blanks.blank("paket.perangkat_daerah", "alamat perangkat daerah")
        return {
            "induk": list(self.profile.kop.induk[:1]),
            "nama": unit.upper() if unit else known["perangkat_daerah"],
            "alamat": [known["alamat_perangkat_daerah"] if unit else nobodys],
        }

    def _lines(self, head: Letterhead) -> dict[str, Any]:
        return self._inputs.get(head, asdict, head)
