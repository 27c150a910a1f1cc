"""Validators of the Word format."""

from __future__ import annotations

import re
from pathlib import Path

from ooxml_integrity import check
from openxml_audit import OpenXmlValidator

from tests.documents.reading_word import parts_of

_FOUND: dict[frozenset[tuple[str, bytes]], list[str]] = {}
_VALID_PARTS = set()


def _create_validator():
    """Return a validator that checks each distinct part against the schema once: papers share styles and theme."""
    # One for each file: it caches by id(package), which Python reuses for a later file.
    validator = OpenXmlValidator()
    validate_part = validator._schema_validator.validate_part  # private, but setup.cfg pins the version

    def validate_new_part(part, context):
        key = (part.uri, part.raw_content)
        if key not in _VALID_PARTS and not validate_part(part, context):
            _VALID_PARTS.add(key)
        return context.errors

    validator._schema_validator.validate_part = validate_new_part
    return validator


def faults(path: Path) -> list[str]:
    """What the validators find; a file that is built like an earlier one, with other words in it, is not read again."""
    parts = parts_of(path.read_bytes())
    built = frozenset((name, _structure(data)) for name, data in parts.items())
    if built not in _FOUND:
        found = [str(error) for error in _create_validator().validate(str(path)).errors]
        _FOUND[built] = found + [str(finding) for finding in check(str(path))]
    # A community group's paper has no letterhead, so the template's logo is in the file but unused.
    has_logo = b"<w:drawing" in parts["word/document.xml"]
    return [one for one in _FOUND[built] if has_logo or not one.startswith("[INFO ] REL003")]


def _structure(part: bytes) -> bytes:
    """A part without its words, and without the paragraphs and rows that repeat others to the last attribute."""
    wordless = re.sub(rb">[^<]+<", b"><", part)
    return b"".join(dict.fromkeys(re.split(rb"(?=<w:(?:p|tr|tbl)[ >])", wordless)))
