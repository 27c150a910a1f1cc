"""The largest bill of quantities that a case may hold fits the sandbox's budget."""

import pytest

from pbj_rules import InputError, with_values
from pbj_rules.documents import verify_paper
from pbj_rules.documents.fields.declared import MAX_ROWS
from tests.documents.papers.samples import load_sample, open_office
from tests.documents.reading_word import whole_text


def render_estimate(count):
    items = [
        {"uraian": f"Butir pekerjaan {number}", "volume": "2 m3", "harga_satuan": 50_000 + number}
        for number in range(1, count + 1)
    ]
    case = with_values(load_sample("spk-lengkap-barang"), {"isian.hps.rincian": items})
    (estimate,) = open_office().render(case, only=["hps"])
    return estimate


def test_the_largest_bill_prints_every_item():
    estimate = render_estimate(MAX_ROWS)
    assert whole_text(estimate.content).count("Butir pekerjaan") == MAX_ROWS
    assert verify_paper(estimate.content).putusan == "asli"


def test_one_more_item_is_refused():
    with pytest.raises(InputError, match=r"paling banyak 1\.?000"):
        render_estimate(MAX_ROWS + 1)
