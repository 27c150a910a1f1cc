"""In Chromium: another district's first laptop tender, from an empty folder to payment.

Each typed text, chosen option, answered question and pasted cell counts as one value; so does a button that fills
something in. The office's set-up is counted apart. Navigating, issuing and confirming an early issue enter no value.
"""

import re

import pytest

from pbj_rules import Desk
from pbj_rules.office.setup import create_blank_office
from tests.app.web.application import KEY
from tests.app.web.clerk import KIND
from tests.app.web.laptop_tender import IN_JANUARY, PACKAGE, VALUES, TenderClerk, read_text
from tests.app.web.new_office import set_up_office
from tests.app.web.servers import serve

pytestmark = pytest.mark.needs("Chromium")


@IN_JANUARY
@pytest.mark.lama
def test_a_new_district_pays_its_first_tender_with_at_most_81_values(chromium, tmp_path):
    create_blank_office(tmp_path / "kantor")  # as `pbj serve` does with an empty folder
    desk = Desk.open(tmp_path / "kantor")
    with serve(desk) as address, chromium.new_context(base_url=address) as context:
        page = context.new_page()
        page.set_default_timeout(60_000)
        page.goto(f"/?kunci={KEY}")
        set_up = set_up_office(page)
        clerk = TenderClerk(page, VALUES, {})
        clerk.begin(PACKAGE)
        clerk.choose_method("tender")
        clerk.close_bids("17/2/2027")
        clerk.work()
    print(f"set-up {len(set_up)}, package {len(clerk.entered)}, papers {len(clerk.issued)}", clerk.entered)
    package = desk.package(1)
    assert {one.keadaan for one in package.papers} == {"terbit"}
    assert "147" in package.papers[0].nomor.split("/")
    texts = {name: read_text(desk.download(1, name)) for name in clerk.issued}
    for name, text in texts.items():
        uncited = re.sub(r"(?i)Peraturan Bupati Balangan", "", text)
        assert not re.findall(r"(?i).{0,40}(?:balangan|paringin|contoh|\.example|ambulans|bermotor|\bWITA)", uncited), (
            name
        )
    assert "Rp832.500.000" in texts["hps"]
    assert "17 Februari 2027" in texts["jadwal-pemilihan"]
    assert "17 Februari 2027" in texts["pengumuman-tender"]
    assert "Rp39.960.000" in texts["sppbj"]
    assert "Rp799.200.000" in texts["ba-pembayaran"]
    assert not [one for one in package.result.pemeriksaan if one.tingkat == "salah"]
    assert "katalog-belum-ditimbang" not in {one.id for one in package.result.pemeriksaan}
    assert clerk.entered.count(KIND) == 1
    assert len(clerk.entered) <= 81
