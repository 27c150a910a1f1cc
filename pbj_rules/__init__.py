"""pbj-rules: procurement SOPs as cited rules, and the official papers that their conclusions call for.

`engine` and `documents` are the library. `office` joins them to one office's files and store, and `app` and `cli`
are the application built on that.
"""

from __future__ import annotations

import sys
from importlib import import_module
from typing import TYPE_CHECKING, Any, Final

from pbj_rules.runtime.deprecation import MovedModuleFinder

if TYPE_CHECKING:
    from pbj_rules.app.desk import Desk, StaleError, UnknownPackageError
    from pbj_rules.app.packages.issued import IssuedCopy
    from pbj_rules.app.packages.listing import PackageList
    from pbj_rules.app.packages.package import Package, PaperState
    from pbj_rules.app.packages.refusals import NotAllowedError, ReasonRequiredError
    from pbj_rules.app.records.legal import LegalReview
    from pbj_rules.app.workflow.decided import Consequences
    from pbj_rules.app.workflow.impact import Impact
    from pbj_rules.documents import Paper
    from pbj_rules.documents.forms.form import Form, FormNote, FormValue
    from pbj_rules.documents.papers.contradicting import SkippedCheck
    from pbj_rules.documents.schedule import Dianggap, Schedule, Tahap, Tenggat, UjungLain
    from pbj_rules.engine.analysis.expectations import try_cases
    from pbj_rules.engine.analysis.methods import MethodOption, list_methods
    from pbj_rules.engine.analysis.nearest import why_not
    from pbj_rules.engine.analysis.needs import missing
    from pbj_rules.engine.case.model import Case, PlannedDay
    from pbj_rules.engine.evaluation.question import Question
    from pbj_rules.engine.model import Engine
    from pbj_rules.engine.result import (
        Dokumen,
        Jejak,
        Keputusan,
        Menunggu,
        NaskahTambahan,
        Pemeriksaan,
        Perbedaan,
        Result,
        Sumber,
        Versi,
    )
    from pbj_rules.errors import (
        DuplicatePackageError,
        EvaluationError,
        InputError,
        PbjError,
        Problem,
        RuleError,
        StoreUnavailableError,
    )
    from pbj_rules.inputs.places import with_values
    from pbj_rules.office.backup import Inventory, back_up, restore
    from pbj_rules.office.model import Office, Offices
    from pbj_rules.office.prepared import PreparedCase
    from pbj_rules.office.store.cases import Change
    from pbj_rules.office.store.package_list.summaries import Summary

__all__ = [
    "Case",
    "Change",
    "Consequences",
    "Desk",
    "Dianggap",
    "Dokumen",
    "DuplicatePackageError",
    "Engine",
    "EvaluationError",
    "Form",
    "FormNote",
    "FormValue",
    "Impact",
    "InputError",
    "Inventory",
    "IssuedCopy",
    "Jejak",
    "Keputusan",
    "LegalReview",
    "Menunggu",
    "MethodOption",
    "NaskahTambahan",
    "NotAllowedError",
    "Office",
    "Offices",
    "Package",
    "PackageList",
    "Paper",
    "PaperState",
    "PbjError",
    "Pemeriksaan",
    "Perbedaan",
    "PlannedDay",
    "PreparedCase",
    "Problem",
    "Question",
    "ReasonRequiredError",
    "Result",
    "RuleError",
    "Schedule",
    "SkippedCheck",
    "StaleError",
    "StoreUnavailableError",
    "Sumber",
    "Summary",
    "Tahap",
    "Tenggat",
    "UjungLain",
    "UnknownPackageError",
    "Versi",
    "back_up",
    "list_methods",
    "missing",
    "restore",
    "try_cases",
    "why_not",
    "with_values",
]

# Imported when asked for: a program that only renders a paper from the cache must not wait for the engine.
_WHERE: Final = {
    "Case": "engine.case.model",
    "Desk": "app.desk",
    **dict.fromkeys(("NotAllowedError", "ReasonRequiredError"), "app.packages.refusals"),
    "StaleError": "app.desk",
    "UnknownPackageError": "app.desk",
    "Package": "app.packages.package",
    "PaperState": "app.packages.package",
    "PackageList": "app.packages.listing",
    "Summary": "office.store.package_list.summaries",
    "Change": "office.store.cases",
    "LegalReview": "app.records.legal",
    "Consequences": "app.workflow.decided",
    "DuplicatePackageError": "errors",
    "PlannedDay": "engine.case.model",
    "IssuedCopy": "app.packages.issued",
    "Impact": "app.workflow.impact",
    "Engine": "engine.model",
    "Question": "engine.evaluation.question",
    "Office": "office.model",
    "Offices": "office.model",
    **dict.fromkeys(("Inventory", "back_up", "restore"), "office.backup"),
    "StoreUnavailableError": "errors",
    "Paper": "documents",
    "PreparedCase": "office.prepared",
    "SkippedCheck": "documents.papers.contradicting",
    **dict.fromkeys(("Form", "FormNote", "FormValue"), "documents.forms.form"),
    **dict.fromkeys(("MethodOption", "list_methods"), "engine.analysis.methods"),
    "missing": "engine.analysis.needs",
    "try_cases": "engine.analysis.expectations",
    "why_not": "engine.analysis.nearest",
    "with_values": "inputs.places",
    **dict.fromkeys(("EvaluationError", "InputError", "PbjError", "Problem", "RuleError"), "errors"),
    **dict.fromkeys(
        (
            "Dokumen",
            "Jejak",
            "Keputusan",
            "Menunggu",
            "NaskahTambahan",
            "Pemeriksaan",
            "Perbedaan",
            "Result",
            "Sumber",
            "Versi",
        ),
        "engine.result",
    ),
    **dict.fromkeys(("Dianggap", "Schedule", "Tahap", "Tenggat", "UjungLain"), "documents.schedule"),
}


def __getattr__(name: str) -> Any:
    if name not in _WHERE:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return getattr(import_module(f"{__name__}.{_WHERE[name]}"), name)


sys.meta_path.insert(0, MovedModuleFinder())
