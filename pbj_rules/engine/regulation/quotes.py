"""The text that the rules are taken from: that it holds every quotation, word for word, and where it holds each row."""

from __future__ import annotations

import html
import re
from collections.abc import Container, Iterable, Iterator, Sequence
from difflib import SequenceMatcher
from pathlib import Path

from pbj_rules.engine.regulation.citations import Citation, name_own_file
from pbj_rules.engine.regulation.files import TEXT_NAME
from pbj_rules.engine.regulation.grounds import ground_problems
from pbj_rules.engine.regulation.laws import text_in
from pbj_rules.engine.regulation.layers import base_of
from pbj_rules.engine.regulation.missing_texts import find_missing_ground_texts, find_missing_texts
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.errors import Problem
from pbj_rules.runtime.resources import rules_directory

__all__ = ["law_of", "list_cells", "normal_text", "printed_lines", "quote_problems"]


def quote_problems(regulation: Regulation, directory: Path, *over: Path) -> list[Problem]:
    """Every quotation that the text it is taken from does not hold, or whose amended text is missing.

    ``directory``: the folder that the regulation was loaded from, and ``over`` what was laid over it. Whoever writes
    tables without a text has them for one. What a layer quotes of its law was compared when it was read.
    """
    folders = (base_of(directory), *over)
    texts = [text_in(folder / TEXT_NAME) for folder in folders if (folder / TEXT_NAME).is_file()]
    if len(texts) < len(folders):
        texts += [cell for row in regulation.rows() for cell in list_cells(row)]
    texts += [words for act in regulation.perubahan for words in act.texts]  # an amendment's file is its own text
    text = normal_text("\n".join(texts))
    unfounded = [
        Problem(
            f"kutipan ini tidak ada dalam naskah: “{quote:.120}”",
            file,
            line,
            place,
            "kata-kata peraturan, persis",
            _name_source(file, folders) + (", atau dari `menurut:` pokoknya" if law else ""),
        )
        for quote, law, file, line, place in _quotations(regulation, folders)
        if quote != name_own_file(Path(file or "").name)
        and not any(normal_text(quote) in there for there in (text, *law))
    ]
    # An overlay cannot change the shipped layers, and to read those again would be a sixth of an office's check.
    is_on_shipped = bool(over) and directory.parent == rules_directory()
    missing = find_missing_ground_texts(regulation) if is_on_shipped else find_missing_texts(regulation, directory)
    return [*unfounded, *ground_problems(regulation), *missing]


def _name_source(file: str | None, folders: Sequence[Path]) -> str:
    folder = next((folder for folder in folders if Path(file or "").parent == folder), folders[0])
    if (folder / TEXT_NAME).is_file():
        return f"salin dari {folder / TEXT_NAME}"
    return f"salin dari `kegiatan` atau `keterangan` suatu baris, atau simpan naskahnya sebagai {folder / TEXT_NAME}"


def normal_text(text: str) -> str:
    """A text without the marks of its layout: tags and line breaks go, runs of spaces become one."""
    return " ".join(html.unescape(re.sub(r"<[^>]*>", " ", text)).split())


def printed_lines(rows: Iterable[Row], text: Sequence[str]) -> dict[str, int]:
    """The line of the text, counted from 1, that each row is printed on, by its id; rows that it lacks are left out.

    Both are laid side by side in their order, so that a line more in the text moves what follows it and no more.
    """
    ids = {row.id: normal_text(row.kegiatan) for row in rows}
    activities = [normal_text(line.split("\t")[1]) if "\t" in line else "" for line in text]
    names, found = list(ids), {}
    matcher = SequenceMatcher(None, list(ids.values()), activities, autojunk=False)
    for row, line, length in matcher.get_matching_blocks():
        found.update({names[row + number]: line + number + 1 for number in range(length)})
    return found


def _quotations(
    regulation: Regulation, folders: Container[Path]
) -> Iterator[tuple[str, tuple[str, ...], str | None, int | None, str]]:
    """Every quotation, the words of a layer's law that may hold it, and where it stands.

    Rows that a layer adds to the tables in these folders are printed nowhere else.
    """
    for row in regulation.rows():
        if Path(row.file or "").parent in folders:
            yield from ((cell, (), row.file, row.line, f"baris {row.id}") for cell in list_cells(row))
        literal = [branch.kutipan for one in row.keputusan if one.harfiah for branch in one.harfiah.cabang]
        yield from ((quote, (), row.file, row.line, f"baris {row.id}") for quote in literal)
        for citation in row.citations:
            if citation.kutipan and citation.is_verbatim:
                position = (row.file, row.line) if citation.written_at[0] in (None, row.file) else citation.written_at
                yield citation.kutipan, law_of(citation), *position, f"baris {row.id}"
    cited = {f"parameter {name}": one.citation for name, one in regulation.parameter.items()}
    cited |= {f"waktu {name}": one.citation for name, one in regulation.satuan_waktu.items()}
    cited |= {f"waktu {name}": one.citation for name, one in regulation.tenggat.items()}
    cited |= {f"fakta {name}": one.derivation.citation for name, one in regulation.fakta.items() if one.derivation}
    for place, citation in cited.items():
        if citation.is_verbatim:
            yield citation.kutipan, law_of(citation), *citation.written_at, place
    for name, override in regulation.pengecualian.items():
        if override.teks is not None:
            yield override.teks.kutipan, (), None, None, f"pengecualian {name}, `teks`"


def list_cells(row: Row) -> list[str]:
    """What the table prints for a row."""
    items = [item.teks for item in (*row.kelengkapan, *row.output)]
    return [cell for cell in (row.kegiatan, *items, row.waktu, row.keterangan) if cell]


def law_of(citation: Citation) -> tuple[str, ...]:
    """The words of national law that the point of a layer rests on which a citation names; none for any other."""
    articles = citation.sumber.menurut if citation.sumber is not None else ()
    return tuple(normal_text(article.kutipan) for article in articles)
