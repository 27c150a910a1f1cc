"""The calls that programs make, beneath ``/api``; what they get is `Package.to_dict`."""

from __future__ import annotations

from typing import Annotated, Any, Final

from fastapi import APIRouter, Depends, Header, Query, Request, Response
from fastapi.responses import JSONResponse

from pbj_rules.desk import Desk, Package, StaleError
from pbj_rules.desk.copies import copy_of, draft_of, one_paper
from pbj_rules.errors import InputError
from pbj_rules.inputs import read_text
from pbj_rules.inputs.shapes import Anything, Field, MapOf, Record, Shape, Text, parse_shape
from pbj_rules.web.access import Asking, desk_of, entrance_of
from pbj_rules.web.describing import OUTAGE, READING, WORD, WRITING, description, gives, takes

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(prefix="/api")
_VALUES: Final = MapOf(Anything())
_ANSWER: Final = Record(
    {"fakta": Field(Text(), True, "yang ditanyakan"), "nilai": Field(Anything(), True, "jawabannya")}
)
_PAPER: Final[dict[int | str, Any]] = {200: {"content": {WORD: {}}}}
Seen = Annotated[str | None, Header(alias="If-Match", description="ETag yang terakhir dilihat")]
Draft = Annotated[bool, Query(description="konsepnya, juga bila naskah itu sudah terbit: konsep koreksinya")]


def sent(shape: Shape) -> Any:
    """A dependency: the JSON that a program sends, which must have this shape. Nobody else's is even read."""

    async def received(request: Request, _: Asking) -> Any:
        try:
            text = (await request.body()).decode("utf-8-sig")
        except UnicodeDecodeError:
            raise InputError.of("kiriman ini bukan UTF-8", expected="JSON", kode="bukan-utf-8") from None
        return parse_shape(shape, read_text(text, None, is_json=True), None)

    return Depends(received)


@ROUTES.get("/sehat", responses=gives({"type": "object"}) | OUTAGE)
def healthy(request: Request) -> dict[str, str]:
    """Whether the server and its store answer; asks for no key."""
    entrance_of(request).store.exists()
    return {"keadaan": "sehat"}


@ROUTES.get("/openapi.json", include_in_schema=False)
def described(request: Request, _: Asking) -> JSONResponse:
    """This API, with the cases of this office."""
    return JSONResponse(description(request.app, desk_of(request).office()))


@ROUTES.post("/kasus", status_code=201, responses=gives("paket", 201) | WRITING, openapi_extra=takes("kasus"))
def begin(request: Request, who: Asking, file: Annotated[dict[str, Any], sent(_VALUES)]) -> JSONResponse:
    """Takes in a case file."""
    return _state(desk_of(request).begin(file, who.name), 201)


@ROUTES.get("/kasus/{kasus}", responses=gives("paket") | READING)
def state(request: Request, _: Asking, kasus: int) -> JSONResponse:
    """A case as it stands, with its result, questions and papers."""
    return _state(desk_of(request).package(kasus))


@ROUTES.patch("/kasus/{kasus}", responses=gives("paket") | WRITING, openapi_extra=takes(_VALUES.schema()))
def fill(
    request: Request,
    who: Asking,
    kasus: int,
    values: Annotated[dict[str, Any], sent(_VALUES)],
    seen: Seen = None,
) -> JSONResponse:
    """Puts values in their places in the case file; null takes away what stands there."""
    desk = desk_of(request)
    return _state(desk.fill(kasus, who.name, values, _revision(desk, kasus, seen)))


@ROUTES.post("/kasus/{kasus}/jawaban", responses=gives("paket") | WRITING, openapi_extra=takes(_ANSWER.schema()))
def answer(
    request: Request,
    who: Asking,
    kasus: int,
    given: Annotated[dict[str, Any], sent(_ANSWER)],
    seen: Seen = None,
) -> JSONResponse:
    """Answers a question."""
    desk = desk_of(request)
    return _state(desk.answer(kasus, who.name, given["fakta"], given["nilai"], _revision(desk, kasus, seen)))


@ROUTES.get("/kasus/{kasus}/naskah/{paper}.docx", responses=_PAPER | READING, response_class=Response)
def paper(request: Request, _: Asking, kasus: int, paper: str, konsep: Draft = False) -> Response:
    """A paper: the draft, or for ever what was issued."""
    copy = draft_of if konsep else copy_of
    return Response(copy(desk_of(request).package(kasus), paper), media_type=WORD)


@ROUTES.post("/kasus/{kasus}/naskah/{paper}/terbit", responses=gives("paket") | WRITING)
def issue(request: Request, who: Asking, kasus: int, paper: str, seen: Seen = None) -> JSONResponse:
    """Issues a paper."""
    desk = desk_of(request)
    desk.issue(kasus, who.name, one_paper(desk.package(kasus), paper), _revision(desk, kasus, seen))
    return _state(desk.package(kasus))


def _state(package: Package, status: int = 200) -> JSONResponse:
    return JSONResponse(package.to_dict(), status, {"ETag": f'"{package.stored.revision}"'})


def _revision(desk: Desk, case: int, seen: str | None) -> int | None:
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
