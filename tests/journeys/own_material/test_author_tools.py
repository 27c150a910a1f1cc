"""What an author changes in one file shows whole, and no ordinary name is taken."""

import re
import traceback

import pytest

from pbj_rules import Office, RuleError, with_values
from pbj_rules.cli.main import main
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.lint.linting import check_templates
from pbj_rules.office.checking.idle_settings import list_uncounted_patterns
from pbj_rules.runtime.resources import samples_directory
from tests.app.web.forms import load_sample
from tests.documents.reading_word import whole_text
from tests.support.covering_samples import FILLED, SAMPLES
from tests.support.office_fixtures import folder_at_same_path  # noqa: F401
from tests.support.trials import subset

SPK, TENDER = "pengadaan-langsung/spk-lengkap-barang", "proses-utama/tender-yang-diketik"
HEAD = "sejak: 2020-04-01\ndasar_hukum: Perbup 30/2020\n"
PEOPLE = (
    *("petugas", "pemohon", "peserta", "pemenang", "penerima", "pengawas", "pelaksana", "penilai", "pemeriksa"),
    *(
        "penyanggah",
        "pengesah",
        "penetap",
        "pemilih",
        "pembeli",
        "penawar",
        "wakil",
        "ketua",
        "kepala",
        "tim",
        "kantor",
    ),
)


def amend(folder, rules):
    (folder / "aturan/a.yaml").write_text(HEAD + rules)
    return Office.open(folder)


@pytest.mark.lama
def test_the_diff_names_every_paper_that_changes(folder, capsys):
    amend(folder, "parameter: [{id: batas_jaminan_pelaksanaan, nilai: 100000000}]")
    case = str(samples_directory() / f"{SPK}.yaml")
    assert main(["diff", "perbup-balangan-21-2020", str(folder / "aturan"), "--kasus", case]) == 0
    printed = capsys.readouterr().out
    assert "(SPPBJ): 1 kasus" in printed
    assert "Surat Perintah Kerja (SPK): 1 kasus" in printed


def test_the_diff_names_a_paper_that_takes_the_place_of_another(folder, capsys):
    amend(folder, "parameter: [{id: batas_spk, nilai: 100000000}]")
    case = str(samples_directory() / f"{SPK}.yaml")
    assert main(["diff", "perbup-balangan-21-2020", str(folder / "aturan"), "--kasus", case]) == 0
    printed = capsys.readouterr().out
    assert "(SPK) (tidak lagi dibuat)" in printed
    assert "(kini dibuat)" in printed


def test_the_check_warns_of_a_pattern_that_does_not_count(folder):
    profile = folder / "profil.yaml"
    assert not list(list_uncounted_patterns(Office.open(folder).profile))
    profile.write_text(re.sub(r"(?m)^  pola: .*", '  pola: "027/{kode}/{tahun}"', profile.read_text()))
    (warning,) = list_uncounted_patterns(Office.open(folder).profile)
    assert "“027/{kode}/{tahun}” tidak memuat {urut}" in warning


def add_roles(folder, names):
    shipped = Office.open()
    names = set(names) - {*shipped.templates.fields.roles, *shipped.engine.regulation.peran}
    return amend(folder, "peran:\n" + "".join(f"  - {{id: {name}, nama: Peran {name}}}\n" for name in sorted(names)))


def test_a_role_that_is_named_like_any_value_of_a_paper_passes_the_check(folder):
    names = set(PEOPLE)
    for paper in SHIPPED.fields.papers.values():
        names |= {value.name for value in (*paper.entries, *paper.derived) if value.name.isalpha()}
    office = add_roles(folder, names - SHIPPED.fields.shared.keys())
    assert [str(problem) for problem in check_templates(office.templates)] == []


def test_a_role_with_an_ordinary_name_changes_no_paper(folder):
    office, shipped = add_roles(folder, PEOPLE), Office.open()
    assisted = [SAMPLES[name] for name in FILLED if "pendampingan" in name]
    for sample in (load_sample(TENDER), load_sample(SPK), *assisted):
        drafts = zip(office.prepare(sample).render(), shipped.prepare(sample).render(), strict=True)
        for own, usual in drafts:
            assert whole_text(own.content).replace(own.kode, usual.kode) == whole_text(usual.content), own.name


@pytest.mark.parametrize(
    ("sop", "label", "paper", "sample"),
    subset(
        [
            ("pengadaan-langsung", "5", "permohonan-pemilihan", SPK),
            ("tender-seleksi", "4", "bapp", TENDER),
            ("persiapan-pengadaan", "4", "persetujuan-spek-rab", TENDER),
        ],
        slice(1),
    ),
)
def test_a_paper_is_dropped_by_its_id(folder, sop, label, paper, sample):
    office = amend(folder, f'sop: [{{sop: {sop}, baris: [{{label: "{label}", hapus: [{paper}]}}]}}]')
    case = load_sample(sample)
    before, after = ({made.id for made in side.evaluate(case).dokumen} for side in (Office.open(), office))
    assert before - after == {paper}


def test_broken_rules_are_told_without_an_internal_error(folder):
    office = amend(folder, "parameter: [{id: kuorum_penawarn, nilai: 2}]")
    with pytest.raises(RuleError) as raised:
        office.prepare(load_sample(SPK))
    assert "AttributeError" not in "".join(traceback.format_exception(raised.value))


def test_papers_cite_the_decree_of_an_acting_head_by_its_title():
    head = {"nama": "Nama Rekaan", "nip": "000000000000000009", "pangkat": "Pembina (IV/a)"}
    case = with_values(
        load_sample(TENDER), {"pejabat.kepala_ukpbj": head | {"jabatan": "Plh. Kepala Bagian Pengadaan"}}
    )
    texts = [whole_text(paper.content) for paper in Office.open().prepare(case).render()]
    assert any("Keputusan Kepala Bagian Pengadaan Nomor" in text for text in texts)
    assert not any("Keputusan Plh." in text for text in texts)
