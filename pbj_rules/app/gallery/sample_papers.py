"""Makes a sample's papers with an office's rules, templates and letterhead, but with nobody's name or number."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from typing import Final

from attrs import evolve

from pbj_rules.documents.finals.batch import make_finals
from pbj_rules.documents.ooxml.packing import BODY, pack, unpack
from pbj_rules.documents.ooxml.watermarks import SAMPLE, add_watermark, find_watermark
from pbj_rules.documents.papers.contradicting import is_touched
from pbj_rules.documents.papers.letters import Letter
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.engine.result import Pemeriksaan
from pbj_rules.errors import InputError, Problem
from pbj_rules.office.case_view import CaseView
from pbj_rules.office.model import Office
from pbj_rules.office.parts import OfficeParts

_MARK: Final = (
    b'<w:body><w:p><w:pPr><w:jc w:val="center"/></w:pPr><w:r><w:rPr><w:b/><w:color w:val="B00020"/></w:rPr>'
    b"<w:t>CONTOH, bukan naskah resmi. Orang, nomor, dan nilainya rekaan.</w:t></w:r></w:p>"
)


class _SampleNumbers:
    """A `NumberSource` that keeps nothing. In a real office its numbers cannot be taken for the register's."""

    def __init__(self, prefix: str) -> None:
        self.prefix = prefix

    @contextmanager
    def issue(self) -> Iterator[Callable[[Letter], str | None]]:
        yield self.given_before

    def given_before(self, letter: Letter) -> str:
        return f"{self.prefix}{letter.production}"

    def holder(self, *_: object) -> None:
        return None


def staff_with_examples(office: OfficeParts) -> OfficeParts:
    """Return the office with the example's officials and units, whom the samples expect."""
    own, example = office.profile, Office.open().profile
    units = {}
    for name, unit in example.perangkat_daerah.items():
        known = own.perangkat_daerah.get(own.defaults.find_unit({"perangkat_daerah": name}) or "")
        letterhead = known.kop if known else evolve(own.kop, induk=own.kop.induk[:1], nama=unit.kop.nama)
        units[name] = evolve(known or unit, nama=unit.nama, kop=letterhead, pejabat=unit.pejabat, lazim=unit.lazim)
    profile = evolve(
        own,
        pejabat={**own.pejabat, **{role: holder for role, holder in example.pejabat.items() if holder}},
        kelompok_kerja=example.kelompok_kerja,
        perangkat_daerah=units,
        lazim=example.lazim,
        zona_waktu=example.zona_waktu,
        belum_disiapkan=False,
        pictures=None,
    )
    return office.using(profile=profile)


def make_paper(prepared: CaseView, name: str, errors: Sequence[Pemeriksaan]) -> Paper:
    """Return a paper as it would be issued; a draft if the sample lacks an office's own values.

    Raises InputError for those of some ``errors`` that are about what it says.
    """
    is_demo = prepared.profile.examples.is_demo
    (made,) = prepared.papers.draft([name])
    if all(place.endswith(".nomor") for place in made.kosong):
        prints = prepared.papers.match_printed(made.production)
        if own := [error for error in errors if is_touched(error, made.production, prints)]:
            raise InputError(
                Problem(error.pesan.removesuffix("."), path=error.tempat[0], kode="pemeriksaan-salah") for error in own
            )
        (made,) = make_finals(prepared.papers, (), [name], _SampleNumbers("" if is_demo else "CONTOH-"))
    if is_demo:
        return made.paper
    parts = unpack(made.paper.content)
    parts[BODY] = parts[BODY].replace(b"<w:body>", _MARK, 1)
    if not find_watermark(parts):
        parts |= add_watermark(parts, SAMPLE)
    return evolve(made.paper, name=f"contoh-{made.paper.name}", content=pack(parts))
