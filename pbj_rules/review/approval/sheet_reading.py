"""Reads a cover sheet again, however a word processor saved it, and refuses one that was edited inside."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from itertools import zip_longest
from os import PathLike, fspath
from typing import Any, Final

from lxml import etree

from pbj_rules.documents.forms.origins import SCHEDULE
from pbj_rules.documents.ooxml.markup import parse
from pbj_rules.documents.ooxml.opened import OpenedPaper, open_paper
from pbj_rules.documents.ooxml.seal import short_code
from pbj_rules.documents.ooxml.shown_words import paragraphs_of
from pbj_rules.documents.ooxml.wording import quote_difference
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.errors import InputError, reason_of
from pbj_rules.inputs.formats import parse_version
from pbj_rules.review.approval.cover_sheet import DATA_NAMESPACE, SCHEMA, SHEET, seal_of, stated
from pbj_rules.review.approval.sheet_rows import sheet_rows
from pbj_rules.review.approval.statements import Statement
from pbj_rules.runtime.open_files import read_whole

__all__ = ["is_first_version", "is_whole", "read_embedded", "read_sheet", "sheet_data"]

_TEXTS: Final = ("kasus", "berkas", "profil", "segel")
_UNSEEN: Final = re.compile(r"[\s\u200b\u00ad]+")


def read_sheet(file: str | PathLike[str] | bytes) -> dict[str, Any]:
    """Return the data of a review sheet (.docx or .json; a path or the content).

    Raises InputError if it is not one or was altered.
    """
    name = SHEET if isinstance(file, bytes) else fspath(file)
    try:
        if isinstance(file, bytes) and file.lstrip().startswith(b"{"):
            return _checked(file)
        return _checked(read_whole(name)) if name.lower().endswith(".json") else sheet_data(open_paper(file, name))
    except InputError as error:
        if error.problems[0].kode == "format-lebih-baru":
            raise
        said = error.problems[0].message
    except OSError as error:
        said = reason_of(error)
    except ValueError as error:
        said = str(error)
    raise InputError.of(
        f"bukan lembar tinjauan pbj-rules yang utuh: {said}",
        name,
        expected=f"{SHEET}.docx atau {SHEET}.json sebagaimana ditulis `pbj review`",
        remedy="pakai berkas aslinya, atau buat tinjauan baru; catatan peninjau dibaca dengan `pbj review --catatan`",
    )


def sheet_data(sheet: OpenedPaper) -> dict[str, Any]:
    """The data of a sheet. Raises ValueError where these, or what its page states, are no longer what was sealed."""
    data = _checked(_text_of(sheet.parts))
    if data["skema"] != SCHEMA:
        _check_first_version(data, sheet.pages[0].words if sheet.pages else "")
        return data
    shown = stated(sheet.pages[0].words, short_code(data["segel"])) if sheet.pages else []
    for sealed, found in zip_longest(data["halaman"], shown, fillvalue=""):
        # Word processors break lines and words where they like.
        if _UNSEEN.sub("", sealed) != _UNSEEN.sub("", found):
            old, new = quote_difference(sealed, " ".join(paragraphs_of(found)))
            raise ValueError(f"halamannya tidak lagi memuat “{old}”, tetapi “{new}”")
    return data


def read_embedded(sheet: OpenedPaper) -> dict[str, Any] | None:
    """Return the sealed data inside a sheet, whatever its page says; None if they are missing or altered."""
    try:
        return _checked(_text_of(sheet.parts))
    except ValueError:
        return None


def read_open_days(data: Mapping[str, Any]) -> Mapping[str, str]:
    """Return the `ReviewedText.nomor` of a whole case's sheet. Up to 0.9.0 only its statements tell what was open."""
    if "nomor" in data:
        days: Mapping[str, str] = data["nomor"]
        return days
    statements = (Statement(**statement) for paper in data["naskah"] for statement in paper["pernyataan"])
    sources = (statement.sumber.split(", ") for statement in statements if SCHEDULE in statement.asal)
    return {index_place(place): "[]" for places in sources for place in places}


def _check_first_version(data: dict[str, Any], words: str) -> None:
    """Version 1 sealed the statements but not the page, which must still show each of them."""
    try:
        shared, own = sheet_rows([[Statement(**one) for one in paper["pernyataan"]] for paper in data["naskah"]])
        wanted = [short_code(data["segel"]), *(paper["judul"] for paper in data["naskah"])]
    except (KeyError, TypeError) as error:
        raise ValueError("susunannya salah") from error
    wanted += [cell for rows in (shared, *own) for row in rows for cell in (row.hal, row.isi, row.asal)]
    shown = _UNSEEN.sub("", words)
    for text in wanted:
        if _UNSEEN.sub("", text) not in shown:
            raise ValueError(f"halamannya tidak lagi memuat “{text[:80]}”")


def is_first_version(file: OpenedPaper) -> bool:
    """Return whether a Word file is a sheet of version 1, which has no seal among its properties."""
    return any(name.startswith("customXml/") and b"pbj-tinjauan/1" in data for name, data in file.parts.items())


def is_whole(data: bytes) -> bool:
    """Whether these are the data of a sheet as they were sealed."""
    try:
        return bool(_checked(data))
    except ValueError:
        return False


def _text_of(parts: dict[str, bytes]) -> str:
    for name, data in parts.items():
        if name.startswith("customXml/item") and DATA_NAMESPACE.encode() in data:
            try:
                root = parse(data)
            except etree.XMLSyntaxError as error:
                raise ValueError("data di dalamnya rusak") from error
            if root.tag == f"{{{DATA_NAMESPACE}}}tinjauan":
                return "".join(root.itertext())
    raise ValueError("tidak memuat data tinjauan")


def _checked(text: str | bytes) -> dict[str, Any]:
    try:
        data = json.loads(text)
    except (ValueError, RecursionError) as error:
        raise ValueError("susunannya salah") from error
    if not isinstance(data, dict) or parse_version(data.get("skema"), "tinjauan") is None:
        raise ValueError(f"skemanya bukan {SCHEMA}")
    if not _has_shape(data) or seal_of(data) != data["segel"]:
        raise ValueError("data di dalamnya tidak cocok dengan segelnya")
    return data


def _has_shape(data: dict[str, Any]) -> bool:
    lines, basis = data.get("halaman") if data["skema"] == SCHEMA else [], data.get("dasar")
    return (
        all(isinstance(data.get(name), str) for name in _TEXTS)
        and isinstance(lines, list)
        and isinstance(basis, dict)
        and all(isinstance(kind, dict) for kind in basis.values())
        and all(isinstance(text, str) for texts in (lines, *map(dict.values, basis.values())) for text in texts)
    )
