"""The SOP's periodic report, filled from the stored packages. laporan.yaml names its papers."""

from __future__ import annotations

from calendar import monthrange
from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import date, datetime
from functools import cache
from pathlib import Path
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.winners import find_package_ending
from pbj_rules.app.permissions.redaction import PUBLIC_SUMMARY, Redaction
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.beginning import begin_named
from pbj_rules.app.workflow.overview import name_method, name_status
from pbj_rules.documents.fields.declared import MAX_ROWS
from pbj_rules.documents.fields.formulas.operands import is_known
from pbj_rules.documents.papers.printed_values import write_places
from pbj_rules.engine.case.bids import choose_price
from pbj_rules.engine.case.exits import find_succession
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.explanation.short_names import ShortNames
from pbj_rules.errors import InputError, reraise_outage
from pbj_rules.inputs import read_file
from pbj_rules.inputs.places import value_at
from pbj_rules.office.binding.verdicts import collect_screened
from pbj_rules.store import Change
from pbj_rules.store.package_list.filters import CANCELLED, Filter
from pbj_rules.store.package_list.summaries import format_method
from pbj_rules.store.rounds import Round, RoundBook
from pbj_rules.values.formatting import bulan, tanggal_panjang

__all__ = ["Reports", "describe_omitted", "list_periods", "load_definition"]

_OMITTED: Final = "paket-tidak-dilaporkan"
_ROMAN: Final = ("I", "II", "III", "IV")
_GOING_WELL: Final = ("menunggu", "selesai")


@frozen
class Reports:
    """The periodic report on supplier selection; get it from `Desk.reports`. Periods include both days."""

    _session: Session

    def list_rows(self, start: date, end: date, *, only_issued: bool = False) -> list[dict[str, Any]]:
        """Return a row for each visible package that began or issued a selection paper in a period.

        ``only_issued`` drops those that merely began. Methods that the report's form lacks are left out.
        Raises InputError for more rows than a paper's table holds.
        """
        return self._select(start, end, only_issued)[0]

    def _select(self, start: date, end: date, only_issued: bool) -> tuple[list[dict[str, Any]], Counter[str]]:
        """Return the rows, and how many packages of each method were left out."""
        if end < start:
            raise InputError.of("akhir periode mendahului awalnya", path="sampai", kode="di-luar-batas")
        report = load_definition()
        with self._session.open_access() as access:
            wanted = access.narrow(Filter(perihal="paket"))
            active = access.kept.listing.list_active(
                wanted, start, end, report["pemilihan"], report["hasil"], only_issued
            )
        entries = access.office.templates.fields.entries_of(report["naskah"])
        columns = {
            column.name: column.choices for one in entries if one.name == "daftar_paket" for column in one.columns
        }
        methods = columns.get("metode", ())
        omitted = Counter(method for _, method, _ in active if method and not _match_method(method, methods))
        cases = [(case, status) for case, method, status in active if method not in omitted]
        if len(cases) > MAX_ROWS:
            message = f"periode ini memuat {len(cases)} paket, padahal satu laporan paling banyak {MAX_ROWS}"
            remedy = "pilih periode yang lebih pendek, atau hanya paket yang menerbitkan naskah pemilihan"
            raise InputError.of(message, remedy=remedy, kode="di-luar-batas")
        rows = (self._build_row(case, status, end, methods) for case, status in cases)
        return [{name: row[name] for name in columns if row.get(name) is not None} for row in rows], omitted

    def create(self, who: str, start: date, end: date, *, only_issued: bool = False) -> Package:
        """Store a new, filled-in report; its history counts what was left out. Raises InputError."""
        report, (rows, omitted) = load_definition(), self._select(start, end, only_issued)
        named = (f"{name} {start.year}" for name, days in list_periods(start.year).items() if days == (start, end))
        period = next(named, f"{tanggal_panjang(start)} s.d. {tanggal_panjang(end)}")
        papers = {report["pengantar"]: {"periode": period}, report["naskah"]: {"periode": period, "daftar_paket": rows}}
        file = {"sop": report["sop"], "tanggal": self._session.now().date(), "isian": papers}
        package = begin_named(self._session, who, file, f"{report['judul']} {period}")
        return self._record_omitted(package.id, who, omitted) if omitted else package

    def _record_omitted(self, number: int, who: str, omitted: Counter[str]) -> Package:
        counts = ", ".join(f"{name_method(method)} ({count})" for method, count in omitted.most_common())
        text = f"{omitted.total()} paket tidak dimuat karena metodenya tidak ada dalam formulir laporan: {counts}"
        with self._session.edit(number, who, None) as (access, package):
            return self._session.record_act(access, package, _OMITTED, {"ringkasan": text, PUBLIC_SUMMARY: text})

    def _build_row(self, case: int, status: str | None, end: date, methods: Sequence[str]) -> dict[str, Any]:
        with self._session.open_access() as access:
            stored, office = access.kept.cases.case(case), access.office
            left = access.kept.numbers.issued_in(case)
            ended = RoundBook(access.kept.connection, case).list()
        issued = {one.letter.paper: one.letter.day for one in left}
        assert stored is not None  # packages are never deleted
        # Others read the report too, so it holds nothing that is still secret from anyone.
        secrets = access.policy.rahasia.values() if access.separated else ()
        redaction = Redaction(tuple(one for one in secrets if issued.keys().isdisjoint(one.terbuka_setelah)))
        about = redaction.redact_case(stored).file.get("paket") or {}
        names, kind = ShortNames(office.engine.regulation, office.templates.fields.words), about.get("jenis")
        method = about.get("metode") or about.get("metode_pemilihan") or load_definition()["metode_bawaan"].get(kind)
        row = {
            **about,
            "nama": about.get("nama") or stored.file["kasus"],
            "kode_tender": about.get("kode_tender") or (f"RUP {about['kode_rup']}" if "kode_rup" in about else "-"),
            "metode": _match_method(method, methods),
            "jenis": kind and names.value(kind),
            "keterangan": name_status(status) if status else None,
        }
        if stored.file.get("penyedia") and status != CANCELLED and not redaction.hides("penyedia.penawaran.harga"):
            try:
                row |= _find_outcome(Package(stored, office, left=left), issued, end)
            except InputError as error:  # one broken package must not stop the report
                reraise_outage(error)
                row["keterangan"] = "Hasilnya tidak terbaca"
        remarks = (*_describe_rounds(ended, end), row["keterangan"])
        return row | {"keterangan": "; ".join(filter(None, remarks)) or None}


def _describe_rounds(ended: Sequence[Round], end: date) -> list[str]:
    """Return how each round ended that was repeated by the end of the period."""
    repeated = [past for past in ended if datetime.fromisoformat(past.kapan).date() <= end]
    return [f"Putaran ke-{past.nomor}: {past.akhir}, dilanjutkan dengan {past.judul.lower()}" for past in repeated]


def describe_omitted(history: Sequence[Change]) -> str:
    """Return which packages a report left out when it was filled in; else an empty text."""
    return next((str(one.details["ringkasan"]) for one in history if one.act == _OMITTED and one.details), "")


@cache
def load_definition() -> Mapping[str, Any]:
    """Return the report's SOP and papers."""
    return dict(read_file(Path(__file__).with_name("laporan.yaml")).plain())


def list_periods(year: int) -> dict[str, tuple[date, date]]:
    """Return the first and last day of each month, quarter and half of a year, and of the year, by name."""
    months = {bulan(date(year, month, 1)): (month, month) for month in range(1, 13)}
    for name, size in (("Triwulan", 3), ("Semester", 6)):
        months |= {f"{name} {_ROMAN[at]} Tahun": (at * size + 1, (at + 1) * size) for at in range(12 // size)}
    return {
        name: (date(year, first, 1), date(year, last, monthrange(year, last)[1]))
        for name, (first, last) in (months | {"Tahun": (1, 12)}).items()
    }


def _match_method(method: str | None, choices: Sequence[str]) -> str | None:
    """Older packages describe the method in a phrase that begins with its name."""
    phrase = format_method(method) or ""
    return max((one for one in choices if phrase.startswith(format_method(one) or "")), key=len, default=None)


def _find_outcome(package: Package, issued: Mapping[str, date], end: date) -> dict[str, Any]:
    """Return the winner and price if the selection had a result by ``end``."""
    if package.evaluated.status not in _GOING_WELL:
        return {"keterangan": name_status(package.evaluated.status)}
    if package.evaluated.menunggu and find_package_ending(package):  # no bidder is left
        return {"keterangan": name_status("gagal")}
    case, definitions = _restore_issued_bids(package), package.office.templates.definitions
    reached = {one.id for one in package.prepared.productions}.intersection(load_definition()["hasil"])
    days = [day for paper in reached if (day := issued.get(paper) or value_at(case.isian, f"{paper}[1].tanggal"))]
    if not reached or min(days, default=end) > end:
        return {"keterangan": name_status("menunggu")}
    bidders = package.prepared.profile.score_bids(evolve(case, screened=collect_screened(package.left))).case.penyedia
    if (index := find_succession(bidders, end, sole_bidder=definitions.winner.sole_bidder).supplier) is None:
        return {}
    bid = bidders[index].get("penawaran", {})
    price = bid.get(choose_price(bid, definitions.prices.final))
    return {"penyedia": bidders[index].get("nama"), "hasil": price or _sum_purchase(package, end), "keterangan": None}


def _restore_issued_bids(package: Package) -> Case:
    """Return the case with the bids as they were last issued. A draft or a begun correction settles no price."""
    given = (paper.values for paper in reversed(package.left) if paper.values and paper.values.verdicts)
    bidders = next((values.stated.get("penyedia") for values in given), None) or ()
    bids = {f"penyedia[{number}].penawaran": bidder.get("penawaran") for number, bidder in enumerate(bidders, 1)}
    return write_places(package.binding.bound.case, bids)


def _sum_purchase(package: Package, end: date) -> Any:
    """Return the value of a package without a bid, as its papers up to a day print it."""
    graph = package.bound.papers.build_graph()
    for kind, name in load_definition()["nilai_tanpa_penawaran"].items():
        issued = [key for key, paper in package.binding.in_force.items() if key[0] == kind and paper.letter.day <= end]
        amounts = [graph.get_paper(*key).read(name) for key in issued]
        if amounts and all(map(is_known, amounts)):
            return sum(amounts)
    return None
