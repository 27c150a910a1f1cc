"""`pbj decide` answers one question from a file, from values in the command, or from both."""

import json

import pytest

from pbj_rules import Office
from pbj_rules.cli.main import main
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import samples_directory

DAY = "tanggal=2027-03-01"
GOODS = ["penetap-pemenang", DAY, "paket.jenis=barang"]
AWARD = str(samples_directory() / "mulai" / "pemenang-oleh-pokja.yaml")


@pytest.fixture
def decide(capsys):
    def run(*words):
        status = main(["decide", *words])
        printed = capsys.readouterr()
        return status, " ".join(printed.out.split()), printed.err

    return run


def test_it_gives_the_outcome_the_reason_the_quotation_and_the_papers(decide):
    status, printed, told = decide(*GOODS, "paket.pagu=120000000000")
    assert (status, told) == (0, "")
    assert printed.startswith("Pejabat yang menetapkan pemenang: pa-kpa karena ")
    assert "Rp120.000.000.000, lebih dari" in printed
    assert "konsultasi di atas 10 M ditetapkan PA / KPA”" in printed
    assert printed.endswith("naskahnya bahp, ba-penetapan-pemenang")


def test_it_gives_the_warnings(decide):
    _, printed, _ = decide("kuorum-penawaran", DAY, "fakta.jumlah_penawaran=2")
    assert "Peringatan: Kasus dan profil tidak memilih peraturan" in printed


@pytest.mark.parametrize("amount", ["120000000000", "Rp120.000.000.000", "120 miliar"])
def test_the_json_is_that_of_the_library(decide, amount):
    values = {"tanggal": "2027-03-01", "paket": {"jenis": "barang", "pagu": 120_000_000_000}}
    _, printed, _ = decide(*GOODS, "--json", f"paket.pagu={amount}")
    assert json.loads(printed) == Office.open().decide("penetap-pemenang", values).to_dict()


@pytest.mark.parametrize(
    ("words", "outcome"),
    [
        ([AWARD], "pokja"),
        ([AWARD, "paket.pagu=101000000000"], "pa-kpa"),
        (["paket.pagu=101000000000", AWARD], "pa-kpa"),
    ],
)
def test_a_value_replaces_that_of_the_file(decide, words, outcome):
    _, printed, _ = decide("penetap-pemenang", *words, "--json")
    assert json.loads(printed)["nilai"] == outcome


def test_without_a_day_it_takes_today_and_says_so(decide):
    _, printed, told = decide("masa-audit", "--json")
    office = Office.open()
    assert json.loads(printed) == office.decide("masa-audit", {"tanggal": get_parts(office).now().date()}).to_dict()
    assert "dipakai hari ini" in told


def test_a_number_keeps_its_leading_zero(decide):
    listed = 'daftar_hitam=[{nama: CV Lama, npwp: "01.234.567.8-901.000", mulai: 2027-01-04, selesai: 2028-01-03}]'
    _, printed, _ = decide("daftar-hitam", DAY, "penyedia[1].nama=CV Lama", "penyedia[1].npwp=012345678901000", listed)
    assert printed.startswith("Pemeriksaan daftar hitam: masuk ")
    assert "kurang angkanya" not in printed


def test_a_missing_value_is_named_with_the_way_to_add_it(decide):
    status, printed, told = decide(*GOODS, "--json")
    (problem,) = json.loads(printed)["kesalahan"]
    assert (status, problem["kode"], problem["tempat"]) == (2, "fakta-belum-dijawab", "paket.pagu")
    assert "Tambahkan `paket.pagu=NILAI` pada perintah ini" in told


def test_a_problem_of_a_file_has_its_line(decide, tmp_path):
    (tmp_path / "kasus.yaml").write_text("tanggal: 2027-03-01\npaket: {jenis: barang, pagu: banyak}\n", "utf-8")
    status, _, told = decide("penetap-pemenang", str(tmp_path / "kasus.yaml"))
    assert status == 2
    assert "kasus.yaml:2" in told


@pytest.mark.parametrize(
    ("words", "complaint"),
    [
        ([*GOODS, "paket.pagu=120", "miliar"], "beri tanda kutip"),
        ([*GOODS, "paket.jenis=konstruksi"], "disebut dua kali"),
        ([*GOODS, "paket.pgu=5"], "`pagu`"),
        ([*GOODS, "--jsn"], "argumen tidak dikenal: --jsn"),
        (["paket.pagu=5"], "sebutkan dahulu id keputusannya"),
        (["penetap-pemenag", DAY], "`penetap-pemenang`"),
        (["penetap-pemenang", "tiada.yaml"], "tiada.yaml"),
    ],
)
def test_a_wrong_command_says_what_to_mend(decide, words, complaint):
    status, printed, told = decide(*words)
    assert (status, printed) == (2, "")
    assert complaint in told


def test_without_an_id_it_lists_the_decisions_of_the_regulation_and_of_national_law(decide):
    _, printed, _ = decide()
    assert "penetap-pemenang Pejabat yang menetapkan pemenang tender-seleksi/11" in printed
    _, as_json, _ = decide("--json")
    ids = [entry["id"] for entry in json.loads(as_json)]
    assert {*Office.open().engine.regulation.decision_rows, "kesesuaian-metode"} <= set(ids)
    assert len(ids) == len(set(ids))


@pytest.mark.parametrize("words", [["regulasi:", "berlaku"], ["penyedia.nama=CV Jati"], ["jumlah_penawaran=2"]])
def test_a_value_that_is_written_as_in_a_file_is_shown_the_commands_notation(decide, words):
    status, _, told = decide("kuorum-penawaran", DAY, *words)
    assert status == 2
    assert "regulasi=berlaku fakta.jumlah_penawaran=2 'penyedia[1].nama=CV Jati'" in " ".join(told.split())


@pytest.mark.parametrize(("day", "is_doubted"), [("2027-01-03", True), ("2027-03-01", False), ("2027-03-08", False)])
def test_a_letter_before_the_case_that_moves_the_audits_end_is_doubted(decide, day, is_doubted):
    _, printed, _ = decide("masa-audit", DAY, f"isian.surat-info-akun.tanggal={day}")
    assert ("tanggal-tidak-wajar" in printed) == is_doubted


@pytest.mark.parametrize(("setting", "is_said"), [([], False), (["parameter.kuorum_penawaran=4"], True)])
def test_the_warning_about_the_law_says_if_a_local_setting_holds_under_both(decide, setting, is_said):
    _, printed, _ = decide("kuorum-penawaran", DAY, "fakta.jumlah_penawaran=2", *setting)
    assert "hukum nasional yang berlaku memutus `terpenuhi`" in printed
    assert ("Setelan lokal tetap berlaku pada kedua pilihan" in printed) == is_said


def test_it_gives_the_outcome_under_national_law_if_a_local_setting_makes_it_a_third(decide):
    values = ["paket.jenis=barang", "paket.pagu=60000000000", "parameter.ambang_pa_umum=50000000000"]
    _, printed, _ = decide("penetap-pemenang", DAY, *values)
    assert "jadi dengan `regulasi: berlaku` hasilnya `pa`" in printed
    _, chosen, _ = decide("penetap-pemenang", DAY, "regulasi=berlaku", *values)
    assert chosen.startswith("Pejabat yang menetapkan pemenang: pa karena")
