"""What a plan line has left after cancellations, and receipts that pass a tax threshold only together."""

from typing import NamedTuple

import pytest

from tests.app.web.forms import open_form
from tests.app.web.pages import words_of
from tests.app.web.workflow.purchases import FIRST, PAPERS, Screen, draw, list_issued, plan, row
from tests.app.workflow.money import WHO, Story, purchase
from tests.support.answering import ANSWER, UNCONFIRMED
from tests.support.desk_fixtures import desk_for_purchases  # noqa: F401
from tests.support.trials import subset

SPLIT = "transaksi yang dipecah"


class Told(NamedTuple):
    questions: list[str]
    warnings: str


def read_line(client, line):
    return words_of(client.get(f"/paket/{line}").text, "rencana")


def draft(client, line, price):
    return int(draw(client, line, price).send("konsep").answer.url.path.split("/")[2])


def issue_by_program(client, number, papers=PAPERS):
    """Issue each paper after answering what it asks. Return those questions and the warnings."""
    questions, warnings = [], []
    for paper in papers:
        route = f"/api/kasus/{number}/naskah/{paper}/terbit"
        answer = client.post(route)
        if problems := answer.json().get("kesalahan"):
            assert {problem["kode"] for problem in problems} == {UNCONFIRMED}, problems
            questions += (problem["pesan"] for problem in problems)
            client.patch(f"/api/kasus/{number}", json={problem["tempat"]: ANSWER for problem in problems})
            answer = client.post(route)
        warnings += answer.raise_for_status().json().get("peringatan", ())
    return Told(questions, " ".join(warnings))


@pytest.mark.parametrize(("paid", "spent"), subset([(True, 9), (False, 0), (None, 9)], [(True, 9)]))
def test_a_cancelled_purchase_counts_as_in_the_recap(desk, program, paid, spent):
    line = plan(desk, 10_000_000)
    desk.closing.cancel(draw(program, line, "9.000.000").issue(), WHO, "Selesai", paid=paid)
    assert desk.recap.read(2026).jumlah.bruto == spent * 1_000_000
    assert f"Sisa Rp{10 - spent}.000.000,00" in read_line(program, line)
    again = draw(program, line, "9.000.000").send("terbit")
    assert ("melebihi sisa rencana, Rp1.000.000,00" if spent else "naskah terbit") in again.text
    assert desk.recap.read(2026).jumlah.bruto == 9_000_000


@pytest.mark.lama
def test_a_program_is_asked_about_what_a_cancelled_purchase_spent(desk, program):
    line = plan(desk, 10_000_000)
    second = draft(program, line, "1.000.000")
    desk.closing.cancel(draw(program, line, "9.000.000").issue(), WHO, "Selesai", paid=True)
    desk.fill(second, WHO, {"paket.pagu": 9_000_000, "isian.nota-pesanan.rincian[1].harga_satuan": 9_000_000})
    (question,) = issue_by_program(program, second, PAPERS[:1]).questions
    assert "melebihi sisa rencana, Rp1.000.000,00" in question


@pytest.mark.lama
def test_reopening_a_paid_purchase_does_not_count_it_twice(desk, program):
    line = plan(desk, 10_000_000)
    number = draw(program, line, "9.000.000").issue()
    desk.closing.cancel(number, WHO, "Selesai", paid=True)
    assert not desk.closing.reopen(number, WHO, "Salah klik").warnings
    assert "Sisa Rp1.000.000,00" in read_line(program, line)


def test_a_cancelled_line_has_nothing_left(desk, program):
    line = plan(desk, 10_000_000)
    number = draft(program, line, "4.000.000")
    assert "tidak bersisa" in " ".join(desk.closing.cancel(line, WHO, "Anggaran dihapus").warnings)
    assert "Sisa Rp0,00" in read_line(program, number)
    assert "sudah dibatalkan" in open_form(program, number=number).send("terbitkan").text
    assert not list_issued(desk, number)
    (question,) = issue_by_program(program, number, PAPERS[:1]).questions
    assert "sudah dibatalkan" in question


@pytest.mark.lama
def test_both_receipts_of_an_order_count(desk, program):
    line = plan(desk, 10_000_000)
    screen = draw(program, line, "900.000").fill(row("Kertas", "10 dus", "900.000")).send("konsep")
    number = int(screen.answer.url.path.split("/")[2])
    part = {"isian.bast-pembelian.rincian[1].volume": "6 dus", "isian.kuitansi.jumlah_pembayaran": 5_400_000}
    desk.fill(number, WHO, part)
    issue_by_program(program, number)
    desk.fill(number, WHO, {f"isian.{paper}[2]": {"tanggal": "2026-12-22"} for paper in PAPERS[1:]})
    assert issue_by_program(program, number, ["bast-pembelian.2", "kuitansi.2"]) == Told([], "")
    assert "Sisa Rp1.000.000,00" in read_line(program, line)
    desk.closing.cancel(number, WHO, "Sisanya dikembalikan", paid={"kuitansi.1": True, "kuitansi.2": False})
    assert "Sisa Rp4.600.000,00" in read_line(program, line)


# ======== split receipts


def buy(desk, client, name, price, changes=None):
    """Issue a receipt whose order and handover were numbered elsewhere, and return what it was told."""
    numbers = {f"isian.{paper}.nomor": f"{name}/{paper}" for paper in PAPERS[:2]}
    case = purchase(name, price, numbers | (changes or {}), day="2026-12-21")
    return issue_by_program(client, desk.begin(case, WHO).id, ["kuitansi"])


def test_three_receipts_of_one_shop_and_day_are_asked_about_but_not_taxed(desk, program):
    first, second, third = (buy(desk, program, f"Kertas {number}", 2_100_000) for number in (1, 2, 3))
    assert [len(told.questions) for told in (first, second, third)] == [0, 1, 1]
    assert SPLIT not in first.warnings
    assert "Rp4.200.000,00" in second.warnings
    assert "Rp6.300.000,00" in third.warnings
    recap = desk.recap.read(2026)
    assert all(payment.nomor in third.warnings for payment in recap.pembayaran[:2])
    assert (recap.jumlah.ppn, recap.jumlah.pph) == (0, 0)


NO_PPN = {"penyedia[1].pkp": "tidak"}
PAIRS = [
    (1_110_000, 1_110_000, {}, False),  # exactly Rp2 million before PPN
    (1_110_000, 1_110_002, {}, True),
    (1_000_000, 1_220_000, {}, False),
    (1_220_000, 1_000_000, {}, False),
    (1_000_000, 1_000_000, NO_PPN, False),
    (1_000_000, 1_000_001, NO_PPN, True),
    (5_000_000, 500_000, {}, True),
    (5_000_000, 5_000_000, {}, False),  # both are taxed already
]


@pytest.mark.parametrize(("first", "second", "shop", "is_warned"), subset(PAIRS, PAIRS[1:4:2]))
def test_the_threshold_is_measured_before_ppn(desk, program, first, second, shop, is_warned):
    buy(desk, program, "Kertas", first, shop)
    told = buy(desk, program, "Tinta", second, shop)
    assert (SPLIT in told.warnings) is is_warned
    assert told.questions or not is_warned


OTHERS = [
    ({"isian.kuitansi.tanggal": "2026-12-22"}, False),
    ({"penyedia[1].nama": "Toko Lain", "penyedia[1].npwp": "00.222.333.4-735.000"}, False),
    ({"penyedia[1].nama": "CV. REKAAN JAYA", "penyedia[1].npwp": "0005556667735000"}, True),
    ({"penyedia[1].nama": "cv rekaan jaya", "penyedia[1].npwp": None} | NO_PPN, True),
]


@pytest.mark.parametrize(("changes", "is_warned"), OTHERS)
@pytest.mark.lama
def test_only_the_same_shop_and_day_add_up(desk, program, changes, is_warned):
    buy(desk, program, "Kertas", 2_100_000)
    assert (SPLIT in buy(desk, program, "Tinta", 1_900_000, changes).warnings) is is_warned


@pytest.mark.lama
def test_another_units_receipt_does_not_add_up(desk, program):
    buy(desk, program, "Kertas", 2_100_000)
    person = {"nama": "Nama Rekaan", "nip": "000000000000000901", "jabatan": "Pejabat", "pangkat": "Penata (III/c)"}
    officials = dict.fromkeys(("pa", "ppk", "pptk", "bendahara", "pejabat_pengadaan"), person)
    unit = {"paket.perangkat_daerah": "Dinas Pendidikan", "pejabat": officials}
    assert SPLIT not in buy(desk, program, "Tinta", 2_100_000, unit).warnings


@pytest.mark.lama
@pytest.mark.parametrize("paid", [True, False])
def test_a_cancelled_receipt_adds_up_if_it_was_paid(desk, program, paid):
    buy(desk, program, "Kertas", 2_100_000)
    desk.closing.cancel(1, WHO, "Salah pesan", paid=paid)
    assert (SPLIT in buy(desk, program, "Tinta", 2_100_000).warnings) is paid


@pytest.mark.lama
def test_the_purchase_screen_asks_before_the_second_receipt_is_issued(program):
    typed = FIRST | {"tempelan": ""} | row("Kertas", "1 dus", "2.100.000")
    Screen(program).fill(typed).issue()
    screen = Screen(program).fill(typed | {"paket.nama": "Kertas lagi"} | row("Kertas", "1 dus", "2.000.000"))
    assert SPLIT in screen.text
    screen.issue({screen.find_question("belanja-dipecah"): "Dua keperluan yang berlainan"})


def test_the_recaps_summary_includes_ppn(desk, program):
    Story(desk, purchase("Kertas", 3_330_000)).issue_purchase()
    summary = words_of(program.get("/rekap?tahun=2026").text, "menurut-jenis")
    assert summary == "PPN Rp330.000,00 · PPh 22 Rp45.000,00 · Denda Rp0,00"
