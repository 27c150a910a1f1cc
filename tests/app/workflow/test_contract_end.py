"""A contract states one term, and its payments end."""

from datetime import date

import pytest

from pbj_rules.app.packages.work import find_work
from pbj_rules.app.stage_forms.form_day import FormDay
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.lint.linting import read_template
from pbj_rules.inputs.paper_keys import PaperKey
from tests.app.workflow.money import WHO, Story, contract
from tests.documents.reading_word import whole_text

# They precede every addendum, or are the contract itself.
BEFORE_ADDENDA = {"kontrak", "spk", "surat-pesanan", "sppbj", "spmk", "spp", "rancangan-kontrak"}
TERM = "90 (sembilan puluh) hari kalender, 1 Oktober 2026 sampai dengan 29 Desember 2026"
CHANCE = "30 (tiga puluh) hari kalender di luar masa pelaksanaan, sampai dengan 28 Januari 2027"
MAINTENANCE_END = date(2027, 2, 28)


def test_every_paper_that_prints_the_term_names_the_granted_days_apart():
    for paper in SHIPPED.files.keys() - BEFORE_ADDENDA:
        used = read_template(paper, SHIPPED).used
        assert "kontrak.selesai" not in used or "kontrak.hari_kesempatan" in used, paper


def test_the_granted_days_are_no_part_of_the_term(desk):
    story = Story(desk, contract("Pustu", 177_600_000, kind="konstruksi", start="2026-10-01", end="2026-12-29"))
    story.give_chance("2026-12-28", "2027-01-28")
    handover = story.hand_over("2027-01-12", 1)
    fine = story.add("perhitungan-denda", "2027-01-14")
    story.save()
    for paper in (fine, handover, "ba-pemeriksaan-hasil"):
        text = " ".join(whole_text(desk.download(story.id, paper)).split())
        assert TERM in text
        assert CHANCE in text
    assert "(kesempatan 30 hari; masa pelaksanaan tetap)" in read_paper(story, "adendum-kontrak")


def test_the_handover_of_goods_names_both_last_days(desk):
    story = Story(desk, contract("Rak", 111_000_000, start="2026-10-01", end="2026-12-01"))
    story.give_chance("2026-11-30", "2026-12-21")
    handover = story.hand_over("2026-12-10", 1)
    story.save()
    told = "berakhir pada 1 Desember 2026, dan kesempatan diberikan sampai dengan 21 Desember 2026 dengan denda"
    assert told in read_paper(story, handover)


def test_an_extension_is_part_of_the_term(desk):
    story = Story(desk, contract("Pustu", 177_600_000, kind="konstruksi", start="2026-10-01", end="2026-12-19"))
    story.record("adendum-kontrak", "2026-12-10", sebab="perubahan jadwal", selesai_baru="2026-12-29")
    story.give_chance("2026-12-28", "2027-01-28")
    fine = story.add("perhitungan-denda", "2027-01-14")
    story.save()
    text = " ".join(whole_text(desk.download(story.id, fine)).split())
    assert TERM in text
    assert CHANCE in text


@pytest.fixture
def paid_works(desk):
    """Works that are handed over and paid, less their retention."""
    story = Story(desk, contract("Aula", 166_500_000, kind="konstruksi"))
    story.issue(story.hand_over("2026-09-01", 1))
    story.pay("2026-09-02")
    story.fill({"alasan.serah-terima-akhir-terlalu-cepat": "Gedung segera dipakai"})
    return story


def find_retention(story):
    tasks = find_work(story.desk.package(story.id)).tasks
    return next(task for task in tasks if task.judul == "Pembayaran retensi")


def test_after_an_early_final_handover_the_retention_waits_for_its_day(desk, paid_works):
    paid_works.issue(paid_works.add("bast-akhir", "2026-10-01", perbaikan=[]))
    assert (find_retention(paid_works).mulai, find_retention(paid_works).jumlah) == (MAINTENANCE_END, 8_325_000)
    package = desk.drafts.add(paid_works.id, WHO, "ba-pembayaran.2")
    payment, today = PaperKey("ba-pembayaran", 2), date(2026, 10, 5)
    assert FormDay(package, [payment], today, today).waits[payment].day == MAINTENANCE_END


def test_it_waits_without_a_day_while_a_repair_is_open(paid_works):
    repairs = [{"uraian": "Atap bocor", "selesai": False}]
    paid_works.issue(paid_works.add("bast-akhir", "2026-10-01", perbaikan=repairs))
    assert find_retention(paid_works).menunggu


def test_a_payment_of_nothing_asks(desk, paid_works):
    paid_works.add("ba-pembayaran", "2026-10-02")
    assert "tidak membayar apa pun" in paid_works.list_findings()["retensi-dibayar-tanpa-jaminan"]
    goods = Story(desk, contract("Rak", 111_000_000))
    goods.hand_over("2026-09-01", 1)
    goods.pay("2026-09-02")
    goods.add("ba-pembayaran", "2026-09-03")
    assert "pembayaran-nihil" in goods.list_findings()


def test_a_partly_returned_retention_is_named_as_such(paid_works):
    handover = paid_works.add("bast-akhir", "2027-03-01", perbaikan=[], nilai_dikembalikan=8_000_000)
    payment = paid_works.add("ba-pembayaran", "2027-03-02")
    paid_works.save()
    assert "Dari Rp8.325.000,00 yang ditahan, sisanya sebesar Rp325.000,00" in read_paper(paid_works, handover)
    assert "Pembayaran ke-2, yaitu retensi, atas" in read_paper(paid_works, payment)


def read_paper(story, paper):
    return " ".join(whole_text(story.desk.download(story.id, paper)).split())
