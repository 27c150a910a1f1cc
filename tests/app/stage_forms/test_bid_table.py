"""The page asks for each bidder's result, and an objection is the Pokja's work."""

from datetime import date

import pytest

from pbj_rules import InputError
from pbj_rules.app.packages.work import find_work
from pbj_rules.engine.result import FALSE_PREMISE
from tests.app.stage_forms.awards import (
    RESULTS,
    UNPROVEN,
    WHO,
    WINNER_UNSTATED,
    correct_award,
    issue_award,
    issue_corrections,
)
from tests.app.stage_forms.stages import Screen, open_stage
from tests.documents.fields.bidders.tender import NAMES, load_award, load_tender
from tests.documents.reading_word import whole_text
from tests.engine.sanctions.firms import ENTRY, registration
from tests.support.desk_fixtures import desk_with_award  # noqa: F401
from tests.support.trials import subset


def read_bid(desk, number):
    bid = desk.package(1).stored.file["penyedia"][number - 1]["penawaran"]
    return {key: bid[key] for key in ("memenuhi", "tahap_gugur", "gugur") if key in bid}


@pytest.mark.lama
def test_the_page_issues_no_evaluation_until_every_bidder_has_a_result(desk, client):
    desk.begin(load_award(), WHO)
    assert "Isi hasil setiap peserta" in Screen(client, client.get("/paket/1/naskah/ba-evaluasi")).text
    screen = open_stage(client)
    assert "Gugur pada tahap kualifikasi: Sedang dikenai sanksi daftar hitam" in screen.text
    screen = screen.send()
    assert "Pilih lulus atau gugur" in screen.text
    assert screen.page.xpath("//*[@aria-invalid]/@name") == screen.page.xpath("//*[@aria-required]/@name")
    assert screen.page.get_element_by_id("penyedia[1].penawaran.memenuhi").get("aria-invalid")
    assert not desk.package(1).left
    screen = screen.send("simpan", RESULTS).send()
    assert screen.has("terbit"), screen.text


def test_one_button_passes_the_rest_and_keeps_what_was_chosen(desk, client):
    desk.begin(load_award(), WHO)
    screen = open_stage(client)
    (rest,) = screen.page.xpath("//*[@id='hasil-peserta']//button/@value")
    screen.send("luluskan", {"penyedia[2].penawaran.memenuhi": "tidak", "penyedia[4].penawaran.gugur": "Alat"}, rest)
    assert [read_bid(desk, number).get("memenuhi") for number in range(1, 6)] == [True, False, None, None, True]


@pytest.mark.lama
def test_a_new_result_replaces_the_old_one(desk, client):
    desk.begin(load_award(), WHO)
    bid = "penyedia[2].penawaran"
    screen = open_stage(client).send("simpan", {f"{bid}.memenuhi": "ya"})
    screen = screen.send("simpan", {f"{bid}.tahap_gugur": "teknis", f"{bid}.gugur": "Alat kurang"})
    assert read_bid(desk, 2) == {"tahap_gugur": "teknis", "gugur": "Alat kurang"}
    assert screen.read(f"{bid}.memenuhi") == "tidak"
    screen = screen.send("simpan", {f"{bid}.memenuhi": "ya"})
    assert read_bid(desk, 2) == {"memenuhi": True}
    screen.send("simpan", {f"{bid}.memenuhi": "tidak"}).send("simpan", {f"{bid}.tahap_gugur": "harga"})
    assert read_bid(desk, 2) == {"memenuhi": False, "tahap_gugur": "harga", "gugur": "Tidak lulus evaluasi harga"}


@pytest.mark.parametrize(
    "late",
    subset(
        [
            {"penyedia[2].pembuktian": UNPROVEN},
            {"penyedia[2].penawaran.gugur": "Akta palsu"},
            {"daftar_hitam[2]": ENTRY | {"nama": NAMES[1], "npwp": "02.222.222.2-733.000"}},
        ],
        slice(1),
    ),
)
def test_a_winner_who_fails_after_the_evaluation_stops_new_papers_until_it_is_corrected(desk, late):
    names = [one.id for one in desk.begin(load_award(RESULTS), WHO).papers]
    desk.paper_sets.issue(1, WHO, names[: names.index("ba-evaluasi") + 1])
    desk.fill(1, WHO, late | WINNER_UNSTATED)
    with pytest.raises(InputError, match=f"{NAMES[1]} gugur .* masih meluluskannya"):
        desk.issue(1, WHO, "ba-penetapan-pemenang")
    desk.corrections.begin(1, WHO, "ba-evaluasi", "Pemenang gugur")
    desk.fill(1, WHO, {"penyedia[2].penawaran.tahap_gugur": "kualifikasi"} if "penawaran" in str(late) else {})
    issue_corrections(desk, "ba-evaluasi")
    desk.issue(1, WHO, "ba-penetapan-pemenang")
    award = whole_text(desk.download(1, "ba-penetapan-pemenang"))
    assert NAMES[0] in award
    assert NAMES[1] not in award


LATE_FAILURES = [
    {"daftar_hitam[2]": ENTRY | {"nama": NAMES[1], "npwp": "02.222.222.2-733.000"}},
    {"penyedia[2].penawaran.gugur": "Akta palsu", "penyedia[2].penawaran.tahap_gugur": "kualifikasi"},
    {"penyedia[2].pembuktian": UNPROVEN},
]


@pytest.mark.parametrize("late", subset(LATE_FAILURES, slice(1)))
def test_a_correction_that_replaces_the_winner_warns_of_what_stays(desk, late):
    issue_award(desk)
    notes = correct_award(desk, late | WINNER_UNSTATED)
    assert {"ba-evaluasi", "ba-penetapan-pemenang", "pengumuman-pemenang"} <= notes.keys()
    for note in notes.values():
        assert f"mengganti pemenang dari {NAMES[1]} menjadi {NAMES[0]}" in note
        assert "masa sanggah" in note
    again = correct_award(desk, {"isian.ba-evaluasi.tempat": "Aula"})
    assert again
    assert "mengganti pemenang" not in str(again)


@pytest.mark.lama
def test_a_rival_in_the_winners_row_is_another_winner(desk):
    issue_award(desk)
    rival, winner, *others = desk.package(1).stored.file["penyedia"]
    desk.fill(1, WHO, {"penyedia": [winner | {"pembuktian": UNPROVEN}, rival, *others]})
    desk.fill(1, WHO, {"penyedia[1].penawaran.memenuhi": None})
    desk.corrections.begin(1, WHO, "ba-evaluasi", "Pemenang gugur")
    with pytest.raises(InputError, match=f"mengganti pemenang dari {NAMES[1]} menjadi {NAMES[0]}"):
        desk.issue(1, WHO, "ba-evaluasi")


def test_a_respelled_winner_is_no_other_winner(desk):
    issue_award(desk)
    notes = correct_award(desk, {"penyedia[2].nama": NAMES[1] + "h"})
    assert notes
    assert "mengganti pemenang" not in str(notes)


@pytest.mark.lama
def test_the_page_asks_a_reason_to_replace_the_winner(desk, client):
    issue_award(desk)
    desk.fill(1, WHO, RESULTS | {"penyedia[2].penawaran.memenuhi": None, "penyedia[2].pembuktian": UNPROVEN})
    desk.corrections.begin(1, WHO, "ba-evaluasi", "Pemenang gugur")
    screen = Screen(client, client.get("/paket/1/tahap?hanya=ba-evaluasi")).send()
    assert f"mengganti pemenang dari {NAMES[1]} menjadi {NAMES[0]}" in screen.text
    assert "ba-evaluasi" in [one.naskah for one in desk.package(1).pending]
    screen.send(reason="Akta tidak terbukti")
    assert "ba-evaluasi" not in [one.naskah for one in desk.package(1).pending]


def test_a_round_that_cannot_start_names_the_open_question(desk):
    desk.begin(load_award(), WHO)
    with pytest.raises(InputError, match="Jawab dahulu `ada_sanggah`"):
        desk.rounds.start(1, WHO, "tender-ulang")


def test_the_page_proposes_the_number_of_bids_and_the_result_still_waits(desk, client):
    desk.begin(load_award({"fakta.jumlah_penawaran": None}), WHO)
    assert desk.package(1).result.menunggu[0].fakta == "jumlah_penawaran"
    assert Screen(client, client.get("/paket/1")).page.xpath("//input[@name='nilai']/@value") == ["5"]


def test_an_objection_is_the_pokjas_task_from_its_receipt(desk, client):
    desk.begin(load_award(), WHO)
    package = desk.answer(1, WHO, "ada_sanggah", True)
    (task,) = (one for one in find_work(package).tasks if one.jenis == "pertanyaan")
    assert task.pelaku == ("pokja",)
    assert task.tenggat == date(2026, 4, 28)
    assert "Giliran Pokja" in Screen(client, client.get("/paket/1")).text


def test_a_task_of_somebody_without_an_account_is_also_the_offices(desk):
    package = desk.begin({"kasus": "Akun auditor", "sop": "registrasi-auditor", "tanggal": "2026-05-04"}, WHO)
    (task,) = (one for one in find_work(package).tasks if one.naskah == "tanda-terima-surat")
    assert task.pelaku == ("bupati-wabup-sekda", "kepala-ukpbj")


def test_the_page_takes_the_reason_against_a_sanction_with_a_remark(desk, client):
    desk.begin(registration(daftar_hitam=[ENTRY | {"keterangan": "dicabut"}]), WHO)
    assert "keterangan “dicabut”" in Screen(client, client.get("/paket/1")).text
    assert client.post("/paket/1/daftar-hitam/bantah", data={"alasan": ""}).status_code == 422
    client.post("/paket/1/daftar-hitam/bantah", data={"alasan": "Dicabut menurut portal"})
    assert desk.package(1).result.keputusan[0].nilai == "tidak-masuk"


def test_no_route_issues_a_paper_against_its_decision(desk, client):
    desk.begin(load_tender({"fakta.hasil_sesuai": False}), WHO)
    desk.fill(1, WHO, {f"alasan.{FALSE_PREMISE}": "Tetap dibayar"})
    with pytest.raises(InputError, match="pemeriksaan-hasil"):
        desk.issue(1, WHO, "ba-pembayaran")
    refused = client.post("/api/kasus/1/naskah/ba-pembayaran/terbit")
    assert refused.status_code == 422
    assert "pemeriksaan-hasil" in refused.text
    page = Screen(client, client.get("/paket/1"))
    assert "bertentangan dengan keputusan “Pemeriksaan hasil" in page.text
    for link in page.page.xpath("//*[@class='temuan']//a/@href"):
        assert client.get(link).status_code == 200
