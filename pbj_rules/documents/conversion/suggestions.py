"""The fields that a mark can stand for, ranked by their words. Only a certain match is chosen for the user."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from difflib import get_close_matches
from functools import cache
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.documents.conversion.formats import FORMATS, NEW_KINDS, split_words
from pbj_rules.documents.conversion.marks import Occurrence
from pbj_rules.documents.fields.declared import Fields, PaperFields
from pbj_rules.documents.fields.meanings import Meaning, Parts, Value
from pbj_rules.documents.fields.names import given_to, known_names, package_name
from pbj_rules.inputs import read_file
from pbj_rules.inputs.declarations import key
from pbj_rules.inputs.shapes import Choice, MapOf, Text, TupleOf, parse_shape
from pbj_rules.runtime.resources import templates_directory

__all__ = ["KEEP", "LINE", "NEW", "REMOVE", "Candidate", "Mark", "Match", "list_candidates", "list_names", "suggest"]

NEW, KEEP, REMOVE = ":baru", ":teks", ":hapus"
LINE: Final = Text(longest=200, pattern=r"[^\x00-\x1f\x7f-\x9f]+", meaning="teks satu baris")
_SHOWN: Final = 5
_LEAST: Final = 0.4
_FORMAT_WORDS: Final = frozenset({"terbilang", "huruf", "angka", "romawi", "dalam"})
_DATE_PARTS: Final = frozenset({"hari", "bulan", "tahun"})
_LOOP: Final = re.compile(r"[#/%]|Table(Start|End):", re.IGNORECASE)


@frozen(kw_only=True)
class Match:
    """What becomes of a mark. ``isian``: a field's name, NEW (with ``judul`` and ``tipe``), KEEP or REMOVE."""

    isian: str = key(LINE)
    bentuk: str = key(Choice(tuple(name for group in FORMATS.values() for name in group)), default="")
    judul: str = key(LINE, default="")
    tipe: str = key(Choice(tuple(NEW_KINDS)), default="")


@frozen
class Candidate:
    """A value that a template can print."""

    nama: str
    judul: str
    kelompok: str
    tipe: str
    wajib: bool


@frozen
class Mark:
    """A mark, the words around its first use, the likeliest fields (``saran``) and the proposed match."""

    tanda: str
    tempat: str
    sebelum: str
    sesudah: str
    saran: tuple[str, ...]
    usul: Match


@cache
def _load_vocabulary() -> Mapping[str, Mapping[str, tuple[str, ...]]]:
    file = templates_directory() / "padanan.yaml"
    vocabulary: dict[str, Any] = parse_shape(MapOf(MapOf(TupleOf(Text()))), read_file(file), str(file))
    return vocabulary


def list_names(fields: Fields, paper: str) -> dict[str, Meaning]:
    """Return the variables of a paper, which need not exist yet."""
    if paper in fields.papers:
        return known_names(fields, paper)
    return given_to(fields, PaperFields(id=paper, file=""))


def list_candidates(fields: Fields, paper: str, titles: Mapping[str, str]) -> dict[str, Candidate]:
    """Return a paper's single values by name, the commonest first. ``titles``: of the papers that it may cite."""
    names, vocabulary = list_names(fields, paper), _load_vocabulary()
    values = dict(_flatten(names))
    derived = fields.papers[paper].derived if paper in fields.papers else ()
    amounts = [one.name for one in derived if one.name in values and values[one.name].kind == "rupiah"]
    cited = {
        f"{name}.{part}": f"{part} {titles.get(other) or other.replace('-', ' ')}"
        for name, other in fields.citable.items()
        for part in ("nomor", "tanggal")
        if other != paper and name not in fields.shared
    }
    groups: dict[str, Iterable[str]] = {
        "Surat ini": [*(one.name for one in fields.entries_of(paper)), *amounts],
        "Paket": [package_name(one.name) for one in fields.package],
        **{of.title: [f"{name}.{one.name}" for one in of.entries] for name, of in fields.shared.items()},
        "Pejabat": fields.roles,
        "Naskah lain": cited,
    }
    hidden = tuple(vocabulary["abaikan"]["isian"])
    found: dict[str, Candidate] = {}
    for group in dict.fromkeys([*vocabulary["kelompok"], *groups]):
        roots = tuple(f"{root}." for root in (*groups.get(group, ()), *vocabulary["kelompok"].get(group, ())))
        for name, value in values.items():
            if f"{name}.".startswith(roots) and not name.startswith(hidden) and value.kind:
                title = vocabulary["isian"].get(name, [cited.get(name, value.title)])[0]
                title = re.sub(r"^(nip|sk)\b", lambda word: word[0].upper(), title)
                found.setdefault(name, Candidate(name, title, group, value.kind, value.required))
    return found


def _flatten(names: Mapping[str, Meaning], prefix: str = "") -> Iterator[tuple[str, Value]]:
    for name, meaning in names.items():
        if isinstance(meaning, Value):
            yield prefix + name, meaning
        elif isinstance(meaning, Parts):
            yield from _flatten(meaning.names, f"{prefix}{name}.")


@cache
def _compile_synonyms() -> tuple[re.Pattern[str], dict[str, str]]:
    synonyms = {other: word for word, others in _load_vocabulary()["kata"].items() for other in others}
    return re.compile(rf"\b({'|'.join(sorted(synonyms, key=len, reverse=True))})\b"), synonyms


def _fold(text: str) -> frozenset[str]:
    pattern, synonyms = _compile_synonyms()
    words = pattern.sub(lambda found: synonyms[found[0]], " ".join(split_words(text))).split()
    return frozenset(words).difference(_FORMAT_WORDS, _load_vocabulary()["abaikan"]["kata"])


def suggest(places: Iterable[Occurrence], candidates: Mapping[str, Candidate], title: str) -> tuple[Mark, ...]:
    """Return each mark once, in reading order. ``title``: what the letter itself is called."""
    aliases = _load_vocabulary()["isian"]
    phrases = {name: [*map(_fold, (name, one.judul, *aliases.get(name, ())))] for name, one in candidates.items()}
    marks: dict[str, Mark] = {}
    kinds: dict[str, str] = {}  # of new fields, by title
    amount: Match | None = None
    for place in places:
        if place.mark not in marks:
            ranked, is_certain = _rank(place, phrases, _fold(title))
            match = _propose_field(place)
            match = evolve(match, tipe=kinds.setdefault(match.judul, match.tipe))
            if _LOOP.match(place.name):
                match = evolve(match, isian=REMOVE)
            elif amount is not None and split_words(place.name) == ["terbilang"]:
                match, ranked = amount, [amount.isian] if amount.isian in candidates else []
            elif is_certain and not place.is_repeat:
                match = evolve(match, isian=ranked[0])
            marks[place.mark] = Mark(place.mark, place.place, place.before, place.after, tuple(ranked), match)
        match = marks[place.mark].usul
        if (candidates[match.isian].tipe if match.isian in candidates else match.tipe) in ("rupiah", "jumlah"):
            amount = match
    return tuple(marks.values())


def _rank(
    place: Occurrence, phrases: Mapping[str, Sequence[frozenset[str]]], title: frozenset[str]
) -> tuple[list[str], bool]:
    """Return the best names, and whether the first says exactly what the mark says."""
    words = _fold(place.name)
    known = {word for several in phrases.values() for phrase in several for word in phrase}
    dated = words - _DATE_PARTS | {"tanggal"} if words & _DATE_PARTS else words
    readings = [words, dated]
    if len(words) == 1 and words < (label := _fold(" ".join(split_words(place.before)[-2:]))):
        readings.insert(0, label)  # "Tahun Anggaran [tahun]"
    if (own := dated - title) in ({"nomor"}, {"tanggal"}):  # "nomor undangan" in an invitation
        readings.append(own)
    exact = [name for reading in readings if reading for name, several in phrases.items() if reading in several]
    spelled = {word if word in known else next(iter(get_close_matches(word, known, 1, 0.8)), word) for word in words}
    scores = {
        name: max(
            2 * len(one & phrase) / (len(one) + len(phrase) or 1) for phrase in several for one in (spelled, dated)
        )
        for name, several in phrases.items()
    }
    near = sorted((name for name in scores if scores[name] >= _LEAST), key=lambda name: -scores[name])
    is_vague = " ".join(split_words(place.name)) in _load_vocabulary()["abaikan"]["tanda"]
    return list(dict.fromkeys([*exact, *near]))[:_SHOWN], bool(exact) and not is_vague


def _propose_field(place: Occurrence) -> Match:
    """Marks that differ only in format get one title, and so share one new field."""
    words = split_words(place.mark if place.is_repeat else place.name)
    words = ["tanggal" if word == "tgl" else word for word in words if word not in _FORMAT_WORDS] or words
    if words[:1] == ["hari"] and not {"kerja", "kalender"} & set(words):
        words = list(dict.fromkeys(["tanggal", *words[1:]]))
    switches = dict(place.switches)
    kind = next((kind for kind, hints in _load_vocabulary()["tipe"].items() if set(words[:1]) & set(hints)), "teks")
    if re.search(r"\bRp\.?\s*$", place.before) or "Rp" in switches.get("#", ""):
        kind = "rupiah"
    elif "@" in switches:
        kind = "tanggal"
    elif "#" in switches and kind == "teks":
        kind = "bilangan"
    return Match(isian=NEW, judul=" ".join(words)[:200].strip() or "isian", tipe=kind)
