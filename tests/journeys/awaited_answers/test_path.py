"""Only the papers on a case's path can block, and ordinary work draws no question."""

import pytest

from pbj_rules import InputError
from tests.documents.reading_word import whole_text
from tests.journeys.awaited_answers.routes import AWARD, BEFORE_AWARD, WHO, list_levels, load
from tests.support.internals import get_view
from tests.support.trials import subset

FAILURE = "ba-tender-gagal"
REFUTED = "hasil-pemilihan-dibantah-naskah-lain"
UPHELD = {"fakta.jawaban_pa": "menetapkan", "fakta.ada_sanggah": "ya", "fakta.sanggah_diterima": "ya"}
MINUTES = {"tanggal": "2026-12-08", "tempat": "Paringin", "tindak_lanjut": [{"uraian": "tender ulang"}]}
# An approved addendum changes its draft contract, so the signer of the contract is rightly asked about that.
AMENDED_DRAFT = "proses-utama/seleksi-yang-diketik"
LONG = [
    "mulai/pemenang-oleh-pa",
    "mulai/kuorum-gagal",
    "proses-utama/tender-yang-diketik",
    AMENDED_DRAFT,
    "pengadaan-langsung/spk-lengkap-barang",
    "pengadaan-langsung/spk-lengkap-konstruksi-diulang",
    "penunjukan-langsung/penunjukan-lengkap-hak-paten",
    "tender-cepat/tender-cepat-lengkap",
    "swakelola/swakelola-tipe-iii-lengkap",
]
SHORT = ["mulai/audit-30-hari", "mulai/daftar-hitam-bersih", "e-purchasing/katalog-lengkap-tanpa-hps"]


@pytest.mark.parametrize("answers", [UPHELD, {"fakta.jawaban_pa": "menolak"}], ids=["upheld", "refused"])
def test_a_leftover_report_does_not_block_the_failure_minutes(issue, answers):
    case = load("award", answers | {f"isian.{FAILURE}": MINUTES})
    assert "gagal" in whole_text(issue(case, [*BEFORE_AWARD, FAILURE])[FAILURE].content)


def test_a_new_tender_that_the_pa_ordered_draws_no_warning(office):
    values = {"fakta.keputusan_pa": "tender-ulang", f"isian.{FAILURE}": {"tanggal": "2020-12-01"}}
    case = load("pelaksanaan-kontrak/kembali-untuk-evaluasi-ulang", values)
    assert case["isian"]["laporan-hasil-pemilihan"]["tanggal"]
    assert not list_levels(office.prepare(case).result, REFUTED)


def test_an_untouched_next_visit_is_skipped_and_named(office, caplog):
    values = {"fakta.berkas_sesuai": "tidak", "isian.checklist-penyedia.akta": {"ada": "tidak", "sesuai_asli": "tidak"}}
    papers = office.render(load("mulai/daftar-hitam-bersih", values), final=True)
    assert [one.id for one in papers].count("hasil-daftar-hitam") == 1
    assert "`hasil-daftar-hitam.2`" in caplog.text


def test_a_later_papers_error_holds_back_only_that_paper(office, issue):
    case = load("mulai/pemenang-oleh-pokja", {"isian.pengumuman-pemenang.tanggal": "2020-06-22"})
    with pytest.raises(InputError, match="22 Juni 2020"):
        office.render(case, final=True)
    assert issue(case, [*BEFORE_AWARD, AWARD])[AWARD].nomor


@pytest.mark.parametrize("sample", subset(SHORT + LONG, SHORT, past_faults=[AMENDED_DRAFT]))
@pytest.mark.sample(1)
def test_a_person_who_issues_each_step_before_the_next_answer_is_asked_nothing(office, desk, sample):
    whole = office.prepare(load(sample))
    package = desk.begin(load(sample, {"fakta": {}}), WHO)
    while True:
        named = {one.id for one in package.result.dokumen}
        for paper in package.papers:
            is_due = paper.id.partition(".")[0] in named or not package.questions
            if paper.keadaan == "terbit" or not is_due:
                continue
            preview = desk.paper_sets.preview(1, [paper.id])
            if preview.blanks or preview.awaited:
                continue
            assert [doubt.text for doubt in (*preview.stops, *preview.questions)] == [], paper.id
            issued = desk.issue(1, WHO, paper.id)
            if (sample, paper.id) == (AMENDED_DRAFT, "kontrak"):
                assert "Dokumen pemilihan diubah dengan adendum yang disetujui" in issued.catatan
        if not package.questions:
            break
        question = package.questions[0]
        package = desk.answer(1, WHO, question.fakta, whole.typed.fakta[question.fakta][question.kunjungan - 1])
    desk.paper_sets.issue(1, WHO, [f"{one.id}.{one.number}" for one in get_view(whole).productions])
    assert not desk.package(1).pending
