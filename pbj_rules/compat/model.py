"""The first release's constructors and members of `Case`, `Result` and `Sumber`."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from os import PathLike
from typing import Any

from attrs import evolve

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import (
    SCHEMA,
    Dokumen,
    Jejak,
    Keputusan,
    Menunggu,
    NaskahTambahan,
    Result,
    Status,
    Sumber,
    Versi,
)
from pbj_rules.inputs.shapes import Shape
from pbj_rules.runtime.deprecation import warn_deprecated


def init_case(
    self: Case,
    kasus: str,
    sop: str,
    regulasi: str,
    tanggal: date,
    parameter: Mapping[str, int],
    paket: Mapping[str, Any],
    pejabat: Mapping[str, Any],
    penyedia: tuple[Mapping[str, Any], ...],
    daftar_hitam: tuple[Mapping[str, Any], ...] | None,
    fakta: Mapping[str, tuple[Any, ...]],
    isian: Mapping[str, Any],
) -> None:
    warn_deprecated("Case with positional arguments", "Engine.read")
    Case.__init__(
        self,
        kasus=kasus,
        sop=sop,
        regulasi=regulasi,
        tanggal=tanggal,
        parameter=parameter,
        paket=paket,
        pejabat=pejabat,
        penyedia=penyedia,
        daftar_hitam=daftar_hitam,
        fakta=fakta,
        isian=isian,
    )


def _read_file(
    path: str | PathLike[str],
    regulation: Regulation,
    isian: Shape | None = None,
    regulations: Mapping[str, Regulation] | None = None,
) -> Case:
    """Deprecated: use `Engine.read`."""
    warn_deprecated("Case.from_file", "Engine.read")
    return _make_reader(regulation, isian, regulations).read(path)


def _read_mapping(
    mapping: Mapping[str, Any],
    regulation: Regulation,
    isian: Shape | None = None,
    regulations: Mapping[str, Regulation] | None = None,
) -> Case:
    """Deprecated: use `Engine.read`."""
    warn_deprecated("Case.from_mapping", "Engine.read")
    return _make_reader(regulation, isian, regulations).read(mapping)


def _make_reader(regulation: Regulation, isian: Shape | None, regulations: Mapping[str, Regulation] | None) -> Engine:
    engine = Engine(regulation, PlainEvaluator(), regulations=regulations or {regulation.id: regulation})
    return engine if isian is None else evolve(engine, isian=isian)


def init_result(
    self: Result,
    kasus: str,
    regulasi: str,
    sop: str,
    status: Status,
    menunggu: tuple[Menunggu, ...],
    jalur: tuple[str, ...],
    keputusan: tuple[Keputusan, ...],
    dokumen: tuple[Dokumen, ...],
    jejak: tuple[Jejak, ...],
    peringatan: tuple[str, ...],
    skema: str = SCHEMA,
    naskah_tambahan: tuple[NaskahTambahan, ...] = (),
) -> None:
    warn_deprecated("Result without versi", "Result.from_dict or keyword arguments with versi")
    Result.__init__(
        self,
        kasus=kasus,
        regulasi=regulasi,
        sop=sop,
        status=status,
        menunggu=menunggu,
        jalur=jalur,
        keputusan=keputusan,
        dokumen=dokumen,
        jejak=jejak,
        peringatan=peringatan,
        skema=skema,
        naskah_tambahan=naskah_tambahan,
        versi=Versi("0.1.0", ""),
    )


def init_sumber(self: Sumber, regulasi: str, pengecualian: str, pasal: str, isi: str, terverifikasi: bool) -> None:
    warn_deprecated("Sumber with terverifikasi", "kutipan")
    Sumber.__init__(self, regulasi, pengecualian, pasal, "", isi)
    vars(self)["terverifikasi"] = terverifikasi


def _is_verified(source: Sumber) -> bool:
    """Deprecated: whether the article was read, as every quoted one is."""
    warn_deprecated("Sumber.terverifikasi", "Sumber.kutipan")
    return bool(source.kutipan)


from_file = staticmethod(_read_file)
from_mapping = staticmethod(_read_mapping)
terverifikasi = property(_is_verified)
