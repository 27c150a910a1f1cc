"""What the office knows is not asked, and a guess is not stored as typed."""

import pytest
from lxml.html import fromstring

from tests.app.packages_in_work import WHO, read_words
from tests.app.stage_forms import stages as stage
from tests.app.web import accounts
from tests.app.web.admin.settings_forms import submit
from tests.app.web.forms import load_bidders, load_sample, open_form, read_alert, save
from tests.app.web.pages import list_places
from tests.app.web.workflow.known_values import BLACKLIST, CLEAN, LISTED, RANK, change_ppk
from tests.app.web.workflow.purchases import FIRST, Screen, row
from tests.support.desk_fixtures import own_desk_for_purchases  # noqa: F401
from tests.support.staff import GROUP, OTHER_GROUP, PASSWORD, UNIT

VERIFIER = {"pejabat.verifikator_lpse.nama": "Vera Rekaan", "pejabat.verifikator_lpse.nip": "199001012015032001"}


def test_an_emptied_abbreviation_is_free_for_another_unit(program):
    for unit, short in ((UNIT, "Disdik"), (UNIT, ""), ("Dinas Pendidikan", "Disdik")):
        address = f"/kantor/unit?unit={unit}"
        assert submit(program, address, {"singkatan": short}).status_code == 200
        assert fromstring(program.get(address).text).xpath("//*[@name='singkatan']/@value") == [short]


@pytest.mark.lama
def test_a_member_is_added_while_an_hour_is_typed_in_the_schedule(desk, program):
    file = load_sample("proses-utama/tender-yang-diketik")
    del file["paket"]["kelompok_kerja"]
    desk.begin(file | {"isian": {"jadwal": {}}}, WHO)
    screen = open_form(program, "jadwal-pemilihan")
    (member,) = screen.page.xpath("//button[.='Simpan dan tambah anggota']/@value")
    hour = screen.page.xpath("//@name[contains(., '.jam_selesai')]")[0]
    added = screen.send("tambah", {hour: "10.15"}, member)
    assert added.status == 200, read_alert(added)
    assert added.has(f"{member}.nama")
    assert "10.15" in read_words(desk, 1, "jadwal-pemilihan")


@pytest.mark.parametrize("papers", ["", "bapp"])
def test_the_only_pokja_brings_its_members(desk, program, papers):
    desk.settings.edit(lambda profile: profile["kelompok_kerja"].pop(OTHER_GROUP))
    file = load_bidders(3)
    del file["paket"]["kelompok_kerja"]
    desk.begin(file, WHO)
    screen = open_form(program, papers)
    assert screen.read("paket.kelompok_kerja") == GROUP
    assert not screen.page.xpath("//*[@id='kosong']//@name[starts-with(., 'pejabat.pokja')]")
    save(screen, {})
    assert "Nama Anggota Pokja Dua" in read_words(desk, 1, "bapp")
    assert "pokja" not in desk.package(1).typed.pejabat


@pytest.fixture
def vacancy(desk):
    desk.settings.edit(lambda profile: profile["pejabat"].pop("verifikator_lpse"))
    desk.begin(load_sample("mulai/daftar-hitam-bersih"), WHO)


@pytest.mark.usefixtures("vacancy")
def test_an_official_saved_to_the_profile_is_not_asked_again(desk, program):
    screen = open_form(program)
    for _ in range(2):  # a double click
        assert "tersimpan dalam profil" in save(screen, VERIFIER | {"ke_profil": "verifikator_lpse"}).text
    desk.begin(load_sample("mulai/daftar-hitam-bersih") | {"kasus": "kedua"}, WHO)
    assert not open_form(program, number=2).has("pejabat.verifikator_lpse.nama")
    assert "Vera Rekaan" in read_words(desk, 2, "checklist-penyedia")


@pytest.mark.usefixtures("vacancy")
def test_only_a_manager_saves_to_the_profile(desk):
    desk.accounts.add("ukpbj", "ukpbj", PASSWORD, ["ukpbj"])
    screen = open_form(accounts.connect(desk, "ukpbj"))
    assert not screen.page.xpath("//*[@name='ke_profil']")
    assert screen.send("simpan", VERIFIER | {"ke_profil": "verifikator_lpse"}).status in (403, 422)
    assert not desk.office().profile.pejabat["verifikator_lpse"]


def test_one_saved_detail_keeps_the_rest_of_the_official(desk, program):
    change_ppk(desk)
    before = dict(desk.office().defaults.find_official("ppk", {"perangkat_daerah": UNIT})[1])
    Screen(program).fill(FIRST).send("konsep")
    save(open_form(program), {RANK: "Penata Rekaan", "ke_profil": "ppk"})
    after = desk.office().defaults.find_official("ppk", {"perangkat_daerah": UNIT})[1]
    assert after == before | {"pangkat": "Penata Rekaan"}


def test_the_profile_beats_a_remembered_rank(desk, program):
    change_ppk(desk)
    Screen(program).fill(FIRST).fill({RANK: "Penata Rekaan"}).issue()
    Screen(program).fill(FIRST).send("konsep")
    assert "Penata Rekaan" in read_words(desk, 2, "bast-pembelian")
    assert not desk.package(2).typed.pejabat
    change_ppk(desk, pangkat="Pembina Baru")
    assert "Pembina Baru" in read_words(desk, 2, "bast-pembelian")


@pytest.mark.lama
def test_answers_about_goods_are_kept_for_the_same_goods_only(desk, program):
    paper, catalogue = row("Kertas HVS", "10 rim", "55.500"), "fakta.katalog_elektronik"
    Screen(program).fill(FIRST | {"tempelan": ""} | paper).issue()
    unanswered = FIRST | {"tempelan": "", catalogue: "", "paket.kode_rekening": ""}
    screen = Screen(program).fill(unanswered | paper).fill(row("Laptop", "1 unit", "9 juta"))
    assert FIRST["paket.kode_rekening"] not in screen.answer.text
    assert not screen.fields.get(catalogue)
    assert screen.send("terbit").answer.status_code == 422
    number = Screen(program).fill(unanswered | row("Kertas HVS", "12 rim", "55.500")).issue()
    assert FIRST["paket.kode_rekening"] in read_words(desk, number, "kuitansi")


def test_a_first_round_is_not_asked_whether_it_is_a_repeat(desk, program):
    desk.begin(load_sample("prakualifikasi/pertama-dua-lulus-gagal") | {"fakta": {"jumlah_peserta": 3}}, WHO)
    stage.Screen(program, program.get("/paket/1")).answer({"jumlah_lulus": "2"})
    assert not desk.package(1).questions
    assert "belum ditetapkan" not in read_words(desk, 1, "ba-evaluasi-kualifikasi")


@pytest.mark.parametrize(("name", "npwp", "asked"), [("CV Hitam", LISTED, []), ("PT Bersih", CLEAN, ["berkas_sesuai"])])
def test_the_applicants_identity_answers_the_blacklist(desk, program, name, npwp, asked):
    program.post("/daftar-hitam", files={"berkas": ("hitam.csv", BLACKLIST)}).raise_for_status()
    page = program.post("/baru", data={"nama": name, "sop": "registrasi-penyedia"})
    form = fromstring(page.text).get_element_by_id("identitas")
    program.post(form.action, data={"penyedia[1].nama": name, "penyedia[1].npwp": npwp}).raise_for_status()
    assert [one.fakta for one in desk.package(1).questions] == asked
    assert "masuk_daftar_hitam" not in desk.package(1).typed.fakta


def test_a_mistyped_npwp_keeps_the_identity_and_clears_nobody(desk, program):
    program.post("/daftar-hitam", files={"berkas": ("hitam.csv", BLACKLIST)})
    program.post("/baru", data={"nama": "Pendaftaran", "sop": "registrasi-penyedia"})
    typed = {"penyedia[1].nama": "CV Pemohon", "penyedia[1].npwp": "01.234"}
    refused = program.post("/paket/1/identitas", data=typed)
    assert desk.package(1).questions[0].fakta == "masuk_daftar_hitam"
    assert dict(fromstring(refused.text).get_element_by_id("identitas").form_values()) == typed


@pytest.mark.parametrize("sample", ["audit-30-hari", "daftar-hitam-bersih"])
def test_a_proposed_value_is_no_blank(desk, program, sample):
    desk.begin(load_sample(f"mulai/{sample}") | {"isian": {}}, WHO)
    page = program.get("/paket/1/tahap").text
    assert not set(list_places(page, "usulan")) & set(fromstring(page).xpath("//*[@id='kosong']//@name"))


def test_two_registers_on_one_form_ask_for_a_risk_once(desk, program):
    desk.begin(load_sample("pengelolaan-risiko/analisis-risiko-belum-ditindaklanjuti") | {"isian": {}}, WHO)
    screen = open_form(program, "")
    assert screen.has("isian.register-risiko[2].risiko[1].probabilitas")
    assert not screen.has("isian.register-risiko[2].risiko[1].kejadian")
    save(screen, {"isian.register-risiko.risiko[1].kejadian": "Peladen mati"})
    assert "Peladen mati" in read_words(desk, 1, "register-risiko.2")


def test_each_applicants_qualification_is_asked_with_its_name(desk, program):
    facts = {"jumlah_peserta": 4, "jumlah_lulus": 3}
    file = {"kasus": "Seleksi", "sop": "prakualifikasi", "tanggal": "2020-04-01", "fakta": facts}
    desk.begin(file | {"paket": {"jenis": "konsultansi"}}, WHO)
    screen = open_form(program, "ba-evaluasi-kualifikasi")
    for column in ("nama", "kualifikasi.nilai", "kualifikasi.lulus"):
        assert screen.has(f"penyedia[4].{column}"), column


def test_a_sole_candidates_agreed_price_is_asked_with_its_name(desk, program):
    desk.begin(load_sample("pengadaan-langsung/spk-lengkap-barang") | {"penyedia": [], "isian": {}}, WHO)
    screen = open_form(program, "")
    for column in ("nama", "penawaran.harga_negosiasi"):
        assert screen.has(f"penyedia[1].{column}"), column
