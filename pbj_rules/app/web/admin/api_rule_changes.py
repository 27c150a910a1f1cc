"""Proposed changes to the office's rules in the API."""

from __future__ import annotations

from typing import Annotated, Any, Final

from fastapi import APIRouter, Request, Response
from fastapi.responses import JSONResponse

from pbj_rules.app.admin.rule_targets import CHANGE
from pbj_rules.app.web.access import Asking, Reviewing, desk_of
from pbj_rules.app.web.api import sent
from pbj_rules.app.web.describing import READING, WORD, WRITING, gives, takes
from pbj_rules.app.web.files import describe_download, send_download
from pbj_rules.app.web.jobs import JOB, start_job
from pbj_rules.app.web.schema_parts import (
    FLAG,
    TEXT,
    TEXTS,
    describe_array,
    describe_list,
    describe_map,
    describe_object,
    refer_to,
)
from pbj_rules.app.web.workflow.pinning import IMPACT
from pbj_rules.inputs.shapes import Field, Record, Text

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(prefix="/api")
_Body = dict[str, Any]
_PROPOSAL: Final = gives("usulan")
_TARGETS: Final = describe_object(
    aturan=describe_list(
        *("jenis", "id", "judul", "keterangan"),
        nilai={},
        bunyi=describe_map(TEXTS),
        baris=TEXTS,
        cabang=describe_map(TEXT),
        nama=describe_map(TEXT),
        hanya_daerah=FLAG,
    ),
    tak_terbaca=describe_array(refer_to("masalah")),
)
_STARTS_JOB: Final[_Body] = {
    "status_code": 202,
    "responses": gives(JOB, 202) | WRITING,
    "openapi_extra": takes(CHANGE.schema()),
}
_APPROVAL: Final = Record(
    {
        "ke": Field(Text(), True, "`akibat.ke` dari usulan yang dibaca"),
        "alasan": Field(Text(), False, "wajib bila ada `akibat.pertentangan`"),
    }
)
_WITHDRAWAL: Final = Record({"alasan": Field(Text(), True, "mengapa ditarik")})


@ROUTES.get("/aturan", responses=gives(_TARGETS) | READING)
def list_rule_targets(request: Request, _: Asking) -> JSONResponse:
    """The parameters, checks and decisions that can be changed, and the office's rule files that are not read."""
    desk = desk_of(request)
    targets, unread = desk.rule_changes.list_targets(), desk.office().unread_rules
    return JSONResponse(
        {"aturan": [one.to_dict() for one in targets], "tak_terbaca": [one.to_dict() for one in unread]}
    )


@ROUTES.get("/usulan", responses=gives(describe_object(usulan=describe_array(refer_to("usulan_ringkas")))) | READING)
def list_proposals(request: Request, _: Asking) -> JSONResponse:
    """Every proposal with its history, the newest first."""
    return JSONResponse({"usulan": desk_of(request).rule_changes.all()})


@ROUTES.post("/usulan", **_STARTS_JOB)
def propose_change(request: Request, who: Reviewing, given: Annotated[_Body, sent(CHANGE)]) -> Response:
    """Preview a change. The job's `hasil` is the stored proposal."""
    changes = desk_of(request).rule_changes
    return start_job(request, lambda report: changes.propose(who.name, given, report=report))


@ROUTES.put("/usulan/{usulan}", **_STARTS_JOB)
def revise_proposal(request: Request, who: Reviewing, usulan: int, given: Annotated[_Body, sent(CHANGE)]) -> Response:
    """Replace an open proposal and preview it again."""
    changes = desk_of(request).rule_changes
    return start_job(request, lambda report: changes.propose(who.name, given, usulan, report=report))


@ROUTES.get("/usulan/{usulan}", responses=_PROPOSAL | READING)
def read_proposal(request: Request, _: Asking, usulan: int) -> JSONResponse:
    """A proposal with its consequences."""
    return JSONResponse(desk_of(request).rule_changes.read(usulan))


@ROUTES.get("/usulan/{usulan}/kasus/{kasus}", responses=gives(IMPACT) | READING)
def preview_proposal(request: Request, _: Asking, usulan: int, kasus: int) -> JSONResponse:
    """What an open proposal would change in one case, with the words of its papers."""
    return JSONResponse(desk_of(request).rule_changes.preview_package(usulan, kasus).to_dict())


@ROUTES.get("/usulan/{usulan}/lembar.docx", **describe_download(WORD))
def download_amendment(request: Request, _: Asking, usulan: int) -> Response:
    """The Word sheet to sign."""
    return send_download(f"lembar-perubahan-{usulan}.docx", desk_of(request).rule_changes.download(usulan), WORD)


@ROUTES.post("/usulan/{usulan}/setuju", responses=_PROPOSAL | WRITING, openapi_extra=takes(_APPROVAL.schema()))
def approve_proposal(
    request: Request, who: Reviewing, usulan: int, given: Annotated[_Body, sent(_APPROVAL)]
) -> Response:
    """Write a proposal to the office's rule files. Stored cases keep their rules."""
    return JSONResponse(desk_of(request).rule_changes.approve(usulan, who.name, given["ke"], given["alasan"] or ""))


@ROUTES.post("/usulan/{usulan}/tarik", responses=_PROPOSAL | WRITING, openapi_extra=takes(_WITHDRAWAL.schema()))
def withdraw_proposal(
    request: Request, who: Reviewing, usulan: int, given: Annotated[_Body, sent(_WITHDRAWAL)]
) -> Response:
    """Withdraw a proposal or its approval."""
    return JSONResponse(desk_of(request).rule_changes.withdraw(usulan, who.name, given["alasan"]))
