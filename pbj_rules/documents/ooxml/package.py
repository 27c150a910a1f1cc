"""A Word file as parts that point to each other: relations, content types, and parts added to them."""

from __future__ import annotations

import posixpath
from itertools import count
from typing import Any, Final

from attrs import define
from lxml import etree

from pbj_rules.documents.ooxml.markup import R, parse
from pbj_rules.documents.ooxml.packing import BODY, XML_HEAD

__all__ = ["Package"]

TYPES: Final = "[Content_Types].xml"
# The part that says how lists are numbered.
NUMBERING: Final = "word/numbering.xml"
STYLES: Final = "word/styles.xml"
SETTINGS: Final = "word/settings.xml"
WORD_TYPE: Final = "application/vnd.openxmlformats-officedocument.wordprocessingml.{}+xml"
_TYPES: Final = "{http://schemas.openxmlformats.org/package/2006/content-types}"
_RELATIONS: Final = "{http://schemas.openxmlformats.org/package/2006/relationships}"
_EMPTY_RELATIONS: Final = (
    b'<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"></Relationships>'
)


def write(root: Any) -> bytes:
    """A tree as the bytes of a part."""
    return bytes(etree.tostring(root, encoding="UTF-8", standalone=True))


def write_rendered(root: Any) -> bytes:
    """Like `write`, in the form of a rendered page, whose text elements always have an end tag."""
    xml, text = etree.tostring(root, encoding="unicode"), '<w:t xml:space="preserve"'
    return f"{XML_HEAD}{xml}".replace(f"{text}/>", f"{text}></w:t>").encode()


@define
class Package:
    """The parts of a Word file, by name, and how they hang together; changes ``parts`` in place."""

    parts: dict[str, bytes]

    def related(self, part: str) -> dict[str, tuple[str, str]]:
        """What a part points to inside the file, by relation id: kind (the last word of its type) and part."""
        listed = self.parts.get(relations_of(part))
        if listed is None:
            return {}
        return {
            item.get("Id"): (item.get("Type", "").rpartition("/")[2], _target(part, item.get("Target", "")))
            for item in parse(listed).iter(f"{_RELATIONS}Relationship")
            if item.get("TargetMode") != "External"
        }

    def external(self, part: str) -> dict[str, tuple[str, str]]:
        """Return what a part points to outside the file, by relation id: kind and address."""
        return {
            item.get("Id"): (item.get("Type", "").rpartition("/")[2], item.get("Target", ""))
            for item in self._relations(part)
            if item.get("TargetMode", "Internal").lower() != "internal" or {":", "\\"} & set(item.get("Target", ""))
        }

    def relation_types(self, part: str) -> dict[str, str]:
        """Return the full type of each relation of a part."""
        return {item.get("Id"): item.get("Type", "") for item in self._relations(part)}

    def _relations(self, part: str) -> Any:
        return parse(self.parts.get(relations_of(part), _EMPTY_RELATIONS))

    def find(self, part: str, kind: str) -> str:
        """Return the XML part of a kind that ``part`` points to, or nothing."""
        names = (name for known, name in self.related(part).values() if known == kind and name.endswith(".xml"))
        return next((name for name in names if name in self.parts), "")

    def list_sources(self) -> list[str]:
        """Return the parts that have relations."""
        return [name.replace("_rels/", "", 1).removesuffix(".rels") for name in self.parts if name.endswith(".rels")]

    def content_type(self, name: str) -> str:
        """Return the declared content type of a part."""
        types = {(item.get("PartName") or item.get("Extension", "")).lower(): item for item in parse(self.parts[TYPES])}
        declared = types.get(f"/{name.lower()}", types.get(name.lower().rpartition(".")[2], {}))
        return str(declared.get("ContentType", "application/octet-stream"))

    def free_name(self, name: str) -> str:
        """Return ``name`` with the first number that no part has."""
        stem, suffix = posixpath.splitext(name)
        taken = {one.lower() for one in self.parts}
        return next(new for number in count(1) if (new := f"{stem}{number}{suffix}").lower() not in taken)

    def rename(self, old: str, new: str, content_type: str = "") -> None:
        """Rename a part, with its own relations and those that point to it."""
        for part in self.list_sources():
            related = {key: name for key, (_, name) in self.related(part).items() if old in (part, name)}
            if related or part == old:
                root, home = self._relations(part), new if part == old else part
                for item in root:
                    if name := related.get(item.get("Id")):
                        path = posixpath.relpath(f"/{new if name == old else name}", f"/{posixpath.dirname(home)}")
                        item.set("Target", path)
                self.parts.pop(relations_of(part), None)
                self.parts[relations_of(home)] = write(root)
        self.add(new, self.parts[old], content_type or self.content_type(old))
        self._forget(old)

    def unrelate(self, part: str, identifiers: set[str]) -> None:
        """Remove relations, and the parts that nothing else points to."""
        targets = {name for key, (_, name) in self.related(part).items() if key in identifiers}
        root = self._relations(part)
        root[:] = [item for item in root if item.get("Id") not in identifiers]
        self.parts[relations_of(part)] = write(root)
        if targets:
            used = {name for source in self.list_sources() for _, name in self.related(source).values()}
            for name in targets - used - {BODY}:
                self._forget(name)

    def _forget(self, name: str) -> None:
        self.parts.pop(name, None)
        self.parts.pop(relations_of(name), None)
        if TYPES in self.parts:
            root = parse(self.parts[TYPES])
            root[:] = [item for item in root if item.get("PartName") != f"/{name}"]
            self.parts[TYPES] = write(root)

    def pages(self, body: str = BODY) -> tuple[str, ...]:
        """The body, then the headers and footers that it shows, each once."""
        shown = (where for kind, where in self.related(body).values() if kind in ("header", "footer"))
        return tuple(dict.fromkeys([body, *(where for where in shown if where in self.parts)]))

    def relate(self, part: str, kind: str, target: str) -> str:
        """The id by which ``part`` points to ``target``, made where there is none. ``kind``: its type's last word.

        The file itself is the part ``""``. A type outside the standard namespace is given in full.
        """
        for identifier, (known, where) in self.related(part).items():
            if (known, where) == (kind.rpartition("/")[2], target):
                return identifier
        name = relations_of(part)
        root = parse(self.parts.get(name, _EMPTY_RELATIONS))
        taken = {item.get("Id") for item in root}
        identifier = next(f"rId{n}" for n in range(1, 10_000) if f"rId{n}" not in taken)
        made = etree.SubElement(
            root, f"{_RELATIONS}Relationship", Id=identifier, Type=kind if "/" in kind else f"{R}/{kind}"
        )
        made.set("Target", posixpath.relpath(target, posixpath.dirname(part) or "."))
        self.parts[name] = write(root)
        return identifier

    def add(self, name: str, data: bytes, content_type: str) -> None:
        """Adds or replaces a part of its own content type."""
        self.parts[name] = data
        root = parse(self.parts[TYPES])
        if not any(item.get("PartName") == f"/{name}" for item in root.iter(f"{_TYPES}Override")):
            etree.SubElement(root, f"{_TYPES}Override", PartName=f"/{name}", ContentType=content_type)
            self.parts[TYPES] = write(root)

    def drop(self, target: str) -> None:
        """Takes a part out, with every relation to it."""
        del self.parts[target]
        for part in self.list_sources():
            gone = {identifier for identifier, (_, where) in self.related(part).items() if where == target}
            if gone:
                name, root = relations_of(part), self._relations(part)
                root[:] = [item for item in root if item.get("Id") not in gone]
                if len(root):
                    self.parts[name] = write(root)
                else:
                    del self.parts[name]

    def add_picture(self, data: bytes, stem: str) -> str:
        """The part that holds a PNG picture; the same picture is held once."""
        for name, held in self.parts.items():
            if name.startswith("word/media/") and held == data:
                return name
        names = (f"word/media/{stem}{number or ''}.png" for number in range(1_000))
        name = next(name for name in names if name not in self.parts)
        self.parts[name] = data
        root = parse(self.parts[TYPES])
        if not any(item.get("Extension", "").lower() == "png" for item in root.iter(f"{_TYPES}Default")):
            root.insert(0, etree.Element(f"{_TYPES}Default", Extension="png", ContentType="image/png"))
            self.parts[TYPES] = write(root)
        return name


def relations_of(part: str) -> str:
    """Return the name of the part that lists the relations of ``part``."""
    folder, _, name = part.rpartition("/")
    return f"{folder}/_rels/{name}.rels" if folder else f"_rels/{name}.rels"


def _target(part: str, target: str) -> str:
    if target.startswith("/"):
        return target[1:]
    return posixpath.normpath(posixpath.join(posixpath.dirname(part), target))
