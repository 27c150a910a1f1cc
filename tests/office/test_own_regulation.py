"""A regulation about equipment loans, which inherits nothing from procurement."""

import gc

import docx
import pytest
from starlette.testclient import TestClient

from pbj_rules import Engine, EvaluationError, Office, OfficeError, RuleError, create_app
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.runtime import rule_caches
from tests.documents.reading_word import whole_text
from tests.support.trials import subset

FACTS = """
fakta:
  - {id: alat.harga, judul: Harga alat, tipe: rupiah, pertanyaan: "Berapa harganya?"}
  - {id: lama, judul: Lama pinjam, tipe: hari, pertanyaan: "Berapa hari?"}
  - {id: anggota, judul: Anggota, tipe: ya-tidak, pertanyaan: "Anggota?"}
"""
TABLE = """
sop: pinjam
judul: Peminjaman
kolom: [{judul: Petugas, peran: petugas}]
baris:
  - label: "1"
    kegiatan: Alat dipinjamkan dengan jaminan; kepada anggota tanpa jaminan
    pelaksana: {peran: petugas}
    keputusan:
      - id: jaminan
        judul: Jaminan
        cabang:
          - {aturan: jaminan-ya, nilai: perlu, jika: anggota = tidak, lanjut: selesai, kutipan: dengan jaminan,
             hasil: {kembali: tanggal + lama hari}}
          - {aturan: jaminan-tidak, nilai: bebas, jika: anggota = ya, lanjut: selesai, kutipan: tanpa jaminan}
    dokumen:
      - {id: NASKAH, jika: anggota = tidak, kutipan: dengan jaminan}
"""
FILES = {
    "profil.yaml": """
kantor: {nama: Perpustakaan Rekaan, tempat: Kota Rekaan}
kop: {nama: PERPUSTAKAAN REKAAN, induk: [YAYASAN REKAAN], alamat: [Jalan Umpama 1]}
nomor: {pola: "{kode}/{urut}/{tahun}", kode: {NASKAH: SJ}}
""",
    "aturan/regulasi.yaml": "id: pinjam-alat\njudul: Aturan peminjaman alat\n",
    "aturan/peran.yaml": "peran:\n  - {id: petugas, nama: Petugas}\n",
    "aturan/dokumen.yaml": "dokumen:\n  - {id: NASKAH, judul: Surat jaminan, jenis: surat}\n",
    "aturan/isian-kasus.yaml": "isian_kasus:\n  - {id: alat.harga, judul: harga alat, tipe: rupiah}\n",
    "aturan/fakta.yaml": FACTS,
    "aturan/pinjam.yaml": TABLE,
    "isian/NASKAH.yaml": "fakta: [lama]\nisian: {}\n",
}


def make_office(folder, changes=None, paper="nota-pinjam"):
    for name, text in (FILES | (changes or {})).items():
        file = folder / name.replace("NASKAH", paper)
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text.replace("NASKAH", paper), encoding="utf-8")
    template = docx.Document()
    template.add_paragraph("{{ alat.harga | rupiah }}, {{ fakta.lama }} hari.")
    template.sections[0].footer.paragraphs[0].text = "{{p kaki }}"
    (folder / "naskah").mkdir()
    template.save(folder / f"naskah/{paper}.docx")
    return Office.open(folder)


def build_case(**facts):
    facts = {"lama": 3, "anggota": False} | facts
    return {"kasus": "p", "sop": "pinjam", "tanggal": "2024-02-27", "alat": {"harga": 6000}, "fakta": facts}


@pytest.mark.parametrize(
    "paper", subset(["surat-jaminan", "kontrak", "surat-peringatan", "daftar-hadir", "hps"], ["kontrak"])
)
@pytest.mark.sample(1)
def test_a_paper_owes_nothing_to_a_shipped_namesake(paper, tmp_path, capsys):
    office = make_office(tmp_path, paper=paper)
    (made,) = office.render(build_case())
    assert "Rp6.000,00, 3 hari." in whole_text(made.content)
    assert office.render(build_case(anggota=True) | {"isian": {paper: {"tanggal": "2024-02-27"}}}) == ()
    assert main(["check", "--kantor", str(tmp_path)]) == 0, capsys.readouterr()


@pytest.mark.parametrize("declared", ["", '  - {id: tanggal, judul: Tanggal, tipe: tanggal, pertanyaan: "Kapan?"}\n'])
@pytest.mark.parametrize("evaluator", [pytest.param("durable", marks=pytest.mark.needs("durable-rules")), "plain"])
def test_the_date_of_the_case_is_always_known(declared, evaluator, tmp_path):
    make_office(tmp_path, {"aturan/fakta.yaml": FACTS + declared})
    result = Engine.from_directory(tmp_path / "aturan", evaluator=evaluator).evaluate(build_case())
    assert result.keputusan[0].hasil == {"kembali": "2024-03-01"}


@pytest.mark.parametrize(("old", "new"), [("jika: anggota = ya", "jika: lama > 9"), ("anggota = tidak,", "lama > 1,")])
def test_a_gap_or_overlap_is_the_fault_of_the_office(old, new, tmp_path):
    office = make_office(tmp_path, {"aturan/pinjam.yaml": TABLE.replace(old, new, 1)})
    with pytest.raises(OfficeError) as raised:
        office.evaluate(build_case(anggota=True))
    assert isinstance(raised.value, EvaluationError)
    client = TestClient(create_app(tmp_path, "k" * 40, hosts="*"), headers={"Authorization": "Bearer " + "k" * 40})
    for route in ("/api/evaluasi", "/api/kasus"):
        answer = client.post(route, json=build_case(anggota=True))
        assert (answer.status_code, answer.json()["kesalahan"][0]["kode"]) == (503, "aturan-tidak-menjawab")
        assert str(tmp_path) not in answer.text


@pytest.mark.lama
def test_a_choice_wins_over_a_fact_of_its_name(tmp_path, capsys):
    choice = '  - {{id: {}, judul: Ukuran, tipe: pilihan, nilai: [besar, kecil], pertanyaan: "Yang mana?"}}\n'
    table = TABLE.replace("anggota = tidak", "jenis = besar").replace("anggota = ya", "jenis = kecil")
    facts = FACTS + choice.format("jenis") + choice.format("besar")
    office = make_office(tmp_path, {"aturan/fakta.yaml": facts, "aturan/pinjam.yaml": table})
    case = build_case() | {"fakta": {"lama": 3, "jenis": "besar"}}
    assert office.evaluate(case).keputusan[0].nilai == "perlu"
    main(["check", "--kantor", str(tmp_path)])
    assert "`besar` adalah nama sekaligus pilihan `jenis`" in capsys.readouterr().out


def test_an_error_under_one_law_names_that_law(tmp_path):
    write_office(tmp_path / "kantor")
    derived = "{jika: keputusan.pemeriksaan-administratif = sesuai, kutipan: Penetapan}"
    (tmp_path / "kantor/aturan").mkdir(exist_ok=True)
    fact = f"fakta:\n  - {{id: oleh_pa, judul: Oleh PA, tipe: ya-tidak, turunan: {derived}}}\n"
    (tmp_path / "kantor/aturan/fakta.yaml").write_text(fact)
    case = {"kasus": "a", "sop": "registrasi-auditor", "tanggal": "2026-01-05", "regulasi": "berlaku"}
    with pytest.raises(RuleError, match=r"menurut `perpres-.*pemeriksaan-administratif.*tidak dikenal"):
        Office.open(tmp_path / "kantor").evaluate(case)
    misspelt = fact.replace("pemeriksaan-administratif = sesuai", "penetap-pemenang = bupati")
    (tmp_path / "kantor/aturan/fakta.yaml").write_text(misspelt)
    with pytest.raises(RuleError, match=r"`bupati` tidak dikenal.*salah satu dari .*pokja") as raised:
        Office.open(tmp_path / "kantor").evaluate(case)
    assert "maksudnya" not in str(raised.value)


@pytest.mark.lama
def test_replaced_rules_are_freed(tmp_path, monkeypatch):
    monkeypatch.setattr(rule_caches, "MOST_RULE_SETS", 5)
    make_office(tmp_path)
    gc.freeze()  # scanning what earlier tests left would take most of the time

    def count_after(edits):
        for days in edits:
            (tmp_path / "aturan/fakta.yaml").write_text(FACTS.replace("Berapa hari?", f"Lebih dari {days} hari?"))
            Office.open(tmp_path).evaluate(build_case())
        gc.collect()
        return sum(type(one) is Regulation for one in gc.get_objects())

    before = count_after(range(10))
    assert count_after(range(10, 50)) <= before + 5
