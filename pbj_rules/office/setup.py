"""Turns the example profile into that of a real office, and edits its units and officials, as JSON values."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Mapping, Sequence
from pathlib import Path
from typing import Any, Final

from pbj_rules.documents.papers.examples import list_example_values, load_setup_data
from pbj_rules.documents.papers.profile_lists import ALL_LAWS, GUIDELINES, NATIONAL_LAWS, SHIPPED_CODES, SHIPPED_LAWS
from pbj_rules.documents.papers.profile_versions import stamp_profile
from pbj_rules.documents.papers.zone import ZONE, locate_printed_zone
from pbj_rules.engine.case.terms import TEAM, list_people
from pbj_rules.errors import InputError
from pbj_rules.inputs.places import value_at, with_values
from pbj_rules.office.layout import PROFILE
from pbj_rules.office.profile_file import apply_patch, parse_profile, rewrite_profile
from pbj_rules.runtime.files import write_files
from pbj_rules.runtime.resources import default_profile
from pbj_rules.values.names import fold_name

__all__ = [
    "BLANK_PROFILE",
    "apply_setup",
    "build_first_profile",
    "create_blank_office",
    "find_unit",
    "follow_district",
    "locate_post",
    "put_official",
    "put_unit",
    "put_zone",
    "remove_examples",
    "unify_numbers",
]

BLANK_PROFILE: Final = """\
# Kantor ini belum disiapkan. Buka halamannya dengan `pbj serve`; berkas ini akan diganti.
belum_disiapkan: ya
kantor: {nama: Kantor baru, tempat: "-", laman_spse: "-"}
kop: {nama: "-"}
"""


def create_blank_office(folder: Path) -> None:
    """Write an office that can do nothing but be set up."""
    write_files([(folder / PROFILE, BLANK_PROFILE.encode())])


def apply_setup(profile: dict[str, Any], given: Mapping[str, Any]) -> None:
    """Replace the example's identity with the answers of the set-up. What the user wrote before stays."""
    data = load_setup_data()
    district = re.sub(r"(?i)^kab(\. ?| )", "Kabupaten ", _parse_district(given["daerah"]))
    section = given["bagian"] or data["bagian"]
    name = f"{section} {data['induk']} {district}"
    profile["kantor"] = {"nama": name, "tempat": given["tempat"], "laman_spse": given["laman_spse"]}
    parents = [f"Pemerintah {district}".upper(), data["induk"].upper()]
    profile["kop"] = {"induk": parents, "nama": section.upper(), "alamat": list(given["alamat"])}
    _refer_to_shipped_laws(profile)
    remove_examples(profile, district)
    for part in profile.keys() & {"lazim", "tembusan"}:
        profile[part] = _map_texts(profile[part], lambda text: text.replace(data["bagian"], section))
    usual: dict[str, Any] = {}
    for layer in (data["lazim"], profile.get("lazim") or {}):
        apply_patch(usual, layer)
    profile["lazim"] = usual
    put_zone(profile, given[ZONE])


def put_zone(profile: dict[str, Any], zone: str | None) -> None:
    """Set the office's time zone, and remove the wording in which an earlier profile stated it."""
    apply_patch(profile, {ZONE: zone})
    if value_at(profile, printed := ".".join(locate_printed_zone())) is not None:
        profile |= with_values(profile, {printed: None})


def unify_numbers(profile: dict[str, Any]) -> None:
    """Let patterns alone decide what a number prints. The example's, if untouched, become one for all papers."""
    stamp_profile(profile)
    if profile.get("nomor") == load_setup_data(default_profile().name)["nomor"]:
        apply_patch(profile, {"nomor": {"pola_naskah": None}})
        apply_patch(profile, {"nomor": load_setup_data()["nomor"] | {"kode": None, SHIPPED_CODES: True}})


def _refer_to_shipped_laws(profile: dict[str, Any]) -> None:
    """Replace an untouched copy of the example's legal bases, which later papers and laws would never join."""
    if profile.get("dasar_hukum") == load_setup_data(default_profile().name)["dasar_hukum"]:
        profile["dasar_hukum"] = [{SHIPPED_LAWS: ALL_LAWS, GUIDELINES: True}]


def build_first_profile() -> bytes:
    """Return the example profile as an office without earlier numbers starts with it."""
    content = default_profile().read_bytes()
    profile = parse_profile(content)
    unify_numbers(profile)
    _refer_to_shipped_laws(profile)
    return rewrite_profile(content, profile)


def remove_examples(profile: dict[str, Any], district: str = "") -> None:
    """Remove the example's units, people and wordings, and name the office's own district in place of its."""
    data, example = load_setup_data(), load_setup_data(default_profile().name)
    district = district or _parse_district((profile["kop"].get("induk") or [profile["kop"]["nama"]])[0])
    units = profile.get("perangkat_daerah") or ()
    untouched = [_strip_parents(unit) for unit in example["perangkat_daerah"]]
    profile["perangkat_daerah"] = [unit for unit in units if _strip_parents(unit) not in untouched] or None
    unwanted = set(list_example_values("rekaan", "khas_paket"))
    if profile["kantor"]["laman_spse"] in unwanted or unwanted & set(profile["kop"].get("alamat") or ()):
        raise InputError.of("alamat atau laman SPSE kantor masih contoh", remedy="isi dulu nama dan kop kantor")
    renamed = {}
    if fold_name(district) != fold_name(data["daerah"]):
        local = list_example_values("khas_daerah")
        laws = [law for law in profile.get("dasar_hukum") or () if law.get("teks") not in local]
        profile["dasar_hukum"] = [law | {SHIPPED_LAWS: NATIONAL_LAWS} if SHIPPED_LAWS in law else law for law in laws]
        for text in local:
            new = text.replace(data["daerah"], district).replace(data["daerah"].upper(), district.upper())
            renamed[text] = new.replace(_name_head(data["daerah"]), _name_head(district))
    cleaned = _map_texts(_prune(profile, unwanted), lambda text: renamed.get(text, text))
    profile.clear()
    profile |= cleaned


def follow_district(profile: dict[str, Any], before: Sequence[str]) -> None:
    """Carry a corrected first line of the letterhead over to the units' letterheads and the recipients of copies."""
    line = value_at(profile, "kop.induk[1]")
    if not (before and isinstance(line, str)) or line in before or not line.lower().startswith("pemerintah "):
        return
    old, new = _parse_district(before[0]), _parse_district(line)

    def rename(text: str) -> str:
        if text.casefold() == _name_head(old).casefold():
            return _name_head(new)
        return re.sub(rf"(?i)\b{re.escape(old)}$", lambda found: new.upper() if found[0].isupper() else new, text)

    if "tembusan" in profile:
        profile["tembusan"] = _map_texts(profile["tembusan"], rename)
    if units := profile.get("perangkat_daerah"):
        profile["perangkat_daerah"] = _map_texts(units, lambda text: line if text == before[0] else text)


def find_unit(profile: Mapping[str, Any], name: str) -> dict[str, Any]:
    """Return the entry of a unit. Raises InputError."""
    units: list[dict[str, Any]] = profile.get("perangkat_daerah") or []
    for unit in units:
        if fold_name(str(unit["nama"])) == fold_name(name):
            return unit
    raise InputError.of(f"perangkat daerah “{name}” tidak ada dalam profil", path="unit", kode="nilai-tidak-dikenal")


def put_unit(profile: dict[str, Any], old: str, name: str, letterhead: Mapping[str, Sequence[str] | str]) -> None:
    """Add a unit, or change the one called ``old``. A former name stays an alias, so packages and series follow."""
    units = profile["perangkat_daerah"] = profile.get("perangkat_daerah") or []
    unit: dict[str, Any] = find_unit(profile, old) if old else {"nama": name, "kop": {}}
    if any(one is not unit and fold_name(str(one["nama"])) == fold_name(name) for one in units):
        raise InputError.of(f"“{name}” sudah ada", path="nama", kode="nama-unit-sudah-dipakai")
    unit["nama"] = name
    unit["kop"] |= {**letterhead, "nama": letterhead.get("nama") or name.upper()}
    if not old:
        sections = load_setup_data()["di_kantor_unit"].items()
        unit["lazim"] = {kind: {paper: {"tempat": f"Kantor {name}"} for paper in papers} for kind, papers in sections}
        units.append(unit)
    elif old != name:
        renamed = {old: name, old.upper(): name.upper(), f"Kantor {old}": f"Kantor {name}"}
        unit |= _map_texts(unit, lambda text: renamed.get(text, text)) | {"nama": name}
        unit["alias"] = [one for one in (*(unit.get("alias") or ()), old) if fold_name(str(one)) != fold_name(name)]


def get_abbreviation(unit: Mapping[str, Any]) -> str:
    """Return the alias that a unit's numbers bear: its first of one word, unless its name is one word."""
    if str(unit.get("nama", "")).isalnum():
        return ""
    return next((str(one) for one in unit.get("alias") or () if str(one).isalnum()), "")


def put_abbreviation(unit: dict[str, Any], abbreviation: str) -> None:
    """Set it. A former one stays an alias, as packages may name it; an empty one removes them all.

    Raises InputError.
    """
    if not abbreviation:
        if get_abbreviation(unit):
            apply_patch(unit, {"alias": [one for one in unit["alias"] if not str(one).isalnum()] or None})
        return
    if not abbreviation.isalnum():
        expected = "satu kata tanpa spasi dan tanda baca, mis. DPUPR"
        raise InputError.of(
            "singkatan bukan satu kata", path="singkatan", expected=expected, kode="teks-tidak-sesuai-bentuk"
        )
    if fold_name(unit["nama"]) == fold_name(abbreviation):
        return
    if unit["nama"].isalnum():
        raise InputError.of(
            f"nama {unit['nama']} hanya satu kata, jadi nama itulah yang dipakai dalam nomor",
            path="singkatan",
            expected=f"{abbreviation} dalam pola nomornya sendiri, dan kosongkan singkatan",
            kode="teks-tidak-sesuai-bentuk",
        )
    others = [one for one in unit.get("alias") or () if fold_name(str(one)) != fold_name(abbreviation)]
    unit["alias"] = [abbreviation, *others]


def locate_post(profile: dict[str, Any], role: str, unit: str, group: str) -> tuple[dict[str, Any], str]:
    """Return the mapping and key under which a working group, or a role of a unit or the office, is written."""
    owner, part = (find_unit(profile, unit) if unit else profile), "kelompok_kerja" if group else "pejabat"
    posts = owner[part] = owner.get(part) or {}
    return posts, next((name for name in posts if fold_name(name) == fold_name(group)), group) if group else role


def put_official(
    profile: dict[str, Any], role: str, unit: str, group: str, position: int, person: Mapping[str, Any] | None
) -> None:
    """Change the holder at a position, counted from 1; 0 adds one, and no ``person`` removes one."""
    posts, key = locate_post(profile, role, unit, group)
    people = [dict(one) for one in list_people(posts.get(key))]
    if not 0 <= position <= len(people):
        raise InputError.of("pejabat ini sudah tidak ada dalam profil", kode="nilai-tidak-dikenal")
    if not position:
        people.append({})
    if person is None:
        del people[position - 1]
    else:
        apply_patch(people[position - 1], person)
    if not people:
        posts.pop(key, None)
    else:
        posts[key] = people if role == TEAM or len(people) > 1 or isinstance(posts.get(key), list) else people[0]


def _strip_parents(unit: Mapping[str, Any]) -> dict[str, Any]:
    return with_values(unit, {"kop.induk": None})


def _parse_district(text: str) -> str:
    name = re.sub(r"(?i)^pemerintah (daerah (?=kab|kota|prov))?", "", " ".join(text.split()))
    return name.title() if name.isupper() or name.islower() else name


def _name_head(district: str) -> str:
    kind, _, name = district.partition(" ")
    title = load_setup_data()["kepala_daerah"].get(kind)
    return f"{title} {name}" if title else f"Kepala Daerah {district}"


def _map_texts(value: Any, change: Callable[[str], str]) -> Any:
    if isinstance(value, dict):
        return {key: _map_texts(one, change) for key, one in value.items()}
    if isinstance(value, list):
        return [_map_texts(one, change) for one in value]
    return change(value) if isinstance(value, str) else value


def _prune(value: Any, unwanted: Collection[str]) -> Any:
    """Drop unwanted texts, people with such a name, and whatever that leaves empty."""
    if not value:
        return value
    if isinstance(value, dict):
        kept = {key: new for key, one in value.items() if (new := _prune(one, unwanted)) is not None}
        return kept if kept and str(value.get("nama")) not in unwanted else None
    if isinstance(value, list):
        rows = [new for one in value if (new := _prune(one, unwanted)) is not None]
        # The rest of an example's table would hide the complete, neutral one that is shipped.
        is_remnant = len(rows) < len(value) and repr(value) in repr(load_setup_data(default_profile().name))
        return rows if rows and not is_remnant else None
    return None if value in unwanted else value
