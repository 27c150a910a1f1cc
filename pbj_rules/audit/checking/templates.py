"""Checks Word templates: by themselves, and against the rules that make their papers."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from pbj_rules.audit.checking.reports import Adjustment
from pbj_rules.documents.fields.template_folder import name_of
from pbj_rules.documents.lint.linting import check_instead, check_templates
from pbj_rules.documents.templates.opening import list_changes
from pbj_rules.engine.regulation.library import shipped_regulations
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.errors import Problem
from pbj_rules.inputs.shapes import nearest
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.resources import BLOCKS, list_files

__all__ = ["check_word_files", "find_unused_templates", "list_adjustments"]


def check_word_files(path: Path, office: OfficeParts) -> list[Problem]:
    """Check a template, block or folder with the fields and blocks of the office that it belongs to."""
    if office.folder is None or not path.exists():
        return check_templates(path)
    if path.is_file():
        return _check_file(path, office)
    is_in_office = path.resolve().is_relative_to(office.folder.resolve())
    return check_templates(office.templates if is_in_office else path)


def _check_file(path: Path, office: OfficeParts) -> list[Problem]:
    """Check a Word file in place of the office's template or block of that name, or by itself if there is none."""
    templates = office.templates
    name = name_of(path)[0]
    if name in templates.files:
        # A block may be named like a template. Its folder or its arguments tell them apart.
        is_block = path.resolve().parent.name == BLOCKS or "(" in path.stem
        return check_instead(name, path, templates, is_block=is_block)
    if name in templates.blocks_of(path):
        return check_instead(name, path, templates, is_block=True)
    return check_templates(path)


def list_adjustments(places: Iterable[Path]) -> Iterator[Adjustment]:
    """Yield what loading changes in these Word files, or in those of these folders."""
    for place in places:
        files = list_files(place, "**/*.do[ct]x") if place.is_dir() else [place]
        for file in files:
            changes = list_changes(file)
            if changes:
                yield Adjustment(file, tuple(map(str, changes)))


def find_unused_templates(office: OfficeParts, regulations: Sequence[Regulation]) -> Iterator[Problem]:
    """Yield a problem for each of the office's templates that no case would ever make a paper of."""
    made = {name for name, paper in office.templates.fields.papers.items() if paper.extra is not None}
    for regulation in (*regulations, *shipped_regulations().values()):  # also those that the check left out
        made.update(regulation.dokumen)
    for name, file in office.templates.own_files.items():
        if name not in made:
            message = f"tidak ada aturan yang menghasilkan naskah `{name}`"
            expected = f"dokumen `{name}` dalam aturan/dokumen.yaml, atau `pelengkap` dalam isian/{name}.yaml"
            yield Problem(message, str(file), expected=expected, remedy=nearest(name, made))
