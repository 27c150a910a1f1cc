"""Shared papers follow the method: its officer, its contract form and its guarantee."""

import re

import pytest

from pbj_rules.runtime.resources import samples_directory
from tests.documents.reading_word import every_text
from tests.support.internals import get_view
from tests.support.office_fixtures import example_as_office  # noqa: F401
from tests.support.yaml_files import load_yaml

CONTRACTS = {"spk", "kontrak", "surat-pesanan"}


def make_case(price=150_000_000, day="2026-10-01", **package):
    return {
        "kasus": "uji",
        "sop": "pelaksanaan-kontrak",
        "tanggal": day,
        "paket": {"nama": "Kursi", "metode": "penunjukan-langsung", "jenis": "barang", "pagu": price, "hps": price}
        | {"perangkat_daerah": "Dinas Kesehatan", **package},
        "penyedia": [{"nama": "CV Contoh", "penawaran": {"harga": price}}],
        "fakta": dict.fromkeys(("hasil_disetujui", "anggaran_tersedia", "hasil_sesuai"), True),
    }


def read_paper(office, case, paper):
    return every_text(office.prepare(case).render([paper])[0].content).replace("\xa0", " ")


@pytest.mark.parametrize(
    ("kind", "day", "limit"),
    [
        ("barang", "2026-10-01", 200_000_000),
        ("konsultansi", "2026-10-01", 100_000_000),
        ("konstruksi", "2025-04-29", 200_000_000),
        ("konstruksi", "2025-04-30", 400_000_000),
    ],
)
def test_contract_and_payment_are_made_without_being_typed(office, kind, day, limit):
    for price, form in ((limit, "spk"), (limit + 1, "kontrak")):
        papers = [one.id for one in get_view(office.prepare(make_case(price, day, jenis=kind))).productions]
        assert CONTRACTS.intersection(papers) == {form}
        assert papers[-3:] == ["bast-pertama" if kind == "konstruksi" else "bast", "penyerahan-ke-pa", "ba-pembayaran"]


@pytest.mark.parametrize(("day", "status"), [("2021-02-01", "menunggu"), ("2021-02-02", "selesai")])
def test_administrative_inspection_ends_in_2021(office, day, status):
    assert office.prepare(make_case(day=day)).result.status == status


@pytest.mark.parametrize(
    ("price", "kind", "amounts"),
    [
        (200_000_000, "barang", []),
        (239_999_999, "barang", ["15.000.000"]),
        (240_000_000, "barang", ["12.000.000"]),
        (240_000_000, "konsultansi", []),
    ],
)
def test_sppbj_asks_for_the_guarantee_when_due(office, price, kind, amounts):
    text = read_paper(office, make_case(price, jenis=kind, pagu=300_000_000, hps=300_000_000), "sppbj")
    assert re.findall(r"Jaminan Pelaksanaan sebesar Rp ?([0-9.]+)", text) == amounts


@pytest.mark.parametrize(("price", "team"), [(200_000_000, False), (200_000_001, True)])
def test_refusal_and_pact_name_the_conducting_officer(office, price, team):
    case = make_case(price, kelompok_kerja="Kelompok Kerja Pemilihan 1")
    case |= {"fakta": {"hasil_disetujui": False}, "isian": {"pakta-integritas": {}}}
    for paper in ("keputusan-reviu-hasil", "pakta-integritas"):
        text = read_paper(office, case, paper)
        assert ("Kelompok Kerja" in text, "Pejabat Pengadaan" in text) == (team, not team)
        assert not re.search("(?i)tender|sanggah", text)


@pytest.mark.parametrize(("volumes", "derived"), [(["40 unit"], True), (["7 unit"], False), (["40 unit"] * 2, False)])
def test_unit_price_is_derived_only_where_it_is_certain(office, volumes, derived):
    case = make_case() | {"isian": {"hps": {"rincian": [{"uraian": "Kursi", "volume": one} for one in volumes]}}}
    text = read_paper(office, case, "spk")
    assert ("3.750.000" in text, "harga satuan" in text.partition("Nilai SPK")[0]) == (derived, not derived)


def test_spk_sample_cites_its_own_papers_and_no_tender(office):
    case = load_yaml((samples_directory() / "pelaksanaan-kontrak/surat-perintah-kerja.yaml").read_text("utf-8"))
    prepared = office.prepare(case)
    texts = {one.id: every_text(one.content).replace("\xa0", " ") for one in prepared.render(final=True)}
    assert not prepared.findings
    assert not re.search("(?i)pokja|kelompok kerja|tender|sanggah", " ".join(texts.values()))
    assert "027/66/UND/PBJ/VII/2020 tanggal 1 Juli 2020" in texts["spk"]
    assert "027/70/BAHPL/PBJ/VII/2020 tanggal 10 Juli 2020" in texts["spk"]
    assert "Surat Perintah Kerja Nomor 600/185" in texts["bast"]
    assert len(prepared.review()) == len(texts)
