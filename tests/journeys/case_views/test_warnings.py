"""`Paper.peringatan` holds all that a signer should know."""

import json
import pickle

import pytest

from pbj_rules import Desk, with_values
from pbj_rules.office.model import get_parts
from tests.journeys.case_views.hosts import AWARD, EARLIER, EXAMPLE, TENDER, UNLISTED, WHO, Host
from tests.support.answering import plan_answers, refuse

GUARDS = {
    "uraian": "Jasa Keamanan",
    "spesifikasi": "KAK",
    "kuantitas": 12,
    "satuan": "bulan",
    "harga_satuan": 8_325_000,
}
MONTHLY = {
    "kasus": "keamanan",
    "sop": "tahap-kontrak",
    "regulasi": "berlaku",
    "tanggal": "2026-01-02",
    "paket": {
        "nama": "Jasa Keamanan",
        "jenis": "jasa-lainnya",
        "metode": "pengadaan-langsung",
        "pagu": 99_900_000,
        "hps": 99_900_000,
        "kode_rup": "88000001",
        "perangkat_daerah": "Dinas Kesehatan",
        "lokasi": "Paringin",
        "kode_rekening": "5.1.02.02.01.0031",
        "sumber_dana": "APBD",
        "tahun_anggaran": 2026,
    },
    "penyedia": [
        TENDER["penyedia"][0] | {"pkp": True, "perorangan": False, "penawaran": {"harga": 99_900_000, "peringkat": 1}}
    ],
    "fakta": {"anggaran_tersedia": True, "hasil_disetujui": True},
    "isian": {
        "belanja": {"jenis": "jasa biasa"},
        "spk": {"undangan": "5/UND", "bahpl": "6/BAHPL"},
        "kontrak": {
            "lingkup": "Jasa Keamanan",
            "tanggal": "2026-01-02",
            "mulai": "2026-01-02",
            "masa_hari": 364,
            "barang": [GUARDS],
            "rekening": {"bank": "Bank Rekaan", "nomor": "111000111"},
            "cara_bayar": "bulanan",
        },
    },
}
JANUARY = {"tanggal": "2026-02-02", "tagihan": "1/TAG"}
FEBRUARY = {"tanggal": "2026-03-02", "tagihan": "2/TAG"}


def list_second_findings(package):
    """Return the check and the words of each finding about the second payment."""
    findings = [finding for finding in package.result.pemeriksaan if "[2]" in str(finding.tempat)]
    return {(finding.id, finding.pesan.removesuffix(".")) for finding in findings}


def list_told_findings(paper):
    return {(warning.pemeriksaan, warning.pesan) for warning in paper.peringatan}


@pytest.mark.parametrize(
    ("bills", "stated"),
    [
        ([JANUARY, JANUARY], {}),
        ([JANUARY | {"bruto": 7_770_000}, FEBRUARY], {"isian.ba-pembayaran[2].bruto": 8_325_000}),
    ],
    ids=["paid-twice", "after-a-smaller-bill"],
)
def test_a_payment_carries_its_own_findings(office, bills, stated):
    case = with_values(MONTHLY, {"isian.ba-pembayaran": bills})
    desk, host = Desk.open(get_parts(office).folder), Host()
    number = desk.begin(case, WHO).id
    desk.paper_sets.issue(number, WHO, ["spk", "ba-pembayaran.1"])
    host.issue(case, ["spk", "ba-pembayaran.1"])
    name = "ba-pembayaran.2"
    findings = list_second_findings(desk.package(number))
    assert findings
    assert findings <= list_told_findings(host.prepare(case).render([name])[0])

    problems = refuse(lambda: host.issue(case, [name]))
    paths = [problem.path for problem in refuse(lambda: desk.issue(number, WHO, name))]
    assert paths == [problem.path for problem in problems]
    assert all(message in str(problems) for _, message in findings)

    values = stated or plan_answers(problems)
    findings = list_second_findings(desk.fill(number, WHO, values))
    for paper in *host.issue(with_values(case, values), [name]), desk.issue(number, WHO, name):
        assert findings <= list_told_findings(paper)


def test_a_draft_foresees_the_refusal_and_the_warnings_of_its_final_paper():
    host = Host()
    host.issue(UNLISTED, EARLIER[:2])
    (draft,) = host.prepare(UNLISTED).render(["ba-evaluasi"])
    (stop,) = (warning for warning in draft.peringatan if warning.tingkat == "salah")
    (problem,) = refuse(lambda: host.issue(UNLISTED, ["ba-evaluasi"]))
    assert (problem.kode, problem.message) == ("hasil-peserta", stop.pesan)

    stated = with_values(UNLISTED, {problem.path: True})
    (draft,) = host.prepare(stated).render(["ba-evaluasi"])
    (final,) = host.issue(stated, ["ba-evaluasi"])
    assert draft.peringatan == final.peringatan
    warnings = {warning.kode: warning for warning in final.peringatan}
    assert warnings["usulan"].tempat == final.usulan
    assert final.nilai_contoh[0] in warnings["nilai-contoh"].pesan


def test_blanks_and_blocking_findings_are_errors():
    case = with_values(TENDER, {"paket.hps": 2_000_000_000, "paket.sumber_dana": None})
    (draft,) = EXAMPLE.render(case, only=EARLIER[:1])
    errors = {warning.kode: warning for warning in draft.peringatan if warning.tingkat == "salah"}
    assert errors["kosong"].tempat == ("paket.sumber_dana",)
    assert "paket.hps" in errors["temuan"].tempat


def test_drafts_that_can_be_issued_together_have_no_error():
    for draft in EXAMPLE.render(TENDER):
        assert [warning for warning in draft.peringatan if warning.tingkat == "salah"] == []


def test_warnings_survive_pickle_and_json():
    (draft,) = EXAMPLE.render(TENDER, only=[AWARD])
    assert pickle.loads(pickle.dumps(draft)).peringatan == draft.peringatan != ()
    for warning in draft.peringatan:
        assert json.loads(json.dumps(warning.to_dict())) == warning.to_dict()
