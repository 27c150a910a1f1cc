"""A question comes before the papers that depend on it, and a draft that the answer rules out steps aside."""

from datetime import date

import pytest

from pbj_rules import with_values
from pbj_rules.app.packages.awaiting import list_awaiting
from pbj_rules.app.packages.work import find_work
from pbj_rules.app.workflow.beginning import new_package
from tests.app.packages_in_work import TENDER, WHO, load_unnumbered
from tests.app.web.sittings.answers import ANSWERS, answer_screen
from tests.app.web.sittings.readers import Reader
from tests.app.web.sittings.walker import UNIT
from tests.documents.papers.tenders import (
    FAILED,
    NATIONAL,
    NEGOTIATION,
    PASSED,
    PERBUP,
    PROOF,
    list_found,
    make_bidders,
    make_tender,
)

EVALUATION = "ba-evaluasi"
MINUTES = {EVALUATION, NEGOTIATION, PROOF}


def list_ticked(reader, number):
    return set(reader.open(f"/paket/{number}/tahap").page.xpath("//input[@name='naskah'][@checked]/@value"))


def list_tasks(package):
    return [task.naskah or task.jenis for task in find_work(package).tasks]


def test_the_minutes_of_an_evaluation_follow_the_question_about_its_result(new_desk, reader):
    package = new_desk.begin(make_tender(NATIONAL, make_bidders(PASSED)), WHO)
    tasks = list_tasks(package)
    assert all(tasks.index("pertanyaan") < tasks.index(paper) for paper in MINUTES)
    assert list_ticked(reader, package.id).isdisjoint(MINUTES)
    assert "menunggu jawaban" in reader.page.text_content()

    new_desk.answer(package.id, WHO, "sebab_gagal", "tidak-ada")
    assert list_ticked(reader, package.id) & MINUTES == {PROOF}
    assert "Ketentuan lain dalam dokumen" not in reader.open(f"/paket/{package.id}").text
    new_desk.answer(package.id, WHO, "penawaran_lulus", "hanya-satu")
    assert list_ticked(reader, package.id) >= MINUTES


def test_a_draft_that_the_answer_rules_out_is_no_task_and_keeps_its_data(new_desk, reader):
    typed = {f"isian.{NEGOTIATION}.alasan_tanpa_negosiasi": "tidak diperlukan", f"isian.{PROOF}.tempat": "Ruang Pokja"}
    case = with_values(make_tender(NATIONAL, make_bidders(FAILED, FAILED)), typed)
    number = new_desk.begin(case, WHO).id
    package = new_desk.answer(number, WHO, "sebab_gagal", "tidak-ada-yang-lulus")
    assert list_ticked(reader, number) & MINUTES == {EVALUATION}
    assert set(list_tasks(package)) & MINUTES == {EVALUATION}
    assert "tidak diperlukan menurut jawaban" in reader.page.text_content()
    assert package.stored.file["isian"][PROOF] == {"tempat": "Ruang Pokja"}
    assert package.stored.file["isian"][NEGOTIATION] == {"alasan_tanpa_negosiasi": "tidak diperlukan"}


def test_the_minutes_of_a_failure_follow_the_question_about_its_follow_up(new_desk, reader):
    case = make_tender(NATIONAL, make_bidders(PASSED, PASSED, PASSED), sebab_gagal="kkn-pokja-ppk")
    number = new_desk.begin(case, WHO).id
    assert "ba-tender-gagal" not in list_ticked(reader, number)
    new_desk.answer(number, WHO, "penawaran_ulang", True)
    assert "ba-tender-gagal" in list_ticked(reader, number)


def test_a_corrected_price_leaves_the_bid_alone(new_desk, reader):
    case = make_tender(PERBUP, make_bidders(PASSED, PASSED, PASSED))
    number = new_desk.begin(case, WHO).id
    page = reader.open(f"/paket/{number}/naskah/{EVALUATION}").page
    (table,) = page.xpath("//table[.//text()[contains(., 'Tetap')]][not(.//table)]")
    headings = [cell.text_content().strip() for cell in table.xpath(".//tr")[0]]
    cells = dict(zip(headings, table.xpath(".//tr")[1], strict=True))
    assert cells["Harga Penawaran"].xpath(".//@data-p") == ["penyedia[1].penawaran.harga"]
    assert cells["Harga Terkoreksi"].xpath(".//@data-p") == ["penyedia[1].penawaran.harga_terkoreksi"]

    reader.open(f"/paket/{number}/tahap?hanya={EVALUATION}&p=penyedia[1].penawaran.harga_terkoreksi")
    assert {f"penyedia[{bidder}].penawaran.harga_terkoreksi" for bidder in (1, 2, 3)} <= reader.fields.keys()


def test_the_second_approval_of_a_specification_can_be_saved_without_the_first(new_desk):
    answers = {"perlu_asistensi": [False, False], "spek_rab_disetujui": [False, True], "perlu_pendampingan": False}
    case = make_tender(PERBUP, []) | {"fakta": answers, "isian": {}}
    number = new_desk.begin(case, WHO).id
    saved = new_desk.fill(number, WHO, {"isian.persetujuan-spek-rab[2].nomor": "12/PA/2027"})
    assert saved.stored.file["isian"]["persetujuan-spek-rab"] == [{}, {"nomor": "12/PA/2027"}]


@pytest.mark.parametrize("sop", ["proses-utama", "persiapan-pemilihan", "prakualifikasi", "tender-seleksi"])
def test_a_tender_proposes_its_year_and_dates_wherever_it_starts(new_desk, reader, sop):
    about = {"nama": "Ruang kelas", "jenis": "konstruksi", "pagu": "600.000.000", "perangkat_daerah": UNIT}
    package = new_package(new_desk, WHO, sop=sop, metode="tender", **about)
    answers = ANSWERS | {"metode_kualifikasi": "pascakualifikasi", "paket.hps": "555.000.000"}
    while not package.drafts:
        answer_screen(reader, package.id, answers)
        package = new_desk.package(package.id)
    assert package.stored.file["isian"]["jadwal"] == {}
    for name, draft in package.drafts.items():
        assert isinstance(draft.context["tanggal"], date), name
        assert draft.context["tahun_anggaran"] == 2026


def test_a_tender_that_starts_later_is_listed_with_its_method(new_desk, reader):
    new_package(new_desk, WHO, nama="Ruang kelas", jenis="konstruksi", sop="persiapan-pemilihan")
    assert "Belum dipilih" not in reader.open("/ringkasan").text
    assert "Tender" in reader.text


def test_a_payment_on_the_way_does_not_wait_for_the_handover(desk):
    undelivered = ("fakta.hasil_sesuai", "fakta.administrasi_sesuai", "isian.bast", "isian.ba-pemeriksaan-hasil")
    case = with_values(load_unnumbered(TENDER), dict.fromkeys(undelivered))
    package = desk.begin(with_values(case, {"isian.ba-pembayaran": {"kemajuan": 40}}), WHO)
    assert "ba-pembayaran" not in {paper.id for paper in list_awaiting(package)}


def test_minutes_that_pass_three_bids_contradict_the_answer_that_one_passed():
    answers = {"sebab_gagal": "tidak-ada", "penawaran_lulus": "hanya-satu"}
    assert EVALUATION in list_found(make_tender(NATIONAL, make_bidders(PASSED, PASSED, PASSED), **answers))
    assert EVALUATION not in list_found(make_tender(NATIONAL, make_bidders(PASSED, FAILED, FAILED), **answers))


def test_a_winners_proof_is_asked_before_it_is_an_error(desk, program):
    values = {"isian.ba-pembuktian": {"tempat": "Ruang Pokja"}, "penyedia[1].penawaran.memenuhi": None}
    number = desk.begin(with_values(load_unnumbered(TENDER), values), WHO).id
    names = list(desk.package(number).produced)
    papers = [*names[: names.index(EVALUATION) + 1], PROOF]
    reader = Reader(program).open(f"/paket/{number}/tahap?hanya={','.join(papers)}")
    for _ in range(3):
        asked = [name for name, text in reader.fields.items() if name.endswith((".memenuhi", ".sesuai")) and not text]
        reader.press("Periksa", dict.fromkeys(asked, "ya"))
        assert "pembuktian kualifikasi" not in "".join(reader.page.xpath("//*[@role='alert']//text()"))
        if reader.page.xpath("//*[@id='periksa']"):
            break
    assert any(firm.get("pembuktian", {}).get("sesuai") for firm in desk.package(number).typed.penyedia)
