"""Gives a profile today's shipped number codes and legal bases, where it refers to them or holds an unchanged copy."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any, Final

from attrs import evolve

from pbj_rules.documents.papers.examples import list_example_values, load_setup_data
from pbj_rules.inputs import Node
from pbj_rules.inputs.python_values import node_from_python
from pbj_rules.runtime.resources import default_profile

# `nomor.kode_bawaan: ya` and `- bawaan: nasional` under `dasar_hukum` refer to the shipped lists.
SHIPPED_CODES: Final = "kode_bawaan"
SHIPPED_LAWS: Final = "bawaan"
GUIDELINES: Final = "pedoman"
ALL_LAWS: Final = "semua"
NATIONAL_LAWS: Final = "nasional"
_EARLIER: Final = "terdahulu.yaml"


def list_shipped_codes() -> dict[str, str]:
    """Return the codes of an office that numbers all its papers by one pattern."""
    codes: dict[str, str] = _load_example()["nomor"]["kode"] | load_setup_data()["nomor"]["kode"]
    return codes


def list_shipped_laws(which: str, papers: Collection[str], *, has_guidelines: bool = False) -> list[dict[str, Any]]:
    """Return all legal bases of the example, or its national ones. ``papers``: those that the office has.

    An office asks for the guidelines itself, since a further citation ends the approvals of its drafts.
    """
    *higher, regents = _load_example()["dasar_hukum"]  # the regent's regulation ranks lowest
    guidelines = load_setup_data()[GUIDELINES] if has_guidelines else ()
    local = list_example_values("khas_daerah")
    laws = []
    for law in (*higher, *guidelines, regents):
        if which == NATIONAL_LAWS and law["teks"] in local:
            continue
        if "naskah" not in law:
            laws.append(law)
        elif known := [paper for paper in law["naskah"] if paper in papers]:
            laws.append(law | {"naskah": known})
    return laws


def update_copies(profile: Node, papers: Collection[str]) -> Node:
    """Return a profile in which each unchanged copy of an earlier release's list is today's."""
    for keys, additions in find_updates(profile, papers):
        profile = _add(profile, keys, additions)
    return profile


def find_updates(profile: Node, papers: Collection[str]) -> Iterator[tuple[tuple[str | int, ...], dict[str, Any]]]:
    """Yield the keys of each outdated copy, with the entries that it gains."""
    if not isinstance(profile.value, dict):
        return
    numbers = profile.value.get("nomor", Node(None)).plain()
    if isinstance(numbers, dict):
        for part, additions in _find_later_numbers(numbers).items():
            if known := {paper: value for paper, value in additions.items() if paper in papers}:
                yield ("nomor", part), known
    laws = profile.value.get("dasar_hukum", Node(None)).plain()
    if isinstance(laws, list):
        for position, changes in _find_later_laws(laws, papers).items():
            yield ("dasar_hukum", position), changes


def _find_later_numbers(numbers: Mapping[str, Any]) -> dict[str, dict[str, str]]:
    example, earlier = _load_example()["nomor"], load_setup_data(_EARLIER)
    codes = _find_later(numbers.get("kode"), list_shipped_codes(), earlier["kode_penyiapan"])
    if codes is None:
        codes = _find_later(numbers.get("kode"), example["kode"], earlier["kode"])
    patterns = None
    if numbers.get("pola") == example["pola"]:  # else a later paper would leave the office's own pattern
        patterns = _find_later(numbers.get("pola_naskah"), example["pola_naskah"], earlier["pola_naskah"])
    return {"kode": codes or {}, "pola_naskah": patterns or {}}


def _find_later(own: Any, shipped: Mapping[str, str], releases: Sequence[Sequence[str]]) -> dict[str, str] | None:
    """Return the shipped entries that a release's copy lacks; None if it is no copy. Own papers do not count."""
    if not isinstance(own, dict):
        return None
    copied = {paper: value for paper, value in own.items() if paper in shipped}
    if set(copied) not in _accumulate(releases) or not copied.items() <= shipped.items():
        return None
    return {paper: value for paper, value in shipped.items() if paper not in own}


def _find_later_laws(laws: Sequence[Any], papers: Collection[str]) -> dict[int, dict[str, Any]]:
    """Return, by position, what changes in the copied laws that name their papers. One edited list keeps them all."""
    earlier = load_setup_data(_EARLIER)
    changes = {}
    copied_lists = []
    for position, law in enumerate(laws):
        shipped = _find_original(law, papers, earlier["teks_dasar_hukum"])
        if shipped is None:
            continue
        copied_lists.append(set(map(str, law["naskah"])))
        if law["naskah"] != shipped["naskah"]:  # its words stay, or approvals of drafts that cite it would lapse
            changes[position] = {"naskah": shipped["naskah"]}
    for released in _accumulate(earlier["naskah_dasar_hukum"]):
        if all(copied == released for copied in copied_lists):
            return changes
    return {}


def _find_original(law: Any, papers: Collection[str], earlier_texts: Sequence[str]) -> dict[str, Any] | None:
    """Return the shipped entry that one with a list of papers was copied from."""
    if not isinstance(law, dict) or not isinstance(law.get("naskah"), list):
        return None
    for shipped in list_shipped_laws(ALL_LAWS, papers):
        has_its_text = law.get("teks") in (shipped["teks"], *earlier_texts)
        if "naskah" in shipped and has_its_text and law.get("berlaku_sejak") == shipped["berlaku_sejak"]:
            return shipped
    return None


def _accumulate(releases: Sequence[Sequence[str]]) -> list[set[str]]:
    """Return the whole list of each release, from what each added."""
    lists: list[set[str]] = []
    papers: set[str] = set()
    for added in releases:
        papers = papers | set(added)
        lists.append(papers)
    return lists


def _add(node: Node, keys: Sequence[str | int], entries: Mapping[str, Any]) -> Node:
    if not keys:
        return evolve(node, value=node.value | node_from_python(entries).value)
    children = node.value.copy()
    children[keys[0]] = _add(children[keys[0]], keys[1:], entries)
    return evolve(node, value=children)


def _load_example() -> Mapping[str, Any]:
    return load_setup_data(default_profile().name)
