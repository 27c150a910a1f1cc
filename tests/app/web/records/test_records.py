"""The office's record across its parts: upgrades, renames, outages, verification and secrets."""

from pathlib import Path
from shutil import copytree

import pytest
from lxml.html import fromstring

from pbj_rules import Desk, Office
from pbj_rules.cli.main import main
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import samples_directory
from pbj_rules.store import Store
from pbj_rules.store.faults import busy
from tests.app.web.accounts import connect
from tests.app.web.editor.forms import read_issue_form
from tests.app.web.records.cases import desk_in_july  # noqa: F401
from tests.office.series import HEALTH, LETTERHEAD, NAME, REQUEST, edit_profile, make_case
from tests.support.internals import get_view
from tests.support.staff import load_tender, staff_office


def test_upgrade_reports_the_migration_and_no_cited_number(tmp_path, capsys):
    folder = copytree(Path(__file__).parents[3] / "releases/0be4d61/kantor", tmp_path / "k")
    for migrates in (True, False):
        assert main(["upgrade", str(folder)]) == 0
        said = capsys.readouterr().out
        assert ("berkas.sqlite dimutakhirkan" in said) == migrates
        assert "tanpa naskahnya" not in said
        assert "tidak ada yang diubah" not in said


@pytest.mark.usefixtures("own_folder")
def test_backup_without_a_store_warns(desk, tmp_path, capsys):
    assert main(["backup", str(tmp_path / "b"), "--kantor", str(desk.office().folder)]) == 0
    said = capsys.readouterr()
    assert "utuh" not in said.out
    assert "tanpa data" in said.err


def test_repeated_number_is_announced_before_issuing(program, desk):
    first = desk.issue(desk.begin(make_case("a"), "Ani").id, "Ani", REQUEST)
    repeat = {"nomor": first.nomor, "unit": HEALTH, "sederet": True}  # the pattern names no unit
    for case, expected in (
        (make_case("b", HEALTH.upper()), None),
        (make_case("c", "Dinas Sosial"), None),
        (make_case("e", "Dinas Sosial", first.nomor), repeat),
        (make_case("d", HEALTH, first.nomor), repeat),
    ):
        number = desk.begin(case, "Ani").id
        papers = {one["id"]: one for one in program.get(f"/api/kasus/{number}").json()["naskah"]}
        assert papers[REQUEST].get("nomor_ganda") == expected
        assert ("Nomornya nanti" in program.get(f"/paket/{number}/naskah/{REQUEST}").text) == bool(expected)
    assert len(desk.office().numbers()) == 1


@pytest.mark.usefixtures("own_folder")
@pytest.mark.parametrize("guessed", [False, True])
def test_renamed_unit_keeps_its_officials_only_if_the_letterhead_confirms_it(desk, guessed):
    folder, case = desk.office().folder, load_tender()
    before = desk.begin(case, "Ani").drafts["hps"].context
    edit_profile(folder, NAME, *([LETTERHEAD] if guessed else []))
    after = Desk.open(folder).package(1).drafts["hps"].context
    assert after["kop"]["nama"] == "DINAS KESEHATAN"
    assert (after["ppk"]["nama"] == before["ppk"]["nama"]) != guessed
    if not guessed:
        assert Desk.open(folder).issue(1, "Ani", "hps").nomor == "027/1/HPS/2020"
        assert get_view(Office.open(folder).prepare(case)).drafts[0].context["ppk"]["nama"] == before["ppk"]["nama"]
        assert get_parts(Office.open(folder)).former_names == {"dinaskesehatan": "Dinas Baru"}


def test_failed_write_is_503_on_forms(program, desk, monkeypatch):
    desk.begin(make_case("a"), "Ani")
    issue_form = read_issue_form(program, f"/paket/1/naskah/{REQUEST}")

    def refuse(store, _packages=None):
        raise busy(store.address)

    monkeypatch.setattr(Store, "writing", refuse)
    for path, data in (
        (f"/paket/1/naskah/{REQUEST}/terbit", issue_form),
        (f"/paket/1/naskah/{REQUEST}/isi", {"tempat": "paket.nama", "nilai": "Baru", "dulu": "Lama"}),
        ("/nomor/lanjut", {"berikut": "5", "tahun": "2020"}),
        ("/orang", {"masuk": "ani", "nama": "Ani", "sandi": "sandi-yang-panjang", "peran": "administrator"}),
    ):
        answer = program.post(path, data=data, headers={"Accept": "application/json"})
        assert (path, answer.status_code, "berkas.sqlite" in answer.text) == (path, 503, False)


def test_api_verifies_a_file_however_curl_sends_it(program, desk):
    content = desk.issue(desk.begin(make_case("a"), "Ani").id, "Ani", REQUEST).content
    form, file = {"Content-Type": "application/x-www-form-urlencoded"}, ("berkas", ("a.docx", content))
    assert program.post("/api/verifikasi", content=content, headers=form).json()["putusan"] == "asli"
    assert program.post("/api/verifikasi", files=[file]).json()["putusan"] == "asli"
    assert program.post("/api/verifikasi", files=[file, file]).status_code == 422


def test_withheld_papers_are_listed_without_a_link(desk, monkeypatch):
    desk = staff_office(Office(desk.office()), monkeypatch)
    desk.begin(load_tender(), "Staf")
    reader = connect(desk, "ukpbj")
    connect(desk, "administrator").post("/pemisahan-tugas", data={"aktif": "true"})
    assert reader.get("/paket/1/naskah/hps").status_code == 403
    for path in ("/paket/1", "/paket/1/naskah/sk-pokja/rak"):
        page = reader.get(path).text
        links = fromstring(page).xpath("//a/@href")
        assert "(dirahasiakan)" in page
        assert "/paket/1/naskah/sk-pokja" in links
        assert "/paket/1/naskah/hps" not in links


def test_returned_report_sample_can_be_issued():
    case = samples_directory() / "laporan-pemilihan/laporan-dikembalikan-lalu-disahkan.yaml"
    assert len({paper.nomor for paper in Office.open().render(case, final=True)}) == 5
