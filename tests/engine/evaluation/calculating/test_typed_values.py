"""A typed value stands in for a calculation only where that has no value."""

import pytest

from tests.engine.evaluation.calculating.procedures import (
    build_case,
    build_sop,
    declare,
    get_results,
    list_awaited,
    load_procedure,
)

SHARE = "Rp900 dibagi orang"


def build_loop(name, results):
    """Return an SOP that calculates again for as long as `ulang` is answered with yes."""
    sop = build_sop(name, results)
    branches = [
        {"aturan": f"{name}-lagi", "nilai": "lagi", "jika": "ulang = ya", "lanjut": "1"},
        {"aturan": f"{name}-cukup", "nilai": "cukup", "jika": "ulang = tidak"},
    ]
    decision = {"id": f"{name}-ulang", "judul": "Ulang", "cabang": branches}
    sop["baris"].append({"label": "2", "kegiatan": "Mengulang", "keputusan": [decision]})
    return sop


@pytest.fixture(scope="module")
def sharing(tmp_path_factory):
    facts = [declare("orang", "jumlah"), declare("ulang", "ya-tidak"), declare("bagian", "rupiah", SHARE)]
    facts.append(declare("ganda", "rupiah", "bagian kali 2"))
    sops = [
        build_sop("hitung", {"x": "ganda"}, "ganda > 0"),
        build_sop("langsung", {"x": SHARE}),
        build_loop("putar", {"x": "bagian"}),
        build_loop("putar-hasil", {"x": SHARE}),
    ]
    return load_procedure(tmp_path_factory.mktemp("aturan"), fakta=facts, sop=sops)


def test_inputs_win_and_a_typed_value_warns_if_it_differs_or_stands_in_for_them(sharing):
    for sop, answers, expected, warned in [
        ("hitung", {"orang": 3, "bagian": 300}, 600, None),
        ("hitung", {"orang": 3, "bagian": 0}, 600, "`bagian`"),
        ("hitung", {"orang": 3, "ganda": 5}, 600, "`ganda`"),
        ("hitung", {"bagian": 7}, 14, None),
        ("hitung", {"orang": 0, "bagian": 7}, 14, "`bagian` dipakai sebagai ganti"),
        ("hitung", {"ganda": 7}, 7, None),
        ("langsung", {"orang": 3, "hasil-langsung-ya-x": 5}, 300, "`hasil-langsung-ya-x`"),
        ("langsung", {"orang": 0, "hasil-langsung-ya-x": 0}, 0, "`hasil-langsung-ya-x` dipakai sebagai ganti"),
    ]:
        case = build_case(sop, fakta=answers)
        result = sharing.evaluate(case)
        assert get_results(result) == {"x": expected}, answers
        assert sharing.decide(sop, case).hasil == {"x": expected}, answers
        if warned is None:
            assert result.peringatan == (), answers
        else:
            assert warned in " ".join(result.peringatan), answers


def test_decide_also_warns_of_a_typed_value_that_differs(sharing):
    decision = sharing.decide("hitung", build_case(fakta={"orang": 3, "bagian": 1}))
    assert "`bagian`" in " ".join(decision.peringatan or ())


@pytest.mark.parametrize(
    ("sop", "awaited", "expected"), [("hitung", "bagian", 14), ("langsung", "hasil-langsung-ya-x", 7)]
)
def test_a_case_asks_for_the_inputs_and_then_for_what_they_do_not_give(sop, awaited, expected, sharing):
    case = build_case(sop)
    assert list_awaited(sharing.evaluate(case)) == ["orang"]
    case = sharing.answer(case, "orang", 0)
    result = sharing.evaluate(case)
    assert list_awaited(result) == [awaited]
    assert "bernilai nol" in " ".join(result.peringatan)
    assert get_results(sharing.evaluate(sharing.answer(case, awaited, 7))) == {"x": expected}


@pytest.mark.parametrize(("sop", "awaited"), [("putar", "bagian"), ("putar-hasil", "hasil-putar-hasil-ya-x")])
@pytest.mark.parametrize("people", [(0, 0, 3), (3, 0, 9), (0, 3, 0)], ids=str)
def test_an_answer_in_a_loop_counts_for_its_own_visit(sop, awaited, people, sharing):
    case = build_case(sop)
    expected = []
    for visit, number in enumerate(people, 1):
        case = sharing.answer(case, "orang", number)
        if number == 0:
            case = sharing.answer(case, awaited, visit)
        expected.append(900 // number if number else visit)
        case = sharing.answer(case, "ulang", visit < len(people))
    result = sharing.evaluate(case)
    assert [decision.hasil["x"] for decision in result.keputusan if decision.id == sop] == expected
    assert result.menunggu == ()
    (warning,) = result.peringatan
    assert f"`{awaited}` dipakai sebagai ganti" in warning
