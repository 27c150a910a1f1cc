"""A warning has one home, and every caller reads the same there."""

import json

import pytest
from starlette.testclient import TestClient

from pbj_rules import Desk, InputError, Office, Result, create_app, with_values
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.runtime.resources import samples_directory
from tests.app.packages_in_work import WHO, load_unnumbered
from tests.support.internals import get_view

OFFICE = Office.open()
TWO_BIDS = {
    "kasus": "dua-penawaran",
    "sop": "tender-seleksi",
    "tanggal": "2027-03-01",
    "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 2},
}
LATE_PLACES = (
    "ba-pemeriksaan-hasil.permohonan_tanggal",
    "ba-pemeriksaan-hasil.tanggal",
    "bast.tanggal",
    "ba-pembayaran.tanggal",
)
SUNDAY = "2020-09-20"
KEY = "kunci-uji-yang-cukup-panjang"


def load_late_delivery():
    dates = {f"isian.{place}": "2026-11-19" for place in LATE_PLACES}
    return with_values(load_unnumbered("pengadaan-langsung/spk-lengkap-barang"), dates)


def collect_results(case, folder, capsys):
    """Return the JSON of a case's result, by route."""
    write_office(folder / "kantor")
    office = Office.open(folder / "kantor")
    case = {"regulasi": "perbup-balangan-21-2020", **office.prepare(case).typed.to_dict()}
    file = folder / "kasus.json"
    file.write_text(json.dumps(case), "utf-8")
    capsys.readouterr()
    assert main(["run", str(file), "--json", "--kantor", str(folder / "kantor")]) == 0
    client = TestClient(create_app(office, KEY), "http://127.0.0.1", headers={"Authorization": f"Bearer {KEY}"})
    return {
        "prepare": office.prepare(case).result.to_dict(),
        "evaluate": office.evaluate(case).to_dict(),
        "command": json.loads(capsys.readouterr().out),
        "http": client.post("/api/evaluasi", json=case).json()["hasil"],
        "desk": Desk.open(folder / "kantor").begin(case, WHO).result.to_dict(),
    }


def test_a_decisions_json_has_its_warnings():
    result = OFFICE.prepare(TWO_BIDS).result
    decision = result.get_decision("kuorum-penawaran")
    assert len(decision.peringatan) == 1
    assert decision.to_dict()["peringatan"] == list(decision.peringatan)
    assert decision.to_dict() == OFFICE.decide("kuorum-penawaran", TWO_BIDS).to_dict()
    assert OFFICE.evaluate(TWO_BIDS).to_dict() == result.to_dict()
    assert Result.from_dict(result.to_dict()).get_decision("kuorum-penawaran").peringatan == decision.peringatan


def test_every_route_gives_a_decision_the_same_warnings(tmp_path, capsys):
    case = samples_directory() / "mulai/daftar-hitam-ditolak.yaml"
    results = collect_results(case, tmp_path, capsys)
    decisions = results["prepare"]["keputusan"]
    assert any(decision["peringatan"] for decision in decisions)
    for route, result in results.items():
        assert result["keputusan"] == decisions, route


def test_every_route_tells_a_late_delivery_once(tmp_path, capsys):
    case = load_late_delivery()
    failed = {finding.id for finding in get_view(OFFICE.prepare(case)).findings}
    assert {"terlambat-tanpa-denda", "pembayaran-tanpa-denda"} <= failed

    results = collect_results(case, tmp_path, capsys)
    findings = results["prepare"]["pemeriksaan"]
    assert [finding["id"] for finding in findings if "tanpa-denda" in finding["id"]] == ["pembayaran-tanpa-denda"]
    for route, result in results.items():
        assert result["pemeriksaan"] == findings, route
        assert result["keputusan"] == results["prepare"]["keputusan"], route


def test_an_error_that_is_merged_away_still_blocks():
    dates = {"isian.spk.tanggal": "2026-10-16", "isian.ba-pembayaran.tanggal": "2025-11-17"}
    prepared = OFFICE.prepare(with_values(load_unnumbered("pengadaan-langsung/spk-lengkap-barang"), dates))
    errors = [finding for finding in get_view(prepared).findings if finding.tingkat == "salah"]
    (shown,) = [finding for finding in prepared.result.pemeriksaan if finding.tingkat == "salah"]
    hidden = [error for error in errors if error.id != shown.id]
    assert hidden
    with pytest.raises(InputError) as refusal:
        prepared.render(final=True)
    assert all(error.pesan.removesuffix(".") in str(refusal.value) for error in hidden)

    (draft,) = prepared.render(["ba-pembayaran"])
    blocking = [warning for warning in draft.peringatan if warning.pemeriksaan and warning.tingkat == "salah"]
    assert [warning.pemeriksaan for warning in blocking] == [shown.id]


def test_errors_that_share_a_likely_date_are_not_merged():
    tender = OFFICE.prepare(samples_directory() / "proses-utama/tender-yang-diketik.yaml").typed
    dates = {"sppbj.batas_tanda_tangan": "2020-09-01", "kontrak.tanggal": "2020-09-08", "spp.tanggal": "2020-09-03"}
    prepared = OFFICE.prepare(with_values(tender, {f"isian.{place}": day for place, day in dates.items()}))
    about_contract = [finding for finding in prepared.result.pemeriksaan if "isian.kontrak.tanggal" in finding.tempat]
    errors = [finding.id for finding in about_contract if finding.tingkat == "salah"]
    assert "kontrak-lewat-batas-tanda-tangan" in errors
    assert len(errors) > 1


def test_the_other_names_of_a_drafts_warnings_are_views():
    prepared = OFFICE.prepare({"kasus": "contoh", "sop": "prakualifikasi", "tanggal": "2020-04-01"})
    (draft,) = prepared.render(["pengumuman-prakualifikasi"])
    skipped = [warning for warning in draft.peringatan if warning.kode == "tak-terperiksa"]
    (examples,) = [warning for warning in draft.peringatan if warning.kode == "nilai-contoh"]
    assert skipped
    assert [(check.id, check.kurang, check.pesan) for check in draft.tak_terperiksa] == [
        (warning.pemeriksaan, warning.tempat, warning.pesan) for warning in skipped
    ]
    assert examples.pesan.endswith("; ".join(draft.nilai_contoh))
    assert prepared.find_skipped(draft.id) == draft.tak_terperiksa
    assert prepared.find_examples(draft.id) == draft.nilai_contoh != ()


def test_a_draft_has_the_notes_of_its_final_paper():
    case = OFFICE.prepare(samples_directory() / "mulai/audit-30-hari.yaml").typed
    prepared = OFFICE.prepare(with_values(case, {"isian.surat-info-akun.tanggal": SUNDAY}))
    (draft,) = prepared.render(["surat-info-akun"])
    (final,) = prepared.render(["surat-info-akun"], final=True)
    assert draft.catatan == final.catatan != ""
    assert final.catatan in [warning.pesan for warning in final.peringatan]
