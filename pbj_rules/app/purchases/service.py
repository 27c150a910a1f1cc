"""Shows a small purchase, and stores it with its papers in one transaction."""

from __future__ import annotations

import re
from collections.abc import Mapping
from hashlib import sha256
from itertools import count
from typing import Any, Final, Literal

from attrs import evolve, frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.summaries import refresh_summaries
from pbj_rules.app.permissions.access import Access, require_reason
from pbj_rules.app.permissions.loading import load_case, load_visible, parse_id
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.purchases.drafting import LINE, Draft
from pbj_rules.app.purchases.form import Form
from pbj_rules.app.purchases.item_order import ORDER
from pbj_rules.app.purchases.plan_lines import PlanLine, find_line
from pbj_rules.app.purchases.renamed_shops import OWNERS, RENAMED
from pbj_rules.app.purchases.screen import Screen, name_owner, review_draft
from pbj_rules.app.stage_forms.preview import require_shown
from pbj_rules.app.stage_forms.sent_day import SHOWN_ON
from pbj_rules.app.stage_forms.submitting import submit_opened
from pbj_rules.app.workflow.beginning import store_package
from pbj_rules.app.workflow.changes import fill_package
from pbj_rules.documents.fields.levels import Level
from pbj_rules.engine.case.model import written_value
from pbj_rules.engine.case.reasons import is_tied
from pbj_rules.errors import InputError, Problem, Refusal
from pbj_rules.inputs.places import with_values
from pbj_rules.office.issuing.doubts import weigh_doubt
from pbj_rules.office.issuing.refusal import describe_answers, require_settled
from pbj_rules.values.parse import parse_value

# Issue the caller's own papers, or all in their owners' names; keep a draft; go the ordinary way.
Act = Literal["terbit", "wakili", "konsep", "biasa"]
KEY: Final = "kunci"
USED_KEY: Final = "kunci-ulang-sudah-dipakai"
_KEY_FORM: Final = re.compile(r"[\w-]{16,64}", re.ASCII)
_SHOWN: Final = "dilihat"
_NOT_CONTENT: Final = (KEY, _SHOWN, SHOWN_ON, OWNERS, ORDER, "aksi", "atas_nama", "alasan_wakil")


@frozen
class Purchases:
    """Small purchases. ``texts`` are the form's fields by name, as people type them."""

    session: Session

    def review(self, who: str, texts: Mapping[str, str]) -> Screen:
        """Return what the screen shows for a form, and store nothing."""
        with self.session.open_access(who, "mengisi") as access:
            return self._review(access, texts)

    def submit(self, who: str, texts: Mapping[str, str], act: Act) -> int:
        """Store a purchase and return its id. After an error there is no package, and no number is used.

        ``texts`` also hold the form's random ``kunci``, with which a repeated call returns the same purchase, and
        ``dilihat``, the joined `Screen.marks` that were shown. Raises InputError and NotAllowedError.
        """
        key, line = texts.get(KEY, ""), texts.get(LINE, "").strip()
        if not _KEY_FORM.fullmatch(key):
            raise InputError.of("formulir ini sudah usang; periksa lagi, lalu ulangi", kode=USED_KEY)
        content = sorted(one for one in texts.items() if one[0] not in _NOT_CONTENT and one[1].strip())
        digest = sha256(ascii((who, act, content)).encode()).hexdigest()
        locked = [parse_id(line)] if parse_id(line) else []  # its row in the list changes
        with self.session.open_access(who, "mengisi", write=True, packages=locked) as access:
            book = access.kept.purchases
            access.kept.cases.lock_named([key])
            if earlier := book.find(key):
                if earlier[1] == digest:
                    return earlier[0]
                message = "formulir ini sudah pernah disimpan; bila ini belanja yang lain, ulangi"
                raise InputError.of(message, kode=USED_KEY)
            screen = self._review(access, texts)
            _validate(screen, act)
            reasons = _read_reasons(screen, act)
            package, draft = self._store(screen, act, reasons), screen.draft
            book.add(package.id, draft.line.package.id if draft.line else None, key, digest)
            if draft.line:
                access.kept.listing.change(package.id, package.stored.file)  # its budget is the line's
                access.kept.listing.change(draft.line.package.id, draft.line.package.stored.file)
                book.lock_line(package.id)
                terms = access.office.templates.definitions.findings
                overdrafts = screen.find_overdraft(package.id)  # a correction may have taken the rest since the review
                require_settled([weigh_doubt(doubt, terms, package.typed) for doubt in overdrafts])
            if papers := {"terbit": screen.own, "wakili": screen.papers}.get(act):
                submit_opened(self.session, access, package, papers)
        refresh_summaries(access.office, [package.id, *locked])
        return package.id

    def find_stored(self, key: str) -> Package | None:
        """Return the purchase that the form with this ``kunci`` has made."""
        with self.session.open_access() as access:
            earlier = access.kept.purchases.find(key) if _KEY_FORM.fullmatch(key) else None
            if earlier is None or not access.sees((stored := load_case(access.kept, earlier[0])).file):
                return None
            return access.view(Package(stored, access.office, left=access.kept.numbers.issued_in(stored.id)))

    def set_amount(self, number: int, who: str, text: str, place: str) -> Package:
        """Change an amount of a package to a typed one. Raises InputError."""
        if (amount := parse_value("rupiah", text, (), self.session.now().date(), place)) is None:
            raise InputError.of("jumlahnya belum ditulis", path=place, kode="kunci-wajib-tidak-ada")
        return fill_package(self.session, number, who, lambda _: {place: written_value(amount)})

    def find_line(self, number: int | str) -> PlanLine | None:
        """Return the plan line that a package is, or draws on."""
        with self.session.open_access() as access:
            return find_line(access, Package(load_visible(access, number), access.office))

    def list_owners(self, number: int | str, who: str) -> dict[str, str]:
        """Return whose duty each unissued paper of a package is; an empty text for the caller's own."""
        with self.session.open_access(who) as access:
            package = Package(load_visible(access, number), access.office)
            return {one.id: name_owner(access, package, one.id) for one in package.papers if one.keadaan != "terbit"}

    def _review(self, access: Access, texts: Mapping[str, str]) -> Screen:
        form = Form(texts, self.session.now().date())
        return review_draft(Draft.read(self.session, access, form))

    def _store(self, screen: Screen, act: Act, reasons: Mapping[str, str]) -> Package:
        draft, access = screen.draft, screen.draft.access
        file: dict[str, Any] = draft.build_ordinary_file() if act == "biasa" else draft.build_file()
        if act in ("terbit", "wakili"):
            file = with_values(file, screen.offered)
        if reasons:
            file["alasan"] = dict(reasons)
        # Issuing records the answers to the gate, which knows nothing of the shop and the plan line.
        own = [doubt for doubt in screen.questions if doubt.key in reasons and not doubt.papers and is_tied(doubt.key)]
        note = describe_answers(evolve(doubt, answer=reasons[doubt.key]) for doubt in own)
        names = (f"{file['kasus']} ({number})" if number > 1 else file["kasus"] for number in count(1))
        access.kept.cases.lock_named([file["kasus"]])
        file["kasus"] = next(name for name in names if access.kept.cases.find(name) is None)
        office = access.office
        rules, case = office.pins.validate_current(), office.engine.read_package(file)
        return store_package(access, self.session.now(), rules, case, file, note)


def _validate(screen: Screen, act: Act) -> None:
    draft, form = screen.draft, screen.draft.form
    if form.problems:
        raise InputError(form.problems)
    if act in ("terbit", "wakili"):
        if screen.missing or draft.preview is None:
            message = draft.detour.rstrip(".") or "masih ada yang belum diisi"
            raise InputError.of(message, kode="kunci-wajib-tidak-ada")
        if stops := [doubt for doubt in screen.doubts if doubt.level is Level.STOP]:
            raise InputError(
                Problem(screen.describe(doubt).removesuffix("."), kode="pemeriksaan-salah") for doubt in stops
            )
        require_shown(screen.marks, form.get_text(_SHOWN))
    elif not draft.values.get("paket.nama"):
        raise InputError.of("nama paket belum ditulis", path="paket.nama", kode="kunci-wajib-tidak-ada")


def _read_reasons(screen: Screen, act: Act) -> dict[str, str]:
    """Return the reasons by their keys.

    A draft needs some too: it already holds its share of the plan line, and it forgets the shop's earlier name.
    """
    reasons, is_issuing = {}, act in ("terbit", "wakili")
    for doubt in screen.questions:
        text = screen.get_reason(doubt)
        if text or is_issuing or doubt.kind == RENAMED or doubt.kind.startswith(f"{LINE}."):
            with Refusal() as refusal:
                reasons[doubt.key] = require_reason(text)
            if refusal.problems:
                raise InputError.of(refusal.problems[0].message, path=doubt.path, kode=refusal.problems[0].kode)
    return reasons
