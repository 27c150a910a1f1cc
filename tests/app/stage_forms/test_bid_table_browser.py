"""A Pokja enters each bidder's result in the browser."""

import pytest
from playwright.sync_api import expect

from tests.app.stage_forms.awards import WHO
from tests.app.web.application import KEY
from tests.app.web.servers import serve
from tests.app.web.stage_clerk import StageClerk
from tests.documents.fields.bidders.tender import INPUTS, NAMES, load_award
from tests.documents.reading_word import whole_text
from tests.support.desk_fixtures import desk_with_award  # noqa: F401


@pytest.mark.needs("Chromium")
@pytest.mark.lama
def test_five_bidders_reach_the_right_winner_without_the_list_of_all_fields(chromium, desk):
    unanswered = dict.fromkeys(("fakta.jumlah_penawaran", "fakta.sebab_gagal", "daftar_hitam", "penyedia"))
    desk.begin(load_award(unanswered), WHO)
    values = {
        "tempel:penyedia": (INPUTS / "peserta.tsv").read_text("utf-8"),
        "penyedia[2].penawaran.memenuhi": "tidak",
        "penyedia[2].penawaran.tahap_gugur": "teknis",
        "penyedia[2].penawaran.gugur": "Peralatan utama tidak memenuhi",
        "*.penawaran.nomor": "01/PNW/IV/2026",
        "*.penawaran.tanggal": "13/4/2026",
        **{f"penyedia[{number}].wakil.nama": f"Direktur {name}" for number, name in enumerate(NAMES, 1)},
        "*.wakil.jabatan": "Direktur",
        "*.pembuktian.sesuai": "ya",
    }
    answers = {"memasukkan penawaran": "5", "gagal": "tidak-ada", "sanggah": "tidak"}
    with serve(desk) as address, chromium.new_context(base_url=address) as context:
        page, visited = context.new_page(), []
        page.on("request", lambda request: visited.append(request.url))
        page.goto(f"/?kunci={KEY}")
        page.goto("/daftar-hitam")
        clerk = StageClerk(page, values, answers)
        page.locator('[name="berkas"]').set_input_files(INPUTS / "daftar-hitam.csv")
        page.locator("#tanggal").fill("2/3/2026")
        clerk.follow(page.locator('form:has([name="berkas"]) button'))
        page.goto("/paket/1/tahap")
        for _ in range(15):
            if "pengumuman-pemenang" in clerk.issued:
                break
            clerk.take_step()
        expect(page.locator("#terbit")).to_contain_text("Pengumuman pemenang")
    assert not [url for url in visited if "hanya=" in url]
    assert "ba-pembuktian" in clerk.issued
    award = whole_text(desk.download(1, "ba-penetapan-pemenang"))
    assert [name for name in NAMES if name in award] == [NAMES[0], NAMES[3], NAMES[4]]
    assert award.index(NAMES[0]) < award.index(NAMES[3])
