"""A paper's key, its name and its place lead to each other."""

import pytest

from pbj_rules.inputs.paper_keys import PaperKey, find_paper, parse_place


def test_key_spells_its_name_and_place_with_the_position():
    assert (PaperKey("sppbj").name, PaperKey("sppbj").place) == ("sppbj.1", "isian.sppbj[1]")
    assert (PaperKey("sppbj", 2).name, PaperKey("sppbj", 2).place) == ("sppbj.2", "isian.sppbj[2]")


def test_key_finds_what_was_stored_under_a_plain_tuple():
    assert {("sppbj", 2): "stored"}[PaperKey("sppbj", 2)] == "stored"


def test_name_without_a_position_is_the_first_paper():
    assert PaperKey.from_name("sppbj") == PaperKey("sppbj", 1)


@pytest.mark.parametrize("key", [PaperKey("hps"), PaperKey("ba-pembayaran", 12), PaperKey("surat-2", 999_999)])
def test_name_and_place_lead_back_to_the_key(key):
    assert PaperKey.from_name(key.name) == key
    assert find_paper(key.place) == key


@pytest.mark.parametrize(
    "name",
    ["", ".2", "hps.", "hps.0", "hps.02", "hps.-1", "hps.dua", "hps.2 ", "hps.2\n", "hps.²", "hps.٢", "hps.1000000"],
)
def test_odd_name_is_kept_whole_so_that_it_names_no_real_paper(name):
    assert PaperKey.from_name(name) == PaperKey(name, 1)


@pytest.mark.parametrize(
    ("place", "key", "prefix", "entry", "has_position"),
    [
        ("isian.hps", ("hps", 1), "isian.hps", "", False),
        ("isian.hps[1]", ("hps", 1), "isian.hps[1]", "", True),
        ("isian.hps.rincian[2].volume", ("hps", 1), "isian.hps", "rincian[2].volume", False),
        ("isian.sk-pokja[12].koreksi.nomor", ("sk-pokja", 12), "isian.sk-pokja[12]", "koreksi.nomor", True),
    ],
)
def test_place_is_taken_apart(place, key, prefix, entry, has_position):
    parsed = parse_place(place)
    assert (parsed.key, parsed.prefix, parsed.entry, parsed.has_position) == (key, prefix, entry, has_position)


@pytest.mark.parametrize("place", ["", "isian", "isian.", "isian.[1]", "isian[1].hps", "paket.hps", "paket.isian.hps"])
def test_place_outside_the_papers_has_no_paper(place):
    assert parse_place(place) is None
    assert find_paper(place) is None


@pytest.mark.parametrize("position", ["[]", "[-1]", "[dua]", "[٢]", "[2", pytest.param(f"[{'9' * 5000}]", id="long")])
def test_odd_position_is_not_read_as_a_number(position):
    place = f"isian.hps{position}.nomor"
    assert not parse_place(place).has_position
    assert find_paper(place, "nomor") is None


@pytest.mark.parametrize(
    ("place", "entry", "key"),
    [
        ("isian.sppbj[2].nomor", "nomor", ("sppbj", 2)),
        ("isian.sppbj[2].koreksi.nomor", "nomor", None),
        ("isian.sppbj[2].koreksi.nomor", "koreksi", None),
        ("isian.sppbj[2].nomor", "", None),
        ("isian.sppbj[2]", "", ("sppbj", 2)),
    ],
)
def test_entry_must_match_whole(place, entry, key):
    assert find_paper(place, entry) == key
