"""Try each declared fact and field in samples that reach it and in samples that pass it by."""

import re
from contextlib import suppress
from datetime import timedelta
from itertools import islice
from typing import NamedTuple

from attrs import evolve

from pbj_rules.documents.fields.declared import BIDDERS, key_of
from pbj_rules.documents.papers.rendering import make_loader
from pbj_rules.errors import InputError
from tests.documents.fields.typed.samples import Sample, get_value, set_value

REACHED, PASSED, UNREAD = "reached", "passed", "unread"
MARKED = 5  # samples in which all texts of a group are typed at once
ALWAYS_TRIED = 2  # samples, in search of one that makes the paper and ignores the field
MOST_TRIED = 5  # samples, before a field counts as dead
# They act only beside a `semula` that the paper prints, which the tests of rewording type.
DEPENDENT = tuple(["ubah_kata", column] for column in ("menjadi", "ke", "jangkar", "sisip", "gaya"))

HOUR = re.compile(r"^waktu$|(^|_)(jam|pukul)(_|$)")
VALUES = {
    "rupiah": [1_230_000, 987_000_000_000],
    "jumlah": [1, 2, 40, 0],
    "bilangan": [3, 97],
    "ukuran": ["3", "97"],
    "ya-tidak": [True, False],
    "nip": ["198001012005011001", "198202022006021002"],
    "npwp": ["000000000000071", "000000000000072"],
}
NAMED_VALUES = {"nip": VALUES["nip"], "baris": ["tender-seleksi/7", "tender-seleksi/9"]}


class Trial(NamedTuple):
    """One verdict. ``side``: the case reaches the value, passes its step by, or makes its paper without reading it."""

    side: str
    place: str
    is_silent: bool
    sample: str


def list_groups(office):
    """Return the names under which values are tried together."""
    fields = office.templates.fields
    papers = sorted({*fields.papers, *fields.shared, *fields.cited})
    laws = sorted(office.engine.regulations)
    return ["paket", "penyedia", *(f"isian.{paper}" for paper in papers), *(f"fakta.{law}" for law in laws)]


def try_group(samples, group):
    """Yield the trials of one of `list_groups`."""
    part, _, name = group.partition(".")
    if part == "fakta":
        yield from _try_facts(samples, name)
        return
    entries = _list_entries(samples.office, part, name)
    candidates = _list_candidates(samples, part, name)
    chains = [chain for chain in _list_leaves(entries) if [step.name for step in chain] not in DEPENDENT]
    printed = {sample: _find_printed(sample, group, chains) for sample in candidates[:MARKED]}
    for chain in chains:
        printing = [sample for sample in printed if chain in printed[sample]]
        yield from _try_field(samples, candidates, group, chain, printing)
    if part == "isian":
        yield _try_passed_paper(samples, name, entries)
    if part == "isian" and name in samples.office.templates.fields.on_request:
        yield _try_named_paper(samples, name, entries)
        yield from _try_cited_paper(samples, name, entries)


def _list_values(name, kind, choices, sample):
    """Return valid values that lie far enough apart to cross a threshold."""
    day = sample.prepared.typed.tanggal
    if kind == "daftar-pilihan":
        return [[choice] for choice in choices]
    if choices:
        return list(choices)
    if kind == "tanggal":
        return [day + timedelta(days) for days in (7, 200, -1500)]
    if kind == "jumlah" and name.startswith("tahun"):
        return [day.year, day.year + 1]
    if kind == "teks" and HOUR.search(name):
        return ["09.15", "14.45"]
    if name in NAMED_VALUES:
        return NAMED_VALUES[name]
    return VALUES.get(kind, ["7100071", "7200072"])


def _has_format(name):
    return name in NAMED_VALUES or HOUR.search(name)


def _has_effect(sample, path, values, paper=None):
    """Return whether two accepted values give different output; None if fewer than two are accepted."""
    typed = get_value(sample.case, path)
    first = None if typed is None else sample
    verdict = None
    for value in values:
        if value == typed:
            continue
        with suppress(InputError):
            edited = sample.edit(path, value)
            if first is None:
                first = edited
            elif edited.differs(first, paper):
                return True
            else:
                verdict = False
    return verdict


def _is_dropped(sample, path, value, place):
    """Return whether a value is accepted with no effect and no warning."""
    try:
        edited = sample.edit(path, value)
        return not edited.warns_of(place) and not edited.differs(sample)
    except InputError:
        return False


def _try_facts(samples, law):
    """A case may also answer what only another law asks, so those facts are tried as passed by."""
    regulations = samples.office.engine.regulations
    own = regulations[law].fakta
    facts = {}
    for regulation in regulations.values():
        facts.update(regulation.fakta)
    facts.update(own)
    for name, fact in facts.items():
        if fact.asal.name != "ANSWER" or fact.derivation:
            continue
        path, place = ("fakta", name), f"fakta.{law}.{name}"
        reaching, passing = _split_by_fact(samples.under(law), fact, name in own)
        values = _list_values(name, fact.tipe.value, fact.nilai, passing[0])
        if name in own and (reaching or fact.baris):  # a later law may drop the only row that asks
            acts = any(_has_effect(sample, path, values) for sample in reaching)
            yield Trial(REACHED, place, not acts, f"{len(reaching)} samples")
        blank = passing[0].edit(path, None) if get_value(passing[0].case, path) is not None else passing[0]
        is_dropped = all(_is_dropped(blank, path, value, name) for value in values[:2])
        yield Trial(PASSED, place, is_dropped, blank.name)


def _split_by_fact(samples, fact, is_declared):
    """Return the samples that read a fact, and the ended ones that do not; of each, the nearest first."""
    reaching, near, passing = [], [], []
    for sample in samples:
        result = sample.view.evaluated
        is_read = any(fact.id in taken.fakta for taken in result.keputusan)
        if is_read or any(question.fakta == fact.id for question in result.menunggu):
            reaching.append(sample)
            continue
        if set(fact.baris).intersection(result.jalur):
            near.append(sample)
        if sample.has_ended:
            passing.append(sample)
    procedures = {sample.case["sop"] for sample in reaching + near}
    passing.sort(key=lambda sample: (sample.case["sop"] not in procedures, (sample in near) == is_declared))
    reaching.sort(key=lambda sample: fact.id not in sample.prepared.typed.fakta)
    return reaching + near, passing


def _list_entries(office, part, paper):
    fields = office.templates.fields
    if part == "isian":
        return fields.entries_of(paper)
    if part == "penyedia":
        return BIDDERS
    choices = {}
    for regulation in office.engine.regulations.values():
        choices.update({name: fact.nilai for name, fact in regulation.fakta.items()})
    return [evolve(entry, choices=choices.get(f"paket.{entry.name}", ())) for entry in fields.package]


def _list_leaves(entries):
    """Yield each single value as the chain of entries that leads to it."""
    for entry in entries:
        if not entry.columns:
            yield (entry,)
        for chain in _list_leaves(entry.columns):
            yield (entry, *chain)


def _list_candidates(samples, part, paper):
    """Return the samples that may reach a group, each as unlike those before it as possible."""
    fields = samples.office.templates.fields
    if part != "isian":
        return _diversify([sample for sample in samples.filled if sample.case.get(part) and _is_purchase(sample)])
    if paper in fields.on_request:
        return _list_requesting(samples, paper)
    if paper in fields.cited:
        return list(islice((sample for sample in samples.filled if _cites(sample, paper)), MOST_TRIED))
    if paper in ("kontrak", "belanja"):
        paying = [sample for sample in samples.filled if {"ba-pembayaran", "kuitansi"}.intersection(sample.papers)]
        return _diversify([sample for sample in paying if paper == "belanja" or "kuitansi" not in sample.papers])
    if paper in fields.shared:
        typed = [sample for sample in samples.filled if get_value(sample.case, (part, paper)) is not None]
        return _diversify(typed or samples.filled)
    found = [sample for sample in samples.filled if paper in sample.papers]
    if not found:
        found = [sample for sample in samples.bare if paper in sample.papers]
    if not found:
        asked = [sample.edit((part, paper), {}) for sample in _diversify(samples.filled)[:30]]
        found = [sample for sample in asked if paper in sample.papers]
    return _diversify(found)


def _list_requesting(samples, paper):
    """Return the samples that request a paper, then some that are made to."""
    requesting = [sample for sample in samples.filled if paper in sample.papers]
    offering = [sample for sample in samples.filled if sample.offers(paper) and sample not in requesting]
    return requesting + [sample.request(paper) for sample in offering[:ALWAYS_TRIED]]


def _is_purchase(sample):
    """Only a purchase that ran to its end has no step ahead that could read its package or its bidders."""
    is_whole = sample.case["sop"] == "proses-utama" or get_value(sample.case, ("paket", "metode"))
    return is_whole and sample.has_ended and not {"bast", "kuitansi"}.isdisjoint(sample.papers)


def _cites(sample, paper):
    load = make_loader(sample.view.profile)
    return any(key_of(paper) in load(made).variables for made in sample.view.productions)


def _diversify(samples):
    traits = {}
    for sample in samples:
        result = sample.view.evaluated
        outcomes = [(taken.id, taken.nilai) for taken in result.keputusan]
        traits[sample] = {*outcomes, *sample.papers, result.regulasi, get_value(sample.case, ("paket", "jenis"))}
    ordered, seen = [], set()

    def novelty_per_cost(sample):
        return len(traits[sample] - seen) / (len(sample.papers) + 5) ** 2

    while traits:
        sample = max(traits, key=novelty_per_cost) if ordered else samples[0]
        seen |= traits.pop(sample)
        ordered.append(sample)
    return ordered


def _locate(sample, group, chain):
    """Return the path of a field: in the first paper and row that type it, else in the first of all."""
    paths = _list_paths(sample, group, chain)
    return next((path for path in paths if get_value(sample.case, path) is not None), paths[0])


def _list_paths(sample, group, chain):
    root = tuple(group.split("."))
    paths = _list_rows(sample, root) if isinstance(get_value(sample.case, root), list) else [root]
    for entry in chain:
        paths = [(*path, entry.name) for path in paths]
        if entry.kind == "daftar":
            paths = [row for path in paths for row in _list_rows(sample, path)]
    return paths


def _list_rows(sample, path):
    rows = get_value(sample.case, path) or [{}]
    return [(*path, index) for index in range(len(rows))]


def _find_printed(sample, group, chains):
    """Return the texts that a sample prints. Each gets its own marker, so that one rendering tries them all."""
    case, markers = sample.case, {}
    for index, chain in enumerate(chains):
        entry = chain[-1]
        if entry.kind in ("teks", "paragraf") and not entry.choices and not _has_format(entry.name):
            marker = f"74{index:03}0047"
            markers[marker.encode()] = chain
            case = set_value(case, _locate(sample, group, chain), marker)
    paper = group.partition(".")[2]
    try:
        drafts = Sample(sample.office, sample.name, case).render(paper if paper in sample.papers else None)
    except InputError:
        return []
    xml = b"".join(part for draft in drafts for part in draft.values())
    return [chain for marker, chain in markers.items() if marker in xml]


def _try_field(samples, candidates, group, chain, printing):
    """Look for one sample in which a field acts, and one in which it does not. ``printing``: known to print it."""
    entry, paper = chain[-1], group.partition(".")[2]
    place = ".".join([group, *(step.name for step in chain)])
    acting = ignoring = None
    if printing:
        acting = printing[0]
        chosen = [sample for sample in candidates[:MARKED] if sample not in printing]
    else:
        typing = [other for other in candidates if get_value(other.case, _locate(other, group, chain)) is not None]
        ranked = [*samples.meet_condition(place), *typing[:1], *candidates[:2], *typing[1:3], *candidates]
        chosen = list(dict.fromkeys(ranked))
    is_common = chain[0] in samples.office.templates.fields.common
    for count, sample in enumerate(chosen[:MOST_TRIED]):
        if acting and (ignoring or is_common or count >= ALWAYS_TRIED):
            break
        path = _locate(sample, group, chain)
        values = _list_values(entry.name, entry.kind, entry.choices, sample)
        verdict = _has_effect(sample, path, values, paper)
        last = _list_paths(sample, group, chain)[-1]
        if not verdict and not acting and last != path and _has_effect(sample, last, values, paper):
            acting = sample  # a later paper or row reads what the first ignores
        if verdict:
            acting = sample
        elif verdict is False and sample.has_ended and not ignoring:
            ignoring = sample, path, values[0]
    # A key that no case can use is fine once it draws the warning, but only if the paper did not declare it itself.
    is_reported = not acting and is_common and ignoring and not _is_dropped(*ignoring, place)
    name = acting.name if acting else f"{len(chosen[:MOST_TRIED])} samples"
    yield Trial(REACHED, place, not acting and not is_reported, name)
    if acting and ignoring:
        sample, path, value = ignoring
        yield Trial(UNREAD, place, _is_dropped(sample, path, value, place), sample.name)


def _fill(entries, sample, choice=0):
    record = {}
    for entry in entries:
        if entry.kind == "daftar":
            record[entry.name] = [_fill(entry.columns, sample, choice)]
        elif entry.columns:
            record[entry.name] = _fill(entry.columns, sample, choice)
        else:
            record[entry.name] = _list_values(entry.name, entry.kind, entry.choices, sample)[choice]
    return record


def _list_own(samples, entries):
    """Number and date stay out, because other papers may cite those."""
    common = samples.office.templates.fields.common
    return [entry for entry in entries if entry not in common] or entries


def _try_named_paper(samples, paper, entries):
    """Type the fields of a paper on request without `diminta`. They wait for the caller who names it."""
    offering = (sample for sample in samples.filled + samples.bare if sample.offers(paper))
    sample = next(sample for sample in offering if paper not in sample.papers)
    own = _list_own(samples, entries)
    first = sample.edit(("isian", paper), _fill(own, sample))
    last = sample.edit(("isian", paper), _fill(own, sample, choice=-1))
    return Trial(REACHED, f"isian.{paper}", first.render(paper) == last.render(paper), sample.name)


def _try_cited_paper(samples, paper, entries):
    """Type the fields of a paper on request in a sample that cites it and cannot make it, if there is one."""
    if paper not in samples.office.templates.fields.cited:
        return
    path, place = ("isian", paper), f"isian.{paper}"
    for sample in samples.filled:
        if sample.has_ended and not sample.offers(paper) and _cites(sample, paper):
            cited = get_value(sample.case, path) or {}
            typed = {**cited, **_fill(_list_own(samples, entries), sample)}
            yield Trial(UNREAD, place, _is_dropped(sample, path, typed, place), sample.name)
            return


def _try_passed_paper(samples, paper, entries):
    """Type all of a paper's own fields at once, in a sample that neither makes nor offers it."""
    path, place = ("isian", paper), f"isian.{paper}"
    own = _list_own(samples, entries)
    procedures = {sample.case["sop"] for sample in samples.filled if paper in sample.papers}
    passing = []
    for sample in samples.filled:
        if paper in sample.papers or sample.offers(paper):
            continue
        if sample.has_ended and get_value(sample.case, path) is None:
            passing.append(sample)
    passing.sort(key=lambda sample: (sample.case["sop"] not in procedures, sample.decisions[0] != "gagal"))
    sample = passing[0]
    return Trial(PASSED, place, _is_dropped(sample, path, _fill(own, sample), place), sample.name)
