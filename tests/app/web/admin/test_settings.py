"""Setting up an office, editing its profile, example values, and the law of a package."""

import json
import re
from base64 import b64encode
from io import BytesIO
from zipfile import ZipFile

import pytest

from pbj_rules import Desk, InputError, Office, with_values
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.office.profile_file import parse_profile, rewrite_profile
from pbj_rules.office.setup import create_blank_office
from pbj_rules.runtime.resources import templates_directory
from tests.app.web.admin.settings_forms import ANSWERS, connect, submit
from tests.app.web.pages import words_of
from tests.documents.cases import COVERING, full_case, minimal_case
from tests.support.answering import refuse
from tests.support.staff import PASSWORD

FOREIGN = re.compile(
    r"(?i).{0,20}(?:balangan(?! Nomor 21 Tahun 2020| 21/2020)|paringin|contoh|ambulans|bermotor|\bWITA\b)"
)
STREET = "Jalan Contoh Nomor 1, Paringin, Kode Pos 00000"
FAILED = {
    "kasus": "dua", "sop": "tender-seleksi", "tanggal": "2026-03-02", "paket": {"jenis": "barang", "pagu": 850_000_000},
    "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 2, "jumlah_penawaran_perpanjangan": 2},
}  # fmt: skip


def read_text(content):
    with ZipFile(BytesIO(content)) as file:
        return " ".join(
            re.sub("<[^>]+>", "", file.read(one).decode()) for one in file.namelist() if one.endswith("xml")
        )


@pytest.fixture
def real(tmp_path):
    create_blank_office(tmp_path)
    desk = Desk.open(tmp_path)
    desk.settings.set_up("Admin", ANSWERS | {"berikut": 147, "tahun": 2020})
    return desk


def test_a_unit_that_is_in_use_is_not_removed(tmp_path):
    write_office(tmp_path)
    desk = Desk.open(tmp_path)
    with_package, with_account, *_ = desk.office().profile.perangkat_daerah
    desk.begin(with_values(FAILED, {"paket.perangkat_daerah": with_package.upper()}), "Staf")
    desk.accounts.add("admin", "Admin", PASSWORD, ["administrator"], [with_account])
    before = (tmp_path / "profil.yaml").read_bytes()
    new = {"nama": "Dinas Baru", "kop": {"nama": "DINAS BARU"}}

    problems = refuse(lambda: desk.settings.change({"perangkat_daerah": [new]}))
    assert [problem.kode for problem in problems] == ["unit-masih-dipakai"] * 2
    assert ("paket nomor 1" in problems[0].message, "akun admin" in problems[1].message) == (True, True)
    assert (tmp_path / "profil.yaml").read_bytes() == before

    desk.settings.change({"perangkat_daerah": [new | {"alias": [with_package, with_account]}]})
    assert list(desk.office().profile.perangkat_daerah) == ["Dinas Baru"]


def test_a_new_office_does_nothing_until_it_is_set_up_once(tmp_path):
    create_blank_office(tmp_path)
    client = connect(Desk.open(tmp_path))
    assert client.get("/baru").url.path == "/kantor/mulai"
    assert "belum disiapkan" in client.post("/api/kasus", json=FAILED).text
    refused = submit(client, "/kantor/mulai", {"daerah": "Kota Rimba", "berikut": "x"})
    assert (refused.status_code, 'value="Kota Rimba"' in refused.text) == (422, True)
    assert client.post("/api/kantor/mulai", json=ANSWERS).json()["nilai_contoh"] == {}
    assert "sudah disiapkan" in client.post("/api/kantor/mulai", json=ANSWERS).text
    assert "contoh" not in words_of(client.get("/").text, "body").lower()
    assert client.post("/api/kasus", json=FAILED).json()["hasil"]["status"] == "menunggu"
    assert client.get("/api/kasus/1").json()["kasus"]["regulasi"] == "berlaku"


@pytest.mark.lama
def test_no_paper_of_another_district_has_an_example_value(real):
    office = real.office()
    texts = {file.name: read_text(file.read_bytes()) for file in templates_directory().rglob("*.docx")}
    wordings = (*templates_directory().glob("isian/*.yaml"), templates_directory() / "lazim.yaml")
    texts |= {file.name: re.sub("#.*|WIB, WITA", "", file.read_text("utf-8")) for file in wordings}
    texts["profil"] = (office.folder / "profil.yaml").read_text("utf-8")
    for name in COVERING:
        for paper in Office(office).render(minimal_case(name)):
            texts[name, paper.id] = read_text(paper.content)
    assert {name: found for name, text in texts.items() if (found := FOREIGN.findall(text))} == {}
    assert office.profile.logo is None


def test_a_unit_numbers_by_its_own_pattern_and_keeps_it_when_renamed(real):
    client, case = connect(real), full_case("persiapan-pengadaan")
    unit = case["paket"]["perangkat_daerah"]
    submit(client, "/kantor/unit", {"nama": unit, "kop.alamat": "Jalan Jati", "pola_nomor": "3/{urut}/DK/{tahun}"})
    assert submit(client, "/kantor/unit", {"nama": unit.upper()}).status_code == 422
    submit(client, f"/kantor/unit?unit={unit}", {"nama": "Dinas Baru"})
    submit(client, "/kantor/kop", {"kop.induk": "PEMERINTAH KABUPATEN JATI\r\nSEKRETARIAT DAERAH"})
    case["isian"]["hps"].pop("nomor", None)
    (paper,) = Office(real.office()).render(case, only=["hps"], final=True)
    assert paper.nomor == "3/147/DK/2020"
    assert "PEMERINTAH KABUPATEN JATIDINAS BARU" in read_text(paper.content)
    assert real.office().profile.tembusan["surat-edaran-kinerja"] == ("Bupati Jati", "Sekretaris Daerah Kabupaten Jati")
    submit(client, "/kantor/pola", {"nomor.pola": "{urut}/{kode}", "seragam": "ya"})
    assert (real.office().profile.nomor.pola, real.office().profile.nomor.pola_naskah) == ("{urut}/{kode}", {})
    submit(client, "/kantor/unit?unit=Dinas Baru", {"hapus": "ya"})
    assert not real.office().profile.perangkat_daerah


def test_the_page_keeps_what_was_written_in_the_file(real, tmp_path):
    client, file, address = connect(real), tmp_path / "profil.yaml", "/kantor/pejabat?peran=ppk"
    own = "# hari jadi\nkalender:\n  libur:\n    2026-04-15: Hari Jadi # perda\n"
    before = file.read_text()
    file.write_text(f"{before}pejabat:\n  ppk:\n    nama: Ani\n    nip: 0012\n{own}")
    assert "tanggal mulai" in words_of(submit(client, address, {"nama": "Budi"}).text, "main")
    assert submit(client, address, {"nama": "No: #1", "sk": "no", "mulai": "1/7/2027"}).status_code == 200
    first, second = real.office().profile.pejabat["ppk"]
    assert (first["nip"], second["nama"], second["sk"], str(second["mulai"])) == ("0012", "No: #1", "no", "2027-07-01")
    assert "sampai 30 Juni 2027" in client.get("/kantor").text
    assert submit(client, f"{address}&ke=1", {"hapus": "ya", "revisi": "lama"}).status_code == 422
    for _ in range(2):
        assert submit(client, f"{address}&ke=1", {"hapus": "ya"}).status_code == 200
    assert file.read_text() == f"{before}pejabat: {{}}\n{own}"


@pytest.mark.parametrize("changed", "abc")
def test_a_change_does_not_spread_through_a_yaml_anchor(changed):
    content = b"a: &x {nama: A, nip: '1'}\nb: *x\nc: *x\n"
    values = parse_profile(content)
    values[changed]["nama"] = "B"
    assert parse_profile(rewrite_profile(content, values)) == values


def test_a_refused_change_writes_nothing(real, tmp_path):
    client, before = connect(real), (tmp_path / "profil.yaml").read_bytes()
    patterns = ({"nomor": {"pola": one}} for one in ("000.3.3/147/2027", "{urut}/{tahun", "{urut}/{thn}"))
    for patch in ({"kop": None}, {"kantor": [1]}, {"regulasi": "x"}, {"logo": "b.png"}, {"x": 1.5}, *patterns):
        assert client.patch("/api/kantor", json=patch).status_code == 422, patch
    logo = Office.open().profile.logo
    for content in (b"GIF89a", logo[:100], logo + bytes(1_000_000)):
        with pytest.raises(InputError, match="logo"):
            real.settings.change({}, logo=content)
    assert ((tmp_path / "profil.yaml").read_bytes(), list(tmp_path.glob("*.png"))) == (before, [])
    assert client.patch("/api/kantor", json={"halaman": {"lebar_mm": 210}, "verifikasi": {"qr": True}}).is_success
    assert client.post("/api/kantor/lambang", json={"png": b64encode(logo + bytes(900_000)).decode()}).is_success
    assert client.get("/kantor/lambang.png").content.startswith(logo)


@pytest.mark.usefixtures("own_folder")
def test_every_route_names_example_values_before_a_final_paper(desk, program, tmp_path, capsys, caplog):
    case, paper = full_case("auditor"), "surat-info-akun"
    assert {STREET, "lambang contoh"} <= set(Office(desk.office()).prepare(case).find_examples(paper))
    desk.begin(case, "Staf")
    assert STREET in program.get("/api/kasus/1").json()["naskah"][-1]["nilai_contoh"]
    shown = program.get(f"/paket/1/naskah/{paper}").text
    assert STREET in words_of(shown, "nilai-contoh")
    assert "Kantor contoh" in words_of(shown, "header")
    assert STREET in Office.open().render(case, only=[paper], final=True)[0].nilai_contoh
    assert "nilai-contoh" in caplog.text
    (tmp_path / "k.json").write_text(json.dumps(case, default=str))
    assert main(["run", str(tmp_path / "k.json"), "--final", "--out", str(tmp_path / "o")]) == 0
    assert STREET in capsys.readouterr().err


@pytest.mark.parametrize("by_setup", [True, False])
@pytest.mark.usefixtures("own_folder")
def test_cleaning_the_example_keeps_the_users_own_values(desk, by_setup):
    desk = Desk.open(desk.office().folder)
    units = desk.settings.read()["profil"]["perangkat_daerah"]
    units[0]["pejabat"]["ppk"]["nama"] = "Ani"
    desk.settings.change({"perangkat_daerah": units, "zona_waktu": "WIB"})
    if by_setup:
        desk.settings.set_up("Admin", ANSWERS)
    else:
        identity = {"nama": "UKPBJ", "tempat": "Rimba", "laman_spse": "rimba.test"}
        desk.settings.change(
            {"kantor": identity, "kop": {"induk": ["PEMERINTAH KOTA RIMBA"], "alamat": ["Jalan Ulin"]}}
        )
        assert "Nama PA Contoh" in words_of(connect(desk).get("/kantor").text, "nilai-contoh")
        desk.settings.remove_examples()
    state = desk.settings.read()
    assert (state["nilai_contoh"], FOREIGN.findall(str(state["profil"]))) == ({}, [])
    assert [unit["pejabat"]["ppk"]["nama"] for unit in state["profil"]["perangkat_daerah"]] == ["Ani"]


@pytest.mark.usefixtures("own_folder")
def test_the_letterhead_page_sets_the_time_zone(desk):
    desk = Desk.open(desk.office().folder)
    client = connect(desk)
    assert re.search(r"selected[^>]*>WITA", client.get("/kantor/kop").text)
    form = {f"kantor.{key}": "x" for key in ("nama", "tempat", "laman_spse")} | {"kop.nama": "K", "zona_waktu": "WIT"}
    assert client.post("/kantor/kop", data=form | {"revisi": desk.settings.read()["revisi"]}).status_code == 200
    office = desk.office()
    assert (office.now().tzname(), office.profile.usual("jadwal-pemilihan", {})["zona_waktu"]) == ("WIT", "WIT")


def test_a_tender_with_two_bids_changes_to_the_law_in_force(desk, program):
    desk.begin(FAILED, "Staf")
    assert "hukum yang berlaku" in words_of(program.get("/paket/1").text, "hukum-lain")
    assert "dari gagal menjadi menunggu" in words_of(program.get("/paket/1/hukum").text, "main")
    assert submit(program, "/paket/1/hukum", {}).status_code == 422
    assert submit(program, "/paket/1/hukum", {"alasan": "a", "revisi": 9}).status_code == 412
    assert desk.package(1).result.status == "gagal"
    assert "hukum-lain" not in submit(program, "/paket/1/hukum", {"alasan": "Perpres baru"}).text
    assert desk.package(1).result.status == "menunggu"
    assert "Perpres baru" in program.get("/paket/1/riwayat").text
    assert desk.undo(1, "Staf Contoh").result.status == "gagal"
