"""Yang sama dalam Django dan Celery, sebagai bagian dari `django_proyek`."""

import json
import logging
from functools import partial
from pathlib import Path
from typing import Any

from celery import shared_task
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404
from django.urls import path
from django.utils.deprecation import MiddlewareMixin
from django.views.decorators.http import require_http_methods
from django_proyek import DATA, Number, Record, Series, StoredCase

from pbj_rules import Case, InputError, OfficeError, Offices, Paper, PreparedCase, with_values
from pbj_rules.documents import Letter, write_papers

OFFICES = Offices(Path(__file__).parent)


class Refusals(MiddlewareMixin):
    def process_exception(self, _request: HttpRequest, error: Exception) -> HttpResponse | None:
        if isinstance(error, OfficeError):
            logging.getLogger(__name__).error("%s", error)  # it names the server's files
            return JsonResponse("kantor sedang tidak dapat dipakai", status=503, safe=False)
        return JsonResponse(error.to_dict(), status=422) if isinstance(error, InputError) else None


def lock(office: str, name: str) -> StoredCase:
    """Until the transaction ends, nobody else edits this case or issues its papers."""
    return get_object_or_404(StoredCase.objects.select_for_update(), office=office, name=name)


def prepare(stored: StoredCase, case: Case | dict[str, Any]) -> PreparedCase:
    """This application keeps the register, so the office's own store is never opened."""
    records = Record.objects.filter(case=stored).values_list("text", flat=True)
    return OFFICES[stored.office].prepare(case, issued=records, numbers=partial(number, stored))


def keep(office: str, name: str, case: Case | dict[str, Any]) -> JsonResponse:
    """If the case is refused, the request's transaction takes a new row back."""
    stored, _ = StoredCase.objects.select_for_update().get_or_create(office=office, name=name, defaults={"file": {}})
    prepared = prepare(stored, case)
    stored.file = prepared.typed.to_dict()
    stored.save()
    questions = [question.to_dict() for question in OFFICES[office].engine.questions(prepared.typed)]
    return JsonResponse({"pertanyaan": questions, "peringatan": prepared.result.peringatan})


def describe(paper: Paper) -> dict[str, Any]:
    warnings = [warning.to_dict() for warning in paper.peringatan]
    return {"id": paper.id, "berkas": paper.name, "nomor": paper.nomor, "peringatan": warnings}


@require_http_methods(["PUT", "PATCH"])
@transaction.atomic
def save(request: HttpRequest, office: str, name: str) -> JsonResponse:
    """PUT takes a case. PATCH sets values and reasons by their paths; `isian.ID.koreksi` begins a correction."""
    if office not in OFFICES:
        raise Http404
    file = json.loads(request.body)
    if request.method == "PATCH":
        file = with_values(lock(office, name).file, file)
    return keep(office, name, {**file, "kasus": name})


@transaction.atomic
def answer(request: HttpRequest, office: str, name: str) -> JsonResponse:
    stored, given = lock(office, name), json.loads(request.body)
    return keep(office, name, OFFICES[office].engine.answer(stored.file, given.get("fakta"), given.get("nilai")))


def papers(request: HttpRequest, office: str, name: str) -> JsonResponse:
    stored = get_object_or_404(StoredCase, office=office, name=name)
    if request.method == "POST":
        return JsonResponse({"tugas": issue.delay(office, name, request.GET.getlist("hanya") or None).id}, status=202)
    return JsonResponse([describe(paper) for paper in prepare(stored, stored.file).render()], safe=False)


def download(_request: HttpRequest, office: str, name: str, paper: str) -> HttpResponse:
    """An issued paper comes back as it was issued, whatever the case says now."""
    stored = get_object_or_404(StoredCase, office=office, name=name)
    content = prepare(stored, stored.file).render([paper])[0].content
    return HttpResponse(content, content_type="application/octet-stream")


def number(stored: StoredCase, letter: Letter, new: bool) -> int | None:
    """Return the number that a paper has; else the next of its series, if it may be new."""
    paper = f"{letter.paper}/{letter.production}/{letter.corrects}"
    found = Number.objects.filter(case=stored, paper=paper).first()
    if found is None and new:
        name = f"{stored.office}/{letter.series}/{letter.paper}/{letter.day.year}"
        series, _ = Series.objects.select_for_update().get_or_create(name=name)
        series.last += 1
        series.save()
        found = Number.objects.create(case=stored, paper=paper, value=series.last)
    return found.value if found else None


@shared_task
def issue(office: str, name: str, only: list[str] | None) -> None:
    """A refusal goes to `kesalahan.json`. The client shows its problems, PATCHes each `tempat`, and posts again."""
    folder = DATA / office / name
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "kesalahan.json").unlink(missing_ok=True)
    try:
        with transaction.atomic():
            stored = lock(office, name)
            made = prepare(stored, stored.file).render(only, final=True)
            Record.objects.bulk_create(Record(case=stored, text=paper.record) for paper in made if paper.record)
    except OfficeError:  # not the client's to mend
        raise
    except InputError as error:
        (folder / "kesalahan.json").write_text(json.dumps(error.to_dict()), "utf-8")
        return
    write_papers(made, folder)  # after the commit: if this fails, the next run gets the same files from the records
    (folder / "naskah.json").write_text(json.dumps([describe(paper) for paper in made]), "utf-8")


CASE = "<office>/<name>"
urlpatterns = [
    path(CASE, save),
    path(f"{CASE}/jawaban", answer),
    path(f"{CASE}/naskah", papers),
    path(f"{CASE}/naskah/<paper>", download),
]
