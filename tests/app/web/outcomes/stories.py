"""The packages that the clerk works on, grouped by procedure, and the answers that they may give."""

from __future__ import annotations

from datetime import UTC, date, datetime
from typing import Any

from attrs import frozen

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.regulation.vocabulary import Fact
from tests.documents.papers.outcomes.stories import CHAPTERS, Story

PERBUP = "perbup-balangan-21-2020"
NATIONAL = "peraturan-lkpp-3-2026"
START = date(2027, 1, 11)
NOW = datetime(2027, 11, 15, 3, tzinfo=UTC)  # the clerk records work that has happened
MILLION = 10**6
BILLION = 10**9
NO_CANDIDATE = ("tidak-ada-yang-lulus", "penawaran-di-atas-hps", "penawaran-tidak-dapat-diunduh")

# What the page for a new package calls the subject of an SOP. All others are about a package.
_SUBJECTS = {
    "pengelolaan-kinerja": "laporan",
    "pengelolaan-risiko": "laporan",
    "laporan-pemilihan": "laporan",
    "registrasi-auditor": "pendaftaran",
    "registrasi-penyedia": "pendaftaran",
}
# In place of the outcome book's answers. The clerk types every firm, so there are few.
_ANSWERS = {
    "jumlah_penawaran": [3, 2, 1, 0],
    "jumlah_penawaran_perpanjangan": [3, 2, 0],
    "tanggal_pengumuman": [START],
}


@frozen
class ClerkStory(Story):
    """A package that starts on the page for a new one. Its answers must agree with the firms that the clerk types."""

    def __str__(self) -> str:
        if self.sop != "proses-utama":
            return self.sop
        words = [self.method, self.kind, f"{self.ceiling // MILLION}jt", self.buyer]
        return "-".join(filter(None, words))

    @property
    def subject(self) -> str:
        return _SUBJECTS.get(self.sop, "paket")

    @property
    def estimate(self) -> int:
        """The HPS with VAT."""
        return self.net_estimate * 111 // 100

    def get_day(self, law: str) -> date:  # noqa: ARG002
        return START if self.subject == "paket" else NOW.date()

    def start_case(self, law: str) -> dict[str, Any]:
        case = super().start_case(law)
        case["paket"]["hps"] = self.estimate
        return case

    def list_answers(self, fact: Fact, law: str) -> list[Any]:
        if fact.id in _ANSWERS:
            return _ANSWERS[fact.id]
        if fact.id == "metode_kualifikasi" and self.kind == "konsultansi":
            return ["prakualifikasi"]
        if fact.id == "katalog_elektronik" and self.method == "e-purchasing":
            return Story(self.method).list_answers(fact, law)
        answers = super().list_answers(fact, law)
        if fact.id == "sebab_gagal":  # what follows a failure is tried after a cause that leaves the bids as they are
            return sorted(answers, key=NO_CANDIDATE.__contains__)
        return answers

    def agrees(self, case: Case, fact: str, answer: Any) -> bool:
        if fact == "jumlah_penawaran":
            return answer <= _get_first_answer(case, "jumlah_lulus", default=3)
        if fact == "penawaran_lulus":
            return answer in _list_passing_bids(case)
        return super().agrees(case, fact, answer)


def _list_passing_bids(case: Case) -> tuple[str, ...]:
    bids = _get_first_answer(case, "jumlah_penawaran_perpanjangan", "jumlah_penawaran")
    if bids == 1 or _get_first_answer(case, "pemilik_manfaat_sama"):
        return ("hanya-satu",)
    if bids == 2:
        return ("hanya-satu", "dua-harga-terendah")
    return ("hanya-satu", "lainnya")


def _get_first_answer(case: Case, *facts: str, default: Any = None) -> Any:
    for fact in facts:
        if fact in case.fakta:
            return case.fakta[fact][0]
    return default


@frozen
class Procedure:
    """Stories under one law. The clerk must reach every outcome of ``sops`` that they can lead to."""

    name: str
    law: str
    sops: tuple[str, ...]
    stories: tuple[ClerkStory, ...]


def _buy(method: str, kind: str, ceiling: int, buyer: str = "") -> ClerkStory:
    return ClerkStory("proses-utama", kind, ceiling, method, buyer)


def _describe_method(method: str, sops: tuple[str, ...], *packages: tuple[Any, ...]) -> Procedure:
    stories = tuple(_buy(method, *package) for package in packages)
    return Procedure("national", NATIONAL, (method, *sops), stories)


_TENDERS = (
    _buy("tender", "barang", 2 * BILLION),
    _buy("tender", "konstruksi", 2 * BILLION),
    _buy("seleksi", "konsultansi", 2 * BILLION),
    _buy("tender", "barang", 120 * BILLION),
)
_OTHER_WORK = tuple(ClerkStory(sop, "barang", 2 * BILLION, "tender") for sop in ("analisa-pelaku-usaha", *_SUBJECTS))
_CONTRACT = ("kontrak-nasional",)  # walked after each method, because each leaves other data behind

# The most ordinary package of each procedure comes first.
PROCEDURES = (
    Procedure("perbup", PERBUP, tuple(CHAPTERS), _TENDERS + _OTHER_WORK),
    Procedure("national", NATIONAL, ("prakualifikasi", "tender-seleksi", "pelaksanaan-kontrak"), _TENDERS),
    _describe_method(
        "pengadaan-langsung",
        ("pembelian-langsung", *_CONTRACT),
        ("barang", 150 * MILLION),
        ("konstruksi", 150 * MILLION),
        ("konsultansi", 80 * MILLION),
        ("barang", 25 * MILLION),
    ),
    _describe_method(
        "e-purchasing",
        _CONTRACT,
        ("barang", 150 * MILLION),
        ("barang", 2 * BILLION),
        ("jasa-lainnya", 2 * BILLION),
        ("barang", 120 * BILLION),
        ("barang", 2 * BILLION, "pokja"),
    ),
    _describe_method(
        "penunjukan-langsung",
        _CONTRACT,
        ("barang", 2 * BILLION),
        ("konsultansi", 2 * BILLION),
        ("barang", 120 * BILLION),
    ),
    _describe_method(
        "tender-cepat",
        _CONTRACT,
        ("barang", 2 * BILLION),
        ("konstruksi", 2 * BILLION),
        ("barang", 120 * BILLION),
    ),
    _describe_method("swakelola", (), ("konstruksi", 150 * MILLION)),
)
