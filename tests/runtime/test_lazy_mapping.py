import pickle

from pbj_rules.runtime.lazy_mapping import LazyMapping


def test_round_trips_keep_order_and_identity():
    mapping = LazyMapping({"a": [1], "b": [2]})
    for _ in range(2):
        mapping = pickle.loads(pickle.dumps(mapping))
        assert mapping["b"] is mapping["b"]
    assert list(mapping.items()) == [("a", [1]), ("b", [2])]
    assert (len(mapping), "a" in mapping, mapping.get("c")) == (2, True, None)
