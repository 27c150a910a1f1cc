"""Beginning a package with the little that is known of it, or with a full sample."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date, datetime
from itertools import count, islice
from os import PathLike
from typing import Any, Final

from attrs import evolve

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.summaries import save_summary
from pbj_rules.app.packages.work import EXAMPLE
from pbj_rules.app.permissions.access import Access, add_reason
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.copied_places import list_places, mark_copied
from pbj_rules.app.workflow.copying import like_earlier
from pbj_rules.app.workflow.known_values import find_only_unit, list_presets, propose_budget
from pbj_rules.app.workflow.route_papers import add_route_papers
from pbj_rules.app.workflow.unclear_rules import refuse_unclear
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.parts import PROPOSED
from pbj_rules.engine.regulation.snapshot import RuleSnapshot
from pbj_rules.errors import DuplicatePackageError, InputError, Problem, collect_problems
from pbj_rules.importing.starts import parse_start
from pbj_rules.inputs.places import with_values
from pbj_rules.office.registers import read_case
from pbj_rules.runtime.resources import samples_directory
from pbj_rules.store.package_list.summaries import get_kind
from pbj_rules.values.parse import parse_value

__all__ = ["begin_named", "begin_package", "example", "new_package", "store_package"]

_SAMPLE: Final = f"proses-utama/{EXAMPLE}.yaml"
_ANSWERED: Final = 7  # of its questions: so that the winner is announced, and the next question waits


def begin_package(session: Session, file: Case | Mapping[str, Any] | str | PathLike[str], who: str) -> Package:
    """Store a new package; see `Desk.begin`."""
    office = session.office()
    office.profile.require_set_up()
    rules = office.pins.validate_current()
    case = office.engine.read_package(read_case(office, file).as_typed())
    with session.open_access(who, "mengisi", write=True, packages=()) as access:
        given = file if isinstance(file, Mapping) else case.to_dict()
        package = store_package(access, session.now(), rules, case, given)
        # The stored file has each value in its plain spelling, so some doubts can only be told now.
        if passing := tuple(doubt for doubt in case.doubts if doubt not in package.doubts):
            package = evolve(package, moved=passing)
        return access.view(package)


def store_package(
    access: Access, now: datetime, rules: RuleSnapshot, case: Case, given: Iterable[str], reason: str = ""
) -> Package:
    """Store a new package within a transaction. ``given``: the parts of the file that the caller wrote."""
    office, kept = access.office, access.kept
    routed = add_route_papers(office, case)
    refuse_unclear(office, routed)
    package = Package(kept.cases.begin(routed, access.who, now, kept.snapshots.save(rules)), office)
    package.prepared.validate()
    if not office.is_example:
        kept.numbers.use_profile(office.profile)  # so that a rename before the first issue is noticed
    kept.cases.annotate(package.stored, **add_reason(access.authorize_creation(package, given), reason))
    return save_summary(kept, package)


def example(session: Session, who: str) -> Package:
    """Takes in a complete sample as it stood in the middle of its way; whoever clicks twice sees the same."""
    case = session.office().engine.read_sample(samples_directory() / _SAMPLE)
    answered = dict(islice(case.fakta.items(), _ANSWERED))
    try:
        return begin_package(session, evolve(case, fakta=answered).to_dict(), who)
    except DuplicatePackageError as error:
        if error.id is None:
            raise
        return session.package(error.id)


def new_package(
    session: Session,
    who: str,
    *,
    nama: str,
    perangkat_daerah: str = "",
    sop: str = "",
    pagu: str = "",
    seperti: str = "",
    tanggal: date | str | None = None,
    tahun_anggaran: str = "",
    **about: str,
) -> Package:
    """Begin a package on ``tanggal``, by default today. ``seperti``: prepared as an earlier one was, by its number.

    Raises InputError with all that is wrong, each at its field.
    """
    problems = (
        [] if nama.strip() else [Problem("nama paket belum ditulis", path="paket.nama", kode="kunci-wajib-tidak-ada")]
    )
    start, budget, year = session.now().date(), None, None
    with collect_problems(problems):
        year = parse_value("jumlah", tahun_anggaran, (), start, "paket.tahun_anggaran")
    with collect_problems(problems):
        budget = parse_value("rupiah", pagu, (), start, "paket.pagu")
    with collect_problems(problems):
        start = parse_start(session.office(), tanggal, start)
    if problems:
        raise InputError(problems)
    name = nama.strip()
    # The profile's spelling of a unit finds its letterhead and its officials; another unit stays as typed.
    unit = session.office().defaults.find_unit({"perangkat_daerah": " ".join(perangkat_daerah.split())})
    told = {"nama": name, "pagu": budget, "perangkat_daerah": unit, "tahun_anggaran": year, **about}
    file: dict[str, Any] = {"sop": sop or next(iter(session.office().engine.sops)), "tanggal": start}
    if seperti:
        with session.open_access(who, "mengisi") as access:
            reader = evolve(session, login=access.account.login) if access.account else session
        file = like_earlier(reader.package(int(seperti)), name, start, year)
        if access.office.profile.regulasi:  # it replaces that of the earlier package
            file.pop("regulasi", None)
        if access.separated:  # assigning is an act of its own
            file["paket"].pop("kelompok_kerja", None)
    told = {key: value for key, value in told.items() if value not in ("", None)}
    copied = [place for place in list_places(file) if place.removeprefix("paket.") not in told]
    file["paket"] = file.get("paket", {}) | told
    if get_kind(file["sop"]) == "paket":
        file = with_values(file, list_presets(session.office(), file))
        with session.open_access(who, "mengisi") as access:
            unit = file["paket"].get("perangkat_daerah") or find_only_unit(access)
            proposed = propose_budget(access, unit, file["paket"].get("jenis", ""), year or start.year)
        file["paket"] |= {PROPOSED: proposed} | ({"perangkat_daerah": unit} if unit else {})
    return begin_named(session, who, mark_copied(file, copied), name)


def begin_named(session: Session, who: str, file: dict[str, Any], name: str) -> Package:
    """Store a case under a name, numbered if it is taken. Raises InputError."""
    for number in count(1):
        try:
            return begin_package(session, file | {"kasus": f"{name} ({number})" if number > 1 else name}, who)
        except InputError as error:
            if error.problems[0].kode != "nama-kasus-sudah-dipakai":
                raise
    raise AssertionError
