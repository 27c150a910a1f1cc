"""The plain list of all fields of a paper. It needs neither the in-place form nor a script."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from functools import partial
from typing import Annotated, Final
from urllib.parse import parse_qsl, quote, urlencode

from fastapi import APIRouter, Depends, Request, Response
from fastapi.responses import RedirectResponse

from pbj_rules.app.desk import StaleError
from pbj_rules.app.editor.field_list import FieldList, ListedField
from pbj_rules.app.editor.filling import Filling, OvertakenError
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.rendering import describe_problem, page
from pbj_rules.app.workflow.drafts import find_name
from pbj_rules.errors import Refusal

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(prefix="/paket/{number}/naskah/{paper}", include_in_schema=False)
_TABLE_CELLS: Final = 120  # shown at once, as a form may have 1,000 fields


async def _read_form(request: Request) -> dict[str, str]:
    return {name: str(value).replace("\r\n", "\n") for name, value in (await request.form()).items()}


@ROUTES.get("/semua")
def show_fields(request: Request, _: Asking, number: int, paper: str, p: str = "") -> Response:
    """``p``: the place to open."""
    return _render(request, number, paper, p, {}, {})


@ROUTES.post("/semua")
def save_fields(
    request: Request,
    who: Asking,
    number: int,
    paper: str,
    form: Annotated[dict[str, str], Depends(_read_form)],
    p: str = "",
) -> Response:
    """Save the changed values; then add a row, remove one or show others, if that button was pressed."""
    seen = dict(parse_qsl(form.get("dulu", ""), keep_blank_values=True))
    texts = {at: form[at] for at, before in seen.items() if at in form and form[at].strip() != before.strip()}
    add, remove = form.get("tambah", ""), form.get("hapus", "")
    try:
        with Refusal() as refusal:
            filling = Filling(desk_of(request), number, paper, who.name)
            filling.save(texts, seen, add, remove, form.get("revisi", ""))
    except OvertakenError as error:
        message = f"{error.change.who} baru mengubahnya menjadi “{error.now}”. Simpan lagi untuk memakai isian Anda."
        return _render(request, number, paper, p, texts, dict.fromkeys(error.changes[0].values, message))
    except StaleError:
        return _render(request, number, paper, p, texts, {"": "Paket baru saja berubah. Periksa lagi, lalu ulangi."})
    if refusal.problems:
        return _render(request, number, paper, p, texts, {one.path: describe_problem(one) for one in refusal.problems})
    target = quote(add or remove.rpartition("[")[0] or form.get("buka", ""))
    return RedirectResponse(f"{request.url.path}?tersimpan=1&p={target or quote(p)}#{target}", 303)


def _render(
    request: Request, number: int, paper: str, opened: str, typed: Mapping[str, str], errors: Mapping[str, str]
) -> Response:
    package = desk_of(request).package(number)
    listed = FieldList(package, find_name(package, paper) or paper, opened)
    visible = list(_list_visible(listed.sections, opened))
    shown = {
        "daftar": listed,
        "terbit": listed.sections[0].place in package.standing,
        "dulu": urlencode({one.place: one.text for one in visible}),
        "dibuka": opened,
        "terbuka": lambda place: any(_contains(place, one) for one in (opened, *errors)),
        "halaman": partial(_select_rows, opened=opened),
        "tersimpan": "tersimpan" in request.query_params,
    }
    return page(request, "semua_isian.html", 422 if errors else 200, diketik=typed, salah=errors, **shown)


def _contains(place: str, inner: str) -> bool:
    return inner == place or inner.startswith((f"{place}.", f"{place}["))


def _select_rows(table: ListedField, opened: str) -> range:
    """Return the indexes of the rows on the page that holds the opened place."""
    if not table.parts:
        return range(0)
    size = max(1, _TABLE_CELLS // len(list(table.parts[0].walk())))
    first = next((at for at, row in enumerate(table.parts) if _contains(row.place, opened)), 0) // size * size
    return range(first, min(first + size, len(table.parts)))


def _list_visible(fields: Iterable[ListedField], opened: str) -> Iterator[ListedField]:
    for one in fields:
        if one.entry.kind == "daftar":
            yield from _list_visible([one.parts[at] for at in _select_rows(one, opened)], opened)
        elif one.entry.kind == "kelompok":
            yield from _list_visible(one.parts, opened)
        else:
            yield one
