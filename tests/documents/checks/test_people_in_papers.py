"""A finding about a person in a paper's table points to the place where it was typed."""

import pytest

from tests.documents.checks.packages import OFFICE

ANI, BUDI = ({"nama": name, "nip": "198001012005011001"} for name in ("Ani", "Budi"))
GOOD, BAD = {"petugas": [ANI]}, {"petugas": [BUDI, ANI]}


@pytest.mark.parametrize(("given", "index"), [(BAD, ""), ([BAD], "[1]"), ([GOOD, BAD], "[2]")])
def test_place_has_the_index_of_a_repeated_paper(given, index):
    case = {"kasus": "a", "sop": "proses-utama", "tanggal": "2020-04-01", "isian": {"surat-tugas-jf": given}}
    places = {place for finding in OFFICE.check(case) for place in finding.tempat}
    assert f"isian.surat-tugas-jf{index}.petugas[1].nip" in places
