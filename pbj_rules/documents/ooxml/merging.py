"""Copies what content needs from one Word file to another: pictures, styles, lists, notes and namespaces."""

from __future__ import annotations

import re
from copy import deepcopy
from itertools import count
from pathlib import PurePosixPath
from typing import Final

from lxml import etree

from pbj_rules.documents.ooxml.markup import Element, R, W, parse, w
from pbj_rules.documents.ooxml.package import NUMBERING, STYLES, WORD_TYPE, Package, relations_of, write
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.ooxml.styles import is_default, merge_properties, read_style_name

__all__ = ["copy_content", "copy_namespaces", "copy_relations"]

_MC: Final = "http://schemas.openxmlformats.org/markup-compatibility/2006"
_REFERENCES: Final = {"r": R, "o": "urn:schemas-microsoft-com:office:office"}
# What a line says that is in no list; so does one whose list is gone.
_NO_LIST: Final = "0"


def copy_content(content: Element, source: Package, target: Package, page: str) -> None:
    """Make ``content``, from the body of ``source``, valid in a page of ``target``."""
    copy_relations(content, source, BODY, target, page)
    _copy_lists(content, source, target)
    _copy_styles(content, source, target)
    for kind in ("footnote", "endnote"):
        _copy_notes(content, source, target, kind)


def copy_namespaces(source: Element, target: Element) -> None:
    """Declare a root's prefixes on another: shapes name them in attribute values, where lxml does not see them."""
    if _MC not in source.nsmap.values():
        return
    missing = {prefix: uri for prefix, uri in source.nsmap.items() if prefix and prefix not in target.nsmap}
    etree.cleanup_namespaces(target, missing, [*missing, *filter(None, target.nsmap)])
    name = f"{{{_MC}}}Ignorable"
    if prefixes := {*source.get(name, "").split(), *target.get(name, "").split()} & target.nsmap.keys():
        target.set(name, " ".join(sorted(prefixes)))


def copy_relations(content: Element, source: Package, part: str, target: Package, page: str) -> None:
    """Copy every part that ``content`` refers to, and rewrite the references."""
    references = content.xpath(".//@r:* | .//@o:relid", namespaces=_REFERENCES)
    if not references:
        return
    related, types = source.related(part), source.relation_types(part)
    copied: dict[str, str] = {}
    renamed = {
        old: target.relate(page, types[old], _copy_part(source, related[old][1], target, copied))
        for old in dict.fromkeys(map(str, references))
        if old in related and related[old][1] in source.parts
    }
    for reference in references:
        reference.getparent().set(reference.attrname, renamed.get(str(reference), ""))


def _copy_part(source: Package, name: str, target: Package, copied: dict[str, str]) -> str:
    if source is target or name in copied:
        return copied.get(name, name)
    data, path = source.parts[name], PurePosixPath(name)
    if path.suffix == ".png":
        return target.add_picture(data, path.stem)
    if path.suffix != ".xml" and (same := next((key for key, held in target.parts.items() if held == data), "")):
        return same
    new = copied[name] = target.free_name(re.sub(r"\d+(?=\.\w+$)", "", name))
    target.add(new, data, source.content_type(name))
    if path.suffix == ".xml" and relations_of(name) in source.parts:  # a chart or diagram has parts of its own
        relations, related = parse(source.parts[relations_of(name)]), source.related(name)
        for item in relations:
            if (inner := related[item.get("Id")][1]) in source.parts:
                item.set("Target", "/" + _copy_part(source, inner, target, copied))
        target.parts[relations_of(new)] = write(relations)
    return new


def _open_part(package: Package, kind: str) -> Element:
    name = f"word/{kind}.xml"
    if name not in package.parts:
        package.add(name, f'<w:{kind} xmlns:w="{W}"></w:{kind}>'.encode(), WORD_TYPE.format(kind))
        package.relate(BODY, kind, name)
    return parse(package.parts[name])


def _copy_notes(content: Element, source: Package, target: Package, kind: str) -> None:
    references, part = list(content.iter(w(f"{kind}Reference"))), f"word/{kind}s.xml"
    if not references or part not in source.parts:
        return
    theirs, mine = parse(source.parts[part]), _open_part(target, f"{kind}s")
    copy_namespaces(theirs, mine)
    copy_relations(theirs, source, part, target, part)
    _copy_lists(theirs, source, target)
    _copy_styles(theirs, source, target)
    if not len(mine):
        mine.extend([note for note in theirs if note.get(w("type"), "normal") != "normal"])  # the separators
    notes, taken = {note.get(w("id")): note for note in theirs}, {note.get(w("id")) for note in mine}
    free = (str(number) for number in count(1) if str(number) not in taken)
    for reference in references:
        if (note := notes.pop(reference.get(w("id")), None)) is not None:
            note.set(w("id"), next(free))
            reference.set(w("id"), note.get(w("id")))
            mine.append(note)
    target.parts[part] = write(mine)


def _copy_styles(content: Element, source: Package, target: Package) -> None:
    """Match styles by name. One that the target has keeps the target's look; the others are copied."""
    if source.parts[STYLES] == target.parts[STYLES]:
        return
    sheet, mine = parse(source.parts[STYLES]), parse(target.parts[STYLES])
    theirs = {style.get(w("styleId")): style for style in sheet.iter(w("style"))}
    known = {read_style_name(style): style.get(w("styleId"), "") for style in mine.iter(w("style"))}
    defaults = {style.get(w("type")): style.get(w("styleId")) for style in mine.iter(w("style")) if is_default(style)}
    waiting = [node for tag in ("pStyle", "rStyle", "tblStyle") for node in content.iter(w(tag))]
    before = len(mine)
    while waiting:
        reference = waiting.pop()
        if (style := theirs.get(reference.get(w("val"), ""))) is None:
            continue
        name = read_style_name(style)
        if is_default(style) and defaults.get(style.get(w("type"))):
            known.setdefault(name, defaults[style.get(w("type"))])
        if name not in known:
            copy = deepcopy(style)
            candidates = (f"{style.get(w('styleId'))}{number or ''}" for number in count())
            known[name] = next(one for one in candidates if one not in known.values())
            copy.set(w("styleId"), known[name])
            copy.attrib.pop(w("default"), None)
            _keep_spacing(copy, sheet, theirs)
            _copy_lists(copy, source, target)
            mine.append(copy)
            waiting += copy.iter(w("basedOn"), w("next"), w("link"))
        reference.set(w("val"), known[name])
    if len(mine) > before:
        copy_namespaces(sheet, mine)
        target.parts[STYLES] = write(mine)


def _keep_spacing(style: Element, sheet: Element, styles: dict[str, Element]) -> None:
    """Pin what a style took from its own Normal: the target's may add a gap under every line of a footer."""
    based = style.find(w("basedOn"))
    parent = None if based is None else styles.get(based.get(w("val")))
    if style.get(w("type")) == "paragraph" and parent is not None and is_default(parent):
        merged = merge_properties("pPr", [*sheet.iter(w("pPrDefault")), parent, style])
        style[:] = [*(one for one in style if one.tag not in (w("pPr"), w("rPr"))), merged, *style.findall(w("rPr"))]


def _copy_lists(content: Element, source: Package, target: Package) -> None:
    """Each list becomes a new list of the target, so that it begins at one."""
    used = list(content.iter(w("numId")))
    if not used:
        return
    theirs = parse(source.parts.get(NUMBERING, b"<numbering/>"))
    there = {one.get(w("numId")) for one in theirs.iter(w("num"))}
    mine = _open_part(target, "numbering")
    copy_namespaces(theirs, mine)
    renumbered = dict.fromkeys({reference.get(w("val")) for reference in used} - there, _NO_LIST)
    for reference in used:
        old = reference.get(w("val"))
        if old not in renumbered:
            renumbered[old] = _copy_list(theirs, mine, old)
        reference.set(w("val"), renumbered[old])
    target.parts[NUMBERING] = write(mine)


def _copy_list(theirs: Element, mine: Element, old: str) -> str:
    """Copies a list with its form; returns its new number."""
    number = next(node for node in theirs.iter(w("num")) if node.get(w("numId")) == old)
    form_id = number.find(w("abstractNumId")).get(w("val"))
    form = deepcopy(next(node for node in theirs.iter(w("abstractNum")) if node.get(w("abstractNumId")) == form_id))
    forms = mine.findall(w("abstractNum"))
    numbers = mine.findall(w("num"))
    new_form = str(max((int(node.get(w("abstractNumId"))) for node in forms), default=-1) + 1)
    new = str(max((int(node.get(w("numId"))) for node in numbers), default=0) + 1)
    form.set(w("abstractNumId"), new_form)
    for mark in form.findall(w("nsid")):
        form.remove(mark)  # two forms of one nsid are one list to Word
    at = len(mine.findall(w("numPicBullet"))) + len(forms)
    mine.insert(at, form)
    copy = deepcopy(number)
    copy.set(w("numId"), new)
    copy.find(w("abstractNumId")).set(w("val"), new_form)
    mine.insert(at + 1 + len(numbers), copy)
    return new
