"""The parts of a case file that are the same under every regulation: package, people, bidders, blacklist."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import date
from typing import Any, Final

from pbj_rules.engine.language.tree import FRACTIONAL_KINDS, NUMBER_KINDS, Kind, Source
from pbj_rules.inputs import Node
from pbj_rules.inputs.decimals import DecimalNumber
from pbj_rules.inputs.shapes import (
    INVALID,
    LAST_DAY,
    BudgetYear,
    Choice,
    Day,
    Field,
    Flag,
    Integer,
    MapOf,
    Place,
    Record,
    Shape,
    Text,
    TupleOf,
)
from pbj_rules.runtime.records import frozen
from pbj_rules.values.parse import SIGNED

__all__ = [
    "AMOUNT",
    "BID",
    "BIDDER",
    "BLACKLISTED",
    "COLLECTIONS",
    "COPIED",
    "LATER_FIELDS",
    "LINE",
    "MAX_AMOUNT",
    "MAX_COUNT",
    "MEMBER",
    "NIP",
    "NPWP",
    "OFFICIAL",
    "PACKAGE",
    "PACKAGE_CHOICES",
    "PROPOSED",
    "REASON",
    "SCORE",
    "Given",
    "kinds_of",
    "kinds_of_case",
    "largest",
    "limit_value",
    "name_typed_kind",
    "shape_of",
    "shape_of_number",
]

MAX_AMOUNT: Final = 10**15  # rupiah
MAX_COUNT: Final = 10**6

LINE = Text(longest=1000)
AMOUNT = Integer(0, MAX_AMOUNT, "rupiah")
_NUMBER = Text(longest=40, meaning="nomor")
NIP = Text(longest=40, meaning="NIP 18 angka")
# A sign alone is no NPWP: two firms without one would be taken for the same.
NPWP = Text(longest=64, pattern=r".*[0-9A-Za-z].*", meaning="NPWP")
SCORE = Text(longest=1000, meaning="nilai, mis. 88,40", quantity=True)
_STAGES = Choice(("administrasi", "teknis", "harga", "kualifikasi"), any_case=True)
_TAX_STATUS = Choice(("tarif umum", "surat keterangan UMKM", "surat keterangan bebas", "tanpa NPWP"), any_case=True)


@frozen
class Given(Record):
    """A part of a case: what it does not give is absent from the value read, too."""

    def read(self, node: Node, place: Place) -> Any:
        values = super().read(node, place)
        return values if values is INVALID else {key: value for key, value in values.items() if value is not None}

    def absent(self) -> dict[str, Any]:
        return {}


_NO: Final = re.compile(r"0+([.,]0+)?|[-\u2013\u2014]+|off|false|no?|n/?a|nan|none|null|nihil|(tidak|tdk)( gugur)?")


@frozen
class _Reason(Text):
    """A text that says yes by being there. An unticked checkbox says no, so it is absent."""

    def read(self, node: Node, place: Place) -> Any:
        return None if _NO.fullmatch(str(node.value).strip().lower()) else super().read(node, place)


REASON: Final = _Reason(longest=LINE.longest)


def _line(title: str) -> Field:
    return Field(LINE, False, title)


_PERSON: Final = {"nama": _line("nama"), "nip": Field(NIP, False, "NIP"), "pangkat": _line("pangkat")}
OFFICIAL: Final = Given(
    {
        **_PERSON,
        "jabatan": _line("jabatan"),
        "sk": _line("SK pengangkatan"),
        "alamat": _line("alamat"),
        "instansi": _line("instansi"),
    }
)
_BUDGET: Final = {
    "sumber_dana": _line("sumber dana"),
    "tahun_anggaran": Field(BudgetYear(2000, 2100), False, "tahun anggaran"),
    "kode_rekening": Field(Text(), False, "kode rekening"),
}
PROPOSED: Final = "usulan"  # the package's own `lazim`: papers print it as a proposal, and rules never read it
COPIED: Final = "disalin"  # under `PROPOSED`
_COPIED_PLACES: Final = Field(TupleOf(Text()), False, "tempat yang nilainya disalin dari paket lain dan belum disimpan")
_GUESSED_BUDGET: Final = Field(AMOUNT, False, "pagu yang hanya mengikuti pesanannya")
_REMEMBERED: Final = Field(MapOf(OFFICIAL), False, "data pejabat dari paket terdahulu, selama profil belum memuatnya")
# A title also names the blank that a draft leaves where the value is missing.
PACKAGE: Final = Given(
    {
        # A consolidated package lists the RUP codes and budget accounts of all its parts.
        "kode_rup": Field(Text(longest=2000, meaning="nomor"), False, "kode RUP"),
        "kode_tender": Field(_NUMBER, False, "kode tender"),
        "nama": _line("nama paket"),
        "jenis": _line("jenis pengadaan"),  # one of the regulation's own words, where it has any
        "metode": _line("metode pengadaan"),  # likewise
        "pagu": Field(AMOUNT, False, "pagu anggaran"),
        "hps": Field(AMOUNT, False, "HPS (termasuk PPN)"),
        "perangkat_daerah": _line("perangkat daerah"),
        "alamat_perangkat_daerah": _line("alamat perangkat daerah"),  # in the letterhead of one that no profile knows
        "metode_pemilihan": _line("metode pemilihan"),
        **_BUDGET,
        "kegiatan": _line("kegiatan dalam DPA"),
        "sub_kegiatan": _line("subkegiatan dalam DPA"),
        "lokasi": _line("lokasi"),
        "kelompok_kerja": _line("nama Pokja Pemilihan"),
        "bentuk_kontrak": _line("bentuk kontrak yang dipilih"),
        "konsultansi_konstruksi": Field(Flag(), False, "jasa konsultansi konstruksi"),
        "tahun_jamak": Field(Flag(), False, "kontrak tahun jamak"),
        PROPOSED: Field(
            Given({**_BUDGET, "pagu": _GUESSED_BUDGET, "pejabat": _REMEMBERED, COPIED: _COPIED_PLACES}),
            False,
            "yang diusulkan selama tidak diketik",
        ),
    },
    title="Paket",
)
# The fields whose values a regulation lists, in the fact of the same name.
PACKAGE_CHOICES: Final = ("jenis", "metode", "bentuk_kontrak")
# Added after offices could declare fields of their own, so an office may already have these.
LATER_FIELDS: Final = (
    "metode",
    "bentuk_kontrak",
    "konsultansi_konstruksi",
    "tahun_jamak",
    "kegiatan",
    "sub_kegiatan",
    PROPOSED,
)

MEMBER: Final = Given({**_PERSON, "jabatan": _line("kedudukan"), "sertifikat": _line("nomor sertifikat")})

_REPRESENTATIVE: Final = Given({"nama": _line("nama wakil penyedia"), "jabatan": _line("jabatan wakil penyedia")})
_ACCOUNT: Final = Given(
    {
        "bank": _line("bank penyedia"),
        "nomor": _line("nomor rekening penyedia"),
        "atas_nama": _line("nama pemilik rekening"),
        "tertulis": _line("bank dan nomor rekening dalam satu baris"),
    }
)
_QUALIFICATION: Final = Given(
    {"lulus": Field(Flag(), False, "lulus kualifikasi"), "nilai": _line("nilai"), "alasan": _line("alasan")}
)
_PROOF: Final = Given(
    {
        "wakil": _line("wakil"),
        "dokumen": _line("dokumen yang dibuktikan"),
        "sesuai": Field(Flag(), False, "lulus pembuktian kualifikasi"),
        "alasan": _line("alasan"),
    }
)
BID: Final = Given(
    {
        "nomor": _line("nomor penawaran"),
        "tanggal": Field(Day(), False, "tanggal penawaran"),
        "harga": Field(AMOUNT, False, "harga penawaran (termasuk PPN)"),
        "harga_terkoreksi": Field(AMOUNT, False, "harga terkoreksi (termasuk PPN)"),
        "harga_negosiasi": Field(AMOUNT, False, "harga negosiasi (termasuk PPN)"),
        "nilai_teknis": Field(SCORE, False, "nilai teknis"),
        "nilai_harga": Field(SCORE, False, "nilai harga"),
        "nilai_akhir": Field(SCORE, False, "nilai akhir"),
        "peringkat": Field(Integer(1, 1000), False, "peringkat"),
        "memenuhi": Field(Flag(), False, "lulus evaluasi penawaran"),
        "dievaluasi": Field(Flag(), False, "penawarannya dievaluasi"),
        "gugur": Field(REASON, False, "alasan gugur"),
        "tahap_gugur": Field(_STAGES, False, "tahap gugur"),
    }
)
_EXIT: Final = Given(
    {"tanggal": Field(Day(), False, "tanggal keluar sebagai pemenang"), "sebab": _line("sebab keluar sebagai pemenang")}
)
BIDDER: Final = Given(
    {
        "nama": _line("nama penyedia"),
        "npwp": Field(NPWP, False, "NPWP"),
        "nib": Field(_NUMBER, False, "NIB"),
        "alamat": _line("alamat penyedia"),
        "email": _line("email penyedia"),
        "skala": Field(Choice(("mikro", "kecil", "koperasi", "non-kecil"), any_case=True), False, "skala usaha"),
        "pkp": Field(Flag(), False, "Pengusaha Kena Pajak"),
        "status_pph": Field(_TAX_STATUS, False, "status PPh penyedia"),
        "status_pph_tahun": Field(Integer(2000, 2100), False, "tahun berlakunya status PPh penyedia"),
        "perorangan": Field(Flag(), False, "penyedia perorangan"),
        "sertifikat_konstruksi": Field(Flag(), False, "bersertifikat jasa konstruksi"),
        "rekening": Field(_ACCOUNT, False, "rekening penyedia"),
        "wakil": Field(_REPRESENTATIVE, False, "wakil penyedia"),
        "kualifikasi": Field(_QUALIFICATION, False, "hasil kualifikasi"),
        "pembuktian": Field(_PROOF, False, "hasil pembuktian"),
        "penawaran": Field(BID, False, "penawaran"),
        "keluar": Field(_EXIT, False, "keluar sesudah ditetapkan, sebelum kontrak"),
    },
    title="Penyedia",
)

BLACKLISTED: Final = Given(
    {
        "npwp": Field(NPWP),
        "nama": Field(LINE),
        "mulai": Field(Day(), title="hari pertama sanksi"),
        "selesai": Field(Day(), title="hari terakhir sanksi, termasuk"),
        "nomor_sk": _line("nomor surat keputusan sanksi"),
    },
    title="Entri daftar hitam",
)

COLLECTIONS: Final[Mapping[str, Record]] = {"daftar_hitam": BLACKLISTED}


class _Choices(TupleOf):
    """A list of choices, where `tidak ada` is the empty list."""

    def read(self, node: Node, place: Place) -> Any:
        if isinstance(node.value, str) and node.value.casefold().split() == ["tidak", "ada"]:
            return ()
        return super().read(node, place)


def shape_of(kind: Kind, words: tuple[str, ...] = (), unit: str = "", *, is_signed: bool = False) -> Shape:
    """Return how a value of a kind is written in a case.

    ``words``: those that a choice allows. ``is_signed``: it may be below zero, as a `bilangan` always may.
    """
    if kind in NUMBER_KINDS:
        least = -largest(kind) if is_signed or kind is Kind.NUMBER else 0
        return shape_of_number(kind, least, unit)
    shapes: Mapping[Kind, Shape] = {
        Kind.FLAG: Flag(),
        Kind.DAY: Day(),
        Kind.CHOICE: Choice(words, any_case=True),
        Kind.CHOICES: _Choices(Choice(words, any_case=True)),
    }
    return shapes.get(kind, LINE)


def shape_of_number(kind: Kind, least: int, unit: str = "") -> Shape:
    """Return how a number of a kind is written that is at least ``least``."""
    if kind in FRACTIONAL_KINDS:
        return DecimalNumber(least, largest(kind), unit)
    if kind is Kind.RUPIAH:
        return Integer(least, MAX_AMOUNT, "rupiah") if least else AMOUNT
    return Integer(least, largest(kind), unit)


def largest(kind: Kind) -> int:
    """Return the largest number of a kind. A count stays within what can be added to a day."""
    return MAX_AMOUNT if kind in (Kind.RUPIAH, Kind.NUMBER) else MAX_COUNT


def limit_value(kind: Kind) -> int | date | None:
    """Return the largest number or the last day that a case can hold; None for a kind without an order."""
    if kind is Kind.DAY:
        return LAST_DAY
    return largest(kind) if kind in NUMBER_KINDS else None


def kinds_of_case(source: Source) -> dict[str, frozenset[Kind]]:
    """The keys of a case that facts of this source can be, each with the kinds of fact that it can hold."""
    match source:
        case Source.CASE:
            return {"tanggal": frozenset({Kind.DAY})}
        case Source.PACKAGE:
            fields = {f"paket.{key}": kinds_of(item.shape) for key, item in PACKAGE.fields.items()}
            return fields | {f"paket.{key}": frozenset({Kind.CHOICE}) for key in PACKAGE_CHOICES}
        case Source.APPLICANT:
            fields = {f"pemohon.{key}": kinds_of(item.shape) for key, item in BIDDER.fields.items()}
            return {name: kinds for name, kinds in fields.items() if kinds}
        case _:
            return {}


def kinds_of(shape: Shape) -> frozenset[Kind]:
    """The kinds of fact that a value of this shape can be."""
    match shape:
        case Integer():
            return frozenset({Kind.COUNT, Kind.RUPIAH, Kind.DAYS})
        case Text():
            return frozenset({Kind.TEXT})
        case Day():
            return frozenset({Kind.DAY})
        case Flag():
            return frozenset({Kind.FLAG})
        case _:
            return frozenset()


def name_typed_kind(kind: Kind) -> str:
    """Return the kind by which a form reads a value of the rules; see `parse_value`."""
    if kind in FRACTIONAL_KINDS:
        return SIGNED
    return Kind.COUNT.value if kind is Kind.DAYS else kind.value
