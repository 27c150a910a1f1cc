"""The result of a case, field by field as the contract has it (``pbj-hasil/1``)."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping
from decimal import Decimal
from functools import cached_property
from operator import attrgetter
from typing import Any, Final

from attrs import Attribute, evolve, field, fields, frozen
from attrs.validators import in_

from pbj_rules.errors import InputError, Problem
from pbj_rules.support.deprecation import OldMember, accept_old_calls

__all__ = [
    "LEFT_OUT",
    "SCHEMA",
    "Bunyi",
    "Dokumen",
    "Jejak",
    "Keputusan",
    "Menunggu",
    "NaskahTambahan",
    "Pemeriksaan",
    "Perbedaan",
    "Result",
    "Sumber",
    "Versi",
]

SCHEMA: Final = "pbj-hasil/1"


def _filled(instance: object, attribute: Attribute[Any], value: object) -> None:
    """A conclusion without its row, rule, words or basis cannot exist."""
    if not value:
        raise ValueError(f"{type(instance).__name__}.{attribute.name} is empty")


def _encode_amounts(values: Mapping[str, Any]) -> dict[str, Any]:
    """Values are compared as JSON has them, where the text `5.02` and the amount 5.02 look the same."""
    return {name: str(value) if isinstance(value, Decimal) else value for name, value in values.items()}


def _decode_amount(value: Any) -> Any:
    is_amount = isinstance(value, str) and re.fullmatch(r"-?(?:0|[1-9][0-9]*)\.(?!00)[0-9]{2}", value)
    return Decimal(value) if is_amount else value


@frozen
class _Part:
    """A part that results share where they say the same."""

    @cached_property
    def text(self) -> str:
        """Its JSON, made once for all of them."""
        return _json(self)


@frozen
class Menunggu:
    """A fact that the walk waits for, and the row that asks for it."""

    fakta: str
    baris: str


@accept_old_calls("model.init_sumber", when=lambda args: isinstance(args[-1], bool))
@frozen(slots=False)
class Sumber:
    """The law that a decision rests on, where a layer says otherwise than the regulation beneath.

    ``regulasi``: the layer whose text has the words, ``pengecualian`` the point that applies them. ``pasal`` as people
    cite it; ``kutipan``: the law's own words, which those of the decision need not be. ``isi`` says them in ours.
    """

    regulasi: str
    pengecualian: str
    pasal: str
    kutipan: str
    isi: str

    terverifikasi = OldMember("model.terverifikasi")


@frozen
class Keputusan(_Part):
    """A decision with everything that it rests on.

    ``lanjut``: the next row. ``dasar``: tersurat, tafsir or setelan-lokal; ``anomali`` names what an
    interpretation reads. ``kutipan``: the regulation's words. ``fakta``, ``parameter``: the values used, and
    ``hasil``: those computed; an amount with sen is a Decimal, a day ISO text. ``sumber``: the override
    whose words and basis these are, where a layer of the regulation changed the rule.
    """

    id: str = field(validator=_filled)
    baris: str = field(validator=_filled)
    nilai: str = field(validator=_filled)
    lanjut: str = field(validator=_filled)
    dasar: str = field(validator=_filled)
    aturan: str = field(validator=_filled)
    kutipan: str = field(validator=_filled)
    anomali: tuple[str, ...]
    fakta: Mapping[str, Any] = field(eq=_encode_amounts)
    parameter: Mapping[str, int | Decimal]
    hasil: Mapping[str, Any]
    sumber: Sumber | None = None

    def __attrs_post_init__(self) -> None:
        if self.dasar == "tafsir" and not self.anomali:
            raise ValueError(f"keputusan {self.id}: an interpretation names its anomaly")


@frozen
class Dokumen(_Part):
    """A paper that a visited row produces.

    ``templat``: whether a Word template exists. ``berkas``: the rendered file, relative to the output
    folder. ``salinan_dari``: the row that made the very sheet. ``kunjungan``: the row's visit number.
    ``kosong``: the blanks of a draft, by field path.
    """

    id: str
    baris: str
    judul: str
    templat: bool
    berkas: str | None
    dasar: str
    kutipan: str
    anomali: tuple[str, ...]
    salinan_dari: str | None
    kunjungan: int
    kosong: tuple[str, ...] = ()


@frozen
class NaskahTambahan:
    """A paper that the case asked for and no row of the regulation names; so it rests on no rule."""

    id: str
    judul: str
    berkas: str
    kosong: tuple[str, ...] = ()


@frozen
class Jejak(_Part):
    """One firing: rule, row, what it rested on, what it concluded.

    ``catatan``: the anomalies that the regulation's register notes for the row, read or not.
    """

    langkah: int
    jenis: str
    aturan: str
    baris: str
    kunjungan: int
    premis: Mapping[str, Any] = field(eq=_encode_amounts)
    kesimpulan: Mapping[str, Any]
    catatan: tuple[str, ...]


@frozen
class Bunyi:
    """What a check rests on: where it stands, and its words; empty where it needs none."""

    sumber: str
    bunyi: str


@frozen
class Pemeriksaan:
    """A check that failed. ``tingkat``: salah, which keeps final papers back, or periksa, which asks.

    ``tempat``: the fields that contradict each other, as places in the case's file. ``alasan``: why it is right
    this time, as the case says; None where it says nothing. ``seharusnya``: by its place the value that mends it, where
    only one does.
    """

    id: str
    tingkat: str
    pesan: str
    tempat: tuple[str, ...]
    dasar: tuple[Bunyi, ...]
    alasan: str | None
    seharusnya: Mapping[str, Any] = field(factory=dict, eq=_encode_amounts)


@frozen
class Perbedaan:
    """Where national law in force on the case's day says something else at a row that the case visited.

    ``keputusan`` and ``judul``, its title, are None for a row without one that it abolished. ``nilai``: what was
    decided, None where only national law asks; ``nilai_berlaku``: what that law decides with the same facts, None where
    it no longer asks, empty while a fact for it is missing. ``kunjungan``: the row's visit number. ``regulasi``: the
    Perpres in force; ``pasal`` and ``kutipan``: the article that says so, and its words.
    """

    keputusan: str | None
    judul: str | None
    baris: str
    kunjungan: int
    nilai: str | None
    nilai_berlaku: str | None = field(default="", kw_only=True)
    regulasi: str
    pasal: str
    kutipan: str


@frozen
class Versi(_Part):
    """What gave the result: the version of the program, and a digest that changes when a rule does."""

    program: str
    aturan: str


@accept_old_calls("model.init_result")
@frozen(kw_only=True)
class Result:
    """What the rules say of a case. Built by the engine alone; equal cases give equal results.

    ``naskah_tambahan``: the papers beside those of the rows, empty until papers are made and where none were asked for.
    ``pemeriksaan``: the checks that failed; None unless it was asked for.
    ``perbedaan``: where national law in force would decide otherwise; None unless it was asked for.
    """

    skema: str = field(default=SCHEMA, validator=in_((SCHEMA,)))
    kasus: str
    regulasi: str
    sop: str
    status: str
    menunggu: tuple[Menunggu, ...]
    jalur: tuple[str, ...]
    keputusan: tuple[Keputusan, ...]
    dokumen: tuple[Dokumen, ...]
    jejak: tuple[Jejak, ...]
    peringatan: tuple[str, ...]
    perbedaan: tuple[Perbedaan, ...] | None = None
    naskah_tambahan: tuple[NaskahTambahan, ...] = ()
    pemeriksaan: tuple[Pemeriksaan, ...] | None = None
    versi: Versi

    def __hash__(self) -> int:
        return hash(self.kasus)  # the other parts are no keys

    def to_dict(self) -> dict[str, Any]:
        """The result as plain values, keys in the contract's order."""
        plain: dict[str, Any] = json.loads(self.to_json())
        return plain

    def to_json(self) -> str:
        """The result as one line of JSON (UTF-8 text, not escaped)."""
        return "{" + ", ".join([f'"{key}": {_text(value)}' for key, value in _plain(self).items()]) + "}"

    @classmethod
    def from_dict(cls, plain: Mapping[str, Any]) -> Result:
        """The result that ``to_dict`` made these plain values of. Raises InputError for anything else."""
        try:
            return cls(**{key: _made(key, value) for key, value in plain.items()})
        except (AttributeError, TypeError, ValueError) as error:
            raise InputError(
                [Problem("ini bukan hasil evaluasi yang utuh", expected=SCHEMA, kode="bukan-hasil")]
            ) from error

    def with_files(
        self, files: Mapping[int, tuple[str, tuple[str, ...]]], extras: Iterable[NaskahTambahan] = ()
    ) -> Result:
        """The result with the name of the rendered file, and its blanks, at each index of ``dokumen``.

        ``extras``: the papers beside those of the rows.
        """
        papers = tuple(
            evolve(paper, berkas=files[i][0], kosong=files[i][1]) if i in files else paper
            for i, paper in enumerate(self.dokumen)
        )
        return evolve(self, dokumen=papers, naskah_tambahan=tuple(extras))


_PARTS: Final[Mapping[str, type]] = {
    "menunggu": Menunggu,
    "keputusan": Keputusan,
    "sumber": Sumber,
    "dokumen": Dokumen,
    "jejak": Jejak,
    "naskah_tambahan": NaskahTambahan,
    "pemeriksaan": Pemeriksaan,
    "dasar": Bunyi,
    "perbedaan": Perbedaan,
    "versi": Versi,
}


def _made(key: str, value: Any) -> Any:
    """What plain values under a key were made of: every list was a tuple."""
    if isinstance(value, list):
        return tuple(_made(key, item) for item in value)
    if isinstance(value, Mapping):
        parts = {name: _made(name, item) for name, item in value.items()}
        return _PARTS[key](**parts) if key in _PARTS else {name: _decode_amount(item) for name, item in parts.items()}
    return value


_KEYS: Final = {
    part: tuple(item.name for item in fields(part))
    for part in (
        Menunggu,
        Sumber,
        Keputusan,
        Dokumen,
        NaskahTambahan,
        Jejak,
        Perbedaan,
        Pemeriksaan,
        Bunyi,
        Versi,
        Result,
    )
}
# Keys that are absent where they have this value.
LEFT_OUT: Final[Mapping[type, Mapping[str, Any]]] = {
    Result: {"perbedaan": None, "naskah_tambahan": (), "pemeriksaan": None},
    Keputusan: {"sumber": None},
    Perbedaan: {"nilai_berlaku": ""},
    Pemeriksaan: {"seharusnya": {}},
}
_VALUES: Final = {part: attrgetter(*names) for part, names in _KEYS.items()}


def _plain(part: Any) -> dict[str, Any]:
    """A part of a result by its keys; a case that uses none of those in ``LEFT_OUT`` gives a result without them."""
    of = type(part)
    keys = dict(zip(_KEYS[of], _VALUES[of](part), strict=True))
    if of in LEFT_OUT:
        for key, value in LEFT_OUT[of].items():
            if keys[key] == value:
                del keys[key]
    return keys


def _encode(value: Any) -> Any:
    return str(value) if isinstance(value, Decimal) else _plain(value)


_json: Final = json.JSONEncoder(ensure_ascii=False, allow_nan=False, check_circular=False, default=_encode).encode


def _text(value: Any) -> str:
    """The JSON of what a result has under a key."""
    if isinstance(value, _Part):
        return value.text
    if isinstance(value, tuple) and (not value or isinstance(value[0], _Part)):
        return "[" + ", ".join([part.text for part in value]) + "]"
    return _json(value)
