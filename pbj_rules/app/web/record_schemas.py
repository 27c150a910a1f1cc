"""JSON Schemas of the API's list, history, register and review responses."""

from __future__ import annotations

from typing import Any, Final

__all__ = [
    "CONSEQUENCES",
    "HISTORY",
    "PACKAGE_LIST",
    "REGISTER",
    "REVIEW",
    "describe_list",
    "describe_object",
    "describe_papers",
]

_TEXT: Final = {"type": "string"}
_OPTIONAL_TEXT: Final = {"type": ["string", "null"]}
_INTEGER: Final = {"type": "integer"}
_FLAG: Final = {"type": "boolean"}
_TEXTS: Final = {"type": "array", "items": _TEXT}
_AMOUNT: Final = {"type": ["integer", "string", "null"], "description": "rupiah; teks bila memuat sen"}


def describe_object(*texts: str, **others: Any) -> dict[str, Any]:
    properties = dict.fromkeys(texts, _TEXT) | others
    return {"type": "object", "properties": properties, "required": [*properties]}


def describe_list(*texts: str, **others: Any) -> dict[str, Any]:
    return {"type": "array", "items": describe_object(*texts, **others)}


def describe_papers(*texts: str, **others: Any) -> dict[str, Any]:
    """Return a list of issued papers or numbers, which may be marked as cancelled."""
    papers = describe_list(*texts, **others)
    papers["items"]["properties"]["dibatalkan"] = _FLAG | {"description": "paketnya dibatalkan; bawaan: tidak"}
    return papers


PACKAGE_LIST: Final = describe_object(
    kasus=describe_list(
        *("id", "kasus", "nama", "perihal"),
        **dict.fromkeys(("revisi", "tahun"), _INTEGER),
        pagu=_AMOUNT,
        hps=_AMOUNT,
        **dict.fromkeys(("kode", "perangkat_daerah", "metode", "status", "pertanyaan"), _OPTIONAL_TEXT),
        **dict.fromkeys(("peran", "giliran", "tenggat", "masalah"), _OPTIONAL_TEXT),
        koreksi={"type": ["integer", "null"]},
    ),
    berikut=_OPTIONAL_TEXT,
    belum_dinilai=_FLAG,
)
HISTORY: Final = describe_object(
    riwayat=describe_list(
        "oleh",
        "kapan",
        revisi=_INTEGER,
        perubahan=describe_list("tempat", dahulu={}, kini={}),
        membatalkan={"type": ["integer", "null"]},
        rincian={"type": "object"},
        **dict.fromkeys(("terbit", "tindakan", "alasan", "atas_nama"), _OPTIONAL_TEXT),
    )
)
CONSEQUENCES: Final = describe_object(
    keputusan=describe_list("judul", kini=_OPTIONAL_TEXT, menjadi=_OPTIONAL_TEXT),
    naskah_gugur=_TEXTS,
    naskah_tetap_terbit=_TEXTS,
    pertanyaan=_OPTIONAL_TEXT,
)
REGISTER: Final = describe_object(
    skema={"const": "pbj-register/1"},
    nomor=describe_papers("kantor", "naskah", "tanggal", "kasus", ke=_INTEGER, tahun=_INTEGER, nomor=_INTEGER),
    terbit=describe_papers("kantor", "naskah", "tanggal", "kasus", "nomor", "kode", mengoreksi=_OPTIONAL_TEXT),
)
REVIEW: Final = describe_object(
    "segel",
    keadaan={"enum": ["belum-ditinjau", "disetujui", "dikembalikan"]},
    catatan_terbuka={"type": "integer"},
    berubah=_FLAG,
    perubahan=describe_list("judul", "dahulu", "kini"),
    tak_terbandingkan=_TEXTS | {"description": "naskah yang tulisannya tidak dicatat oleh persetujuan versi lama"},
    tanda_tangan=describe_list("oleh", "kapan", "catatan", setuju=_FLAG),
    tafsir=describe_list("anomali", "catatan", "bacaan", "alternatif", keputusan=_TEXTS),
    perbedaan={"type": "array", "description": "seperti dalam pbj-hasil/1"},
    pemeriksaan={"type": "array", "description": "seperti dalam pbj-hasil/1"},
)
