"""Gives each paper of a case its number: as stated, as issued, or the next of its register."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from datetime import date
from typing import Any

from attrs import frozen

from pbj_rules.documents.fields.blanks import Blank, Blanks
from pbj_rules.documents.fields.filling import Filler
from pbj_rules.documents.fields.typed_papers import TypedPapers
from pbj_rules.documents.papers.letters import Letter, Package
from pbj_rules.documents.papers.numbering import paper_number, running_number
from pbj_rules.documents.papers.printed_values import join_number
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.errors import Problem
from pbj_rules.inputs.paper_keys import PaperKey

__all__ = ["Numbers", "PaperNumbers"]


@frozen
class Numbers:
    """The running numbers of one rendering: see `NumberSource` and `NotingSource`.

    ``issued``: the whole numbers of papers that left before, by `Letter.place`; they keep them.
    ``wanted``: the papers that are being issued; the others are only cited.
    """

    given_to: Callable[[Letter], str | None]
    holder: Callable[[str, str, int, str], Letter | None]
    issued: Mapping[tuple[str, int, str], str]
    note: Callable[[Letter, int, str], None] | None = None
    wanted: Collection[PaperKey] | None = None


@frozen
class PaperNumbers:
    """The numbers of one case's papers."""

    typed: TypedPapers
    profile: Profile
    blanks: Blanks

    @property
    def group(self) -> str:
        """The package's working group, which a number may name; empty if it has none."""
        return str(self.typed.case.paket.get("kelompok_kerja") or "")

    def assign(
        self, paper: str, made: Production | None, stated: Any, day: Any, numbers: Numbers | None, filler: Filler
    ) -> Any:
        """The number of a paper: as the case states it, else by the office's pattern."""
        running = None
        unit = office if made is not None and isinstance(office := self._office_of(made), str) else ""
        # Only papers of this very case get a running number.
        if made is None or numbers is None:
            return paper_number(self.profile, paper, stated, day, unit=unit, group=self.group)
        if issued := numbers.issued.get((made.id, made.number, self.corrects(made))):
            return issued if isinstance(stated, Blank) else stated
        is_cited = numbers.wanted is not None and made.key not in numbers.wanted
        if is_cited and isinstance(day, Blank):  # no register can know it, so its number is asked along with its day
            return paper_number(self.profile, paper, stated, day, unit=unit, group=self.group)
        if isinstance(stated, Blank):
            running = self._running(numbers, made, stated, filler)
        else:
            self._check_stated(numbers, made, stated, day, filler)
        number = paper_number(self.profile, paper, stated, day, running, unit, self.group)
        if corrected := self.corrects(made):
            self._check_correction(numbers, made, corrected, join_number(number) or "", filler)
        return number

    def corrects(self, made: Production) -> str:
        """The number of the paper that this one corrects; empty where it corrects none."""
        given, _ = self.typed.given(made.id, made.number)
        number: str | None = ((given or {}).get("koreksi") or {}).get("nomor")
        return number or ""

    def _check_correction(self, numbers: Numbers, made: Production, corrected: str, own: str, filler: Filler) -> None:
        """A correction has a number of its own, and names a paper that was issued, as far as that is known."""
        issued = [number for place, number in numbers.issued.items() if place[:2] == made.key]
        path = self.typed.given(made.id, made.number)[1]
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
                return filler.printable(str(running), missing.path)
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
                f"nomor “{stated}” sudah diberikan kepada naskah lain: nomor urut {read[1]} `{holder.paper}` tahun"
                f" {read[0]} milik kasus `{holder.case}`{package}",
                path=f"{self.typed.given(made.id, made.number)[1]}.nomor",
                expected="nomor yang belum dipakai",
                remedy="hapus isian ini supaya register memberi nomor berikutnya, atau tulis nomor yang benar",
                kode="nomor-sudah-dipakai",
            )
        )

    def letter(self, made: Production, day: Any) -> Letter:
        """A paper of this case as a register knows it; one that has no day has that of the case."""
        office, day = self._office_of(made), day if isinstance(day, date) else self.typed.case.tanggal
        known = "" if isinstance(office, Blank) else office
        series = "" if known == self.profile.kantor.nama else self.profile.defaults.unit_key(known)
        about = Package.of(self.typed.case)
        return Letter(made.id, day, known, self.typed.case.kasus, made.number, about, self.corrects(made), series)

    def _office_of(self, made: Production) -> Any:
        """In whose register a paper stands: that of the office whose letterhead it bears."""
        if self.typed.choose_letterhead(made.id, made.number, made.conclusions.decisions) == "kantor":
            return self.profile.kantor.nama
        unit = self.typed.case.paket.get("perangkat_daerah")
        return unit or self.blanks.blank("paket.perangkat_daerah", "perangkat daerah")
