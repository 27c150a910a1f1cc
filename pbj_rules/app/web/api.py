"""The calls that programs make, beneath ``/api``; what they get is `Package.to_dict`."""

from __future__ import annotations

from typing import Annotated, Any, Final

from fastapi import APIRouter, Depends, Header, Query, Request, Response
from fastapi.responses import JSONResponse

from pbj_rules.app.desk import Desk, StaleError
from pbj_rules.app.packages.copies import one_paper
from pbj_rules.app.packages.package import Package
from pbj_rules.app.web.access import Asking, SignedIn, desk_of
from pbj_rules.app.web.describing import READING, WORD, WRITING, description, gives, takes
from pbj_rules.app.web.files import describe_download, send_download
from pbj_rules.errors import InputError
from pbj_rules.inputs import read_text
from pbj_rules.inputs.shapes import Anything, Field, Integer, MapOf, Record, Shape, Text, parse_shape

__all__ = [
    "ROUTES",
    "Draft",
    "RetryKey",
    "Seen",
    "SeenRevision",
    "parse_body",
    "parse_revision",
    "respond_with",
    "sent",
]

ROUTES: Final = APIRouter(prefix="/api")
_VALUES: Final = MapOf(Anything())
_ANSWER: Final = Record(
    {
        "fakta": Field(Text(), True, "yang ditanyakan"),
        "nilai": Field(Anything(), True, "jawabannya"),
        "kunjungan": Field(Integer(1, 1_000_000), False, "dari pertanyaannya; 409 bila kunjungan lain yang ditanyakan"),
    }
)
_MERGE_PATCH: Final = "application/merge-patch+json"
_PATCH_BODY: Final = {
    "requestBody": {
        "required": True,
        "content": {media: {"schema": _VALUES.schema()} for media in ("application/json", _MERGE_PATCH)},
    }
}
RetryKey = Annotated[
    str | None,
    Header(alias="Idempotency-Key", description="1-255 karakter ASCII; ulangannya tidak mengubah apa pun"),
]
Seen = Annotated[str | None, Header(alias="If-Match", description="ETag yang terakhir dilihat")]
Draft = Annotated[bool, Query(description="konsepnya, juga bila naskah itu sudah terbit: konsep koreksinya")]


async def parse_body(request: Request, shape: Shape) -> Any:
    """Return a request's JSON body. Raises InputError unless it has this shape."""
    try:
        text = (await request.body()).decode("utf-8-sig")
    except UnicodeDecodeError:
        raise InputError.of("kiriman ini bukan UTF-8", expected="JSON", kode="bukan-utf-8") from None
    is_empty = text.strip() == "[]"  # PHP's `{}`; every body is an object
    return parse_shape(shape, read_text("{}" if is_empty else text, None, is_json=True), None)


def sent(shape: Shape) -> Any:
    """A dependency: the JSON that a program sends, which must have this shape. Nobody else's is even read."""

    async def received(request: Request, _: SignedIn) -> Any:
        return await parse_body(request, shape)

    return Depends(received)


def _read_revision(request: Request, _: Asking, kasus: int, seen: Seen = None) -> int | None:
    return parse_revision(desk_of(request), kasus, seen)


SeenRevision = Annotated[int | None, Depends(_read_revision)]  # a route's last parameter, so a bad body is told first


@ROUTES.get("/openapi.json", include_in_schema=False)
def described(request: Request, _: Asking) -> JSONResponse:
    """This API, with the cases of this office."""
    return JSONResponse(description(request.app, desk_of(request).office()))


@ROUTES.post(
    "/kasus",
    status_code=201,
    responses=gives("paket", 201) | WRITING,
    openapi_extra=takes("kasus"),
    name="create_package",
)
def begin(request: Request, who: Asking, file: Annotated[dict[str, Any], sent(_VALUES)]) -> JSONResponse:
    """Store a case file. If its name is taken, the 409 response has the `id` of that package."""
    return respond_with(desk_of(request).begin(file, who.name), 201)


@ROUTES.get("/kasus/{kasus}", responses=gives("paket") | READING, name="read_package")
def state(request: Request, _: Asking, kasus: int) -> JSONResponse:
    """A case as it stands, with its result, questions and papers."""
    return respond_with(desk_of(request).package(kasus))


@ROUTES.patch("/kasus/{kasus}", responses=gives("paket") | WRITING, openapi_extra=_PATCH_BODY, name="change_package")
def fill(
    request: Request,
    who: Asking,
    kasus: int,
    values: Annotated[dict[str, Any], sent(_VALUES)],
    seen: SeenRevision,
    key: RetryKey = None,
) -> JSONResponse:
    """Set values by path; null removes one. Indexes refer to the case as it was, and an object replaces the old one.

    As `application/merge-patch+json`, the body is merged into the case instead (RFC 7386).
    """
    merge = request.headers.get("content-type", "").partition(";")[0].strip().lower() == _MERGE_PATCH
    return respond_with(desk_of(request).fill(kasus, who.name, values, seen, merge=merge, key=key))


@ROUTES.post(
    "/kasus/{kasus}/jawaban",
    responses=gives("paket") | WRITING,
    openapi_extra=takes(_ANSWER.schema()),
    name="answer_question",
)
def answer(
    request: Request,
    who: Asking,
    kasus: int,
    given: Annotated[dict[str, Any], sent(_ANSWER)],
    seen: SeenRevision,
    key: RetryKey = None,
) -> JSONResponse:
    """Answers a question."""
    fact, value, visit = given["fakta"], given["nilai"], given.get("kunjungan")
    return respond_with(desk_of(request).answer(kasus, who.name, fact, value, seen, visit=visit, key=key))


@ROUTES.get("/kasus/{kasus}/naskah/{paper}.docx", **describe_download(WORD), name="download_paper")
def paper(request: Request, _: Asking, kasus: int, paper: str, konsep: Draft = False) -> Response:
    """A paper: the draft, or for ever what was issued."""
    return send_download(f"{paper}.docx", desk_of(request).download(kasus, paper, draft=konsep), WORD)


@ROUTES.post("/kasus/{kasus}/naskah/{paper}/terbit", responses=gives("paket") | WRITING, name="issue_paper")
def issue(request: Request, who: Asking, kasus: int, paper: str, seen: Seen = None) -> JSONResponse:
    """Issue a paper. `peringatan` lists warnings, such as a number that another unit has printed too."""
    desk = desk_of(request)
    name = one_paper(desk.package(kasus), paper, may_request=True)
    issued = desk.issue(kasus, who.name, name, parse_revision(desk, kasus, seen))
    return respond_with(desk.package(kasus), warning=issued.catatan)


def respond_with(package: Package, status: int = 200, warning: str = "") -> JSONResponse:
    """Return a package's state, with its revision as the ETag."""
    state = package.to_dict()
    if warning:
        state["peringatan"] = [warning, *state.get("peringatan", ())]
    return JSONResponse(state, status, {"ETag": f'"{package.stored.revision}"'})


def parse_revision(desk: Desk, case: int, seen: str | None) -> int | None:
    """The latest revision that ``If-Match`` names, be it one of several or weakened on the way.

    Raises StaleError where it names none that the case ever had.
    """
    tags = {tag.strip().removeprefix("W/").strip('"') for tag in (seen or "*").split(",")}
    if "*" in tags:
        return None
    revisions = range(desk.package(case).stored.revision, 0, -1)
    named = next((revision for revision in revisions if str(revision) in tags), None)
    if named is None:
        raise StaleError
    return named
