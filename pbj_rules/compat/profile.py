"""`documents.Office`: the office profile under the first release's English attribute names."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from functools import cached_property
from os import PathLike, fspath
from typing import Any

from attrs import astuple, evolve, field, frozen

from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.papers import profile as current
from pbj_rules.documents.templates import look
from pbj_rules.office import model
from pbj_rules.runtime.deprecation import warn_deprecated

__all__ = ["Office"]


@frozen
class Letterhead:
    above: tuple[str, ...]
    name: str
    address: tuple[str, ...]

    def convert(self) -> current.Letterhead:
        return current.Letterhead(induk=self.above, nama=self.name, alamat=self.address)


@frozen
class LegalBasis:
    text: str
    start: date
    end: date | None
    papers: tuple[str, ...]
    law: str = ""

    def applies(self, day: date, paper: str) -> bool:
        return self.convert().applies(day, paper)

    def convert(self) -> current.LegalBasis:
        return current.LegalBasis(
            teks=self.text, berlaku_sejak=self.start, berlaku_sampai=self.end, naskah=self.papers, regulasi=self.law
        )


@frozen
class Page:
    width: int
    height: int
    top: int
    bottom: int
    left: int
    right: int
    font: str
    size: int

    def convert(self) -> look.Page:
        margins = look.Margins(atas=self.top, bawah=self.bottom, kiri=self.left, kanan=self.right)
        typeface = look.Typeface(nama=self.font, ukuran=self.size)
        return look.Page(lebar_mm=self.width, tinggi_mm=self.height, tepi_mm=margins, huruf=typeface)


@frozen
class Office:
    """Deprecated: use `pbj_rules.Office.open(profile=path).profile`."""

    file: str
    name: str
    place: str
    portal: str
    letterhead: Letterhead
    units: Mapping[str, Letterhead]
    logo: bytes | None
    page: Page
    officials: Mapping[str, Any]
    number_pattern: str
    number_codes: Mapping[str, str | None]
    number_patterns: Mapping[str, str | None]
    legal_basis: tuple[LegalBasis, ...]
    copies: Mapping[str, tuple[str, ...]]
    signers: Mapping[str, str | None]
    qr: bool = False
    # Keeps the parts of the file that have no old name, such as usual wordings and the calendar.
    _source: current.Profile | None = field(default=None, kw_only=True, eq=False, repr=False)

    # `from pbj_rules.documents import *` hides `pbj_rules.Office` behind this class.
    open = model.Office.open

    def __attrs_post_init__(self) -> None:
        warn_deprecated("pbj_rules.documents.Office", "pbj_rules.Office.open(profile=path).profile")

    @classmethod
    def from_file(cls, path: str | PathLike[str]) -> Office:
        """Read a profile. Raises InputError with everything that is wrong with it."""
        return cls.from_profile(model.Office.open(profile=fspath(path)).profile, fspath(path))

    @classmethod
    def from_profile(cls, profile: current.Profile, file: str = "") -> Office:
        """Return a profile under its old names."""
        page = profile.halaman
        return cls(
            file=file,
            name=profile.kantor.nama,
            place=profile.kantor.tempat,
            portal=profile.kantor.laman_spse,
            letterhead=Letterhead(*astuple(profile.kop, recurse=False)),
            units={
                name: Letterhead(*astuple(unit.kop, recurse=False)) for name, unit in profile.perangkat_daerah.items()
            },
            logo=profile.logo,
            page=Page(page.lebar_mm, page.tinggi_mm, *astuple(page.tepi_mm), *astuple(page.huruf)),
            officials=profile.pejabat,
            number_pattern=profile.nomor.pola,
            number_codes=profile.nomor.kode,
            number_patterns=profile.nomor.pola_naskah,
            legal_basis=tuple(LegalBasis(*astuple(basis, recurse=False)) for basis in profile.dasar_hukum),
            copies=profile.tembusan,
            signers=profile.pengesah,
            qr=profile.verifikasi.qr,
            source=profile,
        )

    @cached_property
    def profile(self) -> current.Profile:
        """The same as a `Profile`, with whatever a program changed through `attrs.evolve`."""
        known = self._source.perangkat_daerah if self._source else {}
        units = {
            name: evolve(known[name], kop=kop.convert())
            if name in known
            else current.Unit(nama=name, kop=kop.convert())
            for name, kop in self.units.items()
        }
        parts: dict[str, Any] = {
            "kantor": current.Identity(nama=self.name, tempat=self.place, laman_spse=self.portal),
            "kop": self.letterhead.convert(),
            "perangkat_daerah": units,
            "logo": self.logo,
            "halaman": self.page.convert(),
            "pejabat": self.officials,
            "nomor": current.Numbers(
                pola=self.number_pattern, kode=self.number_codes, pola_naskah=self.number_patterns
            ),
            "dasar_hukum": tuple(basis.convert() for basis in self.legal_basis),
            "tembusan": self.copies,
            "pengesah": self.signers,
            "verifikasi": current.Verification(qr=self.qr),
        }
        return evolve(self._source, **parts) if self._source else current.Profile(**parts, templates=SHIPPED)

    def basis_on(self, day: date, paper: str) -> tuple[str, ...]:
        """Return the regulations that a paper of this date cites."""
        return self.profile.basis_on(day, paper)
