"""The treasurer's recap: its page, and its routes in the API."""

from __future__ import annotations

from typing import Annotated, Any, Final, Literal
from urllib.parse import urlencode

from fastapi import APIRouter, Depends, Query, Request, Response
from fastapi.responses import JSONResponse

from pbj_rules.app.records.recap import filter_recap
from pbj_rules.app.records.recap_model import GROUPINGS, MONEY, REASONS, TAX_DETAILS, name_group, sum_fines, sum_pph
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.describing import READING, gives
from pbj_rules.app.web.files import describe_download, send_download
from pbj_rules.app.web.rendering import page
from pbj_rules.app.web.schema_parts import (
    AMOUNT,
    INTEGER,
    OPTIONAL_INTEGER,
    OPTIONAL_TEXT,
    describe_list,
    describe_map,
    describe_object,
)
from pbj_rules.app.web.workflow.schedules import MEDIA_TYPES
from pbj_rules.errors import Refusal
from pbj_rules.values.formatting import MONTHS

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter()
_PAGE_SIZE: Final = 50
_AMOUNTS: Final = dict.fromkeys(MONEY, AMOUNT)
_KINDS: Final = {"pph_menurut_jenis": describe_map(AMOUNT), "denda": AMOUNT}
_ENTRIES: Final = describe_list(
    *("nama_kasus", "paket", "naskah", "judul", "nomor", "tanggal", "perangkat_daerah", "kode_rekening"),
    *("penyedia", "npwp", "catatan"),
    kasus=OPTIONAL_TEXT | {"description": "id paket; null bila terbit dari berkas kasus"},
    jenis_pph=OPTIONAL_TEXT | {"description": "mis. PPh 22; null tanpa PPh"},
    sebab={"enum": ["", *REASONS], "description": "mengapa tidak dihitung"},
    cara_pembayaran=OPTIONAL_TEXT | {"description": "mis. UP atau LS"},
    koreksi_atas=OPTIONAL_TEXT | {"description": "nomor naskah yang digantikannya"},
    selisih=describe_map(AMOUNT) | {"description": "bruto, ppn, dan pph dikurangi yang digantikannya"},
    **_AMOUNTS,
    **_KINDS,
    **dict.fromkeys(TAX_DETAILS, AMOUNT),
)
_TOTAL: Final = describe_object(banyak=INTEGER, tak_terbaca=INTEGER, **_AMOUNTS)
_RECAP: Final = describe_object(
    tahun=INTEGER,
    bulan=OPTIONAL_INTEGER,
    pembayaran=_ENTRIES,
    jumlah=_TOTAL,
    menurut=describe_map(describe_map(_TOTAL)),
    tidak_dihitung=_ENTRIES,
    **_KINDS,
)


async def _collect_filters(
    perangkat_daerah: str = "",
    kode_rekening: Annotated[str, Query(description="seluruhnya, atau bagian awalnya")] = "",
    penyedia: Annotated[str, Query(description="nama lengkap atau NPWP")] = "",
    cari: Annotated[str, Query(description="kata dari penyedia, paket, atau nomor")] = "",
) -> dict[str, str]:
    return {"perangkat_daerah": perangkat_daerah, "kode_rekening": kode_rekening, "penyedia": penyedia, "cari": cari}


Filters = Annotated[dict[str, str], Depends(_collect_filters)]
Grouping = Literal["bulan", "perangkat_daerah", "kode_rekening", "penyedia"]
Year = Annotated[int | None, Query(description="menurut tanggal naskah; tanpa ini, tahun berjalan")]
Month = Annotated[int | None, Query(description="1 sampai 12")]


@ROUTES.get("/api/rekap", responses=gives(_RECAP) | READING)
def get_recap(
    request: Request,
    _: Asking,
    filters: Filters,
    tahun: Year = None,
    bulan: Month = None,
    menurut: Annotated[list[Grouping] | None, Query(description="subtotal yang diminta")] = None,
) -> JSONResponse:
    """The issued payments in force, with the amounts that their papers print."""
    return JSONResponse(desk_of(request).recap.read(tahun, bulan, **filters).to_dict(menurut or ()))


@ROUTES.get("/api/rekap.xlsx", **describe_download(MEDIA_TYPES["xlsx"]))
def export_recap(request: Request, _: Asking, filters: Filters, tahun: Year = None, bulan: Month = None) -> Response:
    """The same payments and all their subtotals as an Excel file."""
    desk = desk_of(request)
    content, period = desk.recap.export(tahun, bulan, **filters), f"{tahun or desk.now().year}"
    return send_download(f"rekap-{period}{f'-{bulan:02}' if bulan else ''}.xlsx", content, MEDIA_TYPES["xlsx"])


@ROUTES.get("/rekap", include_in_schema=False)
def show_recap(
    request: Request,
    _: Asking,
    filters: Filters,
    tahun: str = "",
    bulan: str = "",
    menurut: Grouping | None = None,
    daftar: Literal["tidak-dihitung"] | None = None,
    halaman: Annotated[int, Query(ge=1)] = 1,
) -> Response:
    desk = desk_of(request)
    chosen = {"tahun": tahun.strip() or str(desk.now().year), "bulan": bulan, **filters}

    def link(**changes: Any) -> str:
        return "?" + urlencode({name: value for name, value in (chosen | changes).items() if value})

    values: dict[str, Any] = {"dipilih": chosen, "tautan": link, "menurut": menurut, "pilihan": {}}
    values["nama_bulan"] = {str(number): name for number, name in enumerate(MONTHS, 1)}
    with Refusal() as refusal:
        whole = desk.recap.read(chosen["tahun"], bulan or None)
        recap = filter_recap(desk.office(), whole, **filters)
        for name in ("perangkat_daerah", "kode_rekening"):
            values["pilihan"][name] = {
                key: key for key in sorted({getattr(one, name) for one in whole.pembayaran} - {""})
            }
        groups = list(recap.sum_by(menurut).items()) if menurut else []
        rows = groups if menurut else recap.tidak_dihitung if daftar else recap.pembayaran
        last = max(1, -(-len(rows) // _PAGE_SIZE))
        number = min(halaman, last)
        values |= {"baris": rows[(number - 1) * _PAGE_SIZE : number * _PAGE_SIZE], "halaman": number, "akhir": last}
        values |= {"uang": MONEY, "kelompok": GROUPINGS, "sebab": REASONS, "nama_kelompok": name_group}
        values |= {"pph": sum_pph(recap.pembayaran), "denda": sum_fines(recap.pembayaran)}
        return page(request, "rekap.html", rekap=recap, salah=None, daftar=None if menurut else daftar, **values)
    return page(request, "rekap.html", 422, rekap=None, salah=refusal.problems[0], **values)
