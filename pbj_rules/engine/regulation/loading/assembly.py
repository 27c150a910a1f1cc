"""Makes the model of a regulation from what was read, and gives it its version."""

from __future__ import annotations

import json
from datetime import date
from hashlib import sha256
from pathlib import Path
from typing import Any, Final

from attrs import asdict

from pbj_rules.engine.language.tree import Source
from pbj_rules.engine.regulation.loading.contents import Contents
from pbj_rules.engine.regulation.loading.overlays import RuleFiles
from pbj_rules.engine.regulation.loading.units import list_refused_units
from pbj_rules.engine.regulation.model import Bypass, Head, Regulation
from pbj_rules.inputs import Node
from pbj_rules.runtime.lazy_mapping import LazyMapping

__all__ = ["build_regulation"]

# Most cases need none of these, so start-up does not unpickle them.
_RARELY_READ: Final = (
    "satuan_waktu",
    "tenggat",
    "tahapan",
    "hari_naskah",
    "besaran",
    "dasar_pemeriksaan",
    "pemeriksaan",
)


def build_regulation(head: Head, rules: RuleFiles, contents: Contents, *, is_sound: bool) -> Regulation:
    """Return the model. ``head``: the base regulation's. ``is_sound``: no problem was found, so paths can be walked."""
    layers = rules.sources.layers
    starts = sorted(rules.settings.starts)
    begun = [start for start in starts if start <= rules.sources.day]
    lazy_entries: dict[str, Any] = {kind: LazyMapping(contents.entries[kind]) for kind in _RARELY_READ}
    return Regulation(
        **_identify(head, rules),
        versi=_compute_version(head, rules),
        pengecualian=rules.sources.overrides,
        ditiadakan=rules.taken_out,
        dicabut=layers.ended if layers else {},
        sop=LazyMapping(contents.sops),  # a case needs few of them, and start-up should not pay for the rest
        setelan=rules.settings.in_force,
        periode=tuple(starts),
        sejak=max(begun, default=None),
        perubahan=tuple(rules.settings.acts),
        bypasses=_find_bypasses(rules) if is_sound else (),
        daerah=rules.district,
        refused_units=tuple(list_refused_units(contents.entries["parameter"], rules.enacted_parameters)),
        has_unread_answers=_has_unread_answers(rules, contents),
        **(contents.entries | lazy_entries),
    )


def _identify(head: Head, rules: RuleFiles) -> dict[str, Any]:
    """Return a regulation's id, name, title and validity: the base's, changed by national law and by a district."""
    identity: dict[str, Any] = {"id": head.id, "nama": head.id, "judul": head.judul, "keberlakuan": head.keberlakuan}
    layers = rules.sources.layers
    if layers and layers.top:
        identity["id"] = layers.top.id
        identity["judul"] = layers.top.judul
    if rules.district:
        identity["nama"] = rules.district.id
        identity["judul"] = f"{rules.district.judul} (yang tidak diubahnya dikutip dari {identity['judul']})"
        identity["keberlakuan"] = rules.district.keberlakuan or head.keberlakuan
    if layers:
        identity["nama"] = layers.law
        identity["keberlakuan"] = (*layers.berlaku, *identity["keberlakuan"])  # the uppermost first
    return identity


def _has_unread_answers(rules: RuleFiles, contents: Contents) -> bool:
    """An answer whose row national law has repealed does not count."""
    for fact in contents.entries["fakta"].values():
        if fact.asal is Source.ANSWER and not fact.baris:
            is_repealed = rules.sources.layers and Path(fact.written_at[0] or "").parent == rules.sources.base
            if not is_repealed:
                return True
    return False


def _find_bypasses(rules: RuleFiles) -> tuple[Bypass, ...]:
    """Return the paths on which national law skips a row of an office or an amendment, or the other way round."""
    if rules.paths is None or rules.sources.layers is None:
        return ()
    return rules.paths.find_bypasses(rules.files.tables)


def _compute_version(head: Head, rules: RuleFiles) -> str:
    """Return the regulation's version: a SHA-256 digest of what its rules say.

    Files that differ only in folder, line endings or comments give the same version.
    """
    content: list[object] = [
        {key: getattr(head, key) for key in ("id", "judul", "berlaku_sejak", "berlaku_menurut")},
        _describe_national_law(head, rules),
        rules.sources.overrides,
        {"parts": rules.files.parts, "tables": rules.files.tables},
        *rules.deferred,
        *_list_dated_changes(rules),
    ]
    if rules.district:
        content.append(rules.district)
    text = json.dumps(content, default=_to_json, check_circular=False)
    return sha256(text.encode()).hexdigest()


def _describe_national_law(head: Head, rules: RuleFiles) -> tuple[object, ...] | None:
    """Return what the version takes from the layers: the top one's id and title, their dates, and what they ended."""
    layers = rules.sources.layers
    if layers is None:
        return None
    top = layers.top or head
    return top.id, top.judul, layers.berlaku, layers.ended


def _list_dated_changes(rules: RuleFiles) -> list[tuple[object, ...]]:
    """Return what the version takes from the changes in force: settings with a date or legal basis, and amendments."""
    changes: list[tuple[object, ...]] = []
    for (kind, name), setting in sorted(rules.settings.in_force.items()):
        if setting.is_formal:
            changes.append((kind, name, setting.signature))
    for act in rules.settings.acts:
        if act.is_in_force(rules.sources.day):
            changes.append((act.sejak, act.texts))
    return changes


def _to_json(value: Any) -> Any:
    """Return a part of the rules as something that JSON can write."""
    if isinstance(value, Node):
        return value.value
    if isinstance(value, date):
        return value.isoformat()
    return asdict(value, recurse=False)
