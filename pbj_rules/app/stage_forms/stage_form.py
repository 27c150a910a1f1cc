"""Saves what was sent from a stage's screen, and issues its papers only after all that they say was shown."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from attrs import Factory, evolve, frozen

from pbj_rules.app.editor.filling import Filling
from pbj_rules.app.editor.merging import NO_ROWS, Merge
from pbj_rules.app.editor.parties import Parties
from pbj_rules.app.editor.pasting import Pasted, parse_table
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import called, entry_of
from pbj_rules.app.permissions.access import require_reason
from pbj_rules.app.permissions.loading import StaleError, load_visible
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.stage_forms.form_day import save_day
from pbj_rules.app.stage_forms.preview import list_marks
from pbj_rules.app.stage_forms.sent_day import SentDay
from pbj_rules.app.stage_forms.stage_screen import StageScreen
from pbj_rules.app.stage_forms.stage_tables import can_be_none
from pbj_rules.app.stage_forms.submitting import submit_preview
from pbj_rules.app.workflow.changes import save_values
from pbj_rules.app.workflow.drafts import plan_addition
from pbj_rules.app.workflow.methods import require_same_method
from pbj_rules.app.workflow.tables import insert_row, list_rows
from pbj_rules.documents.fields.levels import Level
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.errors import InputError, Problem, Refusal, collect_problems
from pbj_rules.importing.tables.questions import UNANSWERED, Question
from pbj_rules.inputs.paper_keys import PaperKey, parse_place
from pbj_rules.inputs.places import strip_indexes


@frozen
class StageForm:
    """What a stage's screen sent.

    Attributes:
        revision: The revision that it showed.
        marks: The `SetPreview.marks` that it showed.
        texts: The inputs that were changed, by place.
        pasted: Whole tables, by place.
        picked: The keys of earlier suppliers, by place.
        reasons: By the ids of failed checks, and by the keys of questions.
        extended: A table that gets an empty row.
        emptied: The tables of which it was said that they have no rows.
        added: A supplementary paper to add.
        new_row: A row to append among the fields of its only paper. ``old_row``: one to remove.
        offered: The places of the inputs and tables that it asked for.
        shown: The places of all its inputs.
        replies: To the questions about pasted tables, by key.
    """

    papers: tuple[str, ...]
    revision: int
    marks: frozenset[str]
    texts: Mapping[str, str]
    pasted: Mapping[str, str]
    picked: Mapping[str, str]
    reasons: Mapping[str, str]
    day: SentDay
    extended: str = ""
    emptied: Collection[str] = ()
    added: str = ""
    new_row: str = ""
    old_row: str = ""
    offered: Collection[str] = ()
    shown: Collection[str] = ()
    replies: Mapping[str, str] = Factory(dict)

    def list_questions(self, package: Package, place: str) -> Sequence[Question]:
        """Return the questions about the table that was pasted for a place."""
        with Refusal():  # saving has reported it
            return _parse_pasted(package, place, self.pasted[place], self.replies).questions
        return ()

    def merge(self, session: Session, package: Package, who: str = "") -> tuple[StageForm, list[str]]:
        """Return this form for the package's present revision, and a sentence for each conflict with a colleague."""
        if package.revision == self.revision:
            return self, []
        changes = [one for one in session.history(package.id) if self.revision < one.revision <= package.revision]
        if not changes:
            raise StaleError
        merge = Merge(package, changes, self.texts, who)

        def follow_table(table: str) -> str:
            """Nothing is added to a table that has grown meanwhile, as after a second click."""
            moved = merge.follow(table) if table else None
            return moved if moved and len(list_rows(package, moved)) <= len(list_rows(merge.shown, table)) else ""

        reasons = merge.carry({f"alasan.{check}": text for check, text in self.reasons.items()})
        merged = evolve(
            self,
            revision=package.revision,
            texts=merge.carry(self.texts),
            pasted=merge.carry(self.pasted),
            picked=merge.carry(self.picked),
            reasons={place.removeprefix("alasan."): text for place, text in reasons.items()},
            emptied=tuple(merge.carry(dict.fromkeys(self.emptied, NO_ROWS))),
            extended=follow_table(self.extended),
            added=self.added if self.added and follow_table(f"isian.{self.added}") else "",
            new_row=merge.follow(self.new_row) or "",
            old_row=next(iter(merge.carry({self.old_row: "hapus"} if merge.follow(self.old_row) else {})), ""),
        )
        ticked = set(map(PaperKey.from_name, self.papers))
        is_edited = self.texts or self.pasted or not all(one.issued for one in changes)
        for change in changes if is_edited else ():
            if change.issued and PaperKey.from_name(change.issued) in ticked:
                title = package.names.paper(PaperKey.from_name(change.issued).id)
                merge.conflicts.append(f"{change.who} sudah menerbitkan {title}; mengubah isinya memerlukan koreksi.")
        return merged, merge.conflicts

    def save(self, session: Session, number: int, who: str) -> tuple[Package, list[str]]:
        """Store all or nothing. Return the package, with notes on pastes and the day. Raises InputError, StaleError."""
        notes: list[str] = []
        today = session.now().date()
        is_day_changed = self.day.is_changed(today)
        typed = (self.texts, self.pasted, self.picked, self.reasons, self.emptied)
        is_edited = any((*typed, self.extended, self.added, self.new_row, self.old_row))
        if not is_edited and not is_day_changed:
            if (package := session.package(number)).revision != self.revision:
                raise StaleError
            return package, notes

        def plan(package: Package) -> dict[str, Any]:
            values = plan_addition(package, self.added) if self.added else {}
            problems: list[Problem] = []
            for place in self.emptied:
                with collect_problems(problems):
                    self._require_unfilled(package, place)
                    values[place] = []
            for place, text in self.pasted.items():
                with collect_problems(problems):
                    table = _parse_pasted(package, place, text, self.replies)
                    if table.unanswered:
                        raise InputError.of(UNANSWERED, path=place, kode="tabel-perlu-dipastikan")
                    pasted, account = table.replace(package, place)
                    values |= pasted
                    notes.append(f"{called(package, place)}: {account}")
            if self.extended and self.extended not in values:
                _require_table(package, self.extended)
                rows = insert_row(package, self.extended, len(list_rows(package, self.extended)), {})
                values[self.extended] = rows if len(rows) > 1 else [{}, {}]  # the screen showed a first row already
            for place, key in self.picked.items():
                with collect_problems(problems):
                    values |= Parties(session).get(place, key).plan_values(package, place)
            with collect_problems(problems):
                values |= Filling(session, number, "", who).plan(package, self.texts)
            with collect_problems(problems):
                values |= {f"alasan.{check}": require_reason(text) for check, text in self.reasons.items()}
            if problems:
                raise InputError(problems)
            filling = Filling(session, number, next(iter(self.papers), ""), who)
            return _number_first_copies(filling.plan_row(package, values, self.new_row, self.old_row))

        with session.edit(number, who, self.revision) as (access, package):
            saved = access.view(package)
            if is_edited:
                saved = save_values(access, package, session.now(), plan(saved))
                require_same_method(package, saved)
                package = Package(load_visible(access, package.id), access.office)
            if is_day_changed:  # afterwards, as a date that is typed for one paper wins
                ticked = set(map(PaperKey.from_name, self.papers))
                papers = [paper.key for paper in package.produced.values() if paper.key in ticked]
                dated, unused = save_day(session, access, package, papers, self.day.read(today))
                saved = evolve(dated, moved=tuple(dict.fromkeys((*saved.moved, *dated.moved))))
                notes += unused
        return saved, notes

    def _require_unfilled(self, package: Package, place: str) -> None:
        is_typed = place in (*self.pasted, self.extended) or any(at.startswith(f"{place}[") for at in self.texts)
        if is_typed or not can_be_none(package, place):
            message, remedy = (
                "“Tidak ada” dicentang, tetapi tabelnya diisi",
                "hapus centangnya, atau kosongkan isiannya",
            )
            raise InputError.of(message, path=place, remedy=remedy, kode="pemakaian-salah")

    def list_changed_decisions(self, shown: Package, saved: Package) -> list[str]:
        """Return a sentence for each outcome that the typing changed, other than by answering its own fact."""
        before = {one.id: one.nilai for one in shown.evaluated.keputusan}
        answered = {strip_indexes(place).removeprefix("fakta.") for place in self.texts}
        latest = {one.id: one for one in saved.evaluated.keputusan}
        return [
            f"Isian ini mengubah keputusan: {one.rumusan.rstrip('.')}. Periksa naskahnya, lalu terbitkan."
            for one in latest.values()
            if before.get(one.id, one.nilai) != one.nilai and answered.isdisjoint(one.fakta)
        ]

    def list_skipped_blanks(self, screen: StageScreen) -> dict[str, str]:
        """Return a message for each input that the form had and that must not stay empty, by place."""
        filled = tuple(f"{place}{step}" for place in (*self.pasted, *self.picked) for step in ".[")
        offered = {index_place(place) for place in self.offered if not place.startswith(filled)}
        return {place: message for place, message in screen.blanks.required.items() if index_place(place) in offered}

    def list_new_demands(self, screen: StageScreen) -> list[str]:
        """Return the bidders' empty inputs that a finding insists on, and that the form did not have yet."""
        terms = screen.package.office.templates.definitions.findings
        places: list[str] = []
        for finding in (shared.item for shared in screen.preview.findings):
            if finding.alasan is None and (finding.tingkat == "salah" or terms.get_level(finding.id) > Level.NOTE):
                places += (place for place in finding.tempat if place.startswith("penyedia["))
        return [place for place in places if place not in self.shown and screen.texts.get(place) == ""]

    def list_obstacles(self, screen: StageScreen) -> dict[str, str]:
        """Return what else keeps the papers back, each sentence with the id of the element that mends it."""
        preview, package = screen.preview, screen.package
        found = {} if screen.chosen else {"Centang sedikitnya satu naskah.": "pilihan-naskah"}
        if len(screen.chosen) != len(self.papers):
            found["Sebagian naskah yang dicentang tidak dapat Anda terbitkan lagi."] = "pilihan-naskah"
        for cited in preview.awaited:
            names = ", ".join(map(package.called, cited.papers))
            found[f"{names} menyebut nomor {package.called(cited.item)}; centang juga naskah itu."] = "pilihan-naskah"
        if screen.blanks.required or screen.blanks.copied:  # findings and doubts may pass once those are filled in
            return found
        for blank in preview.blanks:  # the form has no input for these
            names = ", ".join(map(package.called, blank.papers))
            remedy = "Isi di naskahnya, atau hapus centang naskah itu."
            found[f"{names} masih memerlukan “{called(package, blank.item)}”. {remedy}"] = "pilihan-naskah"
        for number, finding in enumerate((shared.item for shared in preview.findings), 1):
            if finding.tingkat == "salah" and finding.alasan is None:
                other_way = ", atau tulis alasannya" if finding.takes_reason else ""
                if screen.is_premature(finding):  # the form does not show it
                    found[f"Perbaiki temuan ini{other_way}: {finding.pesan}"] = f"temuan-{number}"
                else:
                    found.setdefault(f"Perbaiki temuan di bagian “Perlu diperiksa”{other_way}.", f"temuan-{number}")
        return found | {f"{doubt.text}.": "ragu" for doubt in preview.stops}

    def has_shown(self, screen: StageScreen) -> bool:
        """Return whether the page that sent it had every guess, amount, finding and doubt of the saved papers."""
        trivial = list_marks(*(shared.item for shared in screen.preview.computed if not shared.item.is_weighty))
        return not (self.pasted or self.picked) and screen.preview.marks <= self.marks | trivial

    def issue(self, screen: StageScreen, who: str) -> None:
        """Issue the screen's papers at the revision that it has. Raises as `PaperSets.issue` does."""
        submit_preview(screen.preview, who, screen.package.revision)


def _number_first_copies(values: Mapping[str, Any]) -> dict[str, Any]:
    """A paper's first copy has no number in its places until a second one is stored, which this save may do."""
    listed = {found.key.id for found in map(parse_place, values) if found and found.has_position}
    papers = tuple(f"isian.{paper}." for paper in listed)
    return {index_place(place) if place.startswith(papers) else place: value for place, value in values.items()}


def _require_table(package: Package, place: str) -> None:
    entry = entry_of(package, place)
    is_replaceable = place.startswith("isian.") or (place == "penyedia" and not package.typed.penyedia)
    if not is_replaceable or (place != "penyedia" and (entry is None or entry.kind != "daftar")):
        raise InputError.of("tabel ini tidak dapat diganti di sini", path=place, kode="isian-tidak-dikenal")


def _parse_pasted(package: Package, place: str, text: str, replies: Mapping[str, str]) -> Pasted:
    _require_table(package, place)
    try:
        return parse_table(package, place, text.lstrip("\r\n"), replies)
    except InputError as error:
        raise InputError(evolve(one, path=place) for one in error.problems) from error
