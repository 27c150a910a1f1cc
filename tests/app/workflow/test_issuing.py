"""Page, command and library issue a stored package alike, and undo stops at an issue."""

import json

import pytest

from pbj_rules import InputError, Office
from pbj_rules.app.editor.filling import Filling
from pbj_rules.cli.main import main
from pbj_rules.inputs.places import value_at, with_values
from tests.app.packages_in_work import TENDER, WHO, load_unnumbered, read_words
from tests.app.web.conftest import cheap_passwords  # noqa: F401
from tests.support.staff import GROUP, PASSWORD, UNIT

PRICE, NEXT = "isian.hps.rincian[1].harga_satuan", "dok-persiapan-pengadaan.1"


@pytest.fixture
def file(desk):
    file = load_unnumbered(TENDER)
    desk.begin(file, WHO)
    return file


@pytest.fixture
def run(own_folder, tmp_path, capsys):
    def run(file, only, *options):
        (tmp_path / "k.json").write_text(json.dumps(file))
        places = [str(tmp_path / "k.json"), "--kantor", str(own_folder), "--out", str(tmp_path / "out")]
        return main(["run", *places, "--final", "--only", only, *options]), capsys.readouterr().err

    return run


def list_issues(desk):
    return [(one.issued, one.who) for one in reversed(desk.history(1)) if one.issued]


def test_a_closed_package_issues_nothing(desk, file, run, tmp_path):
    desk.closing.cancel(1, WHO, "tidak jadi")
    code, said = run(with_values(file, {PRICE: 520_000_000, "paket.hps": 2_378_400_000}), "hps")
    assert (code != 0, "sudah dibatalkan" in said, (tmp_path / "out").exists()) == (True, True, False)
    with pytest.raises(InputError, match="sudah dibatalkan"):
        Office(desk.office()).render(file, only=["hps"], final=True)
    assert not desk.package(1).left


@pytest.mark.parametrize(
    ("values", "place"),
    [
        ({PRICE: 520_000_000, "paket.hps": 2_378_400_000}, PRICE),
        ({"isian.hps.rincian[2]": None}, "isian.hps.rincian[2].uraian"),
        ({"isian.hps.nomor": "027/77/HPS/2020"}, "isian.hps.nomor"),
    ],
    ids=["changed", "removed", "added"],
)
def test_a_file_that_differs_is_refused(desk, file, run, values, place):
    code, said = run(with_values(file, values), "hps")
    assert (code != 0, place in said, "unduh berkasnya lagi" in said) == (True, True, True)
    with pytest.raises(InputError, match="berbeda"):
        Office(desk.office()).render(with_values(file, values), only=["hps"], final=True)
    assert not desk.package(1).left


def test_the_command_records_each_issue_and_fixes_its_dates(desk, file, run):
    code, said = run(file, "hps", "--oleh", "Sari")
    assert (code, value_at(desk.package(1).stored.file, "isian.hps.tanggal")) == (0, "2020-07-10")
    assert "hps.docx: " in said.partition("nilai usulan")[2]
    assert run(file, f"hps,{NEXT}", "--oleh", "Budi", "--zip")[0] == 0  # the file lacks the fixed date
    Office(desk.office()).render(
        desk.package(1).stored.file, only=["dok-persiapan-pengadaan.2", "laporan-reviu-spek-rab"], final=True
    )
    assert list(dict.fromkeys(who for _, who in list_issues(desk))) == ["Sari", "Budi", "program (pustaka Python)"]
    assert not desk.package(1).pending


def test_papers_come_from_the_package(desk, file, run):
    desk.fill(1, WHO, {"isian.hps.nomor": "027/5/HPS/2020"})
    code, said = run(file, "hps")
    assert (code, desk.package(1).left[0].number, "juga memuat isian.hps.nomor" in said) == (0, "027/5/HPS/2020", True)


def test_a_changed_file_is_refused_and_told_how_to_fetch_what_was_issued(desk, file, run, tmp_path):
    issued = desk.issue(1, WHO, "hps")
    changed = with_values(file, {PRICE: 520_000_000})
    code, said = run(changed, "hps")
    assert (code, PRICE in said, (tmp_path / "out" / issued.name).exists()) == (2, True, False)
    assert "unduh" in said
    assert "tanpa `final`" not in said
    assert desk.download(1, "hps") == issued.content
    correction = {"isian.hps.koreksi": {"nomor": issued.nomor, "sebab": "salah ketik"}}
    assert run(with_values(file, correction | {"paket.lokasi": "Juai"}), "hps")[0] != 0
    assert list_issues(desk) == [("hps", WHO)]
    assert run(with_values(file, correction), "hps")[0] == 0
    assert len(list_issues(desk)) == 2


def test_all_papers_are_issued_or_none(desk, run):
    file = with_values(load_unnumbered(TENDER), {"isian.bahp.hal_khusus": [{}]})
    desk.begin(file, WHO)
    assert run(file, "hps,bahp")[0] != 0
    assert (desk.package(1).left, list_issues(desk)) == ((), [])


def test_separated_duties_hold_for_the_command(desk, file, run):
    for name, role in (("Admin", "administrator"), ("Sari", "ppk"), ("Budi", "pokja")):
        desk.accounts.add(name.lower(), name, PASSWORD, [role], [UNIT], [GROUP])
    desk.accounts.separate_duties("Admin")
    for options in ((), ("--oleh", "Budi")):
        code, said = run(file, "hps", *options)
        assert (code != 0, "--oleh" in said) == (True, True)
    assert (run(file, "hps", "--oleh", "Sari")[0], list_issues(desk)) == (0, [("hps", "Sari")])


@pytest.mark.usefixtures("file")
def test_undo_keeps_the_date_that_issuing_fixed(desk):
    desk.fill(1, WHO, {"paket.lokasi": "Paringin Selatan"})
    desk.issue(1, "Lain", "hps")
    desk.fill(1, WHO, {PRICE: 520_000_000})
    assert value_at(desk.undo(1, WHO).stored.file, PRICE) == 512_000_000
    for who in (WHO, "Lain"):
        with pytest.raises(InputError, match="`hps` sudah terbit"):
            desk.undo(1, who)
    desk.fill(1, WHO, {"tanggal": "2020-08-03", "isian.jadwal.pengumuman": "2020-08-20"})
    assert "027/1/HPS/2020 10 Juli 2020" in " ".join(read_words(desk, 1, NEXT).split())


@pytest.mark.usefixtures("file")
def test_undo_keeps_an_issued_correction(desk):
    desk.issue(1, WHO, "hps")
    Filling(desk, 1, "hps", WHO).correct("salah ketik")
    corrected = desk.issue(1, WHO, "hps")
    with pytest.raises(InputError, match="`hps` sudah terbit"):
        desk.undo(1, WHO)
    desk.issue(1, WHO, NEXT)
    assert corrected.nomor == "027/2/HPS/2020"
    assert corrected.nomor in read_words(desk, 1, NEXT)
