"""An upgraded office gets the shipped codes and legal bases of a new one, unless it changed its lists."""

from datetime import date

import pytest

from pbj_rules import Desk, Office
from pbj_rules.app.admin.upgrade_notes import list_draft_notes
from pbj_rules.cli.main import main
from pbj_rules.documents.papers.numbering import spell_number
from pbj_rules.office.model import get_parts
from pbj_rules.office.setup import create_blank_office
from tests.journeys.customised_office.office import read_profile, write_profile
from tests.releases.fixtures import RELEASES, unpack

DAY = date(2026, 12, 14)
NEW_PAPERS = ["sk-ppk", "cek-anggaran", "rancangan-kontrak", "laporan-pendampingan", "ba-penjelasan-kualifikasi"]
ANSWERS = {"daerah": "Kabupaten Rekaan", "tempat": "Kota Rekaan", "alamat": ["Jalan Rekaan 1"], "zona_waktu": "WIB"}
ANSWERS["laman_spse"] = "https://spse.rekaan.test"


def init_office(folder):
    assert main(["init", str(folder)]) == 0
    return Office.open(folder)


def copy_lists_of_070(folder):
    """Write the profile that `pbj init` of 0.7.0 wrote, as far as its lists go."""
    profile = read_profile(folder)
    today = Office.open(folder).profile
    later = {
        *("sk-ppk", "surat-permohonan-asistensi", "persetujuan-spek-rab", "rancangan-kontrak", "perbaikan-dpp"),
        *("cek-anggaran", "keputusan-ppk-perubahan", "sp-perbaikan-administrasi", "perbaikan-administrasi"),
        *("usulan-perbaikan-rup", "laporan-pendampingan", "ba-penjelasan-kualifikasi", "persetujuan-kinerja"),
        *("laporan-sosialisasi", "rencana-penanganan"),
    }
    del profile["nomor"]["kode_bawaan"]
    profile["nomor"]["kode"] = {paper: code for paper, code in today.nomor.kode.items() if code and paper not in later}
    profile["dasar_hukum"] = []
    for law in today.dasar_hukum:
        copied = {"teks": law.teks, "berlaku_sejak": law.berlaku_sejak, "berlaku_sampai": law.berlaku_sampai}
        copied["naskah"] = [paper for paper in law.naskah if paper != "sk-ppk"]
        profile["dasar_hukum"].append({key: value for key, value in copied.items() if value})
    return profile


def describe_new_papers(profile):
    numbers = [spell_number(profile, paper, DAY, "1", "Dinas Kesehatan") for paper in NEW_PAPERS]
    return numbers, profile.basis_on(DAY, "sk-ppk")


def test_set_up_copies_no_list(tmp_path):
    init_office(tmp_path / "contoh")
    create_blank_office(tmp_path / "baru")
    Desk.open(tmp_path / "baru").settings.set_up("Admin", ANSWERS)
    for name in ("contoh", "baru"):
        written = (tmp_path / name / "profil.yaml").read_text(encoding="utf-8")
        assert "CEK-DPA" not in written
        assert "Undang-Undang" not in written
    numbers, laws = describe_new_papers(Office.open(tmp_path / "baru").profile)
    assert numbers[1] == "027/1/CEK-DPA/DINAS-KESEHATAN/XII/2026"
    assert [law.partition(" tentang")[0] for law in laws] == [
        "Undang-Undang Nomor 23 Tahun 2014",
        "Undang-Undang Nomor 30 Tahun 2014",
        "Peraturan Presiden Nomor 16 Tahun 2018",
    ]


def test_an_unchanged_copy_is_the_default_and_the_upgrade_says_so(tmp_path):
    folder = tmp_path / "kantor"
    new = describe_new_papers(init_office(folder).profile)
    assert list(list_draft_notes(get_parts(Office.open(folder)))) == []
    profile = copy_lists_of_070(folder)
    profile["dasar_hukum"].insert(3, {"teks": "Peraturan Rekaan", "berlaku_sejak": "2020-01-01", "naskah": ["hps"]})
    write_profile(folder, profile)
    assert describe_new_papers(Office.open(folder).profile) == new
    codes, laws = list_draft_notes(get_parts(Office.open(folder)))
    assert "cek-anggaran" in codes
    assert "sk-ppk" in laws


def test_an_edited_list_stays_the_offices_own(tmp_path):
    folder = tmp_path / "kantor"
    init_office(folder)
    profile = copy_lists_of_070(folder)
    profile["nomor"]["kode"]["bapp"] = "AANWIJZING"
    profile["dasar_hukum"][1]["naskah"].remove("keputusan-pa")
    write_profile(folder, profile)
    numbers, laws = describe_new_papers(Office.open(folder).profile)
    assert "/CEK-ANGGARAN/" in numbers[1]
    assert not any(law.startswith("Undang-Undang") for law in laws)


@pytest.mark.parametrize("release", RELEASES)
def test_every_frozen_office_has_the_new_codes_and_laws(release, tmp_path):
    profile = Office.open(unpack(f"{release}/office.tar.xz", tmp_path) / "kantor").profile
    numbers, laws = describe_new_papers(profile)
    assert "/CEK-DPA/" in numbers[1]
    shipped = describe_new_papers(Office.open().profile)[1]
    # Before 0.7.0 the same amendments were mentioned in other words.
    earlier, today = "5587) sebagaimana telah beberapa kali diubah", "5587) beserta perubahannya"
    assert tuple(law.replace(earlier, today) for law in laws) == shipped
