"""JSON Schemas of the API's list, history, register and review responses."""

from __future__ import annotations

from typing import Any, Final

from pbj_rules.app.web.schema_parts import (
    AMOUNT,
    CREDENTIAL,
    FLAG,
    INTEGER,
    OPTIONAL_INTEGER,
    OPTIONAL_TEXT,
    TEXT,
    TEXTS,
    add_optional,
    describe_array,
    describe_list,
    describe_map,
    describe_object,
    refer_to,
)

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


def describe_papers(*texts: str, **others: Any) -> dict[str, Any]:
    """Return a list of issued papers or numbers, which may be marked as cancelled."""
    papers = describe_list(*texts, **others)
    papers["items"]["properties"]["dibatalkan"] = FLAG | {"description": "paketnya dibatalkan; bawaan: tidak"}
    return papers


PACKAGE_LIST: Final = describe_object(
    kasus=describe_list(
        *("id", "kasus", "nama", "perihal"),
        **dict.fromkeys(("revisi", "tahun"), INTEGER),
        pagu=AMOUNT,
        hps=AMOUNT,
        **dict.fromkeys(("kode", "perangkat_daerah", "metode", "status", "pertanyaan"), OPTIONAL_TEXT),
        **dict.fromkeys(("peran", "giliran", "tenggat", "masalah"), OPTIONAL_TEXT),
        koreksi=OPTIONAL_INTEGER,
        keadaan=OPTIONAL_TEXT,
        pekerjaan=describe_list(
            *("jenis", "judul"),
            **dict.fromkeys(("naskah", "mulai", "tenggat", "batas", "tempat"), OPTIONAL_TEXT),
            **dict.fromkeys(("pelaku", "nama_pelaku", "ditinjau"), TEXTS),
            menunggu=FLAG,
            jumlah=AMOUNT,
        ),
    ),
    berikut=OPTIONAL_TEXT,
    belum_dinilai=FLAG,
)
_CHANGE: Final = describe_object(
    "oleh",
    "kapan",
    revisi=INTEGER,
    perubahan=describe_list("tempat", dahulu={}, kini={}),
    membatalkan=OPTIONAL_INTEGER,
    rincian=describe_map({}) | {"description": "isinya bergantung pada `tindakan`"},
    **dict.fromkeys(("terbit", "tindakan", "alasan", "atas_nama"), OPTIONAL_TEXT),
)
HISTORY: Final = describe_object(riwayat=describe_array(add_optional(_CHANGE, kunci=CREDENTIAL)))
CONSEQUENCES: Final = describe_object(
    keputusan=describe_list("judul", kini=OPTIONAL_TEXT, menjadi=OPTIONAL_TEXT),
    naskah_gugur=TEXTS,
    naskah_tetap_terbit=TEXTS,
    pertanyaan=OPTIONAL_TEXT,
)
_LETTER: Final = describe_object("kantor", "naskah", "tanggal", "kasus", ke=INTEGER)["properties"]


def _describe_register(**own: Any) -> dict[str, Any]:
    subjects = {
        "paket": describe_object(kode_rup=OPTIONAL_TEXT, nama=OPTIONAL_TEXT),
        "pemohon": describe_object(nomor=OPTIONAL_TEXT, nama=OPTIONAL_TEXT),
    }
    return describe_array(add_optional(describe_papers(**_LETTER, **own)["items"], putaran=INTEGER, **subjects))


REGISTER: Final = describe_object(
    skema={"const": "pbj-register/1"},
    nomor=_describe_register(tahun=INTEGER, nomor=INTEGER, pasti=FLAG),
    terbit=_describe_register(nomor=TEXT, kode=TEXT, mengoreksi=OPTIONAL_TEXT, alasan=describe_map(TEXT)),
)
REVIEW: Final = describe_object(
    "segel",
    keadaan={"enum": ["belum-ditinjau", "disetujui", "dikembalikan"]},
    naskah=describe_list(
        "id", "keadaan", "oleh", berubah=FLAG, perbandingan=describe_array(describe_list("jenis", "teks"))
    ),
    diminta=describe_list("oleh", "kapan", "pesan", naskah=TEXTS) | {"description": "permintaan yang belum dijawab"},
    tercetak=describe_array(INTEGER) | {"description": "id catatan yang perubahannya sudah ada dalam naskah"},
    catatan_terbuka=INTEGER,
    tidak_diterapkan=describe_array(INTEGER) | {"description": "id catatan yang selesai tanpa perubahan katanya"},
    berubah=FLAG,
    perubahan=describe_list("judul", "dahulu", "kini"),
    tak_terbandingkan=TEXTS | {"description": "naskah yang tulisannya tidak dicatat oleh persetujuan versi lama"},
    tanda_tangan=describe_list("oleh", "kapan", "catatan", setuju=FLAG),
    tafsir=describe_list("anomali", "catatan", "bacaan", "alternatif", keputusan=TEXTS),
    perbedaan=describe_array(refer_to("perbedaan")),
    pemeriksaan=describe_array(refer_to("pemeriksaan")),
)
