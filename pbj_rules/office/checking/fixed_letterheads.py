"""Finds the papers on which an office's own block or template prints another issuer's letterhead."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any, Final

from attrs import asdict

from pbj_rules.documents.fields.template_folder import SHIPPED, TemplateFolder
from pbj_rules.documents.ooxml.packing import BODY, unpack
from pbj_rules.documents.ooxml.text import strip_tags
from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.papers.profile import Letterhead, Profile
from pbj_rules.documents.papers.variables.headings import build_letterhead
from pbj_rules.engine.result import UNCERTAIN_TEMPLATE, Pemeriksaan
from pbj_rules.runtime.resources import BLOCKS
from pbj_rules.values.names import fold_name

LETTERHEAD: Final = "kop"
_TOP: Final = 200  # characters of a page that may be its letterhead
_FIXED_BLOCK: Final = (
    f"{BLOCKS}/{LETTERHEAD}.docx mencetak kop yang sama untuk semua naskah. Periksa kopnya. Administrator dapat "
    "mengganti teks tetap dalam blok itu dengan `kop.induk`, `kop.nama`, dan `kop.alamat`, atau menghapus blok itu."
)


def list_block_warnings(templates: TemplateFolder) -> Iterator[str]:
    """Yield a sentence for each replaced block that leaves out what the shipped one prints."""
    from pbj_rules.documents.lint.replaced_blocks import find_dropped_names

    for block, names in find_dropped_names(templates).items():
        file = templates.blocks_of(templates.shipped)[block]
        listed = ", ".join(f"`{name}`" for name in names)
        effect = "Teks tetap di tempatnya tercetak sama pada setiap naskah"
        if block == LETTERHEAD:
            effect += ", juga naskah perangkat daerah; kop tetap hanya cocok bila semua naskah berkop sama"
        yield f"{BLOCKS}/{file.name} tidak lagi mencetak {listed}, yang dicetak blok bawaan. {effect}."


def find_fixed_letterheads(graph: ValueGraph) -> Iterator[Pemeriksaan]:
    """Yield a finding for each paper whose block, or own template, does not print its issuer's letterhead."""
    templates = graph.profile.templates
    if templates.own is None:
        return
    is_block_replaced = not _is_shipped_block(templates)
    owner = _find_block_owner(graph.profile) if is_block_replaced else None
    fixed = asdict(owner or graph.profile.kop)
    for paper in graph.papers:
        file = templates.choose_file(paper.id, paper.conclusions.decisions)
        is_own = file != SHIPPED.files.get(paper.id)
        if not (is_own or is_block_replaced):
            continue
        letterhead = build_letterhead(graph.variables.common, paper)
        if not isinstance(letterhead["nama"], str):
            continue
        has_fixed_name = fold_name(letterhead["nama"]) == fold_name(fixed["nama"])
        if is_block_replaced and not has_fixed_name and _lacks_parts(templates, file, letterhead, fixed):
            doubt = _FIXED_BLOCK
        else:
            doubt = _describe_other_issuer(graph.profile, file, letterhead["nama"]) if is_own else ""
        if doubt:
            message = f"{paper.title} seharusnya berkop {letterhead['nama']}, tetapi {doubt}"
            place = graph.typed.locate(paper.id, paper.number)
            yield Pemeriksaan(UNCERTAIN_TEMPLATE, "periksa", message, (place,), (), None)


def _is_shipped_block(templates: TemplateFolder) -> bool:
    return templates.blocks_of(templates.shipped).get(LETTERHEAD) == SHIPPED.blocks_of(SHIPPED.place).get(LETTERHEAD)


def _find_block_owner(profile: Profile) -> Letterhead | None:
    """Return the letterhead of the department that the office's block names, unless it names the office too."""
    block = profile.templates.blocks_of(profile.templates.shipped).get(LETTERHEAD)
    top = fold_name(_read_top(block)) if block else ""
    if fold_name(profile.kop.nama) in top:
        return None
    named = (unit.kop for unit in profile.perangkat_daerah.values() if fold_name(unit.kop.nama) in top)
    return max(named, key=lambda letterhead: len(letterhead.nama), default=None)


def _lacks_parts(templates: TemplateFolder, file: Path, letterhead: dict[str, Any], fixed: dict[str, Any]) -> bool:
    """Return whether a template calls the block, and that drops a part in which the two letterheads differ."""
    from pbj_rules.documents.lint.block_reading import mentions_block
    from pbj_rules.documents.lint.replaced_blocks import find_dropped_names

    dropped = find_dropped_names(templates).get(LETTERHEAD, ())
    differing = [part for part in fixed if _list_lines(letterhead[part]) != _list_lines(fixed[part])]
    return any(f"{LETTERHEAD}.{part}" in dropped for part in differing) and mentions_block(file, [LETTERHEAD])


def _list_lines(part: Any) -> list[str]:
    return [str(line) for line in part] if isinstance(part, list | tuple) else [str(part)]


def _describe_other_issuer(profile: Profile, file: Path, issuer: str) -> str:
    """Return the doubt about a template whose head names the office or another department; else nothing."""
    top = fold_name(_read_top(file))
    if fold_name(issuer) in top:
        return ""
    for letterhead in (profile.kop, *(unit.kop for unit in profile.perangkat_daerah.values())):
        if fold_name(letterhead.nama) and fold_name(letterhead.nama) in top:
            remedy = "Periksa kopnya; `{{p kop }}` dalam templat itu mencetak kop yang sesuai."
            return f"templat kantor menyebut {letterhead.nama} di kepalanya. {remedy}"
    return ""


def _read_top(file: Path) -> str:
    """Return the words of a template's page headers, and of its body up to the first tag."""
    try:
        parts = unpack(file.read_bytes())
    except (OSError, ValueError):  # rendering reports a broken template
        return ""
    pages = [page for name, page in parts.items() if name == BODY or name.startswith("word/header")]
    return " ".join(strip_tags(page.decode(errors="replace")).partition("{")[0][:_TOP] for page in pages)
