"""HTML of the pages: templates in ``pages/``, and how they say amounts and days."""

from __future__ import annotations

import re
from datetime import datetime
from pathlib import Path
from typing import Any, Final
from zlib import crc32

from fastapi import Request
from fastapi.responses import HTMLResponse
from jinja2 import Environment, FileSystemLoader, StrictUndefined

from pbj_rules.app.packages.issuers import name_turn
from pbj_rules.app.packages.loose_ends import list_open_choices, list_unused, propose_reason
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.paper_reviews import list_paper_reviews
from pbj_rules.app.packages.places import name_quoted
from pbj_rules.app.packages.skipped_notices import group_by_lack
from pbj_rules.app.packages.winners import ask_decree, may_replace_winner
from pbj_rules.app.web.prefix import prefix_links
from pbj_rules.app.web.uploads import MAX_BACKUP_GB
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.papers.pdf import has_soffice
from pbj_rules.engine.result import Pemeriksaan
from pbj_rules.errors import Problem
from pbj_rules.office.issuing.refusal import end_sentence
from pbj_rules.values.capitals import kapital_awal
from pbj_rules.values.formatting import FILTERS, tanggal_panjang

__all__ = ["describe_problem", "moment", "page", "rendered"]

_SETUP: Final = "/kantor/mulai"
# A finding tells programs where to answer a blacklist doubt or record the tax review; the page has buttons for it.
_ANSWER_PLACE: Final = re.compile(r" \((?:jawaban_daftar_hitam\.k[0-9a-f]{8}|`pajak_ditinjau`)\)")
_PAGES: Final = Environment(
    loader=FileSystemLoader(Path(__file__).parent / "pages"),
    autoescape=True,
    undefined=StrictUndefined,
    trim_blocks=True,
    lstrip_blocks=True,
)


def describe_problem(problem: Problem) -> str:
    """What is wrong with a value, and what to write instead."""
    instead = f" Tulis {problem.expected}." if problem.expected else ""
    return _say_plainly(f"{kapital_awal(problem.message)}.{instead}")


def _say_plainly(message: object, package: Package | None = None) -> str:
    """Return a message without backticks. With its package, the ids in them become names."""
    text = re.sub(r"(?<=”) \(`[^`]*`\)", "", str(message))  # the id of what was just quoted
    return re.sub(r"`([^`]*)`", r"“\1”", name_quoted(package, text) if package else text)


def _cite_article(text: str) -> str:
    return SHIPPED.definitions.cite_as_amended(text)


def _say_finding(finding: Pemeriksaan) -> str:
    """Return a finding's message without the id of a decision, which only programs need."""
    return re.sub(r" \(`[^`]*`\)", "", finding.pesan)


def moment(when: datetime) -> str:
    """``1 April 2020 pukul 09.30``."""
    return f"{tanggal_panjang(when.date())} pukul {when:%H.%M}"


_PAGES.globals["giliran"] = name_turn
_PAGES.globals["batas_cadangan"] = MAX_BACKUP_GB
_PAGES.globals["tinjauan_naskah"] = list_paper_reviews
_PAGES.globals |= {
    "ask_decree": ask_decree,
    "group_by_lack": group_by_lack,
    "may_replace_winner": may_replace_winner,
    "list_unused": list_unused,
    "list_open_choices": list_open_choices,
    "propose_reason": propose_reason,
}
_PAGES.filters |= FILTERS | {
    "kalimat": kapital_awal,
    "bertitik": end_sentence,
    "lugas": _say_plainly,
    "temuan": _say_finding,
    "pasal": _cite_article,
    "saat": moment,
}
_PAGES.globals["ada_libreoffice"] = has_soffice


def page(request: Request, name: str, status: int = 200, /, **values: Any) -> HTMLResponse:
    """A page. Every one knows the office, its own address and who reads it."""
    office = request.app.state.desk.office()
    known = {"kantor": office.profile.kantor.nama, "alamat": request.url.path, "saya": request.state.person}
    profile = office.profile
    if profile.belum_disiapkan and status == 200 and request.url.path not in (_SETUP, "/bantuan"):
        return HTMLResponse("", 303, {"Location": _SETUP})
    known["desktop"] = request.app.state.console
    known["aturan_rusak"] = office.rule_problems
    known["tak_dibaca"] = office.unread_rules if request.state.person else ()
    known |= {"profil": profile, "lambang": profile.logo and f"/kantor/lambang.png?v={crc32(profile.logo)}"}
    return HTMLResponse(rendered(name, **known, **values), status)


def rendered(name: str, /, **values: Any) -> str:
    """The HTML of a template that knows only what it is given."""
    return prefix_links(_ANSWER_PLACE.sub("", _PAGES.get_template(name).render(values)))
