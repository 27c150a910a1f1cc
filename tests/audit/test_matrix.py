"""Each row is shown with all that hangs on it, and whatever hangs on nothing is found, with its row."""

from __future__ import annotations

import io
import json
import re
import shutil
import sys
import zipfile
from contextlib import redirect_stdout
from functools import cache
from pathlib import Path
from typing import Any

import openpyxl
import pytest

from pbj_rules import Engine
from pbj_rules.cli.main import main
from pbj_rules.runtime.resources import rules_directory, samples_directory, templates_directory
from tests.support.frozen_regulation import FROZEN
from tests.support.perbup_samples import PERBUP_SAMPLES
from tests.support.spoiling import SHIPPED, reword, spoilt, spoilt_table
from tests.support.totals import count_totals
from tests.support.trials import subset

FEW_SAMPLES = samples_directory() / "laporan-pemilihan"
PREPARATION = "03-persiapan-pengadaan.yaml"
PREQUALIFICATION = "05-prakualifikasi.yaml"


def matrix_of(capsys: pytest.CaptureFixture[str], *options: str | Path, status: int = 0) -> dict[str, Any]:
    assert main(["matrix", "--json", *map(str, options)]) == status
    shown: dict[str, Any] = json.loads(capsys.readouterr().out)
    return shown


@cache
def shared_matrix(*options: str | Path, status: int = 0) -> dict[str, Any]:
    """Build a matrix once for the tests that only read it."""
    with redirect_stdout(io.StringIO()) as out:
        assert main(["matrix", "--json", *map(str, options)]) == status
    return json.loads(out.getvalue())


def write_matrix(samples: Path, folder: Path) -> None:
    files = ["--xlsx", str(folder / "m.xlsx"), "--html", str(folder / "m.html")]
    assert main(["matrix", "--orphans", "--samples", str(samples), *files]) == 0


def found_in(matrix: dict[str, Any]) -> list[tuple[str, str, str | None]]:
    return sorted(((one["jenis"], one["id"], one["baris"]) for one in matrix["yatim"]), key=str)


@pytest.fixture(scope="module")
def written(own_samples: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The shipped matrix in both its files."""
    folder = tmp_path_factory.mktemp("matriks")
    write_matrix(own_samples, folder)
    return folder


@pytest.fixture(scope="module")
def accepted(oracle: Engine, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """What the samples give, as somebody who has read it may keep it."""
    folder = tmp_path_factory.mktemp("hasil")
    for path in PERBUP_SAMPLES:
        (folder / path.parent.name).mkdir(exist_ok=True)
        (folder / path.parent.name / f"{path.stem}.json").write_text(oracle.evaluate(path).to_json(), encoding="utf-8")
    return folder


@pytest.fixture(scope="module")
def own_samples(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The samples of the Perbup alone: its matrix reads those of national law only to pass them over."""
    folder = tmp_path_factory.mktemp("perbup")
    for path in PERBUP_SAMPLES:
        (folder / path.parent.name).mkdir(exist_ok=True)
        shutil.copy(path, folder / path.parent.name)
    return folder


@pytest.fixture(scope="module")
def matrix(accepted: Path) -> dict[str, Any]:
    return shared_matrix("--accepted", accepted)


# The shipped matrix


def test_the_matrix_holds_all_rows_in_order_and_no_orphan(matrix: dict[str, Any], engine: Engine) -> None:
    assert list(matrix) == ["baris", "yatim"]
    assert matrix["yatim"] == []
    assert [row["baris"] for row in matrix["baris"]] == [row.id for row in engine.regulation.rows()]
    assert len(matrix["baris"]) == count_totals()["rows"]
    for row in matrix["baris"]:
        assert list(row)[:6] == ["baris", "aturan", "skenario", "dokumen", "templat", "anomali"]
        assert row["aturan"]
        assert row["skenario"]


def test_the_path_of_every_sample_is_in_it_and_nothing_else(matrix: dict[str, Any], oracle: Engine) -> None:
    visits = {
        (row_id, f"{path.parent.name}/{path.stem}") for path in PERBUP_SAMPLES for row_id in oracle.evaluate(path).jalur
    }
    assert {(row["baris"], name) for row in matrix["baris"] for name in row["skenario"]} == visits


def test_a_row_names_its_rules_what_they_read_its_papers_and_who_does_it(matrix: dict[str, Any]) -> None:
    rows = {row["baris"]: row for row in matrix["baris"]}
    row = rows["prakualifikasi/7"]
    assert row["keputusan"] == ["kuorum-peserta-perpanjangan"]
    assert {"kuorum-peserta-perpanjangan-gagal", "prakualifikasi/7:lanjut"} < set(row["aturan"])
    assert row["tafsir"] == ["kuorum-peserta-perpanjangan-terpenuhi-tepat"]
    assert (row["fakta"], row["parameter"]) == (["jumlah_peserta_perpanjangan"], ["kuorum_peserta"])
    assert row["anomali"] == ["AN-33", "AN-38", "AN-59", "AN-66"]
    assert (row["dokumen"], row["templat"], row["tanpa_templat"]) == (
        ["isian-kualifikasi"],
        [],
        ["isian-kualifikasi"],
    )
    assert (row["pelaku"], row["pelaku_disimpulkan"], row["keyakinan"]) == ("pokja", True, "tinggi")
    assert rows["tender-seleksi/14"]["pelengkap"] == ["jawaban-sanggah"]
    assert rows["pelaksanaan-kontrak/13"]["templat"] == ["bast"]
    assert "AN-34" in rows["tender-seleksi/8"]["anomali"], "the parameter that the row uses is an interpretation"


def test_every_actor_of_the_shipped_rules_is_inferred(matrix: dict[str, Any]) -> None:
    assert all(row["pelaku_disimpulkan"] == (row["pelaku"] is not None) for row in matrix["baris"])
    assert sum(row["pelaku_disimpulkan"] for row in matrix["baris"]) == count_totals()["rows with an actor"]


def test_an_actor_that_the_text_marks_is_not_inferred(faulty: dict[str, Any]) -> None:
    [row] = [row for row in faulty["baris"] if row["baris"] == "prakualifikasi/3"]
    assert (row["pelaku"], row["pelaku_disimpulkan"]) == ("peserta", False)


# Orphans of rules


@pytest.fixture(scope="module")
def altered(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Rules that load, with a defect of every sort."""
    rules = spoilt(
        tmp_path_factory.mktemp("aturan") / "ubah",
        PREQUALIFICATION,
        ("    pelaksana: {peran: peserta, keyakinan: tinggi, alasan: Mengunggah isian kualifikasi.}\n", ""),
        ("{peran: peserta, keyakinan: tinggi", "{peran: peserta, keyakinan: tersurat"),
        ("{peran: pokja, keyakinan: tinggi, alasan: Peng", "{peran: kepala-ukpbj, keyakinan: tinggi, alasan: Peng"),
        ("kutipan: Jika peserta yang dinyatakan lulus kurang", "kutipan: Jika peserta kurang"),
        ("maka prakualifikasi dinyatakan gagal\n\n", "maka dilakukan perpanjangan waktu\n\n"),
        ('\n  - label: "9"\n', '    dokumen: [{id: ba-evaluasi-kualifikasi}]\n\n  - label: "9"\n'),
        ('\n  - label: "10"\n', '    dokumen: [{id: ba-penetapan-kualifikasi}]\n\n  - label: "10"\n'),
        ("kegiatan: Melaksanakan pemberian penjelasan kualifikasi", "kegiatan: Memberikan penjelasan kualifikasi"),
        ("{teks: Surat ijin usaha dan dokumen lainnya, dokumen: isian-kualifikasi}", "{teks: Surat ijin usaha}"),
    )
    reword(rules / "02-perencanaan-pengadaan.yaml", ("kolom:\n", "kolom:\n  - {judul: Auditor, peran: auditor}\n"))
    reword(
        rules / "13-registrasi-penyedia.yaml",
        ("salinan_dari: registrasi-penyedia/8", "salinan_dari: registrasi-penyedia/7"),
    )
    reword(
        rules / "parameter.yaml",
        ("kutipan: Jika peserta lulus tiga atau lebih", "kutipan: Jika tiga peserta lulus"),
        (
            "parameter:\n",
            "parameter:\n  - {id: ambang_lama, judul: Ambang lama, nilai: 1, tipe: jumlah, kutipan: 1 hari}\n",
        ),
    )
    reword(
        rules / "fakta.yaml",
        (
            "fakta:\n",
            "fakta:\n  - {id: hal_lama, judul: Hal lama, tipe: ya-tidak, pertanyaan: Hal lama?}\n",
        ),
    )
    reword(rules / "peran.yaml", ("peran:\n  -", "peran:\n  - {id: panitia, nama: Panitia}\n  -"))
    reword(
        rules / "dokumen.yaml",
        (
            "dokumen:\n",
            "dokumen:\n  - {id: surat-lama, judul: '=1+1', jenis: surat, templat: true}\n",
        ),
    )
    return rules


@pytest.fixture(scope="module")
def faulty(altered: Path, own_samples: Path) -> dict[str, Any]:
    """The matrix of the altered rules; its workbook lies beside them."""
    return shared_matrix("--rules", altered, "--samples", own_samples, "--xlsx", altered.parent / "m.xlsx", status=1)


RULE_ORPHANS = [
    ("baris-tanpa-naskah", "prakualifikasi/4", "prakualifikasi/4"),
    ("baris-tanpa-pelaku", "prakualifikasi/5", "prakualifikasi/5"),
    ("baris-tercetak-tanpa-aturan", "naskah.txt:187", None),
    ("butir-tanpa-dokumen", "Surat ijin usaha", "prakualifikasi/3"),
    ("dokumen-tanpa-baris", "surat-lama", None),
    ("dokumen-tanpa-templat", "surat-lama", None),
    ("fakta-tak-terpakai", "hal_lama", None),
    ("kolom-tanpa-pelaku", "auditor", "perencanaan-pengadaan/1"),
    ("kutipan-tanpa-baris", "kuorum-lulus-gagal", "prakualifikasi/9"),
    ("kutipan-tanpa-baris", "kuorum_lulus", "prakualifikasi/9"),
    ("output-tanpa-aturan", "daftar-peserta-evaluasi", "prakualifikasi/8"),
    ("parameter-tak-terpakai", "ambang_lama", None),
    ("pelaku-tanpa-kolom", "kepala-ukpbj", "prakualifikasi/2"),
    ("peran-tak-terpakai", "panitia", None),
    ("salinan-tanpa-asal", "hasil-daftar-hitam", "registrasi-penyedia/9"),
    ("templat-tanpa-baris", "ba-pembuktian", None),
]


def test_every_sort_of_orphan_of_rules_is_found_and_none_besides(faulty: dict[str, Any]) -> None:
    assert found_in(faulty) == RULE_ORPHANS


def test_an_orphan_says_where_it_is_what_is_expected_and_how_to_mend_it(altered: Path, faulty: dict[str, Any]) -> None:
    for one in faulty["yatim"]:
        assert list(one) == ["jenis", "id", "baris", "berkas", "baris_berkas", "pesan", "seharusnya", "perbaikan"]
        assert all(one[key] for key in ("jenis", "id", "berkas", "pesan", "seharusnya", "perbaikan"))
        assert str(altered.parent) not in json.dumps(one), "the same words in whatever folder the rules lie"
        if one["baris_berkas"] is not None and one["berkas"] != "ubah/naskah.txt":
            line = (altered.parent / one["berkas"]).read_text(encoding="utf-8").splitlines()[one["baris_berkas"] - 1]
            assert re.search(r"\b(id|label): ", line), line


def test_a_list_that_no_fact_is_derived_from_is_an_orphan(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    text = (SHIPPED / "fakta.yaml").read_text(encoding="utf-8")
    [derived] = re.findall(r"    turunan:\n(?:      .*\n|        .*\n)+", text)
    rules = spoilt(tmp_path / "aturan", "fakta.yaml", (derived, ""))
    found = found_in(matrix_of(capsys, "--rules", rules, "--samples", FEW_SAMPLES, status=1))
    assert ("koleksi-tak-terpakai", "daftar_hitam", None) in found
    assert ("fakta-tak-terpakai", "pemohon.npwp", None) in found


def test_a_derived_fact_that_no_row_reads_is_an_orphan(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    (tmp_path / "kasus.yaml").write_text("{kasus: a, sop: laporan-pemilihan, tanggal: 2020-04-01}", encoding="utf-8")
    found = found_in(matrix_of(capsys, "--rules", FROZEN, "--samples", tmp_path, status=1))
    assert ("fakta-tak-terpakai", "masuk_daftar_hitam", None) in found


@pytest.mark.parametrize(
    ("file", "change", "row", "words"),
    [
        (PREQUALIFICATION, ("anomali: [AN-33]", "anomali: [AN-99]"), "prakualifikasi/7", "anomali `AN-99`"),
        (PREQUALIFICATION, ('lanjut: "8"', 'lanjut: "88"'), "prakualifikasi/6", "baris tujuan `prakualifikasi/88`"),
        (PREQUALIFICATION, ("peran: pokja,", "peran: panitia,"), "prakualifikasi/2", "peran `panitia`"),
        (
            PREQUALIFICATION,
            ('      baris: "5"\n', '      baris: "6"\n'),
            "prakualifikasi/5",
            "tidak",
        ),
        (PREPARATION, ("anomali: [AN-44]\n            penj", "penj"), "persiapan-pengadaan/4", "tafsir"),
    ],
    ids=["anomaly", "target", "actor", "unreachable", "interpretation without anomaly"],
)
def test_what_loading_refuses_is_an_orphan_at_its_row(
    file: str, change: tuple[str, str], row: str, words: str, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    rules = spoilt_table(tmp_path / "aturan", file, change, beside=["02-perencanaan-pengadaan.yaml"])
    orphans = matrix_of(capsys, "--rules", rules, "--samples", FEW_SAMPLES, status=1)["yatim"]
    [one] = [one for one in orphans if one["jenis"] == "berkas-aturan"]
    assert one["baris"] == row
    assert words in one["pesan"]
    assert one["berkas"] == f"aturan/{file}"


# Orphans of scenarios and templates


@pytest.fixture(scope="module")
def samples(own_samples: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Samples without the only one that shows a branch, and with one that no rule can take."""
    folder = tmp_path_factory.mktemp("contoh") / "kasus"
    shutil.copytree(own_samples, folder)
    (folder / "registrasi-penyedia" / "sudah-terdaftar-di-lpse-lain.yaml").unlink()
    (folder / "salah.yaml").write_text(
        "kasus: salah\nsop: prakualifikasi\ntanggal: 2020-04-01\nfakta: {jumlah_tamu: 3}\n", encoding="utf-8"
    )
    return folder


def test_a_row_or_branch_that_no_sample_shows_and_a_sample_that_visits_no_row_are_orphans(
    samples: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert found_in(matrix_of(capsys, "--samples", samples, status=1)) == [
        ("aturan-tanpa-skenario", "pendaftaran-lpse-lain-sudah", "registrasi-penyedia/11"),
        ("baris-tanpa-skenario", "registrasi-penyedia/12", "registrasi-penyedia/12"),
        ("skenario-tanpa-baris", "salah", None),
    ]


def test_what_accepted_results_expect_must_exist(
    samples: Path, accepted: Path, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    accepted = Path(shutil.copytree(accepted, tmp_path / "hasil"))
    reword(
        accepted / "prakualifikasi" / "kuorum-tepat-tiga-peserta.json",
        ('"prakualifikasi/8"', '"prakualifikasi/88"'),
        ('"kuorum-lulus-terpenuhi"', '"kuorum-lulus-cukup"'),
    )
    (accepted / "rusak.json").write_text("[", encoding="utf-8")
    found = found_in(matrix_of(capsys, "--samples", samples, "--accepted", accepted, status=1))
    assert [one for one in found if "harapan" in one[0]] == [
        ("harapan-tak-terbaca", "rusak", None),
        ("harapan-tanpa-baris", "prakualifikasi/88", "prakualifikasi/88"),
        ("harapan-tanpa-cabang", "kuorum-lulus-cukup", "prakualifikasi/9"),
        ("harapan-tanpa-skenario", "registrasi-penyedia/sudah-terdaftar-di-lpse-lain", None),
        ("skenario-tanpa-harapan", "salah", None),
    ]


def test_a_document_without_template_and_a_template_without_document_or_row_are_orphans(
    own_samples: Path, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    templates = Path(shutil.copytree(templates_directory(), tmp_path / "templat"))
    (templates / "bast.docx").rename(templates / "bast-lama.docx")
    (templates / "pakta-integritas.docx").unlink()
    reword(templates / "isian" / "jawaban-sanggah.yaml", ("tender-seleksi/14", "tender-seleksi/44"))
    reword(
        templates / "isian" / "bapp.yaml",
        ("keputusan: [adendum]", "keputusan: [adendum-lama]"),
        ("fakta: [perubahan_dokumen]", "fakta: [perubahan_lama]\nparameter: [ambang_lama]"),
    )
    assert found_in(matrix_of(capsys, "--templates", templates, "--samples", own_samples, status=1)) == [
        ("dokumen-tanpa-templat", "bast", "proses-utama/6"),
        ("pelengkap-tanpa-baris", "jawaban-sanggah", "tender-seleksi/44"),
        ("pelengkap-tanpa-templat", "pakta-integritas", None),
        ("templat-tanpa-dokumen", "bast-lama", None),
        ("templat-tanpa-fakta", "bapp", None),
        ("templat-tanpa-keputusan", "bapp", None),
        ("templat-tanpa-parameter", "bapp", None),
    ]


# What people see


def test_the_terminal_shows_every_row_within_a_hundred_columns(
    own_samples: Path, capsys: pytest.CaptureFixture[str], engine: Engine
) -> None:
    assert main(["matrix", "--samples", str(own_samples)]) == 0
    lines = capsys.readouterr().out.splitlines()
    assert max(map(len, lines)) <= 110
    assert max(len(line.rstrip()) for line in lines[:-6]) <= 100
    shown = [line.split()[0] for line in lines if re.match(r"\d+b? ", line)]
    assert shown == [row.label for row in engine.regulation.rows()]
    assert "Tidak ada yang yatim" in lines[-2]


def test_the_terminal_shows_orphans_last(altered: Path, own_samples: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["matrix", "--rules", str(altered), "--samples", str(own_samples)]) == 1
    shown = capsys.readouterr().out
    assert shown.index("registrasi-penyedia") < shown.index("PELAKU-TANPA-KOLOM  kepala-ukpbj  prakualifikasi/2")
    assert f"{len(RULE_ORPHANS)} yatim: {count_totals()['rows']} baris" in shown


def test_the_workbook_can_be_filtered_and_holds_each_row_and_its_scenarios(written: Path) -> None:
    book = openpyxl.load_workbook(written / "m.xlsx")
    assert book.sheetnames == ["Matriks", "Yatim", "Skenario", "Dokumen", "Anomali"]
    totals = count_totals()
    lengths = [totals["rows"], 1, len(PERBUP_SAMPLES), totals["papers"], totals["recorded anomalies"]]
    assert [sheet.max_row - 3 for sheet in book] == lengths
    for sheet in book:
        assert sheet.freeze_panes == "B4"
        assert sheet.auto_filter.ref == sheet.dimensions.replace("A1:", "A3:")
        assert sheet.page_setup.orientation == "landscape"
    assert book["Yatim"]["A4"].value == "Tidak ada yang yatim."


@pytest.mark.usefixtures("faulty")
def test_the_workbook_lists_orphans_and_holds_no_formula(altered: Path) -> None:
    book = openpyxl.load_workbook(altered.parent / "m.xlsx")
    listed = [tuple(cell.value for cell in cells[:3]) for cells in book["Yatim"].iter_rows(min_row=4)]
    assert sorted(listed, key=str) == RULE_ORPHANS
    title = book["Dokumen"]["B4"]
    assert (title.value, title.data_type) == ("=1+1", "s"), "what the rules say is text, never a formula"


def test_neither_file_holds_the_clock(written: Path, own_samples: Path, tmp_path: Path) -> None:
    with zipfile.ZipFile(io.BytesIO((written / "m.xlsx").read_bytes())) as archive:
        core = archive.read("docProps/core.xml").decode()
        assert {item.date_time for item in archive.infolist()} == {(1980, 1, 1, 0, 0, 0)}
    assert set(re.findall(r"\d{4}-\d\d-\d\dT[\d:]+Z", core)) == {"2020-03-18T00:00:00Z"}
    write_matrix(own_samples, tmp_path)
    for name in ("m.xlsx", "m.html"):
        assert (tmp_path / name).read_bytes() == (written / name).read_bytes()


def test_the_page_needs_no_network_and_every_link_leads_somewhere(written: Path, engine: Engine) -> None:
    page = (written / "m.html").read_text(encoding="utf-8")
    assert not re.search(r'(?:src|href)="(?!#)|@import|url\(', page)
    ids = set(re.findall(r' id="([^"]+)"', page))
    assert set(re.findall(r'href="#([^"]+)"', page)) <= ids
    assert {row.id for row in engine.regulation.rows()} <= ids
    assert '<label for="cari">' in page
    assert len(page.encode()) < 500_000


# Of a layer


@pytest.mark.parametrize(
    "layer", subset(["perpres-16-2018", "perpres-12-2021", "peraturan-lkpp-3-2026"], ["perpres-12-2021"])
)
@pytest.mark.sample(1)
def test_a_shipped_layer_has_no_orphan_by_its_id_or_by_its_folder(
    layer: str, capsys: pytest.CaptureFixture[str]
) -> None:
    by_id = shared_matrix("--regulasi", layer)
    assert by_id["yatim"] == []
    assert matrix_of(capsys, "--rules", rules_directory() / layer) == by_id


@pytest.mark.lama  # `dev.py lint` looks for its orphans as well
def test_the_newest_layer_has_no_orphan() -> None:
    assert shared_matrix("--regulasi", "peraturan-lkpp-3-2026")["yatim"] == []


def test_the_samples_are_run_by_the_layered_rules() -> None:
    rows = {row["baris"]: row for row in shared_matrix("--regulasi", "perpres-12-2021")["baris"]}
    assert "pelaksanaan-kontrak/14" in rows
    assert "pelaksanaan-kontrak/15" not in rows
    through = rows["pelaksanaan-kontrak/14"]["skenario"]
    assert set(through) <= set(rows["pelaksanaan-kontrak/20"]["skenario"])
    assert "pelaksanaan-kontrak/administrasi-diperbaiki-dua-kali" in through


def test_what_only_dropped_rows_used_is_told_apart_from_orphans(capsys: pytest.CaptureFixture[str]) -> None:
    left = shared_matrix("--regulasi", "perpres-12-2021")["peninggalan"]
    found = {(one["jenis"], one["id"]) for one in left}
    assert ("dokumen-tanpa-baris", "sp-pemeriksaan-administratif") in found
    assert ("fakta-tak-terpakai", "administrasi_sesuai") in found
    assert ("templat-tanpa-baris", "ba-periksa-administratif") in found
    beneath = ("perbup-balangan-21-2020/", "perpres-16-2018/", "doc_templates/")
    assert all(one["berkas"].startswith(beneath) for one in left)
    assert main(["matrix", "--orphans", "--regulasi", "perpres-12-2021", "--samples", str(FEW_SAMPLES)]) == 1
    assert "sp-pemeriksaan-administratif" in " ".join(capsys.readouterr().out.split()).partition("bukan yatim:")[2]


def test_orphans_are_found_in_every_layer_and_beneath_them(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    rules = Path(shutil.copytree(rules_directory(), tmp_path / "aturan"))
    layer = rules / "perpres-12-2021"
    reword(rules / SHIPPED.name / "peran.yaml", ("peran:\n", "peran:\n  - {id: juru-parkir, nama: Juru parkir}\n"))
    reword(layer / "lapisan.yaml", ("      peran:\n", "      peran:\n        - {id: juru-masak, nama: Juru masak}\n"))
    rule = "- aturan: kuorum-penawaran-terpenuhi\n"
    reword(rules / "perpres-16-2018" / "lapisan.yaml", (rule, f"{rule}{' ' * 22}kutipan: satu penawaran cukup\n"))
    # A sample that names the regulation beneath is run by the layer all the same, so it adds no orphan.
    samples = Path(shutil.copytree(samples_directory(), tmp_path / "samples"))
    named = samples / "pelaksanaan-kontrak" / "administrasi-diperbaiki-dua-kali.yaml"
    assert f"regulasi: {SHIPPED.name}" in named.read_text(encoding="utf-8")
    matrix = matrix_of(capsys, "--rules", layer, "--samples", samples, status=1)
    assert found_in(matrix) == [
        ("kutipan-tanpa-baris", "kuorum-penawaran-terpenuhi", "tender-seleksi/8"),
        ("peran-tak-terpakai", "juru-masak", None),
        ("peran-tak-terpakai", "juru-parkir", None),
    ]
    assert any(f"{named.parent.name}/{named.stem}" in row["skenario"] for row in matrix["baris"])


@pytest.mark.lama
def test_a_row_of_the_layer_that_no_sample_shows_is_an_orphan(
    capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    shutil.copytree(
        samples_directory(), tmp_path / "samples", ignore=shutil.ignore_patterns("pelaksanaan-kontrak", "proses-utama")
    )
    matrix = matrix_of(capsys, "--regulasi", "perpres-12-2021", "--samples", tmp_path / "samples", status=1)
    assert ("baris-tanpa-skenario", "pelaksanaan-kontrak/20", "pelaksanaan-kontrak/20") in found_in(matrix)


# What is refused


@pytest.mark.parametrize(
    "options",
    [
        ["--rules", "tidak-ada"],
        ["--rules", "."],
        ["--regulasi", "tidak-ada"],
        ["--regulasi", "perpres-12-2021", "--rules", "."],
        ["--samples", "tidak-ada"],
        ["--templates", ""],
        ["--accepted", "tidak-ada"],
        ["--xlsx", ""],
        ["--html", "."],
    ],
)
def test_a_folder_or_file_that_cannot_be_is_refused(options: list[str], capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["matrix", *options]) == 2
    assert capsys.readouterr().err


def test_without_its_extra_the_workbook_says_how_to_install_it(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.delitem(sys.modules, "pbj_rules.audit.matrix.workbook", raising=False)
    monkeypatch.setitem(sys.modules, "openpyxl", None)
    assert main(["matrix", "--samples", str(FEW_SAMPLES), "--xlsx", str(tmp_path / "m.xlsx")]) == 2
    assert 'pip install ".[xlsx]"' in capsys.readouterr().err
