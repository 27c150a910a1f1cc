"""Every spelling of a tax number gives the same digits; a damaged one gives none."""

import pytest

from pbj_rules.values.npwp import parse_mask, parse_npwp, restore_npwp

SPELLINGS = (
    "02.222.333.4-735.000", "02 222 333 4 735 000", "022223334735000", "0022223334735000", "0022 2233 3473 5000",
    "22223334735000", "22223334735000.0", "22223334735000,00", "022223334735000.0", "'022223334735000",
    '="022223334735000"', "0022223334735000000000", "22223334735000000001", "0022223334735000-000001",
    "22 223 334 735 000",
    "2.2223334735000E+13", "22.223.334.735.000", "NPWP: 02.222.333.4\u2013735.000", "\u00a0022223334735000\u200b",
)  # fmt: skip


@pytest.mark.parametrize("written", SPELLINGS)
def test_spellings_of_one_npwp(written):
    assert parse_npwp(written) == parse_npwp(restore_npwp(written)) == "0022223334735000"
    assert sum(map(str.isdecimal, restore_npwp(written))) in (15, 16)


@pytest.mark.parametrize(
    "written", ["", "N/A", "-", "123", "2.22233E+13", "02.222.333.4-735.00", "02222333473500", "O22223334735000"]
)
def test_damaged_npwp_is_not_guessed(written):
    assert parse_mask(written) is None
    assert restore_npwp(written) == written


@pytest.mark.parametrize("written", ["**.***.222.*-*35.***", "XX.xxx.222.x-x35.xxx", "•••••222••35•••"])
def test_masked_npwp_keeps_its_positions(written):
    assert (parse_npwp(written), parse_mask(written)) == (None, "0*****222**35***")
