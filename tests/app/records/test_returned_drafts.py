"""Drafts of an SPK as Word returns them: no remark is lost."""

from pathlib import Path

from pbj_rules import Office
from tests.app.offices import borrow_office
from tests.support.staff import staff_office

INPUTS = Path(__file__).parent / "inputs"
SAMPLE = Path(__file__).parents[3] / "samples/pengadaan-langsung/spk-lengkap-barang.yaml"


def test_no_remark_is_lost(tmp_path_factory, monkeypatch):
    def upload(name):
        return desk.remarks.upload(1, "Sari", name, (INPUTS / f"draf-{name}.docx").read_bytes())

    with borrow_office(tmp_path_factory) as office:
        desk = staff_office(office, monkeypatch)
        desk.begin(Office.open().engine.read(SAMPLE).to_dict(), "Staf")
        assert [one.keadaan for one in upload("1-komentar-selesai")[1]] == ["selesai"]
        assert [(one.id, one.keadaan) for one in upload("2-komentar-dibuka-lagi")[1]] == [(1, "terbuka")]
        assert upload("1-komentar-selesai")[1] == ()
        assert desk.review(1).open_count == 1

        found, _ = upload("sisip-lalu-hapus")
        assert [(one.penulis, one.teks) for one in found.catatan] == [
            ("Peninjau A, Peninjau B", "“satu kali” ditambahkan, lalu dihapus lagi."),
            ("Peninjau A", "Penomoran diubah; kata-katanya tetap."),
        ]
        assert "tanpa pelacakan tidak dibandingkan" in found.peringatan[-1]

        place, clause, *_ = upload("dicoret")[0].catatan
        assert "Paringin" in place.dahulu
        assert "Paringin" not in place.kini + place.usulan
        assert clause.summary.startswith("dihapus “Penyedia bertanggung jawab atas cacat mutu")
