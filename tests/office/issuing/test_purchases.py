"""The doubts that need the store: an overdrawn plan line, and a supplier who was typed over."""

import pytest

from pbj_rules import with_values
from pbj_rules.documents.fields.levels import Level
from pbj_rules.office.issuing.doubts import OVERDRAFT, SUPPLIER, Viewer
from tests.office.issuing.cases import (
    ORDER,
    PRICE,
    begin_correction,
    find_doubts,
    issue_first,
    pass_gate,
    purchase,
    save,
)
from tests.support.answering import plan_answers, refuse


@pytest.fixture
def line(kept):
    """A plan line of Rp10 million."""
    return save(kept, purchase(name="rencana")).id


def draw(kept, line, case):
    stored = save(kept, case)
    kept.purchases.add(stored.id, line, case["kasus"], "sidik")
    return stored


def find_overdraft(kept, line, case):
    doubts = find_doubts(OVERDRAFT, case, ORDER, kept=kept, stored=draw(kept, line, case), line=line)
    return [(one.level, one.text.partition(". Bila")[0]) for one in doubts]


@pytest.mark.parametrize(
    ("price", "doubts"),
    [
        (3_999_999, []),
        (4_000_000, []),
        (4_000_001, [(Level.ASK, "Belanja Rp4.000.001,00 melebihi sisa rencana, Rp4.000.000,00")]),
    ],
)
def test_the_rest_of_a_line_may_be_spent_to_the_rupiah(kept, line, price, doubts):
    draw(kept, line, purchase(6_000_000, "pertama"))
    assert find_overdraft(kept, line, purchase(price)) == doubts


@pytest.mark.parametrize(("state", "is_overdrawn"), [("dibatalkan", False), ("diarsipkan", True)])
def test_only_a_cancelled_purchase_frees_its_amount(kept, line, state, is_overdrawn):
    kept.cases.set_closed(draw(kept, line, purchase(6_000_000, "pertama")), state)
    assert bool(find_overdraft(kept, line, purchase(6_000_000))) is is_overdrawn


def test_a_paid_purchase_counts_with_its_receipt_and_not_its_order(kept, line):
    discount = {"isian.kuitansi.jumlah_pembayaran": 5_000_000, "alasan.kuitansi-bukan-nilai-pesanan": "Potongan harga"}
    paid = with_values(purchase(6_000_000, "pertama"), discount)
    draw(kept, line, paid)
    pass_gate(kept, paid, ORDER, "bast-pembelian", "kuitansi")
    doubts = find_overdraft(kept, line, purchase(5_000_001))
    assert doubts == [(Level.ASK, "Belanja Rp5.000.001,00 melebihi sisa rencana, Rp5.000.000,00")]


def test_an_overdraft_is_justified_once_unless_its_amount_rises(kept, line):
    draw(kept, line, purchase(7_000_000, "pertama"))
    case = purchase(4_000_000)
    stored = draw(kept, line, case)
    (problem,) = refuse(lambda: pass_gate(kept, case, ORDER))
    assert "melebihi sisa rencana" in problem.message
    assert not kept.numbers.issued_in(stored.id)

    case = with_values(case, plan_answers([problem], "Pagu direvisi"))
    pass_gate(kept, case, ORDER)
    assert kept.cases.history(stored.id)[0].reason.endswith("Rp3.000.000,00. Alasan: Pagu direvisi")
    issued = kept.numbers.issued_in(stored.id)
    for price, count in ((3_999_999, 0), (4_000_000, 0), (4_000_001, 1)):
        corrected = begin_correction(case, issued[0], {PRICE: price})
        assert (
            len(find_doubts(OVERDRAFT, corrected, ORDER, issued=issued, kept=kept, stored=stored, line=line)) == count
        )


def rename(kept, name, values=None, **subject):
    case = with_values(purchase(), {"penyedia[1].nama": name, **(values or {})})
    return find_doubts(SUPPLIER, case, "kuitansi", kept=kept, stored=save(kept, case), **subject)


def test_another_name_is_doubted_while_the_npwp_stays(kept):
    issue_first(kept, purchase(), ORDER)
    (doubt,) = rename(kept, "Warung Lain")
    assert (doubt.level, doubt.papers) == (Level.ASK, ("kuitansi",))
    assert (
        "“Warung Lain”, tetapi NPWP 00.222.333.4-735.000, alamat, dan wakil masih milik “CV Contoh Mebel”" in doubt.text
    )
    assert rename(kept, "Warung Lain", viewer=Viewer(hides=lambda place: place == "penyedia[1].nama")) == []
    npwp = {"penyedia[1].npwp": "00.555.666.7-735.000"}
    assert "tetapi alamat dan wakil masih milik" in rename(kept, "Warung Lain", npwp)[0].text
    assert rename(kept, "Warung Lain", npwp | {"penyedia[1].alamat": "Halong", "penyedia[1].wakil.nama": "Umar"}) == []


def test_a_rename_needs_a_reason_of_its_own_however_few_letters_differ(kept):
    issue_first(kept, with_values(purchase(), {"penyedia[1].nama": "CV Contoh Mebel Jaya"}), ORDER)
    keys = set()
    for name in ("CV Contoh Mebel Jati", "CV Contoh Mebel Jitu", "CV Contoh Mebel Elok"):
        (doubt,) = rename(kept, name)
        assert (doubt.level, doubt.takes_tick) == (Level.ASK, False)
        keys.add(doubt.key)
    assert len(keys) == 3


def test_a_rename_is_doubted_before_any_paper_is_issued(kept):
    save(kept, purchase())
    (doubt,) = rename(kept, "Warung Lain")
    assert "saran" not in doubt.text  # the office has no such firm to suggest
