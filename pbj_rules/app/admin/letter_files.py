"""The files that a letter adds to an office folder, and the office as it would be with them."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import cached_property
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from attrs import evolve, frozen

from pbj_rules.app.admin.templates import patch_yaml, templates_of
from pbj_rules.app.packages.policy import load_policy
from pbj_rules.documents.conversion.formats import build_tag, list_formats
from pbj_rules.documents.conversion.marks import Occurrence, replace_marks
from pbj_rules.documents.conversion.suggestions import (
    KEEP,
    LINE,
    NEW,
    REMOVE,
    Candidate,
    Mark,
    Match,
    complete_matches,
    list_candidates,
    list_cautions,
    list_intermediates,
    list_names,
    suggest,
    validate_followers,
)
from pbj_rules.documents.fields.declared import ON_REQUEST, key_of
from pbj_rules.documents.lint.linting import check_instead
from pbj_rules.errors import InputError
from pbj_rules.inputs.declarations import Made, key
from pbj_rules.inputs.migrations.plan import Plan
from pbj_rules.inputs.shapes import Choice, Flag, MapOf, nearest
from pbj_rules.office.layout import LOCATION, list_sources
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.file_names import is_safe_name
from pbj_rules.runtime.open_files import read_whole
from pbj_rules.runtime.resources import OWN_TEMPLATES

__all__ = ["Conversion", "LetterPlan"]


@frozen(kw_only=True)
class LetterPlan:
    """What a letter is to become: a new paper (``judul``) or another paper's template (``ganti``)."""

    judul: str = key(LINE, "nama naskah baru", "")
    kode: str = key(LINE, "singkatannya dalam nomor surat, yang juga menjadi id; bawaan: judulnya", "")
    penerbit: str = key(LINE, "peran yang menerbitkannya; bawaan: siapa pun yang mengerjakan paket", "")
    register: str = key(Choice(("kantor", "perangkat-daerah")), "register yang menomorinya", "kantor")
    ganti: str = key(LINE, "id naskah yang templatnya diganti", "")
    arsipkan: bool = key(Flag(), "ganti juga templat milik kantor, dan simpan salinannya", False)
    cocok: Mapping[str, Match] = key(MapOf(Made(Match)), "menurut tandanya; yang tidak disebut mengikuti usul", {})


@frozen
class Conversion:
    """A letter with a plan, in one office. Nothing here writes to the office. Every member raises InputError."""

    office: OfficeParts
    folder: Path
    content: bytes
    plan: LetterPlan

    @cached_property
    def paper(self) -> str:
        """The id of the paper."""
        plan, fields = self.plan, self.office.templates.fields
        if plan.ganti:
            _require_known(plan.ganti, self._titles, "ganti")
            return plan.ganti
        paper = _slugify(plan.kode or plan.judul)
        if not plan.judul or not paper[:1].isalpha():
            remedy = "tulis nama yang diawali huruf, atau pilih naskah yang diganti"
            raise InputError.of("naskah baru belum mempunyai nama yang dapat dipakai", path="judul", remedy=remedy)
        if not is_safe_name(paper):
            message = f"nama `{paper}` tidak dapat menjadi nama berkas di Windows"
            raise InputError.of(message, path="kode", remedy="tulis singkatan lain", kode="berkas-tidak-dapat-ditulis")
        taken = {*templates_of(self.office), *fields.papers, *self.office.engine.regulation.dokumen}
        if paper in taken or key_of(paper) in list_names(fields, ""):
            remedy = "tulis singkatan lain, atau pilih naskah itu sebagai yang diganti"
            raise InputError.of(f"nama `{paper}` sudah dipakai", path="kode", remedy=remedy, kode="berkas-sudah-ada")
        return paper

    @cached_property
    def _titles(self) -> dict[str, str]:
        return {name: one.title for name, one in templates_of(self.office).items() if not one.shared}

    @property
    def title(self) -> str:
        return self._titles.get(self.paper, self.plan.judul)

    @cached_property
    def candidates(self) -> dict[str, Candidate]:
        return list_candidates(self.office.templates.fields, self.paper, self._titles)

    @cached_property
    def offered(self) -> dict[str, Candidate]:
        """The candidates without the steps of calculations, which only a plan can still name."""
        steps = list_intermediates(self.office.templates.fields, self.paper)
        return {name: candidate for name, candidate in self.candidates.items() if name not in steps}

    @cached_property
    def reading(self) -> tuple[tuple[Mark, ...], list[str]]:
        """The marks, and what else changes in the file."""
        places: list[Occurrence] = []
        changes = replace_marks(self.content, places.append).changes
        title, cautions = f"surat {self.title} {self.paper}", list_cautions(self.office.templates.fields)
        marks = suggest(places, self.offered, title, cautions, replaces=bool(self.plan.ganti))
        return marks, [*map(str, changes)]

    @cached_property
    def matches(self) -> dict[str, Match]:
        """The match of every mark: the plan's, completed by the proposal."""
        marks = {one.tanda: one for one in self.reading[0]}
        for mark in self.plan.cocok:
            _require_known(mark, marks, "cocok")
        return complete_matches(self.reading[0], self.plan.cocok, self.candidates)

    @cached_property
    def _targets(self) -> dict[str, Candidate]:
        """The field of each mark that is filled."""
        targets: dict[str, Candidate] = {}
        added: dict[str, Candidate] = {}
        taken = set(list_names(self.office.templates.fields, self.paper))
        for mark, match in self.matches.items():
            if match.isian in (KEEP, REMOVE):
                continue
            if match.isian == NEW:
                name = _name_field(match.judul, taken)
                target = added.setdefault(
                    match.judul.lower(), Candidate(name, match.judul, NEW, match.tipe, not match.boleh_kosong)
                )
                taken.add(target.nama)
                if target.tipe != match.tipe:
                    message = f"isian baru “{match.judul}” sudah berjenis {target.tipe} pada tanda lain"
                    raise InputError.of(message, path=mark, remedy="samakan jenisnya, atau beri nama lain")
            else:
                _require_known(match.isian, self.candidates, mark)
                target = self.candidates[match.isian]
            if match.bentuk and match.bentuk not in list_formats(target.tipe):
                message = f"“{target.judul}” berjenis {target.tipe}, jadi tidak dapat ditulis dalam bentuk itu"
                raise InputError.of(message, path=mark, remedy="pilih bentuk lain, atau Otomatis")
            targets[mark] = target
        validate_followers(self.reading[0], self.matches, {mark: one.tipe for mark, one in targets.items()})
        return targets

    def _build_text(self, place: Occurrence) -> str | None:
        match, target = self.matches[place.mark], self._targets.get(place.mark)
        if target is None:
            return "" if match.isian == REMOVE else None
        if place.is_fixed:
            remedy = "hapus tandanya, atau ganti WordArt itu dengan kotak teks di Word"
            raise InputError.of("tanda dalam WordArt atau tanda air tidak dapat diisi", path=place.mark, remedy=remedy)
        return build_tag(place, target.nama, target.tipe, match.bentuk, required=target.wajib or not match.boleh_kosong)

    @cached_property
    def template(self) -> bytes:
        return replace_marks(self.content, self._build_text).data

    def plan_files(self) -> dict[Path, bytes]:
        """Return the files to write. The template is last, so that no reader meets it without its fields."""
        plan, paper, files = self.plan, self.paper, Plan()
        added = {
            target.nama: {"judul": target.judul, "tipe": target.tipe} | ({} if target.wajib else {"wajib": False})
            for target in self._targets.values()
            if target.kelompok == NEW
        }
        declared: dict[str, Any] = {"sebagian": True, "melayani": None}
        if paper in self.office.templates.fields.on_request:
            declared[ON_REQUEST] = True
        if not plan.ganti:
            declared = {"pelengkap": {"judul": plan.judul, "kapan": "bila diperlukan"}, "kop": plan.register}
            actors = {name: role.pelaku for name, role in load_policy(self.office).peran.items() if role.pelaku}
            if plan.penerbit:
                _require_known(plan.penerbit, actors, "penerbit")
            patch_yaml(files, self.folder / "wewenang.yaml", {"naskah": {paper: actors.get(plan.penerbit, ())}})
        patch_yaml(files, self.folder / "isian" / f"{paper}.yaml", declared | ({"isian": added} if added else {}))
        file = self.office.templates.own_files.get(paper, self.folder / OWN_TEMPLATES / f"{paper}.docx")
        if file.exists():
            copies = (file.with_name(f"{file.name}.lama-{number}") for number in count(1))
            files.write(next(one for one in copies if not one.exists()), read_whole(file))
        return {**files.files, file.with_suffix(".docx"): self.template}

    @contextmanager
    def stage(self) -> Iterator[OfficeParts]:
        """Yield the office with the checked template, from a temporary copy of its files."""
        office = self.office
        with TemporaryDirectory(ignore_cleanup_errors=True) as aside:
            files = self.plan_files()
            for file in {*list_sources(self.folder), *files} - {self.folder / LOCATION}:
                copy = Path(aside, file.relative_to(self.folder))
                copy.parent.mkdir(parents=True, exist_ok=True)
                copy.write_bytes(files[file] if file in files else read_whole(file))
            templates = evolve(office.templates, own=Path(aside))
            load_policy(OfficeParts(Path(aside)))
            if problems := check_instead(self.paper, templates.files[self.paper], templates):
                raise InputError(evolve(one, file="surat") for one in problems)
            yield office.using(profile=evolve(office.profile, templates=templates))


def _require_known(name: str, known: Mapping[str, object], path: str) -> None:
    if name not in known:
        message = f"`{name:.80}` tidak dikenal"
        raise InputError.of(message, path=path, remedy=nearest(name, known), kode="nilai-tidak-dikenal")


def _slugify(text: str) -> str:
    plain = unicodedata.normalize("NFKD", text).encode("ascii", "ignore").decode().lower()
    return re.sub("[^a-z0-9]+", "-", plain)[:60].strip("-")


def _name_field(title: str, taken: set[str]) -> str:
    """The prefix keeps it clear of Jinja's and YAML's words, and of the names of later releases."""
    name = key_of(_slugify(f"isi {title}"))
    names = (name if number == 1 else f"{name}_{number}" for number in count(1))
    return next(one for one in names if one not in taken)
