"""What results, papers and pages say about a blacklist: its date, its gaps, and the entries in doubt."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date
from typing import Any, Final

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.notices import BLACKLIST, CHANGED_LIST, DOUBTFUL_MATCH, STALE_LIST, UNREAD_ROWS, Peringatan
from pbj_rules.engine.sanctions.identity import identify
from pbj_rules.engine.sanctions.screening import list_mismatches, screen_applicant, screen_bidders
from pbj_rules.engine.sanctions.vocabulary import load_vocabulary
from pbj_rules.errors import Problem
from pbj_rules.values.formatting import angka, tanggal_panjang

__all__ = [
    "applicant_warnings", "describe_sanctions", "describe_source", "has_excerpt", "list_applicant_notices",
    "list_further_matches", "list_gaps", "list_mismatch_notices", "list_unscreened", "list_warnings",
]  # fmt: skip

_ASK_EACH: Final = "tanyakan setiap pelaku usaha lain dengan panggilannya sendiri"


def has_excerpt(case: Case) -> bool:
    """Return whether a case's blacklist was taken from a shared one, and is not its own."""
    return "sidik_penyedia" in case.sumber_daftar_hitam


def describe_source(source: Mapping[str, Any], day: date) -> str | None:
    """The date of a list as a paper names it, with its age on ``day`` if it is stale; None where it has no date."""
    if "tanggal" in source:
        dated = f"data per {tanggal_panjang(source['tanggal'])}"
    elif "entri_terakhir" in source:
        dated = f"data dengan entri terbaru {tanggal_panjang(source['entri_terakhir'])}"
    else:
        return None
    age = _stale_days(source, day)
    return f"{dated}, sudah berumur {angka(age)} hari" if age else dated


def list_gaps(source: Mapping[str, Any], day: date) -> Iterator[Peringatan]:
    """Yield why a list may lack a sanction of that day."""
    if source.get("jumlah") == 0:
        yield Peringatan(
            "daftar-hitam-kosong", "daftar hitam kosong: tidak ada entri yang dibandingkan", tempat=(BLACKLIST,)
        )
    if _stale_days(source, day):
        text = f"daftar hitam usang ({describe_source(source, day)}): sanksi sesudahnya tidak terperiksa"
        yield Peringatan(STALE_LIST, text, tempat=(BLACKLIST,))
    if source.get("tak_terbaca"):
        text = f"{angka(source['tak_terbaca'])} baris daftar hitam tidak terbaca dan tidak ikut dibandingkan"
        yield Peringatan(UNREAD_ROWS, text, tempat=(BLACKLIST,))
    for change in source.get("perubahan", ()):
        yield Peringatan(CHANGED_LIST, change, tempat=(BLACKLIST,))


def list_warnings(source: Mapping[str, Any], day: date) -> list[str]:
    """Return the sentences of `list_gaps`."""
    return [notice.pesan for notice in list_gaps(source, day)]


def list_mismatch_notices(case: Case, first_day: date, last_day: date) -> Iterator[Peringatan]:
    """Yield where a firm's number has decided against its name, for the sanctions between two days."""
    for match, mismatch in list_mismatches(case, first_day, last_day):
        firm = f"{match.firm.get('nama')} (NPWP {match.firm.get('npwp')})"
        text = f"{firm} {mismatch}: {match.description}. Pastikan nama dan NPWP-nya"
        yield Peringatan("daftar-hitam-berbeda", text, tempat=(BLACKLIST,))


def list_applicant_notices(case: Case, answers: tuple[bool, ...], *, is_asked: bool = True) -> Iterator[Peringatan]:
    """Yield what the list leaves open about the applicant.

    Args:
        case: The case on the day of its check.
        answers: The officer's, to whether the applicant is listed.
        is_asked: False if the case's rules have decided in spite of a doubt.
    """
    if case.daftar_hitam is None or not case.penyedia:
        return
    if not case.daftar_hitam and "jumlah" not in case.sumber_daftar_hitam:
        yield from list_gaps({"jumlah": 0}, case.tanggal)
    for text in _describe_matches(case, answers, is_asked):
        yield Peringatan(DOUBTFUL_MATCH, text, tempat=(BLACKLIST,))


def applicant_warnings(case: Case, answers: tuple[bool, ...]) -> list[str]:
    """Return the sentences of `list_applicant_notices`."""
    return [notice.pesan for notice in list_applicant_notices(case, answers)]


def describe_sanctions(case: Case) -> list[str]:
    """Return a sentence for each sanction that the applicant is certainly under on the day of the case."""
    sentences = []
    for match in screen_applicant(case):
        if not match.doubt and not match.remark:  # a remark has drawn its own warning, with the entry
            sentences.append(f"{match.firm.get('nama', 'Pemohon')} masuk daftar hitam. Entrinya: {match.description}")
    return sentences


def list_further_matches(case: Case) -> list[Problem]:
    """Return a problem for each firm after the first that is or may be listed on the day of the case."""
    problems = []
    for match in screen_bidders(case) if len(case.penyedia) > 1 else ():
        if match.bidder == 1 or match.is_listed is False or not match.first <= case.tanggal <= match.last:
            continue
        verdict = "masuk daftar hitam" if match.is_listed else f"mungkin masuk daftar hitam ({match.doubt})"
        message = (
            f"keputusan ini hanya mengenai `penyedia[1]`, padahal {match.firm.get('nama', 'pelaku usaha ini')} "
            f"{verdict}. Entrinya: {match.description}"
        )
        path = f"penyedia[{match.bidder}]"
        problems.append(Problem(message, path=path, remedy=_ASK_EACH, kode="penyedia-lain-dalam-daftar-hitam"))
    return problems


def list_unscreened(case: Case) -> list[str]:
    """Return a warning if a decision about the first firm could be taken for one about all."""
    if len(case.penyedia) < 2:
        return []
    return [f"hanya `penyedia[1]` yang diputus; {_ASK_EACH}"]


def _describe_matches(case: Case, answers: tuple[bool, ...], is_asked: bool) -> Iterator[str]:
    firm, matches = case.penyedia[0], screen_applicant(case)
    if "npwp" in firm and not identify(firm).whole:
        yield f"`penyedia[1].npwp` ({firm['npwp']}) bukan NPWP utuh 15 atau 16 angka: periksa dulu penulisannya"
    name = firm.get("nama", "Pemohon")
    if not matches and True in answers:
        yield f"{name} dijawab masuk daftar hitam, padahal tidak ada entrinya yang berlaku: jawaban itu dipakai"
    for match in matches:
        if match.remark and not match.doubt:
            step = "Petugas menjawab tidak" if False in answers else "Bila tak berlaku lagi, jawab tidak dengan alasan"
            yield f"Sanksi {name} masih berjalan, tetapi ada catatan. Entrinya: {match.description}. {step}"
    if all(match.doubt for match in matches):
        step = "Pastikan di portal, lalu jawab" if is_asked else "Keputusan tidak diubah: periksa ulang"
        if answers:
            step = f"Petugas menjawab {'ya' if answers[-1] else 'tidak'}"
        for match in matches:
            # Its number within an excerpt would point to another entry of the whole list.
            entry = "Entrinya" if has_excerpt(case) else f"Entri `daftar_hitam[{match.number}]`"
            yield f"{name} mungkin masuk daftar hitam ({match.doubt}). {entry}: {match.description}. {step}"


def _stale_days(source: Mapping[str, Any], day: date) -> int:
    for key, limit in (("tanggal", "usang_setelah_hari"), ("entri_terakhir", "usang_tanpa_tanggal_setelah_hari")):
        if key in source:
            age: int = (day - source[key]).days
            return age if age > load_vocabulary()[limit] else 0
    return 0
