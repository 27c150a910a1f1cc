"""The steps of checking an office, or a folder of rules. Each step adds what it finds to one report."""

from __future__ import annotations

import re
from collections.abc import Collection, Container, Iterable
from datetime import date
from pathlib import Path
from typing import Final

from pbj_rules.audit.checking import rules
from pbj_rules.audit.checking.reports import Report
from pbj_rules.audit.checking.templates import find_unused_templates, list_adjustments
from pbj_rules.audit.proofs.author_warnings import list_author_warnings
from pbj_rules.audit.proofs.rule_effects import find_rule_effects
from pbj_rules.bulk.mapping_checks import list_mapping_problems
from pbj_rules.documents.fields.template_folder import SHIPPED, TemplateFolder
from pbj_rules.documents.lint.linting import check_some, list_unused_fields
from pbj_rules.documents.lint.outcome_checks import check_premises, check_triggers, find_added_outcomes, find_undeclared
from pbj_rules.documents.lint.touched import list_touched_papers
from pbj_rules.documents.papers.profile_guards import list_profile_doubts
from pbj_rules.engine.regulation.in_force import IN_FORCE, describe_discarded
from pbj_rules.engine.regulation.loading import load_regulation
from pbj_rules.errors import InputError, Problem, RuleError, collect_problems
from pbj_rules.office.checking.fixed_letterheads import list_block_warnings
from pbj_rules.office.checking.idle_settings import list_idle_settings, list_uncounted_patterns
from pbj_rules.office.checking.own_calculations import (
    find_unknown_sources,
    list_weekday_formulas,
)
from pbj_rules.office.checking.own_templates import list_template_warnings
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.resources import BLOCKS, rules_directory, templates_directory

__all__ = ["check_office", "check_rule_folder"]

# An editor added its own ending to a file that was meant to apply. Other unread files may be notes or backups.
_NO_ZONE: Final = (
    "profil.yaml: `zona_waktu` belum diisi, jadi jam dalam naskah tercetak tanpa zona. Tulis WIB, WITA, atau WIT."
)
_MISSAVED: Final = re.compile(r"\.ya?ml\.(txt|rtf|docx?|odt)$", re.IGNORECASE)
_LAW: Final = re.compile(r"^menurut `[^`]+`, ")


def check_office(office: OfficeParts, laws: Container[str] | None = None) -> Report:
    """Check an office's rules, templates and profile, with the shipped ones beneath.

    With ``laws``, only under those, and only the templates that the office's files touch.
    """
    report = Report()
    folders = _list_rule_folders(office, report)
    if laws is not None:
        report.left_out_laws = [name for name in folders if name not in laws]
        folders = {name: sources for name, sources in folders.items() if name in laws}
    _check_rules(office, folders, report)
    _check_unread_files(office, report)
    try:
        papers = office.templates.files.keys() if laws is None else list_touched_papers(office.templates)
        report.left_out_templates = len(office.templates.files) - len(papers)
        _check_papers(office, papers, report, has_all_laws=len(report.regulations) == len(folders))
    except RuleError:  # reported with the rules; without them, only the form of the field files can be checked
        report.problems += _check_bare_fields(office)
    except InputError as error:
        report.problems += error.problems
    _excuse_replaced_papers(office, report)
    report.problems = _drop_repeats(report.problems)
    return report


def check_rule_folder(folder: Path, office: OfficeParts) -> Report:
    """Check a regulation or a layer by itself, against the office's papers. Raises RuleError if it cannot be loaded."""
    regulation = load_regulation(folder)
    report = Report()
    with collect_problems(report.problems):
        report.problems += rules.check_regulation(office, regulation, (folder,))
        report.warnings += map(str, list_author_warnings(regulation, folder))
        is_shipped = folder.resolve().parent == rules_directory().resolve()
        # Every shipped outcome must have its paper. Of other rules, only outcomes added to shipped decisions matter.
        if is_shipped:
            report.problems += find_undeclared([regulation], office.templates.fields)
        else:
            report.warnings += map(str, find_added_outcomes([regulation], office.templates.fields))
        report.regulations.append(regulation)
    return report


def _list_rule_folders(office: OfficeParts, report: Report) -> rules.Folders:
    """Return the folders of each regulation; none, with the problem reported, if not even their ids can be read."""
    try:
        return dict(zip(office.library, office.regulations, strict=True))
    except RuleError as error:
        report.problems += error.problems
        return {}


def _check_rules(office: OfficeParts, folders: rules.Folders, report: Report) -> None:
    """Check the rules under each law, and add what is found to the report.

    Dated versions, conflicts with national law and doubts are checked only if no problem was found before them.
    """
    if folders and office.rules is not None:
        with collect_problems(report.problems):
            report.problems += rules.find_taken_labels(office)
    for name, sources in folders.items():
        _check_law(office, name, sources, report)
    if not report.problems:
        with collect_problems(report.problems):
            report.problems += rules.check_dated_versions(office, folders)
            report.warnings += rules.list_conflicts(office, folders)
            report.warnings += rules.list_doubts(office, folders)
            report.problems += rules.list_unclear(office, folders)
    if office.rules is not None:
        report.warnings += rules.list_namesakes(report.regulations)


def _check_law(office: OfficeParts, name: str, folders: tuple[Path, ...], report: Report) -> None:
    """Check one regulation, and add it to the report if it can be loaded and run."""
    try:
        regulation = office.library[name]
        report.problems += rules.check_regulation(office, regulation, folders)
    except RuleError as error:
        report.problems += error.problems
    else:
        report.regulations.append(regulation)


def _check_unread_files(office: OfficeParts, report: Report) -> None:
    """Report the files among the office's rules that are not read. One that was meant to apply is a problem."""
    for unread in office.unread_rules:
        if _MISSAVED.search(unread.file or ""):
            report.problems.append(unread)
        else:
            report.warnings.append(str(unread))


def _check_papers(office: OfficeParts, papers: Collection[str], report: Report, *, has_all_laws: bool) -> None:
    """Check templates and profile, then both against the newest rules, which replace `report.regulations`.

    ``papers``: those whose templates are read.
    ``has_all_laws``: every regulation loaded. If not, the checks that would miss a broken one's papers are skipped.
    Raises InputError where a file cannot be read.
    """
    report.problems += check_some(office.templates, papers)
    if office.folder is not None:
        own_files = [*office.templates.own_files.values(), office.folder / BLOCKS]
        report.adjustments += list_adjustments(own_files)
    report.warnings += _check_chosen_law(office)
    if office.profile.zona_waktu is None:
        report.warnings.append(_NO_ZONE)
    report.warnings += (f"profil.yaml: {doubt}" for doubt in list_profile_doubts(office.profile))
    with collect_problems(report.problems):
        report.problems += list_mapping_problems(office)

    newest = office.library.on(date.max)
    report.regulations = [newest[regulation.id] for regulation in report.regulations]
    if has_all_laws:
        report.problems += find_unused_templates(office, report.regulations)
    if office.folder is not None:
        _check_calculations(office, report)
    if not report.problems:
        _check_effects(office, report)
    if has_all_laws:
        _check_outcomes(office, papers, report)


def _check_bare_fields(office: OfficeParts) -> list[Problem]:
    """Return the faults of the field files but for their formulas, which may read names that only the rules know."""
    problems: list[Problem] = []
    with collect_problems(problems):
        _ = TemplateFolder(templates_directory(), office.folder).fields
    return [problem for problem in problems if not problem.path.startswith("turunan.")]


def _check_calculations(office: OfficeParts, report: Report) -> None:
    """Report unclear formulas, those that ignore holidays, and sources that nobody can type."""
    templates = office.templates
    report.problems += templates.fields.faults.values()
    report.warnings += list_weekday_formulas(templates)
    for regulation in report.regulations:
        report.problems += find_unknown_sources(regulation, templates.fields)


def _check_chosen_law(office: OfficeParts) -> list[str]:
    """Return a warning if the profile chooses a law that ignores the office's own whole regulation."""
    profile = office.profile
    if office.stands_alone and profile.regulasi == IN_FORCE:
        return [f"profil.yaml: {describe_discarded(office.engine.regulation)}"]
    return []


def _check_effects(office: OfficeParts, report: Report) -> None:
    """Report what the office's rules change, and warn of unused fields, idle settings and doubtful own templates."""
    laws = [regulation.id for regulation in report.regulations]
    effects = find_rule_effects(office.library, office.profile, laws)
    report.effects += effects.changes
    report.warnings += map(str, effects.doubts)
    report.warnings += list_unused_fields(office.templates)
    report.warnings += list_block_warnings(office.templates)
    report.warnings += list_idle_settings(office.profile)
    report.warnings += list_uncounted_patterns(office.profile)
    if not office.stands_alone:
        report.warnings += list_template_warnings(office.profile)


def _check_outcomes(office: OfficeParts, papers: Collection[str], report: Report) -> None:
    """Report decision outcomes that no paper records, and outcomes that papers declare but laws or templates lack.

    Without an office folder these are problems. For an office they are warnings, and its own decisions need no paper.
    An outcome that triggers a paper and borrows another's words is always a problem.
    """
    regulations = report.regulations
    report.problems += check_triggers(office.templates)
    if office.folder is None:
        undeclared = find_undeclared(regulations, office.templates.fields)
        report.problems += [*undeclared, *check_premises(regulations, office.templates)]
    else:
        added = find_added_outcomes(regulations, office.templates.fields)
        report.warnings += map(str, [*added, *check_premises(regulations, office.templates, papers)])


def _excuse_replaced_papers(office: OfficeParts, report: Report) -> None:
    """If an office's own paper takes a shipped paper's name, add a warning and drop all problems in shipped files.

    Shipped files that read the replaced paper would seem broken. Names of papers made only on request do not count.
    """
    try:
        replaced = set(office.templates.fields.replaced) - SHIPPED.fields.on_request
    except InputError:  # reported with the templates
        return
    if replaced:
        report.problems = [problem for problem in report.problems if not _is_shipped(problem)]
        remedy = "Ganti namanya bila kantor ini juga memakai peraturan pengadaan."
        report.warnings.append(f"naskah kantor menggantikan naskah bawaan {', '.join(sorted(replaced))}. {remedy}")


def _is_shipped(problem: Problem) -> bool:
    file = Path(problem.file or "")
    return file.is_relative_to(rules_directory()) or file.is_relative_to(templates_directory())


def _drop_repeats(problems: Iterable[Problem]) -> list[Problem]:
    """Keep the first of the problems that differ only in their law or their advice. Several steps read each file."""
    first: dict[tuple[object, ...], Problem] = {}
    for problem in problems:
        message = _LAW.sub("", problem.message)
        first.setdefault((problem.file, problem.line, problem.path, message), problem)
    return list(first.values())
