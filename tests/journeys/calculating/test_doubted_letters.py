"""A doubt about a calculation reaches the letter that prints it, and the package's page."""

import pytest

from pbj_rules import Office
from pbj_rules.app.desk import Desk
from pbj_rules.errors import InputError
from tests.app.packages_in_work import WHO
from tests.journeys.calculating.offices import connect_owner, write_small_office

RULES = """parameter: [{id: tarif_pajak, tipe: persen, nilai: "1,5"}]
fakta:
  - {id: liter, tipe: bilangan, satuan: liter}
  - {id: bruto, tipe: rupiah, turunan: {nilai: liter kali Rp12.950}}
dokumen: [{id: klaim, judul: Klaim, jenis: surat}]
sop:
  - sop: bbm
    judul: BBM
    baris:
      - label: "1"
        kegiatan: Menghitung
        keputusan: [{id: klaim, cabang: [{nilai: dibayar, jika: selain itu, hasil: {pajak: PAJAK}}]}]
        dokumen: [{id: klaim}]
"""
CLEAR = "tarif_pajak dari bruto"


def write_office(folder, tax):
    papers = {"naskah/klaim.docx": "Pajak {{ hasil.pajak | rupiah }}."}
    return write_small_office(folder / "kantor", RULES.replace("PAJAK", tax), papers)


def claim(litres):
    return {"kasus": "bbm", "sop": "bbm", "tanggal": "2026-10-05", "fakta": {"liter": litres}}


@pytest.mark.parametrize(
    ("tax", "litres", "words"),
    [
        (CLEAR, "-3", "kurang dari nol"),
        ("bruto kali tarif_pajak dibagi 100", "12,5", "sudah berarti perseratus"),
        ('"bruto kali tarif_pajak kali 0,01"', "12,5", "sudah berarti perseratus"),
        (CLEAR, "12,5", ""),
    ],
)
def test_the_letter_and_the_page_repeat_the_results_warning(tmp_path, tax, litres, words):
    folder = write_office(tmp_path, tax)
    (paper,) = Office.open(folder).render(claim(litres))
    warnings = [warning.pesan for warning in paper.peringatan if warning.kode == "hitungan-diragukan"]
    assert len(warnings) == bool(words)

    desk = Desk.open(folder)
    client, number = connect_owner(desk), desk.begin(claim(litres), WHO).id
    for path in ("", "/naskah/klaim"):
        assert words in client.get(f"/paket/{number}{path}").text, path


def test_a_percentage_is_no_number_of_litres(tmp_path):
    engine = Office.open(write_office(tmp_path, CLEAR)).engine
    assert engine.read(claim("12,5 liter")).fakta == engine.read(claim("12,5")).fakta
    with pytest.raises(InputError, match="persentase"):
        engine.read(claim("12,5%"))
