"""What checks and calculations may name in the rows of a case's lists."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from typing import Final

from pbj_rules.engine.case.bids import UNAGREED
from pbj_rules.engine.case.parts import AMOUNT, BIDDER, NIP, NPWP, SCORE
from pbj_rules.engine.language.statements import Subject
from pbj_rules.engine.language.tree import Kind, Type
from pbj_rules.inputs.shapes import Choice, Day, Flag, Integer, Record, Shape, Text

__all__ = ["BIDS", "LISTED", "declare_bidders", "list_offered"]

BIDS: Final = "penawar"  # the list of the firms that have a bid
LISTED: Final = "tercantum"


@cache
def declare_bidders() -> Subject:
    """Return the list of bidders. Its columns are those of a firm and of its bid, side by side."""
    firm = _declare_columns(BIDDER)
    representative = {**firm["wakil"].parts, "nama": Subject("nama wakil", Type(Kind.PERSON))}
    columns = {
        **list_offered(),
        **firm,
        "wakil": Subject("wakil", parts=representative),
        "harga_akhir": Subject("harga akhir", Type(Kind.RUPIAH)),
        "lulus_kualifikasi": Subject("lulus kualifikasi", Type(Kind.FLAG)),
        UNAGREED: Subject("gugur hanya karena undangannya gagal", Type(Kind.FLAG)),
        LISTED: Subject("tercantum dalam daftar hitam", Type(Kind.FLAG)),
    }
    return Subject(BIDS, parts=columns, many=True)


@cache
def list_offered() -> Mapping[str, Subject]:
    """Return the columns that come from a bid."""
    computed = Subject("nilai akhir menurut hitungan", Type(Kind.AMOUNT))
    return {**_declare_columns(BIDDER)["penawaran"].parts, "nilai_hitungan": computed}


def _declare_columns(record: Record) -> dict[str, Subject]:
    columns = {}
    for name, field in record.fields.items():
        if isinstance(field.shape, Record):
            columns[name] = Subject(field.title, parts=_declare_columns(field.shape))
        else:
            columns[name] = Subject(field.title, _find_type(field.shape))
    return columns


def _find_type(shape: Shape) -> Type:
    match shape:
        case Text():
            return Type({NIP: Kind.IDENTITY, NPWP: Kind.IDENTITY, SCORE: Kind.AMOUNT}.get(shape, Kind.TEXT))
        case Integer():
            return Type(Kind.RUPIAH if shape == AMOUNT else Kind.COUNT)
        case Choice():
            return Type(Kind.TEXT, shape.values)
        case Day():
            return Type(Kind.DAY)
    assert isinstance(shape, Flag)
    return Type(Kind.FLAG)
