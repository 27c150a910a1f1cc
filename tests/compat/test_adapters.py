"""Calls in the first release's form do their job."""

import json
import shutil
from contextlib import nullcontext
from types import SimpleNamespace

import pytest
from attrs import asdict, evolve

from pbj_rules import Case, Engine, InputError, Office, Result, Sumber, documents
from pbj_rules.cli.main import main
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.seal import SEAL_PART, read_seal
from pbj_rules.runtime.resources import default_profile, rules_directory, samples_directory
from tests.compat.cases import remove_numbers
from tests.documents.reading_word import every_text

pytestmark = pytest.mark.filterwarnings("ignore:.* is deprecated; use :DeprecationWarning")
FILE = samples_directory() / "registrasi-penyedia" / "pendaftaran-dengan-naskah-lengkap.yaml"


@pytest.fixture(scope="module")
def office():
    return documents.Office.from_file(default_profile())


@pytest.fixture(scope="module")
def case(engine):
    return Case.from_file(FILE, engine.regulation, documents.isian_shape())


@pytest.fixture(scope="module")
def result(engine, case):
    return engine.evaluate(case)


def test_case_readers(engine, case):
    assert case == Office.open().engine.read(FILE)
    wrong = {**case.to_dict(), "isian": {"tidak-dikenal": {}}, "regulasi": "perpres-12-2021"}
    with pytest.warns(DeprecationWarning, match="Engine.read") as warned:
        assert Case.from_mapping(wrong, engine.regulation, None, engine.regulations).regulasi == "perpres-12-2021"
    assert warned[0].filename == __file__
    with pytest.raises(InputError, match="tidak-dikenal"):
        Case.from_mapping(wrong, engine.regulation, documents.isian_shape(), engine.regulations)


def test_constructors(case, result):
    order = "kasus sop regulasi tanggal parameter paket pejabat penyedia daftar_hitam fakta isian"
    assert Case(*(getattr(case, name) for name in order.split())) == case
    order = "kasus regulasi sop status menunggu jalur keputusan dokumen jejak peringatan"
    assert evolve(Result(*(getattr(result, name) for name in order.split())), versi=result.versi) == result
    for source in (Sumber("r", "p", "Pasal 1", "isi", True), Sumber("r", "p", "Pasal 1", "isi", terverifikasi=True)):
        assert (source.isi, source.kutipan, source.terverifikasi) == ("isi", "", True)
    assert Sumber("r", "p", "Pasal 1", "bunyi", "isi").terverifikasi
    assert documents.Package.of({"kode_rup": "1", "nama": "Jalan"}) == documents.Package("1", "Jalan")


def test_wrong_call_is_told_todays_signature(case, result):
    with pytest.raises(TypeError, match="'profile'"):
        documents.render_papers(case, result)


def test_office_is_the_profile(office, case, result):
    assert office.profile == Office.open().profile
    assert documents.render_papers(case, result, office=office) == Office.open().render(case)
    assert office.basis_on(case.tanggal, "bast") == tuple(
        one.text for one in office.legal_basis if one.applies(case.tanggal, "bast")
    )
    parts = asdict(office, recurse=False, filter=lambda item, _: item.name != "_source") | {"place": "Misalsari"}
    for moved in (evolve(office, place="Misalsari"), documents.Office(**parts)):
        assert any("Misalsari" in every_text(one.content) for one in documents.render_papers(case, result, moved))


def test_directory_chooses_the_templates(engine, office, case, result, tmp_path):
    paper = documents.render_papers(case, result, office)[0]
    shutil.copy(Office.open().templates.files[paper.id], tmp_path)
    assert documents.available_templates(tmp_path) == {paper.id} < documents.available_templates()
    assert documents.check_templates(directory=tmp_path) == []
    (made,) = documents.render_papers(case, result, office, directory=tmp_path)
    reference = documents.CaseReference(case, result, office, tmp_path)
    assert (reference.office, reference.directory) == (office, tmp_path)
    opened = open_paper(made.content)
    assert reference.compare(opened, read_seal(opened.parts[SEAL_PART])).putusan == "asli"
    reviews = documents.review_papers(case, result, office, engine.regulation, directory=tmp_path)
    assert [review.traced for review in reviews] == [True]
    sheet = documents.review_sheet(case, result, office, engine.regulation, reviews, profile="kantor.yaml")
    assert sheet.data["profil"] == "kantor.yaml"
    assert documents.sheet_changes(sheet.data, case, result, office, engine.regulation, reviews) == []
    moved = evolve(office, place="Misalsari")
    reviews = documents.review_papers(case, result, moved, engine.regulation, directory=tmp_path)
    changes = documents.sheet_changes(sheet.data, case, result, moved, engine.regulation, reviews)
    assert '"Misalsari"' in [change.kini for change in changes]
    assert made.name.encode() in documents.index_page(case, result, [made], engine.regulation)


def test_papers_under_a_programs_own_regulation(engine, office, tmp_path):
    head = shutil.copytree(rules_directory() / engine.regulation.id, tmp_path / "sendiri") / "regulasi.yaml"
    head.write_text(head.read_text("utf-8").replace(f"id: {engine.regulation.id}", "id: sendiri"), "utf-8")
    own = Engine.from_directory(head.parent)
    case = Case.from_file(FILE, own.regulation)
    result = own.evaluate(case)
    assert result.regulasi == "sendiri"
    paper = documents.render_papers(case, result, office, final=True)[0]
    assert documents.verify_paper(paper.content, documents.CaseReference(case, result, office)).terbukti


def test_number_source_with_two_methods(office, case, result):
    numbers = SimpleNamespace(issue=lambda: nullcontext(lambda _: "7171"), holder=lambda *_: None)
    papers = documents.render_papers(remove_numbers(case), result, office, final=True, numbers=numbers)
    assert any("7171" in every_text(paper.content) for paper in papers)


@pytest.mark.parametrize(("error", "kept"), [(OSError, 0), (KeyboardInterrupt, 1)])
def test_register_frees_numbers_only_if_nothing_was_written(case, tmp_path, error, kept):
    register = documents.SqliteRegister(tmp_path / "register.sqlite")
    letter = documents.Letter("bast", case.tanggal, "kantor", "a", 1)

    def issue():
        with register.issuing() as numbers:
            with numbers.issue() as number_of:
                assert number_of(letter) == "1"
            raise error

    with pytest.raises(error):
        issue()
    assert register.lines() == (documents.RegisterLine(letter, 1, True),) * kept


def test_conflicts_keep_their_first_keys(capsys):
    assert main(["conflicts", "--json", "--regulasi", "perpres-12-2021"]) == 0
    point = json.loads(capsys.readouterr().out)["pertentangan"][0]
    (layer,) = point["lapisan"]
    assert point["nasional"] == {**layer["menurut"][0], "isi": layer["isi"]}
    assert (point["mengubah"], point["keterangan"]) == (layer["mengubah"], layer["keterangan"])
    assert (layer["terverifikasi"], layer["sumber"]) == (True, point["nasional"]["pasal"])
