"""What a paper takes from a plan, a copy or a default is on the screen before it is issued."""

from lxml import html

from tests.journeys.guesses.cases import WHO, order, purchase
from tests.journeys.guesses.stage import Stage

EXEMPTION = "surat keterangan bebas"


def test_the_purchase_screen_unfolds_what_it_takes_from_a_plan(desk, client):
    about = {"nama": "Alat tulis", "jenis": "barang", "pagu": 9_000_000, "kegiatan": "Kegiatan Lama"}
    plan = desk.begin({"kasus": "rencana", "sop": "proses-utama", "tanggal": "2026-12-01", "paket": about}, WHO)
    page = html.fromstring(client.get(f"/belanja?rencana={plan.id}").text)
    (shown,) = page.xpath("//details[@open]//input[@name='paket.kegiatan']/@placeholder")
    assert "Kegiatan Lama" in shown


def test_the_check_page_states_the_terms_of_payment(desk, client):
    package = desk.begin(order({"isian.ba-pembayaran.perlakuan_pph": EXEMPTION}), WHO)
    stage = Stage(client, package.id, package.produced)
    stage.press("terbitkan", value="periksa")
    assert stage.page.xpath("//*[@id='periksa']")
    for term in (EXEMPTION, "sekaligus", "LS"):
        assert term in stage.text


def test_a_copy_says_which_values_were_another_firms(desk, client):
    earlier = desk.begin(purchase({"isian.kuitansi.perlakuan_pph": EXEMPTION}), WHO)
    copy = desk.copy(earlier.id, WHO, "Salinan")
    desk.fill(copy.id, WHO, {"paket.pagu": 9_000_000, "fakta.katalog_elektronik": "tidak-tersedia"})
    page = Stage(client, copy.id, ["kuitansi"]).page
    assert "penyedia atau pembayaran paket lain" in page.get_element_by_id("ket-isian.kuitansi.perlakuan_pph").text
