"""A package that began midway goes on to payment as the same package."""

from datetime import UTC, datetime

import pytest
from attrs import evolve

from tests.app.packages_in_work import WHO, list_pending
from tests.app.stage_forms.stages import ANSWERS, BIDDERS, Screen
from tests.app.web.forms import load_bidders, open_form, read_alert

STARTS = ("persiapan-pemilihan", "prakualifikasi", "tender-seleksi")
LAWS = ("perbup-balangan-21-2020", "berlaku")
SMOOTH = ANSWERS | {"jumlah_*": "3"}


@pytest.fixture
def desk(desk):
    return evolve(desk, now=lambda: datetime(2026, 12, 25, tzinfo=UTC))


def begin(desk, sop, law):
    about = load_bidders(0)["paket"] | {"jenis": "barang", "pagu": 400_000_000, "hps": 333_000_000}
    about |= {"tahun_anggaran": 2026, "sumber_dana": "APBD", "metode_pemilihan": None}
    desk.begin({"kasus": "tengah", "sop": sop, "regulasi": law, "tanggal": "2026-08-03", "paket": about}, WHO)


def answer_all(desk, client):
    while desk.package(1).questions:
        answered = Screen(client, client.get("/paket/1")).answer(SMOOTH)
        assert answered.status == 200, read_alert(answered)


def work(client):
    """Fill in and issue every paper, and answer every question."""
    screen, before = open_form(client), None
    while screen.has("tahap") or screen.has("pertanyaan"):
        assert (screen.status, screen.text == before) == (200, False), screen.text
        before = screen.text
        if screen.page.xpath("//button[@name='terbitkan']") or not screen.has("pertanyaan"):
            screen = screen.send(typed=screen.fill({"tempel:penyedia": BIDDERS}))
        else:
            screen = screen.answer(SMOOTH)


def go_on(client):
    assert "Lanjutkan ke" in client.get("/paket/1").text
    assert "Lanjutkan ke" not in client.post("/paket/1/berlanjut").raise_for_status().text


@pytest.mark.parametrize("law", LAWS)
@pytest.mark.parametrize("sop", [*(pytest.param(one, marks=pytest.mark.lama) for one in STARTS[:-1]), STARTS[-1]])
def test_a_case_ends_with_its_sop_until_it_is_told_to_go_on(desk, program, sop, law):
    begin(desk, sop, law)
    answer_all(desk, program)
    ended = desk.package(1).result
    assert (ended.status, {row.partition("/")[0] for row in ended.jalur}) == ("selesai", {sop})
    go_on(program)
    answer_all(desk, program)
    package = desk.package(1)
    assert package.result.status == "selesai"
    assert {"bahp", "sppbj", "bast", "ba-pembayaran"} <= package.produced.keys()
    assert "hps" not in package.produced


@pytest.mark.lama
@pytest.mark.sample(1)
@pytest.mark.parametrize("law", LAWS)
@pytest.mark.parametrize("sop", [STARTS[0], pytest.param(STARTS[1], marks=pytest.mark.past_fault), STARTS[2]])
def test_going_on_to_payment_corrects_no_issued_paper(desk, program, sop, law):
    begin(desk, sop, law)
    work(program)
    early = {one.id: desk.download(1, one.id) for one in desk.package(1).papers}
    go_on(program)
    assert list_pending(desk, 1) == []
    work(program)
    (package,) = desk.packages()
    assert (package.result.status, list_pending(desk, 1)) == ("selesai", [])
    assert "ba-pembayaran" in package.produced
    assert {one.keadaan for one in package.papers} == {"terbit"}
    assert {paper: desk.download(1, paper) for paper in early} == early
