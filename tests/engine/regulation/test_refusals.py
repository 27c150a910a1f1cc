"""Rule files that do not hold together are refused, with file, line and remedy, everything at once."""

from __future__ import annotations

from pathlib import Path

import pytest

from pbj_rules import Problem, RuleError
from pbj_rules.engine.regulation.loading import load_regulation
from tests.support.frozen_regulation import AUDIT, FROZEN, MAIN, QUORUM, REPORT, TENDER, copy_frozen

APPROVED = '            lanjut: "5"\n'
ARCHIVE = "    waktu: N/A\n"
REQUEST = "    waktu: 30 Menit\n"
DRAFTED = "    waktu: 15 Menit\n"
CHECKED = (
    "    waktu: 15 Menit\n    output:\n"
    "      - {teks: Laporan pelaksanaan pemilihan penyedia, dokumen: laporan-pelaksanaan-pemilihan}\n"
)
YES, NO = "jika: laporan_disetujui = ya", "jika: laporan_disetujui = tidak"
DEFAULT_DAYS = "masa_audit_selesai: tanggal + masa_audit_hari hari"
DERIVED = "ada entri dalam daftar_hitam dengan (entri.npwp = pemohon.npwp dan tanggal antara entri.mulai dan\n"


def onward(label: str) -> str:
    """The line that sends a row to another than the next."""
    return f'    lanjut: {{baris: "{label}", kutipan: Surat permintaan data}}\n'


@pytest.fixture
def rules(tmp_path: Path) -> Path:
    return copy_frozen(tmp_path / "peraturan")


def spoil(rules: Path, file: str, old: str, new: str) -> int:
    """Replaces the first occurrence in a file; returns its line."""
    text = (rules / file).read_text(encoding="utf-8")
    assert old in text, f"{file} no longer holds {old!r}"
    (rules / file).write_text(text.replace(old, new, 1), encoding="utf-8")
    return text[: text.index(old)].count("\n") + 1


def refusal(rules: Path) -> tuple[Problem, ...]:
    with pytest.raises(RuleError) as refused:
        load_regulation(rules)
    for problem in refused.value.problems:
        assert problem.file is not None
        assert problem.remedy or problem.expected, f"no way out of: {problem}"
    return refused.value.problems


def test_the_copy_that_the_tests_spoil_is_good(rules: Path) -> None:
    tables = list(FROZEN.glob("[0-9]*.yaml"))
    assert len(load_regulation(rules).sop) == len(tables)


@pytest.mark.parametrize(
    ("file", "old", "new", "said"),
    [
        # Names that lead nowhere, and names that are there twice.
        (REPORT, REQUEST, REQUEST + onward("22"), "baris tujuan `laporan-pemilihan/22`"),
        (REPORT, 'lanjut: "5"', 'lanjut: "9"', "baris tujuan `laporan-pemilihan/9` tidak ada"),
        (REPORT, 'label: "5"', 'label: "4"', "`laporan-pemilihan/4` tertulis dua kali"),
        (REPORT, YES, "jika: laporan_setuju = ya", "nama `laporan_setuju` tidak dikenal, di kolom 1"),
        (
            REPORT,
            "aturan: pengesahan-laporan-dikembalikan",
            "aturan: pengesahan-laporan-disetujui",
            "aturan `pengesahan-laporan-disetujui` tertulis dua kali",
        ),
        (REPORT, "id: pengesahan-laporan\n", "id: kuorum-lulus\n", "keputusan `kuorum-lulus` tertulis dua kali"),
        (REPORT, "sop: laporan-pemilihan", "sop: prakualifikasi", "SOP `prakualifikasi` tertulis dua kali"),
        (QUORUM, "anomali: [AN-33]", "anomali: [AN-98]", "anomali `AN-98` tidak dikenal"),
        (REPORT, "{id: laporan-pelaksanaan-pemilihan,", "{id: laporan,", "dokumen `laporan` tidak dikenal"),
        (
            REPORT,
            "dokumen: surat-permintaan-data}",
            "dokumen: surat-permintaan}",
            "dokumen `surat-permintaan` tidak dikenal",
        ),
        (REPORT, "peran: kelompok-kerja}", "peran: kelompok}", "peran `kelompok` tidak dikenal"),
        (REPORT, "      peran: kasubbag-pembinaan", "      peran: kasubag", "peran `kasubag` tidak dikenal"),
        (MAIN, "{sop: pelaksanaan-kontrak}", "{sop: pelaksanaan}", "SOP `pelaksanaan` tidak dikenal"),
        (
            MAIN,
            "salinan_dari: tender-seleksi/15",
            "salinan_dari: tender-seleksi/99",
            "baris `tender-seleksi/99` tidak ada",
        ),
        ("fakta.yaml", "- id: perlu_asistensi", "- id: sepakat", "id `sepakat` tertulis dua kali"),
        ("anomali.yaml", "- persiapan-pemilihan/10", "- persiapan-pemilihan/9", "pemilihan/9` tidak ada"),
        ("parameter.yaml", "id: kuorum_lulus", "id: kuorum_peserta", "id `kuorum_peserta` tertulis dua kali"),
        ("parameter.yaml", "id: kuorum_lulus", "id: sepakat", "`sepakat` sudah menjadi parameter"),
        ("anomali.yaml", "- id: AN-02", "- id: AN-01", "id `AN-01` tertulis dua kali"),
        # Missing words, and readings that do not say what they read.
        (
            REPORT,
            "            kutipan: jika setuju laporan ditandatangani dan disahkan\n",
            "",
            "kunci wajib `kutipan` tidak ada",
        ),
        (REPORT, APPROVED, APPROVED + "            dasar: tafsir\n", "tafsir tanpa anomali atau penjelasan"),
        (REPORT, APPROVED, APPROVED + "            anomali: [AN-05]\n", "yang tersurat tidak membaca anomali"),
        (
            REPORT,
            REQUEST,
            REQUEST + '    lanjut: {baris: "2", dasar: tafsir}\n',
            "tafsir tanpa anomali atau penjelasan",
        ),
        (REPORT, REQUEST, REQUEST + '    lanjut: {baris: "2"}\n', "lanjutan tersurat tanpa kutipan"),
        (
            REPORT,
            "      - {id: laporan-pelaksanaan-pemilihan,",
            "      - {id: bapp}\n      - {id: laporan-pelaksanaan-pemilihan,",
            "dokumen `bapp` tidak dinamai kolom Output dan tanpa kutipan",
        ),
        (REPORT, f"            {YES}\n", "", "kunci wajib `jika` tidak ada"),
        # Conditions that mean nothing, or that cannot be evaluated everywhere.
        (REPORT, YES, "jika: laporan_disetujui = 1", "jenis `ya-tidak` tidak dapat dibandingkan dengan `jumlah`"),
        (REPORT, YES, "jika: laporan_disetujui == ya", "di kolom 20"),
        (
            QUORUM,
            "            - nilai: terpenuhi\n              jika: jumlah_peserta_perpanjangan",
            "            - nilai: terpenuhi\n              jika: jumlah_lulus",
            "`jumlah_lulus` tidak dibaca cabang keputusan ini",
        ),
        (
            QUORUM,
            "jika: jumlah_peserta >= kuorum_peserta",
            "jika: jumlah_peserta >= 9999999999999999",
            "bilangan terlalu besar",
        ),
        (REPORT, YES, "jika: ada e dalam daftar_hitam dengan (e.npwp = pemohon.npwp)", "hanya dipakai dalam `turunan`"),
        # Computed values.
        (
            AUDIT,
            DEFAULT_DAYS,
            "masa_audit_selesai: masa_audit_selesai + 3 hari",
            "`masa_audit_selesai` boleh tidak ada",
        ),
        (
            AUDIT,
            "jika: ada masa_audit_selesai",
            "jika: ada masa_audit_selesai atau masa_audit_hari > 3",
            "`masa_audit_selesai` boleh tidak ada",
        ),
        (AUDIT, DEFAULT_DAYS, "masa_audit_selesai: tanggal + masa_audit_hari dibagi 2 hari", "pembulatan"),
        (AUDIT, DEFAULT_DAYS, "masa_audit_selesai: tanggal + 9999999 hari", "bilangan terlalu besar"),
        (AUDIT, DEFAULT_DAYS, "Masa Akhir: tanggal", "kunci `Masa Akhir` tidak sesuai bentuknya"),
        # The vocabulary.
        ("fakta.yaml", "asal: pemohon", "asal: paket", "kasus tidak memuat `pemohon.npwp` dengan asal `paket`"),
        ("fakta.yaml", "- id: paket.pagu", "- id: paket.pagu_anggaran", "kasus tidak memuat `paket.pagu_anggaran`"),
        ("fakta.yaml", "tipe: teks", "tipe: jumlah", "`pemohon.npwp` tidak dapat berjenis `jumlah`"),
        ("fakta.yaml", "- id: sepakat", "- id: antara", "`antara` kata kondisi"),
        ("fakta.yaml", "    nilai: [prakualifikasi, pascakualifikasi]\n", "", "tanpa daftar nilai"),
        ("fakta.yaml", "- id: daftar_hitam", "- id: daftar_putih", "daftar kasus `daftar_putih` tidak dikenal"),
        (
            "fakta.yaml",
            "{id: mulai, tipe: tanggal}",
            "{id: mulai, tipe: jumlah}",
            "kolom `mulai` tidak dapat berjenis `jumlah`",
        ),
        ("fakta.yaml", DERIVED, DERIVED.replace("(entri.npwp", "(entri.nomor"), "kolom `entri.nomor` tidak dikenal"),
        ("parameter.yaml", "minimum: 1\n", "minimum: 9\n", "nilai `kuorum_peserta` di luar batas"),
        ("parameter.yaml", "nilai: 30\n", "nilai: 10000000\n", "nilai `masa_audit_hari` di luar batas"),
        # A number is that of the words quoted for it, written in figures or in words.
        ("parameter.yaml", "nilai: 100000000000\n", "nilai: 50000000000\n", "nilai `ambang_pa_umum`, 50.000.000.000,"),
        ("parameter.yaml", "peserta lulus tiga atau", "peserta lulus lima atau", "(seharusnya 5)"),
        ("parameter.yaml", "    dasar: tafsir\n    anomali: [AN-34]\n", "", "kutipan yang menyebut angkanya"),
        # The shape of a file.
        (REPORT, "kegiatan: Pokja", "kegiatn: Pokja", "maksudnya `kegiatan`"),
        (REPORT, CHECKED, CHECKED + "    jenis: putusan\n", "`putusan` tidak dikenal"),
        (REPORT, CHECKED, CHECKED + "    jenis: mulai\n", "baris `mulai` tidak memutuskan apa pun"),
        (REPORT, CHECKED, CHECKED + onward("5"), "baris keputusan berlanjut menurut cabangnya"),
        (
            REPORT,
            CHECKED,
            CHECKED + "    panggil: [{sop: prakualifikasi}]\n",
            "baris keputusan tidak memanggil SOP lain",
        ),
        (REPORT, 'label: "1"', "label: true", "true bukan teks"),
    ],
)
def test_a_spoilt_rule_file_is_refused_at_its_line(rules: Path, file: str, old: str, new: str, said: str) -> None:
    line = spoil(rules, file, old, new)
    problems = [problem for problem in refusal(rules) if said in str(problem)]
    assert problems, f"nothing says {said!r}"
    assert problems[0].file is not None
    assert problems[0].line is not None
    assert problems[0].line > 1
    if not said.startswith("`sepakat` sudah"):
        assert Path(problems[0].file).name == file
    if old.startswith(("jika: lap", "jika: jum", "jika: ada", "masa_audit", "fakta: [", "asal", "tipe")):
        assert abs(problems[0].line - line) <= 12, f"line {problems[0].line} is far from {line}"


@pytest.mark.parametrize(
    ("file", "old", "new", "row", "said"),
    [
        (REPORT, REQUEST, REQUEST + onward("3"), "laporan-pemilihan/2", "tidak terjangkau"),
        (REPORT, REQUEST, REQUEST + "    jenis: selesai\n", "laporan-pemilihan/1", "bukan baris terakhir"),
        (REPORT, ARCHIVE, ARCHIVE + onward("1"), "laporan-pemilihan/5", "tidak pernah selesai"),
        (REPORT, 'lanjut: "5"', 'lanjut: "3"', "laporan-pemilihan/3", "tidak pernah selesai"),
        (REPORT, DRAFTED, DRAFTED + onward("2"), "laporan-pemilihan/2", "tidak menanyakan apa pun"),
        (
            AUDIT,
            'nilai: sesuai-surat-tugas\n            jika: ada masa_audit_selesai\n            lanjut: "8"',
            'nilai: sesuai-surat-tugas\n            jika: ada masa_audit_selesai\n            lanjut: "4"',
            "registrasi-auditor/7",
            "berlanjut ke baris yang sama",
        ),
        (MAIN, "{sop: pelaksanaan-kontrak}", "{sop: proses-utama}", "proses-utama/6", "sendiri memanggil SOP lain"),
        (
            MAIN,
            "keputusan.metode-kualifikasi = prakualifikasi",
            "keputusan.sanggah = ada",
            "proses-utama/5",
            "belum tentu diputus",
        ),
        (
            TENDER,
            "jika: ada_sanggah = ya",
            "jika: ada_sanggah = ya dan keputusan.sanggah = ada",
            "tender-seleksi/13",
            "belum diputus ketika",
        ),
    ],
)
def test_a_flow_that_does_not_hold_is_refused_at_its_row(
    rules: Path, file: str, old: str, new: str, row: str, said: str
) -> None:
    spoil(rules, file, old, new)
    problems = [problem for problem in refusal(rules) if said in problem.message]
    problem = next(problem for problem in problems if problem.path == f"baris {row}")
    assert Path(problem.file or "").name == file
    lines = (rules / file).read_text(encoding="utf-8").split("\n")
    assert lines[(problem.line or 0) - 1].strip() == f'- label: "{row.partition("/")[2]}"'
    assert problem.remedy


def test_everything_wrong_with_all_files_is_told_at_once(rules: Path) -> None:
    spoil(rules, REPORT, 'lanjut: "5"', 'lanjut: "9"')
    spoil(rules, REPORT, YES, "jika: laporan_setuju = ya")
    spoil(rules, AUDIT, "jika: sudah_pelatihan = ya", "jika: sudah_pelatihan = 3")
    spoil(rules, "parameter.yaml", "id: kuorum_lulus", "id: kuorum_peserta")
    files = {Path(problem.file or "").name for problem in refusal(rules)}
    assert {REPORT, AUDIT, "parameter.yaml"} <= files
    assert len([problem for problem in refusal(rules) if Path(problem.file or "").name == REPORT]) == 2


def test_wrong_shapes_in_several_files_are_told_at_once(rules: Path) -> None:
    spoil(rules, REPORT, "kegiatan: Pokja", "kegiatn: Pokja")
    spoil(rules, "fakta.yaml", "tipe: ya-tidak", "tipe: ya")
    spoil(rules, "peran.yaml", "nama:", "nma:")
    assert {Path(problem.file or "").name for problem in refusal(rules)} == {REPORT, "fakta.yaml", "peran.yaml"}


def test_a_folder_without_rules_is_refused(tmp_path: Path) -> None:
    assert "regulasi.yaml" in str(refusal(tmp_path)[0])


def test_a_rule_file_that_nothing_would_read_is_named(rules: Path) -> None:
    (rules / "14-sanggah.yml").write_text("sop: sanggah\n", encoding="utf-8")
    assert [Path(problem.file or "").name for problem in refusal(rules)] == ["14-sanggah.yml"]


def test_a_misspelt_rule_file_is_not_taken_for_an_empty_one(rules: Path) -> None:
    expected = {name: parameter.nilai for name, parameter in load_regulation(rules).parameter.items()}
    (rules / "parameter.yaml").rename(rules / "parameters.yaml")
    found = {name: parameter.nilai for name, parameter in load_regulation(rules).parameter.items()}
    assert found == expected != {}
