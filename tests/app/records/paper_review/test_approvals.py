"""The approval of chosen papers: what it covers, when it lapses, and what the reviewer sees then."""

import json

import pytest
from lxml import html

from pbj_rules import InputError, StaleError
from pbj_rules.cli.main import main
from pbj_rules.documents import read_sheet, verify_paper
from tests.app.records.paper_review.steps import DAYS, REWORDED, answer_review, list_warnings, propose, read, sign
from tests.app.records.refusals import refuse
from tests.app.web.forms import load_sample
from tests.app.web.pages import words_of
from tests.documents.reading_word import whole_text
from tests.support.reviewer import Draft, load_short_case
from tests.support.trials import subset

REPORT = "laporan-reviu-spek-rab"
PAGE = "/paket/1/tinjauan?hanya=hps"
MOVED = {"paket.lokasi": "Gudang Dinas Kesehatan, Jalan Contoh Nomor 2, Lampihong"}
ELSEWHERE = {f"isian.{REPORT}.kesimpulan": "Sudah sesuai."}


def list_marks(page):
    marks = html.fromstring(page.text).xpath("//p[@class='banding']/*")
    return [(mark.tag, mark.text) for mark in marks]


@pytest.mark.usefixtures("hps")
def test_each_paper_has_its_own_state(desk):
    assert sign(desk, "hps", REPORT).state == "disetujui"
    assert sign(desk, REPORT, agreed=False).state == "dikembalikan"
    whole = desk.review(1)
    assert [paper.state for paper in whole.by_paper.values()][:3] == ["dikembalikan", "disetujui", "belum-ditinjau"]
    assert (whole.state, whole.signed) == ("belum-ditinjau", ())
    assert desk.review(1, ["hps", "dok-persiapan-pengadaan.2"]).state == "belum-ditinjau"
    assert list_warnings(desk.issue(1, "Staf", "hps"), "tinjauan") == []


@pytest.mark.usefixtures("hps")
def test_a_paper_stays_approved_when_the_approval_of_its_package_lapses(desk):
    desk.sign(1, "Sari", desk.review(1).seal, agreed=True)
    desk.fill(1, "Staf", ELSEWHERE)
    review = desk.review(1)
    assert review.has_changed
    assert [name for name, paper in review.by_paper.items() if paper.has_changed] == [REPORT]


@pytest.mark.parametrize("change", [MOVED, REWORDED, {"isian.persetujuan-spek-rab.nomor": "2"}])
@pytest.mark.usefixtures("hps")
def test_other_words_end_an_approval_until_they_are_undone(desk, change):
    sign(desk, "hps")
    desk.fill(1, "Staf", change)
    assert desk.review(1, ["hps"]).has_changed
    desk.undo(1, "Staf")
    assert not desk.review(1, ["hps"]).has_changed


@pytest.mark.usefixtures("hps")
def test_another_decision_ends_an_approval(desk, client):
    sign(desk, "hps")
    desk.fill(1, "Staf", {"fakta.perlu_pendampingan": True})
    assert desk.review(1, ["hps"]).has_changed
    assert "Keputusan berubah" in words_of(client.get(PAGE).text, "persetujuan-hukum")


@pytest.mark.usefixtures("hps")
def test_a_typed_letter_number_is_no_change(desk):
    sign(desk, "hps")
    desk.fill(1, "Staf", {"isian.hps.nomor": "600/7/2020"})
    assert not desk.review(1, ["hps"]).has_changed


def test_a_number_in_capitals_is_no_change(desk):
    desk.begin(load_sample("pengadaan-langsung/spk-lengkap-barang"), "Staf")
    sign(desk, "sk-pejabat-pengadaan")
    desk.issue(1, "Staf", "sk-pejabat-pengadaan")
    assert not desk.review(1, ["sk-pejabat-pengadaan"]).has_changed


WHOLE = [
    "pembelian-langsung/pembelian-lengkap-kuitansi",
    "pengadaan-langsung/spk-lengkap-barang",
    "pengadaan-langsung/spk-lengkap-konstruksi-diulang",
    "proses-utama/tender-yang-diketik",
    "proses-utama/seleksi-yang-diketik",
]


@pytest.mark.parametrize("sample", subset(WHOLE, slice(1)))
def test_issuing_changes_no_approved_paper(desk, sample):
    names = list(desk.begin(load_sample(sample), "Staf").produced)
    sign(desk, *names)
    issued = desk.paper_sets.issue(1, "Staf", names)
    reviews = desk.review(1).by_paper
    assert {name: paper.compare() for name, paper in reviews.items() if paper.has_changed} == {}
    assert [paper.id for paper in issued if list_warnings(paper, "tinjauan")] == []


@pytest.mark.usefixtures("contract")
def test_a_later_answer_leaves_the_contract_approved(desk):
    sheet = sign(desk, "kontrak").sheet()
    desk.issue(1, "Staf", "kontrak")
    package = desk.answer(1, "Staf", "administrasi_sesuai", True)
    review = desk.review(1, ["kontrak"])
    assert (review.state, review.has_changed) == ("disetujui", False)
    assert package.reference.changes_since(read_sheet(sheet.content)) == []


@pytest.mark.usefixtures("hps")
def test_a_correction_needs_its_own_approval(desk):
    sign(desk, "hps")
    desk.issue(1, "Staf", "hps")
    desk.fill(1, "Staf", MOVED)
    desk.corrections.begin(1, "Staf", "hps", "salah lokasi")
    assert desk.review(1, ["hps"]).has_changed
    sign(desk, "hps")
    assert list_warnings(desk.issue(1, "Staf", "hps"), "tinjauan") == []
    assert not desk.review(1, ["hps"]).has_changed


@pytest.mark.usefixtures("hps")
def test_a_seal_is_stale_only_if_its_paper_changed(desk):
    seal = desk.review(1, ["hps"]).seal
    desk.fill(1, "Staf", ELSEWHERE)
    desk.sign(1, "Sari", seal, agreed=True, only=["hps"])
    desk.fill(1, "Staf", MOVED)
    for only in (["hps"], [REPORT], None):
        with pytest.raises(StaleError):
            desk.sign(1, "Sari", seal, agreed=True, only=only)


@pytest.mark.usefixtures("hps")
def test_points_on_other_papers_do_not_block(desk):
    desk.remarks.add(1, "Sari", "Lengkapi", paper=REPORT)
    assert sign(desk, "hps").state == "disetujui"
    assert refuse(sign, desk, REPORT) == "catatan-masih-terbuka"
    desk.remarks.add(1, "Sari", "Tentang seluruh paket")
    assert refuse(sign, desk, "hps") == "catatan-masih-terbuka"


@pytest.mark.usefixtures("hps")
def test_a_wrong_choice_signs_nothing(desk, client):
    seal = desk.review(1).seal
    for only in ([], ["hsp"], ["kontrak"], ["hps.2"], [""]):
        with pytest.raises(InputError):
            desk.sign(1, "Sari", seal, agreed=True, only=only)
        body = {"setuju": True, "segel": seal, "naskah": only}
        assert client.post("/api/kasus/1/tinjauan", json=body).is_client_error
    assert client.get("/paket/1/tinjauan?hanya=hsp").is_client_error
    assert desk.review(1, ["hps"]).state == "belum-ditinjau"


@pytest.mark.usefixtures("hps")
def test_a_program_returns_compares_and_approves(client):
    def decide(**body):
        seal = client.get("/api/kasus/1/tinjauan?hanya=hps").json()["segel"]
        return client.post("/api/kasus/1/tinjauan", json={"segel": seal, "naskah": ["hps"], **body})

    assert decide(setuju=False).status_code == 422
    assert decide(setuju=False, catatan="Lokasinya").json()["keadaan"] == "dikembalikan"
    client.patch("/api/kasus/1", json=MOVED)
    (paper,) = client.get("/api/kasus/1/tinjauan?hanya=hps").json()["naskah"]
    (passage,) = paper["perbandingan"]
    assert passage[-2:] == [{"jenis": "dihapus", "teks": "Paringin "}, {"jenis": "ditambah", "teks": "Lampihong "}]
    approved = decide(setuju=True).json()
    assert (approved["keadaan"], approved["berubah"]) == ("disetujui", False)
    events = client.get("/api/peristiwa").json()["peristiwa"][-3:]
    assert [event["jenis"] for event in events] == ["naskah-dikembalikan", "paket-diubah", "naskah-disetujui"]
    assert events[-1]["rincian"]["naskah"] == "hps.1"
    assert "dalam tinjauan hukum" in client.get("/peristiwa").text


@pytest.mark.usefixtures("hps")
def test_staff_see_the_verdict_where_they_issue(client):
    (form,) = html.fromstring(client.get(PAGE).text).xpath("//*[@id='persetujuan-hukum']//form")
    places = ("/naskah/hps", "/tahap?hanya=hps&periksa=1")
    for verdict, words, pages in (("kembali", "Dikembalikan", ("", *places)), ("setuju", "Disetujui", places)):
        client.post(form.action, data=dict(form.form_values()) | {"putusan": verdict, "catatan": "<i>Lokasi</i>"})
        for page in pages:
            shown = words_of(client.get(f"/paket/1{page}").text, "main")
            assert f"{words} Staf Contoh, 1 Desember 2026. <i>Lokasi</i>" in shown, page


@pytest.mark.usefixtures("hps")
def test_each_reviewer_compares_with_what_they_last_read(desk, client):
    sign(desk, "hps", agreed=False, who="Staf Contoh")
    desk.fill(1, "Staf", MOVED)
    sign(desk, "hps", who="Sari")
    assert list_marks(client.get(PAGE)) == [("del", "Paringin"), ("ins", "Lampihong")]
    sign(desk, "hps", who="Staf Contoh")
    assert list_marks(client.get(PAGE)) == []


@pytest.mark.usefixtures("hps")
def test_a_sheet_covers_only_its_papers(desk, client):
    for address in ("/api/kasus/1/tinjauan.docx", "/paket/1/tinjauan/lembar-tinjauan.docx"):
        sheet = client.get(f"{address}?hanya=hps").content
        assert list(read_sheet(sheet)["per_naskah"]) == ["hps.1"]
    assert "Laporan hasil reviu" not in whole_text(sheet)
    assert verify_paper(sheet).putusan == "asli"
    returned, points = desk.remarks.upload(1, "Sari", "lembar.docx", Draft(sheet).comment("Rp2.400", "Cek").save())
    assert (returned.keadaan, len(points)) == ("terkini", 1)


def test_the_command_takes_the_same_choice(desk, tmp_path):
    case, file, out = load_short_case(), tmp_path / "kasus.json", tmp_path / "tinjauan"

    def run(*options):
        file.write_text(json.dumps(case, default=str))
        return main(["review", str(file), "--kantor", str(desk.office().folder), *map(str, options)])

    assert run("--only", "hsp", "--out", out) == 2
    assert run("--only", "hps,dok-persiapan-pengadaan.2", "--out", out) == 0
    sheet = out / "lembar-tinjauan.docx"
    assert len(list(out.glob("*.docx"))) == 3
    assert run("--verify", sheet, "--only", "hps") == 2
    case["isian"][REPORT] = {"kesimpulan": "Sudah sesuai."}
    case["isian"]["hps"]["nomor"] = "600/7/2020"
    assert run("--verify", sheet) == 0
    case["paket"]["lokasi"] = "Lampihong"
    assert run("--verify", sheet) == 1


@pytest.mark.usefixtures("hps")
def test_an_accepted_value_arrives(desk, client):
    propose(desk, "hps", "Rp2.<4>00", "5")
    assert "Belum tercetak" in words_of(client.get(PAGE).text, "butir-1")
    assert desk.remarks.accept(1, "Staf", 1).alasan == ""
    assert "Sudah tercetak" in words_of(client.get(PAGE).text, "butir-1")
    desk.fill(1, "Staf", {"paket.pagu": 2_600_000_000})
    assert desk.review(1).arrivals == {1: False}


@pytest.mark.usefixtures("contract")
@pytest.mark.lama
def test_a_value_that_the_sppbj_holds_names_its_correction(desk, client):
    number = desk.issue(1, "Staf", "sppbj").nomor
    propose(desk, "kontrak", *DAYS)
    offer = words_of(client.get("/paket/1/tinjauan?hanya=kontrak").text, "butir-1")
    assert f"{number} sudah terbit dengan nilai lama" in offer
    assert "Berlaku di semua" not in offer
    assert number in client.get("/api/kasus/1/catatan").json()["catatan"][0]["peringatan"][0]

    assert "tetap mencetak nilai lama" in desk.remarks.accept(1, "Staf", 1).alasan
    assert number in words_of(client.get("/paket/1/tinjauan?hanya=kontrak").text, "persetujuan-hukum")
    review = sign(desk, "kontrak")
    assert review.arrivals == {1: False}
    assert "tanpa perubahan kata yang diminta dalam catatan 1" in review.signed[0].note

    desk.corrections.begin(1, "Staf", "sppbj", "jangka waktu")
    desk.issue(1, "Staf", "sppbj")
    assert desk.review(1, ["kontrak"]).arrivals == {1: True}
    assert "berubah sejak disetujui" in answer_review(desk, "kontrak")
    assert list_warnings(desk.issue(1, "Staf", "kontrak"), "tinjauan")
    assert "selama 120 (seratus dua puluh) hari" in read(desk, "kontrak")
