"""The profile gets the guards of a case: the page asks, a program is warned, and a stored one still opens."""

import pytest
from attrs import evolve

from pbj_rules import Desk, Office, with_values
from pbj_rules.cli.main import main
from pbj_rules.engine.result import ODD_ID
from tests.app.web.admin.settings_forms import connect, submit
from tests.app.web.pages import words_of
from tests.app.web.workflow.purchases import FIRST, NOW, Screen
from tests.documents.guards.cases import issue_doubted, issue_paper, list_findings
from tests.office.hosting.cases import ACCOUNT, AUDIT, PROFILE

SHORT_NIP = "0000000000000120"
LENGTH = "NIP harus 18 angka, bukan 16"
TREASURER = {"nama": "Bendahara Contoh", "nip": SHORT_NIP, "pangkat": "Penata (III/c)"}
TREASURER_PAGE = "/kantor/pejabat?unit=Dinas+Kesehatan&peran=bendahara"
WRITTEN_YEAR = "027/{urut}/{kode}/DINKES/2026"
STRAY_BRACE = "{urut}/DU/tahun}"
HEAD = f'pejabat: {{kepala_ukpbj: {{nama: Kepala Uji, nip: "{SHORT_NIP}", pangkat: Pembina, jabatan: Kepala}}}}\n'
NEXT_YEAR = {
    "tanggal": "2027-01-04",
    "isian.permohonan-akun-auditor.tanggal": "2026-12-28",
    "isian.surat-tugas-audit.tanggal": "2026-12-28",
}
FORMS = {
    "short NIP": (TREASURER_PAGE, TREASURER, LENGTH),
    "empty text": (TREASURER_PAGE, {**TREASURER, "nama": "None", "nip": "-"}, "hanya berisi “None”"),
    "written year": ("/kantor/unit?unit=Dinas+Kesehatan", {"pola_nomor": WRITTEN_YEAR}, "Ganti 2026 dengan {tahun}"),
}


def open_office(folder, pattern, officials=""):
    profile = PROFILE.replace("000.3/{urut}/{kode}/{tahun}", pattern) + officials
    (folder / "profil.yaml").write_text(profile, "utf-8")
    return Office.open(folder)


def list_pattern_warnings(paper):
    return [(warning.tingkat, warning.pesan) for warning in paper.peringatan if "Pola nomornya" in warning.pesan]


@pytest.fixture
def live_desk(own_folder):
    """A desk that opens its office anew when the profile changes."""
    return evolve(Desk.open(own_folder), now=lambda: NOW)


@pytest.mark.parametrize("name", FORMS)
def test_the_page_asks_and_a_tick_saves(own_folder, live_desk, name):
    address, values, words = FORMS[name]
    client, file = connect(live_desk), own_folder / "profil.yaml"
    before = file.read_bytes()

    asked = submit(client, address, values)

    assert asked.status_code == 422
    assert words in words_of(asked.text, "main")
    assert 'name="pasti"' in asked.text
    assert file.read_bytes() == before
    assert submit(client, address, values | {"pasti": "ya"}).is_success
    assert file.read_bytes() != before
    assert words in words_of(client.get("/kantor").text, "main")


def test_a_saved_short_nip_is_not_asked_about_again_and_never_called_empty(live_desk):
    client = connect(live_desk)
    assert submit(client, TREASURER_PAGE, TREASURER | {"pasti": "ya"}).is_success
    assert submit(client, "/kantor/kop", {"kantor.tempat": "Kota Uji"}).is_success

    screen = Screen(client).fill(FIRST).send("terbit")

    assert screen.answer.status_code == 422
    assert LENGTH in screen.text
    assert "Belum diisi" not in screen.text


def test_the_api_saves_and_warns(live_desk):
    program = connect(live_desk)
    assert "peringatan" not in program.get("/api/kantor").json()
    patch = {"pejabat": {"kepala_ukpbj": {"nip": SHORT_NIP}}, "nomor": {"pola": WRITTEN_YEAR}}

    answer = program.patch("/api/kantor", json=patch)

    assert answer.status_code == 200
    assert answer.json()["profil"]["nomor"]["pola"] == WRITTEN_YEAR
    about_nip, about_year = answer.json()["peringatan"]
    assert "pejabat.kepala_ukpbj.nip" in about_nip
    assert LENGTH in about_nip
    assert "memuat tahun 2026" in about_year


def test_the_check_warns_of_each_doubt_and_succeeds(tmp_path, capsys):
    open_office(tmp_path, f"{STRAY_BRACE}/2026", HEAD)

    assert main(["check", "--kantor", str(tmp_path)]) == 0

    printed = " ".join("".join(capsys.readouterr()).split())
    assert LENGTH in printed
    assert "memuat tahun 2026" in printed
    assert "kurung kurawal tanpa pasangan" in printed


def test_a_stored_profile_with_a_short_nip_opens_and_serves_other_signers(tmp_path):
    office = open_office(tmp_path, "{urut}/{tahun}", HEAD)
    assert list_findings(AUDIT, office) == []
    assert issue_paper(AUDIT, ACCOUNT, office).nomor == "1/2026"


def test_a_draft_that_prints_that_nip_names_it_and_does_not_call_it_empty(tmp_path):
    office = open_office(tmp_path, "{urut}/{tahun}", HEAD)
    case = with_values(AUDIT, {"pejabat.kepala_ukpbj": None})
    assert list_findings(case, office) == [(ODD_ID, "periksa", "pejabat.kepala_ukpbj.nip")]
    (draft,) = office.render(case, only=[ACCOUNT])
    assert "Masih ada 1 isian yang kosong atau tidak sah" in [warning.pesan for warning in draft.peringatan]


def test_a_written_year_is_asked_about_on_a_paper_of_another_year(tmp_path):
    office = open_office(tmp_path, WRITTEN_YEAR)
    assert list_pattern_warnings(issue_paper(AUDIT, ACCOUNT, office)) == []

    letter = issue_doubted(with_values(AUDIT, NEXT_YEAR), ACCOUNT, office)

    ((level, message),) = list_pattern_warnings(letter)
    assert letter.nomor.endswith("/DINKES/2026")
    assert level == "periksa"
    assert "memuat tahun 2026 dan bukan {tahun}, padahal naskahnya bertahun 2027" in message


def test_a_stray_brace_is_asked_about_on_any_paper(tmp_path):
    letter = issue_doubted(AUDIT, ACCOUNT, open_office(tmp_path, STRAY_BRACE))
    ((level, message),) = list_pattern_warnings(letter)
    assert letter.nomor == "1/DU/tahun}"
    assert level == "periksa"
    assert "kurung kurawal tanpa pasangan" in message
