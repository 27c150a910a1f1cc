"""In Chromium: lawful packages go through the stage form to their last papers, without a refusal."""

from datetime import UTC, datetime

import pytest

from tests.app.web import laptop_tender as tender
from tests.app.web.small_purchase import CATALOGUE_VALUES
from tests.app.web.stage_clerk import StageClerk

pytestmark = [pytest.mark.needs("Chromium"), pytest.mark.lama]

BIDDERS = "\n".join(map("\t".join, (("Nama", "Harga penawaran"), *tender.BIDDERS)))
TENDER_VALUES = {
    "penyedia[2].wakil.nama": "Joko Bayu",
    "penyedia[3].wakil.nama": "Kiki Candra",
    **tender.VALUES,
    "tempel:penyedia": BIDDERS,
    "*.penawaran.tanggal": "9/2/2027",
    "*.permohonan_tanggal": "12/4/2027",
    "isian.bast.tanggal": "14/4/2027",
    "penyedia[2].alamat": "Jalan Damar 5, Sukarimba",
    "penyedia[3].alamat": "Jalan Ulin 7, Sukarimba",
}
# Asked instead of guessed. A package may need three such answers; these are counted apart from the other values.
ASKED_OUTRIGHT = ["penyedia[1].pkp", "isian.bast.tanggal"]


def check_entered(clerk, most):
    assert [name for name in clerk.entered if name in ASKED_OUTRIGHT] == ASKED_OUTRIGHT
    others = [name for name in clerk.entered if name not in ASKED_OUTRIGHT]
    assert len(others) <= most, others


class TenderClerk(StageClerk):
    """Answers by the fact's name, and otherwise says yes or accepts the proposed answer."""

    def answer_question(self):
        form = self.page.locator('form[action$="/jawaban"]')
        answer = tender.ANSWERS.get(form.locator('[name="fakta"]').input_value())
        if answer is None and not form.locator(".ya-tidak").count():
            self.follow(form.locator("button.utama"))
            return
        self.answers = {"": answer or "ya"}
        super().answer_question()


@pytest.mark.clock(datetime(2027, 6, 30, 9, tzinfo=UTC))  # the clerk records work that is finished
def test_a_tender_reaches_its_last_paper(page):
    clerk = TenderClerk(page, TENDER_VALUES, {})
    clerk.begin(tender.PACKAGE | {"Tanggal mulai": "4/1/2027"})
    clerk.choose_method("tender")
    while "ba-pembayaran" not in clerk.issued:
        assert clerk.take_step()
    assert clerk.checks == 10
    check_entered(clerk, 81)
    clerk.values |= {"*.ada": "ya", "*": "Contoh"}
    clerk.work()
    assert "Tidak ada naskah yang menunggu terbit" in page.inner_text("main")
    assert clerk.refusals == []


def test_an_order_reaches_payment(page):
    values = {"*].jumlah": "", "*.kuantitas": "100", "*.satuan": "rim"} | CATALOGUE_VALUES
    clerk = StageClerk(page, values, {"katalog elektronik": "tersedia", "?": "ya"})
    clerk.begin({"Nama paket": "Kertas", "Perangkat daerah": "Dinas Kesehatan", "Barang": True, "Pagu": "350 juta"})
    clerk.choose_method("e-purchasing")
    clerk.work()
    assert clerk.issued[-1] == "ba-pembayaran"
    assert (clerk.refusals, clerk.checks) == ([], 3)
    check_entered(clerk, 44)
