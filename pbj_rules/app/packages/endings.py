"""What follows the walk of a package, from `tindak-lanjut.yaml`: its next steps and its later papers."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from typing import Any, Final

from attrs import frozen

from pbj_rules.engine.result import Result
from pbj_rules.inputs import read_file
from pbj_rules.inputs.declarations import Made, key
from pbj_rules.inputs.shapes import Choice, Flag, Integer, MapOf, Text, TupleOf, parse_shape
from pbj_rules.runtime.resources import rules_directory

__all__ = [
    "ARCHIVED",
    "CANCELLED",
    "ROUND",
    "Balance",
    "Ending",
    "FollowUp",
    "Step",
    "Termination",
    "find_ending",
    "find_ending_without_reserve",
    "load_endings",
]

ROUND: Final = "putaran"
CANCELLED: Final = "dibatalkan"
ARCHIVED: Final = "diarsipkan"
_NAMES: Final = TupleOf(Text())


@frozen(kw_only=True)
class Step:
    """Something to do next. The keys from ``dari`` on describe a new round."""

    jenis: str = key(Choice((ROUND, "metode", CANCELLED, ARCHIVED)), "", ROUND)
    judul: str = key(Text())
    keterangan: str = key(Text())
    dari: tuple[str, ...] = key(_NAMES, "baris pertama yang diulang; bila tidak dilalui, seluruh alur diulang", ())
    tetap: tuple[str, ...] = key(_NAMES, "tempat yang dipertahankan meskipun barisnya diulang", ())
    hapus: tuple[str, ...] = key(_NAMES, "tempat lain yang dikosongkan, pada setiap butir daftar", ())
    isi: Mapping[str, str] = key(MapOf(Text()), "nilai baru, menurut tempat", {})
    hari: Mapping[str, int] = key(MapOf(Integer(0, 365)), "usulan tanggal: hari kerja sesudah putaran lalu", {})
    jawab: Mapping[str, bool] = key(MapOf(Flag()), "jawaban yang sudah pasti, bila kelak ditanyakan", {})


@frozen(kw_only=True)
class Ending:
    """One way in which a walk ends."""

    bila: tuple[str, ...] = key(_NAMES, "", ())
    judul: str = key(Text())
    keadaan: str = key(Text(), "sebutannya dalam daftar paket", "")
    langkah: tuple[str, ...] = key(_NAMES)

    @property
    def steps(self) -> dict[str, Step]:
        """The steps that it offers, by id."""
        return {name: load_endings().langkah[name] for name in self.langkah}

    def to_dict(self) -> dict[str, Any]:
        """Return the ending as JSON values."""
        steps = [
            {"id": name, "jenis": step.jenis, "judul": step.judul, "keterangan": step.keterangan}
            for name, step in self.steps.items()
        ]
        return {"judul": self.judul, "langkah": steps}


@frozen(kw_only=True)
class Termination(Ending):
    """An ending that an issued paper brings about, whatever the walk waits for."""

    naskah: str = key(Text())
    isi: Mapping[str, tuple[str, ...]] = key(MapOf(_NAMES), "nilai yang harus dimuat naskah itu", {})
    gugur: tuple[str, ...] = key(_NAMES, "naskah yang tidak perlu terbit lagi", ())


@frozen(kw_only=True)
class Balance:
    tambah: tuple[str, ...] = key(_NAMES)
    kurang: tuple[str, ...] = key(_NAMES, "", ())


@frozen(kw_only=True)
class FollowUp:
    """A paper that is owed after another. Without ``sisa``, one of its kind that fits ``konsep`` settles it."""

    judul: str = key(Text())
    naskah: str = key(Text())
    sesudah: str = key(Text(), "naskah yang mendahuluinya, atau penggantinya")
    jika: str = key(Text(), "isian bersama, atau nilai naskah `sesudah`, yang harus terisi dan bukan nol", "")
    kecuali: str = key(Text(), "isian bersama yang harus kosong atau nol", "")
    sisa: Balance | None = key(Made(Balance), "yang masih terutang menurut `naskah` yang terakhir", None)
    konsep: Mapping[str, tuple[str, ...]] = key(MapOf(_NAMES), "nilai yang menandai konsepnya", {})
    jumlah: str = key(Text(), "yang terutang menurut naskah `sesudah`; bila nol, tidak ada pekerjaan", "")
    sampai: tuple[str, ...] = key(_NAMES, "naskah yang, begitu terbit, meniadakannya", ())
    dihentikan: bool = key(Flag(), "berlaku sesudah penghentian; yang lain hanya sebelumnya", False)
    tempat: str = key(Text(), "diselesaikan dengan mengisi tempat ini, bukan dengan naskah baru", "")
    tanggal: str = key(Text(), "tenggatnya: nilai naskah `sesudah`; dengan `sisa`, nilai `naskah` yang terakhir", "")
    baru_dapat: bool = key(Flag(), "tidak dapat dikerjakan sebelum tanggal itu", False)
    paling_cepat: str = key(Text(), "nilai lain yang, bila lebih akhir, menggantikan tanggal itu", "")
    tertahan: str = key(Text(), "nilai yang, selama bukan nol, membuatnya menunggu", "")


@frozen(kw_only=True)
class Endings:
    """The whole file."""

    akhir: tuple[Ending, ...] = key(TupleOf(Made(Ending)))
    tanpa_cadangan: tuple[Ending, ...] = key(TupleOf(Made(Ending)))
    semua_gugur: tuple[Ending, ...] = key(TupleOf(Made(Ending)))
    penghentian: tuple[Termination, ...] = key(TupleOf(Made(Termination)))
    susulan: tuple[FollowUp, ...] = key(TupleOf(Made(FollowUp)))
    saldo: tuple[FollowUp, ...] = key(TupleOf(Made(FollowUp)), "yang masih ditahan atau ditagih, untuk rekap")
    tetap: tuple[str, ...] = key(_NAMES)
    hapus: tuple[str, ...] = key(_NAMES)
    disalin: tuple[str, ...] = key(_NAMES)
    dicatat: str = key(Text(), "tabel yang mendapat satu baris setiap putaran baru")
    dirujuk: Mapping[str, tuple[str, ...]] = key(MapOf(_NAMES), "kolomnya yang menyebut naskah putaran lalu")
    langkah: Mapping[str, Step] = key(MapOf(Made(Step)))


@cache
def load_endings() -> Endings:
    """Load the shipped file. It is not pinned, so that packages under older rules get their next step too."""
    file = rules_directory() / "tindak-lanjut.yaml"
    endings: Endings = parse_shape(Made(Endings), read_file(file), str(file))
    return endings


def find_ending(result: Result) -> Ending | None:
    """Return None while the case waits for an answer."""
    if result.menunggu:
        return None
    marks = _collect_marks(result)
    return next(one for one in load_endings().akhir if not marks.isdisjoint(one.bila))


def find_ending_without_reserve(result: Result) -> Ending:
    """Return the ending of a case whose winner and reserves have all left."""
    marks = _collect_marks(result)
    return next(ending for ending in load_endings().tanpa_cadangan if not marks.isdisjoint(ending.bila))


def find_ending_without_winner(result: Result) -> Ending | None:
    """Return the ending of a case whose bids have all failed; None if its rules have yet to ask about that."""
    marks = _collect_marks(result)
    return next((ending for ending in load_endings().semua_gugur if not marks.isdisjoint(ending.bila)), None)


def _collect_marks(result: Result) -> set[str]:
    latest = {one.id: f"{one.id}={one.nilai}" for one in result.keputusan}
    return {result.status, *result.jalur, *latest.values()}
