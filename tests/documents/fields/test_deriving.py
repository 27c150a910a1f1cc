"""Values that follow from others: what they come to, where they are blank, and what a wrong declaration is told."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Mapping
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from pbj_rules.cli.main import main
from pbj_rules.documents.fields.blanks import Blank, Blanks, MissingList
from pbj_rules.documents.fields.derived import read_through
from pbj_rules.documents.fields.loading import read_fields
from pbj_rules.documents.fields.meanings import value_at
from pbj_rules.documents.fields.names import known_names
from pbj_rules.documents.fields.template_folder import SHIPPED, TemplateFolder
from pbj_rules.documents.lint.linting import check_templates
from pbj_rules.errors import InputError, Problem
from tests.documents.cases import full_case
from tests.documents.conftest import Render, paper, text_of_paper
from tests.documents.fields.formulas.translating import read_formula, translate
from tests.documents.reading_word import highlighted, whole_text

ROWS = [
    {"nama": "a", "metode": "Tender", "hps": 100, "hasil": 90, "lulus": True, "nilai": {"akhir": 3}},
    {"nama": "b", "metode": "Seleksi", "hps": 200, "hasil": None, "lulus": False, "nilai": {"akhir": 4}},
    {"nama": "c", "metode": "Tender", "hps": 300, "hasil": 250, "lulus": None, "nilai": {"akhir": 5}},
]


def derived(way: str, given: Mapping[str, Any], context: Mapping[str, Any]) -> Any:
    """What a value that is declared so comes to."""
    return translate(read_formula(way, given), {}).value(context)


@pytest.mark.parametrize("absent", [None, Blanks().blank("isian.x", "nilai")], ids=["optional", "blank"])
def test_a_guarded_table_reads_its_list_only_when_the_guard_has_a_value(absent):
    how = {"dari": "daftar", "bila_ada": "syarat", "turunan": {"b": {"pakai": {"yang_ada": ["syarat"]}}}}
    assert derived("setiap", how, {"syarat": absent}) == []
    assert derived("setiap", how, {"syarat": 0, "daftar": [{"a": 1}]}) == [{"a": 1, "b": 0}]


def names(rows: Any) -> list[str]:
    return [row["nama"] for row in rows]


def blank(path: str = "isian.x") -> Blank:
    return Blanks().blank(path, "nilai")


def missing(row: dict[str, Any]) -> MissingList:
    """The list that a case does not give: one row of blanks."""
    return Blanks().rows("isian.daftar", "daftar", row)


@pytest.mark.parametrize(
    ("picked", "expected"),
    [
        ({"kolom": "hasil", "ada": True}, ["a", "c"]),
        ({"kolom": "hasil", "kosong": True}, ["b"]),
        ({"kolom": "metode", "sama": ["Tender"]}, ["a", "c"]),
        ({"kolom": "metode", "sama": ["Seleksi", "Pengadaan Langsung"]}, ["b"]),
        ({"kolom": "metode", "selain": ["Tender"]}, ["b"]),
        ({"kolom": "lulus", "sama": [True]}, ["a"]),
        ({"kolom": "lulus", "selain": [False]}, ["a", "c"]),
        ({"kolom": "metode", "sama": ["Tender Cepat"]}, []),
        ({"kolom": "metode", "seperti": "cara"}, ["b"]),
        ({"kolom": "metode", "seperti": "tidak_ada"}, []),
    ],
)
def test_rows_are_picked_by_a_column(picked: Mapping[str, Any], expected: list[str]) -> None:
    known = {"daftar": ROWS, "cara": "Seleksi", "tidak_ada": None}
    assert names(derived("saring", {"dari": "daftar", **picked}, known)) == expected


@pytest.mark.parametrize(
    ("picked", "expected"),
    [
        ({"ada": True}, ["ada"]),
        ({"sama": ["ya"]}, ["ada"]),
        ({"selain": ["ya"]}, ["kosong"]),
        ({"selain": ["x"]}, ["ada", "kosong"]),
    ],
)
def test_a_row_whose_column_is_blank_is_picked_only_by_what_it_is_not(
    picked: Mapping[str, Any], expected: list[str]
) -> None:
    """A draft shows the row that waits for its verdict, and never counts it among those that have one."""
    rows = [{"nama": "ada", "hasil": "ya"}, {"nama": "kosong", "hasil": blank()}]
    assert names(derived("saring", {"dari": "daftar", "kolom": "hasil", **picked}, {"daftar": rows})) == expected


def test_picked_rows_keep_their_order_and_are_those_of_the_list() -> None:
    picked = derived("saring", {"dari": "daftar", "kolom": "hasil", "ada": True}, {"daftar": ROWS})
    assert all(one is other for one, other in zip(picked, (ROWS[0], ROWS[2]), strict=True))


@given(st.lists(st.none() | st.integers(0, 10**15)))
def test_a_sum_is_that_of_the_values_that_are_there(values: list[int | None]) -> None:
    rows = [{"hasil": value} for value in values]
    total = derived("jumlah", {"dari": "daftar", "kolom": "hasil"}, {"daftar": rows})
    assert total == sum(value or 0 for value in values)


def test_a_column_may_lie_inside_a_part_of_the_row() -> None:
    assert derived("jumlah", {"dari": "daftar", "kolom": "nilai.akhir"}, {"daftar": ROWS}) == 12


def test_rows_are_counted() -> None:
    assert derived("banyak", {"dari": "daftar"}, {"daftar": ROWS}) == 3
    assert derived("banyak", {"dari": "daftar"}, {"daftar": []}) == 0


@given(st.lists(st.integers(0, 10**15), min_size=1), st.lists(st.integers(0, 10**15)))
def test_values_are_added_and_taken_away(plus: list[int], minus: list[int]) -> None:
    context = {f"a{n}": value for n, value in enumerate(plus)} | {f"b{n}": value for n, value in enumerate(minus)}
    given_names = {"tambah": [f"a{n}" for n in range(len(plus))], "kurang": [f"b{n}" for n in range(len(minus))]}
    assert derived("hitung", given_names, context) == sum(plus) - sum(minus)


def test_a_value_that_may_be_absent_adds_nothing() -> None:
    context = {"rincian": 100, "keuntungan": None, "pajak": 10}
    assert derived("hitung", {"tambah": ["rincian", "keuntungan", "pajak"]}, context) == 110
    assert derived("hitung", {"tambah": ["rincian"], "kurang": ["keuntungan"]}, context) == 100


def test_rows_are_grouped_in_the_order_in_which_a_group_first_appears() -> None:
    groups = derived("kelompok", {"dari": "daftar", "menurut": "metode", "jumlah": {"pagu": "hps"}}, {"daftar": ROWS})
    assert groups == [{"nama": "Tender", "banyak": 2, "pagu": 400}, {"nama": "Seleksi", "banyak": 1, "pagu": 200}]


def test_a_group_has_a_sum_where_any_row_has_a_value_and_none_where_no_row_has() -> None:
    rows = [*ROWS, {"metode": "Tender", "hasil": None}]
    groups = derived("kelompok", {"dari": "daftar", "menurut": "metode", "jumlah": {"h": "hasil"}}, {"daftar": rows})
    assert [group["h"] for group in groups] == [340, None]


@given(st.lists(st.tuples(st.sampled_from("abc"), st.integers(0, 10**12))))
def test_groups_lose_no_row_and_no_amount(pairs: list[tuple[str, int]]) -> None:
    rows = [{"jenis": kind, "hps": amount} for kind, amount in pairs]
    groups = derived("kelompok", {"dari": "daftar", "menurut": "jenis", "jumlah": {"hps": "hps"}}, {"daftar": rows})
    assert [group["nama"] for group in groups] == list(dict.fromkeys(kind for kind, _ in pairs))
    assert sum(group["banyak"] for group in groups) == len(pairs)
    assert sum(group["hps"] for group in groups) == sum(amount for _, amount in pairs)


@pytest.mark.parametrize(
    ("way", "how", "expected"),
    [
        ("hitung", {"tambah": ["nilai"], "kali": ["tarif"], "bagi": [100, "tarif"]}, 99),
        ("hitung", {"tambah": ["tarif"], "kali": [100], "bagi": [32], "desimal": 2}, Decimal("34.38")),
        ("ambil", {"dari": "daftar", "kolom": "nama", "ke": 2}, "b"),
        ("ambil", {"dari": "daftar", "kolom": "nama"}, "c"),
        ("ambil", {"dari": "daftar", "kolom": "nama", "ke": 4}, None),
        ("pakai", {"yang_ada": ["tidak_ada", "tarif", "nilai"]}, 11),
        ("menurut", {"nilai": "mulai", "sejak": {"1985-04-01": 10, "2022-04-01": "11,5"}}, Decimal("11.5")),
        ("menurut", {"nilai": "tarif", "isi": {"10": "sepuluh"}, "lain": "lain"}, "lain"),
        ("menurut", {"nilai": "cara", "isi": {"harga terendah": 0}, "lain": 1}, 0),
        ("hari", {"dari": "mulai", "sampai": "selesai"}, 30),
        ("hari", {"dari": "selesai", "sampai": "mulai"}, 0),
        ("tanggal", {"sesudah": "mulai", "hari": 30}, date(2022, 5, 1)),
        ("hitung", {"tambah": ["nilai"], "kali": ["volume"]}, 120_000),
        ("pakai", {"yang_ada": ["daftar.nama"]}, "c"),
        ("satuan", {"dari": "volume"}, "orang bulan"),
        ("satuan", {"dari": "cara"}, None),
        ("kalimat", {"bunyi": "{volume} sejak {mulai}"}, "120 orang bulan sejak 1 April 2022"),
        ("kalimat", {"bunyi": "{nilai} {tidak_ada}"}, None),
    ],
)
def test_a_value_follows_from_others(way: str, how: Mapping[str, Any], expected: Any) -> None:
    given = {
        "mulai": date(2022, 4, 1),
        "selesai": date(2022, 5, 1),
        "volume": "120 orang bulan",
        "tidak_ada": None,
        "cara": "Harga Terendah",
    }
    assert derived(way, how, {"nilai": 1000, "tarif": 11, "daftar": ROWS, **given}) == expected


def ranks(column: str, rows: list[dict[str, Any]], **how: bool) -> list[tuple[str, int | None]]:
    ordered = derived("urut", {"dari": "daftar", "kolom": column, **how}, {"daftar": rows})
    return [(row["nama"], row["peringkat"]) for row in ordered]


def test_rows_are_ranked_from_the_lowest_or_the_highest() -> None:
    assert ranks("hps", ROWS) == [("a", 1), ("b", 2), ("c", 3)]
    assert ranks("hps", ROWS, tertinggi=True) == [("c", 1), ("b", 2), ("a", 3)]


def test_equal_rows_have_no_rank_and_beside_an_unknown_one_none_has() -> None:
    assert ranks("hps", [{"nama": "d", "hps": 100}, *ROWS]) == [("d", None), ("a", None), ("b", 3), ("c", 4)]
    assert ranks("hps", [*ROWS, {"nama": "d", "hps": blank()}])[0] == ("d", None)
    assert {rank for _, rank in ranks("hps", [*ROWS, {"nama": "d", "hps": blank()}])} == {None}


def test_no_times_what_nobody_knows_is_nothing() -> None:
    assert derived("hitung", {"tambah": ["x"], "kali": ["bobot"]}, {"x": blank(), "bobot": 0}) == 0


def test_rows_get_columns_that_follow_from_theirs_and_from_the_rows_beside_them() -> None:
    columns = {"selisih": {"hitung": {"tambah": ["hps"], "kurang": ["lalu.hps"]}}}
    how = {"dari": "daftar", "dengan": {"lalu": "dahulu"}, "turunan": columns}
    rows = derived("setiap", how, {"daftar": ROWS, "dahulu": [{"hps": 40}]})
    assert [row["selisih"] for row in rows] == [60, 200, 300]


def test_a_list_that_nobody_gave_has_a_row_for_each_that_stands_beside_it() -> None:
    how = {"dari": "kini", "dengan": {"lalu": "daftar"}, "turunan": {"nama": {"pakai": {"yang_ada": ["lalu.nama"]}}}}
    rows = derived("setiap", how, {"kini": missing({"nama": blank(), "hasil": blank()}), "daftar": ROWS})
    assert [(row["nama"], type(row["hasil"])) for row in rows] == [("a", Blank), ("b", Blank), ("c", Blank)]


def test_nothing_stands_beside_a_row_that_is_about_something_else() -> None:
    columns = {name: {"pakai": {"yang_ada": [f"lalu.{name}"]}} for name in ("nama", "hps")}
    how = {"dari": "kini", "dengan": {"lalu": "daftar"}, "turunan": columns}
    rows = derived("setiap", how, {"kini": [{}, {"nama": "b"}, {"nama": "lain"}], "daftar": ROWS})
    assert [(row["nama"], row["hps"]) for row in rows] == [("a", 100), ("b", 200), ("lain", None)]


# What is missing


def test_a_sum_over_a_blank_is_that_blank() -> None:
    gap = blank("isian.hps.rincian[2].jumlah")
    rows = [{"jumlah": 5}, {"jumlah": gap}, {"jumlah": blank("isian.hps.rincian[3].jumlah")}]
    assert derived("jumlah", {"dari": "daftar", "kolom": "jumlah"}, {"daftar": rows}) is gap


@pytest.mark.parametrize("way", [{"tambah": ["ada", "kosong"]}, {"tambah": ["ada"], "kurang": ["kosong"]}])
def test_a_calculation_with_a_blank_is_that_blank(way: Mapping[str, Any]) -> None:
    gap = blank()
    assert derived("hitung", way, {"ada": 5, "kosong": gap}) is gap


def test_the_sum_of_a_group_with_a_blank_is_that_blank_and_other_groups_have_theirs() -> None:
    gap = blank()
    rows = [{"jenis": "a", "hps": 1}, {"jenis": "b", "hps": gap}, {"jenis": "b", "hps": 2}]
    groups = derived("kelompok", {"dari": "daftar", "menurut": "jenis", "jumlah": {"hps": "hps"}}, {"daftar": rows})
    assert groups[0]["hps"] == 1
    assert groups[1]["hps"] is gap


def test_looking_at_a_missing_list_does_not_list_it_as_asked_for() -> None:
    """Only a template that prints what follows from it asks for it."""
    blanks = Blanks()
    gap = blanks.blank("isian.daftar", "hps")
    rows = blanks.rows("isian.daftar", "daftar", {"metode": gap, "hps": gap, "hasil": None})
    for way, how in {
        "saring": {"kolom": "metode", "selain": ["x"]},
        "jumlah": {"kolom": "hps"},
        "banyak": {},
        "kelompok": {"menurut": "metode", "jumlah": {"hps": "hps"}},
    }.items():
        derived(way, {"dari": "daftar", **how}, {"daftar": rows})
    assert blanks.paths() == ()


def test_what_follows_from_a_missing_list_is_a_blank_of_that_list() -> None:
    gap = blank("isian.daftar")
    rows = missing({"metode": gap, "hps": gap})
    assert derived("jumlah", {"dari": "daftar", "kolom": "hps"}, {"daftar": rows}) is gap
    assert derived("banyak", {"dari": "daftar"}, {"daftar": rows}).path == "isian.daftar"
    (group,) = derived("kelompok", {"dari": "daftar", "menurut": "metode", "jumlah": {"n": "hps"}}, {"daftar": rows})
    assert (group["nama"], group["banyak"].path, group["n"]) == (gap, "isian.daftar", gap)


def test_of_a_missing_list_the_rows_that_are_not_something_are_its_blank_row() -> None:
    rows = missing({"metode": blank("isian.daftar")})
    assert derived("saring", {"dari": "daftar", "kolom": "metode", "selain": ["x"]}, {"daftar": rows}) is rows
    for picked in ({"ada": True}, {"sama": ["x"]}):
        assert derived("saring", {"dari": "daftar", "kolom": "metode", **picked}, {"daftar": rows}) == []


# In papers


def test_the_estimate_adds_up(render: Render) -> None:
    case = full_case("persiapan-pengadaan")
    case["isian"]["hps"] |= {
        "rincian": [
            {"uraian": "satu", "volume": "1", "harga_satuan": 7_000, "jumlah": 7_000},
            {"uraian": "dua", "volume": "2", "harga_satuan": 1_500, "jumlah": 3_000},
        ],
        "keuntungan_overhead": 1_000,
        "ppn": 1_100,
    }
    text = text_of_paper(render(case), "hps")
    assert "Rp10.000,00" in text
    assert "Rp12.100,00" in text


def test_an_estimate_with_a_missing_amount_has_no_total(render: Render) -> None:
    case = full_case("persiapan-pengadaan")
    del case["isian"]["hps"]["rincian"][0]["jumlah"], case["isian"]["hps"]["rincian"][0]["harga_satuan"]
    estimate = paper(render(case), "hps")
    assert estimate.kosong == ("isian.hps.rincian[1].harga_satuan",)
    assert (
        whole_text(estimate.content).count("[harga satuan (sebelum PPN) ............]") == 4
    )  # also the row, its sum, the total


def test_an_amount_is_its_quantity_times_its_price_unless_it_is_typed(render: Render) -> None:
    case = full_case("persiapan-pengadaan")
    row = {"uraian": "Ahli struktur", "volume": "1,5 orang bulan", "harga_satuan": 30_000_000}
    case["isian"]["hps"]["rincian"] = [row, row | {"jumlah": 44_000_000}]
    text = text_of_paper(render(case), "hps")
    assert "Rp45.000.000,00" in text
    assert "Rp44.000.000,00" in text
    assert "Rp89.000.000,00" in text


def test_what_was_reviewed_is_reviewed_again_and_judged_anew(render: Render) -> None:
    case = full_case("persiapan-putaran")
    del case["isian"]["ba-reviu-dpp"][1]["butir_reviu"]
    minutes = paper(render(case), "ba-reviu-dpp", 2)
    assert "Kerangka acuan kerja dan spesifikasi teknis" in whole_text(minutes.content)
    assert "Sumber harga belum disebutkan" not in whole_text(minutes.content)
    assert highlighted(minutes.content) == ["[hasil reviu ............]"] * 2
    assert minutes.kosong == ("isian.ba-reviu-dpp[2].butir_reviu",)


def test_an_addendum_changes_what_was_proposed(render: Render) -> None:
    case = full_case("tender")
    del case["isian"]["adendum"]["perubahan"]
    assert "Mutu beton K-300" in text_of_paper(render(case, final=True), "adendum")
    del case["isian"]["usulan-perubahan"]["perubahan"]
    assert paper(render(case), "adendum").kosong == ("isian.usulan-perubahan.perubahan",)


def test_a_contract_is_worth_the_winning_price_and_ends_after_its_days(render: Render) -> None:
    case = full_case("kontrak")
    del case["isian"]["kontrak"]["nilai"], case["isian"]["kontrak"]["selesai"]
    case["isian"]["kontrak"] |= {"mulai": "2020-06-01", "masa_hari": 30}
    case["penyedia"][0]["penawaran"]["harga_negosiasi"] = 11_111_000_000
    order = text_of_paper(render(case), "spmk")
    assert "Rp11.111.000.000,00" in order
    assert "harus sudah selesai pada tanggal 30 Juni 2020" in order


def test_a_contract_for_goods_lists_those_of_the_estimate_and_one_for_works_does_not(render: Render) -> None:
    case = full_case("kontrak")
    del case["isian"]["kontrak"]["barang"]
    case["isian"]["hps"] = {"rincian": [{"uraian": "Ranjang pasien", "volume": "12,5 set", "harga_satuan": 1}]}
    for kind, listed in (("barang", True), ("konstruksi", False)):
        case["paket"]["jenis"] = kind
        contract = text_of_paper(render(case), "kontrak")
        assert ("Ranjang pasien" in contract and "12,5" in contract) is listed


def test_a_paper_asks_for_nothing_that_it_would_only_have_taken_over(render: Render) -> None:
    case = full_case("kontrak")
    del case["isian"]["kontrak"]["barang"]
    assert paper(render(case), "ba-pemeriksaan-hasil").kosong == ()


def test_what_is_handed_over_is_what_was_inspected(render: Render) -> None:
    case = full_case("kontrak")
    del case["isian"]["bast"]["hasil_pekerjaan"]
    assert "Utilitas (listrik dan pemipaan)" in text_of_paper(render(case, final=True), "bast")


def test_a_bundle_cites_the_estimate_and_an_attendance_list_names_the_committee(render: Render) -> None:
    case = full_case("persiapan-pengadaan")
    for bundle in case["isian"]["dok-persiapan-pengadaan"]:
        del bundle["isi_bundel"]
    case["isian"]["hps"]["nomor"] = "77/HPS/2020"
    case["isian"]["daftar-hadir"] = {"acara": "Reviu"}
    papers = render(case)
    assert "77/HPS/2020" in text_of_paper(papers, "dok-persiapan-pengadaan", 2)
    people = text_of_paper(papers, "daftar-hadir")
    assert all(member["nama"] in people for member in (case["pejabat"]["ppk"], *case["pejabat"]["pokja"]))


def test_a_second_inspection_names_the_first(render: Render) -> None:
    case = full_case("kontrak-putaran")
    case["isian"]["ba-pemeriksaan-hasil"][0] |= {"nomor": "12/BA/2020", "tanggal": "2020-11-02"}
    case["isian"]["ba-pemeriksaan-hasil"][1].pop("pemeriksaan_terdahulu", None)
    papers = render(case)
    assert "pemeriksaan terdahulu" not in text_of_paper(papers, "ba-pemeriksaan-hasil")
    named = "Berita acara pemeriksaan terdahulu Nomor 12/BA/2020 tanggal 2 November 2020"
    assert named in text_of_paper(papers, "ba-pemeriksaan-hasil", 2)


def test_a_report_counts_what_it_lists(render: Render) -> None:
    case = full_case("laporan-pemilihan")
    row = case["isian"]["laporan-pelaksanaan-pemilihan"][0]["daftar_paket"][0]
    packages = [
        row | {"metode": "Tender", "hps": 500, "hasil": 450},
        row | {"metode": "Seleksi", "hps": 300, "hasil": 320},
        {key: value for key, value in row.items() if key != "hasil"} | {"metode": "Tender", "hps": 100},
    ]
    case["isian"]["laporan-pelaksanaan-pemilihan"][0]["daftar_paket"] = packages
    text = text_of_paper(render(case), "laporan-pelaksanaan-pemilihan")
    assert "Rp600,00" in text  # the estimates of both tenders
    assert "Rp800,00" in text  # those of the two packages with a result
    assert "Rp770,00" in text
    assert "Rp30,00" in text  # saved; the package without a result does not count


# Declarations


Refused = Callable[[str, str, str], Problem]


@pytest.fixture
def refused(tmp_path: Path) -> Refused:
    """The one problem of the declared fields when a piece of a paper's declaration is replaced."""

    def refuse(name: str, old: str, new: str) -> Problem:
        shutil.copytree(
            Path(SHIPPED.fields.file).parent, tmp_path, ignore=shutil.ignore_patterns("*.docx"), dirs_exist_ok=True
        )
        file = tmp_path / "isian" / f"{name}.yaml"
        text = file.read_text(encoding="utf-8")
        assert text.count(old) == 1
        file.write_text(text.replace(old, new), encoding="utf-8")
        with pytest.raises(InputError) as error:
            read_fields(tmp_path)
        (problem,) = error.value.problems
        assert problem.file == str(file)
        return problem

    return refuse


REPORT = "laporan-pelaksanaan-pemilihan"
TOTAL = "nilai: sebelum_ppn + ppn}"


@pytest.mark.parametrize(
    ("name", "old", "new", "path", "said"),
    [
        ("hps", "{dari: rincian, kolom: jumlah}", "{dari: rincan, kolom: jumlah}",
         "turunan.jumlah_rincian.jumlah.dari", "`rincan` tidak dikenal. Mungkin maksudnya `rincian`"),
        ("hps", "{dari: rincian, kolom: jumlah}", "{dari: rincian, kolom: jumla}",
         "turunan.jumlah_rincian.jumlah.kolom", "`jumla` tidak dikenal. Mungkin maksudnya `jumlah`"),
        ("hps", "{dari: rincian, kolom: jumlah}", "{dari: rincian, kolom: uraian}",
         "turunan.jumlah_rincian.jumlah.kolom", "`uraian` bukan bilangan (seharusnya isian bertipe rupiah"),
        ("hps", "{dari: rincian, kolom: jumlah}", "{dari: ppn, kolom: jumlah}",
         "turunan.jumlah_rincian.jumlah.dari", "`ppn` bukan daftar"),
        ("hps", TOTAL, "hitung: {tambah: [sebelum_ppn, pnp]}}",
         "turunan.jumlah_seluruhnya.hitung.tambah", "`pnp` tidak dikenal. Mungkin maksudnya `ppn`"),
        ("hps", TOTAL, "hitung: {tambah: [sebelum_ppn, batas_akhir]}}",
         "turunan.jumlah_seluruhnya.hitung.tambah", "`batas_akhir` bukan bilangan"),
        ("hps", TOTAL, "hitung: {kurang: [jumlah_seluruhnya, ppn]}}",
         "turunan.jumlah_seluruhnya.hitung.kurang", "`jumlah_seluruhnya` tidak dikenal"),
        ("hps", "  jumlah_rincian: {", "  pagu: {judul: x, banyak: {dari: rincian}}\n  jumlah_rincian: {",
         "turunan.pagu", "`pagu` sudah menjadi nama lain. Pakai nama lain"),
        ("hps", TOTAL, "kosong: {}}",
         "turunan.jumlah_seluruhnya", "kunci `kosong` tidak dikenal"),
        ("hps", f", {TOTAL}", "}",
         "turunan.jumlah_seluruhnya", "tidak mengatakan bagaimana nilainya didapat (seharusnya tepat satu dari"),
        ("hps", "jumlah rincian, jumlah:", "jumlah rincian, banyak: {dari: rincian}, jumlah:",
         "turunan.jumlah_rincian", "memuat `jumlah` dan `banyak` sekaligus (seharusnya tepat satu dari nilai,"),
        (REPORT, "kolom: hasil, ada: true", "kolom: hasil",
         "turunan.paket_selesai.saring", "(seharusnya tepat satu dari ada, kosong, sama, selain, seperti)"),
        (REPORT, "menurut: metode", "menurut: metod",
         "turunan.rekap_metode.kelompok.menurut", "`metod` tidak dikenal. Mungkin maksudnya `metode`"),
        (REPORT, "menurut: metode, jumlah: {pagu: pagu,", "menurut: metode, jumlah: {pagu: pago,",
         "turunan.rekap_metode.kelompok.jumlah.pagu", "`pago` tidak dikenal. Mungkin maksudnya `pagu`"),
        ("ba-evaluasi", "penawar, kolom: penawaran.gugur", "penawar, kolom: penawaran.gugr",
         "turunan.penawar_gugur.saring.kolom", "`penawaran.gugr` tidak dikenal. Mungkin maksudnya `gugur`"),
        ("ba-evaluasi", "penawar, kolom: penawaran.gugur", "penawar, kolom: penawaran",
         "turunan.penawar_gugur.saring.kolom", "`penawaran` bukan satu nilai"),
        ("laporan-kinerja", "selain: [belum tercapai]", "selain: [belum tercapa]",
         "turunan.capaian_selesai.saring.selain", "`status` tidak pernah bernilai `belum tercapa` (seharusnya salah"),
    ],
)  # fmt: skip
def test_a_derived_value_that_looks_at_nothing_is_refused_with_its_file_and_path(
    name: str, old: str, new: str, path: str, said: str, refused: Refused
) -> None:
    problem = refused(name, old, new)
    assert problem.path.startswith(path)
    assert said in str(problem)


@pytest.mark.lama
def test_checking_tells_of_a_wrong_declaration_once(
    refused: Refused, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    problem = refused("hps", "{dari: rincian, kolom: jumlah}", "{dari: rincan, kolom: jumlah}")
    monkeypatch.setattr(TemplateFolder, "fields", property(lambda _: read_fields(tmp_path)))
    assert check_templates(SHIPPED) == [problem]
    monkeypatch.setattr(
        "pbj_rules.audit.checking.rules._find_rule_problems", lambda *_: []
    )  # the shipped rules are not at issue
    assert main(["check"]) == 2
    assert capsys.readouterr().err.splitlines() == [str(problem), "1 kesalahan."]


def test_a_name_that_reads_through_a_derived_value_counts_as_read() -> None:
    """So no field is called unused that a template shows only as part of a sum."""
    everything = read_through(SHIPPED.fields.papers[REPORT].derived, {"efisiensi", "rekap_jenis.nama"})
    assert {"hps_selesai", "paket_selesai.hasil", "daftar_paket.hasil", "daftar_paket.jenis"} <= everything
    assert "daftar_paket.metode" not in everything


def test_a_derived_field_says_what_it_follows_from() -> None:
    found = value_at(known_names(SHIPPED.fields, REPORT), "efisiensi")
    assert found is not None
    assert (found.kind, found.origin, found.title) == ("rupiah", "program", "efisiensi")
    assert found.key == "turunan dari hps_selesai, hasil_tanpa_hps, hasil_selesai"


@pytest.mark.parametrize(("amount", "rounded"), [(249, 2), (250, 3), (251, 3), (350, 4)])
def test_a_half_is_rounded_up(amount: int, rounded: int) -> None:
    assert derived("hitung", {"tambah": ["nilai"], "bagi": [100], "desimal": 0}, {"nilai": amount}) == rounded
