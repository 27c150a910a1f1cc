"""Marking the words that differ."""

from pbj_rules.engine.explanation.marking import marked


def test_a_changed_number_is_marked_although_the_legal_basis_repeats_it():
    pieces = marked("jumlah paling sedikit 3 (tiga)", "jumlah paling sedikit 2 (dua) menurut Pasal 3 Perbup")
    assert "".join(changed for _, changed in pieces) == "3 (tiga)"
