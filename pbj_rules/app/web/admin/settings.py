"""The first-run set-up and the office's pages. Each form edits one part of the profile."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Annotated, Any, Final

from fastapi import APIRouter, Depends, HTTPException, Request, Response
from fastapi.responses import RedirectResponse

from pbj_rules.app.admin.settings import SETUP, Settings, ask_about_doubts
from pbj_rules.app.admin.upkeep import list_upkeep
from pbj_rules.app.records.numbers import name_papers
from pbj_rules.app.web.access import Asking, Managing, desk_of
from pbj_rules.app.web.forms import open_form
from pbj_rules.app.web.rendering import page
from pbj_rules.documents.fields.declared import MEMBERS, OFFICIALS
from pbj_rules.documents.papers.examples import load_setup_data
from pbj_rules.documents.papers.profile import MAX_LOGO_BYTES
from pbj_rules.documents.papers.profile_lists import list_shipped_codes
from pbj_rules.documents.papers.sources import load_defaults
from pbj_rules.documents.papers.zone import ZONE
from pbj_rules.engine.case.terms import TEAM, Post, list_people
from pbj_rules.errors import InputError, Refusal
from pbj_rules.inputs.places import strip_indexes, value_at, values_at_places, with_values
from pbj_rules.office.profile_file import apply_patch
from pbj_rules.office.setup import find_unit, get_abbreviation, locate_post, put_abbreviation, put_official, put_unit
from pbj_rules.values.parse import parse_value

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(include_in_schema=False)


class _Form(dict[str, str]):
    """The texts of a form, empty where absent, and its uploaded logo."""

    logo: bytes | None = None

    def __missing__(self, key: str) -> str:
        return ""

    def list_lines(self, key: str) -> list[str]:
        return [" ".join(line.split()) for line in self[key].splitlines() if line.strip()]

    def require(self, key: str) -> str:
        if not self[key]:
            raise InputError.of("belum diisi", path=key, kode="kunci-wajib-tidak-ada")
        return " ".join(self[key].split())

    def read_letterhead(self) -> dict[str, Any]:
        return {
            "induk": self.list_lines("kop.induk"),
            "nama": self["kop.nama"],
            "alamat": self.list_lines("kop.alamat"),
        }


async def _read_form(request: Request, _: Managing) -> _Form:
    form = _Form()
    async with open_form(request) as sent:
        for name, value in sent.items():
            if isinstance(value, str):
                form[name] = value.strip()
            else:
                form.logo = await value.read(MAX_LOGO_BYTES + 1) or None
    return form


Sent = Annotated[_Form, Depends(_read_form)]


@ROUTES.get("/bantuan")
def show_help(request: Request, _: Asking) -> Response:
    return page(request, "bantuan.html")


@ROUTES.get("/kantor/lambang.png")
def send_logo(request: Request, _: Asking) -> Response:
    if (logo := desk_of(request).office().profile.logo) is None:
        raise HTTPException(404)
    return Response(logo, media_type="image/png", headers={"Cache-Control": "private, max-age=86400"})


@ROUTES.get("/kantor")
def show_office(request: Request, who: Asking) -> Response:
    desk = desk_of(request)
    law = desk.office().profile.regulasi or desk.office().engine.regulation.id
    revision = desk.settings.read()["revisi"] if "mengelola" in who.may else ""
    return _render(request, "kantor", _Form(regulasi=law, revisi=revision))


@ROUTES.post("/kantor/hukum")
def submit_default_law(request: Request, form: Sent) -> Response:
    desk = desk_of(request)
    patch = {"regulasi": form["regulasi"]}
    return _submit(request, "kantor", form, lambda: desk.settings.change(patch))


@ROUTES.post("/kantor/pajak")
def submit_tax_review(request: Request, form: Sent) -> Response:
    def save() -> None:
        year = parse_value("jumlah", form.require("pajak_ditinjau"), (), None, "pajak_ditinjau")
        desk_of(request).settings.change({"pajak_ditinjau": year})

    return _submit(request, "kantor", form, save)


@ROUTES.post("/kantor/tanpa-contoh")
def submit_cleanup(request: Request, form: Sent) -> Response:
    return _submit(request, "kantor", form, lambda: desk_of(request).settings.remove_examples(form["revisi"]))


@ROUTES.get("/kantor/mulai")
def show_setup(request: Request, _: Managing) -> Response:
    desk = desk_of(request)
    profile = desk.office().profile
    if not (profile.belum_disiapkan or profile.examples.is_demo):
        return RedirectResponse("/kantor", 303)
    form = _Form(
        tahun=str(desk.now().year), bagian=load_setup_data()["bagian"], regulasi=next(iter(desk.laws.list_choices()))
    )
    return _render(request, "kantor_mulai", form)


@ROUTES.post("/kantor/mulai")
def submit_setup(request: Request, who: Managing, form: Sent) -> Response:
    answers = {key: form.list_lines(key) if key == "alamat" else form[key] for key in SETUP.fields if form[key]}
    settings = _open_settings(request, form)
    return _submit(request, "kantor_mulai", form, lambda: settings.set_up(who.name, answers, logo=form.logo))


@ROUTES.get("/kantor/kop")
def show_letterhead(request: Request, _: Managing) -> Response:
    state = desk_of(request).settings.read()
    return _render(request, "kantor_kop", _fill_form(state, state["profil"] | {ZONE: desk_of(request).office().zone}))


@ROUTES.post("/kantor/kop")
def submit_letterhead(request: Request, form: Sent) -> Response:
    def save() -> None:
        values = {f"kantor.{key}": form.require(f"kantor.{key}") for key in ("nama", "tempat", "laman_spse")}
        zone = {ZONE: form[ZONE]} if form[ZONE] else {}
        patch = with_values({"kop": form.read_letterhead()}, values | zone)
        _open_settings(request, form).change(patch, form["revisi"], logo=b"" if form["tanpa_logo"] else form.logo)

    return _submit(request, "kantor_kop", form, save)


@ROUTES.get("/kantor/unit")
def show_unit(request: Request, _: Managing, unit: str = "") -> Response:
    desk = desk_of(request)
    state = desk.settings.read()
    entry = find_unit(state["profil"], unit) if unit else {"kop": {"induk": desk.office().profile.kop.induk[:1]}}
    return _render(
        request, "kantor_unit", _fill_form(state, {**entry, "singkatan": get_abbreviation(entry)}), unit=unit
    )


@ROUTES.post("/kantor/unit")
def submit_unit(request: Request, form: Sent, unit: str = "") -> Response:
    def change(profile: dict[str, Any]) -> None:
        if form["hapus"]:
            entry = find_unit(profile, unit)
            profile["perangkat_daerah"].remove(entry)
        else:
            put_unit(profile, unit, form.require("nama"), form.read_letterhead())
            apply_patch(find_unit(profile, form["nama"]), {"pola_nomor": form["pola_nomor"] or None})
            if "singkatan" in form:
                put_abbreviation(find_unit(profile, form["nama"]), form["singkatan"])

    return _edit(request, "kantor_unit", form, change, unit=unit)


@ROUTES.get("/kantor/pejabat")
def show_official(
    request: Request, _: Managing, peran: str = TEAM, unit: str = "", kelompok: str = "", ke: int = 0
) -> Response:
    desk = desk_of(request)
    state, office = desk.settings.read(), desk.office()
    posts, key = locate_post(state["profil"], peran, unit, kelompok)
    people = list_people(posts.get(key))
    if peran not in office.templates.fields.roles or not 0 <= ke <= len(people):
        raise HTTPException(404)
    if ke:
        person = people[ke - 1]
    elif peran == TEAM:
        name = kelompok or f"Kelompok Kerja Pemilihan {len(office.profile.kelompok_kerja) + 1}"
        person = {"jabatan": "Anggota" if kelompok and people else "Ketua", "kelompok": name}
    else:
        owner = find_unit(state["profil"], unit) if unit else state["profil"]
        title = load_setup_data()["jabatan_unit"].get(peran) or office.templates.fields.roles[peran]
        person = {
            "jabatan": title,
            "alamat": value_at(owner, "kop.alamat[1]"),
            "instansi": unit or office.profile.kantor.nama,
        }
    return _render(
        request, "kantor_pejabat", _fill_form(state, person), peran=peran, unit=unit, kelompok=kelompok, ke=ke
    )


@ROUTES.post("/kantor/pejabat")
def submit_official(
    request: Request, form: Sent, peran: str = TEAM, unit: str = "", kelompok: str = "", ke: int = 0
) -> Response:
    def read_person() -> dict[str, Any]:
        today, entries = desk_of(request).now().date(), MEMBERS if peran == TEAM else OFFICIALS
        term = {key: parse_value("tanggal", form[key], (), today, key) for key in ("mulai", "selesai")}
        return {one.name: form[one.name] or None for one in entries} | term | {"nama": form.require("nama")}

    def change(profile: dict[str, Any]) -> None:
        group = kelompok or (form.require("kelompok") if peran == TEAM and not ke else "")
        put_official(profile, peran, unit, group, ke, None if form["hapus"] else read_person())

    return _edit(request, "kantor_pejabat", form, change, peran=peran, unit=unit, kelompok=kelompok, ke=ke)


@ROUTES.get("/kantor/pola")
def show_patterns(request: Request, _: Managing) -> Response:
    desk = desk_of(request)
    form = _fill_form(desk.settings.read(), {"nomor": desk.office().profile.as_written()["nomor"]})
    return _render(request, "kantor_pola", form, naskah=name_papers(desk.office()))


@ROUTES.post("/kantor/pola")
def submit_patterns(request: Request, form: Sent) -> Response:
    papers = name_papers(desk_of(request).office())

    def change(profile: dict[str, Any]) -> None:
        codes, own = ({one: form[f"nomor.{part}.{one}"] or None for one in papers} for part in ("kode", "pola_naskah"))
        if desk_of(request).office().profile.nomor.kode_bawaan:  # the form shows them, but the profile gets no copy
            shipped = list_shipped_codes()
            codes = {paper: None if code == shipped.get(paper) else code for paper, code in codes.items()}
        numbers = {"pola": form.require("nomor.pola"), "kode": codes, "pola_naskah": None if form["seragam"] else own}
        apply_patch(profile, {"nomor": numbers})

    return _edit(request, "kantor_pola", form, change, naskah=papers)


def _fill_form(state: Mapping[str, Any], values: Mapping[str, Any]) -> _Form:
    """Return values by their path; a list becomes one text with a line for each item."""
    form = _Form(revisi=state["revisi"])
    for place, value in values_at_places(values):
        form[strip_indexes(place)] = f"{form[strip_indexes(place)]}\n{value or ''}".strip()
    return form


def _edit(request: Request, name: str, form: _Form, change: Callable[[dict[str, Any]], None], **shown: Any) -> Response:
    return _submit(request, name, form, lambda: _open_settings(request, form).edit(change, form["revisi"]), **shown)


def _open_settings(request: Request, form: _Form) -> Settings:
    """Return settings that ask about a doubtful value, until the form confirms it."""
    settings = desk_of(request).settings
    return settings if form["pasti"] else ask_about_doubts(settings)


def _submit(request: Request, name: str, form: _Form, save: Callable[[], None], **shown: Any) -> Response:
    with Refusal() as refusal:
        save()
        return RedirectResponse("/kantor?tersimpan", 303)
    return _render(request, name, form, 422, salah=refusal.problems, **shown)


def _render(request: Request, name: str, form: _Form, status: int = 200, **shown: Any) -> Response:
    desk = desk_of(request)
    known = {
        "nilai": form,
        "salah": (),
        "usul": load_setup_data(),
        "hukum": desk.laws.list_choices(),
        "sebutan": desk.office().templates.fields.roles,
        "upaya": list_upkeep(desk.office(), desk.now().date()) if name == "kantor" else (),
        "bawaan_paket": load_defaults().values(),
        "jabatan": Post.parse,
        "tersimpan": "tersimpan" in request.query_params,
    }
    return page(request, f"{name}.html", status, **known | shown)
