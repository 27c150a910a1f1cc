"""How official papers write numbers, money, days and identity numbers: pure functions.

The filters of the Word templates are these functions, so a template reads
``{{ hps | rupiah_terbilang }}`` and a test needs no Word file.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from datetime import date
from decimal import Decimal
from operator import index
from typing import Any, Final

from pbj_rules.values.arithmetic import use_own_arithmetic
from pbj_rules.values.capitals import kapital_awal, title
from pbj_rules.values.npwp import restore_npwp
from pbj_rules.values.provisional import mark_provisional

__all__ = [
    "DAYS",
    "FILTERS",
    "LARGEST",
    "MONTHS",
    "ONES",
    "angka",
    "angka_sen",
    "bulan",
    "bulan_romawi",
    "hari",
    "hari_tanggal",
    "hari_tanggal_terbilang",
    "jam",
    "jumlah_terbilang",
    "kapital_awal",
    "nip",
    "npwp",
    "pilih",
    "rangkai",
    "rupiah",
    "rupiah_huruf",
    "rupiah_ringkas",
    "rupiah_terbilang",
    "tahun",
    "tahun_terbilang",
    "tanggal_angka",
    "tanggal_panjang",
    "tanggal_pola",
    "tanggal_saja",
    "tanggal_terbilang",
    "terbilang",
    "title",
    "ya_tidak",
]

LARGEST: Final = 1_000_000_000_000_000
NIP_DIGITS: Final = 18
NIK_DIGITS: Final = 16
NO_NIP: Final = "-"  # of an official who has none, such as a regent

ONES: Final = (
    "nol", "satu", "dua", "tiga", "empat", "lima", "enam", "tujuh", "delapan", "sembilan", "sepuluh", "sebelas",
)  # fmt: skip
_SCALES: Final = (
    (1_000_000_000_000, "triliun"),
    (1_000_000_000, "miliar"),
    (1_000_000, "juta"),
    (1_000, "ribu"),
)
DAYS: Final = ("Senin", "Selasa", "Rabu", "Kamis", "Jumat", "Sabtu", "Minggu")
MONTHS: Final = (
    "Januari", "Februari", "Maret", "April", "Mei", "Juni",
    "Juli", "Agustus", "September", "Oktober", "November", "Desember",
)  # fmt: skip
_HOUR: Final = re.compile(r"(?<![0-9])(?<![0-9][.:])[0-9]{1,2}(?:[.:][0-9]{2}){1,2}(?![.:]?[0-9])")  # not 12.03.2020
_WHOLE_HOUR: Final = re.compile(r"(?:^|pukul |jam )[0-9]{1,2}(?: pagi| siang| sore| malam)?$", re.IGNORECASE)
_HOUR_WORD: Final = re.compile(r"^(?:pukul|pkl\.?|jam) ?(?=[0-9])", re.IGNORECASE)
_NAMED_ZONE: Final = re.compile(r"(?<![a-z])(?:WIB|WITA?|UTC|GMT|waktu Indonesia)\b", re.IGNORECASE)
_LOCAL_TIME: Final = re.compile("waktu setempat", re.IGNORECASE)
_SIGNS: Final = str.maketrans(",.", ".,")
_ROMAN: Final = ("I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX", "X", "XI", "XII")


def _below_thousand(number: int) -> str:
    if number < 12:
        return ONES[number]
    if number < 20:
        return f"{ONES[number - 10]} belas"
    if number < 100:
        head, rest = f"{ONES[number // 10]} puluh", number % 10
    elif number < 200:
        head, rest = "seratus", number - 100
    else:
        head, rest = f"{ONES[number // 100]} ratus", number % 100
    return f"{head} {_below_thousand(rest)}" if rest else head


def terbilang(number: int | Decimal) -> str:
    """A number in words: ``1001000`` is ``satu juta seribu``, ``2,05`` is ``dua koma nol lima``."""
    is_finite = isinstance(number, int) or (isinstance(number, Decimal) and number.is_finite())
    if is_finite and number < 0:
        return f"minus {terbilang(-number)}"
    if isinstance(number, Decimal) and is_finite:
        digits = [ONES[int(digit)] for digit in f"{number:f}".partition(".")[2].rstrip("0")]
        return " ".join([terbilang(int(number)), *(["koma", *digits] if digits else [])])
    if isinstance(number, bool) or not isinstance(number, int):
        raise TypeError(f"terbilang menerima bilangan bulat, bukan {number!r}")
    if not 0 <= number <= LARGEST:
        raise ValueError(f"terbilang menerima 0 sampai {LARGEST}, bukan {number}")
    words = []
    rest = number
    for scale, name in _SCALES:
        group, rest = divmod(rest, scale)
        if group == 1 and scale == 1_000:
            words.append("seribu")
        elif group:
            words.append(f"{terbilang(group)} {name}")
    if rest or not words:
        words.append(_below_thousand(rest))
    return " ".join(words)


def angka(number: int | Decimal) -> str:
    """A number in figures, thousands set apart: ``1.250``, ``62,35``."""
    figures = f"{number:,f}" if isinstance(number, Decimal) else f"{number:,}"  # never as 1E-7
    return figures.translate(_SIGNS)


def jumlah_terbilang(number: int) -> str:
    """A count in figures and words: ``3 (tiga)``."""
    return f"{angka(number)} ({terbilang(number)})"


def _split_sen(amount: int | Decimal) -> tuple[int, int]:
    """Return the rupiah and the sen of an amount, without its sign, rounded half up."""
    if isinstance(amount, bool) or not isinstance(amount, int | Decimal):
        raise TypeError(f"rupiah menerima bilangan bulat atau Decimal, bukan {amount!r}")
    numerator, denominator = amount.as_integer_ratio()
    return divmod((abs(numerator) * 200 + denominator) // (2 * denominator), 100)


def rupiah(amount: int | Decimal) -> str:
    """The form that statutes use: ``Rp1.234.567,00``; what was lost is ``-Rp1.000,00``."""
    whole, sen = _split_sen(amount)
    return f"{'-' if amount < 0 else ''}Rp{angka(whole)},{sen:02}"


def angka_sen(amount: int | Decimal, bulat: str = ",00") -> str:
    """An amount without ``Rp``: ``1.000,50``. A whole amount ends in ``bulat``, such as ``,-``."""
    whole, sen = _split_sen(amount)
    return f"{'-' if amount < 0 else ''}{angka(whole)}{f',{sen:02}' if sen else bulat}"


@use_own_arithmetic
def rupiah_ringkas(amount: int | Decimal) -> str:
    """An amount at a glance, and never another one: ``Rp2,4 miliar``, ``Rp850 juta``, ``Rp1.234.567``."""
    for size, name in ((10**12, "triliun"), (10**9, "miliar"), (10**6, "juta")):
        if amount >= size and amount % (size // 1000) == 0:
            return f"Rp{angka(Decimal(amount * 1000 // size) / 1000)} {name}"
    return f"Rp{angka(amount)}"


def rupiah_terbilang(amount: int | Decimal) -> str:
    """Figures and words: ``Rp1.000,00 (seribu rupiah)``, ``Rp1.000,50 (seribu rupiah lima puluh sen)``."""
    return f"{rupiah(amount)} ({rupiah_huruf(amount)})"


def rupiah_huruf(amount: int | Decimal, satuan: str = "rupiah") -> str:
    """Words alone: ``seribu rupiah``."""
    whole, sen = _split_sen(amount)
    words = f"{terbilang(whole)} {satuan}" + (f" {terbilang(sen)} sen" if sen else "")
    return f"minus {words}" if amount < 0 else words


@mark_provisional
def bulan(day: date) -> str:
    """The month's name: ``Maret``."""
    return MONTHS[day.month - 1]


@mark_provisional
def bulan_romawi(day: date) -> str:
    """The month as register numbers write it: ``III``."""
    return _ROMAN[day.month - 1]


@mark_provisional
def hari(day: date) -> str:
    """The weekday: ``Rabu``."""
    return DAYS[day.weekday()]


@mark_provisional
def tanggal_panjang(day: date) -> str:
    """``18 Maret 2020``."""
    return f"{day.day} {bulan(day)} {day.year}"


@mark_provisional
def tanggal_angka(day: date) -> str:
    """``18/03/2020``."""
    return f"{day.day:02}/{day.month:02}/{day.year:04}"


@mark_provisional
def tanggal_pola(day: date, pola: str) -> str:
    """A date in a picture of Word's fields: ``dd-MM-yy`` is ``18-03-20``. Text in single quotes is printed as it is."""
    if re.search("[Hh]+[:.][Mm]", re.sub("'[^']*'", "", pola)):  # its minutes would print the month
        raise ValueError(f"`tanggal_pola` hanya mencetak tanggal; hapus jam dari pola “{pola}”")
    parts = {
        "d": (str(day.day), f"{day.day:02}", hari(day)[:3], hari(day)),
        "m": (str(day.month), f"{day.month:02}", bulan(day)[:3], bulan(day)),
        "y": (f"{day.year % 100:02}",) * 2 + (tahun(day),) * 2,
    }
    return re.sub(
        r"'([^']*)'|d+|m+|y+",
        lambda found: found[1] if found[1] is not None else parts[found[0][0].lower()][min(len(found[0]), 4) - 1],
        pola,
        flags=re.IGNORECASE,
    )


@mark_provisional
def tanggal_saja(day: date) -> str:
    """The day of the month: ``18``."""
    return str(day.day)


@mark_provisional
def tanggal_terbilang(day: date) -> str:
    """The day of the month in words: ``delapan belas``."""
    return terbilang(day.day)


@mark_provisional
def tahun(day: date) -> str:
    """``2020``."""
    return str(day.year)


@mark_provisional
def tahun_terbilang(day: date) -> str:
    """``dua ribu dua puluh``."""
    return terbilang(day.year)


@mark_provisional
def hari_tanggal(day: date) -> str:
    """``Rabu, 18 Maret 2020``."""
    return f"{hari(day)}, {tanggal_panjang(day)}"


@mark_provisional
def hari_tanggal_terbilang(day: date) -> str:
    """``Rabu tanggal delapan belas bulan Maret tahun dua ribu dua puluh``."""
    return f"{hari(day)} tanggal {terbilang(day.day)} bulan {bulan(day)} tahun {terbilang(day.year)}"


def keep_digits(text: str) -> str:
    """Return the digits of a text."""
    return "".join(sign for sign in text if sign in "0123456789")


def jam(text: str, zone: str | None = None) -> str:
    """Put a time zone after the last hour of a text, unless the text names one.

    >>> [jam(text, "WITA") for text in ("09.00-11.00", "10.00 waktu setempat", "9.00 sampai selesai", "08.00 WIB")]
    ['09.00-11.00 WITA', '10.00 WITA', '9.00 WITA sampai selesai', '08.00 WIB']
    """
    text = _HOUR_WORD.sub("", str(text))  # the paper has its own "pukul"
    if not zone or _NAMED_ZONE.search(text):
        return text
    if _LOCAL_TIME.search(text):
        return _LOCAL_TIME.sub(zone, text)
    hours = list(_HOUR.finditer(text))
    if not hours:
        return f"{text} {zone}" if _WHOLE_HOUR.search(text) else text
    end = hours[-1].end()
    return f"{text[:end]} {zone}{text[end:]}"


def nip(text: str) -> str:
    """A civil servant's number in its printed groups 8 6 1 3. The dash of an official who has none stays."""
    if text.strip() == NO_NIP:
        return NO_NIP
    digits = keep_digits(text)
    if len(digits) != NIP_DIGITS:
        raise ValueError(f"NIP harus {NIP_DIGITS} angka, bukan {len(digits)}: {text}")
    return f"{digits[:8]} {digits[8:14]} {digits[14]} {digits[15:]}"


def npwp(text: str) -> str:
    """A taxpayer's number: 15 digits ``00.000.000.0-000.000``, 16 digits in fours."""
    digits = keep_digits(restore_npwp(text))
    if len(digits) == 15:
        head = f"{digits[:2]}.{digits[2:5]}.{digits[5:8]}.{digits[8]}"
        return f"{head}-{digits[9:12]}.{digits[12:]}"
    if len(digits) == 16:
        return " ".join(digits[start : start + 4] for start in range(0, 16, 4))
    raise ValueError(f"NPWP harus 15 atau 16 angka, bukan {len(digits)}: {text}")


def ya_tidak(answer: bool) -> str:
    """``ya`` or ``tidak``."""
    return "ya" if answer else "tidak"


def pilih(answer: bool, yes: str, no: str) -> str:
    """``yes`` or ``no``, by the answer."""
    return yes if answer else no


def ditambah(number: int, more: int) -> int:
    """The sum, for a list that is numbered on from fixed items."""
    return index(number) + index(more)


def selaku(official: Mapping[str, object]) -> str:
    """`` selaku Pengguna Anggaran`` for an official whose post does not say so; else nothing."""
    return f" selaku {official['selaku']}" if official.get("selaku") else ""


def tanpa_plt(post: str) -> str:
    """A post without the Plt. or Plh. of whoever acts in it, as the title of a decree names it."""
    return re.sub(r"(?i)^pl[th]\b\.? *", "", post)


def rangkai(items: Sequence[str]) -> str:
    """Items as a sentence lists them: ``a``, ``a dan b``, ``a, b, dan c``."""
    if isinstance(items, str):
        raise TypeError(f"rangkai menerima daftar, bukan teks {items[:40]!r}")
    if len(items) < 3:
        return " dan ".join(items)
    return f"{', '.join(items[:-1])}, dan {items[-1]}"


tanggal: Final = tanggal_panjang  # what authors try first

FILTERS: Final[dict[str, Callable[..., Any]]] = {function.__name__: function for function in (
    angka, bulan, bulan_romawi, hari, hari_tanggal_terbilang, jumlah_terbilang, nip, npwp, pilih, rangkai, rupiah,
    rupiah_terbilang, tanggal_angka, tanggal_panjang, terbilang, ya_tidak,
    hari_tanggal, rupiah_huruf, tahun, tahun_terbilang, tanggal_saja, tanggal_terbilang,
    angka_sen, kapital_awal, tanggal_pola, title, ditambah, selaku, tanpa_plt, jam,
)} | {"tanggal": tanggal}  # fmt: skip
