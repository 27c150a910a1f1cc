"""``pbj review --catatan``: the comments and edits in returned drafts."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path

from attrs import evolve
from rich.padding import Padding
from rich.text import Text

from pbj_rules.cli.argument_parser import UsageError
from pbj_rules.cli.naming import kind_of, prepare_stored
from pbj_rules.cli.screen import print_json, screen
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.properties import read_property
from pbj_rules.errors import InputError, Problem, collect_problems
from pbj_rules.inputs import printable
from pbj_rules.office.parts import OfficeParts
from pbj_rules.review.approval.cover_sheet import SHEET
from pbj_rules.review.remarks.model import Remark, Returned
from pbj_rules.review.remarks.reader import Versions, read_returned
from pbj_rules.runtime.resources import sort_paths

__all__ = ["list_remarks", "read_files", "show_returned"]


def list_remarks(names: Sequence[str], office: OfficeParts, *, as_json: bool) -> int:
    """Print the remarks of every file that can be read. Raises InputError for the others."""
    names = [name for name in names if not (Path(name).name.startswith(SHEET) and name.endswith(".json"))]
    cases = [name for name in names if kind_of(name) == "kasus"]
    if len(cases) > 1 or len(cases) == len(names):
        raise UsageError("sebutkan draf yang dikembalikan (.docx atau foldernya) dan paling banyak satu berkas kasus")
    given = Versions([prepare_stored(office, cases[0]).build_reference()]) if cases else None
    found, problems = read_files([name for name in names if name not in cases], office, given)
    for one in found:
        if as_json:
            print_json(one.to_dict())
        else:
            show_returned(one)
    if not as_json and any(one.keadaan == "tidak-dibandingkan" for one in found):
        screen().print("Sebutkan juga berkas kasusnya, atau --kantor yang menyimpan paketnya.", style="dim")
    if problems:
        raise InputError(problems)
    return 0


def read_files(
    names: Sequence[str], office: OfficeParts, given: Versions | None
) -> tuple[list[Returned], list[Problem]]:
    """Read Word files and folders of them against a case, else against the office's stored packages."""
    found: list[Returned] = []
    problems: list[Problem] = []
    for path in map(Path, names):
        files = sort_paths(path.glob("[!~.]*.[dD][oO][cC][xX]")) if path.is_dir() else [path]
        if not files:
            problems.append(Problem("folder ini tidak memuat berkas Word (.docx)", str(path)))
        for file in files:
            with collect_problems(problems):
                opened = open_paper(file)
                versions = given or _load_versions(office, read_property(opened.parts, "subject"))
                found.append(read_returned(opened, versions))
    return found, problems


def _load_versions(office: OfficeParts, case: str) -> Versions | None:
    if not office.keeps_numbers:
        return None
    from pbj_rules.app.packages.package import Package
    from pbj_rules.app.records.versions import list_versions
    from pbj_rules.store.lookup import find_package

    with office.store.inspecting() as kept:
        number = find_package(kept.connection, case) or 0
        stored, history = kept.cases.case(number), kept.cases.history(number)
    return list_versions(Package(stored, office), history) if stored else None


def show_returned(found: Returned) -> None:
    """Print one file's remarks for people."""
    console = screen()
    count = f"{len(found.catatan) or 'tidak ada'} catatan"
    console.print(Text.assemble((found.berkas, "bold"), f": {count}"), soft_wrap=True)
    if found.naskah:
        about = f"  {found.judul or 'naskah'} ({found.naskah}), kasus {found.kasus or '?'}"
        console.print(Text(printable(about), style="dim"), soft_wrap=True)
    for number, remark in enumerate(found.catatan, 1):
        console.print(Text(printable(f"  {number}. {remark}")), soft_wrap=True)
        for line in _list_details(remark):
            console.print(Padding(Text(printable(line), style="dim"), (0, 0, 0, 5), expand=False))
    for warning in found.peringatan:
        console.print(Text(printable(f"  {warning}"), style="yellow"), soft_wrap=True)


def _list_details(remark: Remark) -> Iterator[str]:
    if remark.kutipan:
        yield f"pada “{remark.kutipan}”"
    if remark.membalas:
        yield f"membalas {remark.membalas}"
    if remark.selesai:
        yield "sudah ditandai selesai"
    for one in remark.sumber:
        yield str(evolve(one, judul=f"{one.judul}, {one.tempat}") if one.jenis == "nilai" else one)
    if remark.usulan:
        yield f"nilai yang diusulkan: {' '.join(remark.usulan.split())}"
    if remark.keterangan:
        yield remark.keterangan
