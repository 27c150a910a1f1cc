"""The office's profile as a service: set it up, read it and change it."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.app.admin.accounts import Accounts
from pbj_rules.app.admin.used_units import require_used_units
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.laws import Laws
from pbj_rules.documents.ooxml.pictures import picture_fault
from pbj_rules.documents.papers.examples import load_setup_data
from pbj_rules.documents.papers.parties import describe_vacancy
from pbj_rules.documents.papers.profile import RUNNING, Profile
from pbj_rules.documents.papers.profile_guards import has_stray_brace, list_patterns, list_profile_doubts
from pbj_rules.documents.papers.zone import ZONE
from pbj_rules.documents.templates.look import LINE
from pbj_rules.engine.case.terms import TEAM, Post
from pbj_rules.engine.regulation.in_force import IN_FORCE
from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.files import clean_pasted, text_in
from pbj_rules.inputs.places import strip_indexes, values_at_places
from pbj_rules.inputs.shapes import Choice, Field, Flag, Integer, Record, TupleOf, parse_shape
from pbj_rules.office.layout import PROFILE
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.profile_file import apply_patch, parse_profile, rewrite_profile
from pbj_rules.office.publishing import publish_with_commit
from pbj_rules.office.series import YEARS, continue_series
from pbj_rules.office.setup import apply_setup, follow_district, put_zone, remove_examples, unify_numbers
from pbj_rules.runtime.differences import differing
from pbj_rules.runtime.open_files import read_whole
from pbj_rules.runtime.resources import default_profile
from pbj_rules.store.numbers import LARGEST
from pbj_rules.store.units import sync_profile

__all__ = ["SETUP", "Settings", "ask_about_doubts"]

UNCONFIRMED: Final = "belum-dipastikan"

SETUP: Final = Record(
    {
        "daerah": Field(LINE, True, "kabupaten, kota, atau provinsi"),
        "bagian": Field(LINE, False, "nama unit kerja pengadaan"),
        "alamat": Field(TupleOf(LINE, 1), True, "baris alamat pada kop"),
        "tempat": Field(LINE, True, "tempat naskah ditandatangani"),
        "laman_spse": Field(LINE, True, "laman SPSE"),
        "zona_waktu": Field(Choice(tuple(load_setup_data()["zona_waktu"]["pilihan"])), False, "zona waktu"),
        "berikut": Field(Integer(1, LARGEST), False, "nomor urut berikutnya"),
        "tahun": Field(Integer(*YEARS), False, "tahun nomor itu; bawaan: tahun ini"),
        "regulasi": Field(LINE, False, "hukum paket baru; bawaan: berlaku"),
        "pemisahan": Field(Flag(), False, "nyalakan pemisahan tugas"),
    }
)
_LOGO: Final = "logo.png"
_LOGGED_PLACES: Final = 100
_LOGGED_LENGTH: Final = 300
_HEADING: Final = b"# Profil kantor. Ubah di halaman Kantor atau di berkas ini."


@frozen
class Settings:
    """An office's ``profil.yaml``, for its administrator; get it from `Desk.settings`.

    A change is validated before it is written, keeps the file's comments, and raises InputError if it is refused.
    ``seen`` is the ``revisi`` that the caller read. ``logo`` is a PNG file; empty bytes remove the logo.
    """

    _session: Session
    _asks: bool = False

    def read(self) -> dict[str, Any]:
        """Return ``profil`` (the file as JSON values), its ``revisi``, and ``nilai_contoh`` by path.

        A profile with doubtful values, such as a NIP that lacks a digit, also has ``peringatan``.
        """
        with self._session.open_access(right="mengelola") as access:
            content, profile = _read(access.office), access.office.profile
        state = {"profil": parse_profile(content), "revisi": _digest(content)}
        state["nilai_contoh"] = dict(profile.examples.places)
        if doubts := list_profile_doubts(profile):
            state["peringatan"] = [str(doubt) for doubt in doubts]
        return state

    def set_up(self, who: str, answers: Mapping[str, Any], *, logo: bytes | None = None) -> None:
        """Make a new or example office a real one. ``answers``: as for ``POST /api/kantor/mulai``."""
        given, session = parse_shape(SETUP, node_from_python(answers), None), self._session
        seen, office = self.read()["revisi"], session.office()
        if not (office.profile.belum_disiapkan or office.profile.examples.is_demo):
            raise InputError.of("kantor ini sudah disiapkan", remedy="ubah di halaman Kantor", kode="sudah-berubah")

        law = given["regulasi"] or next(iter(Laws(session).list_choices()))
        has_numbers = bool(office.store.numbers())

        def change(profile: dict[str, Any]) -> None:
            apply_setup(profile, given)
            if not has_numbers:
                unify_numbers(profile)
            profile["regulasi"] = law

        base = default_profile().read_bytes() if office.profile.belum_disiapkan else _read(office)
        base = base.replace(default_profile().read_bytes().splitlines()[0], _HEADING)
        own_logo = b"" if office.profile.examples.logo else office.profile.logo or b""
        self._write(change, seen, logo or own_logo, base, who)
        if given["berikut"]:
            with session.open_access(who, "mengelola") as access:
                office, by = access.office, access.act(session.now())
            continue_series(office, given["berikut"], by.who, by.when, given["tahun"], None, None, key=by.key)
        if given["pemisahan"]:
            Accounts(session).separate_duties(who)

    def change(self, patch: Mapping[str, Any], seen: str | None = None, *, logo: bytes | None = None) -> None:
        """Apply a JSON merge patch: mappings merge, None removes a key, a list replaces the list."""

        def apply(profile: dict[str, Any]) -> None:
            apply_patch(profile, patch)
            if ZONE in patch:
                put_zone(profile, patch[ZONE])

        self._write(apply, seen, logo)

    def edit(self, change: Callable[[dict[str, Any]], object], seen: str | None = None) -> None:
        """Let a function change the profile's values in place, while nobody else does."""
        self._write(change, seen, None)

    def remove_examples(self, seen: str | None = None) -> None:
        """Remove what is left of the example's units, people, wordings and logo."""
        self._write(remove_examples, seen, b"" if self._session.office().profile.examples.logo else None)

    def _write(
        self,
        change: Callable[[dict[str, Any]], object],
        seen: str | None,
        logo: bytes | None,
        base: bytes = b"",
        who: str = "",
    ) -> None:
        with self._session.open_access(right="mengelola", write=True) as access:  # the lock also guards the file
            office = access.office
            file, content = _locate(office), _read(office)
            if not base:
                office.profile.require_set_up()
            if seen not in (None, _digest(content)):
                message, remedy = "profil baru saja diubah di tempat lain", "buka lagi, lalu ulangi"
                raise InputError.of(message, remedy=remedy, kode="sudah-berubah")
            values = parse_profile(base or content)
            name = values.get("logo") or _LOGO
            change(values)
            if not base:
                follow_district(values, office.profile.kop.induk)
            if logo is None and not file.exists():
                logo = office.profile.logo
            if logo is not None:
                apply_patch(values, {"logo": name if logo else None})
            files = ({name: logo} if logo else {}) | {file.name: rewrite_profile(base or content, values)}
            profile = _validate(office, file.name, {name: office.profile.logo or b""} | files)
            if self._asks:
                _refuse_new_doubts(office.profile, profile)
            if not base:  # so that the store recognises a renamed unit
                sync_profile(access.kept.connection, office.profile)
            if not base and change is not remove_examples:  # no package should keep an example's officials
                require_used_units(office, access.kept, profile)
            sync_profile(access.kept.connection, profile)
            if details := _describe_change(parse_profile(content), values, office.profile.logo, profile.logo):
                by = evolve(access, who=access.who or who).act(self._session.now())
                by.log(access.kept.connection, "kantor-disiapkan" if base else "profil-diubah", details)
            publish_with_commit(office, access.kept, {file.with_name(one): data for one, data in files.items()})


def ask_about_doubts(settings: Settings) -> Settings:
    """Return the settings for a person at a form. They refuse a new doubt, of which a program is only warned."""
    return evolve(settings, asks=True)


def _refuse_new_doubts(before: Profile, after: Profile) -> None:
    known = set(map(_identify_doubt, list_profile_doubts(before)))
    if doubts := [doubt for doubt in list_profile_doubts(after) if _identify_doubt(doubt) not in known]:
        raise InputError(evolve(doubt, kode=UNCONFIRMED) for doubt in doubts)


def _identify_doubt(doubt: Problem) -> tuple[str, str, str]:
    """An official who gets a successor moves into a list, which changes a doubt's place and title but not its quote."""
    return doubt.kode, strip_indexes(doubt.path), doubt.message.partition("“")[2]


def _describe_change(
    before: Mapping[str, Any], after: Mapping[str, Any], old_logo: bytes | None, logo: bytes | None
) -> dict[str, Any]:
    """The profile has no history of its own, so its event holds the values."""
    old, new = (
        {place: str(value) for place, value in values_at_places(side) if value not in (None, {}, [])}
        for side in (before, after)
    )
    changed = [*differing(old, new)]
    if old_logo != logo:
        changed.insert(0, ("lambang", _digest(old_logo) if old_logo else None, _digest(logo) if logo else None))
    values = {place: [one and one[:_LOGGED_LENGTH] for one in pair] for place, *pair in changed[:_LOGGED_PLACES]}
    return {"perubahan": values, "jumlah": len(changed)} if changed else {}


def _locate(office: OfficeParts) -> Path:
    if office.folder is None or office.own_profile:
        message, remedy = f"kantor ini tidak memakai {PROFILE} sendiri", "buka folder kantornya"
        raise InputError.of(message, remedy=remedy, kode="kantor-tidak-ditemukan")
    return office.folder / PROFILE


def _read(office: OfficeParts) -> bytes:
    file = _locate(office)
    return clean_pasted(text_in(read_whole(file if file.exists() else default_profile()), file.name)).encode()


def _digest(content: bytes) -> str:
    return sha256(content).hexdigest()[:16]


def _validate(office: OfficeParts, name: str, files: Mapping[str, bytes]) -> Profile:
    with TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        for one, content in files.items():
            Path(folder, one).write_bytes(content)
        try:
            profile = Profile.from_file(Path(folder, name), office.templates, default_profile())
        except InputError as error:
            raise InputError(evolve(one, file=None, line=None) for one in error.problems) from None
    known = _find_mistakes(office, office.profile)  # what a file already has must not block other changes
    if mistakes := [one for one in _find_mistakes(office, profile) if one not in known]:
        raise InputError(mistakes)
    return profile


def _find_mistakes(office: OfficeParts, profile: Profile) -> list[Problem]:
    """Return what a profile may say, but would only show on a paper."""
    found = []
    if profile.belum_disiapkan:
        found.append(Problem("kantor ini sudah disiapkan", path="belum_disiapkan"))
    if profile.regulasi not in (None, office.engine.regulation.nama, *(laws := (IN_FORCE, *office.engine.regulations))):
        expected = f"salah satu dari {', '.join(laws)}"
        found.append(Problem("peraturan tidak dikenal", path="regulasi", expected=expected, kode="nilai-tidak-dikenal"))
    if profile.logo and (
        fault := picture_fault("png", profile.logo) or (b"IEND" not in profile.logo and "gambar terpotong")
    ):
        found.append(Problem(fault, path="logo", kode="gambar-tidak-sah"))
    for place, pattern in list_patterns(profile).items():
        if not RUNNING.search(pattern) or has_stray_brace(pattern):
            expected = "pola dengan {urut} di tempat nomor urutnya, mis. 000.3/{urut}/{kode}/{tahun}"
            found.append(Problem(f"“{pattern}” bukan pola nomor", path=place, expected=expected))
    for place, given in profile.defaults.officials.items():
        post = Post.parse(TEAM if place.startswith("kelompok_kerja.") else place.rpartition(".")[2], given)
        if day := next((one.first for one in post.terms if post.list_overlapping(one.first)), None):
            title = office.templates.fields.roles.get(post.role, post.role)
            message = describe_vacancy(post, day, title) if day != day.min else f"{title} ini sudah terisi"
            remedy = "isi tanggal mulai penggantinya, sesudah hari terakhir pendahulunya"
            found.append(Problem(message, path=f"{place}.mulai", remedy=remedy, kode="masa-jabatan-salah"))
    return found
