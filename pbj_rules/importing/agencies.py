"""Recognises the agency that a list of packages names in a title, a section or the name of its sheet."""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import takewhile
from typing import Final

from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.cells import Row, cell_text
from pbj_rules.importing.tables.reader import Table
from pbj_rules.importing.tables.vocabulary import matches

__all__ = ["find_title_agency", "is_agency"]

_CODE: Final = re.compile(r"^[-0-9.:() \u2013]+")  # `1.06.01 - Dinas Contoh`


def is_agency(title: str) -> bool:
    """Whether a text is labelled as an agency, or begins like the name of one."""
    label, colon, _ = title.partition(":")
    return matches("label_perangkat_daerah", label) if colon else matches("perangkat_daerah", title)


def find_title_agency(table: Table, has_column: bool, account: Account) -> str:
    """The agency named above the headings, or by the sheet; empty if there is none or it is in doubt.

    One without a label may be a letterhead, so it gives way to a column of agencies.
    """
    titles = _list_titles_above(table)
    where = f"lembar “{table.sheet.name}”" if table.sheet.name else "tabel ini"
    labelled = _list_labelled(titles)
    if labelled:
        return _take_labelled(labelled[-1], where, account)  # the last is the narrowest
    if has_column:
        return ""
    unlabelled = _list_unlabelled(titles) or _list_unlabelled([table.sheet.name])
    return _take_unlabelled(unlabelled, where, account)


def _list_titles_above(table: Table) -> list[str]:
    """Return the lines of text above a table's headings."""
    if not table.header.rows:
        return []
    rows = takewhile(lambda row: row.line < table.header.rows[0].line, table.sheet.rows())
    return [title for row in rows for title in _list_titles(row)]


def _list_labelled(titles: list[str]) -> list[str]:
    """Return the agencies in titles such as `SKPD: 1.06.01 - Dinas Contoh`, without their codes."""
    values = [title.partition(":")[2] for title in titles if ":" in title and is_agency(title)]
    names = [_CODE.sub("", value) for value in values]
    return [name for name in names if re.search(r"[^\W\d_]{2}", name)]


def _take_labelled(name: str, where: str, account: Account) -> str:
    """Return a labelled agency and note it, unless the label's value means all agencies."""
    if matches("semua_perangkat_daerah", name):
        return ""
    account.note(f"Perangkat daerah {where} diambil dari judulnya: {name}.")
    return name


def _take_unlabelled(names: list[str], where: str, account: Account) -> str:
    """Return the agency that a title mentions, with a doubt. If it mentions several, say so and take none."""
    if len(names) == 1:
        account.note(f"Perangkat daerah {where} diambil dari judulnya: {names[0]}; periksa apakah itu benar.")
        return names[0]
    if names:
        several = f"Judul {where} menyebut beberapa perangkat daerah ({', '.join(names):.200}), jadi tidak dipakai"
        account.note(f"{several}; periksa, dan tulis “SKPD: …” di atas tabelnya.")
    return ""


def _list_titles(row: Row) -> Iterator[str]:
    """The lines of a row's cells. A label is joined to its value: `SKPD | : | Dinas Contoh`."""
    lines = (" ".join(line.split()) for cell in row.cells for line in cell_text(cell)[:1000].splitlines())
    label = ""
    for text in (line[:200] for line in lines if line.strip(": ")):
        if ":" not in text.rstrip(":") and matches("label_perangkat_daerah", text):
            label = f"{text.rstrip(':')}: "
        else:
            yield text if ":" in text[1:] else label + text
            label = ""


def _list_unlabelled(titles: list[str]) -> list[str]:
    """Return each agency that the titles name without a label, once, with the usual title words cut from both ends.

    `Rencana Pengadaan Dinas Contoh Tahun 2026` gives `Dinas Contoh`.
    """
    names = {}
    for title in titles:
        words = title.split()
        name_positions = [at for at, word in enumerate(words) if not matches("kata_judul", word)]
        name = " ".join(words[name_positions[0] : name_positions[-1] + 1]).rstrip(",") if name_positions else ""
        if ":" not in name and is_agency(name):
            names[name.casefold()] = name
    return list(names.values())
