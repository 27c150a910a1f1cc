"""An office's own Word templates: taken in once they are right, and put back to the shipped ones."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final

from attrs import field, frozen

from pbj_rules.app.packages.titles import list_titles
from pbj_rules.documents.fields.declared import ON_REQUEST
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.lint.linting import check_instead
from pbj_rules.documents.ooxml.packing import pack, read_archive
from pbj_rules.documents.ooxml.part_names import convert_dotx
from pbj_rules.documents.templates.normalising import Change
from pbj_rules.documents.templates.opening import list_changes
from pbj_rules.errors import InputError
from pbj_rules.inputs.migrations.plan import Plan, parse_yaml
from pbj_rules.office.checking.own_templates import is_new_extra, list_unread_decisions
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.profile_file import apply_patch
from pbj_rules.office.publishing import publish_with_commit
from pbj_rules.runtime.resources import BLOCKS, OWN_TEMPLATES
from pbj_rules.store.events import Actor

__all__ = [
    "Template",
    "declare_use",
    "describe_template",
    "patch_yaml",
    "put_back",
    "take_in",
    "templates_of",
    "write_template",
]

_BLOCK: Final = "blok-"  # a block's own name has no hyphen


@frozen
class Template:
    """A template of a paper, or a block that papers share, as an office has it. ``own``: where its own stands."""

    name: str
    title: str
    file: Path
    own: Path | None
    shared: bool = False
    office: OfficeParts = field(kw_only=True, eq=False, repr=False)

    @property
    def is_own(self) -> bool:
        return self.file.with_suffix(".docx") == self.own

    @property
    def is_new(self) -> bool:
        """Whether it is a paper that only this office has."""
        return not self.shared and self.name not in SHIPPED.files

    def list_outcomes(self) -> dict[str, tuple[str, list[str]]]:
        """Return the title and outcomes of each decision that this template should read, and does not."""
        unread = [] if self.shared else list_unread_decisions(self.office.profile, self.name)
        found: dict[str, tuple[str, list[str]]] = {}
        for regulation in self.office.templates.regulations if unread else ():
            for decision in (one for row in regulation.rows() for one in row.keputusan if one.id in unread):
                title, values = found.get(decision.id, (decision.judul, []))
                found[decision.id] = title, list(dict.fromkeys((*values, *(one.nilai for one in decision.cabang))))
        return found

    def list_stages(self) -> list[str]:
        """Return the stages among which a new paper chooses; none for any other."""
        is_asked = not self.shared and not self.office.stands_alone and is_new_extra(self.office.templates, self.name)
        return list(self.office.templates.fields.stages) if is_asked else []

    def list_changes(self) -> tuple[Change, ...]:
        """Return what loading changes in the office's own file."""
        return list_changes(self.file) if self.is_own else ()


def templates_of(office: OfficeParts) -> dict[str, Template]:
    """Every one, by its name: papers by their titles, then blocks. A block named like a paper is `blok-NAME`."""
    folder, here = office.folder, office.templates
    titles = list_titles(office)
    found = [
        Template(name, titles[name][1], file, folder and folder / OWN_TEMPLATES / f"{name}.docx", office=office)
        for name, file in here.files.items()
    ]
    blocks = here.blocks_of(here.place).items()
    shared = [
        Template(
            f"{_BLOCK}{name}" if name in here.files else name,
            name.replace("_", " ").capitalize() + (" (blok)" if name in here.files else ""),
            file,
            folder and folder / BLOCKS / f"{file.stem}.docx",
            shared=True,
            office=office,
        )
        for name, file in blocks
    ]
    return {one.name: one for one in (*sorted(found, key=lambda one: one.title.lower()), *shared)}


def take_in(office: OfficeParts, template: Template, content: bytes, by: Actor | None = None) -> None:
    """Makes a file the office's own template. Raises InputError with all its faults; then nothing is kept."""
    assert template.own is not None
    with TemporaryDirectory(ignore_cleanup_errors=True) as aside:
        file = Path(aside, template.own.name)
        file.write_bytes(content)
        name = template.name.removeprefix(_BLOCK) if template.shared else template.name
        if problems := check_instead(name, file, office.templates, is_block=template.shared):
            raise InputError(problems)
    parts = read_archive(content)  # Word does not open a .dotx that is merely named .docx
    files = {template.own: pack(parts) if convert_dotx(parts) else content}
    patch = {} if template.shared else mark_copy(office, template.name)
    is_asked = not template.shared and (not template.is_new or template.list_outcomes())
    if is_asked and office.templates.fields.papers[template.name].serves:
        patch["melayani"] = None  # that was said of other words
    if patch:
        files = plan_fields(office, template.name, patch) | files
    write_template(office, template.name, files, by or Actor(when=office.now()))


def declare_use(template: Template, outcomes: Mapping[str, Sequence[str]], stage: str, by: Actor) -> None:
    """Record which outcomes an own template serves, or a new paper's stage. Raises InputError."""
    served = {}
    for decision, (title, values) in template.list_outcomes().items():
        served[decision] = [value for value in values if value in outcomes.get(decision, ())]
        if not served[decision]:
            raise InputError.of(f"pilih sedikitnya satu hasil untuk “{title}”", kode="kunci-wajib-tidak-ada")
    if not served and stage not in template.list_stages():
        raise InputError.of("tahap naskah ini belum dipilih", kode="pilihan-tidak-dikenal")
    files = plan_fields(template.office, template.name, {"melayani": served} if served else {"tahap": stage})
    write_template(template.office, template.name, files, by)


def mark_copy(office: OfficeParts, paper: str) -> dict[str, Any]:
    """Return what the field file of an edited copy must say, or a paper on request would count as another paper."""
    return {ON_REQUEST: True} if paper in office.templates.fields.on_request else {}


def plan_fields(office: OfficeParts, paper: str, patch: Mapping[str, Any]) -> dict[Path, bytes]:
    """Return the office's field file of a paper with a change."""
    assert office.folder is not None
    plan = Plan()
    patch_yaml(plan, office.folder / "isian" / f"{paper}.yaml", patch)
    return dict(plan.files)


def write_template(office: OfficeParts, name: str, files: Mapping[Path, bytes], by: Actor) -> None:
    """Write the files of a template, and log it. Raises InputError."""
    with office.store.writing() as kept:
        by.log(kept.connection, "templat-dipasang", describe_template(name, files.items()))
        publish_with_commit(office, kept, files)


def describe_template(name: str, files: Iterable[tuple[Path, bytes]]) -> dict[str, object]:
    """Return the details of a template's event: its files with their checksums."""
    return {"templat": name, "berkas": {file.name: sha256(content).hexdigest() for file, content in files}}


def put_back(template: Template, by: Actor | None = None) -> None:
    """Takes the office's own away: the shipped one is used again. Raises InputError if there is none."""
    if template.is_new:
        message = "naskah ini buatan kantor, jadi tidak ada bawaannya"
        raise InputError.of(message, remedy="unggah penggantinya", kode="naskah-tetap")
    if template.own is not None and template.is_own:
        office = template.office
        own = [file for file in (template.own, template.own.with_suffix(".dotx")) if file.exists()]
        with office.store.writing() as kept:
            (by or Actor(when=office.now())).log(kept.connection, "templat-dikembalikan", {"templat": template.name})
            publish_with_commit(office, kept, {}, own)


def patch_yaml(files: Plan, file: Path, patch: Mapping[str, Any]) -> None:
    """Plan a change to a YAML file that keeps its comments."""
    document = parse_yaml(files.read(file)) or {}
    apply_patch(document, patch)
    files.save(file, document)
