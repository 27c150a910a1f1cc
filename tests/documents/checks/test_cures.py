"""A refusal names the cure: the first place of a blocking finding is the value that a clerk should change."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from pathlib import Path

import pytest

from pbj_rules import Case, InputError, with_values
from pbj_rules.documents.checks.checking import _Finder
from pbj_rules.engine.regulation.checks import Source
from pbj_rules.inputs.places import strip_indexes
from pbj_rules.office.model import get_parts
from tests.documents.checks.examples import EXAMPLES, case_of
from tests.documents.checks.law_cases import FOLDER, load_case
from tests.documents.checks.packages import OFFICE, list_unmerged
from tests.office.hosting.cases import AWARD, BIDS, SANCTION, TENDER, prepare_hosted, read_text, render_by_id
from tests.support.yaml_files import load_yaml

REVIEWED = load_yaml(Path(__file__).with_name("cures.yaml").read_text(encoding="utf-8"))
LAWS = get_parts(OFFICE).library.on(date.max).values()
BLOCKING = {check.id for law in LAWS for check in law.pemeriksaan.values() if check.tingkat == "salah"}


def list_examples() -> Iterator[tuple[str, Case]]:
    """Yield each blocking check with a case that fails it."""
    for example in EXAMPLES:
        if example["pemeriksaan"] in BLOCKING:
            yield example["pemeriksaan"], case_of(example["salah"])
    for example in REVIEWED["contoh"]:
        yield example["pemeriksaan"], case_of(example)


def list_first_places(case: Case, only: str | None = None) -> list[tuple[str, str]]:
    """Return the check and the first place of each finding that blocks."""
    run = _Finder.found_in
    with pytest.MonkeyPatch.context() as patch:
        # Many samples are older than the ground of a check, which then only asks and names no cure.
        patch.setattr(Source, "in_force", lambda *_: True)
        if only:  # the other checks have their own examples
            patch.setattr(
                _Finder, "found_in", lambda finder, known: run(finder, known) if finder.read.check == only else ()
            )
        findings = list_unmerged(case)
    return [(found.id, found.tempat[0]) for found in findings if found.tingkat == "salah" and found.id in BLOCKING]


def is_real_place(case: Case, place: str) -> bool:
    """Return whether a case file has such a key, whatever its value must be."""
    try:
        OFFICE.engine.read(with_values(case.to_dict(), {place: "x"}))
    except InputError as error:
        return all(problem.kode != "kunci-tidak-dikenal" for problem in error.problems)
    return True


def test_every_blocking_check_is_reviewed() -> None:
    assert set(REVIEWED["tempat"]) == BLOCKING


def test_first_places_are_the_reviewed_ones_and_can_be_typed() -> None:
    found = [(case, list_first_places(case, check)) for check, case in list_examples()]
    for file in FOLDER.glob("*.yaml"):
        case = OFFICE.engine.read(load_case(int(file.name[:2]), {"regulasi": "berlaku"}))
        found.append((case, list_first_places(case)))

    table: dict[str, set[str]] = {}
    unreal = set()
    for case, findings in found:
        for check, place in findings:
            table.setdefault(check, set()).add(strip_indexes(place))
            if not is_real_place(case, place):
                unreal.add((check, place))

    assert table == {check: set(places) for check, places in REVIEWED["tempat"].items()}
    assert unreal == set()


def test_a_computed_value_is_no_real_place() -> None:
    case = case_of({"kasus": "jalan"})
    assert not is_real_place(case, "isian.ba-pembayaran[1].hari_tanpa_denda")
    assert not is_real_place(case, "penyedia[1].penawaran.harga_akhir")


# CV Uji Satu, which `SANCTION` lists, bids lowest. CV Uji Dua is next.
LOWEST = with_values(TENDER, {"penyedia[1].penawaran.harga": 790_000_000})
LISTED = with_values(LOWEST, {"daftar_hitam": [SANCTION]})


def list_refused_places(case: dict, only: list[str]) -> set[str]:
    with pytest.raises(InputError) as refusal:
        prepare_hosted(case).render(only, final=True)
    return {problem.path for problem in refusal.value.problems if problem.kode == "pemeriksaan-salah"}


def render_until_award(case: dict) -> dict:
    """Return the final papers up to the award; they cite each other's numbers."""
    prepared = prepare_hosted(case)
    papers = list(render_by_id(prepared))
    return render_by_id(prepared, papers[: papers.index(AWARD) + 1], final=True)


def test_a_listed_lowest_bidder_is_refused_at_its_failure() -> None:
    assert list_refused_places(LISTED, [AWARD]) == {"penyedia[1].penawaran.gugur"}


def test_failing_the_listed_bid_gives_the_award_to_the_next_firm() -> None:
    advice = {
        "penyedia[1].penawaran.gugur": "Tercantum dalam daftar hitam",
        "penyedia[1].penawaran.tahap_gugur": "kualifikasi",
        "penyedia[1].penawaran.memenuhi": None,
    }
    cured = with_values(LISTED, advice)
    next_firm = BIDS[1]["nama"]
    assert prepare_hosted(cured).result.pemenang.nama == next_firm
    assert next_firm in read_text(render_until_award(cured)[AWARD])


def test_a_sanction_after_the_award_is_refused_at_the_winners_exit() -> None:
    later = {
        "daftar_hitam[1].mulai": "2026-04-13",
        f"isian.{AWARD}.tanggal": "2026-04-06",
        "isian.sppbj.tanggal": "2026-04-20",
        "fakta.sebab_gagal": "tidak-ada",
        "fakta.ada_sanggah": False,
    }
    case = with_values(LISTED, later)
    appointment = with_values(case, {"sop": "pelaksanaan-kontrak", "fakta.hasil_disetujui": True})
    assert list_refused_places(appointment, ["sppbj"]) == {"penyedia[1].keluar.tanggal"}
    # The tender has the same finding, but the firm was rightly evaluated and chosen.
    assert [found.id for found in prepare_hosted(case).findings if found.tingkat == "salah"] == [
        "pemenang-dalam-daftar-hitam"
    ]
    assert {"ba-evaluasi", "bahp", AWARD} <= render_until_award(case).keys()
