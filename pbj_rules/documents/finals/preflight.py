"""The checks that a template and its output must pass before a paper is issued."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import lru_cache
from pathlib import Path

from attrs import evolve

from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.documents.templates.compiled import CompiledTemplate, Stamp, stamps_of
from pbj_rules.documents.templates.literals import list_stopping
from pbj_rules.engine.regulation.library import shipped_regulations
from pbj_rules.errors import Problem
from pbj_rules.runtime import cache
from pbj_rules.runtime.resources import templates_directory
from pbj_rules.runtime.rule_caches import cache_with_rules

__all__ = ["check_output", "check_template"]


def check_template(paper: str, template: CompiledTemplate, templates: TemplateFolder) -> list[Problem]:
    """Return what ``pbj check`` finds in a template and the blocks it uses. An unused field harms no paper."""
    if _is_shipped(template.path, template.blocks):
        return []
    return list(_lint(paper, templates, templates.key, stamps_of([template.path, *template.blocks])))


def check_output(paper: str, template: CompiledTemplate, changed: Mapping[str, bytes]) -> list[Problem]:
    """Return the structural faults of a rendered paper. ``changed``: its rendered parts."""
    from pbj_rules.documents.ooxml.structure import find_faults, looks_whole  # drafts need no XML parser

    if _is_shipped(template.path, template.blocks) and looks_whole(changed):
        return []
    try:
        faults = list(find_faults({**template.files, **changed}, rendered=changed.keys()))
    except ValueError as error:
        faults = [("", str(error), "perkecil templat atau gambarnya")]
    file = str(template.path)
    return [_refuse(paper, Problem(what, file, path=place, remedy=remedy)) for place, what, remedy in faults]


@lru_cache(maxsize=512)
def _is_shipped(path: Path, blocks: tuple[Path, ...]) -> bool:
    """The test suite checks those, so that no office waits for it."""
    home = templates_directory()
    return all(file.is_relative_to(home) for file in (path, *blocks))


@cache_with_rules(512)
def _lint(paper: str, templates: TemplateFolder, _key: str, _stamps: tuple[Stamp, ...]) -> tuple[Problem, ...]:
    """Every argument is part of the memory cache's key. A pass is also cached on disk."""

    def list_inputs() -> Iterator[bytes | Path | cache.Key]:
        path = templates.files[paper]
        yield b"terbit"
        yield from (shipped_regulations().key, templates.key)
        yield from (path, *templates.blocks_of(path).values())

    key = cache.make_key(list_inputs())
    if cache.get(key):
        return ()
    from pbj_rules.documents.lint.linting import read_template

    with cache.pin(key):
        problems = list_stopping(read_template(paper, templates).problems)
        if not problems:
            cache.put(key, True)
    return tuple(_refuse(paper, problem) for problem in problems)


def _refuse(paper: str, problem: Problem) -> Problem:
    return evolve(
        problem,
        file=problem.file and Path(problem.file).name,
        message=f"naskah `{paper}` tidak dapat terbit: {problem.message}",
        kode="templat-rusak",
    )
