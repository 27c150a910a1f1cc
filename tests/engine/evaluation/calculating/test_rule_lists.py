"""Lists whose rows are rules, texts with values, and conditions that stop once settled, on both evaluators."""

from decimal import Decimal
from itertools import product

import pytest
import yaml

from pbj_rules import InputError, RuleError
from pbj_rules.engine.analysis.needs import missing
from pbj_rules.engine.explanation.amendments import amendments
from tests.engine.evaluation.calculating.procedures import (
    build_case,
    build_sop,
    declare,
    get_results,
    list_awaited,
    load_engines,
    load_procedure,
)

ATTACHMENTS = """
id: syarat.lampiran
kolom: [{id: nama, tipe: teks}, {id: poin, tipe: jumlah}, {id: biaya, tipe: rupiah}, {id: bobot, tipe: persen}]
baris:
  - {isi: {nama: NPWP, poin: 0, biaya: 0, bobot: 10}}
  - {jika: harga > Rp200.000.000, isi: {nama: Jaminan, poin: 3, biaya: "1,5% dari harga", bobot: "12,5%"}}
  - {jika: baru = ya dan besar = ya, isi: {nama: Akta, poin: lembar kali 2, biaya: Rp5.000, bobot: 0}}
"""
FACTS = [
    declare("harga", "rupiah"),
    declare("lembar", "jumlah"),
    declare("baru", "ya-tidak"),
    declare("besar", "ya-tidak"),
    declare("skor", "jumlah", "jumlah b.poin untuk setiap b dalam syarat.lampiran"),
    declare("ganda", "jumlah", "skor kali 2"),
    declare("keduanya", "ya-tidak", "baru = ya dan besar = ya"),
    {"id": "salah_satu", "tipe": "ya-tidak", "turunan": {"jika": "baru = ya atau besar = ya"}},
    {"id": "nama", "tipe": "teks"},
]
TOTALS = {
    "skor": "skor",
    "banyak": "banyaknya b dalam syarat.lampiran",
    "biaya": "jumlah b.biaya untuk setiap b dalam syarat.lampiran",
    "bobot": "terbesar b.bobot untuk setiap b dalam syarat.lampiran",
}
TEXTS = {
    "tetap": {"teks": "Pengguna Anggaran"},
    "kepada": {"teks": "Kepala {nama}, {harga} pada {tanggal + 1 hari}, {lembar} lembar"},
}
SOPS = [
    build_sop("hitung", TOTALS),
    build_sop("nilai", {}, "skor >= 3"),
    build_sop("ganda", {}, "ganda >= 6"),
    build_sop("dan", {}, "keduanya = ya"),
    build_sop("atau", {}, "salah_satu = ya"),
    build_sop("hasil", {"x": "(baru = ya dan besar = ya) atau lembar > 1"}),
    build_sop("teks", TEXTS),
]


@pytest.fixture(scope="module")
def engines(tmp_path_factory):
    return load_engines(tmp_path_factory.mktemp("daftar"), koleksi=[yaml.safe_load(ATTACHMENTS)], fakta=FACTS, sop=SOPS)


def evaluate(engines, sop, **answers):
    plain, durable = (engine.evaluate(build_case(sop, fakta=answers)) for engine in engines)
    assert plain.to_dict() == durable.to_dict()
    return plain


def test_a_list_holds_each_row_whose_condition_holds(engines):
    few = evaluate(engines, "hitung", harga=1000, baru=False)
    assert get_results(few) == {"skor": 0, "banyak": 1, "biaya": 0, "bobot": 10}
    every = evaluate(engines, "hitung", harga=300_000_000, baru=True, besar=True, lembar=4)
    assert get_results(every) == {"skor": 11, "banyak": 3, "biaya": 4_505_000, "bobot": Decimal("12.5")}
    assert few.peringatan == every.peringatan == ()


@pytest.mark.parametrize("sop", ["hitung", "nilai"])
def test_its_reader_waits_for_what_its_rows_still_need(engines, sop):
    assert list_awaited(evaluate(engines, sop)) == ["harga", "baru", "besar"]
    assert list_awaited(evaluate(engines, sop, baru=False)) == ["harga"]
    assert list_awaited(evaluate(engines, sop, harga=1, baru=True, besar=True)) == ["lembar"]


@pytest.mark.parametrize("sop", ["hitung", "nilai"])
def test_what_is_missing_leaves_out_the_rows_that_are_settled(engines, sop):
    needed = missing(engines[0], build_case(sop, fakta={"baru": False})).kurang
    assert [entry.fakta.id for entry in needed] == ["harga"]


def test_a_case_cannot_type_it_nor_what_follows_from_it(engines):
    assert list_awaited(evaluate(engines, "nilai", skor=0, harga=300_000_000)) == ["baru", "besar"]
    assert list_awaited(evaluate(engines, "ganda", ganda=0, harga=300_000_000)) == ["baru", "besar"]
    stated = {f"hasil-hitung-ya-{name}": 0 for name in ("banyak", "biaya", "bobot")}
    assert list_awaited(evaluate(engines, "hitung", skor=0, harga=1, **stated)) == ["baru", "besar"]
    with pytest.raises(InputError, match="syarat"):
        engines[0].evaluate(build_case("nilai", syarat={"lampiran": [{"nama": "Palsu", "poin": 9}]}))


@pytest.mark.parametrize(("first", "second"), list(product([True, False, None], repeat=2)))
def test_dan_and_atau_ask_nothing_once_settled(engines, first, second):
    truths = {"baru": first, "besar": second}
    answers = {name: truth for name, truth in truths.items() if truth is not None}
    for sop, decisive in (("dan", False), ("atau", True)):
        result = evaluate(engines, sop, **answers)
        if decisive in answers.values() or len(answers) == 2:
            holds = decisive if decisive in answers.values() else not decisive
            assert result.keputusan[0].nilai == ("benar" if holds else "keliru")
        else:
            assert list_awaited(result) == [name for name in truths if name not in answers]


def test_a_result_asks_only_for_what_can_change_it(engines):
    assert get_results(evaluate(engines, "hasil", lembar=2)) == {"x": True}
    assert list_awaited(evaluate(engines, "hasil", baru=False)) == ["lembar"]
    assert get_results(evaluate(engines, "hasil", baru=False, lembar=1)) == {"x": False}


def test_a_text_has_its_values_as_people_write_them(engines):
    result = evaluate(engines, "teks", nama="Dinas {PU}", harga=1_500_000, lembar=2027)
    assert get_results(result) == {
        "tetap": "Pengguna Anggaran",
        "kepada": "Kepala Dinas {PU}, Rp1.500.000 pada 19 Desember 2026, 2027 lembar",
    }
    assert list_awaited(evaluate(engines, "teks", harga=1, lembar=1)) == ["nama"]


@pytest.mark.parametrize("text", ["Pengguna Anggaran", "pengguna anggaran", "KPA"])
def test_a_plain_text_as_a_result_is_shown_its_spelling(tmp_path, text):
    with pytest.raises(RuleError) as refusal:
        load_procedure(tmp_path, sop=[build_sop("hitung", {"jabatan": text})])
    assert f'{{teks: "{text}"}}' in str(refusal.value)


@pytest.mark.parametrize(
    ("old", "new", "said"),
    [
        ("poin: 3", "poinn: 3", "mungkin maksudnya `poin`"),
        ("poin: 3", "poin: harga", "memberi rupiah"),
        ("poin: 3", "poin: lembar dibagi 2", "pecahan"),
        ("poin: 3", "poin: skor", "berputar"),
        ("poin: 3", "poin: banyaknya c dalam syarat.lampiran", "fakta tersendiri"),
        ("harga > Rp", "hargaa > Rp", "`hargaa` tidak dikenal"),
        ("id: syarat.lampiran", "id: paket.lampiran", "bagian sendiri"),
    ],
)
def test_a_faulty_row_is_refused(tmp_path, old, new, said):
    with pytest.raises(RuleError) as refusal:
        load_procedure(tmp_path, koleksi=[yaml.safe_load(ATTACHMENTS.replace(old, new))], fakta=FACTS, sop=SOPS)
    assert said.casefold() in str(refusal.value).casefold()


def test_an_unclear_cell_refuses_the_cases_that_read_its_list(tmp_path):
    listed = yaml.safe_load(ATTACHMENTS.replace("1,5% dari harga", "harga kali 2% dibagi 100"))
    engine = load_procedure(tmp_path, koleksi=[listed], fakta=FACTS, sop=SOPS)
    assert engine.evaluate(build_case("dan", fakta={"baru": False})).status == "selesai"
    with pytest.raises(InputError, match=r"daftar `syarat\.lampiran` tidak jelas"):
        engine.evaluate(build_case("nilai", fakta={"harga": 300_000_000, "baru": False}))


@pytest.mark.parametrize(
    ("old", "new", "said"), [("Rp200.000.000", "Rp100.000.000", "100.000.000"), ("nama: Akta", "nama: Izin", "Izin")]
)
def test_a_changed_row_is_an_amendment_though_no_rule_reads_its_list(tmp_path, old, new, said):
    versions = []
    for name, text in (("lama", ATTACHMENTS), ("baru", ATTACHMENTS.replace(old, new))):
        folder = tmp_path / name
        folder.mkdir()
        sops = [build_sop("nilai", {}, "lembar > 1")]
        versions.append(load_procedure(folder, koleksi=[yaml.safe_load(text)], fakta=FACTS[:4], sop=sops).regulation)
    assert amendments(versions[0], versions[0]) == ()
    (change,) = amendments(*versions)
    assert said in change.kini
    assert said not in change.dahulu
