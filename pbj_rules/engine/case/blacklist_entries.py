"""How a case file gives blacklist entries, the list that they come from, and an officer's answers about them."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, Final, TypeAlias

from attrs import evolve

from pbj_rules.engine.case.parts import BLACKLISTED, LINE, Given
from pbj_rules.inputs import Node
from pbj_rules.inputs.shapes import Day, Field, Flag, Integer, MapOf, Place, Text, TupleOf
from pbj_rules.runtime.records import frozen

__all__ = ["ANSWERS", "ENTRY", "SOURCE", "Entry"]

Entry: TypeAlias = Mapping[str, Any]

_UNKNOWN: Final = re.compile(r"\W*|\s*#?n/?a\s*", re.IGNORECASE)
_DAYS: Final = ("mulai", "selesai")


@frozen
class _Entry(Given):
    """Lists say `N/A` for what they do not know. A day may be left out only beside a `status`: else it is forgotten."""

    def parts(self, node: Node, place: Place) -> dict[str, Any]:
        known = {key: child for key, child in node.value.items() if key == "nama" or not _is_unknown(child.value)}
        values = super().parts(Node(known, node.line, node.key_lines), place)
        for key in () if "status" in known else _DAYS:
            if key not in node.value:
                remedy = f"tambahkan `{key}:`; tulis N/A bila tidak diketahui"
                values[key] = place.note(
                    f"kunci wajib `{key}` tidak ada", Day().expected(), remedy, kode="kunci-wajib-tidak-ada"
                )
            elif key not in known:
                values["status"] = "berlaku"  # so that the entry is still valid when it is written without that day
        return values


def _is_unknown(value: object) -> bool:
    return value is None or (isinstance(value, str) and _UNKNOWN.fullmatch(value) is not None)


ENTRY: Final = _Entry(
    {
        **{key: evolve(field, required=key == "nama") for key, field in BLACKLISTED.fields.items()},
        "npwp": Field(Text(longest=64), False, "NPWP, utuh atau tersamar"),
        "status": Field(LINE, False, "status sanksi, mis. PUBLISHED atau dibatalkan"),
        "tanggal_status": Field(Day(), False, "sejak kapan status itu"),
        "penetap": Field(LINE, False, "instansi yang menetapkan sanksi"),
        "alamat": Field(LINE, False, "alamat penyedia"),
        "keterangan": Field(LINE, False, "catatan pada barisnya; dikutip, tidak ditafsirkan"),
        "dicoret": Field(Flag(), False, "barisnya dicoret dalam tabel"),
        "tanggal_campur": Field(Flag(), False, "kolom tanggalnya bercampur teks dan tanggal hasil konversi"),
    },
    title=BLACKLISTED.title,
)

_COUNT: Final = Integer(0, 10**9)
LIST_DATES: Final = {
    "tanggal": Field(Day(), False, "tanggal daftar hitam"),
    "entri_terakhir": Field(Day(), False, "tanggal entri terbaru, bila daftarnya tidak bertanggal"),
}
_EARLIER_LIST: Final = Given({"kunjungan": Field(_COUNT, False, "urutan pemeriksaan"), **LIST_DATES})
SOURCE: Final = Given(
    {
        **LIST_DATES,
        "jumlah": Field(_COUNT, False, "jumlah entri seluruh daftar"),
        "tak_terbaca": Field(_COUNT, False, "jumlah baris daftar yang tidak terbaca"),
        "sidik_penyedia": Field(LINE, False, "diisi program: untuk siapa dan hari apa entri dikutip"),
        "sidik_pemohon": Field(LINE, False, "diisi program: siapa yang diputus dengan daftar kasus sendiri"),
        "sidik_entri": Field(LINE, False, "diisi program: entri yang dikutip"),
        "hari_cek": Field(TupleOf(Day()), False, "diisi program: hari setiap pemeriksaan, bila bukan tanggal kasus"),
        "terdahulu": Field(TupleOf(_EARLIER_LIST), False, "diisi program: pemeriksaan dengan daftar sebelumnya"),
        "perubahan": Field(TupleOf(Text()), False, "diisi program: di mana daftar kantor kini berkata lain"),
    },
    title="Sumber daftar hitam",
)

ANSWERS: Final = MapOf(Flag(), "k[0-9a-f]{8}")
