"""A paper records no report, proposal, clarification, verification or receipt that nobody stated."""

import pytest

from pbj_rules import Office
from pbj_rules.inputs.places import with_values
from pbj_rules.runtime.resources import samples_directory
from tests.documents.reading_word import whole_text
from tests.support.yaml_files import load_yaml

MINUTES = "ba-klarifikasi-negosiasi"
ASKED = [{"hal": "Jadwal kirim", "penjelasan": "Dua tahap", "kesimpulan": "Diterima"}]


def read_draft(sample, paper, values=None):
    case = load_yaml((samples_directory() / f"{sample}.yaml").read_bytes())
    drafts = Office.open().prepare(with_values(case, values or {})).render([paper])
    return whole_text(drafts[0].content)


def test_the_action_plan_names_the_duty_to_propose_and_no_proposal():
    text = read_draft("analisa-pelaku-usaha/tidak-ada-pelaku-usaha-yang-memenuhi", "ba-rencana-aksi")
    assert "bertugas mengusulkan perbaikan RUP" in text
    assert "telah diusulkan" not in text


@pytest.mark.parametrize(
    "sample", ["pelaksanaan-kontrak/anggaran-tidak-tersedia-dibatalkan", "tahap-kontrak/tahap-pesanan-tanpa-anggaran"]
)
def test_the_minutes_of_cancellation_are_themselves_the_report(sample):
    text = read_draft(sample, "ba-pembatalan")
    assert "dengan menandatangani berita acara ini membatalkan" in text
    assert "telah dilaporkan" not in text


@pytest.mark.parametrize(("points", "act"), [([], "negosiasi"), (ASKED, "klarifikasi dan negosiasi")])
def test_a_negotiation_records_a_clarification_only_with_its_points(points, act):
    text = read_draft("pengadaan-langsung/spk-lengkap-barang", MINUTES, {f"isian.{MINUTES}.klarifikasi": points})
    assert f"telah melaksanakan {act} atas penawaran" in text
    assert f"menyetujui hasil {act} sebagaimana" in text


@pytest.mark.parametrize(("points", "act"), [([], "penelitian"), (ASKED, "klarifikasi")])
def test_a_tender_without_negotiation_records_a_clarification_only_with_its_points(points, act):
    values = {f"isian.{MINUTES}.klarifikasi": points, "penyedia[1].penawaran.harga_negosiasi": None}
    text = read_draft("proses-utama/tender-yang-diketik", MINUTES, values)
    assert f"telah melaksanakan {act} atas penawaran" in text
    assert f"menyetujui hasil {act} sebagaimana" in text


def test_a_tender_cepat_does_not_call_every_result_a_verification():
    text = read_draft("tender-cepat/tender-cepat-lengkap", "bahp")
    assert "mulai dari penawar terendah. Hasil penilaian setiap penawaran" in text


@pytest.mark.parametrize(("price", "is_asked"), [(500_000_000, True), (520_000_000, False)], ids=["winner", "reserve"])
def test_a_tender_cepat_asks_only_for_the_verification_of_its_winner(price, is_asked):
    case = load_yaml((samples_directory() / "tender-cepat/tender-cepat-lengkap.yaml").read_bytes())
    case["penyedia"].append({"nama": "CV Rekaan C", "penawaran": {"harga": price, "memenuhi": True}})
    case["fakta"]["jumlah_penawaran"] = 3
    (draft,) = Office.open().prepare(case).render(["ba-pembuktian"])
    messages = " ".join(warning.pesan for warning in draft.peringatan)
    assert ("hasil pembuktian kualifikasinya belum diisi" in messages) == is_asked


def test_swakelola_without_spending_hands_over_no_receipts():
    sample = "swakelola/swakelola-tipe-i-lengkap"
    assert "bukti belanjanya" in read_draft(sample, "bast-swakelola")
    assert "bukti belanja" not in read_draft(sample, "bast-swakelola", {"isian.laporan-swakelola[1].belanja": []})
