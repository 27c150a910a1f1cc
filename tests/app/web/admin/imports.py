"""Tables to import, and the requests that import them."""

from __future__ import annotations

import io
from typing import Any

from lxml import html
from openpyxl import Workbook
from starlette.testclient import TestClient

from pbj_rules.app.admin.importing import import_packages
from pbj_rules.runtime.jobs import ignore_progress
from tests.app.workflow.money import WHO

SIRUP = """sep=;
Rencana Umum Pengadaan Kabupaten Contoh;;;;;;;
;;;;;;;
No.;Kode RUP;Nama Paket;Total Pagu (Rp);Satuan Kerja;Jenis Pengadaan;Sumber Dana;Waktu Pemilihan
(1);(2);(3);(4);(5);(6);(7);(8)
1;45000001;"Rehabilitasi Gedung Contoh; tahap I";Rp 1.250.000.000,00;Dinas Contoh;Pekerjaan Konstruksi;APBD;April 2020
2;45000002;Pengadaan Meja Contoh;850.000;Dinas Contoh;Barang;APBD;Mei 2020
3;45000003;Pengawasan Gedung Contoh;belum tahu;Dinas Contoh;Jasa Konsultansi;APBD;Mei 2020
;;Jumlah;1.350.850.000;;;;
"""
CASE = {"kasus": "gedung", "sop": "prakualifikasi", "tanggal": "2020-04-01"}


def workbook(*rows: tuple[Any, ...]) -> bytes:
    book, file = Workbook(), io.BytesIO()
    for row in rows:
        book.active.append(row)
    book.save(file)
    return file.getvalue()


def fields(page: str) -> dict[str, list[str]]:
    """What a browser sends of the form that shows what would come."""
    (form,) = html.fromstring(page).xpath("//form[.//input[@name='unggahan']]")
    sent: dict[str, list[str]] = {}
    for name, value in form.form_values():
        sent.setdefault(name, []).append(value or "")
    return sent


def shown(program: TestClient, address: str, table: str | bytes) -> str:
    sent = {"files": {"berkas": ("tabel", table)}} if isinstance(table, bytes) else {"data": {"tabel": table}}
    answer = program.post(address, **sent)
    assert answer.status_code == 200, answer.text
    return answer.text


def take(program: TestClient, address: str, table: str | bytes, how: str = "baru") -> None:
    taken = program.post(address, data=fields(shown(program, address, table)) | {"ambil": how}, follow_redirects=False)
    assert taken.status_code == 303, taken.text


def begun(program: TestClient, **more: Any) -> str:
    return f"/paket/{program.post('/api/kasus', json=CASE | more).json()['id']}"


def finish(program, started, owner):
    address = started.headers["location"]
    program.app.state.jobs.find(owner, address.rpartition("/")[2]).outcome.exception(60)
    return program.get(address, follow_redirects=False)


def run_import(desk, table, take="semua", **answers):
    return import_packages(desk, table.encode(), WHO, take, ignore_progress, **answers)
