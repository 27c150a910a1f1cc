"""The decisions of the samples, each with the values that `decide` needs for it."""

from attrs import evolve

from pbj_rules import InputError, Office, with_values
from tests.support.covering_samples import SAMPLES


def collect_read(decision, earlier):
    """Return the facts of a decision, and those of the earlier decisions that it read."""
    facts = {}
    for name, value in decision.fakta.items():
        if not name.startswith("keputusan."):
            facts[name] = value
        elif source := earlier.get(name.removeprefix("keputusan.")):
            facts |= collect_read(source, earlier)
    return facts


def locate(fact):
    """Return the first place of a case file that gives a fact."""
    return next((source for source in fact.dari if not source.startswith("pemenang.")), fact.place)


def write_values(facts, case, regulation):
    """Return the mapping of `decide` for some facts."""
    values = {"tanggal": facts.get("tanggal", case.tanggal), "regulasi": regulation.id, "parameter": case.parameter}
    places = {}
    for name, value in facts.items():
        fact = regulation.fakta.get(name)
        if fact is not None and name != "tanggal" and (fact.derivation is None or fact.lookups):
            places[locate(fact)] = list(value) if isinstance(value, tuple) else value
    return with_values(values, places)


def list_decisions(law):
    """Yield each distinct decision of the samples under a law, with the values that it read."""
    engine, seen = Office.open().engine, set()
    for file in SAMPLES.values():
        try:
            case = engine.read(file)
            case = evolve(case, regulasi=law) if law else case
            result = engine.evaluate(case)
        except InputError:
            continue  # that law has no such procedure
        regulation = engine.ruling(case).regulation
        earlier = {}
        for decision in result.keputusan:
            facts = collect_read(decision, earlier)
            earlier[decision.id] = decision
            values = write_values(facts, case, regulation)
            if (key := repr((decision.id, values))) not in seen:
                seen.add(key)
                yield decision, values, regulation
