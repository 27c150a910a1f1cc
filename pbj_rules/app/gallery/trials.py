"""Tries a sample with other deciding values. Nothing is stored, and no register gives a number."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import date
from fractions import Fraction
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.app.gallery.scenarios import Scenario, read_sample
from pbj_rules.documents import Paper
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.result import Keputusan, Perbedaan
from pbj_rules.errors import InputError, Problem, Refusal
from pbj_rules.inputs.places import value_at, with_values
from pbj_rules.office.model import Office
from pbj_rules.values.convention import FORM, ParseError
from pbj_rules.values.dates import parse_date
from pbj_rules.values.formatting import tanggal_panjang, terbilang

__all__ = ["Trial", "list_texts", "try_sample"]

_MOST_BIDDERS: Final = 20


@frozen
class Trial:
    """What a sample gives, as far as it gets before its ``problems``.

    Attributes:
        verdict: The outcome in plain words.
        national: Where today's national law decides otherwise.
    """

    decisions: Sequence[Keputusan] = ()
    verdict: str = ""
    national: Sequence[Perbedaan] = ()
    paper: Paper | None = None
    problems: Sequence[Problem] = ()


def list_texts(office: Office, scenario: Scenario, sample: str) -> dict[str, str]:
    """Return what a scenario's inputs say before anybody types."""
    file = read_sample(sample)
    parsed = office.engine.read(file)
    texts = {}
    for place in scenario.masukan:
        value = _read_value(parsed, place)
        texts[place] = tanggal_panjang(value) if isinstance(value, date) else str(value_at(file, place) or "")
    return texts | dict(scenario.awal)


def try_sample(office: Office, scenario: Scenario, sample: str, texts: Mapping[str, str], today: date) -> Trial:
    """Decide a sample with the typed texts, and make the paper that states the outcome."""
    trial = Trial()
    with Refusal() as refusal:
        file = _apply_texts(office, scenario, read_sample(sample), texts)
        case = office.engine.read(file)
        result = office.engine.evaluate(case)
        decisions = [one for one in result.keputusan if one.id in scenario.keputusan]
        outcome = next((one for one in scenario.hasil if decisions and one["nilai"] == decisions[-1].nilai), None)
        if outcome is None:
            raise InputError(map(Problem, ("nilai ini belum dapat diputuskan program", *result.peringatan)))
        differences = office.engine.evaluate(evolve(case, tanggal=today), perbedaan=True).perbedaan or ()
        national = [one for one in differences if one.keputusan in scenario.keputusan and one.nilai_berlaku]
        trial = Trial(decisions, outcome["artinya"], national)
        file = _fit_bidders(file, scenario, decisions[-1])
        return evolve(trial, paper=_render_outcome(office, file, outcome))
    return evolve(trial, problems=refusal.problems)


def _read_value(case: Case, place: str) -> Any:
    if place.startswith("fakta."):
        return next(iter(case.fakta.get(place.removeprefix("fakta."), ())), None)
    return value_at({"paket": case.paket, "isian": case.isian, "daftar_hitam": case.daftar_hitam}, place)


def _apply_texts(
    office: Office, scenario: Scenario, sample: dict[str, Any], texts: Mapping[str, str]
) -> dict[str, Any]:
    values: dict[str, Any] = {}
    for place, entry in scenario.masukan.items():
        text = texts[place].strip()
        if not text and not entry.get("opsional") and "bawaan" not in entry:
            raise InputError.of("nilai ini belum diisi", path=place)
        values[place] = text or None
        if entry.get("tanggal"):
            with suppress(ParseError):  # reading the case reports it
                values[place] = parse_date(text, FORM)
        values |= entry.get("pilihan", {}).get(text, {})
    before = office.engine.read(sample)
    after = office.engine.read(with_values(sample, values))
    for place, entry in scenario.masukan.items():
        if "bawaan" in entry and values[place] is None:
            values[place] = values[entry["bawaan"]]
        if entry.get("harga"):
            values |= _scale_prices(before, Fraction(_read_value(after, place)) / _read_value(before, place))
    return with_values(sample, values)


def _scale_prices(case: Case, factor: Fraction) -> dict[str, int]:
    prices = {"paket.hps": case.paket["hps"]}
    for number, bidder in enumerate(case.penyedia, 1):
        prices[f"penyedia[{number}].penawaran.harga"] = bidder["penawaran"]["harga"]
    scaled = {place: int(price * factor) for place, price in prices.items()}
    if len(set(scaled.values())) < len(scaled):
        raise InputError.of("nilai ini terlalu kecil untuk membedakan harga penawarannya")
    return scaled


def _fit_bidders(file: dict[str, Any], scenario: Scenario, decision: Keputusan) -> dict[str, Any]:
    """Return the case with as many bidders as its decision counted. Added ones bid the HPS."""
    for fact, count in decision.fakta.items():
        if not scenario.masukan.get(f"fakta.{fact}", {}).get("penawar"):
            continue
        if count > _MOST_BIDDERS:
            raise InputError.of(f"naskah contoh memuat paling banyak {_MOST_BIDDERS} penawaran", path=f"fakta.{fact}")
        bidders = file["penyedia"][:count]
        for number in range(len(bidders) + 1, count + 1):
            bid = {"nomor": f"{number}/CONTOH", "tanggal": bidders[0]["penawaran"]["tanggal"]}
            firm = {"nama": f"PT Peserta {terbilang(number).title()}", "npwp": f"00.900.{number:03}.0-735.000"}
            bid["harga"] = file["paket"]["hps"]
            bidders.append({**firm, "penawaran": bid})
        file = {**file, "penyedia": bidders}
    return file


def _render_outcome(office: Office, file: dict[str, Any], outcome: Mapping[str, str]) -> Paper:
    """The papers before it are made too, because it cites their numbers."""
    wanted = outcome["naskah"]
    entries = {wanted: read_sample(outcome["kasus"])["isian"][wanted], **file["isian"]}
    prepared = office.prepare({**file, "isian": entries}, issued=())
    made = [one.id for one in prepared.productions]
    with office.numbering(final=True, cases=[prepared.typed.kasus]) as numbers:
        return prepared.issue(made[: made.index(wanted) + 1], numbers)[-1]
