"""Draws expressions over signed decimals and percentages, with their exact values. Nothing here uses the product."""

import math
from fractions import Fraction

from tests.engine.evaluation.calculating.random_expressions import (
    OPEN,
    PRODUCT,
    SINGLE,
    SUM,
    Drawer,
    Drawn,
    NoValueError,
    enclose,
    join,
    name_value,
    read,
)

LITERALS = {
    "rupiah": {"Rp999": "999", "Rp150.000,05": "150000.05", "-Rp2.500": "-2500", "-Rp0,05": "-0.05"},
    "bilangan": {"12,5": "12.5", "-3": "-3", "1,125": "1.125", "-0,0007": "-0.0007", "7": "7"},
    "persen": {"80%": "0.8", "1,75%": "0.0175", "-2,5%": "-0.025", "33,333%": "0.33333"},
}
COLUMNS = {"rupiah": "harga", "bilangan": "liter", "persen": "susut"}
PRODUCTS = {
    "rupiah": [
        ("rupiah", "kali", "bilangan"),
        ("bilangan", "kali", "rupiah"),
        ("rupiah", "kali", "persen"),
        ("rupiah", "dibagi", "bilangan"),
        ("rupiah", "dibagi", "persen"),
    ],
    "bilangan": [("bilangan", "kali", "bilangan"), ("bilangan", "dibagi", "bilangan"), ("rupiah", "dibagi", "rupiah")],
    "persen": [("persen", "kali", "persen")],
}


def round_exactly(exact, kind, rounding=None):
    """Return a value as a fact holds it: 80% as 80, and a half away from zero."""
    if kind == "persen":
        exact *= 100
    if rounding == "ke-atas":
        return Fraction(math.ceil(exact))
    if rounding == "ke-bawah":
        return Fraction(math.floor(exact))
    step = Fraction(1, 10**10)
    if rounding == "terdekat":
        step = Fraction(1)
    elif kind == "rupiah":
        step = Fraction(1, 100)
    size = math.floor(abs(exact) / step + Fraction(1, 2)) * step
    return -size if exact < 0 else size


def draw_name(name, kind):
    if kind == "persen":
        return Drawn(name, SINGLE, lambda values: Fraction(read(values, name)) / 100)
    return name_value(name)


class SignedDrawer(Drawer):
    """``names``: what may be read, by `rupiah`, `bilangan` and `persen`."""

    def draw_value(self, kind):
        if self.random.random() < 0.7:
            return draw_name(self.random.choice(self.names[kind]), kind)
        written = self.random.choice(list(LITERALS[kind]))
        return Drawn(written, SINGLE, lambda _: Fraction(LITERALS[kind][written]))

    def draw_product(self, kind, depth):
        left, word, right = self.random.choice(PRODUCTS[kind])
        return join(self.draw(left, depth - 1), word, self.draw_part(right, depth))

    def draw_share(self, kind, depth):
        share = self.draw_value("persen")
        whole = self.draw(kind, depth - 1)
        if kind == "persen" or self.random.random() < 0.5:
            product = join(share, "kali", whole)
            return Drawn(f"{share.text} dari {enclose(whole, SINGLE)}", PRODUCT, product.compute)
        everything = Drawn(self.random.choice(["1", "100%"]), SINGLE, lambda _: Fraction(1))
        factor = join(everything, self.random.choice(["+", "dikurangi"]), share)
        return join(whole, self.random.choice(["kali", "dibagi"]), factor)

    def draw_total(self, kind, depth):
        word = self.random.choice(["jumlah", "jumlah", "terkecil", "terbesar"])
        names = {}
        for sort, column in COLUMNS.items():
            names[sort] = [f"b.{column}"]
        term = SignedDrawer(self.random, names).draw_part(kind, depth)

        def compute(values):
            terms = []
            for row in values["butir"]:
                cells = {f"b.{column}": cell for column, cell in row.items()}
                terms.append(term.compute(cells))
            if word == "jumlah":
                return sum(terms, Fraction(0))
            if not terms:
                raise NoValueError
            return min(terms) if word == "terkecil" else max(terms)

        return Drawn(f"{word} {enclose(term, SUM)} untuk setiap b dalam permintaan.butir", OPEN, compute)
