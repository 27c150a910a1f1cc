"""The history shows legal verdicts, and a remark names the block that was printed."""

import pytest
from lxml.html import fromstring

from tests.app.records.paper_review.steps import log_in, propose, sign
from tests.app.web.forms import load_sample


def list_verdicts(client):
    page = client.get("/paket/1/riwayat")
    assert page.is_success
    entries = fromstring(page.text).find_class("putusan-hukum")
    return [" ".join(entry.text_content().split()) for entry in entries]


@pytest.mark.usefixtures("hps")
def test_the_history_shows_verdicts_on_the_package_and_on_a_paper(desk, client):
    desk.sign(1, "Sari", desk.review(1).seal, agreed=True, note="Sudah dibaca")
    sign(desk, "hps", agreed=False, who="Budi")
    returned, approved = list_verdicts(client)
    assert approved.startswith("Sari 1 Des")
    assert approved.endswith("Tinjauan hukum: paket disetujui Catatan: Sudah dibaca")
    assert returned.startswith("Budi")
    assert f"Tinjauan hukum: {desk.package(1).names.paper('hps')} dikembalikan" in returned


@pytest.mark.usefixtures("hps")
def test_a_reader_from_whom_secrets_are_withheld_sees_the_verdict_without_its_note(desk, client):
    sign(desk, "hps")
    desk.accounts.separate_duties("administrator")
    assert desk.as_account("bendahara").package(1).withheld
    log_in(client, desk, "bendahara")
    (verdict,) = list_verdicts(client)
    assert "disetujui" in verdict
    assert "Sudah dibaca" not in verdict


def test_a_remark_names_the_block_that_the_paper_prints(desk):
    desk.begin(load_sample("pengadaan-langsung/spk-lengkap-barang"), "Staf")
    point = propose(desk, "spk", "Bila Penyedia <lalai>", "alpa")
    described = str(point.to_dict())
    assert "blok/syarat_umum" in described
    assert "syarat_pesanan" not in described
