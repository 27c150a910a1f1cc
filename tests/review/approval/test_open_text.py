"""In every spelling, any day may take the place of a provisional one, and nothing else may."""

from datetime import date, timedelta
from functools import partial
from inspect import signature
from random import Random

import pytest

from pbj_rules.review.approval.open_text import OpenText, drop_marks
from pbj_rules.values.formatting import FILTERS, tanggal_pola
from pbj_rules.values.provisional import ProvisionalDay

# Only a letter's number has the Roman month, and that is open as a whole.
SPELLINGS = {name: spell for name, spell in FILTERS.items() if [*signature(spell).parameters] == ["day"]}
del SPELLINGS["bulan_romawi"]
SPELLINGS["pola"] = partial(tanggal_pola, pola="ddd, d MMM yy")


def reads_as(then, marked):
    now = drop_marks(marked)
    return OpenText(now, {now: marked}, ["027/5/V/2027"], ["027/[nomor ............]/IV/2027"]).fill(then) == now


@pytest.mark.parametrize("name", SPELLINGS)
def test_only_the_provisional_day_may_differ(name):
    spell, random = SPELLINGS[name], Random(name)
    for offset in range(0, 400, 3):
        day = date(2026, 12, 1) + timedelta(offset)
        other = day + timedelta(random.randint(-40, 40))
        marked = f"Selama 7 hari sejak {spell(ProvisionalDay.fromordinal(day.toordinal()))}, Nomor 027/5/V/2027."
        then = f"Selama 7 hari sejak {spell(other)}, Nomor 027/[nomor ............]/IV/2027."
        assert reads_as(then, marked), then
        assert reads_as(then.replace(spell(other).join(("sejak ", ",")), "sejak [tanggal ............],"), marked)
        assert not reads_as(then.replace("7 hari", "8 hari"), marked)
        assert not reads_as(then.replace(", Nomor", " atau 7 hari, Nomor"), marked)
        assert not reads_as(then.replace("[nomor ............]", "4"), marked)
        assert reads_as(then, drop_marks(marked)) is (spell(other) == spell(day))


def test_rows_may_change_places_with_their_days_but_cells_may_not():
    day = FILTERS["tanggal_panjang"](ProvisionalDay(2027, 5, 3))
    rows = [["HPS", day, "Rp10"], ["SK", day, "Rp20"]]
    now = "Lampiran\n1.\nHPS\n3 Mei 2027\nRp10\n2.\nSK\n3 Mei 2027\nRp20"
    text = OpenText(now, {drop_marks(day): day}, [], [], rows)
    assert text.fill("Lampiran\n1.\nSK\n4 Mei 2027\nRp20\n2.\nHPS\n7 Mei 2027\nRp10") == now
    assert text.fill("Lampiran\n1.\nSK\n4 Mei 2027\nRp10\n2.\nHPS\n7 Mei 2027\nRp20") != now
    assert text.fill("Lain\n1.\nSK\n4 Mei 2027\nRp20\n2.\nHPS\n7 Mei 2027\nRp10") != now
