"""Finds the `kata:` conditions of the field files, and drafts papers with one of them forced to match or to miss."""

import re
from unittest.mock import patch

from attrs import frozen

from pbj_rules.documents.fields.decision_table import Condition
from pbj_rules.documents.fields.scoring import _scored
from pbj_rules.office.edit_cache import EDIT_CACHES
from pbj_rules.runtime.resources import templates_directory
from tests.support.yaml_files import load_yaml

_MATCHES = Condition._matches
_MONEY = re.compile(r"Rp[0-9.,]*[0-9]|[0-9,]+%")
_TAG = re.compile(r"<style>.*?</style>|<[^>]+>", re.DOTALL)


def collect_word_lists():
    """Return the name of each word list, such as `denda: bagian`, by its words."""
    names = {}
    for file in sorted(templates_directory().rglob("*.yaml")):
        for value, words in _find_word_lists(load_yaml(file.read_text("utf-8"))):
            names.setdefault(tuple(words), f"{value}: {words[0]}")
    return names


def _find_word_lists(written):
    if isinstance(written, list):
        for part in written:
            yield from _find_word_lists(part)
    elif isinstance(written, dict):
        for value, condition in written.get("bila", {}).items() if "maka" in written else ():
            if isinstance(condition, dict) and "kata" in condition:
                yield value, condition["kata"]
        yield from _find_word_lists(list(written.values()))


@frozen
class Outcome:
    """What some drafts say.

    Attributes:
        amounts: Their sums of money and percentages, in order.
        asked: The places that are blank or must be chosen.
        offered: The places of the other guesses.
        findings: The ids of the failed checks.
        results: Whether each word list matched, every time that it was read; by its words.
    """

    amounts: list[str]
    asked: set[str]
    offered: set[str]
    findings: set[str]
    results: dict[tuple[str, ...], set[bool]]


def draft(office, case, papers, forced=None):
    """Return the outcome of a case's papers. ``forced``: the result to give word lists, by their words."""
    outcome = Outcome([], set(), set(), set(), {})

    def match(condition, value):
        result = _MATCHES(condition, value)
        if condition.words:
            result = (forced or {}).get(condition.words, result)
            outcome.results.setdefault(condition.words, set()).add(result)
        return result

    EDIT_CACHES.clear()
    _scored.cache_clear()
    with patch.object(Condition, "_matches", match):
        view = office.prepare(case)
        if case["paket"].get("jenis") == "konstruksi":
            view.context(papers[0])  # no shipped paper prints the hints about works, but an office's may
        for paper in papers:
            form = view.form(paper)
            outcome.amounts.extend(_MONEY.findall(_TAG.sub("", form.html)))
            outcome.asked.update(place for place in form.lacks if not place.endswith(".nomor"))
            outcome.asked.update(form.unchosen)
            outcome.offered.update(form.proposals.keys() - set(form.computed))
            outcome.findings.update(finding.id for finding in form.findings)
    return outcome


def describe_harm(matched, missed):
    """Return what a word list decides by itself, given the outcomes of its match and its miss; else an empty text."""
    if matched.asked & missed.asked:  # a person settles it either way
        return ""
    if removed := missed.asked - matched.offered:
        return f"a match no longer asks for {sorted(removed)}"
    if matched.asked:
        return ""
    if removed := missed.findings - matched.findings:
        return f"a match removes the findings {sorted(removed)}"
    if matched.amounts != missed.amounts and not missed.asked:
        return f"a match changes the amounts {sorted(set(matched.amounts) ^ set(missed.amounts))}"
    return ""
