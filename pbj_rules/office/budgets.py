"""The doubt about a pagu that is too small to be in rupiah."""

from __future__ import annotations

from typing import Final

BUDGET: Final = "paket.pagu"
SMALLEST_BUDGET: Final = 10_000  # below it, the amount is more likely in thousands or millions
SMALL_BUDGET_WARNING: Final = (
    f"{BUDGET}: pagu di bawah Rp10.000: apakah angkanya dalam ribuan, jutaan, atau miliaran rupiah? "
    "Bila ya, tulis jumlah penuhnya"
)
