"""Reads a profile as JSON values and writes back only what changed, so that comments and order stay."""

from __future__ import annotations

from collections.abc import Mapping
from copy import deepcopy
from difflib import SequenceMatcher
from functools import lru_cache
from pathlib import Path
from typing import Any, Final

from ruamel.yaml.error import YAMLError

from pbj_rules.errors import InputError
from pbj_rules.inputs.migrations.plan import Plan, parse_yaml
from pbj_rules.office.layout import PROFILE

__all__ = ["apply_patch", "parse_profile", "rewrite_profile"]

_LARGEST_NUMBER: Final = 10**15  # beyond it, digits are a NIP


def parse_profile(content: bytes) -> dict[str, Any]:
    """Return the values of a profile; dates are ISO text. Raises InputError."""
    return deepcopy(_parse_cached(content))


@lru_cache(maxsize=4)  # ruamel is slow, and every form reads what the last one wrote
def _parse_cached(content: bytes) -> dict[str, Any]:
    try:
        values: dict[str, Any] = _to_plain(parse_yaml(content))
    except (YAMLError, ValueError):
        raise _refuse_layout() from None
    return values


def apply_patch(values: dict[str, Any], patch: Mapping[str, Any]) -> None:
    """Apply a JSON merge patch (RFC 7386): mappings merge, None removes, anything else replaces."""
    for key, value in patch.items():
        if value is None:
            values.pop(key, None)
        elif isinstance(value, Mapping):
            if not isinstance(values.get(key), dict):
                values[key] = {}
            apply_patch(values[key], value)
        else:
            values[key] = _to_plain(value)


def rewrite_profile(content: bytes, values: Mapping[str, Any]) -> bytes:
    """Return the file's content with these values. Raises InputError if its YAML cannot hold them."""
    plan, file, wanted = Plan(), Path(PROFILE), _to_plain(values)
    plan.files[file] = content
    plan.save(file, _update(parse_yaml(content), wanted))
    written = _restore_comments(content.decode("utf-8-sig"), plan.read(file).decode()).encode()
    if parse_profile(written) != wanted:
        raise _refuse_layout()
    return written


def _refuse_layout() -> InputError:
    return InputError.of("susunan YAML profil ini tidak dapat diubah program", remedy=f"ubah langsung dalam {PROFILE}")


def _to_plain(node: Any) -> Any:
    if isinstance(node, Mapping):
        return {str(key): _to_plain(value) for key, value in node.items()}
    if isinstance(node, list | tuple):
        return [_to_plain(value) for value in node]
    if isinstance(node, int) and ((width := getattr(node, "_width", 0) or 0) or node > _LARGEST_NUMBER):
        return str(node).zfill(width)
    if node is None or isinstance(node, bool):
        return node
    return int(node) if isinstance(node, int) else float(node) if isinstance(node, float) else str(node)


def _update(node: Any, wanted: Any) -> Any:
    if _to_plain(node) == wanted:
        return node
    if not wanted or not node or not isinstance(node, dict | list):
        return wanted
    shared: Any = node
    if shared.anchor.value:  # other places refer to it and must keep their values
        node = deepcopy(shared)
        node.yaml_set_anchor(None)
    if isinstance(node, dict) and isinstance(wanted, dict):
        keys = {str(key): key for key in node}
        for name, value in wanted.items():
            key = keys.get(name, name)
            if key not in node or _to_plain(node[key]) != value:
                node[key] = _update(deepcopy(node.get(key)) if shared.merge else node.get(key), value)
        for name in keys.keys() - wanted.keys():
            del node[keys[name]]
        return node
    if isinstance(node, list) and isinstance(wanted, list):
        for index, value in enumerate(wanted):
            while len(node) > len(wanted) and _to_plain(node[index]) != value:
                del node[index]
            if index < len(node):
                node[index] = _update(node[index], value)
            else:
                node.append(value)
        del node[len(wanted) :]
        return node
    if isinstance(node, dict) and isinstance(wanted, list):  # an official gets a successor
        return [_update(node, wanted[0]), *wanted[1:]]
    return wanted


def _restore_comments(before: str, after: str) -> str:
    """ruamel drops the comment lines after a removed value, although they introduce what follows."""
    old, new = before.splitlines(), after.splitlines()
    kept = {line.strip() for line in new}
    lost = {line for line in old if line.lstrip().startswith("#") and line.strip() not in kept}
    for _, start, end, _, position in reversed(SequenceMatcher(None, old, new).get_opcodes() if lost else []):
        new[position:position] = [line for line in old[start:end] if line in lost]
    return "\n".join(new) + "\n"
