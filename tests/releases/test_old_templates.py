"""Templates copied from 0be4d61 keep working without `pbj upgrade`."""

import shutil

import pytest
from attrs import evolve

from pbj_rules import Office, RuleError
from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.documents.lint.linting import check_templates
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import samples_directory
from tests.documents.reading_word import whole_text
from tests.releases.fixtures import HERE, unpack
from tests.support.internals import get_view
from tests.support.yaml_files import load_yaml


@pytest.fixture(scope="module")
def old(tmp_path_factory):
    return unpack("0be4d61/files.tar.xz", tmp_path_factory.mktemp("lama")) / "doc_templates"


@pytest.fixture
def home(tmp_path):
    return shutil.copytree(HERE / "0be4d61" / "kantor", tmp_path / "kantor")


def use_templates(office, folder):
    profile = evolve(office.profile, templates=TemplateFolder(folder))
    return Office(get_parts(office).using(profile=profile))


def copy_into(home, old, patterns):
    for file in (file for pattern in patterns for file in old.glob(pattern)):
        is_paper = file.parent == old and file.suffix == ".docx"
        target = home / "naskah" / file.name if is_paper else home / file.relative_to(old)
        target.parent.mkdir(exist_ok=True)
        shutil.copy(file, target)


def load_sample(name):
    return load_yaml(next(samples_directory().glob(f"*/{name}.yaml")).read_text(encoding="utf-8"))


def load_road():
    """Return the sample without the fields that the old folder does not know."""
    case = load_sample("pengadaan-lengkap-jalan")
    del case["isian"]["ba-pembayaran"][2]["sumber_dana_beban"]
    del case["isian"]["belanja"]
    del case["isian"]["kontrak"]["termin_terakhir"]
    del case["isian"]["kontrak"]["denda_dari"]
    return case


@pytest.mark.parametrize("law", [{}, {"regulasi": "berlaku", "tanggal": "2026-12-01"}])
def test_old_folder_keeps_its_checks(old, law):
    case = load_road() | law
    case["isian"]["hps"]["ppn"] = 900_000_000
    case["isian"]["sppbj"]["jaminan_nilai"] = 1000
    found = {one.id for one in use_templates(Office.open(), old).prepare(case).findings}
    assert found >= {"hps-ppn-lebih", "jaminan-pelaksanaan-kurang"}


def test_old_folder_names_the_checks_that_it_cannot_serve(old):
    case, office = load_road(), use_templates(Office.open(), old)
    prepared = office.prepare(case)
    view = get_view(prepared)
    dropped = get_parts(office).checks(view.regulation).dropped
    for result in (prepared.result, office.evaluate(case)):
        (warning,) = (one for one in result.peringatan if "pbj upgrade" in one)
        assert all(name in warning for name in dropped)
    skipped = {one.id for paper in view.productions for one in prepared.find_skipped(f"{paper.id}.{paper.number}")}
    assert skipped & dropped.keys()
    assert not get_parts(Office.open()).checks(view.regulation).dropped


def test_old_folder_does_not_hide_a_misspelt_check(old, home):
    (home / "aturan").mkdir(exist_ok=True)
    check = "{id: milik-kami, tingkat: salah, dasar: [hitungan], bila: ada bahp.nomer, pesan: Salah.}"
    (home / "aturan" / "pemeriksaan.yaml").write_text(f"pemeriksaan: [{check}]")
    with pytest.raises(RuleError) as refused:
        _ = use_templates(Office.open(home), old).prepare(HERE / "kasus.yaml").findings
    assert [one.path for one in refused.value.problems] == ["milik-kami"]


@pytest.mark.parametrize("copied", [["isian/ba-pembayaran.yaml"], ["isian.yaml", "isian/*.yaml", "blok/*"]])
def test_office_copies_still_derive_the_income_tax(old, home, copied):
    copy_into(home, old, [*copied, "ba-pembayaran.docx"])
    case = load_sample("surat-perintah-kerja") | {"regulasi": "berlaku"}
    case["isian"]["kontrak"]["nilai"] = 110_000_000
    office = Office.open(home)
    (paper,) = office.render(case, only=["ba-pembayaran"])
    assert "Rp1.500.000,00" in whole_text(paper.content)
    assert not [blank for blank in paper.kosong if "pph" in blank]
    assert "pajak-belum-dapat-dihitung" not in {one.id for one in office.prepare(case).findings}


def test_a_copied_addendum_formula_inherits_no_term_of_the_shipped_one(old, home):
    def compute():
        return Office.open(home).prepare(load_road()).context("adendum-kontrak.1")["nilai_baru"]

    shipped = compute()
    copy_into(home, old, ["isian/adendum-kontrak.yaml"])
    assert compute() == shipped > 0


@pytest.mark.lama
@pytest.mark.parametrize("copied", [["*.docx"], ["isian.yaml", "isian/*.yaml", "blok/*"]], ids=["papers", "fields"])
def test_old_copies_fit_the_shipped_rest(old, home, copied):
    copy_into(home, old, copied)
    office = Office.open(home)
    papers = [
        one for name in ("pengadaan-lengkap-jalan", "kontrak-diputus") for one in office.render(load_sample(name))
    ]
    assert len(papers) > 40
    assert {one.name: one.kosong for one in papers if one.kosong} == {}
    if "*.docx" in copied:  # copied fields may lack a choice that a shipped paper mentions, which is worth a message
        assert list(map(str, check_templates(office.templates))) == []
