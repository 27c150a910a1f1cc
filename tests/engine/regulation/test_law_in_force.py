"""Which law decides a case, and what a case under the Perbup is told of the law in force."""

from __future__ import annotations

import json
import shutil
from datetime import date
from pathlib import Path
from typing import Any

import pytest
from attrs import evolve

from pbj_rules import Engine, InputError, Office, Perbedaan, Result
from pbj_rules.cli.main import main
from pbj_rules.engine.analysis.nearest import why_not
from pbj_rules.engine.analysis.needs import missing
from pbj_rules.engine.regulation.library import in_force, shipped_regulations
from pbj_rules.runtime.resources import DEFAULT_REGULATION, rules_directory
from tests.documents.reading_review import comments_of
from tests.documents.reading_word import whole_text
from tests.support.perbup_samples import APPROVED_REPORT, PERBUP_SAMPLES, read_answers

# A law, and a guideline that carries it out, made up so that each kind of difference is there.
LAW = """
id: perpres-1-2030
judul: Perbup sepanjang tidak diatur lain
sebutan: Perpres 1/2030
dasar: perbup-balangan-21-2020
berlaku: {sejak: "2030-01-10", menurut: {tempat: Pasal 9, kutipan: berlaku sejak diundangkan}}
pengecualian:
  - id: satu-cukup
    pokok: Jumlah penawaran
    sifat: bertentangan
    menurut: [{tempat: Pasal 1, kutipan: satu penawaran sudah cukup}]
    isi: 1 penawaran sudah cukup.
    ubah:
      parameter: [{id: kuorum_penawaran, nilai: 1}]
  - id: katalog
    pokok: Barang yang ada dalam katalog tidak ditender
    sifat: melengkapi
    menurut: [{tempat: Pasal 2, kutipan: yang ada dalam katalog dibeli dari katalog}]
    isi: Sebelum tender ditanyakan apakah barangnya ada dalam katalog.
    ubah:
      fakta:
        - {id: ada_di_katalog, judul: ada dalam katalog, tipe: ya-tidak, pertanyaan: Apakah ada dalam katalog?}
      sop:
        - sop: tender-seleksi
          baris:
            - label: "2a"
              kegiatan: Memeriksa katalog
              keputusan:
                - id: katalog
                  judul: Katalog
                  cabang:
                    - {aturan: katalog-ada, nilai: ada, jika: ada_di_katalog = ya, lanjut: "16", status: kembali}
                    - {aturan: katalog-tidak-ada, nilai: tidak-ada, jika: ada_di_katalog = tidak, lanjut: "3"}
  - id: tanpa-pemeriksaan-administratif
    pokok: Pemeriksaan administratif
    sifat: bertentangan
    menurut: [{tempat: Pasal 3, kutipan: pemeriksaan administratif ditiadakan}]
    isi: Baris 15 sampai 19 tidak dijalani.
    ubah:
      sop: [{sop: pelaksanaan-kontrak, hapus: ["15", "16", "17", "18", "19"]}]
"""
GUIDELINE = """
id: pedoman-2-2031
judul: Perbup sepanjang tidak diatur lain
sebutan: Pedoman 2/2031
dasar: perpres-1-2030
pedoman: true
berlaku: {sejak: "2031-01-10", menurut: {tempat: Pasal 9, kutipan: berlaku sejak diundangkan}}
pengecualian:
  - id: anggaran-menyusul
    pokok: Anggaran
    sifat: bertentangan
    menurut: [{tempat: Pasal 1, kutipan: kontrak tidak menunggu anggaran}]
    isi: Ketersediaan anggaran tidak ditanyakan lagi.
    ubah:
      sop:
        - sop: pelaksanaan-kontrak
          baris:
            - {label: "6", lanjut: {baris: "9"}}
          hapus: ["7", "8"]
  - id: pemilihan-berjalan
    pokok: Pemilihan yang sedang berjalan
    sifat: melengkapi
    menurut: [{tempat: Pasal 8, kutipan: pemilihan yang sudah diumumkan diteruskan menurut pedoman lama}]
    isi: Pemilihan yang diumumkan lebih dahulu tetap menurut pedoman lama.
    peralihan: {fakta: diumumkan, sop: [pelaksanaan-kontrak]}
    ubah:
      fakta:
        - {id: diumumkan, judul: hari pengumuman, tipe: tanggal, pertanyaan: Kapan pemilihannya diumumkan?}
"""
TEXTS = {
    LAW: """### Pasal 1\nDalam tender satu penawaran sudah cukup.\n
### Pasal 2\nBarang yang ada dalam katalog dibeli dari katalog.\n
### Pasal 3\nSejak hari itu pemeriksaan administratif ditiadakan.\n
### Pasal 9\nPeraturan ini berlaku sejak diundangkan.\n""",
    GUIDELINE: """### Pasal 1\nPenandatanganan kontrak tidak menunggu anggaran.\n
### Pasal 8\nSemua pemilihan yang sudah diumumkan diteruskan menurut pedoman lama.\n
### Pasal 9\nPedoman ini berlaku sejak diundangkan.\n""",
}
TENDER = {"perubahan_dokumen": [], "jumlah_penawaran": 2, "jumlah_penawaran_perpanjangan": 2}
CONTRACT = {"hasil_disetujui": True, "anggaran_tersedia": True, "hasil_sesuai": True, "administrasi_sesuai": True}


@pytest.fixture(scope="module")
def rules(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The Perbup, and these laws over it."""
    home = tmp_path_factory.mktemp("aturan")
    shutil.copytree(rules_directory() / DEFAULT_REGULATION, home / DEFAULT_REGULATION)
    for layer, text in TEXTS.items():
        folder = home / layer.split()[1]
        folder.mkdir()
        (folder / "lapisan.yaml").write_text(layer, encoding="utf-8")
        (folder / "naskah.txt").write_text(text, encoding="utf-8")
    return home


@pytest.fixture(scope="module")
def future(rules: Path) -> Engine:
    return Engine.with_regulations(*(rules / name for name in (DEFAULT_REGULATION, "perpres-1-2030", "pedoman-2-2031")))


def case(sop: str, day: str, facts: dict[str, Any], **more: Any) -> dict[str, Any]:
    return {"kasus": "x", "sop": sop, "tanggal": day, "paket": {"jenis": "barang"}, "fakta": facts, **more}


def told(engine: Engine, *given: Any, **more: Any) -> list[tuple[str | None, str, str | None, str | None]]:
    found = engine.evaluate(case(*given, **more), perbedaan=True).perbedaan
    assert found is not None
    return [(one.keputusan, one.baris, one.nilai, one.nilai_berlaku) for one in found]


# The law of the day.


@pytest.mark.parametrize(
    ("day", "law", "offers"),
    [
        ("2029-12-31", DEFAULT_REGULATION, "kurang"),
        ("2030-01-10", "perpres-1-2030", "terpenuhi"),
        ("2031-12-31", "perpres-1-2030", "terpenuhi"),  # a guideline is named after the law that it carries out
    ],
)
def test_a_case_is_decided_by_the_law_in_force_on_its_day(future: Engine, day: str, law: str, offers: str) -> None:
    result = future.evaluate(case("tender-seleksi", day, {**TENDER, "ada_di_katalog": False}, regulasi="berlaku"))
    quorum = next(one for one in result.keputusan if one.id == "kuorum-penawaran")
    assert (result.regulasi, quorum.nilai) == (law, offers)
    assert ("belum ada hukum nasional" in "".join(result.peringatan)) == (law == DEFAULT_REGULATION)


def test_a_running_selection_waits_for_its_day_and_keeps_the_older_law(future: Engine) -> None:
    running = future.read(case("pelaksanaan-kontrak", "2031-02-01", CONTRACT, regulasi="berlaku"))
    (question,) = future.questions(running)
    assert (question.pertanyaan, question.baris) == ("Kapan pemilihannya diumumkan?", "pelaksanaan-kontrak/1")
    old, new = (future.evaluate(future.answer(running, "diumumkan", day)) for day in ("2031-01-09", "2031-01-10"))
    assert ("pelaksanaan-kontrak/7" in old.jalur, "pelaksanaan-kontrak/7" in new.jalur) == (True, False)
    assert old.regulasi == new.regulasi == "perpres-1-2030"
    assert any(warning.endswith("Pasal 8 Pedoman 2/2031") for warning in old.peringatan)
    assert not [warning for warning in new.peringatan if "mendahului" in warning or "diumumkan" in warning]


def test_a_selection_that_lies_ahead_waits_for_no_day(future: Engine) -> None:
    whole = future.evaluate(case("proses-utama", "2031-02-01", {}, regulasi="berlaku"))
    assert [waiting.fakta for waiting in whole.menunggu] == ["perlu_asistensi"]


def test_a_case_under_the_law_in_force_comes_back_from_its_plain_values(future: Engine) -> None:
    given = future.read(case("tender-seleksi", "2030-02-01", TENDER, regulasi="berlaku"))
    assert given.to_dict()["regulasi"] == "berlaku"
    assert future.read(given.to_dict()) == given
    assert [question.fakta for question in future.questions(given)] == ["ada_di_katalog"]
    assert future.evaluate(future.answer(given, "ada_di_katalog", True)).status == "kembali"


def test_what_a_case_needs_and_what_would_change_it_are_told_by_the_law_in_force(future: Engine) -> None:
    given = future.read(case("tender-seleksi", "2030-02-01", {"ada_di_katalog": False}, regulasi="berlaku"))
    assert "ada_di_katalog" not in [one.fakta.id for one in missing(future, given).kurang]
    running = case("pelaksanaan-kontrak", "2031-02-01", {}, regulasi="berlaku")
    assert [one.fakta.id for one in missing(future, running).kurang][:2] == ["diumumkan", "hasil_disetujui"]
    given = future.read(case("tender-seleksi", "2030-02-01", {**TENDER, "ada_di_katalog": False}, regulasi="berlaku"))
    (way,) = why_not(future, given, "kuorum-penawaran=kurang").ways
    assert [(change.place, change.menjadi) for change in way.perubahan] == [("fakta.jumlah_penawaran", 0)]


# What the law in force says otherwise.


def test_another_value_and_a_question_of_the_law_alone_are_told_at_their_rows(future: Engine) -> None:
    found = told(future, "tender-seleksi", "2030-02-01", {**TENDER, "ada_di_katalog": True})
    assert found == [
        ("katalog", "tender-seleksi/2a", None, "ada"),
        ("kuorum-penawaran", "tender-seleksi/8", "kurang", "terpenuhi"),
        ("kuorum-penawaran-perpanjangan", "tender-seleksi/9", "gagal", "terpenuhi"),
    ]


def test_an_answer_that_only_the_law_asks_for_may_be_missing(future: Engine) -> None:
    result = future.evaluate(case("tender-seleksi", "2030-02-01", {"perubahan_dokumen": []}), perbedaan=True)
    assert result.to_dict()["perbedaan"] == [
        {
            "keputusan": "katalog",
            "judul": "Katalog",
            "baris": "tender-seleksi/2a",
            "kunjungan": 1,
            "nilai": None,
            "regulasi": "perpres-1-2030",
            "pasal": "Pasal 2 Perpres 1/2030",
            "kutipan": "yang ada dalam katalog dibeli dari katalog",
        }
    ]


def test_rows_that_the_law_abolished_are_told_at_every_visit_with_their_decisions(future: Engine) -> None:
    facts = {**CONTRACT, "administrasi_sesuai": [False, True]}
    assert told(future, "pelaksanaan-kontrak", "2030-02-01", facts) == [
        (None, "pelaksanaan-kontrak/15", None, None),
        ("pemeriksaan-administratif", "pelaksanaan-kontrak/16", "tidak-sesuai", None),
        (None, "pelaksanaan-kontrak/17", None, None),
        (None, "pelaksanaan-kontrak/18", None, None),
        ("pemeriksaan-administratif", "pelaksanaan-kontrak/16", "sesuai", None),
        (None, "pelaksanaan-kontrak/19", None, None),
    ]


def test_a_case_that_waits_for_what_the_law_abolished_is_told_that_the_row_is_gone(future: Engine) -> None:
    facts = {name: answer for name, answer in CONTRACT.items() if name != "administrasi_sesuai"}
    assert told(future, "pelaksanaan-kontrak", "2030-02-01", facts)[-1] == (None, "pelaksanaan-kontrak/16", None, None)


def test_a_date_that_keeps_older_law_in_force_keeps_it_for_the_differences_too(future: Engine) -> None:
    budget = ("ketersediaan-anggaran", "pelaksanaan-kontrak/7", "tersedia", None)
    for day, differs in (("2031-01-10", True), ("2031-01-09", False)):
        found = told(future, "pelaksanaan-kontrak", "2031-02-01", {**CONTRACT, "diumumkan": day})
        assert (budget in found) == differs


def test_a_number_that_the_case_set_for_itself_is_no_law(future: Engine) -> None:
    facts = {**TENDER, "ada_di_katalog": False}
    quorum = ("kuorum-penawaran", "tender-seleksi/8", "kurang", "terpenuhi")
    assert quorum in told(future, "tender-seleksi", "2030-02-01", facts, parameter={"kuorum_penawaran": 5})
    assert quorum not in told(future, "tender-seleksi", "2030-02-01", facts, parameter={"kuorum_penawaran": 2})


@pytest.mark.parametrize("regulation", ["berlaku", "perpres-1-2030"])
def test_national_law_does_not_differ_from_itself(future: Engine, regulation: str) -> None:
    assert told(future, "tender-seleksi", "2031-02-01", TENDER, regulasi=regulation) == []


def test_differences_are_in_a_result_only_where_they_were_asked_for(future: Engine) -> None:
    given = case("tender-seleksi", "2030-02-01", TENDER)
    assert "perbedaan" not in future.evaluate(given).to_dict()
    result = future.evaluate(given, perbedaan=True)
    assert Result.from_dict(result.to_dict()) == result
    assert isinstance((result.perbedaan or ())[0], Perbedaan)


def test_where_a_case_takes_the_same_way_only_other_decisions_are_differences(engine: Engine) -> None:
    """Of every sample of the Perbup on three days: nothing is told without a cause, and nothing is passed over."""
    compared = 0
    for file in PERBUP_SAMPLES:
        sample = engine.read(file)
        for day in ("2020-04-01", "2023-04-01", "2026-12-01"):
            given = evolve(sample, tanggal=date.fromisoformat(day), parameter={})
            here = engine.evaluate(given, perbedaan=True)
            there = engine.evaluate(evolve(given, regulasi="berlaku"))
            if (here.regulasi, here.jalur) == (DEFAULT_REGULATION, there.jalur):
                compared += 1
                values = [[(one.id, one.nilai) for one in result.keputusan] for result in (here, there)]
                assert (here.perbedaan == ()) == (values[0] == values[1]), (file.stem, day)
    assert compared > 100


# Answers that only national law asks for.


def test_what_only_the_law_asks_is_told_among_what_a_case_may_add(future: Engine) -> None:
    given = future.read(case("tender-seleksi", "2030-02-01", {"perubahan_dokumen": []}))
    assert [(one.fakta.id, one.baris) for one in missing(future, given).boleh] == [
        ("jawaban_pa", ("tender-seleksi/11",)),
        ("ada_di_katalog", ("tender-seleksi/2a",)),
    ]


def test_a_case_under_the_perbup_may_answer_what_only_the_law_asks(future: Engine) -> None:
    result = future.evaluate(case("tender-seleksi", "2030-02-01", {"ada_di_katalog": False, "diumumkan": "2030-02-01"}))
    assert result.regulasi == DEFAULT_REGULATION
    (warning,) = result.peringatan
    assert "`ada_di_katalog` tidak terpakai" in warning
    assert "diumumkan" not in warning


def test_such_an_answer_is_checked_and_its_misspelt_name_is_refused_with_the_nearest(future: Engine) -> None:
    with pytest.raises(InputError) as refused:
        future.read(case("tender-seleksi", "2030-02-01", {"ada_di_katalog": 3, "ada_di_katalg": True}))
    wrong = {problem.path: problem for problem in refused.value.problems}
    assert wrong["fakta.ada_di_katalog"].kode == "bukan-ya-tidak"
    assert "`ada_di_katalog`" in wrong["fakta.ada_di_katalg"].remedy


# As people meet it.


def test_an_office_has_the_law_in_force_with_its_own_rules_over_it(tmp_path: Path) -> None:
    """What the office added is no difference."""
    (tmp_path / "aturan").mkdir()
    own = "sop: laporan-pemilihan\nbaris:\n  - {label: 2b, kegiatan: Mengarsipkan laporan}\n"
    (tmp_path / "aturan" / "laporan.yaml").write_text(own, encoding="utf-8")
    engine = Office.open(tmp_path).engine
    given = case("laporan-pemilihan", "2023-04-01", read_answers(APPROVED_REPORT))
    here, there = engine.evaluate(given, perbedaan=True), engine.evaluate({**given, "regulasi": "berlaku"})
    assert "laporan-pemilihan/2b" in here.jalur
    assert (here.jalur, here.perbedaan, there.regulasi) == (there.jalur, (), "perpres-12-2021")


@pytest.fixture
def two_offers(tmp_path: Path) -> str:
    file = tmp_path / "dua-penawaran.json"
    file.write_text(json.dumps(case("tender-seleksi", "2023-04-01", TENDER)), encoding="utf-8")
    return str(file)


@pytest.mark.parametrize(
    ("command", "words"),
    [
        (["run"], "tender-seleksi/8: Kuorum penawaran diputus kurang, tetapi terpenuhi menurut Pasal 51 ayat (2)"),
        (["explain"], "hukum yang berlaku Kuorum penawaran diputus kurang, tetapi terpenuhi menurut Pasal 51 ayat (2)"),
    ],
)
def test_the_screen_says_what_was_decided_and_what_the_law_says(
    two_offers: str, command: list[str], words: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main([*command, two_offers]) == 0
    assert words in " ".join(capsys.readouterr().out.split())


def test_the_pages_that_people_read_and_sign_say_the_same(tmp_path: Path) -> None:
    file = tmp_path / "diperpanjang.json"
    given = case("tender-seleksi", "2023-04-01", {**TENDER, "jumlah_penawaran_perpanjangan": 3})
    file.write_text(json.dumps(given), encoding="utf-8")
    assert main(["run", str(file), "--out", str(tmp_path), "--index"]) == 0
    assert main(["review", str(file), "--out", str(tmp_path)]) == 0
    words = "Kuorum penawaran diputus kurang, tetapi terpenuhi menurut Pasal 51 ayat (2) huruf b Perpres"
    assert words in (tmp_path / "indeks.html").read_text(encoding="utf-8")
    assert words in whole_text((tmp_path / "lembar-tinjauan.docx").read_bytes())
    comments = [one.text for draft in tmp_path.glob("*-draf.docx") for one in comments_of(draft.read_bytes())]
    assert any(f"Hukum yang berlaku: {words}" in text for text in comments)


def test_run_always_asks(two_offers: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["run", "--json", two_offers]) == 0
    found = json.loads(capsys.readouterr().out)["perbedaan"]
    assert [(one["baris"], one["nilai_berlaku"]) for one in found] == [
        ("tender-seleksi/8", "terpenuhi"),
        ("tender-seleksi/9", "terpenuhi"),
    ]


@pytest.mark.parametrize(("day", "applies"), [(1, False), (2, True), (3, True)])
def test_a_law_is_in_force_from_its_first_day(day: int, applies: bool) -> None:
    assert ("perpres-12-2021" in in_force(shipped_regulations(), date(2021, 2, day))) is applies
