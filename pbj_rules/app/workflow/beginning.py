"""Beginning a package with the little that is known of it, or with a full sample."""

from __future__ import annotations

from itertools import count, islice
from typing import Any, Final

from attrs import evolve

from pbj_rules.app.desk import Desk
from pbj_rules.app.packages.package import Package
from pbj_rules.app.workflow.copying import like_earlier
from pbj_rules.app.workflow.known_values import list_presets
from pbj_rules.errors import DuplicatePackageError, InputError, Problem, collect_problems
from pbj_rules.inputs.places import with_values
from pbj_rules.runtime.resources import samples_directory
from pbj_rules.values.parse import parse_value

__all__ = ["begin_named", "example", "new_package"]

_SAMPLE: Final = "proses-utama/pengadaan-lengkap-barang.yaml"
_ANSWERED: Final = 7  # of its questions: so that the winner is announced, and the next question waits


def example(desk: Desk, who: str) -> Package:
    """Takes in a complete sample as it stood in the middle of its way; whoever clicks twice sees the same."""
    case = desk.office().engine.read(samples_directory() / _SAMPLE)
    answered = dict(islice(case.fakta.items(), _ANSWERED))
    try:
        return desk.begin(evolve(case, fakta=answered).to_dict(), who)
    except DuplicatePackageError as error:
        return desk.package(error.id)


def new_package(
    desk: Desk,
    who: str,
    *,
    nama: str,
    perangkat_daerah: str = "",
    sop: str = "",
    pagu: str = "",
    seperti: str = "",
    **about: str,
) -> Package:
    """Begins a package today, ``seperti``: prepared as an earlier one was, by its number.

    Raises InputError with all that is wrong, each at its field.
    """
    problems = (
        [] if nama.strip() else [Problem("nama paket belum ditulis", path="paket.nama", kode="kunci-wajib-tidak-ada")]
    )
    today, budget = desk.now().date(), None
    with collect_problems(problems):
        budget = parse_value("rupiah", pagu, (), today, "paket.pagu")
    if problems:
        raise InputError(problems)
    name = nama.strip()
    # The profile's spelling of a unit finds its letterhead and its officials; another unit stays as typed.
    unit = desk.office().defaults.find_unit({"perangkat_daerah": " ".join(perangkat_daerah.split())})
    told = {"nama": name, "pagu": budget, "perangkat_daerah": unit, **about}
    file: dict[str, Any] = {"sop": sop or next(iter(desk.office().engine.sops)), "tanggal": today}
    if seperti:
        with desk.open_access(who, "mengisi") as access:
            reader = desk.as_account(access.account.login) if access.account else desk
        file = like_earlier(reader.package(int(seperti)), name, today)
        if law := access.office.profile.regulasi:
            file["regulasi"] = law
        if access.separated:  # assigning is an act of its own
            file["paket"].pop("kelompok_kerja", None)
    file["paket"] = file.get("paket", {}) | {key: value for key, value in told.items() if value not in ("", None)}
    if file["sop"] == next(iter(desk.office().engine.sops)):
        file = with_values(file, list_presets(desk.office(), file))
    return begin_named(desk, who, file, name)


def begin_named(desk: Desk, who: str, file: dict[str, Any], name: str) -> Package:
    """Store a case under a name, numbered if it is taken. Raises InputError."""
    for number in count(1):
        try:
            return desk.begin(file | {"kasus": f"{name} ({number})" if number > 1 else name}, who)
        except InputError as error:
            if error.problems[0].kode != "nama-kasus-sudah-dipakai":
                raise
    raise AssertionError
