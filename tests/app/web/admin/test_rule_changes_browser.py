"""A lawyer changes the bid quorum in Chromium."""

from itertools import product

import pytest
from playwright.sync_api import expect

from pbj_rules import Office
from tests.app.admin.proposals import TERMS, build_tender
from tests.app.web.inspections import inspect
from tests.app.web.servers import serving

pytestmark = pytest.mark.needs("Chromium")
CASES = [
    build_tender(f"Laptop <{bids}> {day} {law}", bids, day) | {"regulasi": law}
    for law, day, bids in product(("berlaku", "perbup-balangan-21-2020"), ("2026-12-31", "2027-01-01"), (1, 2, 3))
]


def fill_form(page, rule, field, value):
    page.goto("/peraturan")
    page.get_by_role("link", name="Perubahan aturan").click()
    page.get_by_label("Cari aturan").fill("kuorum")
    page.get_by_role("button", name="Cari").click()
    page.get_by_role("link", name=rule, exact=True).click()
    page.get_by_label(field).fill(value)
    page.get_by_label("Berlaku mulai").fill(TERMS["sejak"])
    page.get_by_label("Dasar hukum").fill(TERMS["dasar_hukum"])
    page.get_by_role("button", name="Lihat akibatnya").click()


def evaluate_all(folder):
    engine = Office.open(folder).engine
    return {(case["kasus"], tuple(one.nilai for one in engine.evaluate(case).keputusan)) for case in CASES}


@pytest.mark.lama
def test_the_quorum_goes_from_three_to_two(chromium, tmp_path):
    folder = tmp_path / "kantor"
    with serving(tmp_path) as address:
        page = chromium.new_page(base_url=address.partition("?")[0])
        page.set_default_timeout(90_000)
        page.goto(address)
        for case in CASES:
            assert page.request.post("/api/kasus", data=case).ok
        before, approve = evaluate_all(folder), page.get_by_role("button", name="Setujui perubahan")

        fill_form(page, "Kuorum penawaran", "Terpenuhi, jika", "jumlah_penawaran > kuorum_penawran")
        expect(page.get_by_role("alert")).to_contain_text("maksudnya kuorum_penawaran")
        inspect(page, tmp_path / "form")
        page.get_by_label("Terpenuhi, jika").fill("jumlah_penawaran > kuorum_penawaran")
        page.get_by_role("button", name="Lihat akibatnya").click()
        expect(page.locator("#bukti")).to_contain_text("Celah: Kuorum penawaran")
        expect(page.locator("#bukti .temuan p").nth(1)).to_contain_text(": 3")
        expect(approve).to_have_count(0)
        forced = {"ke": page.request.get("/api/usulan/1").json()["akibat"]["ke"], "alasan": "a"}
        assert "aturan-tidak-tuntas" in page.request.post("/api/usulan/1/setuju", data=forced).text()
        inspect(page, tmp_path / "gap")

        fill_form(page, "Kuorum penawaran tender/seleksi", "Nilai baru", "2")
        expect(page.locator("#bukti")).to_contain_text("Terbukti tanpa celah")
        inspect(page, tmp_path / "quorum")
        expect(page.locator("#nasional")).to_contain_text("Pasal 51")
        named = set(page.locator("#diputus_lain .nama").all_inner_texts())
        with page.expect_download() as download:
            page.get_by_role("link", name="Unduh lembar").click()
        download.value.save_as(tmp_path / "lembar.docx")
        expect(page.locator("#naskah ins").first).to_contain_text("2 (dua) penawaran menurut Perbup 5/2026")
        page.get_by_label("Alasan menyetujui").fill("Menjaga persaingan")
        approve.click()
        expect(page.locator("#putusan")).to_contain_text("Disetujui oleh Staf Contoh")
        assert named == {name for name, _ in evaluate_all(folder) - before}
        assert len(named) == 2
        for day, quorum in (("2026-12-31", 3), ("2027-01-01", 2)):
            result = page.request.post("/api/kasus", data=build_tender(day, 2, day)).json()["hasil"]
            assert result["keputusan"][1]["parameter"] == {"kuorum_penawaran": quorum}

        page.get_by_text("Tarik persetujuan").click()
        page.get_by_label("Alasan menarik").fill("Perbup dicabut")
        page.get_by_role("button", name="Ya, tarik").click()
        expect(page.locator("#putusan")).to_contain_text("Ditarik oleh")
        assert evaluate_all(folder) == before
        (folder / "aturan/parameter.yaml.txt").write_text("parameter: []", encoding="utf-8")
        page.goto("/usulan?cari=pagu")
        expect(page.locator("main")).to_contain_text("parameter.yaml.txt")
        inspect(page, tmp_path / "list")
