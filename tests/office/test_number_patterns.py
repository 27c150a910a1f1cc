"""A number pattern can fill with zeros and name the Pokja. Numbers that were given keep their form."""

import pytest

from pbj_rules import Desk, InputError, Office
from tests.journeys.guesses.cases import load_sample
from tests.support.office_fixtures import new_folder  # noqa: F401

PADDED = "027/{urut:03}/{kode}/{pokja}/{tahun}"


def set_pattern(folder, pattern):
    Desk.open(folder).settings.edit(lambda profile: profile["nomor"].update(pola=pattern, pola_naskah={}))


def issue_minutes(folder, name, number=None, group="Kelompok Kerja Pemilihan 1"):
    case = load_sample("pemenang-oleh-pokja") | {"kasus": name}
    case["paket"] |= {"kelompok_kerja": group, "kode_rup": f"9900000{len(name)}"}
    case["isian"]["bapp"] = {key: value for key, value in case["isian"]["bapp"].items() if key != "nomor"}
    if number:
        case["isian"]["bapp"]["nomor"] = number
    (paper,) = Office.open(folder).prepare(case).render(["bapp"], final=True)
    return paper.nomor


def test_the_series_goes_on_after_a_typed_number_with_zeros(folder):
    set_pattern(folder, PADDED)
    issue_minutes(folder, "a", "027/012/BAPP/POKJA-1/2020")
    assert issue_minutes(folder, "bb") == "027/013/BAPP/KELOMPOK-KERJA-PEMILIHAN-1/2020"


def test_a_number_that_was_given_keeps_its_form(folder):
    given = issue_minutes(folder, "a")
    set_pattern(folder, PADDED)
    assert issue_minutes(folder, "a") == given
    assert issue_minutes(folder, "bb").startswith("027/002/")


def test_a_package_without_a_working_group_leaves_that_part_out(folder):
    set_pattern(folder, "027/{urut:3}/{kode}/{unit}/{pokja}/{tahun}")
    case = load_sample("pembelian-lengkap-kuitansi")
    case["isian"]["nota-pesanan"].pop("nomor", None)
    (order,) = Office.open(folder).prepare(case).render(["nota-pesanan"], final=True)
    assert order.nomor.startswith("027/001/NOTA-PESANAN/DINAS-KESEHATAN/20")


@pytest.mark.parametrize("part", ["{urut:0}", "{urut:012}", "{kode:03}", "{urut:x}"])
def test_another_width_is_refused(folder, part):
    with pytest.raises(InputError, match="tidak dikenal"):
        set_pattern(folder, f"027/{{urut}}/{part}")
