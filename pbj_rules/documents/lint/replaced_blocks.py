"""Finds what the shipped blocks print and an office's blocks of the same names do not."""

from __future__ import annotations

from jinja2 import nodes

from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.documents.lint.block_reading import Shelf, read_shelf
from pbj_rules.documents.templates.blocks import Call
from pbj_rules.documents.templates.compiled import make_file_key
from pbj_rules.runtime import cache


def find_dropped_names(templates: TemplateFolder) -> dict[str, list[str]]:
    """Return, for each replaced block, the dotted names that only the shipped one reads."""
    shipped = templates.beneath.blocks_of(templates.shipped)
    blocks = templates.blocks_of(templates.shipped)
    replaced = [name for name, file in shipped.items() if blocks.get(name, file) != file]
    if not replaced:
        return {}

    def compare() -> dict[str, list[str]]:
        before, after = read_shelf(shipped), read_shelf(blocks)
        dropped = {}
        for name in replaced:
            if after.reach([name]) & after.broken:  # its own faults come first
                continue
            kept = _list_names(after, Call(name, after.parameters[name]), before.parameters[name])
            lost = _list_names(before, Call(name, before.parameters[name]), before.parameters[name]) - kept
            if lost := {dotted for dotted in lost if dotted.partition(".")[0] not in kept}:
                dropped[name] = sorted(lost)
        return dropped

    key = cache.make_key([b"blok diganti", *map(make_file_key, (*shipped.values(), *blocks.values()))])
    return cache.get_or_build(key, compare)


def _list_names(shelf: Shelf, call: Call, parameters: tuple[str, ...]) -> set[str]:
    """Return the names that a block and those that it calls read. ``parameters``: what to call its own."""
    source = shelf.source(Call(call.name, parameters) if len(parameters) == len(call.given) else call)
    if source.template is None:
        return set()
    own = {name.name for name in source.template.find_all(nodes.Name) if name.ctx != "load"} | {"loop"}
    names = {name for name in _collect_names(source.template) if name.partition(".")[0] not in own}
    for inner in source.calls.values():
        if inner.name in shelf.files:
            names |= _list_names(shelf, inner, inner.given)
    return names


def _collect_names(node: nodes.Node) -> set[str]:
    if isinstance(node, nodes.Getattr) and isinstance(node.node, nodes.Name):
        return {f"{node.node.name}.{node.attr}"}
    if isinstance(node, nodes.Name):
        return {node.name}
    names: set[str] = set()
    for child in node.iter_child_nodes():
        names |= _collect_names(child)
    return names
