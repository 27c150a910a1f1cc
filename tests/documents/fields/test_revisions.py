"""Every paper states the contract as amended on its own date."""

import shutil
from datetime import date, timedelta
from pathlib import Path

import pytest

from pbj_rules import InputError, Office
from pbj_rules.inputs.places import with_values
from tests.documents.checks.packages import list_unmerged
from tests.documents.reading_word import whole_text
from tests.support.yaml_files import load_yaml

OFFICE = Office.open()
SIGNED, AMENDED = "Rp2.768.700.000,00", "Rp2.795.100.000,00"
FIRST, SECOND = "620/58/ADENDUM/PPK-DPUPR/VI/2020", "620/91/ADENDUM/PPK-DPUPR/IX/2020"
DITCH = {"uraian": "Galian untuk selokan drainase", "satuan": "m³", "semula": 1350, "harga_satuan": 66000}


def load_sample(name):
    return load_yaml(Path(f"samples/{name}.yaml").read_text(encoding="utf-8"))


@pytest.fixture
def road():
    return load_sample("proses-utama/pengadaan-lengkap-jalan")


@pytest.fixture
def addenda(road):
    return road["isian"]["adendum-kontrak"]


def read_paper(case, name, office=OFFICE, *, final=False):
    return whole_text(office.render(case, only=[name], final=final)[-1].content).replace("\xa0", " ")


def make_addendum(**entries):
    return {"nomor": "ADD-3", "tanggal": date(2020, 9, 21), "sebab": "kondisi lapangan", "justifikasi": "x", **entries}


def test_papers_after_the_addenda_state_and_cite_them(road):
    texts = {paper.id: whole_text(paper.content) for paper in OFFICE.render(road, final=True)}
    later = {kind for kind, text in texts.items() if AMENDED in text} - {"adendum-kontrak"}
    assert later >= {"ba-pembayaran", "penyerahan-ke-pa", "bast-pertama", "hasil-periksa-administratif"}
    assert [kind for kind in later if SIGNED in texts[kind] or FIRST not in texts[kind]] == []
    assert "130 (seratus tiga puluh) hari kalender, 10 Juni 2020 sampai dengan 17 Oktober 2020" in texts["bast-pertama"]
    assert "1.350 m³\nRp89.100.000,00" in texts["penyerahan-ke-pa"]
    assert SECOND not in texts["surat-peringatan"]
    assert "sampai dengan 7 Oktober 2020" in texts["surat-peringatan"]
    for kind in ("kontrak", "spmk", "ba-pemeriksaan-bersama"):
        assert SIGNED in texts[kind]
        assert FIRST not in texts[kind]


def test_addenda_apply_by_date_in_whatever_order_they_are_typed(road, addenda):
    handover, second = read_paper(road, "penyerahan-ke-pa"), read_paper(road, "adendum-kontrak.2")
    addenda.reverse()
    assert read_paper(road, "penyerahan-ke-pa") == handover
    assert read_paper(road, "adendum-kontrak.1") == second


def test_an_addendum_applies_on_its_day_except_to_the_paper_it_rests_on(road, addenda):
    for kind in ("ba-pemeriksaan-bersama", "surat-peringatan"):
        road["isian"][kind]["tanggal"] = addenda[0]["tanggal"]
    road["isian"]["ba-pemeriksaan-termin"][0]["tanggal"] = addenda[0]["tanggal"]
    assert AMENDED in read_paper(road, "ba-pemeriksaan-termin.1")
    assert AMENDED in read_paper(road, "surat-peringatan")
    assert AMENDED not in read_paper(road, "ba-pemeriksaan-bersama")


def test_an_undated_addendum_leaves_blank_what_it_would_change(road, addenda):
    del addenda[1]["tanggal"]
    for kind in ("bast-pertama", "ba-keadaan-kahar"):
        text = read_paper(road, kind)
        assert AMENDED in text
        assert "sampai dengan [menunggu tanggal adendum]" in text
    assert OFFICE.render(road, only=["bast-pertama"])[0].kosong == ("isian.adendum-kontrak[2].tanggal",)
    assert SIGNED in read_paper(road, "ba-persiapan-pelaksanaan", final=True)
    assert OFFICE.prepare(road).form("bast-pertama").values["isian.adendum-kontrak[2].tanggal"].kind == "tanggal"


@pytest.mark.parametrize("kind", ["penyerahan-ke-pa", "ba-pemeriksaan-bersama", "ba-keadaan-kahar"])
def test_an_undated_paper_states_neither_value(road, kind):
    del road["isian"][kind]["tanggal"]
    text = read_paper(road, kind)
    assert "[menunggu tanggal naskah ini]" in text
    assert SIGNED not in text
    assert AMENDED not in text


def test_an_addendum_may_lower_the_value_and_shorten_the_term(road, addenda):
    addenda.append(make_addendum(volume=[DITCH | {"menjadi": 1250}], selesai_baru=date(2020, 10, 10)))
    road["isian"]["perhitungan-denda"] = {"tanggal": date(2020, 10, 15)}
    assert "10 Oktober 2020 (berkurang 7 hari)" in read_paper(road, "adendum-kontrak.3")
    fine = read_paper(road, "perhitungan-denda")
    assert "Rp2.788.500.000,00" in fine
    assert "123 (seratus dua puluh tiga) hari" in fine
    assert "Rp5.070.000,00" in fine  # two days at 1/1000 of 2.535.000.000
    assert "Rp139.425.000,00" in read_paper(road, "bast-pertama")


def test_a_measurement_is_applied_once_by_the_addendum_that_follows_it(road, addenda):
    addenda.insert(0, make_addendum(nomor="ADD-0", tanggal=date(2020, 6, 11), sebab="administrasi"))
    addenda.append(make_addendum())
    assert AMENDED in read_paper(road, "penyerahan-ke-pa")


def test_works_without_an_item_list_hand_over_what_was_inspected(road):
    del road["isian"]["kontrak"]["barang"]
    assert "drainase\n1.350 m³" in read_paper(road, "penyerahan-ke-pa")


def test_an_item_that_was_zero_is_added(road, addenda):
    addenda.append(make_addendum(volume=[DITCH | {"uraian": "Gorong-gorong", "semula": 0, "menjadi": 10}]))
    assert "7.\nGorong-gorong\n10 m³\nRp660.000,00" in read_paper(road, "penyerahan-ke-pa", final=True)


@pytest.mark.parametrize(("slip", "cause"), [({"uraian": "Galian"}, "tidak ada"), ({"semula": 1200}, "berbeda angka")])
def test_a_change_that_fits_no_item_is_not_guessed(road, addenda, slip, cause):
    addenda.append(make_addendum(volume=[DITCH | {"menjadi": 1400} | slip]))
    with pytest.raises(InputError, match=f"menurut adendum {cause}"):
        read_paper(road, "penyerahan-ke-pa", final=True)


def test_a_letter_about_the_bond_states_no_extension_that_was_only_demanded(road, addenda):
    addenda[1]["jaminan_baru"] = date(2020, 10, 31)
    road["isian"]["surat-jaminan"] = [{"tanggal": date(2020, month, 8), "jaminan_ke": 1} for month in (6, 10)]
    assert "sampai dengan 21 Oktober 2020" in read_paper(road, "surat-jaminan.1")
    assert "sampai dengan 21 Oktober 2020" in read_paper(road, "surat-jaminan.2")


@pytest.mark.parametrize(
    ("sample", "contract"),
    [
        ("proses-utama/pengadaan-lengkap-barang", "kontrak"),
        ("proses-utama/pengadaan-lengkap-konsultansi", "kontrak"),
        ("pelaksanaan-kontrak/surat-perintah-kerja", "spk"),
    ],
)
def test_goods_consultancy_and_spk_are_amended_too(sample, contract):
    case = load_sample(sample)
    signed, day = read_paper(case, contract), case["isian"]["kontrak"]["mulai"] + timedelta(4)
    case["isian"]["adendum-kontrak"] = make_addendum(tanggal=day, nilai_baru=123_000_000)
    handover = read_paper(case, "bast")
    assert "dengan nilai Rp123.000.000,00" in handover
    assert "Adendum ke-1 Nomor ADD-3" in handover
    assert read_paper(case, contract) == signed


def test_the_form_binds_an_amended_value_to_the_addendum_that_set_it(road, addenda):
    addenda.append(make_addendum(volume=[DITCH | {"menjadi": 1400}]))
    road["isian"]["ba-pemeriksaan-hasil"]["hasil_periksa"][1]["volume_diterima"] = "1.400 m³"
    values = OFFICE.prepare(road).form("penyerahan-ke-pa").values
    assert values["isian.adendum-kontrak[3].nilai_baru"].value == 2_798_400_000
    assert values["isian.adendum-kontrak[3].volume[1].menjadi"].source == "ketik"
    assert values["isian.adendum-kontrak[2].selesai_baru"].source == "turunan"
    assert "isian.kontrak.barang[1].kuantitas" in values
    replaced = ("nilai", "selesai", "masa_hari", "perubahan", "barang[2].kuantitas", "barang[5].kuantitas")
    assert [name for name in replaced if f"isian.kontrak.{name}" in values] == []
    assert "isian.kontrak.nilai" in OFFICE.prepare(road).form("spmk").values


def test_a_second_inspection_takes_the_volume_amended_since_the_first(road, addenda):
    first = road["isian"]["ba-pemeriksaan-hasil"]
    road["fakta"]["hasil_sesuai"] = [False, True]
    road["isian"]["ba-pemeriksaan-hasil"] = [first, {"tanggal": date(2020, 10, 16)}]
    addenda.append(make_addendum(tanggal=date(2020, 10, 15), volume=[DITCH | {"menjadi": 1400}]))
    assert "drainase\n1.350 m³" in read_paper(road, "ba-pemeriksaan-hasil.1")
    assert "drainase\n1.400 m³" in read_paper(road, "ba-pemeriksaan-hasil.2")


def test_an_addendum_above_the_limit_blocks_the_papers_that_state_its_value(road, addenda):
    addenda[0]["nilai_baru"] = 3_500_000_000
    with pytest.raises(InputError, match="110%"):
        read_paper(road, "penyerahan-ke-pa", final=True)


def test_lateness_is_judged_by_the_latest_addendum_however_they_are_typed(road, addenda):
    before = {one.id for one in OFFICE.check(road)}
    addenda.reverse()
    assert {one.id for one in OFFICE.check(road)} - before == {"adendum-belum-selaras"}
    road["isian"]["ba-pemeriksaan-hasil"]["permohonan_tanggal"] = date(2020, 10, 20)
    [late] = [one.pesan for one in list_unmerged(road) if one.id == "terlambat-tanpa-denda"]
    assert "3 hari setelah 17 Oktober 2020" in late


ADVANCE = {"kontrak.jaminan[1].jenis": "uang muka"}


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"adendum-kontrak[2].nilai_baru": 2_800_000_000}, "tulis volumenya"),
        ({"kontrak.nilai": 2_900_000_000}, "bukan nilai kontraknya"),
        ({"adendum-kontrak[2].volume": [DITCH | {"menjadi": 1400, "harga_satuan": 70000}]}, "berbeda dari kontrak"),
        ({"ba-pemeriksaan-hasil.hasil_periksa[2].volume_kontrak": "1.200 m³"}, "masih menyebut"),
        ({"bast-pertama.nilai_retensi": 138_435_000}, "Rp139.755.000"),
        (ADVANCE | {"kontrak.jaminan[1].selesai": date(2020, 10, 7)}, "berakhir 17 Oktober"),
    ],
)
def test_a_typed_value_that_does_not_fit_the_addenda_is_questioned(road, changes, message):
    case = with_values(road, {f"isian.{place}": value for place, value in changes.items()})
    assert message in " ".join(one.pesan for one in OFFICE.check(case) if one.id == "adendum-belum-selaras")


@pytest.fixture
def folder(tmp_path):
    """An office of release 0be4d61, with its own `penyerahan-ke-pa.docx`."""
    return shutil.copytree("tests/releases/0be4d61/kantor", tmp_path / "k", ignore=shutil.ignore_patterns("*.sqlite"))


def test_an_older_template_cites_the_number_that_the_register_gave(road, addenda, folder):
    del addenda[1]["nomor"]
    office = Office.open(folder)
    with pytest.raises(InputError, match="adendum-kontrak"):
        read_paper(road, "penyerahan-ke-pa", office, final=True)
    texts = {paper.id: whole_text(paper.content) for paper in office.render(road, final=True)}
    number = texts["adendum-kontrak"].partition("Nomor: ")[2].splitlines()[0]
    assert f"Adendum ke-2 Nomor {number} tanggal" in texts["penyerahan-ke-pa"]
    assert SIGNED not in texts["penyerahan-ke-pa"]


def test_a_misspelt_name_in_the_declaration_is_refused(road, folder):
    (folder / "isian.yaml").write_text("bersama: {kontrak: {diubah: {ganti: {nilai: nilai_bru}}}}")
    with pytest.raises(InputError, match="`nilai_bru` tidak dikenal"):
        Office.open(folder).render(road)


def test_an_advance_that_an_addendum_raised_needs_a_larger_bond(road):
    changes = ADVANCE | {"kontrak.uang_muka_persen": 5, "ba-uang-muka.tanggal": date(2020, 7, 1)}
    case = with_values(road, {f"isian.{place}": value for place, value in changes.items()})
    (message,) = [finding.pesan for finding in OFFICE.check(case) if finding.id == "uang-muka-tanpa-jaminan"]
    assert "Rp139.755.000" in message
