"""A change of papers or steps does what its words suggest, or `pbj check` warns of it."""

import re
from datetime import date

import pytest
import yaml

from pbj_rules import InputError, Office
from pbj_rules.audit.proofs.rule_effects import find_rule_effects
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.engine.regulation.library import shipped_regulations
from pbj_rules.engine.regulation.loading import load_regulation
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import holds_whole_regulation, rules_directory, samples_directory
from tests.support.yaml_files import load_yaml

PERBUP, LATEST = "perbup-balangan-21-2020", "peraturan-lkpp-3-2026"
HEAD = {"sejak": "2020-01-01", "dasar_hukum": "Pasal I Peraturan Bupati Nomor 30 Tahun 2020"}
PAPER = {"id": "pernyataan", "judul": "Pernyataan", "jenis": "surat"}
ITEM = {"teks": "Pernyataan", "dokumen": "pernyataan"}
REVIEW = {"label": "7y", "kegiatan": "Bagian Hukum menelaah rancangan kontrak"}
IN_CI = ("persiapan-pemilihan", "pelaksanaan-kontrak")


def amend(folder, tables, **more):
    write_office(folder)
    amendment = HEAD | more | {"sop": [{"sop": sop, "baris": rows} for sop, rows in tables.items()]}
    (folder / "aturan/ubah.yaml").write_text(yaml.safe_dump(amendment, sort_keys=False), "utf-8")
    return folder


def check(folder, capsys):
    main(["check", "--kantor", str(folder)])
    printed = capsys.readouterr()
    return " ".join((printed.out + printed.err).split())


@pytest.mark.lama
def test_check_tells_of_lost_papers_and_missed_rows(tmp_path, capsys):
    tables = {
        "persiapan-pemilihan": [{"label": "3", "output": [ITEM]}, {"label": "6", "output": []}],
        "pelaksanaan-kontrak": [REVIEW | {"sesudah": "7"}, {"label": "8z", "kegiatan": "Sekda memaraf"}],
    }
    said = check(amend(tmp_path, tables, dokumen=[PAPER]), capsys)
    told, _, warned = said.partition("Peringatan:")
    assert "naskah baru pada baris persiapan-pemilihan/3: `pernyataan`" in told
    assert re.search("pelaksanaan-kontrak tidak dilalui paket bermetode .*pengadaan-langsung.* kontrak-nasional", told)
    assert "7y: dilalui bila `ketersediaan-anggaran` tidak-tersedia; terlewat bila tersedia" in told
    assert "`penetapan-metode` tidak lagi dibuat pada baris persiapan-pemilihan/6; masih dirujuk oleh jadwal" in warned
    assert warned.count("`sk-pokja` tidak lagi dibuat") == 1
    assert "tulis `tambah_output:`" in warned
    assert 'tulis `sebelum: "8z"`' in warned
    assert "pelaksanaan-kontrak/8z" not in warned


@pytest.mark.lama
def test_the_advised_lines_end_the_warnings(tmp_path):
    tables = {
        "persiapan-pemilihan": [{"label": "3", "tambah_output": [ITEM]}],
        "pelaksanaan-kontrak": [REVIEW | {"sebelum": "9"}, {"label": "2", "hapus": ["output"]}],
    }
    folder = amend(tmp_path, tables, dokumen=[PAPER, PAPER | {"id": "nota"}])
    later = [{"sop": "persiapan-pemilihan", "baris": [{"label": "3", "tambah_output": [ITEM | {"dokumen": "nota"}]}]}]
    (folder / "aturan/lagi.yaml").write_text(yaml.safe_dump(HEAD | {"sejak": "2020-02-01", "sop": later}), "utf-8")
    office = Office.open(folder)
    assert find_rule_effects(get_parts(office).library, office.profile).doubts == []
    row = office.engine.on(get_parts(office).library.periods[-1]).regulation.row("persiapan-pemilihan/3")
    assert [paper.id for paper in row.dokumen] == ["sk-pokja", "pernyataan", "nota"]


def test_an_error_under_every_law_is_printed_once(tmp_path, capsys):
    said = check(amend(tmp_path, {}, parameter=[{"id": "kuorumm", "nilai": 3}]), capsys)
    assert said.count("`kuorumm` tidak ada") == 1


OWN_TABLE = """sop: keberatan
judul: SOP Keberatan
peran: [{id: ppid, nama: PPID}]
kolom: [{judul: PPID, peran: ppid}]
baris: [{label: "1", kegiatan: Meneliti berkas, pelaksana: {peran: ppid}}, {label: "2", kegiatan: Menjawab}]
"""


@pytest.mark.parametrize(
    ("files", "stands_alone"),
    [
        ({}, True),
        ({"regulasi.yaml": f"id: ppid\njudul: SOP PPID\ndasar: {PERBUP}\n"}, False),
        ({"ubah.yaml": yaml.safe_dump(HEAD)}, False),
        ({"keberatan.yaml": "sop: tender-seleksi\nbaris: []\n"}, False),
    ],
)
def test_an_own_regulation_is_known_by_what_it_declares(tmp_path, files, stands_alone):
    write_office(tmp_path)
    for name, text in ({"regulasi.yaml": "id: ppid\njudul: SOP PPID\n", "keberatan.yaml": OWN_TABLE} | files).items():
        (tmp_path / "aturan" / name).write_text(text, "utf-8")
    assert holds_whole_regulation(tmp_path / "aturan") == stands_alone
    if stands_alone:
        assert list(Office.open(tmp_path).engine.regulation.sop) == ["keberatan"]


def list_rows(sops):
    """Return the distinct rows of the oldest and the newest law."""
    laws = (shipped_regulations()[name] for name in (PERBUP, LATEST))
    rows = {row.id: row for law in laws for row in law.rows() if sops is None or row.sop in sops}
    return list(rows.values())


def list_paths(office):
    """Yield the path of each sample that ends well."""
    for file in sorted(samples_directory().glob("*/*.yaml")):
        case = load_yaml(file.read_bytes())
        try:
            result = office.engine.evaluate({key: value for key, value in case.items() if key != "harapan"})
        except InputError:  # an expectation, or a sample of an error
            continue
        if result.status == "selesai":
            yield result.jalur


@pytest.mark.parametrize("sops", [IN_CI, pytest.param(None, marks=pytest.mark.lama)])
def test_a_paper_can_be_added_to_every_row(tmp_path, sops):
    tables = {}
    for row in list_rows(sops):
        tables.setdefault(row.sop, []).append({"label": row.label, "tambah_output": [ITEM]})
    office = Office.open(amend(tmp_path, tables, dokumen=[PAPER]))
    for name in (PERBUP, LATEST):
        changed = get_parts(office).library.on(get_parts(office).library.periods[-1])[name]
        for row in (row for row in shipped_regulations()[name].rows() if row.sop in tables):
            assert [paper.id for paper in changed.row(row.id).dokumen] == [
                *(paper.id for paper in row.dokumen),
                "pernyataan",
            ]


@pytest.mark.parametrize("sops", [IN_CI, pytest.param(None, marks=pytest.mark.lama)])
def test_a_step_after_any_row_follows_it_or_is_warned_about(tmp_path, sops):
    tables, steps = {}, {}
    laws = [shipped_regulations()[name] for name in shipped_regulations()]
    for row in list_rows(sops):
        is_last = any(row.sop in law.sop and law.sop[row.sop].last.id == row.id for law in laws)
        if row.label.isdigit() and not is_last and all(law.find_row(row.id) for law in laws if row.sop in law.sop):
            tables.setdefault(row.sop, []).append(
                {"label": f"{row.label}y", "sesudah": row.label, "kegiatan": "Telaah"}
            )
            steps[row.id] = f"{row.id}y"
    tables = {sop: rows for sop, rows in tables.items() if sop in laws[0].sop}
    office = Office.open(amend(tmp_path, tables))
    warned = {
        doubt.path.removeprefix("baris ")
        for doubt in find_rule_effects(get_parts(office).library, office.profile).doubts
    }
    followed, missed = set(), set()
    for path in list_paths(office):
        for row in {row for row in path if row in steps and row.partition("/")[0] in tables}:
            (followed if steps[row] in path else missed).add(steps[row])
    assert len(followed) > len(tables) * 3
    assert missed - warned == set()
    assert len(warned) < len(followed) / 2


@pytest.mark.parametrize(("name", "reads_others"), [("kuorum_penawaran", False), ("ambang_baru", True)])
def test_other_laws_are_read_only_for_a_name_that_this_one_lacks(name, reads_others, tmp_path, monkeypatch):
    reads = []
    monkeypatch.setattr("pbj_rules.engine.regulation.layers.list_layer_changes", lambda base: reads.append(base) or ())
    parameter = {"id": name, "judul": "Ambang", "tipe": "jumlah", "nilai": 4}
    (tmp_path / "ubah.yaml").write_text(yaml.safe_dump(HEAD | {"parameter": [parameter]}), "utf-8")
    regulation = load_regulation(rules_directory() / PERBUP, tmp_path, day=date.max)
    assert regulation.parameter[name].nilai == 4
    assert bool(reads) is reads_others
