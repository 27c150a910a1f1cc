"""Draws expressions, each with a function that computes it in exact fractions. Nothing here uses the product."""

import operator
from collections.abc import Callable
from fractions import Fraction
from typing import NamedTuple

# How far a text holds together. An open one would swallow what follows it.
SINGLE, PRODUCT, SUM, OPEN = range(4)
OPERATIONS = {"+": operator.add, "dikurangi": operator.sub, "kali": operator.mul, "dibagi": operator.truediv}
EXTREMES = {"terkecil": min, "terbesar": max}
LARGEST = {"rupiah": 10**15, "jumlah": 10**6}
PERCENT = 11


class NoValueError(Exception):
    """The case must wait."""


class Drawn(NamedTuple):
    text: str
    reach: int
    compute: Callable


def compute_value(drawn, values, kind, rounding=None):
    """Return the rounded value. Raises NoValueError."""
    try:
        exact = drawn.compute(values)
    except ZeroDivisionError:
        raise NoValueError from None
    step = Fraction(1) if rounding else Fraction(1, 100)
    steps, rest = divmod(exact, step)
    if rounding == "ke-atas":
        steps += rest > 0
    elif rounding != "ke-bawah":  # a half goes away from zero
        steps += 2 * rest > step or (2 * rest == step and exact > 0)
    if abs(steps * step) > LARGEST[kind]:
        raise NoValueError
    return steps * step


def read(values, name):
    if values.get(name) is None:
        raise NoValueError
    return values[name]


def enclose(drawn, reach):
    return drawn.text if drawn.reach <= reach else f"({drawn.text})"


def name_value(name):
    return Drawn(name, SINGLE, lambda values: Fraction(read(values, name)))


def join(left, word, right):
    """Use only the brackets that school arithmetic needs."""
    reach = SUM if word in ("+", "dikurangi") else PRODUCT
    text = f"{enclose(left, reach)} {word} {enclose(right, reach - 1)}"
    return Drawn(text, reach, lambda values: OPERATIONS[word](left.compute(values), right.compute(values)))


class Drawer:
    """``names``: what may be read, by `rupiah` and `jumlah`."""

    def __init__(self, random, names):
        self.random = random
        self.names = names

    def draw(self, kind, depth):
        if depth == 0:
            return self.draw_value(kind)
        forms = [self.draw_sum, self.draw_product, self.draw_pair, self.draw_share, self.draw_brackets]
        forms += [self.draw_sum, self.draw_product]
        if "b.harga" not in self.names["rupiah"]:
            forms.append(self.draw_total)
        return self.random.choice(forms)(kind, depth)

    def draw_part(self, kind, depth):
        return self.draw(kind, self.random.randrange(depth))

    def draw_value(self, kind):
        if self.random.random() < 0.7:
            return name_value(self.random.choice(self.names[kind]))
        if kind == "jumlah":
            number = self.random.choice([1, 2, 3, 7, 12, 200])
            return Drawn(str(number), SINGLE, lambda _: Fraction(number))
        whole = self.random.choice([0, 1, 999, 150_000, 2_500_000])
        sen = self.random.choice([0, 1, 5, 50, 99])
        text = f"Rp{whole:,}".replace(",", ".")
        if sen:
            text += f",{sen:02}"
        return Drawn(text, SINGLE, lambda _: whole + Fraction(sen, 100))

    def draw_brackets(self, kind, depth):
        inner = self.draw(kind, depth - 1)
        return Drawn(f"({inner.text})", SINGLE, inner.compute)

    def draw_sum(self, kind, depth):
        word = self.random.choice(["+", "+", "dikurangi"])
        return join(self.draw(kind, depth - 1), word, self.draw_part(kind, depth))

    def draw_product(self, kind, depth):
        orders = [(kind, "kali", "jumlah"), ("jumlah", "kali", kind), (kind, "dibagi", "jumlah")]
        if kind == "jumlah":
            orders.append(("rupiah", "dibagi", "rupiah"))
        left, word, right = self.random.choice(orders)
        return join(self.draw(left, depth - 1), word, self.draw_part(right, depth))

    def draw_share(self, kind, depth):
        shares = {"80%": "0.8", "0,1%": "0.001", "12,5%": "0.125", "33,333%": "0.33333", "pajak": f"{PERCENT}/100"}
        written = self.random.choice(list(shares))
        share = Drawn(written, SINGLE, lambda _: Fraction(shares[written]))
        whole = self.draw(kind, depth - 1)
        product = join(share, "kali", whole)
        if self.random.random() < 0.5:
            return product
        return Drawn(f"{written} dari {enclose(whole, SINGLE)}", PRODUCT, product.compute)

    def draw_pair(self, kind, depth):
        word = self.random.choice(["selisih", *EXTREMES])
        one = self.draw(kind, depth - 1)
        other = self.draw_part(kind, depth)

        def compute(values):
            both = [one.compute(values), other.compute(values)]
            if word == "selisih":
                return max(both) - min(both)
            return EXTREMES[word](both)

        first = enclose(one, SINGLE if word == "selisih" else SUM)
        return Drawn(f"{word} {first} dan {enclose(other, SINGLE)}", OPEN, compute)

    def draw_total(self, kind, depth):
        word = self.random.choice(["jumlah", "jumlah", *EXTREMES])
        names = {"rupiah": ["b.harga", "b.harga", "tarif"], "jumlah": ["b.lembar", "b.lembar", "b.ke", "orang"]}
        term = Drawer(self.random, names).draw_part(kind, depth)
        text = f"{word} {enclose(term, SUM)} untuk setiap b dalam permintaan.butir"
        if kind == "jumlah" and self.random.random() < 0.4:
            word = "jumlah"
            term = Drawn("1", SINGLE, lambda _: Fraction(1))
            text = "banyaknya b dalam permintaan.butir"
        condition = self.random.choice(list(CONDITIONS))

        def compute(values):
            terms = []
            for number, row in enumerate(read(values, "butir"), 1):
                if CONDITIONS[condition](row):
                    cells = {"b.ke": number, "b.harga": row.get("harga"), "b.lembar": row.get("lembar")}
                    terms.append(term.compute(values | cells))
            if word == "jumlah":
                return sum(terms, Fraction(0))
            if not terms:
                raise NoValueError
            return EXTREMES[word](terms)

        return Drawn(text + condition, OPEN, compute)


def is_thick_and_open(row):
    """One part that is false decides, even if the other is not known."""
    if row.get("dikecualikan") is True or row.get("lembar", 99) <= 3:
        return False
    return read(row, "lembar") > 3 and not read(row, "dikecualikan")


CONDITIONS = {
    "": lambda _: True,
    " dengan b.dikecualikan = tidak": lambda row: not read(row, "dikecualikan"),
    " dengan b.lembar dibagi 3 >= 1": lambda row: read(row, "lembar") >= 3,
    " dengan (b.lembar > 3 dan b.dikecualikan = tidak)": is_thick_and_open,
}
