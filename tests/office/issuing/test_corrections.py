"""What a correction changes, and what waits for it."""

import pytest
from attrs import evolve

from pbj_rules import InputError, with_values
from pbj_rules.documents.fields.levels import Level
from pbj_rules.office.issuing.doubts import CHANGED, NEW_TERMS, Viewer
from tests.office.issuing.cases import (
    CATALOGUE,
    ORDER,
    PRICE,
    begin_correction,
    find_doubts,
    issue_first,
    load,
    pass_gate,
    purchase,
)
from tests.support.answering import plan_answers, refuse


def test_a_new_paper_waits_for_the_correction_of_a_paper_that_it_would_contradict(kept):
    (order,) = issue_first(kept, purchase(), ORDER)
    changed = with_values(
        purchase(), {f"isian.{ORDER}.tanggal": "2026-10-05", "isian.bast-pembelian.tanggal": "2026-10-05"}
    )
    with pytest.raises(InputError, match=f"bertentangan dengan `{ORDER}` nomor {order.number}") as refusal:
        pass_gate(kept, changed, "bast-pembelian")
    assert [one.kode for one in refusal.value.problems] == ["koreksi-tertunda"]
    papers = pass_gate(kept, begin_correction(changed, order), ORDER, "bast-pembelian")
    assert [one.id for one in papers] == [ORDER, "bast-pembelian"]


def test_a_new_paper_asks_and_says_that_it_follows_the_issued_value(kept):
    (order,) = issue_first(kept, purchase(), ORDER)
    case = with_values(purchase(), {"penyedia[1].nama": "CV Contoh Meubel"})
    (problem,) = refuse(lambda: pass_gate(kept, case, "bast-pembelian"))
    assert problem.path.startswith("alasan.mengikuti-yang-terbit-k")
    (paper,) = pass_gate(kept, with_values(case, plan_answers([problem])), "bast-pembelian")
    assert f"mengikuti `{ORDER}` nomor {order.number} seperti ketika terbit" in paper.catatan


def test_an_amount_that_changes_by_one_rupiah_is_confirmed(kept):
    issued = issue_first(kept, purchase(), ORDER)

    def correct(price, **subject):
        case = begin_correction(purchase(), issued[0], {PRICE: price})
        return find_doubts(CHANGED, case, ORDER, issued=issued, **subject)

    assert correct(4_000_000) == []
    for price, printed in ((3_999_999, "Rp3.999.999,00"), (4_000_001, "Rp4.000.001,00")):
        (doubt,) = correct(price)
        assert doubt.level is Level.ASK
        assert f"dari Rp4.000.000,00 menjadi {printed}" in doubt.text
    (secret,) = correct(4_000_001, viewer=Viewer(hides=lambda place: "rincian" in place))
    assert secret.level is Level.ASK
    assert "4.000" not in secret.text


def test_a_settled_value_that_is_no_money_is_only_noted(kept):
    case = with_values(purchase(), {"isian.jadwal": {}, f"isian.{ORDER}.tanggal": None})
    issued = issue_first(kept, case, ORDER)
    corrected = begin_correction(case, issued[0], {f"isian.{ORDER}.tanggal": "2026-10-08"})
    (doubt,) = find_doubts(CHANGED, corrected, ORDER, issued=issued)
    assert doubt.level is Level.NOTE
    assert doubt.text == "Koreksi ini mengubah tanggal dari 9 Oktober 2026 menjadi 8 Oktober 2026"


def forget(issued, entry):
    """Return a contract's record as a release would have left it that did not read an entry."""
    stated, settled = dict(issued.values.stated), dict(issued.values.settled)
    del stated[f"isian.kontrak[1].{entry}"]
    settled.pop(f"isian.kontrak[1].{entry}", None)
    return evolve(issued, values=evolve(issued.values, stated=stated, settled=settled))


@pytest.mark.parametrize(
    ("sample", "paper", "entry", "cited"),
    [
        (CATALOGUE, "surat-pesanan", "edisi_syarat", []),
        (
            "pengadaan-langsung/spk-lengkap-konstruksi-diulang",
            "spk",
            "umur_konstruksi_tahun",
            ["undangan-langsung", "ba-hasil-langsung"],
        ),
    ],
)
def test_only_correcting_an_older_contract_replaces_its_terms(kept, sample, paper, entry, cited):
    case = load(sample, {f"isian.{one}[2].nomor": f"2/{one}" for one in cited})
    (current,) = issue_first(kept, case, paper)
    older, corrected = forget(current, entry), begin_correction(case, current)
    (doubt,) = find_doubts(NEW_TERMS, corrected, paper, issued=[older])
    assert (doubt.level, doubt.papers) == (Level.ASK, (paper,))
    assert find_doubts(NEW_TERMS, corrected, paper, issued=[current]) == []
    assert find_doubts(NEW_TERMS, case, paper, issued=[older]) == []
