"""Signed reviews stay with their package, with what they rested on."""

from __future__ import annotations

from datetime import UTC, datetime

from pbj_rules import Case
from pbj_rules.store import SignOff, Store


def test_signed_reviews_of_a_package_are_kept_the_latest_first(store: Store) -> None:
    when = datetime(2020, 4, 1, 9, 30, tzinfo=UTC)
    basis = {"fakta": {"jumlah_peserta": "5"}, "templat": {"bapp.docx": "ab12"}}
    returned = SignOff("Hukum Contoh", when, False, "HPS belum bertanggal", basis)
    agreed = SignOff("Hukum Contoh", when, True, "", basis)
    with store.writing() as kept:
        one, other = (
            kept.cases.begin(Case(kasus=name, sop="prakualifikasi", tanggal=when.date()), "Staf Contoh", when).id
            for name in "ab"
        )
        for signed in (returned, agreed):
            kept.signoffs.add(one, signed)
    with store.reading() as kept:
        assert kept.signoffs.of(one) == (agreed, returned)
        assert kept.signoffs.of(other) == ()
