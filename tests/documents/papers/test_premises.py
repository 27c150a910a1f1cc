"""A paper says what was decided: a false premise keeps it back, and an adverse outcome has its words and its paper."""

import json
import logging

import pytest

from pbj_rules import InputError, Office
from pbj_rules.cli.main import main
from pbj_rules.runtime.resources import cases_in, samples_directory
from tests.documents.cases import full_case
from tests.documents.conftest import paper, text_of_paper
from tests.documents.papers.premises import OFFICE, assert_kept_back, change, list_false, load, read
from tests.documents.reading_word import every_text
from tests.releases.fixtures import read_archive
from tests.support.answering import refuse
from tests.support.office_fixtures import folder_from_command  # noqa: F401


def fill(name, full, **package):
    """Return the filled test case ``full`` under the law and with the answers of a bare sample."""
    bare, case = load(name), full_case(full)
    case["paket"] |= package
    return case | {key: bare[key] for key in ("regulasi", "tanggal", "fakta")}


def test_a_refused_award_awards_nothing():
    case = fill("pa-menolak-ditender-ulang", "tender", jenis="barang", pagu=120_000_000_000)
    draft = paper(OFFICE.render(case), "ba-penetapan-pemenang")
    text = every_text(draft.content)
    assert "BERITA ACARA PENOLAKAN PENETAPAN PEMENANG" in text
    assert "menolak menetapkannya. Dengan penolakan ini tender dinyatakan gagal." in text
    assert "menetapkan pemenang" not in text
    assert "Harga Penetapan" not in text
    assert (draft.kosong, list_false(case)) == ((), {})
    failure = read(case, "ba-tender-gagal")
    assert "Pengguna Anggaran menolak menetapkan pemenang" in failure
    assert "Nama Pengguna Anggaran Contoh" in failure


def test_a_silent_pa_signs_nothing():
    case = fill("pa-tidak-menjawab-berarti-setuju", "tender", jenis="barang", pagu=120_000_000_000)
    text = every_text(paper(OFFICE.render(case), "ba-penetapan-pemenang").content)
    assert "dianggap menyetujui" in text
    assert "Nama Ketua Pokja Contoh" in text
    assert "Nama Pengguna Anggaran Contoh" not in text
    assert "BAGIAN PENGADAAN BARANG DAN JASA" in text


@pytest.mark.parametrize("kind", ["ba-pembuktian", "ba-penetapan-kualifikasi"])
@pytest.mark.parametrize(
    ("answers", "words", "has_failed"),
    [
        ({"jumlah_lulus": 2, "prakualifikasi_ulang": True}, "proses dilanjutkan dengan peserta tersebut", False),
        ({"jumlah_lulus": 1, "prakualifikasi_ulang": True}, "dengan Penunjukan Langsung", False),
        ({"jumlah_lulus": 2}, "kurang dari yang disyaratkan", False),
        ({"jumlah_lulus": 2, "prakualifikasi_ulang": False}, "kurang dari 3", True),
    ],
)
def test_a_repeated_prequalification_fails_only_if_it_was_decided_so(kind, answers, words, has_failed):
    case = fill("ulang-dua-lulus-dilanjutkan", "prakualifikasi") | {"fakta": {"jumlah_peserta": 4, **answers}}
    text = read(case, kind)
    assert words in text
    assert ("dinyatakan gagal" in text) is has_failed


def test_a_law_without_a_quorum_prints_no_blank_for_it():
    draft = paper(OFFICE.render(load("dua-peserta-tanpa-perpanjangan")), "ba-evaluasi-kualifikasi")
    assert "parameter.kuorum_peserta" not in draft.kosong
    assert "tanpa perlu perpanjangan waktu" in every_text(draft.content)


def test_an_upheld_appeal_is_not_rejected():
    upheld = load("sanggah-banding-diterima-kpa")
    case = load("sanggah-banding-dengan-naskah-lengkap") | {key: upheld[key] for key in ("regulasi", "fakta")}
    del case["isian"]["laporan-hasil-pemilihan"]
    assert_kept_back(case, "jawaban-sanggah-banding", "sanggah-banding")
    assert "dinyatakan benar dan diterima" in read(upheld, "jawaban-sanggah-banding")


def test_a_rejected_appeal_cashes_the_bond():
    text = read(load("sanggah-banding-dengan-naskah-lengkap"), "jawaban-sanggah-banding")
    assert "dicairkan dan disetorkan ke kas daerah" in text


@pytest.mark.parametrize(
    ("is_upheld", "answers", "false"),
    [
        (True, [False], ["isian.jawaban-sanggah[1]"]),
        (False, [False, True], ["isian.laporan-hasil-pemilihan", "isian.jawaban-sanggah[2]"]),
        (True, [False, True], []),
        (True, [True, False], []),
    ],
)
def test_one_upheld_objection_of_several_is_enough(is_upheld, answers, false):
    case = full_case("tender")
    case["fakta"] |= {"ada_sanggah": True, "sanggah_diterima": is_upheld}
    case["isian"]["jawaban-sanggah"] = [{"benar": one} for one in answers]
    assert list(list_false(case)) == false


def test_a_tender_that_nobody_passed_has_no_first_rank_and_no_clarification():
    papers = OFFICE.render(load("gagal-karena-tidak-ada-yang-lulus"))
    assert [one.name for one in papers][-2:] == ["03-ba-evaluasi.docx", "05-ba-tender-gagal.docx"]
    text = text_of_paper(papers, "ba-evaluasi")
    assert "dinyatakan gagal karena tidak ada peserta yang lulus" in text
    assert "peringkat pertama" not in text


def test_an_evaluation_in_which_every_bid_failed_ranks_nobody():
    case = full_case("tender")
    for bid in (one["penawaran"] for one in case["penyedia"] if "penawaran" in one):
        bid.pop("peringkat", None)
        bid |= {"gugur": "Spesifikasi tidak sesuai", "tahap_gugur": "teknis"}
    draft = paper(OFFICE.render(case), "ba-evaluasi")
    assert "tidak ada penawaran yang lulus, sehingga pemenang tidak dapat ditetapkan" in every_text(draft.content)
    assert draft.kosong == ()


@pytest.mark.parametrize("kind", ["ba-evaluasi", "ba-klarifikasi-negosiasi"])
def test_passing_bids_refute_that_nobody_passed(kind):
    assert_kept_back(fill("gagal-karena-tidak-ada-yang-lulus", "tender"), kind, "pernyataan-gagal")


def test_a_clarification_that_was_held_before_the_failure_stays_valid():
    case = fill("gagal-karena-kkn-peserta", "tender")
    assert list_false(case) == {}
    assert "tidak menjadi dasar penetapan pemenang" in read(case, "ba-klarifikasi-negosiasi")


def test_a_failed_negotiation_was_held_and_agreed_no_price():
    case = fill("negosiasi-2018-tidak-tercapai", "tender", jenis="konsultansi", pagu=900_000_000)
    papers = OFFICE.render(case)
    assert "telah dilaksanakan dan tidak mencapai kesepakatan" in text_of_paper(papers, "ba-klarifikasi-negosiasi")
    assert [one.id for one in papers if "Harga Hasil Negosiasi" in every_text(one.content)] == []


@pytest.mark.parametrize("isian", [{}, {"ba-tender-gagal": {}}])
def test_the_accused_do_not_sign_the_failure(isian):
    case = fill("kkn-pokja-dinyatakan-pa-kpa", "tender")
    case["isian"] |= isian
    draft = paper(OFFICE.render(case), "ba-tender-gagal")
    text = every_text(draft.content)
    assert "Nama Pengguna Anggaran Contoh" in text
    assert "Nama Ketua Pokja Contoh" not in text
    assert "DINAS KESEHATAN" in text
    assert "terindikasi korupsi, kolusi, dan/atau nepotisme" in text
    assert [place for place in draft.kosong if "sebab" in place or "tindak_lanjut" in place] == []


def test_a_failed_inspection_is_not_paid_in_full():
    case = load("katalog-lengkap-tanpa-hps", fakta__hasil_sesuai=False)
    assert_kept_back(case, "ba-pembayaran", "kontrak-pemeriksaan")
    assert_kept_back(case, "penyerahan-ke-pa", "kontrak-pemeriksaan")
    assert [one.id for one in OFFICE.render(case, only=["surat-pesanan"], final=True)] == ["surat-pesanan"]


def test_an_instalment_stays_valid_when_the_handover_fails_later():
    case = load("pengadaan-lengkap-jalan", fakta__hasil_sesuai=False)
    false = list_false(case)
    assert "isian.ba-pembayaran[1]" not in false
    assert f"isian.ba-pembayaran[{len(case['isian']['ba-pembayaran'])}]" in false


def test_a_repaired_delivery_is_paid():
    assert list_false(load("katalog-lengkap-tanpa-hps", fakta__hasil_sesuai=[False, True])) == {}


def test_no_order_goes_out_without_an_agreement():
    case = load("katalog-lengkap-tanpa-hps", fakta__katalog_disepakati=False)
    assert_kept_back(case, "surat-pesanan", "katalog-kesepakatan")
    assert "tidak disepakati" in read(case, "catatan-katalog")


def test_a_paper_waits_for_a_decision_that_is_still_open():
    case = load("katalog-lengkap-tanpa-hps") | {"fakta": {"katalog_elektronik": "tersedia"}}
    assert [draft.id for draft in OFFICE.render(case, only=["surat-pesanan"])] == ["surat-pesanan"]
    (problem,) = refuse(lambda: OFFICE.render(case, only=["surat-pesanan"], final=True))
    assert (problem.kode, problem.path) == ("pemeriksaan-salah", "isian.surat-pesanan")
    assert "`katalog_disepakati`" in problem.message
    case["fakta"] |= {"katalog_disepakati": True, "anggaran_tersedia": True}
    assert [paper.id for paper in OFFICE.render(case, only=["surat-pesanan"], final=True)] == ["surat-pesanan"]


def test_no_procurement_that_ended_badly_gets_a_contract_or_a_payment():
    ended = 0
    for file in cases_in(samples_directory()):
        case = OFFICE.engine.read(file)
        result = OFFICE.engine.evaluate(case)
        is_outside = "swakelola/4" in result.jalur or any(one.nilai == "tidak-dicakup" for one in result.keputusan)
        if result.status in ("gagal", "dibatalkan", "kembali") and not is_outside:
            asked = change(file, {"isian.spk": {}, "isian.ba-uang-muka": {}})
            assert {"isian.spk", "isian.ba-uang-muka"} <= list_false(asked).keys(), file.name
            ended += 1
    assert ended > 100


@pytest.mark.parametrize(
    ("name", "place", "value", "decision"),
    [
        ("auditor", "checklist-berkas-auditor.surat_tugas.ada", False, "kelengkapan-berkas-auditor"),
        (
            "auditor",
            "checklist-berkas-auditor.formulir.bentuk",
            "salinan belum sesuai asli",
            "kelengkapan-berkas-auditor",
        ),
        ("penyedia", "checklist-penyedia.akta.sesuai_asli", False, "verifikasi-berkas"),
        (
            "analisa",
            "laporan-analisa-penyedia.pelaku_usaha",
            [{"nama": "CV Contoh", "memenuhi": False}],
            "ketersediaan-pelaku-usaha",
        ),
    ],
)
def test_rows_that_refute_the_conclusion_keep_the_paper_back(name, place, value, decision):
    assert_kept_back(change(full_case(name), {f"isian.{place}": value}), place.partition(".")[0], decision)


def test_a_review_after_a_return_states_its_own_answer():
    case = load("spk-lengkap-barang", fakta__dokumen_lengkap=[False, True])
    assert [one.id for one in OFFICE.prepare(case).findings if one.tingkat == "salah"] == []


def test_each_return_has_its_own_note():
    case = load("spk-lengkap-barang", fakta__dokumen_lengkap=[False, False, True])
    notes = OFFICE.render(case, only=["nota-pengembalian"])
    assert ["tidak lengkap dan dikembalikan" in every_text(one.content) for one in notes] == [True, True]


def test_an_appointment_stays_valid_when_the_budget_fails_and_the_cancellation_follows():
    case = change(full_case("kontrak"), {"fakta.anggaran_tersedia": False, "isian.kontrak.tanggal": None})
    papers = OFFICE.render(case)
    assert [one.id for one in papers][-2:] == ["sppbj", "ba-pembatalan"]
    assert "membatalkan tender paket tersebut" in text_of_paper(papers, "ba-pembatalan")
    assert list_false(case) == {}


def test_a_triggered_paper_comes_after_the_requested_ones():
    case = change(load("gagal-dua-penawaran-setelah-perpanjangan"), {"isian.pakta-integritas": {}})
    assert [one.name for one in OFFICE.render(case)][-2:] == ["03-pakta-integritas.docx", "04-ba-tender-gagal.docx"]


@pytest.fixture
def unfilled():
    return change(load("gagal-dengan-berita-acara-lengkap"), {"isian.ba-tender-gagal": None})


def test_a_final_call_skips_a_triggered_paper_without_entries(unfilled, caplog):
    with caplog.at_level(logging.WARNING, "pbj_rules"):
        papers = OFFICE.render(unfilled, final=True)
    assert papers
    assert "ba-tender-gagal" not in [one.id for one in papers]
    assert "`isian.ba-tender-gagal`" in caplog.text
    with pytest.raises(InputError, match="naskah `ba-tender-gagal` belum lengkap"):
        OFFICE.render(unfilled, only=["ba-tender-gagal"], final=True)


def test_the_command_lists_a_triggered_draft_and_warns_when_it_skips_it(unfilled, tmp_path, capsys):
    file = tmp_path / "kasus.json"
    file.write_text(json.dumps(unfilled))
    results = []
    for flags in ([], ["--final"]):
        assert main(["run", str(file), "--json", "--out", str(tmp_path / f"hasil{len(flags)}"), *flags]) == 0
        results.append(json.loads(capsys.readouterr().out))
    draft, final = results
    assert draft["naskah_tambahan"][-1]["id"] == "ba-tender-gagal"
    assert ["`isian.ba-tender-gagal`" in one for one in final["peringatan"]] == [True]


@pytest.mark.lama
def test_an_offices_older_template_cannot_award_what_the_pa_refused(folder, capsys):
    old = read_archive("0be4d61/files.tar.xz")["doc_templates/ba-penetapan-pemenang.docx"]
    (folder / "naskah" / "ba-penetapan-pemenang.docx").write_bytes(old)
    case = fill("pa-menolak-ditender-ulang", "tender", jenis="barang", pagu=120_000_000_000)
    assert_kept_back(case, "ba-penetapan-pemenang", "jawaban-pa", Office.open(folder))
    assert main(["check", "--kantor", str(folder)]) == 0
    assert "templat tidak membaca `keputusan.jawaban_pa`" in capsys.readouterr().out


def test_an_offices_copy_of_an_older_field_file_keeps_the_premises(folder):
    (folder / "isian" / "ba-tender-gagal.yaml").write_text("fakta: [jumlah_penawaran, jumlah_penawaran_perpanjangan]")
    papers = Office.open(folder).render(load("kkn-pokja-dinyatakan-pa-kpa"))
    assert "terindikasi korupsi" in text_of_paper(papers, "ba-tender-gagal")


@pytest.mark.lama
def test_check_warns_an_office_of_a_premise_that_no_law_knows(folder, capsys):
    (folder / "isian" / "sppbj.yaml").write_text("premis: {ketersediaan-anggaran: [tersdia]}")
    assert main(["check", "--kantor", str(folder)]) == 0
    assert "`ketersediaan-anggaran` tidak pernah bernilai `tersdia`" in capsys.readouterr().out


def test_a_misspelt_condition_of_a_premise_is_refused(folder):
    (folder / "isian" / "bast.yaml").write_text("premis: {pemeriksaan-hasil: [{nilai: sesuai, kecuali: tempt}]}")
    with pytest.raises(InputError, match="`tempt` bukan isian atau turunan naskah ini"):
        _ = Office.open(folder).templates.fields
