"""One change by paths gives one result, whatever the order of its keys."""

from copy import deepcopy
from itertools import permutations
from random import Random

import pytest

from pbj_rules import InputError
from pbj_rules.inputs.places import flatten_merge_patch, list_dropped, with_values

FILE = {"p": [{"n": "A", "x": [1, 2, 3]}, {"n": "B", "x": [4, 5, 6]}, {"n": "C"}], "o": {"a": 1, "b": {"c": 2}}}


def list_orders(values):
    return [dict(order) for order in permutations(values.items())]


@pytest.mark.parametrize(
    ("values", "changed"),
    [
        ({"p[1]": None, "p[2]": None}, {"p": [{"n": "C"}]}),
        (
            {"p[1]": None, "p[2].x[1]": None, "p[2].x[3]": 7, "p[4].n": "D", "p[5]": {"n": "E"}},
            {"p": [{"n": "B", "x": [5, 7]}, {"n": "C"}, {"n": "D"}, {"n": "E"}]},
        ),
        ({"p[1]": None, "p[1].x[2]": None, "p[2]": None}, {"p": [{"n": "C"}]}),
        ({"o": {"a": 2, "b": 1}, "o.d": 4, "o.a": 3, "o.b": None}, {"o": {"a": 3, "d": 4}}),
        ({"o.a": 5, "o[2].a": 6}, {"o": [{"a": 5, "b": {"c": 2}}, {"a": 6}]}),
        ({"p": None, "p[1].n": "Y", "o": [], "o[1]": {"z": 1}}, {"p": [{"n": "Y"}], "o": [{"z": 1}]}),
        ({"q": [], "q[2]": "b", "q[1]": "a"}, {"q": ["a", "b"]}),
    ],
)
def test_indexes_refer_to_the_case_as_it_was(values, changed):
    before = deepcopy((FILE, values))
    for order in list_orders(values):
        assert with_values(FILE, order) == FILE | changed
    assert (FILE, values) == before


@pytest.mark.parametrize(
    "values",
    [
        {"p[2]": None, "p[2].n": "Z"},
        {"o[1]": None, "o.a": 2},
        {"o.a": 2, "o[1].a": 3},
        {"o.a": 2, "o.a.b": 3},
        {"p": [{"n": "Y"}, {"n": "Z"}], "p[2].gugur": "B kalah"},
    ],
)
def test_contradicting_keys_are_refused(values):
    for order in list_orders(values):
        with pytest.raises(InputError) as refused:
            with_values(FILE, order)
        assert [one.kode for one in refused.value.problems] == ["perubahan-bertentangan"]


@pytest.mark.parametrize(
    "values", [{"p[4]": None}, {"p": None, "p[4].n": "Z"}, {"p[5].n": "E"}, {"p[1]": None, "p[5].n": "E"}]
)
def test_a_row_that_never_was_is_refused(values):
    with pytest.raises(InputError, match="tidak sepanjang itu"):
        with_values(FILE, values)


def test_random_changes_hit_the_rows_that_they_name():
    random = Random(1)
    for _ in range(200):
        rows = [{"n": number} for number in range(random.randint(2, 8))]
        acts = [random.choice(("keep", "edit", "remove")) for _ in rows] + ["edit"] * random.randint(0, 3)
        values = [(f"p[{at}]", None) for at, act in enumerate(acts, 1) if act == "remove"]
        values += [(f"p[{at}].e", at) for at, act in enumerate(acts, 1) if act == "edit"]
        random.shuffle(values)
        wanted = [
            (rows[at] if at < len(rows) else {}) | ({"e": at + 1} if act == "edit" else {})
            for at, act in enumerate(acts)
            if act != "remove"
        ]
        assert with_values({"p": rows}, dict(values)) == {"p": wanted}


@pytest.mark.parametrize(
    ("patch", "changed"),
    [
        ({"o": {"a": None, "b": {"d": 3}}}, {"o": {"b": {"c": 2, "d": 3}}}),
        ({"o": {"b": {}}}, {}),
        ({"o": {"a": {"x": 1}, "b": 5}}, {"o": {"a": {"x": 1}, "b": 5}}),
        ({"p": [{"n": "Z"}]}, {"p": [{"n": "Z"}]}),
        ({"p": {"n": "Z", "x": None}}, {"p": {"n": "Z"}}),
        ({"q": {"r": {"s": None}}, "t": None}, {"q": {"r": {}}}),
    ],
)
def test_merge_patch_follows_rfc_7386(patch, changed):
    assert with_values(FILE, flatten_merge_patch(FILE, patch)) == FILE | changed


def test_merge_patch_takes_no_paths():
    with pytest.raises(InputError, match="objek bersarang"):
        flatten_merge_patch(FILE, {"o.a": 2})


@pytest.mark.parametrize(
    ("values", "dropped"),
    [
        ({"o": {"a": 0}}, {"o": ["o.b.c"]}),
        ({"o": {}, "o.b.c": 3}, {"o": ["o.a"]}),
        ({"o": [{"a": 1, "b": {"c": False}}]}, {}),
        ({"p[1]": None, "p[3]": {"m": 1}}, {"p[3]": ["p[3].n"]}),
        ({"o": None, "p[1].x": [1], "q": {"a": 1}}, {}),
    ],
)
def test_dropped_places_are_listed(values, dropped):
    assert list_dropped(FILE, values) == dropped
