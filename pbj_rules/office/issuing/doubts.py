"""The doubts about issuing some papers. A finder in `FINDERS` reaches every page, the API, the command and the library.

A doubt may be right or wrong, so somebody can consent to it. A blank or a failed check is an error of rendering.

To add one, write a finder that only reads its `Subject`, and list it in `FINDERS`. Name the papers that the doubt
concerns: only those get the warning. Choose CONFIRM or EXPLAIN unless the error is certain, as JUSTIFY stops programs
that passed before. For the trials to test it on every route, add it to ``KINDS`` in tests/app/issuing/test_gate.py, and
make the cases raise it: in ``changes`` or ``raise_everywhere``, and in the purchase test's ``typed``.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from datetime import date
from enum import Enum, auto
from functools import cache, partial
from typing import TYPE_CHECKING, Final

from attrs import Factory, evolve, frozen

from pbj_rules.documents.fields.definitions import ContractTerms
from pbj_rules.documents.fields.places import find_entry
from pbj_rules.documents.papers.printed_values import find_paper, index_place
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.review.reviewed_text import ReviewedText
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.parts import PROPOSED
from pbj_rules.engine.result import AWAITED_ANSWER, LOST_REWORDING, MISDATED_DECISION, UNCERTAIN_TEMPLATE, Pemeriksaan
from pbj_rules.office.binding.issued import PaperKey
from pbj_rules.office.binding.model import Binding
from pbj_rules.office.binding.views import find_unnamed_contract
from pbj_rules.office.issuing.backdating import list_overtaken
from pbj_rules.office.issuing.corrected_values import list_changes
from pbj_rules.office.issuing.former_officials import describe_former_officials
from pbj_rules.office.issuing.review_points import count_open_points
from pbj_rules.office.issuing.unprinted_changes import describe_unprinted_changes
from pbj_rules.office.issuing.winner_changes import find_replaced_winner, list_carried_failures, list_inherited_details
from pbj_rules.office.issuing.winner_details import describe_detail, is_typed_for_rival
from pbj_rules.office.purchase_terms import load_definition
from pbj_rules.values.budget_years import find_budget_year
from pbj_rules.values.formatting import tanggal_panjang
from pbj_rules.values.spellings import find_mention

if TYPE_CHECKING:  # the store is imported only for a stored package
    from pbj_rules.office.prepared import PreparedCase
    from pbj_rules.office.store import Kept, StoredCase
    from pbj_rules.office.store.access import Membership


DATE: Final = "tanggal"
NUMBER: Final = "nomor"
SUPPLIER: Final = "penyedia"
OVERDRAFT: Final = "rencana.melebihi"
SPLIT: Final = "belanja-dipecah"
UNSTATED: Final = "hasil-peserta"
UNCHOSEN: Final = "belum-dipilih"
BACKDATED: Final = "tanggal-mundur"
NEW_TERMS: Final = "syarat-kontrak"
UNANSWERED: Final = "belum-dijawab"
FINDING: Final = "temuan"
BLOCKED_STEP: Final = "langkah-tertahan"
SANCTION: Final = "sanksi"
CHANGED: Final = "nilai-berubah"
NEW_WINNER: Final = "pemenang-berganti"
REVIEWED: Final = "tinjauan"
OFFICIAL: Final = "pejabat-berganti"
UNPRINTED: Final = "adendum-tak-menyebut"
_NUMERIC_DATE: Final = re.compile(r"(?<![\w/])\d\d?/\d\d?/\d{4}")


class Level(Enum):
    """How serious a doubt is. `consent.DEMANDS` says what each level asks of each kind of caller."""

    NOTE = auto()
    CONFIRM = auto()
    EXPLAIN = auto()
    JUSTIFY = auto()
    FIX = auto()
    CHOOSE = auto()


@frozen
class Doubt:
    """Something to know before issuing.

    Attributes:
        kind: A short name of its finder, such as ``tanggal``.
        text: An Indonesian sentence without its last full stop.
        papers: The papers that it concerns, named as for ``--only``.
        day: The doubtful date in ISO form, for a doubt about a date.
    """

    kind: str
    level: Level
    text: str
    papers: tuple[str, ...] = ()
    day: str = ""

    @property
    def key(self) -> str:
        """The word by which a caller consents to it. Confirming one date does not confirm another."""
        return self.day or self.kind

    @property
    def field(self) -> str:
        """The name of the form field that asks for that consent; empty if none is needed, or none helps."""
        if self.level in (Level.NOTE, Level.FIX, Level.CHOOSE):
            return ""
        return f"pasti.{self.key}" if self.level is Level.CONFIRM else self.key

    def describe(self, names: str) -> str:
        """Return its sentence. That about a date begins with ``names``, the papers as the reader calls them."""
        return f"{names} {self.text}" if self.day else self.text


@frozen
class Candidate:
    """A paper that is about to be issued.

    Attributes:
        key: Its id, and its position among the papers of that id.
        name: Its name as for ``--only``.
        day: Its date; None while that is blank.
        proposed: The places of the values that it prints although nobody stated them.
        number_doubt: What the register says against its number; else empty.
    """

    key: PaperKey
    name: str
    day: date | None
    proposed: tuple[str, ...]
    number_doubt: str


@frozen
class Viewer:
    """What a doubt may tell its reader: the packages in ``scope`` (None for all), and no place that it ``hides``.

    ``shows``: tests whether a finding's words also follow from what the reader may see.
    """

    scope: Membership | None = None
    hides: Callable[[str], bool] = lambda _place: False
    shows: Callable[[Pemeriksaan], bool] = lambda _finding: True

    @property
    def hides_bidders(self) -> bool:
        """Whether the bidders' names or results are secret."""
        return self.hides("penyedia.nama") or self.hides("penyedia.penawaran")


@frozen
class Subject:
    """What the finders look at.

    Attributes:
        binding: The case as entered (``binding.prepared.case``), with the papers that were issued before these.
        kept: The open transaction; None if the numbers come from no store.
        stored: The stored package; None for a case that is only a file.
        line: The id of the plan line that the package draws on.
    """

    binding: Binding
    papers: Sequence[Candidate]
    today: date
    kept: Kept | None = None
    stored: StoredCase | None = None
    line: int | None = None
    viewer: Viewer = Factory(Viewer)

    @property
    def new(self) -> list[Candidate]:
        """The papers without those that were issued before and are only asked for again."""
        binding = self.binding
        return [one for one in self.papers if one.key not in binding.in_force or binding.is_begun(one.key)]

    def get_view(self, paper: Candidate) -> PreparedCase:
        """Return the view of the case that a paper is made from."""
        return self.binding.get_view(paper.key)

    def quote(self, finding: Pemeriksaan) -> str:
        """Return a finding as the text of a doubt, unless it gives away a secret."""
        if any(map(self.viewer.hides, finding.tempat)) or not self.viewer.shows(finding):
            return f"Ada temuan `{finding.id}` tentang nilai yang dirahasiakan bagi Anda"
        return finding.pesan.removesuffix(".")

    @property
    def new_names(self) -> tuple[str, ...]:
        """The names of `new`."""
        return tuple(one.name for one in self.new)


def list_doubts(subject: Subject) -> tuple[Doubt, ...]:
    """Return all doubts. One that several papers share stands once, with all their names."""
    papers: dict[Doubt, tuple[str, ...]] = {}
    for find in FINDERS:
        for doubt in find(subject):
            shared = evolve(doubt, papers=())
            papers[shared] = papers.get(shared, ()) + doubt.papers
    return tuple(evolve(doubt, papers=names) for doubt, names in papers.items())


def _find_odd_numbers(subject: Subject) -> Iterator[Doubt]:
    for paper in subject.papers:
        if paper.number_doubt:
            yield Doubt(NUMBER, Level.CONFIRM, paper.number_doubt, (paper.name,))


def _find_odd_dates(subject: Subject) -> Iterator[Doubt]:
    case = subject.binding.prepared.typed
    payments = subject.binding.prepared.office.templates.definitions.payments.papers
    order = load_definition()["butir"]["naskah"]
    is_purchase = any(one.id == order for one in subject.binding.prepared.productions)
    new = subject.new_names
    for paper in subject.papers:
        if paper.day is None:
            continue
        oddities = _list_oddities(paper.day, subject.today, case, needs_budget=is_purchase or paper.key[0] in payments)
        if oddities:
            text = f"bertanggal {tanggal_panjang(paper.day)}, {' dan '.join(oddities)}"
            level = Level.CONFIRM if paper.name in new else Level.NOTE
            yield Doubt(DATE, level, text, (paper.name,), paper.day.isoformat())


def _list_oddities(day: date, today: date, case: Case, *, needs_budget: bool) -> list[str]:
    found = ["sesudah hari ini"] if day > today else []
    if not (case.paket.get("tahun_anggaran") or case.paket.get(PROPOSED)):  # its papers print no budget year
        return found
    year = find_budget_year(case.paket, case.tanggal)
    is_early_tender = day.year == year - 1 and case.tanggal.year < year and not needs_budget
    if day.year < year and not is_early_tender:
        found.append(f"sebelum Tahun Anggaran {year}")
    if day.year > year and not case.paket.get("tahun_jamak"):
        found.append(f"di luar Tahun Anggaran {year} (wajar untuk serah terima akhir dan retensi)")
    return found


def _find_unstated_results(subject: Subject) -> Iterator[Doubt]:
    for paper in subject.new:
        if any(place.endswith(".penawaran.memenuhi") for place in paper.proposed):
            text = "Ada peserta yang tertulis lulus, padahal belum ada yang menyatakan hasilnya"
            yield Doubt(UNSTATED, Level.FIX, text, (paper.name,))


def _find_unchosen_values(subject: Subject) -> Iterator[Doubt]:
    templates = subject.binding.prepared.office.templates
    for place in templates.definitions.papers.chosen:
        papers = tuple(one.name for one in subject.new if place in one.proposed)
        entry = find_entry(templates.fields, place)
        if papers and entry is not None:
            yield Doubt(UNCHOSEN, Level.CHOOSE, f"Pilih dahulu {entry.title}", papers)


def _find_backdated_papers(subject: Subject) -> Iterator[Doubt]:
    for paper in subject.papers:
        if paper.day is None or paper.key in subject.binding.in_force:
            continue
        overtaken = list_overtaken(subject.binding, paper.key, paper.day)
        if overtaken:
            names = "; ".join(overtaken)
            text = f"Tanggal {tanggal_panjang(paper.day)} mendahului naskah terbit yang nilainya ikut berubah: {names}"
            advice = "Bila tanggalnya keliru, perbaiki; naskah yang sudah terbit tetap seperti ketika terbit"
            yield Doubt(BACKDATED, Level.JUSTIFY, f"{text}. {advice}", (paper.name,))


def _find_replaced_terms(subject: Subject) -> Iterator[Doubt]:
    templates = subject.binding.prepared.office.templates
    terms = templates.definitions.papers.terms
    for paper in subject.new:
        if (
            terms is not None
            and _has_older_terms(subject, paper, terms)
            and templates.is_shipped(paper.key[0], terms.blocks)
        ):
            text = "Koreksi ini mengganti syarat umum kontrak yang sudah terbit dengan syarat bawaan yang baru"
            advice = "Bila para pihak tidak menyepakatinya, batalkan koreksi ini dan buat adendum"
            yield Doubt(NEW_TERMS, Level.EXPLAIN, f"{text}. {advice}", (paper.name,))


def _has_older_terms(subject: Subject, paper: Candidate, terms: ContractTerms) -> bool:
    if paper.key == find_unnamed_contract(subject.binding.differences):
        return True
    issued = subject.binding.in_force.get(paper.key)
    if issued is None or issued.values is None or paper.key[0] not in terms.noticed:
        return False
    (draft,) = subject.get_view(paper).render_drafts([paper.name])
    newly_read = {index_place(one.place) for one in draft.sources} - issued.values.stated.keys()
    return any(f"isian.{terms.paper}[1].{name}" in newly_read for name in terms.added)


def _find_open_findings(subject: Subject) -> Iterator[Doubt]:
    """These findings never stop a program, but a person must not pass over them."""
    definitions = subject.binding.prepared.office.templates.definitions
    for paper in subject.new:
        for finding in subject.get_view(paper).findings:
            if finding.tingkat != "periksa" or not finding.tempat or find_paper(finding.tempat[0]) != paper.key:
                continue
            if finding.id == AWAITED_ANSWER:
                level = Level.FIX if paper.key[0] in definitions.papers.awaits else Level.EXPLAIN
                yield Doubt(UNANSWERED, level, subject.quote(finding), (paper.name,))
            elif finding.id in (UNCERTAIN_TEMPLATE, LOST_REWORDING):
                yield Doubt(FINDING, Level.CONFIRM, subject.quote(finding), (paper.name,))
            elif finding.id in (*definitions.findings.need_reason, MISDATED_DECISION):
                level = Level.NOTE if finding.alasan else Level.EXPLAIN
                yield Doubt(FINDING, level, subject.quote(finding), (paper.name,))


def _find_blocked_steps(subject: Subject) -> Iterator[Doubt]:
    """A paper that is issued alone rests on the earlier decisions, also where their own record cannot be issued."""
    settled = {*subject.binding.in_force, *(one.key for one in subject.papers)}
    rows = subject.binding.prepared.productions
    if all(paper.index is None or (paper.id, paper.number) in settled for paper in rows):
        return  # spares a correction the other view's checks
    bound = subject.binding.bound
    made = {(one.id, one.number): one for one in bound.productions}
    for finding in bound.findings:
        if finding.tingkat != "salah" or finding.alasan is not None:
            continue
        papers = set(filter(None, map(find_paper, finding.tempat)))
        for key in papers & made.keys() - settled if len(papers) == 1 else ():
            blocked = made[key]
            if blocked.index is None or not bound.office.templates.fields.papers[blocked.id].premises:
                continue
            later = [one.name for one in subject.new if one.key in made and _follows(made[one.key], blocked, bound)]
            if later:
                text = f"Naskah sebelumnya, {blocked.title}, masih tertahan: {subject.quote(finding)}"
                yield Doubt(BLOCKED_STEP, Level.EXPLAIN, text, tuple(later))


def _follows(paper: Production, earlier: Production, view: PreparedCase) -> bool:
    """A supplementary paper has no place on the path, but follows the decisions among its premises."""
    if paper.index is not None:
        return paper.order > earlier.order
    fields = view.office.templates.fields
    return not fields.collect_premises(paper.id).keys().isdisjoint(fields.papers[earlier.id].premises)


def _find_lifted_blocks(subject: Subject) -> Iterator[Doubt]:
    """Tell of each blocking finding that lets a paper through: a later paper's error, or a sanction with a reason."""
    terms = subject.binding.prepared.office.templates.definitions.findings
    for paper in subject.new:
        view = subject.get_view(paper)
        blocking = [one for one in view.findings if one.tingkat == "salah" and one.takes_reason]
        blocking = [one for one in blocking if one.alasan is None or one.id in terms.sanctions]
        if not blocking:
            continue
        draft = view.papers.bind("{}.{}".format(*paper.key))
        for finding in blocking:
            if not any(map(draft.is_printed, finding.tempat)):
                continue
            if view.weigh_finding(finding, draft.production, draft.is_printed) is not finding:
                yield Doubt(FINDING, Level.NOTE, subject.quote(finding), (paper.name,))
            elif finding.alasan is not None:
                text = f"{subject.quote(finding)}. Alasan yang ditulis: “{finding.alasan}”"
                if _cites_decree(finding.alasan, terms.decree_words):
                    yield Doubt(SANCTION, Level.NOTE, text, (paper.name,))
                else:
                    advice = "Sebutkan dalam alasan itu keputusan yang mencabut sanksinya, dengan nomor dan tanggalnya"
                    yield Doubt(SANCTION, Level.FIX, f"{text}. {advice}", (paper.name,))


def _cites_decree(reason: str, words: Sequence[str]) -> bool:
    has_number = re.search(r"(?i)\b(no|nomor)\b\W*\S*\d|\w/\S*\d{4}|\d tahun \d{4}", _NUMERIC_DATE.sub("", reason))
    return bool(has_number) and find_mention(reason, [(word, word) for word in words]) is not None


def _find_changed_values(subject: Subject) -> Iterator[Doubt]:
    for paper in subject.new:
        changes = (
            list_changes(subject.binding, paper.key, subject.viewer.hides)
            if paper.key in subject.binding.in_force
            else []
        )
        if changes:
            level = Level.CONFIRM if any(one.is_money for one in changes) else Level.NOTE
            text = f"Koreksi ini mengubah {'; '.join(one.text for one in changes)}"
            yield Doubt(CHANGED, level, text, (paper.name,))


def _find_replaced_winners(subject: Subject) -> Iterator[Doubt]:
    for paper in subject.new:
        names = find_replaced_winner(subject.binding, paper.key)
        if names is None:
            continue
        who = "" if subject.viewer.hides_bidders else " dari {} menjadi {}".format(*names)
        text = (
            f"Koreksi ini mengganti pemenang{who}. Bila belum, sesuaikan dahulu tanggal naskah, hasil klarifikasi, "
            "masa sanggah, jawaban tentang sanggah, serta rekening dan jumlah yang diketik sendiri: "
            "semuanya tidak ikut berganti"
        )
        yield Doubt(NEW_WINNER, Level.EXPLAIN, text, (paper.name,))


def _find_inherited_details(subject: Subject) -> Iterator[Doubt]:
    is_rivals = cache(partial(is_typed_for_rival, subject.binding, subject.kept, subject.stored))
    for paper in subject.new:
        for place in list_inherited_details(subject.binding, paper.key, is_rivals):
            name = describe_detail(place)
            text = f"Pemenang paket ini telah berganti. Pastikan {name} yang diketik adalah milik pemenang yang baru"
            yield Doubt(NEW_WINNER, Level.CONFIRM, text, (paper.name,))


def _find_carried_failures(subject: Subject) -> Iterator[Doubt]:
    for paper in subject.new:
        for name in list_carried_failures(subject.binding, paper.key):
            who = "Seorang peserta" if subject.viewer.hides_bidders else name
            text = f"{who} tetap gugur karena daftar hitam, meskipun daftar yang sekarang tidak memastikan sanksinya"
            advice = "Bila sanksi itu tidak berlaku pada hari evaluasi, nyatakan dahulu hasil peserta itu"
            yield Doubt(SANCTION, Level.CONFIRM, f"{text}. {advice}", (paper.name,))


def _find_overdraft(subject: Subject) -> Iterator[Doubt]:
    if subject.kept is None or subject.stored is None or subject.line is None:
        return
    from pbj_rules.office.issuing.plan_lines import describe_overdraft, read_raised_amount

    amount = read_raised_amount(subject.binding, [one.key for one in subject.new])
    if amount is None:
        return
    office = subject.binding.prepared.office
    text, is_refused = describe_overdraft(office, subject.kept, subject.line, subject.stored.id, amount)
    if text:
        yield Doubt(OVERDRAFT, Level.JUSTIFY if is_refused else Level.EXPLAIN, text, subject.new_names)


def _find_split_purchases(subject: Subject) -> Iterator[Doubt]:
    payments = subject.binding.prepared.office.templates.definitions.payments.papers
    for paper in subject.new:
        if paper.key[0] in payments and paper.day is not None and subject.kept is not None:
            from pbj_rules.office.issuing.split_purchases import describe_split
            from pbj_rules.office.store.payments.queries import PaymentQueries

            queries = PaymentQueries(subject.kept.connection, [paper.key[0]], subject.viewer.scope)
            rows, package = queries.list_between(paper.day, paper.day), subject.stored.id if subject.stored else None
            if text := describe_split(subject.get_view(paper), paper.key, package, rows):
                yield Doubt(SPLIT, Level.NOTE, text, (paper.name,))


def _find_renamed_suppliers(subject: Subject) -> Iterator[Doubt]:
    if subject.kept is None or subject.stored is None or not subject.new:
        return
    from pbj_rules.office.issuing.renamed_suppliers import find_mixed_suppliers

    office, viewer = subject.binding.prepared.office, subject.viewer
    for text in find_mixed_suppliers(office, subject.kept, subject.stored, viewer.scope, viewer.hides).values():
        yield Doubt(SUPPLIER, Level.EXPLAIN, text, subject.new_names)


def _find_unapproved_texts(subject: Subject) -> Iterator[Doubt]:
    if subject.kept is None or subject.stored is None or not subject.new:
        return
    signed = subject.kept.signoffs.list_all(subject.stored.id)
    open_points = count_open_points(subject.kept.cases.history(subject.stored.id))
    # Corrections go first, so the new papers of their batch print the corrected values.
    has_corrections = any(subject.binding.is_begun(paper.key) for paper in subject.new)
    for paper in subject.new:
        name = "{}.{}".format(*paper.key)
        if count := open_points[name]:
            yield Doubt(REVIEWED, Level.NOTE, f"{count} catatan peninjau masih terbuka", (paper.name,))
        latest = next((signature for signature in signed if name in signature.papers), None)
        if latest is None:
            continue
        who = f"{latest.who} dalam tinjauan hukum tanggal {tanggal_panjang(latest.when.date())}"
        if latest.agreed:
            view = subject.binding.corrected if has_corrections else subject.get_view(paper)
            (draft,) = view.render_drafts([name])
            if not latest.papers[name].holds(ReviewedText.of_draft(draft, view.evaluated), view.evaluated):
                yield Doubt(REVIEWED, Level.CONFIRM, f"Naskah ini berubah sejak disetujui {who}", (paper.name,))
        elif not (latest.basis and subject.kept.access.is_separated()):  # a returned package then needs a reason
            yield Doubt(REVIEWED, Level.CONFIRM, f"Naskah ini dikembalikan {who}", (paper.name,))


def _find_former_officials(subject: Subject) -> Iterator[Doubt]:
    for paper in subject.new:
        for text in describe_former_officials(subject.binding, paper.key, paper.day) if paper.day else ():
            yield Doubt(OFFICIAL, Level.CONFIRM, text, (paper.name,))


def _find_unprinted_changes(subject: Subject) -> Iterator[Doubt]:
    for paper in subject.new:
        for text in describe_unprinted_changes(subject.get_view(paper), paper.key):
            yield Doubt(UNPRINTED, Level.CONFIRM, text, (paper.name,))


FINDERS: Final[list[Callable[[Subject], Iterator[Doubt]]]] = [
    _find_odd_numbers,
    _find_odd_dates,
    _find_unstated_results,
    _find_unchosen_values,
    _find_backdated_papers,
    _find_replaced_terms,
    _find_open_findings,
    _find_blocked_steps,
    _find_lifted_blocks,
    _find_changed_values,
    _find_replaced_winners,
    _find_inherited_details,
    _find_carried_failures,
    _find_overdraft,
    _find_split_purchases,
    _find_renamed_suppliers,
    _find_unapproved_texts,
    _find_former_officials,
    _find_unprinted_changes,
]
