"""What an office usually writes stands in a paper where the case does not say it; outcomes never do."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest

from pbj_rules import Office
from pbj_rules.errors import InputError
from pbj_rules.runtime.resources import default_profile
from tests.documents.conftest import paper
from tests.documents.reading_word import whole_text

CASE: dict[str, Any] = {
    "kasus": "reviu",
    "sop": "persiapan-pemilihan",
    "tanggal": "2020-06-02",
    "paket": {"jenis": "konsultansi", "perangkat_daerah": "Dinas Rekaan", "kelompok_kerja": "Pokja Rekaan"},
    "fakta": {"dokumen_lengkap": True, "metode_kualifikasi": "pascakualifikasi"},
}
PERSON = {"nama": "Nama Rekaan", "nip": "000000000000000999", "pangkat": "Penata", "jabatan": "Jabatan Rekaan"}


def an_office(folder: Path, **parts: Any) -> Office:
    """An office of its own, which leaves everything else to what is shipped."""
    profile = {
        "kantor": {"nama": "Kantor Rekaan", "tempat": "Kota Rekaan", "laman_spse": "https://rekaan.example"},
        "kop": {"nama": "KANTOR REKAAN"},
        **parts,
    }
    (folder / "profil.yaml").write_text(json.dumps(profile), encoding="utf-8")
    return Office.open(folder)


def review(office: Office, **said: Any) -> tuple[str, tuple[str, ...]]:
    """The words of the review of a package, and its blanks."""
    made = paper(office.render({**CASE, "isian": {"ba-reviu-dpp": said}}, only=["ba-reviu-dpp"]), "ba-reviu-dpp")
    return whole_text(made.content), made.kosong


def test_an_office_that_says_nothing_writes_what_any_office_does_and_nothing_of_the_example_s(tmp_path: Path) -> None:
    text, blanks = review(an_office(tmp_path))
    assert "Kerangka acuan kerja" in text
    assert "Ruang Rapat Bagian Pengadaan" not in text
    assert "isian.ba-reviu-dpp.tempat" in blanks


def test_what_it_says_stands_before_that_and_what_the_case_says_before_both(tmp_path: Path) -> None:
    usual = {"tempat": "Ruang Rekaan", "butir_reviu": [{"uraian": "Dokumen rekaan"}]}
    office = an_office(tmp_path, lazim={"konsultansi": {"ba-reviu-dpp": usual}})
    text, _ = review(office)
    assert "Ruang Rekaan" in text
    assert "Dokumen rekaan" in text
    assert "Kerangka acuan kerja" not in text
    assert "Ruang Rekaan" not in review(office, tempat="Ruang Lain")[0]


def test_an_outcome_is_a_blank_until_it_is_typed(tmp_path: Path) -> None:
    office = an_office(tmp_path)
    assert "isian.ba-reviu-dpp.butir_reviu[3].sesuai" in review(office)[1]
    text, blanks = review(office, butir_reviu=[{"sesuai": True}, {"sesuai": False, "catatan": "Kurang"}])
    assert "Harga perkiraan sendiri" in text
    assert "Rancangan kontrak" not in text  # the case has two rows
    assert not [blank for blank in blanks if "butir_reviu" in blank]


def test_a_row_that_names_itself_takes_nothing_of_the_usual_one(tmp_path: Path) -> None:
    people = [{"nama": "Nama Lazim", "nip": "000000000000000998", "pangkat": "Penata", "jabatan": "Jabatan Lazim"}]
    office = an_office(tmp_path, lazim={"semua": {"surat-tugas-jf": {"petugas": people}}})
    given = {"surat-tugas-jf": {"petugas": [{"nama": "Nama Lain"}]}}
    case = {**CASE, "sop": "perencanaan-pengadaan", "fakta": {"perlu_asistensi": True}, "isian": given}
    text = whole_text(paper(office.render(case, only=["surat-tugas-jf"]), "surat-tugas-jf").content)
    assert "Nama Lain" in text
    assert "Jabatan Lazim" not in text


def test_outcomes_are_refused_where_they_stand(tmp_path: Path) -> None:
    rows = [{"uraian": "Rancangan kontrak", "sesuai": True}]
    wrong = {"ba-reviu-dpp": {"butir_reviu": rows}, "laporan-reviu-spek-rab": {"kesimpulan": "Sesuai"}}
    with pytest.raises(InputError) as refused:
        _ = an_office(tmp_path, lazim={"semua": wrong}).profile
    said = str(refused.value)
    assert "lazim.semua.ba-reviu-dpp.butir_reviu[1].sesuai" in said
    assert "kesimpulan reviu dinilai pejabat setiap kali" in said.lower()
    assert all("profil.yaml:" in line for line in said.splitlines())


def test_officials_are_those_of_the_package_s_unit_and_its_working_group(tmp_path: Path) -> None:
    unit = {"nama": "Dinas Rekaan", "kop": {"nama": "DINAS REKAAN"}, "pejabat": {"ppk": PERSON}}
    member = {**PERSON, "nama": "Nama Anggota Rekaan", "jabatan": "Ketua"}
    office = an_office(tmp_path, perangkat_daerah=[unit], kelompok_kerja={"Pokja Rekaan": [member]})
    text, blanks = review(office)
    assert "Nama Rekaan" in text
    assert "Nama Anggota Rekaan" in text
    assert not [blank for blank in blanks if blank.startswith(("pejabat.ppk", "pejabat.pokja"))]


def test_the_shipped_wordings_name_nobody_and_no_place() -> None:
    shipped = default_profile().parents[1].joinpath("lazim.yaml").read_text(encoding="utf-8")
    assert not [
        word
        for word in ("Contoh", "Balangan", "Paringin", "Ruang", "Nomor", "Tahun")
        if word in shipped.partition("semua:")[2]
    ]


def test_no_usual_wording_of_the_example_names_a_year() -> None:
    profile = Office.open().profile
    for said in (profile.lazim, *(unit.lazim for unit in profile.perangkat_daerah.values())):
        assert not re.findall(r".{0,60}\b20\d\d\b", str(said))
