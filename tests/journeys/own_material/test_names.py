"""An office's paper may bear any of our names: it appears or is refused, and other cases do not notice."""

import json
import re
from functools import cache

import pytest

from pbj_rules import InputError, Office
from pbj_rules.cli.main import main
from pbj_rules.documents.checks.names import names_of
from pbj_rules.documents.fields.derived import Each
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.inputs.migrations.baseline import SECOND, Baseline
from pbj_rules.runtime.resources import samples_directory, templates_directory
from tests.documents.reading_word import whole_text
from tests.journeys.own_material.offices import AUDIT, EXTRA, LISTED, TENDER, describe_paper, write_folder
from tests.support.trials import subset
from tests.support.yaml_files import load_yaml

UNRELATED = (AUDIT, LISTED, samples_directory() / "mulai/pemenang-oleh-pa.yaml")
WHOLE = (
    samples_directory() / "proses-utama/tender-menurut-perpres-46-2025.yaml",
    samples_directory() / "proses-utama/pengadaan-lengkap-konsultansi.yaml",
)
COVERING = {
    "reported": ["undangan", "lampiran", "putusan", "ba-pembatalan", "nota-pengembalian"],
    "values": ["jam", "sanksi", "entri", "kop", "para-pihak", "pemenang", "paket", "nomor", "keputusan", "jadwal"],
    "defaults": ["lazim"],
    "checks": ["tanggal", "naskah", "penyedia", "berkas-terdahulu", "sebelumnya", "nomor-ganda"],
    "papers": ["kuitansi", "daftar-hadir", "sppbj", "hps"],
}
PARTS = 4


def walk_entries(entries):
    for entry in entries:
        yield entry.name
        yield from walk_entries(entry.columns)


def walk_derived(derived):
    for one in derived:
        yield one.name
        if isinstance(one.how, Each):
            yield from walk_derived(one.how.derived)


@cache
def list_shipped_names():
    names = {*SHIPPED.files, *SHIPPED.fields.shared}
    names.update(file.stem.partition("(")[0] for file in templates_directory().glob("blok/*.docx"))
    for paper in (*SHIPPED.fields.papers.values(), *SHIPPED.fields.shared.values()):
        names.update(walk_entries(paper.entries), walk_derived(paper.derived))
    for paper in SHIPPED.files:
        names.update(SHIPPED.names(paper))
    for regulation in SHIPPED.regulations:
        names.update(regulation.pemeriksaan)
        for name in names_of(regulation, SHIPPED.fields, SHIPPED.definitions):
            names.update(re.findall(r"[a-z][\w-]*", name))
    return sorted({name.replace("_", "-") for name in names})


def read_papers(office, case):
    papers = office.render(case)
    return {(one.id, line) for one in papers for line in whole_text(one.content).splitlines()}


def is_named(paper, warnings):
    return f"`{paper}` diminta" in warnings or f"`isian.{paper}`" in warnings


def try_names(home, names, cases, fields=EXTRA + "tahap: bebas\n"):
    files = {}
    for name in names:
        files |= describe_paper(name, "Surat kami: {{ nama_paket }}", fields)
    office, plain = Office.open(write_folder(home / "own", files)), Office.open(write_folder(home / "plain"))
    for case in cases:
        found, expected = read_papers(office, case), read_papers(plain, case)
        assert dict(found).keys() >= dict(expected).keys() - set(names)
        if set(SHIPPED.fields.citable.values()).isdisjoint(names):  # else a case may make or cite the office's paper
            assert found == expected, str(sorted(found ^ expected)[:6])
    prepared = office.prepare(TENDER | {"isian": {name: {} for name in names}})
    made = {one.id for one in prepared.render() if "Surat kami: Terminal" in whole_text(one.content)}
    warnings = " ".join(prepared.result.peringatan)
    assert [name for name in names if name not in made and not is_named(name, warnings)] == []
    return made


def test_names_of_each_kind(tmp_path):
    names = [name for kind in COVERING.values() for name in kind]
    assert try_names(tmp_path, names, UNRELATED) >= set(names) - {"jadwal"}


@pytest.mark.lama
@pytest.mark.parametrize("part", range(PARTS))
@pytest.mark.parametrize("of_papers", [False, True])
@pytest.mark.sample(1)
def test_every_shipped_name(tmp_path, of_papers, part):
    names = [name for name in list_shipped_names() if (name in SHIPPED.fields.citable.values()) == of_papers]
    try_names(tmp_path, names[part::PARTS], UNRELATED + WHOLE)


@pytest.mark.parametrize(
    ("own", "reader"),
    subset(
        [
            ("sk-ppk", "permohonan-pemilihan"),
            ("rancangan-kontrak", "dok-persiapan-pengadaan"),
            ("perbaikan-administrasi", "ba-periksa-administratif"),
        ],
        [("sk-ppk", "permohonan-pemilihan")],
    ),
)
def test_an_own_paper_beside_an_added_field_of_its_shipped_reader(tmp_path, own, reader):
    files = describe_paper(own, "Surat kami", EXTRA + "tahap: bebas\n")
    files[f"isian/{reader}.yaml"] = "isian: {catatan_kami: {judul: catatan, tipe: teks, wajib: false}}\n"
    office = Office.open(write_folder(tmp_path, files))
    case = load_yaml(WHOLE[1].read_bytes())
    case["isian"][own] = {"nomor": "1/2020", "tanggal": "2020-01-06"}
    assert office.render(case, only=[reader])


def test_a_mistyped_entry_of_an_own_paper_is_refused(tmp_path):
    files = describe_paper("sk-ppk", "Surat kami", EXTRA)
    files["isian/permohonan-pemilihan.yaml"] = "turunan: {kami: {pakai: {yang_ada: [sebelumnya.sk_ppk.nmor]}}}\n"
    with pytest.raises(InputError, match="nmor` tidak dikenal"):
        Office.open(write_folder(tmp_path, files)).render(TENDER)


@pytest.mark.parametrize("kind", subset(["teks", "paragraf"], ["paragraf"]))
def test_a_namesake_with_a_field_of_the_shipped_paper(tmp_path, kind):
    fields = EXTRA.replace("{}", json.dumps({name: {"judul": name, "tipe": kind} for name in ("tempat", "alasan")}))
    names = ["ba-pembatalan", "nota-pengembalian", "ba-tender-gagal", "daftar-hadir"]
    assert try_names(tmp_path, names, UNRELATED, fields) == set(names)


@pytest.mark.lama
def test_every_namesake_with_a_clashing_field(tmp_path):
    early = Baseline.load(SECOND, "templat", templates_directory()).files  # no office can have had these ids first
    files = {}
    for name, paper in SHIPPED.fields.papers.items():
        if paper.extra and paper.entries and f"isian/{name}.yaml" not in early:
            entries = {paper.entries[0].name: {"judul": "isi", "tipe": "paragraf"}}
            files |= describe_paper(name, "Surat kami", EXTRA.replace("{}", json.dumps(entries)))
    office = Office.open(write_folder(tmp_path, files))
    for case in (AUDIT, TENDER, samples_directory() / "proses-utama/pascakualifikasi-sampai-selesai.yaml"):
        assert office.prepare(case).result.keputusan
        assert office.render(case)


@pytest.mark.parametrize("name", subset(["sppbj", "ba-pembatalan", "jadwal"], ["jadwal"]))
def test_the_command_refuses_a_taken_id(tmp_path, name):
    home = write_folder(tmp_path)
    assert main(["template", "daftar-hadir", "--sebagai", name, "--kantor", str(home)]) == 2
    assert not list(home.rglob("*.docx"))


@pytest.mark.lama
def test_the_command_copies_a_paper_under_a_derived_name(tmp_path):
    assert main(["template", "daftar-hadir", "--sebagai", "undangan", "--kantor", str(write_folder(tmp_path))]) == 0
    assert "undangan" in [one.id for one in Office.open(tmp_path).render(TENDER | {"isian": {"undangan": {}}})]


@pytest.mark.parametrize("name", subset(["memo", "ba-pembatalan"], ["memo"]))
def test_an_unmet_request_is_told(tmp_path, name):
    office = Office.open(write_folder(tmp_path, describe_paper("memo", "{{ nama_paket }}")))
    prepared = office.prepare(TENDER | {"isian": {name: {"tanggal": "2020-09-15"}}})
    assert is_named(name, " ".join(prepared.result.peringatan))
    with pytest.raises(InputError, match=name):
        prepared.render([name])


def test_the_terms_of_an_spk_are_no_request_for_a_contract():
    prepared = Office.open().prepare(samples_directory() / "pengadaan-langsung/spk-lengkap-barang.yaml")
    assert not [one for one in prepared.result.peringatan if "diminta" in one]
