"""An office changes the shipped rules by what differs alone, and may write a regulation that is nobody else's."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from attrs import evolve

from pbj_rules import Engine, InputError, Problem, Result, RuleError
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from pbj_rules.engine.regulation.loading import load_regulation
from pbj_rules.engine.regulation.quotes import quote_problems
from pbj_rules.runtime.resources import DEFAULT_REGULATION, regulation_directories, rules_directory
from tests.support.frozen_regulation import FROZEN

SHIPPED = rules_directory() / DEFAULT_REGULATION
LEAVE = Path(__file__).parents[3] / "docs" / "contoh" / "kecamatan-misal" / "aturan"
FEW = {"perubahan_dokumen": [], "jumlah_penawaran": 2}

# What an office may want, a file each: the contents of its folder.
QUORUM = "parameter:\n  - {id: kuorum_penawaran, nilai: 2}\n"
APPROVAL = {
    "peran.yaml": "peran:\n  - {id: sekretaris-daerah, nama: Sekretaris Daerah}\n",
    "dokumen.yaml": "dokumen:\n  - {id: nota-hasil, judul: Nota hasil pemilihan, jenis: nota dinas}\n",
    "fakta.yaml": (
        "fakta:\n"
        "  - {id: sekda_setuju, judul: Persetujuan Sekda, tipe: ya-tidak, pertanyaan: Apakah Sekda menyetujui?}\n"
    ),
    "tender.yaml": """\
sop: tender-seleksi
baris:
  - label: "12b"
    kegiatan: "Menyetujui hasil pemilihan: jika setuju diumumkan; jika tidak, ditetapkan kembali"
    pelaksana: {peran: sekretaris-daerah, keyakinan: tersurat, alasan: tertulis dalam SOP kantor}
    output: [{teks: Nota hasil pemilihan, dokumen: nota-hasil}]
    keputusan:
      - id: persetujuan-sekda
        judul: Persetujuan Sekretaris Daerah
        cabang:
          - {aturan: sekda-ya, nilai: setuju, jika: sekda_setuju = ya, lanjut: "13", kutipan: jika setuju diumumkan}
          - aturan: sekda-tidak
            nilai: tidak-setuju
            jika: sekda_setuju = tidak
            lanjut: "11"
            kutipan: jika tidak, ditetapkan kembali
""",
}


def office(folder: Path, **files: str) -> Path:
    """A folder with these files, by their names."""
    folder.mkdir(exist_ok=True)
    for name, text in files.items():
        (folder / name).write_text(text, encoding="utf-8")
    return folder


def tender(engine: Engine, facts: dict[str, Any], **more: Any) -> Result:
    case = {"kasus": "x", "sop": "tender-seleksi", "tanggal": "2020-04-01", "paket": {"jenis": "barang", "pagu": 9}}
    return engine.evaluate({**case, "fakta": facts, **more})


def refusal(own: Path, beneath: Path = SHIPPED) -> tuple[Problem, ...]:
    with pytest.raises(RuleError) as refused:
        load_regulation(beneath, own)
    for problem in refused.value.problems:
        assert problem.remedy or problem.expected, f"no way out of: {problem}"
    return refused.value.problems


# Over another regulation.


@pytest.fixture(scope="module")
def lowered(tmp_path_factory: pytest.TempPathFactory) -> Engine:
    return Engine.default(office(tmp_path_factory.mktemp("aturan"), **{"parameter.yaml": QUORUM}))


@pytest.mark.parametrize("regulation", [folder.name for folder in regulation_directories()])
def test_a_number_of_the_office_decides_under_whatever_regulation_a_case_chooses(
    lowered: Engine, regulation: str
) -> None:
    decision = tender(lowered, FEW, regulasi=regulation).keputusan[1]
    assert (decision.nilai, decision.parameter) == ("terpenuhi", {"kuorum_penawaran": 2})
    assert decision.dasar == "setelan-lokal"


def test_a_number_with_words_of_its_own_rests_on_them(tmp_path: Path) -> None:
    words = "Penawaran dibuka bila sedikitnya dua peserta memasukkan penawaran"
    changed = QUORUM.replace("nilai: 2", f"nilai: 2, kutipan: {words}")
    own = office(tmp_path, **{"parameter.yaml": changed, "naskah.txt": words})
    regulation = load_regulation(SHIPPED, own)
    assert regulation.parameter["kuorum_penawaran"].citation.dasar.value == "tersurat"
    assert quote_problems(regulation, SHIPPED, own) == []
    (own / "naskah.txt").write_text("Penawaran dibuka pada waktunya", encoding="utf-8")
    assert words in str(quote_problems(regulation, SHIPPED, own)[0])


def test_a_number_that_its_words_do_not_carry_is_refused(tmp_path: Path) -> None:
    changed = QUORUM.replace("nilai: 2", "nilai: 2, kutipan: sedikitnya tiga peserta")
    (problem,) = refusal(office(tmp_path, **{"parameter.yaml": changed}))
    assert "tidak disebut kutipannya" in problem.message
    assert problem.file == str(tmp_path / "parameter.yaml")


def test_a_branch_that_the_office_changes_without_words_is_a_local_setting(tmp_path: Path) -> None:
    own = office(
        tmp_path,
        **{
            "laporan.yaml": """\
sop: laporan-pemilihan
baris:
  - label: "4"
    keputusan:
      - id: pengesahan-laporan
        cabang:
          - {aturan: pengesahan-laporan-dikembalikan, lanjut: "1"}
"""
        },
    )
    facts = {"laporan_disetujui": [False, True]}
    case = {"kasus": "x", "sop": "laporan-pemilihan", "tanggal": "2020-04-01", "fakta": facts}
    returned, approved = Engine.with_regulations(FROZEN, over=[own]).evaluate(case).keputusan
    assert (returned.lanjut, returned.dasar) == ("laporan-pemilihan/1", "setelan-lokal")
    assert approved.dasar == "tersurat"


def test_a_row_with_its_fact_role_and_paper_stands_where_its_label_says(tmp_path: Path) -> None:
    own = office(tmp_path, **APPROVAL)
    regulation = load_regulation(SHIPPED, own)
    labels = list(regulation.sop["tender-seleksi"].baris)
    assert labels[labels.index("12") : labels.index("13") + 1] == ["12", "12b", "13"]
    assert quote_problems(regulation, SHIPPED, own) == []
    facts = {**FEW, "jumlah_penawaran": 3, "sekda_setuju": [False, True], "ada_sanggah": False}
    result = tender(Engine.default(own), facts)
    decided = [(one.nilai, one.dasar, one.kutipan) for one in result.keputusan if one.id == "persetujuan-sekda"]
    assert decided == [
        ("tidak-setuju", "tersurat", "jika tidak, ditetapkan kembali"),
        ("setuju", "tersurat", "jika setuju diumumkan"),
    ]
    assert [paper.judul for paper in result.dokumen].count("Nota hasil pemilihan") == 2


@pytest.mark.parametrize(("word", "place"), [("sebelum", 1), ("sesudah", 2)])
def test_a_row_can_stand_beside_another_whatever_its_label(tmp_path: Path, word: str, place: int) -> None:
    row = f'{{label: "90", {word}: "2", kegiatan: Mencatat permintaan}}'
    own = office(tmp_path, **{"laporan.yaml": f"sop: laporan-pemilihan\nbaris: [{row}]\n"})
    rows = list(load_regulation(FROZEN, own).sop["laporan-pemilihan"].baris)
    assert rows.index("90") == place


def test_a_row_and_a_whole_sop_can_go(tmp_path: Path) -> None:
    own = office(
        tmp_path,
        **{
            "laporan.yaml": 'sop: laporan-pemilihan\nhapus: ["2"]\n',
            "auditor.yaml": "sop: registrasi-auditor\nhapus: semua\n",
        },
    )
    regulation = load_regulation(FROZEN, own)
    assert "registrasi-auditor" not in regulation.sop
    onward = regulation.row("laporan-pemilihan/1").lanjut
    assert onward is not None
    assert onward.baris == "laporan-pemilihan/3"


def test_a_table_of_the_office_is_one_more_sop(tmp_path: Path) -> None:
    table = (LEAVE / "cuti.yaml").read_text(encoding="utf-8")
    own = office(
        tmp_path,
        **{
            "cuti.yaml": table,
            **{
                name: (LEAVE / name).read_text(encoding="utf-8")
                for name in ("peran.yaml", "dokumen.yaml", "fakta.yaml", "isian-kasus.yaml")
            },
        },
    )
    engine = Engine.default(own)
    assert list(engine.regulation.sop)[-1] == "cuti"
    assert quote_problems(engine.regulation, SHIPPED, own) == []


def test_a_file_of_any_name_changes_a_parameter(tmp_path: Path) -> None:
    regulation = load_regulation(FROZEN, office(tmp_path, **{"kuorum.yaml": QUORUM}))
    assert regulation.parameter["kuorum_penawaran"].nilai == 2


# What cannot be is told, with the file and the line of whoever wrote it.


@pytest.mark.parametrize(
    ("file", "text", "said"),
    [
        ("parameter.yaml", QUORUM.replace("penawaran", "penawar"), "maksudnya `kuorum_penawaran`"),
        ("parameter.yaml", "parameter:\n  - {id: batas_lama, nilai: 2}\n", "pemutakhiran program"),
        ("parameter.yaml", "parameter:\n  - {id: kuorum_lulus, nila: 2}\n", "maksudnya `nilai`"),
        ("laporan.yaml", 'sop: laporan-pemilihan\nhapus: ["7"]\n', "`7` tidak ada di `laporan-pemilihan`"),
        ("laporan.yaml", "sop: laporan-pemilihn\nhapus: semua\n", "maksudnya `laporan-pemilihan`"),
        ("laporan.yaml", 'sop: laporan-pemilihan\nbaris:\n  - {label: "9", waktu: 1 hari}\n', "kurang `kegiatan`"),
        ("kuorum.yaml", QUORUM.replace("penawaran", "penawar"), "maksudnya `kuorum_penawaran`"),
    ],
)
def test_a_change_that_finds_nothing_to_change_is_refused(tmp_path: Path, file: str, text: str, said: str) -> None:
    own = office(tmp_path, **{file: text})
    problems = [problem for problem in refusal(own, FROZEN) if said in str(problem)]
    assert problems
    assert problems[0].file == str(tmp_path / file)
    assert problems[0].line is not None


def test_a_shipped_rule_that_still_needs_what_is_gone_names_who_took_it(tmp_path: Path) -> None:
    own = office(tmp_path, **{"laporan.yaml": 'sop: laporan-pemilihan\nhapus: ["3"]\n'})
    (problem,) = refusal(own, FROZEN)
    assert Path(problem.file or "").parent == FROZEN
    assert f"{own / 'laporan.yaml'}, baris 2" in problem.remedy


def test_all_faults_of_the_office_are_told_at_once(tmp_path: Path) -> None:
    files = {"parameter.yaml": QUORUM.replace("penawaran", "penawar"), "laporan.yaml": "sop: laporan\nhapus: semua\n"}
    assert {Path(problem.file or "").name for problem in refusal(office(tmp_path, **files), FROZEN)} == set(files)


# A regulation of its own.


@pytest.mark.parametrize(
    ("facts", "path", "status", "papers"),
    [
        ({}, "1 2", "menunggu", []),
        ({"hari_diminta": 9}, "1 2", "ditolak", []),
        ({"hari_diminta": 5}, "1 2 3", "menunggu", []),
        ({"hari_diminta": 3, "camat_setuju": False}, "1 2 3 5", "ditolak", []),
        ({"hari_diminta": 3, "camat_setuju": True}, "1 2 3 4", "selesai", ["surat-izin-cuti"]),
    ],
)
def test_a_regulation_without_procurement_runs_as_its_table_says(
    facts: dict[str, Any], path: str, status: str, papers: list[str]
) -> None:
    engine = Engine.default(LEAVE)
    employee = {"nama": "Siti Aminah", "sisa_cuti": 5}
    case = engine.read({"kasus": "x", "sop": "cuti", "tanggal": "2020-04-01", "pegawai": employee, "fakta": facts})
    assert engine.read(case.to_dict()) == case
    result = engine.evaluate(case)
    assert result.jalur == tuple(f"cuti/{label}" for label in path.split())
    assert (result.regulasi, result.status) == ("kepegawaian-kecamatan", status)
    assert [paper.id for paper in result.dokumen] == papers
    assert result.peringatan == ()
    assert evolve(engine, evaluator=PlainEvaluator()).evaluate(case) == result


def test_its_own_table_is_the_text_that_it_quotes(tmp_path: Path) -> None:
    assert quote_problems(load_regulation(LEAVE), LEAVE) == []
    for file in LEAVE.iterdir():
        text = file.read_text(encoding="utf-8").replace("kutipan: a. disetujui", "kutipan: a. diizinkan")
        (tmp_path / file.name).write_text(text, encoding="utf-8")
    (problem,) = quote_problems(load_regulation(tmp_path), tmp_path)
    assert "a. diizinkan" in problem.message


def test_what_a_case_lacks_of_its_own_parts_is_asked_for() -> None:
    case = {"kasus": "x", "sop": "cuti", "tanggal": "2020-04-01", "fakta": {"hari_diminta": 2}}
    assert [waiting.fakta for waiting in Engine.default(LEAVE).evaluate(case).menunggu] == ["pegawai.sisa_cuti"]


def test_an_office_adds_a_field_of_the_package(tmp_path: Path) -> None:
    fields = "isian_kasus:\n  - {id: paket.nomor_dpa, judul: nomor DPA}\n"
    engine = Engine.default(office(tmp_path, **{"isian-kasus.yaml": fields}))
    case = {"kasus": "x", "sop": "tender-seleksi", "tanggal": "2020-04-01", "paket": {"nomor_dpa": "12/2020"}}
    assert engine.read(case).paket["nomor_dpa"] == "12/2020"
    with pytest.raises(InputError, match="nomor_dpa"):
        Engine.default().read(case)


@pytest.mark.parametrize("name", ["paket.pagu", "penyedia.agama"])
def test_a_field_that_cases_have_already_is_not_declared_again(tmp_path: Path, name: str) -> None:
    (problem,) = refusal(office(tmp_path, **{"isian-kasus.yaml": f"isian_kasus:\n  - {{id: {name}, judul: x}}\n"}))
    assert f"`{name}` tidak dapat ditambahkan" in problem.message


def test_a_table_that_prints_its_end_ends_there(tmp_path: Path) -> None:
    own = office(
        tmp_path,
        **{
            "tender.yaml": """\
sop: tender-seleksi
baris:
  - {label: "13", keputusan: [{id: sanggah, cabang: [{aturan: sanggah-tidak-ada, lanjut: selesai}]}]}
"""
        },
    )
    assert "berakhir pada baris Selesai yang tercetak" in str(refusal(own)[0])
