"""Which papers are payments and where their amounts stand (``pembayaran`` in ``definisi.yaml``)."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from datetime import date
from decimal import Decimal
from functools import partial
from typing import Any, Final

from attrs import evolve, field

from pbj_rules.documents.fields.check_terms import PAPER
from pbj_rules.engine.regulation.known import ID
from pbj_rules.inputs.declarations import Made, key
from pbj_rules.inputs.shapes import Integer, MapOf, Place, Text, TupleOf
from pbj_rules.runtime.records import frozen
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["AMOUNTS", "TEXTS", "Payment", "PaymentForm", "PaymentLabels", "Payments", "name_pph"]

AMOUNTS: Final = ("bruto", "ppn", "pph", "bersih", "denda")
TEXTS: Final = ("penyedia", "npwp", "kode_rekening", "perangkat_daerah")
_PPH: Final = re.compile(r"PPh Pasal ([0-9]+)(?: ayat (\([0-9]\)))?", re.IGNORECASE)
_LABELS: Final = TupleOf(Text(longest=300))


@frozen
class Payment:
    """What a paper pays, and to whom. An amount that it does not print is None; ``bruto`` is 0 if it pays nothing.

    ``pph_bahan``: the part of ``pph`` that is of another kind, ``jenis_pph_bahan``. ``tagihan``: the supplier's
    invoice, as the paper cites it, for what was ``diserahkan`` on a day.
    ``rincian``: what the tax deposit needs, by the keys of `Payments.details`.
    """

    bruto: int | Decimal | None = None
    ppn: int | Decimal | None = None
    pph: int | Decimal | None = None
    bersih: int | Decimal | None = None
    penyedia: str = ""
    npwp: str = ""
    kode_rekening: str = ""
    perangkat_daerah: str = ""
    denda: int | Decimal | None = None
    jenis_pph: str = ""
    pph_bahan: int | Decimal | None = None
    jenis_pph_bahan: str = ""
    tagihan: str = ""
    diserahkan: date | None = None
    rincian: Mapping[str, Any] = field(factory=dict)


@frozen(kw_only=True)
class PaymentForm:
    """The template variables of a payment. It applies if those in ``when`` have these values."""

    when: Mapping[str, int] = key(MapOf(Integer(0, 1)), default={}, name="bila")
    bruto: str = key(Text())
    ppn: str = key(Text(), default="")
    pph: str = key(Text(), default="")
    jenis_pph: str = key(Text(), default="jenis_pph")
    pph_bahan: str = key(Text(), default="pph_bahan")
    jenis_pph_bahan: str = key(Text(), default="jenis_pph_bahan")
    denda: str = key(Text(), default="")
    bersih: str = key(Text())
    penyedia: str = key(Text(), default="pemenang.nama")
    npwp: str = key(Text(), default="pemenang.npwp")
    kode_rekening: str = key(Text(), default="kode_rekening")
    perangkat_daerah: str = key(Text(), default="perangkat_daerah")


@frozen(kw_only=True)
class PaymentLabels:
    """The words before each value in a Word file. ``settlement`` marks a paper that may rightly pay nothing."""

    bruto: tuple[str, ...] = key(_LABELS, default=())
    ppn: tuple[str, ...] = key(_LABELS, default=())
    pph: tuple[str, ...] = key(_LABELS, default=())
    pph_bahan: tuple[str, ...] = key(_LABELS, default=())  # opens a sentence that ends with the amount
    denda: tuple[str, ...] = key(_LABELS, default=())
    bersih: tuple[str, ...] = key(_LABELS, default=())
    penyedia: tuple[str, ...] = key(_LABELS, default=())
    npwp: tuple[str, ...] = key(_LABELS, default=())
    kode_rekening: tuple[str, ...] = key(_LABELS, default=())
    perangkat_daerah: tuple[str, ...] = key(_LABELS, default=())
    tagihan: tuple[str, ...] = key(_LABELS, default=())  # a row's label, or the opening of a paragraph
    settlement: tuple[str, ...] = key(_LABELS, default=(), name="perhitungan_akhir")


@frozen(kw_only=True)
class Payments:
    """The forms by paper. ``repeats``: for a paper, those that may print the same payment.

    ``earlier``: for a paper, its value that adds up the payments before it. ``added``: the entries that count there.
    ``invoices``: for a paper, its entry that cites the supplier's invoice. ``details``: the variable of each detail.
    """

    forms: Mapping[str, tuple[PaymentForm, ...]] = key(
        MapOf(TupleOf(Made(PaymentForm)), ID.pattern), default={}, name="naskah"
    )
    titles: Mapping[str, str] = key(MapOf(Text(), ID.pattern), default={}, name="sebutan")
    repeats: Mapping[str, tuple[str, ...]] = key(MapOf(TupleOf(PAPER), ID.pattern), default={}, name="mengulang")
    earlier: Mapping[str, str] = key(MapOf(Text(), ID.pattern), default={}, name="terdahulu")
    added: tuple[str, ...] = key(TupleOf(Text()), default=(), name="dijumlahkan")
    invoices: Mapping[str, str] = key(MapOf(Text(), ID.pattern), default={}, name="tagihan")
    delivered: str = key(Text(), default="", name="diserahkan")  # the variable with the day of the delivery
    charged: str = key(Text(), default="tahun_beban", name="tahun")  # the entry with the year charged
    details: Mapping[str, str] = key(MapOf(Text()), default={}, name="rincian")
    labels: PaymentLabels = key(Made(PaymentLabels), default=PaymentLabels(), name="label")

    def check(self, at: Place) -> None:
        by_paper = {
            "naskah": self.forms,
            "mengulang": self.repeats,
            "terdahulu": self.earlier,
            "tagihan": self.invoices,
        }
        for name, papers in by_paper.items():
            for paper in papers:
                at.known.validate("naskah", paper, at.at(name).at(paper))

    @property
    def papers(self) -> list[str]:
        """The ids of the papers that are payments."""
        return [paper for paper, forms in self.forms.items() if forms]

    def extract(self, paper: str, printed: Collection[str], values: Mapping[str, Any]) -> Payment | None:
        """Return the payment in a paper's values, or None if it is no payment. ``printed``: what its template reads."""
        forms = self.forms.get(paper)
        if not forms:
            return None
        payment = _read_amounts(forms, printed, values)
        details = {}
        for name, path in self.details.items():
            value = _read_path(values, path, (int, Decimal, str))
            if value is not None:
                details[name] = value
        return evolve(self.add_invoice(payment, paper, values), rincian=details)

    def add_invoice(self, payment: Payment, paper: str, values: Mapping[str, Any]) -> Payment:
        """Return a payment with the supplier's invoice and its date, if its paper cites one."""
        entry = self.invoices.get(paper)
        text = _read_path(values, entry, (str,)) if entry else None
        if not text:
            return payment
        day = _read_path(values, f"{entry}_tanggal", (date,))
        cited = f"{text} tanggal {tanggal_panjang(day)}" if day else str(text)
        return evolve(payment, tagihan=cited, diserahkan=_read_path(values, self.delivered, (date,)))


def _read_amounts(forms: tuple[PaymentForm, ...], printed: Collection[str], values: Mapping[str, Any]) -> Payment:
    read = partial(_read_path, values)

    def read_amount(path: str) -> Any:
        if not path:
            return 0
        return read(path, (int, Decimal)) if path.partition(".")[0] in printed else None

    form = next((known for known in forms if all(read(name, (int,)) == known.when[name] for name in known.when)), None)
    texts: dict[str, Any] = {name: str(read(getattr(form or forms[0], name), (str,)) or "") for name in TEXTS}
    if form is not None:
        amounts = {name: read_amount(getattr(form, name)) for name in AMOUNTS}
        texts["jenis_pph"] = name_pph(read(form.jenis_pph, (str,)) or "")
        texts["jenis_pph_bahan"] = name_pph(read(form.jenis_pph_bahan, (str,)) or "")
        return Payment(**amounts, **texts, pph_bahan=read(form.pph_bahan, (int, Decimal)))
    is_known = all(read(name, (int,)) is not None for known in forms for name in known.when)
    nothing: dict[str, Any] = dict.fromkeys(AMOUNTS, 0 if is_known else None)
    return Payment(**nothing, **texts)


def _read_path(values: Mapping[str, Any], path: str, kinds: tuple[type, ...]) -> Any:
    """Return the value at a dotted path; None for a blank, or anything else of another kind."""
    value: Any = values
    for step in path.split("."):
        value = value.get(step) if isinstance(value, Mapping) else None
    return value if isinstance(value, kinds) else None


def name_pph(text: str) -> str:
    """Return the first kind of PPh in a text as treasurers write it, such as `PPh 4(2)`; else an empty text."""
    found = _PPH.search(text)
    return f"PPh {found[1]}{found[2] or ''}" if found else ""
