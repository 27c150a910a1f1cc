"""The papers of construction works: what they compute from the contract, its addenda and the papers before them."""

from __future__ import annotations

from datetime import date
from pathlib import Path
from typing import Any

import pytest

from tests.documents.conftest import Render, text_of_paper
from tests.support.answering import answer_case
from tests.support.yaml_files import load_yaml

ROAD = Path("samples/proses-utama/pengadaan-lengkap-jalan.yaml")


@pytest.fixture
def road() -> dict[str, Any]:
    case: dict[str, Any] = load_yaml(ROAD.read_text(encoding="utf-8"))
    return case


def test_the_first_addendum_takes_the_volumes_that_were_measured(road: dict[str, Any], render: Render) -> None:
    text = text_of_paper(render(road, final=True), "adendum-kontrak")
    assert "Rp2.768.700.000,00" in text
    assert "Rp2.795.100.000,00" in text
    assert "100,95% dari nilai kontrak awal" in text
    assert "Mobilisasi" not in text  # its volume is as it was


def test_days_lost_to_a_flood_prolong_the_contract_within_its_bond(road: dict[str, Any], render: Render) -> None:
    papers = render(road, final=True)
    assert "10 (sepuluh) hari kalender" in text_of_paper(papers, "ba-keadaan-kahar")
    second = text_of_paper(papers, "adendum-kontrak", 2)
    assert "17 Oktober 2020 (bertambah 10 hari)" in second
    assert "Jaminan pelaksanaan berlaku sampai dengan 21 Oktober 2020" in second


@pytest.mark.parametrize(("reason", "days"), [("perubahan jadwal", 5), ("pemberian kesempatan", 20)])
def test_a_last_chance_gives_time_but_no_freedom_from_the_fine(
    reason: str, days: int, road: dict[str, Any], render: Render
) -> None:
    """The contract ends on 7 October, the works are handed over on 27 October."""
    isian = road["isian"]
    isian["adendum-kontrak"] = {
        "nomor": "1",
        "tanggal": date(2020, 10, 1),
        "sebab": reason,
        "justifikasi": "jadwal baru",
        "selesai_baru": date(2020, 10, 22),
    }
    isian["ba-pemeriksaan-hasil"] |= {"permohonan_tanggal": date(2020, 10, 27), "tanggal": date(2020, 10, 28)}
    isian["perhitungan-denda"] = {"nomor": "2", "tanggal": date(2020, 10, 30)}
    assert f"{days} hari" in text_of_paper(render(road), "perhitungan-denda")


def test_the_maintenance_and_its_retention_follow_the_contract_as_amended(road: dict[str, Any], render: Render) -> None:
    papers = render(road, final=True)
    first, last = (text_of_paper(papers, kind) for kind in ("bast-pertama", "bast-akhir"))
    assert "delapan puluh) hari kalender setelah tanggal 16 Oktober 2020, yaitu sampai dengan 14 April 2021" in first
    assert "Rp139.755.000,00" in first
    assert "membayarkan retensi kepada Penyedia sebesar Rp139.755.000,00" in last
    assert "bast" not in {paper.id for paper in papers}


def test_repairs_that_are_not_done_keep_the_retention_back(road: dict[str, Any], render: Render) -> None:
    road["isian"]["bast-akhir"]["perbaikan"][1]["selesai"] = False
    text = text_of_paper(render(road), "bast-akhir")
    assert "belum melaksanakan semua kewajibannya" in text
    assert "membayarkan retensi" not in text


def test_a_contract_is_ended_after_a_notice_that_names_its_warnings(road: dict[str, Any], render: Render) -> None:
    isian = road["isian"]
    warning = isian["surat-peringatan"] | {"batas": date(2020, 8, 19)}
    isian["surat-peringatan"] = [warning | {"nomor": f"SP-{day}", "tanggal": date(2020, 8, day)} for day in (1, 9, 14)]
    isian["pemutusan-kontrak"] = [
        {
            "nomor": "P-1",
            "tanggal": date(2020, 8, 20),
            "sebab": "tiga surat peringatan",
            "uraian": "Alat tidak didatangkan",
        },
        {"nomor": "P-2", "tanggal": date(2020, 9, 4)},
    ]
    road["alasan"] = {**road.get("alasan", {}), "diterima-sesudah-gagal": "Berkas uji ini juga memuat serah terimanya"}
    # Its payments and its final handover contradict the termination too.
    papers = render(answer_case(road, lambda case: render(case, final=True)), final=True)
    assert "peringatan ketiga" in text_of_paper(papers, "surat-peringatan", 3)
    notice, end = (text_of_paper(papers, "pemutusan-kontrak", number) for number in (1, 2))
    assert "yaitu tanggal 3 September 2020" in notice
    assert "Nomor SP-14" in notice
    assert "pemberitahuan kami Nomor P-1 tanggal 20 Agustus 2020" in end
    assert "Penyedia gagal memperbaiki kinerjanya setelah mendapat tiga kali surat peringatan. Alat tidak" in end
    assert "Rp138.435.000,00" in end  # the performance bond
