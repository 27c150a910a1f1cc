"""The names of the marks that a store can bear. They stand apart, so that a run can ask without importing the store."""

from typing import Final

EARLIER_SERIES: Final = "deret-lama"  # a release up to 0.11.0 began its series
OWN_LETTERHEAD: Final = "kop-sendiri"  # it has issued under another letterhead than the example's
MOVED_TO: Final = "pindah-ke"  # its value names the store in which the office went on
