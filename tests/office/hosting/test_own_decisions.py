"""An office's own decision finds its papers through its rules."""

from pathlib import Path

import pytest
from fastapi.testclient import TestClient

from pbj_rules import Desk, Office
from pbj_rules.cli.main import main
from pbj_rules.engine.analysis.comparing import compared
from pbj_rules.engine.result import FALSE_PREMISE
from pbj_rules.review.filing.effects import describe_effect
from pbj_rules.runtime.resources import samples_directory
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.journeys.own_material.offices import write_folder
from tests.support.internals import get_view

SUBDISTRICT = Path(__file__).parents[3] / "docs/contoh/kecamatan-misal"
RULES = """
fakta:
  - {id: total, judul: Total, tipe: jumlah}
  - {id: kilat, judul: Kilat, tipe: ya-tidak}
  - {id: besar, judul: Besar, tipe: ya-tidak, turunan: {jika: total > 1000}}
dokumen: [{id: nota, judul: Nota, jenis: surat}]
sop:
  - sop: pesanan
    judul: Pesanan
    baris:
      - label: "1"
        kegiatan: Memutuskan
        keputusan:
          - id: potongan
            judul: Potongan
            cabang:
              - {aturan: potongan-ya, nilai: diberi, jika: besar = ya}
              - {aturan: potongan-tidak, nilai: ditolak, jika: besar = tidak, lanjut: "%(refused)s"}
        dokumen: [%(first)s]
      - {label: "2", kegiatan: Mencatat, dokumen: [%(second)s]}
      - {label: "3", kegiatan: Mengirim, dokumen: [%(third)s]}
"""
ALWAYS = "{id: nota}"


def open_office(home, **parts):
    rules = RULES % ({"refused": "2", "first": "", "second": "", "third": ""} | parts)
    return Office.open(write_folder(home, {"aturan/pesanan.yaml": rules, "naskah/nota.docx": "Nota"}))


def list_linked(office, total):
    """Return the papers of the decision, and all that the case makes."""
    case = {"kasus": "a", "sop": "pesanan", "tanggal": "2026-03-02", "fakta": {"total": total, "kilat": True}}
    prepared = office.prepare(case)
    linked = prepared.render(prepared.result.get_decision("potongan"))
    return [paper.id for paper in linked], [paper.id for paper in prepared.render()]


@pytest.mark.parametrize(
    "parts",
    [
        pytest.param({"first": "{id: nota, jika: keputusan.potongan = diberi}"}, id="own row, by its outcome"),
        pytest.param({"first": "{id: nota, jika: total > 1000}"}, id="own row, by its fact"),
        pytest.param({"second": ALWAYS, "refused": "3"}, id="selected row"),
        pytest.param({"third": "{id: nota, jika: besar = ya}"}, id="shared derived fact"),
    ],
)
def test_the_outcome_that_leads_to_a_paper_gives_it(same_path, parts):
    office = open_office(same_path, **parts)
    assert list_linked(office, 1200) == (["nota"], ["nota"])
    assert list_linked(office, 900) == ([], [])


@pytest.mark.parametrize(
    "parts",
    [
        pytest.param({"second": ALWAYS}, id="both branches go to its row"),
        pytest.param({"third": ALWAYS, "refused": "3"}, id="a later row"),
        pytest.param({"first": "{id: nota, jika: kilat = ya}"}, id="own row, by another fact"),
    ],
)
def test_a_paper_that_the_outcome_does_not_cause_is_not_linked(same_path, parts):
    assert list_linked(open_office(same_path, **parts), 1200) == ([], ["nota"])


def test_the_example_offices_permission_gives_its_letter():
    office = Office.open(SUBDISTRICT)
    granted = office.prepare(SUBDISTRICT / "kasus/diizinkan.yaml", issued=())
    (letter,) = granted.render(granted.result.get_decision("izin-cuti"))
    assert letter.id == "surat-izin-cuti"
    assert granted.result.get_decision("hak-cuti").naskah == ()
    refused = office.prepare(SUBDISTRICT / "kasus/ditolak-camat.yaml", issued=())
    assert refused.result.get_decision("izin-cuti").naskah == ()


@pytest.mark.lama
def test_the_example_office_gets_no_warning(capsys):
    assert main(["check", "--kantor", str(SUBDISTRICT)]) == 0
    assert "peringatan" not in "".join(capsys.readouterr()).lower()


def test_shipped_decisions_keep_the_papers_that_field_files_give_them(monkeypatch):
    office = Office.open()
    samples = [*samples_directory().glob("mulai/*.yaml"), samples_directory() / "proses-utama/tender-yang-diketik.yaml"]
    cases = [sample for sample in samples if sample.stem != "harapan"]

    def list_papers():
        papers = []
        for case in cases:
            papers += [decision.naskah for decision in office.prepare(case).result.keputusan]
        return papers

    linked = list_papers()
    monkeypatch.setattr("pbj_rules.documents.papers.decision_papers._follow_rules", lambda *_: set())
    assert list_papers() == linked
    assert any(linked)


def test_an_issued_letter_of_a_changed_answer_is_doubted(same_path):
    open_office(same_path, first="{id: nota, jika: keputusan.potongan = diberi}")
    desk = Desk.open(same_path)
    case = {"kasus": "a", "sop": "pesanan", "tanggal": "2026-03-02", "fakta": {"total": 1200, "kilat": True}}
    package = desk.begin(case | {"isian": {"nota": {"nomor": "1/N", "tanggal": "2026-03-02"}}}, "Staf")
    desk.issue(package.id, "Staf", "nota")
    assert not desk.package(package.id).result.pemeriksaan
    changed = desk.reconsider(package.id, "Staf", "total", 1, 900)
    assert [(finding.id, finding.tingkat) for finding in changed.result.pemeriksaan] == [(FALSE_PREMISE, "periksa")]
    assert "Nota sudah terbit" in changed.result.pemeriksaan[0].pesan
    client = TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})
    assert "Nota sudah terbit" in client.get("/paket/1").text


@pytest.mark.parametrize(("total", "levels"), [(1200, []), (900, ["periksa"])])
def test_an_own_decision_that_fails_the_case_doubts_a_winners_paper(same_path, total, levels):
    rules = RULES % {"refused": "3", "first": "", "second": "", "third": ""}
    rules = rules.replace('lanjut: "3"', 'lanjut: "3", status: gagal')
    fields = "pelengkap: {judul: Ucapan selamat, kapan: sesudah ada pemenang}\ntahap: pemenang\nisian: {}"
    files = {"aturan/pesanan.yaml": rules, "naskah/ucapan.docx": "Selamat", "isian/ucapan.yaml": fields}
    office = Office.open(write_folder(same_path, files))
    case = {"kasus": "a", "sop": "pesanan", "tanggal": "2026-03-02", "fakta": {"total": total, "kilat": True}}
    findings = office.prepare(case | {"isian": {"ucapan": {}}}).findings
    assert [finding.tingkat for finding in findings if finding.id == FALSE_PREMISE] == levels


def test_diff_names_a_letter_that_a_case_loses(same_path):
    case = {"kasus": "a", "sop": "pesanan", "tanggal": "2026-03-02", "fakta": {"total": 1200, "kilat": True}}
    old = open_office(same_path / "lama", first=ALWAYS).prepare(case)
    new = open_office(same_path / "baru", first="{id: nota, jika: total > 5000}").prepare(case)
    comparison = compared(old.result, new.result)
    effect = describe_effect(comparison, get_view(old).regulation, get_view(new).regulation)
    assert effect == "Nota: tidak dibuat lagi"
