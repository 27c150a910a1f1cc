"""A program that embeds the library gets what it asked for, and nothing of another case."""

import asyncio
import json
import pickle
from collections.abc import Mapping
from contextlib import suppress

import attrs
import pytest

from pbj_rules import Desk, InputError, Office, missing, why_not, with_values
from pbj_rules.office.model import get_parts
from tests.app.offices import borrow_office
from tests.support.reviewer import load_short_case

TENDER = {
    "kasus": "a",
    "sop": "tender-seleksi",
    "tanggal": "2020-04-01",
    "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 3},
}
AUDITOR = {
    "kasus": "b",
    "sop": "registrasi-auditor",
    "tanggal": "2020-04-01",
    "fakta": {"berkas_lengkap": True, "sudah_pelatihan": True},
}


@pytest.fixture
def desk(tmp_path_factory):
    with borrow_office(tmp_path_factory) as office:
        yield Desk(lambda: office, get_parts(office).now)


def spoil(value):
    """Write into everything that can be reached, wherever that is allowed."""
    if attrs.has(type(value)):
        parts = [getattr(value, one.name) for one in attrs.fields(type(value)) if not one.name.startswith("_")]
    else:
        parts = list(value.values()) if isinstance(value, Mapping) else value if isinstance(value, list | tuple) else []
    for part in list(parts):
        spoil(part)
    with suppress(TypeError):
        if isinstance(value, Mapping):
            for key in [*value, "jenis"]:
                value[key] = "rusak"
        elif isinstance(value, list):
            value.append("rusak")


@pytest.mark.parametrize("case", [TENDER, AUDITOR, load_short_case()], ids=["waiting", "decided", "filled"])
def test_writing_into_a_case_or_result_changes_no_other(case):
    office = Office.open()
    expected = office.evaluate(case).to_json(), office.engine.read(case).to_dict()
    spoil(office.evaluate(case))
    spoil(office.evaluate(case).to_dict())
    spoil(office.engine.read(case))
    assert (Office.open().evaluate(case).to_json(), Office.open().engine.read(case).to_dict()) == expected


def test_a_case_is_writable_and_a_result_can_be_dumped():
    case = Office.open().engine.read(TENDER)
    case.paket["jenis"] = "barang"
    assert case.to_dict()["paket"] == {"jenis": "barang"}
    result = Office.open().evaluate(AUDITOR)
    period = next(one for one in result.keputusan if one.id == "masa-audit")
    assert json.loads(json.dumps(period.hasil))["masa_audit_selesai"] == "2020-05-01"
    assert pickle.loads(pickle.dumps(result)) == result


def test_neighbouring_calls_take_the_same_arguments():
    office = Office.open()
    assert missing(office, TENDER) == missing(office.engine, TENDER)
    assert why_not(office, AUDITOR, "masa-audit=default-30-hari").wanted.nilai == "default-30-hari"
    assert with_values(office.engine.read(TENDER), {"paket.jenis": "barang"})["paket"] == {"jenis": "barang"}
    assert len(repr(office.render(AUDITOR)[0])) < 120


def test_a_paper_that_is_not_due_says_what_the_case_waits_for():
    with pytest.raises(InputError, match=r"masih menunggu `paket\.") as refused:
        Office.open().render(TENDER, only=["bahp"])
    assert "maksudnya" not in str(refused.value)


def test_a_removed_row_with_a_later_one_warns(desk):
    bidders, change = {"penyedia": [{"nama": one} for one in "ABCD"]}, {"penyedia[1]": None, "penyedia[2].nama": "X"}
    with pytest.warns(UserWarning, match=r"sebelum `penyedia\[1\]` dihapus"):
        assert [one["nama"] for one in with_values(bidders, change)["penyedia"]] == ["X", "C", "D"]
    desk.begin(TENDER | bidders, "Sari")
    assert any("sebelum `penyedia[1]` dihapus" in one for one in desk.fill(1, "Sari", change).moved)
    assert desk.fill(1, "Sari", {"penyedia[2]": None, "penyedia[1].nama": "Y"}).moved == ()


@pytest.mark.parametrize(
    "place", ["paket.lokasii", "isian.hpss", "isian.hps.rincian[1].uraiann", "fakta.jumlah_penawar", "pakett"]
)
def test_a_misspelt_removal_warns(desk, place):
    desk.begin(TENDER, "Sari")
    unchanged = desk.fill(1, "Sari", {place: None})
    assert f"`{place}` tidak dikenal" in " ".join(unchanged.moved)
    assert unchanged.revision == 1
    assert (
        desk.fill(1, "Sari", dict.fromkeys(["paket.lokasi", "paket.jenis", "isian.hps", "isian.hps.nomor"])).moved == ()
    )


@pytest.mark.parametrize("in_loop", [False, True])
def test_an_async_callback_is_run(desk, in_loop):
    heard = []

    async def listen(event):
        await asyncio.sleep(0)
        heard.append(event.kasus)

    async def begin():
        desk.begin(TENDER, "Sari")

    stop = desk.on_event(listen)
    try:
        asyncio.run(begin()) if in_loop else desk.begin(TENDER, "Sari")
    finally:
        stop()
    assert heard == [1]


def test_a_correction_in_the_file_of_a_stored_package_is_saved_and_issued(desk):
    case = load_short_case()
    desk.begin(case, "Sari")
    number = desk.issue(1, "Sari", "hps").nomor
    assert any(one.kode for one in desk.attachments.list_slots(1))
    correction = {"isian.hps.koreksi": {"nomor": number, "sebab": "Salah tulis"}, "isian.hps.tanggal": "2020-07-08"}
    with pytest.raises(InputError, match="berbeda"):
        Office(desk.office()).render(with_values(case, correction | {"paket.lokasi": "Juai"}), only=["hps"], final=True)
    (paper,) = Office(desk.office()).render(with_values(case, correction), only=["hps"], final=True)
    assert paper.nomor != number
    assert desk.download(1, "hps") == paper.content
    assert desk.package(1).pending == ()
