"""A doubt about a calculation reaches the letter that prints it, and the package's page."""

from decimal import Decimal
from functools import partial

import pytest

from pbj_rules import Office
from pbj_rules.app.admin.importing import import_packages
from pbj_rules.app.desk import Desk
from pbj_rules.errors import InputError
from tests.app.packages_in_work import WHO
from tests.documents.reading_word import whole_text
from tests.journeys.calculating.offices import (
    connect_owner,
    replace_text,
    write_files,
    write_low_bid_office,
    write_small_office,
)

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


@pytest.mark.parametrize("tax", ["bruto kali tarif_pajak dibagi 100", '"bruto kali tarif_pajak kali 0,01"'])
def test_an_unclear_expression_is_refused_on_every_route(tmp_path, pbj, tax):
    folder = write_office(tmp_path, tax)
    office = Office.open(folder)
    routes = [office.evaluate, office.render, office.engine.evaluate, partial(office.decide, "klaim")]
    for route in (*routes, partial(Desk.open(folder).begin, who=WHO)):
        with pytest.raises(InputError, match="sudah berarti perseratus") as refusal:
            route(claim("12,5"))
        assert [problem.kode for problem in refusal.value.problems] == ["hitungan-tidak-jelas"]
    assert "a.yaml:12" in pbj("check", "--kantor", folder, status=2)


def test_an_import_stores_no_package_that_a_form_would_refuse(tmp_path):
    check = "{id: mahal, tingkat: periksa, dasar: [hitungan], bila: paket.pagu kali 2% dibagi 100 > Rp1, pesan: Mahal.}"
    folder = write_low_bid_office(tmp_path / "kantor")
    desk = Desk.open(write_files(folder, {"aturan/mahal.yaml": f"pemeriksaan: [{check}]"}))
    table = "Nama Paket;Pagu;Jenis Pengadaan;Metode\nMeja;900.000.000;Barang;Tender"
    with pytest.raises(InputError, match="`mahal`"):
        import_packages(desk.recap.session, table.encode(), WHO, "semua", lambda *_: None)
    assert not desk.packages()


def test_a_package_that_pinned_one_keeps_its_value_and_its_letter_waits_for_newer_rules(tmp_path):
    folder = write_office(tmp_path, "bruto kali tarif_pajak dibagi 100")
    desk = Desk.open(folder)
    number = desk.begin(claim(None) | {"isian": {"klaim": {"tanggal": "2026-10-05"}}}, WHO).id
    package = desk.answer(number, WHO, "liter", 1000)
    assert package.result.keputusan[0].hasil == {"pajak": Decimal("1942.50")}
    with pytest.raises(InputError, match="aturan terbaru"):
        desk.issue(number, WHO, "klaim")

    replace_text(folder / "aturan/a.yaml", "dibagi 100", "dibagi 1200")
    desk = Desk.open(folder)
    desk.move_rules(number, WHO, "Masih belum jelas")
    with pytest.raises(InputError, match="`dibagi 12`"):
        desk.issue(number, WHO, "klaim")
    replace_text(folder / "aturan/a.yaml", "bruto kali tarif_pajak dibagi 1200", CLEAR)
    desk = Desk.open(folder)
    with pytest.raises(InputError, match="aturan terbaru"):
        desk.issue(number, WHO, "klaim")
    desk.move_rules(number, WHO, "Hitungannya diperbaiki")
    desk.issue(number, WHO, "klaim")
    assert "Rp194.250" in whole_text(desk.download(number, "klaim"))
