"""The pages on which the legal team changes a rule: the list, the form and the consequences."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from typing import Annotated, Any, Final

from fastapi import APIRouter, Depends, Form, Request, Response
from fastapi.responses import RedirectResponse

from pbj_rules.app.admin.rule_changes import PROPOSED
from pbj_rules.app.admin.rule_targets import LEVELS, find_target
from pbj_rules.app.web.access import Asking, Reviewing, desk_of
from pbj_rules.app.web.admin.condition_form import TEXT, ConditionForm
from pbj_rules.app.web.forms import read_texts
from pbj_rules.app.web.jobs import run_page
from pbj_rules.app.web.rendering import page
from pbj_rules.engine.explanation.marking import marked
from pbj_rules.errors import Problem, Refusal
from pbj_rules.office.rule_edits import CHECK, DECISION, PARAMETER, RuleChange
from pbj_rules.runtime.jobs import Report
from pbj_rules.values.convention import FILE
from pbj_rules.values.formatting import angka, tanggal_panjang
from pbj_rules.values.numbers import parse_decimal

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(prefix="/usulan", include_in_schema=False)
_Text = Annotated[str, Form()]


async def _read_form(request: Request, _: Reviewing) -> dict[str, str]:
    return await read_texts(request)


@ROUTES.get("")
def show_list(request: Request, _: Asking, cari: str = "") -> Response:
    """Show the proposals and what can be changed."""
    desk, words = desk_of(request), cari.casefold().split()
    targets = [
        one
        for one in desk.rule_changes.list_targets()
        if all(word in f"{one.judul} {one.id} {one.keterangan}".casefold() for word in words)
    ]
    proposals = [(one, RuleChange.from_dict(one["perubahan"])) for one in desk.rule_changes.all()]
    return page(request, "usulan_daftar.html", usulan=proposals, aturan=targets, cari=cari)


@ROUTES.get("/baru")
def show_form(request: Request, _: Reviewing, jenis: str = "", aturan: str = "", usulan: str = "") -> Response:
    """Show the form for a rule, or for a stored proposal."""
    if usulan:
        return _render_form(request, _list_fields(desk_of(request).rule_changes.read(usulan)))
    return _render_form(request, {"jenis": jenis, "id": aturan})


@ROUTES.post("/baru")
def submit_form(request: Request, who: Reviewing, fields: Annotated[dict[str, str], Depends(_read_form)]) -> Response:
    """Compute the consequences, or show the form again with what is wrong."""
    change: dict[str, Any] = {key: fields.get(key, "") for key in ("jenis", "id", "nilai", "sejak", "dasar_hukum")}

    def work(report: Report) -> Response:
        with Refusal() as refusal:
            if change["jenis"] == DECISION:
                change["nilai"] = _open_form(request, fields).read_conditions()
            stored = desk_of(request).rule_changes.propose(
                who.name, change, fields.get("usulan") or None, report=report
            )
            return RedirectResponse(f"/usulan/{stored['id']}", 303)
        return _render_form(request, fields, refusal.problems)

    return run_page(request, "Menghitung akibat perubahan", work)


@ROUTES.get("/{usulan}")
def show_consequences(request: Request, _: Asking, usulan: int, paket: int | None = None) -> Response:
    """Show a proposal, with the changed words of ``paket`` or of the first few packages."""
    return _render_proposal(request, usulan, paket)


@ROUTES.post("/{usulan}/setuju")
def approve(request: Request, who: Reviewing, usulan: int, ke: _Text = "", alasan: _Text = "") -> Response:
    return _act(request, usulan, alasan, lambda: desk_of(request).rule_changes.approve(usulan, who.name, ke, alasan))


@ROUTES.post("/{usulan}/tarik")
def withdraw(request: Request, who: Reviewing, usulan: int, alasan: _Text = "") -> Response:
    return _act(request, usulan, alasan, lambda: desk_of(request).rule_changes.withdraw(usulan, who.name, alasan))


def _act(request: Request, number: int, reason: str, act: Callable[[], object]) -> Response:
    with Refusal() as refusal:
        act()
        return RedirectResponse(f"/usulan/{number}", 303)
    return _render_proposal(request, number, None, refusal.problems, reason)


def _list_fields(proposal: Mapping[str, Any]) -> dict[str, str]:
    change = RuleChange.from_dict(proposal["perubahan"])
    fields = {"usulan": proposal["id"], "jenis": change.jenis, "id": change.id, "dasar_hukum": change.dasar_hukum}
    return fields | {"sejak": tanggal_panjang(change.sejak)} | _format_value(change.jenis, change.nilai)


def _format_value(kind: str, value: Any) -> dict[str, str]:
    if kind == DECISION:
        return {TEXT + name: text for name, text in value.items()}
    return {"nilai": value if kind == CHECK else angka(parse_decimal(value, FILE))}


def _open_form(request: Request, fields: Mapping[str, str]) -> ConditionForm:
    desk = desk_of(request)
    day = desk.now().date()
    proposed: Mapping[str, str] = {}
    if number := fields.get("usulan"):  # its other branches are those of its own date
        change = RuleChange.from_dict(desk.rule_changes.read(number)["perubahan"])
        day, proposed = change.sejak, change.nilai if change.jenis == DECISION else {}
    target = find_target(desk.office(), day, fields.get("jenis", ""), fields.get("id", ""))
    texts = {name: proposed.get(name, target.nilai[name]) for name in target.cabang}
    return ConditionForm(target, texts, fields)


def _render_form(request: Request, fields: Mapping[str, str], problems: Sequence[Problem] = ()) -> Response:
    form = _open_form(request, fields)
    target = form.target
    values = dict.fromkeys(("usulan", "nilai", "sejak", "dasar_hukum"), "")
    values |= {**({} if target.jenis == PARAMETER else _format_value(target.jenis, target.nilai)), **fields}
    shown = {"aturan": target, "nilai": values, "syarat": form, "tingkat": LEVELS, "salah": problems}
    return page(request, "usulan_baru.html", 422 if problems else 200, **shown)


def _render_proposal(
    request: Request, number: int, package: int | None, problems: Sequence[Problem] = (), reason: str = ""
) -> Response:
    desk = desk_of(request)
    proposal = desk.rule_changes.read(number)
    groups = proposal["akibat"]["paket"]
    is_open = proposal["keadaan"] == PROPOSED and not proposal["usang"] and not desk.office().rule_problems
    affected = [one["id"] for name in ("diputus_lain", "dasar_lain", "temuan_lain") for one in groups[name]]
    shown = ([package] if package else groups["contoh"]) if is_open else []
    return page(
        request,
        "usulan.html",
        422 if problems else 200,
        usulan=proposal,
        ubah=RuleChange.from_dict(proposal["perubahan"]),
        riwayat=[one | {"kapan": datetime.fromisoformat(one["kapan"])} for one in proposal["riwayat"]],
        terbuka=is_open,
        terkena=len(affected),
        dampak=[desk.rule_changes.preview_package(number, one) for one in shown],
        tandai=marked,
        isian_ulang=_list_fields(proposal),
        nilai={"alasan": reason},
        salah=problems,
    )
