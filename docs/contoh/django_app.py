"""Yang sama dalam Django dan Celery, sebagai bagian dari `django_proyek`."""

import json
import logging
from pathlib import Path

import basis_data
from celery import shared_task
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404
from django.urls import path
from django.utils.deprecation import MiddlewareMixin
from django_proyek import StoredCase

from pbj_rules import Case, InputError, Office, OfficeError, Offices
from pbj_rules.documents import write_papers

OFFICES = Offices(Path(__file__).parent)


class Refusals(MiddlewareMixin):
    def process_exception(self, _request: HttpRequest, error: Exception) -> HttpResponse | None:
        if isinstance(error, OfficeError):
            logging.getLogger(__name__).error("%s", error)  # it names the server's files
            return JsonResponse("kantor sedang tidak dapat dipakai", status=503, safe=False)
        return JsonResponse(error.to_dict(), status=422) if isinstance(error, InputError) else None


def keep(office: Office, case: Case) -> JsonResponse:
    StoredCase.objects.update_or_create(office=office.name, name=case.kasus, defaults={"file": case.to_dict()})
    return JsonResponse({"pertanyaan": [question.to_dict() for question in office.engine.questions(case)]})


def begin(request: HttpRequest, office: str, name: str) -> JsonResponse:
    if not (opened := OFFICES.get(office)):
        raise Http404
    return keep(opened, opened.engine.read({**json.loads(request.body), "kasus": name}))


@transaction.atomic
def answer(request: HttpRequest, office: str, name: str) -> JsonResponse:
    stored = get_object_or_404(StoredCase.objects.select_for_update(), office=office, name=name)
    opened, given = OFFICES[office], json.loads(request.body)
    return keep(opened, opened.engine.answer(stored.file, given.get("fakta"), given.get("nilai")))


def papers(_request: HttpRequest, office: str, name: str) -> JsonResponse:
    stored = get_object_or_404(StoredCase, office=office, name=name)
    return JsonResponse({"tugas": issue.delay(office, stored.file).id}, status=202)


@shared_task
def issue(office: str, file: dict[str, object]) -> None:
    with basis_data.transaction() as book:
        made = OFFICES[office].render(file, final=True, numbers=basis_data.register(book, office))
        write_papers(made, basis_data.DATA / office / str(file["kasus"]))


CASE = "<office>/<name>"
urlpatterns = [path(CASE, begin), path(f"{CASE}/jawaban", answer), path(f"{CASE}/naskah", papers)]
